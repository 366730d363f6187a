/** Texts of the placement figure, written for readers who have never seen a manifest. */

import {
  describeRefusal,
  formatResourceAmount,
  shortenLabelKey,
} from '../../../explain/refusalTexts';
import type { NumbersTableBuilder } from '../../../hooks/viewProps';
import type { NodeSelectorTerm, PodAffinityTerm, PodSpec } from '../../../sim/kube/types';
import { withoutCordonTaint } from '../../../sim/scheduler/distinctRefusals';
import type { PlacementNode, PlacementPod } from '../../../sim/scheduler/placementView';
import type { NodeReview, PluginRefusal } from '../../../sim/scheduler/types';
import {
  getPlacementSubjects,
  isUnscheduled,
  type PlacementContext,
  type PlacementSubjects,
} from './placementFrame';

type Lang = keyof typeof texts;

const HOSTNAME_LABEL = 'kubernetes.io/hostname';

export function formatCpu(milli = 0): string {
  return `${milli / 1_000} CPU`;
}

/** Returns the pod's name, plus its app label as a shorter fallback if it has an owner. */
export function getPodNameVariants({ pod: { metadata } }: PlacementPod): string[] {
  const app = metadata.ownerReferences === undefined ? undefined : metadata.labels?.app;
  return app === undefined ? [metadata.name] : [metadata.name, app];
}

/** Returns the one note that the step shows on a pod, followed by shorter variants. */
export function getPodNoteVariants(
  placementPod: PlacementPod,
  { show, lang, nodes, form }: PlacementContext,
): string[] {
  const { metadata, spec } = placementPod.pod;
  const labels = texts[lang];
  if (metadata.deletionTimestamp !== undefined) return ['Terminating', labels.ends];
  if (show.has('priorities'))
    return [labels.priority(spec.priority ?? 0), String(spec.priority ?? 0)];
  if (isUnscheduled(placementPod) && placementPod.review?.node === '' && show.has('verdicts'))
    return ['Pending'];
  if (!show.has('tolerations'))
    return form === 'rope' && placementPod.isNew ? [] : [formatCpu(placementPod.requests.cpu)];
  const taints = nodes.find(({ name }) => name === spec.nodeName)?.node.spec.taints ?? [];
  const toleration = spec.tolerations?.find(({ key }) => taints.some((taint) => taint.key === key));
  if (toleration === undefined) return [];
  return toleration.tolerationSeconds === undefined
    ? labels.always
    : labels.tolerates(toleration.tolerationSeconds);
}

interface PodRequirement {
  readonly title: string;
  readonly items: readonly string[];
  readonly phase: 'filter' | 'score';
}

/**
 * The `needs` layer merges all requirements into one list. The `rules` layer lists each rule under
 * its kind.
 */
export function getPodRequirements(
  { pod: { spec }, requests }: PlacementPod,
  { show, lang }: PlacementContext,
): PodRequirement[] {
  const rules = getAffinityRules(spec, lang);
  if (!show.has('needs')) return show.has('rules') ? rules : [];
  const labels = texts[lang];
  const items = [
    ...(requests.cpu ? [formatCpu(requests.cpu)] : []),
    ...(requests.memory ? [labels.memory(formatResourceAmount('memory', requests.memory))] : []),
    ...rules.flatMap((rule) => (rule.phase === 'filter' ? rule.items : [])),
  ];
  return [{ title: labels.needs, items, phase: 'filter' }];
}

function getAffinityRules(
  { nodeSelector = {}, affinity = {} }: PodSpec,
  lang: Lang,
): PodRequirement[] {
  const labels = texts[lang];
  const { nodeAffinity: nodes, podAffinity: near, podAntiAffinity: apart } = affinity;
  const [required, preferred] = [
    'requiredDuringSchedulingIgnoredDuringExecution',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ] as const;
  const formatPodTerm =
    (format: typeof labels.near) =>
    ({ labelSelector, topologyKey }: PodAffinityTerm) =>
      format(
        Object.values(labelSelector?.matchLabels ?? {}).join(', '),
        topologyKey === HOSTNAME_LABEL ? '' : shortenLabelKey(topologyKey),
      );
  const createRule = (
    title: string,
    phase: PodRequirement['phase'],
    items: readonly string[] = [],
  ) => (items.length === 0 ? [] : [{ title, phase, items }]);
  const getPreferredTerms = (rules: typeof near) =>
    rules?.[preferred]?.map(({ podAffinityTerm }) => podAffinityTerm);
  return [
    ...createRule(
      'nodeSelector',
      'filter',
      Object.entries(nodeSelector).map(([key, value]) => `${shortenLabelKey(key)}=${value}`),
    ),
    ...createRule(
      'required',
      'filter',
      nodes?.[required] && [nodes[required].nodeSelectorTerms.map(formatNodeTerm).join(' | ')],
    ),
    ...createRule(
      'preferred',
      'score',
      nodes?.[preferred]?.map(({ preference }) => formatNodeTerm(preference)),
    ),
    ...createRule(
      `${labels.affinity}, required`,
      'filter',
      near?.[required]?.map(formatPodTerm(labels.near)),
    ),
    ...createRule(
      `${labels.affinity}, preferred`,
      'score',
      getPreferredTerms(near)?.map(formatPodTerm(labels.near)),
    ),
    ...createRule(
      `${labels.antiAffinity}, required`,
      'filter',
      apart?.[required]?.map(formatPodTerm(labels.apart)),
    ),
    ...createRule(
      `${labels.antiAffinity}, preferred`,
      'score',
      getPreferredTerms(apart)?.map(formatPodTerm(labels.apart)),
    ),
  ];
}

function formatNodeTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return [...matchExpressions, ...matchFields]
    .map(
      ({ key, operator, values = [] }) =>
        `${shortenLabelKey(key)}${operator === 'In' ? '=' : ` ${operator} `}${values.join('|')}`,
    )
    .join(', ');
}

/**
 * Shorter than elsewhere, because the pod's requirements are shown beside it. An undefined
 * `refusal` means that the pod fits.
 */
export function describeFilterResult(
  refusal: PluginRefusal | undefined,
  { pods }: PlacementSubjects,
  lang: Lang,
): string {
  const labels = texts[lang];
  if (refusal === undefined) return labels.fits;
  const {
    plugin,
    operands: [v = {}],
  } = refusal;
  if (plugin === 'NodeUnschedulable') return labels.closed;
  if (String(v.taint).startsWith('node-role.kubernetes.io/control-plane'))
    return labels.controlPlane;
  if (plugin === 'TaintToleration')
    return labels.tainted(shortenLabelKey(String(v.taint)).replace(/[=:].*/, ''));
  if (v.resource === 'cpu')
    return labels.free(formatCpu(Math.max(0, Number(v.allocatable) - Number(v.used))));
  if (plugin === 'NodeAffinity' && v.operator === 'In')
    return labels.lacks(`${shortenLabelKey(String(v.key))}=${v.values}`);
  const other = pods.find(({ id }) => id.endsWith(`/${v.pod}`))?.pod.metadata.labels?.app;
  if (other !== undefined && String(v.domain).startsWith(HOSTNAME_LABEL)) return labels.runs(other);
  return describeRefusal(refusal, lang);
}

/** Describes a pod for its card, including the reason if it is being disrupted. */
export function describePlacementPod(
  { pod: { metadata, spec, status }, requests }: PlacementPod,
  lang: Lang,
): string {
  const disruptionMessage = status.conditions?.find(
    ({ type }) => type === 'DisruptionTarget',
  )?.message;
  return disruptionMessage === undefined
    ? texts[lang].pod(metadata.name, formatCpu(requests.cpu), spec.nodeName ?? '')
    : texts[lang].disrupted(metadata.name, disruptionMessage);
}

/** Describes a node for its card: every rejection, with the plugin that found it. */
export function describePlacementNode(
  { name, allocatable, requested }: PlacementNode,
  verdict: NodeReview | undefined,
  lang: Lang,
): string {
  const labels = texts[lang];
  const resourcesText = labels.requested(formatCpu(requested.cpu), formatCpu(allocatable.cpu));
  if (verdict === undefined) return `${name}: ${resourcesText}`;
  const reasons = withoutCordonTaint(verdict.refusals).map(
    (refusal) => `${describeRefusal(refusal, lang)} (${refusal.plugin})`,
  );
  return `${name}: ${reasons.length === 0 ? `${labels.passes} ${resourcesText}` : reasons.join('; ')}`;
}

export const buildPlacementTable: NumbersTableBuilder = ({ instant, show, lang }) => {
  const labels = texts[lang];
  const subjects = getPlacementSubjects(instant);
  const { nodes, review } = subjects;
  const scores = (review?.nodes ?? [])
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => (a.node < b.node ? -1 : 1));
  if (scores[0] !== undefined && (show.has('totals') || show.has('sums')))
    return {
      caption: labels.pointsCaption,
      columns: [labels.plugin, ...scores.map(({ node }) => node)],
      rows: [
        ...scores[0].plugins.map(({ plugin, weight }, i) => [
          // Zero-width spaces let a phone wrap the name.
          `${plugin.replaceAll(/\B(?=[A-Z])/g, '\u200b')} × ${weight}`,
          ...scores.map(({ plugins }) => String((plugins[i]?.score ?? 0) * weight)),
        ]),
        [labels.sum, ...scores.map(({ total }) => String(total))],
      ],
    };
  const verdicts = show.has('verdicts') ? review?.nodes : undefined;
  return {
    caption: labels.cpuCaption,
    columns: [labels.node, ...labels.cpus, ...(verdicts ? [labels.verdicts] : [])],
    rows: nodes.map(({ name, allocatable, requested }) => {
      const nodeReview = verdicts?.find((item) => item.name === name);
      const results = withoutCordonTaint(nodeReview?.refusals ?? []).map((item) =>
        describeFilterResult(item, subjects, lang),
      );
      const cpu = [requested, allocatable].map((item) => String((item.cpu ?? 0) / 1_000));
      return [name, ...cpu, ...(nodeReview ? [results.join(', ') || labels.fits] : [])];
    }),
  };
};

export const texts = {
  en: {
    caption: 'Nodes, and pods that look for one',
    pod: (name: string, cpu: string, node: string) =>
      `${name} requests ${cpu} and ${node === '' ? 'has no node' : `is on ${node}`}.`,
    requested: (used: string, total: string) => `${used} of ${total} are promised to pods.`,
    disrupted: (name: string, disruptionMessage: string) =>
      `${name} has to leave: “${disruptionMessage}”`,
    passes: 'no filter objects.',
    needs: 'needs',
    memory: (amount: string) => `${amount} memory`,
    affinity: 'pod affinity',
    antiAffinity: 'anti-affinity',
    near: (app: string, domain: string) => `in the ${domain || 'node'} of ${app}`,
    apart: (app: string, domain: string) =>
      `no other ${app} ${domain ? `in its ${domain}` : 'there'}`,
    does: {
      filter: 'A node that cannot offer this is out.',
      score: 'A node that offers this gets points.',
    },
    fits: 'fits',
    cpus: ['CPU promised', 'CPU in all'],
    closed: 'closed (cordoned)',
    controlPlane: 'control plane only',
    tainted: (key: string) => `tainted: ${key}`,
    free: (cpu: string) => `${cpu} free`,
    lacks: (label: string) => `no ${label}`,
    runs: (app: string) => `runs ${app} already`,
    label: 'a label. Pods can ask for nodes that have it.',
    effects: {
      NoSchedule: 'no new pod is placed here unless it tolerates this taint.',
      PreferNoSchedule: 'this taint costs the node points, but refuses nobody.',
      NoExecute: 'pods that do not tolerate this taint may neither come nor stay.',
    },
    tolerates: (seconds: number) => [`tolerates ${seconds} s`, `for ${seconds} s`],
    always: ['tolerates always', 'always'],
    ends: 'ends',
    priority: (value: number) => `priority ${value}`,
    nominated: (node: string) =>
      `Room is being made on ${node}. Less important pods cannot take it meanwhile.`,
    left: (pod: string, seconds: number) => `${pod}: ${seconds} s left`,
    grace: (seconds: number) => `It was asked to end. After ${seconds} s it is killed.`,
    toleration: (seconds: number) =>
      `tolerationSeconds: ${seconds}. Then it is evicted, if the taint is still there.`,
    later: (seconds: number) => `${seconds} s later`,
    event: (pod: string) => `Event of ${pod}: FailedScheduling`,
    counts: (nodes: string) => `This part counts ${nodes}.`,
    whenPlaced: 'the rule holds when the pod is placed.',
    whenRunning: 'once the pod runs, the scheduler does not look again.',
    points: (total: number) => `${total} points`,
    scoreNames: { room: 'room', image: 'image' },
    scoreHints: {
      room: 'points for the CPU and memory that would be left, from 0 to 100.',
      image: 'points for an image that need not be downloaded, from 0 to 100.',
    },
    hasImage: (name: string) => `the pod’s program, ${name}, is on this node’s disk already.`,
    weightHint: (weight: number) => `Its weight is ${weight}.`,
    sum: 'sum',
    tie: 'tie: by lot',
    sumOfShown: 'The sum of the lines above. “Numbers” has the points of all plugins.',
    pointsCaption: 'Points, each times its weight',
    cpuCaption: 'CPU: promised / all there is',
    plugin: 'plugin',
    node: 'node',
    verdicts: 'all verdicts',
  },
  ko: {
    caption: '노드와, 노드를 찾는 파드',
    pod: (name: string, cpu: string, node: string) =>
      `${name}: ${cpu}를 요청했고 ${node === '' ? '아직 노드가 없어요' : `${node}에 있어요`}.`,
    requested: (used: string, total: string) => `${total} 중 ${used}가 파드에 약속돼 있어요.`,
    disrupted: (name: string, disruptionMessage: string) =>
      `${name} 파드는 떠나야 해요: “${disruptionMessage}”`,
    passes: '모든 필터를 통과해요.',
    needs: '필요한 것',
    memory: (amount: string) => `메모리 ${amount}`,
    affinity: '파드 어피니티',
    antiAffinity: '안티어피니티',
    near: (app: string, domain: string) =>
      `${app} 있는 ${domain.replace(/^zone$/, '존') || '노드'}`,
    apart: (app: string, domain: string) =>
      `다른 ${app} 없는 ${domain.replace(/^zone$/, '존') || '노드'}`,
    does: {
      filter: '이 조건에 맞지 않는 노드는 빠져요.',
      score: '이 조건에 맞는 노드는 점수를 받아요.',
    },
    cpus: ['약속한 CPU', '전체 CPU'],
    fits: '들어가요',
    closed: '닫힘 (cordon)',
    controlPlane: '컨트롤 플레인 전용',
    tainted: (key: string) => `테인트: ${key}`,
    free: (cpu: string) => `${cpu} 남음`,
    lacks: (label: string) => `${label} 없음`,
    runs: (app: string) => `이미 ${app} 있음`,
    label: '라벨이에요. 파드는 이 라벨이 있는 노드를 요구할 수 있어요.',
    effects: {
      NoSchedule: '이 테인트를 견디지 못하는 새 파드는 여기에 배치되지 않아요.',
      PreferNoSchedule: '노드의 점수를 깎을 뿐 아무도 거절하지 않아요.',
      NoExecute: '이 테인트를 견디지 못하는 파드는 올 수도 남을 수도 없어요.',
    },
    tolerates: (seconds: number) => [`${seconds}초 견딤`, `${seconds}초`],
    always: ['계속 견딤', '계속'],
    ends: '끝나는 중',
    priority: (value: number) => `우선순위 ${value}`,
    nominated: (node: string) =>
      `${node}에 자리를 만드는 중이에요. 그동안 덜 중요한 파드는 그 자리를 차지할 수 없어요.`,
    left: (pod: string, seconds: number) => `${pod}: ${seconds}초 남음`,
    grace: (seconds: number) => `끝내라는 요청을 받았어요. ${seconds}초가 지나면 강제로 종료돼요.`,
    toleration: (seconds: number) =>
      `tolerationSeconds: ${seconds}. 그때도 테인트가 있으면 축출돼요.`,
    later: (seconds: number) => `${seconds}초 뒤`,
    event: (pod: string) => `${pod}의 이벤트: FailedScheduling`,
    counts: (nodes: string) => `이 부분이 세는 노드: ${nodes}`,
    whenPlaced: '파드를 배치할 때 지키는 규칙이에요.',
    whenRunning: '파드가 돌기 시작하면 스케줄러는 다시 보지 않아요.',
    points: (total: number) => `${total}점`,
    scoreNames: { room: '자리', image: '이미지' },
    scoreHints: {
      room: '남게 될 CPU와 메모리를 보고 0점에서 100점을 줘요.',
      image: '내려받지 않아도 되는 이미지를 보고 0점에서 100점을 줘요.',
    },
    hasImage: (name: string) => `파드의 프로그램(${name})이 이 노드의 디스크에 이미 있어요.`,
    weightHint: (weight: number) => `가중치는 ${weight}배예요.`,
    sum: '합',
    tie: '동점: 추첨',
    sumOfShown: '위 줄들의 합이에요. 모든 플러그인의 점수는 “숫자”에 있어요.',
    pointsCaption: '가중치를 곱한 점수',
    cpuCaption: 'CPU: 약속된 양 / 전체',
    plugin: '플러그인',
    node: '노드',
    verdicts: '모든 판정',
  },
};
