/** The words around a chart, in English and Korean. */

const en = {
  controller: 'Controller',
  object: 'Object',
  chart: 'Chart',
  pod: 'Pod',
  none: 'none yet',
  periodic: 'periodic check',
  charts: { scheduling: 'Scheduling attempt', schedulingQueue: 'Path through the queues' },
  passes: {
    reconcile: (number: number) => `Reconcile ${number}`,
    scheduling: (number: number) => `Attempt ${number}`,
    schedulingQueue: (number: number) => `Wait ${number}`,
  },
  previous: {
    reconcile: 'Previous reconcile',
    scheduling: 'Previous attempt',
    schedulingQueue: 'Previous wait',
  },
  next: {
    reconcile: 'Next reconcile',
    scheduling: 'Next attempt',
    schedulingQueue: 'Next wait',
  },
  statuses: { waiting: 'in progress', failed: 'failed', abandoned: 'ended early' },
  startedAt: (time: string) => `began at ${time}`,
  noPass: 'Nothing has run yet',
  caption: (chart: string) => `Statechart: ${chart}`,
  legend: ['✓ yes', '✕ no', '○ not asked'],
  pathOnly: 'Path only',
  cache: 'Informer cache',
  cached: (size: number, behind: number) => (behind > 0 ? `${size} (${behind} behind)` : `${size}`),
  cacheLabel: (name: string, size: number, behind: number) =>
    `Cached ${name}: ${size}. ${behind > 0 ? `Newer in etcd: ${behind}.` : 'No object is newer in etcd.'} Decisions use this copy, which a watch keeps up to date.`,
  moreKinds: (count: number) => (count === 1 ? '1 more kind' : `${count} more kinds`),
  workQueue: 'Work queue',
  schedulingQueue: 'Scheduling queue',
  queueNames: { waiting: 'ready', delayed: 'later' },
  queueLabel: (name: string, size: number, keys: string) =>
    `Queue “${name}”: ${size === 0 ? 'empty' : `${size} waiting (${keys})`}.`,
  notRunning: 'No leader is running this, so it has no cache and no queue.',
  withoutChart: 'Reconcile',
  withoutChartNote: 'This controller has no statechart here. Only its API calls are shown.',
  visited: 'On the path.',
  notVisited: 'Not on the path.',
  visits: (count: number) => `Visited ${count} times; the last answers are shown.`,
  answers: { yes: 'Yes.', no: 'No.', none: 'Not asked.' },
  leadsTo: (state: string) => `A yes leads to “${state}”.`,
  inFlight: 'waiting for the response',
  noResponse: 'no response',
  moreCalls: (count: number) => `${count} more calls`,
};

const ko: typeof en = {
  controller: '컨트롤러',
  object: '오브젝트',
  chart: '상태도',
  pod: '파드',
  none: '아직 없음',
  periodic: '주기적 확인',
  charts: { scheduling: '스케줄링 시도', schedulingQueue: '큐 이동 경로' },
  passes: {
    reconcile: (number) => `조정 ${number}회차`,
    scheduling: (number) => `시도 ${number}회차`,
    schedulingQueue: (number) => `대기 ${number}회차`,
  },
  previous: { reconcile: '이전 조정', scheduling: '이전 시도', schedulingQueue: '이전 대기' },
  next: { reconcile: '다음 조정', scheduling: '다음 시도', schedulingQueue: '다음 대기' },
  statuses: { waiting: '진행 중', failed: '실패', abandoned: '중단됨' },
  startedAt: (time) => `${time}에 시작`,
  noPass: '아직 실행 전',
  caption: (chart) => `상태도: ${chart}`,
  legend: ['✓ 예', '✕ 아니요', '○ 확인 안 함'],
  pathOnly: '경로만',
  cache: '인포머 캐시',
  cached: (size, behind) => (behind > 0 ? `${size}개(${behind}개 지연)` : `${size}개`),
  cacheLabel: (name, size, behind) =>
    `캐시에 있는 ${name}: ${size}개. ${behind > 0 ? `etcd 쪽이 더 새로운 오브젝트가 ${behind}개 있어요.` : 'etcd에 더 새로운 오브젝트는 없어요.'} 감시로 갱신하는 이 사본을 보고 판단해요.`,
  moreKinds: (count) => `그 밖의 ${count}종`,
  workQueue: '작업 큐',
  schedulingQueue: '스케줄링 큐',
  queueNames: { waiting: '대기', delayed: '나중' },
  queueLabel: (name, size, keys) =>
    `‘${name}’ 큐: ${size === 0 ? '비어 있어요' : `${size}개가 기다려요(${keys})`}.`,
  notRunning: '실행 중인 리더가 없어서 캐시와 큐도 없어요.',
  withoutChart: '조정',
  withoutChartNote: '이 컨트롤러는 상태도가 없어서 API 호출만 보여 줘요.',
  visited: '지나간 상태예요.',
  notVisited: '지나가지 않은 상태예요.',
  visits: (count) => `${count}번 지나갔고, 마지막 답을 보여 줘요.`,
  answers: { yes: '예.', no: '아니요.', none: '확인하지 않았어요.' },
  leadsTo: (state) => `맞으면 ‘${state}’ 상태로 가요.`,
  inFlight: '응답 대기 중',
  noResponse: '응답 없음',
  moreCalls: (count) => `호출 ${count}개 더`,
};

export const pathTexts = { en, ko };
export type PathTexts = typeof en;

export type PassKind = keyof PathTexts['passes'];

export function getPassKind(chart: string): PassKind {
  return chart === 'scheduling' || chart === 'schedulingQueue' ? chart : 'reconcile';
}
