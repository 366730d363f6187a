import { expect, test } from 'vitest';
import { cloudNodeController } from '../../../../../src/sim/control-plane/cloud-controller-manager/cloudNodeControllers';
import { routeController } from '../../../../../src/sim/control-plane/cloud-controller-manager/routeController';
import { serviceController } from '../../../../../src/sim/control-plane/cloud-controller-manager/serviceController';
import { ControllerBench, testChanges, testSyncs } from '../../../../support/controllerBench';
import {
  annotated,
  DELETING,
  labeled,
  meta,
  node,
  patched,
  spec,
  status,
  stored,
  tainted,
  UNREADY,
  WEB,
} from '../../../../support/kubeObjects';

const UNINITIALIZED = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  effect: 'NoSchedule',
};
const uninitializedNode = (...more: object[]) =>
  node('n1', spec({ taints: [UNINITIALIZED, { key: 'mine', effect: 'NoSchedule' }] }), ...more);
const internal = (address: string) => ({ type: 'InternalIP', address });
const machine = {
  providerID: 'cloud://1',
  zone: 'z',
  addresses: [internal('10.0.0.1'), internal('10.0.0.2')],
};
const providedIp = (ip: string) => annotated({ 'alpha.kubernetes.io/provided-node-ip': ip });
/** The outcome in which the Node's addresses are replaced by these. */
const addresses = (...list: object[]) => ({
  sent: { 'PATCH nodes/n1/status': status({ addresses: [...list, { $patch: 'replace' }] }) },
});
const hostname = { type: 'Hostname', address: 'n1' };

testSyncs(
  cloudNodeController,
  'n1',
  [
    [
      'initialization removes only its own taint',
      [uninitializedNode()],
      {
        sent: {
          'PUT nodes/n1': {
            ...spec({ providerID: 'cloud://1', taints: [{ key: 'mine' }] }),
            ...labeled({ 'topology.kubernetes.io/zone': 'z' }),
          },
        },
      },
    ],
    [
      'a node stays uninitialized without metadata',
      [uninitializedNode(spec({ providerID: 'x' }))],
      { writes: [], failed: true },
      { replies: { InstanceMetadata: 500 } },
    ],
    [
      "the kubelet's --node-ip replaces other addresses of its type",
      [uninitializedNode(providedIp('10.0.0.2'))],
      addresses(internal('10.0.0.2')),
    ],
    [
      'a --node-ip that the machine lacks is an error',
      [uninitializedNode(providedIp('10.0.0.9'))],
      { writes: [], failed: true },
    ],
    [
      "the kubelet's hostname is kept if the cloud has none",
      [uninitializedNode(status({ addresses: [hostname] }))],
      addresses(...machine.addresses, hostname),
    ],
    [
      "the cloud's hostname replaces the kubelet's",
      [uninitializedNode(status({ addresses: [{ ...hostname, address: 'old' }] }))],
      addresses(...machine.addresses, hostname),
      {
        replies: { InstanceMetadata: { ...machine, addresses: [...machine.addresses, hostname] } },
      },
    ],
  ],
  { replies: { InstanceMetadata: machine } },
);

testSyncs(
  cloudNodeController,
  '*',
  [
    [
      'the periodic pass updates the addresses of initialized nodes only',
      [uninitializedNode(), node('n2'), node('n3', status({ addresses: machine.addresses }))],
      ['PATCH nodes/n2/status'],
    ],
  ],
  { replies: { InstanceMetadata: machine } },
);

const routed = node('n1', spec({ podCIDRs: ['10.244.1.0/24'] }));
/** Options in which the cloud has one route, to `n1`. */
const route = (destinationCIDR: string, more = {}) => ({
  replies: { ListRoutes: [{ targetNode: 'n1', destinationCIDR, ...more }] },
});
const unavailable = (value: string) =>
  status({ conditions: [{ type: 'NetworkUnavailable', status: value }] });

testSyncs(
  routeController,
  '*',
  [
    ['a route outside the cluster CIDR is left alone', [], [], route('10.9.0.0/24')],
    ['a route without a node is deleted', [], ['DeleteRoute'], route('10.244.1.0/24')],
    [
      'a blackhole route is deleted',
      [routed],
      { writes: expect.arrayContaining(['DeleteRoute']) },
      route('10.244.1.0/24', { blackhole: true }),
    ],
    [
      'a route to old addresses is replaced',
      [routed],
      ['DeleteRoute', 'CreateRoute', 'PATCH nodes/n1/status'],
      route('10.244.1.0/24', { targetNodeAddresses: ['10.0.0.9'] }),
    ],
    [
      'a routed node is not written again',
      [
        patched(
          routed,
          status({
            conditions: [
              { type: 'Ready', status: 'True' },
              { type: 'NetworkUnavailable', status: 'False' },
            ],
          }),
        ),
      ],
      [],
      route('10.244.1.0/24'),
    ],
    ['a node without a pod CIDR gets no route', [node('n1')], []],
    [
      'a failed route marks its node',
      [routed],
      { sent: { 'PATCH nodes/n1/status': unavailable('True') } },
      { replies: { CreateRoute: 500 } },
    ],
    [
      'nothing changes if the routes cannot be listed',
      [routed],
      { writes: [], failed: true },
      { replies: { ListRoutes: 500 } },
    ],
  ],
  { flags: { 'cluster-cidr': '10.244.0.0/16' }, replies: { ListRoutes: [] } },
);

const service = (...more: object[]) =>
  stored('Service', 'web', spec({ type: 'LoadBalancer', ports: [{ port: 80 }] }), ...more);
const WITH_FINALIZER = meta({ finalizers: ['service.kubernetes.io/load-balancer-cleanup'] });
const PATCH = 'PATCH services/web/status';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';

testSyncs(serviceController, 'default/web', [
  [
    'unready and cordoned nodes are backends, and excluded or departing ones are not',
    [
      service(),
      node('a', UNREADY),
      node('b', spec({ unschedulable: true })),
      node('c', labeled({ [EXCLUDED]: '' })),
      node('d', DELETING),
      node('e', tainted('ToBeDeletedByClusterAutoscaler', 'NoSchedule')),
    ],
    { sent: { EnsureLoadBalancer: { hosts: ['a', 'b'] } } },
  ],
  [
    'a load balancer without nodes gets a warning',
    [service()],
    { events: expect.arrayContaining(['UnAvailableLoadBalancer']) },
  ],
  [
    'no load balancer is created without the finalizer',
    [service()],
    { writes: [PATCH], failed: true },
    { replies: { [PATCH]: 500 } },
  ],
  [
    'the finalizer stays if the deletion fails',
    [service(WITH_FINALIZER, DELETING)],
    { writes: ['EnsureLoadBalancerDeleted'], failed: true },
    { replies: { EnsureLoadBalancerDeleted: 500 } },
  ],
  [
    'a load balancer that is gone is not deleted',
    [service(WITH_FINALIZER, DELETING)],
    [PATCH],
    { replies: { GetLoadBalancer: false } },
  ],
]);

testChanges(serviceController, [
  ...Object.entries({
    ports: spec({ ports: [{ port: 81 }] }),
    annotations: annotated({ a: 'b' }),
    loadBalancerIP: spec({ loadBalancerIP: '192.0.2.1' }),
    loadBalancerSourceRanges: spec({ loadBalancerSourceRanges: ['192.0.2.0/24'] }),
    sessionAffinity: spec({ sessionAffinity: 'ClientIP' }),
  }).map(
    ([field, change]) =>
      [
        `a change of ${field} updates the load balancer`,
        [service()],
        service(change),
        ['default/web'],
      ] as const,
  ),
  ['a change of the selector does not', [service()], service(spec({ selector: WEB })), []],
]);

test('backends follow the exclusion label, but not readiness', () => {
  const bench = new ControllerBench(serviceController, [
    service(WITH_FINALIZER),
    node('a'),
    node('b'),
  ]);
  bench.sync('default/web');
  expect(bench.see(node('a', UNREADY))).toEqual([]);
  expect(bench.sync('nodes').writes).toEqual([]);
  expect(bench.see(node('a', labeled({ [EXCLUDED]: 'true' })))).toEqual(['nodes']);
  expect(bench.sync('nodes').sent).toMatchObject({ UpdateLoadBalancer: { hosts: ['b'] } });
});

test('the load balancer of a replaced Service is deleted first', () => {
  const bench = new ControllerBench(serviceController, [service(WITH_FINALIZER), node('a')]);
  bench.sync('default/web');
  bench.see(service(WITH_FINALIZER, meta({ uid: 'new' })));
  expect(bench.sync('default/web').writes.slice(0, 2)).toEqual([
    'EnsureLoadBalancerDeleted',
    'EnsureLoadBalancer',
  ]);
});
