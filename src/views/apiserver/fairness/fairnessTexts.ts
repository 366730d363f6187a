/** The English and Korean texts of the API Priority and Fairness figure. */

import type { Lang } from '../../../i18n/text';

/** Korean groups digits as English does. */
const formatCount = (count: number) => count.toLocaleString('en-US');

/** Who the default FlowSchemas send to each level. */
export const MEMBERS: Readonly<Record<Lang, Readonly<Record<string, string>>>> = {
  en: {
    exempt: 'system:masters',
    'leader-election': 'leader leases',
    'node-high': 'node heartbeats',
    'workload-low': 'ServiceAccounts',
    'global-default': 'other users',
  },
  ko: {
    exempt: 'system:masters',
    'leader-election': '리더 리스',
    'node-high': '노드 하트비트',
    'workload-low': '서비스어카운트',
    'global-default': '그 밖의 사용자',
  },
};

/** The default priority levels that the figure shows, from top to bottom. */
export const MAIN_LEVELS = Object.keys(MEMBERS.en);

const en = {
  members: MEMBERS.en,
  level: 'Priority level',
  queues: 'Queues',
  seats: 'Seats',
  unlimited: 'needs no seat',
  noQueue: 'no queue',
  describeLevel: (name: string, seats: number | null) =>
    seats === null ? `${name} has no limit` : `${name} has ${seats} seats of its own`,
  describeSeats: (taken: number, seats: number) => `${taken} of ${seats} seats are taken`,
  borrowed: (count: number) => `${count} borrowed`,
  lent: (count: number) => `${count} lent`,
  describeLimit: (seats: number, own: number) =>
    `The limit is now ${seats} seats. The level owns ${own}, and idle seats are shared out every 10 s`,
  describeQueue: (user: string, waiting: number) =>
    user === ''
      ? 'No request waits'
      : `${formatCount(waiting)} requests of ${user} wait for a seat`,
  waiting: (user: string, waiting: number) => `${user} × ${formatCount(waiting)}`,
  rejected: (count: number) => `${formatCount(count)} rejected`,
  describeRejected: (count: number) => `${formatCount(count)} requests found no seat in time`,
  cpu: (used: number, limit: number) => [`${used.toFixed(1)} of ${limit} cores`],
  cache: 'Watch cache',
  lists: (count: number) => `${formatCount(count)} lists`,
  watches: (count: number) => `${formatCount(count)} watches`,
};

const ko: typeof en = {
  members: MEMBERS.ko,
  level: '우선순위 레벨',
  queues: '큐',
  seats: '좌석',
  unlimited: '좌석이 필요 없어요',
  noQueue: '큐 없음',
  describeLevel: (name, seats) =>
    seats === null ? `${name} 레벨에는 제한이 없어요` : `${name} 레벨의 좌석은 ${seats}개예요`,
  describeSeats: (taken, seats) => `좌석 ${seats}개 중 ${taken}개가 찼어요`,
  borrowed: (count) => `${count}개 빌림`,
  lent: (count) => `${count}개 빌려줌`,
  describeLimit: (seats, own) =>
    `지금 한도는 좌석 ${seats}개예요. 이 레벨의 몫은 ${own}개이고, 남는 좌석은 10초마다 다시 나눠요`,
  describeQueue: (user, waiting) =>
    user === ''
      ? '기다리는 요청이 없어요'
      : `${user}의 요청 ${formatCount(waiting)}개가 좌석을 기다려요`,
  waiting: en.waiting,
  rejected: (count) => `거부 ${formatCount(count)}개`,
  describeRejected: (count) => `요청 ${formatCount(count)}개가 제때 좌석을 얻지 못했어요`,
  cpu: (used, limit) => [`${limit}코어 중 ${used.toFixed(1)}`],
  cache: '감시 캐시',
  lists: (count) => `목록 ${formatCount(count)}개`,
  watches: (count) => `감시 ${formatCount(count)}개`,
};

export const fairnessTexts = { en, ko };
export type FairnessTexts = typeof en;
