/**
 * English and Korean texts for the inspector's cards. Names of events, guards and entities are not
 * translated.
 */

import type { Lang } from '../../i18n/text';

const en = {
  status: {
    running: 'Running.',
    stopped: 'Stopped.',
    paused: 'Paused. Incoming messages are queued.',
  },
  /** The process runs or keeps exiting, and a problem names it. */
  failing: 'Not working.',
  changed: 'changed by this event',
  raw: 'Raw state',
  copy: 'Copy',
  copied: 'Copied',
  notCopied: 'The browser did not allow it. Select the text and copy it.',
  loading: 'Reading the state',
  enabledTransitions: 'Possible now',
  fire: 'Fire',
  fireEvent: (event: string, target: string) => `Fire ${event}, to ${target}`,
  /** What triggers a transition that the user cannot fire. */
  triggers: {
    work: 'triggered internally',
    message: 'triggered by a message',
    clock: 'triggered by a timer',
    start: 'triggered at startup',
  },
  firingCreatesBranch: 'Firing creates a branch and keeps the current run.',
  causes: 'Causes',
  noCauses: 'This event has no cause in the run: it was scheduled, or you triggered it.',
  effects: 'Effects',
  noEffects: 'Nothing visible follows from it.',
  allEffects: (count: number) =>
    count === 1 ? '1 event follows from it in all.' : `${count} events follow from it in all.`,
};

const ko: typeof en = {
  status: {
    running: '실행 중이에요.',
    stopped: '멈춰 있어요.',
    paused: '일시 정지 중이에요. 도착한 메시지는 쌓여요.',
  },
  failing: '동작하지 않아요.',
  changed: '이 이벤트에서 바뀜',
  raw: '원본 상태',
  copy: '복사',
  copied: '복사됨',
  notCopied: '브라우저가 허락하지 않았어요. 글을 골라 직접 복사해 주세요.',
  loading: '상태를 읽고 있어요',
  enabledTransitions: '지금 가능한 전이',
  fire: '실행',
  fireEvent: (event, target) => `${event} 실행, ${target} 상태로`,
  triggers: {
    work: '내부 처리로 발생',
    message: '메시지로 발생',
    clock: '타이머로 발생',
    start: '프로세스 시작 때 발생',
  },
  firingCreatesBranch: '실행하면 새 분기가 생기고, 지금 보는 것은 그대로 남아요.',
  causes: '원인',
  noCauses: '실행 안에는 원인이 없어요. 시간이 되었거나 직접 한 일이에요.',
  effects: '결과',
  noEffects: '눈에 띄는 결과가 없어요.',
  allEffects: (count) => `모두 ${count}개의 이벤트가 여기서 이어져요.`,
};

export const cardTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
