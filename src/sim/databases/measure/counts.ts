/** Counts requests and anomalous reads over ranges of time. */

import { AppendList } from '../../base/kernel/appendList';
import type { Micros } from '../../base/kernel/types';
import type { LabeledRead } from '../checker/incrementalLabels';
import { countScheduledUntil, getOperationId } from '../runtime/workload';
import type { LaneClientState } from '../runtime/workloadTypes';
import {
  type AnomalyMarks,
  addAnomalyMarks,
  countAnomalyMarks,
  countBelow,
  getPrefixSum,
  getRecordColumns,
} from './recordColumns';

/** Totals of the read labels over all keys. */
export interface LabelCounts {
  readonly stale: number;
  readonly inversion: number;
  readonly phantom: number;
  readonly readYourWrites: number;
  readonly monotonicReads: number;
  /** Staleness of each stale read, in microseconds. */
  readonly ages: AppendList<number>;
  readonly versionsBehindMax: number | null;
  readonly marks: AnomalyMarks;
  /**
   * The highest ID among reads that contradict an earlier write or read, and the ID of that
   * operation.
   */
  readonly proof: { readonly read: number; readonly against: number } | null;
}

export const EMPTY_LABEL_COUNTS: LabelCounts = {
  stale: 0,
  inversion: 0,
  phantom: 0,
  readYourWrites: 0,
  monotonicReads: 0,
  ages: AppendList.of(),
  versionsBehindMax: null,
  marks: new Map(),
  proof: null,
};

/** `labeledReads` must be sorted by ID. */
export function countLabels(
  counts: LabelCounts,
  labeledReads: readonly LabeledRead[],
): LabelCounts {
  if (labeledReads.length === 0) return counts;
  const staleReads = labeledReads.flatMap(({ stale }) => (stale === null ? [] : [stale]));
  const countWhere = (predicate: (read: LabeledRead) => boolean) =>
    labeledReads.filter(predicate).length;
  return {
    stale: counts.stale + staleReads.length,
    inversion: counts.inversion + countWhere(({ inversion }) => inversion),
    phantom: counts.phantom + countWhere(({ phantom }) => phantom),
    readYourWrites: counts.readYourWrites + countWhere(({ readYourWrites }) => readYourWrites),
    monotonicReads: counts.monotonicReads + countWhere(({ monotonicReads }) => monotonicReads),
    ages: counts.ages.append(...staleReads.map(({ staleForMs }) => staleForMs)),
    versionsBehindMax: staleReads.reduce<number | null>(
      (max, { versionsBehind }) => Math.max(max ?? 0, versionsBehind),
      counts.versionsBehindMax,
    ),
    marks: addAnomalyMarks(counts.marks, labeledReads),
    proof: labeledReads.reduce(pickNewerProof, counts.proof),
  };
}

function pickNewerProof(
  proof: LabelCounts['proof'],
  { culprit }: LabeledRead,
): LabelCounts['proof'] {
  const against = culprit?.missed ?? culprit?.seenBy ?? null;
  if (culprit === null || against === null || culprit.read < (proof?.read ?? 0)) return proof;
  return { read: culprit.read, against };
}

/** Outcome counts of the requests in a range. */
export interface RequestTally {
  readonly offered: number;
  readonly ok: number;
  /** Number of answered reads, and of those with an anomaly. */
  readonly reads: number;
  readonly violations: number;
}

/** Uses prefix sums instead of iterating over the requests. */
export function tallyRequests(
  { client, first, end, start, stop, open }: RequestRange,
  marks: AnomalyMarks,
): RequestTally {
  const { spec, done } = client;
  const { oks, okReads } = getRecordColumns(done);
  return {
    offered: end - first - (open === null ? 0 : 1),
    ok: getPrefixSum(oks, stop) - getPrefixSum(oks, start),
    reads: getPrefixSum(okReads, stop) - getPrefixSum(okReads, start),
    violations: countAnomalyMarks(
      marks,
      spec.name,
      getOperationId(spec, first),
      getOperationId(spec, end),
    ),
  };
}

export function sumTallies(tallies: readonly RequestTally[]): RequestTally {
  const sum = (getCount: (tally: RequestTally) => number) =>
    tallies.reduce((total, tally) => total + getCount(tally), 0);
  return {
    offered: sum(({ offered }) => offered),
    ok: sum(({ ok }) => ok),
    reads: sum(({ reads }) => reads),
    violations: sum(({ violations }) => violations),
  };
}

/**
 * A client's requests that were scheduled in a time range, as request numbers (`first`, `end`) and
 * as indexes into `done` (`start`, `stop`). Ends are exclusive. Requests scheduled while the client
 * was waiting have no record but are included, because availability divides by what the open loop
 * scheduled.
 */
export interface RequestRange {
  readonly client: LaneClientState;
  readonly first: number;
  readonly end: number;
  readonly start: number;
  readonly stop: number;
  /** Number of the open request, if it is in the range. It counts only once it has ended. */
  readonly open: number | null;
}

/** Returns the range of requests scheduled in [from, to]. */
export function getRequestRange(client: LaneClientState, from: Micros, to: Micros): RequestRange {
  const { spec, done, open } = client;
  const first = countScheduledUntil(spec, from - 1);
  const end = Math.max(first, countScheduledUntil(spec, to));
  const isOpen = open !== null && open.number >= first && open.number < end;
  return {
    client,
    first,
    end,
    start: findRecordIndex(done, first),
    stop: findRecordIndex(done, end),
    open: isOpen ? open.number : null,
  };
}

/**
 * Returns the index of the first record whose request number is at least `first`. Records are
 * sorted by number.
 */
export function findRecordIndex(done: LaneClientState['done'], first: number): number {
  return countBelow(getRecordColumns(done).numbers, done.length, first);
}

/**
 * Nearest-rank percentile: the smallest value that at least this share of the values does not
 * exceed.
 */
export function getPercentile(values: readonly number[], share: number): number | null {
  return getSortedPercentile(Float64Array.from(values).sort(), share);
}

/** Nearest-rank percentile of values that are already sorted. */
export function getSortedPercentile(sorted: Float64Array, share: number): number | null {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? null;
}
