/** Encodes histories for the search, and provides helpers that the checker's engines share. */

import type { AppendList } from '../../base/kernel/appendList';
import { bisect, groupByKey } from '../../base/kernel/lists';
import type { HistoryOperation, RegisterValue } from './types';

/**
 * An operation as the search sees it. Values are small integers, and `NO_VALUE` means
 * unconstrained.
 */
export interface EncodedOp {
  readonly source: HistoryOperation;
  readonly call: number;
  readonly end: number;
  /** Index of the operation's register. */
  readonly register: number;
  /** The value that the register must hold. */
  readonly needs: number;
  /** The value that the register must not hold, for a failed cas. */
  readonly refuses: number;
  /** The register's value afterward; `NO_VALUE` if the operation only observes. */
  readonly gives: number;
  /** True if the operation may never have taken effect. */
  readonly optional: boolean;
}

export const NO_VALUE = -1;

export interface EncodedHistory {
  readonly ops: readonly EncodedOp[];
  /** Initial value of each register. */
  readonly initial: readonly number[];
  /** Number of distinct value codes. */
  readonly codes: number;
}

/**
 * Encodes the relevant operations, with two sound reductions. Values that no operation reads or
 * expects share one code, since they are indistinguishable. Unanswered writes of such values are
 * dropped, unless a failed cas could need them.
 */
export function encodeHistory(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
): EncodedHistory {
  const registers = [...new Set(ops.map(({ key }) => key))].sort();
  const parts = registers.map((key) => {
    const keyOps = ops.filter((op) => op.key === key);
    const kept = keyOps.some(isFailedCas) ? keyOps : dropUnobservedOps(keyOps);
    return { kept, observedValues: getObservedValues(kept) };
  });
  let codes = 0;
  const encoders = parts.map(({ observedValues }) => {
    const codeByValue = new Map([...observedValues].map((value) => [value, codes++]));
    const otherCode = codes++;
    return (value: RegisterValue) => codeByValue.get(value) ?? otherCode;
  });
  return {
    ops: parts.flatMap(({ kept }, register) => {
      const encode = encoders[register];
      if (encode === undefined) return [];
      const keyOps = kept.map((op) => encodeOp(op, register, encode));
      return keyOps.filter(({ optional, gives }) => !optional || gives !== NO_VALUE);
    }),
    initial: encoders.map((encode) => encode(initial)),
    codes,
  };
}

function encodeOp(
  op: HistoryOperation,
  register: number,
  encode: (value: RegisterValue) => number,
): EncodedOp {
  const { f, value = null, from = null, to = null } = op;
  const base = {
    source: op,
    call: op.call,
    end: getEndTime(op),
    register,
    optional: isIndeterminate(op),
  };
  if (f === 'read') return { ...base, needs: encode(value), refuses: NO_VALUE, gives: NO_VALUE };
  if (f === 'write') return { ...base, needs: NO_VALUE, refuses: NO_VALUE, gives: encode(value) };
  if (isFailedCas(op)) return { ...base, needs: NO_VALUE, refuses: encode(from), gives: NO_VALUE };
  // A cas that writes the value it found changes nothing, so it is an observation.
  const gives = encode(from) === encode(to) ? NO_VALUE : encode(to);
  return { ...base, needs: encode(from), refuses: NO_VALUE, gives };
}

function isIndeterminate({ outcome }: HistoryOperation): boolean {
  return outcome === 'info';
}

export function isFailedCas({ f, swapped, outcome }: HistoryOperation): boolean {
  return f === 'cas' && outcome === 'ok' && swapped === false;
}

/** Returns the values that some operation reads or expects, in operation order. */
function getObservedValues(ops: readonly HistoryOperation[]): Set<RegisterValue> {
  return new Set(ops.flatMap(getExpectedValues));
}

function getExpectedValues({ f, value = null, from = null }: HistoryOperation): RegisterValue[] {
  return f === 'read' ? [value] : f === 'cas' ? [from] : [];
}

/**
 * Drops indeterminate operations whose value no operation observes. An indeterminate cas that is
 * kept makes its expected value observed in turn.
 */
function dropUnobservedOps(ops: readonly HistoryOperation[]): HistoryOperation[] {
  const needed = getObservedValues(ops.filter((op) => !isIndeterminate(op)));
  let open = ops.filter(isIndeterminate);
  const useful = new Set<HistoryOperation>();
  for (let hasGrown = true; hasGrown; ) {
    const observedOps = open.filter(({ f, value = null, to = null }) =>
      needed.has(f === 'cas' ? to : value),
    );
    for (const op of observedOps) {
      useful.add(op);
      for (const value of getExpectedValues(op)) needed.add(value);
    }
    open = open.filter((op) => !useful.has(op));
    hasGrown = observedOps.length > 0;
  }
  return ops.filter((op) => !isIndeterminate(op) || useful.has(op));
}

/**
 * Drops operations that carry no information: calls that certainly had no effect, and unanswered
 * reads.
 */
export function getRelevantOps(ops: readonly HistoryOperation[]): HistoryOperation[] {
  return ops.filter(({ outcome, f }) => outcome === 'ok' || (outcome === 'info' && f !== 'read'));
}

/**
 * An operation with an unknown outcome may take effect at any later time, so its end is infinite.
 */
export function getEndTime({ outcome, ret }: HistoryOperation): number {
  return outcome === 'ok' && ret !== null ? ret : Number.POSITIVE_INFINITY;
}

/**
 * Groups operations by key, in byte order. Linearizability is decided per key (Herlihy & Wing
 * 1990).
 */
export function groupOpsByKey(ops: readonly HistoryOperation[]): [string, HistoryOperation[]][] {
  return [...groupByKey(ops, ({ key }) => key)].sort(([a], [b]) => (a < b ? -1 : 1));
}

/**
 * Whether every read identifies its write: there is no cas, and no value is written twice or equals
 * the initial one. Takes the relevant operations of one key.
 */
export function hasUniqueWrites(ops: readonly HistoryOperation[], initial: RegisterValue): boolean {
  const seen = new Set<RegisterValue>([initial]);
  for (const { f, value = null } of ops) {
    if (f === 'cas') return false;
    if (f !== 'write') continue;
    if (seen.has(value)) return false;
    seen.add(value);
  }
  return true;
}

/**
 * Assigns each operation of a legal order an instant within its interval, as early as its
 * predecessors allow.
 */
export function assignLinearizationPoints(
  order: readonly HistoryOperation[],
): { op: number; at: number }[] {
  let at = Number.NEGATIVE_INFINITY;
  return order.map(({ id, call }) => {
    at = Math.max(at, call);
    return { op: id, at };
  });
}

/** An entry of a list sorted by `at`, with the largest item so far. */
interface PrefixMaxEntry<T> {
  readonly at: number;
  readonly item: T;
  /** The first item with the largest value up to here. `top` is that value. */
  readonly best: T;
  readonly top: number;
}

/**
 * Ascending by `at`. Immutable; appending to the newest version costs O(1), and a query O(log n).
 */
export type PrefixMaxList<T> = AppendList<PrefixMaxEntry<T>>;

/** Appends an item whose `at` is not below that of any other. */
export function appendPrefixMax<T>(
  list: PrefixMaxList<T>,
  item: T,
  at: number,
  value: number,
): PrefixMaxList<T> {
  const last = list.last;
  const isBest = last === undefined || value > last.top;
  return list.append({
    at,
    item,
    best: isBest ? item : last.best,
    top: isBest ? value : last.top,
  });
}

/** Of the items with `at` strictly below the bound, the first of those with the largest value. */
export function findLargestBelow<T>(list: PrefixMaxList<T>, bound: number): T | undefined {
  return list.at(countWhile(list, ({ at }) => at < bound) - 1)?.best;
}

/** The first item whose value is strictly above the bound. */
export function findFirstAbove<T>(list: PrefixMaxList<T>, bound: number): T | undefined {
  return list.at(countWhile(list, ({ top }) => top <= bound))?.item;
}

/** Counts the leading items that satisfy `predicate`, which must be false for all later items. */
export function countWhile<T>(list: AppendList<T>, predicate: (item: T) => boolean): number {
  return bisect(list.length, (i) => predicate(list.at(i) as T));
}

export function toValueKey(value: RegisterValue): string {
  return `${typeof value}:${value}`;
}
