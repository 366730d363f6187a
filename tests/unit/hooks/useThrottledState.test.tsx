import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { useThrottledState } from '../../../src/hooks/useThrottledState';
import { EMPTY_INSTANT } from '../../../src/store/instant';
import { renderHook } from '../../support/renderAlone';

// @vitest-environment happy-dom

afterEach(() => {
  vi.useRealTimers();
});

function renderClock() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const { store, read } = renderHook(
    () => useThrottledState(({ instant }) => instant.at, 100),
    null,
  );
  const wait = (millis) => act(() => void vi.advanceTimersByTime(millis));
  function showFrame(at, state = 'playing') {
    wait(20);
    act(() => store.setState({ instant: { ...EMPTY_INSTANT, at }, playback: { state } }));
    return read();
  }
  return { read, wait, showFrame };
}

test('playback renders one frame of each interval', () => {
  const { showFrame } = renderClock();
  expect([1, 2, 3, 4, 5, 6, 7].map((at) => showFrame(at))).toEqual([1, 1, 1, 1, 1, 6, 6]);
});

test('the last frame is rendered although playback holds still on it', () => {
  const { read, wait, showFrame } = renderClock();
  showFrame(1);
  showFrame(2);
  wait(200);
  expect(read()).toBe(2);
});

test('a pause and a seek are rendered at once', () => {
  const { showFrame } = renderClock();
  showFrame(1);
  expect([showFrame(2, 'paused'), showFrame(3, 'paused')]).toEqual([2, 3]);
});
