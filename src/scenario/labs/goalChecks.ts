/** Evaluates the expectations of goals against a world. */

import type { ClusterWorld, RunContext } from '../../sim/cluster/contract';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import { checkExpectation, createPathReader, getByPath } from '../outcome';
import type { CheckResult, GoalCheck } from './types';

/** An `anyOf` reports the alternative that holds, or else its first one. */
export function evaluateChecks(checks: readonly GoalCheck[], outcome: object): CheckResult[] {
  return checks.flatMap((check) => {
    const results = ('anyOf' in check ? check.anyOf : [check]).map((alternative) =>
      checkExpectation(alternative, outcome),
    );
    return (
      results.find(({ ok }) => ok) ??
      results.slice(0, 1).map((result) => markMissingObject(result, outcome))
    );
  });
}

/** Tells a missing object from a missing field. */
function markMissingObject(result: CheckResult, outcome: object): CheckResult {
  const [, object] = /^(objects\.[^*]+?)\.(?:metadata|spec|status|data)\b/.exec(result.path) ?? [];
  const isMissing = object !== undefined && getByPath(outcome, object) === undefined;
  return isMissing ? { ...result, isObjectMissing: true } : result;
}

export interface Violation {
  readonly at: Micros;
  readonly checks: readonly CheckResult[];
}

/** Returns the violation in the world after an event, or null. */
export type ConstraintMonitor = (event: SimEvent, world: ClusterWorld) => Violation | null;

/** The monitor evaluates the checks only when a part of the outcome that they read has changed. */
export function createConstraintMonitor(
  checks: readonly GoalCheck[],
  runContext: RunContext,
): ConstraintMonitor {
  const paths = checks.flatMap((check) => ('anyOf' in check ? check.anyOf : [check]));
  const roots = [...new Set(paths.map(({ path }) => path.split('.', 1).join()))];
  const readers = roots.map((root) => [root, createPathReader(root, runContext)] as const);
  let last: Readonly<Record<string, unknown>> | null = null;
  const values: unknown[] = [];
  return (event, world) => {
    if (!readers.some(([, reader]) => reader.isChangedBy(event))) return null;
    const current = readers.map(([, reader]) => reader.read(world, event.at));
    if (last !== null && roots.every((root, i) => last?.[root] === current[i])) return null;
    const outcome = Object.fromEntries(roots.map((root, i) => [root, current[i]]));
    const changedRoots = roots.filter((root) => last?.[root] !== outcome[root]);
    // Some roots, such as `machines`, are new objects after every event.
    const changed = paths.filter(({ path }, i) => {
      if (!changedRoots.some((root) => path.startsWith(root))) return false;
      const before = values[i];
      values[i] = getByPath(outcome, path);
      return before === undefined || before !== values[i] || path.includes('*');
    });
    const isFirst = last === null;
    last = outcome;
    if (!isFirst && changed.length === 0) return null;
    const results = evaluateChecks(checks, outcome);
    return results.every(({ ok }) => ok) ? null : { at: event.at, checks: results };
  };
}
