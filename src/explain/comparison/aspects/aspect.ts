/** An aspect says what counts about a kind of state, how much, and how it is worded. */

import type { Micros } from '../../../sim/base/kernel/types';
import type { StateKind, States } from '../../facts/states/types';
import type { Sentence } from '../../wording/sentences';
import type { ActionKind } from '../texts';
import type { DifferenceKind, HighlightGroups } from '../types';

export interface Description {
  readonly clause: Sentence;
  /** Why the clause holds, from `wording/causeTexts.ts`. */
  readonly cause?: Sentence | undefined;
  readonly highlights: HighlightGroups;
}

export interface RankingInfo {
  readonly kind: DifferenceKind;
  /** From 0 to 100. */
  readonly importance: number;
  /** The figures and panels that show it. */
  readonly pictures: readonly string[];
  /** The kinds of user action after which a reader expects a brief difference of this kind. */
  readonly actions?: readonly ActionKind[];
}

export interface Aspect<State = unknown> extends RankingInfo {
  /** The importance of a brief difference. If unset, only permanent differences are reported. */
  readonly transientImportance?: number;
  /** Timing differences up to this size are ignored, because randomness alone can cause them. */
  readonly tolerance: Micros;
  /** A smaller tolerance that applies if one run takes at least twice as long as the other. */
  readonly doubledTolerance?: Micros;
  /** How long the picture takes to show a new state clearly. */
  readonly showDelay?: Micros;
  /** Set to ignore a subject that exists in only one run. Other aspects report that. */
  readonly needsBoth?: true;
  /** Set to also report the failure before a permanent difference: "no leader for 2 s, then …". */
  readonly reportsFailureFirst?: true;
  /** Set if a failure counts however short it is. */
  readonly countsBriefFailures?: true;
  /** Set to compare all subjects as one, which fails while any of them does. */
  readonly isMerged?: true;
  /** Set if the values are counts of faults. A count that then grows is no passing state. */
  readonly isCount?: true;
  /** Returns the aspects to compare in its place, if these states can have several values at once. */
  split?(states: readonly State[]): readonly Aspect<State>[];
  /** Returns the value that is compared between the runs. An absent subject has the value ''. */
  getValue(state: State, first: State | null): string;
  /** Even a short failure counts if the other run has none. */
  isFailure?(state: State): boolean;
  /** A dip below the level with which a run both starts and ends is a failure too. */
  getLevel?(state: State): number;
  describe(state: State | null, contrast: Contrast<State>): Description;
  /** Returns a clause that is true of every failure, for a period that has several kinds. */
  describeAnyFailure?(subject: State): Sentence;
}

export interface Contrast<State> {
  /** The other run's state. */
  readonly other: State | null;
  /** This run's state, or else one that the subject has at another time, for naming it. */
  readonly subject: State;
  /** This run's state when the runs diverged. */
  readonly first: State | null;
}

/** The aspects of each kind of state. */
export type Aspects<Kind extends StateKind> = {
  readonly [Each in Kind]: readonly Aspect<States[Each]>[];
};
