/** A level's keyboard shortcuts: a digit makes a move, and others undo it or show the votes. */

import {
  type CommandFinder,
  findCommand,
  findLessonCommand,
  getAnswerIndex,
  useKeyboard,
} from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Moves } from './useMoves';

/** A number is the index of an option. */
type LevelCommand = 'undo' | 'votes' | number;

/** A level has the keys that a lesson's question has, and Undo. */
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
