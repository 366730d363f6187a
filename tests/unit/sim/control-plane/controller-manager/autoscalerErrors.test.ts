import { expect, test } from 'vitest';
import type { KubeEvent } from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webAutoscaler, webDeployment } from '../../../../support/kubeCluster';

const source = { metric: { name: 'qps' }, target: { type: 'AverageValue', averageValue: '1' } };
const describedObject = { apiVersion: 'v1', kind: 'Service', name: 'web' };

test.each([
  ['pods', { type: 'Pods', pods: source }],
  ['object', { type: 'Object', object: { ...source, describedObject } }],
  ['qps external', { type: 'External', external: source }],
])('a metric that cannot be read is reported as "%s metric"', (name, metric) => {
  const autoscaler = webAutoscaler(1, 2);
  const cluster = new KubeCluster({ objects: [webDeployment(1)], ready: 5 });
  cluster.create('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
    ...autoscaler,
    spec: { ...autoscaler.spec, metrics: [metric] },
  });
  const findEvent = () =>
    cluster
      .listStored<KubeEvent>('/registry/events/')
      .find(({ reason }) => reason === 'FailedComputeMetricsReplicas');
  cluster.runUntilTrue(() => findEvent() !== undefined, 20);
  expect(findEvent()?.message).toContain(`first error is: failed to get ${name} metric value: `);
});
