/**
 * Self-test questions about how many replicas can be scheduled under various rules. All use the
 * same six nodes. Each topic is a question template that yields one question for each combination
 * of its parameters. The correct answer is not written here: `readAnswer` reads it from a
 * simulation of the scenario in `experiment`. Times are in seconds.
 */

import type { LocalizedText } from '../../../i18n/text';
import {
  apply,
  command,
  countPods,
  createCluster,
  createPod,
  createWorkload,
  IMAGE,
} from './manifests';
import { combine, createTopic, listKeys, type Variant } from './topic';

const TOPOLOGY_KEYS = { hostname: 'kubernetes.io/hostname', zone: 'topology.kubernetes.io/zone' };
/** Six nodes in three zones of different sizes. The first and the fourth have an SSD. */
const NODES = ['a', 'a', 'a', 'b', 'b', 'c'].map((zone, i) => ({
  zone,
  cpu: 2,
  labels: { disk: i % 3 === 0 ? 'ssd' : 'hdd' },
}));
const REPLICAS = 8;
const createAffinityTerm = (app: string, key: keyof typeof TOPOLOGY_KEYS) => ({
  topologyKey: TOPOLOGY_KEYS[key],
  labelSelector: { matchLabels: { app } },
});
const withResources = (resources: object) => ({
  containers: [{ name: 'app', image: IMAGE, resources }],
});
/** A pod spec that requests 1.5 of a node's 2 CPUs, so that only one pod fits on each node. */
const WHOLE_NODE = withResources({ requests: { cpu: '1500m' } });

/**
 * Builds the question of how many replicas with the pod spec `spec` are scheduled. `rule` describes
 * that spec in the prompt.
 */
function createCountQuestion(
  rule: LocalizedText,
  spec: object,
  setup: readonly object[] = [],
): Omit<Variant, 'parameters'> {
  const timeline = [...setup, apply(8, createWorkload('Deployment', { replicas: REPLICAS }, spec))];
  return {
    prompt: {
      en: `A Deployment has ${REPLICAS} replicas. ${rule.en} How many get a node?`,
      ko: `디플로이먼트의 레플리카는 ${REPLICAS}개예요. ${rule.ko} 노드에 배치되는 파드는 몇 개일까요?`,
    },
    listing: NODES.map(
      ({ zone, labels }, i) => `node-${i + 1}  2 CPUs  zone=${zone}  disk=${labels.disk}`,
    ).join('\n'),
    experiment: { cluster: createCluster(NODES), timeline, seconds: 11 },
    readAnswer: (get) => countPods(get, 'scheduled'),
  };
}

const nodeSelectorTopic = createTopic(
  'node-selector',
  combine(['ssd', 'hdd'], ['a', 'b', 'c']),
  (disk, zone) =>
    createCountQuestion(
      {
        en: `Each requests 1.5 CPUs, and its nodeSelector has disk=${disk} and zone=${zone}.`,
        ko: `파드마다 CPU 1.5개를 요청하고, nodeSelector에는 disk=${disk}, zone=${zone} 조건이 있어요.`,
      },
      { ...WHOLE_NODE, nodeSelector: { disk, [TOPOLOGY_KEYS.zone]: zone } },
    ),
);

const antiAffinityTopic = createTopic(
  'anti-affinity',
  combine(['required', 'preferred'], listKeys(TOPOLOGY_KEYS)),
  (type, key) => {
    const podAffinityTerm = createAffinityTerm('web', key);
    const term = type === 'required' ? podAffinityTerm : { weight: 100, podAffinityTerm };
    return createCountQuestion(
      {
        en: `They have a ${type} podAntiAffinity to each other, by ${key}.`,
        ko: `파드끼리 ${key} 기준의 ${type} podAntiAffinity가 있어요.`,
      },
      {
        affinity: {
          podAntiAffinity: { [`${type}DuringSchedulingIgnoredDuringExecution`]: [term] },
        },
      },
    );
  },
);

const requestsTopic = createTopic(
  'requests-limits',
  combine([0.5, 1.5, 2.5], [3, 4]),
  (request, limit) =>
    createCountQuestion(
      {
        en: `Each requests ${request} CPUs, with a limit of ${limit}.`,
        ko: `파드마다 CPU 요청량은 ${request}개, limit은 ${limit}개예요.`,
      },
      withResources({ requests: { cpu: `${request}` }, limits: { cpu: `${limit}` } }),
    ),
);

const affinityTopic = createTopic(
  'near-data',
  combine(['node-1', 'node-4'], listKeys(TOPOLOGY_KEYS)),
  (nodeName, key) =>
    createCountQuestion(
      {
        en: `Each requests 1.5 CPUs, and has a required podAffinity by ${key} to a tiny pod on ${nodeName}.`,
        ko: `파드마다 CPU 1.5개를 요청하고, ${nodeName}의 작은 파드에 대해 ${key} 기준의 required podAffinity가 있어요.`,
      },
      {
        ...WHOLE_NODE,
        affinity: {
          podAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [createAffinityTerm('db', key)],
          },
        },
      },
      [apply(5, createPod('db', { nodeName }))],
    ),
);

const spreadBy = (maxSkew: number, fields: object = {}) => ({
  topologySpreadConstraints: [
    {
      ...createAffinityTerm('web', 'zone'),
      maxSkew,
      whenUnsatisfiable: 'DoNotSchedule',
      ...fields,
    },
  ],
});

const spreadTopic = createTopic('zone-spread', combine([1, 2], [0.5, 1.5]), (maxSkew, cpu) =>
  createCountQuestion(
    {
      en: `Each requests ${cpu} CPUs, and they must spread over the zones with maxSkew ${maxSkew}.`,
      ko: `파드마다 CPU ${cpu}개를 요청하고, maxSkew ${maxSkew} 이내로 영역에 분산돼야 해요.`,
    },
    { ...withResources({ requests: { cpu: `${cpu}` } }), ...spreadBy(maxSkew) },
  ),
);

const taintedZoneTopic = createTopic(
  'two-of-six',
  combine([1, 2, 3], ['Ignore', 'Honor']),
  (maxSkew, nodeTaintsPolicy) => ({
    ...createCountQuestion(
      {
        en: `They must spread over the zones with maxSkew ${maxSkew} and nodeTaintsPolicy ${nodeTaintsPolicy}. node-6 has a NoSchedule taint.`,
        ko: `maxSkew ${maxSkew}, nodeTaintsPolicy ${nodeTaintsPolicy} 설정으로 영역에 분산돼야 해요. node-6에는 NoSchedule 테인트가 있어요.`,
      },
      spreadBy(maxSkew, { nodeTaintsPolicy }),
      [command(6, 'kubectl taint node node-6 repair:NoSchedule')],
    ),
    reason: {
      en: 'With Ignore, the empty zone c still counts for the skew.',
      ko: 'Ignore이면 비어 있는 영역 c도 skew 계산에 들어가요.',
    },
  }),
);

const schedulerNameTopic = createTopic(
  'custom-scheduler',
  combine(['default-scheduler', 'packer'], [0.5, 1.5]),
  (schedulerName, cpu) =>
    createCountQuestion(
      {
        en: `Each requests ${cpu} CPUs and has the schedulerName ${schedulerName}. kube-scheduler runs alone, with its default configuration.`,
        ko: `파드마다 CPU ${cpu}개를 요청하고 schedulerName에 ${schedulerName} 값을 적었어요. 스케줄러는 기본 설정의 kube-scheduler뿐이에요.`,
      },
      { ...withResources({ requests: { cpu: `${cpu}` } }), schedulerName },
    ),
);

export const PLACEMENT_TOPICS = [
  nodeSelectorTopic,
  antiAffinityTopic,
  requestsTopic,
  affinityTopic,
  spreadTopic,
  taintedZoneTopic,
  schedulerNameTopic,
];
