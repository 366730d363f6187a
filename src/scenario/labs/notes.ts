/** Finds the note that answers what a student has done. */

import type { Action } from '../../actions/registry';
import { evaluateChecks } from './goalChecks';
import type { Goal, GoalResult } from './types';

/** A command that only shows the cluster is no attempt. */
export function isLooking(action: Action): boolean {
  if (action.do === 'etcdctl')
    return /\b(list|status|health|help)\b|get .*--prefix/.test(action.command);
  const looks =
    /^(exit|ls|cat|journalctl)\b[^>]*$|\s(get|describe|explain|logs|events|top|can-i|history|status|-*help|-h)\b/;
  return action.do === 'kubectl' && looks.test(action.command);
}

/** A command's line, or an action's name and values, as in `crash e1`. */
export function toLine(action: Action): string {
  return 'command' in action ? String(action.command) : Object.values(action).flat(2).join(' ');
}

/** Each word of `pattern` must begin a word of the line. `|` separates other spellings. */
function hasWords(line: string, pattern: string): boolean {
  const words = line.split(/[^\w.-]+/);
  return pattern
    .split(' ')
    .every((wanted) => wanted.split('|').some((it) => words.some((word) => word.startsWith(it))));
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
