/** Computes a run to its end for `orrery sim`, with progress and early warnings about limits. */

import { EVENTS_PER_PAGE } from '../player/eventPages';
import type { History } from '../player/history';
import { DEFAULT_RUN_LIMITS, exceedsMemoryLimit, type RunLimits } from '../player/runLimits';
import type { SimEvent } from '../sim/base/kernel/types';
import type { Io } from './io';
import { checkHeap } from './limits';
import { createProgress, formatPercent, formatRoughDuration } from './progress';

/** By then a cluster has started, so that its rate of events says something about the rest. */
const ESTIMATE_AFTER_MS = 3_000;

/** `onEvent` sees each event while it is still in memory. */
export function completeRun(
  history: History,
  limits: RunLimits,
  io: Io,
  onEvent: ((event: SimEvent) => void) | null = null,
): void {
  const progress = createProgress(io);
  const { now = () => 0 } = io;
  const startedAt = now();
  const { endAt, length: inheritedEvents } = history;
  const warn = (text: string) => {
    progress.clear();
    io.err(`${text}\n`);
  };
  const getFraction = () => Math.max(1, history.lastWorld.at) / endAt;
  const describePosition = () =>
    `${formatModelTime(history.lastWorld.at)} of ${formatModelTime(endAt)} simulated, ${formatCount(history.length)} events`;
  function describeProgress(elapsedMs: number): string {
    const expectedEvents = history.length / getFraction();
    const eventsLeft = Math.min(expectedEvents, limits.eventsPerRun) - history.length;
    const left = formatRoughDuration((elapsedMs * eventsLeft) / (history.length - inheritedEvents));
    const end = expectedEvents > limits.eventsPerRun ? 'to the limit' : 'left';
    const estimate = elapsedMs < ESTIMATE_AFTER_MS ? '' : `, about ${left} ${end}`;
    return `${formatPercent(getFraction())}: ${describePosition()}${estimate}`;
  }
  let [hasWarnedOfEvents, hasWarnedOfPage] = [false, false];
  try {
    while (!history.isComplete) {
      const from = history.length;
      history.extend(EVENTS_PER_PAGE / 4);
      if (onEvent !== null) for (const event of history.iterateEvents(from)) onEvent(event);
      if (history.isComplete) break;
      checkHeap(describePosition);
      progress.update(describeProgress);
      const expectedEvents = history.length / getFraction();
      // The start of a large cluster is its busiest time, so the rate counts only after it.
      const isSettled = now() - startedAt >= ESTIMATE_AFTER_MS && history.lastWorld.at >= 60e6;
      if (!hasWarnedOfEvents && isSettled && expectedEvents > 2 * limits.eventsPerRun) {
        hasWarnedOfEvents = true;
        const stopAt = formatModelTime((endAt * limits.eventsPerRun) / expectedEvents);
        warn(
          `at this rate the run needs about ${formatCount(Number(expectedEvents.toPrecision(2)))} events, and stops near ${stopAt} at the limit of ${formatCount(limits.eventsPerRun)}; end it earlier with --until, or raise the limit with --events N`,
        );
      }
      if (!hasWarnedOfPage && exceedsMemoryLimit(history.lastWorld, history, DEFAULT_RUN_LIMITS)) {
        hasWarnedOfPage = true;
        warn(
          `in the browser this run stops near ${formatModelTime(history.lastWorld.at)}, at the page's memory limit; here it continues`,
        );
      }
    }
  } finally {
    progress.clear();
  }
}

function formatCount(count: number): string {
  return count.toLocaleString('en-US');
}

function formatModelTime(micros: number): string {
  const seconds = micros / 1_000_000;
  const [value, unit] = seconds < 3_600 ? [seconds, 's'] : [seconds / 3_600, 'h'];
  return `${value < 100 ? Number(value.toPrecision(2)) : Math.floor(value)} ${unit}`;
}
