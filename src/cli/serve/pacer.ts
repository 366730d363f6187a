import type { LiveRun } from './liveRun';

/** Advances a live run through time. */
export interface Pacer {
  /** Advances the run to the present, so that the next action happens now. */
  catchUp(): void;
  /** Call after an action, because the next event may now be due earlier. */
  reschedule(): void;
  close(): void;
}

/**
 * Limits on the tick interval. Lag beyond `maxLag`, as after the machine slept, is dropped rather
 * than caught up.
 */
const TICK_MS = { min: 1, max: 50, maxLag: 2_000 };

/** Advances the run at `rate` times the wall clock. */
export function createRealTimePacer(live: LiveRun, rate: number): Pacer {
  let origin = { wall: performance.now(), at: live.now };
  let timer: NodeJS.Timeout | undefined;

  function getTargetTime(): number {
    return Math.floor(origin.at + (performance.now() - origin.wall) * 1_000 * rate);
  }

  function catchUp(): void {
    const lagMillis = (getTargetTime() - live.now) / 1_000 / rate;
    if (lagMillis > TICK_MS.maxLag) origin = { wall: performance.now(), at: live.now };
    live.advance(Math.max(live.now, getTargetTime()));
  }

  function tick(): void {
    catchUp();
    scheduleTick();
  }

  function scheduleTick(): void {
    clearTimeout(timer);
    const millis = (live.nextAt - getTargetTime()) / 1_000 / rate;
    timer = setTimeout(tick, Math.min(TICK_MS.max, Math.max(TICK_MS.min, millis)));
  }

  scheduleTick();
  return { catchUp, reschedule: scheduleTick, close: () => clearTimeout(timer) };
}
