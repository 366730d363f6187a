import { describe, expect, test } from 'vitest';
import { type Action, offersOf } from '../../../src/actions/registry';
import { cloudFlagsOf } from '../../../src/components/cloud/cloudFlags';
import { provider } from '../../../src/components/cloud/sim/provider';
import { type CloudCall, PROVIDER, type ProviderState } from '../../../src/components/cloud/types';
import { STRATEGIC } from '../../../src/components/controllers/sim/machinery/owning';
import { happenings } from '../../../src/components/names';
import { observe } from '../../../src/components/observe';
import type { SimEvent } from '../../../src/kernel/types';
import type { KubeEvent, Lease, Node, Service } from '../../../src/kube/types';
import { viewEvent } from '../../../src/player/viewEvent';
import { lookUp, outcomeOf } from '../../../src/scenario/outcome';
import { sceneOf } from '../../../src/store/selectors';
import { KubeCluster, upstream } from '../../support/kubeCluster';
import { watchedOf } from '../../support/parts';

const SERVICES = '/api/v1/namespaces/default/services';
const SHOP = `${SERVICES}/shop`;
const balanced = (name: string, spec = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { type: 'LoadBalancer', ports: [{ port: 80 }], ...spec },
});

/** Two nodes behind the load balancer of `shop`; a third can join, and takes 12 s to be ready. */
class Cloud extends KubeCluster {
  constructor(cloud = {}) {
    super({
      cluster: {
        etcd: { members: 1 },
        nodes: [
          { name: 'a' },
          { name: 'b', zone: 'west' },
          { name: 'c', later: true, readyAfter: '12s' },
        ],
        controllers: { flags: { 'node-monitor-grace-period': '15s' } },
        cloud,
      },
      objects: [balanced('shop')],
      ready: 18,
    });
  }
  node = (name: string) => this.stored<Node>(`/registry/minions/${name}`)[0];
  taints = (name: string) =>
    this.node(name)?.spec.taints?.map(({ key }) => key.split('/')[1]) ?? [];
  service = (name = 'shop') => this.stored<Service>(`/registry/services/specs/default/${name}`)[0];
  said = (reason: string) =>
    this.stored<KubeEvent>('/registry/events/').flatMap((one) =>
      one.reason === reason ? one.message : [],
    );
  has = (path: string) =>
    lookUp(outcomeOf(this.world, watchedOf({ cluster: this.spec })), `cloud.${path}`);
  calls = (call: string, about: string) =>
    this.events.filter(
      ({ body }) =>
        body.type === 'CloudCall' &&
        (body as CloudCall).call === call &&
        (body as CloudCall).about === about,
    );
  patch = (path: string, change: object) => this.ask('PATCH', path, change, STRATEGIC);

  /** Does what the palette offers under an id, and lets some seconds pass. */
  press(id: string, seconds = 0.001): void {
    const view = observe(
      this.world,
      this.world.at,
      () => undefined,
      watchedOf({ cluster: this.spec }),
    );
    this.act(offersOf(sceneOf(view)).find((one) => one.id === id)?.action as Action);
    this.for(seconds);
  }
  join(seconds: number): void {
    this.act({ do: 'restart', target: 'c' });
    this.for(seconds);
  }
}

test('nodes learn from the provider what they are, and get their routes', () => {
  const cloud = new Cloud();
  expect(cloud.node('b')).toMatchObject({
    metadata: {
      labels: {
        'topology.kubernetes.io/zone': 'west',
        'node.kubernetes.io/instance-type': 'standard-4',
      },
    },
    spec: {
      providerID: 'orrery://region-1/west/b',
      podCIDR: cloud.has('routes.b.destinationCIDR'),
    },
    status: { addresses: [{ address: '10.0.0.12' }, { address: 'b' }] },
  });
  expect(lookUp(cloud.node('b'), 'status.conditions.NetworkUnavailable.reason')).toBe(
    'RouteCreated',
  );
  expect([cloud.taints('b'), cloud.has('machines.length')]).toEqual([[], 2]);
});

test('with its node controller switched off, a new node stays uninitialized', () => {
  const cloud = new Cloud();
  cloud.act({
    do: 'flags',
    target: 'cloud-controller-manager',
    set: { controllers: '*,-cloud-node', 'leader-elect': 'false' },
  });
  cloud.join(14);
  expect(cloud.taints('c')).toEqual(['uninitialized']);
  expect(cloud.node('c')?.status.addresses).toBeUndefined();
  expect(cloud.has('loadBalancers.shop.hosts')).toEqual(['a', 'b', 'c']);
});

test.each([
  [{ controllers: '*,-deployment' }, '"deployment" is not in the list of known controllers'],
  [{ 'cluster-cidr': '10.0.0.0' }, 'invalid CIDR address: 10.0.0.0'],
  [{ 'concurrent-node-syncs': '0' }, 'must be a positive number'],
])('it does not start with %o', (line, words) => {
  expect(cloudFlagsOf(line, { minor: 34, patch: 9, featureGates: {} })).toContain(words);
});

describe('B1-19: the account lacks a right while a node joins (proxmox-cloud-controller-manager#169)', () => {
  test('"not found" deletes it within one round; ready nodes are not asked about', () => {
    const cloud = new Cloud();
    const since = cloud.events.length;
    cloud.press('cloud/hide');
    cloud.join(5.5);
    expect(['a', 'b', 'c'].filter(cloud.node)).toEqual(['a', 'b']);
    expect(cloud.said('DeletingNode')).toEqual([
      'Deleting node c because it does not exist in the cloud provider',
    ]);
    expect(cloud.has('machines.c.state')).toBe('running');
    expect(cloud.calls('InstanceExists', 'a').filter(({ id }) => id >= since)).toEqual([]);

    const decided = cloud.events.find((one) =>
      viewEvent(one).label.includes('does not exist'),
    ) as SimEvent;
    const hidden = cloud.events.find(({ body }) => body.type === 'TERMS') as SimEvent;
    expect(upstream(cloud.events, decided)).toContain(hidden.id);
    const noted = cloud.events.flatMap(({ notes }) => notes.map(({ reason }) => reason));
    expect(happenings()).toEqual(expect.arrayContaining([...new Set(noted)]));

    for (const id of ['cloud/grant', 'machine/c/stop']) cloud.press(id);
    cloud.press('machine/c/start', 13);
    expect(lookUp(cloud.node('c'), 'status.conditions.Ready.status')).toBe('True');
    expect(cloud.taints('c')).not.toContain('uninitialized');
  });

  test.each(['deny', 'outage'])('an error (%s) is asked again, and the node stays', (id) => {
    const cloud = new Cloud();
    cloud.press(`cloud/${id}`);
    cloud.join(11);
    expect(cloud.calls('InstanceExists', 'c').length).toBeGreaterThan(1);
    expect(cloud.taints('c')).toContain('uninitialized');
  });
});

test('a deleted machine is noticed when its node has fallen silent; node, route and host go', () => {
  const cloud = new Cloud();
  cloud.press('machine/b/delete', 6);
  expect(cloud.node('b')).toBeDefined();
  cloud.for(24);
  expect([cloud.node('b'), cloud.has('routes.b')]).toEqual([undefined, undefined]);
  expect(cloud.has('loadBalancers.shop.hosts')).toEqual(['a']);
});

test('a stopped machine keeps its node and its place in the balancer, tainted until it is back', () => {
  const cloud = new Cloud();
  cloud.press('machine/b/stop', 28);
  expect(cloud.taints('b')).toContain('shutdown');
  expect(cloud.has('loadBalancers.shop.hosts')).toEqual(['a', 'b']);
  cloud.press('machine/b/start', 7);
  expect(cloud.taints('b')).toEqual([]);
});

test('beyond the quota of routes a node has no network', () => {
  const cloud = new Cloud();
  cloud.act({ do: 'cloud', quota: { routes: 2 } });
  cloud.join(11);
  expect(cloud.taints('c')).toContain('network-unavailable');
  expect(cloud.said('FailedToCreateRoute')[0]).toMatch(
    /\/24 for node c after [\d.]+ms: quota exceeded/,
  );
});

test('a volume is with one machine of its zone at a time, and comes free when that is deleted', () => {
  const cloud = new Cloud();
  let state = cloud.stateOf<ProviderState>(PROVIDER);
  const hear = (body: object) => {
    const [next, effects] = provider.react(state, { ...cloud.events[0], body } as SimEvent);
    state = next;
    return lookUp(effects, '0.body') as object;
  };
  const codeOf = (call: string, more = {}) =>
    lookUp(hear(hear({ type: 'CloudCall', call, given: { name: 'disk', ...more } })), 'code');
  const attach = (machine: string) => codeOf('ControllerPublishVolume', { machine });
  hear({ type: 'POWER', machine: 'c', isOn: true });
  expect([attach('a'), codeOf('CreateVolume', { zone: 'a' })]).toEqual([404, 200]);
  expect([...['b', 'a', 'a', 'c'].map(attach), codeOf('DeleteVolume')]).toEqual([
    409, 200, 200, 409, 409,
  ]);
  hear({ type: 'DELETE', machine: 'a' });
  expect(['a', 'c'].map(attach)).toEqual([404, 200]);
  codeOf('ControllerUnpublishVolume', { machine: 'c' });
  expect([codeOf('DeleteVolume'), state.volumes]).toEqual([200, []]);
});

test('without its ClusterRoleBinding the manager loses its lease', () => {
  const cloud = new Cloud();
  cloud.ask(
    'DELETE',
    '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/system:cloud-controller-manager',
  );
  cloud.for(13);
  expect(cloud.events.map((one) => viewEvent(one).label)).toContain(
    'cloud-controller-manager has lost its lease',
  );
});

describe('a load balancer', () => {
  test('is the EXTERNAL-IP of its Service, until that has another type', () => {
    const cloud = new Cloud();
    const table = cloud.ask('GET', SHOP, undefined, {
      accept: 'application/json;as=Table;v=v1;g=meta.k8s.io',
    });
    expect(lookUp(table.body, 'rows.0.cells.3')).toBe('203.0.113.10');
    expect(cloud.service()?.status?.loadBalancer?.ingress).toEqual([
      { ip: '203.0.113.10', ipMode: 'VIP' },
    ]);
    expect(lookUp(cloud.patch(SHOP, { spec: { type: 'ClusterIP' } }).body, 'status')).toEqual({
      loadBalancer: {},
    });
    cloud.for(1);
    expect([cloud.has('loadBalancers'), cloud.service()?.metadata.finalizers ?? []]).toEqual([
      [],
      [],
    ]);
  });

  test('leaves out excluded nodes, and is not made for another class', () => {
    const cloud = new Cloud();
    const theirs = { loadBalancerClass: 'example.com/own' };
    cloud.create(SERVICES, balanced('other', theirs));
    cloud.patch('/api/v1/nodes/a', {
      metadata: { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } },
    });
    cloud.for(3);
    expect(cloud.has('loadBalancers')).toMatchObject([{ name: 'shop', hosts: ['b'] }]);
    expect(lookUp(cloud.patch(SHOP, { spec: theirs }).body, 'message')).toContain(
      '"example.com/own": may not change once set',
    );
  });

  test('beyond the quota is asked for again after 5, 10, 20 s', () => {
    const cloud = new Cloud();
    cloud.press('cloud/limit');
    cloud.create(SERVICES, balanced('second'));
    cloud.for(16);
    cloud.press('cloud/lift', 23);
    const tries = cloud.calls('EnsureLoadBalancer', 'default/second');
    expect(tries.map(({ at }) => Math.floor(at / 1e6) - 18)).toEqual([0, 5, 15, 35]);
    expect(cloud.said('SyncLoadBalancerFailed')).toEqual([
      'Error syncing load balancer: failed to ensure load balancer: quota exceeded: loadBalancers (limit 1)',
    ]);
    expect(cloud.has('loadBalancers.second.ip')).toBe('203.0.113.11');
  });

  test('holds its Service while the provider is cut off', () => {
    const cloud = new Cloud();
    cloud.act({ do: 'isolate', target: 'cloud' });
    cloud.ask('DELETE', SHOP);
    cloud.for(31);
    expect(cloud.service()).toBeDefined();
    expect(cloud.said('SyncLoadBalancerFailed')[0]).toContain('context deadline exceeded');
    cloud.act({ do: 'heal' });
    cloud.for(6);
    expect([cloud.service(), cloud.has('loadBalancers')]).toEqual([undefined, []]);
  });

  test('is made once, though its maker dies and another copy asks again', () => {
    const cloud = new Cloud({ replicas: 2 });
    const holder = () =>
      cloud
        .stored<Lease>('/registry/leases/kube-system/cloud-controller-manager')[0]
        ?.spec.holderIdentity?.split('_')[0];
    const target = holder();
    cloud.create(SERVICES, balanced('second'));
    cloud.for(1);
    cloud.act({ do: 'crash', target, signal: 'KILL' });
    cloud.for(24);
    expect(holder()).not.toBe(target);
    expect(cloud.calls('EnsureLoadBalancer', 'default/second')).toHaveLength(2);
    expect(cloud.stateOf<ProviderState>(PROVIDER).loadBalancers).toHaveLength(2);
    expect(cloud.service('second')?.status?.loadBalancer?.ingress).toHaveLength(1);
  });

  test('is found at the next try, if its answer comes too late or to a later process', () => {
    const cloud = new Cloud();
    cloud.act({ do: 'cloud', provisioning: 31e6 });
    cloud.create(SERVICES, balanced('second'));
    cloud.for(33);
    expect(cloud.service('second')?.status).toEqual({ loadBalancer: {} });
    cloud.act({ do: 'cloud', latency: 2e6 });
    cloud.for(3);
    cloud.act({ do: 'crash', target: 'cloud-controller-manager', signal: 'KILL' });
    cloud.act({ do: 'restart', target: 'cloud-controller-manager' });
    cloud.for(25);
    expect(cloud.service('second')?.status?.loadBalancer?.ingress).toHaveLength(1);
  });
});
