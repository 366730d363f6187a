import { namespaceController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/namespace';
import { testChanges, testSyncs } from '../../../../../support/controllerBench';
import { ago, meta, pod, spec, stored } from '../../../../../support/kubeObjects';

const namespace = (seconds = 0, finalizers = ['kubernetes']) =>
  stored('Namespace', 'default', meta({ deletionTimestamp: ago(seconds) }), spec({ finalizers }));
const resources = [
  ['pods', 'Namespaced', 'delete'],
  ['configmaps', 'Namespaced', 'delete'],
  ['bindings', 'Namespaced', 'create'],
  ['nodes', 'Cluster', 'delete'],
].map(([resource, scope, verb]) => ({ resource, scope, verbs: [verb] }));
const groups = (name: string, version: object) => ({
  items: [{ metadata: { name }, versions: [{ version: 'v1', ...version }] }],
});
const STATUS = 'PUT namespaces/default/status';
const FINALIZE = 'PUT namespaces/default/finalize';
const EMPTYING = ['DELETE pods', 'DELETE configmaps', STATUS];

testSyncs(
  namespaceController,
  'default',
  [
    [
      'an empty namespace loses only the kubernetes finalizer',
      [namespace(0, ['kubernetes', 'a/b'])],
      { writes: [...EMPTYING, FINALIZE], sent: { [FINALIZE]: spec({ finalizers: ['a/b'] }) } },
    ],
    [
      'a new namespace of the same name is left alone',
      [namespace()],
      [],
      {
        replies: {
          'GET namespaces/default': stored(
            'Namespace',
            'default',
            spec({ finalizers: ['kubernetes'] }),
          ),
        },
      },
    ],
    [
      'pods go first, and are checked after half their grace period',
      [namespace(), pod('a')],
      { writes: ['DELETE pods', STATUS], queued: ['default +16'] },
    ],
    [
      'a pod that outlasts its grace period is an error',
      [namespace(31), pod('a')],
      { failed: true },
    ],
    [
      'content with a finalizer is checked after 8 s',
      [namespace(), stored('ConfigMap', 'c', meta({ finalizers: ['a/b'] }))],
      { writes: EMPTYING, queued: ['default +8'] },
    ],
    [
      'a failed deletion keeps the namespace',
      [namespace()],
      { writes: EMPTYING, failed: true },
      { replies: { 'DELETE configmaps': 500 } },
    ],
    [
      'an unavailable API group keeps the namespace',
      [namespace()],
      { writes: EMPTYING, failed: true },
      { replies: { 'GET /apis': groups('metrics.k8s.io', { freshness: 'Stale' }) } },
    ],
  ],
  { replies: { 'GET /api': groups('', { resources }), 'GET /apis': { items: [] } } },
);

testChanges(namespaceController, [['deletion begins after 5 s', [], namespace(), ['default +5']]]);
