/**
 * Column-wise access to the consistency cluster clients' records, and the anomaly marks of their
 * reads.
 */

import { AppendList } from '../../base/kernel/appendList';
import { bisect } from '../../base/kernel/lists';
import type { Micros } from '../../base/kernel/types';
import type { ConsistencySpec, LaneSpec } from '../../kube/config/consistencySpec';
import type { ClusterWorld } from '../../kube/contract/contract';
import { DEADLINE_EXCEEDED } from '../../kube/etcd-api/errors';
import { countWhile } from '../checker/encoding';
import type { LabeledRead } from '../checker/incrementalLabels';
import { getShortName, toLaneEntityId } from '../runtime/protocol';
import { countScheduledUntil, getScheduledTime, getTargetNode } from '../runtime/workload';
import type { LaneClientState, OperationRecord } from '../runtime/workloadTypes';

/** Result codes of a request. */
export const RESULT_OK = 0;
export const RESULT_TIMED_OUT = 1;
const RESULT_REFUSED = 2;

/**
 * A client's records as columns of numbers. Every frame scans hundreds or thousands of records,
 * which are scattered in memory. Records never change, so each is copied once for all versions of
 * the list, and the columns may be longer than the version in use.
 */
export interface RecordColumns {
  readonly numbers: number[];
  /** Time at which each request was sent. */
  readonly calls: number[];
  /** Time at which each request returned: the client received the response or gave up. */
  readonly rets: number[];
  /** Result code of each record. */
  readonly ends: number[];
  /** 1 for a read, otherwise 0. */
  readonly reads: number[];
  /** Inclusive prefix sums of successful requests, and of successful reads. */
  readonly oks: number[];
  readonly okReads: number[];
  /** Indexes of the records that ended with an error. */
  readonly errors: number[];
}

const columnCache = new WeakMap<object, RecordColumns>();

export function getRecordColumns(done: LaneClientState['done']): RecordColumns {
  let columns = columnCache.get(done.storage);
  if (columns === undefined) {
    columns = {
      numbers: [],
      calls: [],
      rets: [],
      ends: [],
      reads: [],
      oks: [],
      okReads: [],
      errors: [],
    };
    columnCache.set(done.storage, columns);
  }
  for (let i = columns.numbers.length; i < done.length; i += 1) {
    const record = done.at(i);
    if (record !== undefined) appendRecord(columns, record, i);
  }
  return columns;
}

function appendRecord(columns: RecordColumns, record: OperationRecord, position: number): void {
  const { number, f, call, ret, outcome, error } = record;
  const isOk = outcome === 'ok';
  const isRead = f === 'read';
  columns.numbers.push(number);
  columns.calls.push(call);
  columns.rets.push(ret);
  columns.ends.push(
    isOk ? RESULT_OK : error === DEADLINE_EXCEEDED ? RESULT_TIMED_OUT : RESULT_REFUSED,
  );
  columns.reads.push(isRead ? 1 : 0);
  columns.oks.push(getPrefixSum(columns.oks, position) + (isOk ? 1 : 0));
  columns.okReads.push(getPrefixSum(columns.okReads, position) + (isOk && isRead ? 1 : 0));
  if (error !== '') columns.errors.push(position);
}

/** Returns the sum over the first `count` records. */
export function getPrefixSum(sums: readonly number[], count: number): number {
  return count === 0 ? 0 : (sums[count - 1] ?? 0);
}

/**
 * Counts the values below the bound among the first `length` of an ascending column. It gallops
 * from the end, because most queries are about the present.
 */
export function countBelow(column: readonly number[], length: number, bound: number): number {
  let high = length;
  let width = 1;
  while (high > 0 && (column[Math.max(0, high - width)] ?? 0) >= bound) {
    high = Math.max(0, high - width);
    width *= 2;
  }
  return bisect(high, (i) => (column[i] ?? 0) < bound, Math.max(0, high - width));
}

/**
 * Returns a lane's register (`c`) or set (`s`) clients in node order. The roaming register client
 * comes last.
 */
export function getLaneClients(
  world: ClusterWorld,
  { nodes }: ConsistencySpec,
  lane: LaneSpec,
  prefix: 'c' | 's',
): LaneClientState[] {
  const names = nodes.map((node) => `${prefix}${node.slice(1)}`);
  return [...names, ...(prefix === 'c' ? ['r1'] : [])].flatMap((name) => {
    const slot = world.entities.get(toLaneEntityId(lane.name, name));
    // The cast is safe: these names belong to lab clients.
    return slot === undefined ? [] : [slot.state as LaneClientState];
  });
}

/** Returns the short name of the node that a client's latest request went to. */
export function getClientNode({ spec, due }: LaneClientState): string {
  return getShortName(getTargetNode(spec, Math.max(0, due - 1)));
}

export function isFixedClient({ spec }: LaneClientState): boolean {
  return spec.roam === undefined;
}

/** An inclusive range of scheduled times during which a client uses one node. */
export interface NodeVisit {
  readonly client: LaneClientState;
  /** Short name of the node. */
  readonly node: string;
  readonly from: Micros;
  readonly to: Micros;
}

/** Returns the nodes that receive a client's requests scheduled in [from, to]. */
export function getNodeVisits(client: LaneClientState, from: Micros, to: Micros): NodeVisit[] {
  const { spec } = client;
  if (spec.roam === undefined) return [{ client, node: getClientNode(client), from, to }];
  const visits: NodeVisit[] = [];
  let begin = from;
  while (begin <= to) {
    const n = countScheduledUntil({ ...spec, stop: null }, begin - 1);
    const node = getTargetNode(spec, n);
    // Finds the first request scheduled after the client has moved on.
    let next = n + 1;
    while (getScheduledTime(spec, next) <= to && getTargetNode(spec, next) === node) next += 1;
    const end = Math.min(to, getScheduledTime(spec, next) - 1);
    visits.push({ client, node: getShortName(node), from: begin, to: end });
    begin = end + 1;
  }
  return visits;
}

type AnomalyMark = 'stale' | 'inversion' | 'phantom';

/** Each client's anomalous reads, sorted by ID. A client's reads end in call order. */
export type AnomalyMarks = ReadonlyMap<
  string,
  AppendList<{ readonly id: number; readonly mark: AnomalyMark }>
>;

/** Each client's `labeledReads` must be sorted by ID and come after its existing marks. */
export function addAnomalyMarks(
  marks: AnomalyMarks,
  labeledReads: readonly LabeledRead[],
): AnomalyMarks {
  if (labeledReads.length === 0) return marks;
  const next = new Map(marks);
  for (const { read, phantom, stale } of labeledReads) {
    // A stale read may also be an inversion; the simpler label wins.
    const mark = phantom ? 'phantom' : stale === null ? 'inversion' : 'stale';
    const list = next.get(read.client) ?? AppendList.of();
    next.set(read.client, list.append({ id: read.id, mark }));
  }
  return next;
}

export function findAnomalyMark(
  marks: AnomalyMarks,
  client: string,
  id: number,
): AnomalyMark | null {
  const list = marks.get(client);
  if (list === undefined) return null;
  const candidate = list.at(countWhile(list, (entry) => entry.id < id));
  return candidate?.id === id ? candidate.mark : null;
}

/** Counts a client's marked reads with from ≤ id < to, optionally only those of one kind. */
export function countAnomalyMarks(
  marks: AnomalyMarks,
  client: string,
  from: number,
  to: number,
  kind: AnomalyMark | null = null,
): number {
  const list = marks.get(client);
  if (list === undefined) return 0;
  const first = countWhile(list, ({ id }) => id < from);
  const end = countWhile(list, ({ id }) => id < to);
  if (kind === null) return end - first;
  return list.slice(first, end).filter(({ mark }) => mark === kind).length;
}
