import { sumBy } from '../../../base/kernel/lists';
import { KINDS } from '../../../control-plane/apiserver/kinds';
import {
  decodeStoredObject,
  holdsValidObject,
} from '../../../control-plane/apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { getObjectKey } from '../../../kube/api/api';
import { isConditionTrue } from '../../../kube/api/conditions';
import type { KubeEvent, KubeObject, Pod } from '../../../kube/api/types';
import type { ClusterWorld } from '../../../kube/contract/contract';
import {
  getKeyHistories,
  type KeyHistory,
  type Mvcc,
  toPrefixInterval,
} from '../../../kube/etcd-api/keys';
import { countMissingPods, POD_KEEPERS } from './missingPods';
import { createObjectQueries } from './objectQueries';

/**
 * The cluster's objects, as stored in etcd, in the form that expectations, facts and conditions
 * read.
 */
export interface ObjectOutcome {
  /** By resource, then by namespace and name: `objects.pods.default/web-1.status.phase`. */
  readonly objects: Readonly<Record<string, Readonly<Record<string, KubeObject>>>>;
  readonly pods: PodCounts & {
    /** Counts by label (`app=web`), by image and by node. */
    readonly labels: Readonly<Record<string, PodCounts>>;
    readonly images: Readonly<Record<string, PodCounts>>;
    readonly nodes: Readonly<Record<string, PodCounts>>;
  };
  readonly events: {
    /** Kubernetes Events, grouped by reason. */
    readonly reasons: Readonly<Record<string, ReasonOutcome>>;
  };
}

interface PodCounts {
  readonly total: number;
  /** Pods that are neither finished nor terminating, as controllers count them. */
  readonly active: number;
  readonly pending: number;
  readonly running: number;
  readonly succeeded: number;
  readonly failed: number;
  /** Pods that are bound to a node. */
  readonly scheduled: number;
  /** Active pods whose Ready condition is True. */
  readonly ready: number;
  readonly ending: number;
  /** Sum over all containers. */
  readonly restarts: number;
}

interface ReasonOutcome {
  /** Total number of occurrences. */
  readonly count: number;
  /** The newest Event's message, involved object (`Pod/web-1`) and source component. */
  readonly message: string;
  readonly object: string;
  readonly source: string;
}

const outcomeCache = new WeakMap<Mvcc['keys'], ObjectOutcome>();

/** Returns the same object until the store is written to. Its fields are computed lazily. */
export function getObjectOutcome(world: ClusterWorld): ObjectOutcome {
  const store = getNewestStore(listMembers(world));
  if (store === null) throw new Error('a Kubernetes cluster has an etcd');
  let outcome = outcomeCache.get(store.keys);
  if (outcome === undefined) {
    let objects: ObjectOutcome['objects'] | undefined;
    outcome = {
      get objects() {
        objects ??= Object.defineProperties({}, createResourceProperties(store));
        return objects;
      },
      get pods() {
        return getPodCounts(store);
      },
      get events() {
        return { reasons: getEventReasons(store) };
      },
    };
    const getObjects = (resource: string) =>
      RESOURCE_GETTERS.find(([name]) => name === resource)?.[1](store);
    // These are not enumerable, because their keys are questions and cannot be listed.
    Object.defineProperties(outcome, createObjectQueries(getObjects, countPods));
    Object.defineProperty(outcome, 'workloads', {
      get: () => ({ missing: sumBy(MISSING_POD_COUNTERS, (count) => count(store)) }),
    });
    outcomeCache.set(store.keys, outcome);
  }
  return outcome;
}

/**
 * Derives a value from the objects under a key prefix, and recomputes it only when one of them has
 * changed.
 */
function memoizeByPrefix<O extends KubeObject, T>(
  prefix: string,
  compute: (objects: readonly O[]) => T,
): (store: Mvcc) => T {
  let last: {
    readonly histories: readonly KeyHistory[];
    readonly objects: readonly (O | null)[];
    readonly value: T;
  } | null = null;
  return (store) => {
    const histories = getKeyHistories(store, toPrefixInterval(prefix));
    const known = last;
    const isKnown = (history: KeyHistory, i: number) => history === known?.histories[i];
    if (last === null || last.histories.length !== histories.length || !histories.every(isKnown)) {
      const objects = histories.map((history, i) => {
        if (isKnown(history, i)) return known?.objects[i] ?? null;
        const kv = history.at(store.revision);
        // All objects under a resource's prefix have that resource's kind.
        return kv && holdsValidObject(kv) ? (decodeStoredObject(kv) as O) : null;
      });
      last = { histories, objects, value: compute(objects.filter((object) => object !== null)) };
    }
    return last.value;
  };
}

const getPodCounts = memoizeByPrefix('/registry/pods/', countPodsByGroup);
const getEventReasons = memoizeByPrefix('/registry/events/', groupEventsByReason);
/** An own app asks after every write, until it opens. */
const MISSING_POD_COUNTERS = KINDS.filter(({ resource }) => POD_KEEPERS.includes(resource)).map(
  ({ prefix }) => memoizeByPrefix(prefix, countMissingPods),
);
const RESOURCE_GETTERS = KINDS.map(
  ({ resource, prefix }) =>
    [
      resource,
      memoizeByPrefix(prefix, (objects) =>
        Object.fromEntries(objects.map((object) => [getObjectKey(object), object])),
      ),
    ] as const,
);

function createResourceProperties(store: Mvcc): PropertyDescriptorMap {
  return Object.fromEntries(
    RESOURCE_GETTERS.map(([resource, getObjects]) => [
      resource,
      { enumerable: true, get: () => getObjects(store) } as const,
    ]),
  );
}

type MutablePodCounts = { -readonly [C in keyof PodCounts]: PodCounts[C] };
type PodCountsByGroup = Record<string, MutablePodCounts>;

function countPodsByGroup(pods: readonly Pod[]): ObjectOutcome['pods'] {
  const all = createEmptyCounts();
  const labels: PodCountsByGroup = {};
  const images: PodCountsByGroup = {};
  const nodes: PodCountsByGroup = {};
  for (const pod of pods) {
    const { metadata, spec } = pod;
    const groups = [
      all,
      ...Object.entries(metadata.labels ?? {}).map(([key, value]) =>
        getOrCreateGroup(labels, `${key}=${value}`),
      ),
      ...new Set(spec.containers.map(({ image = '' }) => getOrCreateGroup(images, image))),
      ...(spec.nodeName === undefined ? [] : [getOrCreateGroup(nodes, spec.nodeName)]),
    ];
    for (const group of groups) addPodToCounts(group, pod);
  }
  return { ...all, labels, images, nodes };
}

function countPods(pods: readonly Pod[]): PodCounts {
  const counts = createEmptyCounts();
  for (const pod of pods) addPodToCounts(counts, pod);
  return counts;
}

function createEmptyCounts(): MutablePodCounts {
  return {
    total: 0,
    active: 0,
    pending: 0,
    running: 0,
    succeeded: 0,
    failed: 0,
    scheduled: 0,
    ready: 0,
    ending: 0,
    restarts: 0,
  };
}

function getOrCreateGroup(groups: PodCountsByGroup, name: string): MutablePodCounts {
  groups[name] ??= createEmptyCounts();
  return groups[name];
}

function addPodToCounts(counts: MutablePodCounts, { metadata, spec, status }: Pod): void {
  const { phase = 'Pending', conditions, containerStatuses = [] } = status ?? {};
  const isTerminating = metadata.deletionTimestamp !== undefined;
  const isActive = !isTerminating && phase !== 'Succeeded' && phase !== 'Failed';
  counts.total += 1;
  if (isActive) counts.active += 1;
  if (isTerminating) counts.ending += 1;
  if (phase !== 'Unknown') counts[PHASE_COUNTERS[phase]] += 1;
  if ((spec.nodeName ?? '') !== '') counts.scheduled += 1;
  if (isActive && isConditionTrue(conditions, 'Ready')) counts.ready += 1;
  for (const { restartCount } of containerStatuses) counts.restarts += restartCount;
}

const PHASE_COUNTERS = {
  Pending: 'pending',
  Running: 'running',
  Succeeded: 'succeeded',
  Failed: 'failed',
} as const;

function groupEventsByReason(events: readonly KubeEvent[]): Record<string, ReasonOutcome> {
  const byReason: Record<string, ReasonOutcome> = {};
  const inOrder = events.toSorted(
    (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
  );
  for (const { reason, message, involvedObject, source, count = 1 } of inOrder)
    byReason[reason] = {
      count: (byReason[reason]?.count ?? 0) + count,
      message,
      object: `${involvedObject.kind}/${involvedObject.name}`,
      source: source.component ?? '',
    };
  return byReason;
}
