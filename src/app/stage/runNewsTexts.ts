import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import type { Excess, Setting } from '../../player/bounds';
import { printDuration, printNumber } from '../../ui/narration';

interface RunNewsTexts {
  readonly computing: (until: string) => string;
  readonly stay: string;
  /** The sentence for a run that was too large, after which its setting is named. */
  readonly tooLarge: (excess: Excess) => string;
  readonly kept: (at: string) => string;
  readonly remedy: string;
  readonly restarted: (at: string) => string;
  readonly dismiss: string;
}

/** Settings are written in microseconds, too: 0.001 ms says little. */
function printSpan(micros: number): string {
  return micros < 1_000 ? `${micros}\u00a0µs` : printDuration(micros);
}

export const SETTINGS: Readonly<Record<Lang, Readonly<Record<Setting['kind'], string>>>> = {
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

const en: RunNewsTexts = {
  computing: (until) => `The run is being computed up to ${until}.`,
  stay: 'Stay here',
  tooLarge({ events, within, most, asked, setting }) {
    const made = `${printNumber(events)} events in ${printSpan(within)}`;
    const why =
      setting === null
        ? `This run makes ${made}`
        : `${SETTINGS.en[setting.kind]} each ${printSpan(setting.every)} makes ${made}`;
    const request =
      asked === null
        ? ''
        : ` What the API server is asked for most is ${asked.request}, by a ${asked.by}.`;
    return `${why}, most of them ${most.type} at ${most.entity}.${request}`;
  },
  kept: (at) => `The run ends here, at ${at}.`,
  remedy: 'A longer time is written at',
  restarted: (at) =>
    `The simulation did not answer and was started again. It stands at ${at}, as before.`,
  dismiss: 'Hide this message',
};

const ko: RunNewsTexts = {
  computing: (until) => `${until}까지 실행을 계산하고 있어요.`,
  stay: '여기 있기',
  tooLarge({ events, within, most, asked, setting }) {
    const made = `${printSpan(within)} 동안 이벤트가 ${printNumber(events)}개 생겼어요`;
    const why =
      setting === null
        ? made
        : `${SETTINGS.ko[setting.kind]} ${printSpan(setting.every)}마다 있어서 ${made}`;
    const request =
      asked === null
        ? ''
        : ` API 서버가 가장 많이 받은 요청은 ${withParticle(asked.by, '이/가')} 보낸 ${asked.request}예요.`;
    return `${why}. 가장 많은 것은 ${most.entity}의 ${most.type}예요.${request}`;
  },
  kept: (at) => `그래서 실행은 ${at}에서 끝나요.`,
  remedy: '더 긴 시간은 여기에 적어요:',
  restarted: (at) => `시뮬레이션이 답하지 않아 다시 시작했어요. 전과 같이 ${at}에 있어요.`,
  dismiss: '이 메시지 숨기기',
};

export const runNewsTexts: Readonly<Record<Lang, RunNewsTexts>> = { en, ko };
