/** Expands the set of possible register states for the incremental linearizability search. */

import { getEndTime, isFailedCas } from './encoding';
import type { HistoryOperation, RegisterValue } from './types';

/**
 * One possible state: the register's value, and the IDs of the unsettled operations that have taken
 * effect, ascending.
 */
export interface RegisterConfig {
  readonly value: RegisterValue;
  readonly taken: readonly number[];
}

interface ExpandOptions {
  /** The operation that is ending, which must have taken effect. */
  readonly target: HistoryOperation;
  /** Answered, unsettled operations that were called by then, including the target. */
  readonly required: readonly HistoryOperation[];
  /** Unanswered operations, grouped by effect. */
  readonly optional: readonly (readonly HistoryOperation[])[];
  /** Number of configurations after which the search may stop. */
  readonly maxConfigs: number;
}

/** A configuration reached during the search for the target. */
interface SearchNode {
  readonly config: RegisterConfig;
  /** True if the last operation is an unanswered one whose value no operation has needed yet. */
  readonly isIdle: boolean;
}

const MAX_VISITS_PER_CONFIG = 16;

/**
 * Returns the configurations in which the target has taken effect, those using the fewest
 * unanswered operations first. If `isComplete` is false, only the first ones are returned.
 */
export function expandConfigs(
  configs: readonly RegisterConfig[],
  { target, required, optional, maxConfigs }: ExpandOptions,
): { readonly configs: readonly RegisterConfig[]; readonly isComplete: boolean } {
  const reached = new Map<string, RegisterConfig>();
  const visited = new Set<string>();
  const levels: SearchNode[][] = [configs.map((config) => ({ config, isIdle: false }))];
  for (let level = 0; level < levels.length; level += 1) {
    const open = levels[level] ?? [];
    const costlier: SearchNode[] = [];
    for (let node = open.pop(); node !== undefined; node = open.pop()) {
      const config = applyObservations(node.config, required);
      const isIdle = node.isIdle && config === node.config;
      const key = toConfigKey(config);
      if (config.taken.includes(target.id)) {
        reached.set(key, config);
        continue;
      }
      if (visited.has(`${key}${isIdle}`)) continue;
      if (visited.size >= MAX_VISITS_PER_CONFIG * maxConfigs)
        return { configs: [...reached.values()], isComplete: false };
      visited.add(`${key}${isIdle}`);
      const remaining = required.filter(({ id }) => !config.taken.includes(id));
      // An unneeded operation need not have happened, so the next operation must expect an idle
      // value.
      const mayComeNext = (op: HistoryOperation) => !isIdle || op.f === 'cas';
      for (const op of remaining)
        if (mayComeNext(op) && isApplicable(op, config.value))
          open.push({ config: applyOp(config, op), isIdle: false });
      for (const op of getUsefulOptionalOps(config, {
        remaining,
        optional,
        now: getEndTime(target),
      }))
        if (mayComeNext(op)) costlier.push({ config: applyOp(config, op), isIdle: true });
    }
    if (costlier.length === 0) continue;
    if (reached.size >= maxConfigs) return { configs: [...reached.values()], isComplete: false };
    levels.push(costlier);
  }
  return { configs: [...reached.values()], isComplete: true };
}

/** Applies every matching observation at once: it changes nothing, and it may not match later. */
function applyObservations(
  config: RegisterConfig,
  required: readonly HistoryOperation[],
): RegisterConfig {
  const fitting = required.filter(
    (op) => isObservation(op) && isApplicable(op, config.value) && !config.taken.includes(op.id),
  );
  return fitting.length === 0
    ? config
    : { ...config, taken: sortIds([...config.taken, ...fitting.map(({ id }) => id)]) };
}

/**
 * Returns the unanswered operations worth trying. The very next operation must need their value;
 * otherwise they could take effect later or never. Of those with the same effect, the first unused
 * one represents all.
 */
function getUsefulOptionalOps(
  { value, taken }: RegisterConfig,
  {
    remaining,
    optional,
    now,
  }: Pick<ExpandOptions, 'optional'> & {
    readonly remaining: readonly HistoryOperation[];
    readonly now: number;
  },
): HistoryOperation[] {
  const representatives = optional
    .flatMap((group) => group.find(({ id }) => !taken.includes(id)) ?? [])
    .filter(({ call }) => call <= now);
  const needsOtherValue = remaining.some(isFailedCas);
  const isNeeded = (expected: RegisterValue) =>
    remaining.some((op) => expectsValue(op, expected)) ||
    representatives.some((op) => expectsValue(op, expected));
  return representatives.filter(
    (op) =>
      isApplicable(op, value) &&
      getWrittenValue(op) !== value &&
      (needsOtherValue || isNeeded(getWrittenValue(op))),
  );
}

/** Groups operations with the same effect, keeping their order. */
export function groupByEffect(optional: readonly HistoryOperation[]): HistoryOperation[][] {
  const groups = new Map<string, HistoryOperation[]>();
  for (const op of optional) {
    const { f, value, from, to } = op;
    const effect = JSON.stringify([f, value, from, to]);
    const group = groups.get(effect);
    if (group === undefined) groups.set(effect, [op]);
    else group.push(op);
  }
  return [...groups.values()];
}

/**
 * Removes an operation that every configuration contains, and drops the configurations that others
 * subsume.
 */
export function settleOperation(
  configs: readonly RegisterConfig[],
  target: HistoryOperation,
  optional: readonly HistoryOperation[],
): readonly RegisterConfig[] {
  const settled = configs.map(({ value, taken }) => ({
    value,
    taken: taken.filter((id) => id !== target.id),
  }));
  const isOptional = new Set(optional.map(({ id }) => id));
  const groups = new Map<string, RegisterConfig[]>();
  for (const config of settled) {
    const { value, taken } = config;
    const key = toConfigKey({ value, taken: taken.filter((id) => !isOptional.has(id)) });
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [config]);
    else group.push(config);
  }
  return [...groups.values()].flatMap(dropDominated);
}

/**
 * A configuration that has used a subset of another's unanswered operations can do everything that
 * the other can.
 */
function dropDominated(group: readonly RegisterConfig[]): RegisterConfig[] {
  const minimal: RegisterConfig[] = [];
  for (const config of [...group].sort((a, b) => a.taken.length - b.taken.length)) {
    if (!minimal.some(({ taken }) => taken.every((id) => config.taken.includes(id))))
      minimal.push(config);
  }
  return minimal;
}

function applyOp({ value, taken }: RegisterConfig, op: HistoryOperation): RegisterConfig {
  return {
    value: isObservation(op) ? value : getWrittenValue(op),
    taken: sortIds([...taken, op.id]),
  };
}

function isApplicable(
  { f, value = null, from = null, swapped }: HistoryOperation,
  current: RegisterValue,
): boolean {
  if (f === 'write') return true;
  if (f === 'read') return value === current;
  return swapped === false ? from !== current : from === current;
}

function isObservation(op: HistoryOperation): boolean {
  return op.f === 'read' || isFailedCas(op);
}

/** Returns the register's value after a write or a successful cas. */
function getWrittenValue({ f, value = null, to = null }: HistoryOperation): RegisterValue {
  return f === 'cas' ? to : value;
}

function expectsValue(
  { f, value = null, from = null }: HistoryOperation,
  expected: RegisterValue,
): boolean {
  return f === 'read' ? value === expected : f === 'cas' && from === expected;
}

function sortIds(ids: readonly number[]): number[] {
  return [...ids].sort((a, b) => a - b);
}

function toConfigKey({ value, taken }: RegisterConfig): string {
  return `${typeof value}:${value}|${taken.join(',')}`;
}
