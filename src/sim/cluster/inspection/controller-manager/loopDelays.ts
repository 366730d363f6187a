/** Finds what keeps a controller from reconciling a key, now or after an earlier change. */

import type { EventId, Micros, SimEvent } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { countRequeues } from '../../../kube/client/workqueue';
import { isControllerEnabled } from '../../../kube/config/managerFlags';
import type { ClusterWorld, QueryContext, RunHistory } from '../../../kube/contract/contract';
import { listStates } from '../../../kube/contract/entities';
import type { Controller } from '../../../kube/controller-runtime/controller';
import type { ControllersState } from '../../../kube/controller-runtime/types';
import { getObjectChanges } from '../apiserver/apiChanges';
import { isPartitioned } from './laneViews';
import { findLastKey, findLeader, getEndIndex } from './reconcilePath';
import {
  belongsToKey,
  listWatchedObjects,
  listWatches,
  summarizeObject,
  type WatchedObject,
} from './watchedObjects';

export interface Obstacle {
  readonly cause:
    | 'stopped'
    | 'noLeader'
    | 'paused'
    | 'disabled'
    | 'partitioned'
    // An informer is not watching yet, or its cache lacks the change.
    | 'listing'
    | 'stale'
    // The key is waiting: in backoff after a failure (`backoff`), for a running reconcile of the
    // same key (`held`), or for a free worker (`busy`).
    | 'backoff'
    | 'held'
    | 'busy';
  readonly error?: string;
}

/** A change that waited for its first successful reconcile. */
export interface Delay {
  /** The name of the changed object. */
  readonly name: string;
  readonly changedAt: Micros;
  readonly wait: Micros;
  readonly obstacles: readonly Obstacle[];
}

/** The end of one reconcile. */
interface ReconcileEnd {
  readonly id: EventId;
  readonly startedAt: Micros;
  /** '' if it succeeded. */
  readonly error: string;
}

/** A write by someone other than the controller. */
interface OutsideChange {
  readonly id: EventId;
  readonly name: string;
  /** Whether the key names the changed object itself, rather than its owner. */
  readonly isKeyObject: boolean;
}

/**
 * Returns the first obstacle to reconciling `key`, or null if there is none. It checks the
 * controller manager's process first, then the work queue and the informers, and the cache last.
 */
export function findObstacle(
  history: RunHistory,
  world: ClusterWorld,
  controller: Controller,
  key: string,
): Obstacle | null {
  const leader = findLeader(world, 'controllers');
  if (leader === undefined) {
    const managers = listStates<ControllersState>(world, 'controllers');
    const isRunning = managers.some(({ status, failure }) => status !== 'stopped' && !failure);
    return isRunning
      ? { cause: 'noLeader' }
      : { cause: 'stopped', error: managers[0]?.failure?.why ?? '' };
  }
  const state = leader.controllers.get(controller.name);
  if (leader.status === 'paused') return { cause: 'paused' };
  if (state === undefined) {
    // The controller has not started. If it is enabled, that is no obstacle: it starts on demand.
    const error = leader.hosting?.controllerError;
    if (error) return { cause: 'stopped', error };
    return isControllerEnabled(controller.name, leader.flags, leader.release)
      ? null
      : { cause: 'disabled' };
  }
  if (isPartitioned(world, leader)) return { cause: 'partitioned' };
  const { queue, because: causesByKey } = state;
  const isBackingOff =
    countRequeues(queue, key) > 0 && queue.delayed.some((item) => item.key === key);
  if (isBackingOff) {
    const ends = (causesByKey.get(key)?.slice() ?? []).map((id) =>
      readReconcileEnd(history, id, controller, key),
    );
    return { cause: 'backoff', error: ends.findLast((end) => end?.error)?.error ?? '' };
  }
  const watches = listWatches(controller, leader);
  if (watches.some(({ informer }) => informer?.chart.value !== 'watching'))
    return { cause: 'listing' };
  // `again` holds the keys that were added while a worker was reconciling them.
  if (queue.again.includes(key)) return { cause: 'held' };
  if (queue.waiting.includes(key)) return { cause: 'busy' };
  const isStale = listWatchedObjects(world, watches, key).some(
    (item) => item.isStale && belongsToKey(item.object, key),
  );
  return isStale ? { cause: 'stale' } : null;
}

/** Returns the result of the reconcile of `key` that the event `id` ended, if it ended one. */
function readReconcileEnd(
  history: RunHistory,
  id: EventId,
  { name }: Pick<Controller, 'name'>,
  key: string,
): ReconcileEnd | undefined {
  const event = history.event(id);
  const note = event?.notes.find(
    ({ reason, data }) => reason === 'synced' && data.controller === name && data.key === key,
  );
  if (event === undefined || note === undefined) return undefined;
  const { took, error } = note.data;
  return { id, startedAt: event.at - Number(took), error: String(error ?? '') };
}

/** A failure is recent if it is younger than this time, and among this many latest reconciles. */
const RECENT_FAILURE = { micros: 120_000_000, reconciles: 20 };

/**
 * Returns the name of the controller that most recently failed to reconcile one of the user's
 * objects, or undefined if no such failure is recent. For each controller, only the user's key that
 * it reconciled last is examined.
 */
export function findRecoveredController(moment: QueryContext): string | undefined {
  const { history, eventCount, at } = moment;
  const failures = [...getEndIndex(history)].flatMap(([name, keys]) => {
    const key = findLastKey(moment, name);
    const ids = keys.get(key)?.filter((id) => id < eventCount) ?? [];
    return ids.slice(-RECENT_FAILURE.reconciles).flatMap((id) => {
      const end = readReconcileEnd(history, id, { name }, key);
      // A conflict is routine, and is retried within milliseconds.
      const hasFailed = end?.error && !end.error.includes('the object has been modified');
      return hasFailed && at - end.startedAt < RECENT_FAILURE.micros ? { id, name } : [];
    });
  });
  return failures.sort((a, b) => b.id - a.id)[0]?.name;
}

/** A shorter wait is not reported as a delay. A healthy controller reacts within milliseconds. */
const MIN_DELAY_MICROS = 200_000;
/** Bounds the search for a change that had to wait. */
const MAX_CHANGES = 20;

/**
 * A reconcile that started up to this long before a write's event is still attributed to that
 * write, because a watch through another API server can deliver the change before the write's
 * response.
 */
const WATCH_LEAD_MICROS = 5_000;
/**
 * The points at which a wait is checked for obstacles, as fractions of its duration. There are two,
 * because one obstacle may be followed by another.
 */
const EXAMINED_SHARES = [0.1, 0.9];

/**
 * Caches the obstacles of each delay. Finding them is expensive, because `worldAt` has to rebuild
 * an earlier state of the simulation from a checkpoint.
 */
const obstacleCache = new WeakMap<RunHistory, Map<string, readonly Obstacle[]>>();

/**
 * Returns the latest change that had to wait for its reconcile, or null. The search goes back no
 * further than the last `OutsideChange` to the object that `key` names.
 */
export function findDelay(
  moment: QueryContext,
  controller: Controller,
  key: string,
  objects: readonly WatchedObject[],
): Delay | null {
  const { history } = moment;
  const changes = listOutsideChanges(moment, key, objects).slice(0, MAX_CHANGES);
  for (const { id, isKeyObject, name } of changes) {
    const change = history.event(id);
    const end = change && findFirstSuccess(moment, controller, key, change);
    if (change && end && end.startedAt - change.at >= MIN_DELAY_MICROS) {
      const obstacles = listObstaclesBetween(history, controller, key, change, end);
      // Without an obstacle, the change did not concern this controller.
      if (obstacles.length === 0) return null;
      return { name, changedAt: change.at, wait: end.startedAt - change.at, obstacles };
    }
    if (isKeyObject) break;
  }
  return null;
}

/**
 * Returns the user's writes to `objects`, and an owner's writes to the object that `key` names,
 * newest first. Any write to an owned object, except to its status, is assumed to be the owner's.
 */
function listOutsideChanges(
  { history, eventCount }: QueryContext,
  key: string,
  objects: readonly WatchedObject[],
): OutsideChange[] {
  const changes = objects.flatMap(({ object }) => {
    const { name, ownerReferences } = object.metadata;
    const isKeyObject = getObjectKey(object) === key;
    return getObjectChanges(history, eventCount, summarizeObject(object).id)
      .filter(({ client, subresource }) => {
        const isByUser = client.startsWith('kubectl/');
        const isByOwner = isKeyObject && ownerReferences !== undefined && subresource !== 'status';
        return isByUser || isByOwner;
      })
      .map(({ handledEvent }) => ({ id: handledEvent, isKeyObject, name }));
  });
  return changes.sort((a, b) => b.id - a.id);
}

/** Returns the first reconcile of the key that started after a change, and succeeded. */
function findFirstSuccess(
  { history, eventCount }: QueryContext,
  controller: Controller,
  key: string,
  change: SimEvent,
): ReconcileEnd | undefined {
  for (const id of getEndIndex(history).get(controller.name)?.get(key) ?? []) {
    if (id <= change.id || id >= eventCount) continue;
    const end = readReconcileEnd(history, id, controller, key);
    if (end?.error === '' && end.startedAt >= change.at - WATCH_LEAD_MICROS) return end;
  }
  return undefined;
}

function listObstaclesBetween(
  history: RunHistory,
  controller: Controller,
  key: string,
  change: SimEvent,
  end: ReconcileEnd,
): readonly Obstacle[] {
  const cache = obstacleCache.get(history) ?? new Map<string, readonly Obstacle[]>();
  obstacleCache.set(history, cache);
  const cacheKey = `${change.id} ${end.id}`;
  const cached = cache.get(cacheKey);
  if (cached !== undefined) return cached;
  const wait = end.startedAt - change.at;
  const found = EXAMINED_SHARES.flatMap((share) => {
    const world = history.worldAt(findEventCountAfter(history, change, share * wait));
    return findObstacle(history, world, controller, key) ?? [];
  });
  const distinct = found.filter(({ cause }, i) => cause !== found[i - 1]?.cause);
  cache.set(cacheKey, distinct);
  return distinct;
}

/** Returns how many events the whole run has processed by `micros` after the given event. */
function findEventCountAfter(history: RunHistory, { id, at }: SimEvent, micros: Micros): number {
  let eventCount = id;
  while ((history.event(eventCount)?.at ?? Number.POSITIVE_INFINITY) <= at + micros)
    eventCount += 1;
  return eventCount;
}
