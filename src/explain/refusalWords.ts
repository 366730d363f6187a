import type { FilterRefusal, Values } from '../components/explanation';
import type { ByPlugin } from '../components/scheduler/sim/plugins';
import type { Lang } from '../i18n/text';

/** What a filter has compared, in a few plain words: board, figures, cards and the command line say the same. */

/** `cpu: wants 1500m, 800m free`. Where there are no words for its operands, the plugin's own reasons. */
export function sayRefusal({ plugin, reasons, operands }: FilterRefusal, lang: Lang): string {
  if (plugin === 'NodeUnschedulable') return refusalTexts[lang].cordoned;
  const said = operands.flatMap(
    (one) => OPERANDS[plugin as keyof typeof OPERANDS]?.(one, lang) ?? [],
  );
  return (said.length === 0 ? reasons : said).join('; ');
}

const HOST = 'kubernetes.io/hostname=';

const BINARY = ['Ti', 'Gi', 'Mi', 'Ki'].map((unit, i) => [unit, 1024 ** (4 - i)] as const);
const DECIMAL = ['T', 'G', 'M', 'k'].map((unit, i) => [unit, 1000 ** (4 - i)] as const);

/** As people write quantities, and exact: `500m`, `2Gi`, `300M`. `cpu` comes in thousandths. */
export function printAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % 1000 === 0 ? String(amount / 1000) : `${amount}m`;
  if (amount === 0 || !/memory|storage|^hugepages-/.test(resource)) return String(amount);
  return [...BINARY, ...DECIMAL]
    .filter(([, size]) => amount % size === 0)
    .map(([unit, size]) => `${amount / size}${unit}`)
    .reduce((best, one) => (one.length < best.length ? one : best), String(amount));
}

/** `zone=a` of `topology.kubernetes.io/zone=a`: everybody knows whose keys those are. */
export function shortKey(key: string): string {
  return key.replace(/^([\w-]+\.)*kubernetes\.io\//, '');
}

/** null = it has no operands. */
const OPERANDS: ByPlugin<
  'preEnqueue' | 'preFilter' | 'filter',
  ((v: Values, lang: Lang) => string | null) | null
> = {
  SchedulingGates: (v, lang) => refusalTexts[lang].gated(v),
  NodeUnschedulable: null,
  NodeName: (v, lang) => refusalTexts[lang].named(v),
  TaintToleration: (v, lang) => refusalTexts[lang].tainted(shortKey(String(v.taint))),
  NodeAffinity: sayRequirement,
  NodePorts: (v, lang) => refusalTexts[lang].portTaken(v),
  NodeResourcesFit: sayShortage,
  VolumeRestrictions: sayVolume,
  NodeVolumeLimits: sayVolume,
  VolumeBinding: sayVolume,
  VolumeZone: sayVolume,
  PodTopologySpread: (v, lang) => sayMissing(v, lang) ?? refusalTexts[lang].skewed(v),
  InterPodAffinity: (v, lang) => sayMissing(v, lang) ?? sayCompany(v, lang),
  DynamicResources: null,
  DefaultPreemption: null,
};

function sayMissing(v: Values, lang: Lang): string | null {
  return 'missing' in v ? refusalTexts[lang].noLabel(shortKey(String(v.missing))) : null;
}

function sayCompany(v: Values, lang: Lang): string {
  const words = refusalTexts[lang];
  const domain = shortKey(String(v.domain));
  const isHere = String(v.domain).startsWith(HOST);
  if ('pod' in v) return isHere ? words.runs(v) : words.runsIn(v, domain);
  return isHere ? words.alone : words.aloneIn(domain);
}

/** Operands of volumes name their sentence in `why`; those about a label have the operands of a requirement, too. */
function sayVolume(v: Values, lang: Lang): string | null {
  const words: Readonly<Record<string, (v: Values) => string>> = refusalTexts[lang].volumes;
  const said = words[String(v.unfit === 'size' || v.unfit === 'taken' ? v.unfit : v.why)]?.(v);
  if (said === undefined) return null;
  return 'key' in v ? `${said}: ${sayRequirement(v, lang)}` : said;
}

function bytes(amount: unknown): string {
  return printAmount('storage', Number(amount));
}

function sayShortage(v: Values, lang: Lang): string {
  const resource = String(v.resource);
  if (resource === 'pods') return refusalTexts[lang].full(v);
  const free = Math.max(0, Number(v.allocatable) - Number(v.used));
  return refusalTexts[lang].short({
    resource,
    request: printAmount(resource, Number(v.request)),
    free: printAmount(resource, free),
  });
}

function sayRequirement({ key, operator, values, has }: Values, lang: Lang): string {
  const words = refusalTexts[lang];
  const name = shortKey(String(key));
  const found = has === undefined ? words.noLabel(name) : has === '' ? name : `${name}=${has}`;
  if (operator === 'NotIn' || operator === 'DoesNotExist') return words.unwanted(found);
  if (operator === 'Exists' || (values === '' && has === undefined)) return found;
  const sign = operator === 'Gt' ? '> ' : operator === 'Lt' ? '< ' : '';
  return words.wants(found, sign + (String(values).replaceAll(',', words.or) || "''"));
}

export const refusalTexts = {
  en: {
    cordoned: 'cordoned',
    gated: (v: Values) => `held by gate ${v.gates}`,
    named: (v: Values) => `wants node ${v.wanted}`,
    tainted: (taint: string) => `taint ${taint}`,
    noLabel: (key: string) => `no label ${key}`,
    wants: (found: string, wanted: string) => `${found}, wants ${wanted}`,
    unwanted: (found: string) => `${found}, which it avoids`,
    or: ' or ',
    portTaken: (v: Values) => `port ${v.port} taken by ${v.pod}`,
    full: (v: Values) => `full: ${v.used} of ${v.allocatable} pods`,
    short: (v: Values) => `${v.resource}: wants ${v.request}, ${v.free} free`,
    skewed: (v: Values) =>
      `would make ${v.count} in ${v.domain} against ${v.least}, maxSkew ${v.maxSkew}`,
    runs: (v: Values) => `runs ${v.pod}`,
    runsIn: (v: Values, domain: string) => `${v.pod} runs in ${domain}`,
    alone: 'runs no pod that it must be near',
    aloneIn: (domain: string) => `no pod that it must be near in ${domain}`,
    volumes: {
      noClaim: (v: Values) => `no claim ${v.claim}`,
      deleting: (v: Values) => `claim ${v.claim} is being deleted`,
      foreign: (v: Values) => `claim ${v.claim} was not made for this pod`,
      lost: (v: Values) => `claim ${v.claim} has lost volume ${v.volume}`,
      unbound: (v: Values) => `claim ${v.claim} has no volume yet`,
      noClass: (v: Values) => `claim ${v.claim} has no volume, and there is no class ${v.class}`,
      elsewhere: (v: Values) => `volume ${v.volume} is elsewhere`,
      topology: (v: Values) => `class ${v.class} makes no volumes here`,
      promised: (v: Values) => `claim ${v.claim} waits for a volume on ${v.node}`,
      noVolume: (v: Values) => `no volume of class ${v.class} here for ${v.claim}`,
      size: (v: Values) =>
        `claim ${v.claim} wants ${bytes(v.request)}, ${v.volume} has ${bytes(v.capacity)}`,
      taken: (v: Values) => `volume ${v.volume} belongs to another claim`,
      unfit: (v: Values) => `volume ${v.volume} does not suit claim ${v.claim} (${v.unfit})`,
      held: (v: Values) => `claim ${v.claim} is for one pod, and ${v.pod} has it`,
      disk: (v: Values) => `disk ${v.disk} taken by ${v.pod}`,
      limit: (v: Values) =>
        `${v.driver}: ${v.used} of ${v.limit} volumes attached, wants ${v.request} more`,
    },
  },
  ko: {
    cordoned: 'cordon 상태',
    gated: (v: Values) => `게이트 ${v.gates}에 막힘`,
    named: (v: Values) => `노드 ${v.wanted} 필요`,
    tainted: (taint: string) => `테인트 ${taint}`,
    noLabel: (key: string) => `${key} 라벨 없음`,
    wants: (found: string, wanted: string) => `${found}, ${wanted} 필요`,
    unwanted: (found: string) => `${found}, 파드가 피하는 값`,
    or: ' 또는 ',
    portTaken: (v: Values) => `포트 ${v.port}: ${v.pod}에서 사용 중`,
    full: (v: Values) => `가득 참: 파드 ${v.allocatable}개 중 ${v.used}개`,
    short: (v: Values) => `${v.resource}: ${v.request} 필요, ${v.free} 남음`,
    skewed: (v: Values) => `${v.domain}에 두면 ${v.count} 대 ${v.least}, maxSkew ${v.maxSkew}`,
    runs: (v: Values) => `${v.pod} 실행 중`,
    runsIn: (v: Values, domain: string) => `${domain}에 ${v.pod} 있음`,
    alone: '가까이 있어야 할 파드가 없음',
    aloneIn: (domain: string) => `가까이 있어야 할 파드가 ${domain}에 없음`,
    volumes: {
      noClaim: (v: Values) => `클레임 ${v.claim} 없음`,
      deleting: (v: Values) => `클레임 ${v.claim} 삭제 중`,
      foreign: (v: Values) => `클레임 ${v.claim}: 이 파드의 것이 아님`,
      lost: (v: Values) => `클레임 ${v.claim}의 볼륨 ${v.volume} 사라짐`,
      unbound: (v: Values) => `클레임 ${v.claim}에 아직 볼륨이 없음`,
      noClass: (v: Values) => `클레임 ${v.claim}에 볼륨이 없고 클래스 ${v.class}도 없음`,
      elsewhere: (v: Values) => `볼륨 ${v.volume} 위치가 다름`,
      topology: (v: Values) => `여기서는 클래스 ${v.class} 볼륨을 만들 수 없음`,
      promised: (v: Values) => `클레임 ${v.claim}: ${v.node}에서 볼륨을 기다리는 중`,
      noVolume: (v: Values) => `여기에는 ${v.claim}에 줄 ${v.class} 볼륨이 없음`,
      size: (v: Values) =>
        `클레임 ${v.claim}: ${bytes(v.request)} 필요, ${v.volume} 크기 ${bytes(v.capacity)}`,
      taken: (v: Values) => `볼륨 ${v.volume}: 다른 클레임의 것`,
      unfit: (v: Values) => `볼륨 ${v.volume}: 클레임 ${v.claim}에 맞지 않음(${v.unfit})`,
      held: (v: Values) => `파드 하나만 쓰는 클레임 ${v.claim}: ${v.pod}에서 사용 중`,
      disk: (v: Values) => `디스크 ${v.disk}: ${v.pod}에서 사용 중`,
      limit: (v: Values) =>
        `${v.driver}: 볼륨 ${v.limit}개 중 ${v.used}개 사용, ${v.request}개 더 필요`,
    },
  },
};
