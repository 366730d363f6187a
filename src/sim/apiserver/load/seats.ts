/** The work estimator of Priority and Fairness (apiserver pkg/util/flowcontrol/request). */

import { hasChange, type Version } from '../../kube/release';
import type { PriorityLevelState } from '../types';

export interface ListShape {
  /** The resource's objects in all namespaces, and their size in etcd. */
  readonly storedCount: number;
  readonly storedBytes: number;
  /** 0 = none. */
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

/** The estimate knows nothing of the namespace, nor of what a selector matches (list_work_estimator.go). */
export function estimateListSeats(release: Version, list: ListShape): number {
  const { storedCount, storedBytes, limit, hasSelector, isFromCache } = list;
  if (storedCount === 0) return 1;
  const limited = limit > 0 ? Math.min(limit, storedCount) : storedCount;
  if (!hasChange(release, 'sizeBasedListSeats')) {
    const fromEtcd = limited + (hasSelector ? storedCount : limited);
    const processed = isFromCache ? storedCount : fromEtcd;
    return Math.min(Math.ceil(processed / OBJECTS_PER_SEAT), MAX_SEATS);
  }
  const loaded = hasSelector && !isFromCache ? Math.max(limited, storedCount / 2) : limited;
  const bytes = (loaded * storedBytes) / storedCount;
  const heldBytes = isFromCache ? Math.min(bytes, MAX_STREAMED_BYTES) : bytes;
  return Math.min(Math.ceil(heldBytes / BYTES_PER_SEAT), MAX_SIZE_BASED_SEATS);
}

/** A write pays for the watch events that it causes (mutating_work_estimator.go). */
export function estimateWriteSeats(watches: number): number {
  return Math.max(1, Math.min(Math.ceil(watches / WATCHES_PER_SEAT), MAX_SEATS));
}

/** A level with queues lets no request take more than 15 % of its seats (apf_controller.go). */
export function capSeats(
  wanted: number,
  { seats, queuing }: Pick<PriorityLevelState, 'seats' | 'queuing'>,
): number {
  if (seats === null || queuing === null) return wanted;
  const cap = Math.min(Math.ceil(seats * 0.15), Math.floor(seats / queuing.handSize));
  return Math.min(wanted, Math.max(1, cap));
}
