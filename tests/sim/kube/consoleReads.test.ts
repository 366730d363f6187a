import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseGoTemplate } from '../../../src/components/kubectl/cli/goTemplate';
import { goJson, goYaml } from '../../../src/components/kubectl/cli/goValues';
import {
  Flaw,
  findAll,
  foundText,
  parseJsonPath,
} from '../../../src/components/kubectl/cli/jsonPath';
import { fetchConsole } from '../../../src/components/kubectl/sim/kubectl';
import { typeLine } from '../../support/console';
import { KubeCluster, web } from '../../support/kubeCluster';

/** What the recordings do not show. Texts of YAML are those of a real kubectl 1.34. */

const words = (count: number) => Array(count).fill('word').join(' ');
const THING = {
  a: [
    { n: 1, t: 'x' },
    { n: 2, t: 'y' },
  ],
  'b.c': { d: 'aGk=' },
};

function byPath(template: string): string {
  const path = parseJsonPath(template);
  const found = path instanceof Flaw ? path : findAll(path, THING);
  return found instanceof Flaw ? `! ${found.text}` : found.map(foundText).join('');
}

function byTemplate(template: string): string {
  const fill = parseGoTemplate(template, false);
  const text = fill instanceof Flaw ? fill : fill(THING);
  return text instanceof Flaw ? `! ${text.text}` : text;
}

/** The same texts in every run. */
function* jumbles(parts: readonly string[], count: number) {
  let state = 1;
  const below = (bound: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
  for (let i = 0; i < count; i += 1)
    yield Array.from({ length: 1 + below(9) }, () => parts[below(parts.length)]).join('');
}

describe('forms of output', () => {
  it.each([
    ['yes', '"yes"'],
    ['12:30', '"12:30"'],
    ['1.2.3', '1.2.3'],
    ['a: b', "'a: b'"],
    ['a\tb', '"a\\tb"'],
    ['a\nb', '|-\n  a\n  b'],
    [' a\n\n', '|2+\n   a\n'],
    [words(20), `${words(16)}\n  ${words(4)}`],
  ])('writes %j as Go does', (text, written) => {
    expect(goYaml({ k: text })).toBe(`k: ${written}\n`);
  });

  it('sorts keys as numbers in YAML, and as texts in JSON', () => {
    expect(goYaml({ k10: 1, k9: [2] })).toBe('k9:\n- 2\nk10: 1\n');
    expect(goJson({ 9: '<', 10: [] })).toBe('{"10":[],"9":"\\u003c"}');
  });

  it('writes YAML that reads as what was written', () => {
    for (const text of jumbles([...' \n\t:#-\'"\\a1한', words(9)], 400)) {
      const value = { k: [`${text}x`, { j: `x${text}` }] };
      expect(parse(goYaml(value))).toEqual(value);
    }
  });

  it.each([
    ['{range .a[*]}{.t}={.n}{"\\n"}{end}', 'x=1\ny=2\n'],
    ['{.a[?(@.n>1)].t} {.a[-1].n} {..t}', 'y 2 x y'],
    ["{.b\\.c} {.a[0]['t','n']}", '{"d":"aGk="} x 1'],
    ['{.a[2]}', '! array index out of bounds: index 2, length 2'],
    ['{.a', '! unclosed action'],
  ])('follows the path %s', (template, text) => {
    expect(byPath(template)).toBe(text);
  });

  it.each([
    ['{{range $i, $o := .a}}{{printf "%d:%-2s|" $i $o.t}} {{- end}}', '0:x |1:y |'],
    ['{{(index . "b.c").d | base64decode}} {{.z}}', 'hi <no value>'],
    ['{{if .z}}1{{else if eq (len .a) 2}}2{{else}}3{{end}}', '2'],
    ['{{range .a}}', '! unexpected EOF'],
    [
      `${'{{range $.a}}'.repeat(40)}${'{{end}}'.repeat(40)}`,
      '! Orrery does not follow a template so far',
    ],
  ])('fills in template %#', (template, text) => {
    expect(byTemplate(template)).toBe(text);
  });

  it('has an answer to any template', () => {
    const parts = [
      ...'.[]()*?@$\'"\\:,|=<-1 a{}',
      '[?(',
      ':=',
      'range ',
      'end',
      'if ',
      'index ',
      '}}{{',
    ];
    for (const text of jumbles(parts, 2_000))
      expect(() => byPath(`{${text}}`) + byTemplate(`{{${text}}}`), text).not.toThrow();
  });
});

describe('reading in the console', () => {
  beforeAll(fetchConsole);
  const started = () => new KubeCluster({ objects: [web(3)], ready: 8 });

  it('reads a list in chunks as in one piece', () => {
    const cluster = started();
    const { stdout } = typeLine(cluster, 'kubectl get pods -o name');
    expect(stdout.match(/^pod\/web-/gm)).toHaveLength(3);
    expect(typeLine(cluster, 'kubectl get pods -o name --chunk-size=2').stdout).toBe(stdout);
  });

  it('keeps the namespace of the context for later commands', () => {
    const cluster = started();
    typeLine(cluster, 'kubectl config set-context --current --namespace=kube-public');
    expect(typeLine(cluster, 'kubectl get pods').stderr).toBe(
      'No resources found in kube-public namespace.\n',
    );
    expect(typeLine(cluster, 'kubectl config view --minify -o jsonpath={..namespace}').stdout).toBe(
      'kube-public',
    );
  });

  it.each([
    ['get deploy web -w -o yaml', /^apiVersion: apps\/v1\n(?![\s\S]*---)/],
    ['get --raw "/api/v1/pods?watch=true"', /^(\{"type":"ADDED".*\n){3}/],
    ['events -w --for deploy/web', /^LAST SEEN .*\n.* Deployment\/web +Scaled up .*\n$/],
  ])('goes on watching: %s', (words, form) => {
    const { stdout, exit } = typeLine(started(), `kubectl ${words}`, undefined, 1);
    expect(stdout).toMatch(form);
    expect(exit).toBeUndefined();
  });
});
