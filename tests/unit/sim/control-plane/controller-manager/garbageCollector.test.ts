/** Tests the garbage collector with kinds that no other controller watches. */

import { describe, expect, it } from 'vitest';
import type { KubeEvent, KubeObject } from '../../../../../src/sim/kube/api/types';
import { RESOURCES } from '../../../../../src/sim/kube/controller-runtime/caches';
import {
  newControllerRef,
  STRATEGIC_PATCH_HEADERS,
} from '../../../../../src/sim/kube/controller-runtime/controllerRef';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const booted = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } } });
const [MANAGER = ''] = booted.findEntityIds(/^controllers\//);
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const schema = { openAPIV3Schema: { type: 'object' } };
// The custom kind shares its name with a built-in kind, as Knative's Service does.
booted.create(DEFINITIONS, {
  metadata: { name: 'services.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Service', plural: 'services' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
});
booted.runFor(1);

const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'a' }] } };
const KINDS = {
  job: ['/apis/batch/v1/namespaces/default/jobs', { spec: { template } }],
  map: ['/api/v1/namespaces/default/configmaps', {}],
  secret: ['/api/v1/namespaces/default/secrets', {}],
  lease: ['/apis/coordination.k8s.io/v1/namespaces/default/leases', {}],
  runtime: ['/apis/node.k8s.io/v1/runtimeclasses', { handler: 'a' }],
  event: ['/api/v1/namespaces/default/events', { involvedObject: { namespace: 'default' } }],
  custom: [
    '/apis/example.com/v1/namespaces/default/services',
    { apiVersion: 'example.com/v1', kind: 'Service' },
  ],
} as const;
type Kind = keyof typeof KINDS;

function createOwnerAndChild(ownerKind: Kind, childKind: Kind, more: object = {}) {
  const cluster = booted.fork();
  const make = (kind: Kind, metadata: object) =>
    cluster.create(KINDS[kind][0], { ...KINDS[kind][1], metadata });
  make(childKind, {
    name: 'child',
    ownerReferences: [newControllerRef(make(ownerKind, { name: 'owner' }))],
    ...more,
  });
  cluster.runFor(0.2);
  const [owner, child] = [`${KINDS[ownerKind][0]}/owner`, `${KINDS[childKind][0]}/child`];
  const codes = () => [owner, child].map((path) => cluster.request('GET', path).code);
  return { cluster, owner, child, codes };
}

function getMonitoredKinds({ world }: KubeCluster): string[] {
  const state = world.entities.get(MANAGER)?.state as ControllersState;
  return state.connection.informers.keys().filter((name) => !(name in RESOURCES));
}

describe.each<[Kind, Kind]>([
  ['job', 'map'],
  ['map', 'secret'],
  ['custom', 'custom'],
  ['runtime', 'lease'],
])('a %s that owns a %s', (ownerKind, childKind) => {
  it.each(['Background', 'Foreground', 'Orphan'])('is deleted: %s', (propagationPolicy) => {
    const { cluster, owner, child, codes } = createOwnerAndChild(ownerKind, childKind);
    expect(codes()).toEqual([200, 200]);
    cluster.request('DELETE', owner, { propagationPolicy });
    cluster.runFor(0.3);
    expect(codes()).toEqual([404, propagationPolicy === 'Orphan' ? 200 : 404]);
    expect(
      (cluster.request('GET', child).body as KubeObject).metadata.ownerReferences ?? [],
    ).toEqual([]);
  });
});

it.each<Kind>(['job', 'event'])(
  'a %s without dependents does not get stuck on the foreground finalizer',
  (kind) => {
    const { cluster, owner, codes } = createOwnerAndChild(kind, 'map', { ownerReferences: [] });
    cluster.request('DELETE', owner, { propagationPolicy: 'Foreground' });
    cluster.runFor(0.3);
    expect(codes()).toEqual([404, 200]);
  },
);

it('a foreground deletion waits until the dependent drops its owner reference', () => {
  const { cluster, owner, child, codes } = createOwnerAndChild('job', 'secret', {
    finalizers: ['a.b/c'],
  });
  cluster.request('DELETE', owner, { propagationPolicy: 'Foreground' });
  cluster.runFor(2);
  expect(codes()).toEqual([200, 200]);
  cluster.request(
    'PATCH',
    child,
    { metadata: { ownerReferences: null } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.runFor(0.3);
  expect(codes()).toEqual([404, 200]);
});

it('a new leader syncs all dependents before it finishes an orphaning deletion', () => {
  const { cluster, owner, codes } = createOwnerAndChild('map', 'secret');
  cluster.send(MANAGER, { type: 'STOP' });
  cluster.request('DELETE', owner, { propagationPolicy: 'Orphan' });
  cluster.send(MANAGER, { type: 'START' });
  cluster.runFor(22);
  expect(codes()).toEqual([404, 200]);
});

it('an owner of a kind that is not served is not treated as deleted', () => {
  const ownerReferences = [{ apiVersion: 'a.b/v1', kind: 'Pod', name: 'a', uid: 'a' }];
  expect(createOwnerAndChild('map', 'secret', { ownerReferences }).codes()).toEqual([200, 200]);
});

it('a cross-namespace owner reference gets its own object collected but not a sibling', () => {
  const { cluster, owner, child, codes } = createOwnerAndChild('map', 'map');
  const [reference] =
    (cluster.request('GET', child).body as KubeObject).metadata.ownerReferences ?? [];
  const metadata = { name: 'stray', ownerReferences: [reference] };
  const strays = ['/api/v1/namespaces/kube-public/configmaps', KINDS.runtime[0]] as const;
  cluster.create(strays[0], { metadata });
  cluster.create(strays[1], { metadata, handler: 'a' });
  cluster.runFor(0.3);
  // A dangling reference makes the collector examine the sibling.
  const ownerReferences = [{ ...reference, name: 'never', uid: 'never', controller: false }];
  cluster.request('PATCH', child, { metadata: { ownerReferences } }, STRATEGIC_PATCH_HEADERS);
  cluster.runFor(0.3);
  expect(codes()).toEqual([200, 200]);
  const warnings = cluster
    .listStored<KubeEvent>('/registry/events/')
    .filter(({ reason }) => reason === 'OwnerRefInvalidNamespace');
  expect(warnings.map(({ message }) => message)).toEqual(
    ['', 'kube-public'].map(
      (namespace) =>
        `ownerRef [v1/ConfigMap, namespace: ${namespace}, name: owner, uid: ${reference?.uid}] does not exist in namespace "${namespace}"`,
    ),
  );
  // A cluster-scoped object is never collected for a namespaced owner.
  cluster.request('DELETE', owner);
  cluster.runFor(0.3);
  expect(strays.map((path) => cluster.request('GET', `${path}/stray`).code)).toEqual([404, 200]);
});

it('two objects that own each other do not deadlock in foreground deletion', () => {
  const { cluster, owner, child, codes } = createOwnerAndChild('map', 'secret');
  const ownerReferences = [newControllerRef(cluster.request('GET', child).body as KubeObject)];
  cluster.request('PATCH', owner, { metadata: { ownerReferences } }, STRATEGIC_PATCH_HEADERS);
  cluster.request('DELETE', owner, { propagationPolicy: 'Foreground' });
  cluster.runFor(0.5);
  expect(codes()).toEqual([404, 404]);
});

it('a kind is watched from when it is first needed until it is no longer served', () => {
  expect(getMonitoredKinds(booted)).toEqual([]);
  const { cluster, codes } = createOwnerAndChild('custom', 'map');
  expect(getMonitoredKinds(cluster)).toEqual(['services.v1.example.com']);
  cluster.request('DELETE', `${DEFINITIONS}/services.example.com`);
  cluster.runFor(3);
  expect(codes()).toEqual([404, 404]);
  expect(getMonitoredKinds(cluster)).not.toContain('services.v1.example.com');
});
