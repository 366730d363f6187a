/** A test cluster that runs selected controllers step by step, for the controller vectors. */

import { KINDS } from '../../../../src/sim/apiserver/kinds';
import type { Kind } from '../../../../src/sim/apiserver/kinds/kind';
import { PROVIDER_ID } from '../../../../src/sim/cloud-controller-manager/types';
import { PERIODIC_KEY } from '../../../../src/sim/controller-manager/runtime/controller';
import { STRATEGIC_PATCH_HEADERS } from '../../../../src/sim/controller-manager/runtime/controllerRef';
import { IDLE_WORKER } from '../../../../src/sim/controller-manager/runtime/syncRunner';
import type {
  ControllerState,
  ControllersState,
} from '../../../../src/sim/controller-manager/types';
import { listMembers } from '../../../../src/sim/etcd/members';
import type { KeyChange } from '../../../../src/sim/etcd/mvcc/types';
import { OrderedMap } from '../../../../src/sim/kernel/orderedMap';
import { getObjectKey } from '../../../../src/sim/kube/api';
import { formatMicroTime, formatTimestamp, parseTime } from '../../../../src/sim/kube/time';
import type { KubeObject, Lease, Pod } from '../../../../src/sim/kube/types';
import { advancePods, writeStored } from '../../../support/fakePods';
import { KubeCluster } from '../../../support/kubeCluster';
import type { FakeCloud } from './fakeCloud';

/**
 * The state that new pods reach while the controllers settle. The harness stands in for the
 * scheduler and kubelet.
 */
export type PodsBecome = 'Pending' | 'Ready' | 'Available';

/** One change in the store, in the vectors' terms. */
export interface StoreChange {
  readonly what: 'create' | 'update' | 'delete' | 'remove';
  /** For example `Pod default/web-0`. */
  readonly ref: string;
  readonly object: KubeObject;
}

const MANAGER = 'controllers/controller-manager';
/**
 * Seconds into the run at which a case starts. By then all components are running and their caches
 * have synced.
 */
const CASE_START_SECONDS = 12;
/** Seconds between two heartbeats of a node. */
const HEARTBEAT_SECONDS = 10;
/** Controllers whose keys are requeued on `settle`, and the cache that holds those keys. */
const CACHES: Readonly<Record<string, string>> = {
  'cronjob-controller': 'cronjobs',
  'daemonset-controller': 'daemonsets',
  'deployment-controller': 'deployments',
  'job-controller': 'jobs',
  'replicaset-controller': 'replicasets',
  'statefulset-controller': 'statefulsets',
};
const IGNORED_KINDS = new Set(['Event', 'Lease', 'ControllerRevision']);

/** A cluster in which only the case's controllers run, and only when a step tells them to. */
export class ControllerHarness {
  private readonly cluster: KubeCluster;
  /** The objects at the start of the case, by ref. */
  readonly initialObjects: ReadonlyMap<string, KubeObject>;
  /** Entity ID of the process that runs the case's controllers. */
  private readonly id: string;
  private readonly startRevision: number;
  /** Refs of the objects that the test client deleted. */
  private readonly deleted = new Set<string>();
  /** Nodes whose leases are not renewed. */
  private readonly silent = new Set<string>();
  private readonly hasPeriodicSync: boolean;

  constructor(
    private readonly controllers: readonly string[],
    now: string,
    objects: readonly KubeObject[],
    release = '1.34',
    readonly cloud?: FakeCloud,
  ) {
    this.id = cloud ? 'cloud/cloud-controller-manager' : MANAGER;
    this.cluster = new KubeCluster({
      cluster: {
        etcd: { members: 1 },
        nodes: 0,
        ...(cloud && {
          cloud: { flags: { 'cluster-cidr': cloud.given.clusterCIDRs ?? '10.244.0.0/16' } },
        }),
        clients: [{ name: 'c1' }],
        // The vectors' README says "no admission (… no token volume)". No other controller runs, so
        // there is no `default` service account.
        apiserver: { flags: { 'disable-admission-plugins': 'ServiceAccount' } },
      },
      start: formatTimestamp(0, parseTime(now) - CASE_START_SECONDS * 1_000_000),
      kubeVersion: `${release}.9`,
      ready: 0,
    });
    if (cloud) this.cluster.replaceComponent(PROVIDER_ID, cloud);
    for (const id of new Set(['scheduler/scheduler', MANAGER, this.id]))
      this.cluster.send(id, { type: 'STOP' });
    this.cluster.runUntil(3);
    const storedObjects = objects.map((object, i) => toStoredObject(object, now, i));
    // A case may supply its own `default` namespace, which replaces the server's.
    const taken = this.cluster
      .listStored('/registry/namespaces/')
      .filter((item) => storedObjects.map(getObjectRef).includes(getObjectRef(item)));
    if (taken.length > 0) {
      writeStored(this.cluster, taken, 'end');
      this.cluster.runFor(0.1);
    }
    // A case assumes that the namespaces of its objects exist.
    const existingRefs = [
      ...this.cluster.listStored('/registry/namespaces/'),
      ...storedObjects,
    ].map(getObjectRef);
    const implied = [...new Set(storedObjects.flatMap(({ metadata }) => metadata.namespace ?? []))]
      .filter((name) => !existingRefs.includes(`Namespace ${name}`))
      .map((name, i) =>
        toStoredObject(
          { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } as KubeObject,
          now,
          storedObjects.length + i,
        ),
      );
    writeStored(this.cluster, [...implied, ...storedObjects]);
    this.initialObjects = new Map(storedObjects.map((object) => [getObjectRef(object), object]));
    this.cluster.runFor(0.5);
    this.startRevision = this.revision;
    this.cluster.send(this.id, { type: 'START' });
    this.cluster.runUntilTrue(() => {
      this.setWorkers([]);
      return this.haveCachesSynced();
    });
    // Shift delayed keys so that their delays count from the start of the case.
    const early = CASE_START_SECONDS * 1_000_000 - this.cluster.world.at;
    this.updateControllers((_, item) => {
      const delayed = item.queue.delayed.map(({ key, at }) => ({ key, at: at + early }));
      return { ...item, queue: { ...item.queue, delayed } };
    });
    this.hasPeriodicSync = this.controllerUnderTest?.queue.waiting.includes(PERIODIC_KEY) === true;
    this.cluster.runUntil(CASE_START_SECONDS);
  }

  private get manager(): ControllersState {
    return this.cluster.getState(this.id);
  }

  private get controllerUnderTest() {
    return this.manager.controllers.get(this.controllers[0] ?? '');
  }

  get memory(): unknown {
    return this.controllerUnderTest?.memory;
  }

  set memory(memory: unknown) {
    this.updateControllers((name, item) =>
      name === this.controllers[0] ? { ...item, memory } : item,
    );
  }

  /** Whether a sync of the case's controller has ended with an error. */
  get hasFailed(): boolean {
    return this.cluster.events
      .flatMap(({ notes }) => notes)
      .some(
        ({ reason, data }) =>
          reason === 'synced' && data.controller === this.controllers[0] && 'error' in data,
      );
  }

  private haveCachesSynced(): boolean {
    const caches = this.manager.connection.informers.values();
    return caches.length > 0 && caches.every(({ hasSynced }) => hasSynced);
  }

  /** Gives workers to these controllers and removes them from all others. */
  private setWorkers(names: readonly string[], workers = 5): void {
    this.updateControllers((name, item) => {
      const length = names.includes(name) ? workers : 0;
      return { ...item, workers: Array.from({ length }, () => IDLE_WORKER) };
    });
  }

  private updateControllers(
    change: (name: string, item: ControllerState) => ControllerState,
  ): void {
    this.cluster.updateState<ControllersState>(this.id, (state) => ({
      ...state,
      controllers: OrderedMap.of(
        [...state.controllers].map(([name, item]) => [name, change(name, item)]),
      ),
    }));
  }

  private setQueue(controller: string, waiting: readonly string[]): void {
    const none = { waiting: [], again: [], delayed: [] };
    this.updateControllers((name, item) =>
      name === controller ? { ...item, queue: { ...item.queue, ...none, waiting } } : item,
    );
  }

  /** Reconciles a key exactly once. */
  sync(key: string): void {
    const [controller = ''] = this.controllers;
    const busy = () => this.manager.controllers.get(controller)?.workers[0]?.syncing != null;
    this.setWorkers([controller], 1);
    this.setQueue(controller, [key]);
    // Workers skip keys that are marked as processing, so keys that this sync enqueues are not
    // synced.
    const hold = (processing: readonly string[]) =>
      this.updateControllers((name, item) =>
        name === controller ? { ...item, queue: { ...item.queue, processing } } : item,
      );
    hold([...this.initialObjects.values()].map(getObjectKey).filter((other) => other !== key));
    this.wake(controller);
    this.cluster.runUntilTrue(busy, 1);
    // Drop any keys that the sync requeues.
    this.cluster.runUntilTrue(() => {
      this.setQueue(controller, []);
      return !busy();
    });
    hold([]);
    this.setWorkers([]);
    if (this.hasPeriodicSync) this.setQueue(controller, [PERIODIC_KEY]);
    this.flushEvents();
  }

  private wake(controller: string): void {
    this.cluster.send(this.id, { type: 'QUEUE', controller } as never);
  }

  private flushEvents(): void {
    this.cluster.runUntilTrue(() => this.manager.recorder.queue.length === 0);
  }

  /** Runs the controllers until nothing changes. Delayed keys are not brought forward. */
  settle(become: PodsBecome): void {
    this.setWorkers(this.controllers);
    for (const controller of this.controllers) {
      const keys = this.listCachedKeys(controller);
      if (keys !== null) this.setQueue(controller, keys);
      this.wake(controller);
    }
    const since = become === 'Available' ? '2000-01-01T00:00:00Z' : undefined;
    for (let quiet = 0, before = 0; quiet < 4; ) {
      advancePods(
        this.cluster,
        (pod) => become !== 'Pending' && !this.initialObjects.has(getObjectRef(pod)),
        since,
      );
      this.cluster.runFor(0.1);
      const newest = this.getChanges().length;
      quiet = newest === before ? quiet + 1 : 0;
      before = newest;
    }
    this.drainWorkers();
  }

  /** Lets the workers finish their current syncs, then removes them. */
  private drainWorkers(): void {
    this.cluster.runUntilTrue(() =>
      this.manager.controllers.values().every(({ queue }) => queue.processing.length === 0),
    );
    this.setWorkers([]);
    this.flushEvents();
  }

  private listCachedKeys(controller: string): string[] | null {
    const cache = this.manager.connection.informers.get(CACHES[controller] ?? '');
    return cache === undefined ? null : [...cache.objects.keys()];
  }

  /** Advances the clock, firing timers on the way. */
  advance(seconds: number): void {
    this.setWorkers(this.controllers);
    for (const controller of this.controllers) this.wake(controller);
    // Syncs take time here but none in the vectors, so add 1 ms for work that is due at the last
    // instant.
    for (let left = seconds + 0.001; left > 0; left -= HEARTBEAT_SECONDS) {
      if (this.controllers.includes('node-lifecycle-controller')) this.renewLeases();
      this.cluster.runFor(Math.min(left, HEARTBEAT_SECONDS));
    }
    this.drainWorkers();
  }

  private renewLeases(): void {
    const spec = { renewTime: formatMicroTime(this.manager.epoch, this.cluster.world.at) };
    const namespace = 'kube-node-lease';
    const names = this.objects('Node').map(({ metadata }) => metadata.name);
    const leases = names
      .filter((name) => !this.silent.has(name))
      .map((name) => ({
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name, namespace, uid: `lease-${name}` },
        ...this.object(`Lease ${namespace}/${name}`),
        spec,
      }));
    // Write each lease at its own revision, or a cache would treat the second as a duplicate.
    for (const lease of leases) writeStored(this.cluster, [lease as Lease]);
  }

  stopHeartbeats(nodes: readonly string[]): void {
    for (const name of nodes) this.silent.add(name);
  }

  setReady(nodes: Readonly<Record<string, string>>): void {
    const lastHeartbeatTime = formatTimestamp(this.manager.epoch, this.cluster.world.at);
    for (const [name, status] of Object.entries(nodes)) {
      const conditions = [{ type: 'Ready', status, lastHeartbeatTime }];
      this.cluster.request(
        'PATCH',
        `${getObjectPath(`Node ${name}`)}/status`,
        { status: { conditions } },
        STRATEGIC_PATCH_HEADERS,
      );
    }
  }

  finishTerminating(): void {
    const terminating = this.objects('Pod').filter(
      ({ metadata }) => 'deletionTimestamp' in metadata,
    );
    for (const pod of terminating) writeStored(this.cluster, [pod], 'end');
    this.cluster.runFor(0.05);
  }

  patch(ref: string, merge: object): void {
    const sub = 'status' in merge ? '/status' : '';
    const headers = { 'content-type': 'application/merge-patch+json' };
    this.cluster.request('PATCH', `${getObjectPath(ref)}${sub}`, merge, headers);
  }

  delete(ref: string, propagationPolicy = 'Background'): void {
    this.deleted.add(ref);
    this.cluster.request('DELETE', getObjectPath(ref), { propagationPolicy });
    // The vectors assume that the caches see the deletion immediately.
    this.cluster.runFor(0.01);
  }

  private get revision(): number {
    return listMembers(this.cluster.world)[0]?.store.revision ?? 0;
  }

  object<O extends KubeObject>(ref: string): O | null {
    const [kind = ''] = ref.split(' ');
    return this.objects<O>(kind).find((object) => getObjectRef(object) === ref) ?? null;
  }

  objects<O extends KubeObject>(kind: string): O[] {
    return this.cluster.listStored<O>(findKind(kind).prefix);
  }

  /** Returns the changes that the controllers have made since the case started. */
  getChanges(): StoreChange[] {
    const [member] = listMembers(this.cluster.world);
    const changes = [...(member?.store.changes ?? [])];
    const known = new Map<string, KubeObject>();
    const found: StoreChange[] = [];
    for (const change of changes) {
      const storeChange = toStoreChange(change, known.get(change.kv.key));
      if (storeChange === null) continue;
      known.set(change.kv.key, storeChange.object);
      const isOwn = storeChange.what === 'delete' && this.deleted.has(storeChange.ref);
      if (change.kv.mod > this.startRevision && !isOwn) found.push(storeChange);
    }
    return found;
  }
}

function toStoreChange(
  { type, kv }: KeyChange,
  before: KubeObject | undefined,
): StoreChange | null {
  const kind = KINDS.find(({ prefix }) => kv.key.startsWith(prefix));
  if (kind === undefined || IGNORED_KINDS.has(kind.kind)) return null;
  if (type === 'DELETE')
    return before === undefined
      ? null
      : { what: 'remove', ref: getObjectRef(before), object: before };
  const object = parseStoredObject(kv);
  const isMarked =
    object.metadata.deletionTimestamp !== undefined &&
    before?.metadata.deletionTimestamp === undefined;
  const what = kv.version === 1 ? 'create' : isMarked ? 'delete' : 'update';
  return { what, ref: getObjectRef(object), object };
}

/** `settle` lists all changes again after each round, so each version is parsed only once. */
const parsedObjects = new WeakMap<KeyChange['kv'], KubeObject>();

function parseStoredObject(kv: KeyChange['kv']): KubeObject {
  const object = parsedObjects.get(kv) ?? (JSON.parse(kv.value) as KubeObject);
  parsedObjects.set(kv, object);
  return object;
}

export function getObjectRef({ kind, metadata }: KubeObject): string {
  const { namespace, name } = metadata;
  return `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
}

function findKind(name: string): Kind {
  const found = KINDS.find(({ kind }) => kind === name);
  if (found === undefined) throw new Error(`the API server serves no ${name}`);
  return found;
}

function getObjectPath(ref: string): string {
  const [kind = '', key = ''] = ref.split(' ');
  const { apiVersion, resource } = findKind(kind);
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const [namespace, name] = key.split('/');
  return name === undefined
    ? `${root}/${resource}/${key}`
    : `${root}/namespaces/${namespace}/${resource}/${name}`;
}

/** Returns the object as the store would hold it: defaulted, and created an hour ago. */
function toStoredObject(object: KubeObject, now: string, position: number): KubeObject {
  const kind = findKind(object.kind);
  const created = formatTimestamp(0, parseTime(now) - 3_600_000_000);
  const given: Partial<KubeObject['metadata']> = object.metadata;
  const metadata = {
    uid: `given-${position}`,
    creationTimestamp: created,
    generation: 1,
    ...(kind.isNamespaced && { namespace: 'default' }),
    ...given,
  };
  const { status = {} } = object as { readonly status?: Pod['status'] };
  const conditions = status.conditions?.map((item) => ({ lastTransitionTime: created, ...item }));
  const observed = object.kind === 'ReplicaSet' ? { replicas: 0, observedGeneration: 1 } : {};
  return kind.applyDefaults({
    ...object,
    metadata,
    status: { ...observed, ...status, ...(conditions !== undefined && { conditions }) },
  } as KubeObject);
}
