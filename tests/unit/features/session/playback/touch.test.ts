import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { NARRATORS } from '../../../../../src/explain/captions/narrators';
import type { Narrator } from '../../../../../src/explain/captions/types';
import { buildLink } from '../../../../../src/features/session/links/buildLink';
import { getMomentKey } from '../../../../../src/features/session/links/momentKey';
import { BranchCache } from '../../../../../src/player/branchCache';
import { DEFAULT_RUN_LIMITS } from '../../../../../src/player/runLimits';
import { formatLink } from '../../../../../src/protocols/link/link';
import {
  getCaptionSentence,
  getCountdownCaption,
  hasReachedOutcome,
} from '../../../../../src/store/captions';
import { changeView, type State } from '../../../../../src/store/store';
import { openPlayedApp } from '../../../../support/playedApp';

const text = (en: string) => ({ en, ko: en });
const WAIT_MICROS = 100e6;

/** Tells every action in eight seconds: two held sentences, a slow one, and a long wait. */
const narrator: Narrator<null> = {
  initialState: null,
  lookaheadMicros: 20_000,
  read(state, { id, at }, { userAction, add }) {
    const say = (kind: string) => ({ kind, sentence: text(kind), holdSeconds: 0 });
    if (id === 0) add({ ...say('opening'), speed: 'rest' });
    if (userAction === null) return state;
    const until = at + WAIT_MICROS;
    add({ ...say('touched'), holdSeconds: 1, speed: 1 });
    add({ ...say('slow'), holdSeconds: 1, speed: 0.1, outcomes: ['begun'] });
    add({ ...say('wait'), at: at + 100_000, speed: 25, countdown: { name: text('wait'), until } });
    add({ kind: 'pace', at: at + 50e6, holdSeconds: 0, speed: 25 });
    add({ ...say('result'), at: until, speed: 'rest', outcomes: ['done'] });
    return state;
  },
};
beforeEach(() => {
  const { etcdRing } = NARRATORS;
  NARRATORS.etcdRing = async () => narrator;
  return () => Object.assign(NARRATORS, { etcdRing });
});

const STORY = ['touched', 'slow', 'wait', 'result'];
const TRIES = '#/s/try-election';
const EXPLORE = '#/s/first-election?t=2s';
const crash = (target: string) => ({ do: 'crash', target, signal: 'KILL' }) as const;
const says = (sentence: string) => (state: State) => getCaptionSentence(state)?.en === sentence;
const listTimes = (state: State) => state.run?.input.actions.map(({ at }) => at) ?? [];
const listBranches = (state: State) => state.branches.list.map(({ name }) => name);

async function openTouched(hash: string) {
  const app = await openPlayedApp(hash);
  await app.session.playAction(crash('e1'));
  await app.settle();
  return { ...app, touchedAt: app.store.getState().instant.at };
}

describe('a touch', () => {
  it.each([EXPLORE, '#/s/first-election'])(
    'plays past the end of %s, and pauses at rest',
    async (hash) => {
      const { store, playUntil, queries, touchedAt } = await openTouched(hash);
      expect(store.getState().run?.computedUntil).toBeLessThan(touchedAt + WAIT_MICROS);
      const { seconds, sentences } = await playUntil();
      expect(sentences).toEqual(STORY);
      expect(seconds).toBeGreaterThanOrEqual(8);
      expect(seconds).toBeLessThan(9.5);
      expect(store.getState().instant.at).toBe(touchedAt + WAIT_MICROS);
      expect(queries).not.toContain('steps');
    },
  );

  it('happens at the moment on screen, in order, and is undone alone', async () => {
    const { store, session, playUntil, touchedAt } = await openTouched(TRIES);
    await playUntil(({ instant }) => instant.at > touchedAt);
    const { at } = store.getState().instant;
    void session.playAction(crash('e2'));
    await session.playAction(crash('e4'));
    const [, second = 0, third] = listTimes(store.getState());
    expect([at, at + 1]).toContain(second);
    expect(third).toBe(second + 1);
    expect(listBranches(store.getState())).toEqual(['A', 'B']);
    await session.undo();
    expect(listTimes(store.getState())).toEqual([touchedAt, second]);
  });

  it('forks after a rewind, and forgets the captions of the old future', async () => {
    const { store, session, playUntil, settle, touchedAt } = await openTouched(TRIES);
    await playUntil(says('wait'));
    session.pauseAndSeek({ at: touchedAt - 1_000 });
    await session.playAction(crash('e2'));
    await settle();
    expect(listBranches(store.getState())).toEqual(['A', 'B', 'C']);
    expect(store.getState().captions.list.filter(({ at }) => at === touchedAt)).toEqual([]);
  });

  it('keeps commands whose steps have yet to play', async () => {
    const { store, session, settle } = await openPlayedApp(TRIES);
    await session.act([crash('e3')]);
    await session.act([crash('e1')]);
    await settle();
    expect(store.getState().steps.command).not.toBeNull();
    expect(getCaptionSentence(store.getState())).toBeNull();
    const [first = 0, second] = listTimes(store.getState());
    session.look({ at: first + 7 });
    await session.playAction(crash('e4'));
    expect(listTimes(store.getState())).toEqual([first, first + 7, second]);
    expect(listBranches(store.getState())).toEqual(['A', 'B']);
  });

  it('lets a later command pause at its own result', async () => {
    const { store, session, settle } = await openTouched(TRIES);
    await session.act([crash('e3')]);
    await settle();
    const { request, steps } = store.getState();
    expect(steps.present).not.toBeNull();
    expect(request.playing).toEqual({ until: steps.present });
  });

  it('is in a link that shows the same sentence and ticks', async () => {
    const { store, playUntil } = await openTouched(TRIES);
    const keyAtTouch = getMomentKey(store.getState());
    expect(keyAtTouch).toContain('crash');
    expect(hasReachedOutcome(store.getState(), 'begun')).toBe(false);
    await playUntil(says('result'));
    expect(getMomentKey(store.getState())).not.toBe(keyAtTouch);
    const linked = await openPlayedApp(await formatLink(await buildLink(store.getState())));
    expect(linked.store.getState().instant.eventCount).toBe(store.getState().instant.eventCount);
    expect(getCaptionSentence(linked.store.getState())?.en).toBe('result');
    expect(hasReachedOutcome(linked.store.getState(), 'done')).toBe(true);
  });

  it('frees a long run once the user has started again', async () => {
    const limits = { ...DEFAULT_RUN_LIMITS, retainedBytes: 1e6 };
    const drop = vi.spyOn(BranchCache.prototype, 'dropLargerRuns');
    onTestFinished(() => drop.mockRestore());
    const { store, session, playUntil } = await openPlayedApp(TRIES, limits);
    await session.playAction(crash('e1'));
    await playUntil(says('result'));
    await session.returnToOriginalRun();
    await session.playAction(crash('e2'));
    expect(listBranches(store.getState())).toEqual(['A', 'B', 'C']);
    const [a, , c] = store.getState().branches.list.map(({ actions }) => JSON.stringify(actions));
    expect(drop.mock.contexts.at(-1)?.entries.map(({ key }) => key)).toEqual([a, c]);
  });

  it('stops at a limit of the run, and can start again', async () => {
    const limits = { ...DEFAULT_RUN_LIMITS, eventsPerRun: 3_000 };
    const { store, session, playUntil } = await openPlayedApp(TRIES, limits);
    await session.playAction(crash('e1'));
    await playUntil();
    expect(store.getState().instant.failure?.excess?.limit.name).toBe('eventsPerRun');
    await session.returnToOriginalRun();
    expect(store.getState().instant.failure).toBeNull();
    expect(store.getState().playback.state).toBe('playing');
  });
});

describe('captions', () => {
  it('are stepped through by sentence, in both directions', async () => {
    const { store, session, settle } = await openTouched(TRIES);
    const seen: unknown[] = [];
    for (const to of ['next', 'next', 'next', 'previous', 'previous', 'previous'] as const) {
      session.pauseAndSeek(to);
      await settle();
      seen.push(getCaptionSentence(store.getState())?.en);
    }
    expect(seen).toEqual(['slow', 'wait', 'result', 'wait', 'slow', 'touched']);
  });

  it('skip a countdown to the next sentence, also from a pause', async () => {
    const { store, session, playUntil } = await openTouched(EXPLORE);
    await playUntil(says('wait'));
    session.pause();
    session.skipWait();
    const { seconds, sentences } = await playUntil();
    expect(sentences).toEqual(['wait', 'result']);
    expect(seconds).toBeLessThan(1.5);
    expect(getCountdownCaption(store.getState())).toBeNull();
  });

  it('are stills with reduced motion', async () => {
    const { store, playUntil, touchedAt } = await openTouched(TRIES);
    changeView(store, { reducedMotion: true });
    const times = new Set<number>();
    store.subscribe(({ instant }) => times.add(instant.at - touchedAt));
    const { seconds, sentences } = await playUntil();
    expect(sentences).toEqual(STORY);
    expect([...times]).toEqual([0, 100_000, WAIT_MICROS]);
    expect(seconds).toBeGreaterThan(10);
  });

  it('let an untouched picture pause within a minute, at the same address', async () => {
    const { store, session, playUntil } = await openPlayedApp(TRIES);
    const before = store.getState();
    session.playOn();
    const { seconds } = await playUntil();
    expect(seconds).toBeLessThan(60);
    expect(store.getState().instant.at - before.instant.at).toBeGreaterThan(4e6);
    expect(getMomentKey(store.getState())).toBe(getMomentKey(before));
  });

  it('replay a long rest briefly', async () => {
    const { session, playUntil } = await openPlayedApp(`${TRIES}?t=4.9s`);
    await session.playAction(crash('e1'));
    session.pauseAndSeek({ at: 1e6 });
    session.play();
    const { seconds, sentences } = await playUntil(says('slow'));
    expect(sentences).toEqual(['opening', 'touched', 'slow']);
    expect(seconds).toBeLessThan(5);
  });
});
