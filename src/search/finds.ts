import { tellAction } from '../actions/registry';
import { writtenDuration } from '../components/values';
import { RULE_WORDS } from '../i18n/ruleWords';
import type { Lang } from '../i18n/text';
import type { Micros } from '../kernel/types';
import { ENGINE, type Link } from '../link/link';
import { RULES } from '../scenario/schema';
import type { Bilingual, UserAction } from '../scenario/types';
import { NOT_IN_ETCD, type Written } from './goals';
import type { Search } from './question';

/** What a search hands back: a run as a document that tells itself, and the words that page and command line share. */

/** A run that a search hands back. */
export interface Shown {
  /** Complete: settings, seed and deeds are written in it, and steps that tell them. */
  readonly document: Written;
  /** The telling instant: its time, the events before it, what is to be selected there, and the trace's fingerprint. */
  readonly at: Micros;
  readonly step: number;
  readonly about: string;
  readonly fingerprint: string;
  /** What is so there. */
  readonly says: Bilingual;
  /** What has to be known of a document that nobody has chosen. */
  readonly setup: Bilingual | null;
  /** What the search has added to the timeline, and what it has set otherwise, rules included. */
  readonly deeds: readonly UserAction[];
  readonly settings: Written;
  /** What its timeline had done by then anyway; null = that is long, or waits for conditions. */
  readonly given: readonly UserAction[] | null;
  /** 1 = it shows what was asked for; else only its order among others of the same search means anything. */
  readonly near: number;
}

/** Deeds that a reader still follows. */
export const FEW = 5;

/** The link that opens a run at its telling instant, with the proof that it is the same run. */
export function linkOfShown({ document, step, about, fingerprint }: Shown): Link {
  const view = { k: step, ...(about && { focus: about }), fingerprint, engine: ENGINE };
  return { route: { kind: 'custom', document }, view };
}

/** The order in which runs are worth showing: the nearest, of these the simplest. */
export function byWorth(a: Shown, b: Shown): number {
  const changes = ({ settings }: Shown) => Object.keys(settings).length;
  return (
    b.near - a.near || a.deeds.length - b.deeds.length || changes(a) - changes(b) || a.at - b.at
  );
}

/** The same for two finds that differ only in when and whom their deeds strike. */
export function wayOf({ deeds, settings }: Shown): string {
  return [...deeds.map(({ action }) => action.do), ...Object.keys(settings).sort()].join();
}

/** As the page's clock shows it. */
export const secondsOf = (at: Micros) => `${(Math.floor(at / 1_000) / 1_000).toFixed(3)} s`;

/** All that is done in a run, in order, and last what has come of it: a stuck rollout makes no sense without the update. */
export function storyOf({ given, deeds, at, says }: Shown, lang: Lang) {
  const { anyway } = texts[lang];
  const lines = (all: readonly UserAction[], kind: 'given' | 'deed') =>
    all.map(({ at, action }) => ({
      at,
      kind,
      words: tellAction(action, lang) + (kind === 'given' ? ` (${anyway})` : ''),
    }));
  const done = [...lines(given ?? [], 'given'), ...lines(deeds, 'deed')].sort(
    (a, b) => a.at - b.at,
  );
  return [...done, { at, kind: 'end' as const, words: says[lang] }];
}

/** What a run has otherwise than the document that it was made of, as lines. */
export function circumstancesOf({ document, given, settings, setup }: Shown, lang: Lang): string[] {
  const words = texts[lang];
  const off = RULES.filter((rule) => settings[`cluster.etcd.rules.${rule}`] === false);
  const valueWords = (value: unknown): string => {
    if (typeof value === 'boolean') return value ? words.isOn : words.isOff;
    const { min, max } = Object(value);
    if (min !== undefined && max !== undefined) return words.range(min, max);
    return typeof value === 'object' ? JSON.stringify(value) : String(value);
  };
  const others = Object.entries(settings)
    .filter(([path]) => !off.some((rule) => path.endsWith(`.rules.${rule}`)))
    .map(
      ([path, value]) =>
        `${settingName(path, lang)}: ${valueWords(value)}${NOT_IN_ETCD.includes(path) ? ` (${words.notInEtcd})` : ''}`,
    );
  return [
    ...(setup === null ? [] : [setup[lang]]),
    ...off.map((rule) => ruleOffWords(rule, lang)),
    [...others, words.seed(String(document.seed)), ...(given === null ? [words.besides] : [])].join(
      ' · ',
    ),
  ];
}

export function ruleOffWords(rule: (typeof RULES)[number], lang: Lang): string {
  return `${texts[lang].without} ${RULE_WORDS[lang][rule]}`;
}

/** Plain words for the usual settings; any other goes by its path. */
export function settingName(path: string, lang: Lang): string {
  const names: Readonly<Record<string, string>> = texts[lang].setting;
  return names[path] ?? path;
}

/** Runs that an assertion or a bound has ended before their time, and what the first of them said. */
export interface Failed {
  readonly runs: number;
  readonly message: string;
  /** It was the model in one of them at least, and not only the search's own bound. */
  readonly isOfModel: boolean;
}

/** What makes an empty search worth less than it sounds. */
export interface Doubts {
  /** Parts of the sentence that had nothing to read in any run: paths, and `event …`. */
  readonly blind: readonly string[];
  readonly failed: Failed | null;
  /** In some run it was so all along, which is no find. */
  readonly isConstant: boolean;
}

/** Of all these runs together; of none there is no doubt. */
export function doubtsOfAll(all: readonly Doubts[]): Doubts {
  const failed = all.flatMap((one) => one.failed ?? []);
  const telling = failed.find(({ isOfModel }) => isOfModel) ?? failed[0];
  const runs = failed.reduce((sum, one) => sum + one.runs, 0);
  return {
    blind: all[0]?.blind.filter((part) => all.every(({ blind }) => blind.includes(part))) ?? [],
    failed: telling === undefined ? null : { ...telling, runs },
    isConstant: all.some(({ isConstant }) => isConstant),
  };
}

/** Sentences for the end of a search that has found nothing: those doubts, and where it has looked. */
export function caveatsOf(
  { scenario, goal }: Search,
  { blind, failed, isConstant }: Doubts,
  lang: Lang,
): string[] {
  const words = texts[lang];
  const { kube, lab } = scenario.cluster;
  const where = lab !== null ? words.lab : kube === null ? words.etcd : words.kubernetes;
  return [
    ...blind.map((part) => (part.startsWith('event ') ? words.noEvent(part) : words.noPath(part))),
    ...(failed === null ? [] : [words.failed(failed)]),
    ...(isConstant ? [words.constant] : []),
    words.looked(where, writtenDuration(scenario.until)),
    ...(goal.lasts > 0 ? [words.followed] : []),
  ];
}

const en = {
  setting: {
    'cluster.etcd.members': 'members of etcd',
    'cluster.etcd.preVote': 'pre-vote',
    'cluster.etcd.checkQuorum': 'quorum check',
    'cluster.etcd.maxSizePerMessage': 'bytes in a message (0: one entry)',
    'cluster.etcd.fsync': 'time to write to disk',
    'cluster.etcd.readOnly': 'how a leader answers reads',
    'cluster.clients.steady-reader.consistency': 'what the reader asks for',
    'cluster.network.latency': 'time in the network',
    'cluster.nodes': 'nodes',
  },
  without: 'Without the rule:',
  isOff: 'off',
  isOn: 'on',
  range: (min: string, max: string) => `${min} to ${max}`,
  notInEtcd: 'a setting of Raft that etcd does not offer',
  seed: (seed: string) => `seed ${seed}`,
  besides: 'the scenario’s own steps happen too',
  anyway: 'part of the scenario',
  nearest: 'here it comes nearest',
  notFound: 'Not found, only the nearest: ',
  noPath: (path: string) => `The path ${path} led nowhere in any run: is it spelt right?`,
  noEvent: (part: string) => `No run had anything like “${part}”, with whatever values.`,
  failed: ({ runs, message }: Failed) =>
    `An error or a bound ended ${runs} of the runs early, so these show nothing: ${message}.`,
  constant: 'In some runs it was so from the start to the end; a find is what becomes so.',
  followed: 'What had begun was followed for as long as it held.',
  tooShort: 'but not for long enough',
  lab: 'a laboratory',
  etcd: 'etcd alone',
  kubernetes: 'Kubernetes',
  looked: (where: string, until: string) =>
    `Each run was ${until} of ${where}; what begins much later is not seen.`,
};

const ko: typeof en = {
  setting: {
    'cluster.etcd.members': 'etcd 멤버 수',
    'cluster.etcd.preVote': '사전 투표',
    'cluster.etcd.checkQuorum': '과반수 확인',
    'cluster.etcd.maxSizePerMessage': '메시지당 바이트 (0: 항목 하나)',
    'cluster.etcd.fsync': '디스크에 쓰는 시간',
    'cluster.etcd.readOnly': '리더가 읽기에 답하는 방식',
    'cluster.clients.steady-reader.consistency': '읽는 쪽이 요청하는 일관성',
    'cluster.network.latency': '네트워크 지연',
    'cluster.nodes': '노드 수',
  },
  without: '끈 규칙:',
  isOff: '끔',
  isOn: '켬',
  range: (min, max) => `${min}~${max}`,
  notInEtcd: 'Raft에는 있지만 etcd에서는 못 바꾸는 설정',
  seed: (seed) => `시드 ${seed}`,
  besides: '시나리오가 원래 하는 일에 더해서',
  anyway: '원래 시나리오에 있는 일',
  nearest: '가장 가까운 순간',
  notFound: '찾지 못함, 가장 가까운 것: ',
  noPath: (path) => `${path} 경로에는 어느 실행에서도 값이 없었어요. 철자가 맞나요?`,
  noEvent: (part) => `값이 무엇이든 이런 이벤트는 어느 실행에도 없었어요: “${part}”.`,
  failed: ({ runs, message }) =>
    `실행 ${runs}개는 오류나 한도로 도중에 끝나서 아무것도 보여 주지 못해요: ${message}.`,
  constant: '처음부터 끝까지 그런 실행도 있었어요. 도중에 그렇게 되는 것만 찾아요.',
  followed: '일단 시작된 것은 이어지는 동안 끝까지 지켜봤어요.',
  tooShort: '하지만 충분히 오래가지 않아요',
  lab: '실험실',
  etcd: 'etcd만',
  kubernetes: '쿠버네티스',
  looked: (where, until) =>
    `한 실행은 ${until} 길이였어요(${where}). 그보다 한참 뒤에 시작하는 일은 보이지 않아요.`,
};

export const texts = { en, ko };
