/**
 * Marks the commands of older links and documents with `legacyShell` as they are read. The mark
 * stays with the command, so one run can hold older commands and new ones.
 */

import { hasLegacyShell } from '../../protocols/link/engines';
import type { Scenario } from '../types';

export function isShellAction(name: unknown): boolean {
  return name === 'kubectl' || name === 'etcdctl';
}

/** `packed` has the form of a link's `a` parameter, and may be damaged. */
export function markPackedCommands<T>(packed: T, engine: string | number | undefined): T {
  if (!hasLegacyShell(engine)) return packed;
  const markEntry = (entry: unknown): unknown =>
    Array.isArray(entry) && entry.length === 3 && isShellAction(entry[1])
      ? entry.with(2, mark(Object(entry[2])))
      : entry;
  const markList = (list: unknown): unknown => (Array.isArray(list) ? list.map(markEntry) : list);
  const markBranch = (branch: unknown): unknown =>
    Array.isArray(branch) ? branch.map(markList) : branch;
  const branches: unknown = Object(packed).b;
  // The value keeps its shape.
  return (Array.isArray(branches) ? { b: branches.map(markBranch) } : markList(packed)) as T;
}

/** `engine` is that of the scenario's document. A lesson's task is marked when it is read. */
export function markScenarioCommands(scenario: Scenario, engine: number | undefined): Scenario {
  if (!hasLegacyShell(engine)) return scenario;
  const { timeline, branches, summary, lab } = scenario;
  return { ...scenario, ...markActions({ timeline, branches, summary, ...(lab && { lab }) }) };
}

/** Marks the actions anywhere in plain data, which keeps its shape. */
export function markActions<T>(value: T): T {
  if (typeof value !== 'object' || value === null || 'apiVersion' in value) return value;
  if (Array.isArray(value)) return value.map(markActions) as T;
  if ('do' in value)
    return isShellAction(value.do) && 'command' in value ? (mark({ ...value }) as T) : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, markActions(inner)]),
  ) as T;
}

/** A new command that is saved into an older document has `legacyShell: false`. */
function mark({ legacyShell = true, ...fields }: Readonly<Record<string, unknown>>): object {
  return legacyShell === false ? fields : { ...fields, legacyShell };
}
