import { expect, it, onTestFinished } from 'vitest';
import { createChart } from '../../../../../src/sim/base/kernel/statechart';
import { attemptChart } from '../../../../../src/sim/control-plane/scheduler/framework/attemptChart';
import {
  observePods,
  type PodDecision,
} from '../../../../../src/sim/control-plane/scheduler/framework/podChart';
import { queueChart } from '../../../../../src/sim/control-plane/scheduler/framework/queueChart';
import { loadCel } from '../../../../../src/sim/control-plane/scheduler/plugins/expression';
import { KubeCluster } from '../../../../support/kubeCluster';

const SCHEDULER = 'scheduler/scheduler';
const HERE = '/api/v1/namespaces/default';
const ON_A = { nodeSelector: { name: 'a' } };

await loadCel();

/** Two nodes of 2 CPUs without kubelets, and no leader elections, so that idle time is cheap. */
function bootCluster(kubeVersion: string): KubeCluster {
  const profiles = [
    {
      schedulerName: 'default-scheduler',
      pluginConfig: [{ name: 'VolumeBinding', args: { bindTimeoutSeconds: 1 } }],
    },
    {
      schedulerName: 'faulty',
      plugins: { score: { enabled: [{ name: 'Expression', weight: 1 }] } },
      pluginConfig: [{ name: 'Expression', args: { expression: '101' } }],
    },
  ];
  const cluster = new KubeCluster({
    kubeVersion,
    cluster: {
      nodes: 0,
      etcd: { members: 1 },
      controllers: { flags: { 'leader-elect': false, 'node-startup-grace-period': '1h' } },
      scheduler: { profiles, leaderElection: { leaderElect: false } },
    },
  });
  for (const name of ['a', 'b']) addNode(cluster, name, '2');
  cluster.runFor(1);
  return cluster;
}

function addNode(cluster: KubeCluster, name: string, cpu: string): void {
  const status = { allocatable: { cpu, memory: '4Gi', pods: '110' } };
  cluster.create('/api/v1/nodes', { kind: 'Node', metadata: { name, labels: { name } }, status });
  cluster.runFor(0.1);
}

function addPod(cluster: KubeCluster, name: string, cpu: string, spec = {}, metadata = {}): void {
  const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }];
  const pod = { kind: 'Pod', metadata: { name, ...metadata }, spec: { containers, ...spec } };
  cluster.create(`${HERE}/pods`, pod);
  cluster.runFor(0.1);
}

function whilePaused(cluster: KubeCluster, work: () => void): void {
  cluster.send(SCHEDULER, { type: 'PAUSE' });
  work();
  cluster.send(SCHEDULER, { type: 'RESUME' });
}

const withClaim = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const current = bootCluster('1.34.9');
const old = bootCluster('1.32.0');

const STORIES: Readonly<Record<string, (cluster: KubeCluster) => void>> = {
  scored: (cluster) => {
    addPod(cluster, 'first', '1', ON_A);
    addPod(cluster, 'second', '500m');
  },
  gated: (cluster) => addPod(cluster, 'web', '1', { schedulingGates: [{ name: 'example.com/x' }] }),
  missingClaim: (cluster) => addPod(cluster, 'web', '1', withClaim),
  scoreError: (cluster) => addPod(cluster, 'web', '1', { schedulerName: 'faulty' }),
  preemption: (cluster) => {
    addPod(cluster, 'low', '2', ON_A);
    addPod(cluster, 'high', '2', { ...ON_A, priorityClassName: 'system-node-critical' });
  },
  nodeAddedDuringBackoff: (cluster) => {
    addPod(cluster, 'web', '3');
    addNode(cluster, 'big', '4');
  },
  nodeAddedDuringAttempt: (cluster) =>
    whilePaused(cluster, () => {
      addPod(cluster, 'web', '3');
      addNode(cluster, 'big', '4');
    }),
  deletedWhileWaiting: (cluster) => {
    addPod(cluster, 'web', '3', {}, { finalizers: ['example.com/keep'] });
    cluster.request('DELETE', `${HERE}/pods/web`);
    cluster.runFor(2);
    addNode(cluster, 'big', '4');
  },
  boundByAnother: (cluster) =>
    whilePaused(cluster, () => {
      addPod(cluster, 'web', '1');
      const binding = { kind: 'Binding', metadata: { name: 'web' }, target: { name: 'a' } };
      cluster.create(`${HERE}/pods/web/binding`, binding);
    }),
  volumeNeverProvisioned: (cluster) => {
    cluster.create('/apis/storage.k8s.io/v1/storageclasses', {
      kind: 'StorageClass',
      metadata: { name: 'late' },
      provisioner: 'example.com/absent',
      volumeBindingMode: 'WaitForFirstConsumer',
    });
    const resources = { requests: { storage: '1Gi' } };
    cluster.create(`${HERE}/persistentvolumeclaims`, {
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources, storageClassName: 'late' },
    });
    addPod(cluster, 'web', '1', withClaim);
  },
  // The end of one pod's backoff flushes the queue while another pod is unschedulable.
  besideBackoff: (cluster) => {
    addPod(cluster, 'web', '3');
    addPod(cluster, 'other', '1', { schedulerName: 'faulty' });
  },
  fiveMinutes: (cluster) => {
    addPod(cluster, 'web', '3');
    cluster.runFor(330);
  },
};

/** Returns what the cluster can see of a story: the scheduler's requests, with their times. */
function play(story: string, start = current): string[] {
  const cluster = start.fork();
  STORIES[story]?.(cluster);
  cluster.runFor(2.5);
  return cluster.events
    .filter(({ from, body }) => from === SCHEDULER && body.type === 'ApiRequest')
    .map(({ at, body }) => `${at} ${JSON.stringify(body)}`);
}

const decisions: PodDecision[] = [];
const requests = observePods({ onDecision: (made) => decisions.push(made), onRequest() {} }, () => {
  // Before 1.33, a pod waits until its backoff ends.
  play('nodeAddedDuringBackoff', old);
  return Object.fromEntries(Object.keys(STORIES).map((story) => [story, play(story)]));
});
const CHARTS = [attemptChart, queueChart];

it('takes every transition of both statecharts in real runs', () => {
  const taken = new Set(decisions.map(({ taken }) => taken));
  const transitions = CHARTS.flatMap(({ shape }) => shape.transitions);
  expect(transitions.filter((transition) => !taken.has(transition))).toEqual([]);
});

it('chooses the same transitions as XState does', () => {
  const charts = new Map(CHARTS.map(({ definition }) => [definition.id, createChart(definition)]));
  for (const { chartId, state, alternatives, taken, facts } of decisions) {
    const event = { type: alternatives[0]?.event ?? '' };
    expect(charts.get(chartId)?.getTransitionId({ value: state, context: facts }, event)).toBe(
      taken?.id ?? '',
    );
  }
});

/** For each guard, a story and the answer that replaces the real one. */
const REPLACEMENTS: Readonly<Record<string, readonly [story: string, answer: boolean]>> = {
  skipPodSchedule: ['deletedWhileWaiting', false],
  podRejected: ['missingClaim', false],
  noFeasibleNode: ['scored', true],
  oneFeasibleNode: ['scored', false],
  scoreFailed: ['scored', true],
  preemptionHelps: ['preemption', false],
  preBindFailed: ['scored', true],
  volumesPending: ['volumeNeverProvisioned', false],
  bindFailed: ['boundByAnother', false],
  isGated: ['gated', false],
  endedInError: ['scoreError', false],
  eventMayHelp: ['nodeAddedDuringBackoff', false],
  waitedTooLong: ['besideBackoff', true],
  backoffEnded: ['volumeNeverProvisioned', true],
  popsFromBackoff: ['nodeAddedDuringBackoff', false],
};

it.each(
  CHARTS.flatMap(({ definition: { implementations } }) =>
    Object.keys(implementations.guards).map((guard) => [guard, implementations.guards] as const),
  ),
)('sends other requests if the guard %s answers differently', (guard, guards) => {
  const [story, answer] = REPLACEMENTS[guard] ?? expect.fail('the guard has no story');
  const original = guards[guard];
  onTestFinished(() => {
    guards[guard] = original;
  });
  guards[guard] = () => answer;
  expect(play(story)).not.toEqual(requests[story] ?? expect.fail('no such story'));
});
