import { expect, test } from 'vitest';
import { membersIn, newestStore } from '../../../src/components/etcd/members';
import { changesFrom } from '../../../src/components/etcd/mvcc/compact';
import type { Mvcc } from '../../../src/components/etcd/mvcc/keys';
import { certificate } from '../../../src/components/spec';
import { drawInteger } from '../../../src/kernel/draw';
import type { ApiRequest, ApiResponse, ApiWatch } from '../../../src/kube/api';
import type { ConfigMap } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

/** Many write the same objects through three servers, while members of etcd die and a watcher goes from server to server. */

const MAPS = '/api/v1/namespaces/default/configmaps';
const NAMES = ['a', 'b'];
const ROUNDS = 16;
const SEEDS = Array.from({ length: process.env.ORRERY_FULL === '1' ? 100 : 3 }, (_, n) => n + 1);

type Ask = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

/** Each way to add a key to a map, of which the writer has a copy that may be old. */
const WAYS: readonly ((copy: ConfigMap, path: string, key: string) => Ask)[] = [
  (copy, path, key) => ({
    method: 'PUT',
    path,
    body: { ...copy, data: { ...copy.data, [key]: 'x' } },
  }),
  (_copy, path, key) => patch(path, 'merge-patch+json', { data: { [key]: 'x' } }),
  (_copy, path, key) => patch(path, 'strategic-merge-patch+json', { data: { [key]: 'x' } }),
  (_copy, path, key) =>
    patch(path, 'json-patch+json', [{ op: 'add', path: `/data/${key}`, value: 'x' }]),
  ({ apiVersion, kind, metadata: { name } }, path, key) =>
    patch(`${path}?fieldManager=${key}`, 'apply-patch+yaml', {
      ...{ apiVersion, kind, metadata: { name } },
      data: { [key]: 'x' },
    }),
];

function patch(path: string, type: string, body: object): Ask {
  return { method: 'PATCH', path, body, headers: { 'content-type': `application/${type}` } };
}

const start = new KubeCluster({ cluster: { nodes: 1, apiserver: { replicas: 3 } }, ready: 0 });
for (const id of start.entities(/^(scheduler|controllers|kubelet)\//))
  start.tell(id, { type: 'STOP' });
start.until(5);
const made = NAMES.map((name) =>
  start.create<ConfigMap>(MAPS, { metadata: { name }, data: { first: 'x' } }),
);

test.each(SEEDS)('no update is lost, and a resumed watch misses none (seed %i)', (seed) => {
  const cluster = start.fork();
  let draws = 0;
  const oneOf = <T>(all: readonly T[]) =>
    all[drawInteger(seed, 'writers', draws++, { min: 0, max: all.length - 1 })] as T;
  const send = (id: string, ask: Ask) => {
    const server = oneOf(cluster.entities(/^apiserver\//));
    const credentials = certificate('admin', 'system:masters');
    // The client is one that does nothing by itself.
    const request = { type: 'ApiRequest', id, client: 'scheduler/scheduler', credentials, ...ask };
    cluster.tell(server, request);
    return server;
  };
  const said = <B extends ApiWatch | ApiResponse>(type: B['type'], id: string) =>
    cluster.events.map(({ body }) => body as B).filter((one) => one.type === type && one.id === id);

  const since = Number(made.at(-1)?.metadata.resourceVersion);
  const heard: number[] = [];
  function watchFor(id: string, seconds: number): void {
    const path = `${MAPS}?watch=true&resourceVersion=${heard.at(-1) ?? since}`;
    const server = send(id, { method: 'GET', path });
    cluster.for(seconds);
    for (const { object } of said<ApiWatch>('ApiWatch', id).flatMap(({ events }) => events))
      heard.push(Number(object.metadata.resourceVersion));
    cluster.tell(server, { type: 'ApiHangUp', id } as { type: string });
  }

  const keys: string[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const copies = cluster.stored<ConfigMap>('/registry/configmaps/default/');
    for (let writer = 0; writer < 6; writer += 1) {
      const [copy, key] = [oneOf(copies), `k${keys.length}`];
      keys.push(key);
      send(key, oneOf(WAYS)(copy, `${MAPS}/${copy.metadata.name}`, key));
    }
    watchFor(`watch${round}`, oneOf([0.003, 0.01, 0.03, 0.3]));
    if (round % 6 !== 5) continue;
    const victim = oneOf(cluster.entities(/^etcd\//));
    cluster.tell(victim, { type: 'STOP' });
    cluster.for(3);
    cluster.tell(victim, { type: 'START' });
  }
  watchFor('last', 10);

  const stored = cluster
    .stored<ConfigMap>('/registry/configmaps/default/')
    .flatMap(({ data = {} }) => Object.keys(data));
  // Of a write that has met a dying member nobody knows whether it has happened.
  const answered = (code: number) =>
    keys.filter((key) => said<ApiResponse>('ApiResponse', key)[0]?.code === code);
  expect(answered(200).filter((key) => !stored.includes(key))).toEqual([]);
  expect(answered(409).filter((key) => stored.includes(key))).toEqual([]);
  expect(answered(200).length).toBeGreaterThan(ROUNDS);
  expect(answered(409).length).toBeGreaterThan(0);
  const written = changesFrom(newestStore(membersIn(cluster.world)) as Mvcc, since + 1);
  expect(heard).toEqual(
    written.flatMap(({ kv }) => (kv.key.includes('/configmaps/default/') ? [kv.mod] : [])),
  );
});
