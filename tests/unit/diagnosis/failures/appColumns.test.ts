/** The failure table's columns for workloads, nodes and zones. */

import { beforeAll, describe, expect, test } from 'vitest';
import { listStored } from '../../../../src/diagnosis/clusterStatus';
import { listCellActions } from '../../../../src/diagnosis/failures/cellActions';
import type { FailureTable } from '../../../../src/diagnosis/failures/failureTable';
import { listRunningPods } from '../../../../src/diagnosis/failures/runningPods';
import {
  type Column,
  getPlannedCheck,
  listGroupColumns,
} from '../../../../src/diagnosis/failures/types';
import { createHistory } from '../../../../src/player/history';
import { createAppScenario } from '../../../../src/scenario/own-app/appScenario';
import type { Pod } from '../../../../src/sim/kube/api/types';
import { runTouches } from '../../../support/captions';
import { createTable, readRow } from '../../../support/failureTable';

function createPodSpec(name: string, calls?: string): object {
  const env = calls ? [{ name: 'BACKEND_HOST', value: calls }] : [];
  const resources = { requests: { cpu: '100m' } };
  return { containers: [{ name, image: name, env, resources, ports: [{ containerPort: 80 }] }] };
}

function createWorkload(kind: string, name: string, spec: object = {}, calls?: string) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: createPodSpec(name, calls) };
  const selector = { matchLabels: labels };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { selector, template, ...spec } };
}

function createService(name: string, type = 'ClusterIP') {
  const spec = { type, selector: { app: name }, ports: [{ port: 80 }] };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec };
}

const THREE_TIERS = [
  createWorkload('Deployment', 'web', { replicas: 3 }, 'api'),
  createService('web', 'LoadBalancer'),
  createWorkload('Deployment', 'api', {}, 'db'),
  createService('api'),
  {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'api' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'api' },
      maxReplicas: 3,
    },
  },
  createWorkload('StatefulSet', 'db'),
  createService('db'),
  createWorkload('Deployment', 'worker', {}, 'db'),
  createWorkload('Deployment', 'idle', { replicas: 0 }),
  createWorkload('DaemonSet', 'logs'),
  { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'tool' }, spec: createPodSpec('tool') },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'once' },
    spec: { ...createPodSpec('once'), restartPolicy: 'Never' },
  },
];

describe('an app of three tiers', () => {
  let table: FailureTable;
  const getNodeColumn = (app: string): Column => {
    const pod = listStored<Pod>(table.world, 'pods').find((it) => it.metadata.name.startsWith(app));
    return `node_${pod?.spec.nodeName}`;
  };

  beforeAll(async () => {
    const document = createAppScenario('', THREE_TIERS);
    ({ table } = await createTable(runTouches(JSON.stringify(document, null, 1), [], 30), 1));
  });

  test('fails its users without web, api or db, and without nothing else', async () => {
    const answers: Record<string, string> = {};
    for (const column of listGroupColumns(table.plan, 'workloads'))
      answers[column] = await readRow(table, 'users', [column]);

    expect(Object.entries(answers)).toEqual([
      ['deployment_web', 'no'],
      ['deployment_api', 'no'],
      ['deployment_worker', 'yes'],
      ['statefulset_db', 'no'],
      ['daemonset_logs', 'yes'],
      ['pod_tool', 'yes'],
    ]);
  });

  test('does not recover from the loss of the StatefulSet’s node', async () => {
    expect(await readRow(table, 'users', [getNodeColumn('db')])).toBe('no');
  });

  test('tries its checks on what is not down', async () => {
    const getSubject = (column: Column, check: 'restart' | 'scale') =>
      Object(getPlannedCheck(table.plan, { column, check })).subject;

    expect(getSubject('nothing', 'restart')).toMatch(/^api-/);
    expect(getSubject('nothing', 'scale')).toBe('web');
    expect(getSubject('deployment_web', 'scale')).toBe('api');
    expect(await readRow(table, 'restart', ['deployment_api', getNodeColumn('api')])).toBe(
      'yes yes',
    );
  });

  test.each(['deployment_web', 'daemonset_logs', 'pod_tool'] as const)(
    'gets all of its pods back when %s is switched on again',
    async (column) => {
      const { plan, input, world } = table;
      const at = plan.outageAt + 5e6;
      const restart = plan.outages[column]?.restart.map((action) => ({ at, action })) ?? [];
      const actions = [...listCellActions(plan, { column, check: null }), ...restart];
      const history = await createHistory({ ...input, actions, until: at + 8e6 });
      history.complete();
      const countPods = (time: number) =>
        listRunningPods(history.worldAt(history.getEventCountAt(time))).length;

      expect(countPods(at - 1)).toBeLessThan(listRunningPods(world).length);
      expect(countPods(at + 8e6)).toBe(listRunningPods(world).length);
    },
  );
});

test('a workload whose scaling is rejected gives no answer', async () => {
  const rule = { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['UPDATE'] };
  const metadata = { name: 'keep-replicas' };
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const matchConstraints = { resourceRules: [{ ...rule, resources: ['deployments/scale'] }] };
  const objects = [
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicy', metadata },
      spec: { matchConstraints, validations: [{ expression: 'false' }] },
    },
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata },
      spec: { policyName: metadata.name, validationActions: ['Deny'] },
    },
  ];
  const { table } = await createTable(
    runTouches('try-cluster', [[23, { do: 'apply', objects }]], 30),
    1,
  );

  expect(await readRow(table, 'users', ['deployment_shop'])).toBe('running');
});

describe('the shop', () => {
  let table: FailureTable;

  beforeAll(async () => {
    ({ table } = await createTable(runTouches('try-cluster', [], 30), 1));
  });

  test('has a column for each node and zone with a pod', () => {
    expect(listGroupColumns(table.plan, 'nodes').join(' ')).toBe(
      'node_node-a node_node-b node_node-c zone_a zone_b',
    );
  });

  test('serves all users again once a lost zone’s nodes are NotReady', async () => {
    const result = await table.getResult({ column: 'zone_a', check: 'users' });

    expect(result).toMatchObject({ kind: 'works', isDelayed: true });
    // The nodes' grace period is 50 s, counted from their last heartbeat.
    expect(Object(result).seconds).toBeGreaterThan(40);
    expect(Object(result).seconds).toBeLessThan(60);
  });

  test('loses no second node, and has nothing else to try without its only workload', async () => {
    const getCheck = (column: Column) =>
      getPlannedCheck(table.plan, { column, check: 'lost-node' });

    expect(getCheck('zone_a')).toMatchObject({ actions: [], subject: 'node-a, node-b' });
    for (const check of ['restart', 'scale', 'lost-node'] as const)
      expect(getPlannedCheck(table.plan, { column: 'deployment_shop', check })).toEqual({
        missing: 'other',
      });
  });

  test.each(['new-pod', 'scale'])('does not pass off chance as a node’s answer to %s', (check) => {
    expect(getPlannedCheck(table.plan, { column: 'node_node-a', check })).toEqual({
      missing: 'chance',
    });
  });
});
