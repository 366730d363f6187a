/**
 * An example cluster for users without a dump: 25 nodes, and four pods that are pending for
 * different reasons.
 */
export function createExampleDump(): string {
  const nodes = [
    ...getPoolNames('cp', 3).map((name) =>
      node(name, 'ssd', { taints: [taint('node-role.kubernetes.io/control-plane')] }),
    ),
    ...getPoolNames('gpu', 4).map((name) =>
      node(name, 'ssd', { taints: [taint(GPU, 'present')] }, { [GPU]: 1 }),
    ),
    ...[...getPoolNames('a', 6), 'c-3', 'c-4', 'c-5'].map((name) => node(name, 'ssd')),
    ...[...getPoolNames('b', 6), ...getPoolNames('c', 2)].map((name) => node(name, 'hdd')),
    node('c-6', 'ssd', {
      unschedulable: true,
      taints: [taint('node.kubernetes.io/unschedulable')],
    }),
  ];
  const antiAffinityTerm = {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: { matchLabels: { app: 'search' } },
  };
  const searchPod = (i: number, nodeName?: string) =>
    pod(
      `search-${i}`,
      { cpu: 4, memory: '16Gi' },
      {
        nodeName,
        nodeSelector: { disk: 'ssd' },
        affinity: {
          podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [antiAffinityTerm] },
        },
      },
    );
  const gpuPod = (name: string, nodeName?: string) =>
    pod(
      name,
      { cpu: 2, memory: '8Gi', [GPU]: 1 },
      { nodeName, tolerations: [{ key: GPU, operator: 'Exists' }] },
    );
  const small = { cpu: '500m', memory: '1Gi' };
  const pods = [
    searchPod(2),
    gpuPod('trainer-0'),
    pod('build-88', small, { schedulingGates: [{ name: 'example.com/quota' }] }),
    pod('mailer-0', small, { schedulerName: 'night-scheduler' }),
    searchPod(0, 'a-5'),
    searchPod(1, 'a-6'),
    ...getPoolNames('gpu', 4).map((name, i) => gpuPod(`ranker-${i}`, name)),
    ...BUSY_NODES.flatMap(([nodeName, cpu, memory], i) => [
      pod(`orders-${i}`, { cpu, memory }, { nodeName }),
      pod(`web-${i}`, { cpu: 4, memory: '8Gi' }, { nodeName }),
    ]),
  ];
  return JSON.stringify({ apiVersion: 'v1', items: [...nodes, ...pods], kind: 'List' });
}

/** The FailedScheduling message of the pod `search-2`. */
export const EXAMPLE_FAILED_MESSAGE =
  "0/25 nodes are available: 1 node(s) were unschedulable, 2 Insufficient memory, 2 node(s) didn't match pod anti-affinity rules, 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 4 node(s) had untolerated taint {nvidia.com/gpu: present}, 6 Insufficient cpu, 8 node(s) didn't match Pod's node affinity/selector. preemption: 0/25 nodes are available: 16 Preemption is not helpful for scheduling, 9 No preemption victims found for incoming pod.";

const GPU = 'nvidia.com/gpu';
const BUSY_NODES = [
  ['a-1', '8300m', '20Gi'],
  ['a-2', '10', '46Gi'],
  ['a-3', '4', '42Gi'],
  ['a-4', '10', '24Gi'],
  ['c-3', '8800m', '16Gi'],
  ['c-4', '10', '30Gi'],
  ['c-5', '10', '28Gi'],
] as const;

function getPoolNames(name: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${name}-${i + 1}`);
}

function taint(key: string, value?: string) {
  return { key, value, effect: 'NoSchedule' };
}

function node(name: string, disk: string, spec = {}, extraResources = {}) {
  const status = {
    allocatable: { cpu: 16, memory: '64Gi', ...extraResources },
    nodeInfo: { kubeletVersion: 'v1.33.5' },
  };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, labels: { disk } }, spec, status };
}

function pod(name: string, limits: object, spec: object) {
  const app = name.replace(/-\d+$/, '');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'shop', labels: { app } },
    spec: { containers: [{ name: app, image: app, resources: { limits } }], ...spec },
  };
}
