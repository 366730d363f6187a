/** Generates sequences of valid and mistaken API requests about a few sample objects. */

import { parse, stringify } from 'yaml';
import { buildApiPath } from '../../../src/sim/kube/api/api';
import { applyEdits, generateEdits, generateStatusEdit } from '../kubernetes/edits';
import { findSample, pickSample, type Sample } from '../kubernetes/manifests';
import { generatePatch } from '../kubernetes/patches';
import type { Random } from '../random';
import { DELETE_OPTIONS, OTHER_PATHS, QUERIES, READ_HEADERS, SUBRESOURCE_BODIES } from './options';
import type { HttpStep } from './step';

/** The object that a request is about. */
interface Subject {
  readonly sample: Sample;
  readonly collection: string;
  readonly object: string;
}

type Generator = (random: Random, subject: Subject) => HttpStep;

const PATCH_TYPES = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};
const MALFORMED_BODIES = [
  '',
  '{',
  '[]',
  'null',
  '"text"',
  '{"a":1,}',
  '{"metadata":[]}',
  'a: b: c',
];

export function generateRequests(random: Random): HttpStep[] {
  const samples = Array.from({ length: random.integer(1, 3) }, () => pickSample(random));
  if (samples.some(({ resource }) => resource === 'widgets'))
    samples.unshift(findSample('CustomResourceDefinition'));
  const steps = samples.map((sample): HttpStep => {
    const { collection, object } = locate(sample, 'default', sample.name);
    return {
      method: 'POST',
      path: collection,
      body: sample.manifest,
      ...(sample.name && { object }),
    };
  });
  for (let count = random.integer(12, 24); count > 0; count -= 1) {
    const sample = random.pick(samples);
    const namespace = random.chance(0.96) ? 'default' : random.word('team kube-public Bad_Name');
    const name = random.chance(0.94) ? sample.name : random.word('other absent Bad_Name');
    const generate =
      sample.name === '' && random.chance(0.8) ? create : random.weighted(GENERATORS);
    const step = generate(random, locate(sample, namespace, name || 'other'));
    if (blocksIpAllocator(step)) continue;
    const asUser = random.chance(0.03) && { 'impersonate-user': 'alice' };
    steps.push(asUser ? { ...step, headers: { ...step.headers, ...asUser } } : step);
  }
  return steps;
}

/**
 * The real server allocates a cluster IP before it validates a Service. If the name is not valid in
 * an IPAddress's `parentRef`, it tries every address of the range while it holds the allocator's
 * lock, and all later Services time out (core/service/ipallocator, allocateFromRange).
 */
function blocksIpAllocator({ method, path, body, headers }: HttpStep): boolean {
  if (method !== 'POST' || !/\/services(\?|$)/.test(path)) return false;
  const isYaml = headers?.['content-type'] === 'application/yaml';
  const sent = isYaml ? parse(String(body)) : body;
  if (typeof sent === 'string') return sent === 'null';
  const { name, generateName } = sent?.metadata ?? {};
  return /^\.{0,2}$|[/%]/.test(name || (generateName ? `${generateName}x` : ''));
}

export function locate(sample: Sample, namespace: string, name: string): Subject {
  const resource = { apiVersion: sample.manifest.apiVersion, resource: sample.resource };
  const collection = buildApiPath(resource, sample.isNamespaced ? { namespace } : {});
  return { sample, collection, object: `${collection}/${name}` };
}

function withQuery(
  random: Random,
  path: string,
  kind: keyof typeof QUERIES,
  chance: number,
): string {
  if (!random.chance(chance)) return path;
  const parameters = Array.from({ length: random.integer(1, 2) }, () => random.word(QUERIES[kind]));
  return `${path}${path.includes('?') ? '&' : '?'}${parameters.join('&')}`;
}

const create: Generator = (random, { sample, collection }) => {
  const name =
    sample.name && random.chance(0.8) && !sample.name.includes('.')
      ? random.word('one two three four')
      : sample.name;
  const renamed = applyEdits(
    sample.manifest,
    name ? [{ path: ['metadata', 'name'], value: name }] : [],
  );
  const body = applyEdits(renamed, random.chance(0.85) ? generateEdits(random, renamed) : []);
  const path = withQuery(random, collection, 'write', 0.15);
  const step = { method: 'POST', path, body, ...(name && { object: `${collection}/${name}` }) };
  return random.weighted<HttpStep>([
    [40, step],
    [2, { ...step, body: stringify(body), headers: { 'content-type': 'application/yaml' } }],
    [1, { ...step, body: random.pick(MALFORMED_BODIES) }],
    [0.5, { ...step, headers: { 'content-type': 'text/plain' } }],
  ]);
};

const update: Generator = (random, { sample: { manifest }, object }) => {
  const edits = generateEdits(random, manifest);
  const path = withQuery(random, object, 'write', 0.15);
  if (random.chance(0.25))
    return { method: 'PUT', path, object, body: applyEdits(manifest, edits) };
  if (random.chance(0.1))
    edits.push({
      path: ['metadata', random.word('resourceVersion uid')],
      value: random.pick(['1', '', 'abc']),
    });
  return { method: 'PUT', path, object, body: manifest, edits };
};

const patch: Generator = (random, { sample: { manifest }, object }) => {
  const type = random.pick(['json', 'merge', 'strategic'] as const);
  const body = random.chance(0.04)
    ? random.pick(MALFORMED_BODIES)
    : generatePatch(random, manifest, type);
  const contentType = random.chance(0.95)
    ? PATCH_TYPES[type]
    : random.pick([...Object.values(PATCH_TYPES), 'application/json']);
  const path = withQuery(random, object, 'patch', 0.15);
  return { method: 'PATCH', path, object, body, headers: { 'content-type': contentType } };
};

const apply: Generator = (random, { sample: { manifest }, object }) => {
  const query = random.word(
    'fieldManager=a fieldManager=a fieldManager=b fieldManager=b&force=true force=true',
  );
  return {
    method: 'PATCH',
    path: withQuery(random, `${object}?${query}`, 'patch', 0.1),
    object,
    body: applyEdits(manifest, random.chance(0.8) ? generateEdits(random, manifest) : []),
    headers: { 'content-type': 'application/apply-patch+yaml' },
  };
};

const remove: Generator = (random, { object, collection }) => ({
  method: 'DELETE',
  // Without a selector, a cluster-scoped collection would lose the server's own objects.
  path: withQuery(
    random,
    random.chance(0.85) ? object : `${collection}?labelSelector=app`,
    'delete',
    0.4,
  ),
  object,
  ...(random.chance(0.4) && { body: random.pick(DELETE_OPTIONS) }),
});

const get: Generator = (random, { object }) => ({
  method: 'GET',
  path: withQuery(random, object, 'get', 0.3),
  object,
  ...(random.chance(0.3) && { headers: { accept: random.pick(READ_HEADERS) } }),
});

const list: Generator = (random, { collection, object }) => ({
  method: 'GET',
  path: withQuery(random, collection, 'list', 0.85),
  object,
  ...(random.chance(0.2) && { headers: { accept: random.pick(READ_HEADERS) } }),
});

const watch: Generator = (random, { collection, object }) => ({
  method: 'GET',
  path: withQuery(random, `${collection}?watch=true&timeoutSeconds=1`, 'watch', 0.7),
  object,
});

const writeStatus: Generator = (random, { sample: { manifest }, object }) => {
  const edits = [generateStatusEdit(random, manifest)];
  const path = `${object}/status`;
  if (random.chance(0.5)) return { method: 'PUT', path, object, body: manifest, edits };
  const headers = { 'content-type': PATCH_TYPES.merge };
  return { method: 'PATCH', path, object, body: applyEdits({}, edits), headers };
};

const callSubresource: Generator = (random, { sample, object }) => {
  const own = SUBRESOURCE_BODIES.filter(({ resources }) => resources.test(sample.resource));
  const { name, method, body } = random.pick(
    own.length > 0 && random.chance(0.9) ? own : SUBRESOURCE_BODIES,
  );
  const path = `${object}/${name}`;
  if (random.chance(0.2)) return { method: 'GET', path };
  if (method === 'PATCH')
    return { method, path, object, body, headers: { 'content-type': PATCH_TYPES.strategic } };
  const named = { apiVersion: '', kind: '', ...body, metadata: { name: sample.name } };
  return {
    method,
    path,
    object,
    body: applyEdits(named, random.chance(0.4) ? generateEdits(random, named) : []),
  };
};

const callOtherPath: Generator = (random, { sample, collection, object }) =>
  random.pick<HttpStep>([
    { method: 'GET', path: random.word(OTHER_PATHS) },
    {
      method: 'GET',
      path: collection.replace(/\/namespaces\/[^/]+(?=\/)/, '').replace(/\/[^/]+$/, ''),
    },
    { method: 'GET', path: object.replace(/\/namespaces\/[^/]+(?=\/)/, '') },
    { method: 'GET', path: collection.replace(/\/v\d\//, '/v1beta1/') },
    { method: 'POST', path: object, body: sample.manifest },
    { method: random.word('PUT PATCH'), path: collection, body: sample.manifest },
  ]);

const GENERATORS: readonly (readonly [number, Generator])[] = [
  [25, create],
  [13, update],
  [16, patch],
  [9, apply],
  [6, remove],
  [6, get],
  [10, list],
  [0.7, watch],
  [4, writeStatus],
  [5, callSubresource],
  [3, callOtherPath],
];
