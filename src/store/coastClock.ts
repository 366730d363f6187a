/**
 * The time of a picture that moves on by itself between two frames, which is called coasting. It is
 * kept beside the store, and passes without any code running.
 */

import type { Store } from './store';

/** Simulated time that passes evenly. */
export interface Coast {
  /** The simulated time `at` was shown at the wall-clock time `millis`. */
  readonly at: number;
  readonly millis: number;
  /** Simulated seconds per wall-clock second. */
  readonly speed: number;
}

export class CoastClock {
  private running: { coast: Coast; until: number; getMillis: () => number } | null = null;
  /** Where the last coast has ended, until the store has a frame of that time. */
  private stoppedAt = 0;
  private readonly followers = new Set<() => void>();

  constructor(private readonly store: Store) {
    let before = store.getState();
    // These changes redraw the picture anyway, so the followers are not called.
    store.subscribe(() => {
      const { request, runId, instant } = store.getState();
      const hasLeft = runId !== before.runId || instant.at < before.instant.at;
      if (hasLeft || request.playing === null) this.halt();
      if (hasLeft) this.stoppedAt = 0;
      before = store.getState();
    });
  }

  get coast(): Coast | null {
    return this.running?.coast ?? null;
  }

  /** The simulated time on screen. */
  get time(): number {
    const { at } = this.store.getState().instant;
    if (this.running === null) return Math.max(at, this.stoppedAt);
    const { coast, until, getMillis } = this.running;
    const passed = Math.round((getMillis() - coast.millis) * coast.speed * 1_000);
    return Math.max(at, Math.min(until, coast.at + passed));
  }

  /** How far the picture is ahead of the store's `instant`, in simulated microseconds. */
  get lead(): number {
    return this.time - this.store.getState().instant.at;
  }

  get isFollowed(): boolean {
    return this.followers.size > 0;
  }

  /** Lets playback coast until the returned function is called. `draw` learns of each new `coast`. */
  follow(draw: () => void): () => void {
    this.followers.add(draw);
    return () => void this.followers.delete(draw);
  }

  /** Coasts on from the time on screen, but no further than `until`. */
  run(speed: number, until: number, getMillis: () => number): void {
    const { running, time } = this;
    if (running?.coast.speed === speed && time < running.until) {
      running.until = until;
      return;
    }
    this.running = { coast: { at: time, millis: getMillis(), speed }, until, getMillis };
    for (const draw of this.followers) draw();
  }

  stop(): void {
    if (this.running === null) return;
    this.halt();
    for (const draw of this.followers) draw();
  }

  private halt(): void {
    if (this.running !== null) this.stoppedAt = this.time;
    this.running = null;
  }
}

const clocks = new WeakMap<Store, CoastClock>();

export function getCoastClock(store: Store): CoastClock {
  const clock = clocks.get(store) ?? new CoastClock(store);
  clocks.set(store, clock);
  return clock;
}
