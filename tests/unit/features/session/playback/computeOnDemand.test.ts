import { afterEach, expect, test, vi } from 'vitest';
import { selectVisibleChain } from '../../../../../src/features/session/playback/chainNavigation';
import { computeOnDemand } from '../../../../../src/features/session/playback/computeOnDemand';
import { changeView, createOrreryStore, getQuestionHorizon } from '../../../../../src/store/store';
import type { OpenOptions, Player } from '../../../../../src/worker/protocol/types';
import { openApp } from '../../../../support/testApp';
import { openTerminal } from '../../../../support/testTerminal';

const SECOND = 1e6;

afterEach(() => vi.unstubAllGlobals());

/** Returns a playground that rests after one command. */
async function openAfterCommand() {
  const { store, session, type } = await openTerminal({ pace: 'real', reducedMotion: true });
  type('kubectl create cm a');
  await session.waitUntilSettled();
  await session.query('compute', { until: 0 });
  const getRun = () => store.getState().run ?? expect.fail('no run is open');
  expect(getRun().isIdle).toBe(true);
  expect(getRun().computedUntil).toBeLessThan(30 * SECOND);
  return { store, session, getRun };
}

test('a seek gets the part of the run that it needs, and a wait for the run gets all', async () => {
  const { store, session, getRun } = await openAfterCommand();
  session.pauseAndSeek({ at: 35 * SECOND });
  await session.waitUntilSettled();
  expect(store.getState().instant.at).toBe(35 * SECOND);
  expect(getRun().isComplete).toBe(false);
  await session.waitUntilComputed();
  expect(getRun().isComplete).toBe(true);
});

test('Play computes to the end, so that it knows the gaps that it may hurry through', async () => {
  const { session, getRun } = await openAfterCommand();
  session.playOn();
  await expect.poll(() => getRun().isComplete, { timeout: 30_000 }).toBe(true);
});

test('the search of events gets the whole run with its hidden events', async () => {
  const { store, getRun } = await openAfterCommand();
  const hasHidden = () => getRun().timeline.events.some(({ visible }) => !visible);
  expect(hasHidden()).toBe(false);
  changeView(store, { marksOpen: true });
  await expect.poll(() => getRun().isComplete, { timeout: 30_000 }).toBe(true);
  expect(hasHidden()).toBe(true);
});

test('a replaced worker is told again what the page needs', async () => {
  const store = createOrreryStore();
  const [open, query] = [vi.fn(), vi.fn(async () => null)];
  const player = computeOnDemand({ open, query } as unknown as Player, store);
  const onRestarted = () => store.setState({ restartedAt: 1 });
  void player.open({} as never, {} as OpenOptions, { onProgress() {}, onRestarted });
  const { instant } = store.getState();
  store.setState({
    run: { computedUntil: 1, input: {} } as never,
    instant: { ...instant, end: { at: 9, eventCount: 0 } },
    playback: { state: 'paused' },
  });
  changeView(store, { marksOpen: true });
  const requests = [
    ['hiddenEvents', { areListed: true }],
    ['compute', { until: 9 }],
  ];
  expect(query.mock.calls).toEqual(requests);
  open.mock.calls[0]?.[2].onRestarted({});
  expect(query.mock.calls).toEqual([...requests, ...requests]);
});

test('an open question hides the later effects of an event, also without hidden events', async () => {
  const { store, session } = await openApp('#/s/minority-leader?t=0s');
  const horizon = getQuestionHorizon(store.getState()) ?? expect.fail('no question is ahead');
  const { events } = await session.query('timeline', {});
  const downstream = events.slice(1).map(({ id }) => id);
  const chain = { event: 0, upstream: [], downstream, path: [], effects: [] };
  expect(selectVisibleChain({ ...store.getState(), chain })?.downstream).toEqual(
    downstream.filter((id) => (events[id]?.at ?? 0) <= horizon),
  );
});
