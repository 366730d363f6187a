/** A statechart with a few states, each of which stands for the states that carry its tag. */

import type { Micros } from '../kernel/types';

/** The IDs of the statecharts that stand beside a picture. */
export type FoldedChartId = 'raft' | 'replicaSet' | 'scheduling';

export interface FoldedShape {
  /** In reading order. `members` are the states of the definition. */
  readonly states: readonly { readonly name: string; readonly members: readonly string[] }[];
  readonly edges: readonly FoldedEdge[];
}

/** Stands for all transitions from one folded state to another. */
export interface FoldedEdge {
  readonly source: string;
  readonly target: string;
}

/** One time that a run took an edge. */
export interface Firing extends FoldedEdge {
  /** A member's name, or the key of a ReplicaSet or pod. */
  readonly subject: string;
  readonly reason: FiringReason;
  /** The values that decided it, in the order of the reason's sentence. */
  readonly values: readonly string[];
  /** A position in the run at which it has fired. */
  readonly eventCount: number;
  readonly at: Micros;
}

export type FiringReason =
  | 'timedOut'
  | 'firedByHand'
  | 'handedOver'
  | 'wonPreVote'
  | 'wonVote'
  | 'lostVote'
  | 'higherTerm'
  | 'leaderHeard'
  | 'lostQuorum'
  | 'removed'
  | 'podAdded'
  | 'podChanged'
  | 'podDeleted'
  | 'setChanged'
  | 'keyQueued'
  | 'setDeleted'
  | 'awaitsCache'
  | 'counted'
  | 'written'
  | 'reconciled'
  | 'failed'
  | 'attempt'
  | 'filtered'
  | 'rejected'
  | 'scored'
  | 'preempted'
  | 'noVictims';

export interface FoldedChartRequest {
  readonly machine: FoldedChartId;
  /** Whose path to show. The default is the token that moved last. */
  readonly subject?: string | undefined;
  /** The default is the cursor. */
  readonly eventCount?: number | undefined;
  /** The state at which the path stops, because the picture has not shown the rest yet. */
  readonly upTo?: string | undefined;
}

export interface FoldedChartView extends FoldedShape {
  readonly kind: 'foldedChart';
  readonly machine: FoldedChartId;
  /** The subject's way since it last left the first state. */
  readonly path: readonly Firing[];
}

export function getEdgeId({ source, target }: FoldedEdge): string {
  return `${source}>${target}`;
}

/** Ends a path where it first leaves a state. A path that does not leave it stays whole. */
export function cutPath(path: readonly Firing[], state: string | undefined): readonly Firing[] {
  const end = path.findIndex(({ source }) => source === state);
  return end < 0 ? path : path.slice(0, end);
}
