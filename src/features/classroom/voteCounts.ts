import type { Tally } from '../../protocols/classroom/classProtocol';
import type { Guess } from '../../protocols/guess';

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
