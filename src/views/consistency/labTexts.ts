/**
 * English and Korean texts of the lab panel. Errors, protocol states and settings are not
 * translated. Numbers are passed with their units.
 */
export interface LabPanelTexts {
  readonly counts: string;
  readonly lastSpan: (span: string) => string;
  readonly columns: Readonly<
    Record<'offered' | 'sent' | 'ok' | 'refused' | 'timedOut' | 'p50' | 'p99' | 'stale', string>
  >;
  readonly f: Readonly<Record<'write' | 'read' | 'add', string>>;
  readonly resultsCaption: (title: string) => string;
  readonly errorAfter: (ms: string, side: string) => string;
  readonly noError: string;
  readonly noErrorStale: string;
  readonly verdict: {
    readonly ok: (ok: string, offered: string) => string;
    readonly allTimedOut: (count: string, sent: string) => string;
    readonly allRefused: (count: string, sent: string) => string;
    readonly refused: (count: string) => string;
    readonly timedOut: (count: string) => string;
    readonly open: (count: string) => string;
    readonly stale: (count: string) => string;
    readonly nothing: string;
  };
  readonly check: {
    readonly yes: string;
    readonly no: string;
    readonly unknown: string;
    readonly orderFound: (open: number) => string;
    readonly proof: (read: string, gap: string, against: string) => string;
    readonly noProof: string;
    readonly undecided: string;
    readonly until: (moment: string) => string;
    readonly stale: (stale: string, reads: string) => string;
    readonly inversion: (count: string) => string;
    readonly phantom: (count: string) => string;
    readonly readYourWrites: (count: string) => string;
    readonly monotonicReads: (count: string) => string;
    readonly staleFor: (max: string, p99: string) => string;
    readonly versionsBehind: (max: string) => string;
  };
  readonly durability: (acknowledged: string, lost: string) => string;
  readonly save: string;
  readonly saveTitle: string;
  /** Titles of the collapsible sections. */
  readonly sections: Readonly<
    Record<'note' | 'pbs' | 'check' | 'measured' | 'linearizability', string>
  >;
  readonly tradeOff: Readonly<
    Record<'CP' | 'AP' | 'neither' | `P${'C' | 'A'}/E${'C' | 'L'}`, string>
  >;
  readonly replicasAgree: string;
  readonly replicasDiffer: (values: number) => string;
  readonly strip: {
    readonly link: (a: string, b: string, cut: boolean) => string;
    readonly leads: Readonly<Record<'raft' | 'primary' | 'timeline', string>>;
    readonly noLeader: Readonly<Record<'raft' | 'primary' | 'timeline', string>>;
    readonly majority: string;
    readonly noMajority: string;
    readonly joinPair: (first: string, second: string) => string;
    readonly holdsData: string;
    readonly noCopy: string;
    readonly quorum: (have: number, need: number) => string;
    readonly running: (running: number, all: number) => string;
    readonly status: Readonly<Record<'running' | 'stopped' | 'paused', string>>;
    readonly term: (term: number) => string;
    readonly node: (fields: {
      readonly name: string;
      readonly side: string;
      readonly state: string;
      readonly term: string;
      readonly values: string;
    }) => string;
    readonly neverWritten: string;
  };
  readonly clients: {
    readonly caption: (title: string) => string;
    readonly noAnswer: (label: string, called: string) => string;
    readonly operation: (fields: {
      readonly client: string;
      readonly f: string;
      readonly value: string;
      readonly called: string;
      readonly outcome: string;
      readonly mark: string;
    }) => string;
    readonly took: (ms: string) => string;
    readonly outcome: Readonly<Record<'ok' | 'fail' | 'info' | 'open', string>>;
    readonly mark: Readonly<Record<'stale' | 'inversion' | 'phantom', string>>;
    readonly columns: readonly [string, string, string, string, string, string];
  };
  readonly plane: PlaneTexts;
  readonly letters: LetterTexts;
}

export interface PlaneTexts {
  readonly title: string;
  readonly subtitle: string;
  readonly latency: string;
  readonly answered: string;
  readonly fresh: string;
  readonly stale: string;
  readonly point: (title: string, x: string, y: string) => string;
  readonly missing: {
    readonly latency: (title: string) => string;
    readonly answered: (title: string) => string;
    readonly stale: (title: string) => string;
  };
  readonly columns: readonly [string, string, string, string];
}

export interface LetterTexts {
  readonly not: (letter: string) => string;
  readonly unknown: (letter: string) => string;
  readonly name: (letter: string, state: 'yes' | 'no' | 'unknown') => string;
  readonly violations: (count: string, reads: string) => string;
  readonly noOrder: (reads: string) => string;
  readonly unchecked: (reads: string) => string;
  readonly share: (side: string, share: string, offered: string) => string;
  readonly noLatency: string;
  readonly noPartition: string;
  readonly noHealthy: string;
  readonly definitions: Readonly<Record<'C' | 'A' | 'P' | 'E' | 'L', string>>;
}

const en: LabPanelTexts = {
  counts: 'Counts and errors',
  lastSpan: (span) => `last ${span}`,
  columns: {
    offered: 'offered',
    sent: 'sent',
    ok: 'ok',
    refused: 'rejected',
    timedOut: 'timed out',
    p50: 'p50',
    p99: 'p99',
    stale: 'stale',
  },
  f: { write: 'write', read: 'read', add: 'add' },
  resultsCaption: (title) => `What clients got, by side: ${title}`,
  errorAfter: (ms, side) =>
    side === '' ? `after ${ms} (median)` : `on ${side}, after ${ms} (median)`,
  noError: 'no error',
  noErrorStale: 'no error; a side cannot know that it is behind',
  verdict: {
    ok: (ok, offered) => `${ok} of ${offered} ok`,
    allTimedOut: (count, sent) => `${count} of ${sent} timed out`,
    allRefused: (count, sent) => `${count} of ${sent} rejected`,
    refused: (count) => `${count} rejected`,
    timedOut: (count) => `${count} timed out`,
    open: (count) => `${count} still open`,
    stale: (count) => `${count}\u00a0stale`,
    nothing: 'no requests yet',
  },
  check: {
    yes: 'linearizable',
    no: 'not linearizable',
    unknown: 'not decided',
    orderFound: (open) =>
      `one valid order found${open === 0 ? '' : open === 1 ? ', one call still open' : `, ${open} calls still open`}`,
    proof: (read, gap, against) => `${read} began ${gap} after ${against} had returned`,
    noProof: 'no order fits, though no single read proves it',
    undecided: 'too many orders to try',
    until: (moment) => `checked up to ${moment}`,
    stale: (stale, reads) => `${stale} of ${reads} reads stale`,
    inversion: (count) => `${count} read an older value than a read before`,
    phantom: (count) => `${count} read a value that was never written`,
    readYourWrites: (count) => `${count} missed their own write`,
    monotonicReads: (count) => `${count} went back in time`,
    staleFor: (max, p99) => `behind for up to ${max} (p99 ${p99})`,
    versionsBehind: (max) => `up to ${max} versions behind`,
  },
  durability: (acknowledged, lost) => `${lost} of ${acknowledged} acknowledged writes lost`,
  save: 'Save this history',
  saveTitle: 'What clients sent and received so far, as JSON for a checker',
  sections: {
    note: 'CAP and PACELC lessons',
    pbs: 'Quorums',
    check: 'Check a history',
    measured: 'How this was measured',
    linearizability: 'Linearizability check',
  },
  tradeOff: {
    CP: 'No stale answer so far, but requests fail during a partition.',
    AP: 'Always answers, but partitioned replicas fall behind.',
    neither: 'Some requests fail, and some answers are stale.',
    'PC/EC': 'consistent so far, with or without a partition',
    'PC/EL': 'consistent during a partition, and fast otherwise',
    'PA/EC': 'available during a partition, and consistent otherwise',
    'PA/EL':
      'trades consistency for availability during a partition, and for low latency otherwise',
  },
  replicasAgree: 'running replicas agree',
  replicasDiffer: (values) => `running replicas hold ${values} values`,
  strip: {
    link: (a, b, cut) => `link ${a} to ${b}${cut ? ', cut' : ''}`,
    leads: { raft: 'leader', primary: 'primary', timeline: 'master' },
    noLeader: { raft: 'no leader', primary: 'no primary', timeline: 'no master' },
    majority: 'majority',
    noMajority: 'no\u00a0majority',
    joinPair: (first, second) => `${first}, ${second}`,
    holdsData: 'holds the data',
    noCopy: 'no replica',
    quorum: (have, need) => `${have}\u00a0up, ${need}\u00a0needed`,
    running: (running, all) => `${running} of ${all} running`,
    status: { running: 'running', stopped: 'stopped', paused: 'paused' },
    term: (term) => `term ${term}`,
    node: ({ name, side, state, term, values }) =>
      `node ${name}${side === '' ? '' : `, side ${side}`}, ${state}${term}, ${values}`,
    neverWritten: 'never written',
  },
  clients: {
    caption: (title) => `What clients did, ${title}`,
    noAnswer: (label, called) => `${label}, called ${called}, no answer`,
    operation: ({ client, f, value, called, outcome, mark }) =>
      `${client} ${f} ${value}, called ${called}, ${outcome}${mark}`,
    took: (ms) => `answered after ${ms}`,
    outcome: {
      ok: 'ok',
      fail: 'rejected',
      info: 'timed out, outcome unknown',
      open: 'no answer yet',
    },
    mark: {
      stale: 'stale',
      inversion: 'older than a read before',
      phantom: 'never written by any client',
    },
    columns: ['client', 'operation', 'value', 'called', 'took', 'outcome'],
  },
  plane: {
    title: 'The PACELC plane',
    subtitle: 'Each store, measured in this run',
    latency: 'median latency without a partition',
    answered: 'requests answered during a partition',
    fresh: 'share of reads not stale',
    stale: 'share of reads that are stale',
    point: (title, x, y) => `${title}: ${x}, ${y}`,
    missing: {
      latency: (title) => `${title}: nothing was answered before a partition`,
      answered: (title) => `${title}: no partition yet`,
      stale: (title) => `${title}: no read yet`,
    },
    columns: ['store', 'latency', 'answered', 'stale'],
  },
  letters: {
    not: (letter) => `not ${letter}`,
    unknown: (letter) => `${letter}?`,
    name: (letter, state) =>
      ({ yes: letter, no: `not ${letter}`, unknown: `${letter} not decided` })[state],
    violations: (count, reads) => `${count} violations in ${reads} reads`,
    noOrder: (reads) => `no order fits ${reads} reads`,
    unchecked: (reads) => `${reads} reads, not decided`,
    share: (side, share, offered) => `${share} of ${offered}${side === '' ? '' : ` on ${side}`}`,
    noLatency: 'nothing answered yet',
    noPartition: 'no partition yet',
    noHealthy: 'nothing measured before a partition yet',
    definitions: {
      C: 'Consistent: linearizable, as if there were one copy and every operation took effect at one instant between call and return. Not the C of ACID.',
      A: 'Available: every request that reaches a node which has not failed gets an answer that is no error. Read here as 99 % of the offered requests on every side.',
      P: 'Partition: the network may lose any messages between groups. It is not a choice: a system can only tolerate it.',
      E: 'Else: the same system at times without a partition.',
      L: 'Low latency: clients away from the first node wait less than half of the shortest round trip that reaches a majority.',
    },
  },
};

const ko: LabPanelTexts = {
  counts: '집계와 오류',
  lastSpan: (span) => `최근 ${span}`,
  columns: {
    offered: '예정',
    sent: '보냄',
    ok: '성공',
    refused: '거부',
    timedOut: '시간 초과',
    p50: 'p50',
    p99: 'p99',
    stale: '오래된 값',
  },
  f: { write: '쓰기', read: '읽기', add: '추가' },
  resultsCaption: (title) => `쪽별로 클라이언트가 받은 것: ${title}`,
  errorAfter: (ms, side) => (side === '' ? `${ms} 뒤(중앙값)` : `${side}쪽, ${ms} 뒤(중앙값)`),
  noError: '오류 없음',
  noErrorStale: '오류 없음. 뒤처진 쪽은 그 사실을 알 수 없어요',
  verdict: {
    ok: (ok, offered) => `${offered} 중 ${ok} 성공`,
    allTimedOut: (count, sent) => `${sent} 중 ${count} 시간 초과`,
    allRefused: (count, sent) => `${sent} 중 ${count} 거부`,
    refused: (count) => `거부 ${count}`,
    timedOut: (count) => `시간 초과 ${count}`,
    open: (count) => `응답 대기 ${count}`,
    stale: (count) => `오래된\u00a0값\u00a0${count}`,
    nothing: '아직 요청 없음',
  },
  check: {
    yes: '선형화 가능',
    no: '선형화 불가',
    unknown: '판정 못 함',
    orderFound: (open) => `올바른 순서가 있어요${open === 0 ? '' : `, 열린 호출 ${open}개`}`,
    proof: (read, gap, against) => `${against} 완료 ${gap} 뒤에 ${read} 시작`,
    noProof: '맞는 순서가 없어요. 다만 읽기 하나로 증명되지는 않아요',
    undecided: '따져 볼 순서가 너무 많아요',
    until: (moment) => `${moment}까지 확인`,
    stale: (stale, reads) => `읽기 ${reads}번 중 오래된 값 ${stale}번`,
    inversion: (count) => `앞선 읽기보다 오래된 값 ${count}번`,
    phantom: (count) => `아무도 쓰지 않은 값 ${count}번`,
    readYourWrites: (count) => `자기 쓰기를 못 본 읽기 ${count}번`,
    monotonicReads: (count) => `시간을 거스른 읽기 ${count}번`,
    staleFor: (max, p99) => `최대 ${max} 뒤처짐(p99 ${p99})`,
    versionsBehind: (max) => `최대 ${max}개 버전 뒤처짐`,
  },
  durability: (acknowledged, lost) => `성공 응답을 받은 쓰기 ${acknowledged}개 중 ${lost}개 사라짐`,
  save: '이 기록 저장',
  saveTitle: '클라이언트가 지금까지 보내고 받은 내용, 검사기가 읽는 JSON',
  sections: {
    note: 'CAP와 PACELC 레슨',
    pbs: '쿼럼',
    check: '기록 검사',
    measured: '측정 방법',
    linearizability: '선형화 가능성 검사',
  },
  tradeOff: {
    CP: '아직 오래된 값은 없지만 분할 중에 일부 요청이 실패해요.',
    AP: '항상 응답하지만 끊긴 노드의 값이 뒤처져요.',
    neither: '일부 요청은 실패하고 일부 응답은 오래된 값이에요.',
    'PC/EC': '지금까지는 분할이 있든 없든 일관성을 지켰어요',
    'PC/EL': '분할 중에는 일관성을, 평소에는 짧은 지연 시간을 택해요',
    'PA/EC': '분할 중에는 가용성을, 평소에는 일관성을 택해요',
    'PA/EL': '일관성 대신 분할 중에는 가용성을, 평소에는 짧은 지연 시간을 택해요',
  },
  replicasAgree: '실행 중인 복제본이 모두 같아요',
  replicasDiffer: (values) => `실행 중인 복제본의 값 ${values}가지`,
  strip: {
    link: (a, b, cut) => `${a}, ${b} 사이 링크${cut ? ', 끊김' : ''}`,
    leads: { raft: '리더', primary: '프라이머리', timeline: '마스터' },
    noLeader: { raft: '리더 없음', primary: '프라이머리 없음', timeline: '마스터 없음' },
    majority: '과반수',
    noMajority: '과반수 아님',
    joinPair: (first, second) => `${first}, ${second}`,
    holdsData: '데이터 있음',
    noCopy: '복제본 없음',
    quorum: (have, need) => `${have}개\u00a0실행, ${need}개\u00a0필요`,
    running: (running, all) => `${all}개 중 ${running}개 실행`,
    status: { running: '실행 중', stopped: '멈춤', paused: '일시 정지' },
    term: (term) => `임기 ${term}`,
    node: ({ name, side, state, term, values }) =>
      `노드 ${name}${side === '' ? '' : `, ${side}쪽`}, ${state}${term}, ${values}`,
    neverWritten: '쓰인 적 없음',
  },
  clients: {
    caption: (title) => `클라이언트가 한 일, ${title}`,
    noAnswer: (label, called) => `${label}, ${called}에 호출, 응답 없음`,
    operation: ({ client, f, value, called, outcome, mark }) =>
      `${client} ${f} ${value}, ${called}에 호출, ${outcome}${mark}`,
    took: (ms) => `${ms} 뒤 응답`,
    outcome: {
      ok: '성공',
      fail: '거부',
      info: '시간 초과, 반영 여부 알 수 없음',
      open: '아직 응답 없음',
    },
    mark: {
      stale: '오래된 값',
      inversion: '앞선 읽기보다 오래된 값',
      phantom: '아무도 쓰지 않은 값',
    },
    columns: ['클라이언트', '연산', '값', '호출', '걸린 시간', '결과'],
  },
  plane: {
    title: 'PACELC 평면',
    subtitle: '이 실행에서 측정한 각 저장소의 위치',
    latency: '분할이 없을 때의 지연 시간 중앙값',
    answered: '네트워크 분할 중 응답한 요청의 비율',
    fresh: '최신 값을 받은 읽기의 비율',
    stale: '오래된 값 읽기의 비율',
    point: (title, x, y) => `${title}: ${x}, ${y}`,
    missing: {
      latency: (title) => `${title}: 분할 전에 응답이 없었어요`,
      answered: (title) => `${title}: 아직 분할이 없어요`,
      stale: (title) => `${title}: 아직 읽기가 없어요`,
    },
    columns: ['저장소', '지연 시간', '응답', '오래된 값'],
  },
  letters: {
    not: (letter) => `${letter} 아님`,
    unknown: (letter) => `${letter}?`,
    name: (letter, state) =>
      ({ yes: letter, no: `${letter} 아님`, unknown: `${letter} 판정 못 함` })[state],
    violations: (count, reads) => `읽기 ${reads}번 중 위반 ${count}번`,
    noOrder: (reads) => `읽기 ${reads}번에 맞는 순서 없음`,
    unchecked: (reads) => `읽기 ${reads}번, 판정 못 함`,
    share: (side, share, offered) => `${side === '' ? '' : `${side}쪽 `}${offered} 중 ${share}`,
    noLatency: '아직 응답 없음',
    noPartition: '아직 분할 없음',
    noHealthy: '분할 전 측정값이 아직 없음',
    definitions: {
      C: '일관성: 선형화 가능. 복제본이 하나뿐이고 모든 연산이 호출과 응답 사이 한순간에 일어난 것처럼 보여요. ACID의 C와는 달라요.',
      A: '가용성: 고장 나지 않은 노드에 닿은 요청은 모두 오류가 아닌 응답을 받아요. 여기서는 모든 쪽에서 예정된 요청의 99 % 이상으로 읽어요.',
      P: '네트워크 분할: 그룹 사이의 메시지가 얼마든지 사라질 수 있어요. 고르는 기능이 아니라 겪고 견디는 일이에요.',
      E: '그 밖의 경우(else): 같은 시스템에 분할이 없을 때예요.',
      L: '짧은 지연 시간: 첫 노드에서 떨어진 클라이언트가 과반수에 닿는 가장 짧은 왕복의 절반보다 덜 기다려요.',
    },
  },
};

export const labTexts = { en, ko } as const;
export type Lang = keyof typeof labTexts;
