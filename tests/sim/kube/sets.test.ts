import { describe, expect, test } from 'vitest';
import { nextImage } from '../../../src/actions/kubectlRollout';
import { offersOf } from '../../../src/actions/registry';
import { viewObjects } from '../../../src/components/apiserver/objects';
import { AUTOSCALER, type Autoscalers } from '../../../src/components/controllers/autoscaling';
import {
  type Terms,
  tempered,
} from '../../../src/components/controllers/sim/podautoscaler/arithmetic';
import type { ControllersState } from '../../../src/components/controllers/types';
import { remarked } from '../../../src/components/kubectl/cli/remarks';
import { viewKubelet } from '../../../src/components/kubelet/part';
import type { KubeletState } from '../../../src/components/kubelet/types';
import type { ViewObject } from '../../../src/components/viewObject';
import type { ApiResponse } from '../../../src/kube/api';
import type { Autoscaler } from '../../../src/kube/autoscalers';
import type { KubeEvent, Pod, StatefulSet } from '../../../src/kube/types';
import { sceneOf, workloadOf } from '../../../src/store/selectors';
import { desiredReplicas } from '../../conformance/drivers/controllers/autoscaler';
import { autoscaler, KubeCluster, web } from '../../support/kubeCluster';

const SMALL = { nodes: 2, etcd: { members: 1 } };
const base = new KubeCluster({ cluster: SMALL, ready: 6 });
const QUICK = { terminationGracePeriodSeconds: 1 };

function apply(cluster: KubeCluster, seconds: number, ...objects: object[]): void {
  cluster.type({ do: 'apply', objects });
  cluster.for(seconds);
}
const podsIn = (cluster: KubeCluster) => cluster.stored<Pod>('/registry/pods/');
const listed = (cluster: KubeCluster) =>
  podsIn(cluster).map(({ metadata, spec }) => `${metadata.name} ${spec.containers[0]?.image}`);
const said = (cluster: KubeCluster, component: string) =>
  cluster
    .stored<KubeEvent>('/registry/events/')
    .filter(({ source }) => source.component === component)
    .map(({ message }) => message);
const scale = (cluster: KubeCluster, object: string, replicas: number) =>
  cluster.type({ do: 'scale', object, namespace: 'default', selector: '', replicas });

describe('a StatefulSet', () => {
  const set = (replicas: number, image: string, more: object = {}) => {
    const { spec, ...rest } = web(replicas, image, QUICK);
    return { ...rest, kind: 'StatefulSet', spec: { ...spec, ...more } };
  };
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec }];

  test('stays stuck on a broken pod, whatever its template says, until somebody deletes it', () => {
    const cluster = base.fork();
    apply(cluster, 12, set(2, 'db:1'));
    apply(cluster, 5, set(2, 'db:broken'));
    apply(cluster, 10, set(2, 'db:1', { revisionHistoryLimit: 0 }));
    expect(listed(cluster)).toEqual(['web-0 db:1', 'web-1 db:broken']);
    cluster.ask('DELETE', '/api/v1/namespaces/default/pods/web-1');
    cluster.for(6);
    expect(listed(cluster)).toEqual(['web-0 db:1', 'web-1 db:1']);
    expect(cluster.stored('/registry/controllerrevisions/')).toMatchObject([{ revision: 3 }]);
  });

  test('without volumes gets as far as it was recorded: one claim, one pod', () => {
    const cluster = base.fork();
    apply(cluster, 3, { ...set(3, 'db:1', { volumeClaimTemplates }), metadata: { name: 'db' } });
    expect(said(cluster, 'statefulset-controller')).toEqual([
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
    'keeps claims by whenScaled %s, whenDeleted %s',
    (whenScaled, whenDeleted, scaled, deleted) => {
      const cluster = base.fork();
      const claims = () => {
        cluster.for(1);
        return cluster
          .stored('/registry/persistentvolumeclaims/')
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
      cluster.ask('DELETE', '/apis/apps/v1/namespaces/default/statefulsets/web');
      expect(claims()).toBe(deleted);
    },
  );

  test('lets minReadySeconds pass before the next pod', () => {
    const cluster = base.fork();
    apply(cluster, 0, set(2, 'db:1', { minReadySeconds: 5 }));
    cluster.untilTrue(
      () => cluster.stored<StatefulSet>('/registry/statefulsets/')[0]?.status.readyReplicas === 1,
    );
    cluster.for(3.5);
    expect(podsIn(cluster)).toHaveLength(1);
    cluster.for(2);
    expect(podsIn(cluster)).toHaveLength(2);
  });

  test.each([
    [false, 1],
    [true, 2],
  ])('with the gate of maxUnavailable %s replaces %i at a time', (isOn, count) => {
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
    expect(listed(cluster).filter((one) => one.endsWith('broken'))).toHaveLength(count);
  });
});

test('a ReplicationController makes pods, is scaled, and leaves other pods alone', () => {
  const cluster = base.fork();
  const {
    metadata,
    spec: { template },
  } = web(1);
  const stranger = { apiVersion: 'v1', kind: 'Pod', metadata, spec: template.spec };
  apply(cluster, 1, stranger, {
    apiVersion: 'v1',
    kind: 'ReplicationController',
    metadata,
    spec: { template },
  });
  scale(cluster, 'rc/web', 3);
  cluster.for(1);
  expect(said(cluster, 'replication-controller')).toHaveLength(3);
  expect(cluster.stored('/registry/controllers/')).toMatchObject([{ status: { replicas: 3 } }]);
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
  ])('makes of three pods at %j, the last ready: %s, %i', (usageMilli, isReady, desired) => {
    const given = { minReplicas: 1, maxReplicas: 20, currentReplicas: 3, cpuTargetUtilization: 50 };
    expect(
      desiredReplicas({
        ...given,
        usageMilli,
        requestMilli: [500, 500, 500],
        ready: [true, true, isReady],
      }),
    ).toMatchObject({ desired });
  });

  test.each([
    ['Max', 0, 50, 12, 'ScaleUpLimit'],
    ['Min', 0, 50, 11, 'ScaleUpLimit'],
    ['Max', 0, 1, 4, 'ScaleDownLimit'],
    ['Min', 0, 1, 5, 'ScaleDownLimit'],
    ['Disabled', 0, 1, 10, 'ScaleDownLimit'],
    ['Max', 60, 50, 10, ''],
    ['Max', 60, 1, 9, ''],
  ])(
    'that went from 8 to 10, by %s within %i s, makes of %i: %i',
    (selectPolicy, stabilizationWindowSeconds, proposed, desired, limit) => {
      const policies = [
        { type: 'Pods', value: 3, periodSeconds: 60 },
        { type: 'Percent', value: 50, periodSeconds: 60 },
      ];
      const rules = { selectPolicy, stabilizationWindowSeconds, policies };
      const spec = { ...autoscaler(1, 99).spec, behavior: { scaleUp: rules, scaleDown: rules } };
      const past = { recommended: [{ at: 0, replicas: 9 }], changes: [{ at: 0, replicas: 2 }] };
      expect(tempered(spec, 10, proposed, past, { now: 30_000_000 } as Terms)).toMatchObject({
        desired,
        limit,
      });
    },
  );

  test('follows a load up at once and down after its window, and knows who has counted', () => {
    const flags = { 'horizontal-pod-autoscaler-downscale-stabilization': '40s' };
    const cluster = new KubeCluster({
      cluster: { ...SMALL, metrics: true, controllers: { flags } },
    });
    const load = (cpu: string) =>
      cluster.act({ do: 'load', label: 'app=web', namespace: 'default', cpu });
    const lastAt = (seconds: number) => {
      cluster.until(seconds);
      const { controllers } = cluster.stateOf<ControllersState>('controllers/controller-manager');
      return (controllers[AUTOSCALER]?.memory as Autoscalers | undefined)?.get('default/web')?.last;
    };
    const containers = [{ name: 'web', image: 'web:1', resources: { requests: { cpu: '200m' } } }];
    load('300m');
    apply(cluster, 0, web(1, '', { containers }), autoscaler(1, 5));
    expect(lastAt(35)).toMatchObject({
      desired: 3,
      averages: [{ first: { used: 300, value: 150 } }],
    });
    expect(
      lastAt(50)?.averages[0]?.pods.filter(({ standing }) => standing === 'counted'),
    ).toHaveLength(1);
    expect(lastAt(65)?.averages).toMatchObject([
      { first: { pods: 3, value: 50 }, verdict: 'tolerated' },
    ]);
    expect(
      cluster.stored<Autoscaler>('/registry/horizontalpodautoscalers/')[0]?.status.currentMetrics,
    ).toMatchObject([{ resource: { current: { averageUtilization: 50, averageValue: '100m' } } }]);
    load('0');
    expect(lastAt(95)).toMatchObject({ proposed: 0, stabilized: 3, desired: 3 });
    expect(lastAt(110)).toMatchObject({ desired: 1, limit: 'TooFewReplicas' });
    expect(said(cluster, 'horizontal-pod-autoscaler').slice(-2)).toEqual([
      'New size: 3; reason: cpu resource utilization (percentage of request) above target',
      'New size: 1; reason: All metrics below target',
    ]);
  });
});

test('load comes from an annotation, of which an autoscaler tells, and from its buttons', () => {
  const post = {
    method: 'POST',
    path: '/apis/autoscaling/v2/namespaces/a/horizontalpodautoscalers',
  } as const;
  const scaler = autoscaler(1, 5);
  expect(
    remarked(post, { code: 201, body: scaler } as ApiResponse, null).warnings?.join(),
  ).toContain('orrery/load=');
  const cluster = base.fork();
  const kubelets = () =>
    ['kubelet/node-a', 'kubelet/node-b'].map((id) =>
      viewKubelet(id, cluster.stateOf<KubeletState>(id), cluster.events.at(-1)?.at ?? 0),
    );
  const used = () => kubelets().flatMap(({ pods }) => pods.map(({ cpu }) => cpu.used));
  const press = (id: string, seconds = 0.2) => {
    const seen = new Map<string, ViewObject>(viewObjects(cluster.world));
    for (const one of kubelets()) seen.set(one.id, one);
    const offer = offersOf(sceneOf(seen)).find((one) => one.id === `${id}/default/web`);
    if (offer === undefined) throw new Error(`${id} is not offered`);
    cluster.act(offer.action);
    cluster.for(seconds);
    return used();
  };
  const set = { ...web(1), kind: 'StatefulSet' };
  Object.assign(set.spec.template.metadata, { annotations: { 'orrery/load': '600m' } });
  scaler.spec.scaleTargetRef.kind = set.kind;
  apply(cluster, 5, set, scaler);
  expect(used()).toEqual([600]);
  expect(press('grow/statefulset', 5)).toEqual([300, 300]);
  expect(press('load/horizontalpodautoscaler')).toEqual([550, 550]);
  expect(press('unload/horizontalpodautoscaler')).toEqual([300, 300]);
});

test.each([
  ['Deployment', 'no rollout history found for deployment "web"'],
  ['StatefulSet', 'no last revision to roll back to'],
  ['DaemonSet', 'no last revision to roll back to'],
])('the buttons of a %s roll an image out and back', (kind, refusal) => {
  const cluster = base.fork();
  const type = kind.toLowerCase();
  const id = `${type}/default/web`;
  const seen = () => new Map<string, ViewObject>(viewObjects(cluster.world));
  const press = (name: string, more = {}) => {
    const { action } =
      offersOf(sceneOf(seen())).find((one) => one.id === `${name}/${id}`) ?? expect.fail(name);
    return cluster.type({ ...action, ...more }).output.join();
  };
  const images = () => {
    cluster.for(12);
    return [...new Set(podsIn(cluster).map(({ spec }) => spec.containers[0]?.image))];
  };
  const {
    spec: { selector, template },
    ...rest
  } = web(1, 'shop:1', QUICK);
  apply(cluster, 5, { ...rest, kind, spec: { selector, template } });
  expect(workloadOf(seen(), `pod/default/${podsIn(cluster)[0]?.metadata.name}`)).toBe(id);
  expect(press('rollBack')).toBe(`error: ${refusal}`);
  expect(press('update', { container: 'x' })).toBe('error: unable to find container named "x"');
  expect(press('update')).toBe(`${type}.apps/web image updated`);
  expect(images()).toEqual(['shop:2']);
  expect(press('rollBack')).toBe(`${type}.apps/web rolled back`);
  expect(images()).toEqual(['shop:1']);
  expect(press('rollBack', { toRevision: 3 })).toContain('already matches revision 3');
  expect(press('rollBack', { toRevision: 1 })).toContain('unable to find specified revision 1');
  expect(press('delete')).toContain('deleted');
});

test('a new image has the next tag', () => {
  expect(['a:1.29-alpine3', 'host:5000/a', 'a:v9@sha256:00'].map(nextImage)).toEqual([
    'a:1.30-alpine3',
    'host:5000/a:2',
    'a:v10',
  ]);
});
