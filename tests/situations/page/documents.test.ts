import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { unmodelledIn } from '../../../src/components/unmodelled';
import { GAP_TRANSLATIONS } from '../../../src/explain/unmodelledTexts';
import { gapsOf } from '../../../src/player/gaps';
import { allAnswers, resolveStep } from '../../../src/player/lesson';
import { lessonDoubts } from '../../../src/player/lessonDoubts';
import { doubtsOf } from '../../../src/scenario/doubts';
import type { Scenario } from '../../../src/scenario/types';
import { parseScenario, placeFindings } from '../../../src/scenario/yaml';
import { SHIPPED, told } from '../../scenario/shipped';

/** Documents that people wrote, as they wrote them, and what they are told. */
const fileOf = (name: string) => readFileSync(`tests/situations/page/${name}.yaml`, 'utf8');

const HEAD = `apiVersion: orrery/v1
kind: Scenario
metadata:
  name: t
  title: T
`;

function saidTo(text: string): string[] {
  const parsed = parseScenario(text);
  return 'problems' in parsed
    ? parsed.problems.map(
        ({ line, column, message, remedy }) => `${line}:${column} ${message}; ${remedy}`,
      )
    : [];
}

function read(text: string): Scenario {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(saidTo(text).join('\n'));
  return parsed.scenario;
}

describe('a text', () => {
  test('may be plain, and one language stands for the other', () => {
    const { title, lesson, branches } =
      read(`${HEAD}timeline: [{ at: 1s, name: cut, do: isolate, target: e1 }]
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

  test('of options-as-strings.yaml is fine; what is wrong names its entry', () => {
    const text = fileOf('options-as-strings');
    expect(saidTo(text)).toEqual([
      '30:42 unknown field "client"; write it as where: { client: … }',
    ]);
    const next = text.replace('client: alice } } }', 'where: { client: alice } } } }');
    expect(saidTo(next)).toEqual([
      '31:40 there is no moment or action called heal; add "name: heal" to timeline[2]',
      '42:11 the options after this one can never be right; give it an "if", or put it last',
      '47:10 the text of variant 1 needs a fact {wait}; add it under facts',
    ]);
  });
});

describe('what is no YAML is told as somebody needs it who did not mean to write YAML:', () => {
  test('colon-title.yaml', () => {
    expect(saidTo(fileOf('colon-title'))).toEqual([
      '5:10 this text has a colon in it; put it in quotation marks: title: "Raft: the basics"',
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
      'write a space behind the colon: at: 3s',
    ],
    ['no space behind a dash', `${HEAD}timeline:\n  -{ at: 3s, do: heal }\n`, '7:3', 'write - {'],
    ['curly quotation marks', title('“T: one”'), '5:10', 'write straight ones: "T: one"'],
    [
      'curly ones around a comma',
      `${HEAD}lesson: [{ stop: 1s, say: { en: “One, two” } }]\n`,
      '6:33',
      '"One, two"',
    ],
    ['an open quotation mark', `${title('"T')}seed: 7\nuntil: 5s\n`, '5:10', 'write another "'],
    ['an apostrophe in a text', title("'It's here'"), '5:14', 'double quotation marks'],
    [
      'a sign of YAML at the beginning',
      title('@home'),
      '5:10',
      'put it in quotation marks: "@home"',
    ],
    [
      'a line too far in',
      HEAD.replace('  title', '   title'),
      '5:4',
      'begin both in the same column',
    ],
    ['a line too far out', HEAD.replace('  title', ' title'), '5:2', 'in the same column'],
    ['fields beside their owner', HEAD.replaceAll('\n  ', '\n'), '4:1', 'it belongs to metadata'],
    ['an open bracket', `${HEAD}panels: [raft\nseed: 1\n`, '6:9', 'write the missing ]'],
    ['a key twice', `${HEAD}seed: 1\nseed: 2\n`, '7:1', 'keep one of them'],
    [
      'a number without a unit',
      `${HEAD}timeline: [{ at: 3, do: heal }]\n`,
      '6:18',
      'did you mean 3s?',
    ],
    ['a unit by its name', `${HEAD}until: 200 milliseconds\n`, '6:8', 'did you mean 200ms?'],
    ['a number for a text', title('2024'), '5:10', 'in quotation marks: "2024"'],
    ['a fence of Markdown', `\`\`\`yaml\n${HEAD}\`\`\`\n`, '1:1', 'remove the lines with ```'],
    [
      'something else altogether',
      'name: build\non: push\n',
      '1:1',
      'begin with "apiVersion: orrery/v1"',
    ],
  ])('%s', (_what, text, place, remedy) => {
    const said = saidTo(text);
    expect(said.join('\n')).toContain(remedy);
    expect(said.find((one) => one.includes(remedy))).toMatch(new RegExp(`^${place} `));
  });

  test('lines of Windows and a byte order mark are no fault', () => {
    expect(saidTo(`\ufeff${HEAD}seed: 7\n`.replaceAll('\n', '\r\n'))).toEqual([]);
  });
});

describe('what a document says and no run does is told with its line:', () => {
  test('contradict.yaml', () => {
    expect(saidTo(fileOf('contradict'))).toEqual([
      '6:34 e1 is stopped by then; restart it before, or remove this entry',
      '7:34 e1 is stopped by then; restart it before, or remove this entry',
      '8:35 e2 is running by then; pause it before, or remove this entry',
      '9:36 e2 is running by then; crash it before, or remove this entry',
      '10:36 e1 is a voter already; remove this entry',
      '14:38 e1 is a member already; give the new member another name',
    ]);
  });

  test('a step at 5 s and then one at 2 s, in a document that opens all the same', () => {
    const text = `${HEAD}lesson:\n  - { stop: 5s, say: One }\n  - { stop: 2s, say: Two }\n`;
    expect(placeFindings(text, doubtsOf(read(text)))).toMatchObject([
      { line: 8, column: 13, path: 'lesson[1].stop', remedy: 'sort the steps by their times' },
    ]);
  });

  test('moment-never.yaml, which only its run can tell', async () => {
    const text = fileOf('moment-never');
    const { scenario, history, branchOf } = told(read(text), 1);
    const steps = scenario.lesson.map((step) => resolveStep(history, branchOf, step));
    const [gap, ...more] = placeFindings(text, gapsOf(scenario, steps));
    expect(more).toEqual([]);
    expect(gap).toMatchObject({ line: 6, column: 11, message: 'step 1 never comes' });
    expect(gap?.remedy).toContain('the moment a does not happen');
  });

  test('an option whose path is misspelt', () => {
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
    const { history, branchOf } = told(read(text), 1);
    expect(placeFindings(text, lessonDoubts(history, branchOf))).toMatchObject([
      { line: 15, message: expect.stringContaining('no etcd.leaderCont when option 2') },
    ]);
  });

  test('nothing where a role or a condition may mean anybody', () => {
    const text = `${HEAD}timeline:
  - { at: 1s, do: crash, target: leader }
  - { at: 2s, do: restart, target: e1 }
  - { at: 3s, do: crash, target: e1 }
  - { when: { leader: any }, do: restart, target: e2 }
  - { at: 4s, do: crash, target: e2 }
  - { at: 5s, do: crash, target: e2 }
`;
    expect(doubtsOf(read(text))).toEqual([]);
  });
});

test('wrong-answer-marked-right.yaml: an option is judged when the class is shown the answer', () => {
  const { scenario, history, branchOf } = told(read(fileOf('wrong-answer-marked-right')), 7);
  const [asked] = allAnswers(history, branchOf, scenario);
  const [, step] = scenario.lesson;
  const options = step?.ask?.kind === 'choice' ? step.ask.options : [];
  const right = asked?.answer?.kind === 'choice' ? options[asked.answer.option] : undefined;
  expect(right?.text.en).toBe('Nobody can commit it');
});

test('shipped scenarios give no reason to doubt, and speak both languages', () => {
  for (const scenario of SHIPPED) {
    expect(doubtsOf(scenario), scenario.id).toEqual([]);
    expect(unmodelledIn(scenario), scenario.id).toEqual([]);
    const { title, summary, lesson } = scenario;
    const said = lesson.flatMap(({ say, ask }) => [
      ...say.map(({ text }) => text),
      ...(ask === null ? [] : [ask.question, ...ask.explain.map(({ text }) => text)]),
    ]);
    for (const { ko } of [title, summary, ...said]) expect(ko, scenario.id).toMatch(/[가-힣]/);
  }
});

test('what is not modelled is told once, at its field, and nothing of what is ordinary', () => {
  const scenario = read(`apiVersion: orrery/v1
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
          containers: [{image: "nginx:1.27"}, {image: "shop:1"}, {image: "a:broken"}, {image: "nginx:1.161"}]}}}}
`);
  expect(unmodelledIn(scenario, GAP_TRANSLATIONS.ko)[0]?.message).toMatch(/[가-힣]/);
  expect(unmodelledIn(scenario).map(({ path }) => path.join('.'))).toEqual([
    'objects.2.provisioner',
    'timeline.0.objects.0.spec.template.spec.containers.3.image',
  ]);
});

test('a removed flag and --feature-gates are not just called unmodelled', () => {
  const scenario = read(`apiVersion: orrery/v1
kind: Scenario
metadata: {name: gaps, title: Gaps}
cluster: {nodes: 1, controllers: {flags: --pod-eviction-timeout=30s --feature-gates=A=true}}
`);
  expect(unmodelledIn(scenario)).toMatchObject([
    { message: expect.stringContaining('unknown flag') },
    { remedy: expect.stringContaining('featureGates:') },
  ]);
});
