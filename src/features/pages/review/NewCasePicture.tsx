/** The picture of an experiment's new case in Review. It plays the run once the student has answered. */

import '../../activities/lesson/lessonPage.css';
import { type ReactElement, useEffect } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { LocalizedText } from '../../../i18n/text';
import { getOutcomeText } from '../../../scenario/experiments/newCase';
import type { Experiment } from '../../../scenario/format/types';
import type { Trial } from '../../../store/appLocation';
import { getPlayedSetting } from '../../../store/linkedTrial';
import { ExperimentFigure } from '../../activities/lesson/experiment/ExperimentFigure';
import { useExperimentResults } from '../../activities/lesson/experiment/useExperimentResults';
import { useTrialFilm } from '../../activities/lesson/experiment/useTrialFilm';
import { fillFacts } from '../../activities/lesson/lessonDigest';
import { useLessonRun } from '../../activities/lesson/useLessonRun';
import type { Card } from '../../activities/self-test/round';
import { reviewTexts } from './reviewTexts';

interface Props {
  readonly newCase: NonNullable<Card['newCase']>;
  readonly isAnswered: boolean;
  /** Receives the outcome's sentence, which quotes values from the run. */
  readonly onExplained: (text: LocalizedText) => void;
}

export default function NewCasePicture(props: Props): ReactElement {
  const { lesson, index } = props.newCase;
  const labels = reviewTexts[useOrreryState(({ view }) => view.lang)];
  const { playback, hasFailed } = useLessonRun({ lesson });
  const experiment = useOrreryState(({ run }) => run?.input.scenario.lesson[index]?.experiment);
  if (playback !== null && experiment !== undefined) return <Film {...props} {...{ experiment }} />;
  return (
    <div>
      <p>{hasFailed ? labels.pictureFailed : labels.computing}</p>
    </div>
  );
}

function Film(props: Props & { readonly experiment: Experiment }): ReactElement {
  const { newCase, isAnswered, onExplained, experiment } = props;
  const { index: step, setting } = newCase;
  const trial: Trial = { step, setting, phase: isAnswered ? 'answer' : 'ask' };
  const played = getPlayedSetting(trial);
  const results = useExperimentResults(experiment, { lessonStep: step, setting: played });
  const film = useTrialFilm(experiment, trial, results);
  const result = results.results.get(played.join());
  const run = result && 'scene' in result ? result : undefined;
  const outcome = run && getOutcomeText(experiment, played, run.outcome);
  useEffect(() => {
    if (outcome) onExplained(fillFacts(outcome, run?.facts));
  }, [outcome, run, onExplained]);
  return <ExperimentFigure experiment={experiment} film={film} hasHandles={false} />;
}
