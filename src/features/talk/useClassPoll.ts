/**
 * Lets a class vote from their phones on a slide's question, or on the next move or answer in an
 * exercise. Lessons have a separate polling mechanism.
 */

import { useCallback, useEffect } from 'react';
import { useStore } from 'zustand';
import { changeView, type Store } from '../../store/store';
import type { LevelPoll } from '../../store/view';
import { findWinningOption } from '../classroom/voteCounts';

/** The scenario id is truncated, so that a poll's id fits in the messages sent to the phones. */
const MAX_SCENARIO_ID_CHARS = 60;

/** Returns the id of a poll in a lab. `question` distinguishes the polls of the same lab. */
export function formatPollId(question: string, seed: number, scenarioId: string): string {
  return `${question}/${seed}/${scenarioId.slice(0, MAX_SCENARIO_ID_CHARS)}`;
}

interface ClassPoll {
  /** Set on a phone that follows the class, where choosing an option is a vote. */
  readonly ballot: { readonly chosen: number | null; vote(option: number): void } | null;
  /** Shows or hides the votes. Null unless this window presents to a class that can vote. */
  readonly showVotes: (() => void) | null;
  /** Returns the option with the most votes, or null if there are none or a tie. */
  findClassChoice(): number | null;
}

/**
 * Publishes `poll` to the class, and returns the controls for voting. `page` is the page's store,
 * not a lab's. `poll` is compared by identity, and null leaves the current poll unchanged.
 * `poll.id` has the form `question/seed/name`, or is '' to close the poll.
 */
export function useClassPoll(page: Store, poll: LevelPoll | null): ClassPoll {
  const { role, isLed, classroom, levelPoll, levelVote } = useStore(page, (state) => state.view);
  // Opening a link clears the stored poll even if the question stays on screen, so it is set again.
  const isCleared = levelPoll === null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a cleared poll is set again
  useEffect(() => {
    if (poll !== null)
      changeView(page, {
        levelPoll: poll,
        votesOpen: poll.id !== '' && page.getState().view.votesOpen,
      });
  }, [page, poll, isCleared]);
  const findClassChoice = useCallback(() => findWinningOption(page), [page]);

  const id = levelPoll?.id ?? '';
  const isFollowing = role === 'follower' && isLed;
  const ballot = {
    chosen: levelVote?.poll === id ? levelVote.option : null,
    vote: (option: number) => changeView(page, { levelVote: { poll: id, option } }),
  };
  const toggleVotes = () => changeView(page, { votesOpen: !page.getState().view.votesOpen });
  return {
    ballot: isFollowing ? ballot : null,
    showVotes: classroom && id !== '' && role === 'own' ? toggleVotes : null,
    findClassChoice,
  };
}
