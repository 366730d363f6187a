/** The CPU, memory and waiting time that requests cost a container. */

import { expect, test } from 'vitest';
import type { Flow } from '../../../../../src/sim/kube/contract/podMessages';
import {
  charge,
  findOverload,
  findPayingContainer,
} from '../../../../../src/sim/nodes/dial/charges';
import type { DialWorld } from '../../../../../src/sim/nodes/dial/types';
import type { RuntimeContainer, RuntimePod } from '../../../../../src/sim/nodes/host/kubeletTypes';
import {
  advanceWork,
  getLostShare,
  getResponseTime,
  getWorkDemand,
  withRequests,
} from '../../../../../src/sim/nodes/host/serving/demand';
import { partial } from '../../../../support/partial';

/** Each request takes 10 ms. With 500m left beside the idle 100m, it serves 50 per second. */
const IDLE = partial<RuntimeContainer>({
  id: 'c',
  startedAt: 0,
  end: null,
  program: {
    ports: [80],
    respondsAfter: 5,
    uses: { milliCpu: 100, perRequest: { cpu: 10_000, bytes: 1_000 } },
  },
});
const AVAILABLE_MILLI_CPU = 600;

const toFlow = (perSecond: number): Flow => ({ key: 'users', perSecond });
const advance = (container: RuntimeContainer, now: number) =>
  advanceWork(container, AVAILABLE_MILLI_CPU, now);
/** The container after it has got these requests at the time 0. */
const receive = (requests: Flow | number): RuntimeContainer => ({
  ...IDLE,
  work: withRequests(IDLE, advance(IDLE, 0), requests),
});

test('a flow costs CPU and memory until it ends after 3 s', () => {
  expect(getWorkDemand(receive(toFlow(20)), 1e6)).toEqual({ milliCpu: 200, bytes: 20_000 });
  expect(getWorkDemand(receive(toFlow(20)), 3e6)).toEqual({ milliCpu: 0, bytes: 0 });
});

test('single requests are a rate over 10 s, which then fades', () => {
  const getMilliCpu = (seconds: number) => getWorkDemand(receive(100), seconds * 1e6).milliCpu;
  expect([0, 15, 20].map(getMilliCpu)).toEqual([100, 50, 0]);
});

test.each([
  [20, 1, { backlog: 0, spentCpu: 300_000 }],
  [20, 5, { backlog: 0, spentCpu: 1_100_000 }],
  [60, 1, { backlog: 100_000, spentCpu: 600_000 }],
  [200, 1, { backlog: 250_000, spentCpu: 600_000 }],
])('a flow of %i per second leaves, after %i s, %j', (perSecond, seconds, expected) => {
  expect(advance(receive(toFlow(perSecond)), seconds * 1e6)).toMatchObject(expected);
});

test('the excess is lost only once the queue is full', () => {
  expect(getLostShare(receive(toFlow(60)), 1e6)).toBe(0);
  expect(getLostShare(receive(toFlow(200)), 1e6)).toBe(0.75);
});

test('a request waits only for the backlog beyond a burst of 200 ms', () => {
  expect(getResponseTime(IDLE, advance(receive(5), 0))).toBe(10_000);
  expect(getResponseTime(IDLE, advance(receive(49), 0))).toBe(800_000);
});

test('a container pays for requests to its own port, once it responds', () => {
  const pod = partial<RuntimePod>({ containers: [IDLE] });
  expect(findPayingContainer(pod, 80, 5)).toBe(IDLE);
  expect(findPayingContainer(pod, 80, 4)).toBeUndefined();
  expect(findPayingContainer(pod, 81, 5)).toBeUndefined();
});

const TARGET = { node: 'a', ip: '10.244.0.2', port: 80, pod: 'default/web' };

function createWorld(container: RuntimeContainer, now: number): DialWorld {
  const pod = {
    namespace: 'default',
    name: 'web',
    sandbox: { isReady: true, address: TARGET.ip },
    containers: [container],
  };
  const state = { machine: { offSince: null, pods: new Map([['uid', pod]]) } };
  return { entities: new Map([['kubelet/a', { state }]]), now } as unknown as DialWorld;
}

test('the targets share a flow, and an unchanged one is renewed after half of its lifetime', () => {
  const chargeAt = (now: number, perSecond: number) =>
    charge(
      createWorld(receive(toFlow(20)), now),
      [TARGET, { ...TARGET, node: 'gone' }],
      toFlow(perSecond),
    );
  expect(chargeAt(1e6, 40)).toEqual([]);
  expect(chargeAt(1e6, 60)).toMatchObject([{ to: 'kubelet/a', body: { requests: toFlow(30) } }]);
  expect(chargeAt(1.5e6, 40)).toMatchObject([{ body: { requests: toFlow(20) } }]);
});

test('a request is lost if its random number is below the lost share', () => {
  const world = createWorld(receive(toFlow(200)), 1e6);
  expect(findOverload(world, TARGET, 0.74)).toEqual({ reason: 'overloaded', pod: 'default/web' });
  expect(findOverload(world, TARGET, 0.75)).toBeNull();
});
