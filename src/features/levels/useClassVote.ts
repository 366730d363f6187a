/** In a talk, the class votes on a level's next move, as it does on a lesson's question. */

import { useEffect, useState } from 'react';
import { formatLink } from '../../protocols/link/link';
import { toMoveActions } from '../../scenario/levels/moves';
import { randomUint32 } from '../../sim/kernel/random';
import type { Store } from '../../store/store';
import type { LevelPoll } from '../../store/view';
import { buildLabLink } from '../labs/openLab';
import { useClassPoll } from '../talk/useClassPoll';
import { useLevel } from './levelContext';
import type { Moves } from './useMoves';

/** A poll's id has to fit a class message. */
const MAX_ID_CHARS = 60;

interface ClassVote extends Omit<ReturnType<typeof useClassPoll>, 'ballot'> {
  /** On a phone that follows the class, a move is a vote. */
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
    const made = turns.map(({ choice }) => choice);
    const id = [
      `m${randomUint32(0, made.join(' '), 0)}`,
      opened.seed,
      opened.scenario.id.slice(0, MAX_ID_CHARS),
    ].join('/');
    const asked = {
      id: next === null ? '' : id,
      question: next === null ? '' : view.describeTurn(next, context),
      options: next?.options.map((option) => view.describeOption(next, option, context)) ?? [],
    };
    void formatLink(buildLabLink(opened, { actions: toMoveActions(opened.lab, made) })).then(
      (link) => isCurrent && setPoll({ ...asked, link }),
    );
    return () => {
      isCurrent = false;
    };
  }, [isForClass, play, opened, view, context]);

  const { ballot, ...classPoll } = useClassPoll(page, poll);
  if (ballot === null) return { ...classPoll, moves, isVoting: false };
  const options = play?.next?.options ?? [];
  const chosen = options[ballot.chosen ?? -1] ?? null;
  const move = (option: string) => ballot.vote(options.indexOf(option));
  return { ...classPoll, moves: { ...moves, chosen, move, canUndo: false }, isVoting: true };
}
