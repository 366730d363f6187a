import type { Tally } from '../../protocols/classroom/classProtocol';
import type { Guess } from '../../protocols/guess';
import type { Store } from '../../store/store';

/** Raised hands for one question, by round and answer. */
export type HandCounts = Readonly<Record<string, number>>;

/** Returns a function that adds up hands and phones. `question` is a poll's id without its round. */
export function createVoteCounter(
  question: string,
  hands: HandCounts,
  tally: Tally | null | undefined,
) {
  return (round: number, guess: Guess): number =>
    (hands[`${round} ${JSON.stringify(guess)}`] ?? 0) +
    (tally?.polls[`${round}/${question}`]?.[JSON.stringify(guess)] ?? 0);
}

/** By the page's store, a function that counts the votes for each option of its `levelPoll`. */
export const optionCounters = new WeakMap<Store, () => readonly number[]>();

/** Returns null without a class, without votes, and after a tie. */
export function findWinningOption(page: Store): number | null {
  const counts = optionCounters.get(page)?.() ?? [];
  const most = Math.max(1, ...counts);
  const winner = counts.indexOf(most);
  return winner >= 0 && winner === counts.lastIndexOf(most) ? winner : null;
}
