/** Cross-checks the consistency checkers against each other on random histories. */

import { checkHistory } from '../../src/sim/databases/checker/checkHistory';
import {
  createZones,
  observeOperations,
  type Zones,
} from '../../src/sim/databases/checker/incrementalChecker';
import type {
  HistoryOperation,
  KeyCheckResult,
  OperationHistory,
} from '../../src/sim/databases/checker/types';
import { isLinearizable, isSequential } from './bruteForce';
import { createHistoryRandom, randomHistory } from './randomHistory';
import { checkSequential } from './sequential';

/** The verdicts of several checkers on one history, which should all be equal. */
interface Comparison {
  readonly between: string;
  readonly verdicts: readonly unknown[];
  readonly history: OperationHistory;
}

interface ComparisonResult {
  /** Null if all agree. */
  readonly disagreement: Comparison | null;
  /** Whether any history was not linearizable. Agreement on "yes" alone would prove little. */
  readonly violated: boolean;
}

const COMPARISONS = [compareEnumeration, compareSequential, compareZones, compareLiveZones];
const BUDGET = 100_000;
/** The zones algorithm requires unique values. */
const UNIQUE_VALUES_SHAPE = { opsMax: 30, clients: 4, keys: 1, unique: true } as const;

/**
 * Alternates between few and many unanswered operations, where the checkers differ most from a
 * plain search.
 */
function getLostFraction(seed: number): number {
  return seed % 4 < 2 ? 0.2 : 0.5;
}

/** Runs all comparisons on the histories of one seed. */
export function compareCheckers(seed: number): ComparisonResult {
  let violated = false;
  for (const compare of COMPARISONS) {
    const comparison = compare(seed);
    violated ||= comparison.verdicts.includes(false);
    if (new Set(comparison.verdicts).size > 1) return { disagreement: comparison, violated };
  }
  return { disagreement: null, violated };
}

function compareEnumeration(seed: number): Comparison {
  const history = randomHistory(seed, {
    opsMax: 6,
    clients: 3,
    keys: 1 + (seed % 2),
    unique: false,
    lost: getLostFraction(seed),
  });
  const { linearizable, keys } = checkHistory(history, { engine: 'search', budget: BUDGET });
  const verdicts = [isLinearizable(history), linearizable];
  return {
    history,
    between: 'enumeration and search',
    verdicts: [...verdicts, ...findInvalidWitnesses(history, keys)],
  };
}

function compareSequential(seed: number): Comparison {
  const history = randomHistory(seed, {
    opsMax: 6,
    clients: 3,
    keys: 2,
    unique: false,
    lost: getLostFraction(seed),
  });
  const { sequential } = checkSequential(history, { budget: BUDGET, maxOps: 6 });
  return {
    history,
    between: 'enumeration and sequential search',
    verdicts: [isSequential(history), sequential],
  };
}

function compareZones(seed: number): Comparison {
  const history = randomHistory(seed, { ...UNIQUE_VALUES_SHAPE, lost: getLostFraction(seed) });
  const zones = checkHistory(history);
  const search = checkHistory(history, { engine: 'search', budget: BUDGET });
  const verdicts = [
    zones.linearizable,
    search.linearizable,
    ...findInvalidWitnesses(history, zones.keys),
  ];
  // An anomaly proves a violation, so a linearizable history must have none.
  const hasAnomalies = Object.values(zones.anomalies ?? {}).some((list) => list.length > 0);
  return {
    history,
    between: 'zones and search',
    verdicts: hasAnomalies ? [...verdicts, false] : verdicts,
  };
}

function compareLiveZones(seed: number): Comparison {
  // With the same seed, this would be the history of `compareZones`.
  const history = randomHistory(~seed, { ...UNIQUE_VALUES_SHAPE, lost: getLostFraction(seed) });
  return {
    history,
    between: 'live zones and zones',
    verdicts: compareLiveWithBatch(seed, history),
  };
}

/**
 * Checks every prefix with the live and the batch checker. Returns both verdicts at the first
 * difference, or at the end.
 */
function compareLiveWithBatch(
  seed: number,
  { ops, initial }: OperationHistory,
): readonly unknown[] {
  const random = createHistoryRandom(seed);
  const giveUpTimes = new Map(ops.map((op) => [op.id, op.call + random.integer(0, 10)]));
  const getEndTime = ({ id, ret }: HistoryOperation) => ret ?? giveUpTimes.get(id) ?? 0;
  const times = new Set(ops.flatMap((op) => [op.call, getEndTime(op)]));
  let live: Zones | null = createZones(initial);
  let verdicts: readonly unknown[] = [];
  for (const now of [...times].sort((a, b) => a - b)) {
    const called = ops.filter(({ call }) => call <= now);
    const open = called.filter((op) => getEndTime(op) > now).map(toPendingOperation);
    const newlyEnded = called.filter((op) => getEndTime(op) === now);
    live = live && observeOperations(live, newlyEnded, open, now);
    const prefix = [...called.filter((op) => getEndTime(op) <= now), ...open];
    const batch = checkHistory({ initial, ops: prefix }, { budget: BUDGET });
    verdicts = [batch.linearizable, live !== null];
    if (batch.linearizable !== (live !== null)) return verdicts;
  }
  return verdicts;
}

/** Keeps only what is known about an operation before it ends. */
function toPendingOperation({
  id,
  client,
  key,
  f,
  value,
  call,
}: HistoryOperation): HistoryOperation {
  const args = f === 'write' ? { value: value ?? null } : {};
  return { id, client, key, f, ...args, call, ret: null, outcome: 'info' };
}

/** Returns a message for each witness that is not a legal order. */
function findInvalidWitnesses(
  { ops, initial }: OperationHistory,
  keys: readonly KeyCheckResult[],
): string[] {
  return keys.flatMap(({ key, certificate }) => {
    if (certificate.kind !== 'witness') return [];
    const byId = new Map(ops.map((op) => [op.id, op]));
    const order = certificate.order.map(({ op, at }) => ({ op: byId.get(op), at }));
    let registerValue = initial;
    let last = Number.NEGATIVE_INFINITY;
    for (const { op, at } of order) {
      const end = op?.outcome === 'ok' ? (op.ret ?? at) : at;
      if (op === undefined || at < last || at < op.call || at > end)
        return [`${key}: instant ${at}`];
      last = at;
      const expected = op.f === 'read' ? op.value : op.f === 'cas' ? op.from : registerValue;
      if ((expected === registerValue) === (op.f === 'cas' && op.swapped === false))
        return [`${key}: ${op.id}`];
      if (op.f === 'write') registerValue = op.value ?? null;
      if (op.f === 'cas' && op.swapped !== false) registerValue = op.to ?? null;
    }
    const missing = ops.filter(
      (op) => op.key === key && op.outcome === 'ok' && !order.some((entry) => entry.op === op),
    );
    return missing.length > 0 ? [`${key}: without ${missing.length}`] : [];
  });
}
