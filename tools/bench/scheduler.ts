/** Benchmark of the scheduler. */

import { assert } from '../../src/sim/base/kernel/assert';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../src/sim/cluster/inspection/scheduler/review';
import { scheduler } from '../../src/sim/control-plane/scheduler/component';
import {
  findFeasibleNodes,
  runPostFilter,
  scoreNodes,
} from '../../src/sim/control-plane/scheduler/framework/algorithm';
import {
  confirmBinding,
  handleBindingResponse,
} from '../../src/sim/control-plane/scheduler/framework/binding';
import { advanceCycle, beginCycle } from '../../src/sim/control-plane/scheduler/framework/cycle';
import {
  buildNodeCache,
  createSnapshot,
  dropPod,
  placePod,
} from '../../src/sim/control-plane/scheduler/framework/nodeCache';
import { buildProfile } from '../../src/sim/control-plane/scheduler/framework/profile';
import {
  getQueueClock,
  type SchedulerContext,
  updateSchedulerState,
} from '../../src/sim/control-plane/scheduler/framework/schedulerContext';
import { addPod, popPod } from '../../src/sim/control-plane/scheduler/framework/schedulingQueue';
import type { NodeCache, SchedulerState } from '../../src/sim/control-plane/scheduler/types';
import { getObjectKey } from '../../src/sim/kube/api/api';
import type { Node, Pod } from '../../src/sim/kube/api/types';
import type { ApiResult } from '../../src/sim/kube/client/apiClient';
import { createIdleScenario } from './kubernetes';
import { type BenchResults, measureCpuSeconds, quantile, roundTo } from './measure';
import { measureComputerSpeed } from './raft';

const NODE_COUNT = 5_000;
const RUNNING_POD_COUNT = 30_000;
const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

const labelSelector = { matchLabels: { app: 'web' } };
const SPREAD = {
  topologySpreadConstraints: [
    { topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector },
  ],
};
const ANTI_AFFINITY = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOSTNAME, labelSelector }],
    },
  },
};

/**
 * Measures pods scheduled per CPU second with 5,000 nodes and 30,000 pods, also relative to
 * workload W.
 */
export async function benchScheduler(): Promise<BenchResults> {
  const speed = await measureComputerSpeed();
  const [raft = 0] = Object.values(speed).map(Number);
  const initialState = scheduler.bootstrap(createIdleScenario(0).cluster, 42, [])[0]
    ?.state as SchedulerState; // The cluster has only one scheduler.
  const nodes = Array.from({ length: NODE_COUNT }, (_, i) => createNode(i));
  const running = Array.from({ length: RUNNING_POD_COUNT }, (_, i) =>
    createPod('old', i, `${100 + (i % 7) * 100}m`, { nodeName: `node-${i % NODE_COUNT}` }),
  );
  let snapshot = buildSnapshotFromObjects([]);
  const measureMillis = (work: () => void) => roundTo(measureCpuSeconds(work) * 1000, 0);
  const measureReview = (pod: Pod) =>
    measureMillis(() => reviewScheduling(buildProfile(initialState.release), pod, snapshot));
  const oneOffResults = {
    'snapshot of it all: ms': measureMillis(() => {
      snapshot = buildSnapshotFromObjects([...nodes, ...running]);
    }),
    'review, spread and apart: ms': measureReview(
      createPod('web', 0, '100m', { ...SPREAD, ...ANTI_AFFINITY }),
    ),
    'review, preempting: ms': measureReview(createPod('web', 0, '3', { priority: 1 })),
  };
  const state = { ...initialState, cache: buildNodeCache(nodes, running) };
  const measureRate = (
    name: string,
    podSpec: object,
    { place = scheduleWithAlgorithm, count = 2_000, cpu = '100m' } = {},
  ) => {
    // As for workload W: one warm-up run, then the median of five.
    const [, ...seconds] = Array.from({ length: 6 }, () => {
      const pods = Array.from({ length: count }, (_, i) => createPod('web', i, cpu, podSpec));
      return measureCpuSeconds(() => {
        const { placed } = place(state, pods);
        assert(
          pods.every((pod) => placed.has(getObjectKey(pod))),
          'each pod has got a node',
        );
      });
    });
    const perSecond = count / quantile(seconds, 0.5);
    return {
      [`${name}: pods per CPU s`]: roundTo(perSecond, 0),
      [`${name}: of workload W`]: roundTo(perSecond / raft),
    };
  };
  return {
    ...speed,
    ...measureRate('plain', {}),
    ...measureRate('hard zone spread', SPREAD),
    ...measureRate('anti-affinity', ANTI_AFFINITY, { count: 1_000 }),
    ...measureRate('preemption', { priority: 1 }, { count: 15, cpu: '3' }),
    ...measureRate('cycle machines', {}, { place: scheduleWithCycles }),
    ...oneOffResults,
  };
}

/** Runs only the scheduling algorithm. Preemption victims disappear immediately. */
function scheduleWithAlgorithm(
  { cache: before, release }: SchedulerState,
  pods: readonly Pod[],
): NodeCache {
  const profile = buildProfile(release);
  let next = 0;
  return pods.reduce((cache, pod) => {
    const snapshot = createSnapshot(cache, next);
    const filterResult = findFeasibleNodes(profile, pod, snapshot);
    next = filterResult.next;
    const [best] = scoreNodes(profile, pod, filterResult, { snapshot }).tied;
    if (best !== undefined) return placePod(cache, pod, best);
    const { preemption } = runPostFilter(profile, pod, snapshot, filterResult);
    if (preemption === null) return cache;
    return placePod(
      preemption.victims.map(getObjectKey).reduce(dropPod, cache),
      pod,
      preemption.node,
    );
  }, before);
}

/**
 * Includes the queue, both statecharts, notes and requests. There is no API server, and every
 * binding succeeds.
 */
function scheduleWithCycles(state: SchedulerState, pods: readonly Pod[]): NodeCache {
  // The cycles read only these fields of an event and a response.
  const event = { id: 0 } as SchedulerContext['event'];
  const ctx: SchedulerContext = { now: 0, self: 'scheduler/scheduler', event, state, effects: [] };
  updateSchedulerState(ctx, {
    queue: pods.reduce((nextQueue, pod) => addPod(nextQueue, pod, getQueueClock(ctx)), state.queue),
  });
  for (;;) {
    const popped = popPod(ctx.state.queue, getQueueClock(ctx));
    if (popped === null) return ctx.state.cache;
    const [queue, queued] = popped;
    const { pod } = queued;
    updateSchedulerState(ctx, { queue, connection: state.connection });
    beginCycle(ctx, queued);
    while (ctx.state.cycle !== null) advanceCycle(ctx);
    const what = { type: 'BOUND', key: getObjectKey(pod), uid: pod.metadata.uid };
    handleBindingResponse(ctx, { what, error: '' } as unknown as ApiResult);
    confirmBinding(ctx, pod);
    ctx.effects.length = 0;
  }
}

/** Objects from an API server are parsed JSON and share no references. */
function deepCopy<O>(object: object): O {
  return JSON.parse(JSON.stringify(object));
}

function createNode(i: number): Node {
  const name = `node-${i}`;
  return deepCopy({
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, [ZONE]: `zone-${i % 3}` } },
    spec: {},
    status: { allocatable: { cpu: '4', memory: '32Gi', pods: '110' } },
  });
}

function createPod(app: string, i: number, cpu: string, spec: object): Pod {
  const name = `${app}-${i}`;
  const resources = { requests: { cpu, memory: '500Mi' } };
  return deepCopy({
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name, labels: { app } },
    spec: { containers: [{ name: app, image: `${app}:1`, resources }], ...spec },
  });
}
