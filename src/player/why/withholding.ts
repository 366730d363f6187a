/** Decides whether "Why?" must stay silent, because it would give a lab's answer away. */

import { evaluateChecks } from '../../scenario/labs/goalChecks';
import { getOutcome } from '../../scenario/outcome';
import type { Scope } from './scope';

/** `reveals` says that the student has solved the lab or given up, which only the page knows. */
export function isWithheld(scope: Scope, reveals = false): boolean {
  const { lab } = scope.history.input.scenario;
  if (lab === undefined) return false;
  // Work that an instructor has assigned never gets the answer.
  if (lab.assigned !== undefined) return true;
  // A lab with parts is a guide, which has no fault to keep secret.
  return lab.parts === undefined && !reveals && !isSolved(scope);
}

/** Judges only goals about the present state. Any other would need a replay, so its lab counts as unsolved. */
function isSolved({ history, world, at }: Scope): boolean {
  const { goals = [], start = 0 } = history.input.scenario.lab ?? {};
  const stateGoals = goals.filter(({ kind }) => kind === 'state');
  const needsNoReplay = goals.every(({ kind, check }) => kind !== 'trial' && check === undefined);
  if (at <= start || stateGoals.length === 0 || !needsNoReplay) return false;
  const before = getOutcome(
    history.worldAt(history.getEventCountAt(start - 1)),
    history.runContext,
    start - 1,
  );
  const outcome = getOutcome(world, history.runContext, at);
  return stateGoals.every(({ expect }) =>
    evaluateChecks(expect, outcome, before).every(({ ok }) => ok),
  );
}
