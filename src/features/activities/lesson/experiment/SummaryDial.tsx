/**
 * The screen of a "dial": an experiment without goals that opens from a lesson's summary. The
 * student moves sliders, and each new value is simulated at once.
 */

import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { listSettingsPerControl } from '../../../../scenario/experiments/settings';
import { showTrial } from '../../../../store/actions/navigation';
import { findTrial } from '../../../../store/lessonSteps';
import { LessonContext, useLessonContext } from '../lessonContext';
import { lessonTexts } from '../lessonTexts';
import { summaryTexts } from '../summaryTexts';
import { useEscapeKey } from '../useLessonKeys';
import { useNextStop } from '../useNextStop';
import { ExperimentFrame, type ExperimentProps } from './ExperimentFrame';
import { useExperimentResults } from './useExperimentResults';
import { useTrialFilm } from './useTrialFilm';

export function SummaryDial({ experiment, trial }: ExperimentProps): ReactElement {
  const { store, containerRef } = useOrrery();
  const isEmbedded = containerRef !== undefined;
  const { lessonPlayback, lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = { ...lessonTexts[lang], ...summaryTexts[lang] };
  const lastLabel = useOrreryState(({ view }) => (view.talk ? labels.next : labels.lessons));
  const nextLabel = useNextStop() ? labels.continue : lastLabel;
  const results = useExperimentResults(experiment, { setting: trial.setting });
  const film = useTrialFilm(experiment, trial, results);
  useEscapeKey(close);

  function close(): void {
    lessonPlayback.playbackStore.setState({ hasClosedDial: true });
    showTrial(store, undefined);
    requestAnimationFrame(() => document.getElementById('stage')?.focus({ preventScroll: true }));
  }

  function leave(): void {
    close();
    if (!isEmbedded) lessonNavigation.next();
  }

  /**
   * In a presentation, moves the first control by one value, because a clicker has only Next and
   * Back. Calls `atEnd` past the control's last value in that direction, or outside a presentation.
   */
  function stepFirstControl(direction: number, atEnd: () => void): void {
    const { place, view } = store.getState();
    const { setting } = findTrial(place) ?? trial;
    const nextSetting = listSettingsPerControl(experiment, setting)[0]?.[
      (setting[0] ?? 0) + direction
    ];
    if (nextSetting === undefined || view.presenting === null) atEnd();
    else showTrial(store, { ...trial, setting: nextSetting });
  }

  const navigation = {
    ...lessonNavigation,
    next: () => stepFirstControl(1, leave),
    back: () => stepFirstControl(-1, close),
  };
  return (
    <LessonContext value={{ lessonPlayback: film.playback, lessonNavigation: navigation }}>
      <ExperimentFrame
        experiment={experiment}
        trial={trial}
        film={film}
        results={results}
        isDial
        back={{ label: labels.backToSummary, onPress: close, isWorded: true }}
        forward={isEmbedded ? null : { label: nextLabel, onPress: leave, isPrimary: true }}
      />
    </LessonContext>
  );
}
