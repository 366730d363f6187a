/**
 * Short descriptions of what a filter compared, shared by the board, figures, cards and command
 * line.
 */

import type { Lang } from '../i18n/text';
import type { ByPlugin } from '../sim/control-plane/scheduler/plugins';
import type { ExplanationValues, FilterRefusal } from '../sim/kube/contract/explanation';

/**
 * Returns a text such as `cpu: wants 1500m, 800m free`, or the plugin's own reasons if its operands
 * have no description.
 */
export function describeRefusal({ plugin, reasons, operands }: FilterRefusal, lang: Lang): string {
  if (plugin === 'NodeUnschedulable') return refusalTexts[lang].cordoned;
  const descriptions = operands.flatMap(
    (operand) =>
      OPERAND_DESCRIBERS[plugin as keyof typeof OPERAND_DESCRIBERS]?.(operand, lang) ?? [],
  );
  return (descriptions.length === 0 ? reasons : descriptions).join('; ');
}

const HOSTNAME_PREFIX = 'kubernetes.io/hostname=';

const BINARY_UNITS = ['Ti', 'Gi', 'Mi', 'Ki'].map((unit, i) => [unit, 1024 ** (4 - i)] as const);
const DECIMAL_UNITS = ['T', 'G', 'M', 'k'].map((unit, i) => [unit, 1000 ** (4 - i)] as const);

/**
 * Formats an amount exactly, as people write quantities: `500m`, `2Gi`, `300M`. `cpu` is given in
 * millicores.
 */
export function formatResourceAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % 1000 === 0 ? String(amount / 1000) : `${amount}m`;
  if (amount === 0 || !/memory|storage|^hugepages-/.test(resource)) return String(amount);
  return [...BINARY_UNITS, ...DECIMAL_UNITS]
    .filter(([, size]) => amount % size === 0)
    .map(([unit, size]) => `${amount / size}${unit}`)
    .reduce(
      (best, candidate) => (candidate.length < best.length ? candidate : best),
      String(amount),
    );
}

/** Strips a well-known prefix: `topology.kubernetes.io/zone=a` becomes `zone=a`. */
export function shortenLabelKey(key: string): string {
  return key.replace(/^([\w-]+\.)*kubernetes\.io\//, '');
}

/** Null for plugins that have no operands. */
const OPERAND_DESCRIBERS: ByPlugin<
  'preEnqueue' | 'preFilter' | 'filter',
  ((v: ExplanationValues, lang: Lang) => string | null) | null
> = {
  SchedulingGates: (v, lang) => refusalTexts[lang].gated(v),
  NodeUnschedulable: null,
  NodeName: (v, lang) => refusalTexts[lang].wrongNodeName(v),
  TaintToleration: (v, lang) => refusalTexts[lang].tainted(shortenLabelKey(String(v.taint))),
  NodeAffinity: describeRequirement,
  NodePorts: (v, lang) => refusalTexts[lang].portTaken(v),
  NodeResourcesFit: describeShortage,
  VolumeRestrictions: describeVolume,
  NodeVolumeLimits: describeVolume,
  VolumeBinding: describeVolume,
  VolumeZone: describeVolume,
  PodTopologySpread: (v, lang) =>
    describeMissingLabel(v, lang) ?? refusalTexts[lang].exceedsMaxSkew(v),
  InterPodAffinity: (v, lang) => describeMissingLabel(v, lang) ?? describePodAffinity(v, lang),
  DynamicResources: null,
  NodeDeclaredFeatures: (v, lang) => refusalTexts[lang].noFeature(String(v.feature)),
  DefaultPreemption: null,
};

function describeMissingLabel(v: ExplanationValues, lang: Lang): string | null {
  return 'missing' in v ? refusalTexts[lang].noLabel(shortenLabelKey(String(v.missing))) : null;
}

function describePodAffinity(v: ExplanationValues, lang: Lang): string {
  const texts = refusalTexts[lang];
  const domain = shortenLabelKey(String(v.domain));
  const isHostDomain = String(v.domain).startsWith(HOSTNAME_PREFIX);
  if ('pod' in v)
    return isHostDomain ? texts.conflictingPodOnNode(v) : texts.conflictingPodInDomain(v, domain);
  return isHostDomain ? texts.noAffinityPod : texts.noAffinityPodIn(domain);
}

/**
 * A volume operand names its text in `why`. One about a label also has a requirement's operands.
 */
function describeVolume(v: ExplanationValues, lang: Lang): string | null {
  const texts: Readonly<Record<string, (v: ExplanationValues) => string>> =
    refusalTexts[lang].volumes;
  const description =
    texts[String(v.unfit === 'size' || v.unfit === 'taken' ? v.unfit : v.why)]?.(v);
  if (description === undefined) return null;
  return 'key' in v ? `${description}: ${describeRequirement(v, lang)}` : description;
}

function formatBytes(amount: unknown): string {
  return formatResourceAmount('storage', Number(amount));
}

function describeShortage(v: ExplanationValues, lang: Lang): string {
  const resource = String(v.resource);
  if (resource === 'pods') return refusalTexts[lang].podLimitReached(v);
  const free = Math.max(0, Number(v.allocatable) - Number(v.used));
  return refusalTexts[lang].insufficient({
    resource,
    request: formatResourceAmount(resource, Number(v.request)),
    free: formatResourceAmount(resource, free),
  });
}

function describeRequirement(
  { key, operator, values, has }: ExplanationValues,
  lang: Lang,
): string {
  const texts = refusalTexts[lang];
  const name = shortenLabelKey(String(key));
  const actual = has === undefined ? texts.noLabel(name) : has === '' ? name : `${name}=${has}`;
  if (operator === 'NotIn' || operator === 'DoesNotExist') return texts.excludedLabel(actual);
  if (operator === 'Exists' || (values === '' && has === undefined)) return actual;
  const sign = operator === 'Gt' ? '> ' : operator === 'Lt' ? '< ' : '';
  return texts.labelMismatch(actual, sign + (String(values).replaceAll(',', texts.or) || "''"));
}

export const refusalTexts = {
  en: {
    cordoned: 'cordoned',
    gated: (v: ExplanationValues) => `held by gate ${v.gates}`,
    wrongNodeName: (v: ExplanationValues) => `requires node ${v.wanted}`,
    tainted: (taint: string) => `taint ${taint}`,
    noFeature: (feature: string) => `does not declare ${feature}`,
    noLabel: (key: string) => `no label ${key}`,
    labelMismatch: (actual: string, desired: string) => `${actual}, requires ${desired}`,
    excludedLabel: (actual: string) => `${actual}, which it avoids`,
    or: ' or ',
    portTaken: (v: ExplanationValues) => `port ${v.port} taken by ${v.pod}`,
    podLimitReached: (v: ExplanationValues) => `full: ${v.used} of ${v.allocatable} pods`,
    insufficient: (v: ExplanationValues) => `${v.resource}: needs ${v.request}, ${v.free} free`,
    exceedsMaxSkew: (v: ExplanationValues) =>
      `would make ${v.count} in ${v.domain} against ${v.least}, maxSkew ${v.maxSkew}`,
    conflictingPodOnNode: (v: ExplanationValues) => `runs ${v.pod}`,
    conflictingPodInDomain: (v: ExplanationValues, domain: string) => `${v.pod} runs in ${domain}`,
    noAffinityPod: 'runs no pod that it must be near',
    noAffinityPodIn: (domain: string) => `no pod that it must be near in ${domain}`,
    volumes: {
      noClaim: (v: ExplanationValues) => `no claim ${v.claim}`,
      deleting: (v: ExplanationValues) => `claim ${v.claim} is being deleted`,
      foreign: (v: ExplanationValues) => `claim ${v.claim} was not made for this pod`,
      lost: (v: ExplanationValues) => `claim ${v.claim} has lost volume ${v.volume}`,
      unbound: (v: ExplanationValues) => `claim ${v.claim} has no volume yet`,
      noClass: (v: ExplanationValues) =>
        `claim ${v.claim} has no volume, and there is no class ${v.class}`,
      elsewhere: (v: ExplanationValues) => `volume ${v.volume} is elsewhere`,
      topology: (v: ExplanationValues) => `class ${v.class} provisions no volumes here`,
      promised: (v: ExplanationValues) => `claim ${v.claim} waits for a volume on ${v.node}`,
      noVolume: (v: ExplanationValues) => `no volume of class ${v.class} here for ${v.claim}`,
      size: (v: ExplanationValues) =>
        `claim ${v.claim} needs ${formatBytes(v.request)}, ${v.volume} has ${formatBytes(v.capacity)}`,
      taken: (v: ExplanationValues) => `volume ${v.volume} belongs to another claim`,
      unfit: (v: ExplanationValues) =>
        `volume ${v.volume} does not suit claim ${v.claim} (${v.unfit})`,
      held: (v: ExplanationValues) => `claim ${v.claim} is for one pod, and ${v.pod} has it`,
      disk: (v: ExplanationValues) => `disk ${v.disk} taken by ${v.pod}`,
      limit: (v: ExplanationValues) =>
        `${v.driver}: ${v.used} of ${v.limit} volumes attached, needs ${v.request} more`,
    },
  },
  ko: {
    cordoned: '통제 상태',
    gated: (v: ExplanationValues) => `게이트 ${v.gates}에 막힘`,
    wrongNodeName: (v: ExplanationValues) => `노드 ${v.wanted} 필요`,
    tainted: (taint: string) => `테인트 ${taint}`,
    noFeature: (feature: string) => `${feature} 기능 없음`,
    noLabel: (key: string) => `${key} 레이블 없음`,
    labelMismatch: (actual: string, desired: string) => `${actual}, ${desired} 필요`,
    excludedLabel: (actual: string) => `${actual}, 파드가 피하는 값`,
    or: ' 또는 ',
    portTaken: (v: ExplanationValues) => `포트 ${v.port}: ${v.pod}에서 사용 중`,
    podLimitReached: (v: ExplanationValues) => `가득 참: 파드 ${v.allocatable}개 중 ${v.used}개`,
    insufficient: (v: ExplanationValues) => `${v.resource}: ${v.request} 필요, ${v.free} 남음`,
    exceedsMaxSkew: (v: ExplanationValues) =>
      `${v.domain}에 두면 ${v.count} 대 ${v.least}, maxSkew ${v.maxSkew}`,
    conflictingPodOnNode: (v: ExplanationValues) => `${v.pod} 실행 중`,
    conflictingPodInDomain: (v: ExplanationValues, domain: string) => `${domain}에 ${v.pod} 있음`,
    noAffinityPod: '가까이 있어야 할 파드가 없음',
    noAffinityPodIn: (domain: string) => `가까이 있어야 할 파드가 ${domain}에 없음`,
    volumes: {
      noClaim: (v: ExplanationValues) => `클레임 ${v.claim} 없음`,
      deleting: (v: ExplanationValues) => `클레임 ${v.claim} 삭제 중`,
      foreign: (v: ExplanationValues) => `클레임 ${v.claim}: 이 파드의 것이 아님`,
      lost: (v: ExplanationValues) => `클레임 ${v.claim}의 볼륨 ${v.volume} 사라짐`,
      unbound: (v: ExplanationValues) => `클레임 ${v.claim}에 아직 볼륨이 없음`,
      noClass: (v: ExplanationValues) => `클레임 ${v.claim}에 볼륨이 없고 클래스 ${v.class}도 없음`,
      elsewhere: (v: ExplanationValues) => `볼륨 ${v.volume} 위치가 다름`,
      topology: (v: ExplanationValues) => `여기서는 클래스 ${v.class} 볼륨을 만들 수 없음`,
      promised: (v: ExplanationValues) => `클레임 ${v.claim}: ${v.node}에서 볼륨을 기다리는 중`,
      noVolume: (v: ExplanationValues) => `여기에는 ${v.claim}에 줄 ${v.class} 볼륨이 없음`,
      size: (v: ExplanationValues) =>
        `클레임 ${v.claim}: ${formatBytes(v.request)} 필요, ${v.volume} 크기 ${formatBytes(v.capacity)}`,
      taken: (v: ExplanationValues) => `볼륨 ${v.volume}: 다른 클레임의 것`,
      unfit: (v: ExplanationValues) =>
        `볼륨 ${v.volume}: 클레임 ${v.claim}에 맞지 않음(${v.unfit})`,
      held: (v: ExplanationValues) => `파드 하나만 쓰는 클레임 ${v.claim}: ${v.pod}에서 사용 중`,
      disk: (v: ExplanationValues) => `디스크 ${v.disk}: ${v.pod}에서 사용 중`,
      limit: (v: ExplanationValues) =>
        `${v.driver}: 볼륨 ${v.limit}개 중 ${v.used}개 사용, ${v.request}개 더 필요`,
    },
  },
};
