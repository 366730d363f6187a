import { describe, expect, it } from 'vitest';
import { showFrame } from '../../../src/store/actions/request';
import { applyFrame, EMPTY_INSTANT } from '../../../src/store/instant';
import { findLessonStepAt, getNextStop, getPreviousStop } from '../../../src/store/lessonSteps';
import {
  getPreferenceChanges,
  readPreferences,
  writePreferences,
} from '../../../src/store/preferences';
import { formatSelection, parseSelection } from '../../../src/store/selection';
import { getMembers, getRecentEvents } from '../../../src/store/selectors';
import { createOrreryStore, type State } from '../../../src/store/store';
import { DEFAULT_VIEW } from '../../../src/store/view';
import { stubLocalStorage } from '../../support/fakeStorage';
import {
  createEvent,
  FixturePlayer,
  lessonAnswer,
  second,
  tenEvents,
} from '../../support/fixturePlayer';
import { createMemberView } from '../../support/memberView';

const frame = {
  at: 1,
  eventCount: 1,
  end: { at: 9, eventCount: 9 },
  event: null,
  failure: null,
} as const;

import { partial } from '../../support/partial';

describe('applying a frame', () => {
  it('keeps the identity of what did not change, and drops what is gone', () => {
    const [e1, e2] = [createMemberView('e1'), createMemberView('e2')];
    const first = applyFrame(EMPTY_INSTANT, {
      ...frame,
      isFullState: true,
      changed: [
        { key: 'etcd/e1', value: e1 },
        { key: 'etcd/e2', value: e2 },
      ],
    });
    const newer = createMemberView('e2', { term: 5 });
    const second = applyFrame(first, {
      ...frame,
      isFullState: false,
      changed: [{ key: 'etcd/e2', value: newer }],
    });
    expect(second.objects.get('etcd/e1')).toBe(e1);
    expect(second.objects.get('etcd/e2')).toBe(newer);
    expect(first.objects.get('etcd/e2')).toBe(e2);
    const third = applyFrame(second, {
      ...frame,
      isFullState: false,
      changed: [{ key: 'etcd/e1', value: null }],
    });
    expect(getMembers(third.objects)).toEqual([newer]);
  });

  it('starts over with a complete frame', () => {
    const old = applyFrame(EMPTY_INSTANT, {
      ...frame,
      isFullState: true,
      changed: [{ key: 'etcd/e1', value: createMemberView('e1') }],
    });
    expect(applyFrame(old, { ...frame, isFullState: true, changed: [] }).objects.size).toBe(0);
  });

  it('numbers played frames, but not frames from a seek', () => {
    const next = (instant: typeof EMPTY_INSTANT, isPlayed: boolean) =>
      applyFrame(instant, { ...frame, isFullState: false, changed: [] }, isPlayed);
    const sought = next(EMPTY_INSTANT, false);
    const second = next(next(sought, true), true);
    expect([sought.played, second.played, next(second, false).played]).toEqual([null, 2, null]);
  });

  it('notifies subscribers once', async () => {
    const store = createOrreryStore();
    store.setState(partial<State>({ run: { input: { actions: [] } } }));
    let calls = 0;
    store.subscribe(() => {
      calls += 1;
    });
    showFrame(store, await new FixturePlayer().seek('start'), { target: null });
    expect(calls).toBe(1);
    expect(store.getState().playback.state).toBe('paused');
  });
});

describe('the lesson', () => {
  const { steps } = lessonAnswer;
  it('shows the step whose stop has not been passed', () => {
    expect(findLessonStepAt(steps, 0)).toBe(0);
    expect(findLessonStepAt(steps, 2 * second)).toBe(0);
    expect(findLessonStepAt(steps, 2 * second + 1)).toBe(1);
    expect(findLessonStepAt(steps, 9 * second)).toBe(2);
    expect(findLessonStepAt([], 0)).toBe(-1);
  });

  it('skips a step whose moment never came', () => {
    const gap = [
      steps[0],
      { at: null, eventCount: null, facts: {}, reveal: null },
      steps[2],
    ].filter((s) => s !== undefined);
    expect(findLessonStepAt(gap, 3 * second)).toBe(2);
    expect(getNextStop(gap, 2 * second)).toBe(8 * second);
  });

  it('finds the next and previous stops', () => {
    expect(getNextStop(steps, 5 * second)).toBe(8 * second);
    expect(getNextStop(steps, 8 * second)).toBeNull();
    expect(getPreviousStop(steps, 5 * second)).toBe(2 * second);
    expect(getPreviousStop(steps, second)).toBeNull();
  });
});

describe('selections', () => {
  it('round-trip through their names', () => {
    for (const name of ['etcd/e1', 'etcd/e1/105', 'event/118', 'client/c1']) {
      expect(formatSelection(parseSelection(name))).toBe(name);
    }
    expect(parseSelection(null)).toBeNull();
  });
});

describe('selectors', () => {
  it('find the events before the cursor', () => {
    const ids = getRecentEvents(tenEvents, 'etcd/e1', { event: createEvent(4) }, 3).map(
      ({ id }) => id,
    );
    expect(ids).toEqual([4, 3, 2]);
  });
});

describe('preferences', () => {
  it('survive a browser that forbids storage', () => {
    const forbidden = () => {
      throw new Error('SecurityError');
    };
    Object.assign(stubLocalStorage(), { getItem: forbidden, setItem: forbidden });
    expect(readPreferences().lang).toBeNull();
    expect(() => writePreferences({ lang: 'ko' })).not.toThrow();
  });

  it('round-trip through storage, and invalid values are ignored', () => {
    const stored = stubLocalStorage().items;
    writePreferences({ lang: 'ko' });
    writePreferences({ theme: 'dark' });
    expect(readPreferences()).toMatchObject({ lang: 'ko', theme: 'dark', hintSeen: false });
    stored.set('orrery.preferences', '{"lang":"fr","theme":7}');
    expect(readPreferences()).toMatchObject({ lang: null, theme: null });
  });

  it('are only what the viewer changed', () => {
    expect(getPreferenceChanges(DEFAULT_VIEW, { ...DEFAULT_VIEW, rate: 5 })).toBeNull();
    expect(getPreferenceChanges(DEFAULT_VIEW, { ...DEFAULT_VIEW, lang: 'ko' })).toEqual({
      lang: 'ko',
    });
  });
});
