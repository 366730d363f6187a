import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeStoredObject } from '../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { planOldReplicaSetsScaleDown } from '../../../../../src/sim/control-plane/controller-manager/controllers/deployment/rollout';
import { getNewestStore, listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import { getObjectKey } from '../../../../../src/sim/kube/api/api';
import { type BatchJob, getJobFinishedCondition } from '../../../../../src/sim/kube/api/jobs';
import { isPodTerminal } from '../../../../../src/sim/kube/api/pods';
import type {
  Deployment,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../../../../../src/sim/kube/api/types';
import { isRunning } from '../../../../../src/sim/nodes/host/containerd';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import {
  createFaultRunner,
  FAULT_TARGETS,
  FAULT_TEST_CLUSTER,
  FAULTS,
  type Fault,
  type FaultKind,
  NODES,
  reconnectAction,
} from '../../../../support/faultInjection';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import { countRuns } from '../../../../support/seeds';

const REPLICAS = 3;
const MAX_PODS = REPLICAS + 1;

const createWorkload = (image: string, replicas = REPLICAS) =>
  webDeployment(replicas, image, { terminationGracePeriodSeconds: 1 });

const fault: fc.Arbitrary<Fault> = fc.record({
  kind: fc.constantFrom(...(Object.keys(FAULTS) as FaultKind[])),
  target: fc.constantFrom(...FAULT_TARGETS),
  after: fc.nat(1_000),
  lasts: fc.nat(9_000),
});

/** Checks invariants on every etcd write and every kubelet event. */
class InvariantChecker {
  private revision = 0;
  private readonly sizes = new Map<string, number>();

  onEvent(cluster: KubeCluster): void {
    const event = cluster.events.at(-1);
    if (event?.to.startsWith('etcd/')) this.checkWrites(cluster);
    if (event?.to.startsWith('kubelet/')) checkContainers(cluster, event.to);
  }

  private checkWrites({ world }: KubeCluster): void {
    const store = getNewestStore(listMembers(world));
    if (store === null || store.revision <= this.revision) return;
    for (const { type, kv } of store.changes) {
      if (kv.mod <= this.revision || !/^\/registry\/(pods|replicasets)\//.test(kv.key)) continue;
      if (type === 'DELETE') this.sizes.delete(kv.key);
      else this.checkObject(kv.key, decodeStoredObject(kv));
    }
    this.revision = store.revision;
  }

  private checkObject(key: string, object: KubeObject): void {
    const controllers = object.metadata.ownerReferences?.filter((owner) => owner.controller);
    expect(controllers ?? [], `owners of ${key}`).toHaveLength(1);
    if (object.kind !== 'ReplicaSet') return;
    this.sizes.set(key, (object as ReplicaSet).spec.replicas);
    const sum = [...this.sizes.values()].reduce((all, size) => all + size, 0);
    expect(sum, 'pods wanted at once').toBeLessThanOrEqual(MAX_PODS);
  }
}

function checkContainers(cluster: KubeCluster, kubelet: string): void {
  checkUniquePodNames(cluster);
  const { machine } = cluster.getState<KubeletState>(kubelet);
  for (const { name, containers } of machine.pods.values()) {
    const running = containers.filter((container) => isRunning(container, cluster.world.at));
    // This runs after each event, and `expect` costs more than the event, so call it only on
    // failure.
    if (running.length > 1) expect(running.length, `containers of ${name}`).toBeLessThanOrEqual(1);
  }
}

/**
 * Checks that no pod name runs twice, on one host or on two, regardless of what the API server
 * reports.
 */
function checkUniquePodNames(cluster: KubeCluster): void {
  const names = NODES.flatMap((node) => {
    const { machine } = cluster.getState<KubeletState>(`kubelet/${node}`);
    return [...machine.pods.values()]
      .filter(
        ({ containers }) =>
          machine.offSince === null &&
          containers.some((container) => isRunning(container, cluster.world.at)),
      )
      .map(({ name }) => name);
  });
  if (new Set(names).size < names.length) throw new Error(`one identity twice: ${names}`);
}

function isDone(cluster: KubeCluster, image: string, kind: string): boolean {
  const [deployment] = cluster.listStored<Deployment>(`/registry/${kind.toLowerCase()}s/`);
  const { updatedReplicas, availableReplicas } = deployment?.status ?? {};
  if (updatedReplicas !== REPLICAS || availableReplicas !== REPLICAS) return false;
  const pods = cluster.listStored<Pod>('/registry/pods/');
  const running = NODES.flatMap((node) => {
    const { machine } = cluster.getState<KubeletState>(`kubelet/${node}`);
    return [...machine.pods.keys()];
  });
  return (
    pods.length === REPLICAS &&
    pods.every(({ spec }) => spec.containers[0]?.image === image) &&
    running.length === REPLICAS &&
    pods.every(({ metadata }) => running.includes(metadata.uid))
  );
}

/** Runs a rolling update under a sequence of faults, and fails if it does not complete. */
function runRolloutWithFaults(
  seed: number,
  faults: readonly Fault[],
  workload = 'Deployment',
): void {
  const cluster = new KubeCluster({ cluster: FAULT_TEST_CLUSTER, seed, ready: 6 });
  const checker = new InvariantChecker();
  const { until, injectFaults } = createFaultRunner(cluster, () => checker.onEvent(cluster));

  cluster.runCommand({ do: 'apply', objects: [{ ...createWorkload('v1'), kind: workload }] });
  // Like the real controller, this one counts only ReplicaSets it has observed, so an earlier
  // update could exceed the surge bound.
  until(() => isDone(cluster, 'v1', workload), 20);
  cluster.runAction({ do: 'apply', objects: [{ ...createWorkload('v2'), kind: workload }] });
  injectFaults(faults);
  // Apply again, because the first request may have been lost.
  cluster.runAction({ do: 'apply', objects: [{ ...createWorkload('v2'), kind: workload }] });
  // Controllers wait up to 5 minutes for a creation or deletion that they never observed.
  until(() => isDone(cluster, 'v2', workload), 400);
}

const RUNS = countRuns(8);
const TEST_TIMEOUT_MS = 1_000_000;

it(
  'a rolling update completes despite crashes, pauses, delays, duplicates and partitions',
  () => {
    const faults = fc.array(fault, { minLength: 1, maxLength: 10 });
    fc.assert(
      fc.property(fc.nat(1_000), faults, (seed, all) => runRolloutWithFaults(seed, all)),
      { numRuns: RUNS },
    );
  },
  TEST_TIMEOUT_MS,
);

it(
  'a StatefulSet update completes under faults and never runs two pods with one identity',
  () => {
    const faults = fc.array(fault, { minLength: 4, maxLength: 10 });
    const property = fc.property(fc.nat(1_000), faults, (seed, all) =>
      runRolloutWithFaults(seed, all, 'StatefulSet'),
    );
    fc.assert(property, { numRuns: countRuns(3) });
  },
  TEST_TIMEOUT_MS,
);

it('a StatefulSet runs two pods with one identity if a pod on an isolated node is force-deleted', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 2, etcd: { members: 1 } }, ready: 6 });
  cluster.runCommand({
    do: 'apply',
    objects: [{ ...createWorkload('v1', 1), kind: 'StatefulSet' }],
  });
  cluster.runFor(6);
  const target = cluster.listStored<Pod>('/registry/pods/')[0]?.spec.nodeName;
  cluster.request(
    'PATCH',
    `/api/v1/nodes/${target}`,
    { spec: { unschedulable: true } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.runAction({ do: 'isolate', target });
  const after = (gracePeriodSeconds: number) => () => {
    cluster.request('DELETE', '/api/v1/namespaces/default/pods/web-0', { gracePeriodSeconds });
    cluster.runFor(8);
    checkUniquePodNames(cluster);
  };
  expect(after(1)).not.toThrow();
  expect(after(0)).toThrow('one identity twice');
});

/**
 * Runs a Job whose first pod on each node fails and whose pods are deleted as soon as they end, and
 * checks its counts.
 */
function runJobWithFaults(seed: number, faults: readonly Fault[]): void {
  const images = { work: { exits: 1, after: '1s', first: 1 } };
  const cluster = new KubeCluster({ cluster: { ...FAULT_TEST_CLUSTER, images }, seed, ready: 6 });
  const ends = new Map<string, string | undefined>();
  let revision = 0;
  let job: BatchJob | undefined;
  const { until, injectFaults } = createFaultRunner(cluster, () => {
    const store =
      cluster.events.at(-1)?.to.startsWith('etcd/') && getNewestStore(listMembers(cluster.world));
    if (!store || store.revision <= revision) return;
    revision = store.revision;
    [job] = cluster.listStored<BatchJob>('/registry/jobs/');
    // A pod that ends after its Job has finished is not counted.
    if (job === undefined || getJobFinishedCondition(job) !== null) return;
    for (const pod of cluster.listStored<Pod>('/registry/pods/').filter(isPodTerminal)) {
      if (ends.has(getObjectKey(pod))) continue;
      ends.set(getObjectKey(pod), pod.status.phase);
      const ask = {
        method: 'DELETE',
        path: `/api/v1/namespaces/default/pods/${pod.metadata.name}`,
      };
      cluster.send('kubectl/kubectl', { type: 'ASK', ask } as never);
    }
  });
  const spec = { completions: 5, parallelism: 3, backoffLimit: 99 };
  cluster.runCommand({
    do: 'apply',
    objects: [batchJob('j', '', spec, { containers: [{ name: 'c', image: 'work' }] })],
  });
  // Random faults rarely hit the milliseconds between a pod's removal and its being counted, so
  // every other run targets them.
  if (seed % 2 === 0) {
    until(
      () => cluster.listStored<Pod>('/registry/pods/').filter(isPodTerminal).length < ends.size,
      30,
    );
    const managers = FAULT_TARGETS.filter((name) => name.startsWith('controller'));
    injectFaults(managers.map((target) => ({ kind: 'crash', target, after: 0, lasts: 100 })));
  }
  injectFaults(faults);
  until(() => job !== undefined && getJobFinishedCondition(job) !== null, 1_500);
  // A lost response can cause one extra pod. Whether it is counted depends on whether its deletion
  // got through.
  const dismissed = cluster.events
    .flatMap(({ notes }) => notes)
    .flatMap(({ reason, data }) => (reason === 'jobPodsDismissed' ? data.pods : []));
  const { succeeded = 0, failed = 0, uncountedTerminatedPods } = job?.status ?? {};
  for (const [phase, reported] of Object.entries({ Succeeded: succeeded, Failed: failed })) {
    const pods = [...ends.keys()].filter((key) => ends.get(key) === phase);
    expect(reported, phase).toBeLessThanOrEqual(pods.length);
    expect(reported, phase).toBeGreaterThanOrEqual(
      pods.filter((key) => !dismissed.includes(key)).length,
    );
  }
  expect([succeeded >= spec.completions, uncountedTerminatedPods]).toEqual([true, {}]);
}

it(
  'a Job counts each pod exactly once under any faults',
  () => {
    const faults = fc.array(fault, { minLength: 4, maxLength: 10 });
    fc.assert(fc.property(fc.nat(1_000), faults, runJobWithFaults), {
      numRuns: countRuns(1),
    });
  },
  TEST_TIMEOUT_MS,
);

it('an API server retries when its connection attempt to etcd is lost', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });
  cluster.runAction({ do: 'isolate', target: 'e1' });
  cluster.runFor(12);
  cluster.runAction(reconnectAction('e1'));
  expect(cluster.request('GET', '/api/v1/namespaces/default').code).toBe(200);
});

it('a rollout of four pods takes the same steps as recorded from the real controllers', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 3 }, ready: 6 });
  cluster.runCommand({ do: 'apply', objects: [createWorkload('v1', 4)] });
  cluster.runFor(10);
  const before = cluster.events.length;
  cluster.runCommand({ do: 'apply', objects: [createWorkload('v2', 4)] });
  cluster.runFor(30);
  const [newest] = cluster
    .listStored<ReplicaSet>('/registry/replicasets/')
    .filter(({ spec }) => spec.template.spec.containers[0]?.image === 'v2');
  const steps = cluster.events
    .slice(before)
    .flatMap(({ notes }) => notes)
    .filter(({ reason }) => reason === 'scaled')
    .map(({ data }) => `${data.replicaSet === newest?.metadata.name ? 'new' : 'old'} ${data.to}`);
  expect(steps).toEqual(['new 1', 'old 3', 'new 2', 'old 2', 'new 3', 'old 1', 'new 4', 'old 0']);
});

it('a rollout does not count old pods that are scaled down but still reported as available', () => {
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 5 } };
  const deployment = { spec: { replicas: 10, strategy } } as Deployment;
  const set = (replicas: number, availableReplicas: number) =>
    ({ spec: { replicas }, status: { availableReplicas } }) as ReplicaSet;
  expect(planOldReplicaSetsScaleDown(deployment, [set(7, 10)], set(8, 4))).toEqual([]);
  expect(planOldReplicaSetsScaleDown(deployment, [set(7, 7)], set(8, 4))).toMatchObject([
    { to: 6 },
  ]);
});
