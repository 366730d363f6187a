import { describe, expect, it } from 'vitest';
import {
  isLessonFinished,
  markLessonFinished,
  markLessonStep,
  readProgress,
  writeProgress,
} from '../../../src/store/lessonProgress';
import { createOrreryStore } from '../../../src/store/store';
import { stubLocalStorage } from '../../support/fakeStorage';

function readText(text: string) {
  stubLocalStorage({ 'orrery.lessons': text });
  return readProgress();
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
    stubLocalStorage();
    writeProgress(store.getState().lessonProgress);
    expect(readProgress()).toEqual(store.getState().lessonProgress);
  });

  it('of two tabs is merged, and a lesson finished in one stays finished', () => {
    stubLocalStorage();
    const [one, other] = [createOrreryStore(), createOrreryStore()];
    for (const tab of [one, other])
      tab.subscribe(({ lessonProgress }) => writeProgress(lessonProgress));
    markLessonStep(other, 'quorum-loss', 1);
    markLessonStep(one, 'quorum-loss', 4);
    markLessonFinished(one, 'first-election');
    markLessonStep(other, 'first-election', 2);
    expect(readProgress()).toEqual([
      { lesson: 'quorum-loss', step: 4, isFinished: false },
      { lesson: 'first-election', step: 2, isFinished: true },
    ]);
  });

  it('is empty when storage is denied or holds invalid data', () => {
    const denied = () => {
      throw new Error('denied');
    };
    Object.assign(stubLocalStorage(), { getItem: denied, setItem: denied });
    expect(readProgress()).toEqual([]);
    expect(() => writeProgress([])).not.toThrow();
    expect(readText('{"a":1}')).toEqual([]);
    expect(readText('not json')).toEqual([]);
    const one = { lesson: 'first-election', step: 1, isFinished: true };
    expect(readText(JSON.stringify([one, { lesson: 7 }, null]))).toEqual([one]);
  });
});
