/** Moves simulated time while a recording is replayed. */

import type { LiveRun } from '../../../../src/cli/serve/liveRun';
import type { Pacer } from '../../../../src/cli/serve/pacer';
import type { NodeScript } from './nodeScript';
import { SECOND } from './recording';

/**
 * Pauses simulated time while kubectl is computing, and runs it at full speed while kubectl waits
 * for a response. It lets kubectl read watch events before sending more.
 */
export class OnDemandPace implements Pacer {
  /** The number of commands still running. */
  commands = 0;
  /** Simulated time at which the running command's own `--timeout` expires. */
  deadline = Number.POSITIVE_INFINITY;
  /** Null if kubelets run the nodes. */
  script: NodeScript | null = null;
  private timer: NodeJS.Timeout | undefined;
  private sentAt = 0;
  /** Simulated time at which kubectl last waited for the cluster. */
  private awakeAt = 0;

  constructor(private live: LiveRun | null) {}

  /** Starts advancing the run from a wall-clock timer. */
  start(): OnDemandPace {
    this.tick();
    return this;
  }

  runTo(at: number): void {
    const { live } = this;
    while (live !== null && live.now < at) {
      this.script?.act();
      live.advance(Math.min(at, live.now + TIME_STEP));
    }
  }

  onSent(): void {
    this.sentAt = performance.now();
  }

  catchUp(): void {}

  reschedule(): void {
    this.sentAt = performance.now();
  }

  close(): void {
    clearTimeout(this.timer);
    this.live = null;
  }

  private readonly tick = (): void => {
    const { live } = this;
    if (live === null) return;
    this.script?.act();
    if (live.pendingCount + live.watchCount > 0 || this.commands === 0) this.awakeAt = live.now;
    if (live.pendingCount > 0) live.advance(live.now + SECOND, () => live.pendingCount === 0);
    else if (this.commands > 0 && performance.now() - this.sentAt > this.getIdleThresholdMs(live)) {
      // kubectl is waiting for a watch event, or sleeping between two polls.
      const toldBefore = live.watchEventCount;
      if (live.now < Math.min(this.deadline, this.awakeAt + MAX_SLEEP))
        live.advance(live.now + TIME_STEP, () => live.watchEventCount !== toldBefore);
    }
    this.timer = setTimeout(this.tick, 1);
  };

  private getIdleThresholdMs(live: LiveRun): number {
    return live.watchCount > 0 ? WATCH_READ_MS : SLEEP_DETECTION_MS;
  }
}

/** Wall-clock time after which kubectl is assumed to have read what was sent. */
const WATCH_READ_MS = 40;
/** Wall-clock time without a request or a watch after which kubectl is assumed to be sleeping. */
const SLEEP_DETECTION_MS = 700;
/**
 * Limits simulated time during a sleep: a drain that sleeps for 5 s must not find its nodes minutes
 * older.
 */
const MAX_SLEEP = 12 * SECOND;
/**
 * Simulated time advances in steps this small, because kubectl's own timeouts are short and use the
 * wall clock.
 */
export const TIME_STEP = SECOND / 25;
