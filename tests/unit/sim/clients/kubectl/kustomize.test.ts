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

  const SERVICE = 'apiVersion: v1\nkind: Service\nmetadata: { name: web }\n';
  const FILES = {
    'app/a.yaml': SERVICE,
    'app/twice.yaml': `${SERVICE}spec: {}\nspec: {}\n`,
    'app/other.yaml': `# A patch\n${SERVICE.replace('web', 'db')}`,
    'outside.yaml': SERVICE,
    'part/kustomization.yaml': 'kind: Component\nnamePrefix: a-',
  };

  // The real kubectl refuses each of these too, without a line.
  it.each([
    ['namePrefx: a', 'kustomization.yaml:2: namePrefx: ', 'did you mean "namePrefix"'],
    ['images:\n- name: a\n  newTag: 1.2', ':4: images[0].newTag: ', 'Put the value in quotes'],
    ['- ../outside.yaml', ':3: resources[1]: security; ', 'is not in or below'],
    ['- ./a.yaml', ':3: resources[1]: ', 'already registered id'],
    ['- ../part', ':3: resources[1]: ', "expected kind != 'Component'"],
    ['- ..', ':3: resources[1]: ', 'cycle detected'],
    ['- twice.yaml', 'twice.yaml:5: ', 'mapping key "spec" already defined'],
    ['patches: [{ path: other.yaml }]', 'other.yaml:2: ', 'no matches for Id Service.v1'],
    ['replicas: [{ name: web, count: 2 }]', ':2: replicas[0]: ', 'does not match a config'],
    ['patches: [{ patch: "[]" }]', ':2: patches[0]: ', 'must specify a target'],
    [
      'patches:\n- target: { name: web }\n  patch: |\n    - { op: add, path: /a, value: 1 }\n    - { op: remove, path: /b }',
      ':6: patches[0].patch[1]: ',
      'remove operation does not apply',
    ],
    [
      'replacements:\n- source: { name: web }\n  targets:\n  - { select: { name: web }, fieldPaths: [spec.a] }',
      ':5: replacements[0].targets[0].fieldPaths[0]: ',
      'unable to find field',
    ],
  ])('gives the place of "%s"', (text, place, message) => {
    const start = text.startsWith('-') ? 'resources:\n- a.yaml\n' : 'resources: [a.yaml]\n';
    const printed = kustomize({ ...FILES, 'app/kustomization.yaml': start + text }, 'app');
    expect(printed).toContain(place);
    expect(printed).toContain(message);
    expect(printed).not.toContain('apiVersion');
  });

  it('stops a patch that doubles an object again and again', () => {
    const copies = Array.from({ length: 40 }, (_, i) => ({
      op: 'copy',
      from: '/metadata',
      path: `/metadata/${i}`,
    }));
    const text = 'resources: [a.yaml]\npatches: [{ path: p.json, target: { name: web } }]';
    const files = { 'app/kustomization.yaml': text, 'app/p.json': JSON.stringify(copies) };
    expect(kustomize({ ...FILES, ...files }, 'app')).toContain('objects of at most');
  });

  it('stops folders that each include the next one twice', () => {
    const files = Array.from({ length: 40 }, (_, i) => [
      `${i}/kustomization.yaml`,
      i < 39 ? `resources: [../${i + 1}, ../${i + 1}]` : 'resources: []',
    ]);
    expect(kustomize(Object.fromEntries(files), '0')).toContain('at most 200 folders');
  });
});
