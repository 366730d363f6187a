/** Texts of the scheduler board. */

import type { MatrixView } from '../../../sim/cluster/inspection/scheduler/matrixView';

/** Omits the default namespace, as kubectl does. */
export function formatPodName(key: string): string {
  return key.replace(/^default\//, '');
}

type Changes = NonNullable<MatrixView['changes']>;

/**
 * Widens a table of cluster event resources and actions to any key, because a plugin may register
 * others.
 */
const asLookup = (table: Readonly<Record<string, string>>) => table;
const formatNodeCount = (count: number) => (count === 1 ? '1 node' : `${count} nodes`);
const joinNonEmpty = (...parts: readonly (string | 0)[]) => parts.filter(Boolean).join(', ');

export const boardTexts = {
  en: {
    title: 'Scheduler board',
    tabs: {
      matrix: 'Each filter',
      topology: 'Topology',
      scoring: 'Scoring rules',
      profiles: 'Profiles',
    },
    tryNow: 'Check the cluster as it is now',
    previewResult: (choice: string) => `With these settings it ${choice}.`,
    pod: 'Pod',
    search: 'Filter pods',
    more: (count: number) => `${count} more`,
    noPods: 'There are no pods yet. Continue the run or apply a pod to see each node’s result.',
    noNodes: 'There are no nodes.',
    attempt: (index: number, count: number) => `attempt ${index} of ${count}`,
    earlier: 'Earlier attempt',
    later: 'Later attempt',
    goTo: (time: string) => `go to ${time}`,
    failedOnNode: 'The pod was scheduled, but failed on its node:',
    untried: 'An attempt now would give these results.',
    changesSince: ({ came, went, turned }: Changes) =>
      `Since the previous attempt: ${joinNonEmpty(came && `${formatNodeCount(came)} added`, went && `${formatNodeCount(went)} removed`, turned && `verdicts changed on ${formatNodeCount(turned)}`) || 'no verdict has changed'}.`,
    priority: (value: number) => `priority ${value}`,
    noWorkingScheduler: 'No scheduler is working.',
    noSuchScheduler: (name: string) => `No scheduler is named ${name}.`,
    queueTitle: (name: string) => `Queue of ${name}`,
    idle: 'This scheduler is stopped or is not the leader, so it tries no pods.',
    lanes: {
      inFlight: 'in flight',
      active: 'activeQ',
      backoff: 'backoffQ',
      unschedulable: 'unschedulable',
      gated: 'gated',
      unowned: 'in no queue',
    },
    backoffRemaining: (left: string, total: string, attempts: number) =>
      `${left} s of ${total} s left, after attempt ${attempts}`,
    requeuedBy: (events: string) => `may be requeued by ${events || 'no event'}`,
    requeuedBySame: 'may be requeued by the same events',
    atTheLatest: (seconds: number) => `at the latest in ${seconds} s`,
    events: asLookup({
      Node: 'node',
      AssignedPod: 'placed pod',
      TargetPod: 'itself',
      Add: 'added',
      Delete: 'deleted',
      Update: 'changed',
      UpdateNodeAllocatable: 'resized',
      UpdateNodeLabel: 'relabeled',
      UpdateNodeAnnotation: 'annotated',
      UpdateNodeCondition: 'new condition',
      UpdateNodeTaint: 'taints changed',
      UpdatePodLabel: 'relabeled',
      UpdatePodScaleDown: 'shrunk',
      UpdatePodSchedulingGatesEliminated: 'gates removed',
      UpdatePodToleration: 'new toleration',
    }),
    fits: 'fits',
    feasibleCount: (feasible: number, all: number) =>
      `fits on ${feasible} of ${formatNodeCount(all)}`,
    domain: 'domain',
    counted: 'pods that count',
    allPods: 'all pods',
    skewHere: 'skew if here',
    noSpread: 'No constraint spreads this pod, so there is no skew to keep.',
    skewNow: (skew: number) => `The skew is ${skew}.`,
    hardConstraint: (max: number) => `With this pod a domain may have ${max}, up to the line.`,
    softConstraint: 'Fuller domains only score less; none is rejected.',
    defaultConstraint: 'The pod does not ask for this: it is the scheduler’s default.',
    skewSum: (here: number, min: number, skew: number) =>
      `${here} with the pod here − ${min} as the global minimum = skew ${skew}.`,
    profileLabel: (index: number) => `Profile ${index}`,
    choice: (tied: readonly string[]) =>
      tied.length > 1 ? `picks one of ${tied.length} at random` : `takes ${tied[0] ?? 'none'}`,
  },
  ko: {
    title: '스케줄러 보드',
    tabs: {
      matrix: '필터별 판정',
      topology: '토폴로지',
      scoring: '점수 규칙',
      profiles: '프로파일',
    },
    tryNow: '지금의 클러스터로 확인',
    previewResult: (choice: string) => `이 설정이라면 ${choice}.`,
    pod: '파드',
    search: '목록 좁히기',
    more: (count: number) => `${count}개 더`,
    noPods: '지금은 파드가 없어요. 더 재생하거나 파드를 만들면 노드마다의 판정이 여기에 나와요.',
    noNodes: '노드가 없어요.',
    attempt: (index: number, count: number) => `시도 ${index} / ${count}`,
    earlier: '이전 시도',
    later: '다음 시도',
    goTo: (time: string) => `${time} 시점으로`,
    failedOnNode: '노드는 받았지만 거기서 실패했어요:',
    untried: '지금 시도한다면 나올 결과예요.',
    changesSince: ({ came, went, turned }: Changes) =>
      `이전 시도 이후: ${joinNonEmpty(came && `노드 ${came}개 추가`, went && `노드 ${went}개 삭제`, turned && `노드 ${turned}개의 판정이 바뀜`) || '바뀐 판정 없음'}.`,
    priority: (value: number) => `우선순위 ${value}`,
    noWorkingScheduler: '동작 중인 스케줄러가 없어요.',
    noSuchScheduler: (name: string) => `이름이 ${name}인 스케줄러가 없어요.`,
    queueTitle: (name: string) => `${name}의 큐`,
    idle: '멈췄거나 리스가 없어서 아무 파드도 시도하지 않아요.',
    lanes: {
      inFlight: '처리 중',
      active: 'activeQ',
      backoff: 'backoffQ',
      unschedulable: '배치 불가',
      gated: '게이트',
      unowned: '어느 큐에도 없음',
    },
    backoffRemaining: (left: string, total: string, attempts: number) =>
      `${total}초 중 ${left}초 남음, ${attempts}번 시도함`,
    requeuedBy: (events: string) => `재시도를 일으킬 이벤트 ${events || '없음'}`,
    requeuedBySame: '재시도를 일으킬 이벤트: 위와 같음',
    atTheLatest: (seconds: number) => `늦어도 ${seconds}초 뒤`,
    events: asLookup({
      Node: '노드',
      AssignedPod: '배치된 파드',
      TargetPod: '이 파드',
      Add: '추가',
      Delete: '삭제',
      Update: '변경',
      UpdateNodeAllocatable: '용량 변경',
      UpdateNodeLabel: '레이블 변경',
      UpdateNodeAnnotation: '어노테이션 변경',
      UpdateNodeCondition: '컨디션 변경',
      UpdateNodeTaint: '테인트 변경',
      UpdatePodLabel: '레이블 변경',
      UpdatePodScaleDown: '요청 축소',
      UpdatePodSchedulingGatesEliminated: '게이트 제거',
      UpdatePodToleration: '톨러레이션 추가',
    }),
    fits: '배치 가능',
    feasibleCount: (feasible: number, all: number) => `노드 ${all}개 중 ${feasible}개에 배치 가능`,
    domain: '도메인',
    counted: '집계 대상',
    allPods: '모든 파드',
    skewHere: '두면 skew',
    noSpread: '이 파드를 분산하는 제약이 없어서 지킬 skew도 없어요.',
    skewNow: (skew: number) => `지금 skew: ${skew}.`,
    hardConstraint: (max: number) =>
      `한 도메인에 이 파드를 포함해 ${max}개, 선까지만 둘 수 있어요.`,
    softConstraint: '파드가 많은 도메인은 점수만 낮아지고 거부되지는 않아요.',
    defaultConstraint: '파드의 요구가 아니라 스케줄러의 기본값이에요.',
    skewSum: (here: number, min: number, skew: number) =>
      `여기에 두면 ${here}개 − 전체 최솟값 ${min}개 = skew ${skew}.`,
    profileLabel: (index: number) => `프로파일 ${index}`,
    choice: (tied: readonly string[]) =>
      tied.length > 1 ? `${tied.length}개 중 무작위 선택` : `선택: ${tied[0] ?? '없음'}`,
  },
};
