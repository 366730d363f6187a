/** Finds the note with which a lab's goal responds to the student's latest attempt. */

import type { Action } from '../../actions/registry';
import type { Micros } from '../../sim/kernel/types';
import type { KubectlState } from '../../sim/kubectl/types';
import { evaluateChecks, listAlternatives } from './goalChecks';
import type { Goal, GoalResult, Lab, TimedAction } from './types';

interface Attempt {
  /** The time of its action. */
  readonly at: Micros;
  /** A command's line, or an action's name and values, as in `crash e1`. */
  readonly line: string;
}

/** The terminal records what these have done. */
const TERMINAL_ACTIONS = ['kubectl', 'input', 'interrupt', 'hangup', 'quit'];

/** The latest command or action with which the student tried to change something. */
export function findAttempt(
  lab: Lab,
  actions: readonly TimedAction[],
  commands: KubectlState['commands'],
): Attempt | undefined {
  const typed = commands.flatMap(({ since, line, hasTriedChange }) => {
    const cause = hasTriedChange && actions.findLast(({ at }) => at <= since);
    return cause ? { at: cause.at, line } : [];
  });
  const others = actions
    .filter(({ action }) => !TERMINAL_ACTIONS.includes(action.do) && !isReadOnly(action, lab))
    .map(({ at, action }) => ({ at, line: toLine(action) }));
  return [...typed, ...others].sort((a, b) => a.at - b.at).at(-1);
}

/** A read is an attempt only if a goal is about what clients get. */
function isReadOnly(action: Action, { goals }: Lab): boolean {
  if (action.do !== 'etcdctl') return false;
  if (/\b(list|status|health|help|timetolive|version)\b|get .*--prefix/.test(action.command))
    return true;
  const checks = goals.flatMap(({ expect }) => expect.flatMap(listAlternatives));
  return (
    /\b(get|watch) /.test(action.command) && checks.every(({ path }) => path.startsWith('etcd.'))
  );
}

function toLine(action: Action): string {
  return 'command' in action ? String(action.command) : Object.values(action).flat(2).join(' ');
}

/** Each word of `pattern` must begin a word of the line. `|` separates other spellings. */
function hasWords(line: string, pattern: string): boolean {
  const words = line.split(/[^\w.-]+/);
  return pattern
    .split(' ')
    .every((wanted) =>
      wanted.split('|').some((spelling) => words.some((word) => word.startsWith(spelling))),
    );
}

/** `attempt` is the line of the student's latest attempt. */
export function findNote(
  { notes = [] }: Goal,
  attempt: string,
  outcome: object,
  start: object,
): Pick<GoalResult, 'note' | 'isDeadEnd'> {
  const note = notes.find(
    ({ after, when }) =>
      (after === undefined || hasWords(attempt, after)) &&
      evaluateChecks(when, outcome, start).every(({ ok }) => ok),
  );
  return { ...(note && { note: note.text }), ...(note?.deadEnd && { isDeadEnd: true }) };
}
