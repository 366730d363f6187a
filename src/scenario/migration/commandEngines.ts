/**
 * Adds an `engine` field, the version of the simulation that saved it, to each shell command of an
 * older link or document. The field is per command, so one run can mix commands of several engines.
 */

import { FIRST_COMMAND_ENGINE } from '../../actions/commandEngine';
import { ENGINE } from '../../protocols/link/link';
import type { Scenario } from '../types';

/** The time, the action's name and its fields. */
const PACKED_ENTRY_LENGTH = 3;

/** Engine 17 wrote `legacyShell: false` on the commands that it added to an older document. */
const LEGACY_SHELL_FALSE_ENGINE = 17;

export function isShellAction(name: unknown): boolean {
  return name === 'kubectl' || name === 'etcdctl';
}

/** A link or document without an engine number counts as older than the current engine. */
export function isOlderEngine(engine: string | number = 0): boolean {
  return Number(engine) < Number(ENGINE);
}

/**
 * `packed` has the form of a link's `a` parameter: a list of `[time, action name, fields]`, or
 * `{b: branches}` with such a list inside each branch. It may be damaged, so each level is checked.
 */
export function markPackedCommands<T>(packed: T, engine: string | number = 0): T {
  if (!isOlderEngine(engine)) return packed;
  const markEntry = (entry: unknown): unknown => {
    if (!Array.isArray(entry) || entry.length !== PACKED_ENTRY_LENGTH) return entry;
    const [time, name, fields] = entry;
    return isShellAction(name) ? [time, name, markCommand(Object(fields), Number(engine))] : entry;
  };
  const markList = (list: unknown): unknown => (Array.isArray(list) ? list.map(markEntry) : list);
  const markBranch = (branch: unknown): unknown =>
    Array.isArray(branch) ? branch.map(markList) : branch;
  const branches: unknown = Object(packed).b;
  // The value keeps its shape.
  return (Array.isArray(branches) ? { b: branches.map(markBranch) } : markList(packed)) as T;
}

/** `engine` is that of the scenario's document. A lesson's task is marked when it is read. */
export function markScenarioCommands(scenario: Scenario, engine = 0): Scenario {
  if (!isOlderEngine(engine)) return scenario;
  const { timeline, branches, summary, lab } = scenario;
  const parts = { timeline, branches, summary, ...(lab && { lab }) };
  return { ...scenario, ...markActions(parts, engine) };
}

/** Marks the actions anywhere in plain data, which keeps its shape. */
export function markActions<T>(value: T, engine: number): T {
  // A Kubernetes object holds no actions, whatever its fields are named.
  if (typeof value !== 'object' || value === null || 'apiVersion' in value) return value;
  if (Array.isArray(value)) return value.map((item) => markActions(item, engine)) as T;
  if ('do' in value)
    return isShellAction(value.do) && 'command' in value
      ? (markCommand({ ...value }, engine) as T)
      : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, markActions(inner, engine)]),
  ) as T;
}

/**
 * `savedWith` is the engine of the link or document. The command's own `engine` or `legacyShell`
 * takes precedence. A command of the current engine gets no field.
 */
function markCommand(command: Readonly<Record<string, unknown>>, savedWith: number): object {
  const { legacyShell, engine: ownEngine, ...fields } = command;
  // The schema reports an invalid value.
  if (legacyShell !== undefined && typeof legacyShell !== 'boolean') return command;
  // `legacyShell` is the field that `engine` replaced. True stands for the first engine.
  const earliest = legacyShell === false ? LEGACY_SHELL_FALSE_ENGINE : FIRST_COMMAND_ENGINE;
  const engine = ownEngine ?? (legacyShell ? FIRST_COMMAND_ENGINE : Math.max(earliest, savedWith));
  return engine === Number(ENGINE) ? fields : { ...fields, engine };
}
