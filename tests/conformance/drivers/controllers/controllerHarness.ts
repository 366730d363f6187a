/** A test cluster that runs selected controllers step by step, for the controller vectors. */

import { OrderedMap } from '../../../../src/sim/base/kernel/orderedMap';
import { PROVIDER_ID } from '../../../../src/sim/control-plane/cloud-controller-manager/types';
import { getReadyCondition } from '../../../../src/sim/control-plane/controller-manager/controllers/nodeLifecycle/sync';
import { listMembers } from '../../../../src/sim/control-plane/etcd/members';
import { getObjectKey } from '../../../../src/sim/kube/api/api';
import { formatMicroTime, formatTimestamp, parseTime } from '../../../../src/sim/kube/api/time';
import type { KubeObject, Lease, Node, Pod, Status } from '../../../../src/sim/kube/api/types';
import { addKey } from '../../../../src/sim/kube/client/workqueue';
import { PERIODIC_KEY } from '../../../../src/sim/kube/controller-runtime/controller';
import { STRATEGIC_PATCH_HEADERS } from '../../../../src/sim/kube/controller-runtime/controllerRef';
import { IDLE_WORKER } from '../../../../src/sim/kube/controller-runtime/syncRunner';
import type {
  ControllerState,
  ControllersState,
} from '../../../../src/sim/kube/controller-runtime/types';
import { advancePods, writeStored } from '../../../support/fakePods';
import { KubeCluster } from '../../../support/kubeCluster';
import type { FakeCloud } from './fakeCloud';
import { storeGivenObjects, toStoredObject } from './givenObjects';
import { findKind, getObjectPath, getObjectRef, parseRef } from './refs';
import { listStoreChanges, type StoreChange } from './storeChanges';

/**
 * The state that new pods reach while the controllers settle. The harness stands in for the
 * scheduler and kubelet.
 */
export type PodsBecome = 'Pending' | 'Ready' | 'Available';

const MANAGER = 'controllers/controller-manager';
const CLOUD_MANAGER = 'cloud/cloud-controller-manager';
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
/** Controllers that have no keys but one periodic pass. */
const PERIODIC_CONTROLLERS = [
  'pod-garbage-collector-controller',
  'node-route-controller',
  'cloud-node-lifecycle-controller',
];

interface HarnessOptions {
  /** A minor release, such as `1.34`. */
  readonly release?: string | undefined;
  readonly cloud?: FakeCloud | undefined;
  /** Flags of kube-controller-manager, by their real names. */
  readonly flags?: Readonly<Record<string, string>>;
  /** Whether `default` and the namespaces of the given objects exist without being given. */
  readonly impliesNamespaces?: boolean;
}

/** Boots that cases share. A fake cloud has state, so a case with one boots its own cluster. */
const sharedBoots = new Map<string, KubeCluster>();

/** Returns a cluster whose API server answers, and whose scheduler and managers are stopped. */
function bootCluster(now: string, release: string, flags: object, cloud?: FakeCloud): KubeCluster {
  const key = JSON.stringify([now, release, flags]);
  const shared = cloud ? undefined : sharedBoots.get(key);
  if (shared) return shared.fork();
  const cluster = new KubeCluster({
    cluster: {
      etcd: { members: 1 },
      nodes: 0,
      ...(cloud && {
        cloud: { flags: { 'cluster-cidr': cloud.given.clusterCIDRs ?? '10.244.0.0/16' } },
      }),
      controllers: { flags },
      clients: [{ name: 'c1' }],
      // The vectors' README says "no admission (… no token volume)". No other controller runs, so
      // there is no `default` service account.
      apiserver: { flags: { 'disable-admission-plugins': 'ServiceAccount' } },
    },
    start: formatTimestamp(0, parseTime(now) - CASE_START_SECONDS * 1_000_000),
    kubeVersion: `${release}.9`,
    ready: 0,
  });
  if (cloud) cluster.replaceComponent(PROVIDER_ID, cloud);
  for (const id of ['scheduler/scheduler', MANAGER, ...(cloud ? [CLOUD_MANAGER] : [])])
    cluster.send(id, { type: 'STOP' });
  cluster.runUntil(3);
  if (!cloud) sharedBoots.set(key, cluster.fork());
  return cluster;
}

/** A cluster in which only the case's controllers run, and only when a step tells them to. */
export class ControllerHarness {
  private readonly cluster: KubeCluster;
  /** The objects at the start of the case, by ref. */
  readonly initialObjects: ReadonlyMap<string, KubeObject>;
  /** Entity ID of the process that runs the case's controllers. */
  private readonly id: string;
  private readonly startRevision: number;
  /** Revisions of etcd that the case's steps wrote. */
  private readonly clientRevisions = new Set<number>();
  /** Nodes whose leases are not renewed. */
  private readonly silent = new Set<string>();
  private readonly hasPeriodicSync: boolean;
  readonly cloud: FakeCloud | undefined;

  constructor(
    private readonly controllers: readonly string[],
    now: string,
    objects: readonly KubeObject[],
    { release = '1.34', cloud, flags = {}, impliesNamespaces = true }: HarnessOptions = {},
  ) {
    this.cloud = cloud;
    this.id = cloud ? CLOUD_MANAGER : MANAGER;
    this.cluster = bootCluster(now, release, flags, cloud);
    const storedObjects = objects.map((object, i) => toStoredObject(object, now, i));
    storeGivenObjects(this.cluster, storedObjects, now, impliesNamespaces);
    this.initialObjects = new Map(storedObjects.map((object) => [getObjectRef(object), object]));
    this.cluster.runFor(0.5);
    this.startRevision = this.revision;
    this.cluster.send(this.id, { type: 'START' });
    this.cluster.runUntilTrue(() => {
      if (this.manager.controllers.values().some(({ workers }) => workers.length > 0))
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

  private getQueueKey(ref: string): string {
    const [controller = ''] = this.controllers;
    if (PERIODIC_CONTROLLERS.includes(controller)) return PERIODIC_KEY;
    const { kind, key } = parseRef(ref);
    return controller === 'garbage-collector-controller' ? `${kind.resource}/${key}` : key;
  }

  /** Reconciles an object exactly once. */
  sync(ref: string): void {
    const [controller = ''] = this.controllers;
    const key = this.getQueueKey(ref);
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
    const givenUids = new Set(
      [...this.initialObjects.values()].map(({ metadata }) => metadata.uid),
    );
    const shouldStart = ({ metadata }: Pod) => become !== 'Pending' && !givenUids.has(metadata.uid);
    const readySince = become === 'Available' ? '2000-01-01T00:00:00Z' : undefined;
    this.setWorkers(this.controllers);
    for (const controller of this.controllers) this.wake(controller);
    // Queue every key whenever the changes pause, because a controller may delay its reaction.
    for (let quiet = 0, before = -1; quiet < 4; ) {
      if (before < 0 || quiet === 1) this.queueAllKeys();
      advancePods(this.cluster, shouldStart, readySince);
      this.cluster.runFor(0.1);
      const { length } = this.getChanges();
      quiet = length === Math.max(0, before) ? quiet + 1 : 0;
      before = length;
    }
    this.drainWorkers();
  }

  private queueAllKeys(): void {
    for (const controller of this.controllers) {
      const cache = this.manager.connection.informers.get(CACHES[controller] ?? '');
      const keys = [...(cache?.objects.keys() ?? [])];
      this.updateControllers((name, item) =>
        name === controller ? { ...item, queue: keys.reduce(addKey, item.queue) } : item,
      );
      this.wake(controller);
    }
  }

  /** Lets the workers finish their current syncs, then removes them. */
  private drainWorkers(): void {
    this.cluster.runUntilTrue(() =>
      this.manager.controllers.values().every(({ queue }) => queue.processing.length === 0),
    );
    this.setWorkers([]);
    this.flushEvents();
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
    const time = formatTimestamp(this.manager.epoch, this.cluster.world.at);
    for (const [name, status] of Object.entries(nodes)) {
      const before = getReadyCondition(this.object<Node>(`Node ${name}`));
      const transition = before?.status !== status && { lastTransitionTime: time };
      const conditions = [{ type: 'Ready', status, lastHeartbeatTime: time, ...transition }];
      const path = `${getObjectPath(`Node ${name}`)}/status`;
      this.request('PATCH', path, { status: { conditions } }, STRATEGIC_PATCH_HEADERS);
    }
  }

  /** Sends a request of the case's client, and lets the caches see its effect. */
  private request(...args: Parameters<KubeCluster['request']>): void {
    const before = this.revision;
    const { code, body } = this.cluster.request(...args);
    if (code >= 300) throw new Error(`${args[0]} ${args[1]}: ${(body as Status).message}`);
    for (let revision = this.revision; revision > before; revision -= 1)
      this.clientRevisions.add(revision);
    this.cluster.runFor(0.01);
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
    this.request('PATCH', `${getObjectPath(ref)}${sub}`, merge, headers);
  }

  delete(ref: string, propagationPolicy = 'Background'): void {
    this.request('DELETE', getObjectPath(ref), { propagationPolicy });
  }

  private get revision(): number {
    return listMembers(this.cluster.world)[0]?.store.revision ?? 0;
  }

  object<O extends KubeObject>(ref: string): O | null {
    const { kind, key } = parseRef(ref);
    return this.objects<O>(kind.kind).find((object) => getObjectKey(object) === key) ?? null;
  }

  objects<O extends KubeObject>(kind: string): O[] {
    return this.cluster.listStored<O>(findKind(kind).prefix);
  }

  /** Returns the changes since the case started. */
  getChanges(): StoreChange[] {
    const [member] = listMembers(this.cluster.world);
    return listStoreChanges(member?.store.changes ?? [], this.startRevision, this.clientRevisions);
  }
}
