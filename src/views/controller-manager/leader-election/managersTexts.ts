/** Texts and status formatters of the managers figure. */

import type {
  LanesView,
  ManagerReplicaView,
} from '../../../sim/cluster/inspection/controller-manager/laneViews';
import { formatFactDuration } from '../../../worker/lessons/narration';

/** A label and the explanation shown when it is clicked. */
type ExplainedLabel = readonly [name: string, why: string];

const en = {
  missing: [
    'missing',
    'A pod is missing here. Only a running controller can create it.',
  ] as ExplainedLabel,
  roles: {
    leads: [
      'leader',
      'This instance runs the controllers. If it cannot renew its lease, it exits.',
    ] as ExplainedLabel,
    standsBy: [
      'standby',
      'A standby instance runs no controller. It takes over when it has seen no renewal for the whole length of the lease, even a lease that it held before a restart.',
    ] as ExplainedLabel,
    stopped: [
      'stopped',
      'The process has ended, and with it all its controllers, queues and caches.',
    ] as ExplainedLabel,
    paused: ['paused', 'It does nothing, and does not notice that time passes.'] as ExplainedLabel,
  },
  partitioned: [
    'partitioned',
    'It reaches no API server, so it can neither renew the lease nor take it.',
  ] as ExplainedLabel,
  renewDeadline: (seconds: number) => `gives up in ${seconds} s`,
  notRenewedFor: (seconds: number) => `no renewal for ${seconds} s`,
  leaseRemaining: (seconds: number): string => (seconds > 0 ? `${seconds} s left` : 'expired'),
  leaseHint: (holder: string, duration: string) =>
    `An object in the API server, held by ${holder || 'no instance'}. Each renewal holds for ${duration}. The others count from when they saw it.`,
  replica: (number: number) => `Instance ${number}`,
  controllers: (count: number) => `${count} controllers`,
  others: (count: number) => `${count} more`,
  controllerHint: (name: string) =>
    `${name}: a loop with a queue of its own, inside this one process.`,
  podRunByKubelet: (pod: string) =>
    `${pod} is run by the kubelet of its node, with or without controllers.`,
  ledFor: (copy: string, length: string) => `${copy} has run the controllers for ${length}.`,
  resigned: 'exited',
  disconnected: ['Disconnected', 'The network was partitioned during this time.'] as ExplainedLabel,
  noLeader: (length: string) => `no leader: ${length}`,
  axis: 'The time since the run began.',
  leaderlessGap: 'No instance ran the controllers. Nothing was repaired meanwhile.',
  unelected: [
    'ignores the Lease',
    'Without leader election, it runs its controllers and ignores the Lease.',
  ] as ExplainedLabel,
  noFailover: ['no standby, so no failover', 'no failover'],
  noFailoverHint: 'If the leader crashes, no instance takes over its controllers.',
  holdsLease: 'leader: holds the Lease',
  awaitsLease: 'waits for the Lease',
  surplus: ['too many', 'This pod was one too many, and has been deleted again.'] as ExplainedLabel,
  noPods: ['pod', 'The ReplicaSet controller creates the pods.'] as ExplainedLabel,
  otherControllers: (count: number) => `${count} others`,
  notCreated: 'not created',
  idle: (name: string) => `${name}: idle`,
  controllersFlag: '* selects the default controllers, a name adds one, and -name leaves one out.',
  switchedOff: (name: string) => `${name}: off`,
  leftOut: (name: string) => `This instance’s --controllers flag does not select ${name}.`,
  oneLease: 'There is one Lease for the whole process, not one for each controller.',
  replicaSetHint:
    'The Deployment controller creates the ReplicaSet. Its name is fixed, so it cannot be created twice.',
  deploymentHint: 'You create the Deployment. Controllers create everything else.',
  command:
    'The command line in the pod, as kubectl has read it. A flag that is not set has its default.',
};

const ko: typeof en = {
  missing: ['부족', '파드가 있어야 할 자리예요. 일하는 컨트롤러만 만들 수 있어요.'],
  roles: {
    leads: ['리더', '이 인스턴스가 컨트롤러를 실행해요. 리스를 갱신하지 못하면 스스로 종료해요.'],
    standsBy: [
      '대기 중',
      '컨트롤러를 실행하지 않아요. 리스가 갱신되지 않고 만료되면 이어받아요. 재시작 전에 자기가 가졌던 리스라도 만료돼야 해요.',
    ],
    stopped: ['정지', '프로세스가 끝나서 컨트롤러와 큐, 캐시도 모두 사라졌어요.'],
    paused: ['일시 정지', '아무 일도 하지 않고 시간이 가는 것도 몰라요.'],
  },
  partitioned: ['연결 끊김', 'API 서버에 닿지 못해서 리스를 갱신할 수도, 가져올 수도 없어요.'],
  renewDeadline: (seconds) => `${seconds}초 뒤 포기`,
  notRenewedFor: (seconds) => `${seconds}초 동안 갱신 없음`,
  leaseRemaining: (seconds) => (seconds > 0 ? `${seconds}초 남음` : '만료'),
  leaseHint: (holder, duration) =>
    `API 서버에 있는 오브젝트예요. 보유자: ${holder || '없음'}. 갱신하면 ${duration} 동안 유효해요. 다른 인스턴스는 갱신을 본 때부터 시간을 재요.`,
  replica: (number) => `인스턴스 ${number}`,
  controllers: (count) => `컨트롤러 ${count}개`,
  others: (count) => `그 밖에 ${count}개`,
  controllerHint: (name) => `${name}: 이 프로세스 안에서 자기 큐를 가지고 도는 루프예요.`,
  podRunByKubelet: (pod) =>
    `${pod} 파드는 노드의 kubelet이 실행해요. 컨트롤러가 없어도 계속 실행돼요.`,
  ledFor: (copy, length) => `${copy}에서 컨트롤러가 ${length} 동안 실행됐어요.`,
  resigned: '종료',
  disconnected: ['연결 끊김', '이 동안 네트워크가 분할돼 있었어요.'],
  noLeader: (length) => `리더 없음 ${length}`,
  axis: '실행을 시작한 뒤 흐른 시간이에요.',
  leaderlessGap: '어느 인스턴스도 컨트롤러를 실행하지 않았어요. 그동안 복구도 없었어요.',
  noFailover: ['대기 인스턴스가 없어 장애 조치 불가', '장애 조치 불가'],
  noFailoverHint: '리더가 죽어도 그 컨트롤러를 이어받을 인스턴스가 없어요.',
  holdsLease: '리스를 가진 리더',
  awaitsLease: '리스를 기다리는 중',
  unelected: ['리스 없이 동작', '리더 선출을 꺼서 리스와 상관없이 컨트롤러를 실행해요.'],
  surplus: ['초과', '개수를 넘겨 만들어졌다가 다시 삭제된 파드예요.'],
  noPods: ['파드', '파드는 레플리카셋 컨트롤러가 만들어요.'],
  otherControllers: (count) => `기타 ${count}개`,
  notCreated: '생성 안 됨',
  idle: (name) => `${name}: 대기`,
  controllersFlag: '*는 기본 컨트롤러 전부예요. 이름을 적으면 켜고, 이름 앞에 -를 붙이면 꺼요.',
  switchedOff: (name) => `${name}: 꺼짐`,
  leftOut: (name) => `${name}: 이 인스턴스의 --controllers 플래그에서 빠져 있어요.`,
  oneLease: '리스는 컨트롤러마다 있지 않고 프로세스 전체에 하나예요.',
  replicaSetHint:
    '레플리카셋은 디플로이먼트 컨트롤러가 만들어요. 이름이 정해져 있어서 두 번 생기지 않아요.',
  deploymentHint: '사용자는 디플로이먼트만 만들어요. 나머지는 컨트롤러의 몫이에요.',
  command: 'kubectl이 읽어 온 파드의 명령줄이에요. 적히지 않은 옵션은 기본값이에요.',
};

export const texts = { en, ko };
export type ManagersTexts = typeof en;

export const stripControllerSuffix = (controller: string) => controller.replace(/-controller$/, '');

/**
 * Longer than any interval between two checks of the lease, which is 2 s plus up to 2.4 s of
 * jitter.
 */
const RENEWAL_OVERDUE_MICROS = 5_000_000;

/** Returns a replica's role, or its countdown once a lease renewal is overdue. */
export function formatManagerStatus(
  { role, seenAt, givesUpAt, isPartitioned }: ManagerReplicaView,
  now: number,
  labels: ManagersTexts,
): string {
  if (isPartitioned && role === 'standsBy') return labels.partitioned[0];
  const silence = now - (seenAt ?? now);
  if (silence < RENEWAL_OVERDUE_MICROS || role === 'stopped' || role === 'paused')
    return labels.roles[role][0];
  return role === 'leads'
    ? labels.renewDeadline(Math.max(0, Math.ceil((givesUpAt - now) / 1e6)))
    : labels.notRenewedFor(Math.floor(silence / 1e6));
}

export function getLeaseCountdown(
  lease: NonNullable<LanesView['lease']>,
  now: number,
  labels: ManagersTexts,
) {
  const { holder, renewedAt, duration } = lease;
  const remaining = Math.min(duration, Math.max(0, renewedAt + duration - now));
  return {
    share: remaining / (duration || 1),
    text: labels.leaseRemaining(Math.ceil(remaining / 1e6)),
    explanation: labels.leaseHint(holder, formatFactDuration(duration)),
  };
}
