/**
 * Types for the small statechart shown beside the Raft, cluster and scheduler pictures. The chart
 * is "folded": all states of the full XState machine that share a tag are drawn as one state.
 */

import type { Micros } from '../../base/kernel/types';

const RECONCILE_CHART_IDS = [
  'deployment',
  'replicaSet',
  'garbageCollector',
  'endpointSlice',
  'cronJob',
  'job',
  'statefulSet',
  'replication',
  'binder',
  'protection',
  'namespace',
  'serviceAccount',
  'node',
  'service',
  'cloudNode',
  'cloudNodeLifecycle',
  'route',
] as const;

/** The IDs of the statecharts that stand beside a picture. */
export const FOLDED_CHART_IDS = ['raft', 'scheduling', 'request', ...RECONCILE_CHART_IDS] as const;
export type FoldedChartId = (typeof FOLDED_CHART_IDS)[number];

/** Those of the controllers. */
export type ReconcileChartId = (typeof RECONCILE_CHART_IDS)[number];

export interface FoldedShape {
  /** In reading order. `members` are the full machine's states that were merged into this state. */
  readonly states: readonly { readonly name: string; readonly members: readonly string[] }[];
  readonly edges: readonly FoldedEdge[];
}

/** Stands for all transitions from one folded state to another. */
export interface FoldedEdge {
  readonly source: string;
  readonly target: string;
}

/** One occurrence of a transition, such as member e1 going from candidate to leader. */
export interface Firing extends FoldedEdge {
  /** A member's name, or the key of a ReplicaSet or pod. */
  readonly subject: string;
  readonly reason: FiringReason;
  /** The arguments for the text of `reason`, such as 2 and 3 in "won at vote 2 of 3". */
  readonly values: readonly string[];
  /** A position in the run, counted in events, at which the transition has happened. */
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
  | 'tooFew'
  | 'tooMany'
  | 'written'
  | 'reconciled'
  | 'failed'
  | 'attempt'
  | 'filtered'
  | 'rejected'
  | 'scored'
  | 'preempted'
  | 'noVictims'
  /** The transition's own condition says why. */
  | 'asLabeled';

export interface FoldedChartRequest {
  readonly machine: FoldedChartId;
  /** The member, ReplicaSet or pod to follow. The default is whichever changed state last. */
  readonly subject?: string | undefined;
  /** The position in the run, counted in events. The default is the playback position. */
  readonly eventCount?: number | undefined;
  /** The state at which the path stops, because the picture has not shown the rest yet. */
  readonly upTo?: string | undefined;
}

export interface FoldedChartView extends FoldedShape {
  readonly kind: 'foldedChart';
  readonly machine: FoldedChartId;
  /** The subject's transitions since it last left the chart's first state. */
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
