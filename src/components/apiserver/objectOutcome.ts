import { keyOf } from '../../kube/api';
import type { KubeEvent, KubeObject, Pod } from '../../kube/types';
import type { ClusterWorld } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { historiesIn, type KeyHistory, type Mvcc, prefixInterval } from '../etcd/mvcc/keys';
import { KINDS } from './kinds';
import { isTrue } from './objects';
import { decode } from './sim/etcd';

/** What expectations, facts and conditions find of a cluster's objects: as they stand in etcd. */
export interface ObjectOutcome {
  /** By resource, then by namespace and name: `objects.pods.default/web-1.status.phase`. */
  readonly objects: Readonly<Record<string, Readonly<Record<string, KubeObject>>>>;
  readonly pods: PodCounts & {
    /** Of those with a label, `app=web`; with an image, on a node. */
    readonly labels: Readonly<Record<string, PodCounts>>;
    readonly images: Readonly<Record<string, PodCounts>>;
    readonly nodes: Readonly<Record<string, PodCounts>>;
  };
  readonly events: {
    /** What components have said about objects, by reason. */
    readonly reasons: Readonly<Record<string, ReasonOutcome>>;
  };
}

interface PodCounts {
  readonly total: number;
  /** Neither over nor about to end: what controllers count. */
  readonly active: number;
  readonly pending: number;
  readonly running: number;
  readonly succeeded: number;
  readonly failed: number;
  /** They have a node. */
  readonly scheduled: number;
  /** They are active, and their condition Ready is True. */
  readonly ready: number;
  readonly ending: number;
  /** Of all their containers. */
  readonly restarts: number;
}

interface ReasonOutcome {
  /** How often it was said. */
  readonly count: number;
  /** The newest one: its words, whom it is about (`Pod/web-1`), and who says it. */
  readonly message: string;
  readonly object: string;
  readonly source: string;
}

const known = new WeakMap<Mvcc['keys'], ObjectOutcome>();

/** The same object for as long as nothing is written; what is in it is found when somebody asks. */
export function outcomeOfObjects(world: ClusterWorld): ObjectOutcome {
  const store = newestStore(membersIn(world));
  if (store === null) throw new Error('a Kubernetes cluster has an etcd');
  let found = known.get(store.keys);
  if (found === undefined) {
    found = {
      get objects() {
        return Object.defineProperties({}, propertiesOf(store));
      },
      get pods() {
        return countsOf(store);
      },
      get events() {
        return { reasons: reasonsOf(store) };
      },
    };
    known.set(store.keys, found);
  }
  return found;
}

/** What is made of the objects under a prefix; made anew only when one of them has changed since it was asked last. */
function madeOf<O extends KubeObject, T>(
  prefix: string,
  make: (objects: readonly O[]) => T,
): (store: Mvcc) => T {
  let last: { readonly histories: readonly KeyHistory[]; readonly made: T } | null = null;
  return (store) => {
    const histories = historiesIn(store, prefixInterval(prefix));
    const isSame =
      last?.histories.length === histories.length &&
      last.histories.every((one, i) => one === histories[i]);
    if (last === null || !isSame) {
      const kvs = histories.flatMap((one) => one.at(store.revision) ?? []);
      // What lies under a resource is of its kind.
      last = { histories, made: make(kvs.map((kv) => decode(kv) as O)) };
    }
    return last.made;
  };
}

const countsOf = madeOf('/registry/pods/', countedPods);
const reasonsOf = madeOf('/registry/events/', reasonsIn);
const groups = KINDS.map(
  ({ resource, prefix }) =>
    [
      resource,
      madeOf(prefix, (objects) => Object.fromEntries(objects.map((one) => [keyOf(one), one]))),
    ] as const,
);

function propertiesOf(store: Mvcc): PropertyDescriptorMap {
  return Object.fromEntries(
    groups.map(([resource, group]) => [
      resource,
      { enumerable: true, get: () => group(store) } as const,
    ]),
  );
}

type Counting = { -readonly [C in keyof PodCounts]: PodCounts[C] };
type Groups = Record<string, Counting>;

function countedPods(pods: readonly Pod[]): ObjectOutcome['pods'] {
  const all = nobody();
  const labels: Groups = {};
  const images: Groups = {};
  const nodes: Groups = {};
  for (const pod of pods) {
    const { metadata, spec } = pod;
    const groups = [
      all,
      ...Object.entries(metadata.labels ?? {}).map(([key, value]) =>
        groupIn(labels, `${key}=${value}`),
      ),
      ...new Set(spec.containers.map(({ image = '' }) => groupIn(images, image))),
      ...(spec.nodeName === undefined ? [] : [groupIn(nodes, spec.nodeName)]),
    ];
    for (const group of groups) count(group, pod);
  }
  return { ...all, labels, images, nodes };
}

function nobody(): Counting {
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

function groupIn(groups: Groups, name: string): Counting {
  groups[name] ??= nobody();
  return groups[name];
}

function count(counts: Counting, { metadata, spec, status }: Pod): void {
  const { phase = 'Pending', conditions, containerStatuses = [] } = status ?? {};
  const isEnding = metadata.deletionTimestamp !== undefined;
  const isActive = !isEnding && phase !== 'Succeeded' && phase !== 'Failed';
  counts.total += 1;
  if (isActive) counts.active += 1;
  if (isEnding) counts.ending += 1;
  if (phase !== 'Unknown') counts[PHASES[phase]] += 1;
  if ((spec.nodeName ?? '') !== '') counts.scheduled += 1;
  if (isActive && isTrue(conditions, 'Ready')) counts.ready += 1;
  for (const { restartCount } of containerStatuses) counts.restarts += restartCount;
}

const PHASES = {
  Pending: 'pending',
  Running: 'running',
  Succeeded: 'succeeded',
  Failed: 'failed',
} as const;

function reasonsIn(events: readonly KubeEvent[]): Record<string, ReasonOutcome> {
  const found: Record<string, ReasonOutcome> = {};
  const inOrder = events.toSorted(
    (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
  );
  for (const { reason, message, involvedObject, source, count = 1 } of inOrder)
    found[reason] = {
      count: (found[reason]?.count ?? 0) + count,
      message,
      object: `${involvedObject.kind}/${involvedObject.name}`,
      source: source.component ?? '',
    };
  return found;
}
