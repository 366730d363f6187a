import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { GAP_TRANSLATIONS } from '../../../../../src/explain/unmodeledTexts';
import type { Scenario } from '../../../../../src/scenario/format/types';
import { findScenarioWarnings } from '../../../../../src/scenario/read/warnings';
import { locateFindings, parseScenario } from '../../../../../src/scenario/read/yaml';
import { findUnmodeledSettings } from '../../../../../src/sim/clients/unmodeled/unmodeled';
import { findLessonGaps } from '../../../../../src/worker/lessons/lessonGaps';
import {
  resolveAllAnswers,
  resolveLessonStep,
} from '../../../../../src/worker/lessons/lessonResolver';
import { findLessonWarnings } from '../../../../../src/worker/lessons/lessonWarnings';
import { getCachedRun, SHIPPED } from '../../shipped/shipped';

/** Tests the messages for scenario files with typical authoring mistakes. */
const readFixture = (name: string) =>
  readFileSync(`tests/unit/scenario/read/situations/${name}.yaml`, 'utf8');

const HEAD = `apiVersion: orrery/v1
kind: Scenario
metadata:
  name: t
  title: T
`;

function getProblems(text: string): string[] {
  const parsed = parseScenario(text);
  return 'problems' in parsed
    ? parsed.problems.map(
        ({ line, column, message, fix }) => `${line}:${column} ${message}; ${fix}`,
      )
    : [];
}

function parseOrThrow(text: string): Scenario {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(getProblems(text).join('\n'));
  return parsed.scenario;
}

describe('a text', () => {
  test('may be a plain string, and one language is the fallback for the other', () => {
    const { title, lesson, branches } =
      parseOrThrow(`${HEAD}timeline: [{ at: 1s, name: cut, do: isolate, target: e1 }]
branches: [{ label: Healed, actions: [{ at: 2s, do: heal }] }]
lesson:
  - stop: 2s
    say: { ko: 안녕 }
    ask:
      kind: choice
      question: Who leads?
      explain: Look.
      options: [{ text: e1, if: { moment: cut }, because: No. }, Nobody]
`);
    expect(title).toEqual({ en: 'T', ko: 'T' });
    expect(branches[0]?.label).toEqual({ en: 'Healed', ko: 'Healed' });
    expect(lesson[0]?.say[0]?.text).toEqual({ en: '안녕', ko: '안녕' });
    expect(lesson[0]?.ask).toMatchObject({
      question: { en: 'Who leads?', ko: 'Who leads?' },
      options: [{ because: { ko: 'No.' } }, { text: { en: 'Nobody' }, if: null, because: null }],
    });
  });

  test('may be a plain option in options-as-strings.yaml, whose real errors name their entries', () => {
    const text = readFixture('options-as-strings');
    expect(getProblems(text)).toEqual([
      '30:42 unknown field "client"; write it as where: { client: … }',
    ]);
    const next = text.replace('client: alice } } }', 'where: { client: alice } } } }');
    expect(getProblems(next)).toEqual([
      '31:40 there is no moment or action named heal; add "name: heal" to timeline[2]',
      '42:11 the options after this one can never be right; give it an "if", or put it last',
      '47:10 the text of variant 1 uses the undefined fact {wait}; add it under facts',
    ]);
  });
});

describe('invalid YAML is explained for authors who do not know YAML:', () => {
  test('colon-title.yaml', () => {
    expect(getProblems(readFixture('colon-title'))).toEqual([
      '5:10 this string contains a colon; put it in quotation marks: title: "Raft: the basics"',
    ]);
  });

  const title = (written: string) => HEAD.replace('title: T', `title: ${written}`);
  test.each([
    [
      'a colon between braces',
      `${HEAD}lesson: [{ stop: 1s, say: Raft: one }]\n`,
      '6:27',
      'say: "Raft: one"',
    ],
    ['a tab', `${HEAD}cluster:\n\tetcd: {}\n`, '7:1', 'indent with spaces'],
    ['no space behind a colon', `${HEAD}seed:7\nuntil: 5s\n`, '6:1', 'write seed: 7'],
    [
      'the same between braces',
      `${HEAD}timeline: [{ at:3s, do: heal }]\n`,
      '6:14',
      'add a space after the colon: at: 3s',
    ],
    ['no space behind a dash', `${HEAD}timeline:\n  -{ at: 3s, do: heal }\n`, '7:3', 'write - {'],
    ['curly quotation marks', title('“T: one”'), '5:10', 'use straight quotation marks: "T: one"'],
    [
      'curly ones around a comma',
      `${HEAD}lesson: [{ stop: 1s, say: { en: “One, two” } }]\n`,
      '6:33',
      '"One, two"',
    ],
    ['an open quotation mark', `${title('"T')}seed: 7\nuntil: 5s\n`, '5:10', 'add a closing "'],
    ['an apostrophe in a text', title("'It's here'"), '5:14', 'double quotation marks'],
    [
      'a sign of YAML at the beginning',
      title('@home'),
      '5:10',
      'put it in quotation marks: "@home"',
    ],
    ['a line too far in', HEAD.replace('  title', '   title'), '5:4', 'indent both lines equally'],
    ['a line too far out', HEAD.replace('  title', ' title'), '5:2', 'the same indentation'],
    ['fields beside their owner', HEAD.replaceAll('\n  ', '\n'), '4:1', 'it belongs to metadata'],
    ['an open bracket', `${HEAD}panels: [raft\nseed: 1\n`, '6:9', 'add the missing ]'],
    ['a key twice', `${HEAD}seed: 1\nseed: 2\n`, '7:1', 'keep one of them'],
    [
      'a number without a unit',
      `${HEAD}timeline: [{ at: 3, do: heal }]\n`,
      '6:18',
      'did you mean 3s?',
    ],
    ['a unit by its name', `${HEAD}until: 200 milliseconds\n`, '6:8', 'did you mean 200ms?'],
    ['a number for a text', title('2024'), '5:10', 'in quotation marks: "2024"'],
    [
      'something else altogether',
      'name: build\non: push\n',
      '1:1',
      'start the file with "apiVersion: orrery/v1"',
    ],
  ])('%s', (_what, text, position, fix) => {
    const texts = getProblems(text);
    expect(texts.join('\n')).toContain(fix);
    expect(texts.find((line) => line.includes(fix))).toMatch(new RegExp(`^${position} `));
  });

  test('Windows line endings and a byte order mark are accepted', () => {
    expect(getProblems(`\ufeff${HEAD}seed: 7\n`.replaceAll('\n', '\r\n'))).toEqual([]);
  });
});

describe('parts of a scenario that can have no effect are reported with their lines:', () => {
  test('contradict.yaml', () => {
    expect(getProblems(readFixture('contradict'))).toEqual([
      '6:34 e1 is already stopped at that time; restart it first, or remove this entry',
      '7:34 e1 is already stopped at that time; restart it first, or remove this entry',
      '8:35 e2 is already running at that time; pause it first, or remove this entry',
      '9:36 e2 is already running at that time; crash it first, or remove this entry',
      '10:36 e1 is already a voter; remove this entry',
      '14:38 e1 is already a member; give the new member another name',
    ]);
  });

  test('a step at 5 s followed by one at 2 s, in a scenario that still opens', () => {
    const text = `${HEAD}lesson:\n  - { stop: 5s, say: One }\n  - { stop: 2s, say: Two }\n`;
    expect(locateFindings(text, findScenarioWarnings(parseOrThrow(text)))).toMatchObject([
      { line: 8, column: 13, path: 'lesson[1].stop', fix: 'sort the steps by time' },
    ]);
  });

  test('moment-never.yaml, which only a run can detect', async () => {
    const text = readFixture('moment-never');
    const { scenario, history, branchOf } = getCachedRun(parseOrThrow(text), 1);
    const steps = scenario.lesson.map((step) => resolveLessonStep(history, branchOf, step));
    const [gap, ...more] = locateFindings(text, findLessonGaps(scenario, steps));
    expect(more).toEqual([]);
    expect(gap).toMatchObject({ line: 6, column: 11, message: 'step 1 is never reached' });
    expect(gap?.fix).toContain('the moment a does not happen');
  });

  test('an option whose path is misspelled', () => {
    const text = `${HEAD.replace('name: t', 'name: misspelt')}until: 3s
lesson:
  - stop: 2s
    say: One
    ask:
      kind: choice
      question: How many lead?
      options:
        - { text: Two, if: { path: etcd.leaderCount, equals: 2 } }
        - { text: One, if: { path: etcd.leaderCont, equals: 1 } }
        - None
`;
    const { history, branchOf } = getCachedRun(parseOrThrow(text), 1);
    expect(locateFindings(text, findLessonWarnings(history, branchOf))).toMatchObject([
      { line: 15, message: expect.stringContaining('no etcd.leaderCont when option 2') },
    ]);
  });

  test('nothing is reported when a role or a condition could refer to any member', () => {
    const text = `${HEAD}timeline:
  - { at: 1s, do: crash, target: leader }
  - { at: 2s, do: restart, target: e1 }
  - { at: 3s, do: crash, target: e1 }
  - { when: { leader: any }, do: restart, target: e2 }
  - { at: 4s, do: crash, target: e2 }
  - { at: 5s, do: crash, target: e2 }
`;
    expect(findScenarioWarnings(parseOrThrow(text))).toEqual([]);
  });
});

test('wrong-answer-marked-right.yaml: options are evaluated at the time the answer is revealed', () => {
  const { scenario, history, branchOf } = getCachedRun(
    parseOrThrow(readFixture('wrong-answer-marked-right')),
    7,
  );
  const [question] = resolveAllAnswers(history, branchOf, scenario);
  const [, step] = scenario.lesson;
  const options = step?.ask?.kind === 'choice' ? step.ask.options : [];
  const right = question?.answer?.kind === 'choice' ? options[question.answer.option] : undefined;
  expect(right?.text.en).toBe('Nobody can commit it');
});

test('shipped scenarios have no warnings and are written in both languages', () => {
  for (const scenario of SHIPPED) {
    expect(findScenarioWarnings(scenario), scenario.id).toEqual([]);
    expect(findUnmodeledSettings(scenario), scenario.id).toEqual([]);
    const { title, description, lesson } = scenario;
    const texts = lesson.flatMap(({ say, ask }) => [
      ...say.map(({ text }) => text),
      ...(ask === null ? [] : [ask.question, ...ask.explain.map(({ text }) => text)]),
    ]);
    for (const { ko } of [title, description, ...texts]) expect(ko, scenario.id).toMatch(/[가-힣]/);
  }
});

test('unmodeled features are reported once, at their field, and ordinary ones are not reported', () => {
  const scenario = parseOrThrow(`apiVersion: orrery/v1
kind: Scenario
metadata: {name: gaps, title: Gaps}
cluster: {nodes: 1, images: {shop: {missing: false}}}
objects:
  - {apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {pod-security.kubernetes.io/warn: baseline}}}
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {a: b, c: d}}}
  - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: a.io/b}
  - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: b}, provisioner: kubernetes.io/no-provisioner}
timeline:
  - at: 1s
    do: apply
    objects:
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {
          serviceAccountName: robot,
          volumes: [null, {secret: {secretName: s}}, {persistentVolumeClaim: {claimName: c}}],
          containers: [{image: "nginx:1.27"}, {image: "shop:1"}, {image: "a:broken"}, {image: "acme/web:1"}, {image: "nginx:1.161"}]}}}}
`);
  expect(findUnmodeledSettings(scenario, GAP_TRANSLATIONS.ko)[0]?.message).toMatch(/[가-힣]/);
  expect(findUnmodeledSettings(scenario).map(({ path }) => path.join('.'))).toEqual([
    'objects.2.provisioner',
    'timeline.0.objects.0.spec.template.spec.containers.3.image',
  ]);
});

test('a removed flag and --feature-gates get specific messages instead of "not modeled"', () => {
  const scenario = parseOrThrow(`apiVersion: orrery/v1
kind: Scenario
metadata: {name: gaps, title: Gaps}
cluster: {nodes: 1, controllers: {flags: --pod-eviction-timeout=30s --feature-gates=A=true}}
`);
  expect(findUnmodeledSettings(scenario)).toMatchObject([
    { message: expect.stringContaining('unknown flag') },
    { fix: expect.stringContaining('featureGates') },
  ]);
});
