import { expect, it } from 'vitest';
import { getNodeClusterEvents } from '../../../../../src/sim/control-plane/scheduler/framework/clusterEvents';
import {
  type AttemptOutcome,
  addPod,
  EMPTY_QUEUE,
  flushQueue,
  getNextFlushTime,
  popPod,
  type QueueClock,
  removePod,
  requeueOnEvent,
  requeuePod,
  setNominatedNode,
  updatePod,
} from '../../../../../src/sim/control-plane/scheduler/framework/schedulingQueue';
import { DEFAULT_CONFIGURATION } from '../../../../../src/sim/control-plane/scheduler/schedulerConfig';
import type {
  ClusterEvent,
  SchedulingQueue,
} from '../../../../../src/sim/control-plane/scheduler/types';
import type { Node, Pod, PodSpec } from '../../../../../src/sim/kube/api/types';

const SECOND = 1_000_000;

function clockAt(seconds: number, featureGates = {}): QueueClock {
  return {
    event: 0,
    now: seconds * SECOND,
    epoch: 0,
    configuration: DEFAULT_CONFIGURATION,
    release: { minor: 34, patch: 9, featureGates },
  };
}

function createPod(name: string, spec: Partial<PodSpec> = {}): Pod {
  const resources = { requests: { cpu: '2' } };
  const containers = [{ name: 'app', resources }];
  const metadata = { name, namespace: 'default' };
  return { kind: 'Pod', metadata, spec: { containers, ...spec } } as unknown as Pod;
}

function createNode(cpu: string, spec: Node['spec'] = {}): Node {
  const status = { allocatable: { cpu, memory: '4Gi', pods: '110' } };
  return { kind: 'Node', metadata: { name: 'node-a' }, spec, status } as unknown as Node;
}

const nodeAddedEvent = (after: Node): ClusterEvent => ({
  resource: 'Node',
  action: 'Add',
  before: null,
  after,
});

/** Returns a queue with one pod that was tried once and rejected. */
function createQueueAfterFailure(
  clock: QueueClock,
  ending: Partial<AttemptOutcome> = {},
): SchedulingQueue {
  const popped = popPod(addPod(EMPTY_QUEUE, createPod('web'), clock), clock);
  if (popped === null) throw new Error('it is its turn');
  const fullEnding = { refusedBy: ['NodeResourcesFit'], events: [], last: null, ...ending };
  return requeuePod(popped[0], popped[1], fullEnding, clock);
}

const getSubqueue = (queue: SchedulingQueue) => queue.pods.get('default/web')?.subQueue;

it('pops the highest-priority pod first, then the oldest', () => {
  let queue = EMPTY_QUEUE;
  const pods = [
    createPod('a'),
    createPod('vital', { priority: 9 }),
    createPod('b'),
    createPod('low', { priority: -1 }),
  ];
  for (const pod of pods) queue = addPod(queue, pod, clockAt(1));
  const order: string[] = [];
  for (let next = popPod(queue, clockAt(1)); next !== null; next = popPod(next[0], clockAt(1)))
    order.push(next[1].pod.metadata.name);
  expect(order).toEqual(['vital', 'a', 'b', 'low']);
});

it('requeues a pod only on events that matter to the plugin that rejected it', () => {
  const queue = createQueueAfterFailure(clockAt(0));
  const wake = (event: ClusterEvent) => getSubqueue(requeueOnEvent(queue, event, clockAt(60)));
  expect(wake(nodeAddedEvent(createNode('1')))).toBe('unschedulablePods');
  expect(wake(nodeAddedEvent(createNode('4')))).toBe('activeQ');
  const taints = [{ key: 'team', effect: 'NoSchedule' }] as const;
  const [untainted] = getNodeClusterEvents(createNode('4', { taints }), createNode('4'));
  const [larger] = getNodeClusterEvents(createNode('1'), createNode('4'));
  expect(untainted && wake(untainted)).toBe('unschedulablePods');
  expect(larger && wake(larger)).toBe('activeQ');
});

it('takes into account events that happened while a pod was being scheduled', () => {
  const events = [nodeAddedEvent(createNode('4'))];
  expect(getSubqueue(createQueueAfterFailure(clockAt(0), { events }))).toBe('backoffQ');
});

it('pops from the backoff queue when the active queue is empty, but not after an error', () => {
  const events = [nodeAddedEvent(createNode('4'))];
  const early = (ending: Partial<AttemptOutcome>, gates = {}) =>
    popPod(createQueueAfterFailure(clockAt(0, gates), ending), clockAt(0.5, gates)) !== null;
  expect(early({ events })).toBe(true);
  expect(early({ events }, { SchedulerPopFromBackoffQ: false })).toBe(false);
  expect(early({ refusedBy: [] })).toBe(false);
});

it('retries a pod that has been unschedulable for more than five minutes', () => {
  const queue = createQueueAfterFailure(clockAt(10));
  const due = getNextFlushTime(queue, 0, clockAt(10));
  // The flush runs every 30 s.
  expect(due).toBe(330 * SECOND);
  expect(getSubqueue(flushQueue(queue, 0, clockAt(329)))).toBe('unschedulablePods');
  expect(getSubqueue(flushQueue(queue, 0, clockAt(330)))).toBe('activeQ');
});

it('holds a gated pod indefinitely', () => {
  const gated = addPod(
    EMPTY_QUEUE,
    createPod('web', { schedulingGates: [{ name: 'quota' }] }),
    clockAt(0),
  );
  expect([popPod(gated, clockAt(0)), getNextFlushTime(gated, 0, clockAt(0))]).toEqual([null, null]);
});

it('backs off for the configured time, rounded up to the next whole second', () => {
  const configuration = { ...DEFAULT_CONFIGURATION, podInitialBackoffSeconds: 3 };
  const clock = { ...clockAt(0.5, { SchedulerPopFromBackoffQ: false }), configuration };
  expect(getNextFlushTime(createQueueAfterFailure(clock, { refusedBy: [] }), 0, clock)).toBe(
    4 * SECOND,
  );
});

it('requeues a pod on any event if its plugin registers no events', () => {
  const after = (plugin: string) =>
    getSubqueue(
      requeueOnEvent(
        createQueueAfterFailure(clockAt(1), { refusedBy: [plugin] }),
        nodeAddedEvent(createNode('1')),
        clockAt(9),
      ),
    );
  expect(after('NodeResourcesFit')).toBe('unschedulablePods');
  expect(after('DynamicResources')).toBe('activeQ');
});

it('keeps a nomination through an update, until the pod is removed', () => {
  const pod = createPod('web');
  const nominated = setNominatedNode(addPod(EMPTY_QUEUE, pod, clockAt(0)), pod, 'node-a');
  const updated = updatePod(nominated, { ...pod }, [], clockAt(1));
  expect(updated.nominated).toMatchObject([{ node: 'node-a' }]);
  const removed = removePod(updated, pod);
  expect([removed.nominated, popPod(removed, clockAt(1))]).toEqual([[], null]);
});

it('takes the nomination of a new pod from its status, and drops it when that is cleared', () => {
  const pod = { ...createPod('web'), status: { nominatedNodeName: 'node-a' } };
  const queue = addPod(EMPTY_QUEUE, pod, clockAt(0));
  expect(queue.nominated).toMatchObject([{ node: 'node-a' }]);
  expect(updatePod(queue, { ...pod, status: {} }, [], clockAt(1)).nominated).toEqual([]);
});

it('pops an active pod before a more important one that is backing off', () => {
  const queue = createQueueAfterFailure(clockAt(0), { events: [nodeAddedEvent(createNode('4'))] });
  const both = addPod(queue, createPod('low', { priority: -1 }), clockAt(0));
  expect(popPod(both, clockAt(0))?.[1].pod.metadata.name).toBe('low');
});

it('counts errors and rejections separately for the backoff, and forgets errors after a rejection', () => {
  let queue = addPod(EMPTY_QUEUE, createPod('web'), clockAt(0));
  const waits = [['NodeName'], ['NodeName'], [], [], ['NodeName'], []].map((refusedBy, i) => {
    const clock = clockAt(i * 1_000);
    const popped = popPod(flushQueue(queue, 0, clock), clock);
    if (popped === null) throw new Error('it is its turn');
    queue = requeuePod(...popped, { refusedBy, events: [], last: null }, clock);
    // The end is rounded up to the next second.
    return (Number(queue.pods.get('default/web')?.backoffEnd) - clock.now) / SECOND - 1;
  });
  expect(waits).toEqual([1, 2, 1, 2, 4, 1]);
});

it('does not let a gated pod delay the retry of an unschedulable one', () => {
  const gated = createPod('gated', { schedulingGates: [{ name: 'quota' }] });
  const queue = addPod(createQueueAfterFailure(clockAt(10)), gated, clockAt(0));
  expect(getNextFlushTime(queue, 0, clockAt(10))).toBe(330 * SECOND);
});
