import { describe, expect, it } from 'vitest';
import { membersIn, newestStore } from '../../../src/components/etcd/members';
import { changesFrom } from '../../../src/components/etcd/mvcc/compact';
import type { Mvcc } from '../../../src/components/etcd/mvcc/keys';
import type { ApiResponse, ApiWatch, Method } from '../../../src/kube/api';
import type { Connected } from '../../../src/kube/client/apiClient';
import { cached } from '../../../src/kube/client/informer';
import type { ConfigMap, KubeList, KubeObject, Pod, Status } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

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
/** Without those who would act on what is written. */
function quiet(given: ConstructorParameters<typeof KubeCluster>[0] = {}): KubeCluster {
  const cluster = new KubeCluster({ ...given, ready: 0 });
  for (const id of cluster.entities(/^(scheduler|controllers|kubelet)\//))
    cluster.tell(id, { type: 'STOP' });
  cluster.until(5);
  cluster.create('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  return cluster;
}

function messageOf({ code, body }: ApiResponse): string {
  return `${code} ${(body as Status).message}`;
}

let sent = 0;

/** Sends a request to one of several servers, and goes on without waiting. */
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
  // A client that does nothing by itself.
  const credentials = { certificate: { commonName: 'admin', organizations: ['system:masters'] } };
  const request = { type: 'ApiRequest', id, client: 'scheduler/scheduler', credentials };
  cluster.tell(server, { ...request, method, path, body } as { type: string });
  return () => {
    const answered = () =>
      cluster.events.find(
        ({ body }) => body.type === 'ApiResponse' && 'id' in body && body.id === id,
      );
    cluster.untilTrue(() => answered() !== undefined, 70);
    return answered()?.body as ApiResponse;
  };
}

function leaderOf(cluster: KubeCluster): string {
  const leader = membersIn(cluster.world).find(({ raft }) => raft.role === 'leader');
  return `etcd/${leader?.config.name}`;
}

describe('an API server', () => {
  it('stores an object in etcd, and gives it back with what only it knows', () => {
    const cluster = quiet();
    const created = cluster.create<Pod>(pods, web);
    expect(created.metadata).toMatchObject({ name: 'web', namespace: 'default', generation: 1 });
    expect(cluster.stored<Pod>('/registry/pods/default/')).toEqual([created]);
    const { code, body } = cluster.ask('GET', `${pods}?labelSelector=app%3Dweb`);
    expect([code, (body as KubeList).items]).toEqual([200, [created]]);
    expect(messageOf(cluster.ask('POST', pods, web))).toBe('409 pods "web" already exists');
    expect(messageOf(cluster.ask('GET', `${pods}/ghost`))).toBe('404 pods "ghost" not found');
  });

  it('completes the status of a pod as 1.34.3 does', () => {
    const cluster = quiet();
    cluster.create(pods, web);
    const written = (status: object) =>
      (cluster.ask('PUT', `${pods}/web/status`, { ...web, status }).body as Pod).status;
    const [podIP, podIPs] = ['10.0.0.1', [{ ip: '10.0.0.1' }]];
    for (const given of [{ podIP }, { podIPs }, { podIP, podIPs: [{ ip: '10.0.0.2' }] }])
      expect(written(given)).toMatchObject({ podIP, podIPs });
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

  it('founds the namespaces and the service that every cluster has', () => {
    const cluster = quiet();
    const names = cluster.stored('/registry/namespaces/').map(({ metadata }) => metadata.name);
    expect(names).toEqual(['default', 'kube-node-lease', 'kube-public', 'kube-system']);
    const [service] = cluster.stored('/registry/services/specs/default/');
    expect(service).toMatchObject({
      metadata: { name: 'kubernetes' },
      spec: { clusterIP: '10.96.0.1' },
    });
  });

  it('marks a pod first and deletes it afterwards, so that watchers see both', () => {
    const cluster = quiet();
    cluster.create(pods, web);
    const { id } = cluster.ask('GET', `${pods}?watch=true&resourceVersion=0`);
    cluster.ask('DELETE', `${pods}/web`);
    cluster.for(1);
    expect(changesOf(cluster, id)).toEqual(['ADDED web', 'MODIFIED web', 'DELETED web']);
  });

  it('misses nothing when its connection to etcd broke while it was frozen', () => {
    const cluster = quiet({ cluster: { nodes: 1, apiserver: { replicas: 2 } } });
    const create = (name: string) =>
      send(cluster, 'apiserver/apiserver-2', { method: 'POST', path: maps, body: map(name) })();
    cluster.act({ do: 'pause', target: 'apiserver-1' });
    cluster.act({ do: 'isolate', target: 'apiserver-1' });
    expect(create('unheard').code).toBe(201);
    cluster.for(10);
    cluster.act({ do: 'heal' });
    cluster.for(2);
    // Its old watch tells this one: between the two something is missing.
    expect(create('heard').code).toBe(201);
    cluster.for(1);
    cluster.act({ do: 'resume', target: 'apiserver-1' });
    cluster.for(2);
    const path = `${maps}?resourceVersion=0`;
    const { body } = send(cluster, 'apiserver/apiserver-1', { method: 'GET', path })();
    const names = (body as KubeList).items.map(({ metadata }) => metadata.name);
    expect(names).toEqual(['heard', 'unheard']);
  });

  it('lets go of events after an hour', () => {
    // A single member of etcd has nobody to send heartbeats to.
    const cluster = quiet({ cluster: { nodes: 1, etcd: { members: 1 } } });
    const about = { kind: 'Pod', name: 'web', namespace: 'default' };
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'web.1' },
      involvedObject: about,
    };
    cluster.create('/api/v1/namespaces/default/events', event);
    cluster.for(3500);
    expect(cluster.stored('/registry/events/')).toHaveLength(1);
    cluster.for(200);
    expect(cluster.stored('/registry/events/')).toEqual([]);
  });
});

/** What a watch has told: `ADDED web`. */
function changesOf({ events }: KubeCluster, id: string): string[] {
  return events
    .map(({ body }) => body as ApiWatch)
    .filter((said) => said.type === 'ApiWatch' && said.id === id)
    .flatMap((said) => said.events)
    .filter(({ type }) => type !== 'BOOKMARK')
    .map(({ type, object }) => `${type} ${object.metadata.name}`);
}

describe('two that write the same object', () => {
  const two = { nodes: 1, apiserver: { replicas: 2 } };

  it('hear of a conflict when both have read the same version', () => {
    const cluster = quiet();
    const read = cluster.create<ConfigMap>(maps, map('m', { a: '1' }));
    expect(cluster.ask('PUT', `${maps}/m`, { ...read, data: { a: '2' } }).code).toBe(200);
    expect(messageOf(cluster.ask('PUT', `${maps}/m`, { ...read, data: { a: '3' } }))).toBe(
      '409 Operation cannot be fulfilled on configmaps "m": the object has been modified; please apply your changes to the latest version and try again',
    );
  });

  it('keep both changes when neither names a version, through whatever server they write', () => {
    const cluster = quiet({ cluster: two });
    cluster.create(maps, map('m'));
    const answers = cluster.entities(/^apiserver\//).map((server, i) =>
      send(cluster, server, {
        method: 'PATCH',
        path: `${maps}/m`,
        body: { data: { [`by${i}`]: 'x' } },
      }),
    );
    expect(answers.map((answer) => answer().code)).toEqual([200, 200]);
    expect(cluster.stored<ConfigMap>('/registry/configmaps/')[0]?.data).toEqual({
      by0: 'x',
      by1: 'x',
    });
  });

  it('cannot be misled by a server whose cache is behind', () => {
    const cluster = quiet({ cluster: two });
    const [first = '', second = ''] = cluster.entities(/^apiserver\//);
    const read = cluster.create<ConfigMap>(maps, map('m', { a: '1' }));
    // Both know version 1. The second one writes while what the first has done is still on its way to it.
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
    expect(cluster.stored<ConfigMap>('/registry/configmaps/')[0]?.data).toEqual({ a: '2' });
  });
});

describe('trouble in etcd', () => {
  const server = 'apiserver/apiserver';

  it('leaves a writer in doubt when its member dies before the answer', () => {
    const cluster = quiet();
    const answer = send(cluster, server, { method: 'POST', path: maps, body: map('m') });
    // The leader has it, nobody has answered yet.
    cluster.untilTrue(({ events }) =>
      events.some(({ body }) => JSON.stringify(body).includes('configmaps/default/m')),
    );
    for (const id of cluster.entities(/^etcd\//)) cluster.tell(id, { type: 'STOP' });
    for (const id of cluster.entities(/^etcd\//)) cluster.tell(id, { type: 'START' });
    expect(messageOf(answer())).toBe(
      '500 rpc error: code = Unavailable desc = error reading from server: EOF',
    );
    // Whether it was written only the next request can tell; then everything goes on.
    cluster.for(5);
    expect([201, 409]).toContain(cluster.ask('POST', maps, map('m')).code);
    expect(cluster.stored('/registry/configmaps/default/')).toHaveLength(1);
  });

  it('stops writes and the newest reads without a quorum, while reads from the cache go on', () => {
    const cluster = quiet();
    cluster.create(maps, map('m'));
    const leader = leaderOf(cluster);
    const others = cluster.entities(/^etcd\//).filter((id) => id !== leader);
    for (const id of others) cluster.tell(id, { type: 'STOP' });
    const write = (name: string) =>
      send(cluster, server, { method: 'POST', path: maps, body: map(name) })();
    // As long as the old leader believes in itself it takes writes that can never be committed.
    const said = ['n', 'o', 'q'].map((name) => messageOf(write(name)));
    expect(said).toContain('500 etcdserver: request timed out');
    expect(said.at(-1)).toBe(
      '504 Timeout: request did not complete within requested timeout - context deadline exceeded',
    );
    expect(messageOf(send(cluster, server, { method: 'GET', path: maps })())).toBe(
      '504 Timeout: request did not complete within the allotted timeout',
    );
    const { code, body } = cluster.ask('GET', `${maps}?resourceVersion=0`);
    expect([code, (body as KubeList).items]).toHaveLength(2);
    for (const id of others) cluster.tell(id, { type: 'START' });
    cluster.for(5);
    expect(write('p').code).toBe(201);
  });
});

describe('whoever watches', () => {
  it('goes on at another server from the version that he has heard last', () => {
    const cluster = quiet({ cluster: { nodes: 1, apiserver: { replicas: 2 } } });
    const [first = '', second = ''] = cluster.entities(/^apiserver\//);
    const heard = send(cluster, first, {
      method: 'GET',
      path: `${maps}?watch=true&resourceVersion=0`,
    })();
    cluster.create(maps, map('a'));
    cluster.for(1);
    const [last] = cluster.stored('/registry/configmaps/');
    cluster.tell(first, { type: 'STOP' });
    for (const name of ['b', 'c'])
      send(cluster, second, { method: 'POST', path: maps, body: map(name) })();
    const since = `resourceVersion=${last?.metadata.resourceVersion}`;
    const again = send(cluster, second, { method: 'GET', path: `${maps}?watch=true&${since}` })();
    cluster.for(1);
    const all = [heard, again].flatMap(({ id }) => changesOf(cluster, id));
    expect(all).toEqual(['ADDED a', 'ADDED b', 'ADDED c']);
  });

  it.each(process.env.ORRERY_FULL === '1' ? [1, 2, 3] : [1])(
    'hears each change once and in order, whichever member of etcd dies (seed %i)',
    (seed) => {
      const cluster = quiet({ seed });
      const path = `${maps}?watch=true&resourceVersion=0&timeoutSeconds=3000`;
      const { id } = send(cluster, 'apiserver/apiserver', { method: 'GET', path })();
      const members = cluster.entities(/^etcd\//);
      for (let round = 0; round < 12; round += 1) {
        const victim = members[(round * seed) % members.length] ?? '';
        cluster.tell(victim, { type: round % 3 === 2 ? 'PAUSE' : 'STOP' });
        const answers = ['a', 'b'].map((name) =>
          send(cluster, 'apiserver/apiserver', {
            method: round % 2 === 0 ? 'POST' : 'DELETE',
            path: round % 2 === 0 ? maps : `${maps}/${name}`,
            ...(round % 2 === 0 && { body: map(name) }),
          }),
        );
        for (const answer of answers) answer();
        cluster.tell(victim, { type: round % 3 === 2 ? 'RESUME' : 'START' });
        cluster.for(8);
      }
      const heard = cluster.events
        .map(({ body }) => body as ApiWatch)
        .filter((said) => said.type === 'ApiWatch' && said.id === id)
        .flatMap(({ events }) =>
          events.map(({ object }) => Number(object.metadata.resourceVersion)),
        );
      const store = newestStore(membersIn(cluster.world));
      const written = changesFrom(store as Mvcc, 1).filter(({ kv }) =>
        kv.key.includes('/configmaps/default/'),
      );
      expect(heard).toEqual(written.map(({ kv }) => kv.mod));
      expect(heard.length).toBeGreaterThan(4);
    },
  );

  it('has to list anew when a server has started after his version', () => {
    const cluster = quiet();
    const [server = ''] = cluster.entities(/^apiserver\//);
    cluster.create(maps, map('a'));
    cluster.tell(server, { type: 'STOP' });
    cluster.tell(server, { type: 'START' });
    cluster.for(1);
    const { id } = cluster.ask('GET', `${maps}?watch=true&resourceVersion=1`);
    cluster.for(1);
    const [said] = cluster.events
      .map(({ body }) => body as ApiWatch)
      .filter((one) => one.type === 'ApiWatch' && one.id === id);
    expect(said).toMatchObject({
      ends: true,
      events: [{ type: 'ERROR', object: { code: 410, reason: 'Expired' } }],
    });
  });

  it('knows in the end what is stored, whatever stops and starts meanwhile', () => {
    const cluster = new KubeCluster();
    const [server = '', follower = ''] = [
      ...cluster.entities(/^apiserver\//),
      ...cluster.entities(/^scheduler\//),
    ];
    for (let round = 0; round < 4; round += 1) {
      const name = `web-${round}`;
      cluster.ask('POST', pods, { ...web, metadata: { name } });
      if (round > 0) cluster.ask('DELETE', `${pods}/web-${round - 1}?gracePeriodSeconds=0`);
      cluster.tell(round % 2 === 0 ? server : leaderOf(cluster), { type: 'STOP' });
      cluster.for(1);
      for (const id of [server, ...cluster.entities(/^etcd\//)])
        cluster.tell(id, { type: 'START' });
      cluster.for(40);
    }
    const { state } = cluster.world.entities.get(follower) ?? {};
    const known = cached<Pod>(state as Connected, 'pods');
    expect(known.length).toBeGreaterThan(0);
    expect(versionsOf(known)).toEqual(versionsOf(cluster.stored('/registry/pods/')));
  });

  function versionsOf(objects: readonly KubeObject[]): string[] {
    return objects.map(({ metadata }) => `${metadata.name} ${metadata.resourceVersion}`);
  }
});

describe('a list', () => {
  it('shows further pages as the store was at the first, until that is compacted', () => {
    const cluster = quiet();
    for (const name of ['a', 'b', 'c']) cluster.create(maps, map(name));
    const page = cluster.ask('GET', `${maps}?limit=1`).body as KubeList;
    cluster.ask('DELETE', `${maps}/b`);
    const next = `${maps}?limit=5&continue=${encodeURIComponent(page.metadata.continue ?? '')}`;
    const names = (cluster.ask('GET', next).body as KubeList).items.map(
      ({ metadata }) => metadata.name,
    );
    expect(names).toEqual(['b', 'c']);
    // The server forgets what is older than five to ten minutes.
    cluster.for(700);
    const { code, body } = cluster.ask('GET', next);
    expect([code, (body as Status).reason]).toEqual([410, 'Expired']);
    const token = (body as Status).metadata.continue ?? '';
    const rest = cluster.ask('GET', `${maps}?continue=${encodeURIComponent(token)}`)
      .body as KubeList;
    expect(rest.items.map(({ metadata }) => metadata.name)).toEqual(['c']);
  });
});
