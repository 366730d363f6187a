/**
 * Generates a dump of a cloud cluster with realistically large objects: images on nodes,
 * environment variables and statuses in pods.
 */

const TIME = '2026-01-05T09:00:00Z';
const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

/**
 * Ten pods per node. The last three are Pending: `big-0`, `picky-0` and `small-0`. With `isLean`,
 * objects have only the fields that the scheduler reads.
 */
export function createLargeDump(nodes: number, isLean = false) {
  const labelSelector = { matchLabels: { app: 'app-0' } };
  const topologySpreadConstraints = [
    { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector },
  ];
  const items = [
    ...times(nodes, (i) => createNode(i, isLean)),
    ...times(10 * nodes - 3, (i) => {
      const app = Math.floor(i / 50);
      return createPod(
        `app-${app}-${i}`,
        app,
        `${500 + ((i * 37) % 223)}m`,
        { nodeName: getNodeName(i % nodes) },
        isLean,
      );
    }),
    createPod('big-0', 1, '6', {}, isLean),
    createPod(
      'picky-0',
      0,
      '4',
      { nodeSelector: { pool: 'pool-1' }, topologySpreadConstraints, priority: 1000 },
      isLean,
    ),
    createPod('small-0', 0, '100m', { topologySpreadConstraints }, isLean),
  ];
  return { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } };
}

function times<T>(count: number, create: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => create(i));
}

function getNodeName(i: number): string {
  return `ip-10-0-${i >> 7}-${i % 128}.eu-west-1.compute.internal`;
}

function getImageName(i: number): string {
  return `registry.example.com/shop/app-${i}@sha256:${String(i).padStart(64, 'c0ffee')}`;
}

function createConditions(types: string, status: string) {
  return types.split(' ').map((type) => ({ lastTransitionTime: TIME, status, type }));
}

function createNode(i: number, isLean: boolean) {
  const name = getNodeName(i);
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
          ...createConditions('MemoryPressure DiskPressure PIDPressure', 'False'),
          ...createConditions('Ready', 'True'),
        ],
        images: times(30, (k) => ({
          names: [getImageName((i + k) % 100)],
          sizeBytes: 40_000_000 * (k + 1),
        })),
      }),
    },
  };
}

function createPod(
  name: string,
  appIndex: number,
  cpu: string,
  extraSpec: object,
  isLean: boolean,
) {
  const app = `app-${appIndex}`;
  const isPlaced = 'nodeName' in extraSpec;
  const antiAffinityTerms = [{ labelSelector: { matchLabels: { app } }, topologyKey: HOSTNAME }];
  const probe = {
    failureThreshold: 3,
    httpGet: { path: '/healthz', port: 8080, scheme: 'HTTP' },
    periodSeconds: 10,
  };
  const createContainer = (containerName: string, requests: object) => ({
    name: containerName,
    resources: { requests },
    ...(!isLean && {
      env: times(8, (k) => ({
        name: `SETTING_${k}`,
        value: `https://service-${k}.shop.svc.cluster.local`,
      })),
      image: getImageName(appIndex),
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
      namespace: `team-${appIndex % 12}`,
      uid: name,
      ...(!isLean && { creationTimestamp: TIME, ownerReferences: [owner] }),
    },
    spec: {
      ...(appIndex % 5 === 0 && {
        affinity: {
          podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: antiAffinityTerms },
        },
      }),
      containers: [
        createContainer('app', { cpu, memory: '2Gi' }),
        ...(isLean ? [] : [createContainer('proxy', { cpu: '50m' })]),
      ],
      ...extraSpec,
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
          conditions: createConditions(
            'PodReadyToStartContainers Initialized Ready ContainersReady PodScheduled',
            'True',
          ),
          containerStatuses: ['app', 'proxy'].map((containerName) => ({
            image: getImageName(appIndex),
            imageID: getImageName(appIndex),
            name: containerName,
            ready: true,
            restartCount: 0,
            state: { running: { startedAt: TIME } },
          })),
          startTime: TIME,
        }),
    },
  };
}
