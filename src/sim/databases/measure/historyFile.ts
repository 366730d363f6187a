/** Converts a lane's client records to checker operations and to history files. */

import type { Micros } from '../../base/kernel/types';
import type { HistoryOperation } from '../checker/types';
import type { LaneClientState, OpenOperation, OperationRecord } from '../runtime/workloadTypes';

/**
 * The operations that a lane's clients finished in a time range and those open at its end, in the
 * checker's format.
 */
export interface HistorySlice {
  /** Sorted by end time; ties are in client order. */
  readonly ended: readonly HistoryOperation[];
  readonly open: readonly HistoryOperation[];
  /** Number of ended records of each client so far. */
  readonly positions: readonly number[];
}

/** An ended operation keeps the same object across checks. */
const endedOpCache = new WeakMap<OperationRecord, HistoryOperation>();

/**
 * Returns what ended after the first `positions[i]` records of client i, up to and including
 * `until`. An empty `positions` starts from the beginning.
 */
export function getHistorySince(
  clients: readonly LaneClientState[],
  positions: readonly number[],
  until: Micros,
): HistorySlice {
  const finished: { ret: Micros; op: HistoryOperation }[] = [];
  const open: HistoryOperation[] = [];
  const reached: number[] = [];
  clients.forEach(({ spec, done, open: pending }, client) => {
    let next = positions[client] ?? 0;
    for (
      let record = done.at(next);
      record !== undefined && record.ret <= until;
      record = done.at(next)
    ) {
      finished.push({ ret: record.ret, op: toEndedOperation(spec.name, record) });
      next += 1;
    }
    reached.push(next);
    const running = done.at(next) ?? pending;
    if (running !== null && running.call <= until) open.push(toOpenOperation(spec.name, running));
  });
  finished.sort((a, b) => a.ret - b.ret);
  return { ended: finished.map(({ op }) => op), open, positions: reached };
}

function toEndedOperation(client: string, record: OperationRecord): HistoryOperation {
  let op = endedOpCache.get(record);
  if (op === undefined) {
    op =
      record.outcome === 'info'
        ? toOpenOperation(client, record)
        : {
            ...toOpenOperation(client, record),
            ...(record.f === 'read' && record.outcome === 'ok' ? { value: record.value } : {}),
            ret: record.ret,
            outcome: record.outcome,
          };
    endedOpCache.set(record, op);
  }
  return op;
}

function toOpenOperation(
  client: string,
  { id, f, operation, call }: OpenOperation,
): HistoryOperation {
  const common = { id, client, key: operation.key, f, call, ret: null, outcome: 'info' } as const;
  return operation.op === 'get' ? common : { ...common, value: operation.value };
}

/** One operation in the format of the consistency test vectors. Times are in milliseconds. */
interface RecordedOperation extends HistoryOperation {
  readonly f: 'read' | 'write';
  readonly value?: string | null;
}

/**
 * Returns the operations of a lane's register clients in call order. Open operations have an
 * unknown outcome.
 */
export function getRecordedOperations(clients: readonly LaneClientState[]): RecordedOperation[] {
  const all = clients.flatMap(({ spec, done, open }) => {
    const records = [...done, ...(open === null ? [] : [open])];
    const names = getProcessNames(spec.name, records);
    return records.map((record, i) => ({ record, client: names[i] ?? spec.name }));
  });
  all.sort((a, b) => a.record.call - b.record.call || a.record.id - b.record.id);
  return all.map(({ record, client }, id) => ({ id, client, ...toRecordedFields(record) }));
}

/**
 * After a write with an unknown outcome a client may make no further calls, so it continues under a
 * new name.
 */
function getProcessNames(
  name: string,
  records: readonly (OperationRecord | OpenOperation)[],
): string[] {
  let generation = 1;
  return records.map((record) => {
    const processName = generation === 1 ? name : `${name}-${generation}`;
    if (record.f === 'write' && getRecordOutcome(record) === 'info') generation += 1;
    return processName;
  });
}

function toRecordedFields(
  record: OperationRecord | OpenOperation,
): Omit<RecordedOperation, 'id' | 'client'> {
  const { operation, f, call } = record;
  const outcome = getRecordOutcome(record);
  const answered = 'ret' in record && outcome !== 'info';
  return {
    key: operation.key,
    f,
    ...(operation.op === 'get'
      ? outcome === 'ok' && 'value' in record
        ? { value: record.value }
        : {}
      : { value: operation.value }),
    call: call / 1_000,
    ret: answered ? record.ret / 1_000 : null,
    outcome,
  };
}

function getRecordOutcome(record: OperationRecord | OpenOperation): RecordedOperation['outcome'] {
  return 'outcome' in record ? record.outcome : 'info';
}

const HISTORY_FORMAT = 'consistency-history/1';

/** The run in which a history was recorded. */
interface RecordingInfo {
  readonly scenario: string;
  readonly seed: number;
  readonly engine: string;
  readonly lane: string;
  readonly title: string;
  /** End of the recording, in microseconds. */
  readonly at: number;
}

/**
 * Formats one history in the test vector format, one operation per line. `sim -- check` reads it.
 */
export function formatHistoryFile(
  { scenario, seed, engine, lane, title, at }: RecordingInfo,
  ops: readonly RecordedOperation[],
): string {
  const head = {
    id: `${scenario}-${lane}`,
    group: 'recorded',
    title,
    source: { product: 'Orrery', engine, scenario, seed, lane, until: at / 1_000 },
    initial: null,
  };
  const lines = ops.map((op) => `      ${JSON.stringify(op)}`).join(',\n');
  return `{
  "format": ${JSON.stringify(HISTORY_FORMAT)},
  "group": "recorded",
  "histories": [
    ${JSON.stringify(head).slice(0, -1)},"ops":[${lines === '' ? '' : `\n${lines}\n    `}]}
  ]
}
`;
}
