/** Expected values follow kubectl's pkg/cmd/delete. */

import { createLineTests } from '../../../../support/lineCases';
import { createPod, createStillCluster, read } from './stillCluster';

const testLines = createLineTests(() =>
  createStillCluster(createPod('p'), 'kubectl create cm a', 'kubectl create cm b'),
);

/** Deletes the pod with these flags, and prints a field of its metadata in brackets. */
const deleteAndRead = (flags: string, path: string) => [
  `kubectl delete pod p --wait=false ${flags}`,
  read('pod p', `[{.metadata.${path}}]`),
];
const GRACE = 'deletionGracePeriodSeconds';

testLines([
  ["without a flag, the grace period is the pod's own", deleteAndRead('', GRACE), '[30]'],
  ['--grace-period replaces it', deleteAndRead('--grace-period=7', GRACE), '[7]'],
  ['a negative grace period is ignored', deleteAndRead('--grace-period=-5', GRACE), '[30]'],
  ['--now is one second', deleteAndRead('--now', GRACE), '[1]'],
  [
    '--grace-period=0 without --force is one second',
    deleteAndRead('--grace-period=0', GRACE),
    '[1]',
  ],
  [
    '--force removes the pod at once, with a warning',
    'kubectl delete pod p --force',
    /^pod "p" force deleted from default namespace\nWarning: Immediate deletion/,
  ],
  [
    '--force goes with --grace-period=0',
    'kubectl delete pod p --force --grace-period=0',
    /^pod "p" force deleted/,
  ],
  [
    '--force refuses a longer grace period',
    'kubectl delete pod p --force --grace-period=1',
    /greater than 0 cannot be specified together/,
  ],
  [
    '--now refuses a grace period',
    'kubectl delete pod p --now --grace-period=3',
    /--now and --grace-period cannot be/,
  ],
  ['the default cascade is in the background', deleteAndRead('', 'finalizers'), '[]'],
  [
    '--cascade=foreground adds its finalizer',
    deleteAndRead('--cascade=foreground', 'finalizers'),
    '[["foregroundDeletion"]]',
  ],
  ['--cascade=false means orphan', deleteAndRead('--cascade=false', 'finalizers'), '[["orphan"]]'],
  ['--cascade=true means background', deleteAndRead('--cascade=true', 'finalizers'), '[]'],
  [
    'any other cascade is refused',
    'kubectl delete cm a --cascade=all',
    /invalid cascade value \(all\)/,
  ],
  ['--all refuses a selector', 'kubectl delete cm --all -l a=b', /found a non empty selector/],
  [
    '--all refuses a field selector',
    'kubectl delete cm --all --field-selector metadata.name=a',
    /cannot set --all and --field-selector/,
  ],
  ['--all refuses a name', 'kubectl delete cm a --all', /name cannot be provided/],
  ['a selector refuses a name', 'kubectl delete cm a -l a=b', /name cannot be provided/],
  [
    'a field selector chooses the objects',
    'kubectl delete cm --field-selector metadata.name=b -o name',
    'configmap/b',
  ],
  [
    'a missing object does not stop the others',
    'kubectl delete cm no b -o name; echo $?',
    'configmap/b\n1\nError from server (NotFound): configmaps "no" not found',
  ],
  [
    '--ignore-not-found hides no other error',
    'kubectl delete cm a --ignore-not-found --as=jane',
    /Forbidden/,
  ],
  [
    'a server dry run does not wait',
    'kubectl delete pod p --dry-run=server',
    'pod "p" deleted from default namespace (server dry run)',
  ],
  [
    '-n with a cluster-scoped object warns',
    'kubectl delete node node-a -n a --dry-run=client',
    /Warning: deleting cluster-scoped resources/,
  ],
  [
    'all objects are deleted before the wait, which --timeout ends',
    'kubectl delete pod/p cm/a --timeout=1s -o name',
    'pod/p\nconfigmap/a\nerror: timed out waiting for the condition on pods/p',
  ],
  [
    'a user who may only delete does not wait',
    [
      'kubectl create role r --verb=delete --resource=pods',
      'kubectl create rolebinding r --role=r --user=jane',
      'kubectl delete pod p --as=jane -o name; echo $?',
    ],
    'pod/p\n0',
  ],
]);
