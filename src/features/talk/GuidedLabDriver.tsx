/** Lets a class work through a guided lab, in which each step is picked from a list of commands. */

import './guidedLab.css';
import { type RefObject, useImperativeHandle, useMemo } from 'react';
import { QuestionOptions } from '../../components/QuestionOptions';
import { findLessonCommand, useKeyboard } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useLabTexts } from '../labs/labTexts';
import { performActions } from '../labs/performActions';
import { listChoices, TALK_CHOICE_SEED } from '../labs/taskInput';
import type { ClickHandler } from './clicks';
import { type GuidedLabInTalk, useGuidedLab } from './useGuidedLab';

interface Props extends GuidedLabInTalk {
  /** Receives the handler for the presenter's clicker. */
  readonly clicker: RefObject<ClickHandler | null>;
}

/**
 * Connects a guided lab to the talk (a sequence of slides, lessons and labs) that includes it. When
 * the lab is presented to an audience, it also renders the commands to pick from.
 */
export default function GuidedLabDriver({ clicker, ...props }: Props) {
  const { lab } = props.opened;
  const orrery = useOrrery();
  const { pickOne } = useLabTexts();
  const choices = useMemo(() => listChoices(lab, TALK_CHOICE_SEED), [lab]);
  const { onClick, showVotes } = useGuidedLab(props, choices);
  useImperativeHandle(clicker, () => onClick, [onClick]);
  useKeyboard(
    (keystroke, allowsCharacters) =>
      findLessonCommand(keystroke, allowsCharacters) === 'votes' ? showVotes : null,
    (show) => show(),
    useOrreryState(({ view }) => view.letterKeys),
  );
  const hasAudience = props.slide !== undefined;
  if (!hasAudience || props.state.judgment?.passed) return null;
  return (
    <QuestionOptions
      className="talk-picks"
      legend={pickOne}
      options={choices.map(({ text }) => ({ label: <code lang="en">{text}</code> }))}
      onChoose={(i) => choices[i] && void performActions(orrery, lab, [choices[i].action])}
    />
  );
}
