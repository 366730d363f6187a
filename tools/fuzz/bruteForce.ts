import {
  getEndTime,
  getRelevantOps,
  groupOpsByKey,
} from '../../src/sim/databases/checker/encoding';
import type {
  HistoryOperation,
  OperationHistory,
  RegisterValue,
} from '../../src/sim/databases/checker/types';

/**
 * Reference checkers that try every order of the operations, without memoization or shortcuts, so
 * they suit only tiny histories. They share nothing with the real checkers except which operations
 * count and when they end.
 */
export function isLinearizable({ ops, initial }: OperationHistory): boolean {
  return groupOpsByKey(getRelevantOps(ops)).every(([, keyOps]) =>
    hasLegalOrder(keyOps, initial, (first, second) => getEndTime(first) < second.call),
  );
}

export function isSequential({ ops, initial }: OperationHistory): boolean {
  return hasLegalOrder(
    getRelevantOps(ops),
    initial,
    (first, second) =>
      first.client === second.client && first.call <= second.call && first.id < second.id,
  );
}

type Precedes = (first: HistoryOperation, second: HistoryOperation) => boolean;

function hasLegalOrder(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
  precedes: Precedes,
): boolean {
  return tryOrders(ops, new Map(), initial, precedes);
}

function tryOrders(
  remaining: readonly HistoryOperation[],
  registers: ReadonlyMap<string, RegisterValue>,
  initial: RegisterValue,
  precedes: Precedes,
): boolean {
  if (remaining.every(({ outcome }) => outcome === 'info')) return true;
  return remaining.some((op) => {
    const others = remaining.filter((other) => other !== op);
    if (others.some((other) => other.outcome === 'ok' && precedes(other, op))) return false;
    const registerValue = registers.has(op.key) ? (registers.get(op.key) ?? null) : initial;
    const nextValue = applyOperation(op, registerValue);
    if (nextValue === undefined) return false;
    return tryOrders(others, new Map(registers).set(op.key, nextValue), initial, precedes);
  });
}

/**
 * Returns the register's new value, or undefined if the operation's result contradicts the old one.
 */
function applyOperation(
  { f, value = null, from = null, to = null, swapped }: HistoryOperation,
  registerValue: RegisterValue,
) {
  if (f === 'write') return value;
  if (f === 'read') return value === registerValue ? registerValue : undefined;
  if (swapped === false) return from === registerValue ? undefined : registerValue;
  return from === registerValue ? to : undefined;
}
