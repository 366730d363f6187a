import type { Lang } from '../../../i18n/text';
import { printDuration, printTime } from '../../../ui/narration';
import type { Answer, Asked, Outcome } from '../types';

export interface LatencyTexts {
  readonly title: string;
  readonly table: string;
  readonly drawing: string;
  readonly none: string;
  readonly outcomes: Readonly<Record<Outcome, string>>;
  readonly columns: readonly string[];
  /** Of requests that a long table leaves out. */
  readonly earlier: (count: number) => string;
  readonly duration: (micros: number) => string;
  readonly time: (micros: number) => string;
  readonly median: (duration: string) => string;
  /** `others` = ended alike at the same place. */
  readonly ended: (answer: Answer, others: number) => string;
  readonly waiting: (asked: Asked, micros: number) => string;
}

/** `1 ms`, `850 ms`, `5 s`: from a second on nobody counts milliseconds. */
function duration(micros: number): string {
  return micros < 1_000_000
    ? printDuration(micros)
    : `${Number((micros / 1_000_000).toFixed(2))}\u00a0s`;
}

const en: LatencyTexts = {
  title: 'Latency over time',
  table: 'table view',
  drawing: 'drawing',
  none: 'No client has asked for anything so far.',
  outcomes: { ok: 'answered', failed: 'failed', unknown: 'unknown', waiting: 'waiting' },
  columns: ['request', 'client', 'member', 'answered at', 'took', 'outcome'],
  earlier: (count) => `${count} earlier ones are in the drawing.`,
  duration,
  time: printTime,
  median: (usual) => `median ${usual}`,
  ended: ({ client, label, member, at, sentAt, outcome }, others) =>
    `${client}: ${label} at ${member}, ${en.outcomes[outcome]} after ${duration(at - sentAt)}, at ${printTime(at)}${others === 0 ? '' : `, and ${others} more like it`}`,
  waiting: ({ client, label, member }, micros) =>
    `${client}: ${label} at ${member}, waiting for ${duration(micros)}`,
};

const ko: LatencyTexts = {
  title: '시간에 따른 지연 시간',
  table: '표로 보기',
  drawing: '그림으로 보기',
  none: '아직 요청을 보낸 클라이언트가 없습니다.',
  outcomes: { ok: '응답', failed: '실패', unknown: '결과 모름', waiting: '대기 중' },
  columns: ['요청', '클라이언트', '멤버', '응답 시각', '걸린 시간', '결과'],
  earlier: (count) => `이전 요청 ${count}개는 그림에 있습니다.`,
  duration,
  time: printTime,
  median: (usual) => `중앙값 ${usual}`,
  ended: ({ client, label, member, at, sentAt, outcome }, others) =>
    `${client}: ${member}에 ${label}, ${duration(at - sentAt)} 뒤 ${ko.outcomes[outcome]}, ${printTime(at)}${others === 0 ? '' : `, 비슷한 요청 ${others}개 더`}`,
  waiting: ({ client, label, member }, micros) =>
    `${client}: ${member}에 ${label}, ${duration(micros)}째 대기 중`,
};

export const latencyTexts: Readonly<Record<Lang, LatencyTexts>> = { en, ko };
