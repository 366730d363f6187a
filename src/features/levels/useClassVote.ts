/**
 * Lets a class vote from their phones on the next move while a level is presented. A level is an
 * exercise in which the student makes the decisions of a component, such as the scheduler.
 */

import { useEffect, useState } from 'react';
import { formatLink } from '../../protocols/link/link';
import { toMoveActions } from '../../scenario/levels/moves';
import { randomUint32 } from '../../sim/kernel/random';
import type { Store } from '../../store/store';
import type { LevelPoll } from '../../store/view';
import { buildLabLink } from '../labs/openLab';
import { formatPollId, useClassPoll } from '../talk/useClassPoll';
import { useLevel } from './levelContext';
import type { Moves } from './useMoves';

interface ClassVote extends Omit<ReturnType<typeof useClassPoll>, 'ballot'> {
  /**
   * The `moves` that were passed in. On a student's phone that follows the presenter, `move` casts
   * a vote instead of making the move, and undo is disabled.
   */
  readonly moves: Moves;
  readonly isVoting: boolean;
}

export function useClassVote(page: Store, moves: Moves, isForClass: boolean): ClassVote {
  const { opened, view, context } = useLevel();
  const { play } = moves;
  const [poll, setPoll] = useState<LevelPoll | null>(null);
  useEffect(() => {
    if (!isForClass || play === null) return;
    let isCurrent = true;
    const { next, turns } = play;
    const madeMoves = turns.map(({ choice }) => choice);
    // The moves made so far identify the pending decision, so their hash goes into the poll's id.
    const movesHash = randomUint32(0, madeMoves.join(' '), 0);
    // An empty id closes the poll once no decision is left.
    const question =
      next === null
        ? { id: '', question: '', options: [] }
        : {
            id: formatPollId(`m${movesHash}`, opened.seed, opened.scenario.id),
            question: view.describeTurn(next, context),
            options: next.options.map((option) => view.describeOption(next, option, context)),
          };
    // The students' phones open this link, which shows them the same decision.
    void formatLink(buildLabLink(opened, { actions: toMoveActions(opened.lab, madeMoves) })).then(
      (link) => isCurrent && setPoll({ ...question, link }),
    );
    return () => {
      isCurrent = false;
    };
  }, [isForClass, play, opened, view, context]);

  const { ballot, ...classPoll } = useClassPoll(page, poll);
  if (ballot === null) return { ...classPoll, moves, isVoting: false };
  const options = play?.next?.options ?? [];
  const chosen = ballot.chosen === null ? null : (options[ballot.chosen] ?? null);
  const move = (option: string) => ballot.vote(options.indexOf(option));
  return { ...classPoll, moves: { ...moves, chosen, move, canUndo: false }, isVoting: true };
}
