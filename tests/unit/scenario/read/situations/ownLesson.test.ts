/**
 * Tests lesson authoring: the guide, the template, and the warnings for a lesson that does not
 * match its run.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runSimCommand } from '../../../../../src/cli/sim';
import { findStepAtOffset } from '../../../../../src/features/teaching/builder/draftText';
import { LESSON_TEMPLATE } from '../../../../../src/features/teaching/builder/lessonTemplate';
import { FIGURES } from '../../../../../src/scenario/format/figures';
import { findScenarioWarnings } from '../../../../../src/scenario/read/warnings';
import { locateFindings, parseScenario } from '../../../../../src/scenario/read/yaml';
import { hasScenes } from '../../../../../src/store/lessonSteps';
import { findLessonGaps } from '../../../../../src/worker/lessons/lessonGaps';
import {
  resolveAllAnswers,
  resolveLessonStep,
} from '../../../../../src/worker/lessons/lessonResolver';
import { findLessonWarnings } from '../../../../../src/worker/lessons/lessonWarnings';
import { buildScene } from '../../../../../src/worker/lessons/scene';
import { getCachedRun } from '../../shipped/shipped';

let runs = 0;

function parseOrThrow(text: string) {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  // Runs are cached by scenario ID, so give each one its own.
  return { ...parsed.scenario, id: `own-${++runs}` };
}

function runLesson(text: string) {
  const { scenario, history, branchOf } = getCachedRun(parseOrThrow(text), 1);
  const steps = scenario.lesson.map((step) => resolveLessonStep(history, branchOf, step));
  const found = [
    ...findScenarioWarnings(scenario),
    ...findLessonGaps(scenario, steps),
    ...findLessonWarnings(history, branchOf),
  ];
  const sceneSource = { history, getPresetBranch: branchOf } as Parameters<typeof buildScene>[0];
  return {
    warnings: locateFindings(text, found).map(
      (item) => `${item.line} ${item.message}; ${item.fix}`,
    ),
    answers: resolveAllAnswers(history, branchOf, scenario).map(({ answer }) => answer),
    plays: hasScenes(scenario) && steps.every((_, i) => buildScene(sceneSource, i, []) !== null),
  };
}

describe.each([
  ['en', 'docs/write-a-lesson.md'],
  ['ko', 'docs/write-a-lesson.ko.md'],
] as const)('the guide in %s', (lang, file) => {
  const guide = readFileSync(file, 'utf8');
  const examples = [...guide.matchAll(/```yaml\n(.*?)```/gs)].map(([, text = '']) => text);

  test('starts with the template, and every example plays without warnings', () => {
    expect(examples[0]).toBe(LESSON_TEMPLATE[lang]);
    expect(examples.map(runLesson)).toMatchObject(
      [{ option: 0 }, { option: 0 }].map((answer) => ({
        warnings: [],
        answers: [answer],
        plays: true,
      })),
    );
  });

  test('its experiment has one winning setting, which loses in the new case', async () => {
    let output = '';
    const write = (chunk: string) => {
      output += chunk;
    };
    const io = { out: write, err: write, readStdin: () => examples[1] ?? '' };
    expect(await runSimCommand(['-', '--lesson', lang], io)).toBe(0);
    expect(output.match(/✓ member: .*?\)/g)).toEqual([
      expect.stringContaining('member: e3, time: later'),
    ]);
    expect(output).toContain('✕ member: e3, time: later, groups: changed');
  });

  test('a wrong option without a reason is reported without parentheses', async () => {
    let output = '';
    const write = (chunk: string) => {
      output += chunk;
    };
    const text = LESSON_TEMPLATE[lang].replace(/^ *because: .*\n/gm, '');
    await runSimCommand(['-', '--lesson', lang], { out: write, err: write, readStdin: () => text });
    expect(output).toMatch(/^ *✕ [^()]+$/m);
    expect(output).not.toContain('()');
  });

  test('mentions only actions, paths and layers that exist', () => {
    const all = (pattern: RegExp) => [...guide.matchAll(pattern)].map(([, item]) => item);
    const [actions, paths] = [all(/\| `(do: .*?)`/g), all(/^\| `(\w+\.[\w.]+)`/gm)];
    const [layers = ''] = all(/: (`members`, .*?`values`)/g);
    expect([actions.length, paths.length]).toEqual([6, 5]);
    const { warnings } = runLesson(`apiVersion: orrery/v1
kind: Scenario
metadata: { name: all, title: All }
cluster: { ${all(/`(clients: .*?)`/g)[0]} }
timeline: [${actions.map((action, i) => `{ at: ${2 * i + 3}s, ${action} }`)}]
figure: ring
lesson:
  - stop: 1s
    show: [${layers.replaceAll('`', '')}]
    say: One
    ask:
      question: Which?
      options: [${paths.map((path) => `{ text: It, if: { path: ${path}, equals: never } }`)}, None]
  - { stop: 19s, say: Two }
`);
    expect(warnings).toEqual([]);
  });
});

const TEMPLATE = LESSON_TEMPLATE.en;

test('changing two lines of the template gives four members that split two and two', () => {
  const text = TEMPLATE.replace('members: 3', 'members: 4').replace(
    'crash, target: leader',
    'partition, groups: [[e1, e2], [e3, e4]]',
  );
  expect(runLesson(text)).toMatchObject({ warnings: [], answers: [{ option: 1 }], plays: true });
});

test('every figure has default layers for steps that list none', () => {
  for (const { name } of FIGURES) {
    const { lesson } = parseOrThrow(TEMPLATE.replace('figure: ring', `figure: ${name}`));
    expect(lesson[2]?.scene?.show.length, name).toBeGreaterThan(0);
  }
});

const NEVER = '\nmoments: { never: { when: { path: etcd.leaderCount, equals: 3 } } }\n';
test.each([
  ['equals: 1', 'equals: 2', '19 no option is right in this run: etcd.leaderCount is 1;'],
  ['equals: 0', 'atLeast: 1', '25 options 1 and 2 are both right'],
  ['Count, equals: 0', 'Cont, equals: 0', 'cannot be right; did you mean "leaderCount"?'],
  ['stop: 9s', 'stop: never', '27 step 3 is never reached'],
  [
    '      question:',
    '      reveal: never\n      question:',
    '19 the moment never does not happen',
  ],
  [
    /clauses: ."Three.*/,
    'clauses: [{ say: One, when: never }]',
    '15 the moment never does not happen',
  ],
  [/ {2}- stop: 9s\n.*\n.*\n/, '', '19 no step shows the answer'],
  [
    / {6}# The run.*majority\.\n/s,
    '      kind: number\n      answer: { path: etcd.term, at: 9s }\n',
    '20 a lesson with a figure cannot ask a question of kind number',
  ],
  [
    / {6}# The run.*majority\.\n/s,
    '      kind: entity\n      answer: { memberOf: never }\n',
    '19 this run has no answer',
  ],
])('a lesson with %s changed to %j gets a warning at its line', (before, after, expected) => {
  expect(runLesson(TEMPLATE.replace(before, after) + NEVER).warnings).toEqual([
    expect.stringContaining(expected),
  ]);
});

test.each([
  ['stop: 9s', 'stop: 9 seconds', '27 .*write a time such as 2s'],
  [
    /clauses: ."Three.*/,
    'clauses: [{ say: One, and two. }]',
    '15 the comma before "and two." ends',
  ],
  ['stop: 9s', 'stop: 30s', '27 .*increase "until"'],
  ['crash, target: leader', 'partition, groups: [[e1, e2], [e3, e4]]', '10 .*write members: 4'],
  [', equals: 1', '', '23 this test has no comparison'],
  ['      options:', '      answer: 1\n      options:', '21 unknown field "answer"'],
  [
    '      options:',
    '      kind: choice\n      unit: s\n      options:',
    '22 unknown field "unit"',
  ],
])('%s miswritten as %j is rejected with a fix', (before, after, expected) => {
  const parsed = parseScenario(TEMPLATE.replace(before, after));
  const problems = 'problems' in parsed ? parsed.problems : [];
  expect(problems.map((item) => `${item.line} ${item.message}; ${item.fix}`)).toEqual([
    expect.stringMatching(`^${expected}`),
  ]);
});

test('the cursor is in a step from the start of its first line to the end of its last', () => {
  const manifest = 'apiVersion: v1\nkind: Secret\n---\n';
  for (const text of [TEMPLATE, manifest + TEMPLATE]) {
    const at = (needle: string, more = 0) => findStepAtOffset(text, text.indexOf(needle) + more);
    expect([at('title'), at('  - stop: 3s'), at('  - stop: 4.1s', -1)]).toEqual([null, 0, 0]);
    expect([at('  - stop: 4.1s'), at('because'), at('summary', -1)]).toEqual([1, 1, 2]);
    expect([at('summary'), findStepAtOffset(text, text.length)]).toEqual([3, 3]);
  }
  expect(findStepAtOffset(`${TEMPLATE}a: [`, TEMPLATE.indexOf('because'))).toBeNull();
});
