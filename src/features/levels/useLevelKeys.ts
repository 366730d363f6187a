/** The keyboard shortcuts of a level that undo a move or show the class's votes. */

import {
  type CommandFinder,
  findCommand,
  findLessonCommand,
  useKeyboard,
} from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Moves } from './useMoves';

const findLevelCommand: CommandFinder<'undo' | 'votes'> = (keystroke, allowsCharacters) => {
  if (findCommand(keystroke, allowsCharacters) === 'undo') return 'undo';
  return findLessonCommand(keystroke, allowsCharacters) === 'votes' ? 'votes' : null;
};

export function useLevelKeys({ canUndo, undo }: Moves, showVotes: (() => void) | null): void {
  const allowsCharacters = useOrreryState(({ view }) => view.letterKeys);
  function run(command: 'undo' | 'votes'): void {
    if (command === 'votes') showVotes?.();
    else if (canUndo) undo();
  }
  useKeyboard(findLevelCommand, run, allowsCharacters);
}
