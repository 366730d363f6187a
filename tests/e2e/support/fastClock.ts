/**
 * Plays motion faster. Playback advances by the time between animation frames, so only that is
 * stretched. Timers keep real time, or the watchdog would take a busy worker for dead.
 */

import type { Page } from '@playwright/test';

/** Playback advances at most 0.1 s in a frame, which is six frames at 60 Hz. */
const FAST_RATE = 6;

/**
 * Lasts until the test ends or the page reloads. Use it to wait for a state that stays: a passing
 * one may be over before the test looks.
 */
export function speedUpMotion(page: Page): Promise<void> {
  return page.evaluate((rate) => {
    const request = window.requestAnimationFrame;
    const start = performance.now();
    window.requestAnimationFrame = (callback) =>
      request((now) => callback(start + (now - start) * rate));
    const restore = () => Object.assign(window, { requestAnimationFrame: request });
    addEventListener('real-time', restore, { once: true });
  }, FAST_RATE);
}
