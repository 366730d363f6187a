/** English and Korean texts for notices about the run. */

import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import {
  describeLimit,
  type ExceededLimit,
  type LimitReport,
  type PeriodicSetting,
} from '../../player/runLimits';
import { formatFactDuration, formatGroupedNumber } from '../../worker/lessons/narration';

/**
 * Uses microseconds for short spans, because settings can be written that way and 0.001 ms is hard
 * to read.
 */
function formatSpan(micros: number): string {
  return micros < 1_000 ? `${micros}\u00a0µs` : formatFactDuration(micros);
}

export const SETTING_LABELS: Readonly<
  Record<Lang, Readonly<Record<PeriodicSetting['kind'], string>>>
> = {
  en: {
    heartbeat: 'A heartbeat',
    election: 'An election timeout',
    client: 'A request',
    laboratory: 'A request of every client',
  },
  ko: {
    heartbeat: '하트비트가',
    election: '선거 타임아웃이',
    client: '요청이',
    laboratory: '클라이언트마다 요청이',
  },
};

const en = {
  computing: (until: string) => `Simulating up to ${until}…`,
  cancelSeek: 'Stop waiting',
  /** Explains why a run was too large. The responsible setting is named after it. */
  tooLarge({ events, within, most, asked, setting }: LimitReport) {
    const eventRate = `${formatGroupedNumber(events)} events in ${formatSpan(within)}`;
    const why =
      setting === null
        ? `This run makes ${eventRate}`
        : `${SETTING_LABELS.en[setting.kind]} each ${formatSpan(setting.every)} makes ${eventRate}`;
    const request =
      asked === null
        ? ''
        : ` The most frequent API request is ${asked.request}, from a ${asked.by}.`;
    return `${why}, most of them ${most.type} at ${most.entity}.${request}`;
  },
  /** Names the limit, and what a user can do about it in the page. */
  limit: (limit: ExceededLimit) =>
    `It stopped because ${describeLimit(limit)}. A shorter run, a smaller cluster or fewer requests stay within the limit.`,
  endsAt: (at: string) => `The run ends here, at ${at}.`,
  fix: 'Set a longer interval at',
  restarted: (at: string) =>
    `The simulation stopped responding and was restarted. It is back at ${at}.`,
  playedOut: 'It has become as long as the page can keep.',
  startAgain: 'Start again',
  dismiss: 'Hide this message',
};

const ko: typeof en = {
  computing: (until) => `${until}까지 시뮬레이션하고 있어요.`,
  cancelSeek: '그만 기다리기',
  tooLarge({ events, within, most, asked, setting }) {
    const eventRate = `${formatSpan(within)} 동안 이벤트가 ${formatGroupedNumber(events)}개 생겼어요`;
    const why =
      setting === null
        ? eventRate
        : `${SETTING_LABELS.ko[setting.kind]} ${formatSpan(setting.every)}마다 있어서 ${eventRate}`;
    const request =
      asked === null
        ? ''
        : ` API 서버가 가장 많이 받은 요청은 ${withParticle(asked.by, '이/가')} 보낸 ${asked.request} 요청이에요.`;
    return `${why}. 가장 많은 것은 ${most.entity}의 ${most.type} 이벤트예요.${request}`;
  },
  limit({ name, value }) {
    const count = formatGroupedNumber(value);
    const reason = {
      eventsPerRun: `실행 하나의 한도인 이벤트 ${count}개에 도달했어요`,
      eventsPerInstant: `한 시점의 한도인 이벤트 ${count}개에 도달했어요`,
      bytesPerRun: `실행 하나의 메모리 한도인 ${value / 1_000_000} MB에 도달했어요`,
      denseRun: `이 속도라면 실행 하나의 한도인 이벤트 ${count}개를 넘어요`,
      timersPerEntity: `프로세스 하나의 한도인 타이머 ${count}개를 넘었어요`,
    }[name];
    return `${reason}. 실행 시간이나 클러스터 크기, 요청 수를 줄여 주세요.`;
  },
  endsAt: (at) => `그래서 실행은 ${at}에서 끝나요.`,
  fix: '더 긴 시간은 여기에 적어요:',
  restarted: (at) => `시뮬레이션이 응답하지 않아 다시 시작했어요. 전과 같이 ${at}에 있어요.`,
  playedOut: '페이지가 담을 수 있는 최대 길이에 도달했어요.',
  startAgain: '처음부터',
  dismiss: '이 메시지 숨기기',
};

export const runNoticeTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
