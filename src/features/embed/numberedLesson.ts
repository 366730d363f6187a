/** The open lesson, as hosts and scripts count its steps. */

import { findSoughtStep, type LessonSteps } from '../../protocols/embed/soughtSteps';
import { listStepIds, SUMMARY_STEP_ID } from '../../scenario/stepIds';
import { hasScenes } from '../../store/lessonSteps';
import type { State } from '../../store/store';

export function getLessonSteps({ place, run }: State): LessonSteps {
  if (run === null) return { lesson: '', ids: [] };
  const { scenario } = run.input;
  return {
    lesson: 'route' in place && place.route.kind === 'scenario' ? scenario.id : '',
    ids: hasScenes(scenario) ? listStepIds(scenario) : scenario.lesson.map(({ id }) => id),
  };
}

/** `window.orrery` counts from 0, and seeks in the run, where the summary is the last step's stop. */
export function findScriptedStep(state: State, lessonStep: number): number {
  const steps = getLessonSteps(state);
  const index = findSoughtStep(steps, lessonStep + 1);
  if (index < 0 || index === lessonStep) return lessonStep;
  return steps.ids[index] === SUMMARY_STEP_ID ? index - 1 : index;
}
