/** Labels anomalous reads incrementally, while a history grows. */

import { AppendList } from '../../base/kernel/appendList';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { AnomalyEvidence, Staleness } from './anomalies';
import { findMissedWrite, findNewerRead, matchReadsToWrites, type ObservedRead } from './anomalies';
import {
  appendPrefixMax,
  countWhile,
  getEndTime,
  type PrefixMaxList,
  toValueKey,
} from './encoding';
import type { HistoryOperation, RegisterValue } from './types';

/** The anomalies of one read, as `labelReads` would report them. */
export interface LabeledRead {
  readonly read: HistoryOperation;
  readonly phantom: boolean;
  readonly stale: Staleness | null;
  readonly inversion: boolean;
  readonly readYourWrites: boolean;
  readonly monotonicReads: boolean;
  /** Null for a phantom. */
  readonly culprit: AnomalyEvidence | null;
}

/**
 * Labeling state for one key. A read's labels are final once it has ended, because anything that
 * could change them ended before it was called. The state is immutable, so labeling can continue
 * from an older one.
 */
export interface IncrementalLabels {
  readonly initial: RegisterValue;
  /** The latest known state of each write that has not failed, keyed by `toValueKey`. */
  readonly writes: SortedMap<HistoryOperation>;
  /** Acknowledged writes by end time, with the latest call so far; overall and per client. */
  readonly answered: PrefixMaxList<HistoryOperation>;
  readonly ownAnswered: ReadonlyMap<string, PrefixMaxList<HistoryOperation>>;
  /** Reads by end time, with the latest-called write seen so far; overall and per client. */
  readonly sightings: PrefixMaxList<ObservedRead>;
  readonly ownSightings: ReadonlyMap<string, PrefixMaxList<ObservedRead>>;
  /**
   * Duration of the longest acknowledged write so far. It bounds the search for concurrent writes.
   */
  readonly longest: number;
  /** Keys of the values that reads have returned, including phantoms. */
  readonly read: SortedMap<true>;
}

export function createIncrementalLabels(initial: RegisterValue): IncrementalLabels {
  return {
    initial,
    writes: SortedMap.of(),
    answered: AppendList.of(),
    ownAnswered: new Map(),
    sightings: AppendList.of(),
    ownSightings: new Map(),
    longest: 0,
    read: SortedMap.of(),
  };
}

/**
 * Continues with the key's operations that ended since the last call, sorted by end, and all those
 * open now. Returns null if this contradicts earlier labels (a write that was read has failed, or
 * was called after it was read) or if values do not identify their writes. The caller then restarts
 * with the full history; a second null means that the history has no labels.
 */
export function labelNewReads(
  labels: IncrementalLabels,
  ended: readonly HistoryOperation[],
  open: readonly HistoryOperation[],
): readonly [IncrementalLabels, readonly LabeledRead[]] | null {
  const labelsWithWrites = withWrites(labels, ended, open);
  if (labelsWithWrites === null) return null;
  const reads = ended.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  if (reads.length === 0) return [labelsWithWrites, []];
  const { writes: writesByValue, initial } = labelsWithWrites;
  const { observedReads, phantoms } = matchReadsToWrites(reads, initial, (value) =>
    writesByValue.get(toValueKey(value)),
  );
  const next = withObservedReads(labelsWithWrites, reads, observedReads);
  const anomalous = observedReads
    .map((observedRead) => labelRead(next, observedRead))
    .filter((label) => label !== null);
  return [next, [...phantoms.map(labelPhantom), ...anomalous]];
}

function withWrites(
  labels: IncrementalLabels,
  ended: readonly HistoryOperation[],
  open: readonly HistoryOperation[],
): IncrementalLabels | null {
  const changes = new Map<string, HistoryOperation | null>();
  for (const op of [...ended, ...open]) {
    if (op.f === 'cas' && op.outcome !== 'fail') return null;
    if (op.f !== 'write') continue;
    const valueKey = toValueKey(op.value ?? null);
    const changed = changes.get(valueKey);
    const existing = changed === undefined ? labels.writes.get(valueKey) : changed;
    if (op.outcome === 'fail') {
      if (existing?.id !== op.id) continue;
      if (labels.read.has(valueKey)) return null;
      changes.set(valueKey, null);
      continue;
    }
    const isNew = existing === undefined || existing === null;
    if (isNew ? labels.read.has(valueKey) : existing.id !== op.id) return null;
    if ((op.value ?? null) === labels.initial) return null;
    changes.set(valueKey, op);
  }
  return changes.size === 0 ? labels : withAnswered(labels, changes, ended);
}

function withAnswered(
  labels: IncrementalLabels,
  changes: ReadonlyMap<string, HistoryOperation | null>,
  ended: readonly HistoryOperation[],
): IncrementalLabels {
  let { answered, longest } = labels;
  const byClient = new Map(labels.ownAnswered);
  const newWrites = ended
    .filter(({ f, outcome }) => f === 'write' && outcome === 'ok')
    // Among writes that end together, the one called last comes first, as in `labelReads`.
    .sort((a, b) => getEndTime(a) - getEndTime(b) || b.call - a.call);
  for (const write of newWrites) {
    const { client, call } = write;
    answered = appendPrefixMax(answered, write, getEndTime(write), call);
    byClient.set(
      client,
      appendPrefixMax(byClient.get(client) ?? AppendList.of(), write, getEndTime(write), call),
    );
    longest = Math.max(longest, getEndTime(write) - call);
  }
  const writes = labels.writes.withAll(changes);
  return { ...labels, writes, answered, ownAnswered: byClient, longest };
}

function withObservedReads(
  labels: IncrementalLabels,
  reads: readonly HistoryOperation[],
  newReads: readonly ObservedRead[],
): IncrementalLabels {
  let { sightings: observedReads } = labels;
  const byClient = new Map(labels.ownSightings);
  for (const observedRead of newReads) {
    const { client } = observedRead.read;
    observedReads = appendPrefixMax(
      observedReads,
      observedRead,
      getEndTime(observedRead.read),
      observedRead.writeCall,
    );
    const list = byClient.get(client) ?? AppendList.of();
    byClient.set(
      client,
      appendPrefixMax(list, observedRead, getEndTime(observedRead.read), observedRead.writeCall),
    );
  }
  const values = reads.map(({ value }) => toValueKey(value ?? null));
  const read = labels.read.withAll(values.map((valueKey) => [valueKey, true] as const));
  return { ...labels, sightings: observedReads, ownSightings: byClient, read };
}

function labelRead(labels: IncrementalLabels, observedRead: ObservedRead): LabeledRead | null {
  const { read, write } = observedRead;
  const { id, client } = read;
  const missed = findMissedWrite(labels.answered, observedRead);
  const newerRead = findNewerRead(labels.sightings, observedRead);
  if (missed === null && newerRead === null) return null;
  const stale = missed && {
    op: id,
    versionsBehind: countVersionsBehind(labels, observedRead),
    staleForMs: read.call - getEndTime(missed),
  };
  const clientWrites = labels.ownAnswered.get(client) ?? AppendList.of();
  const clientReads = labels.ownSightings.get(client) ?? AppendList.of();
  return {
    read,
    phantom: false,
    stale,
    inversion: newerRead !== null,
    readYourWrites: findMissedWrite(clientWrites, observedRead) !== null,
    monotonicReads: findNewerRead(clientReads, observedRead) !== null,
    culprit: {
      read: id,
      wrote: write?.id ?? null,
      missed: missed?.id ?? null,
      seenBy: newerRead?.read.id ?? null,
    },
  };
}

function labelPhantom(read: HistoryOperation): LabeledRead {
  const noAnomalies = {
    stale: null,
    inversion: false,
    readYourWrites: false,
    monotonicReads: false,
  };
  return { read, phantom: true, ...noAnomalies, culprit: null };
}

/**
 * Counts the writes called after the returned write's end and ended before the read's call: all
 * that ended in between, minus those already running at the start. Those ended within the duration
 * of the longest write.
 */
function countVersionsBehind(
  { answered, longest }: IncrementalLabels,
  { read, writeEnd }: Pick<ObservedRead, 'read' | 'writeEnd'>,
): number {
  const from = countWhile(answered, ({ at }) => at <= writeEnd);
  const to = countWhile(answered, ({ at }) => at < read.call);
  let behind = to - from;
  for (let i = from; i < to; i += 1) {
    const entry = answered.at(i);
    if (entry === undefined || entry.at > writeEnd + longest) break;
    if (entry.item.call <= writeEnd) behind -= 1;
  }
  return behind;
}
