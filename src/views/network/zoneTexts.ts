/** Texts of the `zones` figure. */

import type { ZoneComponent, ZonesView } from './zonesView';

/** Labels come longest first; the last entry is the explanation shown on click. */
type LabelVariants = readonly [long: string, short: string, why: string];

const en = {
  zone: (name: string) => (/^zone\b/.test(name) ? name : `zone ${name}`),
  zoneHint: 'The hosts of a zone share their power supply and their link to other zones.',
  cutOff: 'cut off',
  isolatedZoneHint: 'Its hosts are running and reach each other, but no other zone.',
  link: 'Messages pass between these zones.',
  cut: 'No message passes here. Neither side can tell whether the other is dead.',
  minutes: (minutes: number, seconds: number) => `${minutes} min ${seconds} s`,
  componentNames: {
    member: ['etcd'],
    apiserver: ['kube-apiserver', 'apiserver', 'API'],
    controllers: ['kube-controller-manager', 'controller-manager', 'manager'],
    scheduler: ['kube-scheduler', 'scheduler', 'sched.'],
  } satisfies Record<ZoneComponent['kind'], readonly string[]>,
  states: {
    leads: ['leads', 'leads', 'is the leader and reaches a quorum.'],
    follows: ['follows', 'follows', 'follows the leader, and copies what it writes.'],
    leaderless: ['no leader', 'no leader', 'has no leader, so nothing new is stored here.'],
    serves: ['serves', 'serves', 'reaches a majority of etcd, so it can store changes.'],
    cannotWrite: [
      'cannot write',
      'no writes',
      'reaches no etcd with a leader. It cannot write and receives no updates.',
    ],
    works: ['works', 'works', 'is the active instance.'],
    standsBy: ['standby', 'standby', 'may only work once it has taken the lease.'],
    alone: ['isolated', 'isolated', 'still acts as the leader, but its writes cannot be stored.'],
    stopped: ['stopped', 'stopped', 'does not run.'],
    paused: ['paused', 'paused', 'is paused.'],
  } satisfies Record<ZoneComponent['state'], LabelVariants>,
  changes: {
    goOn: [
      'The cluster accepts changes',
      'Changes work',
      'etcd has a leader with a majority, and a controller-manager works.',
    ],
    noLeader: [
      'Changes stop: etcd has no leader',
      'Changes stop',
      'Every change has to be stored by a majority of etcd, under one leader.',
    ],
    noManager: [
      'Changes stop: no controller works',
      'Changes stop',
      'etcd can store again, but no controller-manager acts on what is stored.',
    ],
  } satisfies Record<ZonesView['changes'], LabelVariants>,
  counted: [
    'The API server counts',
    'Counted',
    'Pods in etcd that are neither deleted nor finished. Controllers use this number.',
  ],
  real: [
    'Really running',
    'Running',
    'Pods of which a container runs on some machine. No component knows this number.',
  ],
  unplaced: (count: number) => `${count} Pending`,
  unplacedReason: 'No scheduler has given these pods a node.',
  off: 'off',
  node: {
    ready: 'is Ready: its heartbeats arrive, or have not been missed yet.',
    silent: 'is NotReady: its heartbeats do not arrive. That says nothing of its pods.',
    off: 'has no power.',
  },
  podRunning: 'runs. Its kubelet keeps it running until it is told to stop it.',
  podNotRunning: 'has no container that runs.',
  unknownOutcome: 'is behind the network partition. The control plane cannot tell whether it runs.',
  notReady: 'not ready',
  unknownToApiServer: 'unknown',
  apiServerStatus: (status: string) => `The API server says: ${status}.`,
  ending: 'It is marked as deleted, and stays until its kubelet confirms the end.',
  unready: 'It is still starting, or its node is silent.',
};

export type ZoneTexts = typeof en;

const ko: ZoneTexts = {
  zone: (name) => `영역 ${name}`,
  zoneHint: '한 가용성 영역의 머신들은 전원과 바깥으로 나가는 길을 함께 써요.',
  cutOff: '끊김',
  isolatedZoneHint: '안에서는 모두 살아 있고 서로 닿아요. 바깥에만 닿지 못해요.',
  link: '두 영역 사이로 메시지가 오가요.',
  cut: '여기로는 메시지가 지나가지 못해요. 어느 쪽도 상대가 죽었는지 알 수 없어요.',
  minutes: (minutes, seconds) => `${minutes}분 ${seconds}초`,
  componentNames: {
    member: ['etcd'],
    apiserver: ['kube-apiserver', 'apiserver', 'API'],
    controllers: ['kube-controller-manager', 'controller-manager', 'manager'],
    scheduler: ['kube-scheduler', 'scheduler', '스케줄러'],
  },
  states: {
    leads: ['리더', '리더', '리더이고 쿼럼과 연결되어 있어요.'],
    follows: ['팔로워', '팔로워', '리더를 따르며 리더가 쓴 것을 복제해요.'],
    leaderless: ['리더 없음', '리더 없음', '리더가 없어서 새로 저장되는 것이 없어요.'],
    serves: ['응답', '응답', 'etcd 과반수에 닿아서 변경을 저장할 수 있어요.'],
    cannotWrite: [
      '쓰기 불가',
      '쓰기 불가',
      '리더가 있는 etcd에 닿지 못해요. 쓰기도 못 하고 변경도 받지 못해요.',
    ],
    works: ['일하는 중', '일함', '지금 동작하는 인스턴스예요.'],
    standsBy: ['대기', '대기', '리스를 얻어야만 일할 수 있어요.'],
    alone: ['고립', '고립', '아직 리더처럼 동작하지만 쓰기가 저장되지 않아요.'],
    stopped: ['정지', '정지', '실행 중이 아니에요.'],
    paused: ['일시 정지', '멈춤', '일시 정지 중이에요.'],
  },
  changes: {
    goOn: [
      '클러스터의 변경은 진행 중',
      '변경 진행 중',
      'etcd에 과반수를 가진 리더가 있고 컨트롤러 매니저 하나가 일해요.',
    ],
    noLeader: [
      '변경 멈춤: etcd 리더 없음',
      '변경 멈춤',
      '모든 변경은 리더 하나 아래에서 etcd 과반수가 저장해야 해요.',
    ],
    noManager: [
      '변경 멈춤: 일하는 컨트롤러 없음',
      '변경 멈춤',
      'etcd는 저장할 수 있지만 그것을 보고 움직이는 컨트롤러 매니저가 없어요.',
    ],
  },
  counted: [
    'API 서버가 세는 수',
    'API 서버',
    'etcd에 있는 파드 중 지워지지도 끝나지도 않은 것이에요. 컨트롤러는 이 수를 봐요.',
  ],
  real: [
    '실제 실행 수',
    '실제',
    '어느 머신에서든 컨테이너가 실행 중인 파드예요. 어느 컴포넌트도 이 수를 몰라요.',
  ],
  unplaced: (count) => `Pending ${count}개`,
  unplacedReason: '어느 스케줄러도 이 파드들에 노드를 정해 주지 않았어요.',
  off: '꺼짐',
  node: {
    ready: 'Ready예요. 하트비트가 오고 있거나, 끊긴 것을 아직 몰라요.',
    silent: 'NotReady예요. 하트비트가 오지 않아요. 파드가 어떤지는 알 수 없어요.',
    off: '전원이 꺼졌어요.',
  },
  podRunning: '실행 중이에요. kubelet은 중지 요청을 받을 때까지 계속 실행해요.',
  podNotRunning: '실행 중인 컨테이너가 없어요.',
  unknownOutcome: '네트워크 분할 너머에 있어요. 컨트롤 플레인은 실행 여부를 알 수 없어요.',
  notReady: '준비 안 됨',
  unknownToApiServer: '모름',
  apiServerStatus: (status) => `API 서버가 아는 상태: ${status}.`,
  ending: '삭제 표시가 됐고, kubelet이 끝났다고 확인할 때까지 남아요.',
  unready: '아직 시작하는 중이거나 노드가 응답하지 않아요.',
};

export const texts = { en, ko };
