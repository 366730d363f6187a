import { describe, expect, it } from 'vitest';
import { MANAGER_FLAGS } from '../../../src/components/controllers/flagNames';
import {
  flagsOf,
  isSwitchedOn,
  type ManagerFlags,
} from '../../../src/components/controllers/managerFlags';
import { backOffIn } from '../../../src/components/controllers/sim/job/rules';
import { isReady } from '../../../src/components/controllers/sim/machinery/pods';
import { CONTROLLERS } from '../../../src/components/controllers/sim/manager';
import { compareForDeletion } from '../../../src/components/controllers/sim/replicaset';
import type { ControllersState } from '../../../src/components/controllers/types';
import { drawInteger } from '../../../src/kernel/draw';
import type { ApiRequest } from '../../../src/kube/api';
import { isLeading } from '../../../src/kube/client/leaderElection';
import type { KubeEvent, Pod } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

/** What comes of the controller-manager's flags, and of the machinery that all controllers share. */

const MANAGER = 'controllers/controller-manager';
const RELEASE = { minor: 34, patch: 3, featureGates: {} };
const WORKLOADS = { controllers: 'deployment,replicaset,serviceaccount' };
const BRIEF = {
  'leader-elect-lease-duration': '4s',
  'leader-elect-renew-deadline': '2s',
  'leader-elect-retry-period': '1s',
};

/** They all begin as one cluster whose manager has nothing to do, and restart it. */
function restarted(
  set: object,
  {
    nodes = 0,
    seed = 1,
    ...more
  }: { nodes?: number; seed?: number; [setting: string]: unknown } = {},
): KubeCluster {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const controllers = { flags: '--controllers=-job --leader-elect=false', ...more };
  const cluster = new KubeCluster({ cluster: { nodes, etcd, controllers }, seed, ready: 8 });
  cluster.act({ do: 'flags', target: 'controller-manager', set });
  cluster.for(1.5);
  return cluster;
}
function deployed(cluster: KubeCluster, replicas: number, seconds = 0.5): KubeCluster {
  cluster.type({ do: 'apply', objects: [web(replicas)] });
  cluster.for(seconds);
  return cluster;
}
const pods = (cluster: KubeCluster) => cluster.stored<Pod>('/registry/pods/');
const manager = (cluster: KubeCluster, id = MANAGER) => cluster.stateOf<ControllersState>(id);
const told = ({ events }: KubeCluster, reason: string) =>
  events.flatMap(({ at, to, notes }) =>
    notes
      .filter((one) => one.reason === reason && to.startsWith(MANAGER))
      .map(({ data }) => ({ at: at / 1e6, to, data })),
  );
const asked = ({ events }: KubeCluster) =>
  events
    .filter(({ from, body }) => from === MANAGER && body.type === 'ApiRequest')
    .map(({ body }) => (body as ApiRequest).path);

it.each([
  [
    { controllers: 'foo,-bar' },
    '["foo" is not in the list of known controllers, "bar" is not in the list of known controllers]',
  ],
  [
    { controllers: 'podgc,taint-eviction' },
    '"taint-eviction" is not in the list of known controllers',
  ],
  [
    { 'concurrent-job-syncs': '0', 'concurrent-gc-syncs': '0' },
    'concurrent-job-syncs must be greater than 0, but got 0',
  ],
  [
    { 'concurrent-service-endpoint-syncs': '51' },
    'concurrent-service-endpoint-syncs must not be more than 50, but got 51',
  ],
  [
    { 'kube-api-qps': 'x' },
    'invalid argument "x" for "--kube-api-qps" flag: strconv.ParseFloat: parsing "x": invalid syntax',
  ],
  [
    { 'leader-elect-lease-duration': '5s' },
    'panic: leaseDuration must be greater than renewDeadline',
  ],
  [{ 'leader-elect-retry-period': '0' }, 'panic: retryPeriod must be greater than zero'],
])('refuses %j as 1.34.3 did', (line, words) => {
  expect(flagsOf(line, RELEASE)).toBe(words);
});

it('stops at a flag that its release has lost, as an API server does', () => {
  const line = { controllers: '*', 'pod-eviction-timeout': '30s' };
  expect(flagsOf(line, RELEASE)).toBe('unknown flag: --pod-eviction-timeout');
  expect(flagsOf(line, { ...RELEASE, minor: 26 })).toBeTypeOf('object');
  const cluster = restarted({});
  cluster.act({ do: 'flags', set: { 'insecure-port': '0' } });
  cluster.for(1.5);
  expect(JSON.stringify(cluster.events.flatMap(({ notes }) => notes))).toContain(
    'unknown flag: --insecure-port',
  );
});

describe('--controllers', () => {
  const names = CONTROLLERS.map(({ name }) => name);
  const on = (controllers: string, minor = 34) =>
    names.filter((name) =>
      isSwitchedOn(name, flagsOf({ controllers }, RELEASE, names) as ManagerFlags, {
        ...RELEASE,
        minor,
      }),
    );

  it('knows each by its name, old names too; the first word holds', () => {
    for (const { name } of CONTROLLERS) expect(on(name)).toEqual([name]);
    expect(on('podgc,-podgc,-endpoint,endpoints-controller')).toEqual([
      'pod-garbage-collector-controller',
    ]);
    expect(on('*,-deployment')).toHaveLength(CONTROLLERS.length - 1);
    expect(on('-deployment')).toEqual([]);
  });

  it('accepts a name that Kubernetes does not have only if such a controller is registered', () => {
    const line = { controllers: '*,-own-controller' };
    expect(flagsOf(line, RELEASE)).toBe('"own-controller" is not in the list of known controllers');
    const flags = flagsOf(line, RELEASE, ['own-controller']) as ManagerFlags;
    expect(isSwitchedOn('own-controller', flags, RELEASE)).toBe(false);
    expect(isSwitchedOn('job-controller', flags, RELEASE)).toBe(true);
  });

  it('takes taint eviction for a part of node lifecycle before 1.29', () => {
    expect(
      [28, 29].map((minor) => on('nodelifecycle', minor).includes('taint-eviction-controller')),
    ).toEqual([true, false]);
  });

  it('can be pasted, and adds up', () => {
    const flags = ['kube-controller-manager', '--controllers=*', '--controllers', '-job', '--v=2'];
    const { spec } = new KubeCluster({ cluster: { nodes: 0, controllers: { flags } }, ready: 0 });
    expect(spec.kube?.controllers.line).toMatchObject({ controllers: '*,-job', v: '2' });
  });
});

it.each([
  [{}, 6],
  [{ controllers: 'deployment,serviceaccount' }, 0],
  [{ 'concurrent-replicaset-syncs': '0' }, 0],
  [{ 'use-service-account-credentials': null }, 0],
  [{ 'kube-api-qps': '1', 'kube-api-burst': '4' }, 4],
  [{ 'kube-api-qps': '-1', 'kube-api-burst': '4' }, 6],
])('with %j there are %i of 6 pods after half a second', (set, count) => {
  expect(pods(deployed(restarted({ ...WORKLOADS, ...set }), 6))).toHaveLength(count);
});

it('gives each --concurrent flag to one controller', () => {
  const names = MANAGER_FLAGS.filter((name) => name.startsWith('concurrent'));
  const cluster = restarted({
    controllers: '*',
    ...Object.fromEntries(names.map((name, i) => [name, `${21 + i}`])),
  });
  const counts = Object.values(manager(cluster).controllers).map(({ workers }) => workers.length);
  expect(counts.flatMap((count) => names[count - 21] ?? []).sort()).toEqual(names.toSorted());
});

it('lets a worker hold its key as long as the scenario says', () => {
  const cluster = deployed(
    restarted(WORKLOADS, { syncTime: { 'replicaset-controller': '1s' } }),
    1,
    0.9,
  );
  expect(pods(cluster)).toHaveLength(0);
  cluster.for(0.2);
  expect(pods(cluster)).toHaveLength(1);
});

it('syncs again at each resync, and asks the server nothing', () => {
  const cluster = deployed(restarted({ controllers: '*', 'min-resync-period': '2s' }), 1).fork();
  cluster.for(8);
  const [first = 0, second = 0] = told(cluster, 'resync').map(({ at }) => at);
  expect(Math.floor((second - first) / 2)).toBe(1);
  expect(
    told(cluster, 'synced')
      .filter(({ at }) => at > second)
      .map(({ data }) => data.controller),
  ).toContain('deployment-controller');
  expect(asked(cluster)).toEqual([]);
});

it('lists anew after 410, and finds the deletion that nobody has told it', () => {
  const cluster = deployed(restarted(WORKLOADS), 1).fork();
  const { stream, version } = manager(cluster).connection.informers.pods ?? {};
  const events = [{ type: 'ERROR', object: { kind: 'Status', code: 410 } }];
  cluster.tell(MANAGER, { type: 'ApiWatch', id: stream, events } as never);
  cluster.ask('DELETE', `/api/v1/namespaces/default/pods/${pods(cluster)[0]?.metadata.name}`);
  cluster.for(0.7);
  expect(pods(cluster)).toHaveLength(0);
  cluster.for(1);
  expect(asked(cluster)[0]).toBe(`/api/v1/pods?resourceVersion=${version}`);
  expect(pods(cluster)).toHaveLength(1);
});

it('keeps no more ended pods than --terminated-pod-gc-threshold', () => {
  const cluster = deployed(restarted(WORKLOADS), 3);
  cluster.act({
    do: 'flags',
    target: 'controller-manager',
    set: { controllers: 'podgc', 'terminated-pod-gc-threshold': '1' },
  });
  for (const pod of pods(cluster))
    cluster.ask('PUT', `/api/v1/namespaces/default/pods/${pod.metadata.name}/status`, {
      ...pod,
      status: { ...pod.status, phase: 'Failed' },
    });
  cluster.for(1.5);
  expect(pods(cluster)).toHaveLength(1);
});

it.each([
  [{}, []],
  [{ 'unhealthy-zone-threshold': '0.8' }, [0]],
  [{ 'unhealthy-zone-threshold': '0.8', 'node-eviction-rate': '2' }, [0, 0.5, 1]],
  [{ 'large-cluster-size-threshold': '3', 'secondary-node-eviction-rate': '1' }, [0, 1, 2]],
])('with %j three silent nodes of four are tainted after %j s', (set, seconds) => {
  const times = { 'node-monitor-period': '2s', 'node-monitor-grace-period': '13s' };
  const cluster = restarted({ controllers: 'nodelifecycle', ...times, ...set }, { nodes: 4 });
  for (const letter of 'abc') cluster.act({ do: 'pause', target: `node-${letter}` });
  cluster.for(17);
  // It has begun at 9 s.
  expect(told(cluster, 'nodeSilent').map(({ at }) => Math.round(at))).toEqual([23, 23, 23]);
  const tainted = told(cluster, 'taints').filter(
    ({ data }) => data.change === '+unreachable:NoExecute',
  );
  expect(tainted.map(({ at }) => Math.round((at - 23) * 2) / 2)).toEqual(seconds);
});

it('gives a node that never spoke --node-startup-grace-period', () => {
  const cluster = restarted({ controllers: 'nodelifecycle', 'node-startup-grace-period': '3s' });
  cluster.create('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'mute' } });
  cluster.for(5);
  expect(told(cluster, 'nodeSilent')).toMatchObject([{ data: { node: 'mute', seconds: 3 } }]);
});

it('has a mirror pod that follows its flags and its fate, and whose deletion stops nothing', () => {
  const cluster = restarted(
    { controllers: '*', 'kube-api-qps': '7' },
    { nodes: 1, mirrorOn: ['node-a'] },
  );
  const path = '/api/v1/namespaces/kube-system/pods/kube-controller-manager-node-a';
  const get = () => {
    cluster.for(1.5);
    return cluster.ask('GET', path).body as Pod;
  };
  const [first, { starts }] = [get(), manager(cluster)];
  expect(first.spec.containers[0]?.command).toContain('--kube-api-qps=7');
  cluster.ask('DELETE', path);
  expect(get().metadata.uid).not.toBe(first.metadata.uid);
  expect([isReady(get()), manager(cluster).starts]).toEqual([true, starts]);
  cluster.act({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  expect(isReady(get())).toBe(false);
  cluster.act({ do: 'flags', target: 'controller-manager', set: { controllers: 'x' } });
  expect(get().status.containerStatuses).toMatchObject([
    { restartCount: 0, state: { waiting: { reason: 'CrashLoopBackOff' } } },
  ]);
  cluster.for(10);
  expect(get().status.containerStatuses?.[0]?.restartCount).toBe(1);
});

it.each([
  [21, 1, 1],
  [22, 0, -1],
])('1.%i: which of two pods goes, by a second of age and by cost', (minor, ...orders) => {
  const born = (second: number, cost: string) => ({
    rank: 0,
    pod: {
      metadata: {
        creationTimestamp: `1970-01-01T00:00:0${second}Z`,
        annotations: { 'controller.kubernetes.io/pod-deletion-cost': cost },
      },
      spec: {},
      status: {},
    } as unknown as Pod,
  });
  const clock = { epoch: 0, now: 100_000_000, release: { ...RELEASE, minor } };
  expect(
    ['0', '9'].map((cost) => compareForDeletion(born(1, '0'), born(2, cost), clock).order),
  ).toEqual(orders);
});

it.each([
  [25, 0, 10, 360],
  [26, 10, 20, 360],
  [27, 10, 20, 600],
])('1.%i: a Job waits %i, %i and at most %i s', (minor, ...seconds) => {
  expect(
    [1, 2, 9].map((failures) => backOffIn({ ...RELEASE, minor }, { failures, last: 0 }, 0) / 1e6),
  ).toEqual(seconds);
});

it('words the scaling of a ReplicaSet as 1.30 did', () => {
  const cluster = new KubeCluster({
    cluster: { nodes: 0, etcd: { members: 1 } },
    kubeVersion: '1.30.0',
    ready: 6,
  });
  const said = deployed(deployed(cluster, 1), 2).stored<KubeEvent>('/registry/events/default/web.');
  expect(said.map(({ message }) => message?.replace(/.*web-\w+ /, ''))).toEqual([
    'to 1',
    'to 2 from 1',
  ]);
});

describe('two managers', () => {
  const IDS = [`${MANAGER}-1`, `${MANAGER}-2`];
  const pair = (set: object, seed = 1) =>
    restarted({ ...WORKLOADS, 'leader-elect': 'true', ...set }, { replicas: 2, seed });
  /** Only these can ask for anything but the lease. */
  const working = (cluster: KubeCluster) =>
    IDS.map((id) => manager(cluster, id)).filter(
      (one) =>
        one.status === 'running' && (isLeading(one) || Object.keys(one.controllers).length > 0),
    );

  it.each(Array.from({ length: process.env.ORRERY_FULL ? 40 : 1 }, (_, i) => i + 1))(
    'never work at once under random faults, seed %i',
    (seed) => {
      const cluster = deployed(pair(BRIEF, seed), 1);
      let draws = 0;
      const below = (bound: number) =>
        drawInteger(seed, 'faults', draws++, { min: 0, max: bound - 1 });
      const watch = (end: number) =>
        cluster.untilTrue(() => {
          if (working(cluster).length > 1) throw new Error(`both work at ${cluster.now} s`);
          return cluster.now > end;
        });
      for (let round = 0; round < 10; round += 1) {
        const target =
          ['apiserver', 'e1'][below(8)] ?? working(cluster)[0]?.name ?? 'controller-manager-1';
        const isCut = below(3) > 0;
        cluster.act({ do: isCut ? 'isolate' : 'crash', target, signal: 'KILL' });
        watch(cluster.now + below(90) / 10);
        cluster.act(isCut ? { do: 'heal' } : { do: 'restart', target });
        watch(cluster.now + below(60) / 10);
      }
      expect(told(cluster, 'elected').length).toBeGreaterThan(2);
    },
  );

  it('both make the missing pod with --leader-elect=false', () => {
    const cluster = deployed(pair({ 'leader-elect': 'false' }), 1);
    expect(new Set(told(cluster, 'tooFewReplicas').map(({ to }) => to))).toEqual(new Set(IDS));
  });

  it('both act when one wakes from a pause longer than its lease', () => {
    const cluster = deployed(pair(BRIEF), 1);
    const target = working(cluster)[0]?.name;
    cluster.act({ do: 'apply', objects: [web(4)] });
    cluster.untilTrue(() => told(cluster, 'tooFewReplicas').length > 1);
    cluster.act({ do: 'pause', target });
    cluster.for(9);
    expect(pods(cluster)).toHaveLength(4);
    cluster.act({ do: 'resume', target });
    cluster.untilTrue(() => pods(cluster).length > 4, 1);
    cluster.for(1);
    expect([pods(cluster).length, working(cluster).length]).toEqual([4, 1]);
  });
});
