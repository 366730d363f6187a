/** Form that checks an uploaded history file for linearizability. */

import { readTextFile } from '../../components/askForEncoding';
import { Select } from '../../components/Select';
import './checkHistory.css';
import { type DragEvent, useEffect, useId, useRef, useState } from 'react';
import { type CheckedHistory, getMaxStaleness } from '../../sim/databases/checker/checkHistory';
import type { CheckProgress, CheckRequest } from '../../sim/databases/checker/incrementalChecker';
import type { HistoryProblem } from '../../sim/databases/checker/parseHistory';
import type {
  ClusterEvidence,
  HistoryOperation,
  KeyCheckResult,
  RegisterValue,
} from '../../sim/databases/checker/types';
import { formatMegabytes, MAX_HISTORY_BYTES } from '../../sim/kube/config/inputLimits';
import type { Lang } from './consistencyTexts';
import { formatCount } from './laneSummary';

/**
 * Checks the histories in a file and reports progress. Returns a function that cancels the check.
 */
export type CheckFile = (
  request: CheckRequest,
  onProgress: (progress: CheckProgress) => void,
) => () => void;

/**
 * Configurations that the search may visit per key. The middle option takes at most about a second.
 */
const SEARCH_BUDGETS = [50_000, 500_000, 5_000_000] as const;
/** With more histories than this, their details start collapsed. */
const MAX_EXPANDED_HISTORIES = 3;

/** Checks a recorded history with the same checker that the consistency cluster uses. */
export default function CheckHistory({ check, lang }: { check: CheckFile; lang: Lang }) {
  const texts = checkTexts[lang];
  const id = useId();
  const { checkState, start, stop } = useCheck(check);
  const [budget, setBudget] = useState<number>(SEARCH_BUDGETS[1]);
  const [file, setFile] = useState<File | null>(null);
  const [isDragOver, setDragOver] = useState(false);
  const checkFirstFile = (files: FileList | null) => {
    const first = files?.[0];
    if (first === undefined) return;
    setFile(first);
    void start(first, budget);
  };
  const onDrop = (event: DragEvent) => {
    event.preventDefault();
    setDragOver(false);
    checkFirstFile(event.dataTransfer.files);
  };
  return (
    <section
      className={`check${isDragOver ? ' over' : ''}`}
      aria-label={texts.choose}
      onDragOver={(event) => {
        event.preventDefault();
        setDragOver(true);
      }}
      onDragLeave={() => setDragOver(false)}
      onDrop={onDrop}
    >
      <p className="hint-text">{texts.intro}</p>
      <div className="check-tools">
        <label className="btn" htmlFor={`${id}-file`}>
          {texts.choose}
        </label>
        <input
          id={`${id}-file`}
          className="sr-only"
          type="file"
          accept=".json,.edn,.txt,.log,application/json"
          onChange={(event) => {
            checkFirstFile(event.target.files);
            // Lets the same file be chosen again after it has changed.
            event.target.value = '';
          }}
        />
        <span className="hint-text">{texts.drop}</span>
        <label htmlFor={`${id}-budget`}>{texts.budget}</label>
        <Select
          id={`${id}-budget`}
          value={budget}
          options={SEARCH_BUDGETS.map((size) => [size, texts.configurations(formatCount(size))])}
          onChange={setBudget}
        />
        {checkState?.state === 'running' ? (
          <button type="button" className="btn" onClick={stop}>
            {texts.stop}
          </button>
        ) : (
          file !== null && (
            <button type="button" className="btn" onClick={() => void start(file, budget)}>
              {texts.checkAgain}
            </button>
          )
        )}
      </div>
      {checkState !== null && <CheckResult checkState={checkState} texts={texts} />}
    </section>
  );
}

function CheckResult({ checkState, texts }: { checkState: CheckState; texts: CheckTexts }) {
  const { checkedHistories, problems, state } = checkState;
  return (
    <>
      <p className="check-state" role="status" data-state={state}>
        {getStatusText(checkState, texts)}
      </p>
      {problems.length > 0 && (
        <ul className="check-problems">
          {problems.map(({ path, line, message, fix }) => (
            <li key={`${path} ${message}`}>
              {path !== '' && <code>{line === undefined ? path : `line ${line}: ${path}`}</code>}{' '}
              {message}; {fix}
            </li>
          ))}
        </ul>
      )}
      {checkedHistories.map((history) => (
        <HistoryResult
          key={history.position}
          history={history}
          isOpen={(checkState.count ?? 0) <= MAX_EXPANDED_HISTORIES}
          texts={texts}
        />
      ))}
    </>
  );
}

function getStatusText(
  { name, state, count, checkedHistories, problems, message }: CheckState,
  texts: CheckTexts,
) {
  switch (state) {
    case 'running':
      return texts.running(name, checkedHistories.length, count);
    case 'done':
      return count === 0 ? texts.empty : name;
    case 'stopped':
      return texts.stopped(checkedHistories.length, count);
    case 'refused':
      return texts.refused(name, problems.length);
    case 'tooLarge':
      return texts.tooLarge(name);
    case 'failed':
      return texts.failed(name, message);
  }
}

const ANOMALY_KINDS = [
  'stale',
  'inversion',
  'phantom',
  'readYourWrites',
  'monotonicReads',
] as const;
/** Number of operations listed from a legal order. */
const MAX_LISTED_OPS = 500;

/**
 * Shows the result for one history: the verdict, its anomalous reads, and the explanation for each
 * key.
 */
function HistoryResult({
  history,
  isOpen,
  texts,
}: {
  readonly history: CheckedHistory;
  readonly isOpen: boolean;
  readonly texts: CheckTexts;
}) {
  const { id, operations, clients, verdict, initial, assumptions } = history;
  const { linearizable, keys } = verdict;
  const tone = linearizable === 'unknown' ? 'unknown' : linearizable ? 'yes' : 'no';
  const counts = texts.counts(
    formatCount(operations),
    formatCount(clients),
    formatCount(keys.length),
  );
  return (
    <details className="check-history" open={isOpen} data-verdict={tone}>
      <summary>
        <b className={tone}>
          {tone === 'yes' ? '✓' : '?'} {texts.verdict[tone]}
        </b>{' '}
        <code>{id}</code> <span>{counts}</span>
      </summary>
      {assumptions?.includes('initialValue') && (
        <p>{texts.initialAssumed(JSON.stringify(initial))}</p>
      )}
      {assumptions?.includes('nilIsAbsent') && tone === 'no' && <p>{texts.nilIsAbsent}</p>}
      <AnomalySummary history={history} texts={texts} />
      <ul>
        {keys.map((key) => (
          <KeyResult key={key.key} verdict={key} history={history} texts={texts} />
        ))}
      </ul>
    </details>
  );
}

function AnomalySummary({ history, texts }: { history: CheckedHistory; texts: CheckTexts }) {
  const { anomalies, staleness, culprits } = history.verdict;
  if (anomalies === null) return <p>{texts.noLabels}</p>;
  const presentKinds = ANOMALY_KINDS.filter((label) => anomalies[label].length > 0);
  if (presentKinds.length === 0) return <p>{texts.noAnomalies}</p>;
  const staleReads = staleness ?? [];
  const { versions, time } = getMaxStaleness(staleReads);
  return (
    <>
      <p>
        {presentKinds
          .map((label) => `${formatCount(anomalies[label].length)} ${texts.labels[label]}`)
          .join(' · ')}
      </p>
      {staleReads.length > 0 && (
        <p>{texts.staleness(String(versions), String(time), history.timeUnit ?? 'file')}</p>
      )}
      <ul>
        {(culprits ?? []).map(({ read, missed, seenBy }) => (
          <li key={read}>
            {texts.contradiction(
              describeOperation(read, history.mentioned, texts),
              describeOperation(missed ?? seenBy, history.mentioned, texts),
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

function KeyResult({
  verdict,
  history,
  texts,
}: {
  verdict: KeyCheckResult;
  history: CheckedHistory;
  texts: CheckTexts;
}) {
  const { key, engine, configurations, certificate, linearizable } = verdict;
  const methodText =
    engine === 'zones' ? texts.zoneTest : texts.search(formatCount(configurations));
  const { summary, points } = explainCertificate(verdict, history, texts);
  const order = 'order' in certificate ? certificate.order : [];
  return (
    <li>
      <p>
        <b>{texts.key(key)}</b> {linearizable === true && '✓ '}({methodText})
      </p>
      {summary !== '' && <p>{summary}</p>}
      {points.length > 0 && (
        <ul>
          {points.map((point) => (
            <li key={point}>{point}</li>
          ))}
        </ul>
      )}
      {certificate.kind === 'witness' && (
        <details>
          <summary>{texts.legalOrder(formatCount(order.length))}</summary>
          <code>
            {order
              .slice(0, MAX_LISTED_OPS)
              .map(({ op }) => op)
              .join(' ')}
            {order.length > MAX_LISTED_OPS && ' …'}
          </code>
        </details>
      )}
    </li>
  );
}

interface CheckState {
  readonly name: string;
  readonly state: 'running' | 'done' | 'stopped' | 'refused' | 'tooLarge' | 'failed';
  /** Number of histories in the file; null if not known yet. */
  readonly count: number | null;
  readonly checkedHistories: readonly CheckedHistory[];
  readonly problems: readonly HistoryProblem[];
  /** The failure message; '' if the check did not fail. */
  readonly message: string;
}

const EMPTY_CHECK = { count: null, checkedHistories: [], problems: [], message: '' };

/** Checks one file at a time. A new file cancels the previous check. */
function useCheck(check: CheckFile) {
  const [checkState, setChecking] = useState<CheckState | null>(null);
  const cancelRef = useRef<(() => void) | null>(null);
  useEffect(() => () => cancelRef.current?.(), []);

  function stop(): void {
    cancelRef.current?.();
    cancelRef.current = null;
    setChecking((current) =>
      current?.state === 'running' ? { ...current, state: 'stopped' } : current,
    );
  }

  async function start(file: File, budget: number): Promise<void> {
    stop();
    const { name } = file;
    if (file.size > MAX_HISTORY_BYTES) {
      setChecking({ ...EMPTY_CHECK, name, state: 'tooLarge' });
      return;
    }
    setChecking({ ...EMPTY_CHECK, name, state: 'running' });
    let text: string;
    try {
      text = await readTextFile(file);
    } catch (error) {
      setChecking({ ...EMPTY_CHECK, name, state: 'failed', message: String(error) });
      return;
    }
    cancelRef.current = check({ text, budget }, (progress) => {
      setChecking((current) => {
        if (current === null) return current;
        switch (progress.kind) {
          case 'problems':
            return { ...current, state: 'refused', problems: progress.problems };
          case 'started':
            return { ...current, count: progress.count };
          case 'judged':
            return {
              ...current,
              checkedHistories: [...current.checkedHistories, progress.history],
            };
          case 'done':
            return { ...current, state: 'done' };
          case 'failed':
            return { ...current, state: 'failed', message: progress.message };
        }
      });
    });
  }
  return { checkState, start, stop };
}

/** Why a key has or lacks a legal order: a sentence and its supporting points. */
interface CertificateExplanation {
  readonly summary: string;
  readonly points: readonly string[];
}

function explainCertificate(
  { certificate }: KeyCheckResult,
  { mentioned }: CheckedHistory,
  texts: CheckTexts,
): CertificateExplanation {
  const describeOp = (id: number | null) => describeOperation(id, mentioned, texts);
  switch (certificate.kind) {
    case 'witness':
      return { summary: '', points: [] };
    case 'unwritten':
      return { summary: texts.unwrittenValue(describeOp(certificate.op)), points: [] };
    case 'early':
      return {
        summary: texts.readBeforeWrite(describeOp(certificate.read), describeOp(certificate.write)),
        points: [],
      };
    case 'crossing': {
      const { first, second } = certificate;
      const point = (a: ClusterEvidence, b: ClusterEvidence) =>
        texts.endedBeforeCall(describeOp(a.endsFirst), describeOp(b.calledLast));
      return {
        summary: texts.orderCycle(formatValue(first.value), formatValue(second.value)),
        points: [point(first, second), point(second, first)],
      };
    }
    case 'stuck':
    case 'exhausted': {
      const length = formatCount(certificate.order.length);
      const op = describeOp(certificate.blocked);
      return {
        summary:
          certificate.kind === 'stuck'
            ? texts.searchStuck(length, formatValue(certificate.holds), op)
            : texts.budgetExhausted(length, op),
        points: [],
      };
    }
  }
}

/** Formats an operation as `c3 read x → 5 (operation 12, 120–131)`. */
function describeOperation(
  id: number | null,
  mentioned: readonly HistoryOperation[],
  texts: CheckTexts,
): string {
  const op = mentioned.find((candidate) => candidate.id === id);
  if (op === undefined) return id === null ? texts.initialValue : `#${id}`;
  const times = `${op.call}–${op.ret ?? '∞'}`;
  return texts.operation(op.id, `${op.client} ${formatCall(op)}`, times);
}

function formatCall({ f, key, value, from, to, swapped, outcome }: HistoryOperation): string {
  switch (f) {
    case 'write':
      return `write ${key}=${formatValue(value)}`;
    case 'cas':
      return `cas ${key} ${formatValue(from)}→${formatValue(to)}${swapped === false ? ' refused' : ''}`;
    case 'read':
      return outcome === 'ok' ? `read ${key} → ${formatValue(value)}` : `read ${key}`;
  }
}

function formatValue(value: RegisterValue | undefined): string {
  return value === null || value === undefined ? '∅' : String(value);
}

const en = {
  intro:
    'A recorded history as JSON, such as one saved from Share → Files: operations with client, key, f, value, call, ret and outcome. A Jepsen history.edn of registers works too.',
  choose: 'Choose a file',
  drop: 'or drop it here',
  budget: 'Budget for each key',
  configurations: (count: string) => `${count} configurations`,
  stop: 'Stop',
  checkAgain: 'Check again',
  running: (name: string, judged: number, count: number | null) =>
    count === null ? `Reading ${name}…` : `${name}: ${judged} of ${count} checked…`,
  stopped: (judged: number, count: number | null) =>
    count === null
      ? 'Stopped before the file was read.'
      : `Stopped: ${judged} of ${count} were checked.`,
  refused: (name: string, problems: number) =>
    `${name} cannot be checked: ${problems === 1 ? 'one problem' : `${problems} problems`}.`,
  tooLarge: (name: string) =>
    `${name} is larger than ${formatMegabytes(MAX_HISTORY_BYTES)}. Split it by key, since each key is checked on its own.`,
  failed: (name: string, message: string) =>
    `${name} could not be checked: ${message}. Try a smaller budget, or orrery check.`,
  empty: 'The file holds no history.',
  counts: (operations: string, clients: string, keys: string) =>
    `${operations} operations, ${clients} clients, ${keys} keys`,
  verdict: { yes: 'linearizable', no: 'not linearizable', unknown: 'unknown: budget used up' },
  labels: {
    stale: 'stale',
    inversion: 'older than an earlier read',
    phantom: 'of a value never written',
    readYourWrites: 'that missed their own write',
    monotonicReads: 'that went back in time',
  },
  noLabels: 'Reads are not labeled: there is a cas, or a value is written twice.',
  noAnomalies: 'No read is stale, inverted or a phantom.',
  staleness: (versions: string, time: string, unit: 'ms' | 'entries' | 'file') =>
    `At most ${versions} versions behind; stale for at most ${time}${{ ms: ' ms', entries: ' history entries', file: ', in the file’s unit' }[unit]}.`,
  initialAssumed: (value: string) =>
    `Registers are assumed to start at ${value}, because that value is read before it is written.`,
  nilIsAbsent:
    'A read of nil means here that the register is empty. Knossos accepts such a read in any state.',
  key: (key: string) => `key ${key}`,
  zoneTest: 'zone test',
  search: (configurations: string) => `search, ${configurations} configurations`,
  legalOrder: (length: string) => `one legal order of ${length} operations`,
  unwrittenValue: (op: string) => `${op} returned a value that was never written.`,
  readBeforeWrite: (read: string, write: string) => `${read} finished before ${write} was called.`,
  orderCycle: (first: string, second: string) =>
    `Values ${first} and ${second} would each have to come before the other:`,
  endedBeforeCall: (ends: string, called: string) => `${ends} finished before ${called} was called`,
  initialValue: 'the initial value',
  searchStuck: (length: string, holds: string, op: string) =>
    `The longest order has ${length} operations; the register then holds ${holds}, and ${op} cannot be placed.`,
  budgetExhausted: (length: string, op: string) =>
    `The longest order so far has ${length} operations; ${op} was not placed yet. A larger budget may decide it.`,
  contradiction: (read: string, against: string) => `${read} contradicts ${against}`,
  operation: (id: number, description: string, times: string) =>
    `${description} (operation ${id}, ${times})`,
};

type CheckTexts = typeof en;

const ko: CheckTexts = {
  intro:
    '위 저장소에서 저장한 것 같은 JSON 기록이에요. 연산마다 client, key, f, value, call, ret, outcome이 있어야 해요. 레지스터를 기록한 Jepsen의 history.edn도 읽어요.',
  choose: '파일 고르기',
  drop: '또는 여기에 끌어다 놓기',
  budget: '키마다 예산',
  configurations: (count) => `구성 ${count}개`,
  stop: '멈추기',
  checkAgain: '다시 검사',
  running: (name, judged, count) =>
    count === null ? `${name} 읽는 중…` : `${name}: ${count}개 중 ${judged}개 판정…`,
  stopped: (judged, count) =>
    count === null
      ? '파일을 읽기 전에 멈췄어요.'
      : `멈췄어요. ${count}개 중 ${judged}개를 판정했어요.`,
  refused: (name, problems) => `${name} 파일을 판정할 수 없어요. 문제 ${problems}개.`,
  tooLarge: (name) =>
    `${name} 파일이 ${formatMegabytes(MAX_HISTORY_BYTES)}보다 커요. 키마다 따로 검사하므로 키별로 나눠 주세요.`,
  failed: (name, message) =>
    `${name} 파일을 판정하지 못했어요: ${message}. 예산을 줄이거나 orrery check를 쓰세요.`,
  empty: '파일에 기록이 없어요.',
  counts: (operations, clients, keys) =>
    `연산 ${operations}개, 클라이언트 ${clients}개, 키 ${keys}개`,
  verdict: { yes: '선형화 가능', no: '선형화 불가', unknown: '판정 못 함, 예산 소진' },
  labels: {
    stale: '오래된 값',
    inversion: '앞선 읽기보다 오래된 값',
    phantom: '아무도 쓰지 않은 값',
    readYourWrites: '자기 쓰기를 못 봄',
    monotonicReads: '시간을 거스름',
  },
  noLabels: '읽기에 이름을 붙일 수 없어요. cas가 있거나 같은 값을 두 번 썼어요.',
  noAnomalies: '오래된 값, 뒤집힌 값, 없던 값을 읽은 적이 없어요.',
  staleness: (versions, time, unit) =>
    `최대 ${versions}개 버전, ${{ ms: `최대 ${time} ms`, entries: `기록 항목으로 최대 ${time}개`, file: `파일의 시간 단위로 최대 ${time}` }[unit]} 뒤처졌어요.`,
  initialAssumed: (value) => `쓰기 전에 읽힌 값(${value})을 레지스터의 초깃값으로 가정했어요.`,
  nilIsAbsent:
    '여기서는 nil 읽기를 레지스터가 비어 있다는 뜻으로 봐요. Knossos는 어떤 상태에서든 nil 읽기를 허용해요.',
  key: (key) => `키 ${key}`,
  zoneTest: '구간 검사',
  search: (configurations) => `검색, 구성 ${configurations}개`,
  legalOrder: (length) => `올바른 순서 하나, 연산 ${length}개`,
  unwrittenValue: (op) => `${op}: 아무도 썼을 수 없는 값을 봤어요.`,
  readBeforeWrite: (read, write) => `${write} 호출 전에 ${read} 완료.`,
  orderCycle: (first, second) => `두 값(${first}, ${second})이 서로 상대보다 먼저여야 해요:`,
  endedBeforeCall: (ends, called) => `${called} 호출 전에 ${ends} 완료`,
  initialValue: '처음 값',
  searchStuck: (length, holds, op) =>
    `가장 긴 순서는 연산 ${length}개예요. 그때 값은 ${holds}, 놓을 수 없는 연산은 ${op}.`,
  budgetExhausted: (length, op) =>
    `지금까지 가장 긴 순서는 연산 ${length}개예요. 아직 놓지 못한 연산은 ${op}. 예산을 늘리면 알 수도 있어요.`,
  contradiction: (read, against) => `${read} ↔ ${against}`,
  operation: (id, description, times) => `${description} (연산 ${id}, ${times})`,
};

export const checkTexts: Readonly<Record<Lang, CheckTexts>> = { en, ko };
