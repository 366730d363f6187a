import { faultOfTimes } from '../../../../src/components/controllers/managerFlags';
import {
  boundsOf,
  countUnavailable,
  fitOf,
} from '../../../../src/components/controllers/sim/daemonset/posts';
import {
  type Clock,
  conditionOf,
  isComplete,
  isProgressing,
  isTimedOut,
  rolloutStatus,
  type Status,
  untilDeadline,
} from '../../../../src/components/controllers/sim/deployment/progress';
import {
  areEqual,
  outdated,
} from '../../../../src/components/controllers/sim/deployment/revisions';
import {
  areOldPodsRunning,
  cleanUnhealthy,
  DESIRED,
  fenceposts,
  growNew,
  MAX,
  maxUnavailable,
  removeAvailable,
  scale,
  shrinkOld,
  sizeOfNew,
} from '../../../../src/components/controllers/sim/deployment/rollout';
import { isListed } from '../../../../src/components/controllers/sim/endpoints/backing';
import { packed } from '../../../../src/components/controllers/sim/endpoints/slices';
import {
  deletionSeen,
  type Expectations,
  expectCreations,
  isActive,
  isSatisfied,
  lower,
  slowStart,
} from '../../../../src/components/controllers/sim/machinery/pods';
import { type Sync, together } from '../../../../src/components/controllers/sim/machinery/syncing';
import { withTroubles } from '../../../../src/components/controllers/sim/namespace';
import {
  evictionRate,
  wantedTaints,
  zoneState,
} from '../../../../src/components/controllers/sim/nodelifecycle';
import { bestMatch } from '../../../../src/components/controllers/sim/persistentvolume';
import { surplus } from '../../../../src/components/controllers/sim/podgc';
import {
  compareForDeletion,
  podsToDelete,
  ranksOf,
} from '../../../../src/components/controllers/sim/replicaset';
import {
  claimName,
  parentAndOrdinal,
} from '../../../../src/components/controllers/sim/statefulset/identity';
import {
  noExecuteTaints,
  shortest,
} from '../../../../src/components/controllers/sim/tainteviction';
import { SortedMap } from '../../../../src/kernel/sortedMap';
import { claim } from '../../../../src/kube/client/leaderElection';
import {
  add,
  done,
  forget,
  type Limiter,
  limit,
  requeues,
  take,
  workQueue,
} from '../../../../src/kube/client/workqueue';
import {
  hasModes,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../../../src/kube/storage';
import { parseTime } from '../../../../src/kube/time';
import type {
  Condition,
  DaemonSet,
  Deployment,
  Lease,
  Node,
  Pod,
  ReplicaSet,
} from '../../../../src/kube/types';
import { desiredReplicas, type Measured } from './autoscaler';

/** Functions of the controllers as the vectors' README calls them: what goes in, and what comes out. */

/** Each function has some of these fields, of the types that the README lists. */
type Field =
  | 'qps'
  | 'burst'
  | 'podName'
  | 'ordinal'
  | 'pod'
  | 'includeTerminating'
  | 'max'
  | 'existing'
  | 'newEndpoints'
  | 'claim'
  | 'volume'
  | 'volumes'
  | 'a'
  | 'allReplicaSetReplicas'
  | 'allZonesFullyDisrupted'
  | 'available'
  | 'availableNew'
  | 'availableOld'
  | 'b'
  | 'condition'
  | 'conditions'
  | 'count'
  | 'created'
  | 'deleting'
  | 'desired'
  | 'desiredReplicasAnnotation'
  | 'identity'
  | 'lease'
  | 'leaseDuration'
  | 'limiter'
  | 'maxCleanup'
  | 'maxSurge'
  | 'maxUnavailable'
  | 'name'
  | 'new'
  | 'newRS'
  | 'newReplicas'
  | 'notReady'
  | 'now'
  | 'observedAt'
  | 'old'
  | 'oldRSs'
  | 'oldReplicas'
  | 'node'
  | 'nodes'
  | 'podSpec'
  | 'ops'
  | 'otherRSs'
  | 'pods'
  | 'podsByRS'
  | 'previousConditions'
  | 'previousMaxSurge'
  | 'previousReplicas'
  | 'previousStatus'
  | 'progressing'
  | 'ready'
  | 'relatedPods'
  | 'renewDeadline'
  | 'replicas'
  | 'retryPeriod'
  | 'specReplicas'
  | 'start'
  | 'state'
  | 'status'
  | 'statusReplicas'
  | 'succeedFirst'
  | 'taints'
  | 'threshold'
  | 'tolerationSeconds'
  | 'ttl'
  | 'unschedulable'
  | 'zoneSize';
type In = Readonly<Record<Field, never>>;

const SECOND = 1_000_000;
const UNITS: Readonly<Record<string, number>> = {
  ms: 1_000,
  s: SECOND,
  m: 60 * SECOND,
  h: 3_600 * SECOND,
};

function micros(text: string): number {
  const [, number, unit = ''] = /^([\d.]+)(ms|[smh])$/.exec(text) ?? [];
  return Number(number) * (UNITS[unit] ?? Number.NaN);
}

/** `5ms`, `1.28s`, `1000s`. */
function written(time: number): string {
  return time > 0 && time < SECOND ? `${time / 1_000}ms` : `${time / SECOND}s`;
}

function clockAt(time: string | null): Clock {
  return { epoch: 0, now: time === null ? 0 : parseTime(time) };
}

function deploymentOf(given: Record<string, unknown>, status: Status = {}): Deployment {
  const { replicas, desired = replicas, strategy = 'RollingUpdate', ...rest } = given;
  const { maxSurge, maxUnavailable, progressDeadlineSeconds, revisionHistoryLimit } = rest;
  return {
    metadata: { name: 'foo', generation: 0 },
    spec: {
      replicas: desired,
      strategy: { type: strategy, rollingUpdate: plain({ maxSurge, maxUnavailable }) },
      ...plain({ progressDeadlineSeconds, revisionHistoryLimit }),
    },
    status,
  } as unknown as Deployment;
}

/** Without what is null or absent, as objects have it. */
function plain(fields: Record<string, unknown>): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value != null));
}

function setOf(
  name: string,
  replicas: number,
  status: Partial<ReplicaSet['status']> = {},
  more: object = {},
): ReplicaSet {
  const metadata = { name, uid: name, creationTimestamp: '2024-01-01T00:00:00Z', ...more };
  return { metadata, spec: { replicas }, status: { replicas, ...status } } as ReplicaSet;
}

/** Runs what asks nobody anything. */
function run<T>(sync: Sync<T>, onBatch: (size: number) => void): T {
  let value: unknown;
  for (;;) {
    const next = sync.next(value);
    if (next.done === true) return next.value;
    const wish = next.value;
    if (wish.type !== 'together') throw new Error('it asks the API server');
    if (wish.parts.length > 0) onBatch(wish.parts.length);
    value = wish.parts.map((part) => run(part, onBatch));
  }
}

export const FUNCTIONS: Readonly<Record<string, (given: In) => unknown>> = {
  shouldPodBeInEndpoints: ({ pod, includeTerminating }) =>
    isListed({ metadata: {}, ...(pod as object) } as Pod, includeTerminating),
  desiredReplicas: (given) => desiredReplicas(given as unknown as Measured),
  parentAndOrdinal: ({ podName }) => parentAndOrdinal(podName),
  // No case at hand shows how its fields are called: any that speaks of the set names it, the other text the template.
  claimName: ({ ordinal, ...names }) => {
    const nameOf = (isSet: boolean) =>
      String(Object.entries(names).find(([field]) => /set|parent/i.test(field) === isSet)?.[1]);
    return claimName(nameOf(false), nameOf(true), ordinal);
  },
  packSlices: ({ max, existing, newEndpoints }) => {
    const some = (length: number, net: number) =>
      Array.from({ length }, (_, i) => ({ addresses: [`${net}.${i}`] }));
    const old = (existing as number[]).map(some);
    const slices = old.map((endpoints) => ({ endpoints, isChanged: false }));
    const all = packed(slices, [...old.flat(), ...some(newEndpoints, old.length)], max);
    return {
      sizes: all.map(({ endpoints }) => endpoints.length).sort((a, b) => b - a),
      created: all.length - old.length,
      updated: all.slice(0, old.length).filter(({ isChanged }) => isChanged).length,
    };
  },
  nodeShouldRunDaemonPod: ({ podSpec, node }) => {
    const { nodeAffinityIn, ...spec } = podSpec as Pod['spec'] & {
      nodeAffinityIn?: Record<string, string[]>;
    };
    const { taints, ...metadata } = node as Node['metadata'] & Node['spec'];
    const matchExpressions = Object.entries(nodeAffinityIn ?? {}).map(([key, values]) => ({
      key,
      operator: 'In' as const,
      values,
    }));
    const nodeAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
    };
    return fitOf({ ...spec, ...(nodeAffinityIn && { affinity: { nodeAffinity } }) }, {
      metadata,
      spec: { taints },
    } as Node);
  },
  unavailableNumbers: ({ nodes, ...rollingUpdate }) => {
    const set = {
      metadata: {},
      spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
    } as unknown as DaemonSet;
    const posts = (nodes as string[]).map((state, i) => {
      const metadata = state === 'terminating' ? { deletionTimestamp: '2026-01-01T00:00:00Z' } : {};
      const status = { conditions: [{ type: 'Ready', status: 'True' }] };
      // A node without a pod and one with a pod that is not ready count alike.
      const pods = ['ready', 'terminating'].includes(state)
        ? [{ metadata, status } as unknown as Pod]
        : [];
      return {
        node: `node-${i}`,
        isGone: false,
        shouldRun: true,
        shouldContinueRunning: true,
        pods,
      };
    });
    const { surge, unavailable } = boundsOf(set, posts.length);
    const numUnavailable = countUnavailable({ set, posts, hash: '', now: 0, epoch: 0 });
    return { maxSurge: surge, maxUnavailable: unavailable, numUnavailable };
  },
  rateLimiter: ({ limiter, ops }) => {
    let queue = workQueue(limiterOf(limiter));
    return (ops as string[]).map((op) => {
      const [what, key = '', times] = op.split(' ');
      if (what === 'requeues') return requeues(queue, key);
      if (what === 'forget') queue = forget(queue, key);
      if (what === 'when') {
        const [next, wait] = limit(queue, key, 0);
        queue = next;
        return written(wait);
      }
      if (what === 'skip')
        for (let i = 0; i < Number(times); i += 1) queue = limit(queue, key, 0)[0];
      return null;
    });
  },
  // No case at hand shows its shape either: the number beside the rate is N, and the delays go by n, from 1.
  tokenBucketDelays: ({ qps, burst, ...rest }) => {
    const length = Math.max(...Object.values<number>(rest).flat());
    let queue = workQueue({ type: 'bucket', every: SECOND / qps, burst });
    const delays = Array.from({ length }, (_, i) => {
      const [next, wait] = limit(queue, `${i}`, 0);
      queue = next;
      return [i + 1, written(wait)];
    });
    return Object.fromEntries(delays);
  },
  queue: ({ ops }) => {
    let queue = workQueue();
    return (ops as string[]).map((op) => {
      const [what, key = ''] = op.split(' ');
      if (what === 'len') return queue.waiting.length;
      if (what === 'get') {
        const [next, taken] = take(queue) ?? [queue, null];
        queue = next;
        return taken;
      }
      queue = what === 'add' ? add(queue, key) : done(queue, key);
      return null;
    });
  },
  tryAcquireOrRenew: ({ lease, observedAt, now, identity, leaseDuration }) => {
    const written = claim(lease as Lease | null, {
      holder: identity,
      times: { duration: micros(leaseDuration), renewDeadline: 0, retryPeriod: 0 },
      epoch: 0,
      now: parseTime(now),
      seenAt: observedAt === null ? 0 : parseTime(observedAt),
    });
    const { holderIdentity: holder, leaseTransitions: transitions } = written ?? {};
    return { acquired: written !== null, holder, transitions };
  },
  validateConfig: ({ leaseDuration, renewDeadline, retryPeriod }) =>
    faultOfTimes({ duration: leaseDuration, renewDeadline, retryPeriod }) === '',

  resolveFenceposts: ({ maxSurge, maxUnavailable, desired }) => {
    const found = fenceposts(plain({ maxSurge, maxUnavailable }), desired);
    return found === null
      ? { error: true }
      : { maxSurge: found.surge, maxUnavailable: found.unavailable };
  },
  maxUnavailable: (given) => maxUnavailable(deploymentOf(given)),
  newRSNewReplicas: (given) => {
    const all = (given.allReplicaSetReplicas as number[]).map((size, i) => setOf(`${i}`, size));
    return sizeOfNew(deploymentOf(given), all, given.newReplicas).to;
  },
  reconcileNewReplicaSet: (given) => {
    const [old, newest] = [setOf('old', given.oldReplicas), setOf('new', given.newReplicas)];
    const growth = growNew(deploymentOf({ ...given, maxUnavailable: 0 }), [old, newest], newest);
    return { scaled: growth !== null, newReplicas: growth?.to ?? given.newReplicas };
  },
  reconcileOldReplicaSets: (given) => {
    const old = setOf('old', given.oldReplicas, { availableReplicas: given.availableOld });
    const newest = setOf('new', given.newReplicas, { availableReplicas: given.availableNew });
    const steps = shrinkOld(deploymentOf(given), [old], newest);
    return { scaled: steps.length > 0, oldReplicas: steps.at(-1)?.to ?? given.oldReplicas };
  },
  cleanupUnhealthyReplicas: ({ oldReplicas, available, maxCleanup }) => {
    const [step] = cleanUnhealthy(
      [setOf('old', oldReplicas, { availableReplicas: available })],
      maxCleanup,
    );
    return step === undefined ? 0 : oldReplicas - step.to;
  },
  scaleDownOldForRollingUpdate: (given) => {
    const old = setOf('old', given.oldReplicas, { availableReplicas: given.available });
    const deployment = deploymentOf(given);
    const least = deployment.spec.replicas - maxUnavailable(deployment);
    const [step] = removeAvailable([old], [given.oldReplicas], setOf('new', 0), least);
    return { scaled: step !== undefined, oldReplicas: step?.to ?? given.oldReplicas };
  },
  scale: ({ newRS, oldRSs, previousReplicas, previousMaxSurge, ...given }) => {
    const annotated: Record<string, number> = given.desiredReplicasAnnotation ?? {};
    const sized = ({ name, replicas, created }: In) => {
      const desired = annotated[name] ?? previousReplicas;
      const annotations = {
        [DESIRED]: String(desired),
        [MAX]: String(desired + previousMaxSurge),
      };
      return setOf(name, replicas, {}, { creationTimestamp: created, annotations });
    };
    const newest = newRS === null ? null : sized(newRS);
    const old = (oldRSs as In[]).map(sized);
    const { steps } = scale(deploymentOf({ ...given, maxUnavailable: 0 }), newest, old);
    const all = newest === null ? old : [...old, newest];
    return Object.fromEntries(
      all.map((set) => [
        set.metadata.name,
        steps.find((step) => step.set === set)?.to ?? set.spec.replicas,
      ]),
    );
  },
  cleanupHistory: (given) => {
    const old = (given.oldRSs as In[]).map(({ name, specReplicas, statusReplicas, deleting }) =>
      setOf(
        name,
        specReplicas,
        { replicas: statusReplicas },
        plain({ deletionTimestamp: deleting ? '2024-01-01T00:00:00Z' : null }),
      ),
    );
    return { deletions: outdated(deploymentOf(given), old).length };
  },
  isComplete: (given) => isComplete(deploymentOf(given), given.status),
  isProgressing: ({ old, new: next }) => isProgressing(old, next),
  isTimedOut: (given) =>
    isTimedOut(deploymentOf(given), { conditions: [given.condition] }, clockAt(given.now)),
  requeueAfterSeconds: (given) => {
    const { progressing, status, now } = given;
    const conditions =
      progressing === null ? [] : [{ type: 'Progressing', ...(progressing as object) }];
    const before = { ...(status as object), conditions } as unknown as Status;
    const left = untilDeadline(deploymentOf(given, before), status, clockAt(now));
    return left === null ? -1 : left / SECOND;
  },
  progressingCondition: (given) => {
    const { previousStatus, previousConditions, newRS, otherRSs, now } = given;
    const sized = ({ specReplicas, ...status }: In, i: number) =>
      setOf(`${i}`, specReplicas, status);
    const before = { ...(previousStatus as object), conditions: previousConditions } as Status;
    const newest = sized(newRS, -1);
    const all = [...(otherRSs as In[]).map(sized), newest];
    const status = rolloutStatus(deploymentOf(given, before), newest, all, clockAt(now));
    return conditionOf(status, 'Progressing');
  },
  templatesEqualIgnoringHash: ({ a, b }) => areEqual(a, b),
  oldPodsRunning: ({ newRS, podsByRS }) => {
    const pods = Object.entries(podsByRS as Record<string, Pod['status'][]>).map(
      ([uid, statuses]) => [uid, statuses.map((status) => ({ status }))] as const,
    );
    return areOldPodsRunning({ metadata: newRS }, [], new Map(pods));
  },

  noScheduleTaintsFromConditions: ({ conditions, unschedulable }) => {
    const said = Object.entries(conditions).map(([type, status]) => ({ type, status }));
    const node = { spec: { unschedulable }, status: { conditions: said } } as unknown as Node;
    return wantedTaints(node).map((key) => `${key}:NoSchedule`);
  },

  zoneState: (given) => zoneState(given.ready, given.notReady, given as never),
  evictionRateQPS: (given) =>
    evictionRate(given.state, given.zoneSize, given.allZonesFullyDisrupted, given as never),
  minTolerationSeconds: (given) => {
    const all = given.tolerationSeconds as (number | null)[];
    const seconds = shortest(all.map((tolerationSeconds) => plain({ tolerationSeconds })));
    return Number.isFinite(seconds) ? seconds : -1;
  },
  noExecuteTaints: ({ taints }) => noExecuteTaints({ spec: { taints } }).map(({ key }) => key),
  terminatedPodsToDelete: ({ pods, threshold }) => {
    const whole = (pods as In[]).map(({ name, created, ...status }) => ({
      metadata: { name, creationTimestamp: created },
      status,
    }));
    return surplus(whole as unknown as Pod[], threshold).map(({ metadata }) => metadata.name);
  },
  updateConditions: (given) => {
    type Pairs = [string, Condition['status']][];
    const before = (given.start as Pairs).map(([type, status]) => ({ type, status }));
    const troubles = Object.fromEntries(
      (given.new as Pairs).filter(([, status]) => status === 'True'),
    );
    return withTroubles(before, troubles, '').map(({ type, status }) => [type, status]);
  },

  slowStartBatch: ({ count, succeedFirst }) => {
    let calls = 0;
    const batches: number[] = [];
    const attempt = function* (): Sync<string> {
      yield* together([]);
      calls += 1;
      return calls > succeedFirst ? 'refused' : '';
    };
    const { successes } = run(slowStart(count, attempt), (size) => batches.push(size));
    return { successes, calls, batches };
  },
  podsToDelete: ({ pods, relatedPods, count }) => {
    const ranked = ranksOf((pods as Pod[]).map(withUid), relatedPods ?? []);
    const chosen = podsToDelete(ranked, count, clockAt('2024-01-01T00:00:00Z'));
    return { names: chosen.map(({ metadata }) => metadata.name), ordered: true };
  },
  comparePodsForDeletion: ({ a, b, now }) => compareForDeletion(a, b, clockAt(now)).order,
  filterActivePods: ({ pods }) =>
    (pods as Pod[]).filter(isActive).map(({ metadata }) => metadata.name),
  bestMatch: ({ volumes, claim }) =>
    bestMatch(claimOf(claim), (volumes as In[]).map(volumeOf))?.metadata.name ?? null,
  accessModesSatisfied: ({ volume, claim }) =>
    hasModes(volumeOf({ accessModes: volume }), claimOf({ accessModes: claim })),
  expectations: ({ ttl, ops }) => expectationsOf(micros(ttl), ops),
};

function volumeOf({
  name,
  labels,
  capacity,
  claimUID,
  class: storageClassName,
  ...spec
}: Record<string, unknown>) {
  const claimRef = claimUID ? { name: 'another', uid: claimUID } : undefined;
  return {
    metadata: { name, labels },
    spec: { ...spec, storageClassName, claimRef, capacity: { storage: capacity } },
    status: { phase: claimUID ? 'Bound' : 'Available' },
  } as unknown as PersistentVolume;
}

function claimOf({
  storage,
  matchLabels,
  class: storageClassName,
  ...spec
}: Record<string, unknown>) {
  const selector = { matchLabels: matchLabels ?? {} };
  return {
    metadata: { name: 'claim' },
    spec: { ...spec, storageClassName, selector, resources: { requests: { storage } } },
  } as unknown as PersistentVolumeClaim;
}

function withUid(pod: Pod): Pod {
  return { ...pod, metadata: { ...pod.metadata, uid: pod.metadata.name } };
}

function limiterOf(given: In): Limiter {
  const fields = Object.entries(given as Record<string, unknown>).map(([name, value]) => {
    if (name === 'qps') return ['every', SECOND / Number(value)];
    if (name === 'of') return [name, (value as In[]).map(limiterOf)];
    return [name, typeof value === 'string' && name !== 'type' ? micros(value) : value];
  });
  return Object.fromEntries(fields) as Limiter;
}

interface ExpectationOp {
  readonly set?: { readonly add: number; readonly del: number };
  readonly observeAdd?: number;
  readonly observeDel?: number;
  readonly advance?: string;
  readonly check?: 'satisfied' | 'counts';
}

function expectationsOf(ttl: number, ops: readonly ExpectationOp[]): unknown[] {
  const answers: unknown[] = [];
  let all: Expectations = SortedMap.of();
  let now = 0;
  for (const { set, observeAdd = 0, observeDel = 0, advance, check } of ops) {
    if (set !== undefined)
      all = lower(expectCreations(all, 'k', set.add, now), 'k', { del: -set.del });
    all = lower(all, 'k', { add: observeAdd, del: observeDel });
    // Of a pod that nobody waits for it takes no notice.
    all = deletionSeen(all, 'k', 'default/another');
    if (advance !== undefined) now += micros(advance);
    const { add = 0, del = 0 } = all.get('k') ?? {};
    if (check === 'satisfied') answers.push(isSatisfied(all, 'k', now, ttl));
    if (check === 'counts') answers.push({ add, del });
  }
  return answers;
}
