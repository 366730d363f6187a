import { describe, expect, it } from 'vitest';
import { runKubectl } from '../../../../../src/sim/clients/kubectl/cli/runKubectl';
import recorded from './kustomizations.json';

function kustomize(files: Readonly<Record<string, string>>, folder = '.') {
  let printed = '';
  const out = (text: string) => {
    printed += text;
  };
  const io = {
    now: () => 0,
    out,
    err: out,
    write() {},
    files: (prefix: string) => Object.keys(files).filter((name) => name.startsWith(prefix)),
  };
  runKubectl(['kustomize', folder], { ...io, read: (file) => files[file] }).next();
  return printed;
}

describe('kubectl kustomize', () => {
  // Each output is that of the real kubectl 1.34.
  it.each(recorded)('prints $name as the real one does', (entry) => {
    const files = Object.fromEntries(Object.entries(entry.files));
    const { folder, output } = entry;
    expect(kustomize(files, folder)).toBe(output);
  });

  it.each([
    ['helmCharts: [{ name: a }]', /kustomization.yaml:1: helmCharts: Orrery does not model/],
    ['configMapGenerator: [{ name: a, behavior: merge }]', /cannot merge or replace/],
    ['resources: [https://example.com/a.yaml]', /no request leaves this page/],
    ['resources: [gone.yaml]', /gone.yaml: no such file/],
    ['resources: [.]', /cycle detected/],
    ['resources: a.yaml', /resources: .* string into a list/],
    ['configMapGenerator: [{ name: a, files: [gone] }]', /gone: no such file/],
    ['configMapGenerator: [{ name: a, literals: [k=1, k=2] }]', /repeats the key `k`/],
    ['configMapGenerator: [{ name: a }, { name: a }]', /behavior must be merge or replace/],
    ['configMapGenerator: [{ literals: [k=1] }]', /must have a name/],
    ['a: [', /kustomization.yaml:1: yaml: /],
    ['', /kustomization.yaml is empty/],
  ])('rejects "%s"', (text, message) => {
    expect(kustomize({ 'kustomization.yaml': text })).toMatch(message);
  });
});
