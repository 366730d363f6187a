/** The function cases of the controllers that manage or list pods. */

import { SortedMap } from '../../../../../src/sim/base/kernel/sortedMap';
import {
  checkNodeFit,
  countUnavailableNodes,
  resolveDaemonUpdateLimits,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/daemonset/planning';
import { packEndpoints } from '../../../../../src/sim/control-plane/controller-manager/controllers/endpoints/endpointSlices';
import { shouldPodBeInEndpoints } from '../../../../../src/sim/control-plane/controller-manager/controllers/endpoints/shared';
import { compareActivePods } from '../../../../../src/sim/control-plane/controller-manager/controllers/job/rules';
import { getExcessTerminatedPods } from '../../../../../src/sim/control-plane/controller-manager/controllers/podGc';
import {
  compareForDeletion,
  getPodsToDelete,
  rankPodsByNodeDensity,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/replicaSet';
import {
  getParentNameAndOrdinal,
  getStatefulClaimName,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/statefulset/podControl';
import type { DaemonSet, Node, Pod } from '../../../../../src/sim/kube/api/types';
import {
  runConcurrently,
  type SyncTask,
} from '../../../../../src/sim/kube/controller-runtime/controller';
import {
  areExpectationsSatisfied,
  EXPECTATIONS_TIMEOUT_MICROS,
  type Expectations,
  isPodActive,
  lowerExpectations,
  slowStartBatch,
} from '../../../../../src/sim/kube/controller-runtime/pods';
import { type Duration, parseMicros } from '../durations';
import { clockAt, completePod, getNames, SOME_TIME } from './inputs';

interface PodsInput {
  readonly pods?: readonly Partial<Pod>[];
}

interface RankedInput {
  readonly pod: Partial<Pod>;
  readonly rank?: number;
}

interface ExpectationOp {
  readonly set?: { readonly add?: number; readonly del?: number };
  readonly observeAdd?: number;
  readonly observeDel?: number;
  readonly advance?: Duration;
  readonly check?: 'satisfied' | 'counts';
}

/** Runs a sync generator that makes no API requests. */
function runWithoutRequests<T>(sync: SyncTask<T>, onBatch: (size: number) => void): T {
  let value: unknown;
  for (;;) {
    const next = sync.next(value);
    if (next.done === true) return next.value;
    const effect = next.value;
    if (effect.type !== 'together') throw new Error('the function calls the API server');
    if (effect.tasks.length > 0) onBatch(effect.tasks.length);
    value = effect.tasks.map((part) => runWithoutRequests(part, onBatch));
  }
}

/** Builds a node's daemon pods from one word. A word that is not listed here means no pod. */
function buildDaemonPods(state: string | null): Pod[] {
  if (!/^(ready|terminating|unready|not.?ready)$/i.test(state ?? '')) return [];
  const isReady = state === 'ready' || state === 'terminating';
  const metadata = state === 'terminating' ? { deletionTimestamp: SOME_TIME } : {};
  const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }];
  return [{ metadata, status: { conditions } } as unknown as Pod];
}

export const POD_FUNCTIONS = {
  slowStartBatch(input: { count: number; succeedFirst?: number; initialBatchSize?: number }) {
    const { count, succeedFirst = count, initialBatchSize } = input;
    let calls = 0;
    const batches: number[] = [];
    const attempt = function* (): SyncTask<string> {
      yield* runConcurrently([]);
      calls += 1;
      return calls > succeedFirst ? 'refused' : '';
    };
    const { successes, error } = runWithoutRequests(
      slowStartBatch(count, attempt, initialBatchSize),
      (size) => batches.push(size),
    );
    return { successes, calls, batches, error: error !== '' };
  },
  podsToDelete(input: PodsInput & { relatedPods?: Partial<Pod>[]; count: number; now?: string }) {
    const { pods = [], relatedPods = pods, count, now } = input;
    const ranked = rankPodsByNodeDensity(pods.map(completePod), relatedPods.map(completePod));
    return { names: getNames(getPodsToDelete(ranked, count, clockAt(now))), ordered: true };
  },
  comparePodsForDeletion({ a, b, now }: Record<'a' | 'b', RankedInput> & { now?: string }) {
    const complete = ({ pod, rank = 0 }: RankedInput) => ({ pod: completePod(pod), rank });
    return compareForDeletion(complete(a), complete(b), clockAt(now)).order;
  },
  sortActivePods: ({ pods = [] }: PodsInput) =>
    getNames(pods.map(completePod).sort(compareActivePods)),
  filterActivePods: ({ pods = [] }: PodsInput) =>
    getNames(pods.map(completePod).filter(isPodActive)),
  expectations({ ttl, ops }: { ttl?: Duration; ops: readonly ExpectationOp[] }) {
    const timeout = ttl === undefined ? EXPECTATIONS_TIMEOUT_MICROS : parseMicros(ttl);
    const answers: unknown[] = [];
    let all: Expectations = SortedMap.of();
    let now = 0;
    for (const { set, observeAdd = 0, observeDel = 0, advance = 0, check } of ops) {
      if (set !== undefined)
        all = all.with('key', { add: 0, del: 0, ...set, expectedDeletionKeys: [], at: now });
      all = lowerExpectations(all, 'key', { add: observeAdd, del: observeDel });
      now += parseMicros(advance);
      const { add = 0, del = 0 } = all.get('key') ?? {};
      if (check === 'satisfied') answers.push(areExpectationsSatisfied(all, 'key', now, timeout));
      if (check === 'counts') answers.push({ add, del });
    }
    return answers;
  },
  terminatedPodsToDelete(input: {
    threshold: number;
    pods?: readonly (Pod['status'] & { name: string; created?: string; evicted?: boolean })[];
  }) {
    const pods = (input.pods ?? []).map(({ name, created = SOME_TIME, evicted, ...status }) => ({
      metadata: { name, creationTimestamp: created },
      status: { ...status, ...(evicted && { reason: 'Evicted' }) },
    }));
    return getNames(getExcessTerminatedPods(pods as Pod[], input.threshold));
  },

  parentAndOrdinal: ({ podName }: { podName: string }) => getParentNameAndOrdinal(podName),
  // The README does not name the fields. One with "set" or "parent" in its name is the StatefulSet,
  // and the other one is the claim template.
  claimName({ ordinal, ...names }: { ordinal: number }) {
    const findName = (isSet: boolean) =>
      String(Object.entries(names).find(([field]) => /set|parent/i.test(field) === isSet)?.[1]);
    return getStatefulClaimName(findName(false), findName(true), ordinal);
  },

  nodeShouldRunDaemonPod(input: {
    podSpec?: Partial<Pod['spec']> & { nodeAffinityIn?: Record<string, string[]> };
    node: Node['metadata'] & Node['spec'];
  }) {
    const { nodeAffinityIn, ...spec } = input.podSpec ?? {};
    const { taints, unschedulable, ...metadata } = input.node;
    const matchExpressions = Object.entries(nodeAffinityIn ?? {}).map(([key, values]) => ({
      key,
      operator: 'In' as const,
      values,
    }));
    const nodeAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
    };
    return checkNodeFit(
      { containers: [], ...spec, ...(nodeAffinityIn && { affinity: { nodeAffinity } }) },
      { metadata, spec: { taints, unschedulable } } as Node,
    );
  },
  // Upstream's getUnavailableNumbers reports the limit as specified, even if it is 0.
  unavailableNumbers({ nodes = [], ...rollingUpdate }: { nodes?: readonly (string | null)[] }) {
    const daemonSet = {
      metadata: {},
      spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
    } as unknown as DaemonSet;
    const nodeEntries = nodes.map((state, i) => ({
      node: `node-${i}`,
      isGone: false,
      shouldRun: true,
      shouldContinueRunning: true,
      pods: buildDaemonPods(state),
    }));
    const { surge, unavailable } = resolveDaemonUpdateLimits(daemonSet, nodes.length);
    const numUnavailable = countUnavailableNodes({
      daemonSet,
      nodeEntries,
      hash: '',
      ...clockAt(),
    });
    return { maxSurge: surge, maxUnavailable: unavailable, numUnavailable };
  },

  shouldPodBeInEndpoints: (input: { pod: Partial<Pod>; includeTerminating?: boolean }) =>
    shouldPodBeInEndpoints(completePod(input.pod), input.includeTerminating ?? false),
  packSlices(input: { max: number; existing?: readonly number[]; newEndpoints?: number }) {
    const { max, existing = [], newEndpoints = 0 } = input;
    const buildEndpoints = (length: number, net: number) =>
      Array.from({ length }, (_, i) => ({ addresses: [`${net}.${i}`] }));
    const old = existing.map(buildEndpoints);
    const slices = old.map((endpoints) => ({ endpoints, isChanged: false }));
    const all = packEndpoints(
      slices,
      [...old.flat(), ...buildEndpoints(newEndpoints, old.length)],
      max,
    );
    return {
      sizes: all.map(({ endpoints }) => endpoints.length).sort((a, b) => b - a),
      created: all.length - old.length,
      updated: all.slice(0, old.length).filter(({ isChanged }) => isChanged).length,
      deleted: all.filter(({ endpoints }) => endpoints.length === 0).length,
    };
  },
};
