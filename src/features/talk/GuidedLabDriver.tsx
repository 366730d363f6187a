import { type RefObject, useImperativeHandle, useMemo } from 'react';
import { findLessonCommand, useKeyboard } from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';
import { listChoices, TALK_CHOICE_SEED } from '../labs/taskInput';
import type { ClickHandler } from './clicks';
import { type GuidedLabInTalk, useGuidedLab } from './useGuidedLab';

interface Props extends GuidedLabInTalk {
  readonly clicker: RefObject<ClickHandler | null>;
}

/** Connects a guided lab to its talk. It draws nothing, and is loaded only in a talk. */
export default function GuidedLabDriver({ clicker, ...props }: Props) {
  const { lab } = props.opened;
  const choices = useMemo(() => listChoices(lab, TALK_CHOICE_SEED), [lab]);
  const { onClick, showVotes } = useGuidedLab(props, choices);
  useImperativeHandle(clicker, () => onClick, [onClick]);
  useKeyboard(
    (keystroke, allowsCharacters) =>
      findLessonCommand(keystroke, allowsCharacters) === 'votes' ? showVotes : null,
    (show) => show(),
    useOrreryState(({ view }) => view.letterKeys),
  );
  return null;
}
