/** Expected values follow kubectl's pkg/polymorphichelpers, pkg/cmd/rollout and pkg/cmd/scale. */

import { describe } from 'vitest';
import { KubeCluster } from '../../../../support/kubeCluster';
import { createLineTests, runLines } from '../../../../support/lineCases';
import { createStillCluster, createWorkload, patch, read, setStatus } from './stillCluster';

const testStill = createLineTests(() =>
  createStillCluster(
    createWorkload('Deployment', 'web', { replicas: 3 }),
    createWorkload('StatefulSet', 'db', { replicas: 3 }),
    createWorkload('DaemonSet', 'agent'),
  ),
);

const ask = (target: string) => `kubectl rollout status ${target} --watch=false`;
/**
 * Sets a status and asks `rollout status`. `web`, `agent` and `db` below do so for one workload.
 */
const withStatus = (target: string, status: object) => [
  setStatus(target, { observedGeneration: 1, ...status }),
  ask(target),
];
const web = (replicas: number, updatedReplicas: number, availableReplicas: number, more = {}) =>
  withStatus('deploy/web', {
    replicas,
    updatedReplicas,
    readyReplicas: replicas,
    availableReplicas,
    ...more,
  });
const agent = (updatedNumberScheduled: number, numberAvailable: number) =>
  withStatus('ds/agent', {
    desiredNumberScheduled: 3,
    numberReady: 3,
    updatedNumberScheduled,
    numberAvailable,
  });
const db = (readyReplicas: number, updatedReplicas: number, observedGeneration = 1) =>
  withStatus('sts/db', { replicas: 3, readyReplicas, updatedReplicas, observedGeneration });
const PARTITION = patch('sts/db', {
  spec: { updateStrategy: { rollingUpdate: { partition: 2 } } },
});
const STUCK = {
  conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }],
};

describe('rollout status', () => {
  testStill([
    [
      'a Deployment first waits for its new replicas',
      web(4, 2, 1),
      /2 out of 3 new replicas have been updated/,
    ],
    [
      'a Deployment then waits for the old replicas to go',
      web(4, 3, 1),
      /1 old replicas are pending termination/,
    ],
    [
      'a Deployment last waits for the new replicas to be available, not only ready',
      web(3, 3, 2),
      /2 of 3 updated replicas are available/,
    ],
    [
      'a missed progress deadline is an error',
      web(4, 2, 1, STUCK),
      'error: deployment "web" exceeded its progress deadline',
    ],
    [
      'the deadline of an earlier generation is not',
      web(3, 3, 3, { ...STUCK, observedGeneration: 0 }),
      'Waiting for deployment spec update to be observed...',
    ],
    [
      '--revision fails for another revision',
      [
        'kubectl annotate deploy/web deployment.kubernetes.io/revision=2',
        `${ask('deploy/web')} --revision=1`,
      ],
      /desired revision \(1\) is different from the running revision \(2\)/,
    ],
    [
      'a DaemonSet waits for its controller',
      ask('ds/agent'),
      'Waiting for daemon set spec update to be observed...',
    ],
    [
      'a DaemonSet waits for a new pod on each node',
      agent(2, 1),
      /2 out of 3 new pods have been updated/,
    ],
    [
      'a DaemonSet waits until they are available',
      agent(3, 2),
      /2 of 3 updated pods are available/,
    ],
    [
      'OnDelete has no status',
      [patch('ds/agent', { spec: { updateStrategy: { type: 'OnDelete' } } }), ask('ds/agent')],
      /only available for RollingUpdate/,
    ],
    [
      'a StatefulSet waits for its newest generation',
      [PARTITION, ...db(3, 3)],
      'Waiting for statefulset spec update to be observed...',
    ],
    ['a StatefulSet waits for ready pods first', db(1, 0), 'Waiting for 2 pods to be ready...'],
    [
      'a partition waits for the ordinals from it up',
      [PARTITION, ...db(3, 0, 2)],
      /0 out of 1 new pods have been updated/,
    ],
    [
      'a partition waits for no others',
      [PARTITION, ...db(3, 1, 2)],
      'partitioned roll out complete: 1 new pods have been updated...',
    ],
  ]);
});

describe('pause and restart', () => {
  testStill([
    ['only a Deployment can be paused', 'kubectl rollout pause sts/db', /pausing is not supported/],
    [
      'a paused Deployment cannot be restarted',
      ['kubectl rollout pause deploy/web', 'kubectl rollout restart deploy/web'],
      /can't restart paused deployment/,
    ],
    [
      'a DaemonSet is restarted by an annotation of its template',
      [
        'kubectl rollout restart ds/agent',
        read('ds/agent', '{.spec.template.metadata.annotations}'),
      ],
      /kubectl.kubernetes.io\/restartedAt/,
    ],
  ]);
});

const scale = (flags: string) => `kubectl scale deploy/web ${flags}`;
const REPLICAS = read('deploy/web', '{.spec.replicas}');

describe('scale', () => {
  testStill([
    ['zero is a size', [scale('--replicas=0'), REPLICAS], '0'],
    [
      'a precondition that holds lets it scale',
      [scale('--replicas=1 --current-replicas=3'), REPLICAS],
      '1',
    ],
    [
      'zero is a precondition',
      scale('--replicas=1 --current-replicas=0'),
      /Expected replicas to be 0, was 3/,
    ],
    [
      'a stale resource version stops it',
      scale('--replicas=1 --resource-version=1'),
      /Expected resource version to be 1/,
    ],
    [
      'a resource version is for one object',
      scale('sts/db --replicas=1 --resource-version=1'),
      /with multiple resources/,
    ],
    [
      'a dry run changes nothing',
      [
        scale('--replicas=1 --dry-run=client'),
        scale('--replicas=1 --dry-run=server --timeout=1s'),
        scale('--replicas=1 --current-replicas=3 --dry-run=server'),
        REPLICAS,
      ],
      '3',
    ],
    [
      '--timeout waits for the pods',
      `${scale('--replicas=1 --timeout=1s')} 2>/dev/null; echo $?`,
      '1',
    ],
    [
      'a missing object fails the command after the others are scaled',
      `${scale('deploy/no --replicas=1')}; echo $?`,
      /^deployment.apps\/web scaled\n1\n.*"no" not found/,
    ],
  ]);
});

const revise = (n: number) =>
  `${patch('deploy/web', {
    metadata: { annotations: { 'kubernetes.io/change-cause': `c${n}` } },
    spec: { template: { spec: { containers: [{ name: 'c', image: `nginx:${n}` }] } } },
  })}; sleep 0.5`;
const testRevised = createLineTests(() =>
  runLines(new KubeCluster({ ready: 5 }), [
    `${createWorkload('Deployment', 'web', { replicas: 0 })}; sleep 0.5`,
    revise(2),
    revise(3),
  ]),
);
const undo = (flags = '') => `kubectl rollout undo deploy/web ${flags}`;
const IMAGE = read('deploy/web', '{.spec..image}');

describe('rollout undo', () => {
  testRevised([
    ['it goes to the previous revision, not the first', [undo(), IMAGE], 'nginx:2'],
    [
      'the restored revision gets the next number and keeps its cause',
      [`${undo()}; sleep 0.5`, 'kubectl rollout history deploy/web'],
      /\n1 +<none>\n3 +c3\n4 +c2$/,
    ],
    [
      'it restores no pod-template-hash',
      [undo('--to-revision=1'), read('deploy/web', '{.spec.template.metadata.labels}')],
      '{"app":"web"}',
    ],
    ['the current revision is skipped', undo('--to-revision=3'), /skipped rollback/],
    [
      'a paused Deployment is refused',
      ['kubectl rollout pause deploy/web', undo()],
      /cannot rollback a paused deployment/,
    ],
    ['a server dry run changes nothing', [undo('--dry-run=server'), IMAGE], 'nginx:3'],
    [
      'a client dry run only shows the previous template',
      `${undo('--dry-run=client')}; ${IMAGE}`,
      /Image:\s+nginx:2.*nginx:3$/s,
    ],
    [
      'a negative revision is refused',
      undo('--to-revision=-1'),
      /unable to find specified revision -1/,
    ],
    [
      'a ReplicaSet that only has the labels is no revision',
      [
        patch('$(kubectl get rs -o name)', {
          metadata: {
            ownerReferences: [
              { apiVersion: 'v1', kind: 'Node', name: 'node-a', uid: 'UID', controller: true },
            ],
          },
        }).replace('UID', `'$(${read('node node-a', '{.metadata.uid}')})'`),
        undo('--to-revision=2'),
      ],
      /unable to find specified revision 2/,
    ],
  ]);
});
