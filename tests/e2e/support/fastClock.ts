/**
 * Changes the speed of motion, until the test ends or the page reloads. Playback advances by the
 * time between animation frames, so only that is changed. Timers keep real time, or the watchdog
 * would take a busy worker for dead.
 */

import { expect, type Page } from '@playwright/test';

/** Playback advances at most 0.1 s in a frame, which is six frames at 60 Hz. */
const FAST_RATE = 6;

/** Use it to wait for a state that stays: a passing one may be over before the test looks. */
export function speedUpMotion(page: Page): Promise<void> {
  return page.evaluate(setRate, { rate: FAST_RATE });
}

/** The page still takes input and counts as playing, but nothing passes by itself. */
export function holdMotion(page: Page): Promise<void> {
  return page.evaluate(setRate, { rate: 0 });
}

export function resumeMotion(page: Page): Promise<void> {
  return page.evaluate(setRate, { rate: 1 });
}

/** Plays held motion fast, and holds it in every frame in which an element has this text. */
export async function playUntil(page: Page, selector: string, text: string): Promise<void> {
  await page.evaluate(setRate, { rate: FAST_RATE, until: { selector, text } });
  await expect(page.locator(selector)).toContainText(text);
}

interface Pace {
  readonly rate: number;
  readonly until?: { readonly selector: string; readonly text: string };
}

/** Runs in the page. */
function setRate({ rate, until }: Pace): void {
  dispatchEvent(new Event('real-time'));
  const request = window.requestAnimationFrame;
  let time = performance.now();
  let previous = time;
  window.requestAnimationFrame = (callback) =>
    request((now) => {
      const isHeld =
        until && document.querySelector(until.selector)?.textContent.includes(until.text);
      if (!isHeld) time += (now - previous) * rate;
      previous = now;
      callback(time);
    });
  const restore = () => Object.assign(window, { requestAnimationFrame: request });
  addEventListener('real-time', restore, { once: true });
}
