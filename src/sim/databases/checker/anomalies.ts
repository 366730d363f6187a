/** Labels the reads of a history with the anomalies that they show. */

import { AppendList } from '../../base/kernel/appendList';
import { bisect, groupByKey } from '../../base/kernel/lists';
import {
  appendPrefixMax,
  findFirstAbove,
  findLargestBelow,
  getEndTime,
  getRelevantOps,
  groupOpsByKey,
  hasUniqueWrites,
  type PrefixMaxList,
} from './encoding';
import type { HistoryOperation, OperationHistory, RegisterValue } from './types';

/**
 * IDs of anomalous reads, ascending. Any entry proves that the history is not linearizable, but
 * empty lists do not prove the opposite.
 */
export interface Anomalies {
  /**
   * No operation wrote the value, or the read ended before its write was called. Such reads are
   * excluded from the other rules.
   */
  readonly phantom: readonly number[];
  /** A later write ended before the read was called. */
  readonly stale: readonly number[];
  /** An earlier read had returned a later write. */
  readonly inversion: readonly number[];
  /** As `stale`, and the later write is the reader's own. */
  readonly readYourWrites: readonly number[];
  /** As `inversion`, and the earlier read is the reader's own. */
  readonly monotonicReads: readonly number[];
}

/** How old the value of a stale read was. */
export interface Staleness {
  readonly op: number;
  /** Number of later writes that ended before the read was called. */
  readonly versionsBehind: number;
  /** Time from the first of those writes' ends to the read's call, in the history's time unit. */
  readonly staleForMs: number;
}

/** The operations that a drawing shows next to an anomalous read. */
export interface AnomalyEvidence {
  readonly read: number;
  /** The write whose value was returned; null = the initial value. */
  readonly wrote: number | null;
  /** The first later write that ended before the read was called. */
  readonly missed: number | null;
  /** The earlier read that had returned a later write. */
  readonly seenBy: number | null;
}

export interface ReadLabels {
  readonly anomalies: Anomalies;
  readonly staleness: readonly Staleness[];
  readonly culprits: readonly AnomalyEvidence[];
}

/**
 * A read with the call and end times of the write that it returned. The initial value precedes
 * everything.
 */
export interface ObservedRead {
  readonly read: HistoryOperation;
  readonly write: HistoryOperation | null;
  readonly writeEnd: number;
  readonly writeCall: number;
}

type AnomalyKind = keyof Anomalies;

/**
 * Labels reads by the rules of the consistency test vectors. Returns null if values do not identify
 * their writes (a cas, or a value written twice). Sweeps over sorted end times in O(n log n).
 */
export function labelReads({ ops, initial }: OperationHistory): ReadLabels | null {
  const keys = groupOpsByKey(getRelevantOps(ops));
  if (!keys.every(([, keyOps]) => hasUniqueWrites(keyOps, initial))) return null;
  const lists: Record<AnomalyKind, number[]> = {
    phantom: [],
    stale: [],
    inversion: [],
    readYourWrites: [],
    monotonicReads: [],
  };
  const staleness: Staleness[] = [];
  const culprits: AnomalyEvidence[] = [];
  for (const [, keyOps] of keys) labelKey(keyOps, initial, { lists, staleness, culprits });
  for (const list of Object.values(lists)) list.sort((a, b) => a - b);
  staleness.sort((a, b) => a.op - b.op);
  culprits.sort((a, b) => a.read - b.read);
  return { anomalies: lists, staleness, culprits };
}

interface LabelAccumulator {
  readonly lists: Record<AnomalyKind, number[]>;
  readonly staleness: Staleness[];
  readonly culprits: AnomalyEvidence[];
}

function labelKey(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
  result: LabelAccumulator,
): void {
  const writes = new Map<RegisterValue, HistoryOperation>();
  for (const op of ops) if (op.f === 'write') writes.set(op.value ?? null, op);
  const { observedReads, phantoms } = matchReadsToWrites(ops, initial, (value) =>
    writes.get(value),
  );
  for (const phantom of phantoms) result.lists.phantom.push(phantom.id);
  const ackedWrites = ops.filter(({ f, outcome }) => f === 'write' && outcome === 'ok');
  const answered = indexWrites(ackedWrites);
  const ownAnswered = indexByClient(ackedWrites, ({ client }) => client, indexWrites);
  const sightings = indexReads(observedReads);
  const ownSightings = indexByClient(observedReads, ({ read }) => read.client, indexReads);
  const behind = countVersionsBehind(observedReads, ackedWrites);
  for (const observedRead of observedReads) {
    const { read, write } = observedRead;
    const missed = findMissedWrite(answered, observedRead);
    const newerRead = findNewerRead(sightings, observedRead);
    if (missed !== null) {
      result.lists.stale.push(read.id);
      result.staleness.push({
        op: read.id,
        versionsBehind: behind.get(read.id) ?? 0,
        staleForMs: read.call - getEndTime(missed),
      });
    }
    if (newerRead !== null) result.lists.inversion.push(read.id);
    if (findMissedWrite(ownAnswered.get(read.client) ?? AppendList.of(), observedRead))
      result.lists.readYourWrites.push(read.id);
    if (findNewerRead(ownSightings.get(read.client) ?? AppendList.of(), observedRead))
      result.lists.monotonicReads.push(read.id);
    if (missed === null && newerRead === null) continue;
    result.culprits.push({
      read: read.id,
      wrote: write?.id ?? null,
      missed: missed?.id ?? null,
      seenBy: newerRead?.read.id ?? null,
    });
  }
}

export function matchReadsToWrites(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
  findWrite: (value: RegisterValue) => HistoryOperation | undefined,
) {
  const observedReads: ObservedRead[] = [];
  const phantoms: HistoryOperation[] = [];
  for (const read of ops) {
    if (read.f !== 'read') continue;
    const value = read.value ?? null;
    const write = findWrite(value) ?? null;
    const startOfTime = Number.NEGATIVE_INFINITY;
    if (write !== null && getEndTime(read) >= write.call)
      observedReads.push({ read, write, writeEnd: getEndTime(write), writeCall: write.call });
    else if (write === null && value === initial)
      observedReads.push({ read, write, writeEnd: startOfTime, writeCall: startOfTime });
    else phantoms.push(read);
  }
  return { observedReads, phantoms };
}

/**
 * Returns the first acknowledged write that began after the returned write ended, if it ended
 * before the read's call.
 */
export function findMissedWrite(
  answered: PrefixMaxList<HistoryOperation>,
  { read, writeEnd }: ObservedRead,
): HistoryOperation | null {
  const first = findFirstAbove(answered, writeEnd);
  return first !== undefined && getEndTime(first) < read.call ? first : null;
}

/** Returns an earlier read of a write that began after the returned write ended. */
export function findNewerRead(
  observedReads: PrefixMaxList<ObservedRead>,
  { read, writeEnd }: ObservedRead,
): ObservedRead | null {
  const candidate = findLargestBelow(observedReads, read.call);
  return candidate !== undefined && candidate.writeCall > writeEnd ? candidate : null;
}

/** Among writes that end together, the one called last comes first. */
function indexWrites(writes: readonly HistoryOperation[]): PrefixMaxList<HistoryOperation> {
  return writes
    .toSorted((a, b) => getEndTime(a) - getEndTime(b) || b.call - a.call)
    .reduce<PrefixMaxList<HistoryOperation>>(
      (list, write) => appendPrefixMax(list, write, getEndTime(write), write.call),
      AppendList.of(),
    );
}

function indexReads(reads: readonly ObservedRead[]): PrefixMaxList<ObservedRead> {
  return reads
    .toSorted((a, b) => getEndTime(a.read) - getEndTime(b.read))
    .reduce<PrefixMaxList<ObservedRead>>(
      (list, item) => appendPrefixMax(list, item, getEndTime(item.read), item.writeCall),
      AppendList.of(),
    );
}

function indexByClient<T, R>(
  items: readonly T[],
  getClient: (item: T) => string,
  index: (items: readonly T[]) => R,
): Map<string, R> {
  const groups = groupByKey(items, getClient);
  return new Map([...groups].map(([client, group]) => [client, index(group)]));
}

/**
 * Counts for every read, in one sweep, the writes called after the returned write's end and ended
 * before the read's call.
 */
function countVersionsBehind(
  observedReads: readonly ObservedRead[],
  ackedWrites: readonly HistoryOperation[],
): Map<number, number> {
  const calls = ackedWrites.map(({ call }) => call).sort((a, b) => a - b);
  const countCallsUpTo = (bound: number) =>
    bisect(calls.length, (i) => (calls[i] ?? bound) <= bound);
  const byEnd = [...ackedWrites].sort((a, b) => getEndTime(a) - getEndTime(b));
  const counts = new FenwickTree(calls.length);
  const behind = new Map<number, number>();
  let added = 0;
  for (const { read, writeEnd } of [...observedReads].sort((a, b) => a.read.call - b.read.call)) {
    for (
      let next = byEnd[added];
      next !== undefined && getEndTime(next) < read.call;
      next = byEnd[added]
    ) {
      counts.add(countCallsUpTo(next.call) - 1);
      added += 1;
    }
    behind.set(read.id, added - counts.countBelow(countCallsUpTo(writeEnd)));
  }
  return behind;
}

/** Counts by position, with prefix sums in O(log n) (Fenwick 1994). */
class FenwickTree {
  private readonly sums: Int32Array;

  constructor(size: number) {
    this.sums = new Int32Array(size + 1);
  }

  add(position: number): void {
    for (let i = position + 1; i < this.sums.length; i += i & -i)
      this.sums[i] = (this.sums[i] ?? 0) + 1;
  }

  /** How many were added at positions < `end`. */
  countBelow(end: number): number {
    let sum = 0;
    for (let i = end; i > 0; i -= i & -i) sum += this.sums[i] ?? 0;
    return sum;
  }
}
