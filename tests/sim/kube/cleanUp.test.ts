import { expect, test } from 'vitest';
import { decode } from '../../../src/components/apiserver/sim/etcd';
import { referenceOf, STRATEGIC } from '../../../src/components/controllers/sim/machinery/owning';
import { isReady } from '../../../src/components/controllers/sim/machinery/pods';
import { membersIn, newestStore } from '../../../src/components/etcd/members';
import { draw } from '../../../src/kernel/draw';
import { keyOf } from '../../../src/kube/api';
import {
  type Endpoint,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME,
} from '../../../src/kube/endpoints';
import {
  claimsOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../../src/kube/storage';
import type { KubeObject, Namespace, OwnerReference, Pod } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';
import { CLUSTER, FAULTS, type Kind, MACHINES, ordeal } from '../../support/ordeal';

/** What finalizers, the binder, endpoints and the garbage collector promise, while things are made and deleted under random faults. */

const WORLDS = process.env.ORRERY_FULL === '1' ? 60 : 1;
const HOLD = 'example.org/hold';
const GATE = 'example.org/gate';

const isGoing = ({ metadata }: KubeObject) => metadata.deletionTimestamp !== undefined;
const nameOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`;
const ownersOf = ({ metadata }: KubeObject) => metadata.ownerReferences ?? [];
const finalizersOf = (object: KubeObject) => [
  ...(object.metadata.finalizers ?? []),
  ...((object.kind === 'Namespace' && (object as Namespace).spec?.finalizers) || []),
];

/** Uids of the pods that get requests by it. */
function servedBy(object: KubeObject): string[] {
  const listed =
    object.kind === 'Endpoints'
      ? ((object as Endpoints).subsets ?? []).flatMap(({ addresses = [] }) => addresses)
      : ((object as EndpointSlice).endpoints ?? []).filter(({ conditions }) => conditions?.ready);
  return listed.flatMap((one) => (one as Endpoint).targetRef?.uid ?? []);
}

/** Judges each write to etcd, and notes what the world has contained. */
class Witness {
  readonly met = new Set<string>();
  private readonly objects = new Map<string, KubeObject>();
  private readonly wereReady = new Set<string>();
  /** Deleted in the foreground: from then on they have given their dependants up. */
  private readonly haveWaited = new Set<string>();
  /** What the collector has set out to delete. */
  private readonly doomed = new Set<string>();
  private revision = 0;

  all<O extends KubeObject>(kind?: O['kind']): O[] {
    return [...this.objects.values()].filter((one): one is O => one.kind === (kind ?? one.kind));
  }

  see({ events, world }: KubeCluster): void {
    const event = events.at(-1);
    for (const { reason, data } of event?.notes ?? [])
      if (reason === 'collected') this.doomed.add(`/registry/${data.object}`);
    const store = event?.to.startsWith('etcd/') && newestStore(membersIn(world));
    if (!store || store.revision <= this.revision) return;
    for (const { type, kv } of store.changes) {
      if (kv.mod <= this.revision || !/^\/registry\/(?!events|\w*leases)/.test(kv.key)) continue;
      const before = this.objects.get(kv.key);
      const now = type === 'DELETE' ? undefined : decode(kv);
      if (now) this.objects.set(kv.key, now);
      else this.objects.delete(kv.key);
      const isDoomed = this.doomed.delete(kv.key);
      if (before && !isGoing(before) && (!now || isGoing(now)))
        this.judgeDeletion(before, isDoomed);
      if (before && isGoing(before) && finalizersOf(before).length > 0)
        this.judgeRelease(before, now);
      if (now) this.judgeWrite(now);
    }
    this.revision = store.revision;
  }

  private ownerOf({ metadata }: KubeObject, { uid }: OwnerReference) {
    return this.all().find(
      (one) =>
        one.metadata.uid === uid &&
        (one.metadata.namespace ?? metadata.namespace) === metadata.namespace,
    );
  }

  private judgeDeletion(object: KubeObject, isDoomed: boolean): void {
    const namespace = this.objects.get(`/registry/namespaces/${object.metadata.namespace}`);
    // Nobody else deletes these, as long as their namespace stays.
    const isCollected = isDoomed || ['ConfigMap', 'ReplicaSet'].includes(object.kind);
    if (!isCollected || ownersOf(object).length === 0 || (namespace && isGoing(namespace))) return;
    this.met.add(`collected ${object.kind}`);
    const living = ownersOf(object).filter(
      (one) => this.ownerOf(object, one) && !this.haveWaited.has(one.uid),
    );
    expect(living, `living owners of the collected ${nameOf(object)}`).toEqual([]);
  }

  private judgeRelease(before: KubeObject, now: KubeObject | undefined): void {
    const rest = now ? finalizersOf(now) : [];
    for (const one of finalizersOf(before))
      if (!rest.includes(one)) this.met.add(`released ${one}`);
    // A pod has its grace period, too.
    if (now && rest.length === 0 && !now.metadata.deletionGracePeriodSeconds)
      expect.fail(`${nameOf(now)} outlives its last finalizer`);
  }

  private judgeWrite(object: KubeObject): void {
    const { kind, metadata } = object;
    if (isGoing(object) && metadata.finalizers?.includes('foregroundDeletion'))
      this.haveWaited.add(metadata.uid);
    if (kind === 'Pod' && isReady(object as Pod)) this.wereReady.add(metadata.uid);
    else if (kind === 'Pod' && !isGoing(object) && this.wereReady.has(metadata.uid))
      this.met.add('a pod that is no longer ready');
    // Lists lag behind pods: that they catch up is judged at the end.
    if (kind === 'Endpoints' || kind === 'EndpointSlice')
      for (const uid of servedBy(object)) {
        this.met.add(`a pod in ${kind}`);
        expect(this.wereReady.has(uid), `${nameOf(object)} serves a pod that was ready`).toBe(true);
      }
    if (kind.startsWith('PersistentVolume')) this.judgeBindings();
  }

  private judgeBindings(): void {
    const volumes = this.all<PersistentVolume>('PersistentVolume');
    for (const claim of this.all<PersistentVolumeClaim>('PersistentVolumeClaim')) {
      const volume = volumes.find(({ metadata }) => metadata.name === claim.spec.volumeName);
      if (volume === undefined) continue;
      this.met.add(`a claim bound ${claim.spec.storageClassName ? 'late' : 'at once'}`);
      // A volume names one claim, so no second can name it.
      expect(volume.spec.claimRef?.uid, `the volume of ${nameOf(claim)}`).toBe(claim.metadata.uid);
    }
  }

  /** What must not stay as it is. */
  undone(): string[] {
    const pods = this.all<Pod>('Pod');
    const claims = this.all<PersistentVolumeClaim>('PersistentVolumeClaim');
    const isInUse = (one: KubeObject) =>
      one.kind === 'PersistentVolume'
        ? claims.some(({ spec }) => spec.volumeName === one.metadata.name)
        : one.kind === 'PersistentVolumeClaim' &&
          pods.some((pod) => pod.spec.nodeName && claimsOf(pod)[0]?.key === keyOf(one));
    const stuck = this.all().filter((one) => isGoing(one) && !isInUse(one));
    const forgotten = this.all().filter(
      (one) => !isGoing(one) && ownersOf(one).some((owner) => !this.ownerOf(one, owner)),
    );
    const wrong = this.all('Service').flatMap(({ metadata: { name, namespace } }) =>
      ['Endpoints', 'EndpointSlice'].flatMap((kind) => {
        const here = ({ metadata }: KubeObject) => metadata.namespace === namespace;
        const lists = this.all(kind).filter(
          (one) => here(one) && (one.metadata.labels?.[SERVICE_NAME] ?? one.metadata.name) === name,
        );
        const ready = pods.filter(
          (pod) => here(pod) && pod.metadata.labels?.app === name && isReady(pod) && !isGoing(pod),
        );
        const listed = [...new Set(lists.flatMap(servedBy))].sort();
        const due = ready.map(({ metadata }) => metadata.uid).sort();
        return listed.join() === due.join() ? [] : `${kind} ${namespace}/${name} is wrong`;
      }),
    );
    return [
      ...stuck.map((one) => `${nameOf(one)} stays: ${finalizersOf(one)}`),
      ...forgotten.map((one) => `${nameOf(one)} has lost an owner`),
      ...wrong,
    ];
  }
}

/** What people do. Nobody waits for an answer: many a request is lost or refused. */
function deedsIn(cluster: KubeCluster, witness: Witness, any: <T>(...all: T[]) => T) {
  const send = (method: string, path: string, body: object, headers = {}) =>
    cluster.tell('kubectl/kubectl', { type: 'ASK', ask: { method, path, body, headers } } as never);
  const pathOf = (space: string, resource: string) =>
    `${resource.startsWith('deployments') ? '/apis/apps' : '/api'}/v1/namespaces/${space}/${resource}`;
  const make = (space: string, resource: string, metadata: object, spec?: object) =>
    send('POST', pathOf(space, resource), { metadata, ...(spec && { spec }) });
  const quick = { terminationGracePeriodSeconds: 1 };
  const containers = [{ name: 'c', image: 'nginx:1' }];
  const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }];
  let serial = 0;

  /** Whatever of it is missing; fewer volumes than claims. */
  function furnish(space: string): void {
    send('POST', '/api/v1/namespaces', { metadata: { name: space } });
    make(space, 'deployments', { name: 'web' }, web(2, 'nginx:1', quick).spec);
    make(space, 'services', { name: 'web' }, { selector: { app: 'web' }, ports: [{ port: 80 }] });
    const gated = { containers, ...quick, readinessGates: [{ conditionType: GATE }] };
    for (const name of ['gated', 'shut'])
      make(space, 'pods', { name, labels: { app: 'web' } }, gated);
    for (const name of ['mother', 'father']) make(space, 'configmaps', { name });
    for (const storageClassName of ['', 'late']) {
      serial += 1;
      send('POST', '/api/v1/persistentvolumes', {
        metadata: { name: `v${serial}` },
        spec: { accessModes, capacity: size, storageClassName, hostPath: { path: '/mnt' } },
      });
      for (const name of ['x', 'y'].map((letter) => letter + storageClassName)) {
        const wish = { accessModes, resources: { requests: size }, storageClassName };
        make(space, 'persistentvolumeclaims', { name }, wish);
        const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
        if (name !== 'y') make(space, 'pods', { name }, { containers, volumes, ...quick });
      }
    }
  }

  /** One or two owners of any age; now and then one of them lies in another namespace. */
  function beget(space: string): void {
    const maps = witness.all('ConfigMap').filter(({ metadata }) => !metadata.name.includes('.'));
    const near = maps.filter(({ metadata }) => metadata.namespace === space);
    if (near.length === 0) return;
    const parents = new Set([any(...near), any(...any(near, maps))].slice(any(0, 1)));
    serial += 1;
    make(space, 'configmaps', {
      name: `child-${serial}`,
      finalizers: any([], [HOLD]),
      ownerReferences: [...parents].map((one) => ({ ...referenceOf(one), controller: false })),
    });
  }

  function gate(space: string, status: string): void {
    const body = { status: { conditions: [{ type: GATE, status }] } };
    send('PATCH', pathOf(space, 'pods/gated/status'), body, STRATEGIC);
  }

  function release(): void {
    for (const { metadata } of witness.all('ConfigMap').filter(isGoing))
      if (metadata.finalizers?.includes(HOLD)) {
        const body = { metadata: { '$deleteFromPrimitiveList/finalizers': [HOLD] } };
        send(
          'PATCH',
          pathOf(`${metadata.namespace}`, `configmaps/${metadata.name}`),
          body,
          STRATEGIC,
        );
      }
  }

  const remove =
    (...names: string[]) =>
    (space: string) =>
      send('DELETE', pathOf(space, any(...names)), {
        propagationPolicy: any('Background', 'Foreground', 'Orphan'),
      });
  const all = [
    furnish,
    beget,
    beget,
    release,
    (space: string) => gate(space, any('True', 'False')),
    remove('deployments/web'),
    remove('configmaps/mother', 'configmaps/father'),
    remove('services/web', 'pods/x', 'pods/xlate'),
    remove(...['x', 'y', 'xlate'].map((name) => `persistentvolumeclaims/${name}`)),
    () => send('DELETE', `/api/v1/persistentvolumes/v${any(1, 2, 3, 4)}`, {}),
  ];
  return {
    all,
    furnish,
    beget,
    gate,
    release,
    end: () => send('DELETE', '/api/v1/namespaces/b', {}),
  };
}

const LATE = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'late' },
  provisioner: 'kubernetes.io/no-provisioner',
  volumeBindingMode: 'WaitForFirstConsumer',
};
const SPACES = ['a', 'b'];
const ROUNDS = 10;

function live(seed: number): Set<string> {
  let draws = 0;
  const upTo = (most: number) => draw(seed, 'clean-up', draws++) % most;
  const any = <T>(...all: T[]) => all[upTo(all.length)] as T;
  const cluster = new KubeCluster({ cluster: CLUSTER, objects: [LATE], seed, ready: 6 });
  const witness = new Witness();
  const { until, suffer } = ordeal(cluster, () => witness.see(cluster));
  const pass = (seconds: number) => {
    const end = cluster.now + seconds;
    until(() => cluster.now >= end, seconds + 1);
  };
  const deeds = deedsIn(cluster, witness, any);
  for (const name of SPACES) cluster.create('/api/v1/namespaces', { metadata: { name } });
  pass(0.2);
  for (const space of SPACES) deeds.furnish(space);
  pass(1);
  for (const space of SPACES) deeds.gate(space, 'True');
  for (let i = 0; i < 10; i += 1) {
    deeds.beget(any(...SPACES));
    pass(0.3);
  }

  const lastOfB = ROUNDS - 1 - upTo(4);
  for (let round = 0; round < ROUNDS; round += 1) {
    const busy = () => {
      for (let i = 0; i < 3; i += 1) any(...deeds.all)(any(...SPACES));
    };
    busy();
    if (round === lastOfB) deeds.end();
    // Soon after, so that it hits controllers at work; and more is done while it lasts.
    const kind = any(...(Object.keys(FAULTS) as Kind[]));
    const target = any(...MACHINES, ...MACHINES.filter((one) => /^(api|controller)/.test(one)));
    suffer([{ kind, target, after: upTo(400), lasts: upTo(any(2_000, 20_000)) }], busy);
  }

  const settle = () => {
    // What was created or deleted and never seen is waited for up to 5 minutes.
    const deadline = cluster.now + 400;
    do {
      deeds.release();
      pass(3);
    } while (witness.undone().length > 0 && cluster.now < deadline);
    expect(witness.undone()).toEqual([]);
  };
  settle();
  // In a busy world any change mends a list. Here one pod's readiness is the only news.
  deeds.furnish('a');
  settle();
  for (const status of ['True', 'False']) {
    deeds.gate('a', status);
    settle();
  }
  return witness.met;
}

test.each(Array.from({ length: WORLDS }, (_, i) => i + 1))(
  'world %i: what is released goes, a volume has one claim, only ready pods are served, and what has an owner stays',
  (seed) => {
    const met = live(seed);
    if (seed > 1) return;
    // The world of every day has it all.
    expect([...met]).toEqual(
      expect.arrayContaining([
        ...['ConfigMap', 'ReplicaSet', 'Pod'].map((kind) => `collected ${kind}`),
        ...['foregroundDeletion', 'orphan', 'kubernetes', 'kubernetes.io/pvc-protection', HOLD].map(
          (finalizer) => `released ${finalizer}`,
        ),
        'a claim bound at once',
        'a claim bound late',
        'a pod in Endpoints',
        'a pod in EndpointSlice',
        'a pod that is no longer ready',
      ]),
    );
  },
);
