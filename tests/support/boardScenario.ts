/**
 * A scheduler scenario in which every node is rejected for a different reason, and every queue
 * except backoff holds a pod.
 */

const ssd = { disktype: 'ssd' };
const maintenance = [{ key: 'maintenance', value: 'true', effect: 'NoSchedule' }];
const labelSelector = { matchLabels: { app: 'checkout' } };

export function createBoardPod(name: string, cpu: string, memory: string, spec: object = {}) {
  const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu, memory } } }];
  const metadata = { name, labels: { app: name.replace(/-.*/, '') } };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } };
}

const CHECKOUT = {
  nodeSelector: ssd,
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector, topologyKey: 'kubernetes.io/hostname' },
      ],
    },
  },
};
const SPREAD = {
  schedulingGates: [{ name: 'example.com/quota' }],
  topologySpreadConstraints: [
    {
      labelSelector: { matchLabels: { app: 'db' } },
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
    },
  ],
};

/** `checkout-2` is unschedulable at 5 s and gets a toleration at 7 s. */
export const BOARD_SCENARIO = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'board', title: 'Board', topic: 'scheduler' },
  until: '9s',
  cluster: {
    nodes: [
      { name: 'node-a1', zone: 'a', labels: ssd },
      { name: 'node-a2', zone: 'a', labels: ssd },
      { name: 'node-a3', zone: 'a', labels: ssd, taints: maintenance, cpu: 8, memory: '16Gi' },
      { name: 'node-b1', zone: 'b', labels: ssd },
      { name: 'node-b2', zone: 'b', labels: ssd },
      { name: 'node-c1', zone: 'c', labels: { disktype: 'hdd' }, cpu: 1 },
      { name: 'node-c2', zone: 'c', labels: ssd, taints: maintenance },
    ],
  },
  objects: [
    createBoardPod('db-1', '3200m', '3Gi', { nodeName: 'node-a1' }),
    createBoardPod('db-2', '3', '7Gi', { nodeName: 'node-a2' }),
    createBoardPod('checkout-1', '1500m', '2Gi', { nodeName: 'node-b2' }),
  ],
  timeline: [
    { at: '4s', do: 'cordon', node: 'node-b1' },
    {
      at: '5s',
      do: 'apply',
      objects: [
        createBoardPod('checkout-2', '1500m', '2Gi', CHECKOUT),
        createBoardPod('db-3', '500m', '1Gi', SPREAD),
        createBoardPod('mailer', '100m', '1Gi', { schedulerName: 'typo' }),
      ],
    },
    {
      at: '7s',
      do: 'request',
      method: 'PATCH',
      path: '/api/v1/namespaces/default/pods/checkout-2',
      body: {
        spec: {
          tolerations: [
            ...['not-ready', 'unreachable'].map((key) => ({
              key: `node.kubernetes.io/${key}`,
              operator: 'Exists',
              effect: 'NoExecute',
              tolerationSeconds: 300,
            })),
            { key: 'maintenance', operator: 'Exists' },
          ],
        },
      },
    },
  ],
};
