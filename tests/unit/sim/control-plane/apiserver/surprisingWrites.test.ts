/** Reported situations in which a write did not do what its author expected. */

import { expect, test } from 'vitest';
import type { Deployment, KubeEvent, Service } from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webAutoscaler, webDeployment } from '../../../../support/kubeCluster';

const base = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });

// kubernetes/kubernetes#66385
test("kubectl apply overwrites the autoscaler's replica count, and does so once more when `replicas` is removed", () => {
  const cluster = base.fork();
  const sizesAfter = (file: object) => {
    cluster.runCommand({ do: 'apply', objects: [file] });
    return [0, 15.1].map((seconds) => {
      cluster.runFor(seconds);
      return cluster.listStored<Deployment>('/registry/deployments/')[0]?.spec.replicas;
    });
  };
  const { replicas: _, ...spec } = webDeployment(1).spec;
  const withoutReplicas = { ...webDeployment(1), spec };
  cluster.runCommand({ do: 'apply', objects: [webDeployment(5), webAutoscaler(5, 10)] });
  expect([webDeployment(1), withoutReplicas, withoutReplicas].map(sizesAfter).join(' ')).toBe(
    '1,5 1,5 5,5',
  );
  expect(
    cluster
      .listStored<KubeEvent>('/registry/events/')
      .filter(({ reason }) => reason === 'SuccessfulRescale'),
  ).toMatchObject([
    { message: 'New size: 5; reason: Current number of replicas below Spec.MinReplicas', count: 2 },
  ]);
});

// kubernetes/kubernetes#105610
test('kubectl apply merges ports by number alone, and loses one of two', () => {
  const path = '/api/v1/namespaces/default/services';
  const service = (...protocols: string[]) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'game' },
    spec: {
      ports: protocols.map((protocol) => ({ name: protocol.toLowerCase(), port: 31337, protocol })),
    },
  });
  const both = service('TCP', 'UDP');
  const after = (write: (cluster: KubeCluster) => unknown, from = applied) => {
    const cluster = from.fork();
    write(cluster);
    return (cluster.request('GET', `${path}/game`).body as Service).spec.ports?.map(
      ({ protocol }) => protocol,
    );
  };
  const applied = base.fork();
  applied.runCommand({ do: 'apply', objects: [service('UDP')] });
  expect(after((cluster) => cluster.runCommand({ do: 'apply', objects: [both] }))).toEqual(['TCP']);
  const serverSide = { 'content-type': 'application/apply-patch+yaml' };
  expect([
    after((cluster) => cluster.create(path, both), base),
    after((cluster) => cluster.request('PUT', `${path}/game`, both)),
    after((cluster) =>
      cluster.request('PATCH', `${path}/game?fieldManager=kubectl`, both, serverSide),
    ),
  ]).toEqual(Array(3).fill(['TCP', 'UDP']));
});

// kubernetes/kubernetes#84430
test('a PUT of a stale copy is rejected, while a fresh copy and a patch are accepted', () => {
  const cluster = base.fork();
  const path = '/apis/apps/v1/namespaces/default/deployments/web';
  const read = () => {
    cluster.runFor(1);
    return cluster.request('GET', path).body as Deployment;
  };
  const send = (copy: Deployment) =>
    cluster.request('PUT', path, { ...copy, spec: { ...copy.spec, minReadySeconds: 5 } });
  const patch = (to: string, spec: object) =>
    cluster.request('PATCH', to, { spec }, { 'content-type': 'application/merge-patch+json' });
  cluster.runCommand({ do: 'apply', objects: [webDeployment(1)] });
  const old = read();
  patch(`${path}/scale`, { replicas: 2 });
  expect(send(old).body).toMatchObject({
    code: 409,
    reason: 'Conflict',
    message:
      'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again',
  });
  expect(send(read()).body).toMatchObject({ spec: { replicas: 2, minReadySeconds: 5 } });
  expect(patch(path, { minReadySeconds: 6 }).body).toMatchObject({
    spec: { replicas: 2, minReadySeconds: 6 },
  });
});
