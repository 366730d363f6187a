import { isReady } from '../../../../src/components/controllers/sim/machinery/pods';
import type { Memory } from '../../../../src/components/controllers/sim/nodelifecycle';
import { canonicalJson } from '../../../../src/kernel/json';
import type { CronJob } from '../../../../src/kube/jobs';
import type { KubeEvent, KubeObject, Node, Pod, ReplicaSet } from '../../../../src/kube/types';
import { differ } from '../differ';
import type { CaseFailure } from '../types';
import { FakeCloud, type GivenCloud } from './fakeCloud';
import { type Happening, type PodsBecome, Room, refOf } from './room';

/** A case of `kind` reconcile, as the vectors' README describes it. */
export interface ReconcileCase {
  readonly flags?: { readonly managedServiceAccounts?: readonly string[] };
  readonly controller: string;
  readonly since?: string;
  readonly given: {
    readonly objects: readonly KubeObject[];
    readonly now: string;
    readonly cloud?: GivenCloud;
  };
  readonly when: readonly Step[];
  readonly then: Expected;
}

type Step = {
  readonly sync?: string;
  readonly settle?: true;
  readonly podsBecome?: PodsBecome;
  readonly advance?: string;
  readonly patch?: { readonly ref: string; readonly merge: object };
  readonly delete?: { readonly ref: string; readonly propagation?: string };
  readonly setNodeReady?: Readonly<Record<string, string>>;
  readonly stopHeartbeats?: readonly string[];
  readonly finishTerminating?: string;
  readonly check?: Expected;
};

interface Expected {
  readonly cloud?: object;
  readonly objects?: readonly ExpectedObject[];
  readonly absent?: readonly string[];
  readonly creates?: readonly Counted[];
  readonly deletes?: readonly string[] | Counted;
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
interface Counted {
  readonly kind: string;
  readonly count?: number;
  readonly names?: readonly string[];
}
interface ExpectedObject {
  readonly ref?: string;
  readonly kind?: string;
  readonly match?: { readonly ownerName?: string; readonly image?: string };
  readonly has?: object;
  readonly is?: object;
  readonly lacksTaint?: object;
  readonly lacks?: readonly string[];
}
interface ExpectedEvent {
  readonly on: string;
  readonly type: string;
  readonly reason: string;
  readonly message?: string;
  readonly messageMatches?: string;
  readonly count?: number;
}

const OF_CLOUD = {
  'cloud-node': ['cloud-node-controller'],
  'cloud-node-lifecycle': ['cloud-node-lifecycle-controller'],
  route: ['node-route-controller'],
  service: ['service-lb-controller'],
};

/** Controllers by their names in the vectors, with those that have to run beside them while they settle. */
export const CONTROLLERS: Readonly<Record<string, readonly string[]>> = {
  ...OF_CLOUD,
  cronjob: ['cronjob-controller'],
  daemonset: ['daemonset-controller'],
  deployment: ['deployment-controller', 'replicaset-controller'],
  endpoints: ['endpoints-controller'],
  endpointslice: ['endpointslice-controller'],
  garbagecollector: ['garbage-collector-controller'],
  job: ['job-controller'],
  namespace: ['namespace-controller'],
  // They were one until 1.29, and cases ask what becomes of the pods.
  'node-lifecycle': ['node-lifecycle-controller', 'taint-eviction-controller'],
  disruption: ['disruption-controller'],
  persistentvolume: ['persistentvolume-binder-controller'],
  'pv-protection': ['persistentvolume-protection-controller'],
  'pvc-protection': ['persistentvolumeclaim-protection-controller'],
  podgc: ['pod-garbage-collector-controller'],
  replicaset: ['replicaset-controller'],
  statefulset: ['statefulset-controller'],
  serviceaccount: ['serviceaccount-controller'],
  'taint-eviction': ['taint-eviction-controller'],
};

export function reconcile(
  { controller, since = '', flags, given, when, then }: ReconcileCase,
  baseline: string,
): CaseFailure | null {
  const release = since > baseline ? since : baseline;
  const cloud = controller in OF_CLOUD ? new FakeCloud(given.cloud ?? {}) : undefined;
  const room = new Room(CONTROLLERS[controller] ?? [], given.now, given.objects, release, cloud);
  if (flags?.managedServiceAccounts) room.memory = { managed: flags.managedServiceAccounts };
  for (const step of when) {
    const failure = play(room, step);
    if (failure !== null) return failure;
  }
  return judge(room, then);
}

function play(room: Room, step: Step): CaseFailure | null {
  if (step.sync !== undefined) room.sync(step.sync.split(' ')[1] ?? '');
  else if (step.settle === true) room.settle(step.podsBecome ?? 'Pending');
  else if (step.advance !== undefined) room.advance(secondsOf(step.advance));
  else if (step.patch !== undefined) room.patch(step.patch.ref, step.patch.merge);
  else if (step.delete !== undefined) room.delete(step.delete.ref, step.delete.propagation);
  else if (step.setNodeReady !== undefined) room.setReady(step.setNodeReady);
  else if (step.stopHeartbeats !== undefined) room.silence(step.stopHeartbeats);
  else if (step.finishTerminating !== undefined) room.finishTerminating();
  else if (step.check !== undefined) return judge(room, step.check);
  else throw new Error(`no step that is known here: ${JSON.stringify(step)}`);
  return null;
}

/** `40s`, `5m10s`. */
function secondsOf(text: string): number {
  const units: Record<string, number> = { ms: 0.001, s: 1, m: 60, h: 3600 };
  const parts = [...text.matchAll(/([\d.]+)(ms|s|m|h)/g)];
  return parts.reduce((sum, [, n, unit = '']) => sum + Number(n) * (units[unit] ?? 0), 0);
}

type Judge = (room: Room, expected: never) => CaseFailure | null;

const JUDGES: Readonly<Record<keyof Expected, Judge>> = {
  objects: (room, expected: readonly ExpectedObject[]) =>
    first(expected, (one) => judgeObject(room, one)),
  cloud: (room, expected: object) => (room.cloud as FakeCloud).judge(expected),
  absent: (room, refs: readonly string[]) =>
    first(refs, (ref) => {
      const object = room.object(ref);
      return object === null ? null : { message: 'it is gone', expected: ref, actual: object };
    }),
  creates: (room, expected: readonly Counted[]) => {
    const created = room.happened().filter(({ what }) => what === 'create');
    if (expected.length === 0 && created.length > 0)
      return { message: 'nothing is created', expected, actual: created.map(({ ref }) => ref) };
    return first(expected, (one) => judgeCount('created', one, created));
  },
  deletes: (room, expected: readonly string[] | Counted) => {
    const deleted = deletions(room.happened());
    if ('kind' in expected) return judgeCount('deleted', expected, deleted);
    const refs = deleted.map(({ ref }) => ref).sort();
    return canonicalJson(refs) === canonicalJson([...expected].sort())
      ? null
      : { message: 'what is deleted', expected, actual: refs };
  },
  events: (room, expected: readonly ExpectedEvent[]) => {
    const events = room.objects<KubeEvent>('Event').filter(isAbout);
    const told = events.map(({ reason, message }) => `${reason}: ${message}`);
    if (expected.length === 0 && events.length > 0)
      return { message: 'no events', expected, actual: told };
    return first(expected, (one) =>
      events.some((event) => isMeant(one, event))
        ? null
        : { message: 'an event', expected: one, actual: told },
    );
  },
  order: (room, expected: readonly string[]) => {
    const happened = room.happened().flatMap(spoken);
    let at = 0;
    for (const one of happened) if (one === expected[at]) at += 1;
    return at === expected.length
      ? null
      : { message: `step ${at} of the order`, expected, actual: happened };
  },
  activeCount: (room, count: number) =>
    differ(
      'active Jobs',
      count,
      room.objects<CronJob>('CronJob').flatMap(({ status }) => status.active ?? []).length,
    ),
  warnings: (room, count: number) =>
    differ(
      'warnings',
      count,
      room.objects<KubeEvent>('Event').filter(({ type }) => type === 'Warning').length,
    ),
  syncError: (room, expected: boolean) => differ('a sync fails', expected, room.hasFailed),
  zoneStates: (room, expected: object) => {
    const { zones } = room.memory as Memory;
    const states = Object.fromEntries(
      [...zones].map(([key, { state }]) => [key.split('/').at(-1), state]),
    );
    return holds(expected, states, '')
      ? null
      : { message: 'states of zones', expected, actual: states };
  },
  evictionsAllowed: (room, isAllowed: boolean) => {
    const deleted = deletions(room.happened()).map(({ ref }) => ref);
    const down = room
      .objects<Node>('Node')
      .filter((node) => !isReady(node))
      .map(refOf);
    const exposed = ([...room.given.values()] as Pod[]).filter(
      ({ kind, spec }) =>
        kind === 'Pod' && spec.tolerations === undefined && down.includes(`Node ${spec.nodeName}`),
    );
    return differ('evicted pods', isAllowed ? exposed.map(refOf).sort() : [], deleted.sort());
  },
  patched: (room, expected: NonNullable<Expected['patched']>) => {
    const written = room.happened().filter(({ what }) => what === 'update');
    if (expected.length === 0)
      return differ(
        'what is written',
        [],
        written.map(({ ref }) => ref),
      );
    return first(expected, ({ ref, condition }) =>
      written.some((one) =>
        holds({ ref, object: { status: { conditions: [condition] } } }, one, ''),
      )
        ? null
        : { message: `a condition of ${ref}`, expected: condition, actual: written },
    );
  },
  scaleTrace: (room, { old, sequence }: NonNullable<Expected['scaleTrace']>) => {
    const before = room.given.get(`ReplicaSet default/${old}`) as ReplicaSet;
    const trace = traceOf(room.happened(), before);
    return canonicalJson(trace) === canonicalJson(sequence)
      ? null
      : { message: 'sizes of old and new', expected: sequence, actual: trace };
  },
};

function judge(room: Room, expected: Expected): CaseFailure | null {
  return first(Object.entries(expected), ([name, value]) => {
    if (!(name in JUDGES)) throw new Error(`nobody can judge ${name} here`);
    return JUDGES[name as keyof Expected](room, value as never);
  });
}

function first<T>(all: readonly T[], judged: (one: T) => CaseFailure | null): CaseFailure | null {
  for (const one of all) {
    const failure = judged(one);
    if (failure !== null) return failure;
  }
  return null;
}

/** What is asked to go is marked, or gone at once. */
function deletions(happened: readonly Happening[]): Happening[] {
  const marked = new Set<string>();
  return happened.filter(({ what, object }) => {
    const { uid, deletionTimestamp } = object.metadata;
    if (what === 'delete') marked.add(uid);
    return (
      what === 'delete' || (what === 'remove' && !marked.has(uid) && deletionTimestamp == null)
    );
  });
}

function spoken(happening: Happening): string[] {
  const { what, object } = happening;
  const name = `${object.kind} ${object.metadata.name}`;
  if (what === 'update') return [];
  const isAtOnce = what === 'remove' && object.metadata.deletionTimestamp == null;
  return isAtOnce ? [`delete ${name}`, `remove ${name}`] : [`${what} ${name}`];
}

function judgeCount(
  message: string,
  { kind, count, names }: Counted,
  happened: readonly Happening[],
): CaseFailure | null {
  const found = happened
    .filter(({ object }) => object.kind === kind)
    .map(({ object }) => object.metadata.name);
  const isRight =
    names === undefined
      ? found.length === count
      : canonicalJson([...found].sort()) === canonicalJson([...names].sort());
  return isRight
    ? null
    : { message: `${kind}s ${message}`, expected: names ?? count, actual: found };
}

/** Who leads is no business of a case. */
function isAbout({ involvedObject }: KubeEvent): boolean {
  return involvedObject.kind !== 'Lease';
}

function isMeant(expected: ExpectedEvent, event: KubeEvent): boolean {
  const { kind, namespace, name } = event.involvedObject;
  const on = `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
  return (
    on === expected.on &&
    event.type === expected.type &&
    event.reason === expected.reason &&
    (expected.message === undefined || event.message === expected.message) &&
    new RegExp(expected.messageMatches ?? '').test(event.message) &&
    (expected.count === undefined || event.count === expected.count)
  );
}

/** Sizes of the old ReplicaSet and of the new one after each change, from the creation of the new one on. */
function traceOf(happened: readonly Happening[], old: ReplicaSet): object[] {
  const trace: object[] = [];
  let sizes = { old: old.spec.replicas, new: 0 };
  for (const { what, object } of happened) {
    if (object.kind !== 'ReplicaSet' || what === 'remove') continue;
    const { replicas } = (object as ReplicaSet).spec;
    const which = object.metadata.name === old.metadata.name ? 'old' : 'new';
    if (sizes[which] === replicas) continue;
    sizes = { ...sizes, [which]: replicas };
    trace.push(sizes);
  }
  return trace;
}

function judgeObject(room: Room, expected: ExpectedObject): CaseFailure | null {
  const { ref, kind = '', match = {}, has = {}, is, lacks = [], lacksTaint } = expected;
  const found =
    ref === undefined
      ? room.objects(kind).filter((object) => isMatch(object, match))
      : [room.object(ref)].filter((object) => object !== null);
  const isRight = found.some(
    (object) =>
      holds(has, object, '') &&
      (is === undefined || essenceOf(is) === essenceOf(object)) &&
      (lacksTaint === undefined || !holds({ spec: { taints: [lacksTaint] } }, object, '')) &&
      lacks.every((path) => at(object, path.split('.')) === undefined),
  );
  const message = `${ref ?? kind} among ${found.map(refOf).join(', ')}`;
  return isRight ? null : { message, expected: { has, is, lacks, lacksTaint }, actual: found };
}

/** What `is` compares: all but versions, times and defaults. */
function essenceOf(object: object): string {
  const { metadata, spec, status } = object as Partial<Pod>;
  const { annotations = {}, finalizers = [] } = metadata ?? {};
  const text = JSON.stringify({ annotations, finalizers, spec, status }, (name, value) =>
    /^resourceVersion$|Time$/.test(name) || DEFAULTS[name] === value ? undefined : value,
  );
  return canonicalJson(JSON.parse(text));
}
const DEFAULTS: Readonly<Record<string, string>> = {
  apiVersion: 'v1',
  type: '',
  volumeMode: 'Filesystem',
};

function isMatch(object: KubeObject, { ownerName, image }: NonNullable<ExpectedObject['match']>) {
  const owners = object.metadata.ownerReferences?.map(({ name }) => name) ?? [];
  const isOwned = ownerName === undefined || owners.includes(ownerName);
  return isOwned && (image === undefined || JSON.stringify(object).includes(`"image":"${image}"`));
}

function at(value: unknown, path: readonly string[]): unknown {
  const [name, ...rest] = path;
  if (name === undefined) return value;
  return at((value as Record<string, unknown> | undefined)?.[name], rest);
}

/** Lists of which the order says nothing: what is expected has to be among them. */
const SETS = new Set(['conditions', 'taints', 'ownerReferences', 'finalizers']);

/** Whether everything that is expected is there. */
function holds(expected: unknown, actual: unknown, name: string): boolean {
  if (Array.isArray(expected)) {
    const list = Array.isArray(actual) ? actual : [];
    if (SETS.has(name)) return expected.every((one) => list.some((other) => holds(one, other, '')));
    return list.length === expected.length && expected.every((one, i) => holds(one, list[i], ''));
  }
  if (typeof expected !== 'object' || expected === null)
    return actual === expected || (actual === undefined && (expected === 0 || expected === false));
  return Object.entries(expected).every(([field, value]) => {
    if (field === 'messageMatches')
      return new RegExp(String(value)).test(String(at(actual, ['message'])));
    return holds(value, at(actual, [field]), field);
  });
}
