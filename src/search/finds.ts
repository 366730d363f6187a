import type { Parts } from '../components/contract';
import { RULE_WORDS } from '../components/etcd/ruleWords';
import { tellAction } from '../components/list';
import { writtenDuration } from '../components/values';
import { canonicalJson } from '../kernel/json';
import { runUntil } from '../kernel/run';
import { sha256Hex } from '../kernel/sha256';
import type { Micros } from '../kernel/types';
import { ENGINE, type Link } from '../link/link';
import { compile } from '../scenario/compile';
import { lookUp } from '../scenario/outcome';
import { RULES } from '../scenario/schema';
import type { Bilingual, UserAction } from '../scenario/types';
import { NOT_IN_ETCD, type Ready, type Written } from './goals';
import { documentOf, type Search, scenarioOf } from './question';
import type { Trial } from './trials';

/** What a search hands back: a run as a document that tells itself, and the words that page and command line share. */

type Lang = keyof Bilingual;

/** A run that a search hands back. */
export interface Shown {
  /** Complete: settings, seed and deeds are written in it, and steps that tell them. */
  readonly document: Written;
  /** The telling instant: its time, the events before it, what is to be selected there, and the world's fingerprint. */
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

/** Writes a trial down, and plays it once more from that document as anybody will who opens it. */
export function shownOf({ plan, done, peak }: Trial, search: Search, parts: Parts): Shown {
  const { at, step, about, near } = peak;
  const plain = documentOf(search, plan);
  const own = Array.isArray(plain.timeline) ? plain.timeline : [];
  const added = done.filter((one) => one.at <= at).map(({ entry }) => entry);
  // Long enough to see what comes of it.
  const until = writtenDuration(Math.max(Math.ceil(at / 1e6) * 1e6 + 3e6, search.scenario.until));
  const document = { ...plain, until, timeline: [...own, ...added] };
  const scenario = scenarioOf(document);
  const { system, world } = compile({ scenario, seed: plan.seed, actions: [] }, parts);
  const there = runUntil(system, world, { step });
  if (there.at !== at) throw new Error('a run that was found plays otherwise from its document');
  const timed = scenario.timeline.map(({ at, action }) => ({ at: at ?? 0, action }));
  const before = timed.slice(0, own.length).filter((one) => one.at <= at);
  const isTold = before.length <= FEW && scenario.timeline.every((one) => one.at !== null);
  const changed = Object.entries(plan.settings).filter(
    ([path, value]) => value !== lookUp(search.document, path),
  );
  const said = both((lang) => {
    const { nearest, tooShort } = texts[lang];
    const parts = peak.says.map((one) => one[lang]);
    if (near === 1) return parts.join('; ') || search.sentence;
    // Of what has to last, half the way is that it holds at all.
    if (search.goal.lasts > 0 && near >= 0.5) parts.push(tooShort);
    return parts.length === 0 ? nearest : `${nearest}: ${parts.join('; ')}`;
  });
  const shown: Shown = {
    ...{ document, at, step, about, near },
    says: said,
    setup: search.staged?.setup ?? null,
    fingerprint: sha256Hex(canonicalJson(there)).slice(0, 8),
    deeds: timed.slice(own.length),
    given: isTold ? before : null,
    settings: Object.fromEntries(changed),
  };
  return {
    ...shown,
    document: { ...document, ...tellingOf(shown, scenario.title, search.staged?.figure) },
  };
}

const both = (say: (lang: Lang) => string): Bilingual => ({ en: say('en'), ko: say('ko') });

/** Microseconds after a deed at which its step stops: at its own instant there is nothing to see yet. */
const SEEN = 100_000;
/** As many steps as a lesson may have, and as many letters as a text. */
const MOST = { steps: 20, letters: 2_000 };

/** Whoever opens its link reads the whole story at once, and can go through it with a clicker, a step for each instant. */
function tellingOf(shown: Shown, title: Bilingual, figure: Ready['figure']): Written {
  const linesOf = (lang: Lang) => [
    ...circumstancesOf(shown, lang).map((words) => ({ at: 0, words })),
    ...storyOf(shown, lang).map(({ at, words }) => ({ at, words: `${secondsOf(at)}: ${words}` })),
  ];
  const told = (between: string, at?: Micros) =>
    both((lang) =>
      linesOf(lang)
        .flatMap((line) => (at === undefined || line.at === at ? line.words : []))
        .join(between)
        // In a step, braces would name a fact.
        .replace(/[{}]/g, (brace) => (brace === '{' ? '(' : ')'))
        .slice(0, MOST.letters),
    );
  const stops = [...new Set(linesOf('en').map(({ at }) => at))].slice(-MOST.steps);
  const named = both((lang) => (shown.near < 1 ? texts[lang].notFound : '') + title[lang]);
  return {
    metadata: { name: 'found', title: named, summary: told('\n') },
    ...(figure && { figure: figure.name }),
    lesson: stops.map((at, i) => {
      const halfway = Math.floor(((stops[i + 1] ?? at) - at) / 2);
      // The first step shows the cluster as it is before anything is done.
      const stop = writtenDuration(at + (at === 0 ? halfway : Math.min(SEEN, halfway)));
      return {
        stop,
        say: told(' · ', at),
        ...(figure && (i === 0 ? { from: stop, show: figure.show } : { fly: figure.fly ?? [] })),
      };
    }),
  };
}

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
