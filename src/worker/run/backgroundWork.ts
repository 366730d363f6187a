/**
 * Simulates the open run ahead in the worker, in short slices so that the page's requests are still
 * answered, and reports the progress to the page.
 */

import { nextTask } from '../../player/nextTask';
import type { Micros } from '../../sim/base/kernel/types';
import type { RunView, SeekTarget } from '../protocol/types';
import type { ActiveRun } from './activeRun';

const PROGRESS_INTERVAL_MS = 200;
/** The report interval while the user is not waiting. Each report makes the page render again. */
const IDLE_PROGRESS_INTERVAL_MS = 1_500;
/** Other work waits at most this long for a run to reach the target at which it was opened. */
const MAX_TARGET_PRIORITY_MS = 10_000;

/**
 * The position to open a run at, such as a link's time, while it has not been simulated yet. It is
 * dropped if the user moves the cursor.
 */
export interface PendingTarget {
  readonly to: SeekTarget;
  /** When the run was opened, by `performance.now()`. */
  readonly since: number;
  /** The timeline that was sent to the page when the run was opened. */
  readonly timeline: RunView['timeline'];
}

export class BackgroundWork {
  /** Resolves when the run has nothing left to compute for now, and that has been reported. */
  private done: Promise<void> = Promise.resolve();
  private isRunning = false;
  private isStopped = false;
  /** When the run began to grow, and when that was last reported, by `performance.now()`. */
  private growth: { readonly since: number; reportedAt: number } | null = null;
  /** The simulated time that the page is waiting for; null if it is not waiting. */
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
      const isDue = this.isReportDue(isAwaited ? PROGRESS_INTERVAL_MS : IDLE_PROGRESS_INTERVAL_MS);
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
    // Reports get more expensive as the run grows, so the interval grows with the elapsed time.
    return now - reportedAt >= Math.max(intervalMs, (reportedAt - since) / 4);
  }

  private reportGrowth(): void {
    if (this.growth !== null) this.growth.reportedAt = performance.now();
    const { run, pendingTarget } = this;
    // The timeline is the largest part of a report, so it is not rebuilt until the target is
    // reached. Lessons are the exception, because their playback needs the timeline.
    const defersTimeline =
      this.isAwaitingTarget && run.needsComputing && run.history.input.scenario.lesson.length === 0;
    this.report(
      pendingTarget && defersTimeline ? run.buildView(pendingTarget.timeline) : undefined,
    );
  }
}
