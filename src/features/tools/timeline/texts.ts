/** English and Korean texts and number formats for the timeline. */

import type { Lang } from '../../../i18n/text';
import { NO_BREAK_SPACE } from '../../../viz/axis';

const en = {
  timeline: 'Timeline',
  previous: 'Step back',
  play: 'Play',
  pause: 'Pause',
  next: 'Step forward',
  answerFirst: 'The run waits for your answer',
  steps: 'Steps',
  allSteps: 'All steps',
  stepCount: (step: number, total: number) => `${step} of ${total}`,
  rate: 'Speed',
  byEvents: 'events',
  actualRate: (rate: string) => `reaches ${rate}`,
  compressIdle: 'Compress idle time',
  keepIdle: 'Do not compress idle time',
  pace: 'Pace',
  paces: { steps: 'Step by step', real: 'Real time' },
  playhead: 'Playhead',
  position: (seconds: string, newest: string) => `${seconds} seconds, ${newest}`,
  event: (id: number) => `event ${id}`,
  beforeFirst: 'before the first event',
  hidden: 'Not shown until you answer',
  computing: 'Still being computed',
  bookmarks: (count: number) => `Bookmarks and pauses${count > 0 ? ` (${count})` : ''}`,
  milestones: 'Milestones',
  goToMilestone: (time: string, label: string) => `Go to ${time}: ${label}`,
  activity: 'Activity',
  noActivity: 'Nothing has happened yet.',
  older: 'Show older activity',
  why: 'Why?',
  routine: 'Heartbeats and leases',
  changes: 'What changed?',
};

const ko: typeof en = {
  timeline: '타임라인',
  previous: '한 단계 뒤로',
  play: '재생',
  pause: '일시 정지',
  next: '한 단계 앞으로',
  answerFirst: '답을 기다리는 중',
  steps: '단계',
  allSteps: '모든 단계',
  stepCount: (step, total) => `${step} / ${total}`,
  rate: '속도',
  byEvents: '이벤트별',
  actualRate: (rate) => `실제 ${rate}`,
  compressIdle: '빈 시간 줄이기',
  keepIdle: '빈 시간 줄이지 않기',
  pace: '재생 방식',
  paces: { steps: '단계별', real: '실시간' },
  playhead: '재생 위치',
  position: (seconds, newest) => `${seconds}초, ${newest}`,
  event: (id) => `이벤트 ${id}`,
  beforeFirst: '첫 이벤트 전',
  hidden: '답하면 이어져요',
  computing: '계산하는 중',
  bookmarks: (count) => `책갈피와 멈출 조건${count > 0 ? ` (${count})` : ''}`,
  milestones: '주요 시점',
  goToMilestone: (time: string, label: string) => `${time} 시점으로 이동: ${label}`,
  activity: '활동',
  noActivity: '아직 아무 일도 없어요.',
  older: '이전 활동 보기',
  why: '왜?',
  routine: '하트비트와 리스',
  changes: '무엇이 바뀌었나요?',
};

/**
 * Names the latest event at the cursor by its id, as cards and links do. Ids start at 0, so it is
 * one less than the number of events delivered.
 */
export function formatCurrentEvent(eventCount: number, lang: Lang): string {
  return eventCount > 0
    ? timelineTexts[lang].event(eventCount - 1)
    : timelineTexts[lang].beforeFirst;
}

export const timelineTexts = { en, ko };

/** A compact format for a long wait: `2.1 s`, `5.0 min`. */
export function formatSkipped(micros: number): string {
  const [size, unit] =
    micros >= 7_200e6 ? [3_600e6, 'h'] : micros >= 120e6 ? [60e6, 'min'] : [1e6, 's'];
  return `${(micros / size).toFixed(1)}${NO_BREAK_SPACE}${unit}`;
}

/** `0.25×` */
export function formatRate(rate: number): string {
  return `${rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2))}×`;
}
