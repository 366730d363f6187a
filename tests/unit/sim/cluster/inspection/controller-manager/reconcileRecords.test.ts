import { expect, test } from 'vitest';
import { describeGuard } from '../../../../../../src/explain/reconcile/describeReconcile';
import type { ReconcileRecord } from '../../../../../../src/sim/kube/controller-runtime/reconcileRecord';
import { recordReconciles } from '../../../../../../src/sim/kube/controller-runtime/syncRunner';
import { KubeCluster, webDeployment } from '../../../../../support/kubeCluster';

const APPS = '/apis/apps/v1/namespaces/default';

const boot = () => new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 8 });

function recordChart(chartId: string, simulate: () => void): ReconcileRecord[] {
  return recordReconciles(simulate).filter((record) => record.chartId === chartId);
}

function listReasons({ chartId, visits }: ReconcileRecord): string[] {
  return visits.flatMap(({ guards }) =>
    guards.filter(({ answer }) => answer).map((asked) => describeGuard(chartId ?? '', asked, 'en')),
  );
}

test('the record of a paused Deployment says why it still scales', () => {
  const cluster = boot();
  cluster.create(`${APPS}/deployments`, webDeployment(2));
  cluster.runFor(1);
  const [record] = recordChart('deployment', () => {
    cluster.request(
      'PATCH',
      `${APPS}/deployments/web`,
      { spec: { paused: true, replicas: 3 } },
      { 'content-type': 'application/merge-patch+json' },
    );
    cluster.runFor(1);
  }).filter(({ status }) => status !== 'waiting') as [ReconcileRecord];
  expect(listReasons(record)).toEqual([
    'The Deployment is paused: only scaling continues. A pause stops the rollout of a new template, not changes to replicas (3 desired, 2 in its ReplicaSets).',
  ]);
  expect(record.visits.find(({ state }) => state === 'scale')?.calls).toEqual([
    { method: 'PUT', path: expect.stringContaining('/replicasets/web-'), code: 200, error: '' },
  ]);
});

test('the record of a StatefulSet says why it has not created its second pod', () => {
  const cluster = boot();
  const records = recordChart('statefulSet', () => {
    const { spec } = webDeployment(2, 'nginx:1', { nodeSelector: { disk: 'ssd' } });
    cluster.create(`${APPS}/statefulsets`, { metadata: { name: 'web' }, spec });
    cluster.runFor(1);
  });
  expect(listReasons(records.at(-1) as ReconcileRecord)).toEqual([
    'web-0 is Pending: web-1 is not created until web-0 is running and ready.',
  ]);
});

test('a reconcile that waits for a response ends in the state that made the call', () => {
  const cluster = boot();
  const [first] = recordChart('replicaSet', () => {
    cluster.create(`${APPS}/deployments`, webDeployment(3));
    cluster.runFor(1);
  });
  expect(first?.status).toBe('waiting');
  expect(first?.visits.at(-1)).toMatchObject({
    state: 'createPods',
    transition: null,
    calls: [{ method: 'POST', code: null }],
  });
  expect(first?.visits.at(-2)?.guards.at(-1)).toMatchObject({
    guard: 'hasTooFewPods',
    answer: true,
    values: { wanted: 3, existing: 0, count: 3 },
  });
});

test('recording leaves the run unchanged, and the last event of a reconcile gives its whole path', () => {
  const [recorded, plain] = [boot(), boot()];
  const play = (cluster: KubeCluster) => {
    cluster.create(`${APPS}/deployments`, webDeployment(2));
    cluster.runFor(1);
  };
  const worlds: KubeCluster['world'][] = [];
  plain.onEvent = ({ id }, before) => {
    worlds[id] = before;
  };
  const record = recordChart('replicaSet', () => play(recorded)).find(
    ({ status }) => status === 'done',
  ) as ReconcileRecord;
  play(plain);
  expect(recorded.events).toEqual(plain.events);

  plain.rewindTo(worlds[record.event] as KubeCluster['world']);
  expect(recordReconciles(() => plain.runUntilEvent(({ id }) => id === record.event))).toEqual([
    record,
  ]);
});
