/**
 * A lesson step that is an experiment: the student sets a few controls, runs the simulation, and
 * tries to meet the goals. This component decides what the footer's buttons (Run, Show me, Next)
 * and the lesson's keys do. `trial` is the chosen setting, and `film` the playback of its run.
 */

import { type ReactElement, useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { showTrial } from '../../../../store/actions/navigation';
import { findTrial } from '../../../../store/lessonSteps';
import { getPlayedSetting, isInNewCase } from '../../../../store/linkedTrial';
import type { FrameButton } from '../../../tools/activity/ActivityBar';
import { findVotedControl, isLeadingClass } from '../../../tools/activity/controlVote';
import { LessonContext, useLessonContext } from '../lessonContext';
import { recordNewCaseOutcome } from '../lessonMisses';
import { lessonTexts } from '../lessonTexts';
import { StepTrack } from '../StepTrack';
import { isAtPartEdge } from '../stepRange';
import {
  findClosingTrial,
  findNextTrial,
  findReopenedVote,
  findTrialAfterVote,
  getShowMeTrial,
  isRunOf,
  revealNewCase,
  toRuleTrial,
} from '../trials';
import { ExperimentFrame, type ExperimentProps } from './ExperimentFrame';
import { experimentTexts } from './experimentTexts';
import { useExperimentResults } from './useExperimentResults';
import { useHostPlaybackCommands } from './useHostPlaybackCommands';
import { useSettingResults } from './useSettingResults';
import { useSkipSeenFailure } from './useSkipSeenFailure';
import { useTrialFilm } from './useTrialFilm';
import { useTries } from './useTries';

export function ExperimentStep({
  experiment,
  trial: requested,
  aside,
}: ExperimentProps): ReactElement {
  const { store } = useOrrery();
  const lesson = useLessonContext();
  const { lessonNavigation } = lesson;
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = { ...lessonTexts[lang], ...experimentTexts[lang] };
  const talk = useOrreryState(({ view }) => view.talk);
  // A talk is a sequence of lessons, labs and slides (its parts). Its next part counts as a next
  // step.
  const isLastStep = useOrreryState((state) => {
    const { summary, lesson: steps = [] } = state.run?.input.scenario ?? {};
    if (talk) return isAtPartEdge(state, 1) && talk.parts[talk.index + 1] === undefined;
    return summary === null && requested.step === steps.length - 1;
  });
  const isPresenter = useOrreryState(isLeadingClass);
  const isVoting = useOrreryState((state) => isPresenter && findVotedControl(state) !== null);
  const phaseAfterVote = useOrreryState(
    (state) => findTrialAfterVote(state, experiment, requested.step)?.phase,
  );
  const reopensVote = useOrreryState((state) => findReopenedVote(state) !== null);
  const { showMe } = experiment;
  const results = useExperimentResults(experiment, {
    lessonStep: requested.step,
    setting: getPlayedSetting(requested),
  });
  const trial = useSkipSeenFailure(experiment, requested, results);
  const film = useTrialFilm(experiment, trial, results);
  // `verdict` is the run's result, once its animation has ended. The status `set` means waiting for
  // Run.
  const { playback, status, verdict } = film;
  const isNewCase = isInNewCase(trial);
  const tries = useTries(experiment, trial, isNewCase ? undefined : verdict);
  const result = results.results.get(getPlayedSetting(trial).join());
  const isWorkerFree = result !== undefined && !('problem' in result && result.isCancelled);
  const table = useSettingResults(experiment, trial, tries, isWorkerFree);
  const hasWon = verdict?.goals.every(Boolean) ?? false;
  const win = tries.find(({ isWon }) => isWon);
  // A finished run of the solution also counts as done, because it may fail with another seed.
  const isDone =
    hasWon ||
    !showMe ||
    trial.phase === 'rule' ||
    (!!verdict && (isNewCase || isRunOf(trial, showMe.right)));
  // A student who looks at a losing cell after a win goes on with the winning setting.
  const isBrowsing = !isDone && !isPresenter && verdict !== undefined && trial.phase === 'run';
  const solved = isBrowsing && win ? { ...trial, setting: win.setting } : undefined;
  const closing = isDone || solved ? findClosingTrial(experiment, solved ?? trial) : null;

  // Do not wait for the animation: a student who leaves during it has still missed.
  const outcome = result && 'outcome' in result ? result.outcome : undefined;
  useEffect(() => {
    if (outcome !== undefined) recordNewCaseOutcome(experiment, trial, outcome);
  }, [experiment, trial, outcome]);

  // While the student reads a failed result, prefetch Show me's wrong setting, to skip it if the
  // outcome is the same.
  const settingToPrefetch = verdict && !isDone && !win ? showMe?.tempting : undefined;
  const { prefetch } = results;
  useEffect(() => {
    if (settingToPrefetch) void prefetch(settingToPrefetch);
  }, [settingToPrefetch, prefetch]);

  function run(): void {
    if (status === 'set' && isNewCase)
      showTrial(store, revealNewCase(store.getState(), experiment, trial));
    else if (status === 'set') showTrial(store, { ...trial, phase: 'run' });
    else if (status === 'failed') results.retry();
    else if (status !== 'computing') playback.replay();
  }
  const toggle = status === 'set' ? run : playback.toggle;
  // Pausing while the run is computed returns to the `set` phase, so the result does not autoplay.
  const pause =
    status === 'computing'
      ? () => showTrial(store, { ...trial, phase: isNewCase ? 'ask' : 'set' })
      : playback.pause;
  useHostPlaybackCommands(film, { toggle, pause });

  function next(): void {
    const nextTrial = solved ? closing : findNextTrial(store.getState(), hasWon);
    // If a quick second press arrives before the first is rendered, `trial` is stale: let the
    // lesson's navigation handle the press.
    if (findTrial(store.getState().place) !== trial) lessonNavigation.next();
    else if (status === 'playing') playback.finish();
    else if (nextTrial === null) lessonNavigation.pass();
    else showTrial(store, nextTrial);
  }

  function playShowMe(): void {
    if (showMe) showTrial(store, getShowMeTrial(showMe, trial));
  }

  function getForwardButton(): FrameButton {
    if (isVoting && phaseAfterVote) {
      const label = phaseAfterVote === 'run' ? labels.runVote : labels.nextVote;
      return { label, onPress: next, isPrimary: true };
    }
    if (isVoting && showMe) return { label: labels.showMe, onPress: next };
    if (trial.phase === 'ask' && status === 'set') return { label: labels.showMe, onPress: run };
    if (closing)
      return {
        label: closing.phase === 'ask' ? labels.tryNewCase : labels.showRule,
        onPress: () => showTrial(store, closing),
        isPrimary: true,
      };
    if (isDone || solved) {
      const attributes = { 'data-leaves': true };
      return {
        label: labels.next,
        onPress: lessonNavigation.pass,
        isPrimary: !isLastStep,
        isDisabled: isLastStep,
        attributes,
      };
    }
    if (status === 'computing')
      return { label: labels.computing, onPress: run, attributes: { 'aria-busy': true } };
    if (status === 'playing') return { label: labels.skip, onPress: playback.finish };
    if (verdict && (trial.phase === 'show' || (isPresenter && trial.isVoted)))
      return { label: labels.showRight, onPress: playShowMe, isPrimary: true };
    if (verdict && isPresenter) return { label: labels.showMe, onPress: next };
    // Show me is not highlighted: after a failed result, the student should change a control.
    if (verdict) return { label: labels.showMe, onPress: playShowMe };
    return {
      label: status === 'set' ? labels.run : labels.runAgain,
      onPress: run,
      isPrimary: status === 'set',
    };
  }

  function getSecondaryButton(): FrameButton | null {
    if (isVoting && showMe) return { label: labels.run, onPress: run };
    if (isDone) return null;
    if (isNewCase && experiment.rule)
      return { label: labels.showRule, onPress: () => showTrial(store, toRuleTrial(trial)) };
    if (isLastStep || (status !== 'failed' && !win && !isNewCase))
      return { label: labels.showMe, onPress: playShowMe };
    return {
      label: labels.next,
      onPress: lessonNavigation.pass,
      attributes: { 'data-leaves': true },
    };
  }

  function getBackButton(): FrameButton {
    const onPress = lessonNavigation.back;
    // Before a class, the two buttons stay in view, because they say what the clicker's keys do.
    const attributes = { 'data-stays': isPresenter || undefined };
    if (!reopensVote)
      return {
        label: labels.back,
        onPress,
        attributes,
        isDisabled: trial.step === 0 && !talk?.index,
      };
    const label = isVoting ? labels.previousVote : labels.voteAgain;
    return { label, onPress, attributes, isWorded: true };
  }

  const forwardButton = getForwardButton();
  const offer = getSecondaryButton();
  const isRepeated =
    offer?.label === forwardButton.label || offer?.onPress === forwardButton.onPress;
  const secondaryButton = isRepeated ? null : offer;
  return (
    <LessonContext
      value={{
        lessonPlayback: { ...playback, toggle, replay: run },
        lessonNavigation: { ...lessonNavigation, next },
      }}
    >
      <ExperimentFrame
        experiment={experiment}
        trial={trial}
        film={film}
        results={results}
        table={experiment.goals.length > 0 ? table : undefined}
        track={
          <LessonContext value={lesson}>
            <StepTrack />
          </LessonContext>
        }
        aside={
          <>
            {aside}
            {secondaryButton && (
              <button
                type="button"
                className="experiment-offer"
                onClick={secondaryButton.onPress}
                {...secondaryButton.attributes}
              >
                {secondaryButton.label}
              </button>
            )}
          </>
        }
        back={getBackButton()}
        forward={forwardButton}
      />
    </LessonContext>
  );
}
