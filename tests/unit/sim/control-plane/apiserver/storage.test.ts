/** Values in etcd. `recorded/storage.json` is from kube-apiserver 1.34.3. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBytes, toBytes } from '../../../../../src/sim/base/text/bytes';
import type { ClientState } from '../../../../../src/sim/clients/etcdctl/types';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { packEntry } from '../../../../../src/sim/control-plane/apiserver/managed-fields/fieldSets';
import { parseEncryptionConfig } from '../../../../../src/sim/control-plane/apiserver/storage/encryptionConfig';
import { describeCacheFailures } from '../../../../../src/sim/control-plane/apiserver/storage/failures';
import {
  parseModelValue,
  toModelValue,
} from '../../../../../src/sim/control-plane/apiserver/storage/modelValue';
import { encodeProtobuf } from '../../../../../src/sim/control-plane/apiserver/storage/protobufWriter';
import {
  parseRealValue,
  toRealValue,
} from '../../../../../src/sim/control-plane/apiserver/storage/realValue';
import type { ApiServerState } from '../../../../../src/sim/control-plane/apiserver/types';
import { getNewestStore, listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import type { KubeObject } from '../../../../../src/sim/kube/api/types';
import { getKeysAt, toPrefixInterval } from '../../../../../src/sim/kube/etcd-api/keys';
import { getComponentModules } from '../../../../support/components';
import { runConsoleCommand } from '../../../../support/console';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import { countRuns, getSeed } from '../../../../support/seeds';
import recorded from './recorded/storage.json' with { type: 'json' };

const SECRET = '/registry/secrets/default/db';
const CREATE_SECRET = 'create secret generic db --from-literal=password=plain-words';

function boot() {
  const cluster = new KubeCluster({
    cluster: { nodes: 1, clients: [{ name: 'c1' }] },
    objects: [webDeployment(1), batchJob('job', 'sleep 99')],
    ready: 15,
  });
  const [server = ''] = cluster.findEntityIds(/^apiserver/);
  const act = (action: { do: string; [field: string]: unknown }) => {
    cluster.runAction({ client: 'c1', member: 'e1', timeout: 5e6, ...action });
    cluster.runFor(0.5);
  };
  const list = (prefix: string) => {
    const store = getNewestStore(listMembers(cluster.world));
    return store ? getKeysAt(store, toPrefixInterval(prefix), store.revision) : [];
  };
  return {
    cluster,
    server,
    list,
    read: (key: string) => toRealValue(key, list(key)[0]?.value ?? ''),
    put: (key: string, value: string) => act({ do: 'put', key, value }),
    etcdctl(command: string) {
      act({ do: 'etcdctl', command });
      return JSON.stringify(cluster.getState<ClientState>('client/c1').done.at(-1));
    },
    kubectl(line: string) {
      const { stdout, stderr } = runConsoleCommand(cluster, `kubectl ${line}`, {}, 3);
      return (stderr + stdout).trimEnd();
    },
    /** Restarts the server with these providers for Secrets. */
    restart(...providers: object[]) {
      const file = {
        apiVersion: 'apiserver.config.k8s.io/v1',
        kind: 'EncryptionConfiguration',
        resources: [{ resources: ['secrets'], providers }],
      };
      const encryption =
        providers.length > 0 ? parseEncryptionConfig(JSON.stringify(file), 'enc.yaml') : undefined;
      if (typeof encryption === 'string') throw new Error(encryption);
      cluster.send(server, { type: 'STOP', signal: 'KILL' } as never);
      cluster.runFor(1);
      cluster.send(server, { type: 'START' });
      cluster.runFor(0);
      cluster.updateState<ApiServerState>(server, (state) => ({
        ...state,
        options: { ...state.options, encryption },
      }));
      cluster.runFor(3);
    },
  };
}

test.each(recorded.objects)('a $object.kind has the real bytes', ({ object, stored }) => {
  const unversioned = { ...object, metadata: { ...object.metadata, resourceVersion: '' } };
  // The real server adds a Job's labels when it reads the Job.
  if (object.kind === 'Job') Object.assign(unversioned.metadata, { labels: {} });
  expect(Buffer.from(encodeProtobuf(unversioned) ?? []).toString('latin1')).toBe(atob(stored));
});

test.each(recorded.values)('the value $value is read as by the real server', ({ value, error }) => {
  const { cluster, put } = boot();
  put('/registry/configmaps/default/x', value);
  const { body } = cluster.request('GET', '/api/v1/namespaces/default/configmaps/x');
  expect(Object(body).message ?? '').toBe(error);
});

test.each(recorded.configs)('encryption configuration %# has the real error', ({ text, error }) => {
  expect(parseEncryptionConfig(text, 'enc.yaml')).toBe(error);
});

test('every stored object can be printed and put back', () => {
  for (const { key, value } of boot().list('/registry/')) {
    expect(parseModelValue(key, value), key).not.toBeNull();
    if (key.includes('masterleases')) continue;
    const { error, flaw } = parseRealValue(key, toRealValue(key, value));
    expect.soft(error ?? flaw, key).toBeUndefined();
  }
});

test("etcdctl shows a Secret's plain bytes", () => {
  const { kubectl, etcdctl } = boot();
  kubectl(CREATE_SECRET);
  expect(etcdctl(`get ${SECRET}`)).toMatch(/k8s\\u0000.*password.*plain-words/);
  expect(etcdctl(`get ${SECRET} -w json`)).toContain(btoa('k8s\0\n\f'));
});

test('a custom resource is JSON with sorted keys', () => {
  const value =
    '{"kind":"W","apiVersion":"a.io/v1","metadata":{"uid":"1","name":"w","creationTimestamp":"2026-01-01T00:00:00Z"}}';
  expect(toRealValue('/registry/a.io/ws/w', value)).toMatch(/^\{"apiVersion".*"uid":"1"\}\}\n$/);
});

test('a stray key changes nothing', () => {
  const { kubectl, etcdctl } = boot();
  expect(etcdctl('put /registry/foo bar')).toContain('OK');
  expect(kubectl('get namespace default -o name')).toBe('namespace/default');
});

test.each([
  ['configmaps', 'hello', 4],
  ['secrets', '123', 0],
])('an undecodable value fails reads of %s until it is deleted', (resource, value, byte) => {
  const { kubectl, etcdctl } = boot();
  etcdctl(`put /registry/${resource}/default/x ${value}`);
  for (const line of [`get ${resource}`, `get ${resource} -A -l a`, `delete ${resource} x`])
    expect(kubectl(line)).toBe(`Error from server: illegal base64 data at input byte ${byte}`);
  expect(kubectl(`get ${resource} -n kube-system`)).not.toContain('Error');
  expect(kubectl('get namespace default -o name')).toBe('namespace/default');
  etcdctl(`del /registry/${resource}/default/x`);
  expect(kubectl(`get ${resource}`)).not.toContain('Error');
});

test('an empty pod is a row without a name, and can be deleted', () => {
  const { kubectl, etcdctl, list } = boot();
  etcdctl('put /registry/pods/default/x {}');
  for (const line of ['get pod x', 'get pods'])
    expect(kubectl(line)).toMatch(/\n +0\/0 +0 +<unknown>$/);
  expect(kubectl('describe pods')).toContain('is not a valid object (it has no metadata.name)');
  expect(kubectl('run x --image=nginx')).toContain('already exists');
  expect(kubectl('delete pod x')).toContain('pod "x" deleted');
  expect(list('/registry/pods/default/x')).toEqual([]);
  expect(list('/registry/pods/')).toHaveLength(2);
});

test('a null in a stored list is read as an empty string', () => {
  const { kubectl, list, put } = boot();
  const [{ key, value }] = list('/registry/jobs/default/job');
  const job = JSON.parse(value);
  job.metadata.managedFields = undefined;
  job.spec.template.spec.containers[0].command = ['sh', null];
  put(key, JSON.stringify(job));
  const { spec } = JSON.parse(kubectl('get job job -o json'));
  expect(spec.template.spec.containers[0].command).toEqual(['sh', '']);
});

const createKey = (name: string, secret = name) => ({ name, secret: btoa(secret.repeat(8)) });
const aescbc = (...keys: object[]) => ({ aescbc: { keys } });

test('keys are rotated by rewriting the Secrets', () => {
  const { kubectl, read, restart, list } = boot();
  const rewrite = () => kubectl('get secrets -A -o json | kubectl replace -f -');
  kubectl(CREATE_SECRET);
  const plain = read(SECRET);
  restart(aescbc(createKey('key1')), { identity: {} });
  expect(read(SECRET)).toBe(plain);
  rewrite();
  expect(read(SECRET)).toMatch(/^k8s:enc:aescbc:v1:key1:/);
  expect(read(SECRET)).not.toContain('plain-words');
  expect(toBytes(read(SECRET).slice(23)).length % 16).toBe(0);
  rewrite();
  expect(list(SECRET)[0]?.version).toBe(2);
  restart(aescbc(createKey('key2'), createKey('key1')));
  rewrite();
  expect(read(SECRET)).toMatch(/^k8s:enc:aescbc:v1:key2:/);
  restart({ identity: {} }, aescbc(createKey('key2')));
  rewrite();
  expect(read(SECRET)).toBe(plain);
});

test.each([
  ['identity transformer tried to read encrypted data', []],
  ['no matching key was found for the provided AES transformer', [aescbc(createKey('key2'))]],
  ['invalid padding on input', [aescbc(createKey('key1', 'else'))]],
  ['no matching prefix found', [{ aesgcm: { keys: [createKey('key1')] } }, { identity: {} }]],
])('without its key, a Secret fails with: %s', (error, providers) => {
  const { cluster, server, kubectl, restart, put, read } = boot();
  restart(aescbc(createKey('key1')));
  kubectl(CREATE_SECRET);
  restart(...providers);
  const prefix = 'Error from server (InternalError): Internal error occurred:';
  const listError = `unable to transform key "${SECRET}": ${error}`;
  expect(kubectl('get secret db')).toBe(`${prefix} ${error}`);
  expect(kubectl('get secrets')).toBe(`${prefix} ${listError}`);
  expect(describeCacheFailures(cluster.getState(server))).toEqual([
    `cacher (secrets): unexpected ListAndWatch error: failed to list *core.Secret: ${listError}; reinitializing...`,
  ]);
  put(SECRET, read(SECRET));
  restart(aescbc(createKey('key1')));
  expect(kubectl('get secret db -o yaml')).toContain(btoa('plain-words'));
});

test('no value under /registry makes the simulation throw', { timeout: 300_000 }, () => {
  const { list } = boot();
  const noise = fc.uint8Array().map(fromBytes);
  const write = fc
    .constantFrom(...KINDS.filter(({ isQuestion }) => !isQuestion))
    .chain(({ prefix, isNamespaced, apiVersion, kind, resource }) => {
      const stored = list(prefix).at(-1);
      const key = stored?.key ?? `${prefix}${isNamespaced ? 'default/' : ''}x`;
      const metadata = {
        name: 'x',
        namespace: 'default',
        uid: '1',
        creationTimestamp: '2026-01-01T00:00:00Z',
      };
      const object = stored ? JSON.parse(stored.value) : { apiVersion, kind, metadata };
      object.metadata.managedFields = undefined;
      const real = toRealValue(key, stored?.value ?? '');
      const replaceField = ([index, replacement]: [number, unknown]) => {
        let count = 0;
        return (
          JSON.stringify(object, (_, field) => (count++ === index ? replacement : field)) ?? ''
        );
      };
      return fc.record({
        resource: fc.constant(resource),
        key: fc.constantFrom(
          key,
          key,
          key,
          `${key}2`,
          prefix,
          '/registry/masterleases/x',
          '/registry/a.io/ws/x',
        ),
        value: fc.oneof(
          fc
            .tuple(fc.constantFrom('', 'k8s\0', 'k8s:enc:aescbc:v1:k:'), noise)
            .map((parts) => parts.join('')),
          fc.json(),
          fc
            .tuple(fc.nat(real.length), noise)
            .map(([at, text]) => real.slice(0, at) + text.slice(0, 1) + real.slice(at + 1)),
          fc
            .tuple(fc.nat(40), fc.constantFrom<unknown>(undefined, null, {}, [null], '', -1))
            .map(replaceField),
        ),
      });
    });
  fc.assert(
    fc.property(fc.array(write, { minLength: 6, maxLength: 6 }), (writes) => {
      const { cluster, put, kubectl, restart } = boot();
      const context = {
        cluster: cluster.spec,
        modules: getComponentModules(cluster.spec),
        cuts: [],
      };
      for (const { key, value, resource } of writes) {
        put(key, value);
        for (const verb of ['get -o wide', 'describe']) kubectl(`${verb} ${resource}`);
        observeWorld(cluster.world, cluster.world.at, (id) => cluster.events[id], context);
      }
      restart();
      for (const { resource } of writes.slice(0, 2))
        kubectl(`delete ${resource} --all --wait=false`);
      cluster.runFor(12);
    }),
    {
      seed: getSeed(),
      numRuns: countRuns(12),
      endOnFailure: true,
    },
  );
});

test('a value that is joined from shared pieces has the text of the whole object', () => {
  const decoy = '"managedFields":[]';
  const entry = fc.record({
    manager: fc.constantFrom('kubelet', decoy),
    operation: fc.constantFrom('Apply', 'Update'),
    apiVersion: fc.constant('v1'),
    time: fc.constantFrom('2026-01-01T00:00:00Z', '2026-01-01T00:00:01Z'),
    fieldsV1: fc.constantFrom({ 'f:spec': {} }, { 'k:{"name":"a"}': {} }),
  });
  const part = fc.option(fc.jsonValue(), { nil: undefined });
  const objects = fc.record({
    spec: part,
    metadata: fc.record({
      resourceVersion: fc.constant('7'),
      managedFields: fc.option(fc.array(entry), { nil: undefined }),
      annotations: fc.constantFrom(undefined, { managedFields: decoy, [decoy]: '[]' }),
    }),
    status: part,
  });
  fc.assert(
    fc.property(objects, (generated) => {
      const object = generated as unknown as KubeObject;
      const managedFields = object.metadata.managedFields?.map(packEntry);
      const metadata = { ...object.metadata, resourceVersion: undefined, managedFields };
      expect(toModelValue({ object, encryptedWith: null })).toBe(
        JSON.stringify({ ...object, metadata }),
      );
    }),
    { seed: getSeed(), numRuns: 300 },
  );
});
