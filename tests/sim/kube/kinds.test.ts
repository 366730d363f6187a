import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { KINDS } from '../../../src/components/apiserver/kinds';
import {
  type Definition,
  definitionKind,
  valueAt,
} from '../../../src/components/apiserver/kinds/definitionKind';
import { isIdle, viewObjects } from '../../../src/components/apiserver/objects';
import { unmodelledOf } from '../../../src/components/unmodelled';
import { type ApiWatch, pathOf } from '../../../src/kube/api';
import { readSchedule } from '../../../src/kube/cron';
import type { KubeEvent, Pod, Status } from '../../../src/kube/types';
import { parseScenario } from '../../../src/scenario/yaml';
import { CARDS } from '../../../src/views/cardLoaders';
import { KubeCluster } from '../../support/kubeCluster';

const read = (name: string) => readFileSync(`tests/sim/kube/${name}`, 'utf8');
const RICH = parse(read('richKinds.yaml'));
const SMALL = { nodes: 1, etcd: { members: 1 } };
const booted = new KubeCluster({ cluster: SMALL, ready: 4 });
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
const HERE = '/api/v1/namespaces/default';

function placeOf(name: string): string {
  const kind = KINDS.find((one) => one.kind === name) ?? expect.fail(name);
  return pathOf(kind, kind.isNamespaced ? { namespace: 'default' } : {});
}
const rich = (kind: string) => ({ metadata: { name: 'x' }, ...RICH[kind] });

/** With another value at a path; null = without it. */
function put(value: unknown, [key, ...rest]: readonly string[], other: unknown): unknown {
  if (key === undefined) return other;
  const inner = put(Object(value)[key], rest, other);
  return Array.isArray(value)
    ? value.with(Number(key), inner).filter((one) => one !== null)
    : { ...Object(value), [key]: inner };
}

test('damaged objects and forbidden changes are refused in the words of a real 1.34.3', () => {
  const cases: [string, 'POST' | 'PATCH', string[], unknown, string][] = JSON.parse(
    read('recorded/refusals.json'),
  );
  for (const [kind, method, path, value, message] of cases) {
    const [cluster, all] = [booted.fork(), placeOf(kind)];
    if (method === 'PATCH') cluster.create(all, rich(kind));
    cluster.for(0.1);
    const to = method === 'POST' ? all : `${all}/${rich(kind).metadata.name}`;
    const sent =
      method === 'POST'
        ? put(rich(kind), path, value)
        : [{ op: 'replace', path: `/${path.join('/')}`, value }];
    const { body } = cluster.ask(
      method,
      to,
      sent,
      method === 'POST' ? {} : { 'content-type': 'application/json-patch+json' },
    );
    expect.soft((body as Status).message).toBe(message);
  }
});

test('everyday objects get the defaults, warnings and refusals of a real 1.34.3', () => {
  const objects = parse(read('everydayKinds.yaml'));
  const cases: [string, string[], unknown, object][] = JSON.parse(read('recorded/everyday.json'));
  for (const [name, path, value, real] of cases) {
    const sent = put({ metadata: { name: 'x' }, ...objects[name] }, path, value);
    const { body, warnings = [] } = booted
      .fork()
      .ask('POST', `${placeOf(name.replace(/-.*/, ''))}?dryRun=All`, sent);
    // Addresses and ports are drawn.
    const { spec, message } = JSON.parse(
      JSON.stringify(body).replace(/(clusterIPs?":\[?)"[\d.]+"|(odePort":)\d+/g, '$1$2"drawn"'),
    );
    expect.soft(message ? { message } : { spec, warnings }, `${name} ${path}`).toEqual(real);
  }
});

test.each([
  ['', ['a', 'b']],
  ['/b', ['b']],
])('the old path /watch/…/secrets%s is a watch', (end, names) => {
  const cluster = booted.fork();
  const { id } = cluster.ask('GET', `/api/v1/watch/namespaces/default/secrets${end}`);
  for (const name of ['a', 'b']) cluster.create(`${HERE}/secrets`, { metadata: { name } });
  cluster.for(0.1);
  expect(
    cluster.events
      .map(({ body }) => body as ApiWatch)
      .flatMap((one) => (one.type === 'ApiWatch' && one.id === id ? one.events : [])),
  ).toMatchObject(names.map((name) => ({ type: 'ADDED', object: { metadata: { name } } })));
});

test.each([
  ['Secret', 'x|kubernetes.io/tls|2|0s'],
  ['CronJob', 'x|*/5 * * * MON|Asia/Seoul|False|0|<none>|0s|c|busybox|<none>'],
  ['HorizontalPodAutoscaler', 'x|Deployment/a|cpu: <unknown>/50%, <unknown>/1 (avg)|2|3|0|0s'],
  ['Endpoints', 'x|10.0.0.1:80,10.0.0.1:81|0s'],
  ['Ingress', 'x|a|*.a.io||80, 443|0s'],
])('a %s is printed', (kind, row) => {
  const { body } = booted.fork().ask('POST', placeOf(kind), rich(kind), TABLE);
  expect((valueAt(body, '.rows[0].cells') as string[]).join('|')).toBe(row);
});

test('a schedule is read into its values', () => {
  expect(readSchedule('5/20 9-11 1 JAN,dec mon')).toEqual({
    fields: [[5, 25, 45], [9, 10, 11], [1], [1, 12], [1]],
    isEitherDay: true,
  });
  expect(readSchedule('@weekly')).toMatchObject({ isEitherDay: false });
  expect(readSchedule('@every 1h30m')).toEqual({ everySeconds: 5400 });
});

test('a change through autoscaling/v1 keeps what only v2 can say', () => {
  const [cluster, all] = [booted.fork(), placeOf('HorizontalPodAutoscaler')];
  cluster.create(all, rich('HorizontalPodAutoscaler'));
  const change = { spec: { targetCPUUtilizationPercentage: 70 } };
  expect(cluster.ask('PATCH', `${all.replace('v2', 'v1')}/x`, change).body).toMatchObject(change);
  expect(cluster.ask('GET', `${all}/x`).body).toMatchObject({
    spec: {
      metrics: [{ type: 'External' }, { resource: { target: { averageUtilization: 70 } } }],
      behavior: {},
    },
  });
});

test('what is only stored is listed as that, and has a card that says so', () => {
  const cluster = booted.fork();
  const idle = KINDS.filter(({ kind }) => isIdle(kind));
  for (const { kind } of idle)
    expect(unmodelledOf(cluster.create(placeOf(kind), rich(kind)), null)).toMatchObject([
      { path: ['kind'] },
    ]);
  cluster.for(1);
  const listed = [...viewObjects(cluster.world)].filter(
    ([id, { kind }]) => kind === 'listed' && id.replace(/\/.*/, '') in CARDS,
  );
  expect(listed).toHaveLength(idle.length);
  expect(cluster.stored('/registry/pods/')).toEqual([]);
});

test('manifests like the popular ones are accepted, and their pods run', () => {
  const parsed = parseScenario(read('popular.yaml'));
  if ('problems' in parsed) expect.fail(JSON.stringify(parsed));
  const cluster = new KubeCluster({ ...parsed.document, ready: 30 });
  expect(cluster.commands[0], cluster.commands[0]?.output.join('\n')).toMatchObject({
    failed: false,
  });
  const pods = cluster.stored<Pod>('/registry/pods/');
  expect(pods.map((pod) => valueAt(pod, '.status.conditions[?(@.type=="Ready")].status'))).toEqual([
    'True',
    'True',
    'True',
  ]);
  expect(valueAt(pods[0], '.spec.volumes[0].configMap.defaultMode')).toBe(0o755);
  expect(pods[1]?.spec.serviceAccountName).toBe('edge');
});

test('a pod waits for its Secret, and then for the key', () => {
  const cluster = booted.fork();
  const hears = (words: string) => {
    cluster.for(15);
    expect(cluster.stored<KubeEvent>('/registry/events/').map(({ message }) => message)).toContain(
      words,
    );
  };
  cluster.create(
    `${HERE}/pods`,
    parse(`{metadata: {name: p}, spec: {volumes: [{name: v, secret: {secretName: s}}], containers: [{name: c, image: "nginx:1",
      volumeMounts: [{name: v, mountPath: /v}], env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]}]}}`),
  );
  hears('MountVolume.SetUp failed for volume "v" : secret "s" not found');
  cluster.create(`${HERE}/secrets`, { metadata: { name: 's' } });
  hears("Error: couldn't find key k in Secret default/s");
  cluster.ask('PATCH', `${HERE}/secrets/s`, { stringData: { k: 'v' } });
  hears('Started container c');
});

describe('a CustomResourceDefinition', () => {
  const ALL = pathOf(definitionKind);
  const CRD = {
    apiVersion: definitionKind.apiVersion,
    kind: definitionKind.kind,
    ...RICH.CustomResourceDefinition,
  };
  const ONE = `${ALL}/${CRD.metadata.name}`;
  const TABS = '/apis/kinds.example.com/v1/namespaces/default/tabs';
  const TAB = {
    apiVersion: 'kinds.example.com/v1',
    kind: 'Tab',
    metadata: { name: 't' },
    spec: { mode: 'a' },
  };
  const reasons = (cluster: KubeCluster) =>
    cluster
      .stored<Definition>(definitionKind.prefix)
      .map(({ status }) => status.conditions?.map(({ reason }) => reason).join(' '));
  function defining(definition: unknown = CRD, cluster = booted.fork()): KubeCluster {
    cluster.create(ALL, Object(definition));
    cluster.for(0.5);
    return cluster;
  }

  test('is established later where there are said to be several servers', () => {
    const cluster = defining(
      CRD,
      new KubeCluster({ cluster: { ...SMALL, apiserver: { flags: { 'apiserver-count': '2' } } } }),
    );
    expect([reasons(cluster), cluster.ask('GET', TABS).code]).toEqual([
      ['NoConflicts Installing'],
      404,
    ]);
    cluster.for(5);
    expect(cluster.ask('GET', TABS).code).toBe(200);
  });

  test('waits for a name that another one has', () => {
    const other = {
      metadata: { name: 'tubs.kinds.example.com' },
      spec: { ...CRD.spec, names: { plural: 'tubs', kind: 'Tub', shortNames: ['tb'] } },
    };
    const cluster = defining(other, defining());
    expect(reasons(cluster)[1]).toBe('ShortNamesConflict NotAccepted');
    cluster.ask('DELETE', ONE);
    cluster.for(0.5);
    expect(reasons(cluster)).toEqual(['NoConflicts InitialNamesAccepted']);
  });

  test('prunes, defaults, judges, scales and prints its objects', () => {
    const cluster = defining();
    const patch = (sub: string, body: object, type = 'merge') =>
      cluster.ask('PATCH', `${TABS}/t${sub}`, body, {
        'content-type': `application/${type}-patch+json`,
      }).body;
    const { body, warnings } = cluster.ask('POST', TABS, { ...TAB, spec: { mode: 'a', other: 1 } });
    expect([valueAt(body, '.spec'), warnings]).toEqual([
      { mode: 'a', size: 1 },
      ['unknown field "spec.other"'],
    ]);
    expect(valueAt(patch('', { spec: { size: 10 } }), '.message')).toBe(
      'Tab.kinds.example.com "t" is invalid: spec.size: Invalid value: 10: spec.size in body should be less than or equal to 9',
    );
    expect(patch('', {}, 'strategic-merge')).toMatchObject({ code: 415 });
    patch('/scale', { spec: { replicas: 3 } });
    expect(patch('/status', { spec: { size: 4 }, status: { size: 2 } })).toMatchObject({
      metadata: { generation: 2 },
      status: { size: 2 },
    });
    expect(cluster.ask('GET', TABS, undefined, TABLE).body).toMatchObject({
      rows: [{ cells: ['t', 3] }],
    });
  });

  test('serves one object in all its versions, the newest first', () => {
    const [first] = CRD.spec.versions;
    const cluster = defining(
      put(
        CRD,
        ['spec', 'versions'],
        [first, ...['v3beta1', 'v2'].map((name) => ({ ...first, name, storage: false }))],
      ),
    );
    expect(cluster.ask('GET', '/apis/kinds.example.com').body).toMatchObject({
      versions: ['v2', 'v1', 'v3beta1'].map((version) => ({ version })),
    });
    const [path, newer] = [
      TABS.replace('v1', 'v2'),
      { ...TAB, apiVersion: 'kinds.example.com/v2' },
    ];
    const { id } = cluster.ask('GET', `${path}?watch=true`);
    expect(cluster.create(path, newer)).toMatchObject(newer);
    expect(cluster.stored('/registry/kinds.example.com/tabs/default/')).toMatchObject([TAB]);
    cluster.for(0.1);
    expect(
      cluster.events
        .map(({ body }) => body as ApiWatch)
        .find((one) => one.type === 'ApiWatch' && one.id === id)?.events,
    ).toMatchObject([{ object: newer }]);
  });

  test('goes after its objects, and takes no new ones meanwhile', () => {
    const cluster = defining();
    cluster.create(TABS, TAB);
    cluster.create(TABS, { ...TAB, metadata: { name: 'held', finalizers: ['plain'] } });
    cluster.ask('DELETE', ONE);
    cluster.for(1);
    expect(cluster.stored('/registry/kinds.')).toHaveLength(1);
    expect(cluster.ask('POST', TABS, TAB).code).toBe(403);
    cluster.ask('PATCH', `${TABS}/held`, { metadata: { finalizers: null } });
    cluster.for(1);
    expect([reasons(cluster), cluster.ask('GET', TABS).code]).toEqual([[], 404]);
  });

  test.each(['Pod', 'Service', 'Namespace'])(
    'may call its kind %s; the objects go with their namespace',
    (kind) => {
      const cluster = defining(put(CRD, ['spec', 'names', 'kind'], kind));
      cluster.create('/api/v1/namespaces', { metadata: { name: 'n' } });
      cluster.create('/api/v1/namespaces/n/resourcequotas', {
        metadata: { name: 'q' },
        spec: { hard: { cpu: 0, services: 0, 'count/tabs.kinds.example.com': 1 } },
      });
      cluster.for(1);
      cluster.create(TABS.replace('default', 'n'), { ...TAB, kind });
      expect(
        new Map(viewObjects(cluster.world)).get('custom/kinds.example.com/tabs/n/t'),
      ).toMatchObject({ type: 'withoutEffect' });
      cluster.ask('DELETE', '/api/v1/namespaces/n');
      cluster.for(7);
      expect(cluster.stored('/registry/kinds.')).toEqual([]);
    },
  );

  test('comes too late for an object in the same file', () => {
    const cluster = booted.fork();
    const apply = (...objects: unknown[]) =>
      cluster.type({ do: 'apply', objects }).output.join('\n');
    expect(apply(CRD, TAB)).toContain('ensure CRDs are installed first');
    cluster.for(0.5);
    expect(apply(CRD, TAB)).toContain('tab.kinds.example.com/t created');
    expect(apply({ ...TAB, spec: { mode: 'b' } })).toBe('tab.kinds.example.com/t configured');
  });
});
