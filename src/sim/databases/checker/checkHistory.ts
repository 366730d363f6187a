/** Checks a complete history for linearizability, with the zone test or a search. */

import { bisect } from '../../base/kernel/lists';
import { type Anomalies, type AnomalyEvidence, labelReads, type Staleness } from './anomalies';
import { getEndTime, getRelevantOps, groupOpsByKey, hasUniqueWrites } from './encoding';
import { DEFAULT_SEARCH_BUDGET, searchLinearization } from './search';
import type {
  Certificate,
  ClusterEvidence,
  HistoryOperation,
  KeyCheckResult,
  Linearizability,
  LinearizationPoint,
  OperationHistory,
  RegisterValue,
} from './types';

interface CheckOptions {
  /** `auto` uses the zone test where it is exact; `search` always searches. */
  readonly engine?: 'auto' | 'search';
  /** Maximum number of configurations that the search may visit per key. */
  readonly budget?: number;
  /** Polled periodically. True ends the search of a key with `unknown`. */
  readonly shouldStop?: () => boolean;
  /** Called before each key, with the number of keys that are done. */
  readonly onKey?: (done: number, count: number) => void;
}

/** The result for a whole history. */
export interface HistoryCheckResult {
  readonly linearizable: Linearizability;
  /** Keys that have no legal order, in byte order. */
  readonly violatingKeys: readonly string[];
  /** Null if values do not identify their writes: there is a cas, or a value is written twice. */
  readonly anomalies: Anomalies | null;
  /** Staleness of each stale read; null when `anomalies` is. */
  readonly staleness: readonly Staleness[] | null;
  /**
   * For each read in `stale` and `inversion`, the operations that it contradicts; null when
   * `anomalies` is.
   */
  readonly culprits: readonly AnomalyEvidence[] | null;
  /** By key, in byte order. Keys without a relevant operation are omitted. */
  readonly keys: readonly KeyCheckResult[];
}

/** Checks a history key by key and labels its reads. */
export function checkHistory(
  history: OperationHistory,
  options: CheckOptions = {},
): HistoryCheckResult {
  const keys = checkKeys(history, options);
  const labels = labelReads(history);
  return {
    linearizable: combineCheckResults(keys),
    violatingKeys: keys.filter(({ linearizable }) => linearizable === false).map(({ key }) => key),
    anomalies: labels?.anomalies ?? null,
    staleness: labels?.staleness ?? null,
    culprits: labels?.culprits ?? null,
    keys,
  };
}

/** Returns only the verdicts, without labels. */
export function checkKeys(
  { ops, initial }: OperationHistory,
  options: CheckOptions = {},
): KeyCheckResult[] {
  return groupOpsByKey(getRelevantOps(ops)).map(([key, keyOps], i, { length }) => {
    options.onKey?.(i, length);
    return checkKey(key, keyOps, initial, options);
  });
}

function checkKey(
  key: string,
  ops: readonly HistoryOperation[],
  initial: OperationHistory['initial'],
  { engine = 'auto', budget = DEFAULT_SEARCH_BUDGET, shouldStop }: CheckOptions,
): KeyCheckResult {
  if (engine === 'auto' && hasUniqueWrites(ops, initial)) {
    const certificate = checkZones(ops, initial);
    const linearizable = certificate.kind === 'witness';
    return { key, linearizable, engine: 'zones', certificate, configurations: 0 };
  }
  const limits = shouldStop === undefined ? { budget } : { budget, shouldStop };
  return { key, engine: 'search', ...searchLinearization(ops, initial, limits) };
}

/** One non-linearizable key makes the result false. Otherwise one unknown key makes it unknown. */
function combineCheckResults(keys: readonly KeyCheckResult[]): Linearizability {
  if (keys.some(({ linearizable }) => linearizable === false)) return false;
  return keys.some(({ linearizable }) => linearizable === 'unknown') ? 'unknown' : true;
}

/** Returns the largest number of versions, and the longest time, by which a read was stale. */
export function getMaxStaleness(staleness: readonly Staleness[]) {
  const versions = staleness.reduce((max, read) => Math.max(max, read.versionsBehind), 0);
  const time = staleness.reduce((max, read) => Math.max(max, read.staleForMs), 0);
  // A difference of fractions has rounding noise in its last digits.
  return { versions, time: Number(time.toFixed(6)) };
}

/** A checked history with the data needed to report on it. */
export interface CheckedHistory
  extends Pick<OperationHistory, 'initial' | 'timeUnit' | 'assumptions'> {
  /** Index among the histories in its file, from 0. */
  readonly position: number;
  readonly id: string;
  readonly operations: number;
  readonly clients: number;
  readonly verdict: HistoryCheckResult;
  /** The operations that the certificates and the first labels refer to. */
  readonly mentioned: readonly HistoryOperation[];
}

/** Number of anomalous reads that are reported individually. */
const MAX_REPORTED_READS = 5;

/**
 * `budget` is the maximum number of configurations per key. `position` names a history that has no
 * ID.
 */
export function checkHistoryForReport(
  history: OperationHistory,
  budget: number,
  position: number,
): CheckedHistory {
  const { ops, ...description } = history;
  const verdict = checkHistory(history, { budget });
  const culprits = verdict.culprits?.slice(0, MAX_REPORTED_READS) ?? null;
  const ids = new Set([
    ...verdict.keys.flatMap(({ certificate }) => getCertificateOpIds(certificate)),
    ...(culprits ?? []).flatMap(({ read, missed, seenBy }) => [read, missed, seenBy]),
  ]);
  return {
    ...description,
    position,
    id: history.id ?? `history ${position + 1}`,
    operations: ops.length,
    clients: new Set(ops.map(({ client }) => client)).size,
    verdict: { ...verdict, culprits },
    mentioned: ops.filter(({ id }) => ids.has(id)),
  };
}

function getCertificateOpIds(certificate: Certificate): readonly (number | null)[] {
  switch (certificate.kind) {
    case 'witness':
      return [];
    case 'unwritten':
      return [certificate.op];
    case 'early':
      return [certificate.read, certificate.write];
    case 'crossing':
      return [certificate.first, certificate.second].flatMap(({ endsFirst, calledLast }) => [
        endsFirst,
        calledLast,
      ]);
    case 'stuck':
    case 'exhausted':
      return [certificate.blocked];
  }
}

/**
 * The zone test (Gibbons & Korach 1997), O(n log n). It is exact if every write of the key has a
 * distinct value and there is no cas. Takes the relevant operations of one key.
 */
function checkZones(ops: readonly HistoryOperation[], initial: RegisterValue): Certificate {
  const grouped = buildClusters(ops, initial);
  if ('conflict' in grouped) return grouped.conflict;
  // An unanswered write that was never read need not have happened, and an unread initial value
  // constrains nothing.
  const clusters = grouped.clusters.filter(({ write, end, reads }) =>
    write === null ? reads.length > 0 : end < Number.POSITIVE_INFINITY,
  );
  const forward = clusters.filter(isForwardZone).sort((a, b) => a.end - b.end);
  const conflict = findForwardOverlap(forward);
  if (conflict !== null) return conflict;
  const anchorTimes = new Map<ValueCluster, number>();
  for (const cluster of clusters) {
    if (isForwardZone(cluster)) {
      anchorTimes.set(cluster, cluster.end);
      continue;
    }
    const surrounding = findLastStartingBefore(forward, cluster.call);
    if (surrounding !== undefined && cluster.end < surrounding.call)
      return createCrossingCertificate(surrounding, cluster);
    anchorTimes.set(cluster, Math.max(cluster.call, surrounding?.call ?? cluster.call));
  }
  return { kind: 'witness', order: buildLinearization(anchorTimes) };
}

function isForwardZone({ end, call }: ValueCluster): boolean {
  return end < call;
}

/** Two forward zones that overlap: each value would have to come before the other. */
function findForwardOverlap(forward: readonly ValueCluster[]): Certificate | null {
  for (let i = 1; i < forward.length; i += 1) {
    const earlier = forward[i - 1];
    const later = forward[i];
    // Up to the first overlap the zones are disjoint, so comparing neighbors is enough.
    if (earlier !== undefined && later !== undefined && later.end < earlier.call)
      return createCrossingCertificate(earlier, later);
  }
  return null;
}

function createCrossingCertificate(first: ValueCluster, second: ValueCluster): Certificate {
  return { kind: 'crossing', first: toEvidence(first), second: toEvidence(second) };
}

/** The last of the disjoint forward zones that starts strictly before `at`: the only one that can surround it. */
function findLastStartingBefore(
  forward: readonly ValueCluster[],
  at: number,
): ValueCluster | undefined {
  return forward[bisect(forward.length, (i) => (forward[i]?.end ?? at) < at) - 1];
}

/**
 * Orders the clusters. A forward zone spans from its start to its end. The operations of a backward
 * zone all take effect at its anchor time, which is within all of them and not strictly inside any
 * forward zone.
 */
function buildLinearization(anchorTimes: ReadonlyMap<ValueCluster, number>): LinearizationPoint[] {
  const order = [...anchorTimes].sort(
    // At the same instant, a zone that ends comes before one that starts.
    ([a, atA], [b, atB]) =>
      compare(atA, atB) || Number(isForwardZone(a)) - Number(isForwardZone(b)),
  );
  return order.flatMap(([{ write, reads }, anchorTime]) => {
    const placed = [...reads]
      .sort((a, b) => a.call - b.call)
      .map(({ id, call }) => ({ op: id, at: Math.max(call, anchorTime) }));
    return write === null ? placed : [{ op: write.id, at: anchorTime }, ...placed];
  });
}

/** Compares without subtracting, because −∞ − −∞ is NaN. */
function compare(a: number, b: number): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/**
 * A value, its write and the reads that returned it. It is a forward zone if `end` < `call`,
 * otherwise a backward zone.
 */
interface ValueCluster {
  readonly value: RegisterValue;
  /** Null for the initial value, which is written before everything. */
  readonly write: HistoryOperation | null;
  readonly reads: HistoryOperation[];
  /**
   * Earliest end of its operations (f in the paper). −∞ for the initial value, ∞ while all are
   * unanswered.
   */
  end: number;
  endsFirst: HistoryOperation | null;
  /** Latest call of its operations (s in the paper). */
  call: number;
  calledLast: HistoryOperation | null;
}

type ClusterResult =
  | { readonly clusters: readonly ValueCluster[] }
  | { readonly conflict: Certificate };

/**
 * Groups one key's relevant operations, whose writes are unique, into clusters. The initial value's
 * cluster comes first.
 */
function buildClusters(ops: readonly HistoryOperation[], initial: RegisterValue): ClusterResult {
  const clusters = new Map<RegisterValue, ValueCluster>([[initial, createInitialCluster(initial)]]);
  for (const op of ops)
    if (op.f === 'write') clusters.set(op.value ?? null, createWriteCluster(op, op.value ?? null));
  for (const op of ops) {
    if (op.f !== 'read') continue;
    const cluster = clusters.get(op.value ?? null);
    if (cluster === undefined) return { conflict: { kind: 'unwritten', op: op.id } };
    const { write } = cluster;
    if (write !== null && getEndTime(op) < write.call)
      return { conflict: { kind: 'early', read: op.id, write: write.id } };
    addRead(cluster, op);
  }
  return { clusters: [...clusters.values()] };
}

function createInitialCluster(value: RegisterValue): ValueCluster {
  const end = Number.NEGATIVE_INFINITY;
  return { value, write: null, reads: [], end, endsFirst: null, call: end, calledLast: null };
}

function createWriteCluster(write: HistoryOperation, value: RegisterValue): ValueCluster {
  const end = getEndTime(write);
  return { value, write, reads: [], end, endsFirst: write, call: write.call, calledLast: write };
}

function addRead(cluster: ValueCluster, read: HistoryOperation): void {
  cluster.reads.push(read);
  if (getEndTime(read) < cluster.end) {
    cluster.end = getEndTime(read);
    cluster.endsFirst = read;
  }
  if (read.call > cluster.call) {
    cluster.call = read.call;
    cluster.calledLast = read;
  }
}

function toEvidence({ value, write, endsFirst, calledLast }: ValueCluster): ClusterEvidence {
  return {
    value,
    write: write?.id ?? null,
    endsFirst: endsFirst?.id ?? null,
    calledLast: calledLast?.id ?? null,
  };
}
