/** Computes an open run between the page's calls, as far as it is needed, and reports its growth. */

import type { ActiveRun } from './activeRun';
import { nextTask } from './nextTask';
import type { RunView, SeekTarget } from './types';

const PROGRESS_INTERVAL_MS = 200;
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
  done: Promise<void> = Promise.resolve();
  private isRunning = false;
  private isStopped = false;
  /** When the run began to grow, and when its next report is due, by `performance.now()`. */
  private growingSince: number | null = null;
  private due = 0;

  constructor(
    private readonly run: ActiveRun,
    private readonly onProgress: (view: RunView) => void,
    public pendingTarget: PendingTarget | null,
  ) {}

  /** Whether the user is waiting for the run to reach its first target. */
  get isAwaitingTarget(): boolean {
    if (this.pendingTarget === null || this.run.isComplete) return false;
    return performance.now() - this.pendingTarget.since < MAX_TARGET_PRIORITY_MS;
  }

  /** Starts computing, if more of the run is needed. */
  resume(): void {
    if (!this.isRunning && this.run.needsComputing) this.done = this.compute();
  }

  stop(): void {
    this.isStopped = true;
  }

  /** Call after each slice that a query has computed by itself, and `finish` after the last. */
  onSlice(): void {
    const now = performance.now();
    if (this.growingSince === null) this.startGrowing(now);
    else if (now >= this.due) this.reportGrowth(now);
  }

  /** Reports the run as it is, unless more of it is needed first. */
  finish(): void {
    this.resume();
    if (this.isRunning) return;
    this.growingSince = null;
    this.report();
  }

  report(view?: RunView): void {
    if (!this.isStopped) this.onProgress(view ?? this.run.view);
  }

  private async compute(): Promise<void> {
    const { run } = this;
    this.isRunning = true;
    this.startGrowing(performance.now());
    do {
      await nextTask();
      if (this.isStopped) return;
      run.computeSlice();
      const pending = this.pendingTarget;
      const hasArrived = pending !== null && run.approach(pending.to) !== null;
      const now = performance.now();
      if (hasArrived || now >= this.due || !run.needsComputing) this.reportGrowth(now);
      if (hasArrived) this.pendingTarget = null;
    } while (run.needsComputing);
    this.isRunning = false;
    this.growingSince = null;
  }

  private startGrowing(now: number): void {
    this.growingSince = now;
    this.due = now + PROGRESS_INTERVAL_MS;
  }

  private reportGrowth(now: number): void {
    const { run, pendingTarget } = this;
    // Timelines are most of a report, so they follow the target. A lesson is played from them.
    const defersTimelines =
      this.isAwaitingTarget && run.needsComputing && run.history.input.scenario.lesson.length === 0;
    this.report(
      pendingTarget && defersTimelines ? run.buildView(pendingTarget.timelines) : undefined,
    );
    // Reporting and drawing get slower as the run grows, so report less often to keep them from
    // dominating.
    this.due = now + Math.max(PROGRESS_INTERVAL_MS, (now - (this.growingSince ?? now)) / 4);
  }
}
