import { expect, test, vi } from 'vitest';
import type { Scenario } from '../../../../src/scenario/format/types';
import { InProcessPlayer } from '../../../../src/worker/inProcessPlayer';
import type { OpenOptions, RunView } from '../../../../src/worker/protocol/types';
import { type HeadStart, withHeadStart } from '../../../../src/worker/run/headStart';
import { runTouches } from '../../../support/captions';
import { SHIPPED } from '../../scenario/shipped/shipped';

const scenario = SHIPPED.find(({ id }) => id === 'replicas-heal') as Scenario;
const input = { scenario, seed: scenario.seed, actions: [] };
const opening: OpenOptions = { at: { lessonStep: 0 }, branch: 'A', otherBranches: {}, breaks: [] };
const start: HeadStart = JSON.parse(
  JSON.stringify(await new InProcessPlayer().computeHeadStart(input)),
);
const noopListener = { onProgress() {}, onRestarted() {} };

test('a head start matches what the player reports once it has caught up', async () => {
  const real = new InProcessPlayer();
  const player = withHeadStart(real, async () => start);
  const updates: RunView[] = [];
  const { frame, run } = await player.open(input, opening, {
    ...noopListener,
    onProgress: (grown) => updates.push(grown),
  });
  expect(run.timeline.events).toEqual([]);
  await vi.waitUntil(() => updates.at(-1)?.isComplete, 60_000);
  for (const { lesson } of updates)
    expect(lesson.steps.slice(0, 2)).toEqual(run.lesson.steps.slice(0, 2));
  for (const step of [0, 1, 2])
    expect(await player.query('scene', { lessonStep: step })).toEqual(
      await real.query('scene', { lessonStep: step }),
    );
  expect(frame.changed).toEqual((await real.open(input, opening, noopListener)).frame.changed);
});

test('a run without a lesson starts at its poster, and an early action waits for the player', async () => {
  const plain = {
    ...input,
    scenario: { ...scenario, lesson: [], figure: null, poster: { at: 2e6 } },
  };
  const poster = await new InProcessPlayer().computeHeadStart(plain);
  const player = withHeadStart(new InProcessPlayer(), async () => poster);
  const { frame } = await player.open(plain, { ...opening, at: 'poster' }, noopListener);
  expect(frame).toBe(poster.frame);
  const actions = [{ at: 2e6 + 1, action: { do: 'heal' } } as const];
  const branch = await player.open(
    { ...plain, actions },
    { ...opening, at: { at: 2e6 } },
    noopListener,
  );
  expect(branch.frame).toMatchObject({
    at: 2e6,
    eventCount: frame.eventCount,
    changed: frame.changed,
  });
  player.close();
});

test('the statechart comes from the head start only until the player has caught up', async () => {
  const { scenario: election } = runTouches('try-election', [], 1).input;
  const ring = { scenario: election, seed: election.seed, actions: [] };
  const poster = await new InProcessPlayer().computeHeadStart(ring);
  const player = withHeadStart(new InProcessPlayer(), async () => poster);
  const ask = () => player.query('foldedChart', { machine: 'raft' });
  const onProgress = vi.fn();
  await player.open(ring, { ...opening, at: 'poster' }, { ...noopListener, onProgress });
  expect(await ask()).toBe(poster.statechart);
  await vi.waitUntil(() => onProgress.mock.calls.length > 0, 60_000);
  const computed = await ask();
  expect(computed).not.toBe(poster.statechart);
  expect(computed).toEqual(poster.statechart);
  player.close();
});

test('a scheduler with the default configuration survives JSON serialization', async () => {
  const two = SHIPPED.find(({ id }) => id === 'custom-scheduler') as Scenario;
  const headStart = await new InProcessPlayer().computeHeadStart({
    scenario: two,
    seed: 42,
    actions: [],
  });
  expect(JSON.stringify(headStart)).toContain(
    '"strategies":{"default-scheduler":"LeastAllocated"}',
  );
});

test.each([
  ['another seed', { ...input, seed: input.seed + 1 }, opening],
  ['an action', { ...input, actions: [{ at: 1, action: { do: 'heal' } } as const] }, opening],
  ['another step', input, { ...opening, at: { lessonStep: 1 } }],
])('a run with %s has no head start', async (_, other, at) => {
  const find = vi.fn(async () => start);
  const player = withHeadStart(new InProcessPlayer(), find);
  await player.open(other, at, noopListener);
  player.close();
  expect(find).not.toHaveBeenCalled();
});

test('a run opens without a head start that cannot be fetched', async () => {
  const player = withHeadStart(new InProcessPlayer(), () => Promise.reject(new Error('offline')));
  expect((await player.open(input, opening, noopListener)).frame.eventCount).toBe(
    start.frame.eventCount,
  );
  player.close();
});

test('a head start does not hide a player failure', async () => {
  const player = withHeadStart(new InProcessPlayer(), async () => start);
  const onFailed = vi.fn();
  await player.open(input, opening, { ...noopListener, onFailed });
  player.close();
  await vi.waitUntil(() => onFailed.mock.calls.length === 1, 60_000);
});
