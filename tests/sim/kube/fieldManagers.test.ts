import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { unpackProtobuf } from '../../../src/cli/serve/protobuf';
import { parseBody } from '../../../src/components/apiserver/sim/bodyText';
import { decode, writing } from '../../../src/components/apiserver/sim/etcd';
import { LEAF, pathsIn, shared } from '../../../src/components/apiserver/sim/fields/sets';
import type { KeyValue } from '../../../src/components/etcd/mvcc/types';
import type { Method } from '../../../src/kube/api';
import type { KubeObject, Status } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';
import applies from './recorded/applies.json' with { type: 'json' };
import bodies from './recorded/protobuf.json' with { type: 'json' };

/** What is recorded, a real kube-apiserver 1.34.3 has answered. */

const whole = new KubeCluster();
const bare = whole.fork();
for (const id of bare.entities(/^(scheduler|controllers|kubelet)\//))
  bare.tell(id, { type: 'STOP' });
bare.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', applies.definition);
bare.for(1);

const MAPS = '/api/v1/namespaces/default/configmaps';
const APPLY = { 'content-type': 'application/apply-patch+yaml' };
const map = (data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'm' },
  data,
});
const entriesOf = (object: unknown) => (object as KubeObject).metadata.managedFields ?? [];
const managersOf = (object: unknown) => entriesOf(object).map(({ manager }) => manager);

it.each(applies.sequences)(
  'random applies and updates end as at the real server: %#',
  (sequence) => {
    const cluster = bare.fork();
    let place = '';
    for (const step of sequence.steps) {
      const { method, path, body, type } = step;
      const heard = cluster.ask(method as Method, path, body, { 'content-type': type });
      expect(heard.code).toBe(step.code);
      if ('message' in step) expect((heard.body as Status).message).toBe(step.message);
      place = path.replace(/(\/status|\/scale)?\?.*/, '');
    }
    const stored = cluster.ask('GET', place).body as KubeObject;
    const { uid, resourceVersion, creationTimestamp, namespace, managedFields, ...metadata } =
      stored.metadata;
    // Addresses are drawn, and zeros that Go leaves out are kept here.
    const plain = JSON.stringify({ ...stored, metadata }, (key, value) =>
      key.startsWith('clusterIP') ? undefined : value || undefined,
    );
    expect(JSON.parse(plain)).toEqual(sequence.object);
    const owners = entriesOf(stored).map(({ manager, operation, subresource, time, fieldsV1 }) => [
      [manager, operation, subresource, time && 'timed'].filter(Boolean).join(' '),
      fieldsV1,
    ]);
    expect(Object.fromEntries(owners)).toEqual(sequence.owners);
  },
);

describe('owners', () => {
  it('are the programs that wrote; pods share their sets, which outlive etcd in two thirds of the room', () => {
    const cluster = whole.fork();
    const stuck = { containers: [{ name: 'c', image: 'i' }], nodeSelector: { no: 'where' } };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'z' }, spec: stuck };
    cluster.type({ do: 'apply', objects: [web(2), pod] });
    cluster.for(3);
    const [one = null, other, pending] = cluster.stored('/registry/pods/');
    expect(managersOf(one)).toEqual(['kube-controller-manager', 'kubelet']);
    expect(managersOf(pending).sort()).toEqual(['kube-scheduler', 'kubectl-client-side-apply']);
    expect(entriesOf(one)[0]?.fieldsV1).toBe(entriesOf(other)[0]?.fieldsV1);
    // Neither what admission adds nor the binding is anybody's.
    expect(JSON.stringify(entriesOf(one))).not.toMatch(/tolerations|nodeName/);

    const { value } = writing('key', one, 0).success[0] as { readonly value: string };
    const lengthOf = (object: unknown) => JSON.stringify(entriesOf(object)).length;
    expect(lengthOf(JSON.parse(value))).toBeLessThan((2 / 3) * lengthOf(one));
    // With the blank it is no value that this process remembers.
    expect(entriesOf(decode({ value: ` ${value}`, mod: 1 } as KeyValue))).toEqual(entriesOf(one));
  });

  it('may have fields of any name', () => {
    fc.assert(
      fc.property(fc.string(), fc.string({ unit: 'binary' }), (a, b) => {
        const set = {
          [`f:${a}`]: { '.': LEAF, [`v:${JSON.stringify(a + b)}`]: LEAF },
          'f:.': LEAF,
        };
        expect(shared(set)).toEqual(set);
      }),
    );
  });

  it('are ten updaters at most: the oldest become one', () => {
    const cluster = bare.fork();
    let object: unknown = cluster.create(`${MAPS}?fieldManager=b`, map({ b: '' }));
    for (const name of 'cdefghijklm')
      object = cluster.ask('PATCH', `${MAPS}/m?fieldManager=${name}`, {
        data: { [name]: '' },
      }).body;
    expect(managersOf(object)).toEqual(['ancient-changes', ...'efghijklm']);
    expect(pathsIn(entriesOf(object)[0]?.fieldsV1)).toEqual([
      '.data',
      '.data.b',
      '.data.c',
      '.data.d',
    ]);
  });

  it.each([[[]], [[{}]]])(
    'are cleared by %j, and stay so until somebody applies',
    (managedFields) => {
      const cluster = bare.fork();
      cluster.create(MAPS, map({ a: '1' }));
      cluster.ask('PATCH', `${MAPS}/m`, { metadata: { managedFields } });
      expect(managersOf(cluster.ask('PATCH', `${MAPS}/m`, map({ a: '2' })).body)).toEqual([]);
      expect(
        cluster.ask('PATCH', `${MAPS}/m?fieldManager=x`, map({ a: '3' }), APPLY).body,
      ).toMatchObject({
        message:
          'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.a',
      });
    },
  );

  it('are no reason to write: the same file again changes nothing, though it is not spelled as stored', () => {
    const cluster = bare.fork();
    const containers = [
      { name: 'c', image: 'i', stdin: false, resources: { limits: { cpu: 0.5 } } },
    ];
    const path = '/apis/apps/v1/namespaces/default/deployments/web?fieldManager=x';
    const apply = () => cluster.ask('PATCH', path, web(1, 'i', { containers }), APPLY);
    const first = apply();
    cluster.for(2);
    expect([first.code, apply().body]).toEqual([201, first.body]);
  });
});

it('kubectl takes over what it has applied on its own side, and tells of conflicts', () => {
  const cluster = bare.fork();
  const apply = (data: object, how = {}) =>
    cluster.type({ do: 'apply', objects: [map(data)], ...how });
  apply({ a: '1', b: '1' });
  expect(apply({ a: '2' }, { serverSide: true }).output).toEqual([
    'configmap/m serverside-applied',
  ]);
  const { body } = cluster.ask('GET', `${MAPS}/m`);
  expect(body).toHaveProperty('data', { a: '2' });
  expect(managersOf(body).sort()).toEqual(['kubectl', 'kubectl-last-applied']);
  const ann = { serverSide: true, manager: 'ann' };
  expect(apply({ a: '3' }, ann).output[0]).toBe(
    'error: Apply failed with 1 conflict: conflict with "kubectl": .data.a',
  );
  expect(apply({ a: '3' }, { ...ann, force: true })).toMatchObject({
    line: 'kubectl apply --server-side --field-manager=ann --force-conflicts -f -',
    failed: false,
  });
});

describe('bodies', () => {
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
    'may say a field twice, unless they are read strictly: %#',
    (method, name, text, type, warnings) => {
      const cluster = bare.fork();
      const ask = (query: string) =>
        cluster.ask(method, `${MAPS}${name}?fieldManager=x&${query}`, text, type);
      expect(ask('dryRun=All')).toMatchObject({
        code: 201,
        warnings,
        body: { data: { k: '2026-01-01' } },
      });
      expect((ask('fieldValidation=Strict').body as Status).message).toContain(warnings.join(', '));
      expect(cluster.ask('GET', `${MAPS}/m`).code).toBe(404);
    },
  );

  it('are YAML 1.1, and each key that comes again is told', () => {
    expect(parseBody('a: &x {"b":1,"b":0755}\nc: 1\nc: {<<: *x, d: off}', true)).toEqual({
      value: { a: { b: 493 }, c: { b: 493, d: false } },
      doubts: ['line 1: key "b" already set in map', 'line 3: key "c" already set in map'],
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
  ])('are not applied with %j', (wrong, message) => {
    const { body } = bare
      .fork()
      .ask('PATCH', `${MAPS}/m?fieldManager=x`, { ...map({}), ...wrong }, APPLY);
    expect(body).toMatchObject({ message });
  });

  it.each(bodies)(
    'say the same in protobuf as in JSON: $json.kind',
    ({ protobuf, json: object }) => {
      const bytes = Buffer.from(protobuf, 'base64');
      expect(unpackProtobuf(bytes)).toEqual(object);
      expect(() => unpackProtobuf(bytes.subarray(0, 90))).toThrow(/^proto: /);
    },
  );
});

it('lists nothing but metadata for those who ask so', () => {
  const cluster = bare.fork();
  const { metadata } = cluster.create(MAPS, map({ a: '1' }));
  const accept = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';
  const { body } = cluster.ask('GET', `${MAPS}?fieldSelector=metadata.name%3Dm`, undefined, {
    accept,
  });
  expect(body).toHaveProperty('items', [
    { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata },
  ]);
  expect(cluster.ask('GET', `${MAPS}/m`, undefined, { accept }).code).toBe(406);
});
