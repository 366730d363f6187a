/** A lab keeps its causes to itself until the work is over. */

import { evaluateChecks } from '../../scenario/labs/goalChecks';
import { getOutcome } from '../../scenario/outcome';
import type { Scope } from './scope';

/** `reveals` says that the student has solved the lab or given up, which only the page knows. */
export function isWithheld(scope: Scope, reveals = false): boolean {
  const { lab } = scope.history.input.scenario;
  if (lab === undefined) return false;
  if (lab.assigned !== undefined) return true;
  return lab.parts === undefined && !reveals && !isSolved(scope);
}

/** Trials and scripts take a replay, so a lab that has them counts as unsolved here. */
function isSolved({ history, world, at }: Scope): boolean {
  const { goals = [], start = 0 } = history.input.scenario.lab ?? {};
  const states = goals.filter(({ kind }) => kind === 'state');
  const isReadable = goals.every(({ kind, check }) => kind !== 'trial' && check === undefined);
  if (at <= start || states.length === 0 || !isReadable) return false;
  const before = getOutcome(
    history.worldAt(history.getEventCountAt(start - 1)),
    history.runContext,
    start - 1,
  );
  const outcome = getOutcome(world, history.runContext, at);
  return states.every(({ expect }) =>
    evaluateChecks(expect, outcome, before).every(({ ok }) => ok),
  );
}
