/** Builds the view models of the controller lanes panel and of the queue and managers figures. */

import { KINDS } from '../../apiserver/kinds';
import { decodeStoredObject } from '../../apiserver/server/etcdClient';
import type { ApiServerState } from '../../apiserver/types';
import type { QueryContext } from '../../cluster/contract';
import { listStates } from '../../cluster/hosts';
import { getNewestStore, listMembers } from '../../etcd/members';
import {
  getKeyHistories,
  getLatestVersion,
  type Mvcc,
  toPrefixInterval,
} from '../../etcd/mvcc/keys';
import { createEventFilter } from '../../inspection/eventIndex';
import type { Micros, SimEvent } from '../../kernel/types';
import { type ApiWatch, getObjectKey } from '../../kube/api';
import type { Informer } from '../../kube/client/apiClient';
import { isLeading } from '../../kube/client/leaderElection';
import { countRequeues, recordFailure, type WorkQueue } from '../../kube/client/workqueue';
import { toRunMicros } from '../../kube/time';
import type { KubeObject, Lease, Pod, ReplicaSet } from '../../kube/types';
import type { KubectlState } from '../../kubectl/types';
import { isCut } from '../../network/state';
import { CONTROLLERS, getClusterControllers } from '../manager';
import { isControllerEnabled } from '../managerFlags';
import { getCached, listControlledBy } from '../runtime/caches';
import { type Controller, PERIODIC_KEY } from '../runtime/controller';
import { isPodActive } from '../runtime/pods';
import type { ControllerState, ControllersState } from '../types';
import type { OwnerChain } from './ownerChain';

/**
 * Controllers as lanes of one process. It is computed from state and trace on demand, so it adds no
 * cost to a run.
 */
export interface LanesView {
  readonly at: Micros;
  /** Names of all controllers that `--controllers` can enable. */
  readonly names: readonly string[];
  readonly replicas: readonly ManagerReplicaView[];
  /** The lease as stored in etcd. `holder` is a replica's name, or '' if there is none. */
  readonly lease: {
    readonly holder: string;
    readonly renewedAt: Micros;
    readonly duration: Micros;
  } | null;
}

export interface ManagerReplicaView {
  readonly name: string;
  readonly role: 'leads' | 'standsBy' | 'stopped' | 'paused';
  /** Whether network partitions separate it from every API server. */
  readonly isPartitioned: boolean;
  /**
   * When it last saw the lease change, or null if never. It counts from that time, not from the
   * time written in the lease.
   */
  readonly seenAt: Micros | null;
  /** A leader that has not renewed the lease by this time exits. */
  readonly givesUpAt: Micros;
  readonly lanes: readonly ControllerLane[];
  readonly disabled: readonly string[];
  /** The entries of its `--controllers` flag. */
  readonly controllersFlag: readonly string[];
  /** Startup error, or '' if it started. */
  readonly failure: string;
}

export interface ControllerLane {
  readonly name: string;
  /** Whether it has had no work recently other than periodic syncs. */
  readonly isIdle: boolean;
  readonly caches: readonly CacheLag[];
  /** The first few waiting keys. `hidden` counts the rest. */
  readonly waiting: readonly QueuedKey[];
  readonly delayed: readonly (QueuedKey & { readonly at: Micros })[];
  readonly hidden: { readonly waiting: number; readonly delayed: number };
  readonly working: readonly (QueuedKey & { readonly pendingRequest: string })[];
  readonly workers: number;
  readonly syncs: number;
  readonly last: { readonly key: string; readonly error: string } | null;
}

export interface CacheLag {
  readonly name: string;
  readonly hasSynced: boolean;
  /** Number of objects in etcd that are newer than the cache's resourceVersion. */
  readonly behind: number;
}

export interface QueuedKey {
  readonly key: string;
  /** Number of events that enqueued the key since a worker last took it. */
  readonly adds: number;
  /** Whether a worker is processing the key, so that no other may take it yet. */
  readonly isHeld: boolean;
  readonly failures: number;
  /** Error of the latest failure, while the key is waiting. */
  readonly error: string;
  /** Backoff delays by number of consecutive failures, around the current number. */
  readonly ladder: readonly { readonly failures: number; readonly wait: Micros }[];
}

const MAX_SHOWN_KEYS = 6;
const BACKOFF_STEPS = 6;
/** A sync takes milliseconds, so its lane stays open for this window to be visible. */
const RECENT_WINDOW = { micros: 5_000_000, events: 20_000 };

export function buildLanesView(moment: QueryContext): LanesView {
  const store = getNewestStore(listMembers(moment.world));
  const states = listStates<ControllersState>(moment.world, 'controllers');
  const definitions = getClusterControllers(moment.history.runContext);
  const names = definitions
    .filter(({ requiredFlag }) => !requiredFlag || states.some(({ flags }) => flags[requiredFlag]))
    .map(({ name }) => name);
  const replicas = states.map((state): ManagerReplicaView => {
    const { name, status, election, controllers, connection } = state;
    const synced = collectNoteData(getRecentEvents(moment, name), 'synced').filter(
      ({ key }) => key !== PERIODIC_KEY,
    );
    const lags = [...connection.informers].map((item) => measureCacheLag(store, ...item));
    const [net, id] = [moment.world.network, `controllers/${name}`] as const;
    const isAsleep = (controller: string) =>
      definitions.some((item) => item.name === controller && item.wakesOn) &&
      isControllerEnabled(controller, state.flags, state.release);
    return {
      name,
      isPartitioned: connection.servers.every(
        (item) => isCut(net, id, item) || isCut(net, item, id),
      ),
      role: status !== 'running' ? status : isLeading(state) ? 'leads' : 'standsBy',
      seenAt: election.seen === null ? null : election.leaseObservedAt,
      givesUpAt: election.since + election.times.renewDeadline,
      lanes: definitions
        .filter((item) => controllers.has(item.name))
        .map((item) => buildLane(moment, state, item, lags, synced)),
      controllersFlag: state.flags.controllers,
      failure: state.failure?.why ?? '',
      disabled: isLeading(state)
        ? names.filter((item) => !controllers.has(item) && !isAsleep(item))
        : [],
    };
  });
  const kv =
    store && getLatestVersion(store, '/registry/leases/kube-system/kube-controller-manager');
  const spec = kv && (decodeStoredObject(kv) as Lease).spec; // the key determines the type
  const epoch = moment.history.runContext.cluster.kube?.epoch ?? 0;
  const lease = spec?.renewTime
    ? {
        holder: spec.holderIdentity?.split('_')[0] ?? '',
        renewedAt: toRunMicros(epoch, spec.renewTime),
        duration: (spec.leaseDurationSeconds ?? 0) * 1_000_000,
      }
    : null;
  return { at: moment.at, names, replicas, lease };
}

/** Returns the recent events delivered to a replica, newest first. */
function getRecentEvents(
  { history, step, at }: QueryContext,
  replica: string,
  micros = RECENT_WINDOW.micros,
): SimEvent[] {
  const to = `controllers/${replica}`;
  const events: SimEvent[] = [];
  for (let id = step - 1; id >= Math.max(0, step - RECENT_WINDOW.events); id -= 1) {
    const event = history.event(id);
    if (event === undefined || event.at < at - micros) break;
    if (event.to === to) events.push(event);
  }
  return events;
}

type NoteData = Readonly<Record<string, unknown>>;

function collectNoteData(events: readonly SimEvent[], ...reasons: string[]): NoteData[] {
  return events.flatMap(({ notes }) =>
    notes.filter(({ reason }) => reasons.includes(reason)).map(({ data }) => data),
  );
}

function getEnqueueCauses(
  { history }: QueryContext,
  { because }: ControllerState,
  key: string,
): SimEvent[] {
  return (because.get(key)?.slice() ?? []).flatMap((id) => history.event(id) ?? []);
}

/**
 * Lag counts changed objects rather than idle time, because a cache of unchanged objects gets no
 * events and is still current.
 */
export function measureCacheLag(store: Mvcc | null, name: string, informer: Informer): CacheLag {
  const { resource, namespace, version, hasSynced } = informer;
  const kind = KINDS.find((item) => item.resource === resource);
  const keys =
    store && kind
      ? getKeyHistories(store, toPrefixInterval(kind.prefix + (namespace ? `${namespace}/` : '')))
      : [];
  const behind = keys.filter((item) => item.newest.mod > Number(version)).length;
  return { name, hasSynced, behind };
}

function buildLane(
  moment: QueryContext,
  { controllers, connection }: ControllersState,
  { name, eventHandlers, readOnlyCaches = [] }: Controller,
  lags: readonly CacheLag[],
  synced: readonly NoteData[],
): ControllerLane {
  const state = controllers.get(name) as ControllerState; // the controller is running
  const { queue, workers, syncs } = state;
  const describeKey = (key: string): QueuedKey => {
    const causes = getEnqueueCauses(moment, state, key);
    const failed = collectNoteData(causes, 'synced').findLast((item) => item.key === key);
    return {
      key,
      adds: causes.length,
      isHeld: queue.again.includes(key),
      failures: countRequeues(queue, key),
      error: String(failed?.error ?? ''),
      ladder: getBackoffLadder(queue, key),
    };
  };
  const waiting = [...queue.waiting, ...queue.again];
  const working = workers.flatMap(({ syncing }) => {
    if (syncing === null) return [];
    const request = connection.calls.find(({ what }) => {
      const purpose: NoteData = { ...what };
      return purpose.controller === name && purpose.number === syncing.number;
    })?.request;
    return {
      ...describeKey(syncing.key),
      pendingRequest: request ? `${request.method} ${request.path}` : '',
    };
  });
  const last = synced.find(({ controller }) => controller === name);
  const keys = [...waiting, ...queue.processing, ...queue.delayed.map(({ key }) => key)];
  return {
    name,
    isIdle:
      last === undefined && keys.every((key) => key === PERIODIC_KEY && !queue.failures.has(key)),
    caches: lags.filter(
      (item) => item.name in eventHandlers || readOnlyCaches.some((cache) => cache === item.name),
    ),
    waiting: waiting.slice(0, MAX_SHOWN_KEYS).map(describeKey),
    delayed: queue.delayed
      .slice(0, MAX_SHOWN_KEYS)
      .map(({ key, at }) => ({ ...describeKey(key), at })),
    hidden: {
      waiting: Math.max(0, waiting.length - MAX_SHOWN_KEYS),
      delayed: Math.max(0, queue.delayed.length - MAX_SHOWN_KEYS),
    },
    working,
    workers: workers.length,
    syncs,
    last: last ? { key: String(last.key), error: String(last.error ?? '') } : null,
  };
}

/** Queries the queue's own rate limiter as if this were the only key. */
function getBackoffLadder(queue: WorkQueue, key: string): QueuedKey['ladder'] {
  const first = Math.max(0, countRequeues(queue, key) - BACKOFF_STEPS + 1);
  return Array.from({ length: BACKOFF_STEPS }, (_, i) => {
    const failures = queue.failures.with(key, first + i);
    return {
      failures: first + i + 1,
      wait: recordFailure({ ...queue, failures, bucket: 0 }, key, 0)[1],
    };
  });
}

/** Detailed view of the ReplicaSet controller's lane. */
export interface QueueView {
  readonly kind: 'queue';
  readonly lane: ControllerLane;
  readonly ladder: QueuedKey['ladder'];
  /**
   * The changes that enqueued the waiting keys. They come from the trace; the queue does not store
   * them.
   */
  readonly changes: readonly {
    readonly id: string;
    readonly key: string;
    readonly name: string;
    /** The new replica count, or null for any other change. */
    readonly replicas: number | null;
    readonly isDeleted: boolean;
  }[];
  /** The counts that the first busy worker read for its key. */
  readonly observed: { readonly wants: number; readonly has: number } | null;
  /** The latest sync that found too few or too many pods, until the count is disturbed again. */
  readonly lastAction: { readonly key: string; readonly pods: number } | null;
  readonly isServed: boolean;
}

export function buildQueueView(moment: QueryContext): QueueView | null {
  const name = 'replicaset-controller';
  const manager = listStates<ControllersState>(moment.world, 'controllers').find(isLeading);
  const state = manager?.controllers.get(name);
  const controller = CONTROLLERS.find((item) => item.name === name);
  if (!manager || !state || !controller) return null;
  const lane = buildLane(moment, manager, controller, [], []);
  const reports = lane.waiting.flatMap(({ key }) =>
    getEnqueueCauses(moment, state, key)
      .flatMap((event) => getWatchedChange(moment, event))
      .map((item) => ({ ...item, key })),
  );
  // One deletion is reported several times: when the pod is marked, when it stops and when it is
  // removed.
  const changes = reports.filter(
    (item) =>
      !item.isDeleted ||
      item === reports.find(({ name, isDeleted }) => isDeleted && name === item.name),
  );
  const syncing = state.workers.find((item) => item.syncing !== null)?.syncing;
  const caches = syncing?.capturedInputs?.caches;
  const replicaSet = caches && getCached(caches, 'replicasets', syncing.key);
  return {
    kind: 'queue',
    lane,
    ladder: getBackoffLadder(
      state.queue,
      lane.delayed[0]?.key ?? (replicaSet ? getObjectKey(replicaSet) : ''),
    ),
    changes,
    observed: replicaSet
      ? {
          wants: replicaSet.spec.replicas,
          has: listControlledBy(caches, 'pods', replicaSet.metadata.uid).filter(isPodActive).length,
        }
      : null,
    lastAction: findLastReplicaAction(moment, manager.name),
    isServed: listStates<ApiServerState>(moment.world, 'apiserver').some(
      (item) => item.status === 'running',
    ),
  };
}

function getWatchedChange(moment: QueryContext, { id, body }: SimEvent) {
  return ((body as Partial<ApiWatch>).events ?? []).slice(-1).map(({ type, object }) => ({
    id: String(id),
    name: object.metadata.name,
    replicas: getScaledReplicas(moment, object),
    isDeleted: type === 'DELETED' || object.metadata.deletionTimestamp !== undefined,
  }));
}

function findLastReplicaAction(moment: QueryContext, replica: string): QueueView['lastAction'] {
  const events = getRecentEvents(moment, replica, moment.at);
  for (const [i, event] of events.entries()) {
    const [noteData] = collectNoteData([event], 'tooFewReplicas', 'tooManyReplicas');
    if (noteData === undefined) continue;
    const pods = Number(noteData.wants) - Number(noteData.has);
    const isSuperseded = events
      .slice(0, i)
      .flatMap((later) => getWatchedChange(moment, later))
      .some(({ replicas, isDeleted }) => replicas !== null || (isDeleted && pods > 0));
    return isSuperseded ? null : { key: String(noteData.replicaSet), pods };
  }
  return null;
}

function getScaledReplicas({ world }: QueryContext, object: KubeObject): number | null {
  if (object.kind !== 'ReplicaSet') return null;
  const before = getNewestStore(listMembers(world))
    ?.keys.get(`/registry/replicasets/${getObjectKey(object)}`)
    ?.at(Number(object.metadata.resourceVersion) - 1);
  const getReplicas = (replicaSet: KubeObject) => (replicaSet as ReplicaSet).spec.replicas; // the kind was checked above
  return before && getReplicas(decodeStoredObject(before)) === getReplicas(object)
    ? null
    : getReplicas(object);
}

/** The manager replicas, their lease, and the pods that depend on them. */
export interface ManagersView extends LanesView {
  readonly kind: 'managers';
  /** Which replica led when. `to` is null while it still leads. */
  readonly turns: readonly LeaderTerm[];
  readonly wanted: number;
  readonly pods: OwnerChain['pods'];
  /** The command line of a pod that kubectl saved to a file. */
  readonly savedPod: { readonly pod: string; readonly command: readonly string[] } | null;
}

interface LeaderTerm {
  readonly replica: string;
  readonly from: Micros;
  to: Micros | null;
}

const isElected = ({ notes }: SimEvent) => notes.some(({ reason }) => reason === 'elected');
const endsTerm = ({ body }: SimEvent) => ['STOP', 'EXIT', 'FLAGS'].includes(body.type);
const getLeadershipEvents = createEventFilter(
  (event) => event.to.startsWith('controllers/') && (isElected(event) || endsTerm(event)),
);

export function buildManagersView(moment: QueryContext, chain: OwnerChain | null): ManagersView {
  const terms: LeaderTerm[] = [];
  for (const event of getLeadershipEvents(moment)) {
    const { at, to } = event;
    const replica = to.slice(to.indexOf('/') + 1);
    if (isElected(event)) terms.push({ replica, from: at, to: null });
    if (endsTerm(event)) for (const term of terms) if (term.replica === replica) term.to ??= at;
  }
  const pod = listStates<KubectlState>(moment.world, 'kubectl')
    .flatMap(({ files }) => [...files.values()].map(({ read }) => read))
    .find((object): object is Pod => object.kind === 'Pod');
  const { command = [] } = (pod?.spec.containers[0] ?? {}) as { command?: readonly string[] };
  return {
    ...buildLanesView(moment),
    kind: 'managers',
    turns: terms,
    wanted: chain?.owners[0]?.wanted ?? 0,
    pods: chain?.pods ?? [],
    savedPod: pod ? { pod: `${pod.metadata.name} -n ${pod.metadata.namespace}`, command } : null,
  };
}
