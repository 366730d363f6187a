import { KINDS } from '../../../../src/components/apiserver/kinds';
import type { Kind } from '../../../../src/components/apiserver/kinds/kind';
import { PROVIDER } from '../../../../src/components/cloud/types';
import { STRATEGIC } from '../../../../src/components/controllers/sim/machinery/owning';
import { IDLE, ROUND } from '../../../../src/components/controllers/sim/machinery/syncing';
import type { ControllersState } from '../../../../src/components/controllers/types';
import { membersIn } from '../../../../src/components/etcd/members';
import type { Change } from '../../../../src/components/etcd/mvcc/types';
import { keyOf } from '../../../../src/kube/api';
import { microTime, parseTime, timestamp } from '../../../../src/kube/time';
import type { KubeObject, Lease, Pod } from '../../../../src/kube/types';
import { KubeCluster } from '../../../support/kubeCluster';
import { playPods, writeStored } from '../../../support/playPods';
import type { FakeCloud } from './fakeCloud';

/** What a pod of a controller becomes while the controllers settle: a stand-in for scheduler and kubelet. */
export type PodsBecome = 'Pending' | 'Ready' | 'Available';

/** One change in the store, as the vectors call it. */
export interface Happening {
  readonly what: 'create' | 'update' | 'delete' | 'remove';
  /** `Pod default/web-0`. */
  readonly ref: string;
  readonly object: KubeObject;
}

const MANAGER = 'controllers/controller-manager';
/** A case begins so many seconds after the run: until then everything is started and filled. */
const BEGIN = 12;
/** Seconds between two heartbeats of a node. */
const BEAT = 10;
/** Controllers that have to be told again what there is when they settle, and the caches that know it. */
const CACHES: Readonly<Record<string, string>> = {
  'cronjob-controller': 'cronjobs',
  'daemonset-controller': 'daemonsets',
  'deployment-controller': 'deployments',
  'job-controller': 'jobs',
  'replicaset-controller': 'replicasets',
  'statefulset-controller': 'statefulsets',
};
const NOBODYS = new Set(['Event', 'Lease', 'ControllerRevision']);

/** A cluster in which nobody works but the controllers of a case, and they only when they are told to. */
export class Room {
  private readonly cluster: KubeCluster;
  /** What there was at the beginning, by its ref. */
  readonly given: ReadonlyMap<string, KubeObject>;
  /** Of the process that has the case's controllers. */
  private readonly id: string;
  private readonly since: number;
  /** What the client has deleted itself. */
  private readonly deleted = new Set<string>();
  /** Nodes whose leases are not renewed any more. */
  private readonly silent = new Set<string>();
  private readonly hasRounds: boolean;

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
        // The vectors' README: "no admission (… no token volume)", and no other controller, so no account `default`.
        apiserver: { flags: { 'disable-admission-plugins': 'ServiceAccount' } },
      },
      start: timestamp(0, parseTime(now) - BEGIN * 1_000_000),
      kubeVersion: `${release}.9`,
      ready: 0,
    });
    if (cloud) this.cluster.recast(PROVIDER, cloud);
    for (const id of new Set(['scheduler/scheduler', MANAGER, this.id]))
      this.cluster.tell(id, { type: 'STOP' });
    this.cluster.until(3);
    const whole = objects.map((object, i) => stored(object, now, i));
    // A case may bring its own namespace `default`, in place of the server's.
    const taken = this.cluster
      .stored('/registry/namespaces/')
      .filter((one) => whole.map(refOf).includes(refOf(one)));
    if (taken.length > 0) {
      writeStored(this.cluster, taken, 'end');
      this.cluster.for(0.1);
    }
    // A case takes the namespaces of its objects for granted.
    const there = [...this.cluster.stored('/registry/namespaces/'), ...whole].map(refOf);
    const implied = [...new Set(whole.flatMap(({ metadata }) => metadata.namespace ?? []))]
      .filter((name) => !there.includes(`Namespace ${name}`))
      .map((name, i) =>
        stored(
          { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } as KubeObject,
          now,
          whole.length + i,
        ),
      );
    writeStored(this.cluster, [...implied, ...whole]);
    this.given = new Map(whole.map((object) => [refOf(object), object]));
    this.cluster.for(0.5);
    this.since = this.revision;
    this.cluster.tell(this.id, { type: 'START' });
    this.cluster.untilTrue(() => {
      this.staff([]);
      return this.isFilled();
    });
    // What they have put off counts from the beginning of the case.
    const early = BEGIN * 1_000_000 - this.cluster.world.at;
    this.alter((_, one) => {
      const delayed = one.queue.delayed.map(({ key, at }) => ({ key, at: at + early }));
      return { ...one, queue: { ...one.queue, delayed } };
    });
    this.hasRounds = this.own?.queue.waiting.includes(ROUND) === true;
    this.cluster.until(BEGIN);
  }

  private get manager(): ControllersState {
    return this.cluster.stateOf(this.id);
  }

  /** The controller that the case is about. */
  private get own() {
    return this.manager.controllers[this.controllers[0] ?? ''];
  }

  get memory(): unknown {
    return this.own?.memory;
  }

  set memory(memory: unknown) {
    this.alter((name, one) => (name === this.controllers[0] ? { ...one, memory } : one));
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

  private isFilled(): boolean {
    const caches = Object.values(this.manager.connection.informers);
    return caches.length > 0 && caches.every(({ hasSynced }) => hasSynced);
  }

  /** Only these controllers have workers. */
  private staff(names: readonly string[], workers = 5): void {
    this.alter((name, one) => {
      const length = names.includes(name) ? workers : 0;
      return { ...one, workers: Array.from({ length }, () => IDLE) };
    });
  }

  private alter(
    change: (
      name: string,
      one: ControllersState['controllers'][string],
    ) => ControllersState['controllers'][string],
  ): void {
    this.cluster.alter<ControllersState>(this.id, (state) => ({
      ...state,
      controllers: Object.fromEntries(
        Object.entries(state.controllers).map(([name, one]) => [name, change(name, one)]),
      ),
    }));
  }

  private queue(controller: string, waiting: readonly string[]): void {
    const none = { waiting: [], again: [], delayed: [] };
    this.alter((name, one) =>
      name === controller ? { ...one, queue: { ...one.queue, ...none, waiting } } : one,
    );
  }

  /** Exactly one reconcile of a key. */
  sync(key: string): void {
    const [controller = ''] = this.controllers;
    const busy = () => this.manager.controllers[controller]?.workers[0]?.syncing != null;
    this.staff([controller], 1);
    this.queue(controller, [key]);
    // No worker takes a key that counts as taken: those that this sync hands on stay away.
    const hold = (processing: readonly string[]) =>
      this.alter((name, one) =>
        name === controller ? { ...one, queue: { ...one.queue, processing } } : one,
      );
    hold([...this.given.values()].map(keyOf).filter((other) => other !== key));
    this.wake(controller);
    this.cluster.untilTrue(busy, 1);
    // Whatever it puts back stays away.
    this.cluster.untilTrue(() => {
      this.queue(controller, []);
      return !busy();
    });
    hold([]);
    this.staff([]);
    if (this.hasRounds) this.queue(controller, [ROUND]);
    this.finishReports();
  }

  private wake(controller: string): void {
    this.cluster.tell(this.id, { type: 'QUEUE', controller } as never);
  }

  private finishReports(): void {
    this.cluster.untilTrue(() => this.manager.recorder.queue.length === 0);
  }

  /** Controllers run until nothing changes; delayed keys do not come back by that. */
  settle(become: PodsBecome): void {
    this.staff(this.controllers);
    for (const controller of this.controllers) {
      const keys = this.keysOf(controller);
      if (keys !== null) this.queue(controller, keys);
      this.wake(controller);
    }
    const since = become === 'Available' ? '2000-01-01T00:00:00Z' : undefined;
    for (let quiet = 0, before = 0; quiet < 4; ) {
      playPods(this.cluster, (pod) => become !== 'Pending' && !this.given.has(refOf(pod)), since);
      this.cluster.for(0.1);
      const newest = this.happened().length;
      quiet = newest === before ? quiet + 1 : 0;
      before = newest;
    }
    this.rest();
  }

  /** Workers finish what they have begun, and go. */
  private rest(): void {
    this.cluster.untilTrue(() =>
      Object.values(this.manager.controllers).every(({ queue }) => queue.processing.length === 0),
    );
    this.staff([]);
    this.finishReports();
  }

  private keysOf(controller: string): string[] | null {
    const cache = this.manager.connection.informers[CACHES[controller] ?? ''];
    return cache === undefined ? null : [...cache.objects.keys()];
  }

  /** Moves the clock; timers fire on the way. */
  advance(seconds: number): void {
    this.staff(this.controllers);
    for (const controller of this.controllers) this.wake(controller);
    // Syncs take time here, and none in the vectors: what is due at the last instant comes a little later.
    for (let left = seconds + 0.001; left > 0; left -= BEAT) {
      if (this.controllers.includes('node-lifecycle-controller')) this.beat();
      this.cluster.for(Math.min(left, BEAT));
    }
    this.rest();
  }

  private beat(): void {
    const spec = { renewTime: microTime(this.manager.epoch, this.cluster.world.at) };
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
    // Each with a version of its own, or a cache would take the second for an echo.
    for (const lease of leases) writeStored(this.cluster, [lease as Lease]);
  }

  silence(nodes: readonly string[]): void {
    for (const name of nodes) this.silent.add(name);
  }

  setReady(nodes: Readonly<Record<string, string>>): void {
    const lastHeartbeatTime = timestamp(this.manager.epoch, this.cluster.world.at);
    for (const [name, status] of Object.entries(nodes)) {
      const conditions = [{ type: 'Ready', status, lastHeartbeatTime }];
      this.cluster.ask(
        'PATCH',
        `${pathTo(`Node ${name}`)}/status`,
        { status: { conditions } },
        STRATEGIC,
      );
    }
  }

  finishTerminating(): void {
    const going = this.objects('Pod').filter(({ metadata }) => 'deletionTimestamp' in metadata);
    for (const pod of going) writeStored(this.cluster, [pod], 'end');
    this.cluster.for(0.05);
  }

  patch(ref: string, merge: object): void {
    const sub = 'status' in merge ? '/status' : '';
    const headers = { 'content-type': 'application/merge-patch+json' };
    this.cluster.ask('PATCH', `${pathTo(ref)}${sub}`, merge, headers);
  }

  delete(ref: string, propagationPolicy = 'Background'): void {
    this.deleted.add(ref);
    this.cluster.ask('DELETE', pathTo(ref), { propagationPolicy });
    // In the vectors the caches know it at once.
    this.cluster.for(0.01);
  }

  private get revision(): number {
    return membersIn(this.cluster.world)[0]?.store.revision ?? 0;
  }

  object<O extends KubeObject>(ref: string): O | null {
    const [kind = ''] = ref.split(' ');
    return this.objects<O>(kind).find((object) => refOf(object) === ref) ?? null;
  }

  objects<O extends KubeObject>(kind: string): O[] {
    return this.cluster.stored<O>(kindOf(kind).prefix);
  }

  /** What controllers have done since the case began. */
  happened(): Happening[] {
    const [member] = membersIn(this.cluster.world);
    const changes = [...(member?.store.changes ?? [])];
    const known = new Map<string, KubeObject>();
    const found: Happening[] = [];
    for (const change of changes) {
      const happening = happeningOf(change, known.get(change.kv.key));
      if (happening === null) continue;
      known.set(change.kv.key, happening.object);
      const isOwn = happening.what === 'delete' && this.deleted.has(happening.ref);
      if (change.kv.mod > this.since && !isOwn) found.push(happening);
    }
    return found;
  }
}

function happeningOf({ type, kv }: Change, before: KubeObject | undefined): Happening | null {
  const kind = KINDS.find(({ prefix }) => kv.key.startsWith(prefix));
  if (kind === undefined || NOBODYS.has(kind.kind)) return null;
  if (type === 'DELETE')
    return before === undefined ? null : { what: 'remove', ref: refOf(before), object: before };
  const object = JSON.parse(kv.value) as KubeObject;
  const isMarked =
    object.metadata.deletionTimestamp !== undefined &&
    before?.metadata.deletionTimestamp === undefined;
  const what = kv.version === 1 ? 'create' : isMarked ? 'delete' : 'update';
  return { what, ref: refOf(object), object };
}

export function refOf({ kind, metadata }: KubeObject): string {
  const { namespace, name } = metadata;
  return `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
}

function kindOf(name: string): Kind {
  const found = KINDS.find(({ kind }) => kind === name);
  if (found === undefined) throw new Error(`the API server serves no ${name}`);
  return found;
}

function pathTo(ref: string): string {
  const [kind = '', key = ''] = ref.split(' ');
  const { apiVersion, resource } = kindOf(kind);
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const [namespace, name] = key.split('/');
  return name === undefined
    ? `${root}/${resource}/${key}`
    : `${root}/namespaces/${namespace}/${resource}/${name}`;
}

/** An object as it would lie in the store: with its defaults, an hour old. */
function stored(object: KubeObject, now: string, position: number): KubeObject {
  const kind = kindOf(object.kind);
  const created = timestamp(0, parseTime(now) - 3_600_000_000);
  const given: Partial<KubeObject['metadata']> = object.metadata;
  const metadata = {
    uid: `given-${position}`,
    creationTimestamp: created,
    generation: 1,
    ...(kind.isNamespaced && { namespace: 'default' }),
    ...given,
  };
  const { status = {} } = object as { readonly status?: Pod['status'] };
  const conditions = status.conditions?.map((one) => ({ lastTransitionTime: created, ...one }));
  const observed = object.kind === 'ReplicaSet' ? { replicas: 0, observedGeneration: 1 } : {};
  return kind.defaulted({
    ...object,
    metadata,
    status: { ...observed, ...status, ...(conditions !== undefined && { conditions }) },
  } as KubeObject);
}
