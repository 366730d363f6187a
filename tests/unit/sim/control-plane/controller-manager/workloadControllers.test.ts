/** Tests StatefulSets, ReplicationControllers, autoscalers and rollout actions. */

import { describe, expect, test } from 'vitest';
import { bumpImageTag } from '../../../../../src/actions/kubectlRollout';
import { getAvailableActions } from '../../../../../src/actions/registry';
import { addModelWarnings } from '../../../../../src/sim/clients/kubectl/cli/modelWarnings';
import { buildObjectViews } from '../../../../../src/sim/cluster/inspection/apiserver/objectViews';
import type { ViewObject } from '../../../../../src/sim/cluster/inspection/viewObject';
import {
  type AutoscalerStates,
  HPA_CONTROLLER_NAME,
} from '../../../../../src/sim/control-plane/controller-manager/autoscaling';
import {
  type AutoscalerSettings,
  normalizeDesiredReplicas,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/podautoscaler/replicaCalculator';
import type { ApiResponse } from '../../../../../src/sim/kube/api/api';
import type { Autoscaler } from '../../../../../src/sim/kube/api/autoscalers';
import type { KubeEvent, Pod, StatefulSet } from '../../../../../src/sim/kube/api/types';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { buildKubeletView } from '../../../../../src/sim/nodes/kubelet/component';
import { buildActionScene, findRootWorkload } from '../../../../../src/store/selectors';
import { desiredReplicas } from '../../../../conformance/drivers/controllers/functions/autoscaler';
import { KubeCluster, webAutoscaler, webDeployment } from '../../../../support/kubeCluster';

const SMALL = { nodes: 2, etcd: { members: 1 } };
const base = new KubeCluster({ cluster: SMALL, ready: 6 });
const QUICK = { terminationGracePeriodSeconds: 1 };

function apply(cluster: KubeCluster, seconds: number, ...objects: object[]): void {
  cluster.runCommand({ do: 'apply', objects });
  cluster.runFor(seconds);
}
const getPods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const getPodImages = (cluster: KubeCluster) =>
  getPods(cluster).map(({ metadata, spec }) => `${metadata.name} ${spec.containers[0]?.image}`);
const getEventMessages = (cluster: KubeCluster, component: string) =>
  cluster
    .listStored<KubeEvent>('/registry/events/')
    .filter(({ source }) => source.component === component)
    .map(({ message }) => message);
const scale = (cluster: KubeCluster, object: string, replicas: number) =>
  cluster.runCommand({ do: 'scale', object, namespace: 'default', selector: '', replicas });

describe('a StatefulSet', () => {
  const set = (replicas: number, image: string, more: object = {}) => {
    const { spec, ...rest } = webDeployment(replicas, image, QUICK);
    return { ...rest, kind: 'StatefulSet', spec: { ...spec, ...more } };
  };
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec }];

  test('stays stuck on a broken pod, even after a template fix, until the pod is deleted', () => {
    const cluster = base.fork();
    apply(cluster, 12, set(2, 'db:1'));
    apply(cluster, 5, set(2, 'db:broken'));
    apply(cluster, 10, set(2, 'db:1', { revisionHistoryLimit: 0 }));
    expect(getPodImages(cluster)).toEqual(['web-0 db:1', 'web-1 db:broken']);
    cluster.request('DELETE', '/api/v1/namespaces/default/pods/web-1');
    cluster.runFor(6);
    expect(getPodImages(cluster)).toEqual(['web-0 db:1', 'web-1 db:1']);
    expect(cluster.listStored('/registry/controllerrevisions/')).toMatchObject([{ revision: 3 }]);
  });

  test('without volumes creates one claim and one pod, as in the recording', () => {
    const cluster = base.fork();
    apply(cluster, 3, { ...set(3, 'db:1', { volumeClaimTemplates }), metadata: { name: 'db' } });
    expect(getEventMessages(cluster, 'statefulset-controller')).toEqual([
      'create Claim data-db-0 Pod db-0 in StatefulSet db success',
      'create Pod db-0 in StatefulSet db successful',
    ]);
  });

  test.each([
    ['Retain', 'Retain', '5 6', '5 6'],
    ['Delete', 'Retain', '5', '5'],
    ['Retain', 'Delete', '5 6', ''],
    ['Delete', 'Delete', '5', ''],
  ])(
    'keeps or deletes claims according to whenScaled %s, whenDeleted %s',
    (whenScaled, whenDeleted, scaled, deleted) => {
      const cluster = base.fork();
      const claims = () => {
        cluster.runFor(1);
        return cluster
          .listStored('/registry/persistentvolumeclaims/')
          .map(({ metadata }) => metadata.name.at(-1))
          .join(' ');
      };
      apply(
        cluster,
        1,
        set(2, 'db:1', {
          volumeClaimTemplates,
          podManagementPolicy: 'Parallel',
          ordinals: { start: 5 },
          persistentVolumeClaimRetentionPolicy: { whenScaled, whenDeleted },
        }),
      );
      scale(cluster, 'statefulset/web', 1);
      expect(claims()).toBe(scaled);
      cluster.request('DELETE', '/apis/apps/v1/namespaces/default/statefulsets/web');
      expect(claims()).toBe(deleted);
    },
  );

  test('waits for minReadySeconds before creating the next pod', () => {
    const cluster = base.fork();
    apply(cluster, 0, set(2, 'db:1', { minReadySeconds: 5 }));
    cluster.runUntilTrue(
      () =>
        cluster.listStored<StatefulSet>('/registry/statefulsets/')[0]?.status.readyReplicas === 1,
    );
    cluster.runFor(3.5);
    expect(getPods(cluster)).toHaveLength(1);
    cluster.runFor(2);
    expect(getPods(cluster)).toHaveLength(2);
  });

  test.each([
    [false, 1],
    [true, 2],
  ])('with the MaxUnavailableStatefulSet gate %s replaces %i at a time', (isOn, count) => {
    const cluster = isOn
      ? new KubeCluster({
          cluster: SMALL,
          ready: 6,
          featureGates: { MaxUnavailableStatefulSet: true },
        })
      : base.fork();
    const more = {
      podManagementPolicy: 'Parallel',
      updateStrategy: { rollingUpdate: { maxUnavailable: 2 } },
    };
    apply(cluster, 7, set(3, 'db:1', more));
    apply(cluster, 5, set(3, 'db:broken', more));
    expect(getPodImages(cluster).filter((item) => item.endsWith('broken'))).toHaveLength(count);
  });
});

test('a ReplicationController creates pods, can be scaled, and leaves other pods alone', () => {
  const cluster = base.fork();
  const {
    metadata,
    spec: { template },
  } = webDeployment(1);
  const unrelatedPod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: template.spec };
  apply(cluster, 1, unrelatedPod, {
    apiVersion: 'v1',
    kind: 'ReplicationController',
    metadata,
    spec: { template },
  });
  scale(cluster, 'rc/web', 3);
  cluster.runFor(1);
  expect(getEventMessages(cluster, 'replication-controller')).toHaveLength(3);
  expect(cluster.listStored('/registry/controllers/')).toMatchObject([{ status: { replicas: 3 } }]);
});

describe('an autoscaler', () => {
  test.each([
    [[400, 400, 400], true, 5],
    [[400, 400, 400], false, 3],
    [[500, 500, 500], false, 4],
    [[100, 100], true, 3],
    [[10, 10], true, 3],
    [[10, 10, 10], true, 1],
    [[300, 300], true, 3],
    [[270, 270, 270], true, 3],
    [[280, 280, 280], true, 4],
    [[900, 900, 900], true, 6],
  ])(
    'scales three pods using %j millicores (last one ready: %s) to %i',
    (usageMilli, isReady, desired) => {
      const input = {
        minReplicas: 1,
        maxReplicas: 20,
        currentReplicas: 3,
        cpuTargetUtilization: 50,
      };
      expect(
        desiredReplicas({
          ...input,
          usageMilli,
          requestMilli: [500, 500, 500],
          ready: [true, true, isReady],
        }),
      ).toMatchObject({ desired });
    },
  );

  test.each([
    ['Max', 0, 50, 12, 'ScaleUpLimit'],
    ['Min', 0, 50, 11, 'ScaleUpLimit'],
    ['Max', 0, 1, 4, 'ScaleDownLimit'],
    ['Min', 0, 1, 5, 'ScaleDownLimit'],
    ['Disabled', 0, 1, 10, 'ScaleDownLimit'],
    ['Max', 60, 50, 10, ''],
    ['Max', 60, 1, 9, ''],
  ])(
    'that just went from 8 to 10, with policy %s and a %i s window, limits a proposal of %i to %i',
    (selectPolicy, stabilizationWindowSeconds, proposed, desired, limit) => {
      const policies = [
        { type: 'Pods', value: 3, periodSeconds: 60 },
        { type: 'Percent', value: 50, periodSeconds: 60 },
      ];
      const rules = { selectPolicy, stabilizationWindowSeconds, policies };
      const spec = { ...webAutoscaler(1, 99).spec, behavior: { scaleUp: rules, scaleDown: rules } };
      const past = { recommended: [{ at: 0, replicas: 9 }], changes: [{ at: 0, replicas: 2 }] };
      expect(
        normalizeDesiredReplicas(spec, 10, proposed, past, {
          now: 30_000_000,
        } as AutoscalerSettings),
      ).toMatchObject({
        desired,
        limit,
      });
    },
  );

  test('scales up immediately and down after its window, and records which pods were counted', () => {
    const flags = { 'horizontal-pod-autoscaler-downscale-stabilization': '40s' };
    const cluster = new KubeCluster({
      cluster: { ...SMALL, metrics: true, controllers: { flags } },
    });
    const load = (cpu: string) =>
      cluster.runAction({ do: 'load', label: 'app=web', namespace: 'default', cpu });
    const lastAt = (seconds: number) => {
      cluster.runUntil(seconds);
      const { controllers } = cluster.getState<ControllersState>('controllers/controller-manager');
      return (controllers.get(HPA_CONTROLLER_NAME)?.memory as AutoscalerStates | undefined)?.get(
        'default/web',
      )?.last;
    };
    const containers = [{ name: 'web', image: 'web:1', resources: { requests: { cpu: '200m' } } }];
    load('300m');
    apply(cluster, 0, webDeployment(1, '', { containers }), webAutoscaler(1, 5));
    expect(lastAt(20)).toMatchObject({
      desired: 3,
      averages: [{ first: { used: 300, value: 150 } }],
    });
    // The third pod has not yet run for the 10 s that a sample needs.
    expect(
      lastAt(35)?.averages[0]?.pods.filter(({ sampleCategory }) => sampleCategory === 'counted'),
    ).toHaveLength(2);
    expect(lastAt(65)?.averages).toMatchObject([
      { first: { pods: 3, value: 50 }, verdict: 'tolerated' },
    ]);
    expect(
      cluster.listStored<Autoscaler>('/registry/horizontalpodautoscalers/')[0]?.status
        .currentMetrics,
    ).toMatchObject([{ resource: { current: { averageUtilization: 50, averageValue: '100m' } } }]);
    load('0');
    expect(lastAt(95)).toMatchObject({ proposed: 0, stabilized: 3, desired: 3 });
    expect(lastAt(110)).toMatchObject({ stabilized: 1, desired: 1 });
    expect(lastAt(125)).toMatchObject({ desired: 1, limit: 'TooFewReplicas' });
    expect(getEventMessages(cluster, 'horizontal-pod-autoscaler').slice(-2)).toEqual([
      'New size: 3; reason: cpu resource utilization (percentage of request) above target',
      'New size: 1; reason: All metrics below target',
    ]);
  });
});

test('load comes from an annotation, which a warning on a new autoscaler mentions, and from the load buttons', () => {
  const post = {
    method: 'POST',
    path: '/apis/autoscaling/v2/namespaces/a/horizontalpodautoscalers',
  } as const;
  const scaler = webAutoscaler(1, 5);
  expect(
    addModelWarnings(post, { code: 201, body: scaler } as ApiResponse, null).warnings?.join(),
  ).toContain('orrery/load=');
  const cluster = base.fork();
  const kubelets = () =>
    ['kubelet/node-a', 'kubelet/node-b'].map((id) =>
      buildKubeletView(id, cluster.getState<KubeletState>(id), cluster.events.at(-1)?.at ?? 0),
    );
  const used = () => kubelets().flatMap(({ pods }) => pods.map(({ cpu }) => cpu.used));
  const runAvailableAction = (id: string, seconds = 0.2) => {
    const seen = new Map<string, ViewObject>(buildObjectViews(cluster.world));
    for (const item of kubelets()) seen.set(item.id, item);
    const available = getAvailableActions(buildActionScene(seen)).find(
      (item) => item.id === `${id}/default/web`,
    );
    if (available === undefined) throw new Error(`${id} is not offered`);
    cluster.runAction(available.action);
    cluster.runFor(seconds);
    return used();
  };
  const set = { ...webDeployment(1), kind: 'StatefulSet' };
  Object.assign(set.spec.template.metadata, { annotations: { 'orrery/load': '600m' } });
  scaler.spec.scaleTargetRef.kind = set.kind;
  apply(cluster, 5, set, scaler);
  expect(used()).toEqual([600]);
  expect(runAvailableAction('grow/statefulset', 5)).toEqual([300, 300]);
  expect(runAvailableAction('load/horizontalpodautoscaler')).toEqual([550, 550]);
  expect(runAvailableAction('unload/horizontalpodautoscaler')).toEqual([300, 300]);
});

test.each([
  ['Deployment', 'no rollout history found for deployment "web"'],
  ['StatefulSet', 'no last revision to roll back to'],
  ['DaemonSet', 'no last revision to roll back to'],
])('the buttons of a %s roll an image out and back', (kind, refusal) => {
  const cluster = base.fork();
  const type = kind.toLowerCase();
  const id = `${type}/default/web`;
  const seen = () => new Map<string, ViewObject>(buildObjectViews(cluster.world));
  const runAvailableAction = (name: string, more = {}) => {
    const { action } =
      getAvailableActions(buildActionScene(seen())).find((item) => item.id === `${name}/${id}`) ??
      expect.fail(name);
    return cluster.runCommand({ ...action, ...more }).output.join();
  };
  const images = () => {
    cluster.runFor(12);
    return [...new Set(getPods(cluster).map(({ spec }) => spec.containers[0]?.image))];
  };
  const {
    spec: { selector, template },
    ...rest
  } = webDeployment(1, 'shop:1', QUICK);
  apply(cluster, 5, { ...rest, kind, spec: { selector, template } });
  expect(findRootWorkload(seen(), `pod/default/${getPods(cluster)[0]?.metadata.name}`)).toBe(id);
  expect(runAvailableAction('rollBack')).toBe(`error: ${refusal}`);
  expect(runAvailableAction('update', { container: 'x' })).toBe(
    'error: unable to find container named "x"',
  );
  expect(runAvailableAction('update')).toBe(`${type}.apps/web image updated`);
  expect(images()).toEqual(['shop:2']);
  expect(runAvailableAction('rollBack')).toBe(`${type}.apps/web rolled back`);
  expect(images()).toEqual(['shop:1']);
  expect(runAvailableAction('rollBack', { toRevision: 3 })).toContain('already matches revision 3');
  expect(runAvailableAction('rollBack', { toRevision: 1 })).toContain(
    'unable to find specified revision 1',
  );
  expect(runAvailableAction('delete')).toContain('deleted');
});

test('the next image increments the tag', () => {
  expect(['a:1.29-alpine3', 'host:5000/a', 'a:v9@sha256:00'].map(bumpImageTag)).toEqual([
    'a:1.30-alpine3',
    'host:5000/a:2',
    'a:v10',
  ]);
});
