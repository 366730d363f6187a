import { expect, it } from 'vitest';
import { DEFAULT_CONFIGURATION } from '../../../src/components/scheduler/schedulerConfig';
import { nodeEvents } from '../../../src/components/scheduler/sim/clusterEvents';
import {
  addPod,
  type Ending,
  flushQueue,
  NO_PODS,
  nextFlush,
  popPod,
  type QueueClock,
  returnPod,
  wakePods,
} from '../../../src/components/scheduler/sim/schedulingQueue';
import type { ClusterEvent, SchedulingQueue } from '../../../src/components/scheduler/types';
import type { Node, Pod, PodSpec } from '../../../src/kube/types';

const SECOND = 1_000_000;

function at(seconds: number, featureGates = {}): QueueClock {
  return {
    event: 0,
    now: seconds * SECOND,
    epoch: 0,
    configuration: DEFAULT_CONFIGURATION,
    release: { minor: 34, patch: 9, featureGates },
  };
}

function podOf(name: string, spec: Partial<PodSpec> = {}): Pod {
  const resources = { requests: { cpu: '2' } };
  const containers = [{ name: 'app', resources }];
  const metadata = { name, namespace: 'default' };
  return { kind: 'Pod', metadata, spec: { containers, ...spec } } as unknown as Pod;
}

function nodeOf(cpu: string, spec: Node['spec'] = {}): Node {
  const status = { allocatable: { cpu, memory: '4Gi', pods: '110' } };
  return { kind: 'Node', metadata: { name: 'node-a' }, spec, status } as unknown as Node;
}

const added = (after: Node): ClusterEvent => ({
  resource: 'Node',
  action: 'Add',
  before: null,
  after,
});

/** A pod that was tried once, and refused. */
function refused(clock: QueueClock, ending: Partial<Ending> = {}): SchedulingQueue {
  const popped = popPod(addPod(NO_PODS, podOf('web'), clock), clock);
  if (popped === null) throw new Error('it is its turn');
  const whole = { refusedBy: ['NodeResourcesFit'], events: [], last: null, ...ending };
  return returnPod(popped[0], popped[1], whole, clock);
}

const partOf = (queue: SchedulingQueue) => queue.pods.get('default/web')?.part;

it('gives back the most important pod first, then the one that came first', () => {
  let queue = NO_PODS;
  const pods = [
    podOf('a'),
    podOf('vital', { priority: 9 }),
    podOf('b'),
    podOf('low', { priority: -1 }),
  ];
  for (const pod of pods) queue = addPod(queue, pod, at(1));
  const order: string[] = [];
  for (let next = popPod(queue, at(1)); next !== null; next = popPod(next[0], at(1)))
    order.push(next[1].pod.metadata.name);
  expect(order).toEqual(['vital', 'a', 'b', 'low']);
});

it('wakes a pod only by what the plugin that refused it waits for', () => {
  const queue = refused(at(0));
  const wake = (event: ClusterEvent) => partOf(wakePods(queue, event, at(60)));
  expect(wake(added(nodeOf('1')))).toBe('unschedulablePods');
  expect(wake(added(nodeOf('4')))).toBe('activeQ');
  const taints = [{ key: 'team', effect: 'NoSchedule' }] as const;
  const [untainted] = nodeEvents(nodeOf('4', { taints }), nodeOf('4'));
  const [larger] = nodeEvents(nodeOf('1'), nodeOf('4'));
  expect(untainted && wake(untainted)).toBe('unschedulablePods');
  expect(larger && wake(larger)).toBe('activeQ');
});

it('remembers what has happened while a pod was tried', () => {
  const events = [added(nodeOf('4'))];
  expect(partOf(refused(at(0), { events }))).toBe('backoffQ');
});

it('takes pods out of their back-off when it would be idle, but not after an error', () => {
  const events = [added(nodeOf('4'))];
  const early = (ending: Partial<Ending>, gates = {}) =>
    popPod(refused(at(0, gates), ending), at(0.5, gates)) !== null;
  expect(early({ events })).toBe(true);
  expect(early({ events }, { SchedulerPopFromBackoffQ: false })).toBe(false);
  expect(early({ refusedBy: [] })).toBe(false);
});

it('tries a pod again that has waited for more than five minutes', () => {
  const queue = refused(at(10));
  const due = nextFlush(queue, 0, at(10));
  // It looks each 30 s.
  expect(due).toBe(330 * SECOND);
  expect(partOf(flushQueue(queue, 0, at(329)))).toBe('unschedulablePods');
  expect(partOf(flushQueue(queue, 0, at(330)))).toBe('activeQ');
});

it('lets a pod with gates wait for ever', () => {
  const gated = addPod(NO_PODS, podOf('web', { schedulingGates: [{ name: 'quota' }] }), at(0));
  expect([popPod(gated, at(0)), nextFlush(gated, 0, at(0))]).toEqual([null, null]);
});

it('backs off for as long as it is configured, up to the next whole second', () => {
  const configuration = { ...DEFAULT_CONFIGURATION, podInitialBackoffSeconds: 3 };
  const clock = { ...at(0.5, { SchedulerPopFromBackoffQ: false }), configuration };
  expect(nextFlush(refused(clock, { refusedBy: [] }), 0, clock)).toBe(4 * SECOND);
});

it('any event wakes a pod whose plugin does not say what it waits for', () => {
  const after = (plugin: string) =>
    partOf(wakePods(refused(at(1), { refusedBy: [plugin] }), added(nodeOf('1')), at(9)));
  expect(after('NodeResourcesFit')).toBe('unschedulablePods');
  expect(after('DynamicResources')).toBe('activeQ');
});
