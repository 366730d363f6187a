import { printAmount, sayRefusal, shortKey } from '../../../../explain/refusalWords';
import type { NodeSelectorTerm, PodAffinityTerm, PodSpec } from '../../../../kube/types';
import type { NumbersOf } from '../../../../ui/viewProps';
import { distinctRefusals } from '../../distinctRefusals';
import type { StagedNode, StagedPod } from '../../placement';
import type { NodeReview, PluginRefusal } from '../../types';
import { type Cast, castOf, isWaiting, type Stage } from './placementFrame';

/** What stands in the placement figure, in the words of somebody who has never seen a manifest. */

type Lang = keyof typeof texts;

const HOST = 'kubernetes.io/hostname';

export function cpuOf(milli = 0): string {
  return `${milli / 1_000} CPU`;
}

/** Its name, and for want of room that of the app of which it is a copy. */
export function namesOf({ pod: { metadata } }: StagedPod): string[] {
  const app = metadata.ownerReferences === undefined ? undefined : metadata.labels?.app;
  return app === undefined ? [metadata.name] : [metadata.name, app];
}

/** The one thing that the step says about a pod; shorter wordings follow. */
export function notesOf(one: StagedPod, { show, lang, nodes, form }: Stage): string[] {
  const { metadata, spec } = one.pod;
  const words = texts[lang];
  if (metadata.deletionTimestamp !== undefined) return ['Terminating', words.ends];
  if (show.has('priorities'))
    return [words.priority(spec.priority ?? 0), String(spec.priority ?? 0)];
  if (isWaiting(one) && one.review?.node === '' && show.has('verdicts')) return ['Pending'];
  if (!show.has('tolerations'))
    return form === 'rope' && one.isNew ? [] : [cpuOf(one.requests.cpu)];
  const taints = nodes.find(({ name }) => name === spec.nodeName)?.node.spec.taints ?? [];
  const own = spec.tolerations?.find(({ key }) => taints.some((taint) => taint.key === key));
  if (own === undefined) return [];
  return own.tolerationSeconds === undefined
    ? words.always
    : words.tolerates(own.tolerationSeconds);
}

interface Need {
  readonly title: string;
  readonly items: readonly string[];
  readonly does: 'filter' | 'score';
}

/** With `needs` all that a node must offer, in one list; with `rules` each rule under the name of its kind. */
export function needsOf({ pod: { spec }, requests }: StagedPod, { show, lang }: Stage): Need[] {
  const rules = rulesOf(spec, lang);
  if (!show.has('needs')) return show.has('rules') ? rules : [];
  const words = texts[lang];
  const items = [
    ...(requests.cpu ? [cpuOf(requests.cpu)] : []),
    ...(requests.memory ? [words.memory(printAmount('memory', requests.memory))] : []),
    ...rules.flatMap((rule) => (rule.does === 'filter' ? rule.items : [])),
  ];
  return [{ title: words.needs, items, does: 'filter' }];
}

function rulesOf({ nodeSelector = {}, affinity = {} }: PodSpec, lang: Lang): Need[] {
  const words = texts[lang];
  const { nodeAffinity: nodes, podAffinity: near, podAntiAffinity: apart } = affinity;
  const [must, may] = [
    'requiredDuringSchedulingIgnoredDuringExecution',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ] as const;
  const ofPods =
    (say: typeof words.near) =>
    ({ labelSelector, topologyKey }: PodAffinityTerm) =>
      say(
        Object.values(labelSelector?.matchLabels ?? {}).join(', '),
        topologyKey === HOST ? '' : shortKey(topologyKey),
      );
  const rule = (title: string, does: Need['does'], items: readonly string[] = []) =>
    items.length === 0 ? [] : [{ title, does, items }];
  const terms = (rules: typeof near) => rules?.[may]?.map(({ podAffinityTerm }) => podAffinityTerm);
  return [
    ...rule(
      'nodeSelector',
      'filter',
      Object.entries(nodeSelector).map(([key, value]) => `${shortKey(key)}=${value}`),
    ),
    ...rule(
      'required',
      'filter',
      nodes?.[must] && [nodes[must].nodeSelectorTerms.map(sayTerm).join(' | ')],
    ),
    ...rule(
      'preferred',
      'score',
      nodes?.[may]?.map(({ preference }) => sayTerm(preference)),
    ),
    ...rule(`${words.affinity}, required`, 'filter', near?.[must]?.map(ofPods(words.near))),
    ...rule(`${words.affinity}, preferred`, 'score', terms(near)?.map(ofPods(words.near))),
    ...rule(`${words.antiAffinity}, required`, 'filter', apart?.[must]?.map(ofPods(words.apart))),
    ...rule(`${words.antiAffinity}, preferred`, 'score', terms(apart)?.map(ofPods(words.apart))),
  ];
}

function sayTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return [...matchExpressions, ...matchFields]
    .map(
      ({ key, operator, values = [] }) =>
        `${shortKey(key)}${operator === 'In' ? '=' : ` ${operator} `}${values.join('|')}`,
    )
    .join(', ');
}

/** Shorter than everywhere else, since what the pod wants stands beside it. undefined = it is not refused. */
export function sayVerdict(refusal: PluginRefusal | undefined, { pods }: Cast, lang: Lang): string {
  const words = texts[lang];
  if (refusal === undefined) return words.fits;
  const {
    plugin,
    operands: [v = {}],
  } = refusal;
  if (plugin === 'NodeUnschedulable') return words.closed;
  if (String(v.taint).startsWith('node-role.kubernetes.io/control-plane'))
    return words.controlPlane;
  if (plugin === 'TaintToleration')
    return words.tainted(shortKey(String(v.taint)).replace(/[=:].*/, ''));
  if (v.resource === 'cpu')
    return words.free(cpuOf(Math.max(0, Number(v.allocatable) - Number(v.used))));
  if (plugin === 'NodeAffinity' && v.operator === 'In')
    return words.lacks(`${shortKey(String(v.key))}=${v.values}`);
  const other = pods.find(({ id }) => id.endsWith(`/${v.pod}`))?.pod.metadata.labels?.app;
  if (other !== undefined && String(v.domain).startsWith(HOST)) return words.runs(other);
  return sayRefusal(refusal, lang);
}

/** For its card. Whoever sends a pod away writes on it why. */
export function sayPod(
  { pod: { metadata, spec, status }, requests }: StagedPod,
  lang: Lang,
): string {
  const why = status.conditions?.find(({ type }) => type === 'DisruptionTarget')?.message;
  return why === undefined
    ? texts[lang].pod(metadata.name, cpuOf(requests.cpu), spec.nodeName ?? '')
    : texts[lang].sentAway(metadata.name, why);
}

/** For its card: every reason, with the plugin that has found it. */
export function sayNode(
  { name, allocatable, requested }: StagedNode,
  verdict: NodeReview | undefined,
  lang: Lang,
): string {
  const words = texts[lang];
  const room = words.promised(cpuOf(requested.cpu), cpuOf(allocatable.cpu));
  if (verdict === undefined) return `${name}: ${room}`;
  const reasons = distinctRefusals(verdict.refusals).map(
    (one) => `${sayRefusal(one, lang)} (${one.plugin})`,
  );
  return `${name}: ${reasons.length === 0 ? `${words.passes} ${room}` : reasons.join('; ')}`;
}

export const numbersOf: NumbersOf = ({ instant, show, lang }) => {
  const words = texts[lang];
  const cast = castOf(instant);
  const { nodes, review } = cast;
  const scores = (review?.nodes ?? [])
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => (a.node < b.node ? -1 : 1));
  if (scores[0] !== undefined && (show.has('totals') || show.has('sums')))
    return {
      caption: words.pointsCaption,
      columns: [words.plugin, ...scores.map(({ node }) => node)],
      rows: [
        ...scores[0].plugins.map(({ plugin, weight }, i) => [
          // Spaces of no width, at which a phone may break the name.
          `${plugin.replaceAll(/\B(?=[A-Z])/g, '\u200b')} × ${weight}`,
          ...scores.map(({ plugins }) => String((plugins[i]?.score ?? 0) * weight)),
        ]),
        [words.sum, ...scores.map(({ total }) => String(total))],
      ],
    };
  const verdicts = show.has('verdicts') ? review?.nodes : undefined;
  return {
    caption: words.roomCaption,
    columns: [words.node, ...words.cpus, ...(verdicts ? [words.verdicts] : [])],
    rows: nodes.map(({ name, allocatable, requested }) => {
      const own = verdicts?.find((one) => one.name === name);
      const said = distinctRefusals(own?.refusals ?? []).map((one) => sayVerdict(one, cast, lang));
      const cpu = [requested, allocatable].map((one) => String((one.cpu ?? 0) / 1_000));
      return [name, ...cpu, ...(own ? [said.join(', ') || words.fits] : [])];
    }),
  };
};

export const texts = {
  en: {
    caption: 'Nodes, and pods that look for one',
    pod: (name: string, cpu: string, node: string) =>
      `${name} requests ${cpu} and ${node === '' ? 'has no node' : `is on ${node}`}.`,
    promised: (used: string, all: string) => `${used} of ${all} are promised to pods.`,
    sentAway: (name: string, why: string) => `${name} has to leave: “${why}”`,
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
    voices: { room: 'room', image: 'image' },
    gives: {
      room: 'points for the CPU and memory that would be left, from 0 to 100.',
      image: 'points for an image that need not be downloaded, from 0 to 100.',
    },
    hasImage: (name: string) => `the pod’s program, ${name}, is on this node’s disk already.`,
    weighs: (weight: number) => `Its weight is ${weight}.`,
    sum: 'sum',
    tie: 'tie: by lot',
    sumOfShown: 'The sum of the lines above. “Numbers” has the points of all plugins.',
    pointsCaption: 'Points, each times its weight',
    roomCaption: 'CPU: promised / all there is',
    plugin: 'plugin',
    node: 'node',
    verdicts: 'all verdicts',
  },
  ko: {
    caption: '노드와, 노드를 찾는 파드',
    pod: (name: string, cpu: string, node: string) =>
      `${name}: ${cpu}를 요청했고 ${node === '' ? '아직 노드가 없어요' : `${node}에 있어요`}.`,
    promised: (used: string, all: string) => `${all} 중 ${used}가 파드에 약속돼 있어요.`,
    sentAway: (name: string, why: string) => `${name} 파드는 떠나야 해요: “${why}”`,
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
    voices: { room: '자리', image: '이미지' },
    gives: {
      room: '남게 될 CPU와 메모리를 보고 0점에서 100점을 줘요.',
      image: '내려받지 않아도 되는 이미지를 보고 0점에서 100점을 줘요.',
    },
    hasImage: (name: string) => `파드의 프로그램(${name})이 이 노드의 디스크에 이미 있어요.`,
    weighs: (weight: number) => `가중치는 ${weight}배예요.`,
    sum: '합',
    tie: '동점: 추첨',
    sumOfShown: '위 줄들의 합이에요. 모든 플러그인의 점수는 “숫자”에 있어요.',
    pointsCaption: '가중치를 곱한 점수',
    roomCaption: 'CPU: 약속된 양 / 전체',
    plugin: '플러그인',
    node: '노드',
    verdicts: '모든 판정',
  },
};
