/** English and Korean texts and number formats for the timeline. */

import type { Lang } from '../../../i18n/text';
import { NO_BREAK_SPACE } from '../../../viz/axis';

export type QuestionState = 'ahead' | 'open' | 'answered' | 'skipped';

const en = {
  timeline: 'Timeline',
  marks: 'Events',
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
  more: (count: number) => (count === 1 ? 'and 1 more here' : `and ${count} more here`),
  leads: (member: string, term: number) => `${member} leads term ${term}`,
  noLeader: 'no leader',
  partitionSide: (member: string) => `${member}’s side`,
  noLeaderFor: (duration: string) => `no leader for ${duration}`,
  skipped: (duration: string) => `${duration} without visible events, shortened`,
  hidden: 'Not shown until you answer',
  computing: 'Still being computed',
  sketched: 'Drawn in full when you go there',
  leaders: 'leaders',
  userLane: 'you',
  branch: (name: string) => `branch ${name}`,
  original: 'original run',
  goToBranch: (name: string, label: string) =>
    `Go to branch ${name}${label === '' ? '' : `: ${label}`}`,
  bookmark: (time: string, label: string) =>
    `Bookmark at ${time}${label === '' ? '' : `: ${label}`}`,
  question: (step: string, state: string) => `Question of step ${step}, ${state}`,
  questionStates: {
    ahead: 'still to come',
    open: 'waits for your answer',
    answered: 'answered',
    skipped: 'skipped',
  },
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  fit: 'Show the whole run',
  bookmarks: (count: number) => `Bookmarks and pauses${count > 0 ? ` (${count})` : ''}`,
  milestones: 'Milestones',
  goToMilestone: (time: string, label: string) => `Go to ${time}: ${label}`,
  activity: 'Activity',
  noActivity: 'Nothing has happened yet.',
  older: 'Show older activity',
  why: 'Why?',
  routine: 'Heartbeats and leases',
  lanes: 'Lanes',
  changes: 'What changed?',
  hideLanes: 'Hide lanes',
};

// Korean avoids particles after member names: whether it is 이 or 가 depends on the numeral.
const ko: typeof en = {
  timeline: '타임라인',
  marks: '이벤트',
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
  more: (count) => `외 ${count}개`,
  leads: (member, term) => `${member} 리더, 임기 ${term}`,
  noLeader: '리더 없음',
  partitionSide: (member) => `${member} 쪽`,
  noLeaderFor: (duration) => `${duration} 동안 리더 없음`,
  skipped: (duration) => `보이는 이벤트가 없는 ${duration} 줄임`,
  hidden: '답하면 이어져요',
  computing: '계산하는 중',
  sketched: '가까이 가면 자세히 보여요',
  leaders: '리더',
  userLane: '나',
  branch: (name) => `분기 ${name}`,
  original: '원래 실행',
  goToBranch: (name, label) => `${name} 분기로 이동${label === '' ? '' : `: ${label}`}`,
  bookmark: (time, label) => `책갈피 ${time}${label === '' ? '' : `: ${label}`}`,
  question: (step, state) => `${step}단계 질문, ${state}`,
  questionStates: {
    ahead: '아직 나오지 않음',
    open: '답을 기다리는 중',
    answered: '답함',
    skipped: '건너뜀',
  },
  zoomIn: '확대',
  zoomOut: '축소',
  fit: '전체 보기',
  bookmarks: (count) => `책갈피와 멈출 조건${count > 0 ? ` (${count})` : ''}`,
  milestones: '주요 시점',
  goToMilestone: (time: string, label: string) => `${time} 시점으로 이동: ${label}`,
  activity: '활동',
  noActivity: '아직 아무 일도 없어요.',
  older: '이전 활동 보기',
  why: '왜?',
  routine: '하트비트와 리스',
  lanes: '레인',
  changes: '무엇이 바뀌었나요?',
  hideLanes: '레인 숨기기',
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

// The thousands separator.
const NARROW_SPACE = '\u202f';

/** `1 088 ms` below ten seconds, `12.4 s` above. */
export function formatDuration(micros: number): string {
  if (micros >= 10e6) return `${(micros / 1e6).toFixed(1)}${NO_BREAK_SPACE}s`;
  const millis = String(Math.round(micros / 1000));
  return `${millis.replace(/\B(?=(\d{3})+$)/g, NARROW_SPACE)}${NO_BREAK_SPACE}ms`;
}

/** A compact format for folds: `2.1 s`, `5.0 min`. */
export function formatSkipped(micros: number): string {
  const [size, unit] =
    micros >= 7_200e6 ? [3_600e6, 'h'] : micros >= 120e6 ? [60e6, 'min'] : [1e6, 's'];
  return `${(micros / size).toFixed(1)}${NO_BREAK_SPACE}${unit}`;
}

/** `0.25×` */
export function formatRate(rate: number): string {
  return `${rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2))}×`;
}
