/**
 * A sign of life from a long synchronous simulation, so that a busy thread can be told from a hung
 * thread. The listener gets nothing and returns nothing, so it cannot affect a run.
 */

let listener: (() => void) | null = null;

export function setProgressListener(onProgress: (() => void) | null): void {
  listener = onProgress;
}

/** Call after each small piece of finished work, such as an event. */
export function reportProgress(): void {
  listener?.();
}
