/** The texts of the states and guards of the scheduler's two statecharts. */

import type { GuardText, StateText } from '../../explain/reconcile/types';
import { inBothLanguages, type LocalizedText } from '../../i18n/text';
import type { GUARD_VALUES } from '../../sim/cluster/inspection/scheduler/guardValues';

/** Extension points and sub-queues keep the scheduler's own names. */
const named = (name: string, description: LocalizedText): StateText => [
  inBothLanguages(name),
  description,
];

export const SCHEDULER_STATE_TEXTS: Readonly<Record<string, StateText>> = {
  idle: [
    { en: 'Take a pod', ko: '파드 꺼내기' },
    { en: 'Takes the next pod from the queue.', ko: '큐에서 다음 파드를 꺼내요.' },
  ],
  Skip: [
    { en: 'Skip the pod', ko: '건너뛰기' },
    {
      en: 'The pod leaves the queue without a node.',
      ko: '노드를 정하지 않고 파드를 큐에서 빼요.',
    },
  ],
  PreFilter: named('PreFilter', {
    en: 'Checks the pod itself, before any node.',
    ko: '노드를 보기 전에 파드 자체를 확인해요.',
  }),
  Filter: named('Filter', {
    en: 'Rules out the nodes on which the pod cannot run.',
    ko: '파드를 실행할 수 없는 노드를 걸러 내요.',
  }),
  PostFilter: named('PostFilter', {
    en: 'Looks for a node where preemption would make room.',
    ko: '선점(preemption)으로 자리를 만들 수 있는 노드를 찾아요.',
  }),
  Preempt: [
    { en: 'Preempt and requeue', ko: '선점 후 큐로' },
    {
      en: 'Evicts the victims and nominates their node. The pod returns to the queue.',
      ko: '희생 파드를 축출하고 그 노드를 지명해요. 파드는 큐로 돌아가요.',
    },
  ],
  Requeue: [
    { en: 'Requeue', ko: '큐로 되돌리기' },
    {
      en: 'The pod stays Pending and returns to the queue.',
      ko: '파드는 Pending 상태로 큐에 돌아가요.',
    },
  ],
  PreScore: named('PreScore', {
    en: 'Prepares the score plugins.',
    ko: '스코어링 플러그인을 준비해요.',
  }),
  Score: named('Score', {
    en: 'Each plugin scores every feasible node.',
    ko: '플러그인마다 모든 피지블 노드에 점수를 매겨요.',
  }),
  NormalizeScore: named('NormalizeScore', {
    en: 'Scales the scores to 0–100 and adds them up by weight.',
    ko: '점수를 0–100으로 맞추고 가중치를 곱해 더해요.',
  }),
  Reserve: named('Reserve', {
    en: 'Counts the pod on its node before the API server knows.',
    ko: 'API 서버에 알리기 전에 파드가 그 노드에 있다고 가정해요.',
  }),
  Permit: named('Permit', {
    en: 'Ends the scheduling cycle. No default plugin delays a pod here.',
    ko: '스케줄링 사이클이 끝나요. 여기서 파드를 붙잡는 기본 플러그인은 없어요.',
  }),
  PreBind: named('PreBind', {
    en: 'Binds the volumes that waited for this pod.',
    ko: '이 파드를 기다리던 볼륨을 바인딩해요.',
  }),
  Bind: named('Bind', {
    en: 'Asks the API server to record the node.',
    ko: 'API 서버에 노드를 기록해 달라고 요청해요.',
  }),
  PostBind: named('PostBind', {
    en: 'The pod has its node. The kubelet takes over.',
    ko: '파드의 노드가 정해졌어요. 이제 kubelet이 맡아요.',
  }),
  Unreserve: named('Unreserve', {
    en: 'Releases the reserved resources. A pod that still needs a node is requeued.',
    ko: '노드에 예약한 리소스를 풀어요. 아직 노드가 필요한 파드는 큐로 돌아가요.',
  }),
  PreEnqueue: named('PreEnqueue', {
    en: 'Checks whether the pod may be scheduled at all.',
    ko: '파드를 스케줄링해도 되는지 확인해요.',
  }),
  activeQ: named('activeQ', {
    en: 'Pods wait for their turn, highest priority first.',
    ko: '우선순위가 높은 파드부터 차례를 기다려요.',
  }),
  inFlight: [
    { en: 'Scheduling attempt', ko: '스케줄링 시도' },
    {
      en: 'The pod is out of the queue for one attempt.',
      ko: '파드가 큐에서 나와 스케줄링을 시도해요.',
    },
  ],
  unschedulablePods: named('unschedulablePods', {
    en: 'The pod waits for a change in the cluster that may help it.',
    ko: '파드는 도움이 될 만한 클러스터 변경을 기다려요.',
  }),
  checkBackoff: [
    { en: 'Check the backoff', ko: '백오프 확인' },
    {
      en: 'The backoff doubles with each failed attempt.',
      ko: '실패할 때마다 백오프가 두 배로 늘어요.',
    },
  ],
  backoffQ: named('backoffQ', {
    en: 'The pod waits for its backoff.',
    ko: '파드가 백오프를 기다려요.',
  }),
  errorBackoffQ: named('errorBackoffQ', {
    en: 'After an error, the pod always waits for its whole backoff.',
    ko: '오류가 난 파드는 백오프를 끝까지 기다려요.',
  }),
};

type GuardTexts = {
  readonly [G in keyof typeof GUARD_VALUES]: GuardText<ReturnType<(typeof GUARD_VALUES)[G]>>;
};

const sayError = ({ error }: { readonly error: string }) => inBothLanguages(error);
const inParentheses = (text: string) => (text === '' ? '' : ` (${text})`);

export const SCHEDULER_GUARD_TEXTS: GuardTexts = {
  skipPodSchedule: {
    label: { en: 'deleted or placed', ko: '삭제 중이거나 배치됨' },
    yes: ({ isAssumed }) =>
      isAssumed
        ? { en: 'The pod is already assumed on a node.', ko: '이미 노드를 정해 둔 파드예요.' }
        : { en: 'The pod is being deleted.', ko: '파드가 삭제 중이에요.' },
    no: { en: 'The pod needs a node.', ko: '파드에 노드가 필요해요.' },
  },
  podRejected: {
    label: { en: 'pod rejected', ko: '파드 거부됨' },
    yes: ({ plugin, reason }) => ({ en: `${plugin}: ${reason}`, ko: `${plugin}: ${reason}` }),
    no: { en: 'No plugin rejects the pod.', ko: '파드를 거부한 플러그인이 없어요.' },
  },
  noFeasibleNode: {
    label: { en: 'all nodes filtered out', ko: '모든 노드 탈락' },
    yes: ({ evaluated, rejections }) => ({
      en: `Feasible nodes: 0 of ${evaluated}.${rejections && ` Rejected by: ${rejections}.`}`,
      ko: `노드 ${evaluated}개 중 피지블 노드가 없어요.${rejections && ` 거부: ${rejections}`}`,
    }),
    no: ({ feasible, evaluated, rejections }) => ({
      en: `Feasible nodes: ${feasible} of ${evaluated}.${rejections && ` Rejected by: ${rejections}.`}`,
      ko: `노드 ${evaluated}개 중 ${feasible}개가 피지블해요.${rejections && ` 거부: ${rejections}`}`,
    }),
  },
  oneFeasibleNode: {
    label: { en: 'only one node', ko: '노드가 하나뿐' },
    yes: ({ node }) => ({
      en: `Only ${node} is feasible: skip scoring.`,
      ko: `${node} 노드만 남아서 스코어링을 건너뛰어요.`,
    }),
    no: ({ feasible }) => ({
      en: `Score ${feasible} nodes.`,
      ko: `노드 ${feasible}개를 스코어링해요.`,
    }),
  },
  scoreFailed: {
    label: { en: 'a plugin failed', ko: '플러그인 오류' },
    yes: sayError,
    no: ({ node }) => ({
      en: `${node} has the highest total.`,
      ko: `${node} 노드의 총점이 가장 높아요.`,
    }),
  },
  preemptionHelps: {
    label: { en: 'preemption helps', ko: '선점이 도움 됨' },
    yes: ({ priority, node, victims }) => ({
      en: `With priority ${priority}, the pod fits on ${node} without ${victims}.`,
      ko: `우선순위가 ${priority}인 이 파드는 ${node} 노드에서 ${victims} 파드를 축출하면 들어가요.`,
    }),
    no: ({ priority }) => ({
      en: `With priority ${priority}, the pod finds no pods to preempt.`,
      ko: `우선순위가 ${priority}인 이 파드가 선점할 파드를 찾지 못했어요.`,
    }),
  },
  preBindFailed: {
    label: { en: 'a plugin failed', ko: '플러그인 오류' },
    yes: sayError,
    no: { en: 'No error.', ko: '오류가 없어요.' },
  },
  volumesPending: {
    label: { en: 'volumes pending', ko: '볼륨 대기 중' },
    yes: {
      en: 'A claim is not bound yet: check again every second.',
      ko: '아직 바인딩되지 않은 클레임이 있어서 1초마다 다시 확인해요.',
    },
    no: { en: 'No volume to wait for.', ko: '기다릴 볼륨이 없어요.' },
  },
  bindFailed: {
    label: { en: 'bind failed', ko: '바인딩 실패' },
    yes: sayError,
    no: ({ node }) => ({
      en: `The pod is bound to ${node}.`,
      ko: `파드가 ${node} 노드에 바인딩됐어요.`,
    }),
  },
  isGated: {
    label: { en: 'gated', ko: '게이트 있음' },
    yes: ({ reason }) => ({ en: reason, ko: reason }),
    no: { en: 'The pod has no scheduling gate.', ko: '스케줄링 게이트가 없어요.' },
  },
  endedInError: {
    label: { en: 'ended in an error', ko: '오류로 끝남' },
    yes: {
      en: 'No plugin rejected the pod, so there is no change to wait for.',
      ko: '파드를 거부한 플러그인이 없어서 기다릴 변경도 없어요.',
    },
    no: ({ plugins }) => ({ en: `Rejected by ${plugins}.`, ko: `거부한 플러그인: ${plugins}` }),
  },
  eventMayHelp: {
    label: { en: 'a change may help', ko: '도움 될 변경 있음' },
    yes: ({ event, plugins }) => ({
      en: `${event} may change the answer of ${plugins}.`,
      ko: `${event} 이벤트로 ${plugins} 플러그인의 판단이 달라질 수 있어요.`,
    }),
    no: ({ event, plugins }) =>
      event === ''
        ? { en: 'Nothing changed during the attempt.', ko: '시도하는 동안 바뀐 것이 없어요.' }
        : {
            en: `No change so far matters to ${plugins}${inParentheses(event)}.`,
            ko: `지금까지의 변경은 ${plugins} 플러그인과 관계없어요${inParentheses(event)}.`,
          },
  },
  waitedTooLong: {
    label: { en: 'waited 5 minutes', ko: '5분 경과' },
    yes: ({ seconds }) => ({
      en: `The pod has waited ${seconds} s: retry anyway.`,
      ko: `${seconds}초를 기다려서 변경이 없어도 다시 시도해요.`,
    }),
    no: ({ seconds }) => ({
      en: `The pod had waited ${seconds} s when the queue was flushed.`,
      ko: `큐를 확인했을 때 기다린 시간은 ${seconds}초였어요.`,
    }),
  },
  backoffEnded: {
    label: { en: 'backoff over', ko: '백오프 끝남' },
    yes: ({ attempts }) =>
      attempts === 0
        ? { en: 'The pod has not been tried yet.', ko: '아직 시도한 적이 없는 파드예요.' }
        : {
            en: `The backoff after attempt ${attempts} is over.`,
            ko: `${attempts}번째 시도 뒤의 백오프가 끝났어요.`,
          },
    no: ({ attempts, remaining }) => ({
      en: `The backoff after attempt ${attempts} ends in ${remaining} s.`,
      ko: `${attempts}번째 시도 뒤의 백오프가 ${remaining}초 남았어요.`,
    }),
  },
  popsFromBackoff: {
    label: { en: 'may skip the wait', ko: '대기 생략 가능' },
    yes: {
      en: 'activeQ is empty, so the scheduler takes the pod early (SchedulerPopFromBackoffQ).',
      ko: 'activeQ가 비어 있어서 파드를 미리 꺼내요(SchedulerPopFromBackoffQ).',
    },
    no: { en: 'SchedulerPopFromBackoffQ is off.', ko: 'SchedulerPopFromBackoffQ가 꺼져 있어요.' },
  },
};
