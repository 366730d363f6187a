import { expect, test } from 'vitest';
import type { Deployment, KubeEvent, Service } from '../../src/kube/types';
import { autoscaler, KubeCluster, web } from '../support/kubeCluster';

/** Writes that did something else than their writers had thought. */

const base = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });

// kubernetes/kubernetes#66385
test('B1-13: kubectl apply takes back what the autoscaler has set, and once more when `replicas` is left out', () => {
  const cluster = base.fork();
  const sizesAfter = (file: object) => {
    cluster.type({ do: 'apply', objects: [file] });
    return [0, 15.1].map((seconds) => {
      cluster.for(seconds);
      return cluster.stored<Deployment>('/registry/deployments/')[0]?.spec.replicas;
    });
  };
  const { replicas: _, ...spec } = web(1).spec;
  const silent = { ...web(1), spec };
  cluster.type({ do: 'apply', objects: [web(5), autoscaler(5, 10)] });
  expect([web(1), silent, silent].map(sizesAfter).join(' ')).toBe('1,5 1,5 5,5');
  expect(
    cluster
      .stored<KubeEvent>('/registry/events/')
      .filter(({ reason }) => reason === 'SuccessfulRescale'),
  ).toMatchObject([
    { message: 'New size: 5; reason: Current number of replicas below Spec.MinReplicas', count: 2 },
  ]);
});

// kubernetes/kubernetes#105610
test('B1-17: kubectl apply knows ports by their number alone, and loses one of two', () => {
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
    return (cluster.ask('GET', `${path}/game`).body as Service).spec.ports?.map(
      ({ protocol }) => protocol,
    );
  };
  const applied = base.fork();
  applied.type({ do: 'apply', objects: [service('UDP')] });
  expect(after((cluster) => cluster.type({ do: 'apply', objects: [both] }))).toEqual(['TCP']);
  const serverSide = { 'content-type': 'application/apply-patch+yaml' };
  expect([
    after((cluster) => cluster.create(path, both), base),
    after((cluster) => cluster.ask('PUT', `${path}/game`, both)),
    after((cluster) => cluster.ask('PATCH', `${path}/game?fieldManager=kubectl`, both, serverSide)),
  ]).toEqual(Array(3).fill(['TCP', 'UDP']));
});

// kubernetes/kubernetes#84430
test('B1-18: an old copy is refused; a new one is taken, and so is a patch', () => {
  const cluster = base.fork();
  const path = '/apis/apps/v1/namespaces/default/deployments/web';
  const read = () => {
    cluster.for(1);
    return cluster.ask('GET', path).body as Deployment;
  };
  const send = (copy: Deployment) =>
    cluster.ask('PUT', path, { ...copy, spec: { ...copy.spec, minReadySeconds: 5 } });
  const patch = (to: string, spec: object) =>
    cluster.ask('PATCH', to, { spec }, { 'content-type': 'application/merge-patch+json' });
  cluster.type({ do: 'apply', objects: [web(1)] });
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
