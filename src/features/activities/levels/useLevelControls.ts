/**
 * Chooses the labels and actions of a level's two footer buttons, and binds its keyboard shortcuts.
 * A "film" is the animation after a move, and `film.shot` is set while one is showing.
 */

import type { MouseEvent } from 'react';
import { findCommand, findLessonCommand, getAnswerIndex, useKeyboard } from '../../../hooks/keymap';
import { useOrreryState, usePageStore } from '../../../hooks/useOrrery';
import { requestActivityExit } from '../../../store/actions/activity';
import { LEVELS_PAGE } from '../../../store/appLocation';
import { findStopAfter, openStop } from '../../session/catalog/coursePath';
import { findNextLevel } from '../../session/catalog/levelCourse';
import type { FrameButton } from '../../tools/activity/ActivityBar';
import { useIsReachedByPath } from '../labs/ContinueLink';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import type { LevelFlow } from './useLevelFlow';

export function useBackButton({ back, rules }: LevelFlow): FrameButton {
  const page = usePageStore();
  const texts = useLevelTexts();
  const hasEarlierPart = useOrreryState(({ view }) => (view.talk?.index ?? 0) > 0);
  if (back !== null)
    return {
      label: back.isUndo ? texts.undo : texts.back,
      onPress: back.go,
      isWorded: back.isUndo,
    };
  if (rules.isInTalk && hasEarlierPart)
    return ignoreStrayPress({ label: texts.back, onPress: () => requestActivityExit(page, -1) });
  return { label: texts.undo, onPress() {}, isDisabled: true, isWorded: true };
}

export function useForwardButton(flow: LevelFlow): FrameButton {
  const { phase, rules, moves, nextStep } = flow;
  const page = usePageStore();
  const texts = useLevelTexts();
  const { id } = useLevel().opened.scenario;
  const nextLevel = findNextLevel(id);
  const isOnPath = useIsReachedByPath(id);
  const hasNextPart = useOrreryState(
    ({ view: { talk } }) => talk?.parts[talk.index + 1] !== undefined,
  );
  const film = phase === 'dial' ? flow.ending.dialFilm : flow.film;

  function getButtonAfterLevel(): FrameButton {
    if (phase === 'lost') return { label: texts.tryAgain, onPress: () => moves.replace([]) };
    if (nextStep) return { label: texts.next, onPress: () => flow.openStep(nextStep) };
    if (hasNextPart) {
      const onPress = () => requestActivityExit(page, 1);
      return { label: texts.next, onPress, attributes: { 'data-talk-next': true } };
    }
    if (rules.hasLinks && isOnPath)
      return { label: texts.continue, onPress: () => openStop(page, findStopAfter(id)) };
    if (rules.hasLinks) {
      const link = nextLevel ? `#/lab/${nextLevel.id}` : LEVELS_PAGE.link;
      const label = nextLevel ? texts.nextLevel : texts.allLevels;
      return { label, onPress: () => location.assign(link) };
    }
    // Starting over would erase the solution that is to be handed in.
    return {
      label: texts.replay,
      onPress: flow.film.replay,
      isPrimary: false,
      isDisabled: moves.play?.status === 'waiting',
    };
  }

  if (film.shot) {
    const { isStill } = film;
    return { label: isStill ? texts.next : texts.skip, onPress: film.goOn, isPrimary: isStill };
  }
  if (phase !== 'turn')
    return ignoreStrayPress({ isPrimary: true, ...getButtonAfterLevel() }, film.hasJustEnded);
  if (!flow.mayShow) return { label: texts.status.waiting, onPress() {}, isDisabled: true };
  const showMe = { label: texts.showMe, onPress: () => flow.showMove() };
  return ignoreStrayPress(showMe, film.hasJustEnded);
}

/**
 * Ignores the second click of a double click, and a click just after an animation has ended
 * (`isLate`). Both were meant for the button's previous label, such as Skip.
 */
function ignoreStrayPress(button: FrameButton, isLate = false): FrameButton {
  function onClick({ detail: clickCount }: MouseEvent): void {
    if (clickCount <= 1 && !isLate) button.onPress();
  }
  const attributes = { ...button.attributes, onClick, 'aria-disabled': isLate || undefined };
  return { ...button, attributes };
}

/** A digit takes that option, or skips the film. Ctrl+Z goes back. */
export function useLevelKeys({ phase, moves, board, film, back, choose }: LevelFlow): void {
  const hasLetterKeys = useOrreryState(({ view }) => view.letterKeys && !view.isBlack);
  useKeyboard(
    (keystroke, allowsCharacters) =>
      findCommand(keystroke, allowsCharacters) === 'undo' ? 'undo' : null,
    () => back?.go(),
    hasLetterKeys,
  );
  useKeyboard(
    (keystroke, allowsCharacters) => getAnswerIndex(findLessonCommand(keystroke, allowsCharacters)),
    (index, isRepeat) => {
      if (isRepeat) return;
      if (phase === 'film') return film.skip();
      const option = moves.play?.next?.options[index];
      if (option === undefined) return;
      board.clearPicks();
      choose(option);
    },
    hasLetterKeys,
    'first',
  );
}
