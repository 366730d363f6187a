import { describe, expect, it } from 'vitest';
import { RESOURCES } from '../../../src/components/controllers/sim/machinery/caches';
import { referenceOf, STRATEGIC } from '../../../src/components/controllers/sim/machinery/owning';
import type { ControllersState } from '../../../src/components/controllers/types';
import type { KubeEvent, KubeObject } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

/** The garbage collector, with kinds that no controller follows. */

const booted = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } } });
const [MANAGER = ''] = booted.entities(/^controllers\//);
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const schema = { openAPIV3Schema: { type: 'object' } };
// It has the name of a built-in kind, as Knative's has.
booted.create(DEFINITIONS, {
  metadata: { name: 'services.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Service', plural: 'services' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
});
booted.for(1);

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

function family(above: Kind, below: Kind, more: object = {}) {
  const cluster = booted.fork();
  const make = (kind: Kind, metadata: object) =>
    cluster.create(KINDS[kind][0], { ...KINDS[kind][1], metadata });
  make(below, {
    name: 'child',
    ownerReferences: [referenceOf(make(above, { name: 'owner' }))],
    ...more,
  });
  cluster.for(0.2);
  const [owner, child] = [`${KINDS[above][0]}/owner`, `${KINDS[below][0]}/child`];
  const codes = () => [owner, child].map((path) => cluster.ask('GET', path).code);
  return { cluster, owner, child, codes };
}

function monitors({ world }: KubeCluster): string[] {
  const state = world.entities.get(MANAGER)?.state as ControllersState;
  return Object.keys(state.connection.informers).filter((name) => !(name in RESOURCES));
}

describe.each<[Kind, Kind]>([
  ['job', 'map'],
  ['map', 'secret'],
  ['custom', 'custom'],
  ['runtime', 'lease'],
])('a %s that owns a %s', (above, below) => {
  it.each(['Background', 'Foreground', 'Orphan'])('is deleted: %s', (propagationPolicy) => {
    const { cluster, owner, child, codes } = family(above, below);
    expect(codes()).toEqual([200, 200]);
    cluster.ask('DELETE', owner, { propagationPolicy });
    cluster.for(0.3);
    expect(codes()).toEqual([404, propagationPolicy === 'Orphan' ? 200 : 404]);
    expect((cluster.ask('GET', child).body as KubeObject).metadata.ownerReferences ?? []).toEqual(
      [],
    );
  });
});

it.each<Kind>(['job', 'event'])('a lone %s does not stick on a finalizer', (kind) => {
  const { cluster, owner, codes } = family(kind, 'map', { ownerReferences: [] });
  cluster.ask('DELETE', owner, { propagationPolicy: 'Foreground' });
  cluster.for(0.3);
  expect(codes()).toEqual([404, 200]);
});

it('an owner waits until its dependant lets go of it', () => {
  const { cluster, owner, child, codes } = family('job', 'secret', { finalizers: ['a.b/c'] });
  cluster.ask('DELETE', owner, { propagationPolicy: 'Foreground' });
  cluster.for(2);
  expect(codes()).toEqual([200, 200]);
  cluster.ask(
    'PATCH',
    child,
    { metadata: { ownerReferences: null } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.for(0.3);
  expect(codes()).toEqual([404, 200]);
});

it('a new leader knows all dependants before it lets an orphaning owner go', () => {
  const { cluster, owner, codes } = family('map', 'secret');
  cluster.tell(MANAGER, { type: 'STOP' });
  cluster.ask('DELETE', owner, { propagationPolicy: 'Orphan' });
  cluster.tell(MANAGER, { type: 'START' });
  cluster.for(22);
  expect(codes()).toEqual([404, 200]);
});

it('an owner of a kind that is not served is not taken for gone', () => {
  const ownerReferences = [{ apiVersion: 'a.b/v1', kind: 'Pod', name: 'a', uid: 'a' }];
  expect(family('map', 'secret', { ownerReferences }).codes()).toEqual([200, 200]);
});

it('a reference across namespaces costs its own object, and no sibling', () => {
  const { cluster, owner, child, codes } = family('map', 'map');
  const [reference] = (cluster.ask('GET', child).body as KubeObject).metadata.ownerReferences ?? [];
  const metadata = { name: 'stray', ownerReferences: [reference] };
  const strays = ['/api/v1/namespaces/kube-public/configmaps', KINDS.runtime[0]] as const;
  cluster.create(strays[0], { metadata });
  cluster.create(strays[1], { metadata, handler: 'a' });
  cluster.for(0.3);
  // A dangling reference has the collector look at the sibling.
  const ownerReferences = [{ ...reference, name: 'never', uid: 'never', controller: false }];
  cluster.ask('PATCH', child, { metadata: { ownerReferences } }, STRATEGIC);
  cluster.for(0.3);
  expect(codes()).toEqual([200, 200]);
  const warnings = cluster
    .stored<KubeEvent>('/registry/events/')
    .filter(({ reason }) => reason === 'OwnerRefInvalidNamespace');
  expect(warnings.map(({ message }) => message)).toEqual(
    ['', 'kube-public'].map(
      (namespace) =>
        `ownerRef [v1/ConfigMap, namespace: ${namespace}, name: owner, uid: ${reference?.uid}] does not exist in namespace "${namespace}"`,
    ),
  );
  // What lies in no namespace is never collected for such an owner.
  cluster.ask('DELETE', owner);
  cluster.for(0.3);
  expect(strays.map((path) => cluster.ask('GET', `${path}/stray`).code)).toEqual([404, 200]);
});

it('two that own each other do not wait for each other', () => {
  const { cluster, owner, child, codes } = family('map', 'secret');
  const ownerReferences = [referenceOf(cluster.ask('GET', child).body as KubeObject)];
  cluster.ask('PATCH', owner, { metadata: { ownerReferences } }, STRATEGIC);
  cluster.ask('DELETE', owner, { propagationPolicy: 'Foreground' });
  cluster.for(0.5);
  expect(codes()).toEqual([404, 404]);
});

it('a kind is watched from when it is needed until it is not served', () => {
  expect(monitors(booted)).toEqual([]);
  const { cluster, codes } = family('custom', 'map');
  expect(monitors(cluster)).toEqual(['services.v1.example.com']);
  cluster.ask('DELETE', `${DEFINITIONS}/services.example.com`);
  cluster.for(3);
  expect(codes()).toEqual([404, 404]);
  expect(monitors(cluster)).not.toContain('services.v1.example.com');
});
