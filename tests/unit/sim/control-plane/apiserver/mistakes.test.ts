import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildApiPath, type Method } from '../../../../../src/sim/kube/api/api';
import type { Status } from '../../../../../src/sim/kube/api/types';
import { applyEdits, type Edit } from '../../../../../tools/differential/kubernetes/edits';
import {
  findSample,
  SAMPLES,
  type Sample,
} from '../../../../../tools/differential/kubernetes/manifests';
import { maskValue } from '../../../../../tools/differential/kubernetes/masks';
import { KubeCluster } from '../../../../support/kubeCluster';

/** A request about a sample object that exists, and the response of a real 1.34.3. */
interface Mistake {
  readonly sample: string;
  readonly method: Method;
  readonly path: string;
  readonly type?: string;
  /** The body is the stored object with `edits`, the sample with `sampleEdits`, or `body`. */
  readonly edits?: readonly Edit[];
  readonly sampleEdits?: readonly Edit[];
  readonly body?: unknown;
  readonly code: number;
  readonly message?: string;
}

const MISTAKES: Mistake[] = JSON.parse(
  readFileSync('tests/unit/sim/control-plane/apiserver/recorded/mistakes.json', 'utf8'),
);
const booted = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } }, ready: 4 });
for (const id of booted.findEntityIds(/^(scheduler|controllers)\//))
  booted.send(id, { type: 'STOP' });
const MERGE = { 'content-type': 'application/merge-patch+json' };

/** Returns the object's path. */
function create(cluster: KubeCluster, { manifest, resource, isNamespaced, name }: Sample): string {
  if (resource === 'widgets') create(cluster, findSample('CustomResourceDefinition'));
  const path = buildApiPath(
    { ...manifest, resource },
    isNamespaced ? { namespace: 'default' } : {},
  );
  cluster.create(path, manifest);
  cluster.runFor(0.2);
  return `${path}/${name}`;
}

test.each(MISTAKES)('$method $path gets the real response (%#)', (mistake) => {
  const { method, path, type, edits, sampleEdits, code, message } = mistake;
  const sample =
    SAMPLES.find(({ manifest, name }) => `${manifest.kind}/${name}` === mistake.sample) ??
    expect.fail(mistake.sample);
  const cluster = booted.fork();
  const stored = cluster.request('GET', create(cluster, sample)).body;
  const body = edits
    ? applyEdits(stored, edits)
    : (mistake.body ?? applyEdits(sample.manifest, sampleEdits ?? []));
  const response = cluster.request(method, path, body, type ? { 'content-type': type } : {});
  expect([response.code, maskValue((response.body as Status).message)]).toEqual([
    code,
    maskValue(message),
  ]);
});

test('a malformed patch is read only after its object is found', () => {
  const cluster = booted.fork();
  const path = create(cluster, findSample('ConfigMap'));
  const codes = [path, `${path}2`].map((to) => cluster.request('PATCH', to, '{', MERGE).code);
  expect(codes).toEqual([400, 404]);
});

test('a patch that removes the apiVersion gets a warning for each field', () => {
  const cluster = booted.fork();
  const path = create(cluster, findSample('ConfigMap'));
  expect(cluster.request('PATCH', path, { apiVersion: null }, MERGE)).toMatchObject({
    code: 400,
    warnings: ['unknown field "data"', 'unknown field "metadata"'],
  });
});

test('a name that no kind rejects must still be a path segment', () => {
  const { manifest } = findSample('CertificateSigningRequest');
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const { body } = booted.fork().request('POST', path, { ...manifest, metadata: { name: '/a' } });
  expect((body as Status).message).toContain(
    `metadata.name: Invalid value: "/a": may not contain '/'`,
  );
});

test('the accepted names of a CustomResourceDefinition are validated', () => {
  const cluster = booted.fork();
  const path = create(cluster, findSample('CustomResourceDefinition'));
  const patch = { status: { acceptedNames: { plural: '*' } } };
  expect(cluster.request('PATCH', `${path}/status`, patch, MERGE).body).toMatchObject({
    details: { causes: [{ field: 'status.acceptedNames.plural' }] },
  });
});

test.each([
  [{ ports: [{ port: 80 }] }, 201],
  [{ ports: [{ port: 80 }], clusterIP: '10.96.0.50' }, 422],
])('a PUT to the status of a missing Service creates it without an address (%#)', (spec, code) => {
  const path = '/api/v1/namespaces/default/services/a/status';
  const sent = { metadata: { name: 'a' }, spec };
  const response = booted.fork().request('PUT', path, sent, { 'user-agent': 'curl' });
  expect(response.code).toBe(code);
  expect(response.body).not.toHaveProperty('spec.clusterIP');
});

test('a PUT to a collection of custom resources lacks a name', () => {
  const cluster = booted.fork();
  const widget = findSample('Widget');
  const path = create(cluster, widget).replace(/\/web$/, '');
  expect(cluster.request('PUT', path, widget.manifest).body).toMatchObject({
    code: 400,
    message: 'name must be provided',
  });
});
