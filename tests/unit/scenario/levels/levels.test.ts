import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatMoves } from '../../../../src/cli/levelReport';
import { createAssignment } from '../../../../src/protocols/assignment/formats';
import { withDialValues } from '../../../../src/scenario/levels/dialValues';
import { playLevel } from '../../../../src/scenario/levels/playLevel';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { listMoves, toMoveActions } from '../../../../src/scenario/run/levelMoves';
import { computeRevision } from '../../../../src/scenario/saved-work/revisions';
import { decide, reactUnderTakeover } from '../../../../src/sim/base/kernel/takeover';
import { gradeFiles } from '../../../support/grading';
import { createSolvedHandIn } from '../../../support/handIns';
import { toLabText } from '../../../support/labs';
import { openLevel, openLevelText } from '../../../support/levels';

const PACKING = 'be-scheduler-packing';
const SOLUTION = ['node-a', 'node-a', 'node-a', 'node-b', 'node-c'];
const packingText = readFileSync(`public/labs/${PACKING}.yaml`, 'utf8');

/**
 * Lets a component ask these questions while a student decides those about `mine`. The component's
 * own answer is always `own`.
 */
function ask(moves: string[], questions: { subject: string; identity?: string }[]) {
  const takeover = {
    entities: ['a/b'],
    kinds: ['k'],
    subjects: ['mine'],
    from: 0,
    until: 9,
    moves,
  };
  const event = { id: 0, at: 1, to: 'a/b' } as never;
  const [answers, turns] = reactUnderTakeover(takeover, event, [], () =>
    questions.map((question) =>
      decide('k', 'own', () => ({ ...question, options: ['own', 'x', 'y'], known: 0, reason: 0 })),
    ),
  );
  return { answers, moves: turns.map(({ move }) => move) };
}

test("a move answers only the student's subjects, and a question that repeats is asked once", () => {
  const repeated = { subject: 'mine-1', identity: 'one' };
  expect(
    ask(['x', 'y'], [{ subject: 'other' }, repeated, repeated, { subject: 'mine-2' }]),
  ).toEqual({
    answers: ['own', 'x', 'x', 'y'],
    moves: ['x', 'y'],
  });
});

test('after an impossible move, no later move answers another question', () => {
  expect(ask(['z', 'y'], [{ subject: 'mine' }, { subject: 'mine' }])).toEqual({
    answers: ['own', 'own'],
    moves: [null, null],
  });
});

test('the component gets no credit for the student: an unfinished level earns no constraint', async () => {
  const { judge } = await openLevel(PACKING);
  const { passed, goals, waitsFor } = await judge(SOLUTION.slice(0, 3));
  expect(passed).toBe(false);
  expect(goals.map(({ status }) => status)).toEqual(['met', 'unmet', 'unmet', 'unchecked']);
  expect(waitsFor?.options).toEqual(['node-a', 'node-b', 'node-c', 'leave-pending']);
});

test('moves count in their order, whatever their times, and commands are left out', async () => {
  const { checker, lab } = await openLevel(PACKING);
  const late = toMoveActions(lab, SOLUTION).map((it, i) => ({ ...it, at: 60e6 + i }));
  const command = {
    at: 9e6,
    action: { do: 'kubectl', command: 'kubectl delete pods --all' },
  } as const;
  const { passed, refused } = await checker.judge({ actions: [...late, command], at: 500e6 });
  expect([passed, refused.length]).toEqual([true, 1]);
});

test('a pod that is left Pending comes back, and can still be placed', async () => {
  const { play } = await openLevel(PACKING);
  const { status, turns } = await play(['leave-pending', ...SOLUTION]);
  expect(status).toBe('solved');
  expect(turns.slice(0, 2).map(({ subject }) => subject)).toEqual([
    'default/web-1',
    'default/web-1',
  ]);
});

test('a lost level ends its reveal at the harm, and offers no further decision', async () => {
  const { play } = await openLevel(PACKING);
  const { status, next, frames } = await play(['node-a', 'node-a', 'node-a', 'node-a']);
  expect([status, next]).toEqual(['lost', null]);
  const { pods } = Object(frames.at(-1)?.picture);
  expect(pods.map(({ printedStatus }: { printedStatus: string }) => printedStatus)).toEqual([
    ...Array(3).fill('Running'),
    'OutOfcpu',
  ]);
});

test('the command line lists the moves, and says which one is not an option', async () => {
  const { scenario, checker, lab } = await openLevel(PACKING);
  const actions = toMoveActions(lab, ['node-a', 'node-x', 'node-b']);
  expect(await formatMoves({ scenario, seed: 1, actions }, checker)).toEqual([
    expect.stringMatching(/^1\. schedule default\/web-1: node-a/),
    '     POST …/pods/web-1/binding 201',
    '! move 2, "node-x", is not an option',
    'waiting for schedule default/web-2; the options are node-a, node-b, node-c, leave-pending',
  ]);
});

test.each([
  [{}, 'lost'],
  [{ request: 3 }, 'solved'],
  [{ strategy: 'MostAllocated' }, 'solved'],
])('with the dials at %o, the real scheduler has %s', async (values, status) => {
  const scenario = withDialValues(parse(packingText), 1, values);
  expect(scenario?.lab?.takeover?.dials.map(({ value }) => value)).toEqual(
    Object.values({ request: 4, strategy: 'LeastAllocated', ...values }),
  );
  const turned = Object.entries(values).reduce(
    (text, [name, value]) => text.replaceAll(`<<${name}>>`, String(value)),
    packingText,
  );
  const level = await openLevelText(turned);
  expect(level.scenario.cluster).toEqual(scenario?.cluster);
  expect((await playLevel(level, { moves: null })).status).toBe(status);
});

test("a dial overrides a variant's own value of its variable", () => {
  const document = parse(readFileSync('public/labs/be-replica-quorum.yaml', 'utf8'));
  for (const variant of document.lab.variants) variant.variables.r = [4];
  const getDialValue = (values: Record<string, number>) =>
    withDialValues(document, 1, values)?.lab?.takeover?.dials[0]?.value;
  expect(getDialValue({})).toBe(4);
  expect(getDialValue({ r: 2 })).toBe(2);
});

test('a victim on another node is evicted for nothing, and the pod goes where there is room', async () => {
  const { play } = await openLevel('be-scheduler-preemption');
  const { turns } = await play(['chat', 'video-1', 'video-2']);
  expect(turns.flatMap(({ requests }) => requests)).toEqual(
    ['chat', 'video-1', 'video-2'].map((pod) => `DELETE …/pods/${pod} 200`),
  );
});

test('kube-scheduler solves the level about taints', async () => {
  const { play } = await openLevel('be-scheduler-taint');
  expect((await play(null)).status).toBe('solved');
});

test.each([
  ['be-scheduler-taint', 'train', 'tolerates the taint'],
  [PACKING, 'large', 'A whole node was free'],
])('%s says so if the last pod is left Pending beside an empty node', async (id, goal, text) => {
  const { lab, play } = await openLevel(id);
  async function findNote(moves: readonly string[]) {
    const { checklist } = await play(moves);
    return checklist.goals.find((result) => result.id === goal)?.note?.en;
  }
  const rightStart = listMoves(lab.solution).slice(0, -1);
  expect(await findNote([...rightStart, 'leave-pending'])).toContain(text);
  expect(await findNote(listMoves(lab.wrong[0]?.actions ?? []))).toBeUndefined();
});

test('a level is homework like any lab, with personal names and without a ticket', async () => {
  const document = parse(packingText);
  const revisions = { [PACKING]: computeRevision(document) };
  const assignment = createAssignment({ id: 'a1', title: 'A', labs: [PACKING], revisions });
  const own = createSolvedHandIn(assignment, 's1', [document]);
  const { rows } = await gradeFiles(assignment, {
    'a.json': own,
    'b.json': { ...own, student: 's2' },
  });
  expect(rows.map(({ labs }) => labs[0]?.result === 'passed')).toEqual([true, false]);
});

test("the reference's example is solved by its solution", async () => {
  const page = readFileSync('docs/scenario/fields.md', 'utf8');
  const [, example = ''] = /## Levels.*?```yaml\n(.*?)```/s.exec(page) ?? [];
  const { checker, lab } = await openLevelText(toLabText(example));
  expect(await checker.judge({ actions: lab.solution })).toMatchObject({ passed: true });
});

test('a takeover whose component never decides says so', async () => {
  const { judge } = await openLevelText(packingText.replace('scheduler/scheduler', 'scheduler/x'));
  expect((await judge([])).failure).toBe('the component never has to decide; check lab.takeover');
});

test.each([
  ['decisions: [schedule]', 'decisions: [schedul]', 'the role scheduler has no decision schedul'],
  ['variable: request', 'variable: requests', 'there is no variable requests'],
  ['values: [1, 2, 3, 3.5, 4]', 'values: [1, 2]', 'the level is played with 4'],
  ['solution: [node-a,', 'solution: [{ wait: 1s },', 'a level has only moves'],
])('%s as %s is rejected', (written, mistake, message) => {
  const read = readDocument(parse(packingText.replace(written, mistake)));
  expect('findings' in read && read.findings.map((finding) => finding.message)).toEqual([message]);
});
