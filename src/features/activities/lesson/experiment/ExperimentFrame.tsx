/**
 * The page layout of a lesson's experiment, in which the student sets a few controls and runs the
 * simulation: question, goals, picture, controls, and a side panel (the notebook) with the table
 * of settings and YAML. The layout depends only on the window's size.
 */

import './experiment.css';
import { type ReactElement, type ReactNode, useMemo, useState } from 'react';
import { Modal } from '../../../../components/Modal';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { useSize } from '../../../../hooks/useSize';
import { changeControl } from '../../../../scenario/experiments/settings';
import type { Experiment, ExperimentSetting } from '../../../../scenario/format/types';
import { showTrial } from '../../../../store/actions/navigation';
import type { Trial } from '../../../../store/appLocation';
import { findTrial } from '../../../../store/lessonSteps';
import { isInNewCase } from '../../../../store/linkedTrial';
import { logError } from '../../../../store/logError';
import { Notice } from '../../../session/notices/Notice';
import type { ActivityBarProps } from '../../../tools/activity/ActivityBar';
import { ActivityFrame } from '../../../tools/activity/ActivityFrame';
import { usePoll } from '../../../tools/activity/poll';
import { LessonHeader } from '../LessonHeader';
import { loadWhatIf } from '../lessonNavigation';
import { lessonTexts } from '../lessonTexts';
import { useLessonBar } from '../useLessonBar';
import { useLessonKeys } from '../useLessonKeys';
import { ControlBallot } from './ControlBallot';
import { ControlRows } from './ControlRows';
import { toFigureControls } from './describeSetting';
import { ExperimentFigure } from './ExperimentFigure';
import { ExperimentSentence, Goals } from './ExperimentSentence';
import { experimentTexts } from './experimentTexts';
import { NewCaseOptions } from './NewCaseOptions';
import { Notebook } from './Notebook';
import { useControlsWithVotes } from './useControlVotes';
import type { ExperimentResults } from './useExperimentResults';
import type { SettingResults } from './useSettingResults';
import type { TrialFilm } from './useTrialFilm';

export interface ExperimentProps {
  readonly experiment: Experiment;
  readonly trial: Trial;
  /** Extra content for the footer. */
  readonly aside?: ReactNode;
}

interface Props extends ExperimentProps, ActivityBarProps {
  readonly film: TrialFilm;
  readonly results: ExperimentResults;
  readonly table?: SettingResults | undefined;
  /** True for the experiment without goals that opens from a lesson's summary. */
  readonly isDial?: boolean;
  /** The names of the only controls that are offered, if a link has fixed the others. */
  readonly free?: readonly string[];
}

/** The smallest page on which the notebook gets a column. The figure keeps 700 × 330 pixels. */
const MIN_LARGE_WINDOW = { width: 1_020, height: 520 };
/**
 * Below this width, the projector theme moves the notebook into a dialog, to leave room for the
 * figure's larger labels.
 */
const MIN_PROJECTED_NOTEBOOK_WIDTH = 1_300;

export function ExperimentFrame(props: Props): ReactElement {
  const { experiment, trial, film, results, table, isDial = false, free, aside, ...footer } = props;
  const { store, session, containerRef } = useOrrery();
  const isEmbedded = containerRef !== undefined;
  const lang = useOrreryState(({ view }) => view.lang);
  const hasBothLanguages = useOrreryState(({ view }) => view.bothLanguages);
  const [pageRef, size] = useSize<HTMLDivElement>();
  const isLargeWindow =
    size !== null && size.width >= MIN_LARGE_WINDOW.width && size.height >= MIN_LARGE_WINDOW.height;
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const hasNotebookColumn =
    isLargeWindow && (!isProjector || size.width >= MIN_PROJECTED_NOTEBOOK_WIDTH);
  const hasGoals = experiment.goals.length > 0;
  const hasNotebook = hasGoals || experiment.yaml.length > 0;
  const poll = usePoll();
  const isFollower = useOrreryState(({ view }) => view.role === 'follower');
  const isNewCase = isInNewCase(trial);
  const ballot = isFollower && poll?.isOpen && !isNewCase ? <ControlBallot poll={poll} /> : null;
  // The new case keeps its setting, so it has no controls.
  const areControlsInFigure =
    isLargeWindow && !ballot && !isNewCase && !free && experiment.show.includes('controls');
  const controls = useControlsWithVotes(
    useMemo(
      () => toFigureControls(experiment, trial.setting, lang),
      [experiment, trial.setting, lang],
    ),
  );
  const [isNotebookOpen, setNotebookOpen] = useState(false);
  const notebookLabel = hasGoals ? experimentTexts[lang].allSettings : 'YAML';
  // A table that is behind its button would fill unseen.
  const invitesToTable = table?.showsAll && !isNewCase && film.verdict !== undefined;
  const lessonBar = useLessonBar(film.status !== 'set' && film.status !== 'computing');
  useLessonKeys();

  function onControl(name: string, index: number): void {
    const before = findTrial(store.getState().place, trial.step) ?? trial;
    const control = experiment.controls.findIndex((other) => other.name === name);
    const setting = changeControl(experiment, before.setting, control, index);
    if (setting.join() !== before.setting.join())
      showTrial(store, { step: trial.step, setting, phase: hasGoals ? 'set' : 'run' });
  }

  function onCompare(setting: ExperimentSetting): void {
    loadWhatIf()
      .then(({ compareTrials }) => compareTrials({ store, session }, trial, { ...trial, setting }))
      .catch(logError);
  }

  function renderChoices(): ReactNode {
    if (isNewCase)
      return <NewCaseOptions experiment={experiment} trial={trial} verdict={film.verdict} />;
    if (areControlsInFigure) return undefined;
    return (
      ballot ?? <ControlRows {...{ experiment, results, controls, free, isDial, onControl }} />
    );
  }

  function renderNotebook(close?: () => void): ReactElement {
    function onPlay(setting: ExperimentSetting): void {
      const isShown = film.verdict && !isNewCase && setting.join() === trial.setting.join();
      if (isShown) film.playback.replay();
      showTrial(store, { step: trial.step, setting, phase: 'run' });
      close?.();
    }
    return (
      <Notebook
        experiment={experiment}
        trial={trial}
        table={table}
        isInDialog={close !== undefined}
        rejections={film.verdict?.rejections}
        onPlay={onPlay}
        onCompare={isEmbedded || isFollower ? undefined : onCompare}
      />
    );
  }

  return (
    <>
      {!isEmbedded && <LessonHeader />}
      <Notice />
      <div ref={pageRef} className="experiment-page" lang={lang}>
        <ActivityFrame
          {...lessonBar}
          {...footer}
          className="experiment"
          attributes={{
            'data-status': film.status,
            'data-phase': trial.phase,
            'data-has-goals': hasGoals || undefined,
            'data-new-case': isNewCase || undefined,
            'data-both-languages': hasBothLanguages || undefined,
          }}
          isNested={isEmbedded}
          sentence={
            <ExperimentSentence
              {...{ experiment, trial, film }}
              isSolved={trial.phase === 'run' && !trial.isVoted && !!table?.showsAll}
            />
          }
          choices={size === null ? undefined : renderChoices()}
          aside={
            <>
              {hasNotebook && size !== null && !hasNotebookColumn && (
                <button
                  type="button"
                  aria-haspopup="dialog"
                  className={invitesToTable ? 'experiment-table-ready' : undefined}
                  onClick={() => setNotebookOpen(true)}
                >
                  {notebookLabel}
                </button>
              )}
              {aside}
            </>
          }
        >
          {hasGoals && <Goals experiment={experiment} verdict={film.verdict} />}
          <div className="experiment-bench">
            {size !== null && (
              <ExperimentFigure
                experiment={experiment}
                film={film}
                hasHandles={trial.phase !== 'ask' && !free}
                controls={areControlsInFigure ? controls : undefined}
                onControl={onControl}
              />
            )}
            {hasNotebook && hasNotebookColumn && renderNotebook()}
          </div>
        </ActivityFrame>
        {isNotebookOpen && (
          <Modal
            className="experiment-dialog"
            label={notebookLabel}
            onClose={() => setNotebookOpen(false)}
          >
            {(close) => (
              <>
                {renderNotebook(close)}
                <button type="button" className="btn" onClick={close} data-first-focus>
                  {lessonTexts[lang].closeCard}
                </button>
              </>
            )}
          </Modal>
        )}
      </div>
    </>
  );
}
