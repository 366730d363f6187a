import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import { reportUsage } from '../../../../../src/sim/kube/component-base/containerUsage';
import { listHosts } from '../../../../../src/sim/nodes/host/hostLookup';
import { TRAFFIC_ID, type TrafficState } from '../../../../../src/sim/nodes/host/serviceTypes';
import {
  getServiceOutcomes,
  type ServiceOutcome,
} from '../../../../../src/sim/nodes/kube-proxy/outcome';
import { getHostUsage } from '../../../../../src/sim/nodes/kubelet/component';
import { readUsage } from '../../../../../src/sim/nodes/kubelet/programUsage';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const MIB = 2 ** 20;
const resources = { limits: { cpu: '500m', memory: '100Mi' } };
const toService = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app: name }, ports: [{ port: 80 }] },
});
const prices = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'prices', labels: { app: 'prices' } },
  spec: { containers: [{ name: 'prices', image: 'prices' }] },
};

function createCluster(perRequest: object, cluster: object = { nodes: 2 }, pod = {}): KubeCluster {
  const containers = [{ name: 'web', image: 'shop', resources }];
  const images = { shop: { perRequest }, prices: { perRequest: { cpu: '1ms' } } };
  return new KubeCluster({
    cluster: { ...cluster, images },
    objects: [
      webDeployment(2, '', { containers, ...pod }),
      toService('web'),
      prices,
      toService('prices'),
    ],
    ready: 'controlPlane' in cluster ? 25 : 10,
  });
}

function sendLoad(cluster: KubeCluster, weight: number, seconds: number, rate = 10): void {
  cluster.runAction({
    do: 'traffic',
    service: 'web',
    namespace: 'default',
    rate,
    weight,
    path: '/',
  });
  cluster.runFor(seconds);
}

const getUsers = ({ world }: KubeCluster) =>
  (getServiceOutcomes(world.entities, world.at)['default/web'] as ServiceOutcome).users;
const getTraffic = (cluster: KubeCluster) =>
  cluster.getState<TrafficState>(TRAFFIC_ID).services['default/web'];
const getFailure = (cluster: KubeCluster) => getTraffic(cluster)?.users?.lastFailure?.result;
/** The cores and mebibytes of each pod whose name has this prefix. */
const listUsage = ({ world }: KubeCluster, prefix: string) =>
  listHosts(world.entities)
    .flatMap((host) => getHostUsage(host, world.at).pods)
    .filter(({ name }) => name.startsWith(prefix))
    .map(({ cpu, memory }) => [cpu.used, Math.round(memory / MIB)]);
const listTerminationReasons = (cluster: KubeCluster, prefix: string) =>
  cluster
    .listStored<Pod>('/registry/pods/')
    .filter(({ metadata }) => metadata.name.startsWith(prefix))
    .map(({ status }) => status.containerStatuses?.[0]?.lastState.terminated?.reason);

describe('an image whose requests cost something', () => {
  it('uses CPU and memory for its share of a load, until that ends', () => {
    const cluster = createCluster({ cpu: '2ms', memory: '100Ki' });
    sendLoad(cluster, 20, 5);
    expect(listUsage(cluster, 'web')).toEqual([
      [0.2, 10],
      [0.2, 10],
    ]);
    expect(getUsers(cluster).failed).toBe(0);
    sendLoad(cluster, 1, 4, 0);
    expect(listUsage(cluster, 'web')).toEqual([
      [0, 0],
      [0, 0],
    ]);
  });

  it('gets slow at its CPU limit, then loses the excess, and recovers with more replicas', () => {
    const cluster = createCluster({ cpu: '2ms' });
    sendLoad(cluster, 54, 4);
    const slow = getTraffic(cluster)?.requests.findLast(({ result }) => result !== null);
    expect((slow?.result?.at ?? 0) - (slow?.sentAt ?? 0)).toBeGreaterThan(100_000);
    expect(getUsers(cluster).failed).toBe(0);
    sendLoad(cluster, 100, 12);
    expect(listUsage(cluster, 'web')).toEqual([
      [0.5, 0],
      [0.5, 0],
    ]);
    expect(Math.abs(getUsers(cluster).successPercent - 50)).toBeLessThan(15);
    expect(getFailure(cluster)).toMatchObject({ outcome: 'timeout', reason: 'overloaded' });
    cluster.runAction({ do: 'kubectl', command: 'kubectl scale deploy/web --replicas=5' });
    cluster.runFor(12);
    expect(getUsers(cluster).servedFor).toBeGreaterThan(4);
  });

  it('is killed when its requests need more memory than its limit', () => {
    const cluster = createCluster({ memory: '1Mi' });
    sendLoad(cluster, 21, 8);
    expect(listTerminationReasons(cluster, 'web')).toEqual(['OOMKilled', 'OOMKilled']);
  });

  it('passes its load on to a dependency, and responds with 503 without it', () => {
    const cluster = createCluster({ calls: [{ host: 'reviews', optional: true }, 'prices'] });
    sendLoad(cluster, 20, 2);
    expect(listUsage(cluster, 'prices')).toEqual([[0.2, 0]]);
    expect(getUsers(cluster).failed).toBe(0);
    cluster.runAction({ do: 'afflict', pod: 'prices', namespace: 'default', to: 'hang' });
    cluster.runFor(1);
    const failedCall = { host: 'prices', service: 'default/prices' };
    expect(getFailure(cluster)).toMatchObject({ status: 503, reason: 'callFailed', failedCall });
  });
});

describe('on machines', () => {
  const machines = { nodes: 1, controlPlane: { nodes: 1 } };
  const calls = ['api.example.com', { host: 'gone', retries: 1, optional: true }];

  it('makes CoreDNS pay for every search domain and every retry', () => {
    const cluster = createCluster({ calls }, machines);
    sendLoad(cluster, 50, 3);
    // 500 requests each ask for 1 + 4 + 2 * 4 names, twice, of two servers.
    expect(listUsage(cluster, 'coredns')).toEqual([
      [0.652, 80],
      [0.652, 80],
    ]);
    sendLoad(cluster, 200, 6);
    expect(listTerminationReasons(cluster, 'coredns')).toEqual(['OOMKilled', 'OOMKilled']);
    expect(getUsers(cluster).servedFor).toBe(0);
  });

  it('sends no request from a spare machine that has not joined', () => {
    const cluster = createCluster({}, { nodes: 1, controlPlane: { nodes: 1, spares: ['node-d'] } });
    sendLoad(cluster, 1, 3);
    expect(getUsers(cluster)).toMatchObject({ failed: 0, successPercent: 100 });
  });

  it('fails the requests while CoreDNS has no pod', () => {
    const cluster = createCluster({ calls }, machines);
    const command = 'kubectl -n kube-system scale deploy/coredns --replicas=0';
    cluster.runAction({ do: 'kubectl', command });
    cluster.runFor(8);
    sendLoad(cluster, 1, 2);
    expect(getUsers(cluster).served).toBe(0);
    expect(getFailure(cluster)?.reason).toBe('noNameServer');
  });

  it('adds what a component reports to its idle usage', () => {
    const cluster = createCluster({ calls }, machines);
    const [server = ''] = cluster.findEntityIds(/^apiserver\//);
    const read = () => readUsage(cluster.world.entities, server, cluster.world.at);
    for (const effect of reportUsage(server, { milliCpu: 950, bytes: 50 * MIB }))
      if (effect.kind === 'call') cluster.send(effect.to, effect.body);
    cluster.runFor(1);
    const before = { at: cluster.world.at, cpuSeconds: read()?.cpuSeconds ?? 0 };
    cluster.runFor(2);
    expect(read()).toMatchObject({ milliCpu: 1_000, bytes: 300 * MIB });
    expect(listUsage(cluster, 'kube-apiserver')).toEqual([[1, 300]]);
    expect((read()?.cpuSeconds ?? 0) - before.cpuSeconds).toBeCloseTo(
      (cluster.world.at - before.at) / 1e6,
    );
  });
});
