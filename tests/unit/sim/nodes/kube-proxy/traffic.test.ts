import { describe, expect, it } from 'vitest';
import { TRAFFIC_ID, type TrafficState } from '../../../../../src/sim/nodes/host/serviceTypes';
import {
  getServiceOutcomes,
  type ServiceOutcome,
} from '../../../../../src/sim/nodes/kube-proxy/outcome';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const SERVICE_PATH = '/api/v1/namespaces/default/services';
const container = {
  name: 'web',
  image: 'nginx:1.27',
  ports: [{ name: 'http', containerPort: 80 }],
};

function createCluster(spec: object = {}, pod: object = {}): KubeCluster {
  const objects = [webDeployment(2, '', { containers: [{ ...container, ...pod }] })];
  const cluster = new KubeCluster({ cluster: { nodes: 3 }, objects, ready: 10 });
  cluster.create(SERVICE_PATH, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 8000, targetPort: 'http' }], ...spec },
  });
  cluster.runFor(1);
  return cluster;
}

function sendLoad(cluster: KubeCluster, seconds: number, fields: object = {}): void {
  const action = { do: 'traffic', service: 'web', namespace: 'default', rate: 10, path: '/' };
  cluster.runAction({ ...action, ...fields });
  cluster.runFor(seconds - 0.05);
  cluster.runAction({ ...action, rate: 0 });
  cluster.runFor(1.1);
}

const getOutcome = ({ world }: KubeCluster) =>
  getServiceOutcomes(world.entities, world.at)['default/web'] as ServiceOutcome;
const getRequests = (cluster: KubeCluster) =>
  cluster.getState<TrafficState>(TRAFFIC_ID).services['default/web']?.requests ?? [];
const getReasons = (cluster: KubeCluster) =>
  [...new Set(getRequests(cluster).map(({ result }) => result?.reason))].sort();
const getTargets = (cluster: KubeCluster) =>
  new Set(getRequests(cluster).map(({ destination }) => destination?.pod));

describe('a steady load on a Service', () => {
  it('leaves a run without requests untouched', () => {
    const cluster = createCluster();
    expect(cluster.events.filter(({ to }) => /^(kube-proxy|traffic)\//.test(to))).toEqual([]);
    expect(getOutcome(cluster)).toMatchObject({
      served: 0,
      answers: true,
      ports: { 8000: { endpoints: 2, answering: 2, answers: true } },
    });
  });

  it('reaches every ready pod on its named port', () => {
    const cluster = createCluster();
    sendLoad(cluster, 2);
    expect(getOutcome(cluster)).toMatchObject({ served: 20, failed: 0 });
    expect(getTargets(cluster).size).toBe(2);
  });

  it('counts a request with its weight, and users as served only while they keep coming', () => {
    const cluster = createCluster();
    const action = { do: 'traffic', service: 'web', namespace: 'default', rate: 2, path: '/' };
    cluster.runAction({ ...action, weight: 100 });
    cluster.runFor(5.2);
    const users = { served: 1100, failed: 0, rate: 200, successPercent: 100 };
    expect(getOutcome(cluster)).toMatchObject({ served: 1100, users });
    expect(getOutcome(cluster).users.servedFor).toBeGreaterThanOrEqual(4);
    const stopped = cluster.fork();
    stopped.runAction({ ...action, rate: 0 });
    stopped.runFor(5);
    expect(getOutcome(stopped).users).toMatchObject({ servedFor: 0, successPercent: 0 });
    stopped.runAction(action);
    stopped.runFor(0.7);
    expect(getOutcome(stopped).users.servedFor).toBe(0);
    cluster.request('DELETE', `${SERVICE_PATH}/web`);
    cluster.runFor(12);
    expect(getOutcome(cluster).users).toMatchObject({ servedFor: 0, successPercent: 0 });
  });

  it('fails while no node is on', () => {
    const cluster = createCluster();
    cluster.runAction({ do: 'crash', target: 'node-c', signal: 'KILL' });
    sendLoad(cluster, 1, { from: 'node-c' });
    expect(getOutcome(cluster).users).toMatchObject({ served: 0, failed: 10 });
  });

  const failingProbe = { readinessProbe: { tcpSocket: { port: 81 } } };
  it.each([
    ['a wrong selector', { selector: { app: 'wbe' } }, {}, 'noEndpoints'],
    ['a wrong targetPort', { ports: [{ port: 80, targetPort: 8080 }] }, {}, 'notListening'],
    ['an unknown port name', { ports: [{ port: 80, targetPort: 'www' }] }, {}, 'noEndpoints'],
    ['unready pods', {}, failingProbe, 'noEndpoints'],
  ])('is refused with %s', (_name, spec, pod, reason) => {
    const cluster = createCluster(spec, pod);
    sendLoad(cluster, 1);
    expect(getOutcome(cluster)).toMatchObject({ served: 0, refused: 10, answers: false });
    expect(getReasons(cluster)).toEqual([reason]);
  });

  it('times out on a port that the Service does not have', () => {
    const cluster = createCluster();
    sendLoad(cluster, 1, { port: 80 });
    expect(getOutcome(cluster)).toMatchObject({ served: 0, timeout: 10 });
    expect(getReasons(cluster)).toEqual(['noSuchPort']);
  });

  it('keeps a client on one pod with session affinity', () => {
    const cluster = createCluster({ sessionAffinity: 'ClientIP' });
    sendLoad(cluster, 2, { from: 'node-c' });
    expect(getOutcome(cluster).served).toBe(20);
    expect(getTargets(cluster).size).toBe(1);
  });

  it('is dropped on a node without an endpoint if the policy is Local', () => {
    const cluster = createCluster({ internalTrafficPolicy: 'Local' });
    sendLoad(cluster, 3);
    expect(getOutcome(cluster)).toMatchObject({ served: 20, timeout: 10 });
    expect(getReasons(cluster)).toEqual(['answered', 'noLocalEndpoints']);
  });

  it('times out on a dead node until its pods are marked not ready', () => {
    const cluster = createCluster();
    sendLoad(cluster, 0.1);
    const target = getRequests(cluster)[0]?.destination?.node;
    cluster.runAction({ do: 'crash', target, signal: 'KILL' });
    sendLoad(cluster, 2);
    expect(getReasons(cluster)).toEqual(['answered', 'hostOff']);
    const { failed, answers } = getOutcome(cluster);
    expect(answers).toBe(false);
    cluster.runFor(60);
    sendLoad(cluster, 2);
    expect(getOutcome(cluster)).toMatchObject({ failed, answers: true });
  });

  it('needs no kubelet', () => {
    const cluster = createCluster();
    for (const target of ['node-a', 'node-b', 'node-c'])
      cluster.runAction({ do: 'crash', target, signal: 'TERM' });
    sendLoad(cluster, 1);
    expect(getOutcome(cluster)).toMatchObject({ served: 10, failed: 0 });
  });

  it.each([/^etcd\//, /^apiserver\//])('survives the loss of %s', (pattern) => {
    const cluster = createCluster();
    for (const id of cluster.findEntityIds(pattern))
      cluster.runAction({ do: 'crash', target: id.split('/')[1], signal: 'KILL' });
    sendLoad(cluster, 2);
    expect(getOutcome(cluster)).toMatchObject({ served: 20, failed: 0 });
  });

  it('follows stale endpoints on a node that cannot reach the API server', () => {
    const cluster = createCluster();
    sendLoad(cluster, 1);
    const [server = ''] = cluster.findEntityIds(/^apiserver\//);
    cluster.runAction({ do: 'cut', from: 'node-c', to: server.split('/')[1], oneWay: false });
    const headers = { 'content-type': 'application/merge-patch+json' };
    cluster.request('PATCH', `${SERVICE_PATH}/web`, { spec: { selector: { app: 'x' } } }, headers);
    cluster.runFor(1);
    sendLoad(cluster, 1, { from: 'node-c' });
    sendLoad(cluster, 1, { from: 'node-a' });
    expect(getOutcome(cluster)).toMatchObject({ served: 20, refused: 10 });
  });

  it('loses no request in a rollout', () => {
    const cluster = createCluster();
    cluster.runAction({ do: 'kubectl', command: 'kubectl set image deploy/web web=nginx:1.28' });
    sendLoad(cluster, 12);
    expect(getOutcome(cluster)).toMatchObject({ served: 120, failed: 0 });
  });
});
