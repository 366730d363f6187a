/** English and Korean texts of the latency panel. */

import type { Lang } from '../../i18n/text';
import type { CompletedRequest, SentRequest } from '../../sim/clients/etcdctl/types';
import { formatFactDuration, formatRunTime } from '../../worker/lessons/narration';

/** Formats `1 ms`, `850 ms`, `5 s`. Durations of a second or more are shown in seconds. */
function formatLatency(micros: number): string {
  return micros < 1_000_000
    ? formatFactDuration(micros)
    : `${Number((micros / 1_000_000).toFixed(2))}\u00a0s`;
}

const en = {
  title: 'Latency over time',
  none: 'No client has sent a request yet.',
  outcomes: { ok: 'answered', failed: 'failed', unknown: 'unknown', waiting: 'waiting' },
  columns: ['request', 'client', 'member', 'answered at', 'took', 'outcome'],
  /** Note about the requests that a long table omits. */
  omittedRows: (count: number) => `${count} earlier ones are in the drawing.`,
  duration: formatLatency,
  time: formatRunTime,
  median: (value: string) => `median ${value}`,
  /** `others` is the number of similar requests merged into the same mark. */
  completedRequest: (
    { client, label, member, at, sentAt, outcome }: CompletedRequest,
    others: number,
  ) =>
    `${client}: ${label} at ${member}, ${en.outcomes[outcome]} after ${formatLatency(at - sentAt)}, at ${formatRunTime(at)}${others === 0 ? '' : `, and ${others} more like it`}`,
  pendingRequest: ({ client, label, member }: SentRequest, micros: number) =>
    `${client}: ${label} at ${member}, waiting for ${formatLatency(micros)}`,
};

export type LatencyTexts = typeof en;

const ko: LatencyTexts = {
  title: '시간에 따른 지연 시간',
  none: '아직 요청을 보낸 클라이언트가 없어요.',
  outcomes: { ok: '응답', failed: '실패', unknown: '결과 모름', waiting: '대기 중' },
  columns: ['요청', '클라이언트', '멤버', '응답 시각', '걸린 시간', '결과'],
  omittedRows: (count) => `이전 요청 ${count}개는 그림에 있어요.`,
  duration: formatLatency,
  time: formatRunTime,
  median: (value) => `중앙값 ${value}`,
  completedRequest: ({ client, label, member, at, sentAt, outcome }, others) =>
    `${client}: ${member}에 ${label}, ${formatLatency(at - sentAt)} 뒤 ${ko.outcomes[outcome]}, ${formatRunTime(at)}${others === 0 ? '' : `, 비슷한 요청 ${others}개 더`}`,
  pendingRequest: ({ client, label, member }, micros) =>
    `${client}: ${member}에 ${label}, ${formatLatency(micros)}째 대기 중`,
};

export const latencyTexts: Readonly<Record<Lang, LatencyTexts>> = { en, ko };
