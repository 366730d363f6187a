/** In a talk, the class votes on a level's next move, as it does on a lesson's question. */

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { formatLink } from '../../protocols/link/link';
import { toMoveActions } from '../../scenario/levels/moves';
import { randomUint32 } from '../../sim/kernel/random';
import { changeView, type Store } from '../../store/store';
import { buildLabLink } from '../labs/openLab';
import { useLevel } from './levelContext';
import type { Moves } from './useMoves';

/** A poll's id has to fit a class message. */
const MAX_ID_CHARS = 60;

interface ClassVote {
  /** On a phone that follows the class, a move is a vote. */
  readonly moves: Moves;
  readonly isVoting: boolean;
  /** Shows or hides the votes. Null unless this window presents to a class that can vote. */
  readonly showVotes: (() => void) | null;
}

export function useClassVote(page: Store, moves: Moves, isForClass: boolean): ClassVote {
  const { opened, view, context } = useLevel();
  const { role, isLed, classroom, levelPoll, levelVote } = useStore(page, (state) => state.view);
  const { play } = moves;
  // Opening a link clears the poll, even if the level stays on screen.
  const isCleared = levelPoll === null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a cleared poll is set again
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
    const poll = {
      id: next === null ? '' : id,
      question: next === null ? '' : view.describeTurn(next, context),
      options: next?.options.map((option) => view.describeOption(next, option, context)) ?? [],
    };
    void formatLink(buildLabLink(opened, { actions: toMoveActions(opened.lab, made) })).then(
      (link) => isCurrent && changeView(page, { levelPoll: { ...poll, link } }),
    );
    return () => {
      isCurrent = false;
    };
  }, [page, isForClass, isCleared, play, opened, view, context]);

  const poll = levelPoll?.id ?? '';
  const options = play?.next?.options ?? [];
  if (role === 'follower' && isLed) {
    const chosen = levelVote?.poll === poll ? (options[levelVote.option] ?? null) : null;
    const move = (option: string) =>
      changeView(page, { levelVote: { poll, option: options.indexOf(option) } });
    return { moves: { ...moves, chosen, move, canUndo: false }, isVoting: true, showVotes: null };
  }
  const toggle = () => changeView(page, { votesOpen: !page.getState().view.votesOpen });
  return {
    moves,
    isVoting: false,
    showVotes: classroom && poll !== '' && role === 'own' ? toggle : null,
  };
}
