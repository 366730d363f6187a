/**
 * The keyboard shortcuts of a level: a digit chooses an option, and other keys undo a move or show
 * the class's votes. A level is an exercise in which the student makes the decisions of a
 * component, such as the scheduler.
 */

import {
  type CommandFinder,
  findCommand,
  findLessonCommand,
  getAnswerIndex,
  useKeyboard,
} from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Moves } from './useMoves';

/** A command that is a number chooses the option with that index. */
type LevelCommand = 'undo' | 'votes' | number;

/** Maps a keystroke to a command. The keys are the same as for a lesson's question, plus Undo. */
const findLevelCommand: CommandFinder<LevelCommand> = (keystroke, allowsCharacters) => {
  if (findCommand(keystroke, allowsCharacters) === 'undo') return 'undo';
  const command = findLessonCommand(keystroke, allowsCharacters);
  return command === 'votes' ? command : getAnswerIndex(command);
};

export function useLevelKeys(
  { play, canUndo, undo, move }: Moves,
  isBoardShown: boolean,
  showVotes: (() => void) | null,
): void {
  const allowsCharacters = useOrreryState(({ view }) => view.letterKeys);
  function run(command: LevelCommand): void {
    const option = typeof command === 'number' ? play?.next?.options[command] : undefined;
    if (command === 'undo' && canUndo) undo();
    else if (command === 'votes') showVotes?.();
    else if (option !== undefined && isBoardShown) move(option);
  }
  useKeyboard(findLevelCommand, run, allowsCharacters);
}
