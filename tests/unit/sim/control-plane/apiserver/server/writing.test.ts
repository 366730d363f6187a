/** The expected answers are those of kube-apiserver 1.34. */

import { describe, expect, test } from 'vitest';
import type { Method } from '../../../../../../src/sim/kube/api/api';
import type { KubeList, Service } from '../../../../../../src/sim/kube/api/types';
import { webDeployment } from '../../../../../support/kubeCluster';
import { BareApi, getRefusal, inGroup, named, PODS, podWith, refusalWith, TEAM } from '../bareApi';

const MAPS = `${TEAM}/configmaps`;
const SERVICES = `${TEAM}/services`;
const DEPLOYMENTS = inGroup('apps', 'deployments');
const LEASES = inGroup('coordination.k8s.io', 'leases');

describe('a write to a Deployment', () => {
  test.each<[title: string, suffix: string, patch: object, stored: object]>([
    [
      'raises the generation for the spec',
      '',
      { spec: { paused: true } },
      { metadata: { generation: 2 } },
    ],
    [
      'raises the generation for an annotation',
      '',
      { metadata: { annotations: { a: '1' } } },
      { metadata: { generation: 2 } },
    ],
    [
      'cannot set the generation',
      '',
      { metadata: { generation: 9 } },
      { metadata: { generation: 1 } },
    ],
    ['cannot set the status', '', { status: { replicas: 9 } }, { status: { replicas: 2 } }],
    [
      'raises the generation through scale',
      '/scale',
      { spec: { replicas: 0 } },
      { metadata: { generation: 2 }, spec: { replicas: 0 } },
    ],
    [
      'leaves the status through scale',
      '/scale',
      { status: { replicas: 9 } },
      { metadata: { generation: 1 }, status: { replicas: 2 } },
    ],
    [
      'keeps labels and generation through status',
      '/status',
      { metadata: { labels: { a: '2' }, annotations: { a: '2' } } },
      { metadata: { generation: 1, labels: { a: '1' }, annotations: { a: '2' } } },
    ],
    [
      'changes nothing in a dry run',
      '?dryRun=All',
      { spec: { replicas: 9 } },
      { spec: { replicas: 3 } },
    ],
    [
      'changes nothing in a dry run of scale',
      '/scale?dryRun=All',
      { spec: { replicas: 9 } },
      { spec: { replicas: 3 } },
    ],
  ])('%s', (_, suffix, patch, stored) => {
    const api = new BareApi();
    api.create(
      DEPLOYMENTS,
      { ...webDeployment(3), ...named('web', {}, { labels: { a: '1' } }) },
      { replicas: 2 },
    );
    api.must('PATCH', `${DEPLOYMENTS}/web${suffix}`, patch);
    expect(api.must('GET', `${DEPLOYMENTS}/web`)).toMatchObject(stored);
  });

  test('through scale respects the resourceVersion, and means 0 without replicas', () => {
    const [api, path] = [new BareApi(), `${DEPLOYMENTS}/web/scale`];
    api.create(DEPLOYMENTS, webDeployment(3), { replicas: 2 });
    const scale = api.must('GET', path);
    expect(scale).toMatchObject({
      spec: { replicas: 3 },
      status: { replicas: 2, selector: 'app=web' },
    });
    api.must('PUT', path, { ...scale, spec: {} });
    expect(api.send('PUT', path, scale).code).toBe(409);
    expect(api.must('GET', `${DEPLOYMENTS}/web`)).toMatchObject({ spec: { replicas: 0 } });
  });
});

test.each<[title: string, method: Method, path: string, body: object, code: number]>([
  [
    "another namespace than the path's",
    'POST',
    MAPS,
    named('n', {}, { namespace: 'default' }),
    400,
  ],
  ["another name than the path's", 'PUT', `${MAPS}/m`, named('n'), 400],
  ['a patch of the name', 'PATCH', `${MAPS}/m`, named('n'), 400],
  ['a patch of the UID', 'PATCH', `${MAPS}/m`, { metadata: { uid: 'other' } }, 422],
  [
    'an update with the resourceVersion 0',
    'PUT',
    `${MAPS}/m`,
    named('m', {}, { resourceVersion: '0' }),
    200,
  ],
  ['an update of a missing ConfigMap', 'PUT', `${MAPS}/n`, named('n'), 404],
  ['an update of a missing Lease', 'PUT', `${LEASES}/n`, named('n'), 201],
  ['an update of a deleted Lease', 'PUT', `${LEASES}/n`, named('n', {}, { uid: 'old' }), 409],
  ['an update of a Lease without a resourceVersion', 'PUT', `${LEASES}/l`, named('l'), 422],
  ['a patch of a missing Lease', 'PATCH', `${LEASES}/n`, named('n'), 404],
  ['a dry run with a name that is taken', 'POST', `${MAPS}?dryRun=All`, named('m'), 409],
  ['a dry run of an invalid object', 'POST', `${MAPS}?dryRun=All`, named('N'), 422],
])('%s gets the status code of the real server', (_, method, path, body, code) => {
  const api = new BareApi();
  if (path.startsWith(MAPS)) api.create(MAPS, named('m'));
  else api.create(LEASES, named('l'));
  expect(api.send(method, path, body).code).toBe(code);
});

test('an update that changes nothing keeps the resourceVersion', () => {
  const api = new BareApi();
  const map = api.create(MAPS, named('m', { data: { a: '1' } }));
  expect(api.must('PUT', `${MAPS}/m`, named('m', { data: { a: '1' } }, { labels: {} }))).toEqual(
    map,
  );
});

test("a pod's status update keeps its spec, owners and QoS class", () => {
  const api = new BareApi();
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'n1', uid: 'u' }];
  api.create(PODS, podWith({}, {}, { ownerReferences }));
  expect(
    api.must('PUT', `${PODS}/p/status`, {
      ...podWith({}, { image: 'nginx:2' }, { labels: { a: '1' } }),
      status: { phase: 'Running' },
    }),
  ).toMatchObject({
    metadata: { ownerReferences, labels: { a: '1' } },
    spec: { containers: [{ image: 'nginx:1' }] },
    status: { phase: 'Running', qosClass: 'BestEffort' },
  });
});

describe('a binding', () => {
  const bind = (api: BareApi) =>
    getRefusal(
      api.send(
        'POST',
        `${PODS}/p/binding`,
        named('p', { target: { name: 'n2' } }, { annotations: { b: '2' } }),
      ),
    );

  test.each<[refusal: string, spec: object, isDeleted: boolean]>([
    ['is already assigned to node "n1"', { nodeName: 'n1' }, false],
    ['has non-empty .spec.schedulingGates', { schedulingGates: [{ name: 'g' }] }, false],
    ['is being deleted', {}, true],
  ])('is refused if the pod %s', (refusal, spec, isDeleted) => {
    const api = new BareApi();
    api.create(PODS, podWith(spec, {}, { finalizers: ['example.com/hold'] }));
    if (isDeleted) api.must('DELETE', `${PODS}/p`);
    expect(bind(api)).toContain(refusal);
  });

  test('adds its annotations and replaces the PodScheduled condition', () => {
    const api = new BareApi();
    api.create(PODS, podWith({}, {}, { annotations: { a: '1' } }), {
      conditions: [{ type: 'PodScheduled', status: 'False' }],
    });
    bind(api);
    expect(api.must('GET', `${PODS}/p`)).toMatchObject({
      metadata: { annotations: { a: '1', b: '2' } },
      status: { conditions: [{ type: 'PodScheduled', status: 'True' }] },
    });
  });
});

describe('a pod update', () => {
  const toleration = { key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 };
  const GATED = { schedulingGates: [{ name: 'g' }], nodeSelector: { a: '1' } };

  test.each<[title: string, before: object, spec: object, refusal: string]>([
    ['may shorten the deadline', { activeDeadlineSeconds: 9 }, { activeDeadlineSeconds: 8 }, ''],
    [
      'may not extend the deadline',
      { activeDeadlineSeconds: 9 },
      { activeDeadlineSeconds: 10 },
      'less than or equal to previous value',
    ],
    [
      'may not remove the deadline',
      { activeDeadlineSeconds: 9 },
      { activeDeadlineSeconds: null },
      'must not update from a positive integer to nil',
    ],
    [
      'may change tolerationSeconds',
      { tolerations: [toleration] },
      { tolerations: [{ ...toleration, tolerationSeconds: 9 }] },
      '',
    ],
    [
      'may not remove a toleration',
      { tolerations: [toleration] },
      { tolerations: [] },
      'existing toleration can not be modified',
    ],
    ['may remove a gate', GATED, { schedulingGates: [] }, ''],
    ['may not add a gate', GATED, { schedulingGates: [{ name: 'h' }] }, 'only deletion is allowed'],
    ["may narrow a gated pod's nodes", GATED, { nodeSelector: { b: '1' } }, ''],
    [
      "may not change a gated pod's nodes",
      GATED,
      { nodeSelector: { a: '2' } },
      'only additions to spec.nodeSelector',
    ],
    [
      "may not narrow another pod's nodes",
      {},
      { nodeSelector: { b: '1' } },
      'may not change fields other than',
    ],
  ])('%s', (_, before, spec, refusal) => {
    const api = new BareApi();
    api.create(PODS, podWith(before));
    expect(getRefusal(api.send('PATCH', `${PODS}/p`, { spec }))).toEqual(refusalWith(refusal));
  });
});

describe('a Service', () => {
  const service = (spec: object, name = 's') =>
    named(name, { spec: { selector: { a: '1' }, ports: [{ port: 80 }], ...spec } });
  const NODE_PORT = { type: 'NodePort' };

  test('keeps its address and node port when it is replaced without them', () => {
    const api = new BareApi();
    const { spec } = api.create<Service>(SERVICES, service(NODE_PORT));
    expect(api.must<Service>('PUT', `${SERVICES}/s`, service(NODE_PORT)).spec).toEqual(spec);
  });

  test('releases its node port when it becomes a ClusterIP', () => {
    const api = new BareApi();
    const fixed = { ...NODE_PORT, ports: [{ port: 80, nodePort: 30_011 }] };
    api.create(SERVICES, service(fixed));
    const { spec } = api.must<Service>('PATCH', `${SERVICES}/s`, { spec: { type: 'ClusterIP' } });
    expect(spec).not.toHaveProperty('externalTrafficPolicy');
    expect(api.send('POST', SERVICES, service(fixed, 't')).code).toBe(201);
  });

  test.each([
    [29_999, 422],
    [30_000, 201],
    [32_767, 201],
    [32_768, 422],
  ])('with the node port %i gets %i', (nodePort, code) => {
    expect(
      new BareApi().send(
        'POST',
        SERVICES,
        service({ ...NODE_PORT, ports: [{ port: 80, nodePort }] }),
      ).code,
    ).toBe(code);
  });

  test.each<[title: string, spec: object, count: number]>([
    [
      'one for TCP and UDP on the same port',
      {
        ...NODE_PORT,
        ports: ['TCP', 'UDP'].map((protocol) => ({
          name: protocol.toLowerCase(),
          port: 53,
          protocol,
        })),
      },
      1,
    ],
    ['one as a LoadBalancer', { type: 'LoadBalancer' }, 1],
    [
      'none as a LoadBalancer that wants none',
      { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false },
      0,
    ],
  ])('has node ports: %s', (_, spec, count) => {
    const { ports = [] } = new BareApi().create<Service>(SERVICES, service(spec)).spec;
    expect(new Set(ports.flatMap(({ nodePort }) => nodePort ?? [])).size).toBe(count);
  });
});

test.each<[title: string, fields: object, patch: object, refusal: string]>([
  [
    'stringData wins over data',
    { data: { a: 'MQ==' } },
    { data: { a: 'Mw==' }, stringData: { a: '1' } },
    '',
  ],
  [
    'its data is fixed',
    { data: { a: 'MQ==' } },
    { stringData: { a: '2' } },
    'data: Forbidden: field is immutable',
  ],
  ['it stays immutable', {}, { immutable: false }, 'immutable: Forbidden: field is immutable'],
  ['its metadata is not fixed', {}, { metadata: { labels: { a: '1' } } }, ''],
  ['its type is fixed', {}, { type: 'example.com/other' }, 'type: Invalid value'],
])('for an immutable Secret, %s', (_, fields, patch, refusal) => {
  const api = new BareApi();
  api.create(`${TEAM}/secrets`, named('s', { immutable: true, ...fields }));
  expect(getRefusal(api.send('PATCH', `${TEAM}/secrets/s`, patch))).toEqual(refusalWith(refusal));
});

test('the pages of a list show the revision of the first, and the last has no token', () => {
  const api = new BareApi();
  const list = (query: string) => api.must<KubeList>('GET', `${MAPS}?${query}`);
  for (const name of ['a', 'b', 'c', 'd']) api.create(MAPS, named(name));
  const { metadata } = list('limit=2');
  const { resourceVersion } = metadata;
  expect(metadata).toMatchObject({ remainingItemCount: 2 });
  api.must('DELETE', `${MAPS}/c`);
  const last = list(`limit=2&continue=${metadata.continue}`);
  expect([last.metadata, last.items.map((item) => item.metadata.name)]).toEqual([
    { resourceVersion },
    ['c', 'd'],
  ]);
  const countAt = (match: string) =>
    list(`resourceVersion=${resourceVersion}&resourceVersionMatch=${match}`).items.length;
  expect([countAt('Exact'), countAt('NotOlderThan')]).toEqual([4, 3]);
  expect(list('limit=1&resourceVersion=0').items).toHaveLength(3);
  expect(list('limit=1&labelSelector=!a').metadata).not.toHaveProperty('remainingItemCount');
});
