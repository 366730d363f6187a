import { expect, test } from 'vitest';
import type { MemberState } from '../../../src/components/etcd/types';
import { viewKubelet } from '../../../src/components/kubelet/part';
import type { KubeletState } from '../../../src/components/kubelet/types';
import type { ApiRequest } from '../../../src/kube/api';
import { parseTime } from '../../../src/kube/time';
import type { KubeEvent, Lease, Node, Pod } from '../../../src/kube/types';
import { viewEvent } from '../../../src/player/viewEvent';
import { KubeCluster } from '../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';
/** One member of etcd is enough here, and saves the others' heartbeats. */
const ONE = { nodes: 1, etcd: { members: 1 } };

/** Nodes that run pods, each of them bound by hand: no scheduler is asked. */
class Nodes extends KubeCluster {
  constructor(cluster: object = ONE) {
    super({ cluster, ready: 4 });
  }

  place(spec: object, name = 'web', node = 'node-a'): Pod {
    const pod = this.create<Pod>(PODS, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName: node, ...spec },
    });
    return pod;
  }

  pod(name = 'web'): Pod | undefined {
    return this.stored<Pod>('/registry/pods/default/').find(
      ({ metadata }) => metadata.name === name,
    );
  }

  container(name = 'web') {
    return this.pod(name)?.status.containerStatuses?.[0];
  }

  /** What kubelets have said about a pod, with the seconds at which they did so. */
  said(name = 'web'): { at: number; reason: string; message: string }[] {
    return this.events.flatMap(({ at, notes }) =>
      notes
        .filter(({ reason, data }) => reason === 'reported' && data.object === `pod/${name}`)
        .map(({ data }) => ({ at: at / 1e6, ...(data as { reason: string; message: string }) })),
    );
  }

  starts(): number[] {
    return this.said()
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
  const cluster = new Nodes({ ...ONE, nodes: [{ name: 'big', cpu: 8, labels: { disk: 'ssd' } }] });
  const [node] = cluster.stored<Node>('/registry/minions/');
  expect(node?.metadata.labels).toMatchObject({ 'kubernetes.io/hostname': 'big', disk: 'ssd' });
  expect(node?.status.allocatable).toMatchObject({ cpu: '8', memory: '8Gi', pods: '110' });
  expect(node?.status.conditions?.at(-1)).toMatchObject({
    type: 'Ready',
    status: 'True',
    reason: 'KubeletReady',
    message: 'kubelet is posting ready status',
  });
  cluster.until(50);
  const renewals = cluster.events
    .filter(({ body }) => (body as { method?: string }).method === 'PUT')
    .map(({ at, body }) => ({ at, ...(body as unknown as { path: string; body: Lease }) }))
    .filter(({ path }) => path.endsWith('/namespaces/kube-node-lease/leases/big'));
  expect(renewals[0]?.body.spec).toMatchObject({ holderIdentity: 'big', leaseDurationSeconds: 40 });
  const gaps = renewals.slice(1).map(({ at }, i) => (at - (renewals[i]?.at ?? 0)) / 1e6);
  expect(gaps.length).toBeGreaterThan(1);
  for (const gap of gaps) expect(gap).toBeCloseTo(10.2, 0);
});

test('a pod is pulled, started and ready, and its events say so as the real ones do', () => {
  const cluster = new Nodes();
  cluster.place({
    containers: [{ name: 'app', image: 'nginx:1.27', readinessProbe: { httpGet: { port: 80 } } }],
  });
  cluster.untilTrue(() => isReady(cluster.pod()), 5);
  expect(cluster.said().map(({ message }) => message)).toEqual([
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
  cluster.place(nginx, 'second');
  cluster.untilTrue(() => isReady(cluster.pod('second')), 3);
  expect(cluster.said('second')[0]?.message).toBe(
    'Container image "nginx:1.27" already present on machine',
  );
  cluster.for(1);
  const [event] = cluster
    .stored<KubeEvent>('/registry/events/default/')
    .filter(({ reason, involvedObject }) => reason === 'Started' && involvedObject.name === 'web');
  expect(event?.involvedObject.fieldPath).toBe('spec.containers{app}');
  expect(event?.source).toEqual({ component: 'kubelet', host: 'node-a' });
});

test('a node refuses what does not fit any more', () => {
  const cluster = new Nodes();
  const asking = (cpu: string) => ({
    containers: [{ name: 'app', image: 'nginx:1', resources: { requests: { cpu } } }],
  });
  cluster.place(asking('3'));
  cluster.place(asking('1500m'), 'late');
  cluster.for(2);
  expect(cluster.pod('late')?.status).toMatchObject({
    phase: 'Failed',
    reason: 'OutOfcpu',
    message:
      "Pod was rejected: Node didn't have enough resource: cpu, requested: 1500, used: 3000, capacity: 4000",
  });
});

test('a container that ends again and again is started after longer and longer waits', () => {
  const cluster = new Nodes();
  const command = ['sh', '-c', 'sleep 2; exit 3'];
  cluster.place({ containers: [{ name: 'app', image: 'busybox:1.37', command }] });
  cluster.for(110);
  const starts = cluster.starts();
  const waits = starts.slice(1).map((at, i) => at - (starts[i] ?? 0) - 2);
  expect(waits).toHaveLength(4);
  // The first time at once; then never before the back-off is over, and at the next look after it.
  expect(waits[0]).toBeLessThan(2);
  for (const [i, least] of [10, 20, 40].entries()) {
    expect(waits[i + 1]).toBeGreaterThanOrEqual(least);
    expect(waits[i + 1]).toBeLessThan(least + 17);
  }
  cluster.untilTrue(() => cluster.container()?.state.waiting !== undefined, 20);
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

test('an image that nobody has is tried again and again', () => {
  const cluster = new Nodes({ ...ONE, images: { shop: {}, 'shop:2': { missing: true } } });
  cluster.place({ containers: [{ name: 'app', image: 'shop:2' }] });
  cluster.untilTrue(() => cluster.container()?.state.waiting?.reason === 'ErrImagePull', 5);
  cluster.untilTrue(() => cluster.container()?.state.waiting?.reason === 'ImagePullBackOff', 20);
  const full = 'docker.io/library/shop:2';
  expect(cluster.container()?.state.waiting?.message).toBe(
    `Back-off pulling image "shop:2": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image "${full}": failed to resolve reference "${full}": ${full}: not found`,
  );
  expect(cluster.pod()?.status.phase).toBe('Pending');
});

test('a probe of readiness that fails keeps a pod out, one of liveness restarts it', () => {
  const cluster = new Nodes({ ...ONE, images: { slow: { ready: 'never' } } });
  const httpGet = { path: '/healthy', port: 80 };
  cluster.place({ containers: [{ name: 'app', image: 'nginx:1', readinessProbe: { httpGet } }] });
  const livenessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 2 };
  cluster.place({ containers: [{ name: 'app', image: 'slow:1', livenessProbe }] }, 'slow');
  cluster.for(15);
  expect(isReady(cluster.pod())).toBe(false);
  expect(cluster.container()).toMatchObject({ started: true, ready: false, restartCount: 0 });
  expect(cluster.said().at(-1)?.message).toBe(
    'Readiness probe failed: HTTP probe failed with statuscode: 404',
  );
  expect(cluster.container('slow')?.restartCount).toBeGreaterThan(0);
  expect(cluster.said('slow').map(({ message }) => message)).toContain(
    'Container app failed liveness probe, will be restarted',
  );
});

test('a container that its probe kills again and again backs off, and is started again', () => {
  const cluster = new Nodes({ ...ONE, images: { slow: { ready: 'never' } } });
  const livenessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 1 };
  cluster.place({ containers: [{ name: 'app', image: 'slow:1', livenessProbe }] });
  const waits = () => JSON.stringify(cluster.container()?.state ?? {}).includes('CrashLoopBackOff');
  cluster.untilTrue(waits, 30);
  expect(cluster.container()?.restartCount).toBe(2);
  cluster.untilTrue(() => cluster.container()?.restartCount === 3, 30);
});

test('a deleted pod gets its time to end, and its object goes last', () => {
  const cluster = new Nodes();
  cluster.place(nginx);
  // The first process of a container does not hear SIGTERM unless it asks for it.
  const deaf = { name: 'app', image: 'busybox:1.37', command: ['sleep', '3600'] };
  cluster.place({ terminationGracePeriodSeconds: 5, containers: [deaf] }, 'deaf');
  cluster.untilTrue(() => isReady(cluster.pod()) && isReady(cluster.pod('deaf')), 10);
  const since = cluster.now;
  cluster.ask('DELETE', `${PODS}/web`);
  cluster.ask('DELETE', `${PODS}/deaf`);
  expect(cluster.pod()?.metadata.deletionGracePeriodSeconds).toBe(30);
  cluster.untilTrue(() => cluster.pod() === undefined, 5);
  expect(cluster.now - since).toBeGreaterThan(1);
  expect(cluster.pod('deaf')?.status.phase).toBe('Running');
  cluster.untilTrue(() => cluster.pod('deaf') === undefined, 10);
  expect(cluster.now - since).toBeGreaterThan(5);
  cluster.for(1);
  expect([cluster.kubelet.workers.size, cluster.kubelet.machine.pods.size]).toEqual([0, 0]);
});

test('a pod that is deleted by force is gone from the API while it still runs', () => {
  const cluster = new Nodes();
  cluster.place({
    containers: [{ name: 'app', image: 'busybox:1.37', command: ['sleep', '3600'] }],
  });
  cluster.untilTrue(() => isReady(cluster.pod()), 10);
  cluster.ask('DELETE', `${PODS}/web`, { gracePeriodSeconds: 0 });
  cluster.for(20);
  expect(cluster.pod()).toBeUndefined();
  expect(cluster.kubelet.machine.pods.size).toBe(1);
  cluster.for(15);
  expect(cluster.kubelet.machine.pods.size).toBe(0);
});

test('containers outlive their kubelet, but not their machine', () => {
  const cluster = new Nodes();
  cluster.place(nginx);
  cluster.untilTrue(() => isReady(cluster.pod()), 10);
  const first = cluster.container();
  const stop = (signal: string) => {
    cluster.tell('kubelet/node-a', { type: 'STOP', signal } as never);
    cluster.for(5);
    cluster.tell('kubelet/node-a', { type: 'START' });
    cluster.for(8);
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
  const cluster = new Nodes();
  cluster.place(nginx);
  cluster.untilTrue(() => isReady(cluster.pod()), 10);
  cluster.tell('kubelet/node-a', { type: 'KILL_CONTAINER', pod: 'default/web' } as never);
  cluster.untilTrue(() => cluster.container()?.restartCount === 1, 4);
  expect(cluster.container()?.lastState.terminated).toMatchObject({
    exitCode: 137,
    reason: 'Error',
  });
});

test('pods run on while their node is cut off, and the API hears of it afterwards', () => {
  const cluster = new Nodes();
  cluster.place({ containers: [{ name: 'app', image: 'busybox:1.37', command: ['sleep', '20'] }] });
  cluster.untilTrue(() => isReady(cluster.pod()), 10);
  const ends = { from: 'node-a', to: 'apiserver', oneWay: false };
  cluster.tell('network', { type: 'network', do: 'cut', ...ends } as never);
  cluster.for(30);
  expect(cluster.starts()).toHaveLength(2);
  expect(cluster.container()?.restartCount).toBe(0);
  cluster.tell('network', { type: 'network', do: 'heal' } as never);
  cluster.untilTrue(() => cluster.container()?.restartCount === 1, 40);
});

test('what happens on one of many nodes costs the others nothing', () => {
  const cluster = new Nodes({ ...ONE, nodes: 40 });
  const since = cluster.events.length;
  cluster.place(nginx, 'web', 'node-c');
  cluster.untilTrue(() => isReady(cluster.pod()), 10);
  const told = cluster.events.slice(since).filter(({ body }) => body.type === 'ApiWatch');
  const kubelets = told.map(({ to }) => to).filter((to) => to.startsWith('kubelet/'));
  expect(new Set(kubelets)).toEqual(new Set(['kubelet/node-c']));
});

test('pods wait for their ConfigMap, which is watched as long as one of them is there', () => {
  const nodes = new Nodes();
  const place = (name: string, uses: object) =>
    nodes.place(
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
  nodes.for(9);
  const ERROR = 'CreateContainerConfigError';
  expect(waits()).toEqual([ERROR, ERROR, 'ContainerCreating', '']);
  expect(nodes.said('all').at(-1)?.message).toBe('Error: configmap "m" not found');
  // At once, and after 0.5, 1, 2 and 4 s more.
  expect(nodes.said('files').map(({ message }) => message)).toEqual(
    Array(5).fill('MountVolume.SetUp failed for volume "v" : configmap "m" not found'),
  );
  nodes.ask('DELETE', `${PODS}/impatient`);
  nodes.untilTrue(() => nodes.pod('impatient') === undefined, 2);

  nodes.create('/api/v1/namespaces/default/configmaps', { metadata: { name: 'm' } });
  nodes.for(30);
  expect(waits()).toEqual(['', ERROR, '', '']);
  expect(nodes.container('key')?.state.waiting?.message).toBe(
    "couldn't find key a in ConfigMap default/m",
  );
  nodes.ask('DELETE', PODS);
  nodes.for(5);
  expect(
    nodes.kubelet.connection.calls.filter(({ request }) => request.path.includes('configmaps')),
  ).toEqual([]);
});

test('a node names the images that it came with, and a later one is unknown until it is switched on', () => {
  const nodes = [
    { name: 'node-a', images: ['model:1'] },
    { name: 'node-b', later: true },
  ];
  const cluster = new Nodes({ ...ONE, nodes, images: { model: { size: '3Gi' } } });
  const sizes = () =>
    cluster.stored<Node>('/registry/minions/').map(({ status }) => status.images?.[0]?.sizeBytes);
  expect(sizes()).toEqual([3 * 2 ** 30]);
  cluster.act({ do: 'restart', target: 'node-b' });
  cluster.for(1);
  expect(sizes()).toEqual([3 * 2 ** 30, undefined]);
});

test('a program is throttled at its limit, and a crowded machine is shared by requests', () => {
  const cluster = new Nodes({ ...ONE, images: { hog: { uses: { cpu: 3 } } } });
  const hog = (name: string, resources: object) => {
    cluster.place({ containers: [{ name, image: 'hog:1', resources }] }, name);
    cluster.for(2);
    const { pods } = viewKubelet('', cluster.kubelet, cluster.world.at);
    return pods.toSorted((a, b) => (a.id < b.id ? -1 : 1)).map(({ cpu }) => cpu.used);
  };
  expect(hog('a', { limits: { cpu: '400m' } })).toEqual([400]);
  expect(hog('b', { requests: { cpu: '1' } })).toEqual([400, 3_000]);
  expect(hog('c', { requests: { cpu: '2' } })).toEqual([400, 1_200, 2_400]);
});

test('a program that outgrows its memory limit is OOMKilled then, and one without a limit is not', () => {
  const cluster = new Nodes({
    ...ONE,
    images: { leak: { uses: { memory: '70Mi', grows: '10Mi' } } },
  });
  const leak = { name: 'app', image: 'leak:1' };
  cluster.place({ containers: [{ ...leak, resources: { limits: { memory: '100Mi' } } }] });
  cluster.place({ containers: [leak] }, 'free');
  cluster.for(8);
  const end = cluster.container()?.lastState?.terminated;
  expect(end).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
  expect(parseTime(end?.finishedAt ?? '') - parseTime(end?.startedAt ?? '')).toBe(3_000_000);
  expect(cluster.container('free')?.restartCount).toBe(0);
});

test('an answer takes the way there and back, and none comes from a zone that is off', () => {
  const cluster = new Nodes({
    ...ONE,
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
    cluster.place({ containers: [{ name: 'app', image: 'web:1' }] }, node, node);
  const heardIn = (seconds: number) => {
    const from = cluster.events.length;
    cluster.for(seconds);
    const notes = cluster.events.slice(from).flatMap((event) => event.notes);
    return Object.fromEntries(
      notes
        .filter(({ reason }) => reason === 'roundTrip')
        .map(({ about, data }) => [about, data.millis]),
    );
  };
  expect(heardIn(5)).toEqual({ a1: 14, b2: 0.6 });
  cluster.act({ do: 'power', zone: 'b', to: 'off' });
  expect(heardIn(3)).toEqual({});
  cluster.act({ do: 'power', zone: 'b', to: 'on' });
  expect(heardIn(6)).toEqual({ a1: 14, b2: 0.6 });
});

const TROUBLED = {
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
const running = (image: string, more: object = {}) => ({
  containers: [{ name: 'app', image, ...more }],
});
const asking = (memory: string) => running('big', { resources: { requests: { memory } } });
const afflict = (cluster: Nodes, to: string, pod = 'web') =>
  cluster.act({ do: 'afflict', pod, namespace: 'default', to });
const fill = (cluster: Nodes, what: string, leaves: string, target = 'node-a') =>
  cluster.act({ do: 'fill', target, what, leaves });
const taintsOf = (cluster: Nodes, i = 0) =>
  cluster.stored<Node>('/registry/minions/')[i]?.spec.taints?.map(({ key }) => key) ?? [];
const disruptionOf = (pod?: Pod) =>
  pod?.status.conditions?.find(({ type }) => type === 'DisruptionTarget');

test('the first starts of an image fail, or the early ones, and nobody looks for pressure', () => {
  const cluster = new Nodes(TROUBLED);
  const codes = ['early', 'flaky', 'flaky', 'flaky', 'early'].map((image, i) => {
    cluster.place({ ...running(image), restartPolicy: 'Never' }, `p${i}`);
    cluster.for(3);
    return cluster.container(`p${i}`)?.state.terminated?.exitCode;
  });
  expect(codes).toEqual([3, 3, 3, 0, 0]);
  expect(cluster.kubelet.pressure.lookedAt).toBeNull();
});

test('memory pressure evicts by request, priority and excess until it is enough, and outlasts its cause', () => {
  const cluster = new Nodes({
    ...TROUBLED,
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
  cluster.place(asking('1Gi'), 'honest');
  cluster.place({ ...running('big'), priorityClassName: 'high' }, 'high');
  cluster.place(asking('900Mi'), 'near');
  cluster.place(asking('100Mi'), 'far');
  cluster.until(9);
  fill(cluster, 'memory', '50Mi');
  cluster.until(21);
  const evicted = ['far', 'near', 'high', 'honest'].map(
    (name) => cluster.said(name).find(({ reason }) => reason === 'Evicted')?.at,
  );
  expect(evicted).toEqual([10, 11, 12, undefined]);
  const message =
    'The node was low on resource: memory. Threshold quantity: 3Gi, available: 50Mi. Container app was using 1Gi, request is 100Mi, has larger consumption of memory. ';
  expect(cluster.pod('far')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message });
  expect(disruptionOf(cluster.pod('far'))).toMatchObject({
    reason: 'TerminationByKubelet',
    message,
  });
  expect(taintsOf(cluster)).toEqual(['node.kubernetes.io/memory-pressure']);
  cluster.place(nginx);
  cluster.place(running('nginx', { resources: { requests: { cpu: '1' } } }), 'burstable');
  // The condition ends with the look at 33 s, and is told within one period of the status loop.
  cluster.until(43.5);
  expect(cluster.pod()?.status.message).toBe(
    'Pod was rejected: The node had condition: [MemoryPressure]. ',
  );
  expect(isReady(cluster.pod('burstable'))).toBe(true);
  expect(taintsOf(cluster)).toEqual([]);
});

test('a full disk costs unused images and all pods but critical ones; a soft threshold waits, and gives time', () => {
  const cluster = new Nodes(TROUBLED);
  cluster.place(nginx);
  cluster.place({ ...nginx, priorityClassName: 'system-node-critical' }, 'critical');
  cluster.place(running('busybox', { command: ['sleep', '999'] }), 'deaf', 'node-b');
  cluster.until(9);
  fill(cluster, 'disk', '1Gi');
  fill(cluster, 'memory', '500Mi', 'node-b');
  cluster.until(23.5);
  expect(cluster.pod()?.status.message).toBe(
    'The node was low on resource: ephemeral-storage. Threshold quantity: 5368709200, available: 1Gi. ',
  );
  expect(isReady(cluster.pod('critical'))).toBe(true);
  expect([...cluster.kubelet.machine.images.keys()]).toEqual(['docker.io/library/nginx:1.27']);
  expect(taintsOf(cluster)).toEqual(['node.kubernetes.io/disk-pressure']);
  expect(cluster.pod('deaf')?.status.phase).toBe('Running');
  cluster.for(1);
  expect(cluster.pod('deaf')?.status.reason).toBe('Evicted');
});

test('each node tells of pressure at a phase of its own, within one period', () => {
  const cluster = new Nodes(TROUBLED);
  cluster.until(9);
  for (const node of ['node-a', 'node-b']) fill(cluster, 'memory', '50Mi', node);
  cluster.until(20.3);
  const told = cluster.events.filter(({ notes }) =>
    notes.some(({ data }) => data.reason === 'NodeHasInsufficientMemory'),
  );
  expect(new Set(told.map(({ at }) => at)).size).toBe(2);
  expect(told[0]?.at).toBeLessThan(19e6);
});

test('each fault of a running pod has its own consequence', () => {
  const cluster = new Nodes(TROUBLED);
  const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 2, failureThreshold: 1 };
  const resources = { limits: { memory: '200Mi', 'ephemeral-storage': '1Gi' } };
  const faults = ['startSlowly', 'crash', 'hang', 'leak', 'fillDisk'];
  for (const to of faults)
    cluster.place(running('nginx:1.27', { readinessProbe, resources }), to.toLowerCase());
  cluster.place(nginx, 'boundless', 'node-b');
  cluster.until(11);
  for (const to of faults) afflict(cluster, to, to.toLowerCase());
  fill(cluster, 'memory', '300Mi', 'node-b');
  afflict(cluster, 'leak', 'boundless');
  cluster.until(23);
  expect(cluster.container('startslowly')).toMatchObject({ ready: false, restartCount: 1 });
  expect(cluster.container('crash')?.lastState.terminated?.exitCode).toBe(1);
  expect(cluster.container('hang')).toMatchObject({ ready: false, restartCount: 0 });
  expect(cluster.said('hang').at(-1)?.message).toContain('context deadline exceeded');
  for (const name of ['leak', 'boundless'])
    expect(cluster.container(name)?.lastState.terminated?.reason).toBe('OOMKilled');
  expect(cluster.pod('filldisk')?.status.message).toBe(
    'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. ',
  );
  expect(disruptionOf(cluster.pod('filldisk'))).toBeUndefined();
  const cured = ['startslowly', 'crash', 'hang', 'leak'];
  for (const name of cured) afflict(cluster, 'recover', name);
  cluster.for(14);
  expect(cured.filter((name) => !isReady(cluster.pod(name)))).toEqual([]);
});

test('a pod fails at its deadline, whether it runs or still waits for its image', () => {
  const cluster = new Nodes();
  cluster.place({ ...nginx, activeDeadlineSeconds: 5 });
  cluster.place({ ...running('nginx:broken'), activeDeadlineSeconds: 5 }, 'waits');
  cluster.for(4.5);
  expect(isReady(cluster.pod())).toBe(true);
  cluster.for(2);
  for (const name of ['web', 'waits'])
    expect(cluster.pod(name)?.status).toMatchObject({
      phase: 'Failed',
      reason: 'DeadlineExceeded',
    });
  expect(cluster.container('waits')?.state.terminated?.reason).toBe('ContainerStatusUnknown');
});

test('a node of a fleet is named by verbs as any other, and etcd keeps nothing of what has waited', () => {
  const nodes = Array.from({ length: 201 }, (_, i) => ({ name: `n${i}`, later: i > 3 }));
  const cluster = new Nodes({ ...ONE, nodes });
  cluster.act({ do: 'restart', target: 'n200' });
  cluster.place(nginx, 'web', 'n200');
  cluster.untilTrue(() => isReady(cluster.pod()));
  cluster.act({ do: 'crash', target: 'n200', signal: 'KILL' });
  cluster.for(0.5);
  const statuses = ['n2', 'n200'].map(
    (name) => cluster.stateOf<KubeletState>(`kubelet/${name}`).status,
  );
  expect(statuses).toEqual(['running', 'stopped']);
  expect(cluster.stateOf<MemberState>('etcd/e1').delayed).toEqual([]);
});

test('a fleet renews several Leases in one event, and each of its nodes fails alone', () => {
  const nodes = Array.from({ length: 201 }, (_, i) => ({ name: `n${i}`, later: i > 15 }));
  const cluster = new Nodes({ ...ONE, nodes });
  const renewals = (from: number) =>
    cluster.events.filter(
      ({ at, body }) =>
        at > from * 1e6 &&
        body.type === 'ApiRequest' &&
        (body as ApiRequest).method === 'PUT' &&
        (body as ApiRequest).path.includes('kube-node-lease'),
    );
  cluster.until(15);
  cluster.act({ do: 'crash', target: 'n0', signal: 'KILL' });
  cluster.act({ do: 'isolate', target: 'n1' });
  cluster.act({ do: 'pause', target: 'n2' });
  cluster.act({ do: 'crash', target: 'n3', signal: 'TERM' });
  cluster.act({ do: 'restart', target: 'n3' });
  cluster.until(24);
  // n3 has renewed at its start: the beat of its former life is void.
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
  for (const round of rounds) expect(viewEvent(round).label).toBe('fleet ROUND');
  cluster.act({ do: 'resume', target: 'n2' });
  cluster.until(28);
  expect(renewals(24).map(({ from }) => from)).toEqual(['kubelet/n2', 'kubelet/n3']);
});
