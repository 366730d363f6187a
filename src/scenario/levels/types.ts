/**
 * A play of a level, in which the student makes a component's decisions, as the page and the command
 * line show it. A turn is one decision, and a move is the student's answer to it. A picture is the
 * cluster's true state, and the reveal replays those pictures as frames.
 */

import type { ClusterWorld, RunContext } from '../../sim/cluster/contract';
import type { Micros, SimEvent, Turn } from '../../sim/kernel/types';
import type { Checklist } from '../labs/types';
import type { Scenario } from '../types';

/** What the worker reads from a run for one role's pictures. */
export interface RoleObserver<Picture = unknown> {
  /**
   * Returns the whole truth as plain data. Each change becomes a frame of the reveal, so leave out
   * what changes all the time, such as the clock.
   */
  observe(world: ClusterWorld, context: ObserverContext): Picture;
  /** Whether the picture can have changed. If absent, it is read after every event. */
  mayChangePicture?(event: SimEvent): boolean;
  /** Reduces what a component has recorded to what the page draws. If absent, the page gets all. */
  toPageData?(
    turn: Turn,
    scenario: Scenario,
    earlier: readonly SimEvent[],
  ): Pick<Turn, 'known' | 'reason'>;
  /** Returns what a move really sent, verbatim and short. `later` starts with the turn's event. */
  listRequests(turn: Turn, later: readonly SimEvent[]): readonly string[];
}

export interface ObserverContext {
  readonly scenario: Scenario;
  readonly runContext: RunContext;
  /** The events from the start of the level up to this world. */
  readonly events: readonly SimEvent[];
}

export interface PlayedTurn<Known = unknown, Reason = unknown> extends Turn<Known, Reason> {
  /** What was done: the student's move, or the component's own choice when it plays. */
  readonly choice: string;
  readonly requests: readonly string[];
}

export interface Frame<Picture = unknown> {
  readonly picture: Picture;
  readonly at: Micros;
  /** The number of moves that have been made. */
  readonly moveCount: number;
  /** Set on frames after the level's end: the ID of the goal whose events they show, or ''. */
  readonly trial?: string;
}

/** A level as far as some moves, or the component itself, have played it. */
export interface LevelPlay<Picture = unknown> {
  /** `waiting`: the clock stands at `next`. `lost`: a goal is missed, or can no longer be met. */
  readonly status: 'waiting' | 'lost' | 'solved';
  readonly turns: readonly PlayedTurn[];
  /** The decision that the clock waits for; null unless the status is `waiting`. */
  readonly next: Turn | null;
  /** Oldest first, and never empty. */
  readonly frames: readonly Frame<Picture>[];
  readonly checklist: Checklist;
}
