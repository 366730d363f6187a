/** The recorded responses come from a real kube-apiserver 1.34.3. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  internFieldSet,
  LEAF,
  listPaths,
} from '../../../../../src/sim/control-plane/apiserver/managed-fields/fieldSets';
import { parseBody } from '../../../../../src/sim/control-plane/apiserver/server/bodyText';
import {
  buildOptimisticTxn,
  decodeStoredObject,
} from '../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { decodeProtobuf } from '../../../../../src/sim/control-plane/apiserver/storage/protobuf';
import type { Method } from '../../../../../src/sim/kube/api/api';
import type { KubeObject, Status } from '../../../../../src/sim/kube/api/types';
import type { KeyValue } from '../../../../../src/sim/kube/etcd-api/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import applies from './recorded/applies.json' with { type: 'json' };
import bodies from './recorded/protobuf.json' with { type: 'json' };

const fullCluster = new KubeCluster();
const idleCluster = fullCluster.fork();
for (const id of idleCluster.findEntityIds(/^(scheduler|controllers|kubelet)\//))
  idleCluster.send(id, { type: 'STOP' });
idleCluster.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', applies.definition);
idleCluster.runFor(1);

const MAPS = '/api/v1/namespaces/default/configmaps';
const APPLY = { 'content-type': 'application/apply-patch+yaml' };
const map = (data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'm' },
  data,
});
const getManagedFields = (object: unknown) => (object as KubeObject).metadata.managedFields ?? [];
const getManagers = (object: unknown) => getManagedFields(object).map(({ manager }) => manager);

it.each(applies.sequences)(
  'random applies and updates give the same result as on the real server: %#',
  (sequence) => {
    const cluster = idleCluster.fork();
    let objectPath = '';
    for (const step of sequence.steps) {
      const { method, path, body, type } = step;
      const response = cluster.request(method as Method, path, body, { 'content-type': type });
      expect(response.code).toBe(step.code);
      if ('message' in step) expect((response.body as Status).message).toBe(step.message);
      objectPath = path.replace(/(\/status|\/scale)?\?.*/, '');
    }
    const stored = cluster.request('GET', objectPath).body as KubeObject;
    const { uid, resourceVersion, creationTimestamp, namespace, managedFields, ...metadata } =
      stored.metadata;
    // Cluster IPs are random, and the model keeps zero values that Go omits.
    const plain = JSON.stringify({ ...stored, metadata }, (key, value) =>
      key.startsWith('clusterIP') ? undefined : value || undefined,
    );
    expect(JSON.parse(plain)).toEqual(sequence.object);
    const owners = getManagedFields(stored).map(
      ({ manager, operation, subresource, time, fieldsV1 }) => [
        [manager, operation, subresource, time && 'timed'].filter(Boolean).join(' '),
        fieldsV1,
      ],
    );
    expect(Object.fromEntries(owners)).toEqual(sequence.owners);
  },
);

describe('field managers', () => {
  it('are the components that wrote, and their field sets are shared between pods and stored in under two thirds of the space', () => {
    const cluster = fullCluster.fork();
    const stuck = { containers: [{ name: 'c', image: 'i' }], nodeSelector: { no: 'where' } };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'z' }, spec: stuck };
    cluster.runCommand({ do: 'apply', objects: [webDeployment(4), pod] });
    cluster.runFor(3);
    const pods = cluster.listStored('/registry/pods/');
    const [one = null, pending] = [pods[0], pods[4]];
    expect(getManagers(one)).toEqual(['kube-controller-manager', 'kubelet']);
    expect(getManagers(pending).sort()).toEqual(['kube-scheduler', 'kubectl-client-side-apply']);
    // The process-wide table of shared sets may start over during one pod's write. That leaves one
    // set for the pods before it, one for that pod and one for those after it.
    const fieldSets = new Set(pods.slice(0, 4).map((each) => getManagedFields(each)[0]?.fieldsV1));
    expect(fieldSets.size).toBeLessThan(4);
    // Fields set by admission or by the binding have no manager.
    expect(JSON.stringify(getManagedFields(one))).not.toMatch(/tolerations|nodeName/);

    const { value } = buildOptimisticTxn('key', one, 0).success[0] as { readonly value: string };
    const getEncodedLength = (object: unknown) => JSON.stringify(getManagedFields(object)).length;
    expect(getEncodedLength(JSON.parse(value))).toBeLessThan((2 / 3) * getEncodedLength(one));
    // The leading space bypasses the decode cache.
    expect(
      getManagedFields(
        decodeStoredObject({
          key: `/registry/pods/default/${JSON.parse(value).metadata.name}`,
          value: ` ${value}`,
          mod: 1,
        } as KeyValue),
      ),
    ).toEqual(getManagedFields(one));
  });

  it('can own fields with any name', () => {
    fc.assert(
      fc.property(fc.string(), fc.string({ unit: 'binary' }), (a, b) => {
        const set = {
          [`f:${a}`]: { '.': LEAF, [`v:${JSON.stringify(a + b)}`]: LEAF },
          'f:.': LEAF,
        };
        expect(internFieldSet(set)).toEqual(set);
      }),
    );
  });

  it('are limited to ten updaters, with the oldest merged into one', () => {
    const cluster = idleCluster.fork();
    let object: unknown = cluster.create(`${MAPS}?fieldManager=b`, map({ b: '' }));
    for (const name of 'cdefghijklm')
      object = cluster.request('PATCH', `${MAPS}/m?fieldManager=${name}`, {
        data: { [name]: '' },
      }).body;
    expect(getManagers(object)).toEqual(['ancient-changes', ...'efghijklm']);
    expect(listPaths(getManagedFields(object)[0]?.fieldsV1)).toEqual([
      '.data',
      '.data.b',
      '.data.c',
      '.data.d',
    ]);
  });

  it.each([[[]], [[{}]]])(
    'are cleared by %j and stay empty until the next apply',
    (managedFields) => {
      const cluster = idleCluster.fork();
      cluster.create(MAPS, map({ a: '1' }));
      cluster.request('PATCH', `${MAPS}/m`, { metadata: { managedFields } });
      expect(getManagers(cluster.request('PATCH', `${MAPS}/m`, map({ a: '2' })).body)).toEqual([]);
      expect(
        cluster.request('PATCH', `${MAPS}/m?fieldManager=x`, map({ a: '3' }), APPLY).body,
      ).toMatchObject({
        message:
          'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.a',
      });
    },
  );

  it('cause no write when the same file is applied again, even if it is not in canonical form', () => {
    const cluster = idleCluster.fork();
    const containers = [
      { name: 'c', image: 'i', stdin: false, resources: { limits: { cpu: 0.5 } } },
    ];
    const path = '/apis/apps/v1/namespaces/default/deployments/web?fieldManager=x';
    const apply = () =>
      cluster.request('PATCH', path, webDeployment(1, 'i', { containers }), APPLY);
    const first = apply();
    cluster.runFor(2);
    expect([first.code, apply().body]).toEqual([201, first.body]);
  });
});

it('kubectl apply --server-side takes over fields from client-side apply and reports conflicts', () => {
  const cluster = idleCluster.fork();
  const apply = (data: object, how = {}) =>
    cluster.runCommand({ do: 'apply', objects: [map(data)], ...how });
  apply({ a: '1', b: '1' });
  expect(apply({ a: '2' }, { serverSide: true }).output).toEqual([
    'configmap/m serverside-applied',
  ]);
  const { body } = cluster.request('GET', `${MAPS}/m`);
  expect(body).toHaveProperty('data', { a: '2' });
  expect(getManagers(body).sort()).toEqual(['kubectl', 'kubectl-last-applied']);
  const ann = { serverSide: true, manager: 'ann' };
  expect(apply({ a: '3' }, ann).output[0]).toBe(
    'error: Apply failed with 1 conflict: conflict with "kubectl": .data.a',
  );
  expect(apply({ a: '3' }, { ...ann, force: true })).toMatchObject({
    line: 'kubectl apply --server-side --field-manager=ann --force-conflicts -f -',
    failed: false,
  });
});

describe('request bodies', () => {
  const yaml =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\nimmutable: yes\ndata:\n  k: a\n  k: 2026-01-01\n';
  const json = '{"metadata":{"name":"m"},"x":1,"data":{"k":"a","k":"2026-01-01"}}';

  it.each([
    ['PATCH', '/m', yaml, APPLY, ['line 7: key "k" already set in map']],
    [
      'POST',
      '',
      yaml,
      { 'content-type': 'application/yaml' },
      ['line 7: key "k" already set in map'],
    ],
    ['POST', '', json, {}, ['unknown field "x"', 'duplicate field "data.k"']],
  ] as const)(
    'may repeat a field unless validation is strict: %#',
    (method, name, text, type, warnings) => {
      const cluster = idleCluster.fork();
      const ask = (query: string) =>
        cluster.request(method, `${MAPS}${name}?fieldManager=x&${query}`, text, type);
      expect(ask('dryRun=All')).toMatchObject({
        code: 201,
        warnings,
        body: { data: { k: '2026-01-01' } },
      });
      expect((ask('fieldValidation=Strict').body as Status).message).toContain(warnings.join(', '));
      expect(cluster.request('GET', `${MAPS}/m`).code).toBe(404);
    },
  );

  it('are parsed as YAML 1.1, with a warning for each duplicate key', () => {
    expect(parseBody('a: &x {"b":1,"b":0755}\nc: 1\nc: {<<: *x, d: off}', true)).toEqual({
      value: { a: { b: 493 }, c: { b: 493, d: false } },
      duplicateFields: ['line 1: key "b" already set in map', 'line 3: key "c" already set in map'],
    });
  });

  const UNTYPED = 'failed to create typed patch object (/m; /v1, Kind=ConfigMap): ';
  it.each([
    [{ x: 1 }, `${UNTYPED}.x: field not declared in schema`],
    [
      { data: { a: 1 } },
      `${UNTYPED}.data.a: expected string, got &value.valueUnstructured{Value:1}`,
    ],
    [{ data: ['a'] }, `${UNTYPED}.data: expected map, got &{[a]}`],
    [{ kind: 'Secret' }, 'invalid object type: /v1, Kind=Secret'],
    [{ metadata: { managedFields: [{}] } }, 'metadata.managedFields must be nil'],
    [
      { metadata: {} },
      'the name of the object (m based on URL) was undeterminable: name must be provided',
    ],
  ])('are rejected by server-side apply with %j', (wrong, message) => {
    const { body } = idleCluster
      .fork()
      .request('PATCH', `${MAPS}/m?fieldManager=x`, { ...map({}), ...wrong }, APPLY);
    expect(body).toMatchObject({ message });
  });

  it.each(bodies)(
    'decode to the same object from protobuf as from JSON: $json.kind',
    ({ protobuf, json: object }) => {
      const bytes = Buffer.from(protobuf, 'base64');
      expect(decodeProtobuf(bytes)).toEqual(object);
      expect(() => decodeProtobuf(bytes.subarray(0, 90))).toThrow(/^proto: /);
    },
  );
});

it('lists only metadata when PartialObjectMetadataList is requested', () => {
  const cluster = idleCluster.fork();
  const { metadata } = cluster.create(MAPS, map({ a: '1' }));
  const accept = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';
  const { body } = cluster.request('GET', `${MAPS}?fieldSelector=metadata.name%3Dm`, undefined, {
    accept,
  });
  expect(body).toHaveProperty('items', [
    { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata },
  ]);
  expect(cluster.request('GET', `${MAPS}/m`, undefined, { accept }).code).toBe(406);
});
