/** The way through an experiment with one key, as a clicker takes it. */

import { getStartSetting } from '../../scenario/experiments/settings';
import type { Experiment, ExperimentSetting } from '../../scenario/types';
import { showTrial } from '../../store/actions/navigation';
import type { Trial } from '../../store/appLocation';
import { findTrial } from '../../store/lessonSteps';
import type { State, Store } from '../../store/store';

/** Returns what Next shows in the current step's experiment, or null if it leads out of the step. */
export function findNextTrial({ place, run }: State, hasWon = false): Trial | null {
  if (place.page !== 'lesson') return null;
  const experiment = run?.input.scenario.lesson[place.step]?.experiment;
  if (experiment === undefined) return null;
  const chosen = findTrial(place);
  if (chosen?.phase === 'set') return { ...chosen, phase: 'run' };
  const trial = chosen ?? getFirstTrial(experiment, place.step);
  if (trial.phase === 'rule') return null;
  const { showMe, rule } = experiment;
  if (showMe && !hasWon && !isRunOf(trial, showMe.right)) return getShownTrial(showMe, trial);
  return rule ? { ...trial, phase: 'rule' } : null;
}

/** "Show me" plays the tempting choice, and after that one the right choice. */
export function getShownTrial(showMe: NonNullable<Experiment['showMe']>, trial: Trial): Trial {
  const setting = isRunOf(trial, showMe.tempting) ? showMe.right : showMe.tempting;
  return { step: trial.step, setting, phase: 'show' };
}

export function isShownTemptation({ showMe }: Experiment, trial: Trial): boolean {
  return (
    trial.phase === 'show' && isRunOf(trial, showMe?.tempting) && !isRunOf(trial, showMe?.right)
  );
}

/** An experiment without goals needs no Run: it plays each setting at once. */
export function getFirstTrial(experiment: Experiment, step: number): Trial {
  const phase = experiment.goals.length > 0 ? 'set' : 'run';
  return { step, setting: getStartSetting(experiment), phase };
}

export function isRunOf({ phase, setting }: Trial, other: ExperimentSetting | undefined): boolean {
  return phase !== 'set' && setting.join() === other?.join();
}

export function openDial(store: Store): void {
  const { summary, lesson = [] } = store.getState().run?.input.scenario ?? {};
  if (summary?.dial) showTrial(store, getFirstTrial(summary.dial, lesson.length));
}

/** Presses Run, even before the experiment is on screen. Returns false if no setting waits for that. */
export function runUntriedSetting(store: Store): boolean {
  const { place, run } = store.getState();
  if (place.page !== 'lesson') return false;
  const experiment = run?.input.scenario.lesson[place.step]?.experiment;
  const trial = experiment && (findTrial(place) ?? getFirstTrial(experiment, place.step));
  if (trial?.phase !== 'set') return false;
  showTrial(store, { ...trial, phase: 'run' });
  return true;
}
