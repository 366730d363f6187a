/** The expected answers are those of kube-apiserver 1.34. */

import { describe, expect, test } from 'vitest';
import type { Method } from '../../../../../../src/sim/kube/api/api';
import type { ResourceQuota } from '../../../../../../src/sim/kube/api/quotas';
import type { Pod } from '../../../../../../src/sim/kube/api/types';
import { webDeployment } from '../../../../../support/kubeCluster';
import { BareApi, getRefusal, inGroup, named, PODS, podWith, refusalWith, TEAM } from '../bareApi';

const CLAIMS = `${TEAM}/persistentvolumeclaims`;
const cpu = (request?: string, limit?: string) => ({
  resources: {
    ...(request && { requests: { cpu: request } }),
    ...(limit && { limits: { cpu: limit } }),
  },
});
const withInit = (container: object) => ({
  initContainers: [{ name: 'i', image: 'busybox:1', ...container }],
});
const claim = (storage: string, spec: object = {}) =>
  named('c', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, ...spec },
  });

describe('LimitRanger', () => {
  function limit(item: object): BareApi {
    const api = new BareApi();
    api.create(
      `${TEAM}/limitranges`,
      named('l', { spec: { limits: [{ type: 'Container', ...item }] } }),
    );
    return api;
  }
  const BOUNDS = { min: { cpu: '100m' }, max: { cpu: '1' } };
  const RATIO = { maxLimitRequestRatio: { cpu: '2' } };

  test.each<[title: string, item: object, pod: object, refusal: string]>([
    ['includes both bounds', BOUNDS, podWith({}, cpu('100m', '1')), ''],
    [
      'refuses a limit above the maximum',
      BOUNDS,
      podWith({}, cpu('1', '1001m')),
      'maximum cpu usage per Container is 1, but limit is 1001m',
    ],
    [
      'checks init containers',
      BOUNDS,
      podWith(withInit(cpu('99m'))),
      'minimum cpu usage per Container is 100m, but request is 99m',
    ],
    ['includes the maximum ratio', RATIO, podWith({}, cpu('1', '2')), ''],
    ['refuses a higher ratio', RATIO, podWith({}, cpu('1', '2500m')), 'provided ratio is 2.500000'],
    [
      'needs a limit for a ratio',
      RATIO,
      podWith({}, cpu('1')),
      'no limit is specified or limit is 0',
    ],
    [
      "needs a limit for a pod's maximum",
      { type: 'Pod', max: { cpu: '1' } },
      podWith({}, cpu('1')),
      'No limit is specified',
    ],
    [
      "does not add an init container to a pod's total",
      { type: 'Pod', max: { cpu: '1' } },
      podWith(withInit(cpu('1', '1')), cpu('1', '1')),
      '',
    ],
    [
      'may default a limit below the request',
      { default: { cpu: '500m' } },
      podWith({}, cpu('700m')),
      'must be less than or equal to cpu limit',
    ],
  ])('%s', (_, item, pod, refusal) =>
    expect(getRefusal(limit(item).send('POST', PODS, pod))).toEqual(refusalWith(refusal)),
  );

  test("fills in only what is missing, after a container's own limit has become its request", () => {
    const api = limit({
      default: { cpu: '2', memory: '2Gi' },
      defaultRequest: { cpu: '1', memory: '1Gi' },
    });
    expect(api.create<Pod>(PODS, podWith(withInit({}), cpu(undefined, '3'))).spec).toMatchObject({
      containers: [
        {
          resources: { requests: { cpu: '3', memory: '1Gi' }, limits: { cpu: '3', memory: '2Gi' } },
        },
      ],
      initContainers: [{ resources: { requests: { cpu: '1' }, limits: { cpu: '2' } } }],
    });
  });

  test("compares a claim's request with the maximum", () => {
    const api = limit({ type: 'PersistentVolumeClaim', max: { storage: '2Gi' } });
    expect(['3Gi', '2Gi'].map((size) => api.send('POST', CLAIMS, claim(size)).code)).toEqual([
      403, 201,
    ]);
  });
});

describe('ResourceQuota', () => {
  const QUOTAS = `${TEAM}/resourcequotas`;
  const getUsed = (api: BareApi, name = 'q') =>
    api.must<ResourceQuota>('GET', `${QUOTAS}/${name}`).status?.used;

  function addQuota(
    api: BareApi,
    hard: Record<string, string>,
    spec: object = {},
    name = 'q',
  ): BareApi {
    const used = Object.fromEntries(Object.keys(hard).map((resource) => [resource, '0']));
    api.create(QUOTAS, named(name, { spec: { hard, ...spec } }), { hard, used });
    return api;
  }

  const NO_PODS = { pods: '0' };
  const DEADLINE = { activeDeadlineSeconds: 9 };

  test.each<
    [title: string, hard: Record<string, string>, spec: object, pod: object, refusal: string]
  >([
    ['may be used up exactly', { cpu: '1' }, {}, podWith({}, cpu('1', '5')), ''],
    [
      'charges the largest init container',
      { cpu: '1' },
      {},
      podWith(withInit(cpu('2')), cpu('1')),
      'requested: cpu=2',
    ],
    [
      'needs a request of init containers too',
      { cpu: '1' },
      {},
      podWith(withInit({}), cpu('1')),
      'must specify cpu for: i',
    ],
    [
      'needs a limit if it counts limits',
      { 'limits.cpu': '1' },
      {},
      podWith({}, cpu('1')),
      'must specify limits.cpu for: c',
    ],
    [
      'needs no request of ephemeral storage',
      { 'requests.ephemeral-storage': '1Gi' },
      {},
      podWith(),
      '',
    ],
    [
      'for BestEffort skips a pod with requests',
      NO_PODS,
      { scopes: ['BestEffort'] },
      podWith({}, cpu('1')),
      '',
    ],
    [
      'for Terminating counts a pod with a deadline',
      NO_PODS,
      { scopes: ['Terminating'] },
      podWith(DEADLINE),
      'exceeded quota',
    ],
    [
      'needs all of its scopes to match',
      NO_PODS,
      { scopes: ['Terminating', 'BestEffort'] },
      podWith(),
      '',
    ],
    [
      'asks nothing of a pod outside its scope',
      { cpu: '1' },
      { scopes: ['Terminating'] },
      podWith(),
      '',
    ],
  ])('%s', (_, hard, spec, pod, refusal) => {
    expect(getRefusal(addQuota(new BareApi(), hard, spec).send('POST', PODS, pod))).toEqual(
      refusalWith(refusal),
    );
  });

  test('charges every quota, but none for a dry run or a refusal', () => {
    const api = addQuota(addQuota(new BareApi(), { pods: '5' }), { pods: '1' }, {}, 'r');
    const post = (name: string, query = '') =>
      api.send('POST', PODS + query, podWith({}, {}, { name })).code;
    expect([post('a', '?dryRun=All'), post('b'), post('c'), post('d', '?dryRun=All')]).toEqual([
      201, 201, 403, 403,
    ]);
    expect([getUsed(api), getUsed(api, 'r')]).toEqual([{ pods: '1' }, { pods: '1' }]);
  });

  test('is not enforced before it has a status, and refuses while its usage is unknown', () => {
    const api = new BareApi();
    api.create(QUOTAS, named('q', { spec: { hard: NO_PODS } }));
    expect(api.send('POST', `${PODS}?dryRun=All`, podWith()).code).toBe(201);
    api.must('PATCH', `${QUOTAS}/q/status`, { status: { hard: NO_PODS } });
    expect(getRefusal(api.send('POST', PODS, podWith()))).toContain('status unknown for quota: q');
  });

  test('charges an update only for what it adds', () => {
    const api = addQuota(new BareApi(), { services: '1', 'services.nodeports': '1' });
    api.create(`${TEAM}/services`, named('s', { spec: { ports: [{ port: 80 }] } }));
    api.must('PATCH', `${TEAM}/services/s`, { spec: { type: 'NodePort' } });
    api.must('PATCH', `${TEAM}/services/s`, { spec: { type: 'ClusterIP' } });
    expect(getUsed(api)).toEqual({ services: '1', 'services.nodeports': '1' });
  });

  test('checks a pod that moves into its scope', () => {
    const api = addQuota(new BareApi(), NO_PODS, { scopes: ['Terminating'] });
    api.create(PODS, podWith());
    expect(api.send('PATCH', `${PODS}/p`, { spec: DEADLINE }).code).toBe(403);
  });
});

describe('Priority', () => {
  const CLASSES = '/apis/scheduling.k8s.io/v1/priorityclasses';

  test('gives the default class to new pods only, and lets that class be updated', () => {
    const api = new BareApi();
    const old = api.create<Pod>(PODS, podWith({}, {}, { name: 'old' }));
    api.create(CLASSES, named('usual', { value: 7, globalDefault: true }));
    api.create(CLASSES, named('low', { value: 1 }));
    api.must('PATCH', `${CLASSES}/usual`, { description: 'for all' });
    expect(api.create<Pod>(PODS, podWith()).spec).toMatchObject({
      priorityClassName: 'usual',
      priority: 7,
    });
    const spec = { priority: null, preemptionPolicy: null };
    expect(api.must<Pod>('PATCH', `${PODS}/old`, { spec }).spec).toEqual(old.spec);
  });

  test.each<[object, number]>([
    [{ priority: 0, preemptionPolicy: 'PreemptLowerPriority' }, 201],
    [{ preemptionPolicy: 'Never' }, 403],
  ])('answers a pod that sets %j with %i', (spec, code) => {
    expect(new BareApi().send('POST', PODS, podWith(spec)).code).toBe(code);
  });
});

describe('ServiceAccount', () => {
  const MOUNT = { mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' };
  const pullSecret = (name: string) => ({ imagePullSecrets: [{ name }] });

  test.each<[title: string, account: object, spec: object, stored: object]>([
    [
      "the pod's choice to mount a token wins",
      { automountServiceAccountToken: false },
      { automountServiceAccountToken: true },
      { containers: [{ volumeMounts: [MOUNT] }] },
    ],
    [
      'init containers get the token, read-only',
      {},
      withInit({}),
      { initContainers: [{ volumeMounts: [{ ...MOUNT, readOnly: true }] }] },
    ],
    ["a pod gets the account's pull secrets", pullSecret('a'), {}, pullSecret('a')],
    ["a pod's own pull secrets replace them", pullSecret('a'), pullSecret('b'), pullSecret('b')],
    [
      'a mount at the same path is left alone',
      {},
      podWith({ volumes: [{ name: 'own' }] }, { volumeMounts: [{ ...MOUNT, name: 'own' }] }).spec,
      { volumes: [{ name: 'own' }] },
    ],
    [
      'a copy of a pod keeps its token volume',
      {},
      { volumes: [{ name: 'kube-api-access-x' }] },
      { volumes: [{}], containers: [{ volumeMounts: [{ name: 'kube-api-access-x' }] }] },
    ],
  ])('%s', (_, account, spec, stored) => {
    const api = new BareApi();
    api.create(`${TEAM}/serviceaccounts`, named('app', account));
    expect(
      api.create<Pod>(PODS, podWith({ serviceAccountName: 'app', ...spec })).spec,
    ).toMatchObject(stored);
  });
});

test.each<[object, string[]]>([
  [{ key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }, ['unreachable']],
  [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }, ['not-ready', 'unreachable']],
  [{ effect: 'NoExecute' }, []],
])('DefaultTolerationSeconds adds to %j only %j', (toleration, added) => {
  const { spec } = new BareApi().create<Pod>(
    PODS,
    podWith({ tolerations: [{ operator: 'Exists', ...toleration }] }),
  );
  expect(spec.tolerations?.slice(1).map(({ key }) => key?.split('/')[1])).toEqual(added);
});

test('a claim keeps an empty class, and grows only in a class that allows it', () => {
  const [api, classes] = [new BareApi(), '/apis/storage.k8s.io/v1/storageclasses'];
  api.create(
    classes,
    named(
      'fast',
      { provisioner: 'example.com/disk' },
      { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    ),
  );
  expect(api.create(`${CLAIMS}?dryRun=All`, claim('1Gi', { storageClassName: '' }))).toMatchObject({
    spec: { storageClassName: '' },
  });
  api.create(CLAIMS, claim('1Gi', { storageClassName: 'fast' }), { phase: 'Bound' });
  const resize = (storage: string) =>
    api.send('PATCH', `${CLAIMS}/c`, { spec: { resources: { requests: { storage } } } }).code;
  expect([resize('1024Mi'), resize('2Gi')]).toEqual([200, 403]);
  api.must('PATCH', `${classes}/fast`, { allowVolumeExpansion: true });
  expect(resize('2Gi')).toBe(200);
});

describe('PodSecurity', () => {
  const PRIVILEGED = { securityContext: { privileged: true } };
  const label = (api: BareApi, mode: string, level: string) =>
    api.send('PATCH', TEAM, {
      metadata: { labels: { [`pod-security.kubernetes.io/${mode}`]: level } },
    });

  test('leaves existing pods alone until their image changes, and warns about them', () => {
    const api = new BareApi();
    for (const name of ['p', 'q']) api.create(PODS, podWith({}, PRIVILEGED, { name }));
    expect(label(api, 'enforce', 'baseline').warnings?.[1]).toBe('p (and 1 other pod): privileged');
    expect(api.send('PATCH', `${PODS}/p`, { metadata: { labels: { a: '1' } } }).code).toBe(200);
    const { containers } = api.must<Pod>('GET', `${PODS}/p`).spec;
    expect(
      api.send('PATCH', `${PODS}/p`, {
        spec: { containers: [{ ...containers[0], image: 'nginx:2' }] },
      }).code,
    ).toBe(403);
  });

  test.each<[title: string, labels: Record<string, string>, count: number]>([
    ['warns at the enforced level', { enforce: 'restricted' }, 1],
    ['warns at a level of its own', { enforce: 'restricted', warn: 'baseline' }, 0],
    ['does not warn at the audited level', { audit: 'restricted' }, 0],
  ])('admits a workload and %s', (_, labels, count) => {
    const api = new BareApi();
    for (const [mode, level] of Object.entries(labels)) label(api, mode, level);
    const { code, warnings = [] } = api.send(
      'POST',
      inGroup('apps', 'deployments'),
      webDeployment(1),
    );
    expect([code, warnings.length]).toEqual([201, count]);
  });
});

describe('NodeRestriction', () => {
  const KUBELET = { user: 'system:node:n7', groups: ['system:nodes'] };
  const NODE = '/api/v1/nodes/n7';
  const labeled = (key: string) => ({ metadata: { labels: { [key]: 'x' } } });

  test.each<[title: string, method: Method, path: string, body: object, refusal: string]>([
    [
      'report the status of its pod',
      'PATCH',
      `${PODS}/own/status`,
      { status: { phase: 'Running' } },
      '',
    ],
    [
      "not report that of another's",
      'PATCH',
      `${PODS}/other/status`,
      { status: { phase: 'Running' } },
      'can only update pod status for',
    ],
    [
      'not relabel its pod',
      'PATCH',
      `${PODS}/own/status`,
      labeled('a'),
      'cannot update labels through pod status',
    ],
    ['delete its pod', 'DELETE', `${PODS}/own`, {}, ''],
    [
      "not evict another's pod",
      'POST',
      `${PODS}/other/eviction`,
      named('other', { apiVersion: 'policy/v1', kind: 'Eviction' }),
      'can only evict',
    ],
    ['set its zone', 'PATCH', NODE, labeled('topology.kubernetes.io/zone'), ''],
    [
      'not set a restricted label',
      'PATCH',
      NODE,
      labeled('node-restriction.kubernetes.io/a'),
      'not allowed to modify labels',
    ],
    [
      'not remove its role',
      'PATCH',
      NODE,
      { metadata: { labels: null } },
      'not allowed to modify labels',
    ],
    [
      "not create another's lease",
      'POST',
      '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
      named('n8'),
      'with the same name as the requesting node',
    ],
  ])('a kubelet may %s', (_, method, path, body, refusal) => {
    const api = new BareApi();
    if (path === NODE)
      api.create(
        '/api/v1/nodes',
        named('n7', {}, { labels: { 'node-role.kubernetes.io/worker': '' } }),
      );
    const [, name] = /pods\/(\w+)/.exec(path) ?? [];
    if (name) api.create(PODS, podWith({ nodeName: name === 'own' ? 'n7' : 'n8' }, {}, { name }));
    expect(getRefusal(api.send(method, path, body, KUBELET))).toEqual(refusalWith(refusal));
  });
});
