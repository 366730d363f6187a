import { garbageCollector } from '../../../../../../src/sim/control-plane/controller-manager/controllers/garbageCollector';
import { testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  DELETING,
  meta,
  node,
  ownedBy,
  pod,
  stored,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const owner = (...more: object[]) => stored('ReplicaSet', 'web', WORKLOAD, ...more);
const other = stored('ReplicaSet', 'other', WORKLOAD);
const dependent = (...more: object[]) => pod('a', ownedBy(owner()), ...more);
const deletedOwner = (...finalizers: string[]) => owner(DELETING, meta({ finalizers }));
const nonBlockingDependent = dependent(
  meta({
    ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'uid-web' }],
  }),
);
const deletes = (propagationPolicy: string) => ({
  sent: { 'DELETE pods/a': { propagationPolicy, preconditions: { uid: 'uid-a' } } },
});

testSyncs(garbageCollector, 'pods/default/a', [
  [
    'a dependent without an owner is deleted in the background',
    [dependent()],
    deletes('Background'),
  ],
  [
    'an owner with the same name and another UID is no owner',
    [owner(meta({ uid: 'new' })), dependent()],
    ['DELETE pods/a'],
  ],
  [
    'an owner that only the server knows is an owner',
    [dependent()],
    [],
    { replies: { 'GET replicasets/web': owner() } },
  ],
  [
    'an error does not prove that the owner is gone',
    [dependent()],
    { writes: [], failed: true },
    { replies: { 'GET replicasets/web': 500 } },
  ],
  ['a dependent is not deleted twice', [dependent(DELETING)], []],
  [
    "a dependent's own orphan finalizer is honored",
    [dependent(meta({ finalizers: ['orphan'] }))],
    deletes('Orphan'),
  ],
  [
    'an owner that waits for another finalizer keeps its dependents',
    [deletedOwner('a/b'), dependent()],
    [],
  ],
  [
    'the foreground finalizer means nothing before the deletion',
    [owner(meta({ finalizers: ['foregroundDeletion'] })), dependent()],
    [],
  ],
  [
    'a foreground deletion cascades in the foreground',
    [deletedOwner('foregroundDeletion'), dependent(), pod('b', ownedBy(pod('a')))],
    deletes('Foreground'),
  ],
  [
    'a dependent with a second owner only lets go of the waiting one',
    [deletedOwner('foregroundDeletion'), other, pod('a', ownedBy(owner(), other))],
    {
      writes: ['PATCH pods/a'],
      sent: { 'PATCH pods/a': meta({ ownerReferences: [{ uid: 'uid-web' }] }) },
    },
  ],
  ['an owner that is simply gone causes no warning', [dependent()], { events: [] }],
  [
    'an owner in another namespace does',
    [owner(meta({ namespace: 'other' })), dependent()],
    { events: ['OwnerRefInvalidNamespace'] },
    { replies: { 'GET replicasets/web': 404 } },
  ],
  [
    'a dependent keeps blocking unless there may be a cycle',
    [deletedOwner('foregroundDeletion'), dependent(), pod('b', ownedBy(pod('a')))],
    ['DELETE pods/a'],
  ],
]);

testSyncs(garbageCollector, 'nodes/n1', [
  [
    'a cluster-scoped object with a namespaced owner is never collected',
    [node('n1', ownedBy(owner()))],
    [],
  ],
]);

testSyncs(garbageCollector, 'replicasets/default/web', [
  [
    'a blocking dependent holds its owner',
    [deletedOwner('foregroundDeletion'), dependent()],
    { writes: [], queued: ['pods/default/a'] },
  ],
  [
    'a dependent without blockOwnerDeletion does not, and other finalizers stay',
    [deletedOwner('foregroundDeletion', 'a/b'), nonBlockingDependent],
    { sent: { 'PATCH replicasets/web': meta({ finalizers: ['a/b'] }) } },
  ],
  [
    'the orphan finalizer stays until the dependents are released',
    [deletedOwner('orphan'), dependent()],
    { writes: ['PATCH pods/a'], failed: true },
    { replies: { 'PATCH pods/a': 500 } },
  ],
  [
    'a dependent that is gone need not be released',
    [deletedOwner('orphan'), dependent()],
    ['PATCH pods/a', 'PATCH replicasets/web'],
    { replies: { 'PATCH pods/a': 404 } },
  ],
  [
    'a dependent with two owners blocks too',
    [deletedOwner('foregroundDeletion'), other, pod('a', ownedBy(other, owner()))],
    [],
  ],
]);

testChanges(garbageCollector, [
  [
    'an owner that is replaced queues its dependents',
    [owner(), dependent()],
    owner(meta({ uid: 'new' })),
    ['pods/default/a'],
  ],
  ['a new reference to a missing owner is checked', [pod('a')], dependent(), ['pods/default/a']],
  [
    'a dependent that stops blocking queues its owner',
    [deletedOwner('foregroundDeletion'), dependent()],
    nonBlockingDependent,
    ['replicasets/default/web', 'pods/default/a'],
  ],
  [
    'an update is checked if one of two owners is missing',
    [other, pod('a', ownedBy(owner(), other))],
    pod('a', ownedBy(owner(), other)),
    ['pods/default/a'],
  ],
]);
