import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { getStepLabels } from '../../src/features/session/playback/trackSegments';
import { findStepAtOffset } from '../../src/features/teaching/builder/draftText';
import { resolveFindJob } from '../../src/find/request';
import { parseScenario as parseWithApi, runScenario } from '../../src/index';
import { convertOldNames } from '../../src/migrations/oldNames';
import { createFinding } from '../../src/scenario/format/findings';
import type { Problem } from '../../src/scenario/format/types';
import { locateFindings, parseScenario } from '../../src/scenario/read/yaml';
import { packActions } from '../../src/scenario/saved-work/packBranches';
import { serializeWithActions } from '../../src/scenario/saved-work/savedFile';
import { isUnknownAction, unpackActions } from '../../src/scenario/saved-work/unpackBranches';
import { readRecordedText } from './recorded';

const HEAD = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: example, title: Example }
`;

function readScenario(text: string) {
  const parsed = parseScenario(text);
  return 'scenario' in parsed ? parsed.scenario : expect.fail(JSON.stringify(parsed.problems));
}

describe('the action reconnect', () => {
  const write = (name: string, fields = 'from: e1') => `apiVersion: orrery/v1
kind: Scenario
metadata: { name: example, title: Example }
timeline: [{ at: 1s, do: ${name}, ${fields} }]
branches: [{ label: Other, actions: [{ at: 2s, do: ${name}, from: e2 }] }]
lesson: [{ stop: 1s, say: Look. }]
summary: { takeaway: Done., actions: [{ label: Try, at: 1s, actions: [{ do: ${name}, from: e3 }] }] }
`;

  test('gives the same scenario as its old name', () => {
    const scenario = readScenario(write('reconnect'));
    expect(scenario).toEqual(readScenario(write('mend')));
    expect(scenario.timeline[0]?.action.do).toBe('reconnect');
    expect(packActions(scenario.branches[0]?.actions ?? [])).toMatchObject([
      [2e6, 'reconnect', {}],
    ]);
  });

  test('is read from a link under its old name', () => {
    const packed = [1e6, 'mend', { from: 'e1' }];
    expect(isUnknownAction(packed)).toBe(false);
    expect(unpackActions([packed], readScenario(HEAD))).toMatchObject({
      actions: [{ at: 1e6, action: { do: 'reconnect', from: 'e1' } }],
      findings: [],
    });
  });

  test('has its errors on the line of the old name', () => {
    expect(parseScenario(write('mend', 'from: e9'))).toMatchObject({ problems: [{ line: 4 }] });
  });

  test("is converted in a lab's lists, in conditions and in an experiment", () => {
    const create = (name: string) => ({
      timeline: [{ do: 'heal', when: { event: { type: name } } }],
      moments: { cluster: { when: { event: { type: name } } } },
      lesson: [
        { experiment: { timeline: [{ do: name }], facts: { do: { count: { type: name } } } } },
      ],
      lab: {
        allow: [{ do: name }],
        draft: `{ do: ${name}, from: e1 }`,
        variants: [{ solution: ['kubectl get pods', { do: name }] }],
      },
    });
    const stored = create('mend');
    expect(convertOldNames(stored)).toEqual(create('reconnect'));
    // Revisions are hashes of the stored form.
    expect(stored).toEqual(create('mend'));
  });

  test("leaves the same word in the author's own data", () => {
    const data = { do: 'mend', event: { type: 'PodAnswer' } };
    const document = {
      objects: [{ kind: 'ConfigMap', data }],
      timeline: [{ name: 'mend', do: 'request', body: data }],
    };
    expect(convertOldNames(document)).toEqual(document);
  });

  test.each([
    ['reconect', 'from: e1', 'reconnect'],
    ['reconnect', 'from: e1, oneway: true', 'oneWay'],
  ])('%s with %s is rejected with the suggestion %s', (name, fields, suggestion) => {
    const parsed = parseScenario(write(name, fields));
    expect('problems' in parsed && parsed.problems[0]?.fix).toContain(suggestion);
  });
});

describe('old document keys', () => {
  const [summary, buttons, limit] = ['closing', 'deeds', 'deeds'];
  const write = (summaryKey: string, buttonsKey: string, limitKey: string) =>
    `apiVersion: orrery/v1
kind: Scenario
metadata: { name: example, title: Example }
lesson: [{ stop: 1s, say: Look. }]
${summaryKey}:
  takeaway: Done.
  ${buttonsKey}:
    - { label: Heal, at: 1s, actions: [{ do: heal }] }
  find:
    label: Search
    goal: two-leaders
    ${limitKey}: 2
`;
  const current = write('summary', 'actions', 'actions');
  const old = write(summary, buttons, limit);

  function readProblems(text: string): readonly Problem[] {
    const parsed = parseScenario(text);
    return 'problems' in parsed ? parsed.problems : [];
  }

  test.each([
    [summary, buttons, limit],
    [summary, 'actions', 'actions'],
    ['summary', buttons, 'actions'],
    ['summary', 'actions', limit],
  ])('%s, %s and %s give the same scenario as the current keys', (...keys) => {
    expect(readScenario(write(...keys))).toEqual(readScenario(current));
  });

  test('a recorded lesson has the same buttons and search as with the current keys', () => {
    const text = readRecordedText('documents/lesson-break-rollout.yaml');
    const { actions, find } = readScenario(text).summary ?? expect.fail('there is no summary');
    expect([actions.length, find?.actions]).toEqual([parse(text)[summary][buttons].length, 1]);
  });

  test.each([
    [`${current}${summary}: null\n`, 13, 1, summary, 'summary'],
    [`${current}  ${buttons}: []\n`, 13, 3, `summary.${buttons}`, 'actions'],
    [`${old}    actions: 3\n`, 12, 5, `${summary}.find.${limit}`, 'actions'],
  ])('both names of one key are an error (%#)', (text, line, column, path, name) => {
    const message = `"${path.split('.').at(-1)}" is the old name of "${name}", and both are set`;
    expect(readProblems(text)).toEqual([
      { line, column, path, message, fix: `keep only "${name}"` },
    ]);
  });

  test.each([
    [': 2', ': many', 12, `${summary}.find.${limit}`],
    ['[{ do: heal }]', '[]', 8, `${summary}.${buttons}[0].actions`],
    ['do: heal', 'do: crash, target: e9', 8, `${summary}.${buttons}[0].actions[0]`],
  ])('an error has the line and the spelling of the text: %s to %s', (from, to, line, path) => {
    expect(readProblems(old.replace(from, to))).toMatchObject([{ line, path }]);
  });

  test('a field without indentation is told the key that the author wrote', () => {
    const text = old.replace(/ {2}takeaway.*/s, 'takeaway: Done.\n');
    expect(readProblems(text)).toMatchObject([{ fix: `indent it: it belongs to ${summary}` }]);
  });

  test('the builder finds warnings and the summary screen under the old keys', () => {
    const warning = createFinding(['summary', 'find', 'goal'], 'message', 'fix');
    expect(locateFindings(old, [warning])).toMatchObject([
      { line: 11, path: `${summary}.find.goal` },
    ]);
    expect(findStepAtOffset(old, old.indexOf('takeaway'))).toBe(1);
  });

  test('a file saved from an old link has the current keys', () => {
    const saved = serializeWithActions(parse(old), { seed: 1, actions: [], comment: '' });
    expect(parse(saved)).toEqual({ ...parse(current), seed: 1 });
  });

  test('a search drops the summary under either name', () => {
    const search = (text: string) => resolveFindJob({ goal: 'two-leaders', document: parse(text) });
    expect(search(old).document).toEqual(search(current).document);
  });
});

test('fields that have no effect are dropped, and those of the same name elsewhere stay', () => {
  const write = (step: string, summary: string, attempt: string) => `${HEAD}figure: ring
lesson: [{ stop: 2s, say: Look., show: [members], through: [1s] ${step} }]
summary: { takeaway: Done., actions: [{ label: Try, actions: [{ do: heal }] ${attempt} }] ${summary} }
`;
  const scenario = readScenario(
    write(', noteRef: E5, panels: [raft]', ', note: E5', ', show: [a], through: [1s]'),
  );
  expect(scenario).toEqual(readScenario(write('', '', '')));
  expect(scenario.lesson[0]?.scene).toMatchObject({ show: ['members'], through: [{ at: 1e6 }] });
});

describe('a step’s say', () => {
  const write = (step: string, figure = '') => `${HEAD}${figure}
lesson:
  - { stop: 1s, clauses: [First.] }
  - stop: 2s
    facts: { term: { path: etcd.term, at: 2s } }
    ${step}
`;
  const variants = '[{ if: { fact: term, above: 1 }, text: Late. }, { text: "Term {term}." }]';

  test.each(['', 'figure: ring'])('is its only clause, with "%s"', (figure) => {
    const { lesson } = readScenario(write(`say: ${variants}`, figure));
    expect(lesson).toEqual(readScenario(write(`clauses: [{ say: ${variants} }]`, figure)).lesson);
    expect(lesson[1]?.say.map(({ text }) => text.ko)).toEqual(['Late.', 'Term {term}.']);
    expect(lesson[1]?.scene === null).toBe(figure === '');
  });

  test('keeps its own number without a figure, as its links expect', () => {
    const getLabels = (step: string, figure = '') =>
      getStepLabels(readScenario(write(`${step}\n    answers: true`, figure)));
    expect(getLabels('say: Look.')).toEqual(['1', '2']);
    expect(getLabels('say: Look.', 'figure: ring')).toEqual(['1', '1a']);
    expect(getLabels('clauses: [Look.]')).toEqual(['1', '1a']);
  });

  test.each([
    ['say: "{typo}"', 'lesson[1].say'],
    ['say: [{ if: { fact: typo, above: 1 }, text: A }, { text: B }]', 'lesson[1].say[0].if'],
    ['say: One.\n    clauses: [Two.]', 'lesson[1].say'],
  ])('has its problem where it is written: %s', (step, path) => {
    expect(parseScenario(write(step))).toMatchObject({ problems: [{ path }] });
  });
});

test('the old messages between pods match only those of `asks`', () => {
  const where = { pod: 'web' };
  expect(
    convertOldNames({ event: { type: 'PodQuestion', where }, fly: [{ type: 'PodAnswer' }] }),
  ).toEqual({
    event: { type: 'PodRequest', where: { pod: 'web', asks: true } },
    fly: [{ type: 'PodResponse' }],
  });
});

describe('a bare error of etcd', () => {
  const write = (command: string, error: string) => `${HEAD}cluster: { clients: [{ name: c1 }] }
timeline:
  - { at: 3s, do: crash, target: e1 }
  - { at: 4s, do: etcdctl, client: c1, member: e1, command: ${command} }
expect: [{ path: clients.c1.last.text, equals: "${error}" }]
`;
  const check = async (text: string) =>
    (await runScenario(await parseWithApi(text))).checkExpectations();

  test.each(['lease grant 60', 'lease revoke 77', 'endpoint status', 'defrag'])(
    'still holds where etcdctl wraps it: %s',
    async (command) => {
      expect(await check(write(command, 'context deadline exceeded'))).toMatchObject([
        { ok: true },
      ]);
      expect(await check(write(command, 'etcdserver: no leader'))).toMatchObject([{ ok: false }]);
    },
  );

  test('is compared exactly where etcdctl does not wrap it', () => {
    const document = parse(write('get a', 'etcdserver: request timed out'));
    expect(convertOldNames(document)).toEqual(document);
  });
});
