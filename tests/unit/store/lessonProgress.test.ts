import { describe, expect, it } from 'vitest';
import {
  isLessonFinished,
  markLessonFinished,
  markLessonStep,
  readProgress,
  writeProgress,
} from '../../../src/store/lessonProgress';
import { createOrreryStore } from '../../../src/store/store';

function createStorage(text: string | null) {
  const stored = new Map(text === null ? [] : [['orrery.lessons', text]]);
  return {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
  };
}

describe('lesson progress', () => {
  it('records the last step, lists the latest lesson last, and keeps a lesson finished', () => {
    const store = createOrreryStore();
    markLessonStep(store, 'first-election', 2);
    markLessonFinished(store, 'first-election');
    markLessonStep(store, 'quorum-loss', 1);
    markLessonStep(store, 'first-election', 0);
    const { lessonProgress } = store.getState();
    expect(lessonProgress).toEqual([
      { lesson: 'quorum-loss', step: 1, isFinished: false },
      { lesson: 'first-election', step: 0, isFinished: true },
    ]);
    expect(isLessonFinished(lessonProgress, 'first-election')).toBe(true);
    expect(isLessonFinished(lessonProgress, 'split-vote')).toBe(false);
  });

  it('round-trips through storage', () => {
    const store = createOrreryStore();
    markLessonStep(store, 'first-election', 2);
    const storage = createStorage(null);
    writeProgress(() => storage, store.getState().lessonProgress);
    expect(readProgress(() => storage)).toEqual(store.getState().lessonProgress);
  });

  it('of two tabs is merged, and a lesson finished in one stays finished', () => {
    const storage = createStorage(null);
    const [one, other] = [createOrreryStore(), createOrreryStore()];
    for (const tab of [one, other])
      tab.subscribe(({ lessonProgress }) => writeProgress(() => storage, lessonProgress));
    markLessonStep(other, 'quorum-loss', 1);
    markLessonStep(one, 'quorum-loss', 4);
    markLessonFinished(one, 'first-election');
    markLessonStep(other, 'first-election', 2);
    expect(readProgress(() => storage)).toEqual([
      { lesson: 'quorum-loss', step: 4, isFinished: false },
      { lesson: 'first-election', step: 2, isFinished: true },
    ]);
  });

  it('is empty when storage is denied or holds invalid data', () => {
    const denied = () => {
      throw new Error('denied');
    };
    expect(readProgress(denied)).toEqual([]);
    expect(() => writeProgress(denied, [])).not.toThrow();
    expect(readProgress(() => createStorage('{"a":1}'))).toEqual([]);
    expect(readProgress(() => createStorage('not json'))).toEqual([]);
    const one = { lesson: 'first-election', step: 1, isFinished: true };
    expect(readProgress(() => createStorage(JSON.stringify([one, { lesson: 7 }, null])))).toEqual([
      one,
    ]);
  });
});
