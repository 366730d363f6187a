import { expect, test } from 'vitest';
import {
  endpointSliceController,
  mirroringController,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/endpoints/endpointSlices';
import { endpointsController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/endpoints/endpoints';
import type { Service } from '../../../../../../src/sim/kube/api/types';
import {
  ControllerBench,
  lacking,
  testChanges,
  testSyncs,
} from '../../../../../support/controllerBench';
import {
  annotated,
  DELETING,
  labeled,
  meta,
  node,
  ownedBy,
  phase,
  pod,
  spec,
  status,
  stored,
  UNREADY,
  WEB,
} from '../../../../../support/kubeObjects';

const service = (fields: object = {}, ...more: object[]) =>
  stored<Service>(
    'Service',
    'web',
    spec({ selector: WEB, ports: [{ port: 80 }], ...fields }),
    ...more,
  );
const backend = (name: string, podIP: string, ...more: object[]) =>
  pod(name, status({ podIP }), ...more);
/** The outcome in which Endpoints are created with these subsets. */
const lists = (...subsets: unknown[]) => ({ sent: { 'POST endpoints/web': { subsets } } });
const mixed = [
  backend('a', '10.0.0.1'),
  backend('b', '10.0.0.2', UNREADY),
  backend('c', '10.0.0.3', DELETING),
  backend('d', ''),
  backend('e', '10.0.0.5', phase('Succeeded')),
];
const ips = (...last: number[]) => last.map((n) => ({ ip: `10.0.0.${n}` }));
const NAMED = { ports: [{ port: 80, targetPort: 'http' }] };
const listening = (containerPort: number, protocol = 'TCP') => ({
  name: 'c',
  image: 'web:1',
  ports: [{ name: 'http', containerPort, protocol }],
});

testSyncs(endpointsController, 'default/web', [
  [
    'unready pods are listed apart, and terminating or finished ones not at all',
    [service(), ...mixed],
    lists({ addresses: ips(1), notReadyAddresses: ips(2) }),
  ],
  [
    'publishNotReadyAddresses lists unready and terminating pods as ready',
    [service({ publishNotReadyAddresses: true }), ...mixed],
    lists({ addresses: ips(1, 2, 3) }),
  ],
  [
    'a pod needs every label of the selector',
    [service({ selector: { ...WEB, v: '1' } }), pod('a')],
    lists(),
  ],
  [
    'a pod of another namespace is not selected',
    [service(), pod('a', meta({ namespace: 'other' }))],
    lists(),
  ],
  ['a Service without a selector gets no Endpoints', [service({ selector: null }), pod('a')], []],
  ['an ExternalName Service gets none either', [service({ type: 'ExternalName' }), pod('a')], []],
  [
    'a named port may differ from pod to pod',
    [
      service(NAMED),
      backend('a', '10.0.0.1', spec({ containers: [listening(81)] })),
      backend('b', '10.0.0.2', spec({ containers: [listening(82)] })),
    ],
    lists({ ports: [{ port: 81 }] }, { ports: [{ port: 82 }] }),
  ],
  [
    'a named port must have the same protocol',
    [service(NAMED), pod('a', spec({ containers: [listening(81, 'UDP')] }))],
    lists(),
  ],
  [
    "a sidecar's named port counts",
    [
      service(NAMED),
      pod('a', spec({ initContainers: [{ ...listening(81), restartPolicy: 'Always' }] })),
    ],
    lists({ ports: [{ port: 81 }] }),
  ],
  [
    "an init container's does not",
    [service(NAMED), pod('a', spec({ initContainers: [listening(81)] }))],
    lists(),
  ],
  [
    'a headless Service needs no ports, and is labeled',
    [service({ clusterIP: 'None', ports: null }), backend('a', '10.0.0.1')],
    {
      sent: {
        'POST endpoints/web': {
          subsets: [{ addresses: ips(1) }],
          ...labeled({ 'service.kubernetes.io/headless': '' }),
        },
      },
    },
  ],
  [
    'a hostname is listed only if the subdomain is the Service',
    [
      service(),
      backend('a', '10.0.0.1', spec({ hostname: 'h', subdomain: 'web' })),
      backend('b', '10.0.0.2', spec({ hostname: 'h', subdomain: 'db' })),
    ],
    lists({ addresses: [{ hostname: 'h' }, lacking('hostname')] }),
  ],
  [
    "the Service's labels are copied",
    [
      service({}, labeled(WEB)),
      stored(
        'Endpoints',
        'web',
        labeled({ 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' }),
      ),
    ],
    { sent: { 'PUT endpoints/web': labeled(WEB) } },
  ],
  [
    'Endpoints are deleted with their Service',
    [stored('Endpoints', 'web')],
    ['DELETE endpoints/web'],
  ],
]);

testChanges(endpointsController, [
  ...Object.entries({
    readiness: UNREADY,
    deletion: DELETING,
    phase: phase('Failed'),
    address: status({ podIP: '10.0.0.9' }),
    labels: labeled({ app: 'db' }),
  }).map(
    ([what, change]) =>
      [
        `a change of a pod's ${what} queues its Service`,
        [service(), pod('a')],
        pod('a', change),
        ['default/web'],
      ] as const,
  ),
  ["users' Endpoints without a Service are left alone", [], stored('Endpoints', 'web'), []],
]);

const slice = (name: string, manager = 'endpointslice-controller.k8s.io', ...more: object[]) =>
  stored(
    'EndpointSlice',
    name,
    ownedBy(service()),
    labeled({
      'kubernetes.io/service-name': 'web',
      'endpointslice.kubernetes.io/managed-by': manager,
    }),
    { addressType: 'IPv4' },
    ...more,
  );
const CREATE = 'POST endpointslices';
/** The outcome in which the last new slice has these endpoints. */
const publishes = (...endpoints: unknown[]) => ({ sent: { [CREATE]: { endpoints } } });
const zoned = node('n1', labeled({ 'topology.kubernetes.io/zone': 'z' }));

testSyncs(endpointSliceController, 'default/web', [
  [
    'a terminating pod that is unready is not serving',
    [service(), zoned, pod('a', DELETING, UNREADY)],
    publishes({
      zone: 'z',
      nodeName: 'n1',
      conditions: { ready: false, serving: false, terminating: true },
    }),
  ],
  ['there are no hints by default', [service(), zoned, pod('a')], publishes(lacking('hints'))],
  [
    'PreferClose hints at the zone',
    [service({ trafficDistribution: 'PreferClose' }), zoned, pod('a')],
    publishes({ hints: { forZones: [{ name: 'z' }] } }),
  ],
  [
    'PreferSameNode hints at the node',
    [service({ trafficDistribution: 'PreferSameNode' }), zoned, pod('a')],
    publishes({ hints: { forNodes: [{ name: 'n1' }] } }),
  ],
  [
    'a pod on an unknown node is skipped with an error',
    [service(), pod('a')],
    { failed: true, ...publishes() },
  ],
  [
    'publishNotReadyAddresses lists it anyway',
    [service({ publishNotReadyAddresses: true }), pod('a')],
    publishes({ nodeName: 'n1' }),
  ],
  [
    'a slice holds 100 endpoints',
    [service(), zoned, ...Array.from({ length: 101 }, (_, i) => backend(`p${i}`, `10.0.0.${i}`))],
    { writes: [CREATE, CREATE], ...publishes({}) },
  ],
  [
    'a placeholder is reused, and a second slice deleted',
    [service(), zoned, pod('a'), slice('s'), slice('t')],
    ['PUT endpointslices/s', 'DELETE endpointslices/t'],
  ],
  ["another manager's slice is left alone", [service(), slice('s', 'staff')], [CREATE]],
  [
    'a slice of an earlier Service with that name is replaced',
    [service({}, meta({ uid: 'new' })), slice('s')],
    [CREATE, 'DELETE endpointslices/s'],
  ],
  ['a Service that is being deleted gets no new slice', [service({}, DELETING)], []],
]);

test('no second slice is created while the cache lacks the first', () => {
  const bench = new ControllerBench(endpointSliceController, [service()]);
  bench.sync('default/web');
  expect(bench.sync('default/web')).toMatchObject({ writes: [], failed: true });
});

const manual = (...more: object[]) =>
  stored(
    'Endpoints',
    'web',
    { subsets: [{ addresses: ips(1), notReadyAddresses: ips(2) }] },
    ...more,
  );
const selectorless = service({ selector: null });

testSyncs(mirroringController, 'default/web', [
  [
    'mirrored addresses keep their readiness',
    [selectorless, manual()],
    publishes({ conditions: { ready: true } }, { conditions: { ready: false } }),
  ],
  [
    'skip-mirror turns mirroring off',
    [selectorless, manual(labeled({ 'endpointslice.kubernetes.io/skip-mirror': 'true' }))],
    [],
  ],
  [
    'a leader election record is not mirrored',
    [selectorless, manual(annotated({ 'control-plane.alpha.kubernetes.io/leader': '' }))],
    [],
  ],
  ['Endpoints without a Service are not mirrored', [manual()], []],
  [
    'a selector ends the mirroring',
    [service(), manual(), slice('s', 'endpointslicemirroring-controller.k8s.io')],
    ['DELETE endpointslices/s'],
  ],
  ['a few addresses cause no warning', [selectorless, manual()], { events: [] }],
]);
