/** Steps through a lesson in Explore: forward by playing to the next stop, otherwise by jumping. */

import {
  findLessonStepAt,
  getLessonStepStop,
  getNextStop,
  getPreviousStop,
} from '../../../store/lessonSteps';
import type { LoadedRun } from '../../../store/loadedRun';
import { logError } from '../../../store/logError';
import { parseSelection } from '../../../store/selection';
import {
  getQuestionHorizon,
  getUserActions,
  type State,
  type Store,
  select,
} from '../../../store/store';
import { skipQuestion } from './branching';
import type { CommandContext } from './commandContext';
import { pauseAndSeek, play } from './cursorCommands';

/** A run without narration is divided into about this many stops. */
const MAX_STOPS_PER_RUN = 12;

/**
 * A user's branch has no lesson steps, so it stops at its first action, at spaced-out events, and
 * at its end.
 */
function getGenericStops(state: State): readonly number[] | null {
  const [first] = getUserActions(state);
  if (first === undefined) return getStopsWithoutLesson(state);
  const end = state.instant.end.at;
  const stops = [first.at];
  for (const { at, visible } of state.run?.timeline.events ?? [])
    if (visible && at >= (stops.at(-1) ?? 0) + end / MAX_STOPS_PER_RUN) stops.push(at);
  return [...stops, end];
}

/** A run without a lesson stops after the last visible event in each time slice. */
function getStopsWithoutLesson({ run, instant: { end } }: State): readonly number[] | null {
  if (run === null || run.input.scenario.lesson.length > 0) return null;
  const lastEventTimes = new Map<number, number>();
  for (const { at, visible } of run.timeline.events)
    if (visible) lastEventTimes.set(Math.floor((at * MAX_STOPS_PER_RUN) / end.at), at);
  return [0, ...lastEventTimes.values(), end.at];
}

export function nextLessonStep(context: CommandContext): void | Promise<void> {
  return navigate(context, 1, goToNextStop);
}

export function previousLessonStep(context: CommandContext): void | Promise<void> {
  return navigate(context, -1, goToPreviousStop);
}

export function goToLessonStep(context: CommandContext, index: number): void | Promise<void> {
  const isKnown = ({ run }: State) => run?.lesson.steps[index]?.isPending !== true;
  function jump(): void {
    const { run } = context.store.getState();
    jumpTo(context, run && getLessonStepStop(run.lesson.steps, index));
  }
  if (isKnown(context.store.getState())) return jump();
  return computeUntilKnown(context, isKnown).then(() => {
    if (!context.turn.signal.aborted) jump();
  });
}

/** Without lesson steps, a Kubernetes run supplies its own stops. */
function navigate(
  context: CommandContext,
  direction: 1 | -1,
  goToStop: (context: CommandContext, stops: readonly number[] | null) => void,
): void | Promise<void> {
  const { store, turn } = context;
  const stops = getGenericStops(store.getState());
  const { run } = store.getState();
  if (run === null) return;
  if (stops === null || run.input.scenario.cluster.kube == null) {
    if (direction < 0 || isNextStopKnown(store.getState())) return goToStop(context, stops);
    return computeUntilKnown(context, isNextStopKnown).then(() => {
      if (!turn.signal.aborted) goToStop(context, getGenericStops(store.getState()));
    });
  }
  return (
    import('./clusterStops')
      .then(({ findClusterStops }) => findClusterStops(context, stops, direction > 0))
      // Offline, the generic stops will do.
      .catch(logError)
      .then((clusterStops) => {
        if (!turn.signal.aborted) goToStop(context, clusterStops ?? stops);
      })
  );
}

/** Whether computing more of the run cannot move the next stop. A live run has no more. */
function isNextStopKnown(state: State): boolean {
  const { run, instant } = state;
  if (run === null || run.isComplete || run.input.now !== undefined) return true;
  const stops = getGenericStops(state);
  const { steps } = run.lesson;
  if (stops === null)
    return getNextStop(steps, instant.at) !== null || !steps.some(({ isPending }) => isPending);
  const stop = stops.find((at) => at > instant.at) ?? instant.end.at;
  return stop + instant.end.at / MAX_STOPS_PER_RUN <= run.computedUntil;
}

/** Computes a slice at a time, so that a slow device stops where a fast one does. */
async function computeUntilKnown(
  { store, session, turn }: CommandContext,
  isKnown: (state: State) => boolean,
): Promise<void> {
  const { run, instant } = store.getState();
  const slice = Math.ceil(instant.end.at / MAX_STOPS_PER_RUN);
  let until = run?.computedUntil ?? 0;
  while (!turn.signal.aborted && until <= instant.end.at && !isKnown(store.getState())) {
    until += Math.max(1, slice);
    await session.query('compute', { until }).catch(logError);
  }
}

function goToNextStop(context: CommandContext, stops: readonly number[] | null): void {
  const { store, onLessonStop } = context;
  const { run, instant, request, view } = store.getState();
  if (run === null) return;
  // While a step is playing, Next first jumps to its end.
  const until = request.playing?.until ?? null;
  // Next skips an open question, because a clicker has no other key.
  const isAtQuestion = getQuestionHorizon(store.getState()) === instant.at;
  skipQuestion(store);
  let genericStop = stops?.find((at) => at > instant.at);
  // The uncomputed part of the run only appears to have no events.
  if (genericStop === instant.end.at && !run.isComplete)
    genericStop = Math.min(genericStop, instant.at + Math.ceil(genericStop / MAX_STOPS_PER_RUN));
  const stop = until ?? genericStop ?? getNextStop(run.lesson.steps, instant.at);
  if (stop === null) {
    if (isAtQuestion) play(context, instant.end.at);
    else if (view.presenting && isFoundRun(store.getState())) goToPreviousPage(store);
  } else if (until === null && !view.reducedMotion) {
    focusOn(store, run, stop);
    play(context, stop);
  } else {
    jumpTo(context, stop);
    onLessonStop();
  }
}

function goToPreviousStop(context: CommandContext, stops: readonly number[] | null): void {
  const { store, session } = context;
  const { run, instant } = store.getState();
  const stop =
    stops === null
      ? getPreviousStop(run?.lesson.steps ?? [], instant.at)
      : stops.findLast((at) => at < instant.at);
  if (stop != null) jumpTo(context, stop);
  else if (getUserActions(store.getState()).length > 0) void session.returnToOriginalRun();
  else goToPreviousPage(store);
}

function jumpTo(context: CommandContext, stop: number | null): void {
  const { run } = context.store.getState();
  if (run === null || stop === null) return;
  focusOn(context.store, run, stop);
  pauseAndSeek(context, { at: stop });
}

/** Selects the entity that the step's narration is about. */
function focusOn(store: Store, run: LoadedRun, stop: number): void {
  if (getUserActions(store.getState()).length > 0) return;
  const index = findLessonStepAt(run.lesson.steps, stop);
  const focus = run.input.scenario.lesson[index]?.focus[0];
  if (focus !== undefined) select(store, parseSelection(focus));
}

/**
 * Returns to the page that led here, such as the end of the previous lesson after one press too
 * many.
 */
export function goToPreviousPage(store: Store): void {
  const { view, run } = store.getState();
  const from = view.ledFrom[run?.input.scenario.id ?? ''];
  if (typeof from === 'string') window.location.hash = from;
}

/** Whether the current run is a found run with a page to return to. */
export function isFoundRun({ run, view }: State): boolean {
  return run?.input.scenario.id === 'found' && 'found' in view.ledFrom;
}
