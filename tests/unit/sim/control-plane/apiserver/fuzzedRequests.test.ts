/**
 * Fuzzes the API server: every request must get an object or a Status, and no component may throw
 * on the stored object.
 */

import { expect, test } from 'vitest';
import { randomInteger } from '../../../../../src/sim/base/kernel/random';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import type { Kind } from '../../../../../src/sim/control-plane/apiserver/kinds/kind';
import { type ApiRequest, buildApiPath, type Method } from '../../../../../src/sim/kube/api/api';
import { API_TYPES } from '../../../../../src/sim/kube/api/fieldTypes';
import type { KubeObject, Status } from '../../../../../src/sim/kube/api/types';
import { getComponentModules } from '../../../../support/components';
import { KubeCluster } from '../../../../support/kubeCluster';
import { getRichManifest } from '../../../../support/manifests';
import { countRuns, getSeed } from '../../../../support/seeds';

const REQUESTS = countRuns(500);
const SEED = getSeed(20_260_101);

let [stream, randomCount] = ['', 0];
const randomBelow = (bound: number) =>
  randomInteger(SEED, stream, randomCount++, { min: 0, max: bound - 1 });
const oneOf = <T>(all: readonly T[]) => all[randomBelow(all.length)] as T;
const randomList = <T>(make: () => T) => Array.from({ length: randomBelow(3) }, make);

const WORDS = [
  ...['', 'a', 'x', 'A b', '*', '/', 'a/b', '..', '%', '%zz', '(', '[', '{', '"', '\\', '\0', '한'],
  ...['0', '-1', '1e999', '50%', 'true', 'null', 'All', 'Strict', 'a=b', 'a in (', '10.0.0.1/33'],
  ...['__proto__', 'constructor', 'toString', 'length', 'x'.repeat(300)],
];
const NUMBERS = [0, 1, 2, -1, 65_536, 2 ** 31, 1e20, 0.5];
const DIRECTIVES = ['$patch', '$retainKeys', '$setElementOrder/containers', 'metadata', 'spec'];
const randomWord = () => oneOf(WORDS);

function randomJunk(): unknown {
  return oneOf<() => unknown>([
    randomWord,
    () => oneOf(NUMBERS),
    () => oneOf([null, true, 'delete', 'replace']),
    () => randomList(randomJunk),
    () =>
      Object.fromEntries(
        randomList(() => [oneOf([randomWord(), oneOf(DIRECTIVES)]), randomJunk()]),
      ),
  ])();
}

/**
 * Returns the value with one random change somewhere inside. Most changes keep the type, because
 * junk is rejected at decoding.
 */
function mutate(written: string, value: unknown): unknown {
  const type = written.replace(/!$/, '');
  if (randomBelow(20) === 0) return randomJunk();
  if (type.startsWith('[]')) {
    const items = Array.isArray(value) ? value : [];
    return items.toSpliced(0, randomBelow(3), mutate(type.slice(2), items[0]));
  }
  const fields = (typeof value === 'object' ? (value ?? {}) : {}) as Record<string, unknown>;
  if (type.startsWith('map['))
    return { ...fields, [randomWord()]: mutate(type.slice(11), undefined) };
  const known = API_TYPES[type];
  if (known === undefined)
    return /^(?:int|float)/.test(type)
      ? oneOf(NUMBERS)
      : type === 'boolean'
        ? !value
        : randomWord();
  if (Array.isArray(known)) return oneOf(known);
  const all = Object.entries(known).filter(([name]) => !/^(?:apiVersion|kind)$/.test(name));
  const [name, inner] = oneOf([...all, ...all.filter(([one]) => one in fields)]) ?? ['a', 'any'];
  return { ...fields, [name]: mutate(inner, fields[name]) };
}

const METHODS: readonly Method[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];
const OPTIONS =
  `watch limit continue resourceVersion resourceVersionMatch labelSelector fieldSelector dryRun force
  fieldManager fieldValidation gracePeriodSeconds propagationPolicy timeout timeoutSeconds includeObject`.split(
    /\s+/,
  );
const SUBRESOURCES = ['status', 'scale', 'binding', 'eviction', 'finalize', 'token', 'log'];
const HEADERS = ['accept', 'content-type', 'origin', 'impersonate-user', 'impersonate-group'];
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

type FuzzRequest = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

function generateRequest(
  { kind, apiVersion }: Kind,
  collectionPath: string,
  rich: KubeObject,
): FuzzRequest {
  const objectPath = `${collectionPath}/${rich.metadata.name}`;
  const fullObject = { ...rich, apiVersion, kind };
  const body = randomList(() => kind).reduce(
    (next) => mutate(kind, next),
    mutate(kind, fullObject),
  );
  const query = () => randomList(() => `${oneOf(OPTIONS)}=${randomWord()}`).join('&');
  const patch = (type: string, sent: unknown): FuzzRequest => ({
    method: 'PATCH',
    path: `${objectPath}${oneOf(['', '', '', '/status', '/scale'])}?fieldManager=m`,
    headers: { 'content-type': `application/${type}` },
    body: randomBelow(8) === 0 ? randomJunk() : sent,
  });
  const pointer = () =>
    oneOf(['', '/spec', '/metadata', '/metadata/name', `/${randomWord()}/${randomWord()}`]);
  const operation = () => ({
    op: oneOf(['add', 'remove', 'replace', 'move', 'copy', 'test', randomWord()]),
    ...{ path: pointer(), from: pointer(), value: randomJunk() },
  });
  return oneOf<() => FuzzRequest>([
    () => ({ method: 'POST', path: collectionPath, body }),
    () => ({ method: 'POST', path: collectionPath, body }),
    () => ({ method: 'PUT', path: objectPath + oneOf(['', '/status']), body }),
    () => patch(oneOf(['merge-patch+json', 'strategic-merge-patch+json']), mutate(kind, {})),
    () => patch(oneOf(['apply-patch+yaml', 'strategic-merge-patch+json']), body),
    () => patch('json-patch+json', [operation(), ...randomList(oneOf([operation, randomJunk]))]),
    () => ({
      method: oneOf(['GET', 'DELETE']),
      path: `${oneOf([collectionPath, objectPath])}?${query()}`,
    }),
    () => ({ method: 'DELETE', path: objectPath, body: mutate('DeleteOptions', {}) }),
    () => ({
      method: oneOf(METHODS),
      path: `${oneOf([collectionPath, objectPath, `${objectPath}/${oneOf(SUBRESOURCES)}`])}?${query()}`,
      headers: Object.fromEntries(randomList(() => [oneOf(HEADERS), randomWord()])),
      body: oneOf([randomJunk(), body, JSON.stringify(body).slice(0, -randomBelow(9))]),
    }),
    () => ({
      method: oneOf(METHODS),
      path: objectPath
        .split('/')
        .toSpliced(1 + randomBelow(7), randomBelow(8), ...randomList(randomWord))
        .join('/'),
      body: randomJunk(),
    }),
  ])();
}

const empty = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 4 });
const watched = { cluster: empty.spec, modules: getComponentModules(empty.spec), cuts: [] };

test.each(KINDS)('fuzzed bodies, paths and patches of $kind', (kind) => {
  [stream, randomCount] = [kind.kind, 0];
  const rich = getRichManifest(kind);
  const all = buildApiPath(kind, kind.isNamespaced ? { namespace: 'default' } : {});
  const clusterWithObject = empty.fork();
  clusterWithObject.request('POST', all, rich);
  clusterWithObject.runFor(0.1);
  const failures: string[] = [];
  for (let n = 0; n < REQUESTS / KINDS.length; n += 1) {
    const request = generateRequest(kind, all, rich);
    const cluster = (
      request.method === 'POST' && request.path === all ? empty : clusterWithObject
    ).fork();
    try {
      const { code, body } = cluster.request(
        request.method,
        request.path,
        request.body,
        request.headers,
      );
      // The real server also answers in plain text for an unknown path and for impersonating a
      // group without a user.
      if (code >= 400 && !/^404 page not found|without impersonating a user/.test(String(body)))
        expect(body as Status).toMatchObject({ kind: 'Status', code });
      if (code >= 400 || request.method === 'GET') continue;
      cluster.runFor(0.1);
      cluster.request('GET', all, undefined, TABLE);
      observeWorld(cluster.world, cluster.world.at, () => undefined, watched);
    } catch (error) {
      const where = (error as Error).stack?.split('\n', 3).join(' ');
      failures.push(`${where}: ${JSON.stringify(request)}`);
    }
  }
  expect(failures).toEqual([]);
  expect(Object.keys(Object.prototype)).toEqual([]);
});

test.each([
  [
    'limitranges',
    (amounts: object) => ({ limits: [{ type: 'Container', max: { cpu: 1 }, default: amounts }] }),
  ],
  [
    'limitranges',
    (amounts: object) => ({ limits: [{ type: 'a/b', max: { cpu: 1 }, default: amounts }] }),
  ],
  [
    'pods',
    (amounts: object) => ({
      containers: [{ name: 'a', image: 'a', resources: { limits: { cpu: 1 }, requests: amounts } }],
    }),
  ],
  [
    'pods',
    (amounts: object) => ({
      resources: { limits: { cpu: 1 }, requests: { cpu: 1 } },
      containers: [{ name: 'a', image: 'a', resources: { limits: amounts } }],
    }),
  ],
])('in %s a resource named toString is rejected like any unknown one (%#)', (resource, toSpec) => {
  const create = (name: string) => {
    const body = { metadata: { name: 'x' }, spec: toSpec({ [name]: 1 }) };
    const response = empty.fork().request('POST', `/api/v1/namespaces/default/${resource}`, body);
    return [response.code, (response.body as Status).message?.replaceAll(name, 'NAME')];
  };
  expect(create('toString')).toEqual([422, create('unknown')[1]]);
});

test.each([
  [
    '/apis/apps/v1/namespaces/default/deployments',
    { spec: { replicas: { toString: 1 } } },
    'int32',
  ],
  ['/api/v1/namespaces/default/secrets', { data: { a: [{ toString: 1 }] } }, 'uint8'],
])('%s rejects a map that JavaScript cannot turn into a number', (path, fields, type) => {
  const { code, body } = empty.fork().request('POST', path, { metadata: { name: 'x' }, ...fields });
  expect(code).toBe(400);
  expect(body.message).toMatch(new RegExp(`cannot unmarshal object .* of type ${type}`));
});

test('a condition that is named like an inherited field gives a node no taint', () => {
  const cluster = empty.fork();
  const conditions = [
    { type: 'Ready', status: 'constructor' },
    { type: 'constructor', status: 'name' },
  ];
  cluster.request('POST', '/api/v1/nodes', { metadata: { name: 'x' }, status: { conditions } });
  cluster.runFor(1);
  expect(cluster.request('GET', '/api/v1/nodes/x').body.spec.taints).toBeUndefined();
});
