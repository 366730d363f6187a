import { expect, test } from 'vitest';
import { toEventView } from '../../../../../src/player/eventView';
import type { MemberState } from '../../../../../src/sim/control-plane/etcd/types';
import type { ApiRequest } from '../../../../../src/sim/kube/api/api';
import { parseTime } from '../../../../../src/sim/kube/api/time';
import type { KubeEvent, Lease, Node, Pod } from '../../../../../src/sim/kube/api/types';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { buildKubeletView } from '../../../../../src/sim/nodes/kubelet/component';
import { KubeCluster } from '../../../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';
/** One etcd member is enough here, and it saves the heartbeats. */
const SINGLE_NODE = { nodes: 1, etcd: { members: 1 } };

/** A cluster whose pods are bound by the test, without the scheduler. */
class NodeCluster extends KubeCluster {
  constructor(cluster: object = SINGLE_NODE) {
    super({ cluster, ready: 4 });
  }

  createBoundPod(spec: object, name = 'web', node = 'node-a'): Pod {
    const pod = this.create<Pod>(PODS, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName: node, ...spec },
    });
    return pod;
  }

  pod(name = 'web'): Pod | undefined {
    return this.listStored<Pod>('/registry/pods/default/').find(
      ({ metadata }) => metadata.name === name,
    );
  }

  container(name = 'web') {
    return this.pod(name)?.status.containerStatuses?.[0];
  }

  /** Returns the events that kubelets reported for a pod, with their times in seconds. */
  getPodEvents(name = 'web'): { at: number; reason: string; message: string }[] {
    return this.events.flatMap(({ at, notes }) =>
      notes
        .filter(({ reason, data }) => reason === 'reported' && data.object === `pod/${name}`)
        .map(({ data }) => ({ at: at / 1e6, ...(data as { reason: string; message: string }) })),
    );
  }

  getStartTimes(): number[] {
    return this.getPodEvents()
      .filter(({ reason }) => reason === 'Started')
      .map(({ at }) => at);
  }

  get kubelet(): KubeletState {
    return this.world.entities.get('kubelet/node-a')?.state as KubeletState;
  }
}

function isReady(pod: Pod | undefined): boolean {
  return (
    pod?.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ===
    true
  );
}

const nginx = { containers: [{ name: 'app', image: 'nginx:1.27' }] };

test('a kubelet registers its node, and renews its lease', () => {
  const cluster = new NodeCluster({
    ...SINGLE_NODE,
    nodes: [{ name: 'big', cpu: 8, labels: { disk: 'ssd' } }],
  });
  const [node] = cluster.listStored<Node>('/registry/minions/');
  expect(node?.metadata.labels).toMatchObject({ 'kubernetes.io/hostname': 'big', disk: 'ssd' });
  expect(node?.status.allocatable).toMatchObject({ cpu: '8', memory: '8Gi', pods: '110' });
  expect(node?.status.conditions?.at(-1)).toMatchObject({
    type: 'Ready',
    status: 'True',
    reason: 'KubeletReady',
    message: 'kubelet is posting ready status',
  });
  cluster.runUntil(50);
  const renewals = cluster.events
    .filter(({ body }) => (body as { method?: string }).method === 'PUT')
    .map(({ at, body }) => ({ at, ...(body as unknown as { path: string; body: Lease }) }))
    .filter(({ path }) => path.endsWith('/namespaces/kube-node-lease/leases/big'));
  expect(renewals[0]?.body.spec).toMatchObject({ holderIdentity: 'big', leaseDurationSeconds: 40 });
  const gaps = renewals.slice(1).map(({ at }, i) => (at - (renewals[i]?.at ?? 0)) / 1e6);
  expect(gaps.length).toBeGreaterThan(1);
  for (const gap of gaps) expect(gap).toBeCloseTo(10.2, 0);
});

test('a pod is pulled, started and ready, with the same events as on a real kubelet', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod({
    containers: [{ name: 'app', image: 'nginx:1.27', readinessProbe: { httpGet: { port: 80 } } }],
  });
  cluster.runUntilTrue(() => isReady(cluster.pod()), 5);
  expect(cluster.getPodEvents().map(({ message }) => message)).toEqual([
    'Pulling image "nginx:1.27"',
    'Successfully pulled image "nginx:1.27" in 1.1s (1.1s including waiting). Image size: 70000000 bytes.',
    'Created container: app',
    'Started container app',
  ]);
  const { status } = cluster.pod() as Pod;
  expect(status).toMatchObject({ phase: 'Running', hostIP: '10.0.0.11', podIP: '10.244.1.2' });
  expect(status.conditions?.map(({ type, status: is }) => `${type}=${is}`)).toEqual([
    'PodReadyToStartContainers=True',
    'Initialized=True',
    'Ready=True',
    'ContainersReady=True',
    'PodScheduled=True',
  ]);
  cluster.createBoundPod(nginx, 'second');
  cluster.runUntilTrue(() => isReady(cluster.pod('second')), 3);
  expect(cluster.getPodEvents('second')[0]?.message).toBe(
    'Container image "nginx:1.27" already present on machine',
  );
  cluster.runFor(1);
  const [event] = cluster
    .listStored<KubeEvent>('/registry/events/default/')
    .filter(({ reason, involvedObject }) => reason === 'Started' && involvedObject.name === 'web');
  expect(event?.involvedObject.fieldPath).toBe('spec.containers{app}');
  expect(event?.source).toEqual({ component: 'kubelet', host: 'node-a' });
});

test('a kubelet rejects a pod that does not fit', () => {
  const cluster = new NodeCluster();
  const withRequest = (cpu: string) => ({
    containers: [{ name: 'app', image: 'nginx:1', resources: { requests: { cpu } } }],
  });
  cluster.createBoundPod(withRequest('3'));
  cluster.createBoundPod(withRequest('1500m'), 'late');
  cluster.runFor(2);
  expect(cluster.pod('late')?.status).toMatchObject({
    phase: 'Failed',
    reason: 'OutOfcpu',
    message:
      "Pod was rejected: Node didn't have enough resource: cpu, requested: 1500, used: 3000, capacity: 4000",
  });
});

test('a crashing container is restarted with exponential backoff', () => {
  const cluster = new NodeCluster();
  const command = ['sh', '-c', 'sleep 2; exit 3'];
  cluster.createBoundPod({ containers: [{ name: 'app', image: 'busybox:1.37', command }] });
  cluster.runFor(110);
  const starts = cluster.getStartTimes();
  const waits = starts.slice(1).map((at, i) => at - (starts[i] ?? 0) - 2);
  expect(waits).toHaveLength(4);
  // The first restart is immediate. Later ones happen at the first sync after the backoff ends.
  expect(waits[0]).toBeLessThan(2);
  for (const [i, minWait] of [10, 20, 40].entries()) {
    expect(waits[i + 1]).toBeGreaterThanOrEqual(minWait);
    expect(waits[i + 1]).toBeLessThan(minWait + 17);
  }
  cluster.runUntilTrue(() => cluster.container()?.state.waiting !== undefined, 20);
  const { uid } = (cluster.pod() as Pod).metadata;
  expect(cluster.container()).toMatchObject({
    restartCount: 4,
    state: {
      waiting: {
        reason: 'CrashLoopBackOff',
        message: `back-off 1m20s restarting failed container=app pod=web_default(${uid})`,
      },
    },
    lastState: { terminated: { exitCode: 3, reason: 'Error' } },
  });
  expect(cluster.pod()?.status.phase).toBe('Running');
});

test('a missing image is retried with ImagePullBackOff', () => {
  const cluster = new NodeCluster({
    ...SINGLE_NODE,
    images: { shop: {}, 'shop:2': { missing: true } },
  });
  cluster.createBoundPod({ containers: [{ name: 'app', image: 'shop:2' }] });
  cluster.runUntilTrue(() => cluster.container()?.state.waiting?.reason === 'ErrImagePull', 5);
  cluster.runUntilTrue(() => cluster.container()?.state.waiting?.reason === 'ImagePullBackOff', 20);
  const full = 'docker.io/library/shop:2';
  expect(cluster.container()?.state.waiting?.message).toBe(
    `Back-off pulling image "shop:2": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image "${full}": failed to resolve reference "${full}": ${full}: not found`,
  );
  expect(cluster.pod()?.status.phase).toBe('Pending');
});

test('a failing readiness probe keeps a pod unready, and a failing liveness probe restarts it', () => {
  const cluster = new NodeCluster({ ...SINGLE_NODE, images: { slow: { ready: 'never' } } });
  const httpGet = { path: '/healthy', port: 80 };
  cluster.createBoundPod({
    containers: [{ name: 'app', image: 'nginx:1', readinessProbe: { httpGet } }],
  });
  const livenessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 2 };
  cluster.createBoundPod({ containers: [{ name: 'app', image: 'slow:1', livenessProbe }] }, 'slow');
  cluster.runFor(15);
  expect(isReady(cluster.pod())).toBe(false);
  expect(cluster.container()).toMatchObject({ started: true, ready: false, restartCount: 0 });
  expect(cluster.getPodEvents().at(-1)?.message).toBe(
    'Readiness probe failed: HTTP probe failed with statuscode: 404',
  );
  expect(cluster.container('slow')?.restartCount).toBeGreaterThan(0);
  expect(cluster.getPodEvents('slow').map(({ message }) => message)).toContain(
    'Container app failed liveness probe, will be restarted',
  );
});

test('a container that its liveness probe keeps killing backs off and is restarted', () => {
  const cluster = new NodeCluster({ ...SINGLE_NODE, images: { slow: { ready: 'never' } } });
  const livenessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 1 };
  cluster.createBoundPod({ containers: [{ name: 'app', image: 'slow:1', livenessProbe }] });
  const waits = () => JSON.stringify(cluster.container()?.state ?? {}).includes('CrashLoopBackOff');
  cluster.runUntilTrue(waits, 30);
  expect(cluster.container()?.restartCount).toBe(2);
  cluster.runUntilTrue(() => cluster.container()?.restartCount === 3, 30);
});

test('a deleted pod gets its grace period, and its object is removed last', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod(nginx);
  // PID 1 in a container ignores SIGTERM unless it installs a handler.
  const deaf = { name: 'app', image: 'busybox:1.37', command: ['sleep', '3600'] };
  cluster.createBoundPod({ terminationGracePeriodSeconds: 5, containers: [deaf] }, 'deaf');
  cluster.runUntilTrue(() => isReady(cluster.pod()) && isReady(cluster.pod('deaf')), 10);
  const since = cluster.now;
  cluster.request('DELETE', `${PODS}/web`);
  cluster.request('DELETE', `${PODS}/deaf`);
  expect(cluster.pod()?.metadata.deletionGracePeriodSeconds).toBe(30);
  cluster.runUntilTrue(() => cluster.pod() === undefined, 5);
  expect(cluster.now - since).toBeGreaterThan(1);
  expect(cluster.pod('deaf')?.status.phase).toBe('Running');
  cluster.runUntilTrue(() => cluster.pod('deaf') === undefined, 10);
  expect(cluster.now - since).toBeGreaterThan(5);
  cluster.runFor(1);
  expect([cluster.kubelet.workers.size, cluster.kubelet.machine.pods.size]).toEqual([0, 0]);
});

test('a force-deleted pod is gone from the API while it still runs', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod({
    containers: [{ name: 'app', image: 'busybox:1.37', command: ['sleep', '3600'] }],
  });
  cluster.runUntilTrue(() => isReady(cluster.pod()), 10);
  cluster.request('DELETE', `${PODS}/web`, { gracePeriodSeconds: 0 });
  cluster.runFor(20);
  expect(cluster.pod()).toBeUndefined();
  expect(cluster.kubelet.machine.pods.size).toBe(1);
  cluster.runFor(15);
  expect(cluster.kubelet.machine.pods.size).toBe(0);
});

test('containers survive a kubelet restart but not a host restart', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod(nginx);
  cluster.runUntilTrue(() => isReady(cluster.pod()), 10);
  const first = cluster.container();
  const stop = (signal: string) => {
    cluster.send('kubelet/node-a', { type: 'STOP', signal } as never);
    cluster.runFor(5);
    cluster.send('kubelet/node-a', { type: 'START' });
    cluster.runFor(8);
  };
  stop('TERM');
  expect(cluster.container()).toEqual(first);
  stop('KILL');
  expect(isReady(cluster.pod())).toBe(true);
  expect(cluster.container()).toMatchObject({
    restartCount: 1,
    lastState: { terminated: { exitCode: 255, reason: 'Unknown' } },
  });
  expect(cluster.pod()?.status.podIP).not.toBe('10.244.1.2');
});

test('a killed container is started again', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod(nginx);
  cluster.runUntilTrue(() => isReady(cluster.pod()), 10);
  cluster.send('kubelet/node-a', { type: 'KILL_CONTAINER', pod: 'default/web' } as never);
  cluster.runUntilTrue(() => cluster.container()?.restartCount === 1, 4);
  expect(cluster.container()?.lastState.terminated).toMatchObject({
    exitCode: 137,
    reason: 'Error',
  });
});

test('pods keep running while their node is partitioned, and their status is updated afterwards', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod({
    containers: [{ name: 'app', image: 'busybox:1.37', command: ['sleep', '20'] }],
  });
  cluster.runUntilTrue(() => isReady(cluster.pod()), 10);
  const ends = { from: 'node-a', to: 'apiserver', oneWay: false };
  cluster.send('network', { type: 'network', do: 'cut', ...ends } as never);
  cluster.runFor(30);
  expect(cluster.getStartTimes()).toHaveLength(2);
  expect(cluster.container()?.restartCount).toBe(0);
  cluster.send('network', { type: 'network', do: 'heal' } as never);
  cluster.runUntilTrue(() => cluster.container()?.restartCount === 1, 40);
});

test('a pod on one of many nodes causes no watch events for the other kubelets', () => {
  const cluster = new NodeCluster({ ...SINGLE_NODE, nodes: 40 });
  const since = cluster.events.length;
  cluster.createBoundPod(nginx, 'web', 'node-c');
  cluster.runUntilTrue(() => isReady(cluster.pod()), 10);
  const matchingEvents = cluster.events.slice(since).filter(({ body }) => body.type === 'ApiWatch');
  const kubelets = matchingEvents.map(({ to }) => to).filter((to) => to.startsWith('kubelet/'));
  expect(new Set(kubelets)).toEqual(new Set(['kubelet/node-c']));
});

test('pods wait for their ConfigMap, which is watched only while a pod uses it', () => {
  const nodes = new NodeCluster();
  const place = (name: string, uses: object) =>
    nodes.createBoundPod(
      {
        containers: [{ name: 'c', image: 'nginx:1', ...uses }],
        volumes: [{ name: 'v', configMap: { name: 'm' } }],
      },
      name,
    );
  const mounts = { volumeMounts: [{ name: 'v', mountPath: '/v' }] };
  const uses = {
    all: { envFrom: [{ configMapRef: { name: 'm' } }] },
    key: { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'm', key: 'a' } } }] },
    files: mounts,
    optional: { envFrom: [{ configMapRef: { name: 'm', optional: true } }] },
  };
  const waits = () =>
    Object.keys(uses).map((name) =>
      isReady(nodes.pod(name)) ? '' : nodes.container(name)?.state.waiting?.reason,
    );
  for (const [name, one] of Object.entries({ ...uses, impatient: mounts })) place(name, one);
  nodes.runFor(9);
  const ERROR = 'CreateContainerConfigError';
  expect(waits()).toEqual([ERROR, ERROR, 'ContainerCreating', '']);
  expect(nodes.getPodEvents('all').at(-1)?.message).toBe('Error: configmap "m" not found');
  // Immediately, then after another 0.5, 1, 2 and 4 s.
  expect(nodes.getPodEvents('files').map(({ message }) => message)).toEqual(
    Array(5).fill('MountVolume.SetUp failed for volume "v" : configmap "m" not found'),
  );
  nodes.request('DELETE', `${PODS}/impatient`);
  nodes.runUntilTrue(() => nodes.pod('impatient') === undefined, 2);

  nodes.create('/api/v1/namespaces/default/configmaps', { metadata: { name: 'm' } });
  nodes.runFor(30);
  expect(waits()).toEqual(['', ERROR, '', '']);
  expect(nodes.container('key')?.state.waiting?.message).toBe(
    "couldn't find key a in ConfigMap default/m",
  );
  nodes.request('DELETE', PODS);
  nodes.runFor(5);
  expect(
    nodes.kubelet.connection.calls.filter(({ request }) => request.path.includes('configmaps')),
  ).toEqual([]);
});

test('a node reports its preloaded images, and a late node registers only once it is started', () => {
  const nodes = [
    { name: 'node-a', images: ['model:1'] },
    { name: 'node-b', later: true },
  ];
  const cluster = new NodeCluster({ ...SINGLE_NODE, nodes, images: { model: { size: '3Gi' } } });
  const sizes = () =>
    cluster
      .listStored<Node>('/registry/minions/')
      .map(({ status }) => status.images?.[0]?.sizeBytes);
  expect(sizes()).toEqual([3 * 2 ** 30]);
  cluster.runAction({ do: 'restart', target: 'node-b' });
  cluster.runFor(1);
  expect(sizes()).toEqual([3 * 2 ** 30, undefined]);
});

test('a container is throttled at its CPU limit, and a contended host is shared in proportion to requests', () => {
  const cluster = new NodeCluster({ ...SINGLE_NODE, images: { hog: { uses: { cpu: 3 } } } });
  const hog = (name: string, resources: object) => {
    cluster.createBoundPod({ containers: [{ name, image: 'hog:1', resources }] }, name);
    cluster.runFor(2);
    const { pods } = buildKubeletView('', cluster.kubelet, cluster.world.at);
    return pods.toSorted((a, b) => (a.id < b.id ? -1 : 1)).map(({ cpu }) => cpu.used);
  };
  expect(hog('a', { limits: { cpu: '400m' } })).toEqual([400]);
  expect(hog('b', { requests: { cpu: '1' } })).toEqual([400, 3_000]);
  expect(hog('c', { requests: { cpu: '2' } })).toEqual([400, 1_200, 2_400]);
});

test('a container is OOMKilled when it outgrows its memory limit, and one without a limit is not', () => {
  const cluster = new NodeCluster({
    ...SINGLE_NODE,
    images: { leak: { uses: { memory: '70Mi', grows: '10Mi' } } },
  });
  const leak = { name: 'app', image: 'leak:1' };
  cluster.createBoundPod({ containers: [{ ...leak, resources: { limits: { memory: '100Mi' } } }] });
  cluster.createBoundPod({ containers: [leak] }, 'free');
  cluster.runFor(8);
  const end = cluster.container()?.lastState?.terminated;
  expect(end).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
  expect(parseTime(end?.finishedAt ?? '') - parseTime(end?.startedAt ?? '')).toBe(3_000_000);
  expect(cluster.container('free')?.restartCount).toBe(0);
});

test('a pod-to-pod request takes a round trip, and a powered-off zone does not respond', () => {
  const cluster = new NodeCluster({
    ...SINGLE_NODE,
    nodes: ['a1', 'b1', 'b2'].map((name) => ({ name, zone: name[0] })),
    zones: { near: '300us', far: '7ms' },
    images: { web: { asks: { label: 'app=cache' } } },
  });
  const metadata = { name: 'cache', labels: { app: 'cache' } };
  cluster.create(PODS, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { ...nginx, nodeName: 'b1' },
  });
  for (const node of ['a1', 'b2'])
    cluster.createBoundPod({ containers: [{ name: 'app', image: 'web:1' }] }, node, node);
  const measureRoundTrips = (seconds: number) => {
    const from = cluster.events.length;
    cluster.runFor(seconds);
    const notes = cluster.events.slice(from).flatMap((event) => event.notes);
    return Object.fromEntries(
      notes
        .filter(({ reason }) => reason === 'roundTrip')
        .map(({ about, data }) => [about, data.millis]),
    );
  };
  expect(measureRoundTrips(5)).toEqual({ a1: 14, b2: 0.6 });
  cluster.runAction({ do: 'power', zone: 'b', to: 'off' });
  expect(measureRoundTrips(3)).toEqual({});
  cluster.runAction({ do: 'power', zone: 'b', to: 'on' });
  expect(measureRoundTrips(6)).toEqual({ a1: 14, b2: 0.6 });
});

const FAULTY_CLUSTER = {
  etcd: { members: 1 },
  nodes: [
    { name: 'node-a', images: ['old'], eviction: { pressureTransitionPeriod: '15s' } },
    {
      name: 'node-b',
      eviction: {
        soft: { 'memory.available': '1Gi' },
        softGracePeriod: { 'memory.available': '10s' },
        maxPodGracePeriod: 4,
      },
    },
  ],
  images: {
    big: { uses: { memory: '1Gi' } },
    flaky: { exits: 3, first: 2 },
    early: { exits: 3, before: '7s' },
  },
};
const podSpecWithImage = (image: string, more: object = {}) => ({
  containers: [{ name: 'app', image, ...more }],
});
const withRequest = (memory: string) =>
  podSpecWithImage('big', { resources: { requests: { memory } } });
const afflict = (cluster: NodeCluster, to: string, pod = 'web') =>
  cluster.runAction({ do: 'afflict', pod, namespace: 'default', to });
const fill = (cluster: NodeCluster, what: string, leaves: string, target = 'node-a') =>
  cluster.runAction({ do: 'fill', target, what, leaves });
const getTaintKeys = (cluster: NodeCluster, i = 0) =>
  cluster.listStored<Node>('/registry/minions/')[i]?.spec.taints?.map(({ key }) => key) ?? [];
const getDisruptionCondition = (pod?: Pod) =>
  pod?.status.conditions?.find(({ type }) => type === 'DisruptionTarget');

test('an image can fail on its first starts or before a given time, without triggering pressure checks', () => {
  const cluster = new NodeCluster(FAULTY_CLUSTER);
  const codes = ['early', 'flaky', 'flaky', 'flaky', 'early'].map((image, i) => {
    cluster.createBoundPod({ ...podSpecWithImage(image), restartPolicy: 'Never' }, `p${i}`);
    cluster.runFor(3);
    return cluster.container(`p${i}`)?.state.terminated?.exitCode;
  });
  expect(codes).toEqual([3, 3, 3, 0, 0]);
  expect(cluster.kubelet.pressure.lastObservedAt).toBeNull();
});

test('memory pressure evicts by request, priority and excess until enough is free, and the condition outlasts its cause', () => {
  const cluster = new NodeCluster({
    ...FAULTY_CLUSTER,
    nodes: [
      {
        name: 'node-a',
        eviction: { hard: { 'memory.available': '3Gi' }, pressureTransitionPeriod: '15s' },
      },
    ],
  });
  cluster.create('/apis/scheduling.k8s.io/v1/priorityclasses', {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'high' },
    value: 9,
  });
  cluster.createBoundPod(withRequest('1Gi'), 'honest');
  cluster.createBoundPod({ ...podSpecWithImage('big'), priorityClassName: 'high' }, 'high');
  cluster.createBoundPod(withRequest('900Mi'), 'near');
  cluster.createBoundPod(withRequest('100Mi'), 'far');
  cluster.runUntil(9);
  fill(cluster, 'memory', '50Mi');
  cluster.runUntil(21);
  const evicted = ['far', 'near', 'high', 'honest'].map(
    (name) => cluster.getPodEvents(name).find(({ reason }) => reason === 'Evicted')?.at,
  );
  expect(evicted).toEqual([10, 11, 12, undefined]);
  const message =
    'The node was low on resource: memory. Threshold quantity: 3Gi, available: 50Mi. Container app was using 1Gi, request is 100Mi, has larger consumption of memory. ';
  expect(cluster.pod('far')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message });
  expect(getDisruptionCondition(cluster.pod('far'))).toMatchObject({
    reason: 'TerminationByKubelet',
    message,
  });
  expect(getTaintKeys(cluster)).toEqual(['node.kubernetes.io/memory-pressure']);
  cluster.createBoundPod(nginx);
  cluster.createBoundPod(
    podSpecWithImage('nginx', { resources: { requests: { cpu: '1' } } }),
    'burstable',
  );
  // The condition ends with the check at 33 s and is reported within one period of the status loop.
  cluster.runUntil(43.5);
  expect(cluster.pod()?.status.message).toBe(
    'Pod was rejected: The node had condition: [MemoryPressure]. ',
  );
  expect(isReady(cluster.pod('burstable'))).toBe(true);
  expect(getTaintKeys(cluster)).toEqual([]);
});

test('disk pressure removes unused images and evicts all but critical pods; a soft threshold waits and grants a grace period', () => {
  const cluster = new NodeCluster(FAULTY_CLUSTER);
  cluster.createBoundPod(nginx);
  cluster.createBoundPod({ ...nginx, priorityClassName: 'system-node-critical' }, 'critical');
  cluster.createBoundPod(
    podSpecWithImage('busybox', { command: ['sleep', '999'] }),
    'deaf',
    'node-b',
  );
  cluster.runUntil(9);
  fill(cluster, 'disk', '1Gi');
  fill(cluster, 'memory', '500Mi', 'node-b');
  cluster.runUntil(23.5);
  expect(cluster.pod()?.status.message).toBe(
    'The node was low on resource: ephemeral-storage. Threshold quantity: 5368709200, available: 1Gi. ',
  );
  expect(isReady(cluster.pod('critical'))).toBe(true);
  expect([...cluster.kubelet.machine.images.keys()]).toEqual(['docker.io/library/nginx:1.27']);
  expect(getTaintKeys(cluster)).toEqual(['node.kubernetes.io/disk-pressure']);
  expect(cluster.pod('deaf')?.status.phase).toBe('Running');
  cluster.runFor(1);
  expect(cluster.pod('deaf')?.status.reason).toBe('Evicted');
});

test('each node reports pressure at its own offset within one status period', () => {
  const cluster = new NodeCluster(FAULTY_CLUSTER);
  cluster.runUntil(9);
  for (const node of ['node-a', 'node-b']) fill(cluster, 'memory', '50Mi', node);
  cluster.runUntil(20.3);
  const matchingEvents = cluster.events.filter(({ notes }) =>
    notes.some(({ data }) => data.reason === 'NodeHasInsufficientMemory'),
  );
  expect(new Set(matchingEvents.map(({ at }) => at)).size).toBe(2);
  expect(matchingEvents[0]?.at).toBeLessThan(19e6);
});

test('each fault injected into a running pod has its own effect', () => {
  const cluster = new NodeCluster(FAULTY_CLUSTER);
  const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 2, failureThreshold: 1 };
  const resources = { limits: { memory: '200Mi', 'ephemeral-storage': '1Gi' } };
  const faults = ['startSlowly', 'crash', 'hang', 'leak', 'fillDisk'];
  for (const to of faults)
    cluster.createBoundPod(
      podSpecWithImage('nginx:1.27', { readinessProbe, resources }),
      to.toLowerCase(),
    );
  cluster.createBoundPod(nginx, 'boundless', 'node-b');
  cluster.runUntil(11);
  for (const to of faults) afflict(cluster, to, to.toLowerCase());
  fill(cluster, 'memory', '300Mi', 'node-b');
  afflict(cluster, 'leak', 'boundless');
  cluster.runUntil(23);
  expect(cluster.container('startslowly')).toMatchObject({ ready: false, restartCount: 1 });
  expect(cluster.container('crash')?.lastState.terminated?.exitCode).toBe(1);
  expect(cluster.container('hang')).toMatchObject({ ready: false, restartCount: 0 });
  expect(cluster.getPodEvents('hang').at(-1)?.message).toContain('context deadline exceeded');
  for (const name of ['leak', 'boundless'])
    expect(cluster.container(name)?.lastState.terminated?.reason).toBe('OOMKilled');
  expect(cluster.pod('filldisk')?.status.message).toBe(
    'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. ',
  );
  expect(getDisruptionCondition(cluster.pod('filldisk'))).toBeUndefined();
  const cured = ['startslowly', 'crash', 'hang', 'leak'];
  for (const name of cured) afflict(cluster, 'recover', name);
  cluster.runFor(14);
  expect(cured.filter((name) => !isReady(cluster.pod(name)))).toEqual([]);
});

test('a pod fails at its deadline, whether it runs or still waits for its image', () => {
  const cluster = new NodeCluster();
  cluster.createBoundPod({ ...nginx, activeDeadlineSeconds: 5 });
  cluster.createBoundPod(
    { ...podSpecWithImage('nginx:broken'), activeDeadlineSeconds: 5 },
    'waits',
  );
  cluster.runFor(4.5);
  expect(isReady(cluster.pod())).toBe(true);
  cluster.runFor(2);
  for (const name of ['web', 'waits'])
    expect(cluster.pod(name)?.status).toMatchObject({
      phase: 'Failed',
      reason: 'DeadlineExceeded',
    });
  expect(cluster.container('waits')?.state.terminated?.reason).toBe('ContainerStatusUnknown');
});

test('actions can target a fleet node like any other, and etcd keeps no delayed messages', () => {
  const nodes = Array.from({ length: 201 }, (_, i) => ({ name: `n${i}`, later: i > 3 }));
  const cluster = new NodeCluster({ ...SINGLE_NODE, nodes });
  cluster.runAction({ do: 'restart', target: 'n200' });
  cluster.createBoundPod(nginx, 'web', 'n200');
  cluster.runUntilTrue(() => isReady(cluster.pod()));
  cluster.runAction({ do: 'crash', target: 'n200', signal: 'KILL' });
  cluster.runFor(0.5);
  const statuses = ['n2', 'n200'].map(
    (name) => cluster.getState<KubeletState>(`kubelet/${name}`).status,
  );
  expect(statuses).toEqual(['running', 'stopped']);
  expect(cluster.getState<MemberState>('etcd/e1').delayed).toEqual([]);
});

test('a fleet renews several Leases in one event, and each of its nodes can fail independently', () => {
  const nodes = Array.from({ length: 201 }, (_, i) => ({ name: `n${i}`, later: i > 15 }));
  const cluster = new NodeCluster({ ...SINGLE_NODE, nodes });
  const renewals = (from: number) =>
    cluster.events.filter(
      ({ at, body }) =>
        at > from * 1e6 &&
        body.type === 'ApiRequest' &&
        (body as ApiRequest).method === 'PUT' &&
        (body as ApiRequest).path.includes('kube-node-lease'),
    );
  cluster.runUntil(15);
  cluster.runAction({ do: 'crash', target: 'n0', signal: 'KILL' });
  cluster.runAction({ do: 'isolate', target: 'n1' });
  cluster.runAction({ do: 'pause', target: 'n2' });
  cluster.runAction({ do: 'crash', target: 'n3', signal: 'TERM' });
  cluster.runAction({ do: 'restart', target: 'n3' });
  cluster.runUntil(24);
  // n3 renewed when it restarted, so the renewal scheduled before the restart is dropped.
  expect(
    renewals(17)
      .map(({ from }) => from)
      .sort(),
  ).toEqual(
    nodes
      .slice(4, 16)
      .map(({ name }) => `kubelet/${name}`)
      .sort(),
  );
  const senders = renewals(17).map(({ causes }) => causes.at(-1));
  const rounds = cluster.events.filter(({ id }) => senders.includes(id));
  expect(rounds.length).toBeLessThan(12);
  for (const round of rounds) expect(toEventView(round).label).toBe('fleet ROUND');
  cluster.runAction({ do: 'resume', target: 'n2' });
  cluster.runUntil(28);
  expect(renewals(24).map(({ from }) => from)).toEqual(['kubelet/n2', 'kubelet/n3']);
});

test.each([
  [34, 'Pod ephemeral local storage usage exceeds the total limit of containers 24577Mi. '],
  [37, 'Container proxy exceeded its local ephemeral storage limit "1Mi". '],
])(
  'in 1.%i, a pod whose sidecar exceeds its own storage limit is evicted with: %s',
  (minor, message) => {
    const cluster = new NodeCluster(FAULTY_CLUSTER);
    cluster.updateState<KubeletState>('kubelet/node-a', (state) => ({
      ...state,
      release: { ...state.release, minor },
    }));
    const limit = (size: string) => ({ resources: { limits: { 'ephemeral-storage': size } } });
    cluster.createBoundPod({
      ...podSpecWithImage('nginx:1.27', limit('24Gi')),
      initContainers: [
        { name: 'proxy', image: 'nginx:1.27', restartPolicy: 'Always', ...limit('1Mi') },
      ],
    });
    cluster.runUntil(11);
    afflict(cluster, 'fillDisk');
    cluster.runUntilTrue(() => cluster.pod()?.status.reason === 'Evicted');
    expect(cluster.pod()?.status.message).toBe(message);
  },
);
