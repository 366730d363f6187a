/**
 * Checks the guarantees of finalizers, the volume binder, endpoints and the garbage collector while
 * objects are created and deleted under random faults.
 */

import { expect, test } from 'vitest';
import { randomUint32 } from '../../../../../src/sim/base/kernel/random';
import { decodeStoredObject } from '../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import { getObjectKey } from '../../../../../src/sim/kube/api/api';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import {
  type Endpoint,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME_LABEL,
} from '../../../../../src/sim/kube/api/endpoints';
import {
  getPodClaims,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../../../../src/sim/kube/api/storage';
import type {
  KubeObject,
  Namespace,
  OwnerReference,
  Pod,
} from '../../../../../src/sim/kube/api/types';
import {
  newControllerRef,
  STRATEGIC_PATCH_HEADERS,
} from '../../../../../src/sim/kube/controller-runtime/controllerRef';
import {
  createFaultRunner,
  FAULT_TARGETS,
  FAULT_TEST_CLUSTER,
  FAULTS,
  type FaultKind,
} from '../../../../support/faultInjection';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const SEEDS = listSeeds(1);
const HOLD = 'example.org/hold';
const GATE = 'example.org/gate';

const isTerminating = ({ metadata }: KubeObject) => metadata.deletionTimestamp !== undefined;
const describeObject = (object: KubeObject) => `${object.kind} ${getObjectKey(object)}`;
const getOwners = ({ metadata }: KubeObject) => metadata.ownerReferences ?? [];
const getFinalizers = (object: KubeObject) => [
  ...(object.metadata.finalizers ?? []),
  ...((object.kind === 'Namespace' && (object as Namespace).spec?.finalizers) || []),
];

/** Returns the UIDs of the pods that an Endpoints or EndpointSlice object routes to. */
function getServedPodUids(object: KubeObject): string[] {
  const listed =
    object.kind === 'Endpoints'
      ? ((object as Endpoints).subsets ?? []).flatMap(({ addresses = [] }) => addresses)
      : ((object as EndpointSlice).endpoints ?? []).filter(({ conditions }) => conditions?.ready);
  return listed.flatMap((item) => (item as Endpoint).targetRef?.uid ?? []);
}

/** Checks invariants on every etcd write, and records which situations the run covered. */
class InvariantChecker {
  readonly covered = new Set<string>();
  private readonly objects = new Map<string, KubeObject>();
  private readonly wereReady = new Set<string>();
  /** UIDs of owners deleted in the foreground. Their dependents may be collected from then on. */
  private readonly foregroundDeleted = new Set<string>();
  /** Keys of the objects that the garbage collector has decided to delete. */
  private readonly collectedKeys = new Set<string>();
  private revision = 0;

  all<O extends KubeObject>(kind?: O['kind']): O[] {
    return [...this.objects.values()].filter(
      (item): item is O => item.kind === (kind ?? item.kind),
    );
  }

  onEvent({ events, world }: KubeCluster): void {
    const event = events.at(-1);
    for (const { reason, data } of event?.notes ?? [])
      if (reason === 'collected') this.collectedKeys.add(`/registry/${data.object}`);
    const store = event?.to.startsWith('etcd/') && getNewestStore(listMembers(world));
    if (!store || store.revision <= this.revision) return;
    for (const { type, kv } of store.changes) {
      if (kv.mod <= this.revision || !/^\/registry\/(?!events|\w*leases)/.test(kv.key)) continue;
      const before = this.objects.get(kv.key);
      const now = type === 'DELETE' ? undefined : decodeStoredObject(kv);
      if (now) this.objects.set(kv.key, now);
      else this.objects.delete(kv.key);
      const isMarkedByCollector = this.collectedKeys.delete(kv.key);
      if (before && !isTerminating(before) && (!now || isTerminating(now)))
        this.checkDeletion(before, isMarkedByCollector);
      if (before && isTerminating(before) && getFinalizers(before).length > 0)
        this.checkFinalizerRemoval(before, now);
      if (now) this.checkWrite(now);
    }
    this.revision = store.revision;
  }

  private findOwner({ metadata }: KubeObject, { uid }: OwnerReference) {
    return this.all().find(
      (item) =>
        item.metadata.uid === uid &&
        (item.metadata.namespace ?? metadata.namespace) === metadata.namespace,
    );
  }

  private checkDeletion(object: KubeObject, isMarkedByCollector: boolean): void {
    const namespace = this.objects.get(`/registry/namespaces/${object.metadata.namespace}`);
    // Only the collector deletes these kinds, unless their namespace is being deleted.
    const isCollected = isMarkedByCollector || ['ConfigMap', 'ReplicaSet'].includes(object.kind);
    if (!isCollected || getOwners(object).length === 0 || (namespace && isTerminating(namespace)))
      return;
    this.covered.add(`collected ${object.kind}`);
    const living = getOwners(object).filter(
      (item) => this.findOwner(object, item) && !this.foregroundDeleted.has(item.uid),
    );
    expect(living, `living owners of the collected ${describeObject(object)}`).toEqual([]);
  }

  private checkFinalizerRemoval(before: KubeObject, now: KubeObject | undefined): void {
    const rest = now ? getFinalizers(now) : [];
    for (const item of getFinalizers(before))
      if (!rest.includes(item)) this.covered.add(`released ${item}`);
    // A pod may also be waiting for its grace period.
    if (now && rest.length === 0 && !now.metadata.deletionGracePeriodSeconds)
      expect.fail(`${describeObject(now)} outlives its last finalizer`);
  }

  private checkWrite(object: KubeObject): void {
    const { kind, metadata } = object;
    if (isTerminating(object) && metadata.finalizers?.includes('foregroundDeletion'))
      this.foregroundDeleted.add(metadata.uid);
    if (kind === 'Pod' && isReady(object as Pod)) this.wereReady.add(metadata.uid);
    else if (kind === 'Pod' && !isTerminating(object) && this.wereReady.has(metadata.uid))
      this.covered.add('a pod that is no longer ready');
    // Endpoints lag behind pods. That they catch up is checked at the end.
    if (kind === 'Endpoints' || kind === 'EndpointSlice')
      for (const uid of getServedPodUids(object)) {
        this.covered.add(`a pod in ${kind}`);
        expect(
          this.wereReady.has(uid),
          `${describeObject(object)} serves a pod that was ready`,
        ).toBe(true);
      }
    if (kind.startsWith('PersistentVolume')) this.checkBindings();
  }

  private checkBindings(): void {
    const volumes = this.all<PersistentVolume>('PersistentVolume');
    for (const claim of this.all<PersistentVolumeClaim>('PersistentVolumeClaim')) {
      const volume = volumes.find(({ metadata }) => metadata.name === claim.spec.volumeName);
      if (volume === undefined) continue;
      this.covered.add(`a claim bound ${claim.spec.storageClassName ? 'late' : 'at once'}`);
      // A volume references one claim, so no second claim may reference the volume.
      expect(volume.spec.claimRef?.uid, `the volume of ${describeObject(claim)}`).toBe(
        claim.metadata.uid,
      );
    }
  }

  /** Describes everything that has not converged yet. */
  findUnconverged(): string[] {
    const pods = this.all<Pod>('Pod');
    const claims = this.all<PersistentVolumeClaim>('PersistentVolumeClaim');
    const isInUse = (item: KubeObject) =>
      item.kind === 'PersistentVolume'
        ? claims.some(({ spec }) => spec.volumeName === item.metadata.name)
        : item.kind === 'PersistentVolumeClaim' &&
          pods.some((pod) => pod.spec.nodeName && getPodClaims(pod)[0]?.key === getObjectKey(item));
    const stuck = this.all().filter((item) => isTerminating(item) && !isInUse(item));
    const forgotten = this.all().filter(
      (item) =>
        !isTerminating(item) && getOwners(item).some((owner) => !this.findOwner(item, owner)),
    );
    const wrong = this.all('Service').flatMap(({ metadata: { name, namespace } }) =>
      ['Endpoints', 'EndpointSlice'].flatMap((kind) => {
        const here = ({ metadata }: KubeObject) => metadata.namespace === namespace;
        const lists = this.all(kind).filter(
          (item) =>
            here(item) &&
            (item.metadata.labels?.[SERVICE_NAME_LABEL] ?? item.metadata.name) === name,
        );
        const ready = pods.filter(
          (pod) =>
            here(pod) && pod.metadata.labels?.app === name && isReady(pod) && !isTerminating(pod),
        );
        const listed = [...new Set(lists.flatMap(getServedPodUids))].sort();
        const due = ready.map(({ metadata }) => metadata.uid).sort();
        return listed.join() === due.join() ? [] : `${kind} ${namespace}/${name} is wrong`;
      }),
    );
    return [
      ...stuck.map((item) => `${describeObject(item)} stays: ${getFinalizers(item)}`),
      ...forgotten.map((item) => `${describeObject(item)} has lost an owner`),
      ...wrong,
    ];
  }
}

/**
 * Creates the user actions. They do not wait for responses, because many requests are lost or
 * rejected.
 */
function createUserActions(
  cluster: KubeCluster,
  checker: InvariantChecker,
  pickRandom: <T>(...all: T[]) => T,
) {
  const send = (method: string, path: string, body: object, headers = {}) =>
    cluster.send('kubectl/kubectl', { type: 'ASK', ask: { method, path, body, headers } } as never);
  const pathOf = (namespaceName: string, resource: string) =>
    `${resource.startsWith('deployments') ? '/apis/apps' : '/api'}/v1/namespaces/${namespaceName}/${resource}`;
  const make = (namespaceName: string, resource: string, metadata: object, spec?: object) =>
    send('POST', pathOf(namespaceName, resource), { metadata, ...(spec && { spec }) });
  const quick = { terminationGracePeriodSeconds: 1 };
  const containers = [{ name: 'c', image: 'nginx:1' }];
  const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }];
  let serial = 0;

  /** Creates whichever of the standard objects are missing, with fewer volumes than claims. */
  function createMissingObjects(namespaceName: string): void {
    send('POST', '/api/v1/namespaces', { metadata: { name: namespaceName } });
    make(namespaceName, 'deployments', { name: 'web' }, webDeployment(2, 'nginx:1', quick).spec);
    make(
      namespaceName,
      'services',
      { name: 'web' },
      { selector: { app: 'web' }, ports: [{ port: 80 }] },
    );
    const gated = { containers, ...quick, readinessGates: [{ conditionType: GATE }] };
    for (const name of ['gated', 'shut'])
      make(namespaceName, 'pods', { name, labels: { app: 'web' } }, gated);
    for (const name of ['mother', 'father']) make(namespaceName, 'configmaps', { name });
    for (const storageClassName of ['', 'late']) {
      serial += 1;
      send('POST', '/api/v1/persistentvolumes', {
        metadata: { name: `v${serial}` },
        spec: { accessModes, capacity: size, storageClassName, hostPath: { path: '/mnt' } },
      });
      for (const name of ['x', 'y'].map((letter) => letter + storageClassName)) {
        const claimSpec = { accessModes, resources: { requests: size }, storageClassName };
        make(namespaceName, 'persistentvolumeclaims', { name }, claimSpec);
        const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
        if (name !== 'y') make(namespaceName, 'pods', { name }, { containers, volumes, ...quick });
      }
    }
  }

  /** Creates a ConfigMap with one or two owners. Occasionally one owner is in another namespace. */
  function createDependent(namespaceName: string): void {
    const maps = checker.all('ConfigMap').filter(({ metadata }) => !metadata.name.includes('.'));
    const near = maps.filter(({ metadata }) => metadata.namespace === namespaceName);
    if (near.length === 0) return;
    const parents = new Set(
      [pickRandom(...near), pickRandom(...pickRandom(near, maps))].slice(pickRandom(0, 1)),
    );
    serial += 1;
    make(namespaceName, 'configmaps', {
      name: `child-${serial}`,
      finalizers: pickRandom([], [HOLD]),
      ownerReferences: [...parents].map((item) => ({
        ...newControllerRef(item),
        controller: false,
      })),
    });
  }

  function gate(namespaceName: string, status: string): void {
    const body = { status: { conditions: [{ type: GATE, status }] } };
    send('PATCH', pathOf(namespaceName, 'pods/gated/status'), body, STRATEGIC_PATCH_HEADERS);
  }

  function release(): void {
    for (const { metadata } of checker.all('ConfigMap').filter(isTerminating))
      if (metadata.finalizers?.includes(HOLD)) {
        const body = { metadata: { '$deleteFromPrimitiveList/finalizers': [HOLD] } };
        send(
          'PATCH',
          pathOf(`${metadata.namespace}`, `configmaps/${metadata.name}`),
          body,
          STRATEGIC_PATCH_HEADERS,
        );
      }
  }

  const remove =
    (...names: string[]) =>
    (namespaceName: string) =>
      send('DELETE', pathOf(namespaceName, pickRandom(...names)), {
        propagationPolicy: pickRandom('Background', 'Foreground', 'Orphan'),
      });
  const all = [
    createMissingObjects,
    createDependent,
    createDependent,
    release,
    (namespaceName: string) => gate(namespaceName, pickRandom('True', 'False')),
    remove('deployments/web'),
    remove('configmaps/mother', 'configmaps/father'),
    remove('services/web', 'pods/x', 'pods/xlate'),
    remove(...['x', 'y', 'xlate'].map((name) => `persistentvolumeclaims/${name}`)),
    () => send('DELETE', `/api/v1/persistentvolumes/v${pickRandom(1, 2, 3, 4)}`, {}),
  ];
  return {
    all,
    createMissingObjects,
    createDependent,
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
const NAMESPACES = ['a', 'b'];
const ROUNDS = 10;

function runWorld(seed: number): Set<string> {
  let randomCount = 0;
  const upTo = (limit: number) => randomUint32(seed, 'clean-up', randomCount++) % limit;
  const pickRandom = <T>(...all: T[]) => all[upTo(all.length)] as T;
  const cluster = new KubeCluster({ cluster: FAULT_TEST_CLUSTER, objects: [LATE], seed, ready: 6 });
  const checker = new InvariantChecker();
  const { until, injectFaults } = createFaultRunner(cluster, () => checker.onEvent(cluster));
  const pass = (seconds: number) => {
    const end = cluster.now + seconds;
    until(() => cluster.now >= end, seconds + 1);
  };
  const actions = createUserActions(cluster, checker, pickRandom);
  for (const name of NAMESPACES) cluster.create('/api/v1/namespaces', { metadata: { name } });
  pass(0.2);
  for (const namespaceName of NAMESPACES) actions.createMissingObjects(namespaceName);
  pass(1);
  for (const namespaceName of NAMESPACES) actions.gate(namespaceName, 'True');
  for (let i = 0; i < 10; i += 1) {
    actions.createDependent(pickRandom(...NAMESPACES));
    pass(0.3);
  }

  const lastOfB = ROUNDS - 1 - upTo(4);
  for (let round = 0; round < ROUNDS; round += 1) {
    const busy = () => {
      for (let i = 0; i < 3; i += 1) pickRandom(...actions.all)(pickRandom(...NAMESPACES));
    };
    busy();
    if (round === lastOfB) actions.end();
    // Inject the fault soon after, so that it hits busy controllers, and run more actions while it
    // lasts.
    const kind = pickRandom(...(Object.keys(FAULTS) as FaultKind[]));
    const target = pickRandom(
      ...FAULT_TARGETS,
      ...FAULT_TARGETS.filter((item) => /^(api|controller)/.test(item)),
    );
    injectFaults(
      [{ kind, target, after: upTo(400), lasts: upTo(pickRandom(2_000, 20_000)) }],
      busy,
    );
  }

  const settle = () => {
    // Controllers wait up to 5 minutes for a creation or deletion that they never observed.
    const deadline = cluster.now + 400;
    do {
      actions.release();
      pass(3);
    } while (checker.findUnconverged().length > 0 && cluster.now < deadline);
    expect(checker.findUnconverged()).toEqual([]);
  };
  settle();
  // In a busy cluster any change would fix an endpoint list. Here one pod's readiness is the only
  // change.
  actions.createMissingObjects('a');
  settle();
  for (const status of ['True', 'False']) {
    actions.gate('a', status);
    settle();
  }
  return checker.covered;
}

test.each(SEEDS)(
  'world %i: finalized objects are removed, a volume has one claim, only ready pods are served, and owned objects are kept',
  (seed) => {
    const met = runWorld(seed);
    if (seed > 1) return;
    // The first seed, which every run uses, must cover all situations.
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
