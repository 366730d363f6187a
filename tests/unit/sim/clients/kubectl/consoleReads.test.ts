/**
 * Tests console read commands that the recordings do not cover. The expected YAML comes from a real
 * kubectl 1.34.
 */

import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { formatGoJson } from '../../../../../src/sim/base/text/goFormat';
import {
  evaluateJsonPath,
  formatJsonPathResults,
  parseJsonPath,
} from '../../../../../src/sim/base/text/jsonPath';
import { TemplateError } from '../../../../../src/sim/base/text/templateRun';
import { formatYaml } from '../../../../../src/sim/base/text/yamlWriter';
import { parseGoTemplate } from '../../../../../src/sim/clients/kubectl/cli/goTemplate';
import { loadTerminal } from '../../../../../src/sim/cluster/loaders/terminalLoader';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const repeatWord = (count: number) => Array(count).fill('word').join(' ');
const SAMPLE_OBJECT = {
  a: [
    { n: 1, t: 'x' },
    { n: 2, t: 'y' },
  ],
  'b.c': { d: 'aGk=' },
};

function renderJsonPath(template: string): string {
  const path = parseJsonPath(template);
  const found = path instanceof TemplateError ? path : evaluateJsonPath(path, SAMPLE_OBJECT);
  return found instanceof TemplateError
    ? `! ${found.text}`
    : found.map(formatJsonPathResults).join('');
}

function renderGoTemplate(template: string): string {
  const fill = parseGoTemplate(template, false);
  const text = fill instanceof TemplateError ? fill : fill(SAMPLE_OBJECT);
  return text instanceof TemplateError ? `! ${text.text}` : text;
}

/** Yields random concatenations of `parts`, the same ones in every run. */
function* generateRandomTexts(parts: readonly string[], count: number) {
  let state = 1;
  const below = (bound: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
  for (let i = 0; i < count; i += 1)
    yield Array.from({ length: 1 + below(9) }, () => parts[below(parts.length)]).join('');
}

describe('output formats', () => {
  it.each([
    ['yes', '"yes"'],
    ['12:30', '"12:30"'],
    ['1.2.3', '1.2.3'],
    ['a: b', "'a: b'"],
    ['a\tb', '"a\\tb"'],
    ['a\nb', '|-\n  a\n  b'],
    [' a\n\n', '|2+\n   a\n'],
    [repeatWord(20), `${repeatWord(16)}\n  ${repeatWord(4)}`],
  ])('writes %j as Go does', (text, written) => {
    expect(formatYaml({ k: text })).toBe(`k: ${written}\n`);
  });

  it('sorts keys naturally in YAML and lexically in JSON', () => {
    expect(formatYaml({ k10: 1, k9: [2] })).toBe('k9:\n- 2\nk10: 1\n');
    expect(formatGoJson({ 9: '<', 10: [] })).toBe('{"10":[],"9":"\\u003c"}');
  });

  it('writes YAML that parses back to the same value', () => {
    for (const text of generateRandomTexts([...' \n\t:#-\'"\\a1한', repeatWord(9)], 400)) {
      const value = { k: [`${text}x`, { j: `x${text}` }] };
      expect(parse(formatYaml(value))).toEqual(value);
    }
  });

  it.each([
    ['{range .a[*]}{.t}={.n}{"\\n"}{end}', 'x=1\ny=2\n'],
    ['{.a[?(@.n>1)].t} {.a[-1].n} {..t}', 'y 2 x y'],
    ["{.b\\.c} {.a[0]['t','n']}", '{"d":"aGk="} x 1'],
    ['{.a[2]}', '! array index out of bounds: index 2, length 2'],
    ['{.a', '! unclosed action'],
  ])('evaluates the JSONPath %s', (template, text) => {
    expect(renderJsonPath(template)).toBe(text);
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
  ])('renders Go template %#', (template, text) => {
    expect(renderGoTemplate(template)).toBe(text);
  });

  it('never throws on a malformed template', () => {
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
    for (const text of generateRandomTexts(parts, 2_000))
      expect(
        () => renderJsonPath(`{${text}}`) + renderGoTemplate(`{{${text}}}`),
        text,
      ).not.toThrow();
  });
});

describe('reading in the console', () => {
  beforeAll(() => loadTerminal());
  const createCluster = () => new KubeCluster({ objects: [webDeployment(3)], ready: 8 });

  it('gives the same list with and without --chunk-size', () => {
    const cluster = createCluster();
    const { stdout } = runConsoleCommand(cluster, 'kubectl get pods -o name');
    expect(stdout.match(/^pod\/web-/gm)).toHaveLength(3);
    expect(runConsoleCommand(cluster, 'kubectl get pods -o name --chunk-size=2').stdout).toBe(
      stdout,
    );
  });

  it('keeps the namespace of the context for later commands', () => {
    const cluster = createCluster();
    runConsoleCommand(cluster, 'kubectl config set-context --current --namespace=kube-public');
    expect(runConsoleCommand(cluster, 'kubectl get pods').stderr).toBe(
      'No resources found in kube-public namespace.\n',
    );
    expect(
      runConsoleCommand(cluster, 'kubectl config view --minify -o jsonpath={..namespace}').stdout,
    ).toBe('kube-public');
  });

  it.each([
    ['get deploy web -w -o yaml', /^apiVersion: apps\/v1\n(?![\s\S]*---)/],
    ['get --raw "/api/v1/pods?watch=true"', /^(\{"type":"ADDED".*\n){3}/],
    ['events -w --for deploy/web', /^LAST SEEN .*\n.* Deployment\/web +Scaled up .*\n$/],
  ])('keeps watching: %s', (words, form) => {
    const { stdout, exit } = runConsoleCommand(createCluster(), `kubectl ${words}`, undefined, 1);
    expect(stdout).toMatch(form);
    expect(exit).toBeUndefined();
  });
});
