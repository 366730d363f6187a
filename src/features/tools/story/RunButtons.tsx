import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { hasTries } from '../../../store/actionSelectors';
import {
  getCaptionIndex,
  getFirstActionTime,
  isAtRest,
  isCaptionStop,
  showsCaptions,
} from '../../../store/captions';
import { getComparisonLimit } from '../../../store/comparison';
import { isPlaying } from '../../../store/playback';
import { getQuestionHorizon, type State } from '../../../store/store';
import { PlaybackButton } from '../bar/Bar';
import { timelineTexts } from '../timeline/texts';

type ButtonName = 'previous' | 'play' | 'pause' | 'next';

/** Previous, play or pause, and next. A disabled one stays focusable, so the keyboard keeps its place. */
export function RunButtons(): ReactElement {
  const { session, labRules } = useOrrery();
  const texts = timelineTexts[useOrreryState(({ view }) => view.lang)];
  const toggle = useOrreryState(({ playback }) => (isPlaying(playback) ? 'pause' : 'play'));
  const isFirst = useOrreryState((state) => isAtStart(state, labRules?.start));
  const isLast = useOrreryState(isAtEnd);
  const isAtQuestion = useOrreryState(
    (state) => state.instant.at >= (getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY),
  );
  function press(name: ButtonName, hasAlt: boolean): void {
    if (name === 'play' || name === 'pause') session[name]();
    // Alt steps through every event, as it does with the arrow keys.
    else session.pauseAndSeek(hasAlt ? `${name}Raw` : name);
  }
  const renderButton = (name: ButtonName, isDisabled: boolean, label = texts[name]) => (
    <PlaybackButton
      icon={name}
      text={texts[name]}
      label={label}
      aria-disabled={isDisabled}
      // The position on screen is outdated while a command is under way.
      onClick={({ altKey }) => (!isDisabled || session.isBusy()) && press(name, altKey)}
    />
  );
  return (
    <>
      {renderButton('previous', isFirst)}
      {renderButton(toggle, isAtQuestion, isAtQuestion ? texts.answerFirst : texts[toggle])}
      {renderButton('next', isLast || isAtQuestion)}
    </>
  );
}

/** A picture with tries has no timeline, so it begins and ends with its story. */
function isAtStart(state: State, labStart: number | undefined): boolean {
  const { at, eventCount } = state.instant;
  if (state.comparison?.start != null) return at <= state.comparison.start;
  if (hasTries(state)) return at < getFirstActionTime(state);
  return labStart === undefined ? at <= 0 && eventCount <= 0 : at <= labStart;
}

function isAtEnd(state: State): boolean {
  const { at, eventCount, end } = state.instant;
  const { comparison } = state;
  if (comparison?.start != null)
    return comparison.shownSide !== 'own' && getComparisonLimit(comparison, at) === null;
  if (!hasTries(state)) return at >= end.at && eventCount >= end.eventCount;
  const lastActionAt = state.run?.input.actions.at(-1)?.at ?? -1;
  const { command, present } = state.steps;
  if (!showsCaptions(state))
    return command?.at === lastActionAt && command.isFinal && at >= (present ?? command.settledAt);
  const later = state.captions.list.slice(getCaptionIndex(state) + 1);
  return at > lastActionAt && isAtRest(state) && !later.some(isCaptionStop);
}
