import { scheduler } from '../../components/scheduler/part';
import { reviewOf, snapshotFrom } from '../../components/scheduler/review';
import {
  findFeasibleNodes,
  runPostFilter,
  scoreNodes,
} from '../../components/scheduler/sim/algorithm';
import { confirmBinding, hearBinding } from '../../components/scheduler/sim/binding';
import { beginCycle, proceed } from '../../components/scheduler/sim/cycle';
import { cacheOf, dropPod, placePod, snapshotOf } from '../../components/scheduler/sim/nodeCache';
import { profileOf } from '../../components/scheduler/sim/profile';
import { clockOf, type SchedulerTurn, set } from '../../components/scheduler/sim/schedulerTurn';
import { addPod, popPod } from '../../components/scheduler/sim/schedulingQueue';
import type { NodeCache, SchedulerState } from '../../components/scheduler/types';
import { assert } from '../../kernel/assert';
import { keyOf } from '../../kube/api';
import type { Answer } from '../../kube/client/apiClient';
import type { Node, Pod } from '../../kube/types';
import { atRest } from './kubernetes';
import { cpuSeconds, type Figures, quantile, rounded } from './measure';
import { machineSpeed } from './raft';

const NODES = 5_000;
const RUNNING = 30_000;
const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

const labelSelector = { matchLabels: { app: 'web' } };
const SPREAD = {
  topologySpreadConstraints: [
    { topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector },
  ],
};
const APART = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOSTNAME, labelSelector }],
    },
  },
};

/** Pods that get their nodes in a processor second, among 5,000 nodes with 30,000 pods, and that against workload W. */
export async function benchScheduler(): Promise<Figures> {
  const speed = await machineSpeed();
  const [raft = 0] = Object.values(speed).map(Number);
  const founded = scheduler.found(atRest(0).cluster, 42, [])[0]?.state as SchedulerState; // the only one
  const nodes = Array.from({ length: NODES }, (_, i) => nodeOf(i));
  const running = Array.from({ length: RUNNING }, (_, i) =>
    podOf('old', i, `${100 + (i % 7) * 100}m`, { nodeName: `node-${i % NODES}` }),
  );
  let snapshot = snapshotFrom([]);
  const millis = (work: () => void) => rounded(cpuSeconds(work) * 1000, 0);
  const review = (pod: Pod) => millis(() => reviewOf(profileOf(founded.release), pod, snapshot));
  const once = {
    'snapshot of it all: ms': millis(() => {
      snapshot = snapshotFrom([...nodes, ...running]);
    }),
    'review, spread and apart: ms': review(podOf('web', 0, '100m', { ...SPREAD, ...APART })),
    'review, preempting: ms': review(podOf('web', 0, '3', { priority: 1 })),
  };
  const state = { ...founded, cache: cacheOf(nodes, running) };
  const rate = (
    name: string,
    wishes: object,
    { place = search, count = 2_000, cpu = '100m' } = {},
  ) => {
    // As with W: once to warm up, then the median of five.
    const [, ...seconds] = Array.from({ length: 6 }, () => {
      const pods = Array.from({ length: count }, (_, i) => podOf('web', i, cpu, wishes));
      return cpuSeconds(() => {
        const { placed } = place(state, pods);
        assert(
          pods.every((pod) => placed.has(keyOf(pod))),
          'each pod has got a node',
        );
      });
    });
    const perSecond = count / quantile(seconds, 0.5);
    return {
      [`${name}: pods per CPU s`]: rounded(perSecond, 0),
      [`${name}: of workload W`]: rounded(perSecond / raft),
    };
  };
  return {
    ...speed,
    ...rate('plain', {}),
    ...rate('hard zone spread', SPREAD),
    ...rate('anti-affinity', APART, { count: 1_000 }),
    ...rate('preemption', { priority: 1 }, { count: 15, cpu: '3' }),
    ...rate('cycle machines', {}, { place: cycle }),
    ...once,
  };
}

/** The algorithm alone; victims are gone at once. */
function search({ cache: before, release }: SchedulerState, pods: readonly Pod[]): NodeCache {
  const profile = profileOf(release);
  let next = 0;
  return pods.reduce((cache, pod) => {
    const snapshot = snapshotOf(cache, next);
    const found = findFeasibleNodes(profile, pod, snapshot);
    next = found.next;
    const [best] = scoreNodes(profile, pod, found, { snapshot }).tied;
    if (best !== undefined) return placePod(cache, pod, best);
    const { preemption } = runPostFilter(profile, pod, snapshot, found);
    if (preemption === null) return cache;
    return placePod(preemption.victims.map(keyOf).reduce(dropPod, cache), pod, preemption.node);
  }, before);
}

/** With queue, both charts, notes and requests; there is no API server, and each binding counts as granted. */
function cycle(state: SchedulerState, pods: readonly Pod[]): NodeCache {
  // Of an event and of an answer the cycles read no more than this.
  const event = { id: 0 } as SchedulerTurn['event'];
  const turn: SchedulerTurn = { now: 0, self: 'scheduler/scheduler', event, state, effects: [] };
  set(turn, { queue: pods.reduce((all, pod) => addPod(all, pod, clockOf(turn)), state.queue) });
  for (;;) {
    const popped = popPod(turn.state.queue, state);
    if (popped === null) return turn.state.cache;
    const [queue, queued] = popped;
    const { pod } = queued;
    set(turn, { queue, connection: state.connection });
    beginCycle(turn, queued);
    while (turn.state.cycle !== null) proceed(turn);
    const what = { type: 'BOUND', key: keyOf(pod), uid: pod.metadata.uid };
    hearBinding(turn, { what, error: '' } as unknown as Answer);
    confirmBinding(turn, pod);
    turn.effects.length = 0;
  }
}

/** As they come from an API server: parsed, and sharing nothing. */
function parsed<O>(object: object): O {
  return JSON.parse(JSON.stringify(object));
}

function nodeOf(i: number): Node {
  const name = `node-${i}`;
  return parsed({
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, [ZONE]: `zone-${i % 3}` } },
    spec: {},
    status: { allocatable: { cpu: '4', memory: '32Gi', pods: '110' } },
  });
}

function podOf(app: string, i: number, cpu: string, spec: object): Pod {
  const name = `${app}-${i}`;
  const resources = { requests: { cpu, memory: '500Mi' } };
  return parsed({
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name, labels: { app } },
    spec: { containers: [{ name: app, image: `${app}:1`, resources }], ...spec },
  });
}
