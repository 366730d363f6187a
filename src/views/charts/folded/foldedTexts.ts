/** English and Korean texts of the simplified statecharts of Raft, ReplicaSets and scheduling. */

import type { Lang } from '../../../i18n/text';
import type { FiringReason } from '../../../sim/kube/contract/foldedChart';

export interface FoldedTexts {
  /** From the longest to the shortest. */
  readonly titles: Readonly<Record<'raft' | 'replicaSet' | 'scheduling', readonly string[]>>;
  /** A state's meaning, and then its names from the longest to the shortest. */
  readonly states: Readonly<Record<string, readonly [meaning: string, ...names: string[]]>>;
  /** The condition of each transition, by `source>target`. Optional for a state's only exit. */
  readonly edges: Readonly<Record<string, string>>;
  readonly reasons: Readonly<
    Record<Exclude<FiringReason, 'asLabeled'>, (...values: string[]) => string>
  >;
  readonly firedAt: (time: string, who: string, reason: string) => string;
  readonly notFired: string;
  readonly whole: string;
  readonly member: string;
  readonly close: string;
  readonly pin: string;
  readonly unpin: string;
}

const en: FoldedTexts = {
  titles: {
    raft: ['The state machine of each member', 'A member’s state machine', 'State machine', 'Raft'],
    replicaSet: ['The ReplicaSet controller', 'ReplicaSet controller', 'ReplicaSet'],
    scheduling: ['The scheduler’s state machine', 'Scheduler'],
  },
  states: {
    follower: ['It copies the leader’s log. Each heartbeat resets its timer.', 'Follower'],
    precandidate: ['It asks whether it could win, before it starts a new term.', 'Pre-candidate'],
    candidate: ['It has started a new term, and asks for votes.', 'Candidate'],
    leader: ['It puts the writes in order, and sends heartbeats.', 'Leader'],
    off: ['A process that does not run is in no state. It starts in the first one.', 'Off'],
    wait: ['It watches the ReplicaSets and their pods.', 'Wait for a change', 'Wait'],
    compare: ['It compares the pods in its cache with the number that you asked for.', 'Compare'],
    create: ['It asks the API server to create the missing pods.', 'Create pods', 'Create'],
    delete: ['It asks the API server to delete the extra pods.', 'Delete pods', 'Delete'],
    status: ['It reports the numbers of pods, if they have changed.', 'Write the status', 'Status'],
    queue: ['A pod without a node waits for its turn, or for a change that may help it.', 'Queue'],
    filter: ['The scheduler rules out each node that cannot take the pod.', 'Filter'],
    score: ['The scheduler rates the nodes that fit. The highest total wins.', 'Score'],
    preempt: ['The scheduler looks for pods of a lower priority that could make room.', 'Preempt'],
    bind: ['The scheduler tells the API server which node the pod gets.', 'Bind'],
  },
  edges: {
    'follower>precandidate': 'its timer runs out',
    'follower>candidate': 'its timer runs out',
    'precandidate>candidate': 'a majority would vote',
    'precandidate>follower': 'it loses, or sees a leader or a newer term',
    'candidate>precandidate': 'its timer runs out again',
    'candidate>leader': 'a majority votes',
    'candidate>follower': 'it loses, or sees a leader or a newer term',
    'leader>follower': 'it loses its majority, or sees a newer term',
    'wait>compare': 'something changes',
    'compare>wait': 'the ReplicaSet is gone',
    'compare>create': 'too few',
    'compare>delete': 'too many',
    'compare>status': 'nothing to create or delete now',
    'status>wait': 'the reconcile is over',
    'queue>filter': 'its turn comes',
    'filter>score': 'several fit',
    'filter>preempt': 'none fits',
    'filter>bind': 'only one node fits',
    'score>bind': 'the best wins',
    'score>queue': 'a plugin fails',
    'preempt>queue': 'the pod waits for room',
    'bind>queue': 'the binding fails',
  },
  reasons: {
    timedOut: () => 'its timer ran out',
    firedByHand: () => 'you fired it',
    handedOver: () => 'the leader hands over',
    wonPreVote: (votes) => `at least ${votes} would vote`,
    wonVote: (votes, voters) => `won at vote ${votes} of ${voters}`,
    lostVote: (votes, voters) => `${votes} of ${voters} said no`,
    higherTerm: (term) => `saw term ${term}`,
    leaderHeard: () => 'found the leader',
    lostQuorum: (active, voters) => `reaches only ${active} of ${voters}`,
    removed: () => 'no longer a voter',
    podAdded: () => 'a pod was added',
    podChanged: () => 'a pod changed',
    podDeleted: () => 'a pod was deleted',
    setChanged: () => 'the ReplicaSet changed',
    keyQueued: () => 'a check was due',
    setDeleted: () => 'the ReplicaSet was deleted',
    awaitsCache: () => 'its cache is behind',
    counted: (wanted, existing) => `wants\u00a0${wanted}, has\u00a0${existing}`,
    written: (successes, calls) => `${successes} of ${calls} done`,
    reconciled: () => 'done',
    tooFew: () => 'too few',
    tooMany: () => 'too many',
    failed: () => 'failed, will retry',
    attempt: (number) => (number === '1' ? 'its turn came' : `attempt ${number}`),
    filtered: (fitting, nodes) =>
      `${fitting} of ${nodes} nodes\u00a0${fitting === '1' ? 'fits' : 'fit'}`,
    rejected: () => 'no node can fit',
    scored: (node) => `${node} wins`,
    preempted: (node) => `makes room on ${node}`,
    noVictims: () => 'evicts no pod',
  },
  firedAt: (time, who, reason) => `Last fired at ${time} for ${who}: ${reason}.`,
  notFired: 'It has not fired yet.',
  whole: 'Open the whole state machine',
  member: 'Member',
  close: 'Close',
  pin: 'Keep this statechart in view',
  unpin: 'Let the statechart follow the story',
};

const ko: FoldedTexts = {
  titles: {
    raft: ['각 멤버의 상태도', '멤버의 상태도', '상태도', 'Raft'],
    replicaSet: ['레플리카셋 컨트롤러의 상태도', '레플리카셋 컨트롤러', '레플리카셋'],
    scheduling: ['스케줄러의 상태도', '스케줄러'],
  },
  states: {
    follower: ['리더의 로그를 복제해요. 하트비트를 받을 때마다 타이머를 초기화해요.', '팔로워'],
    precandidate: ['새 임기를 시작하기 전에 당선될 수 있는지 물어봐요.', '사전 후보'],
    candidate: ['새 임기를 시작하고 투표를 요청해요.', '후보'],
    leader: ['쓰기의 순서를 정하고 하트비트를 보내요.', '리더'],
    off: ['실행 중이 아닌 프로세스에는 상태가 없어요. 켜면 첫 상태에서 시작해요.', '꺼짐'],
    wait: ['레플리카셋과 그 파드를 감시해요.', '변경 기다리기', '대기'],
    compare: ['캐시에 있는 파드 수를 의도한 수와 비교해요.', '비교'],
    create: ['부족한 파드를 만들어 달라고 API 서버에 요청해요.', '파드 생성', '생성'],
    delete: ['남는 파드를 삭제해 달라고 API 서버에 요청해요.', '파드 삭제', '삭제'],
    status: ['파드 수가 달라졌으면 레플리카셋에 기록해요.', '상태 기록', '기록'],
    queue: ['노드가 없는 파드가 자기 차례나 도움이 될 변경을 기다려요.', '큐'],
    filter: ['파드를 받을 수 없는 노드를 제외해요.', '필터링'],
    score: ['남은 노드에 점수를 매겨요. 총점이 가장 높은 노드를 골라요.', '스코어링'],
    preempt: ['자리를 내줄 수 있는, 우선순위가 더 낮은 파드를 찾아요.', '선점'],
    bind: ['파드를 배치할 노드를 API 서버에 알려요.', '바인딩'],
  },
  edges: {
    'follower>precandidate': '타이머 만료',
    'follower>candidate': '타이머 만료',
    'precandidate>candidate': '과반수가 사전 찬성',
    'precandidate>follower': '거부되거나 리더 또는 새 임기 발견',
    'candidate>precandidate': '타이머 다시 만료',
    'candidate>leader': '과반수가 찬성',
    'candidate>follower': '낙선하거나 리더 또는 새 임기 발견',
    'leader>follower': '과반수를 잃거나 새 임기 발견',
    'wait>compare': '변경 발생',
    'compare>wait': '레플리카셋이 없음',
    'compare>create': '부족',
    'compare>delete': '초과',
    'compare>status': '지금은 만들거나 삭제할 파드 없음',
    'status>wait': '조정 끝',
    'queue>filter': '차례가 됨',
    'filter>score': '여럿 통과',
    'filter>preempt': '모두 탈락',
    'filter>bind': '노드 하나만 통과',
    'score>bind': '최고점 선택',
    'score>queue': '플러그인 오류',
    'preempt>queue': '자리가 날 때까지 대기',
    'bind>queue': '바인딩 실패',
  },
  reasons: {
    timedOut: () => '타이머 만료',
    firedByHand: () => '직접 실행함',
    handedOver: () => '리더가 자리를 넘김',
    wonPreVote: (votes) => `${votes}표 이상 사전 찬성`,
    wonVote: (votes, voters) => `${voters}표 중 ${votes}표째에 당선`,
    lostVote: (votes, voters) => `${voters}표 중 ${votes}표 거부`,
    higherTerm: (term) => `새 임기 ${term} 발견`,
    leaderHeard: () => '리더의 메시지 수신',
    lostQuorum: (active, voters) => `${voters}개 중 ${active}개만 연결됨`,
    removed: () => '투표권 없음',
    podAdded: () => '파드 추가됨',
    podChanged: () => '파드 변경됨',
    podDeleted: () => '파드 삭제됨',
    setChanged: () => '레플리카셋 변경됨',
    keyQueued: () => '확인할 차례가 됨',
    setDeleted: () => '레플리카셋 삭제됨',
    awaitsCache: () => '캐시가 뒤처짐',
    counted: (wanted, existing) => `의도\u00a0${wanted}, 현재\u00a0${existing}`,
    written: (successes, calls) => `${successes}/${calls} 성공`,
    reconciled: () => '완료',
    tooFew: () => '부족',
    tooMany: () => '초과',
    failed: () => '실패, 재시도 예정',
    attempt: (number) => (number === '1' ? '차례가 됨' : `${number}번째 시도`),
    filtered: (fitting, nodes) => `${nodes}개 중 ${fitting}개\u00a0통과`,
    rejected: () => '가능한 노드 없음',
    scored: (node) => `${node} 선택`,
    preempted: (node) => `${node}에 자리 확보`,
    noVictims: () => '축출 없이 대기',
  },
  firedAt: (time, who, reason) => `${time}에 마지막으로 일어났어요. ${who}: ${reason}.`,
  notFired: '아직 일어나지 않았어요.',
  whole: '전체 상태도 열기',
  member: '멤버',
  close: '닫기',
  pin: '이 상태도 고정하기',
  unpin: '상태도가 진행을 따라가게 하기',
};

export const foldedTexts: Readonly<Record<Lang, FoldedTexts>> = { en, ko };
