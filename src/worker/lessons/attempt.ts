/** Plays an attempt at a lesson's task on a branch, and checks its answer against that branch. */

import type { History } from '../../player/history';
import { resolveMoment } from '../../player/moments';
import { runSideBranch } from '../../player/sideRun';
import type { MomentSpec } from '../../scenario/format/types';
import { ATTEMPT_MOMENTS, type SummaryButton } from '../../scenario/run/attempts';
import { compileCondition } from '../../scenario/run/conditions';
import { checkExpectation, getOutcome } from '../../scenario/run/outcome';
import type { AttemptResult } from '../protocol/types';
import { MAX_FLIGHT_MICROS, resolveFacts } from './lessonResolver';

/** `history` must be complete. */
export async function playAttempt(
  history: History,
  { at, after = 0, actions, expect = [], facts = {}, moments = {} }: SummaryButton,
): Promise<AttemptResult> {
  const start = at ?? 0;
  const end = start + after;
  const run = await runSideBranch(history, start, actions, end + MAX_FLIGHT_MICROS);
  const [startName, endName] = ATTEMPT_MOMENTS;
  const firedEntries = findMoments(run, moments, start, end, {
    ...run.firedEntries,
    [startName]: { at: start, event: run.getEventCountAt(start) - 1 },
    [endName]: { at: end, event: run.getEventCountAt(end) - 1 },
  });
  // These moments stay out of the run's script, which is part of the state that links hash.
  const branch: History = Object.create(run, { firedEntries: { value: firedEntries } });
  const expectations = expect.map((expectation) => {
    const moment = resolveMoment(branch, expectation.at === 'end' ? { at: end } : expectation.at);
    const outcome = moment && getOutcome(run.worldAt(moment.eventCount), run.runContext, moment.at);
    return checkExpectation(expectation, outcome);
  });
  const values = resolveFacts(branch, () => null, facts);
  const missingFacts = Object.keys(facts).filter((name) => !(name in values));
  const holds =
    run.failure === null && missingFacts.length === 0 && expectations.every(({ ok }) => ok);
  return { holds, expectations, facts: values, missingFacts };
}

/** Returns `known` and each moment whose condition holds between `start` and `end`. */
function findMoments(
  run: History,
  moments: Readonly<Record<string, MomentSpec>>,
  start: number,
  end: number,
  known: History['firedEntries'],
): History['firedEntries'] {
  const fired = Object.fromEntries(Object.entries(known).filter(([name]) => !(name in moments)));
  const conditions = Object.entries(moments).map(([name, { when, plus }]) => ({
    name,
    plus,
    matches: compileCondition(when, run.runContext),
  }));
  if (conditions.length === 0) return fired;
  run.replay(run.getEventCountAt(start), run.getEventCountAt(end), (event, world) => {
    const worldWithMoments = { ...world, script: { ...world.script, fired } };
    for (const { name, plus, matches } of conditions)
      if (!(name in fired) && matches(event, worldWithMoments))
        fired[name] = { event: event.id, at: event.at + plus };
  });
  return fired;
}
