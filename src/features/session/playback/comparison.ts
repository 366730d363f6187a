/** The commands that open and close a comparison. */

import { changeComparison, showComparison } from '../../../store/actions/comparison';
import { type Comparison, listComparisonPauses } from '../../../store/comparison';
import { isCanceled, logError } from '../../../store/logError';
import { changeView } from '../../../store/store';
import type { CommandContext } from './commandContext';
import { isRunUsable, look, pause, play } from './cursorCommands';
import { planComparison } from './planComparison';

/** A run goes on this long after the comparison's last stop. */
const MICROS_AFTER_STOP = 2_000_000;

/**
 * Starts comparing the run with `target`. If that does not exist, it only ends the open comparison.
 * A comparison opened from a link stays at the current time. Any other plays from where the runs
 * diverge.
 */
export async function compareWith(
  context: CommandContext,
  target: string | null,
  isLinked: boolean,
): Promise<void> {
  const { store, session, turn, loop } = context;
  turn.signal.throwIfAborted();
  await closeComparison(context);
  if (target === null || !isRunUsable(store.getState())) return;
  const plan = await planComparison(store.getState(), target);
  turn.signal.throwIfAborted();
  if (plan === null) return;
  const { instant, view, steps } = store.getState();
  const at = steps.present ?? instant.at;
  const before = isLinked
    ? null
    : { at, seenUntil: loop.getSeenUntil(), maximized: view.maximized };
  const comparison: Comparison = { ...plan, target, before, difference: null, shownSide: null };
  pause(context);
  await turn.waitUntilSettled();
  await session.query('compare', plan.spec);
  const plays = !isLinked && plan.start !== null;
  // Keep showing the single picture until the frames of both runs have arrived.
  look(context, plays ? { at: plan.start ?? 0 } : 'here');
  await turn.waitUntilSettled();
  showComparison(store, comparison);
  // Two pictures need the side panel's room, unless a lesson's text is there.
  if (plan.start !== null) changeView(store, { maximized: true });
  if (plays) play(context, null);
  context.loadDifference();
}

/**
 * Fetches the difference between the runs. It runs outside the command queue, so that the user's
 * commands do not wait for it.
 */
export async function loadDifference({
  store,
  session,
}: Pick<CommandContext, 'store' | 'session'>): Promise<void> {
  const { spec } = store.getState().comparison ?? {};
  const difference = await session.query('difference', {}).catch((error: unknown) => {
    if (!isCanceled(error)) logError(error);
    return null;
  });
  const { comparison, instant, request } = store.getState();
  if (difference === null || comparison === null || comparison.spec !== spec) return;
  if (comparison.difference !== null) return;
  changeComparison(store, { difference });
  const stops = listComparisonPauses({ ...comparison, difference });
  const [first, last] = [stops[0], stops.at(-1)];
  if (first === undefined || last === undefined) return;
  if (last >= instant.end.at) void session.setRunEnd(last + MICROS_AFTER_STOP);
  if (request.playing === null || instant.at < first) return;
  // Playback passed the first stop while the difference was loading. Pause if the difference is
  // still visible, or else go back to that stop.
  if (instant.at < (difference.until ?? Number.POSITIVE_INFINITY)) session.pause();
  else session.look({ at: first });
}

/**
 * Ends the comparison. The run returns to the time at which the comparison was opened if it is now
 * at an earlier time, or if the comparison left out the lesson's later actions.
 */
async function closeComparison(context: CommandContext): Promise<void> {
  const { store, session, turn, loop } = context;
  const { comparison, instant } = store.getState();
  if (comparison === null) return;
  const { before, spec, start } = comparison;
  pause(context);
  showComparison(store, null);
  if (start !== null) changeView(store, { maximized: before?.maximized ?? false });
  if (!isRunUsable(store.getState())) return;
  await turn.waitUntilSettled();
  await session.query('compare', null);
  const returns = before !== null && (spec.scriptEnd !== undefined || instant.at < before.at);
  look(context, returns ? { at: before.at } : 'here');
  await turn.waitUntilSettled();
  if (returns) loop.forgetSeenAfter(Math.max(before.at, before.seenUntil));
}
