import { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import { defineUpdate } from '../../base/kernel/update';

/**
 * A queue of object keys to sync (client-go util/workqueue). A key is queued at most once, however
 * often it is added. A key that is being processed waits until that is done, so no object is ever
 * synced twice at the same time.
 */
export interface WorkQueue {
  /** Keys that are ready, in order of arrival. */
  readonly waiting: readonly string[];
  readonly processing: readonly string[];
  /** Keys that were added while being processed. They are queued again when they are done. */
  readonly again: readonly string[];
  /** Keys that are added at a later time, earliest first. */
  readonly delayed: readonly DelayedKey[];
  /** Number of consecutive failures by key. */
  readonly failures: SortedMap<number>;
  readonly limiter: RateLimiter;
  /** The token bucket that all keys share. */
  readonly bucket: TokenBucket;
}
interface DelayedKey {
  readonly key: string;
  readonly at: Micros;
}

/** Determines how long a failed key waits (default_rate_limiters.go). Times are in microseconds. */
export type RateLimiter =
  | { readonly type: 'itemExponential'; readonly base: Micros; readonly max: Micros }
  | {
      readonly type: 'fastSlow';
      readonly fast: Micros;
      readonly slow: Micros;
      readonly maxFast: number;
    }
  | ({ readonly type: 'bucket' } & BucketRate)
  /** Uses the longest delay of several limiters. */
  | { readonly type: 'maxOf'; readonly of: readonly RateLimiter[] };

/** Allows `burst` tokens at once, and adds one every `every` microseconds. */
export interface BucketRate {
  readonly burst: number;
  readonly every: Micros;
}
/**
 * The time at which the bucket will be full again if no token is taken, which is all the state that
 * it needs.
 */
export type TokenBucket = Micros;

/**
 * DefaultTypedControllerRateLimiter: 5 ms, doubling up to 1000 s, and 10 per second for all keys
 * together.
 */
export const DEFAULT_CONTROLLER_RATE_LIMITER: RateLimiter = {
  type: 'maxOf',
  of: [
    { type: 'itemExponential', base: 5_000, max: 1_000_000_000 },
    { type: 'bucket', burst: 100, every: 100_000 },
  ],
};

export function createWorkQueue(limiter = DEFAULT_CONTROLLER_RATE_LIMITER): WorkQueue {
  return {
    waiting: [],
    processing: [],
    again: [],
    delayed: [],
    failures: SortedMap.of(),
    limiter,
    bucket: 0,
  };
}

const updateQueue = defineUpdate<WorkQueue>((queue) => ({
  waiting: queue.waiting,
  processing: queue.processing,
  again: queue.again,
  delayed: queue.delayed,
  failures: queue.failures,
  limiter: queue.limiter,
  bucket: queue.bucket,
}));

export function addKey(queue: WorkQueue, key: string): WorkQueue {
  const { waiting, processing, again } = queue;
  if (!processing.includes(key))
    return waiting.includes(key) ? queue : updateQueue(queue, { waiting: [...waiting, key] });
  return again.includes(key) ? queue : updateQueue(queue, { again: [...again, key] });
}

/**
 * Returns the next key, which counts as processing until `markKeyDone`; null = the queue is empty.
 */
export function takeKey(queue: WorkQueue): readonly [WorkQueue, string] | null {
  const key = queue.waiting[0];
  if (key === undefined) return null;
  return [
    updateQueue(queue, { waiting: queue.waiting.slice(1), processing: [...queue.processing, key] }),
    key,
  ];
}

export function markKeyDone(queue: WorkQueue, key: string): WorkQueue {
  const isOtherKey = (other: string) => other !== key;
  const rest = updateQueue(queue, { processing: queue.processing.filter(isOtherKey) });
  return queue.again.includes(key)
    ? addKey(updateQueue(rest, { again: queue.again.filter(isOtherKey) }), key)
    : rest;
}

/** Adds a key at a given time. If the key is already delayed, the earlier time wins. */
export function addKeyAt(queue: WorkQueue, key: string, at: Micros): WorkQueue {
  const existing = queue.delayed.find((entry) => entry.key === key);
  if (existing !== undefined && existing.at <= at) return queue;
  const others = queue.delayed.filter((entry) => entry !== existing);
  const insertIndex = others.findIndex((entry) => entry.at > at);
  const delayed = others.toSpliced(insertIndex < 0 ? others.length : insertIndex, 0, { key, at });
  return updateQueue(queue, { delayed });
}

/** Queues the delayed keys that are due. */
export function promoteDueKeys(queue: WorkQueue, now: Micros): WorkQueue {
  const due = queue.delayed.filter(({ at }) => at <= now);
  if (due.length === 0) return queue;
  let next: WorkQueue = updateQueue(queue, { delayed: queue.delayed.slice(due.length) });
  for (const { key } of due) next = addKey(next, key);
  return next;
}

/** Requeues a failed key, with a delay that grows until `forgetFailures`. */
export function addRateLimited(queue: WorkQueue, key: string, now: Micros): WorkQueue {
  const [next, wait] = recordFailure(queue, key, now);
  return wait <= 0 ? addKey(next, key) : addKeyAt(next, key, now + wait);
}

/** Counts another failure of a key and returns how long it must wait. */
export function recordFailure(
  queue: WorkQueue,
  key: string,
  now: Micros,
): readonly [WorkQueue, Micros] {
  const failureCount = countRequeues(queue, key);
  const [wait, bucket] = computeDelay(queue.limiter, failureCount, queue.bucket, now);
  return [
    updateQueue(queue, { bucket, failures: queue.failures.with(key, failureCount + 1) }),
    wait,
  ];
}

export function countRequeues({ failures }: WorkQueue, key: string): number {
  return failures.get(key) ?? 0;
}

export function forgetFailures(queue: WorkQueue, key: string): WorkQueue {
  return queue.failures.has(key)
    ? updateQueue(queue, { failures: queue.failures.without(key) })
    : queue;
}

function computeDelay(
  limiter: RateLimiter,
  failureCount: number,
  bucket: TokenBucket,
  now: Micros,
): readonly [Micros, TokenBucket] {
  switch (limiter.type) {
    case 'itemExponential':
      return [Math.min(limiter.base * 2 ** failureCount, limiter.max), bucket];
    case 'fastSlow':
      return [failureCount < limiter.maxFast ? limiter.fast : limiter.slow, bucket];
    case 'bucket':
      return reserveToken(bucket, limiter, now);
    case 'maxOf': {
      let [maxDelay, next] = [0, bucket];
      for (const innerLimiter of limiter.of) {
        const [wait, nextBucket] = computeDelay(innerLimiter, failureCount, next, now);
        maxDelay = Math.max(maxDelay, wait);
        next = nextBucket;
      }
      return [maxDelay, next];
    }
  }
}

/**
 * Takes a token, in advance if necessary, and returns how long to wait for it
 * (golang.org/x/time/rate, Reserve).
 */
export function reserveToken(
  bucket: TokenBucket,
  { burst, every }: BucketRate,
  now: Micros,
): readonly [Micros, TokenBucket] {
  const next = Math.max(bucket, now) + every;
  return [Math.max(0, next - now - burst * every), next];
}
