/** English and Korean texts of the Raft panel. etcd and Raft identifiers are not translated. */
export interface RaftTexts {
  readonly ring: string;
  readonly logs: string;
  readonly table: string;
  readonly drawing: string;
  readonly role: Readonly<Record<'follower' | 'precandidate' | 'candidate' | 'leader', string>>;
  readonly status: Readonly<Record<'stopped' | 'paused' | 'outside' | 'exited', string>>;
  readonly learner: string;
  readonly leaderOf: (term: number) => string;
  readonly leadsFor: (ms: string) => string;
  readonly slowDisk: (ms: string) => string;
  readonly quorumCheck: (ms: string) => string;
  readonly firesIn: (ms: string) => string;
  readonly majority: (count: number, total: number, enough: boolean) => string;
  readonly side: (letter: string) => string;
  readonly summary: {
    readonly oneLeader: (name: string, term: number) => string;
    readonly twoLeaders: string;
    readonly partitioned: string;
    readonly sameTerm: (term: number) => string;
    readonly noLeader: string;
    readonly requestingVotes: (name: string) => string;
  };
  readonly logSummary: {
    readonly same: string;
    readonly differ: (index: number) => string;
    readonly behind: (commit: number) => string;
  };
  readonly columns: readonly string[];
  readonly legend: Readonly<
    Record<'term' | 'uncommitted' | 'commit' | 'applied' | 'differ' | 'timer' | 'snapshot', string>
  >;
  readonly member: string;
  readonly commit: string;
  readonly applied: string;
  readonly differs: string;
  readonly countOfTotal: (count: number, total: number) => string;
  readonly entry: (member: string, index: number, term: number, committed: boolean) => string;
  readonly memberName: (
    name: string,
    role: string,
    term: number,
    last: number,
    commit: number,
  ) => string;
  readonly invariantBroken: (invariant: string, events: string) => string;
  readonly disabledRules: (rules: string) => string;
  readonly empty: string;
  /** Texts used only in lesson figures. */
  readonly figure: {
    readonly term: (term: number) => string;
    readonly quorumReached: string;
    readonly countInWords: (count: number, total: number) => string;
    readonly majority: string;
    readonly ok: string;
    readonly disk: string;
    readonly learner: string;
    /** Labels a count that assumes that this member also votes. */
    readonly withVoter: (name: string) => string;
    readonly after: (time: string) => string;
    /** Explains a client's error in plain words; null if the error is clear by itself. */
    readonly explainError: (text: string) => string | null;
    readonly timedOut: string;
    /** Message labels. */
    readonly no: string;
    readonly newest: string;
    readonly preVoteRequest: string;
    readonly saved: string;
    /** Replaces the `ok` of a write that was later overwritten. */
    readonly lost: string;
    readonly committed: string;
    readonly renew: string;
    readonly lease: string;
    /** An entry that carries no write. */
    readonly empty: string;
    readonly rule: (
      rule: 'preVote' | 'ownTermCommit' | 'persistBeforeAnswer',
      isOn: boolean,
    ) => string;
    /** Caption and columns of the figure's data table. */
    readonly tableCaption: string;
    readonly tableColumns: readonly string[];
  };
}

const TIMEOUT_ERRORS: ReadonlySet<string> = new Set([
  'context deadline exceeded',
  'etcdserver: request timed out',
]);

const ENGLISH_NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];
const KOREAN_NUMBERS = ['없음', '하나', '둘', '셋', '넷', '다섯', '여섯', '일곱'];

const en: RaftTexts = {
  ring: 'Raft',
  logs: 'Logs',
  table: 'table view',
  drawing: 'drawing',
  role: {
    follower: 'follower',
    precandidate: 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
  },
  status: { stopped: 'stopped', paused: 'paused', outside: 'not a member', exited: 'exited' },
  learner: 'learner',
  leaderOf: (term) => `leader, term ${term}`,
  leadsFor: (ms) => `for ${ms}`,
  slowDisk: (ms) => `slow disk: ${ms}`,
  quorumCheck: (ms) => `quorum check in ${ms}`,
  firesIn: (ms) => `timer fires in ${ms}`,
  majority: (count, total, enough) =>
    `${count} of ${total}, ${enough ? 'majority' : 'no majority'}`,
  side: (letter) => `side ${letter}`,
  summary: {
    oneLeader: (name, term) => `${name} leads term ${term}`,
    twoLeaders: 'Two filled circles: two leaders, in different terms',
    sameTerm: (term) => `Two leaders in one term, ${term}: that must never be`,
    partitioned: 'The network is cut',
    noLeader: 'Nobody leads: the timers are running',
    requestingVotes: (name) => `${name} asks for votes`,
  },
  logSummary: {
    same: 'All logs agree',
    differ: (index) => `One index, two entries: ${index} is not the same everywhere`,
    behind: (commit) => `Committed up to ${commit}; dashed cells are not committed there yet`,
  },
  columns: [
    'member',
    'role',
    'term',
    'vote',
    'lead',
    'commit',
    'applied',
    'last',
    'timer',
    'log, newest terms',
  ],
  legend: {
    term: 'term, odd and even',
    uncommitted: 'not committed',
    commit: 'commit',
    applied: 'applied',
    differ: 'logs differ',
    timer: 'election timer, tick = drawn timeout',
    snapshot: 'snapshot',
  },
  member: 'member',
  commit: 'commit',
  applied: 'applied',
  differs: 'differs from the branch beside',
  countOfTotal: (count, total) => `${count} of ${total}`,
  entry: (member, index, term, committed) =>
    `${member}, index ${index}, term ${term}, ${committed ? 'committed' : 'not committed'}`,
  memberName: (name, role, term, last, commit) =>
    `etcd member ${name}, ${role}, term ${term}, log ${last}, commit ${commit}`,
  invariantBroken: (invariant, events) => `${invariant} is broken: events ${events}`,
  disabledRules: (rules) => `switched off: ${rules}`,
  empty: 'There are no members in this run.',
  figure: {
    term: (term) => `term ${term}`,
    quorumReached: 'enough',
    countInWords: (count, total) =>
      `${ENGLISH_NUMBERS[count] ?? count} of ${ENGLISH_NUMBERS[total] ?? total}`,
    majority: 'a majority',
    disk: 'disk',
    learner: 'learner',
    withVoter: (name) => `with ${name}`,
    ok: 'ok',
    after: (time) => `after ${time}`,
    explainError: (text) => (TIMEOUT_ERRORS.has(text) ? 'its words for: no answer in time' : null),
    timedOut: 'timed out',
    no: 'no',
    newest: 'newest?',
    preVoteRequest: 'could I?',
    saved: 'saved',
    lost: 'ok, but lost',
    committed: 'committed',
    renew: 'renew',
    lease: 'lease',
    empty: 'empty',
    rule: (rule, isOn) =>
      `${isOn ? 'with' : 'without'} ${rule === 'preVote' ? 'pre-vote' : 'the rule'}`,
    tableCaption: 'What each member knows',
    tableColumns: ['member', 'role', 'term', 'last index', 'commit index'],
  },
};

const ko: RaftTexts = {
  ring: 'Raft',
  logs: '로그',
  table: '표로 보기',
  drawing: '그림으로 보기',
  role: { follower: '팔로워', precandidate: '예비 후보', candidate: '후보', leader: '리더' },
  status: { stopped: '멈춤', paused: '일시 정지', outside: '멤버 아님', exited: '종료됨' },
  learner: '러너(learner)',
  leaderOf: (term) => `리더, 임기 ${term}`,
  leadsFor: (ms) => `${ms}째`,
  slowDisk: (ms) => `느린 디스크: ${ms}`,
  quorumCheck: (ms) => `쿼럼 확인까지 ${ms}`,
  firesIn: (ms) => `타이머까지 ${ms}`,
  majority: (count, total, enough) => `${total} 중 ${count}, ${enough ? '과반수' : '과반수 아님'}`,
  side: (letter) => `${letter}쪽`,
  summary: {
    oneLeader: (name, term) => `임기 ${term}의 리더는 ${name}`,
    twoLeaders: '채워진 원이 둘: 임기가 다른 두 리더',
    sameTerm: (term) => `임기 ${term}에 리더가 둘: 있어서는 안 되는 일이에요`,
    partitioned: '네트워크가 끊겼어요',
    noLeader: '리더가 없어요. 타이머가 가고 있어요',
    requestingVotes: (name) => `${name}의 투표 요청`,
  },
  logSummary: {
    same: '모든 로그가 같아요',
    differ: (index) => `한 자리에 두 항목: ${index}번이 서로 달라요`,
    behind: (commit) => `${commit}번까지 커밋. 점선 칸은 그 멤버에서 아직 커밋되지 않았어요`,
  },
  columns: [
    '멤버',
    '역할',
    '임기',
    '투표',
    '리더',
    '커밋',
    '적용',
    '마지막',
    '타이머',
    '로그(최근 임기)',
  ],
  legend: {
    term: '임기(홀수·짝수)',
    uncommitted: '커밋 전',
    commit: '커밋',
    applied: '적용됨',
    differ: '로그가 다름',
    timer: '선거 타이머, 눈금은 뽑힌 시간',
    snapshot: '스냅숏',
  },
  member: '멤버',
  commit: '커밋',
  applied: '적용',
  differs: '옆 갈래와 다름',
  countOfTotal: (count, total) => `${total} 중 ${count}`,
  entry: (member, index, term, committed) =>
    `${member}, ${index}번, 임기 ${term}, ${committed ? '커밋됨' : '커밋 전'}`,
  memberName: (name, role, term, last, commit) =>
    `etcd 멤버 ${name}, ${role}, 임기 ${term}, 로그 ${last}, 커밋 ${commit}`,
  invariantBroken: (invariant, events) => `불변 조건이 깨졌어요: ${invariant} (이벤트 ${events})`,
  disabledRules: (rules) => `꺼진 규칙: ${rules}`,
  empty: '이 실행에는 멤버가 없어요.',
  figure: {
    term: (term) => `임기 ${term}`,
    quorumReached: '충분',
    countInWords: (count, total) =>
      `${KOREAN_NUMBERS[total] ?? total} 중 ${KOREAN_NUMBERS[count] ?? count}`,
    majority: '과반수',
    disk: '디스크',
    learner: '러너',
    withVoter: (name) => `${name}까지 세면`,
    ok: 'ok',
    after: (time) => `${time} 뒤`,
    explainError: (text) => (TIMEOUT_ERRORS.has(text) ? '제때 답이 없었다는 뜻이에요' : null),
    timedOut: '시간 초과',
    no: '거절',
    newest: '최신?',
    preVoteRequest: '될까요?',
    saved: '저장함',
    lost: 'ok인데 사라짐',
    committed: '커밋됨',
    renew: '갱신',
    lease: '리스',
    empty: '빈 항목',
    rule: (rule, isOn) => `${rule === 'preVote' ? '사전 투표' : '규칙'} ${isOn ? '켜짐' : '꺼짐'}`,
    tableCaption: '멤버마다 아는 것',
    tableColumns: ['멤버', '역할', '임기', '마지막 인덱스', '커밋 인덱스'],
  },
};

export const raftTexts = { en, ko } as const;
