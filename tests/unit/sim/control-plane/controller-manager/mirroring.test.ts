import { expect, test } from 'vitest';
import type { EndpointSlice } from '../../../../../src/sim/kube/api/endpoints';
import type { KubeEvent } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const NAMESPACE = '/api/v1/namespaces/default';
const ports = [{ port: 80 }];
const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: { ports } };

const createEndpoints = (annotations: object, ips = ['192.0.2.1']) => ({
  apiVersion: 'v1',
  kind: 'Endpoints',
  metadata: { name: 'db', annotations },
  subsets: [{ addresses: ips.map((ip) => ({ ip })), ports }],
});
const createCluster = () => new KubeCluster({ objects: [service], ready: 5 });
const listSlices = (cluster: KubeCluster) =>
  cluster.listStored<EndpointSlice>('/registry/endpointslices/default/db');

test('a mirrored slice follows the annotations of its Endpoints, except last-applied and trigger time', () => {
  const cluster = createCluster();
  cluster.create(
    `${NAMESPACE}/endpoints`,
    createEndpoints({
      team: 'a',
      'kubectl.kubernetes.io/last-applied-configuration': '{}',
      'endpoints.kubernetes.io/last-change-trigger-time': '2026-01-01T00:00:00Z',
    }),
  );
  cluster.runFor(1);
  expect(listSlices(cluster).map(({ metadata }) => metadata.annotations)).toEqual([{ team: 'a' }]);
  cluster.runAction({ do: 'kubectl', command: 'kubectl annotate endpoints db team- owner=b' });
  cluster.runFor(1);
  expect(listSlices(cluster).map(({ metadata }) => metadata.annotations)).toEqual([{ owner: 'b' }]);
});

test('addresses beyond 1000 per subset are skipped with a warning', () => {
  const cluster = createCluster();
  const ips = Array.from({ length: 1002 }, (_, i) => `10.9.${i >> 8}.${i & 255}`);
  cluster.create(`${NAMESPACE}/endpoints`, createEndpoints({}, ips));
  cluster.runFor(1);
  expect(listSlices(cluster).map(({ endpoints }) => endpoints?.length)).toEqual([1000]);
  expect(cluster.listStored<KubeEvent>('/registry/events/default/db')).toMatchObject([
    {
      type: 'Warning',
      reason: 'TooManyAddressesToMirror',
      involvedObject: { kind: 'Endpoints' },
      message:
        'A max of 1000 addresses can be mirrored to EndpointSlices per Endpoints subset. 2 addresses were skipped',
    },
  ]);
});

test('an invalid address never reaches the controller', () => {
  expect(() =>
    createCluster().create(`${NAMESPACE}/endpoints`, createEndpoints({}, ['db.example.org'])),
  ).toThrow('must be a valid IP address');
});

test('a failed write is retried after 1, 2 and 4 s', () => {
  const cluster = createCluster();
  const hard = { 'count/endpointslices.discovery.k8s.io': '0' };
  cluster.create(`${NAMESPACE}/resourcequotas`, {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'none' },
    spec: { hard },
  });
  cluster.runFor(1);
  const since = cluster.events.length;
  cluster.create(`${NAMESPACE}/endpoints`, createEndpoints({}));
  cluster.runFor(8);
  const attempts = cluster.events
    .slice(since)
    .filter(
      ({ body }) =>
        'method' in body &&
        body.method === 'POST' &&
        'path' in body &&
        /endpointslices/.test(String(body.path)),
    );
  expect(attempts.map(({ at }) => Math.round((at - (attempts[0]?.at ?? 0)) / 1e6))).toEqual([
    0, 1, 3, 7,
  ]);
});
