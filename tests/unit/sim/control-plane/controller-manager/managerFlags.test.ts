/** Tests the controller-manager's flags and the machinery that all controllers share. */

import { describe, expect, it } from 'vitest';
import { randomInteger } from '../../../../../src/sim/base/kernel/random';
import { getRemainingBackoffForRelease } from '../../../../../src/sim/control-plane/controller-manager/controllers/job/rules';
import { compareForDeletion } from '../../../../../src/sim/control-plane/controller-manager/controllers/replicaSet';
import { listBuiltInControllers } from '../../../../../src/sim/control-plane/controller-manager/manager';
import type { ApiRequest } from '../../../../../src/sim/kube/api/api';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { KubeEvent, Pod } from '../../../../../src/sim/kube/api/types';
import { isLeading } from '../../../../../src/sim/kube/client/leaderElection';
import { MANAGER_FLAGS } from '../../../../../src/sim/kube/config/managerFlagNames';
import {
  isControllerEnabled,
  type ManagerFlags,
  parseManagerFlags,
} from '../../../../../src/sim/kube/config/managerFlags';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const MANAGER = 'controllers/controller-manager';
const RELEASE = { minor: 34, patch: 3, featureGates: {} };
const WORKLOADS = { controllers: 'deployment,replicaset,serviceaccount' };
const SHORT_LEASE = {
  'leader-elect-lease-duration': '4s',
  'leader-elect-renew-deadline': '2s',
  'leader-elect-retry-period': '1s',
};

/**
 * Starts a cluster with an idle controller-manager, then restarts the manager with the given flags.
 */
function restartWithFlags(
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
  cluster.runAction({ do: 'flags', target: 'controller-manager', set });
  cluster.runFor(1.5);
  return cluster;
}
function deployWeb(cluster: KubeCluster, replicas: number, seconds = 0.5): KubeCluster {
  cluster.runCommand({ do: 'apply', objects: [webDeployment(replicas)] });
  cluster.runFor(seconds);
  return cluster;
}
const pods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const manager = (cluster: KubeCluster, id = MANAGER) => cluster.getState<ControllersState>(id);
const findManagerNotes = ({ events }: KubeCluster, reason: string) =>
  events.flatMap(({ at, to, notes }) =>
    notes
      .filter((item) => item.reason === reason && to.startsWith(MANAGER))
      .map(({ data }) => ({ at: at / 1e6, to, data })),
  );
const getManagerRequestPaths = ({ events }: KubeCluster) =>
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
])('rejects %j with the message of 1.34.3', (line, message) => {
  expect(parseManagerFlags(line, RELEASE)).toBe(message);
});

it('exits on a flag that its release has removed, as the API server does', () => {
  const line = { controllers: '*', 'pod-eviction-timeout': '30s' };
  expect(parseManagerFlags(line, RELEASE)).toBe('unknown flag: --pod-eviction-timeout');
  expect(parseManagerFlags(line, { ...RELEASE, minor: 26 })).toBeTypeOf('object');
  const cluster = restartWithFlags({});
  cluster.runAction({ do: 'flags', set: { 'insecure-port': '0' } });
  cluster.runFor(1.5);
  expect(JSON.stringify(cluster.events.flatMap(({ notes }) => notes))).toContain(
    'unknown flag: --insecure-port',
  );
});

describe('--controllers', () => {
  const names = listBuiltInControllers().map(({ name }) => name);
  const getEnabledControllers = (controllers: string, minor = 34) =>
    names.filter((name) =>
      isControllerEnabled(
        name,
        parseManagerFlags({ controllers }, RELEASE, names) as ManagerFlags,
        {
          ...RELEASE,
          minor,
        },
      ),
    );

  it('accepts current and legacy controller names, and the first mention wins', () => {
    for (const { name } of listBuiltInControllers())
      expect(getEnabledControllers(name)).toEqual([name]);
    expect(getEnabledControllers('podgc,-podgc,-endpoint,endpoints-controller')).toEqual([
      'pod-garbage-collector-controller',
    ]);
    // `*` leaves out the two that are off by default.
    const enabled = getEnabledControllers('*,-deployment');
    expect(names.filter((name) => !enabled.includes(name)).sort()).toEqual([
      'bootstrap-signer-controller',
      'deployment-controller',
      'token-cleaner-controller',
    ]);
    expect(getEnabledControllers('-deployment')).toEqual([]);
  });

  it('accepts a name that Kubernetes does not have only if such a controller is registered', () => {
    const line = { controllers: '*,-own-controller' };
    expect(parseManagerFlags(line, RELEASE)).toBe(
      '"own-controller" is not in the list of known controllers',
    );
    const flags = parseManagerFlags(line, RELEASE, ['own-controller']) as ManagerFlags;
    expect(isControllerEnabled('own-controller', flags, RELEASE)).toBe(false);
    expect(isControllerEnabled('job-controller', flags, RELEASE)).toBe(true);
  });

  it('treats taint eviction as part of node lifecycle before 1.29', () => {
    expect(
      [28, 29].map((minor) =>
        getEnabledControllers('nodelifecycle', minor).includes('taint-eviction-controller'),
      ),
    ).toEqual([true, false]);
  });

  it('can be pasted as a command line, and repeated values accumulate', () => {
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
  expect(pods(deployWeb(restartWithFlags({ ...WORKLOADS, ...set }), 6))).toHaveLength(count);
});

it('applies each --concurrent flag to exactly one controller', () => {
  const names = MANAGER_FLAGS.filter((name) => name.startsWith('concurrent'));
  const cluster = restartWithFlags({
    controllers: '*',
    ...Object.fromEntries(names.map((name, i) => [name, `${21 + i}`])),
  });
  const counts = manager(cluster)
    .controllers.values()
    .map(({ workers }) => workers.length);
  expect(counts.flatMap((count) => names[count - 21] ?? []).sort()).toEqual(names.toSorted());
});

it("keeps a worker on its key for the scenario's syncTime", () => {
  const cluster = deployWeb(
    restartWithFlags(WORKLOADS, { syncTime: { 'replicaset-controller': '1s' } }),
    1,
    0.9,
  );
  expect(pods(cluster)).toHaveLength(0);
  cluster.runFor(0.2);
  expect(pods(cluster)).toHaveLength(1);
});

it('syncs again on each resync without any API request', () => {
  const cluster = deployWeb(
    restartWithFlags({ controllers: '*', 'min-resync-period': '2s' }),
    1,
  ).fork();
  cluster.runFor(8);
  const [first = 0, second = 0] = findManagerNotes(cluster, 'resync').map(({ at }) => at);
  expect(Math.floor((second - first) / 2)).toBe(1);
  expect(
    findManagerNotes(cluster, 'synced')
      .filter(({ at }) => at > second)
      .map(({ data }) => data.controller),
  ).toContain('deployment-controller');
  expect(getManagerRequestPaths(cluster)).toEqual([]);
});

it('relists after a 410 and detects the deletion that it missed', () => {
  const cluster = deployWeb(restartWithFlags(WORKLOADS), 1).fork();
  const { stream, version } = manager(cluster).connection.informers.get('pods') ?? {};
  const events = [{ type: 'ERROR', object: { kind: 'Status', code: 410 } }];
  cluster.send(MANAGER, { type: 'ApiWatch', id: stream, events } as never);
  cluster.request('DELETE', `/api/v1/namespaces/default/pods/${pods(cluster)[0]?.metadata.name}`);
  cluster.runFor(0.7);
  expect(pods(cluster)).toHaveLength(0);
  cluster.runFor(1);
  expect(getManagerRequestPaths(cluster)[0]).toBe(`/api/v1/pods?resourceVersion=${version}`);
  expect(pods(cluster)).toHaveLength(1);
});

it('keeps no more terminated pods than --terminated-pod-gc-threshold', () => {
  const cluster = deployWeb(restartWithFlags(WORKLOADS), 3);
  cluster.runAction({
    do: 'flags',
    target: 'controller-manager',
    set: { controllers: 'podgc', 'terminated-pod-gc-threshold': '1' },
  });
  for (const pod of pods(cluster))
    cluster.request('PUT', `/api/v1/namespaces/default/pods/${pod.metadata.name}/status`, {
      ...pod,
      status: { ...pod.status, phase: 'Failed' },
    });
  cluster.runFor(1.5);
  expect(pods(cluster)).toHaveLength(1);
});

it.each([
  [{}, []],
  [{ 'unhealthy-zone-threshold': '0.8' }, [0]],
  [{ 'unhealthy-zone-threshold': '0.8', 'node-eviction-rate': '2' }, [0, 0.5, 1]],
  [{ 'large-cluster-size-threshold': '3', 'secondary-node-eviction-rate': '1' }, [0, 1, 2]],
])('with %j three unreachable nodes of four are tainted after %j s', (set, seconds) => {
  const times = { 'node-monitor-period': '2s', 'node-monitor-grace-period': '13s' };
  const cluster = restartWithFlags(
    { controllers: 'nodelifecycle', ...times, ...set },
    { nodes: 4 },
  );
  for (const letter of 'abc') cluster.runAction({ do: 'pause', target: `node-${letter}` });
  cluster.runFor(17);
  // The manager started at 9 s.
  expect(findManagerNotes(cluster, 'nodeSilent').map(({ at }) => Math.round(at))).toEqual([
    23, 23, 23,
  ]);
  const tainted = findManagerNotes(cluster, 'taints').filter(
    ({ data }) => data.change === '+unreachable:NoExecute',
  );
  expect(tainted.map(({ at }) => Math.round((at - 23) * 2) / 2)).toEqual(seconds);
});

it('gives a node that never reported status --node-startup-grace-period', () => {
  const cluster = restartWithFlags({
    controllers: 'nodelifecycle',
    'node-startup-grace-period': '3s',
  });
  cluster.create('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'mute' } });
  cluster.runFor(5);
  expect(findManagerNotes(cluster, 'nodeSilent')).toMatchObject([
    { data: { node: 'mute', seconds: 3 } },
  ]);
});

it('has a mirror pod that reflects its flags and status, and deleting that pod does not stop it', () => {
  const cluster = restartWithFlags(
    { controllers: '*', 'kube-api-qps': '7' },
    { nodes: 1, mirrorOn: ['node-a'] },
  );
  const path = '/api/v1/namespaces/kube-system/pods/kube-controller-manager-node-a';
  const get = () => {
    cluster.runFor(1.5);
    return cluster.request('GET', path).body as Pod;
  };
  const [first, { starts }] = [get(), manager(cluster)];
  expect(first.spec.containers[0]?.command).toContain('--kube-api-qps=7');
  cluster.request('DELETE', path);
  expect(get().metadata.uid).not.toBe(first.metadata.uid);
  expect([isReady(get()), manager(cluster).starts]).toEqual([true, starts]);
  cluster.runAction({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  expect(isReady(get())).toBe(false);
  cluster.runAction({ do: 'flags', target: 'controller-manager', set: { controllers: 'x' } });
  expect(get().status.containerStatuses).toMatchObject([
    { restartCount: 0, state: { waiting: { reason: 'CrashLoopBackOff' } } },
  ]);
  cluster.runFor(10);
  expect(get().status.containerStatuses?.[0]?.restartCount).toBe(1);
});

it.each([
  [21, 1, 1],
  [22, 0, -1],
])(
  '1.%i: ranks two pods for deletion by a one-second age difference and by deletion cost',
  (minor, ...orders) => {
    const createRankedPod = (second: number, cost: string) => ({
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
      ['0', '9'].map(
        (cost) =>
          compareForDeletion(createRankedPod(1, '0'), createRankedPod(2, cost), clock).order,
      ),
    ).toEqual(orders);
  },
);

it.each([
  [25, 0, 10, 360],
  [26, 10, 20, 360],
  [27, 10, 20, 600],
])('1.%i: a Job waits %i, %i and at most %i s', (minor, ...seconds) => {
  expect(
    [1, 2, 9].map(
      (failures) =>
        getRemainingBackoffForRelease({ ...RELEASE, minor }, { failures, last: 0 }, 0) / 1e6,
    ),
  ).toEqual(seconds);
});

it('uses the 1.30 wording for ReplicaSet scaling events in a 1.30 cluster', () => {
  const cluster = new KubeCluster({
    cluster: { nodes: 0, etcd: { members: 1 } },
    kubeVersion: '1.30.0',
    ready: 6,
  });
  const scalingEvents = deployWeb(deployWeb(cluster, 1), 2).listStored<KubeEvent>(
    '/registry/events/default/web.',
  );
  expect(scalingEvents.map(({ message }) => message?.replace(/.*web-\w+ /, ''))).toEqual([
    'to 1',
    'to 2 from 1',
  ]);
});

describe('two managers', () => {
  const IDS = [`${MANAGER}-1`, `${MANAGER}-2`];
  const createManagerPair = (set: object, seed = 1) =>
    restartWithFlags({ ...WORKLOADS, 'leader-elect': 'true', ...set }, { replicas: 2, seed });
  /** Only these managers can send requests other than for the lease. */
  const getActiveManagers = (cluster: KubeCluster) =>
    IDS.map((id) => manager(cluster, id)).filter(
      (item) =>
        item.status === 'running' && (isLeading(item) || item.controllers.keys().length > 0),
    );

  it.each(listSeeds(1))('are never both active under random faults, seed %i', (seed) => {
    const cluster = deployWeb(createManagerPair(SHORT_LEASE, seed), 1);
    let randomCount = 0;
    const randomBelow = (bound: number) =>
      randomInteger(seed, 'faults', randomCount++, { min: 0, max: bound - 1 });
    const watch = (end: number) =>
      cluster.runUntilTrue(() => {
        if (getActiveManagers(cluster).length > 1) throw new Error(`both work at ${cluster.now} s`);
        return cluster.now > end;
      });
    for (let round = 0; round < 10; round += 1) {
      const target =
        ['apiserver', 'e1'][randomBelow(8)] ??
        getActiveManagers(cluster)[0]?.name ??
        'controller-manager-1';
      const isCut = randomBelow(3) > 0;
      cluster.runAction({ do: isCut ? 'isolate' : 'crash', target, signal: 'KILL' });
      watch(cluster.now + randomBelow(90) / 10);
      cluster.runAction(isCut ? { do: 'heal' } : { do: 'restart', target });
      watch(cluster.now + randomBelow(60) / 10);
    }
    expect(findManagerNotes(cluster, 'elected').length).toBeGreaterThan(2);
  });

  it('both create the missing pod with --leader-elect=false', () => {
    const cluster = deployWeb(createManagerPair({ 'leader-elect': 'false' }), 1);
    expect(new Set(findManagerNotes(cluster, 'tooFewReplicas').map(({ to }) => to))).toEqual(
      new Set(IDS),
    );
  });

  it('both act when one resumes from a pause longer than its lease', () => {
    const cluster = deployWeb(createManagerPair(SHORT_LEASE), 1);
    const target = getActiveManagers(cluster)[0]?.name;
    cluster.runAction({ do: 'apply', objects: [webDeployment(4)] });
    cluster.runUntilTrue(() => findManagerNotes(cluster, 'tooFewReplicas').length > 1);
    cluster.runAction({ do: 'pause', target });
    cluster.runFor(9);
    expect(pods(cluster)).toHaveLength(4);
    cluster.runAction({ do: 'resume', target });
    cluster.runUntilTrue(() => pods(cluster).length > 4, 1);
    cluster.runFor(1);
    expect([pods(cluster).length, getActiveManagers(cluster).length]).toEqual([4, 1]);
  });
});
