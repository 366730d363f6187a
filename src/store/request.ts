/**
 * What the user has asked for and the page does not show yet. Commands change the request, and
 * `features/playback/runLoop.ts` drives the player until nothing is left of it but `playing`.
 */

import type { CursorMove } from '../player/types';
import type { RunInput } from '../scenario/types';
import type { Branches } from './branches';
import type { Selection } from './selection';
import type { Bookmark } from './timelineMarks';

export interface RunRequest {
  /** The run to open in place of the one on screen; null once it is on screen. */
  readonly run: RequestedRun | null;
  /** Where the cursor has to go; null once it is there. */
  readonly target: RequestedTarget | null;
  /**
   * `until` is the simulated time at which playback pauses by itself, or null. With `lapseFrom`,
   * the way from that time to `until` is a time-lapse, whatever the user's speed.
   */
  readonly playing: { readonly until: number | null; readonly lapseFrom?: number } | null;
  /** Why the player cannot fulfil the request. Requesting a run clears it. */
  readonly failure: { readonly message: string; readonly cause: string } | null;
}

export interface RequestedRun {
  readonly input: RunInput;
  readonly branches: Branches;
  /** Keeps its identity while a live run's updates replace `input` and `branches`. */
  readonly change: RunChange;
}

/** How the requested run relates to the one on screen. */
export type RunChange =
  /** Another run, such as a link's. Nothing of the one on screen carries over. */
  | {
      readonly kind: 'run';
      readonly selection: Selection;
      readonly workload: string;
      readonly bookmarks: readonly Bookmark[];
    }
  /** Other actions. `present` is the time of a new action whose steps will be played. */
  | { readonly kind: 'branch'; readonly present: number | null }
  /** Another end. The past stays the same, so the page does not show that anything loads. */
  | { readonly kind: 'end' }
  /** The same run again, after its player has failed. */
  | { readonly kind: 'restore' };

export interface RequestedTarget {
  readonly to: CursorMove;
  /** The time up to which the run must be computed first; null if the target was known at once. */
  readonly ahead: number | null;
  /** The run was opened at this target, so an unanswered question does not stop the cursor. */
  readonly isOpening: boolean;
}

export const NO_REQUEST: RunRequest = { run: null, target: null, playing: null, failure: null };

/** Whether the player has nothing left to do for the request but play. A failure ends its work. */
export function isFulfilled({ run, target, failure }: RunRequest): boolean {
  return failure !== null || (run === null && target === null);
}
