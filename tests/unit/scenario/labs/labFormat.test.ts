import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { readLabText, toLabText } from '../../../support/labs';

const LAB = toLabText(`cluster: { nodes: 1 }
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<app>> }, data: { a: x, b: y } }
lab:
  variables: { app: [shop, blog], count: [2, 3] }
  task: Fix <<app>> and $HOME.
  goals:
    - { id: done, text: Done, expect: [{ path: pods.ready, atLeast: <<count>> }] }
  hints: [{ text: common }]
  cause: common
  solution: [kubectl get pods, kubectl get nodes, { wait: 1m }, kubectl get all]
  variants:
    - name: first
    - name: second
      cluster: { nodes: 2 }
      objects:
        - { kind: ConfigMap, metadata: { name: <<app>> }, data: { a: null, c: z } }
      timeline: [{ at: 5s, do: crash, target: scheduler }]
      hints: [{ text: own }]
      cause: own
`);

describe('the seed', () => {
  test('takes the variants in turn', () => {
    const variants = [0, 1, 2, 3, 4_294_967_295].map((seed) => readLabText(LAB, seed).lab.variant);
    expect(variants).toEqual(['second', 'first', 'second', 'first', 'first']);
  });

  test('picks each value of a variable, and keeps a number a number', () => {
    const labs = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => readLabText(LAB, seed).lab);
    expect(new Set(labs.map(({ task }) => task.en))).toEqual(
      new Set(['Fix shop and $HOME.', 'Fix blog and $HOME.']),
    );
    expect(labs[0]?.goals[0]?.expect).toMatchObject([{ atLeast: expect.any(Number) }]);
  });

  test('merges its variant into the scenario', () => {
    const { cluster, timeline, lab } = readLabText(LAB, 2);
    expect(cluster.kube?.objects).toEqual([expect.objectContaining({ data: { b: 'y', c: 'z' } })]);
    expect(timeline).toHaveLength(1);
    expect([...lab.hints.map(({ text }) => text.en), lab.cause.en]).toEqual([
      'common',
      'own',
      'own',
    ]);
  });
});

test("another variant's mistake is reported each time, also after the lab was valid", () => {
  expect(parseScenario(LAB)).toHaveProperty('scenario');
  const changed = LAB.replace('target: scheduler', 'target: schedulr');
  expect(parseScenario(changed)).toHaveProperty('problems');
  expect(parseScenario(changed)).toHaveProperty('problems');
});

test('steps are five seconds apart, unless one waits', () => {
  expect(readLabText(LAB).lab.solution.map(({ at }) => at / 1e6)).toEqual([30, 35, 95]);
});

test.each([
  ['Fix <<app>>', 'Fix <<ap>>', 9, 'lab.task', 'did you mean "app"?'],
  ['[shop, blog]', 'shop', 8, 'lab.variables.app', 'write a list'],
  ['[2, 3]', '[2, many]', 11, 'lab.goals[0].expect[0].atLeast', 'number'],
  ['  hints: [{ text: common', '  hint: [{ text: common', 12, 'lab.hint', '"hints"'],
  [', atLeast: <<count>>', '', 11, 'lab.goals[0].expect[0]', 'add a comparison'],
  ['expect: [', 'always: [', 11, 'lab.goals', 'add a goal with expect'],
  ['  cause: common', '  order: 1', 16, 'lab.variants[0]', 'add "cause"'],
  ['  cause: common', '  cause: c\n  start: 5m', 14, 'lab.start', 'set "until"'],
  ['wait: 1m', 'wait: soon', 14, 'lab.solution[2].wait', 'write'],
  ['wait: 1m', 'do: heal', 14, 'lab.solution[2]', 'lab.allow'],
  ['wait: 1m', 'do: scale, objet: x', 14, 'lab.solution[2].objet', '"object"'],
  ['target: scheduler', 'target: schedulr', 21, 'lab.variants[1].timeline[0]', '"scheduler"'],
  ['{ nodes: 2 }', '{ nodez: 2 }', 18, 'lab.variants[1].cluster.nodez', '"nodes"'],
  ['cause: own', 'couse: own', 23, 'lab.variants[1].couse', '"cause"'],
  ['name: second', 'name: first', 17, 'lab.variants[1].name', 'rename'],
  ['cause: own', 'wrong: [{ name: a, fails: don, steps: [ls] }]', 23, 'wrong[0].fails', '"done"'],
  ['  task:', '  allow: [{ do: restar }]\n  task:', 9, 'lab.allow[0].do', '"restart"'],
  ['  task:', '  allow: [{ do: restart, targt: e1 }]\n  task:', 9, 'allow[0].targt', '"target"'],
])('%s changed to %s is reported with its place and a fix', (from, to, line, path, fix) => {
  const parsed = parseScenario(LAB.replace(from, to));
  expect('problems' in parsed && parsed.problems).toContainEqual(
    expect.objectContaining({
      line,
      path: expect.stringContaining(path),
      fix: expect.stringContaining(fix),
    }),
  );
});

test.each(['null', '3', '[]', '{ variants: 3 }', '{ variants: [3] }', '{ variants: [[]] }'])(
  'lab: %s is a problem in the lab section',
  (value) => {
    const parsed = parseScenario(toLabText(`lab: ${value}`));
    expect('problems' in parsed && parsed.problems[0]?.path).toMatch(/^lab/);
  },
);
