import type { Player, SeekTarget } from '../../player/types';
import { selectionOfName } from '../../store/selection';
import type { LessonSteps } from '../../store/services/session';
import type { Run } from '../../store/shownRun';
import { lessonStepAt, nextStop, previousStop, stopOf } from '../../store/steps';
import { horizonOf, ownDeeds, type State, type Store, select } from '../../store/store';
import { skipQuestion } from './branching';

/** Going through a lesson: forwards by playing to the next stop, everywhere else by a jump. */

interface Parts {
  readonly store: Store;
  readonly query: Player['query'];
  readonly step: (target: SeekTarget) => void;
  readonly play: (until: number) => void;
  readonly onLessonStop: () => void;
  readonly leaveOwnRun: () => void;
}

/** So many presses lead through a whole run, at most. */
const PRESSES = 12;

/** A branch of one's own has no steps: one stops at its first deed, now and then where something happens, and at its end. */
function ownStops(state: State): readonly number[] | null {
  const [first] = ownDeeds(state);
  if (first === undefined) return untoldStops(state);
  const end = state.instant.end.at;
  const stops = [first.at];
  for (const { at, visible } of state.run?.timeline.events ?? [])
    if (visible && at >= (stops.at(-1) ?? 0) + end / PRESSES) stops.push(at);
  return [...stops, end];
}

/** Nor has a run without a lesson: one stops after the last thing that happens in each stretch of it. */
function untoldStops({ run, instant: { end } }: State): readonly number[] | null {
  if (run === null || run.input.scenario.lesson.length > 0) return null;
  const lasts = new Map<number, number>();
  for (const { at, visible } of run.timeline.events)
    if (visible) lasts.set(Math.floor((at * PRESSES) / end.at), at);
  return [0, ...lasts.values(), end.at];
}

export function createLessonSteps({
  store,
  query,
  step,
  play,
  onLessonStop,
  leaveOwnRun,
}: Parts): LessonSteps {
  function jumpTo(run: Run | null, stop: number | null): void {
    if (run === null || stop === null) return;
    focusOn(run, stop);
    step({ at: stop });
  }

  /** The object that the narration names is the object that is selected. */
  function focusOn(run: Run, stop: number): void {
    if (ownDeeds(store.getState()).length > 0) return;
    const index = lessonStepAt(run.lesson.steps, stop);
    const focus = run.input.scenario.lesson[index]?.focus[0];
    if (focus !== undefined) select(store, selectionOfName(focus));
  }

  /** Where no lesson says when to stop, a cluster with Kubernetes does. */
  function withStops(
    isForward: boolean,
    go: (stops: readonly number[] | null) => void,
  ): () => void {
    return () => {
      const state = store.getState();
      const stops = ownStops(state);
      if (stops === null || state.run?.input.scenario.cluster.kube == null) return go(stops);
      import('./clusterStops')
        .then(({ clusterStops }) => clusterStops(store, query, stops, isForward))
        .then(
          (found) => found && go(found),
          // Without the network the plain stops still lead on.
          () => go(ownStops(store.getState())),
        );
    };
  }

  return {
    nextLessonStep: withStops(true, (stops) => {
      const { run, instant, playback, view } = store.getState();
      if (run === null) return;
      // While a step is still being played, asking for the next one first ends it.
      const until = playback.state === 'playing' ? playback.until : null;
      // A clicker has no other key to get past a question with.
      const isAsked = horizonOf(store.getState()) === instant.at;
      skipQuestion(store);
      let own = stops?.find((at) => at > instant.at);
      // What is not computed yet only seems to be quiet.
      if (own === instant.end.at && !run.isComplete)
        own = Math.min(own, instant.at + Math.ceil(own / PRESSES));
      const stop = until ?? own ?? nextStop(run.lesson.steps, instant.at);
      if (stop === null) {
        // Where the next step stops comes out when the run has been computed so far.
        const pending = run.lesson.steps.findIndex(({ isPending }) => isPending === true);
        if (pending >= 0) step({ lessonStep: pending });
        else if (isAsked) play(instant.end.at);
        else if (view.presenting && isFound(store.getState())) toLessonBefore(store);
        return;
      }
      if (until === null && !view.reducedMotion) {
        focusOn(run, stop);
        play(stop);
      } else {
        jumpTo(run, stop);
        onLessonStop();
      }
    }),
    previousLessonStep: withStops(false, (own) => {
      const { run, instant } = store.getState();
      const stop =
        own === null
          ? previousStop(run?.lesson.steps ?? [], instant.at)
          : own.findLast((at) => at < instant.at);
      if (stop != null) jumpTo(run, stop);
      else if (ownDeeds(store.getState()).length > 0) leaveOwnRun();
      else toLessonBefore(store);
    }),
    goToLessonStep(index) {
      const { run } = store.getState();
      jumpTo(run, run && stopOf(run.lesson.steps, index));
    },
  };
}

/** Takes back the press too many that has led from the end of one lesson into this one. */
export function toLessonBefore(store: Store): void {
  const { view, run } = store.getState();
  const from = view.ledFrom[run?.input.scenario.id ?? ''];
  if (typeof from === 'string') window.location.hash = from;
}

/** The run on the stage was searched for here, so there is a place to go back to. */
export function isFound({ run, view }: State): boolean {
  return run?.input.scenario.id === 'found' && 'found' in view.ledFrom;
}
