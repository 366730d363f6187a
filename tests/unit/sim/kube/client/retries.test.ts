/** No client sends more than the real one would while a kind of request keeps failing. */

import { describe, expect, test } from 'vitest';
import { randomUint32 } from '../../../../../src/sim/base/kernel/random';
import type { AdmissionAttributes } from '../../../../../src/sim/control-plane/apiserver/admission/plugin';
import { disruptionBudgetCheck } from '../../../../../src/sim/control-plane/apiserver/server/eviction';
import { runConsoleCommand } from '../../../../support/console';
import { ControlPlane } from '../../../../support/controlPlane';
import {
  batchJob,
  KubeCluster,
  webAutoscaler,
  webDeployment,
} from '../../../../support/kubeCluster';
import {
  ERROR_CODES,
  type ErrorCode,
  listRequests,
  refuseRequests,
  type SentRequest,
} from '../../../../support/lastingErrors';
import { NIGHTLY } from '../../../../support/nightly';
import { getSeed } from '../../../../support/seeds';

const SEED = getSeed();

const NO_ELECTION = { flags: { 'leader-elect': false } };
const CLUSTER = {
  nodes: 2,
  etcd: { members: 1 },
  storage: { driver: 'csi' },
  cloud: NO_ELECTION,
  metrics: true,
};

const createObject = (apiVersion: string, kind: string, name: string, spec?: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...(spec && { spec }),
});

function createWorkload(apiKind: string, name: string, spec: object = {}, pod: object = {}) {
  const labels = { app: name };
  const containers = [{ name, image: 'nginx:1' }];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const selector = { matchLabels: labels };
  return createObject('apps/v1', apiKind, name, { selector, template, ...spec });
}

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const OBJECTS = [
  webDeployment(1),
  webAutoscaler(2, 3),
  batchJob('once', 'true', { ttlSecondsAfterFinished: 1 }),
  createWorkload('DaemonSet', 'agent'),
  createWorkload('StatefulSet', 'db', {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }],
  }),
  createWorkload('ReplicaSet', 'nowhere', {}, { nodeSelector: { disk: 'none' } }),
  createObject('batch/v1', 'CronJob', 'tick', {
    schedule: '* * * * *',
    jobTemplate: { spec: batchJob('tick', 'true').spec },
  }),
  createObject('v1', 'Service', 'web', {
    type: 'LoadBalancer',
    selector: { app: 'web' },
    ports: [{ port: 80 }],
  }),
  createObject('policy/v1', 'PodDisruptionBudget', 'web', {
    minAvailable: 1,
    selector: { matchLabels: { app: 'web' } },
  }),
  createObject('v1', 'ResourceQuota', 'pods', { hard: { pods: '50' } }),
  createObject('v1', 'Namespace', 'brief'),
];
const SECONDS = 60;

/** Gives the controllers, the scheduler and the kubelets a minute of work, from their start. */
function work(cluster: KubeCluster): void {
  const kubectl = (command: string, files?: object) =>
    cluster.runAction({ do: 'kubectl', command: `kubectl ${command}`, files });
  cluster.runUntil(3);
  kubectl('create -f all.json', {
    'all.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: OBJECTS }),
  });
  cluster.runUntil(25);
  kubectl('delete --wait=false namespace/brief statefulset/db pvc/data-db-0 service/web');
  cluster.runUntil(27);
  kubectl('cordon node-b');
  cluster.runUntil(28);
  kubectl('taint node node-b broken:NoExecute');
  cluster.runUntil(SECONDS);
}

const startCluster = (seed: number) => new KubeCluster({ cluster: CLUSTER, seed, ready: 0 }).fork();

/** The most attempts that the real client makes at one object in a minute. The first match counts. */
const REAL_LIMITS: readonly (readonly [kinds: RegExp, attempts: number])[] = [
  // These controllers list within a sync, so the work queue's backoff applies.
  [/^(namespace-controller|pvc-protection-controller|horizontal-pod-autoscaler) LIST/, 15],
  // tools/cache/reflector.go: at least 0.8 s, doubling. A node may run two CoreDNS pods.
  [/^coredns /, 2 * 7],
  [/ (LIST|WATCH) /, 7],
  // tools/record: a refused Event is dropped, and the spam filter passes 25.
  [/ events$/, 25],
  // apimachinery/lease/controller.go: ten writes every 10 s; reads wait 0.2 s, doubling up to 7 s.
  [/^kubelet PUT leases/, 60],
  [/^kubelet (GET|POST) (leases|nodes)/, 14],
  // tools/leaderelection: one attempt every 2 s, in which a leader writes twice.
  [/ PUT leases/, 60],
  [/ (GET|POST) leases/, 30],
  // The scheduling queue: 1 s, doubling up to 10 s.
  [/^scheduler POST pods\/binding/, 9],
  // util/workqueue: 5 ms, doubling, allows 14 syncs. UpdateNodeSpecBackoff has 20 writes in each.
  [/^node-controller PUT nodes/, 14 * 20],
  // Two controllers share this account: three writes of the pod range, and five of the taints.
  [/^node-controller PATCH nodes$/, 14 * 3 + 16 * 5],
  // Changes of the watched objects cause more syncs, for which this allows as many again. A sync
  // writes a ReplicaSet's or DaemonSet's status twice.
  [/ PUT (replicasets|daemonsets)\/status/, 2 * 14 * 2],
  // deployment_controller.go, handleErr: the 16th failure drops the key and its backoff, so the
  // next change starts as many again.
  [/^deployment-controller /, 2 * 16],
  [/./, 2 * 14],
];

function expectRealLimits(requests: readonly SentRequest[], code: ErrorCode): void {
  expect(requests.length).toBeGreaterThan(0);
  const attempts = new Map<string, number>();
  for (const { target } of requests) attempts.set(target, (attempts.get(target) ?? 0) + 1);
  const excess = requests.flatMap(({ kind, target }) => {
    const [, ownLimit = 0] = REAL_LIMITS.find(([kinds]) => kinds.test(kind)) ?? [];
    // rest/with_retry.go repeats a request ten times, here a second apart: 11 requests in 10 s.
    const limit = code === 429 ? Math.max(ownLimit, (11 * SECONDS) / 10) : ownLimit;
    const count = attempts.get(target) ?? 0;
    return count > limit ? `${target}: ${count} > ${limit}` : [];
  });
  expect([...new Set(excess)]).toEqual([]);
}

function checkComponents(kinds: string, code: ErrorCode): void {
  const cluster = startCluster(SEED);
  const refused = refuseRequests(cluster, new RegExp(`^(?!kubectl)${kinds}$`), code);
  work(cluster);
  expectRealLimits(refused, code);
}

const pickCode = (kinds: string) =>
  ERROR_CODES[randomUint32(SEED, kinds, 0) % ERROR_CODES.length] as ErrorCode;
const getPauses = (requests: readonly SentRequest[]) =>
  requests.slice(1).map(({ seconds }, i) => seconds - (requests[i] as SentRequest).seconds);

describe('components', () => {
  const cases: readonly (readonly [string, ErrorCode])[] = [
    ['.* WATCH .*', 403],
    ...[
      '.* LIST .*',
      '.* events',
      '.* PUT leases',
      '.* (PUT|PATCH) .*/status',
      '.*-controller POST .*',
      '(scheduler POST pods/binding|(service|route)-controller .*|storage-driver POST .*)',
      '.* DELETE .*',
    ].map((kinds) => [kinds, pickCode(kinds)] as const),
  ];
  test.each(cases)('%s answered with %i', checkComponents);

  test('every kind of request, one at a time', NIGHTLY, () => {
    const healthy = startCluster(SEED);
    work(healthy);
    const kinds = listRequests(healthy.events)
      .map(({ kind }) => kind.replace(/.* (LIST|WATCH) .*/, '.* $1 .*'))
      .map((kind) => kind.replace(/^(namespace-controller DELETE) .*/, '$1 .*'))
      .filter((kind) => !kind.startsWith('kubectl'));
    for (const kind of new Set(kinds)) checkComponents(kind, pickCode(kind));
  });

  test('the cloud node controller pauses between conflicts', () => {
    const cluster = new KubeCluster({ cluster: { ...CLUSTER, nodes: 1 }, ready: 0 }).fork();
    const refused = refuseRequests(cluster, /^node-controller PUT nodes$/, 409);
    cluster.runUntilTrue(() => refused.length === 20);
    expect(Math.min(...getPauses(refused).slice(1))).toBeGreaterThan(0.05);
  });

  test('kube-proxy and CoreDNS back off', () => {
    const { cluster } = new ControlPlane();
    const refused = refuseRequests(cluster, / WATCH (services|endpointslices)$/, 403);
    runConsoleCommand(
      cluster,
      'kubectl run client --image=busybox:1 -- wget -T 2 http://kubernetes',
    );
    runConsoleCommand(cluster, 'kubectl -n kube-system rollout restart deployment/coredns');
    cluster.runUntil(SECONDS);
    expect([...new Set(refused.map(({ kind }) => kind.split(' ')[0]))].sort()).toEqual([
      'coredns',
      'kube-proxy',
    ]);
    expectRealLimits(refused, 403);
  });
});

describe("the kubelet's Lease", () => {
  function refuseLease(kinds: RegExp, code: ErrorCode) {
    const cluster = new KubeCluster({ ready: 15 }).fork();
    refuseRequests(cluster, kinds, code);
    cluster.runFor(20);
    return listRequests(cluster.events).filter(({ kind }) => /^kubelet \w+ leases/.test(kind));
  }

  test.each([
    // The requests of one renewal: P is a PUT, and G a GET.
    [500, 'PPPPPGPPPPP'],
    [409, 'PGPGPGPGPGPGPGPGPGP'],
  ] as const)('a renewal that gets %i has two rounds of five writes', (code, renewal) => {
    const requests = refuseLease(/^kubelet PUT leases/, code);
    expect(requests.map(({ kind }) => kind.split(' ')[1]?.[0]).join('')).toBe(renewal.repeat(2));
    expect(getPauses(requests)[renewal.length - 1]).toBeGreaterThan(10);
  });

  test('failed reads wait twice as long each time, up to 7 s', () => {
    const reads = refuseLease(/^kubelet \w+ leases/, 403).slice(5);
    const pauses = getPauses(reads).map((pause) => Number(pause.toFixed(1)));
    expect(pauses).toEqual([0.2, 0.4, 0.8, 1.6, 3.2, 6.4]);
  });
});

describe('commands', () => {
  test.each([
    ['kubectl get nodes', 'LIST nodes', 429, 11],
    ['kubectl get nodes', 'LIST nodes', 500, 1],
    ['kubectl create configmap settings', 'POST configmaps', 403, 1],
    ['kubectl label node node-a disk=ssd', 'PATCH nodes', 409, 1],
  ] as const)('%s: %s answered with %i is sent %i times', (command, kind, code, count) => {
    const cluster = new KubeCluster().fork();
    const refused = refuseRequests(cluster, new RegExp(`^kubectl ${kind}$`), code);
    expect(runConsoleCommand(cluster, command).exit).toBe(1);
    expect(refused).toHaveLength(count);
  });

  test.each([403, 500] as const)('kubeadm gives up after %i', (code) => {
    const plane = new ControlPlane();
    const refused = refuseRequests(plane.cluster, /^kubectl POST secrets$/, code);
    expect(plane.attempt('kubeadm token create').exit).toBe(1);
    expect(refused.length).toBeGreaterThan(0);
    // KubernetesAPICallRetryInterval.
    expect(getPauses(refused).filter((pause) => pause < 0.5)).toEqual([]);
  });
});

test('an eviction waits between conflicts on the budget, and gives up after 20', () => {
  const pod = { metadata: { namespace: 'default', name: 'web' }, status: { phase: 'Running' } };
  const response = { code: 409, body: { kind: 'Status', code: 409 } };
  const decide = (memo: number) =>
    disruptionBudgetCheck.validate?.({
      inFlight: { writeConflictCount: 0, existing: pod },
      response,
      memo,
    } as unknown as AdmissionAttributes<null, number>);
  expect(decide(18)).toEqual({ waits: { after: 500_000 }, memo: 19 });
  expect(decide(19)).toEqual({ refused: response.body });
});

describe('a failing etcd', () => {
  /** Returns the events of the next `seconds`, and fails as soon as they are a flood. */
  function observe(cluster: KubeCluster, seconds: number) {
    const since = cluster.events.length;
    const end = cluster.now + seconds;
    cluster.runUntilTrue(() => cluster.now >= end || cluster.events.length > since + 20_000, 120);
    expect(cluster.now).toBeGreaterThanOrEqual(end);
    return cluster.events.slice(since);
  }

  function countEtcdCalls(events: KubeCluster['events']): number {
    return events.filter(({ from, to }) => from.startsWith('apiserver/') && to.startsWith('etcd/'))
      .length;
  }

  test('is not flooded when it is full', () => {
    const plane = new ControlPlane();
    plane.configure('etcd', { set: { 'quota-backend-bytes': '100000' } });
    const isRefusal = ({ body }: KubeCluster['events'][number]) =>
      body.type === 'ApiResponse' && JSON.stringify(body).includes('database space exceeded');
    plane.cluster.runUntilEvent(isRefusal, 60, plane.cluster.events.length);
    const events = observe(plane.cluster, SECONDS);
    const writes = listRequests(events).filter(({ kind }) => / (PUT|POST|PATCH) /.test(kind));
    expectRealLimits(writes, 500);
    // The server's own loops add only a few calls to those of its clients.
    expect(countEtcdCalls(events)).toBeLessThan(3 * listRequests(events).length);
  });

  test('is not flooded when it has no leader', () => {
    const cluster = new KubeCluster().fork();
    for (const target of ['e1', 'e2']) cluster.runAction({ do: 'crash', target, signal: 'KILL' });
    expect(countEtcdCalls(observe(cluster, 30))).toBeLessThan(10 * 30);
  });

  test('is listed once a second while it refuses to fill the watch cache', () => {
    const cluster = new KubeCluster({
      cluster: { nodes: 1, etcd: { members: 1 } },
      ready: 0,
    }).fork();
    const [id = ''] = cluster.findEntityIds(/^apiserver\//);
    const server = cluster.getComponent(id);
    let refusals = 0;
    cluster.replaceComponent(id, {
      react(state, event, entities) {
        const { response } = event.body as { response?: { op: string } };
        if (response?.op !== 'range') return server.react(state, event, entities);
        refusals += 1;
        const body = { ...event.body, response: undefined, error: 'etcdserver: permission denied' };
        return server.react(state, { ...event, body }, entities);
      },
    });
    observe(cluster, 10);
    expect(refusals).toBeGreaterThan(5);
    expect(refusals).toBeLessThanOrEqual(11);
  });
});
