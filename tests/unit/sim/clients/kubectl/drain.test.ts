/** Expected values follow kubectl's pkg/drain and pkg/cmd/drain. */

import { describe } from 'vitest';
import { createLineTests } from '../../../../support/lineCases';
import {
  createPod,
  createStillCluster,
  createWorkload,
  pipeTo,
  read,
  setStatus,
} from './stillCluster';

const ownedBy = (kind: string, name: string, controller = true) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: 'u', controller }],
});
const MANAGED = ownedBy('ReplicaSet', 'web');
const SCRATCH = { volumes: [{ name: 'v', emptyDir: {} }] };

const testLines = createLineTests(() =>
  createStillCluster(
    pipeTo('create', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } }),
    'kubectl cordon n1',
    createWorkload('DaemonSet', 'agent'),
  ),
);

const drain = (flags = '') => `kubectl drain n1 ${flags} 2>&1 | grep -v cordoned`;
const plan = (flags = '') => drain(`--dry-run=client ${flags}`);
const EVICTED = 'evicting pod default/p (dry run)\nnode/n1 drained (dry run)';
const finish = (phase: string) => setStatus('pod p', { phase });

describe('the pods that a drain takes', () => {
  testLines([
    [
      'a Failed pod without a controller needs no --force',
      [createPod('p'), finish('Failed'), plan()],
      EVICTED,
    ],
    [
      'a Succeeded pod needs neither --force nor --delete-emptydir-data',
      [createPod('p', {}, SCRATCH), finish('Succeeded'), plan()],
      EVICTED,
    ],
    [
      'a finished pod of a DaemonSet is evicted',
      [createPod('p', ownedBy('DaemonSet', 'agent')), finish('Failed'), plan()],
      EVICTED,
    ],
    [
      'an owner that is not the controller does not manage a pod',
      [createPod('p', ownedBy('ReplicaSet', 'web', false)), plan()],
      /declare no controller \(use --force/,
    ],
    [
      '--force does not cover a DaemonSet that exists',
      [createPod('p', ownedBy('DaemonSet', 'agent')), plan('--force')],
      /use --ignore-daemonsets/,
    ],
    [
      '--ignore-daemonsets leaves the pod, whatever its volumes',
      [createPod('p', ownedBy('DaemonSet', 'agent'), SCRATCH), plan('--ignore-daemonsets')],
      'Warning: ignoring DaemonSet-managed Pods: default/p\nnode/n1 drained (dry run)',
    ],
    [
      'a pod whose DaemonSet is gone stops the drain',
      [createPod('p', ownedBy('DaemonSet', 'gone')), plan('--ignore-daemonsets')],
      /cannot delete daemonsets.apps "gone" not found/,
    ],
    [
      '--force evicts a pod whose DaemonSet is gone',
      [createPod('p', ownedBy('DaemonSet', 'gone')), plan('--force')],
      EVICTED,
    ],
    [
      'a mirror pod is left without a word',
      [createPod('p', { annotations: { 'kubernetes.io/config.mirror': 'x' } }), plan()],
      'node/n1 drained (dry run)',
    ],
    [
      '--force does not cover local storage',
      [
        createPod('p', MANAGED, {
          volumes: [{ name: 'h', hostPath: { path: '/a' } }, ...SCRATCH.volumes],
        }),
        plan('--force'),
      ],
      /use --delete-emptydir-data/,
    ],
    [
      'a hostPath volume is not local storage',
      [createPod('p', MANAGED, { volumes: [{ name: 'h', hostPath: { path: '/a' } }] }), plan()],
      EVICTED,
    ],
    [
      '--pod-selector hides the other pods',
      [
        createPod('p', { ...MANAGED, labels: { a: 'b' } }),
        createPod('bare'),
        plan('--pod-selector a=b'),
      ],
      EVICTED,
    ],
    [
      '--pod-selector must be a selector',
      plan('--pod-selector "a in"'),
      /must be a valid label selector/,
    ],
  ]);
});

const REMAINING = read('pods', '{..metadata.name}/{..deletionGracePeriodSeconds}');
const GUARDED = [
  createPod('p', { ...MANAGED, labels: { a: 'b' } }),
  setStatus('pod p', { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }),
  'kubectl create pdb b --selector a=b --min-available 1',
];

describe('the evictions', () => {
  testLines([
    [
      'one pod that may not go keeps all others',
      [
        createPod('p', MANAGED),
        createPod('q'),
        `kubectl drain n1 &>/dev/null; echo $?; ${REMAINING}`,
      ],
      '1\np q/',
    ],
    [
      'a server dry run evicts nothing and waits for nothing',
      [createPod('p', MANAGED), `${drain('--dry-run=server')}; ${REMAINING}`],
      /^evicting pod default\/p \(server dry run\)\n.*drained \(server dry run\)\np\/$/s,
    ],
    [
      'a pod gets its own grace period, and --timeout ends the wait',
      [createPod('p', MANAGED), `${drain('--timeout=1s')}; ${REMAINING}`],
      /error when waiting for pod "p".*pending nodes to be drained.*\np\/30$/s,
    ],
    [
      '--grace-period=0 removes a pod at once',
      [createPod('p', MANAGED), drain('--grace-period=0')],
      'evicting pod default/p\npod/p evicted\nnode/n1 drained',
    ],
    [
      'a refused eviction is tried again every 5 s',
      [...GUARDED, `${drain('--timeout=6s')} | grep -c "will retry after 5s"`],
      '2',
    ],
    [
      '--disable-eviction deletes in spite of a budget',
      [...GUARDED, drain('--disable-eviction --grace-period=0')],
      'pod/p deleted\nnode/n1 drained',
    ],
    [
      'two budgets for one pod are an error that is not retried',
      [...GUARDED, 'kubectl create pdb c --selector a=b --min-available 1', drain()],
      /^evicting pod default\/p\nThere are pending pods.*more than one PodDisruptionBudget/,
    ],
  ]);
});

const IS_CORDONED = read('node node-a', '[{.spec.unschedulable}]');

describe('cordon', () => {
  testLines([
    [
      'a dry run changes no node',
      [
        'kubectl cordon node-a --dry-run=client',
        'kubectl cordon node-a --dry-run=server',
        IS_CORDONED,
      ],
      '[]',
    ],
    [
      'a selector names the nodes',
      ['kubectl cordon -l kubernetes.io/hostname=node-a', IS_CORDONED],
      '[true]',
    ],
    [
      'a name and a selector exclude each other',
      'kubectl cordon node-a -l a=b',
      /cannot specify both a node name and a --selector/,
    ],
    ['only a node can be cordoned', 'kubectl cordon ds/agent', /expected resource of type node/],
    [
      'a drain cordons before it looks at the pods',
      [
        createPod('p'),
        'kubectl uncordon n1',
        `kubectl drain n1 &>/dev/null; ${read('node n1', '{.spec.unschedulable}')}`,
      ],
      'true',
    ],
  ]);
});
