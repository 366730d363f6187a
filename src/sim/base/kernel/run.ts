/** Runs the simulation up to a limit. */

import { deliverNextEvent } from './deliver';
import { reportProgress } from './progress';
import type { EventId, Micros, SimEvent, System, World } from './types';

/** When to stop: before passing a time, at an event count, or after a matching event. */
export interface StopCondition {
  readonly at?: Micros;
  readonly eventCount?: EventId;
  readonly when?: (event: SimEvent) => boolean;
}

/**
 * Delivers events until the limit and passes each to `onEvent`. The world's clock stays at its last
 * event. Throws ModelError as `deliverNextEvent` does; the last good world is then the one last
 * passed to `onEvent`.
 */
export function runUntil<N>(
  system: System<N>,
  start: World<N>,
  limit: StopCondition,
  onEvent: (event: SimEvent, world: World<N>) => void = () => {},
): World<N> {
  let world = start;
  const endTime = limit.at ?? Number.POSITIVE_INFINITY;
  const maxEventCount = limit.eventCount ?? Number.POSITIVE_INFINITY;
  while (world.eventCount < maxEventCount) {
    const next = deliverNextEvent(system, world, endTime);
    if (next === null) break;
    world = next[0];
    onEvent(next[1], world);
    reportProgress();
    if (limit.when?.(next[1]) === true) break;
  }
  return world;
}
