import { expect, test } from 'vitest';
import { daemonSetController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/daemonset/index';
import { checkNodeFit } from '../../../../../../src/sim/control-plane/controller-manager/controllers/daemonset/planning';
import type { DaemonSet, KubeObject } from '../../../../../../src/sim/kube/api/types';
import { ControllerBench, testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  createdAgo,
  DELETING,
  labeled,
  node,
  onNode,
  ownedBy,
  phase,
  pod,
  spec,
  status,
  stored,
  TEMPLATE,
  tainted,
  UNREADY,
  WEB,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const daemonSet = (...more: object[]) => stored<DaemonSet>('DaemonSet', 'web', WORKLOAD, ...more);
const OWNED = ownedBy(daemonSet());
const hashed = (hash: string) => labeled({ ...WEB, 'controller-revision-hash': hash });
/** The revision `new` has the DaemonSet's current template. */
const revision = (hash: string, number: number) =>
  stored('ControllerRevision', hash, OWNED, hashed(hash), {
    revision: number,
    data:
      hash === 'new' ? spec({ template: { ...daemonSet().spec.template, $patch: 'replace' } }) : {},
  });
const daemon = (name: string, on: string, hash = 'new', ...more: object[]) =>
  pod(name, OWNED, onNode(on), hashed(hash), ...more);
const withNodeAndRevisions = (...objects: KubeObject[]) => [
  revision('old', 2),
  revision('new', 3),
  node('n1'),
  ...objects,
];
const STATUS = 'PUT daemonsets/web/status';
const reports = (fields: object) => ({ sent: { [STATUS]: status(fields) } });
const rolling = (maxSurge: number | string, maxUnavailable: number | string) =>
  daemonSet(spec({ updateStrategy: { rollingUpdate: { maxSurge, maxUnavailable } } }));
const twoOld = [node('n2'), daemon('a', 'n1', 'old'), daemon('b', 'n2', 'old')];

testSyncs(daemonSetController, 'default/web', [
  [
    'of two pods on a node the oldest stays',
    withNodeAndRevisions(daemonSet(), daemon('a', 'n1', 'new', createdAgo(1)), daemon('b', 'n1')),
    ['DELETE pods/a', STATUS],
  ],
  [
    'a terminating pod is not replaced before it is gone',
    withNodeAndRevisions(daemonSet(), daemon('a', 'n1', 'new', DELETING)),
    [STATUS],
  ],
  [
    'a deleted pod that has terminated is replaced',
    withNodeAndRevisions(daemonSet(), daemon('a', 'n1', 'new', DELETING, phase('Failed'))),
    ['POST pods', STATUS],
  ],
  [
    'a pod that has succeeded is deleted',
    withNodeAndRevisions(daemonSet(), daemon('a', 'n1', 'new', phase('Succeeded'))),
    ['DELETE pods/a', STATUS],
  ],
  [
    'a bound pod of a deleted node is left to the pod garbage collector',
    withNodeAndRevisions(daemonSet(), daemon('a', 'n1'), daemon('b', 'gone')),
    { writes: [STATUS], ...reports({ numberMisscheduled: 0, desiredNumberScheduled: 1 }) },
  ],
  [
    'an unbound pod for a deleted node is deleted',
    withNodeAndRevisions(
      daemonSet(),
      daemon('a', 'n1'),
      daemon(
        'b',
        '',
        'new',
        spec({
          affinity: {
            nodeAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: {
                nodeSelectorTerms: [
                  { matchFields: [{ key: 'metadata.name', operator: 'In', values: ['gone'] }] },
                ],
              },
            },
          },
        }),
      ),
    ),
    ['DELETE pods/b', STATUS],
  ],
  [
    'a pod under a NoSchedule taint stays, and is misscheduled',
    withNodeAndRevisions(daemonSet(), node('n1', tainted('k', 'NoSchedule')), daemon('a', 'n1')),
    { writes: [STATUS], ...reports({ numberMisscheduled: 1, currentNumberScheduled: 0 }) },
  ],
  [
    'the status counts updated and ready pods',
    withNodeAndRevisions(
      daemonSet(spec({ updateStrategy: { type: 'OnDelete' } })),
      ...twoOld,
      daemon('b', 'n2', 'new', UNREADY),
    ),
    reports({ updatedNumberScheduled: 1, numberReady: 1, numberUnavailable: 1 }),
  ],
  [
    'a percentage of maxUnavailable rounds up',
    withNodeAndRevisions(rolling(0, '51%'), ...twoOld),
    ['DELETE pods/a', 'DELETE pods/b', STATUS],
  ],
  [
    'an unavailable new pod uses up maxUnavailable',
    withNodeAndRevisions(daemonSet(), ...twoOld, daemon('a', 'n1', 'new', UNREADY)),
    [STATUS],
  ],
  [
    'unavailable old pods are replaced regardless',
    withNodeAndRevisions(
      daemonSet(),
      node('n2'),
      daemon('a', 'n1', 'old', UNREADY),
      daemon('b', 'n2', 'old', UNREADY),
    ),
    ['DELETE pods/a', 'DELETE pods/b', STATUS],
  ],
  [
    'a surge creates before it deletes',
    withNodeAndRevisions(rolling(1, 0), ...twoOld),
    ['POST pods', STATUS],
  ],
  [
    'a percentage of maxSurge rounds up',
    withNodeAndRevisions(rolling('51%', 0), ...twoOld),
    ['POST pods', 'POST pods', STATUS],
  ],
  [
    'an unready new pod uses up maxSurge, and the old pod stays',
    withNodeAndRevisions(rolling(1, 0), ...twoOld, daemon('c', 'n1', 'new', UNREADY)),
    [STATUS],
  ],
  [
    'the old pod goes once the new one is available',
    withNodeAndRevisions(rolling(1, 0), ...twoOld, daemon('c', 'n1')),
    ['DELETE pods/a', STATUS],
  ],
  [
    'an unready old pod goes at once in a surge',
    withNodeAndRevisions(
      rolling(1, 0),
      daemon('a', 'n1', 'old', UNREADY),
      daemon('c', 'n1', 'new', UNREADY),
    ),
    ['DELETE pods/a', STATUS],
  ],
  [
    'the oldest revision beyond the limit is pruned',
    withNodeAndRevisions(
      revision('z', 1),
      daemonSet(spec({ revisionHistoryLimit: 1 })),
      daemon('a', 'n1'),
    ),
    [STATUS, 'DELETE controllerrevisions/z'],
  ],
  [
    "a pod's revision is not pruned",
    withNodeAndRevisions(
      daemonSet(spec({ revisionHistoryLimit: 0, updateStrategy: { type: 'OnDelete' } })),
      daemon('a', 'n1', 'old'),
    ),
    [STATUS],
  ],
  [
    'a pod on a node that no longer matches is deleted',
    withNodeAndRevisions(daemonSet(), node('n1', tainted('k', 'NoExecute')), daemon('a', 'n1')),
    ['DELETE pods/a', STATUS],
  ],
  [
    'a terminating pod is not deleted again',
    withNodeAndRevisions(
      daemonSet(),
      node('n1', tainted('k', 'NoExecute')),
      daemon('a', 'n1', 'new', DELETING),
    ),
    [STATUS],
  ],
  [
    'a terminating old pod uses up maxUnavailable',
    withNodeAndRevisions(daemonSet(), ...twoOld, daemon('a', 'n1', 'old', DELETING)),
    [STATUS],
  ],
  [
    'nodes that need no pod do not use up maxUnavailable',
    withNodeAndRevisions(daemonSet(), ...twoOld, node('n3', tainted('k', 'NoSchedule'))),
    ['DELETE pods/a', STATUS],
  ],
  [
    'a failed pod on a node is not mistaken for its surge',
    withNodeAndRevisions(
      rolling(1, 0),
      daemon('a', 'n1'),
      daemon('b', 'n1', 'new', phase('Failed')),
    ),
    ['DELETE pods/b', STATUS],
  ],
]);

test.each([
  ['disk-pressure', false, true],
  ['memory-pressure', false, true],
  ['pid-pressure', false, true],
  ['unschedulable', false, true],
  ['network-unavailable', false, false],
  ['network-unavailable', true, true],
  ['not-ready', false, false],
])(
  'on a node with %s:NoSchedule, a daemon pod with hostNetwork %s is created: %s',
  (key, hostNetwork, shouldRun) => {
    const fit = checkNodeFit(
      { ...TEMPLATE.spec, hostNetwork },
      node('n1', tainted(`node.kubernetes.io/${key}`, 'NoSchedule')),
    );
    expect(fit).toEqual({ shouldRun, shouldContinueRunning: true });
  },
);

test('a failed creation is not waited for, and a successful one is', () => {
  const createsAgain = (replies = {}) => {
    const bench = new ControllerBench(daemonSetController, withNodeAndRevisions(daemonSet()), {
      replies,
    });
    bench.sync('default/web');
    return bench.sync('default/web').writes.includes('POST pods');
  };
  expect([createsAgain({ 'POST pods': 403 }), createsAgain()]).toEqual([true, false]);
});

const selective = daemonSet(spec({ template: spec({ nodeSelector: WEB }) }));

testChanges(daemonSetController, [
  [
    'a node that gets the label is synced',
    [selective, node('n1')],
    node('n1', labeled(WEB)),
    ['default/web'],
  ],
  [
    'a node that loses the label is synced',
    [selective, node('n1', labeled(WEB))],
    node('n1'),
    ['default/web'],
  ],
  ['a new node without the label is not', [selective], node('n1'), []],
]);
