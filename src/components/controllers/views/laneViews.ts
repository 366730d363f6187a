import type { Micros, SimEvent } from '../../../kernel/types';
import { type ApiWatch, keyOf } from '../../../kube/api';
import type { Informer } from '../../../kube/client/apiClient';
import { isLeading } from '../../../kube/client/leaderElection';
import { limit, requeues, type WorkQueue } from '../../../kube/client/workqueue';
import { sinceStart } from '../../../kube/time';
import type { KubeObject, Lease, Pod, ReplicaSet } from '../../../kube/types';
import { KINDS } from '../../apiserver/kinds';
import { decode } from '../../apiserver/sim/etcd';
import type { ApiServerState } from '../../apiserver/types';
import type { Moment } from '../../contract';
import { membersIn, newestStore } from '../../etcd/members';
import { historiesIn, type Mvcc, newest, prefixInterval } from '../../etcd/mvcc/keys';
import type { KubectlState } from '../../kubectl/types';
import { isCut } from '../../network/sim/state';
import { eventsThat } from '../../noted';
import { controlledBy, known } from '../sim/machinery/caches';
import { isActive } from '../sim/machinery/pods';
import { type Controller, ROUND } from '../sim/machinery/syncing';
import { CONTROLLERS, controllersIn } from '../sim/manager';
import type { ControllerState, ControllersState } from '../types';
import type { Chain } from './ownerChain';

/** Controllers as lanes of one process. All of it is read from state and trace when somebody looks: a run pays nothing. */
export interface LanesView {
  readonly at: Micros;
  /** Of all controllers in the program that `--controllers` can start. */
  readonly names: readonly string[];
  readonly copies: readonly Copy[];
  /** As it lies in etcd; `holder` = a copy's name, '' = nobody. */
  readonly lease: {
    readonly holder: string;
    readonly renewedAt: Micros;
    readonly duration: Micros;
  } | null;
}

export interface Copy {
  readonly name: string;
  readonly role: 'leads' | 'standsBy' | 'stopped' | 'paused';
  /** The network lets it talk to no API server. */
  readonly isCutOff: boolean;
  /** When it saw the lease change: it counts from there, not from what is written in it. null = never. */
  readonly seenAt: Micros | null;
  /** A leader that has not renewed by then exits. */
  readonly givesUpAt: Micros;
  readonly lanes: readonly Lane[];
  readonly off: readonly string[];
  /** The words of its `--controllers`. */
  readonly switches: readonly string[];
  /** Its last words, if it could not start. */
  readonly failure: string;
}

export interface Lane {
  readonly name: string;
  /** It has nothing to do but its rounds, and had nothing lately. */
  readonly isIdle: boolean;
  readonly caches: readonly Lag[];
  /** The first few; `more` = how many others. */
  readonly waiting: readonly Key[];
  readonly delayed: readonly (Key & { readonly at: Micros })[];
  readonly more: { readonly waiting: number; readonly delayed: number };
  readonly working: readonly (Key & { readonly asks: string })[];
  readonly workers: number;
  readonly syncs: number;
  readonly last: { readonly key: string; readonly error: string } | null;
}

export interface Lag {
  readonly name: string;
  readonly isFilled: boolean;
  /** Objects that are newer in etcd than anything it has heard. */
  readonly behind: number;
}

export interface Key {
  readonly key: string;
  /** Events that have asked for it since it was taken last. */
  readonly adds: number;
  /** A worker has it, so no other may take it yet. */
  readonly isHeld: boolean;
  readonly failures: number;
  /** Of the newest failure, while the key waits. */
  readonly error: string;
  /** Its waits by the number of failures in a row, around the present one. */
  readonly ladder: readonly { readonly failures: number; readonly wait: Micros }[];
}

const KEYS = 6;
const RUNGS = 6;
/** A sync takes milliseconds: its lane stays open for the eye. */
const LATELY = { micros: 5_000_000, events: 20_000 };

export function lanesAt(moment: Moment): LanesView {
  const store = newestStore(membersIn(moment.world));
  const states = statesOf<ControllersState>(moment, 'controllers');
  const all = controllersIn(moment.history.watched);
  const names = all
    .filter(({ needs }) => !needs || states.some(({ flags }) => flags[needs]))
    .map(({ name }) => name);
  const copies = states.map((state): Copy => {
    const { name, status, election, controllers, connection } = state;
    const synced = notesOf(lately(moment, name), 'synced').filter(({ key }) => key !== ROUND);
    const lags = Object.entries(connection.informers).map((one) => lagOf(store, ...one));
    const [net, id] = [moment.world.network, `controllers/${name}`] as const;
    return {
      name,
      isCutOff: connection.servers.every((one) => isCut(net, id, one) || isCut(net, one, id)),
      role: status !== 'running' ? status : isLeading(state) ? 'leads' : 'standsBy',
      seenAt: election.seen === null ? null : election.seenAt,
      givesUpAt: election.since + election.times.renewDeadline,
      lanes: all
        .filter((one) => one.name in controllers)
        .map((one) => laneOf(moment, state, one, lags, synced)),
      switches: state.flags.controllers,
      failure: state.failure?.why ?? '',
      off: isLeading(state) ? names.filter((one) => !(one in controllers)) : [],
    };
  });
  const kv = store && newest(store, '/registry/leases/kube-system/kube-controller-manager');
  const spec = kv && (decode(kv) as Lease).spec; // by its key
  const epoch = moment.history.watched.cluster.kube?.epoch ?? 0;
  const lease = spec?.renewTime
    ? {
        holder: spec.holderIdentity?.split('_')[0] ?? '',
        renewedAt: sinceStart(epoch, spec.renewTime),
        duration: (spec.leaseDurationSeconds ?? 0) * 1_000_000,
      }
    : null;
  return { at: moment.at, names, copies, lease };
}

function statesOf<S>({ world }: Moment, kind: string): S[] {
  // An id begins with the kind of its state.
  return [...world.entities].flatMap(([id, { state }]) =>
    id.startsWith(`${kind}/`) ? [state as S] : [],
  );
}

/** Events at a copy, the newest first. */
function lately({ history, step, at }: Moment, copy: string, micros = LATELY.micros): SimEvent[] {
  const to = `controllers/${copy}`;
  const found: SimEvent[] = [];
  for (let id = step - 1; id >= Math.max(0, step - LATELY.events); id -= 1) {
    const event = history.event(id);
    if (event === undefined || event.at < at - micros) break;
    if (event.to === to) found.push(event);
  }
  return found;
}

type Facts = Readonly<Record<string, unknown>>;

function notesOf(events: readonly SimEvent[], ...reasons: string[]): Facts[] {
  return events.flatMap(({ notes }) =>
    notes.filter(({ reason }) => reasons.includes(reason)).map(({ data }) => data),
  );
}

function causesOf({ history }: Moment, { because }: ControllerState, key: string): SimEvent[] {
  return (because.get(key) ?? []).flatMap((id) => history.event(id) ?? []);
}

/** Silence is no lag: a cache of things that do not change hears nothing, and is right. */
function lagOf(store: Mvcc | null, name: string, informer: Informer): Lag {
  const { resource, namespace, version, hasSynced } = informer;
  const kind = KINDS.find((one) => one.resource === resource);
  const keys =
    store && kind
      ? historiesIn(store, prefixInterval(kind.prefix + (namespace ? `${namespace}/` : '')))
      : [];
  const behind = keys.filter((one) => one.newest.mod > Number(version)).length;
  return { name, isFilled: hasSynced, behind };
}

function laneOf(
  moment: Moment,
  { controllers, connection }: ControllersState,
  { name, hears, reads = [] }: Controller,
  lags: readonly Lag[],
  synced: readonly Facts[],
): Lane {
  const state = controllers[name] as ControllerState; // it runs
  const { queue, workers, syncs } = state;
  const keyed = (key: string): Key => {
    const causes = causesOf(moment, state, key);
    const failed = notesOf(causes, 'synced').findLast((one) => one.key === key);
    return {
      key,
      adds: causes.length,
      isHeld: queue.again.includes(key),
      failures: requeues(queue, key),
      error: String(failed?.error ?? ''),
      ladder: ladderOf(queue, key),
    };
  };
  const waiting = [...queue.waiting, ...queue.again];
  const working = workers.flatMap(({ syncing }) => {
    if (syncing === null) return [];
    const request = connection.calls.find(({ what }) => {
      const purpose: Facts = { ...what };
      return purpose.controller === name && purpose.number === syncing.number;
    })?.request;
    return { ...keyed(syncing.key), asks: request ? `${request.method} ${request.path}` : '' };
  });
  const last = synced.find(({ controller }) => controller === name);
  const keys = [...waiting, ...queue.processing, ...queue.delayed.map(({ key }) => key)];
  return {
    name,
    isIdle: last === undefined && keys.every((key) => key === ROUND && !queue.failures.has(key)),
    caches: lags.filter((one) => one.name in hears || reads.some((read) => read === one.name)),
    waiting: waiting.slice(0, KEYS).map(keyed),
    delayed: queue.delayed.slice(0, KEYS).map(({ key, at }) => ({ ...keyed(key), at })),
    more: {
      waiting: Math.max(0, waiting.length - KEYS),
      delayed: Math.max(0, queue.delayed.length - KEYS),
    },
    working,
    workers: workers.length,
    syncs,
    last: last ? { key: String(last.key), error: String(last.error ?? '') } : null,
  };
}

/** The queue's own limiter is asked, as if this key were alone. */
function ladderOf(queue: WorkQueue, key: string): Key['ladder'] {
  const first = Math.max(0, requeues(queue, key) - RUNGS + 1);
  return Array.from({ length: RUNGS }, (_, i) => {
    const failures = queue.failures.with(key, first + i);
    return { failures: first + i + 1, wait: limit({ ...queue, failures, bucket: 0 }, key, 0)[1] };
  });
}

/** The lane of the ReplicaSet controller, from near by. */
export interface QueueView {
  readonly kind: 'queue';
  readonly lane: Lane;
  readonly ladder: Key['ladder'];
  /** What has brought the keys that wait. Only a bystander knows that: the queue does not. */
  readonly changes: readonly {
    readonly id: string;
    readonly key: string;
    readonly name: string;
    /** What it was scaled to; null = another change. */
    readonly replicas: number | null;
    readonly isDeleted: boolean;
  }[];
  /** What the first worker has read for its key. */
  readonly sees: { readonly wants: number; readonly has: number } | null;
  /** The newest sync that found pods missing, or too many, until the count is upset anew. */
  readonly did: { readonly key: string; readonly pods: number } | null;
  readonly isServed: boolean;
}

export function queueAt(moment: Moment): QueueView | null {
  const name = 'replicaset-controller';
  const manager = statesOf<ControllersState>(moment, 'controllers').find(isLeading);
  const state = manager?.controllers[name];
  const controller = CONTROLLERS.find((one) => one.name === name);
  if (!manager || !state || !controller) return null;
  const lane = laneOf(moment, manager, controller, [], []);
  const reports = lane.waiting.flatMap(({ key }) =>
    causesOf(moment, state, key)
      .flatMap((event) => changeIn(moment, event))
      .map((one) => ({ ...one, key })),
  );
  // One deletion is reported several times: the pod is marked, it stops, it is gone.
  const changes = reports.filter(
    (one) =>
      !one.isDeleted ||
      one === reports.find(({ name, isDeleted }) => isDeleted && name === one.name),
  );
  const syncing = state.workers.find((one) => one.syncing !== null)?.syncing;
  const caches = syncing?.known?.caches;
  const set = caches && known(caches, 'replicasets', syncing.key);
  return {
    kind: 'queue',
    lane,
    ladder: ladderOf(state.queue, lane.delayed[0]?.key ?? (set ? keyOf(set) : '')),
    changes,
    sees: set
      ? {
          wants: set.spec.replicas,
          has: controlledBy(caches, 'pods', set.metadata.uid).filter(isActive).length,
        }
      : null,
    did: resultOf(moment, manager.name),
    isServed: statesOf<ApiServerState>(moment, 'apiserver').some((one) => one.status === 'running'),
  };
}

function changeIn(moment: Moment, { id, body }: SimEvent) {
  return ((body as Partial<ApiWatch>).events ?? []).slice(-1).map(({ type, object }) => ({
    id: String(id),
    name: object.metadata.name,
    replicas: scaledTo(moment, object),
    isDeleted: type === 'DELETED' || object.metadata.deletionTimestamp !== undefined,
  }));
}

function resultOf(moment: Moment, copy: string): QueueView['did'] {
  const events = lately(moment, copy, moment.at);
  for (const [i, event] of events.entries()) {
    const [did] = notesOf([event], 'tooFewReplicas', 'tooManyReplicas');
    if (did === undefined) continue;
    const pods = Number(did.wants) - Number(did.has);
    const isOld = events
      .slice(0, i)
      .flatMap((later) => changeIn(moment, later))
      .some(({ replicas, isDeleted }) => replicas !== null || (isDeleted && pods > 0));
    return isOld ? null : { key: String(did.replicaSet), pods };
  }
  return null;
}

function scaledTo({ world }: Moment, object: KubeObject): number | null {
  if (object.kind !== 'ReplicaSet') return null;
  const before = newestStore(membersIn(world))
    ?.keys.get(`/registry/replicasets/${keyOf(object)}`)
    ?.at(Number(object.metadata.resourceVersion) - 1);
  const replicasOf = (set: KubeObject) => (set as ReplicaSet).spec.replicas; // by its kind
  return before && replicasOf(decode(before)) === replicasOf(object) ? null : replicasOf(object);
}

/** The copies around their lease, and the pods that depend on them. */
export interface ManagersView extends LanesView {
  readonly kind: 'managers';
  /** Who has worked when; `to` null = it still does. */
  readonly turns: readonly Stretch[];
  readonly wanted: number;
  readonly pods: Chain['pods'];
  /** Of a pod that kubectl has read into a file. */
  readonly read: { readonly pod: string; readonly command: readonly string[] } | null;
}

interface Stretch {
  readonly copy: string;
  readonly from: Micros;
  to: Micros | null;
}

const isElected = ({ notes }: SimEvent) => notes.some(({ reason }) => reason === 'elected');
const isOver = ({ body }: SimEvent) => ['STOP', 'EXIT', 'FLAGS'].includes(body.type);
const turnsIn = eventsThat(
  (event) => event.to.startsWith('controllers/') && (isElected(event) || isOver(event)),
);

export function managersAt(moment: Moment, chain: Chain | null): ManagersView {
  const turns: Stretch[] = [];
  for (const event of turnsIn(moment)) {
    const { at, to } = event;
    const copy = to.slice(to.indexOf('/') + 1);
    if (isElected(event)) turns.push({ copy, from: at, to: null });
    if (isOver(event)) for (const turn of turns) if (turn.copy === copy) turn.to ??= at;
  }
  const pod = statesOf<KubectlState>(moment, 'kubectl')
    .flatMap(({ files }) => [...files.values()].map(({ read }) => read))
    .find((one): one is Pod => one.kind === 'Pod');
  const { command = [] } = (pod?.spec.containers[0] ?? {}) as { command?: readonly string[] };
  return {
    ...lanesAt(moment),
    kind: 'managers',
    turns,
    wanted: chain?.owners[0]?.wanted ?? 0,
    pods: chain?.pods ?? [],
    read: pod ? { pod: `${pod.metadata.name} -n ${pod.metadata.namespace}`, command } : null,
  };
}
