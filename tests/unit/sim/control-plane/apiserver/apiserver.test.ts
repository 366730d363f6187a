import { describe, expect, it } from 'vitest';
import { getNewestStore, listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import type { ApiResponse, ApiWatch, Method } from '../../../../../src/sim/kube/api/api';
import type {
  ConfigMap,
  KubeList,
  KubeObject,
  Pod,
  Status,
} from '../../../../../src/sim/kube/api/types';
import type { ConnectedState } from '../../../../../src/sim/kube/client/apiClient';
import { listCached } from '../../../../../src/sim/kube/client/informer';
import { getChangesSince } from '../../../../../src/sim/kube/etcd-api/compact';
import type { Mvcc } from '../../../../../src/sim/kube/etcd-api/keys';
import { KubeCluster } from '../../../../support/kubeCluster';
import { testCases } from '../../../../support/testCases';

const pods = '/api/v1/namespaces/default/pods';
const maps = '/api/v1/namespaces/default/configmaps';
const web = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image: 'nginx' }] },
};
const map = (name: string, data: Readonly<Record<string, string>> = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data,
});
/**
 * Creates a cluster with the scheduler, controllers and kubelets stopped, so that nothing reacts to
 * writes.
 */
function createIdleCluster(
  options: ConstructorParameters<typeof KubeCluster>[0] = {},
): KubeCluster {
  const cluster = new KubeCluster({ ...options, ready: 0 });
  for (const id of cluster.findEntityIds(/^(scheduler|controllers|kubelet)\//))
    cluster.send(id, { type: 'STOP' });
  cluster.runUntil(5);
  cluster.create('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  return cluster;
}

function formatResponse({ code, body }: ApiResponse): string {
  return `${code} ${(body as Status).message}`;
}

let sent = 0;

/**
 * Sends a request to a specific API server without waiting. The returned function waits for the
 * response.
 */
function send(
  cluster: KubeCluster,
  server: string,
  {
    method,
    path,
    body,
  }: { readonly method: Method; readonly path: string; readonly body?: object },
): () => ApiResponse {
  sent += 1;
  const id = `test#${sent}`;
  // Use the stopped scheduler as the client, because it sends nothing itself.
  const credentials = { certificate: { commonName: 'admin', organizations: ['system:masters'] } };
  const request = { type: 'ApiRequest', id, client: 'scheduler/scheduler', credentials };
  cluster.send(server, { ...request, method, path, body } as { type: string });
  const since = cluster.events.length;
  return () =>
    cluster.runUntilEvent(
      ({ body }) => body.type === 'ApiResponse' && 'id' in body && body.id === id,
      70,
      since,
    ).body as ApiResponse;
}

function getEtcdLeader(cluster: KubeCluster): string {
  const leader = listMembers(cluster.world).find(({ raft }) => raft.role === 'leader');
  return `etcd/${leader?.config.name}`;
}

describe('an API server', () => {
  it('stores an object in etcd and returns it with server-set fields', () => {
    const cluster = createIdleCluster();
    const created = cluster.create<Pod>(pods, web);
    expect(created.metadata).toMatchObject({ name: 'web', namespace: 'default', generation: 1 });
    expect(cluster.listStored<Pod>('/registry/pods/default/')).toEqual([created]);
    const { code, body } = cluster.request('GET', `${pods}?labelSelector=app%3Dweb`);
    expect([code, (body as KubeList).items]).toEqual([200, [created]]);
    expect(formatResponse(cluster.request('POST', pods, web))).toBe(
      '409 pods "web" already exists',
    );
    expect(formatResponse(cluster.request('GET', `${pods}/ghost`))).toBe(
      '404 pods "ghost" not found',
    );
  });

  it('completes the status of a pod as 1.34.3 does', () => {
    const cluster = createIdleCluster();
    cluster.create(pods, web);
    const written = (status: object) =>
      (cluster.request('PUT', `${pods}/web/status`, { ...web, status }).body as Pod).status;
    const [podIP, podIPs] = ['10.0.0.1', [{ ip: '10.0.0.1' }]];
    for (const options of [{ podIP }, { podIPs }, { podIP, podIPs: [{ ip: '10.0.0.2' }] }])
      expect(written(options)).toMatchObject({ podIP, podIPs });
    expect(written({ containerStatuses: [{ name: 'app' }] }).containerStatuses).toEqual([
      {
        name: 'app',
        image: '',
        imageID: '',
        lastState: {},
        ready: false,
        restartCount: 0,
        state: {},
      },
    ]);
  });

  it('creates the default namespaces and the kubernetes Service', () => {
    const cluster = createIdleCluster();
    const names = cluster.listStored('/registry/namespaces/').map(({ metadata }) => metadata.name);
    expect(names).toEqual(['default', 'kube-node-lease', 'kube-public', 'kube-system']);
    const [service] = cluster.listStored('/registry/services/specs/default/');
    expect(service).toMatchObject({
      metadata: { name: 'kubernetes' },
      spec: { clusterIP: '10.96.0.1' },
    });
  });

  it('marks a pod first and deletes it afterwards, so that watchers see both', () => {
    const cluster = createIdleCluster();
    cluster.create(pods, web);
    const { id } = cluster.request('GET', `${pods}?watch=true&resourceVersion=0`);
    cluster.request('DELETE', `${pods}/web`);
    cluster.runFor(1);
    expect(getWatchChanges(cluster, id)).toEqual(['ADDED web', 'MODIFIED web', 'DELETED web']);
  });

  it('misses no change when its etcd connection broke while it was paused', () => {
    const cluster = createIdleCluster({ cluster: { nodes: 1, apiserver: { replicas: 2 } } });
    const create = (name: string) =>
      send(cluster, 'apiserver/apiserver-2', { method: 'POST', path: maps, body: map(name) })();
    cluster.runAction({ do: 'pause', target: 'apiserver-1' });
    cluster.runAction({ do: 'isolate', target: 'apiserver-1' });
    expect(create('unheard').code).toBe(201);
    cluster.runFor(10);
    cluster.runAction({ do: 'heal' });
    cluster.runFor(2);
    // The old watch delivers this change, which reveals the gap before it.
    expect(create('heard').code).toBe(201);
    cluster.runFor(1);
    cluster.runAction({ do: 'resume', target: 'apiserver-1' });
    cluster.runFor(2);
    const path = `${maps}?resourceVersion=0`;
    const { body } = send(cluster, 'apiserver/apiserver-1', { method: 'GET', path })();
    const names = (body as KubeList).items.map(({ metadata }) => metadata.name);
    expect(names).toEqual(['heard', 'unheard']);
  });

  it('deletes events after an hour', () => {
    // A single etcd member sends no heartbeats, which keeps the long run fast.
    const cluster = createIdleCluster({ cluster: { nodes: 1, etcd: { members: 1 } } });
    const about = { kind: 'Pod', name: 'web', namespace: 'default' };
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'web.1' },
      involvedObject: about,
    };
    cluster.create('/api/v1/namespaces/default/events', event);
    cluster.runFor(3500);
    expect(cluster.listStored('/registry/events/')).toHaveLength(1);
    cluster.runFor(200);
    expect(cluster.listStored('/registry/events/')).toEqual([]);
  });
});

/** Returns a watch's events as text, such as `ADDED web`. */
function getWatchChanges({ events }: KubeCluster, id: string): string[] {
  return events
    .map(({ body }) => body as ApiWatch)
    .filter((received) => received.type === 'ApiWatch' && received.id === id)
    .flatMap((received) => received.events)
    .filter(({ type }) => type !== 'BOOKMARK')
    .map(({ type, object }) => `${type} ${object.metadata.name}`);
}

describe('two clients that write the same object', () => {
  const two = { nodes: 1, apiserver: { replicas: 2 } };

  it('get a conflict when both read the same version', () => {
    const cluster = createIdleCluster();
    const read = cluster.create<ConfigMap>(maps, map('m', { a: '1' }));
    expect(cluster.request('PUT', `${maps}/m`, { ...read, data: { a: '2' } }).code).toBe(200);
    expect(formatResponse(cluster.request('PUT', `${maps}/m`, { ...read, data: { a: '3' } }))).toBe(
      '409 Operation cannot be fulfilled on configmaps "m": the object has been modified; please apply your changes to the latest version and try again',
    );
  });

  it('keep both changes when neither sets a resourceVersion, even through different servers', () => {
    const cluster = createIdleCluster({ cluster: two });
    cluster.create(maps, map('m'));
    const answers = cluster.findEntityIds(/^apiserver\//).map((server, i) =>
      send(cluster, server, {
        method: 'PATCH',
        path: `${maps}/m`,
        body: { data: { [`by${i}`]: 'x' } },
      }),
    );
    expect(answers.map((answer) => answer().code)).toEqual([200, 200]);
    expect(cluster.listStored<ConfigMap>('/registry/configmaps/')[0]?.data).toEqual({
      by0: 'x',
      by1: 'x',
    });
  });

  it('still get a conflict from a server whose cache is stale', () => {
    const cluster = createIdleCluster({ cluster: two });
    const [first = '', second = ''] = cluster.findEntityIds(/^apiserver\//);
    const read = cluster.create<ConfigMap>(maps, map('m', { a: '1' }));
    // Both read version 1. The second writes before its server has seen the first one's write.
    const fast = send(cluster, first, {
      method: 'PUT',
      path: `${maps}/m`,
      body: { ...read, data: { a: '2' } },
    });
    expect(fast().code).toBe(200);
    const late = send(cluster, second, {
      method: 'PUT',
      path: `${maps}/m`,
      body: { ...read, data: { a: '3' } },
    });
    expect(late().code).toBe(409);
    expect(cluster.listStored<ConfigMap>('/registry/configmaps/')[0]?.data).toEqual({ a: '2' });
  });
});

describe('an etcd failure', () => {
  const server = 'apiserver/apiserver';

  it("leaves a write's outcome unknown when the member dies before responding", () => {
    const cluster = createIdleCluster();
    const answer = send(cluster, server, { method: 'POST', path: maps, body: map('m') });
    // Wait until the leader has the write but has not responded.
    cluster.runUntilEvent(({ body }) => JSON.stringify(body).includes('configmaps/default/m'));
    for (const id of cluster.findEntityIds(/^etcd\//)) cluster.send(id, { type: 'STOP' });
    for (const id of cluster.findEntityIds(/^etcd\//)) cluster.send(id, { type: 'START' });
    expect(formatResponse(answer())).toBe(
      '500 rpc error: code = Unavailable desc = error reading from server: EOF',
    );
    // Only the next request reveals whether the write was applied. After that, the cluster works
    // normally.
    cluster.runFor(5);
    expect([201, 409]).toContain(cluster.request('POST', maps, map('m')).code);
    expect(cluster.listStored('/registry/configmaps/default/')).toHaveLength(1);
  });

  it('blocks writes and consistent reads without a quorum, while cached reads continue', () => {
    const cluster = createIdleCluster();
    cluster.create(maps, map('m'));
    const leader = getEtcdLeader(cluster);
    const others = cluster.findEntityIds(/^etcd\//).filter((id) => id !== leader);
    for (const id of others) cluster.send(id, { type: 'STOP' });
    const write = (name: string) =>
      send(cluster, server, { method: 'POST', path: maps, body: map(name) })();
    // Until the old leader steps down, it accepts writes that can never be committed.
    const received = ['n', 'o', 'q'].map((name) => formatResponse(write(name)));
    expect(received).toContain('500 etcdserver: request timed out');
    expect(received.at(-1)).toBe(
      '504 Timeout: request did not complete within requested timeout - context deadline exceeded',
    );
    expect(formatResponse(send(cluster, server, { method: 'GET', path: maps })())).toBe(
      '504 Timeout: request did not complete within the allotted timeout',
    );
    const { code, body } = cluster.request('GET', `${maps}?resourceVersion=0`);
    expect([code, (body as KubeList).items]).toHaveLength(2);
    for (const id of others) cluster.send(id, { type: 'START' });
    cluster.runFor(5);
    expect(write('p').code).toBe(201);
  });
});

describe('a watcher', () => {
  it('resumes on another server from the last version it received', () => {
    const cluster = createIdleCluster({ cluster: { nodes: 1, apiserver: { replicas: 2 } } });
    const [first = '', second = ''] = cluster.findEntityIds(/^apiserver\//);
    const observed = send(cluster, first, {
      method: 'GET',
      path: `${maps}?watch=true&resourceVersion=0`,
    })();
    cluster.create(maps, map('a'));
    cluster.runFor(1);
    const [last] = cluster.listStored('/registry/configmaps/');
    cluster.send(first, { type: 'STOP' });
    for (const name of ['b', 'c'])
      send(cluster, second, { method: 'POST', path: maps, body: map(name) })();
    const since = `resourceVersion=${last?.metadata.resourceVersion}`;
    const again = send(cluster, second, { method: 'GET', path: `${maps}?watch=true&${since}` })();
    cluster.runFor(1);
    const all = [observed, again].flatMap(({ id }) => getWatchChanges(cluster, id));
    expect(all).toEqual(['ADDED a', 'ADDED b', 'ADDED c']);
  });

  // The seeds are fixed, because with some others every write times out, and nothing is watched.
  testCases([1, 2, 3], (seed) => seed === 1)(
    'receives each change once and in order, whichever etcd member dies (seed %i)',
    (seed) => {
      const cluster = createIdleCluster({ seed });
      const path = `${maps}?watch=true&resourceVersion=0&timeoutSeconds=3000`;
      const { id } = send(cluster, 'apiserver/apiserver', { method: 'GET', path })();
      const members = cluster.findEntityIds(/^etcd\//);
      for (let round = 0; round < 12; round += 1) {
        const victim = members[(round * seed) % members.length] ?? '';
        cluster.send(victim, { type: round % 3 === 2 ? 'PAUSE' : 'STOP' });
        const answers = ['a', 'b'].map((name) =>
          send(cluster, 'apiserver/apiserver', {
            method: round % 2 === 0 ? 'POST' : 'DELETE',
            path: round % 2 === 0 ? maps : `${maps}/${name}`,
            ...(round % 2 === 0 && { body: map(name) }),
          }),
        );
        for (const answer of answers) answer();
        cluster.send(victim, { type: round % 3 === 2 ? 'RESUME' : 'START' });
        cluster.runFor(8);
      }
      const observed = cluster.events
        .map(({ body }) => body as ApiWatch)
        .filter((received) => received.type === 'ApiWatch' && received.id === id)
        .flatMap(({ events }) =>
          events.map(({ object }) => Number(object.metadata.resourceVersion)),
        );
      const store = getNewestStore(listMembers(cluster.world));
      const written = getChangesSince(store as Mvcc, 1).filter(({ kv }) =>
        kv.key.includes('/configmaps/default/'),
      );
      expect(observed).toEqual(written.map(({ kv }) => kv.mod));
      expect(observed.length).toBeGreaterThan(4);
    },
  );

  it('gets 410 Expired from a server that started after its version', () => {
    const cluster = createIdleCluster();
    const [server = ''] = cluster.findEntityIds(/^apiserver\//);
    cluster.create(maps, map('a'));
    cluster.send(server, { type: 'STOP' });
    cluster.send(server, { type: 'START' });
    cluster.runFor(1);
    const { id } = cluster.request('GET', `${maps}?watch=true&resourceVersion=1`);
    cluster.runFor(1);
    const [received] = cluster.events
      .map(({ body }) => body as ApiWatch)
      .filter((message) => message.type === 'ApiWatch' && message.id === id);
    expect(received).toMatchObject({
      ends: true,
      events: [{ type: 'ERROR', object: { code: 410, reason: 'Expired' } }],
    });
  });

  it('converges on the stored state despite API server and etcd restarts', () => {
    const cluster = new KubeCluster();
    const [server = '', follower = ''] = [
      ...cluster.findEntityIds(/^apiserver\//),
      ...cluster.findEntityIds(/^scheduler\//),
    ];
    for (let round = 0; round < 4; round += 1) {
      const name = `web-${round}`;
      cluster.request('POST', pods, { ...web, metadata: { name } });
      if (round > 0) cluster.request('DELETE', `${pods}/web-${round - 1}?gracePeriodSeconds=0`);
      cluster.send(round % 2 === 0 ? server : getEtcdLeader(cluster), { type: 'STOP' });
      cluster.runFor(1);
      for (const id of [server, ...cluster.findEntityIds(/^etcd\//)])
        cluster.send(id, { type: 'START' });
      cluster.runFor(40);
    }
    const { state } = cluster.world.entities.get(follower) ?? {};
    const known = listCached<Pod>(state as ConnectedState, 'pods');
    expect(known.length).toBeGreaterThan(0);
    expect(getVersions(known)).toEqual(getVersions(cluster.listStored('/registry/pods/')));
  });

  function getVersions(objects: readonly KubeObject[]): string[] {
    return objects.map(({ metadata }) => `${metadata.name} ${metadata.resourceVersion}`);
  }
});

describe('a list', () => {
  it("serves later pages from the first page's revision until that is compacted", () => {
    const cluster = createIdleCluster();
    for (const name of ['a', 'b', 'c']) cluster.create(maps, map(name));
    const page = cluster.request('GET', `${maps}?limit=1`).body as KubeList;
    cluster.request('DELETE', `${maps}/b`);
    const next = `${maps}?limit=5&continue=${encodeURIComponent(page.metadata.continue ?? '')}`;
    const names = (cluster.request('GET', next).body as KubeList).items.map(
      ({ metadata }) => metadata.name,
    );
    expect(names).toEqual(['b', 'c']);
    // The server compacts revisions older than five to ten minutes.
    cluster.runFor(700);
    const { code, body } = cluster.request('GET', next);
    expect([code, (body as Status).reason]).toEqual([410, 'Expired']);
    const token = (body as Status).metadata.continue ?? '';
    const rest = cluster.request('GET', `${maps}?continue=${encodeURIComponent(token)}`)
      .body as KubeList;
    expect(rest.items.map(({ metadata }) => metadata.name)).toEqual(['c']);
  });
});
