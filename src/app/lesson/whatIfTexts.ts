import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import type { Future } from '../../player/types';
import { printDuration } from '../../ui/narration';

/** Words of a lesson's what-if, and the sentences that are made of them from what the two runs did. */

type Outcome = Future['requests'][number]['outcome'];

interface WhatIfTexts {
  readonly futures: string;
  readonly ifStops: (name: string) => string;
  readonly asInLesson: string;
  readonly stops: (name: string) => string;
  readonly inLesson: (what: string) => string;
  readonly same: string;
  readonly leads: (name: string) => string;
  readonly elected: (name: string, after: string) => string;
  readonly healedFirst: (name: string, after: string) => string;
  readonly noSide: (names: readonly string[]) => string;
  readonly backed: (name: string) => string;
  readonly believe: (names: readonly string[]) => string;
  readonly nobodyYet: string;
  readonly noMajority: string;
  readonly request: Readonly<Record<Outcome, (label: string) => string>>;
  readonly noRequest: string;
  readonly answered: (ok: number, all: number) => string;
  readonly pods: (ready: number, all: number) => string;
  readonly shown: (span: string) => string;
  readonly meanwhile: (deeds: string) => string;
  readonly held: string;
  readonly playOn: string;
  readonly back: (number: number) => string;
  readonly failed: string;
}

const en: WhatIfTexts = {
  futures: 'Which run is shown',
  ifStops: (name) => `If ${name} stops`,
  asInLesson: 'As in the lesson',
  stops: (name) => `${name} stops.`,
  inLesson: (what) => `In the lesson, ${what}`,
  same: 'The lesson comes to the same.',
  leads: (name) => `${name} still leads`,
  elected: (name, after) => `${name} is elected after ${after}`,
  healedFirst: (name, after) =>
    `only after the network has healed, ${after} later, is ${name} elected`,
  noSide: (names) => `no side has a majority, so ${names.join(' and ')} can commit nothing`,
  backed: (name) => `${name} leads with a majority`,
  believe: (names) =>
    `${names.join(' and ')} ${names.length > 1 ? 'lead' : 'leads'} without a majority`,
  nobodyYet: 'nobody leads yet',
  noMajority: 'nobody leads: no majority is left',
  request: {
    ok: (label) => `${label} gets “ok”`,
    failed: (label) => `${label} fails`,
    unknown: (label) => `${label} is left in doubt`,
    waiting: (label) => `${label} waits for its answer`,
  },
  noRequest: 'no request is made',
  answered: (ok, all) => `${ok} of ${all} requests get “ok”`,
  pods: (ready, all) =>
    all > 1
      ? `${ready} of ${all} pods are ready`
      : all === 0
        ? 'there is no pod'
        : `the pod is ${ready === 0 ? 'not ' : ''}ready`,
  shown: (span) => `These are the next ${span}.`,
  meanwhile: (deeds) => `As in the lesson, we also ${deeds}.`,
  held: 'It ends here: the lesson has a question about what follows.',
  playOn: 'Play on anyway',
  back: (number) => `Back to step ${number}`,
  failed: 'This run could not be computed.',
};

const ko: WhatIfTexts = {
  futures: '보고 있는 실행',
  ifStops: (name) => `${withParticle(name, '이/가')} 멈추면`,
  asInLesson: '레슨대로라면',
  stops: (name) => `${withParticle(name, '이/가')} 멈춰요.`,
  inLesson: (what) => `레슨에서는 ${what}`,
  same: '레슨에서도 결과는 같아요.',
  leads: (name) => `${withParticle(name, '이/가')} 계속 이끌어요`,
  elected: (name, after) => `${after} 뒤에 ${withParticle(name, '이/가')} 뽑혀요`,
  healedFirst: (name, after) =>
    `${after} 뒤 네트워크가 이어지고 나서야 ${withParticle(name, '이/가')} 뽑혀요`,
  noSide: (names) =>
    `어느 쪽에도 과반수가 없어 ${withParticle(names.join(', '), '은/는')} 아무것도 커밋하지 못해요`,
  backed: (name) => `${withParticle(name, '은/는')} 과반수가 있는 리더예요`,
  believe: (names) => `${withParticle(names.join(', '), '은/는')} 과반수 없는 리더예요`,
  nobodyYet: '아직 리더가 없어요',
  noMajority: '과반수가 모일 수 없어 리더가 없어요',
  request: {
    ok: (label) => `${label} 요청은 “ok”를 받아요`,
    failed: (label) => `${label} 요청은 실패해요`,
    unknown: (label) => `${label} 요청은 결과를 알 수 없어요`,
    waiting: (label) => `${label} 요청은 응답을 기다려요`,
  },
  noRequest: '요청이 없어요',
  answered: (ok, all) => `요청 ${all}개 중 ${ok}개가 “ok”를 받아요`,
  pods: (ready, all) => (all === 0 ? '파드가 없어요' : `파드 ${all}개 중 ${ready}개가 준비됐어요`),
  shown: (span) => `그 뒤 ${span} 동안의 일이에요.`,
  meanwhile: (deeds) => `그사이 레슨이 한 일: ${deeds}.`,
  held: '그다음은 레슨에서 질문할 내용이라 여기까지만 봐요.',
  playOn: '그래도 계속 보기',
  back: (number) => `${number}단계로 돌아가기`,
  failed: '이 실행을 계산하지 못했어요.',
};

export const texts: Readonly<Record<Lang, WhatIfTexts>> = { en, ko };

/** More requests than this are counted, not named. */
const NAMED = 2;

/** Of leaders, of requests and of pods. `other` = the future that it is compared with. */
function statementsOf(future: Future, other: Future, words: WhatIfTexts): string[][] {
  const { leaders, hasMajority, requests, answered, pods, healed } = future;
  const hasPods = pods.all + other.pods.all > 0;
  const unbacked = ({ leaders }: Future) =>
    leaders.filter((one) => !one.hasMajority).map(({ name }) => name);
  const [here, there] = [unbacked(future), unbacked(other)];
  const backed = leaders
    .filter((one) => one.hasMajority)
    .map(({ name, after }) =>
      after !== null
        ? healed !== null && healed <= after
          ? words.healedFirst(name, printDuration(healed))
          : words.elected(name, printDuration(after))
        : there.includes(name)
          ? words.backed(name)
          : words.leads(name),
    );
  // Beside a leader that counts, one that is cut off in both runs is no news.
  const stale = backed.length > 0 ? here.filter((name) => !there.includes(name)) : here;
  const led =
    stale.length > 0
      ? [...backed, hasMajority ? words.believe(stale) : words.noSide(stale)]
      : backed;
  const areAlike = new Set(requests.map(({ label }) => label)).size < requests.length;
  return [
    led.length > 0 ? led : [hasMajority ? words.nobodyYet : words.noMajority],
    requests.length > NAMED || areAlike
      ? [words.answered(answered.ok, answered.all)]
      : requests.map(({ label, outcome }) => words.request[outcome](label)),
    hasPods ? [words.pods(pods.ready, pods.all)] : [],
  ];
}

/** What has come of the stop, and what of that is otherwise in the lesson's run: whole sentences. */
export function sentencesOf(
  futures: { readonly stopped: Future; readonly lesson: Future },
  lang: Lang,
): { readonly stopped: string; readonly lesson: string } {
  const words = texts[lang];
  const here = statementsOf(futures.stopped, futures.lesson, words);
  const there = statementsOf(futures.lesson, futures.stopped, words);
  const other = there.filter((some, i) => some.join() !== here[i]?.join());
  const joined = (all: readonly string[]) => `${all.join(lang === 'ko' ? '. ' : '; ')}.`;
  return {
    // Names and commands keep their small letters.
    stopped: joined(here.flat()).replace(
      /^(no|nobody|only|there)\b/,
      (word) => word[0]?.toUpperCase() + word.slice(1),
    ),
    lesson:
      other.length === 0
        ? words.same
        : words.inLesson(
            joined(other.flatMap((some) => (some.length > 0 ? some : words.noRequest))),
          ),
  };
}
