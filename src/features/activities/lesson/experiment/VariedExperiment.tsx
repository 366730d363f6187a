/**
 * An experiment that a link has reduced to some of its controls. It has no goals, and plays each
 * change at once.
 */

import { type ReactElement, useMemo } from 'react';
import { useOrreryState } from '../../../../hooks/useOrrery';
import type { Lang } from '../../../../i18n/text';
import type { Experiment } from '../../../../scenario/format/types';
import { LessonContext, useLessonContext } from '../lessonContext';
import { lessonTexts } from '../lessonTexts';
import { StepTrack } from '../StepTrack';
import { ExperimentFrame, type ExperimentProps } from './ExperimentFrame';
import { experimentTexts } from './experimentTexts';
import { useExperimentResults } from './useExperimentResults';
import { useHostPlaybackCommands } from './useHostPlaybackCommands';
import { useTrialFilm } from './useTrialFilm';

interface Props extends ExperimentProps {
  /** The names of the controls that the user may change. */
  readonly free: readonly string[];
}

export function VariedExperiment({ experiment, trial, free, aside }: Props): ReactElement {
  const lesson = useLessonContext();
  const { lessonNavigation } = lesson;
  const labels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const isLastStep = useOrreryState(({ run }) => {
    const { summary, lesson: steps = [] } = run?.input.scenario ?? {};
    return summary === null && trial.step === steps.length - 1;
  });
  const results = useExperimentResults(experiment, {
    lessonStep: trial.step,
    setting: trial.setting,
  });
  const film = useTrialFilm(experiment, trial, results);
  const { playback, status } = film;
  const shown = useMemo(() => removeGoals(experiment, free), [experiment, free]);
  useHostPlaybackCommands(film, playback);

  function replay(): void {
    if (status === 'failed') results.retry();
    else if (status !== 'computing') playback.replay();
  }
  const next = status === 'playing' ? playback.finish : lessonNavigation.pass;
  return (
    <LessonContext
      value={{
        lessonPlayback: { ...playback, replay },
        lessonNavigation: { ...lessonNavigation, next },
      }}
    >
      <ExperimentFrame
        experiment={shown}
        {...{ trial, film, results, free }}
        track={
          <LessonContext value={lesson}>
            <StepTrack />
          </LessonContext>
        }
        aside={aside}
        back={{
          label: labels.back,
          onPress: lessonNavigation.back,
          isDisabled: trial.step === 0 && !isInTalk,
        }}
        forward={{
          label: labels.next,
          onPress: lessonNavigation.pass,
          isDisabled: isLastStep && !isInTalk,
          attributes: { 'data-leaves': true },
        }}
      />
    </LessonContext>
  );
}

/** Removes the goals. Also replaces the question, because the original one refers to them. */
function removeGoals(experiment: Experiment, free: readonly string[]): Experiment {
  const controls = experiment.controls.filter(({ name }) => free.includes(name));
  const ask = (lang: Lang) =>
    experimentTexts[lang].vary(controls.map(({ label }) => `“${label[lang]}”`).join(', '));
  return {
    ...experiment,
    question: { en: ask('en'), ko: ask('ko') },
    goals: [],
    show: [...experiment.show, 'standalone'],
  };
}
