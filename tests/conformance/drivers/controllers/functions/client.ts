/** The function cases of client-go's work queue and leader election. */

import { parseTime } from '../../../../../src/sim/kube/api/time';
import type { Lease } from '../../../../../src/sim/kube/api/types';
import { buildLeaseRecord } from '../../../../../src/sim/kube/client/leaderElection';
import {
  addKey,
  countRequeues,
  createWorkQueue,
  forgetFailures,
  markKeyDone,
  type RateLimiter,
  recordFailure,
  takeKey,
} from '../../../../../src/sim/kube/client/workqueue';
import { validateLeaseTimes } from '../../../../../src/sim/kube/config/managerFlags';
import { type Duration, formatMicros, parseMicros, SECOND } from '../durations';

type LimiterInput = Readonly<Record<string, unknown>>;

function parseLimiter(input: LimiterInput): RateLimiter {
  const fields = Object.entries(input).map(([name, value]) => {
    if (name === 'qps') return ['every', SECOND / Number(value)];
    if (name === 'of') return [name, (value as LimiterInput[]).map(parseLimiter)];
    return [name, typeof value === 'string' && name !== 'type' ? parseMicros(value) : value];
  });
  return Object.fromEntries(fields) as RateLimiter;
}

export const CLIENT_FUNCTIONS = {
  rateLimiter({ limiter, ops }: { limiter?: LimiterInput; ops: readonly string[] }) {
    let queue = createWorkQueue(limiter && parseLimiter(limiter));
    return ops.map((op) => {
      const [verb, key = '', times] = op.split(' ');
      if (verb === 'requeues') return countRequeues(queue, key);
      if (verb === 'when') {
        const [next, wait] = recordFailure(queue, key, 0);
        queue = next;
        return formatMicros(wait);
      }
      if (verb === 'forget') queue = forgetFailures(queue, key);
      else if (verb === 'skip')
        for (let i = 0; i < Number(times); i += 1) queue = recordFailure(queue, key, 0)[0];
      else throw new Error(`a rate limiter has no operation ${op}`);
      return null;
    });
  },
  /**
   * The README does not name the fields: the largest other number is taken as N, and a list as the
   * reservations to report. The delays come in the form of `out`: one, a list, or keyed by number.
   */
  tokenBucketDelays({ qps, burst, ...rest }: { qps: number; burst: number }, out: unknown) {
    const others = Object.values<number | number[]>(rest);
    let queue = createWorkQueue({ type: 'bucket', every: SECOND / qps, burst });
    const delays = Array.from({ length: Math.max(...others.flat()) }, (_, i) => {
      const [next, wait] = recordFailure(queue, `${i}`, 0);
      queue = next;
      return formatMicros(wait);
    });
    if (typeof out === 'string') return delays.at(-1);
    if (Array.isArray(out))
      return others.find((value) => Array.isArray(value))?.map((n) => delays[n - 1]) ?? delays;
    return Object.fromEntries(delays.map((delay, i) => [i + 1, delay]));
  },
  queue({ ops }: { ops: readonly string[] }) {
    let queue = createWorkQueue();
    return ops.map((op) => {
      const [verb, key = ''] = op.split(' ');
      if (verb === 'len') return queue.waiting.length;
      if (verb === 'get') {
        const [next, taken] = takeKey(queue) ?? [queue, null];
        queue = next;
        return taken;
      }
      if (verb !== 'add' && verb !== 'done') throw new Error(`a queue has no operation ${op}`);
      queue = verb === 'add' ? addKey(queue, key) : markKeyDone(queue, key);
      return null;
    });
  },
  tryAcquireOrRenew(input: {
    lease?: Lease;
    /** When the candidate first saw the record. Without it, that is now. */
    observedAt?: string;
    now: string;
    identity: string;
    leaseDuration: Duration;
  }) {
    const { lease = null, now, observedAt = now } = input;
    const written = buildLeaseRecord(lease, {
      holder: input.identity,
      times: { duration: parseMicros(input.leaseDuration), renewDeadline: 0, retryPeriod: 0 },
      epoch: 0,
      now: parseTime(now),
      seenAt: parseTime(observedAt),
    });
    const record = written ?? lease?.spec;
    return {
      ...record,
      acquired: written !== null,
      holder: record?.holderIdentity,
      transitions: record?.leaseTransitions ?? 0,
    };
  },
  validateConfig: (
    input: Partial<Record<'leaseDuration' | 'renewDeadline' | 'retryPeriod', Duration>>,
  ) =>
    validateLeaseTimes({
      duration: parseMicros(input.leaseDuration ?? 0),
      renewDeadline: parseMicros(input.renewDeadline ?? 0),
      retryPeriod: parseMicros(input.retryPeriod ?? 0),
    }) === '',
};
