/** The loaded run: its input, and the results that are queried once after loading. */

import type { RunInput } from '../scenario/format/types';
import type { TimelineView } from '../sim/kube/contract/contract';
import type { Queries, RunView } from '../worker/protocol/types';

export type ResolvedLesson = Queries['lesson']['response'];

/**
 * Replaced whenever more has been computed. `input` keeps its identity as long as it is the same
 * run.
 */
export interface LoadedRun {
  readonly input: RunInput;
  readonly timeline: TimelineView;
  readonly lesson: ResolvedLesson;
  /** The simulated time up to which the run has been computed. */
  readonly computedUntil: number;
  /** Whether the run and its lesson's branches are fully computed. */
  readonly isComplete: boolean;
  readonly isIdle?: RunView['isIdle'];
  /** The parts of the document that the cluster rejected, if any. */
  readonly refused?: RunView['refusedInputs'];
  readonly hasUsers?: RunView['hasUsers'];
}

/**
 * Returns how many events are known to be no later than `at`. It may be too low if the timeline omits
 * hidden events, except at the stop of a lesson step.
 */
export function countEventsUntil({ timeline, lesson }: LoadedRun, at: number): number {
  const lastListed = timeline.events.findLast((event) => event.at <= at);
  const step = lesson.steps.findLast((other) => other.at === at);
  return Math.max((lastListed?.id ?? -1) + 1, step?.eventCount ?? 0);
}

const visibleTimesCache = new WeakMap<TimelineView, readonly number[]>();

/** Returns the times of visible events, ascending. The gaps between them are idle time. */
export function getVisibleTimes(timeline: TimelineView): readonly number[] {
  const cached = visibleTimesCache.get(timeline);
  if (cached !== undefined) return cached;
  const times = timeline.events.filter((event) => event.visible).map((event) => event.at);
  visibleTimesCache.set(timeline, times);
  return times;
}
