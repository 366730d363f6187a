/**
 * Estimates how many seats a request needs, like the work estimator of API Priority and Fairness
 * (apiserver pkg/util/flowcontrol/request).
 */

import { hasChange, type Version } from '../../../kube/api/release';
import type { PriorityLevelState } from '../fairness/types';

export interface ListShape {
  /** The resource's objects in all namespaces, and their size in etcd. */
  readonly storedCount: number;
  readonly storedBytes: number;
  /** The request's `limit` parameter, or 0 if it has none. */
  readonly limit: number;
  readonly hasSelector: boolean;
  readonly isFromCache: boolean;
}

const OBJECTS_PER_SEAT = 100;
const BYTES_PER_SEAT = 100_000;
/** A list from the cache is streamed, so it is assumed to hold no more than this at once. */
const MAX_STREAMED_BYTES = 1_000_000;
const MAX_SEATS = 10;
const MAX_SIZE_BASED_SEATS = 100;
const WATCHES_PER_SEAT = 10;
const MAX_SHARE_OF_LEVEL = 0.15;

/**
 * Returns the seats for a list. As in list_work_estimator.go, the estimate ignores the namespace
 * and the number of objects that a selector matches.
 */
export function estimateListSeats(release: Version, list: ListShape): number {
  const { storedCount, limit } = list;
  if (storedCount === 0) return 1;
  const returnedCount = limit > 0 ? Math.min(limit, storedCount) : storedCount;
  return hasChange(release, 'sizeBasedListSeats')
    ? estimateBySize(list, returnedCount)
    : estimateByCount(list, returnedCount);
}

function estimateByCount(list: ListShape, returnedCount: number): number {
  const { storedCount, hasSelector, isFromCache } = list;
  // Objects from etcd count twice: as they are fetched, and as they are returned.
  const fetchedCount = hasSelector ? storedCount : returnedCount;
  const processedCount = isFromCache ? storedCount : fetchedCount + returnedCount;
  return Math.min(Math.ceil(processedCount / OBJECTS_PER_SEAT), MAX_SEATS);
}

function estimateBySize(list: ListShape, returnedCount: number): number {
  const { storedCount, storedBytes, hasSelector, isFromCache } = list;
  // With a selector, the server is assumed to read half of etcd's objects to fill a page.
  const isFilteredFromEtcd = hasSelector && !isFromCache;
  const loadedCount = isFilteredFromEtcd ? Math.max(returnedCount, storedCount / 2) : returnedCount;
  const loadedBytes = (loadedCount * storedBytes) / storedCount;
  const heldBytes = isFromCache ? Math.min(loadedBytes, MAX_STREAMED_BYTES) : loadedBytes;
  return Math.min(Math.ceil(heldBytes / BYTES_PER_SEAT), MAX_SIZE_BASED_SEATS);
}

/**
 * Returns the seats for a write, which grow with the number of watches that it notifies
 * (mutating_work_estimator.go).
 */
export function estimateWriteSeats(watches: number): number {
  return Math.max(1, Math.min(Math.ceil(watches / WATCHES_PER_SEAT), MAX_SEATS));
}

/**
 * Returns `wanted`, limited to the most seats that one request may occupy. Only a priority level
 * with queues has such a limit (apf_controller.go).
 */
export function capSeats(
  wanted: number,
  { seats, queuing }: Pick<PriorityLevelState, 'seats' | 'queuing'>,
): number {
  if (seats === null || queuing === null) return wanted;
  const cap = Math.min(Math.ceil(seats * MAX_SHARE_OF_LEVEL), Math.floor(seats / queuing.handSize));
  return Math.min(wanted, Math.max(1, cap));
}
