import { describe, expect, it, test } from 'vitest';
import type { ApiWatch } from '../../../../../src/sim/kube/api/api';
import {
  parseSelectorOrError,
  tryParseSelector,
} from '../../../../../src/sim/kube/api/labelSelectors';
import { canonicalizeQuantity, getQuantityError } from '../../../../../src/sim/kube/api/quantity';
import { applyStrategicMergePatch } from '../../../../../src/sim/kube/api/strategicMerge';
import type {
  Deployment,
  KubeList,
  KubeObject,
  Status,
} from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';
import podUpdates from './recorded/podUpdates.json';
import rareRequests from './recorded/rareRequests.json';

const maps = '/api/v1/namespaces/default/configmaps';
const deployments = '/apis/apps/v1/namespaces/default/deployments';
const map = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const web = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'a', image: 'nginx' }] },
    },
  },
};

const booted = new KubeCluster({ ready: 0 });
for (const id of booted.findEntityIds(/^(scheduler|controllers|kubelet)\//))
  booted.send(id, { type: 'STOP' });
booted.runUntil(4);
booted.create('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });

describe('a strategic merge patch', () => {
  const patched = (type: string, before: object, patch: object) =>
    applyStrategicMergePatch(type, before, patch).value;
  const containers = (...names: string[]) => names.map((name) => ({ name, image: `${name}:1` }));

  it('merges containers by name, in the order that the patch gives them', () => {
    const patch = {
      containers: [{ name: 'b', image: 'b:2' }],
      '$setElementOrder/containers': [{ name: 'b' }, { name: 'a' }],
    };
    expect(patched('PodSpec', { containers: containers('a', 'b', 'c') }, patch)).toEqual({
      containers: [
        { name: 'b', image: 'b:2' },
        { name: 'a', image: 'a:1' },
        { name: 'c', image: 'c:1' },
      ],
    });
  });

  it('follows $patch: delete and $patch: replace', () => {
    const before = { containers: containers('a', 'b'), nodeSelector: { disk: 'ssd', zone: 'x' } };
    const patch = {
      containers: [{ $patch: 'delete', name: 'a' }],
      nodeSelector: { $patch: 'replace', arch: 'arm64' },
    };
    expect(patched('PodSpec', before, patch)).toEqual({
      containers: containers('b'),
      nodeSelector: { arch: 'arm64' },
    });
  });

  it('follows $retainKeys and $deleteFromPrimitiveList', () => {
    const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } };
    const recreated = { strategy: { $retainKeys: ['type'], type: 'Recreate' } };
    expect(patched('DeploymentSpec', { strategy }, recreated)).toEqual({
      strategy: { type: 'Recreate' },
    });
    const without = { '$deleteFromPrimitiveList/finalizers': ['a.b/c'] };
    expect(patched('ObjectMeta', { finalizers: ['a.b/c', 'd.e/f'] }, without)).toEqual({
      finalizers: ['d.e/f'],
    });
  });

  it('replaces lists without a key, such as tolerations', () => {
    const tolerations = [{ key: 'a' }, { key: 'b' }];
    expect(patched('PodSpec', { tolerations }, { tolerations: [{ key: 'c' }] })).toEqual({
      tolerations: [{ key: 'c' }],
    });
  });

  it('merges two ports that differ only in protocol, as the real server does', () => {
    const live = { ports: [{ name: 'a', port: 31337, protocol: 'UDP' }] };
    const ports = [
      { name: 'b', port: 31337 },
      { name: 'a', port: 31337, protocol: 'TCP' },
    ];
    expect(patched('ServiceSpec', live, { ports })).toEqual({
      ports: [{ name: 'a', port: 31337, protocol: 'TCP' }],
    });
  });
});

describe('quantities', () => {
  test.each([
    ['0.5', '500m'],
    ['1000m', '1'],
    ['1024Mi', '1Gi'],
    ['1.5Gi', '1536Mi'],
    ['2000M', '2G'],
    ['512', '512'],
    ['0.5Ki', '512'],
    ['100e3', '100e3'],
    ['1e3', '1e3'],
    ['0', '0'],
    ['-1', '-1'],
    ['1500000u', '1500m'],
  ])('%s is written as %s', (input, written) => {
    expect(canonicalizeQuantity(input)).toBe(written);
  });

  it("are rejected with the real parser's messages", () => {
    expect(getQuantityError('64MB')).toContain('quantities must match the regular expression');
    expect(getQuantityError('1mm')).toBe("unable to parse quantity's suffix");
    expect(getQuantityError('64Mi')).toBe('');
  });
});

describe('label selectors', () => {
  it('are parsed into requirements', () => {
    expect(tryParseSelector('app=web, tier in (a,b),!old,new,x!=y')).toEqual([
      { key: 'app', operator: 'In', values: ['web'] },
      { key: 'tier', operator: 'In', values: ['a', 'b'] },
      { key: 'old', operator: 'DoesNotExist' },
      { key: 'new', operator: 'Exists' },
      { key: 'x', operator: 'NotIn', values: ['y'] },
    ]);
    expect(tryParseSelector('')).toEqual([]);
  });

  test.each([
    ['a=b=c', "found '=', expected: ',' or 'end of string'"],
    ['a in b', "unable to parse requirement: found 'b' expected: '('"],
    ['a b', "unable to parse requirement: found 'b', expected: in, notin, =, ==, !=, gt, lt"],
    ['a,', "found '', expected: identifier after ','"],
  ])("%s is rejected with the real server's message", (text, message) => {
    expect(parseSelectorOrError(text)).toBe(message);
  });
});

describe('the API server', () => {
  it('warns about, rejects or ignores an unknown field according to fieldValidation', () => {
    const cluster = booted.fork();
    const typo = { ...map('m'), dat: { a: '1' } };
    const strict = cluster.request('POST', `${maps}?fieldValidation=Strict`, typo);
    expect((strict.body as Status).message).toBe(
      'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "dat"',
    );
    expect(
      cluster.request('POST', `${maps}?fieldValidation=Ignore`, typo).warnings,
    ).toBeUndefined();
    const { warnings, body } = cluster.request('POST', maps, { ...typo, metadata: { name: 'n' } });
    expect([warnings, 'dat' in (body as object)]).toEqual([['unknown field "dat"'], false]);
  });

  it('writes nothing in a dry run', () => {
    const cluster = booted.fork();
    const { code, body } = cluster.request('POST', `${deployments}?dryRun=All`, web);
    expect([code, (body as Deployment).spec.strategy.type]).toEqual([201, 'RollingUpdate']);
    expect(cluster.listStored('/registry/deployments/')).toEqual([]);
    cluster.create(deployments, web);
    cluster.request('DELETE', `${deployments}/web?dryRun=All`);
    expect(cluster.listStored('/registry/deployments/')).toHaveLength(1);
  });

  it('writes nothing when nothing would change', () => {
    const cluster = booted.fork();
    const created = cluster.create<Deployment>(deployments, web);
    const { body } = cluster.request('PUT', `${deployments}/web`, web);
    expect((body as KubeObject).metadata.resourceVersion).toBe(created.metadata.resourceVersion);
  });

  it('deletes a collection by label selector', () => {
    const cluster = booted.fork();
    for (const name of ['a', 'b', 'c'])
      cluster.create(maps, {
        ...map(name),
        metadata: { name, labels: { odd: String(name !== 'b') } },
      });
    const { code, body } = cluster.request('DELETE', `${maps}?labelSelector=odd%3Dtrue`);
    expect([code, (body as KubeList).kind]).toEqual([200, 'ConfigMapList']);
    const left = cluster
      .listStored('/registry/configmaps/default/')
      .map(({ metadata }) => metadata.name);
    expect(left).toEqual(['b']);
    expect(cluster.request('DELETE', `${maps}?labelSelector=odd%3Dtrue`).code).toBe(200);
  });

  it('deletes an evicted pod gracefully and adds a DisruptionTarget condition', () => {
    const cluster = booted.fork();
    const pods = '/api/v1/namespaces/default/pods';
    const spec = { nodeName: 'n1', containers: [{ name: 'a', image: 'nginx' }] };
    cluster.create(pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec });
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'p' } };
    const { code, body } = cluster.request('POST', `${pods}/p/eviction`, eviction);
    expect([code, (body as Status).status]).toEqual([201, 'Success']);
    expect(cluster.listStored('/registry/pods/')).toMatchObject([
      {
        metadata: { deletionGracePeriodSeconds: 30 },
        status: { conditions: [{ type: 'DisruptionTarget', reason: 'EvictionByEvictionAPI' }] },
      },
    ]);
  });

  it('rejects a patch that renames an object', () => {
    const cluster = booted.fork();
    cluster.create(maps, map('a'));
    const { code, body } = cluster.request('PATCH', `${maps}/a`, { metadata: { name: 'b' } });
    expect([code, (body as Status).message]).toEqual([
      400,
      'the name of the object (b) does not match the name on the URL (a)',
    ]);
  });

  it('removes a namespace once its finalizers are gone', () => {
    const cluster = booted.fork();
    const path = '/api/v1/namespaces';
    cluster.create(path, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } });
    const { body } = cluster.request('DELETE', `${path}/team`);
    expect(body).toMatchObject({ status: { phase: 'Terminating' } });
    const refused = cluster.request('POST', path, {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'team' },
    });
    expect((refused.body as Status).message).toBe(
      'object is being deleted: namespaces "team" already exists',
    );
    const emptied = { ...(body as object), spec: { finalizers: [] } };
    expect(cluster.request('PUT', `${path}/team/finalize`, emptied).code).toBe(200);
    expect(cluster.request('GET', `${path}/team`).code).toBe(404);
  });

  it("marks the end of a watch's initial events with a bookmark", () => {
    const cluster = booted.fork();
    cluster.create(maps, map('a'));
    const query = 'watch=true&sendInitialEvents=true&allowWatchBookmarks=true';
    const refused = cluster.request('GET', `${maps}?${query}`);
    expect((refused.body as Status).message).toContain(
      'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan',
    );
    const { id } = cluster.request('GET', `${maps}?${query}&resourceVersionMatch=NotOlderThan`);
    cluster.runFor(1);
    const reported = cluster.events
      .map(({ body }) => body as ApiWatch)
      .find((item) => item.type === 'ApiWatch' && item.id === id);
    expect(reported?.events.map(({ type }) => type)).toEqual(['ADDED', 'BOOKMARK']);
    expect(reported?.events[1]?.object.metadata.annotations).toEqual({
      'k8s.io/initial-events-end': 'true',
    });
  });

  it('requires a field manager for server-side apply', () => {
    const type = { 'content-type': 'application/apply-patch+yaml' };
    const { code, body } = booted.fork().request('PATCH', `${maps}/m`, map('m'), type);
    expect([code, (body as Status).message]).toEqual([
      422,
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    ]);
  });

  it('allocates a unique cluster IP and node ports for a Service', () => {
    const cluster = booted.fork();
    const service = (name: string) => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { type: 'NodePort', ports: [{ port: 80 }] },
    });
    const path = '/api/v1/namespaces/default/services';
    const created = ['a', 'b'].map((name) => cluster.create(path, service(name)));
    const specs = created.map(
      (item) => (item as unknown as { spec: Record<string, unknown> }).spec,
    );
    expect(new Set(specs.map(({ clusterIP }) => clusterIP)).size).toBe(2);
    expect(specs[0]?.clusterIP).toMatch(/^10\.96\.[1-9]\d*\.\d+$/);
    expect(specs[0]?.ports).toMatchObject([{ nodePort: expect.any(Number), targetPort: 80 }]);
  });
});

// Recorded from kube-apiserver 1.34.3: the first line of each cause.
it.each(podUpdates)(
  'a pod update is accepted or rejected as by the real server: %#',
  ({ spec, patch, causes }) => {
    const cluster = booted.fork();
    const pods = '/api/v1/namespaces/default/pods';
    const containers = [{ name: 'a', image: 'a' }];
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { containers, ...spec },
    };
    cluster.create(pods, pod);
    const type = { 'content-type': 'application/merge-patch+json' };
    const { code, body } = cluster.request('PATCH', `${pods}/p`, { spec: patch }, type);
    const reported = (body as Status).details?.causes ?? [];
    expect(reported.map(({ field, message }) => `${field}: ${message?.split('\n')[0]}`)).toEqual(
      causes,
    );
    expect(code).toBe(causes.length === 0 ? 200 : 422);
  },
);

// Recorded from kube-apiserver 1.34.3, in this order.
test('times, review selectors, Services and patches without a type get the real responses', () => {
  const cluster = booted.fork();
  for (const { method, path, body, type = 'application/json', code, message } of rareRequests) {
    const response = cluster.request(method as 'POST' | 'PUT' | 'PATCH', path, body, {
      'content-type': type,
    });
    expect
      .soft([response.code, (response.body as Status).message], `${path} ${JSON.stringify(body)}`)
      .toEqual([code, message]);
  }
});
