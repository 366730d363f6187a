import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import type { Action } from '../../../../../src/actions/registry';
import { resolveLink } from '../../../../../src/features/session/links/resolveLink';
import {
  walkToCause,
  walkToEffect,
} from '../../../../../src/features/session/playback/chainNavigation';
import { createSession } from '../../../../../src/features/session/playback/session';
import { getCommandRunner } from '../../../../../src/features/tools/command-steps/useCommandRunner';
import { nextTask } from '../../../../../src/player/nextTask';
import { parseLink } from '../../../../../src/protocols/link/link';
import { getRequestedState } from '../../../../../src/store/requestedState';
import type { Session } from '../../../../../src/store/services/session';
import { createOrreryStore, type Store, select } from '../../../../../src/store/store';
import { createDelayedPlayer } from '../../../../support/delayedPlayer';
import { countRuns } from '../../../../support/seeds';
import { createTestLibrary } from '../../../../support/testApp';

type Command = (session: Session, store: Store) => unknown;

const library = createTestLibrary('first-election');
const crash = (target: string): Action => ({ do: 'crash', target, signal: 'KILL' });

async function readLink(query: string) {
  const hash = `#/s/first-election?${query}`;
  const { place, view, openOptions } = await resolveLink(await parseLink(hash), hash, library);
  if (openOptions === null) throw new Error(`${hash} does not open`);
  return { place, view, openOptions };
}

/** Starts to open a run, on a clock that never ticks. */
async function start({ query = 't=2s&free=1', showsSteps = false, getDelay = () => 1 } = {}) {
  const { place, view, openOptions } = await readLink(query);
  const store = createOrreryStore(view);
  const session = createSession({
    store,
    createPlayer: () => createDelayedPlayer(getDelay),
    clock: { request: () => 1, cancel() {} },
    onLessonStop() {},
  });
  store.setState({ place });
  if (showsSteps) getCommandRunner({ store, session }).start();
  void session.open(openOptions);
  async function wait() {
    await session.waitUntilComputed();
    await session.waitUntilSettled();
  }
  async function describeResult() {
    await wait();
    const { branches, instant, playback, steps, run, comparison, selection } = store.getState();
    return {
      branches,
      position: [instant.at, instant.eventCount, instant.end.at],
      objects: instant.objects.toJSON(),
      playback,
      present: steps.present,
      actions: run?.input.actions,
      compared: comparison?.target,
      selection,
      fingerprint: await session.query('fingerprint', {}),
    };
  }
  return { store, session, wait, describeResult };
}

const PAIRED: Record<string, Command> = {
  act: (session) => session.act([crash('e2')]),
  undo: (session) => session.undo(),
  switch: (session) => session.switchBranch('A'),
  rename: (session) => session.renameBranch('B', 'without e1'),
  seek: (session) => session.pauseAndSeek({ at: 3_500_000 }),
  step: (session) => session.pauseAndSeek('next'),
  play: (session) => session.play(),
};
const PAIRS = Object.keys(PAIRED).flatMap((first) =>
  Object.keys(PAIRED).map((second) => [first, second]),
);

describe.each([false, true])('with the steps of commands shown: %s', (showsSteps) => {
  test.each(PAIRS)('%s and then %s end alike, early or late', async (first, second) => {
    async function run(isPatient: boolean) {
      const { store, session, wait, describeResult } = await start({ showsSteps });
      void session.act([crash('e1')]);
      session.pauseAndSeek({ at: 2_500_000 });
      await wait();
      PAIRED[first](session, store);
      if (isPatient) await wait();
      PAIRED[second](session, store);
      return describeResult().finally(session.close);
    }
    expect(await run(false)).toEqual(await run(true));
  });
});

const named = (name: string, command: Command) =>
  Object.assign(command, { [fc.toStringMethod]: () => name });
const time = fc.integer({ min: 0, max: 11 }).map((halves) => halves * 500_000);
const letter = fc.constantFrom('A', 'B', 'C');
const member = fc.constantFrom('e1', 'e2', 'e3');
const call = (method: string, argument: fc.Arbitrary<unknown> = fc.constant(undefined)) =>
  argument.map((value) =>
    named(`${method}(${JSON.stringify(value)})`, (session) => session[method](value, 'name')),
  );
const anyCommand = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .tuple(fc.constantFrom('crash', 'restart'), member)
      .map(([kind, target]) =>
        named(`${kind} ${target}`, (session) =>
          session.act([kind === 'crash' ? crash(target) : { do: 'restart', target }]),
        ),
      ),
  },
  ...['undo', 'redo', 'play', 'pause', 'toggle', 'returnToOriginalRun'].map((name) => call(name)),
  ...['switchBranch', 'dropBranch', 'renameBranch', 'compareWith'].map((name) =>
    call(name, letter),
  ),
  ...['seek', 'pauseAndSeek', 'look'].map((name) => call(name, fc.record({ at: time }))),
  {
    weight: 2,
    arbitrary: call('pauseAndSeek', fc.constantFrom('next', 'previous', 'nextRaw', 'start', 'end')),
  },
  call('skipTo', time),
  { weight: 2, arbitrary: call('nextLessonStep') },
  call('previousLessonStep'),
  call('goToLessonStep', fc.nat(4)),
);

/** The player budgets its work by this clock, so a real one would make the test depend on the load. */
function fakeDeviceClock(millisPerReading: number) {
  let now = 0;
  performance.now = () => (now += millisPerReading);
}
afterEach(() => void Reflect.deleteProperty(performance, 'now'));

test('random commands under random delays end as they do for a patient user', async () => {
  const property = fc.asyncProperty(
    fc.record({
      commands: fc.array(fc.tuple(anyCommand, fc.nat(4)), { minLength: 2, maxLength: 12 }),
      delays: fc.array(fc.nat(6), { minLength: 1, maxLength: 20 }),
      // A slow device answers before it has computed the whole run.
      millisPerReading: fc.constantFrom(0, 0, 5, 40),
      showsSteps: fc.boolean(),
      // Without `free`, the lesson's questions stop the cursor.
      query: fc.constantFrom('t=2s&free=1', 't=0s', 't=4s'),
    }),
    async ({ commands, delays, millisPerReading, ...options }) => {
      async function run(isPatient: boolean) {
        fakeDeviceClock(isPatient ? 0 : millisPerReading);
        let count = 0;
        const getDelay = () => (isPatient ? 0 : delays[count++ % delays.length]);
        const { store, session, wait, describeResult } = await start({ ...options, getDelay });
        for (const [command, gap] of commands) {
          if (isPatient) await wait();
          else for (let left = gap; left > 0; left -= 1) await nextTask();
          command(session, store);
        }
        const result = await describeResult();
        // Whether an action forks shows how much of the branch counts as seen.
        void session.act([{ do: 'heal' }]);
        return [result, await describeResult().finally(session.close)];
      }
      expect(await run(false)).toEqual(await run(true));
    },
  );
  const onSlowDevice = (query: string, millisPerReading: number, ...commands: Command[]) => [
    {
      commands: commands.map((command) => [command, 0]),
      ...{ delays: [0], millisPerReading, showsSteps: false, query },
    },
  ];
  const examples = [
    // A seek before a link's time is reached must not stop at a question before that time.
    onSlowDevice('t=4s', 40, (session) => session.seek({ at: 1e6 })),
    // A step's dot must work before the run is computed that far.
    onSlowDevice('t=0s', 40, (session) => session.goToLessonStep(2)),
    // Next must not take the uncomputed part of a branch for one without events.
    onSlowDevice(
      't=2s&free=1',
      5,
      (session) => session.act([crash('e1')]),
      (session) => session.dropBranch('A'),
      (session) => session.nextLessonStep(),
    ),
  ];
  await fc.assert(property, { examples, numRuns: countRuns(50) });
});

test('a seek while a branch reopens takes the cursor there, on that branch', async () => {
  const { store, session, wait } = await start();
  await wait();
  void session.act([crash('e1')]);
  expect(store.getState().playback.state).toBe('loading');
  session.pauseAndSeek({ at: 4e6 });
  await wait();
  expect([store.getState().branches.current, store.getState().instant.at]).toEqual(['B', 4e6]);
});

test('fast [ and ] lead back to the event that they started from', async () => {
  const { store, session, wait } = await start({ query: 't=4s&free=1' });
  await wait();
  const id = store.getState().run?.timeline.events.findLast(({ visible }) => visible)?.id ?? 0;
  select(store, { kind: 'event', id });
  const visited = new Set<unknown>();
  store.subscribe(({ selection }) => visited.add(selection?.kind === 'event' && selection.id));
  for (const walk of [walkToCause, walkToCause, walkToEffect, walkToEffect]) walk(store, session);
  await wait();
  expect(visited.size).toBe(3);
  expect(store.getState().selection).toEqual({ kind: 'event', id });
  expect(store.getState().instant.eventCount).toBe(id + 1);
});

test('commands that wait for one run do not reach the next', async () => {
  const { store, session, wait } = await start();
  await wait();
  let hasGoneOn = false;
  const results = [
    session.enqueue(async (turn) => {
      await turn.act([crash('e1')]);
      hasGoneOn = true;
    }),
    session.act([crash('e2')]),
  ];
  session.pauseAndSeek('end');
  await session.open((await readLink('t=1s&free=1&seed=7')).openOptions);
  await Promise.all(results);
  await wait();
  const { run, branches, instant } = store.getState();
  expect([run?.input.seed, branches.list.length, instant.at]).toEqual([7, 1, 1e6]);
  expect(hasGoneOn).toBe(false);
});

test('an action can be saved before the player has answered', async () => {
  const { store, session, wait } = await start();
  await wait();
  void session.act([crash('e1')]);
  expect(store.getState().run?.input.actions).toEqual([]);
  const { run, branches, instant } = getRequestedState(store.getState());
  await wait();
  expect([run?.input, branches]).toEqual([store.getState().run?.input, store.getState().branches]);
  expect(instant.at).toBe(store.getState().instant.at);
});

test('a place that a drag has passed counts as seen, so an action before it forks', async () => {
  const { store, session, wait } = await start();
  void session.act([crash('e1')]);
  for (const at of [2.5e6, 4.5e6, 3e6]) session.seek({ at });
  void session.act([crash('e2')]);
  await wait();
  expect(store.getState().branches.current).toBe('C');
});
