import type { Lang } from '../../i18n/text';

/** Texts about stores and readers in lesson figures. Numbers are passed with their units. */
export interface StoreFigureTexts {
  readonly reader: string;
  readonly writer: string;
  readonly partition: string;
  readonly caption: string;
  /** A client's screen reader label. */
  readonly readerAt: (role: string, node: string, result: string) => string;
  readonly letters: Readonly<Record<'CP' | 'AP' | 'neither', string>>;
  readonly answers: string;
  readonly lastRead: (value: string) => string;
  readonly immediately: string;
  readonly waits: string;
  readonly noResponse: string;
  readonly gaveUp: (time: string) => string;
  readonly refused: string;
  readonly old: string;
  readonly missed: (value: string, newest: string) => readonly [string, string];
  readonly timestamp: (time: string) => string;
  readonly stale: (old: string, all: string) => string;
  /** Appended to the name of a point on the plane. */
  readonly someStale: string;
  readonly axes: { readonly latency: string; readonly answered: string };
  readonly lost: (lost: string) => string;
  readonly noneLost: string;
  readonly item: (value: string) => string;
  readonly listNote: string;
  readonly addition: (value: string, node: string, fate: 'hidden' | 'kept' | 'lost') => string;
  /** Message labels: a leader's check before it answers a read, and the reply. */
  readonly stillLeader: string;
  readonly yes: string;
  /** Caption of the figure's data table: the clients' results within this time. */
  readonly tableCaption: (span: string) => string;
  readonly columns: readonly string[];
  readonly outOf: (part: number, all: number) => string;
}

export const STORE_FIGURE_TEXTS: Readonly<Record<Lang, StoreFigureTexts>> = {
  en: {
    reader: 'reader',
    writer: 'writer',
    partition: 'partition',
    caption: 'The replicas of each store, and their clients',
    readerAt: (role, node, result) => `${role} beside ${node}${result === '' ? '' : `: ${result}`}`,
    letters: { CP: 'consistent: CP', AP: 'available: AP', neither: 'neither CP nor AP' },
    answers: 'answered',
    lastRead: (value) => `last read: ${value}`,
    immediately: 'under 1\u00a0ms',
    waits: 'waiting',
    noResponse: 'no answer',
    gaveUp: (time) => `after ${time}`,
    refused: 'rejected',
    old: 'stale answer',
    missed: (value, newest) => [`${value},`, `but ${newest} was written`],
    timestamp: (time) => `timestamp ${time}`,
    stale: (old, all) => `${old} of ${all} reads are stale`,
    someStale: '(some\u00a0stale)',
    axes: {
      latency: 'median latency without a partition →',
      answered: '↑ requests answered during a partition',
    },
    lost: (lost) => `acknowledged writes lost: ${lost}`,
    noneLost: 'no acknowledged write lost',
    item: (value) => `item ${value}`,
    listNote: 'Three of the items added during the partition',
    addition: (value, node, fate) =>
      `item ${value}, acknowledged by ${node} during the partition${{ hidden: '', kept: ', kept', lost: ', lost' }[fate]}`,
    stillLeader: 'still leader?',
    yes: 'yes',
    tableCaption: (span) => `What clients got in the last ${span}`,
    columns: ['store', 'nodes', 'reads answered', 'stale reads', 'writes answered'],
    outOf: (part, all) => `${part} of ${all}`,
  },
  ko: {
    reader: '읽기',
    writer: '쓰기',
    partition: '분할',
    caption: '각 저장소의 복제본과 클라이언트',
    readerAt: (role, node, result) =>
      `${node} 옆의 ${role} 클라이언트${result === '' ? '' : `: ${result}`}`,
    letters: { CP: '일관성: CP', AP: '가용성: AP', neither: 'CP도 AP도 아님' },
    answers: '응답 받음',
    lastRead: (value) => `직전 읽기: ${value}`,
    immediately: '1\u00a0ms 미만',
    waits: '대기 중',
    noResponse: '응답 없음',
    gaveUp: (time) => `${time} 뒤 타임아웃`,
    refused: '거부됨',
    old: '오래된 값',
    missed: (value, newest) => [`${value},`, `최신 값은 ${newest}`],
    timestamp: (time) => `타임스탬프 ${time}`,
    stale: (old, all) => `읽기 ${all}번 중 ${old}번이 오래된 값`,
    someStale: '(일부\u00a0오래된\u00a0값)',
    axes: {
      latency: '분할이 없을 때의 지연 시간 중앙값 →',
      answered: '↑ 네트워크 분할 중 응답한 비율',
    },
    lost: (lost) => `성공 응답을 받은 쓰기 ${lost}개 유실`,
    noneLost: '유실된 쓰기 없음',
    item: (value) => `항목 ${value}`,
    listNote: '네트워크 분할 중에 추가한 항목 가운데 3개',
    addition: (value, node, fate) =>
      `항목 ${value}, 분할 중에 ${node} 노드가 성공으로 응답${{ hidden: '', kept: ', 보존됨', lost: ', 유실됨' }[fate]}`,
    stillLeader: '아직 리더?',
    yes: '네',
    tableCaption: (span) => `지난 ${span} 동안 클라이언트가 받은 답`,
    columns: ['저장소', '노드', '응답한 읽기', '오래된 값', '응답한 쓰기'],
    outOf: (part, all) => `${all}개 중 ${part}개`,
  },
};
