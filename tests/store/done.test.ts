import { describe, expect, it } from 'vitest';
import { isFinished, markDone, markStep, readDone, writeDone } from '../../src/store/done';
import { createOrreryStore } from '../../src/store/store';

function shelfWith(text: string | null) {
  const kept = new Map(text === null ? [] : [['orrery.lessons', text]]);
  return {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  };
}

describe('what is done', () => {
  it('knows the step one stopped at, the latest lesson last, and a finished one for good', () => {
    const store = createOrreryStore();
    markStep(store, 'first-election', 2);
    markDone(store, 'first-election');
    markStep(store, 'quorum-loss', 1);
    markStep(store, 'first-election', 0);
    const { done } = store.getState();
    expect(done).toEqual([
      { lesson: 'quorum-loss', step: 1, isFinished: false },
      { lesson: 'first-election', step: 0, isFinished: true },
    ]);
    expect(isFinished(done, 'first-election')).toBe(true);
    expect(isFinished(done, 'split-vote')).toBe(false);
  });

  it('survives a visit', () => {
    const store = createOrreryStore();
    markStep(store, 'first-election', 2);
    const shelf = shelfWith(null);
    writeDone(() => shelf, store.getState().done);
    expect(readDone(() => shelf)).toEqual(store.getState().done);
  });

  it('of two tabs adds up, and what one has finished stays finished', () => {
    const shelf = shelfWith(null);
    const [one, other] = [createOrreryStore(), createOrreryStore()];
    for (const tab of [one, other]) tab.subscribe(({ done }) => writeDone(() => shelf, done));
    markStep(other, 'quorum-loss', 1);
    markStep(one, 'quorum-loss', 4);
    markDone(one, 'first-election');
    markStep(other, 'first-election', 2);
    expect(readDone(() => shelf)).toEqual([
      { lesson: 'quorum-loss', step: 4, isFinished: false },
      { lesson: 'first-election', step: 2, isFinished: true },
    ]);
  });

  it('is empty where nothing may be stored, or something else was', () => {
    const denied = () => {
      throw new Error('denied');
    };
    expect(readDone(denied)).toEqual([]);
    expect(() => writeDone(denied, [])).not.toThrow();
    expect(readDone(() => shelfWith('{"a":1}'))).toEqual([]);
    expect(readDone(() => shelfWith('not json'))).toEqual([]);
    const one = { lesson: 'first-election', step: 1, isFinished: true };
    expect(readDone(() => shelfWith(JSON.stringify([one, { lesson: 7 }, null])))).toEqual([one]);
  });
});
