/** Texts for a lesson's what-if, and the sentences that compare its two runs. */

import { capitalize } from '../../i18n/capitalize';
import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import { formatFactDuration } from '../../player/narration';
import type { WhatIfOutcome } from '../../player/types';

type RequestOutcome = WhatIfOutcome['requests'][number]['outcome'];

interface WhatIfTexts {
  readonly runSwitchLabel: string;
  readonly ifStops: (name: string) => string;
  readonly asInLesson: string;
  readonly stops: (name: string) => string;
  readonly inLesson: (what: string) => string;
  readonly sameOutcome: string;
  readonly stillLeader: (name: string) => string;
  readonly elected: (name: string, after: string) => string;
  readonly electedAfterHeal: (name: string, after: string) => string;
  readonly noSideHasMajority: (names: readonly string[]) => string;
  readonly leadsWithMajority: (name: string) => string;
  readonly leadsWithoutMajority: (names: readonly string[]) => string;
  readonly noLeaderYet: string;
  readonly noMajority: string;
  readonly request: Readonly<Record<RequestOutcome, (label: string) => string>>;
  readonly noRequest: string;
  readonly answered: (ok: number, all: number) => string;
  readonly pods: (ready: number, all: number) => string;
  readonly shownDuration: (span: string) => string;
  readonly lessonActions: (actions: string) => string;
  readonly stopsAtQuestion: string;
  readonly continueAnyway: string;
  readonly back: (number: number) => string;
  readonly failed: string;
}

const en: WhatIfTexts = {
  runSwitchLabel: 'Which run is shown',
  ifStops: (name) => `If ${name} stops`,
  asInLesson: 'As in the lesson',
  stops: (name) => `${name} stops.`,
  inLesson: (what) => `In the lesson, ${what}`,
  sameOutcome: 'The lesson has the same result.',
  stillLeader: (name) => `${name} still leads`,
  elected: (name, after) => `${name} is elected after ${after}`,
  electedAfterHeal: (name, after) =>
    `${name} is elected only after the network heals, ${after} later`,
  noSideHasMajority: (names) =>
    `no side has a majority, so ${names.join(' and ')} can commit nothing`,
  leadsWithMajority: (name) => `${name} leads with a majority`,
  leadsWithoutMajority: (names) =>
    `${names.join(' and ')} ${names.length > 1 ? 'lead' : 'leads'} without a majority`,
  noLeaderYet: 'there is no leader yet',
  noMajority: 'there is no leader: no majority is left',
  request: {
    ok: (label) => `${label} gets “ok”`,
    failed: (label) => `${label} fails`,
    unknown: (label) => `${label} has an unknown outcome`,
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
  shownDuration: (span) => `These are the next ${span}.`,
  lessonActions: (actions) => `As in the lesson, we also ${actions}.`,
  stopsAtQuestion: 'It ends here: the lesson has a question about what follows.',
  continueAnyway: 'Continue anyway',
  back: (number) => `Back to step ${number}`,
  failed: 'This run could not be computed.',
};

const ko: WhatIfTexts = {
  runSwitchLabel: '보고 있는 실행',
  ifStops: (name) => `${withParticle(name, '이/가')} 멈추면`,
  asInLesson: '레슨대로라면',
  stops: (name) => `${withParticle(name, '이/가')} 멈춰요.`,
  inLesson: (what) => `레슨에서는 ${what}`,
  sameOutcome: '레슨에서도 결과는 같아요.',
  stillLeader: (name) => `${withParticle(name, '이/가')} 계속 리더예요`,
  elected: (name, after) => `${after} 뒤에 ${withParticle(name, '이/가')} 뽑혀요`,
  electedAfterHeal: (name, after) =>
    `${after} 뒤 네트워크가 복구되고 나서야 ${withParticle(name, '이/가')} 뽑혀요`,
  noSideHasMajority: (names) =>
    `어느 쪽에도 과반수가 없어 ${withParticle(names.join(', '), '은/는')} 아무것도 커밋하지 못해요`,
  leadsWithMajority: (name) => `${withParticle(name, '은/는')} 과반수가 있는 리더예요`,
  leadsWithoutMajority: (names) =>
    `${withParticle(names.join(', '), '은/는')} 과반수 없는 리더예요`,
  noLeaderYet: '아직 리더가 없어요',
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
  shownDuration: (span) => `그 뒤 ${span} 동안의 일이에요.`,
  lessonActions: (actions) => `그사이 레슨이 한 일: ${actions}.`,
  stopsAtQuestion: '그다음은 레슨에서 질문할 내용이라 여기까지만 봐요.',
  continueAnyway: '그래도 계속 보기',
  back: (number) => `${number}단계로 돌아가기`,
  failed: '이 실행을 계산하지 못했어요.',
};

export const whatIfTexts: Readonly<Record<Lang, WhatIfTexts>> = { en, ko };

/** More requests than this are counted instead of named. */
const MAX_NAMED_REQUESTS = 2;

/** Returns statements about leaders, requests and pods. `other` is the run to compare with. */
function describeFuture(
  future: WhatIfOutcome,
  other: WhatIfOutcome,
  labels: WhatIfTexts,
): string[][] {
  const { leaders, hasMajority, requests, requestCounts, pods, healedAfter } = future;
  const hasPods = pods.all + other.pods.all > 0;
  const getMinorityLeaders = ({ leaders }: WhatIfOutcome) =>
    leaders.filter((leader) => !leader.hasMajority).map(({ name }) => name);
  const [minorityLeaders, otherMinorityLeaders] = [
    getMinorityLeaders(future),
    getMinorityLeaders(other),
  ];
  const majorityStatements = leaders
    .filter((leader) => leader.hasMajority)
    .map(({ name, after }) =>
      after !== null
        ? healedAfter !== null && healedAfter <= after
          ? labels.electedAfterHeal(name, formatFactDuration(healedAfter))
          : labels.elected(name, formatFactDuration(after))
        : otherMinorityLeaders.includes(name)
          ? labels.leadsWithMajority(name)
          : labels.stillLeader(name),
    );
  // If there is a leader with a majority, skip one that is isolated in both runs.
  const staleLeaders =
    majorityStatements.length > 0
      ? minorityLeaders.filter((name) => !otherMinorityLeaders.includes(name))
      : minorityLeaders;
  const leaderStatements =
    staleLeaders.length > 0
      ? [
          ...majorityStatements,
          hasMajority
            ? labels.leadsWithoutMajority(staleLeaders)
            : labels.noSideHasMajority(staleLeaders),
        ]
      : majorityStatements;
  const hasDuplicateLabels = new Set(requests.map(({ label }) => label)).size < requests.length;
  return [
    leaderStatements.length > 0
      ? leaderStatements
      : [hasMajority ? labels.noLeaderYet : labels.noMajority],
    requests.length > MAX_NAMED_REQUESTS || hasDuplicateLabels
      ? [labels.answered(requestCounts.ok, requestCounts.all)]
      : requests.map(({ label, outcome }) => labels.request[outcome](label)),
    hasPods ? [labels.pods(pods.ready, pods.all)] : [],
  ];
}

/**
 * Returns sentences on the result of stopping the member, and on what differs in the lesson's run.
 */
export function describeWhatIf(
  futures: { readonly stopped: WhatIfOutcome; readonly lesson: WhatIfOutcome },
  lang: Lang,
): { readonly stopped: string; readonly lesson: string } {
  const labels = whatIfTexts[lang];
  const stoppedStatements = describeFuture(futures.stopped, futures.lesson, labels);
  const lessonStatements = describeFuture(futures.lesson, futures.stopped, labels);
  const differingStatements = lessonStatements.filter(
    (statements, i) => statements.join() !== stoppedStatements[i]?.join(),
  );
  const joinStatements = (all: readonly string[]) => `${all.join(lang === 'ko' ? '. ' : '; ')}.`;
  return {
    // Capitalize only ordinary words; names and commands stay lowercase.
    stopped: joinStatements(stoppedStatements.flat()).replace(
      /^(no|nobody|only|there)\b/,
      capitalize,
    ),
    lesson:
      differingStatements.length === 0
        ? labels.sameOutcome
        : labels.inLesson(
            joinStatements(
              differingStatements.flatMap((statements) =>
                statements.length > 0 ? statements : labels.noRequest,
              ),
            ),
          ),
  };
}
