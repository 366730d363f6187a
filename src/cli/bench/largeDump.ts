/** A cluster as a cloud has it, with the weight of real objects: images on nodes, variables and statuses in pods. */

const TIME = '2026-01-05T09:00:00Z';
const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

/** Ten pods a node; the last three wait: `big-0`, `picky-0` and `small-0`. `isLean`: only what the scheduler reads. */
export function largeDump(nodes: number, isLean = false) {
  const labelSelector = { matchLabels: { app: 'app-0' } };
  const topologySpreadConstraints = [
    { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector },
  ];
  const items = [
    ...times(nodes, (i) => node(i, isLean)),
    ...times(10 * nodes - 3, (i) => {
      const app = Math.floor(i / 50);
      return pod(
        `app-${app}-${i}`,
        app,
        `${500 + ((i * 37) % 223)}m`,
        { nodeName: nodeName(i % nodes) },
        isLean,
      );
    }),
    pod('big-0', 1, '6', {}, isLean),
    pod(
      'picky-0',
      0,
      '4',
      { nodeSelector: { pool: 'pool-1' }, topologySpreadConstraints, priority: 1000 },
      isLean,
    ),
    pod('small-0', 0, '100m', { topologySpreadConstraints }, isLean),
  ];
  return { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } };
}

function times<T>(count: number, make: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}

function nodeName(i: number): string {
  return `ip-10-0-${i >> 7}-${i % 128}.eu-west-1.compute.internal`;
}

function image(i: number): string {
  return `registry.example.com/shop/app-${i}@sha256:${String(i).padStart(64, 'c0ffee')}`;
}

function conditions(types: string, status: string) {
  return types.split(' ').map((type) => ({ lastTransitionTime: TIME, status, type }));
}

function node(i: number, isLean: boolean) {
  const name = nodeName(i);
  const allocatable = {
    cpu: '7910m',
    'ephemeral-storage': '95491281146',
    memory: '31385772Ki',
    pods: '58',
  };
  const labels = {
    [HOSTNAME]: name,
    [ZONE]: `eu-west-1${'abc'[i % 3]}`,
    pool: `pool-${i % 4}`,
    'kubernetes.io/os': 'linux',
  };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { creationTimestamp: TIME, labels, name, uid: `node-${i}` },
    spec: {
      ...(i % 10 === 9 && { taints: [{ effect: 'NoSchedule', key: 'dedicated', value: 'batch' }] }),
      ...(i % 50 === 7 && { unschedulable: true }),
    },
    status: {
      allocatable,
      nodeInfo: { kubeletVersion: 'v1.34.3-eks-113cf36' },
      ...(!isLean && {
        capacity: allocatable,
        conditions: [
          ...conditions('MemoryPressure DiskPressure PIDPressure', 'False'),
          ...conditions('Ready', 'True'),
        ],
        images: times(30, (k) => ({
          names: [image((i + k) % 100)],
          sizeBytes: 40_000_000 * (k + 1),
        })),
      }),
    },
  };
}

function pod(name: string, number: number, cpu: string, more: object, isLean: boolean) {
  const app = `app-${number}`;
  const isPlaced = 'nodeName' in more;
  const apart = [{ labelSelector: { matchLabels: { app } }, topologyKey: HOSTNAME }];
  const probe = {
    failureThreshold: 3,
    httpGet: { path: '/healthz', port: 8080, scheme: 'HTTP' },
    periodSeconds: 10,
  };
  const container = (own: string, requests: object) => ({
    name: own,
    resources: { requests },
    ...(!isLean && {
      env: times(8, (k) => ({
        name: `SETTING_${k}`,
        value: `https://service-${k}.shop.svc.cluster.local`,
      })),
      image: image(number),
      livenessProbe: probe,
      readinessProbe: probe,
      ports: [{ containerPort: 8080, protocol: 'TCP' }],
      volumeMounts: [
        {
          mountPath: '/var/run/secrets/kubernetes.io/serviceaccount',
          name: 'token',
          readOnly: true,
        },
      ],
    }),
  });
  const owner = {
    apiVersion: 'apps/v1',
    controller: true,
    kind: 'ReplicaSet',
    name: app,
    uid: app,
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      labels: { app },
      name,
      namespace: `team-${number % 12}`,
      uid: name,
      ...(!isLean && { creationTimestamp: TIME, ownerReferences: [owner] }),
    },
    spec: {
      ...(number % 5 === 0 && {
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } },
      }),
      containers: [
        container('app', { cpu, memory: '2Gi' }),
        ...(isLean ? [] : [container('proxy', { cpu: '50m' })]),
      ],
      ...more,
      ...(!isLean && {
        tolerations: ['not-ready', 'unreachable'].map((key) => ({
          effect: 'NoExecute',
          key: `node.kubernetes.io/${key}`,
          operator: 'Exists',
          tolerationSeconds: 300,
        })),
        volumes: [
          {
            name: 'token',
            projected: {
              sources: [{ serviceAccountToken: { expirationSeconds: 3607, path: 'token' } }],
            },
          },
        ],
      }),
    },
    status: {
      phase: isPlaced ? 'Running' : 'Pending',
      ...(isPlaced &&
        !isLean && {
          conditions: conditions(
            'PodReadyToStartContainers Initialized Ready ContainersReady PodScheduled',
            'True',
          ),
          containerStatuses: ['app', 'proxy'].map((own) => ({
            image: image(number),
            imageID: image(number),
            name: own,
            ready: true,
            restartCount: 0,
            state: { running: { startedAt: TIME } },
          })),
          startTime: TIME,
        }),
    },
  };
}
