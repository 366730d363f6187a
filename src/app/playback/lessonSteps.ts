import type { Player, SeekTarget } from '../../player/types';
import { selectionOfName } from '../../store/selection';
import { stagedPanels } from '../../store/shownPanels';
import type { Run } from '../../store/shownRun';
import { lessonStepAt, nextStop, previousStop, stopOf } from '../../store/steps';
import { horizonOf, ownDeeds, type State, type Store, select } from '../../store/store';
import { skipQuestion } from './branching';

/** Going through a lesson: forwards by playing to the next stop, everywhere else by a jump. */

export interface LessonSteps {
  nextLessonStep(): void;
  previousLessonStep(): void;
  goToLessonStep(index: number): void;
}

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

  /** Where no lesson says when to stop and a workload is drawn, its counts do. */
  function withStops(go: (stops: readonly number[] | null) => void): () => void {
    return () => {
      const state = store.getState();
      const stops = ownStops(state);
      if (stops === null || !stagedPanels(state).some(({ name }) => name === 'workload'))
        return go(stops);
      const [first = 0] = stops;
      query('workloadTurns', { id: state.workload }).then(
        (turns) => {
          const { run, instant } = store.getState();
          if (run?.input.scenario !== state.run?.input.scenario) return;
          const later = turns.filter((at) => at > first && at < instant.end.at);
          go(later.length > 0 ? [first, ...later, instant.end.at] : stops);
        },
        // A broken run says so itself.
        () => undefined,
      );
    };
  }

  return {
    nextLessonStep: withStops((stops) => {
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
    previousLessonStep: withStops((own) => {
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
