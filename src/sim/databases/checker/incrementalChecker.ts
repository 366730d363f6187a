/** Checks linearizability incrementally, while a history grows. */

import { AppendList } from '../../base/kernel/appendList';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { CheckedHistory } from './checkHistory';
import { getEndTime, getRelevantOps, toValueKey } from './encoding';
import {
  expandConfigs,
  groupByEffect,
  type RegisterConfig,
  settleOperation,
} from './expandConfigs';
import type { HistoryProblem } from './parseHistory';
import { DEFAULT_SEARCH_BUDGET, searchLinearization } from './search';
import {
  type ClusterEvidence,
  type EngineStep,
  getHorizon,
  type HistoryOperation,
  type Linearizability,
  type LinearizabilityViolation,
  type Observation,
  type RegisterValue,
} from './types';

/** Checker state for one key. It is immutable, so checking can continue from an older state. */
export interface IncrementalState {
  /**
   * Verdict so far. Open operations count as indeterminate. A false or unknown verdict is final.
   */
  readonly verdict: Linearizability;
  readonly violation: LinearizabilityViolation | null;
  readonly initial: RegisterValue;
  readonly configsMax: number;
  /** The zone test while every value identifies its write; after that, sets of configurations. */
  readonly engine: ZoneEngine | ConfigSetEngine;
  /** All ended operations, kept for switching engines. */
  readonly ended: AppendList<HistoryOperation>;
}

/** More configurations cost more per operation; fewer cause more searches of the full history. */
const DEFAULT_MAX_CONFIGS = 8;

/**
 * Creates the state before the first operation. At most `maxConfigs` configurations are kept when
 * zones do not suffice.
 */
export function createIncrementalState(
  initial: RegisterValue,
  maxConfigs = DEFAULT_MAX_CONFIGS,
): IncrementalState {
  return {
    configsMax: maxConfigs,
    verdict: true,
    violation: null,
    initial,
    engine: createZoneEngine(initial),
    ended: AppendList.of(),
  };
}

/**
 * Continues with the key's operations that ended since the last observation (answered, failed, or
 * given up as `info`) and all those open at `now` (with outcome `info` and a null `ret`). Both
 * lists must be complete up to and including `now`, which never decreases. Any later call must be
 * after `now`.
 */
export function observeOperations(
  state: IncrementalState,
  newlyEnded: readonly HistoryOperation[],
  open: readonly HistoryOperation[],
  now: number,
): IncrementalState {
  if (state.verdict !== true) return state;
  const ended = state.ended.append(...newlyEnded);
  const observation = { newlyEnded, open, now };
  let step: EngineStep<ZoneEngine | ConfigSetEngine> =
    state.engine.kind === 'zones'
      ? observeZones(state.engine, observation)
      : observeSets(state.engine, observation);
  const fullObservation = { newlyEnded: ended.slice(), open, now };
  if ('cannot' in step && step.cannot === 'ambiguous')
    step = observeSets(createSetEngine(state.initial, state.configsMax), fullObservation);
  if ('cannot' in step) step = searchFullHistory(state, fullObservation);
  if ('cannot' in step) return { ...state, ended, verdict: 'unknown' };
  if ('violation' in step)
    return { ...state, ended, verdict: false, violation: { ...step.violation, at: now } };
  return { ...state, ended, engine: step.engine };
}

/**
 * When the configuration sets overflow, searches the full history for one legal order and restarts
 * the sets from it.
 */
function searchFullHistory(
  { initial, configsMax }: IncrementalState,
  observation: Observation,
): EngineStep<ConfigSetEngine> {
  const ops = getRelevantOps([...observation.newlyEnded, ...observation.open]);
  const { linearizable, certificate } = searchLinearization(ops, initial, {
    budget: DEFAULT_SEARCH_BUDGET,
  });
  const last = observation.newlyEnded.at(-1);
  if (linearizable === false && last !== undefined)
    return { violation: { op: last.id, certificate } };
  if (certificate.kind !== 'witness') return { cannot: 'too many configurations' };
  const byId = new Map(ops.map((op) => [op.id, op]));
  const order = certificate.order.flatMap(({ op }) => byId.get(op) ?? []);
  return {
    engine: createSetEngineFromOrder(order, { initial, maxConfigs: configsMax, observation }),
  };
}

/**
 * Just-in-time linearization (Lowe 2017; Knossos' `linear`) of a growing history, for any values
 * and cas. It keeps all configurations that the past allows: the register's value, and which
 * unsettled operations have taken effect. At a quiescent point this is a set of values and of used
 * unanswered writes. An ended operation is settled as soon as no open operation can have been
 * called before its end, so the clients never need to pause together.
 */
interface ConfigSetEngine {
  readonly kind: 'sets';
  readonly configs: readonly RegisterConfig[];
  /** Answered operations that may be concurrent with one that is still open. */
  readonly unsettled: readonly HistoryOperation[];
  /** Operations that were never answered, sorted by call. They stay open forever. */
  readonly pending: readonly HistoryOperation[];
  /**
   * True if configurations were dropped. Each remaining one still proves linearizability, but an
   * empty set then proves nothing.
   */
  readonly isPartial: boolean;
  /**
   * Maximum number of configurations. Unanswered operations that may or may not have taken effect
   * multiply them.
   */
  readonly configsMax: number;
}

function createSetEngine(initial: RegisterValue, maxConfigs: number): ConfigSetEngine {
  return {
    kind: 'sets',
    configs: [{ value: initial, taken: [] }],
    unsettled: [],
    pending: [],
    isPartial: false,
    configsMax: maxConfigs,
  };
}

function observeSets(sets: ConfigSetEngine, observation: Observation): EngineStep<ConfigSetEngine> {
  const { newlyEnded, open } = observation;
  const answered = newlyEnded.filter(({ outcome }) => outcome === 'ok');
  const pending = sortByCall([...sets.pending, ...newlyEnded.filter(isPending)]);
  const unsettled = [...sets.unsettled, ...answered].sort((a, b) => getEndTime(a) - getEndTime(b));
  const horizon = getHorizon(observation);
  const settledCount = unsettled.filter((op) => getEndTime(op) < horizon).length;

  const past = settleEnded({ ...sets, ends: unsettled, count: settledCount, pending });
  if (!('configs' in past)) return past;
  const rest = unsettled.slice(settledCount);
  // Open operations may or may not have taken effect. Open reads have no value yet.
  const possiblyApplied = sortByCall([...pending, ...open.filter(({ f }) => f !== 'read')]);
  const present = settleEnded({
    ...sets,
    ...past,
    ends: rest,
    count: rest.length,
    pending: possiblyApplied,
  });
  if (!('configs' in present)) return present;
  const { isPartial } = past;
  return {
    engine: { ...sets, unsettled: rest, isPartial, ...dropSpentPending(past.configs, pending) },
  };
}

function isPending({ outcome, f }: HistoryOperation): boolean {
  return outcome === 'info' && f !== 'read';
}

function sortByCall(ops: readonly HistoryOperation[]): HistoryOperation[] {
  return [...ops].sort((a, b) => a.call - b.call || a.id - b.id);
}

interface SettleInput {
  readonly configs: readonly RegisterConfig[];
  readonly isPartial: boolean;
  /** Ended operations, sorted by end time. */
  readonly ends: readonly HistoryOperation[];
  /** Number of them to process. */
  readonly count: number;
  readonly pending: readonly HistoryOperation[];
  readonly configsMax: number;
}

function settleEnded({
  configs,
  isPartial,
  ends,
  count,
  pending,
  configsMax,
}: SettleInput): EngineStep<ConfigSetEngine> | Pick<ConfigSetEngine, 'configs' | 'isPartial'> {
  const called = sortByCall(ends);
  const running = new Set<HistoryOperation>();
  const optional = groupByEffect(pending);
  let current = { configs, isPartial };
  let next = 0;
  for (const op of ends.slice(0, count)) {
    const isCalled = ({ call }: HistoryOperation) => call <= getEndTime(op);
    for (
      let started = called[next];
      started !== undefined && isCalled(started);
      started = called[next]
    ) {
      running.add(started);
      next += 1;
    }
    const expanded = expandConfigs(current.configs, {
      target: op,
      required: [...running],
      optional,
      maxConfigs: configsMax,
    });
    running.delete(op);
    const all = settleOperation(expanded.configs, op, pending);
    const kept = [...all].sort((a, b) => a.taken.length - b.taken.length).slice(0, configsMax);
    current = {
      configs: kept,
      isPartial: current.isPartial || !expanded.isComplete || kept.length < all.length,
    };
    if (kept.length > 0) continue;
    return current.isPartial
      ? { cannot: 'too many configurations' }
      : { violation: { op: op.id, certificate: null } };
  }
  return current;
}

/**
 * Restarts from a legal order found by the full search, using the configuration after the last
 * settled operation. The observation must contain all ended operations.
 */
function createSetEngineFromOrder(
  order: readonly HistoryOperation[],
  {
    initial,
    maxConfigs,
    observation,
  }: {
    readonly initial: RegisterValue;
    readonly maxConfigs: number;
    readonly observation: Observation;
  },
): ConfigSetEngine {
  const { newlyEnded } = observation;
  const horizon = getHorizon(observation);
  const isSettled = (op: HistoryOperation) => getEndTime(op) < horizon;
  const past = order.slice(0, order.findLastIndex(isSettled) + 1);
  const answered = newlyEnded.filter(({ outcome }) => outcome === 'ok');
  return {
    kind: 'sets',
    configs: [
      {
        value: past.reduce(getValueAfter, initial),
        taken: past
          .filter((op) => !isSettled(op))
          .map(({ id }) => id)
          .sort((a, b) => a - b),
      },
    ],
    unsettled: answered
      .filter((op) => !isSettled(op))
      .sort((a, b) => getEndTime(a) - getEndTime(b)),
    pending: sortByCall(newlyEnded.filter(isPending)),
    isPartial: true,
    configsMax: maxConfigs,
  };
}

function getValueAfter(
  current: RegisterValue,
  { f, value = null, to = null, swapped }: HistoryOperation,
): RegisterValue {
  return f === 'write' ? value : f === 'cas' && swapped !== false ? to : current;
}

/** An unanswered operation that every configuration has used carries no more information. */
function dropSpentPending(
  configs: readonly RegisterConfig[],
  pending: readonly HistoryOperation[],
): Pick<ConfigSetEngine, 'configs' | 'pending'> {
  const spent = new Set(
    pending.map(({ id }) => id).filter((id) => configs.every(({ taken }) => taken.includes(id))),
  );
  if (spent.size === 0) return { configs, pending };
  return {
    configs: configs.map(({ value, taken }) => ({
      value,
      taken: taken.filter((id) => !spent.has(id)),
    })),
    pending: pending.filter(({ id }) => !spent.has(id)),
  };
}

/**
 * A cluster without its list of reads. The zone test needs only its first end and its last call.
 */
interface ZoneCluster {
  readonly value: RegisterValue;
  readonly write: HistoryOperation | null;
  readonly end: number;
  readonly endsFirst: number | null;
  readonly call: number;
  readonly calledLast: number | null;
}

/**
 * The zone test on a growing history. Two clusters cross if each one's first end precedes the
 * other's last call, which covers all three cases of Gibbons & Korach. A changed cluster is
 * compared with the clusters whose first end is since the horizon, and with the two latest calls
 * among all older ones. Anything that ends later was called after all of those had ended, so a
 * third cannot matter.
 */
interface ZoneEngine {
  readonly kind: 'zones';
  /** Keyed by `toValueKey`. */
  readonly clusters: SortedMap<ZoneCluster>;
  /** Clusters whose first end is at or after the horizon. */
  readonly recent: readonly ZoneCluster[];
  /** The two older clusters with the latest calls, latest first. */
  readonly latest: readonly ZoneCluster[];
  readonly horizon: number;
}

function createZoneEngine(initial: RegisterValue): ZoneEngine {
  const start = Number.NEGATIVE_INFINITY;
  const cluster = {
    value: initial,
    write: null,
    end: start,
    endsFirst: null,
    call: start,
    calledLast: null,
  };
  const key = toValueKey(initial);
  return {
    kind: 'zones',
    clusters: SortedMap.of([[key, cluster]]),
    recent: [],
    latest: [cluster],
    horizon: start,
  };
}

function observeZones(zones: ZoneEngine, observation: Observation): EngineStep<ZoneEngine> {
  const { newlyEnded, open } = observation;
  if ([...newlyEnded, ...open].some(({ f, outcome }) => f === 'cas' && outcome !== 'fail'))
    return { cannot: 'ambiguous' };
  const zonesWithWrites = withWrites(zones, [...newlyEnded, ...open]);
  if (zonesWithWrites === null) return { cannot: 'ambiguous' };
  let next = zonesWithWrites;
  for (const op of [...newlyEnded].sort((a, b) => getEndTime(a) - getEndTime(b))) {
    if (op.outcome === 'info') continue;
    const step = op.outcome === 'fail' ? handleFailedOp(next, op) : handleEndedOp(next, op);
    if (!('engine' in step)) return step;
    next = step.engine;
  }
  return { engine: advanceHorizon(next, getHorizon(observation)) };
}

/** Adds the new writes. Returns null if a value no longer identifies its write. */
function withWrites(zones: ZoneEngine, ops: readonly HistoryOperation[]): ZoneEngine | null {
  let { clusters } = zones;
  for (const op of ops) {
    if (op.f !== 'write' || op.outcome === 'fail') continue;
    const key = toValueKey(op.value ?? null);
    const existing = clusters.get(key);
    if (existing !== undefined) {
      if (existing.write?.id !== op.id) return null;
      continue;
    }
    const end = Number.POSITIVE_INFINITY;
    const cluster = {
      value: op.value ?? null,
      write: op,
      end,
      endsFirst: null,
      call: op.call,
      calledLast: op.id,
    };
    clusters = clusters.with(key, cluster);
  }
  return { ...zones, clusters };
}

/**
 * A failed write had no effect, so its value is free again. It is a violation if the value was
 * read.
 */
function handleFailedOp(zones: ZoneEngine, op: HistoryOperation): EngineStep<ZoneEngine> {
  const key = toValueKey(op.value ?? null);
  const cluster = zones.clusters.get(key);
  if (op.f !== 'write' || cluster?.write?.id !== op.id) return { engine: zones };
  return cluster.endsFirst === null
    ? { engine: { ...zones, clusters: zones.clusters.without(key) } }
    : { violation: { op: op.id, certificate: { kind: 'unwritten', op: cluster.endsFirst } } };
}

function handleEndedOp(zones: ZoneEngine, op: HistoryOperation): EngineStep<ZoneEngine> {
  const key = toValueKey(op.value ?? null);
  const before = zones.clusters.get(key);
  if (before === undefined)
    return { violation: { op: op.id, certificate: { kind: 'unwritten', op: op.id } } };
  const { write } = before;
  if (op.f === 'read' && write !== null && getEndTime(op) < write.call)
    return {
      violation: { op: op.id, certificate: { kind: 'early', read: op.id, write: write.id } },
    };
  const cluster = addToCluster(before, op);
  const crosses = (other: ZoneCluster) =>
    other.value !== cluster.value && other.end < cluster.call && cluster.end < other.call;
  const crossed = zones.latest.find(crosses) ?? zones.recent.find(crosses);
  if (crossed !== undefined) {
    const certificate = {
      kind: 'crossing',
      first: toEvidence(crossed),
      second: toEvidence(cluster),
    } as const;
    return { violation: { op: op.id, certificate } };
  }
  const next = { ...zones, clusters: zones.clusters.with(key, cluster) };
  if (cluster.end < zones.horizon) return { engine: withLatest(next, [cluster]) };
  const others = zones.recent.filter(({ value }) => value !== cluster.value);
  return { engine: { ...next, recent: [...others, cluster] } };
}

function addToCluster(cluster: ZoneCluster, op: HistoryOperation): ZoneCluster {
  const isFirst = getEndTime(op) < cluster.end;
  const isLast = op.call > cluster.call;
  return {
    ...cluster,
    end: isFirst ? getEndTime(op) : cluster.end,
    endsFirst: isFirst ? op.id : cluster.endsFirst,
    call: isLast ? op.call : cluster.call,
    calledLast: isLast ? op.id : cluster.calledLast,
  };
}

/**
 * Of the clusters whose first end precedes the new horizon, keeps the two with the latest calls.
 */
function advanceHorizon(zones: ZoneEngine, horizon: number): ZoneEngine {
  const old = zones.recent.filter(({ end }) => end < horizon);
  const recent = zones.recent.filter(({ end }) => end >= horizon);
  return withLatest({ ...zones, recent, horizon }, old);
}

function withLatest(zones: ZoneEngine, changed: readonly ZoneCluster[]): ZoneEngine {
  if (changed.length === 0) return zones;
  const values = new Set(changed.map(({ value }) => value));
  const all = [...zones.latest.filter(({ value }) => !values.has(value)), ...changed];
  // The initial value's call may be −∞, and −∞ − −∞ is NaN.
  all.sort((a, b) => (a.call === b.call ? 0 : b.call - a.call));
  return { ...zones, latest: all.slice(0, 2) };
}

function toEvidence({ value, write, endsFirst, calledLast }: ZoneCluster): ClusterEvidence {
  return { value, write: write?.id ?? null, endsFirst, calledLast };
}

/** A request to check a file of histories in the background. */
export interface CheckRequest {
  readonly text: string;
  /** Maximum number of configurations that the search may visit per key. */
  readonly budget: number;
}

/** Progress messages of a check. `problems`, `done` and `failed` are final. */
export type CheckProgress =
  | { readonly kind: 'problems'; readonly problems: readonly HistoryProblem[] }
  | { readonly kind: 'started'; readonly count: number }
  | { readonly kind: 'judged'; readonly history: CheckedHistory }
  | { readonly kind: 'done' }
  /** The checker crashed, for example by running out of memory. */
  | { readonly kind: 'failed'; readonly message: string };
