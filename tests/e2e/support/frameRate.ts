import type { BrowserContext } from '@playwright/test';

/**
 * Draws motion at 20 frames a second, as a slow machine would, and leaves the CPU to other tests.
 * Motion keeps its speed, and whatever waits for a single frame still gets the next one.
 */
export async function limitFrameRate(context: BrowserContext): Promise<void> {
  await context.addInitScript(delayAnimationLoops);
}

/** Runs in the page. An animation loop is a callback that takes the time, and requests itself. */
function delayAnimationLoops(): void {
  const TWO_FRAMES_MS = 34;
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel } = window;
  /** By a negative id, which no real request has. */
  const delayedFrames = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let running: FrameRequestCallback | undefined;

  function run(callback: FrameRequestCallback | undefined, now: number): void {
    running = callback;
    try {
      callback?.(now);
    } finally {
      running = undefined;
    }
  }
  window.requestAnimationFrame = (callback) => {
    if (callback !== running || callback.length === 0) return request((now) => run(callback, now));
    lastId -= 1;
    const id = lastId;
    delayedFrames.set(id, callback);
    function runUnlessCanceled(now: number): void {
      const delayed = delayedFrames.get(id);
      delayedFrames.delete(id);
      run(delayed, now);
    }
    setTimeout(() => delayedFrames.has(id) && request(runUnlessCanceled), TWO_FRAMES_MS);
    return id;
  };
  window.cancelAnimationFrame = (id) => (id < 0 ? void delayedFrames.delete(id) : cancel(id));
}
