/**
 * Many clients write the same objects through three API servers, while etcd members die and a
 * watcher moves between servers.
 */

import { expect, test } from 'vitest';
import { randomInteger } from '../../../../../src/sim/base/kernel/random';
import { getNewestStore, listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import type { ApiRequest, ApiResponse, ApiWatch } from '../../../../../src/sim/kube/api/api';
import type { ConfigMap } from '../../../../../src/sim/kube/api/types';
import { createClientCertificate } from '../../../../../src/sim/kube/config/spec';
import { getChangesSince } from '../../../../../src/sim/kube/etcd-api/compact';
import type { Mvcc } from '../../../../../src/sim/kube/etcd-api/keys';
import { KubeCluster } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const MAPS = '/api/v1/namespaces/default/configmaps';
const NAMES = ['a', 'b'];
const ROUNDS = 16;
const SEEDS = listSeeds(3);

type WriteRequest = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

/** The ways to add a key to a ConfigMap, given a copy that may be stale. */
const UPDATE_METHODS: readonly ((copy: ConfigMap, path: string, key: string) => WriteRequest)[] = [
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

function patch(path: string, type: string, body: object): WriteRequest {
  return { method: 'PATCH', path, body, headers: { 'content-type': `application/${type}` } };
}

const start = new KubeCluster({ cluster: { nodes: 1, apiserver: { replicas: 3 } }, ready: 0 });
for (const id of start.findEntityIds(/^(scheduler|controllers|kubelet)\//))
  start.send(id, { type: 'STOP' });
start.runUntil(5);
const initialMaps = NAMES.map((name) =>
  start.create<ConfigMap>(MAPS, { metadata: { name }, data: { first: 'x' } }),
);

test.each(SEEDS)('no update is lost, and a resumed watch misses none (seed %i)', (seed) => {
  const cluster = start.fork();
  let randomCount = 0;
  const oneOf = <T>(all: readonly T[]) =>
    all[randomInteger(seed, 'writers', randomCount++, { min: 0, max: all.length - 1 })] as T;
  const send = (id: string, ask: WriteRequest) => {
    const server = oneOf(cluster.findEntityIds(/^apiserver\//));
    const credentials = createClientCertificate('admin', 'system:masters');
    // Use the stopped scheduler as the client, because it sends nothing itself.
    const request = { type: 'ApiRequest', id, client: 'scheduler/scheduler', credentials, ...ask };
    cluster.send(server, request);
    return server;
  };
  const findMessages = <B extends ApiWatch | ApiResponse>(type: B['type'], id: string) =>
    cluster.events
      .map(({ body }) => body as B)
      .filter((message) => message.type === type && message.id === id);

  const since = Number(initialMaps.at(-1)?.metadata.resourceVersion);
  const receivedVersions: number[] = [];
  function watchFor(id: string, seconds: number): void {
    const path = `${MAPS}?watch=true&resourceVersion=${receivedVersions.at(-1) ?? since}`;
    const server = send(id, { method: 'GET', path });
    cluster.runFor(seconds);
    for (const { object } of findMessages<ApiWatch>('ApiWatch', id).flatMap(({ events }) => events))
      receivedVersions.push(Number(object.metadata.resourceVersion));
    cluster.send(server, { type: 'ApiHangUp', id } as { type: string });
  }

  const keys: string[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const copies = cluster.listStored<ConfigMap>('/registry/configmaps/default/');
    for (let writer = 0; writer < 6; writer += 1) {
      const [copy, key] = [oneOf(copies), `k${keys.length}`];
      keys.push(key);
      send(key, oneOf(UPDATE_METHODS)(copy, `${MAPS}/${copy.metadata.name}`, key));
    }
    watchFor(`watch${round}`, oneOf([0.003, 0.01, 0.03, 0.3]));
    if (round % 6 !== 5) continue;
    const victim = oneOf(cluster.findEntityIds(/^etcd\//));
    cluster.send(victim, { type: 'STOP' });
    cluster.runFor(3);
    cluster.send(victim, { type: 'START' });
  }
  watchFor('last', 10);

  const stored = cluster
    .listStored<ConfigMap>('/registry/configmaps/default/')
    .flatMap(({ data = {} }) => Object.keys(data));
  // A write that hit a dying member has an unknown outcome, so only 200 and 409 are checked.
  const getKeysWithCode = (code: number) =>
    keys.filter((key) => findMessages<ApiResponse>('ApiResponse', key)[0]?.code === code);
  expect(getKeysWithCode(200).filter((key) => !stored.includes(key))).toEqual([]);
  expect(getKeysWithCode(409).filter((key) => stored.includes(key))).toEqual([]);
  expect(getKeysWithCode(200).length).toBeGreaterThan(ROUNDS);
  expect(getKeysWithCode(409).length).toBeGreaterThan(0);
  const written = getChangesSince(getNewestStore(listMembers(cluster.world)) as Mvcc, since + 1);
  expect(receivedVersions).toEqual(
    written.flatMap(({ kv }) => (kv.key.includes('/configmaps/default/') ? [kv.mod] : [])),
  );
});
