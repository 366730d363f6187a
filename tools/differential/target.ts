/** The interface between `npm run differential` and a system that it compares with Orrery. */

import type { Programs } from './programs';
import type { Random } from './random';

/** What the real system and Orrery answered to the same step. */
export interface OutcomePair<Outcome> {
  readonly real: Outcome;
  readonly orrery: Outcome;
}

export interface PlayedStep<Step, Outcome> extends OutcomePair<Outcome> {
  readonly step: Step;
}

/** One sequence in progress. Both sides start it in the same state. */
export interface Sequence<Step, Outcome> {
  play(step: Step): Promise<OutcomePair<Outcome>>;
  /** Removes what the sequence left in the real system. */
  close(): Promise<void>;
}

export interface Target<Step, Outcome> {
  /** Returns one sequence. It depends on `random` alone, so that a seed can be played again. */
  generate(random: Random): Step[];
  /** Starts the real system, once for a run, and returns a function that opens a sequence. */
  start(programs: Programs): Promise<() => Promise<Sequence<Step, Outcome>>>;
  /** Replaces what varies between two runs of the real system. The results are compared as JSON. */
  mask(outcome: Outcome, step: Step): unknown;
  isRejected(outcome: Outcome): boolean;
  /**
   * Whether the two sides may hold different states after this step, on which they differed. The
   * sequence then ends, so that one fault counts once.
   */
  hasDiverged(played: PlayedStep<Step, Outcome>): boolean;
  /**
   * Set if concurrent components let the real system answer in more than one way. A sequence with
   * a difference is then played again, and the play with fewer differences counts.
   */
  readonly hasRaces?: boolean;
  formatStep(step: Step): string;
  /** Returns smaller variants of a step, for shrinking. */
  simplify?(step: Step): Iterable<Step>;
  /** The folder that selects the conformance driver, such as `apiserver`. */
  readonly area: string;
  /** Returns a vector file that expects the real system's outcomes. */
  toVector(name: string, played: readonly PlayedStep<Step, Outcome>[]): object;
}
