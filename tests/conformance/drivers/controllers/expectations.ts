/** Checks the `then` of a reconcile case. */

import { canonicalJson } from '../../../../src/sim/base/kernel/json';
import type { NodeLifecycleMemory } from '../../../../src/sim/control-plane/controller-manager/controllers/nodeLifecycle/sync';
import { isReady } from '../../../../src/sim/kube/api/conditions';
import type { CronJob } from '../../../../src/sim/kube/api/jobs';
import type { KubeEvent, Node, Pod, ReplicaSet } from '../../../../src/sim/kube/api/types';
import { compareLoosely } from '../compare';
import type { CaseFailure } from '../types';
import type { ControllerHarness } from './controllerHarness';
import type { FakeCloud } from './fakeCloud';
import { checkObject, containsExpected, type ExpectedObject } from './objectMatchers';
import { getObjectRef, normalizeRef } from './refs';
import type { StoreChange } from './storeChanges';

export interface Expected {
  readonly cloud?: object;
  readonly objects?: readonly ExpectedObject[];
  readonly absent?: readonly string[];
  readonly creates?: readonly ExpectedCount[];
  readonly deletes?: readonly (string | ExpectedCount)[] | ExpectedCount;
  readonly events?: readonly ExpectedEvent[];
  readonly activeCount?: number;
  readonly syncError?: boolean;
  readonly warnings?: number;
  readonly zoneStates?: Readonly<Record<string, string>>;
  readonly evictionsAllowed?: boolean;
  readonly patched?: readonly { readonly ref: string; readonly condition: object }[];
  readonly order?: readonly string[];
  readonly scaleTrace?: { readonly old: string; readonly sequence: readonly object[] };
}
interface ExpectedCount {
  readonly kind: string;
  readonly count?: number;
  readonly names?: readonly string[];
}
interface ExpectedEvent {
  readonly on?: string;
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly messageMatches?: string;
  readonly count?: number;
}

type Check = (harness: ControllerHarness, expected: never) => CaseFailure | null;

const CHECKS: Readonly<Record<keyof Expected, Check>> = {
  objects: (harness, expected: readonly ExpectedObject[]) =>
    findFirstFailure(expected, (item) => checkObject(harness, item)),
  cloud: (harness, expected: object) => (harness.cloud as FakeCloud).compareWith(expected),
  absent: (harness, refs: readonly string[]) =>
    findFirstFailure(refs, (ref) => {
      const object = harness.object(ref);
      return object === null ? null : { message: 'it is gone', expected: ref, actual: object };
    }),
  creates: (harness, expected: readonly ExpectedCount[]) => {
    const created = listControllerChanges(harness).filter(({ what }) => what === 'create');
    if (expected.length === 0 && created.length > 0)
      return { message: 'nothing is created', expected, actual: created.map(({ ref }) => ref) };
    return findFirstFailure(expected, (item) => checkCount('created', item, created));
  },
  deletes: (harness, expected: NonNullable<Expected['deletes']>) => {
    const deleted = filterDeletions(listControllerChanges(harness));
    const entries = [expected].flat();
    const counts = entries.filter((entry) => typeof entry !== 'string');
    if (counts.length > 0)
      return findFirstFailure(counts, (item) => checkCount('deleted', item, deleted));
    const refs = entries.filter((entry) => typeof entry === 'string').map(normalizeRef);
    return compareLoosely('what is deleted', refs.sort(), deleted.map(({ ref }) => ref).sort());
  },
  events: (harness, expected: readonly ExpectedEvent[]) => {
    const events = listEvents(harness);
    const actualEvents = events.map(({ reason, message }) => `${reason}: ${message}`);
    if (expected.length === 0 && events.length > 0)
      return { message: 'no events', expected, actual: actualEvents };
    return findFirstFailure(expected, (item) => {
      const count = countEvents(events.filter((event) => matchesEvent(item, event)));
      return count === (item.count ?? Math.max(1, count))
        ? null
        : { message: `an event, recorded ${count} times`, expected: item, actual: actualEvents };
    });
  },
  order: (harness, expected: readonly string[]) => {
    const changes = harness.getChanges().flatMap(describeChange);
    let at = 0;
    for (const item of changes) if (item === expected[at]?.replace(/\S+\//, '')) at += 1;
    return at === expected.length
      ? null
      : { message: `step ${at} of the order`, expected, actual: changes };
  },
  activeCount: (harness, count: number) =>
    compareLoosely(
      'active Jobs',
      count,
      harness.objects<CronJob>('CronJob').flatMap(({ status }) => status.active ?? []).length,
    ),
  warnings: (harness, count: number) =>
    compareLoosely(
      'warnings',
      count,
      countEvents(listEvents(harness).filter(({ type }) => type === 'Warning')),
    ),
  syncError: (harness, expected: boolean) =>
    compareLoosely('a sync fails', expected, harness.hasFailed),
  zoneStates: (harness, expected: object) => {
    const { zones } = harness.memory as NodeLifecycleMemory;
    const states = Object.fromEntries(
      [...zones].map(([key, { state }]) => [key.split('/').at(-1), state]),
    );
    return containsExpected(expected, states)
      ? null
      : { message: 'states of zones', expected, actual: states };
  },
  evictionsAllowed: (harness, isAllowed: boolean) => {
    const deleted = filterDeletions(listControllerChanges(harness)).map(({ ref }) => ref);
    const down = harness
      .objects<Node>('Node')
      .filter((node) => !isReady(node))
      .map(getObjectRef);
    const exposed = ([...harness.initialObjects.values()] as Pod[]).filter(
      ({ kind, spec }) =>
        kind === 'Pod' && !spec.tolerations?.length && down.includes(`Node ${spec.nodeName}`),
    );
    return compareLoosely(
      'evicted pods',
      isAllowed ? exposed.map(getObjectRef).sort() : [],
      deleted.sort(),
    );
  },
  patched: (harness, expected: NonNullable<Expected['patched']>) => {
    const written = listControllerChanges(harness).filter(({ what }) => what === 'update');
    if (expected.length === 0)
      return compareLoosely(
        'what is written',
        [],
        written.map(({ ref }) => ref),
      );
    return findFirstFailure(expected, ({ ref, condition }) =>
      written.some((item) =>
        containsExpected(
          { ref: normalizeRef(ref), object: { status: { conditions: [condition] } } },
          item,
        ),
      )
        ? null
        : { message: `a condition of ${ref}`, expected: condition, actual: written },
    );
  },
  scaleTrace: (harness, { old, sequence }: NonNullable<Expected['scaleTrace']>) => {
    const before = [...harness.initialObjects.values()].find(
      ({ kind, metadata }) => kind === 'ReplicaSet' && metadata.name === old,
    );
    const trace = buildScaleTrace(harness.getChanges(), before as ReplicaSet | undefined);
    return canonicalJson(trace) === canonicalJson(sequence)
      ? null
      : { message: 'sizes of old and new', expected: sequence, actual: trace };
  },
};

export function checkExpectations(
  harness: ControllerHarness,
  expected: Expected,
): CaseFailure | null {
  return findFirstFailure(Object.entries(expected), ([name, value]) => {
    if (!(name in CHECKS)) throw new Error(`unknown expectation ${name}`);
    return CHECKS[name as keyof Expected](harness, value as never);
  });
}

function findFirstFailure<T>(
  all: readonly T[],
  check: (item: T) => CaseFailure | null,
): CaseFailure | null {
  for (const item of all) {
    const failure = check(item);
    if (failure !== null) return failure;
  }
  return null;
}

/**
 * Returns one change for each deletion: the deletionTimestamp being set, or an immediate removal.
 */
function filterDeletions(changes: readonly StoreChange[]): StoreChange[] {
  const marked = new Set<string>();
  return changes.filter(({ what, object }) => {
    const { uid, deletionTimestamp } = object.metadata;
    if (what === 'delete') marked.add(uid);
    return (
      what === 'delete' || (what === 'remove' && !marked.has(uid) && deletionTimestamp == null)
    );
  });
}

function describeChange(change: StoreChange): string[] {
  const { what, object } = change;
  const name = `${object.kind} ${object.metadata.name}`;
  if (what === 'update') return [];
  const isAtOnce = what === 'remove' && object.metadata.deletionTimestamp == null;
  return isAtOnce ? [`delete ${name}`, `remove ${name}`] : [`${what} ${name}`];
}

function checkCount(
  message: string,
  { kind, count, names }: ExpectedCount,
  changes: readonly StoreChange[],
): CaseFailure | null {
  const found = changes
    .filter(({ object }) => object.kind === kind)
    .map(({ object }) => object.metadata.name);
  const isRight =
    found.length === (count ?? found.length) &&
    canonicalJson(found.toSorted()) === canonicalJson((names ?? found).toSorted());
  return isRight
    ? null
    : { message: `${kind}s ${message}`, expected: names ?? count, actual: found };
}

/** Cases do not cover leader election events. */
function listEvents(harness: ControllerHarness): KubeEvent[] {
  return harness
    .objects<KubeEvent>('Event')
    .filter(({ involvedObject }) => involvedObject.kind !== 'Lease');
}

/** Repetitions of an event are stored as one object with a count. */
function countEvents(events: readonly KubeEvent[]): number {
  return events.reduce((sum, { count = 1 }) => sum + count, 0);
}

function matchesEvent(
  { on, messageMatches = '', count: _, ...fields }: ExpectedEvent,
  event: KubeEvent,
): boolean {
  const { kind, namespace, name } = event.involvedObject;
  return (
    (on === undefined ||
      normalizeRef(on) === `${kind} ${namespace ? `${namespace}/${name}` : name}`) &&
    containsExpected({ ...fields, messageMatches }, event)
  );
}

function listControllerChanges(harness: ControllerHarness): StoreChange[] {
  return harness.getChanges().filter(({ isByClient }) => !isByClient);
}

/**
 * Returns the sizes of the old and new ReplicaSets after each change, starting when the new one is
 * created.
 */
function buildScaleTrace(changes: readonly StoreChange[], old: ReplicaSet | undefined): object[] {
  const trace: object[] = [];
  let sizes = { old: old?.spec.replicas ?? 0, new: 0 };
  for (const { what, object } of changes) {
    if (object.kind !== 'ReplicaSet' || what === 'remove') continue;
    const { replicas } = (object as ReplicaSet).spec;
    const which = object.metadata.name === old?.metadata.name ? 'old' : 'new';
    if (sizes[which] === replicas && what !== 'create') continue;
    sizes = { ...sizes, [which]: replicas };
    if (what === 'create' || trace.length > 0) trace.push(sizes);
  }
  return trace;
}
