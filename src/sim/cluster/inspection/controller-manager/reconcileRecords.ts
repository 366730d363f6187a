import type { EventId } from '../../../base/kernel/types';
import type { RunHistory } from '../../../kube/contract/contract';
import type { ReconcileRecord } from '../../../kube/controller-runtime/reconcileRecord';
import { recordReconciles } from '../../../kube/controller-runtime/syncRunner';

/** Cached, because each rerun starts from a checkpoint and playback repeats its requests. */
const recordCache = new WeakMap<RunHistory, Map<EventId, readonly ReconcileRecord[]>>();
const MAX_CACHED_EVENTS = 200;

/**
 * Returns the details of the controller reconciles that an event began or resumed, for display. The
 * trace does not store them, so the event is simulated again with recording switched on.
 */
export function getReconcileRecords(history: RunHistory, event: EventId): ReconcileRecord[] {
  const cache = recordCache.get(history) ?? new Map<EventId, readonly ReconcileRecord[]>();
  if (cache.size > MAX_CACHED_EVENTS) cache.clear();
  // Rewinding first keeps the events between the checkpoint and this one out of the recording.
  if (!cache.has(event)) history.worldAt(event);
  const records = cache.get(event) ?? recordReconciles(() => history.rerun(event));
  recordCache.set(history, cache.set(event, records));
  return records.filter((record) => record.event === event);
}
