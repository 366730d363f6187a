import type { Lang } from '../../i18n/text';

/** Texts about stores and readers in lesson figures. Numbers are passed with their units. */
export interface StoreFigureTexts {
  readonly reader: string;
  readonly writer: string;
  readonly caption: (title: string) => string;
  /** A client's screen reader label. */
  readonly readerAt: (role: string, node: string, result: string) => string;
  readonly letters: Readonly<Record<'CP' | 'AP', string>>;
  readonly answers: string;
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
    caption: (title) => `${title}: its machines and who asks there`,
    readerAt: (role, node, result) => `${role} beside ${node}${result === '' ? '' : `: ${result}`}`,
    letters: { CP: 'consistent: CP', AP: 'available: AP' },
    answers: 'answers',
    immediately: 'at once',
    waits: 'waits',
    noResponse: 'no answer',
    gaveUp: (time) => `after ${time}`,
    refused: 'refused',
    old: 'old answer',
    missed: (value, newest) => [`${value},`, `but ${newest} was written`],
    timestamp: (time) => `stamp ${time}`,
    stale: (old, all) => `${old} of ${all} answers are old`,
    someStale: '(some\u00a0old)',
    axes: { latency: 'usual wait without a cut: slower →', answered: '↑ answered under a cut' },
    lost: (lost) => `writes gone after “ok”: ${lost}`,
    noneLost: 'no write is gone after “ok”',
    stillLeader: 'still leader?',
    yes: 'yes',
    tableCaption: (span) => `What clients got in the last ${span}`,
    columns: ['store', 'machines', 'reads answered', 'old answers', 'writes answered'],
    outOf: (part, all) => `${part} of ${all}`,
  },
  ko: {
    reader: '읽는 쪽',
    writer: '쓰는 쪽',
    caption: (title) => `${title}: 머신과 클라이언트`,
    readerAt: (role, node, result) => `${node} 옆의 ${role}${result === '' ? '' : `: ${result}`}`,
    letters: { CP: '일관성: CP', AP: '가용성: AP' },
    answers: '답해요',
    immediately: '바로',
    waits: '기다려요',
    noResponse: '답이 없어요',
    gaveUp: (time) => `${time} 뒤 포기`,
    refused: '거절당했어요',
    old: '오래된 답',
    missed: (value, newest) => [`${value},`, `그런데 ${newest}까지 쓰였어요`],
    timestamp: (time) => `찍힌 시각 ${time}`,
    stale: (old, all) => `답 ${all}개 중 ${old}개가 낡았어요`,
    someStale: '(일부\u00a0낡음)',
    axes: { latency: '평소에 기다리는 시간: 느림 →', answered: '↑ 끊겼을 때 답한 비율' },
    lost: (lost) => `“ok” 뒤에 ${lost}개가 사라졌어요`,
    noneLost: '“ok” 받은 값이 모두 남았어요',
    stillLeader: '아직 리더?',
    yes: '네',
    tableCaption: (span) => `지난 ${span} 동안 클라이언트가 받은 답`,
    columns: ['저장소', '머신', '답한 읽기', '오래된 답', '답한 쓰기'],
    outOf: (part, all) => `${all}개 중 ${part}개`,
  },
};
