/** The standing changes that a frame brings to the page. */

import { readStatus } from '../captions/map/status';
import type { History } from '../history';
import { findWorkStops } from '../work-stops/findWorkStops';
import { listStandingChanges } from './listStandingChanges';
import { isNamedBy, type MarkedChange } from './standingChange';

const latest = new WeakMap<History, { eventCount: number; changes: readonly MarkedChange[] }>();

/** Frames between two events share one answer. */
export function markChanges(history: History, eventCount: number): readonly MarkedChange[] {
  const known = latest.get(history);
  if (known?.eventCount === eventCount) return known.changes;
  const changes = readChanges(history, eventCount);
  latest.set(history, { eventCount, changes });
  return changes;
}

function readChanges(history: History, eventCount: number): MarkedChange[] {
  try {
    const changes = listStandingChanges(history, eventCount);
    if (changes.length === 0) return [];
    const status = readStatus(history, eventCount, history.getTimeAfterEvents(eventCount));
    const causes = findWorkStops(status).flatMap((stop) => stop.changes);
    return changes.map((change) => ({ ...change, isBlocking: isNamedBy(change, causes) }));
  } catch (error) {
    // etcdctl can give an object's fields any type, and the frame must still be drawn.
    if (error instanceof TypeError) return [];
    throw error;
  }
}
