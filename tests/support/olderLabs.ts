/** Labs whose pod becomes ready only up to engine 20, where a probe needed no such port. */

const container = {
  name: 'web',
  image: 'nginx',
  readinessProbe: { httpGet: { port: 'http' }, periodSeconds: 1 },
};

export const PROBED_CLUSTER = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  engine: 20,
  metadata: { name: 'probed', title: 'Probed' },
  until: '20s',
  cluster: { nodes: [{ name: 'worker' }], etcd: { members: 1 } },
  timeline: [
    {
      at: '4s',
      do: 'apply',
      objects: [
        {
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name: 'web' },
          spec: { containers: [container] },
        },
      ],
    },
  ],
};

const TASK = {
  start: '3s',
  settle: '25s',
  task: 'Run the pod.',
  cause: 'It had no node.',
  goals: [{ id: 'ready', text: 'It is ready.', expect: [{ path: 'pods.ready', equals: 1 }] }],
};

export const PROBED_LAB = {
  ...PROBED_CLUSTER,
  timeline: [{ at: '1s', do: 'crash', target: 'scheduler' }, ...PROBED_CLUSTER.timeline],
  lab: {
    ...TASK,
    start: '5s',
    allow: [{ do: 'restart' }],
    solution: [{ do: 'restart', target: 'scheduler' }],
  },
};

export const PROBED_LEVEL = {
  ...PROBED_CLUSTER,
  lab: {
    ...TASK,
    takeover: { role: 'scheduler', processes: ['scheduler/scheduler'], decisions: ['schedule'] },
    solution: ['worker'],
  },
};
