/** What a host does with a request for one of its pods, and with the load that it causes. */

import { describe, expect, test } from 'vitest';
import type { KubeletContext } from '../../../../../src/sim/nodes/host/kubeletContext';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { handlePodRequest } from '../../../../../src/sim/nodes/kubelet/podRequests';
import { handleCharge } from '../../../../../src/sim/nodes/kubelet/serving/changeWork';
import { KubeCluster } from '../../../../support/kubeCluster';

const SELF = 'kubelet/node-a';

const toPod = (name: string, image: string, limits?: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name, image, resources: { limits } }] },
});

const cluster = new KubeCluster({
  cluster: {
    nodes: 1,
    etcd: { members: 1 },
    images: {
      shop: { size: '1M', perRequest: { cpu: '10ms', memory: '1Mi' } },
      front: { size: '1M', perRequest: { calls: ['gone'] } },
    },
  },
  objects: [
    toPod('limited', 'shop', { memory: '100Mi' }),
    toPod('unlimited', 'shop'),
    toPod('front', 'front'),
  ],
  ready: 10,
});
const HOST = cluster.getState<KubeletState>(SELF);
const POWERED_OFF = { ...HOST, machine: { ...HOST.machine, offSince: 0 } };

function findPod({ machine }: KubeletState, name: string) {
  return [...machine.pods.values()].find((pod) => pod.name === name) ?? expect.fail(name);
}

function createContext(state: KubeletState, body: object = {}): KubeletContext {
  const { entities, at } = cluster.world;
  const event = { id: 1, from: 'kube-proxy/node-b', body };
  return { state, self: SELF, now: at, entities, event, effects: [] } as unknown as KubeletContext;
}

const listBodies = ({ effects }: KubeletContext) =>
  effects.flatMap((effect) => ('body' in effect ? effect.body : []));

describe('a request', () => {
  /** Returns the response, and the CPU time that the pod has yet to spend afterward. */
  function send({ pod = 'limited', request = {}, call = {}, state = HOST }) {
    const host = findPod(HOST, pod).sandbox?.address;
    const ctx = createContext(state, {
      type: 'PodRequest',
      request: { kind: 'http', host, port: 80, method: 'GET', path: '/', timeout: 0, ...request },
      ...call,
    });
    handlePodRequest(ctx);
    const response = listBodies(ctx).find(({ type }) => type === 'PodResponse');
    return { response, backlog: findPod(ctx.state, pod).containers[0]?.work?.backlog ?? 0 };
  }

  test('takes its CPU time, and adds it to the backlog', () => {
    expect(send({})).toMatchObject({
      response: { reply: { kind: 'response', status: 200 }, delay: 10_000 },
      backlog: 10_000,
    });
  });

  test.each([
    ['is the sample of a flow', { call: { flow: { key: 'users', perSecond: 1 } } }, 'response'],
    ['only measures the network', { call: { askedAt: 0 } }, 'response'],
    ['only connects', { request: { kind: 'connect' } }, 'connected'],
    ['is for a closed port of the host', { request: { host: HOST.address } }, 'refused'],
  ])('adds no work if it %s', (_case, situation, kind) => {
    expect(send(situation)).toMatchObject({ response: { reply: { kind } }, backlog: 0 });
  });

  test('is skipped if its client would give up before the response', () => {
    const failure = { reason: 'overloaded', pod: 'default/limited' };
    expect(send({ request: { timeout: 10_000 } })).toMatchObject({
      response: { reply: { kind: 'timeout' }, failure },
      backlog: 0,
    });
    expect(send({ request: { timeout: 10_001 } }).response).toHaveProperty('reply.status', 200);
  });

  test("gets 503 if one of the program's own calls fails", () => {
    expect(send({ pod: 'front' }).response).toMatchObject({
      reply: { status: 503 },
      failedCall: { pod: 'default/front', host: 'gone' },
    });
  });

  test.each([
    ['no pod has the address', { request: { host: '10.244.9.9' } }],
    ['the host is off', { state: POWERED_OFF }],
  ])('gets no response if %s', (_case, situation) => {
    expect(send(situation).response).toBeUndefined();
  });
});

describe('a flow of requests that take 1Mi each', () => {
  function charge(name: string, perSecond: number, state = HOST) {
    const ctx = createContext(state);
    const { uid, containers } = findPod(state, name);
    const containerId = containers[0]?.id ?? '';
    handleCharge(ctx, { type: 'CHARGE', uid, containerId, requests: { key: 'users', perSecond } });
    return ctx;
  }

  test.each([
    ['limited', 0.5, undefined, []],
    ['limited', 1, undefined, ['MEMORY_GREW']],
    ['limited', 100, undefined, ['MEMORY_GREW']],
    ['limited', 101, 'OOMKilled', ['CONTAINERS_CHANGED']],
    ['unlimited', 101, undefined, ['MEMORY_GREW']],
  ])('to the pod %s at %d per second gives the end %s, and %j', (name, rate, reason, messages) => {
    const ctx = charge(name, rate);
    expect(findPod(ctx.state, name).containers[0]?.end?.reason).toBe(reason);
    expect(listBodies(ctx).map(({ type }) => type)).toEqual(messages);
  });

  test('does not load a container that has ended, or a host that is off', () => {
    for (const state of [charge('limited', 101).state, POWERED_OFF])
      expect(charge('limited', 1, state).state).toBe(state);
  });
});
