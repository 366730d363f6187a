/** Computes an open run between the page's calls, as far as it is needed, and reports its growth. */

import type { Micros } from '../sim/kernel/types';
import type { ActiveRun } from './activeRun';
import { nextTask } from './nextTask';
import type { RunView, SeekTarget } from './types';

const PROGRESS_INTERVAL_MS = 200;
/** Each report makes the page query and draw again, so a future that nobody waits for is reported rarely. */
const FUTURE_INTERVAL_MS = 1_500;
/** Other work waits at most this long for a run to reach the target at which it was opened. */
const MAX_TARGET_PRIORITY_MS = 10_000;

/** The target at which a run was opened, until the run reaches it or the cursor moves. */
export interface PendingTarget {
  readonly to: SeekTarget;
  /** When the run was opened, by `performance.now()`. */
  readonly since: number;
  /** The timelines that the caller got then. */
  readonly timelines: RunView['timelines'];
}

export class BackgroundWork {
  /** Resolves when the run has nothing left to compute for now, and that has been reported. */
  private done: Promise<void> = Promise.resolve();
  private isRunning = false;
  private isStopped = false;
  /** When the run began to grow, and when that was last reported, by `performance.now()`. */
  private growth: { readonly since: number; reportedAt: number } | null = null;
  /** The time that the page waits to hear of; null if it does not wait. */
  private awaitedUntil: Micros | null;

  constructor(
    private readonly run: ActiveRun,
    private readonly onProgress: (view: RunView) => void,
    public pendingTarget: PendingTarget | null,
  ) {
    this.awaitedUntil = run.isWhollyNeeded ? Number.POSITIVE_INFINITY : null;
  }

  /** Whether the user is waiting for the run to reach its first target. */
  get isAwaitingTarget(): boolean {
    if (this.pendingTarget === null || this.run.isComplete) return false;
    return performance.now() - this.pendingTarget.since < MAX_TARGET_PRIORITY_MS;
  }

  /** Starts computing, if more of the run is needed. */
  resume(): void {
    if (!this.isRunning && this.run.needsComputing) this.done = this.compute();
  }

  /** Computes up to a time that the page waits for. Resolves when nothing more is needed. */
  computeUntil(until: Micros): Promise<void> {
    this.awaitedUntil = Math.max(this.awaitedUntil ?? 0, until);
    this.finish();
    return this.done;
  }

  stop(): void {
    this.isStopped = true;
  }

  /** Call after each slice that a query has computed by itself, and `finish` after the last. */
  onSlice(): void {
    if (this.isReportDue(PROGRESS_INTERVAL_MS)) this.reportGrowth();
  }

  /** Reports the run as it is, unless more of it is needed first. */
  finish(): void {
    this.resume();
    if (this.isRunning) return;
    this.growth = null;
    this.report();
  }

  report(view?: RunView): void {
    if (!this.isStopped) this.onProgress(view ?? this.run.view);
  }

  private async compute(): Promise<void> {
    const { run } = this;
    this.isRunning = true;
    do {
      await nextTask();
      if (this.isStopped) return;
      run.computeSlice();
      const pending = this.pendingTarget;
      const hasArrived = pending !== null && run.approach(pending.to) !== null;
      const isAwaited = pending !== null || this.awaitedUntil !== null;
      const endsWait = this.awaitedUntil !== null && run.history.computedUntil >= this.awaitedUntil;
      const isDue = this.isReportDue(isAwaited ? PROGRESS_INTERVAL_MS : FUTURE_INTERVAL_MS);
      if (endsWait) this.awaitedUntil = null;
      if (hasArrived || endsWait || isDue || !run.needsComputing) this.reportGrowth();
      if (hasArrived) this.pendingTarget = null;
    } while (run.needsComputing);
    this.isRunning = false;
    this.growth = null;
  }

  private isReportDue(intervalMs: number): boolean {
    const now = performance.now();
    this.growth ??= { since: now, reportedAt: now };
    const { since, reportedAt } = this.growth;
    // Reporting and drawing get slower as the run grows, so report less often to keep them from
    // dominating.
    return now - reportedAt >= Math.max(intervalMs, (reportedAt - since) / 4);
  }

  private reportGrowth(): void {
    if (this.growth !== null) this.growth.reportedAt = performance.now();
    const { run, pendingTarget } = this;
    // Timelines are most of a report, so they follow the target. A lesson is played from them.
    const defersTimelines =
      this.isAwaitingTarget && run.needsComputing && run.history.input.scenario.lesson.length === 0;
    this.report(
      pendingTarget && defersTimelines ? run.buildView(pendingTarget.timelines) : undefined,
    );
  }
}
