/** Generates random register histories for fuzzing the consistency checkers. */

import { randomFraction, randomInteger } from '../../src/sim/base/kernel/random';
import type {
  HistoryOperation,
  OperationHistory,
  RegisterValue,
} from '../../src/sim/databases/checker/types';

interface HistoryShape {
  readonly opsMax: number;
  readonly clients: number;
  readonly keys: number;
  /** Every write has a distinct value, and there is no cas. */
  readonly unique: boolean;
  /** The fraction of operations that get no response. */
  readonly lost: number;
}

const VALUE_COUNT = 3;

/**
 * Each operation takes effect at one instant in its interval, or not at all if its outcome allows.
 * In about half of the histories, some results are then falsified. Times come from a small range,
 * so they often coincide.
 */
export function randomHistory(seed: number, shape: HistoryShape): OperationHistory {
  const random = createHistoryRandom(seed);
  const intervals = planOperations(random, shape);
  const truthful = executePlans(intervals, random);
  const falsified = random.chance(0.5) ? falsify(truthful, random) : truthful;
  return { initial: 0, ops: falsified };
}

interface HistoryRandom {
  integer(min: number, max: number): number;
  chance(probability: number): boolean;
}

export function createHistoryRandom(seed: number): HistoryRandom {
  let n = 0;
  const next = () => {
    n += 1;
    return n;
  };
  return {
    integer: (min, max) => randomInteger(seed, 'history', next(), { min, max }),
    chance: (probability) => randomFraction(seed, 'history', next()) < probability,
  };
}

type PlannedOperation = HistoryOperation & { readonly ret: number; readonly takesEffect: boolean };

function planOperations(
  random: HistoryRandom,
  { opsMax, clients, keys, unique, lost }: HistoryShape,
): PlannedOperation[] {
  const count = random.integer(1, opsMax);
  const clientStates = Array.from({ length: clients }, (_, i) => ({
    name: `c${i}`,
    at: random.integer(0, 3),
  }));
  const plans: PlannedOperation[] = [];
  for (let id = 0; id < count; id += 1) {
    const client = clientStates[random.integer(0, clientStates.length - 1)];
    if (client === undefined) break;
    const call = client.at + random.integer(0, 2);
    const ret = call + random.integer(0, 6);
    const f = random.chance(0.5) ? 'read' : !unique && random.chance(0.5) ? 'cas' : 'write';
    const outcome = random.chance(lost) ? 'info' : random.chance(0.1) ? 'fail' : 'ok';
    plans.push({
      id,
      client: client.name,
      key: `k${random.integer(1, keys)}`,
      f,
      ...(f === 'write' ? { value: unique ? id + 1 : random.integer(0, VALUE_COUNT - 1) } : {}),
      ...(f === 'cas'
        ? { from: random.integer(0, VALUE_COUNT - 1), to: random.integer(0, VALUE_COUNT - 1) }
        : {}),
      call,
      ret,
      outcome,
      takesEffect: outcome === 'ok' || (outcome === 'info' && random.chance(0.6)),
    });
    client.at = ret + random.integer(0, 1);
    if (outcome === 'info') client.name = `c${clients + id}`;
  }
  return plans;
}

/** Applies each operation at a random instant in its interval and records its result. */
function executePlans(
  plans: readonly PlannedOperation[],
  random: HistoryRandom,
): HistoryOperation[] {
  const maxLateness = 12;
  const instants = plans.map(({ call, ret, outcome }) =>
    random.integer(call, outcome === 'info' ? ret + maxLateness : ret),
  );
  const order = plans
    .map((_, i) => i)
    .sort((a, b) => (instants[a] ?? 0) - (instants[b] ?? 0) || a - b);
  const registers = new Map<string, RegisterValue>();
  const ops: HistoryOperation[] = [];
  for (const i of order) {
    const plan = plans[i];
    if (plan === undefined) continue;
    const { takesEffect, ...op } = plan;
    const registerValue = registers.get(op.key) ?? 0;
    const swaps = op.f === 'cas' && op.from === registerValue;
    if (takesEffect && op.f === 'write') registers.set(op.key, op.value ?? null);
    if (takesEffect && swaps) registers.set(op.key, op.to ?? null);
    ops.push({
      ...op,
      ...(op.f === 'read' && op.outcome === 'ok' ? { value: registerValue } : {}),
      ...(op.f === 'cas' && op.outcome === 'ok' ? { swapped: swaps } : {}),
      ret: op.outcome === 'info' ? null : op.ret,
    });
  }
  return ops.sort((a, b) => a.id - b.id);
}

function falsify(ops: readonly HistoryOperation[], random: HistoryRandom): HistoryOperation[] {
  const values = [
    0,
    ...ops.flatMap(({ f, value, to }) => (f === 'read' ? [] : [value ?? to ?? 0])),
  ];
  return ops.map((op) => {
    if (op.outcome !== 'ok' || !random.chance(0.3)) return op;
    if (op.f === 'read') return { ...op, value: values[random.integer(0, values.length - 1)] ?? 0 };
    return op.f === 'cas' ? { ...op, swapped: !(op.swapped ?? false) } : op;
  });
}
