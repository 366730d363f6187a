import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decode } from '../../../src/components/apiserver/sim/etcd';
import { shrinkOld } from '../../../src/components/controllers/sim/deployment/rollout';
import { hasEnded } from '../../../src/components/controllers/sim/machinery/pods';
import { membersIn, newestStore } from '../../../src/components/etcd/members';
import { isRunning } from '../../../src/components/kubelet/sim/containerd';
import type { KubeletState } from '../../../src/components/kubelet/types';
import { keyOf } from '../../../src/kube/api';
import { type BatchJob, endOf } from '../../../src/kube/jobs';
import type { Deployment, KubeObject, Pod, ReplicaSet } from '../../../src/kube/types';
import { batchJob, KubeCluster, web } from '../../support/kubeCluster';
import {
  CLUSTER,
  FAULTS,
  type Fault,
  type Kind,
  MACHINES,
  MEND,
  NODES,
  ordeal,
} from '../../support/ordeal';

const REPLICAS = 3;
const MOST = REPLICAS + 1;

const version = (image: string, replicas = REPLICAS) =>
  web(replicas, image, { terminationGracePeriodSeconds: 1 });

const fault: fc.Arbitrary<Fault> = fc.record({
  kind: fc.constantFrom(...(Object.keys(FAULTS) as Kind[])),
  target: fc.constantFrom(...MACHINES),
  after: fc.nat(1_000),
  lasts: fc.nat(9_000),
});

/** Looks at everything that is written, and at every container that is started. */
class Witness {
  private revision = 0;
  private readonly sizes = new Map<string, number>();

  see(cluster: KubeCluster): void {
    const event = cluster.events.at(-1);
    if (event?.to.startsWith('etcd/')) this.judgeWrites(cluster);
    if (event?.to.startsWith('kubelet/')) judgeContainers(cluster, event.to);
  }

  private judgeWrites({ world }: KubeCluster): void {
    const store = newestStore(membersIn(world));
    if (store === null || store.revision <= this.revision) return;
    for (const { type, kv } of store.changes) {
      if (kv.mod <= this.revision || !/^\/registry\/(pods|replicasets)\//.test(kv.key)) continue;
      if (type === 'DELETE') this.sizes.delete(kv.key);
      else this.judge(kv.key, decode(kv));
    }
    this.revision = store.revision;
  }

  private judge(key: string, object: KubeObject): void {
    const controllers = object.metadata.ownerReferences?.filter((owner) => owner.controller);
    expect(controllers ?? [], `owners of ${key}`).toHaveLength(1);
    if (object.kind !== 'ReplicaSet') return;
    this.sizes.set(key, (object as ReplicaSet).spec.replicas);
    const sum = [...this.sizes.values()].reduce((all, size) => all + size, 0);
    expect(sum, 'pods wanted at once').toBeLessThanOrEqual(MOST);
  }
}

function judgeContainers(cluster: KubeCluster, kubelet: string): void {
  judgeIdentities(cluster);
  const { machine } = cluster.stateOf<KubeletState>(kubelet);
  for (const { name, containers } of machine.pods.values()) {
    const running = containers.filter((one) => isRunning(one, cluster.world.at));
    // After each event: `expect` costs more than the event did.
    if (running.length > 1) expect(running.length, `containers of ${name}`).toBeLessThanOrEqual(1);
  }
}

/** Whatever the API server believes: no name runs twice, on one machine or on two. */
function judgeIdentities(cluster: KubeCluster): void {
  const names = NODES.flatMap((node) => {
    const { machine } = cluster.stateOf<KubeletState>(`kubelet/${node}`);
    return [...machine.pods.values()]
      .filter(
        ({ containers }) =>
          machine.offSince === null && containers.some((one) => isRunning(one, cluster.world.at)),
      )
      .map(({ name }) => name);
  });
  if (new Set(names).size < names.length) throw new Error(`one identity twice: ${names}`);
}

function isDone(cluster: KubeCluster, image: string, kind: string): boolean {
  const [deployment] = cluster.stored<Deployment>(`/registry/${kind.toLowerCase()}s/`);
  const { updatedReplicas, availableReplicas } = deployment?.status ?? {};
  if (updatedReplicas !== REPLICAS || availableReplicas !== REPLICAS) return false;
  const pods = cluster.stored<Pod>('/registry/pods/');
  const running = NODES.flatMap((node) => {
    const { machine } = cluster.stateOf<KubeletState>(`kubelet/${node}`);
    return [...machine.pods.keys()];
  });
  return (
    pods.length === REPLICAS &&
    pods.every(({ spec }) => spec.containers[0]?.image === image) &&
    running.length === REPLICAS &&
    pods.every(({ metadata }) => running.includes(metadata.uid))
  );
}

/** A rolling update while one thing after the other goes wrong; fails when it does not come to its end all the same. */
function arrive(seed: number, faults: readonly Fault[], workload = 'Deployment'): void {
  const cluster = new KubeCluster({ cluster: CLUSTER, seed, ready: 6 });
  const witness = new Witness();
  const { until, suffer } = ordeal(cluster, () => witness.see(cluster));

  cluster.type({ do: 'apply', objects: [{ ...version('v1'), kind: workload }] });
  // The real controller, too, counts only the ReplicaSets that it has seen: an update before that may exceed the bound.
  until(() => isDone(cluster, 'v1', workload), 20);
  cluster.act({ do: 'apply', objects: [{ ...version('v2'), kind: workload }] });
  suffer(faults);
  // Its first try may have come to nothing.
  cluster.act({ do: 'apply', objects: [{ ...version('v2'), kind: workload }] });
  // What was created or deleted and never seen is waited for up to 5 minutes.
  until(() => isDone(cluster, 'v2', workload), 400);
}

const RUNS = process.env.ORRERY_FULL === '1' ? 500 : 8;
const PATIENCE = 1_000_000;

it(
  'a rolling update arrives whatever dies, freezes, lags, comes twice or is cut off on its way',
  () => {
    const faults = fc.array(fault, { minLength: 1, maxLength: 10 });
    fc.assert(
      fc.property(fc.nat(1_000), faults, (seed, all) => arrive(seed, all)),
      { numRuns: RUNS },
    );
  },
  PATIENCE,
);

it(
  'a StatefulSet arrives too, and never runs two pods of one identity',
  () => {
    const faults = fc.array(fault, { minLength: 4, maxLength: 10 });
    const holds = fc.property(fc.nat(1_000), faults, (seed, all) =>
      arrive(seed, all, 'StatefulSet'),
    );
    fc.assert(holds, { numRuns: process.env.ORRERY_FULL === '1' ? 60 : 3 });
  },
  PATIENCE,
);

it('but it does when somebody forces the pod of a node that is cut off', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 2, etcd: { members: 1 } }, ready: 6 });
  cluster.type({ do: 'apply', objects: [{ ...version('v1', 1), kind: 'StatefulSet' }] });
  cluster.for(6);
  const target = cluster.stored<Pod>('/registry/pods/')[0]?.spec.nodeName;
  cluster.ask(
    'PATCH',
    `/api/v1/nodes/${target}`,
    { spec: { unschedulable: true } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.act({ do: 'isolate', target });
  const after = (gracePeriodSeconds: number) => () => {
    cluster.ask('DELETE', '/api/v1/namespaces/default/pods/web-0', { gracePeriodSeconds });
    cluster.for(8);
    judgeIdentities(cluster);
  };
  expect(after(1)).not.toThrow();
  expect(after(0)).toThrow('one identity twice');
});

/** A Job whose first pod on each node fails, and whose pods somebody deletes the moment they end. */
function count(seed: number, faults: readonly Fault[]): void {
  const images = { work: { exits: 1, after: '1s', first: 1 } };
  const cluster = new KubeCluster({ cluster: { ...CLUSTER, images }, seed, ready: 6 });
  const ends = new Map<string, string | undefined>();
  let revision = 0;
  let job: BatchJob | undefined;
  const { until, suffer } = ordeal(cluster, () => {
    const store =
      cluster.events.at(-1)?.to.startsWith('etcd/') && newestStore(membersIn(cluster.world));
    if (!store || store.revision <= revision) return;
    revision = store.revision;
    [job] = cluster.stored<BatchJob>('/registry/jobs/');
    // A pod that ends after its Job is nobody's to count.
    if (job === undefined || endOf(job) !== null) return;
    for (const pod of cluster.stored<Pod>('/registry/pods/').filter(hasEnded)) {
      if (ends.has(keyOf(pod))) continue;
      ends.set(keyOf(pod), pod.status.phase);
      const ask = {
        method: 'DELETE',
        path: `/api/v1/namespaces/default/pods/${pod.metadata.name}`,
      };
      cluster.tell('kubectl/kubectl', { type: 'ASK', ask } as never);
    }
  });
  const spec = { completions: 5, parallelism: 3, backoffLimit: 99 };
  cluster.type({
    do: 'apply',
    objects: [batchJob('j', '', spec, { containers: [{ name: 'c', image: 'work' }] })],
  });
  // Chance seldom hits the milliseconds in which a pod has gone and is not counted yet: every other run aims at them.
  if (seed % 2 === 0) {
    until(() => cluster.stored<Pod>('/registry/pods/').filter(hasEnded).length < ends.size, 30);
    const managers = MACHINES.filter((name) => name.startsWith('controller'));
    suffer(managers.map((target) => ({ kind: 'crash', target, after: 0, lasts: 100 })));
  }
  suffer(faults);
  until(() => job !== undefined && endOf(job) !== null, 1_500);
  // After a lost answer there may be a pod too many. Whether it counts depends on whether its dismissal got through.
  const dismissed = cluster.events
    .flatMap(({ notes }) => notes)
    .flatMap(({ reason, data }) => (reason === 'jobPodsDismissed' ? data.pods : []));
  const { succeeded = 0, failed = 0, uncountedTerminatedPods } = job?.status ?? {};
  for (const [phase, told] of Object.entries({ Succeeded: succeeded, Failed: failed })) {
    const pods = [...ends.keys()].filter((key) => ends.get(key) === phase);
    expect(told, phase).toBeLessThanOrEqual(pods.length);
    expect(told, phase).toBeGreaterThanOrEqual(
      pods.filter((key) => !dismissed.includes(key)).length,
    );
  }
  expect([succeeded >= spec.completions, uncountedTerminatedPods]).toEqual([true, {}]);
}

it(
  'a Job counts each pod once, whatever goes wrong',
  () => {
    const faults = fc.array(fault, { minLength: 4, maxLength: 10 });
    fc.assert(fc.property(fc.nat(1_000), faults, count), {
      numRuns: process.env.ORRERY_FULL === '1' ? 60 : 1,
    });
  },
  PATIENCE,
);

it('an API server whose try to connect to etcd was lost tries again', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });
  cluster.act({ do: 'isolate', target: 'e1' });
  cluster.for(12);
  cluster.act(MEND('e1'));
  expect(cluster.ask('GET', '/api/v1/namespaces/default').code).toBe(200);
});

it('four pods are replaced in the steps that were recorded of the real controllers', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 3 }, ready: 6 });
  cluster.type({ do: 'apply', objects: [version('v1', 4)] });
  cluster.for(10);
  const before = cluster.events.length;
  cluster.type({ do: 'apply', objects: [version('v2', 4)] });
  cluster.for(30);
  const [newest] = cluster
    .stored<ReplicaSet>('/registry/replicasets/')
    .filter(({ spec }) => spec.template.spec.containers[0]?.image === 'v2');
  const steps = cluster.events
    .slice(before)
    .flatMap(({ notes }) => notes)
    .filter(({ reason }) => reason === 'scaled')
    .map(({ data }) => `${data.replicaSet === newest?.metadata.name ? 'new' : 'old'} ${data.to}`);
  expect(steps).toEqual(['new 1', 'old 3', 'new 2', 'old 2', 'new 3', 'old 1', 'new 4', 'old 0']);
});

it('an update does not count on old pods that were told to go and are still reported', () => {
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 5 } };
  const deployment = { spec: { replicas: 10, strategy } } as Deployment;
  const set = (replicas: number, availableReplicas: number) =>
    ({ spec: { replicas }, status: { availableReplicas } }) as ReplicaSet;
  expect(shrinkOld(deployment, [set(7, 10)], set(8, 4))).toEqual([]);
  expect(shrinkOld(deployment, [set(7, 7)], set(8, 4))).toMatchObject([{ to: 6 }]);
});
