import { expect, test, vi } from 'vitest';
import { type HeadStart, withHeadStart } from '../../src/player/headStart';
import { InProcessPlayer } from '../../src/player/inProcess';
import type { Opening, RunView } from '../../src/player/types';
import type { Scenario } from '../../src/scenario/types';
import { SHIPPED } from '../scenario/shipped';

const scenario = SHIPPED.find(({ id }) => id === 'replicas-heal') as Scenario;
const input = { scenario, seed: scenario.seed, actions: [] };
const opening: Opening = { at: { lessonStep: 0 }, branch: 'A', others: {}, breaks: [] };
const start: HeadStart = JSON.parse(JSON.stringify(await new InProcessPlayer().headStart(input)));
const deaf = { onGrown() {}, onRestarted() {} };

test('a head start says what the player says once it has come so far', async () => {
  const real = new InProcessPlayer();
  const player = withHeadStart(real, async () => start);
  const heard: RunView[] = [];
  const { frame, run } = await player.open(input, opening, {
    ...deaf,
    onGrown: (grown) => heard.push(grown),
  });
  expect(run.timelines).toEqual({});
  await vi.waitUntil(() => heard.at(-1)?.isComplete, 60_000);
  for (const { lesson } of heard)
    expect(lesson.steps.slice(0, 2)).toEqual(run.lesson.steps.slice(0, 2));
  for (const step of [0, 1, 2])
    expect(await player.query('scene', { step })).toEqual(await real.query('scene', { step }));
  expect(frame.changed).toEqual((await real.open(input, opening, deaf)).frame.changed);
});

test('a scheduler that was configured by nobody is not lost on the way through JSON', async () => {
  const two = SHIPPED.find(({ id }) => id === 'custom-scheduler') as Scenario;
  const made = await new InProcessPlayer().headStart({ scenario: two, seed: 42, actions: [] });
  expect(JSON.stringify(made)).toContain('"strategies":{"default-scheduler":"LeastAllocated"}');
});

test.each([
  ['another seed', { ...input, seed: input.seed + 1 }, opening],
  ['a deed', { ...input, actions: [{ at: 1, action: { do: 'heal' } } as const] }, opening],
  ['another step', input, { ...opening, at: { lessonStep: 1 } }],
])('a run with %s has none', async (_, other, at) => {
  const find = vi.fn(async () => start);
  const player = withHeadStart(new InProcessPlayer(), find);
  await player.open(other, at, deaf);
  player.close();
  expect(find).not.toHaveBeenCalled();
});

test('one that cannot be fetched is done without', async () => {
  const player = withHeadStart(new InProcessPlayer(), () => Promise.reject(new Error('offline')));
  expect((await player.open(input, opening, deaf)).frame.step).toBe(start.frame.step);
  player.close();
});

test('it does not hide a player that fails', async () => {
  const player = withHeadStart(new InProcessPlayer(), async () => start);
  const onFailed = vi.fn();
  await player.open(input, opening, { ...deaf, onFailed });
  player.close();
  await vi.waitUntil(() => onFailed.mock.calls.length === 1, 60_000);
});
