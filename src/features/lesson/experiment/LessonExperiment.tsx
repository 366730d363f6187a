/** A lesson's experiments and its dial. Their runs are queried, so the lesson's own does not change. */

import { type ReactNode, useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { findExperiment, findTrial } from '../../../store/lessonSteps';
import { useLessonPlaybackState } from '../lessonContext';
import { getFirstTrial } from '../trials';
import { ExperimentStep } from './ExperimentStep';
import { SummaryDial } from './SummaryDial';

export default function LessonExperiment({
  isOpen,
  aside,
}: {
  readonly isOpen: boolean;
  readonly aside?: ReactNode;
}): ReactNode {
  const step = useLessonPlaybackState((playback) => playback.step);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const runId = useOrreryState((state) => state.runId);
  // While another lesson opens, the place is already that lesson's.
  const chosen = useOrreryState(({ place, playback }) =>
    playback.state === 'loading' ? undefined : findTrial(place, step),
  );
  const experiment = findExperiment(scenario, step);
  const { session } = useOrrery();
  const coming = isOpen || step < 0 ? undefined : scenario?.lesson[step + 1]?.experiment;
  // The worker boots the next step's cluster while this step is read. That step reports a failure.
  useEffect(() => {
    if (coming === undefined) return;
    const { step: lessonStep, setting } = getFirstTrial(coming, step + 1);
    session.query('experimentSetup', { lessonStep, setting }).catch(() => undefined);
  }, [session, coming, step]);
  if (!isOpen || experiment === undefined) return null;
  const Screen = step === scenario?.lesson.length ? SummaryDial : ExperimentStep;
  const trial = chosen ?? getFirstTrial(experiment, step);
  return <Screen key={`${runId} ${step}`} experiment={experiment} trial={trial} aside={aside} />;
}
