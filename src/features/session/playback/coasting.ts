/**
 * Skips idle frames. While only the users' requests move, the picture animates them from the
 * `CoastClock`, and playback asks the worker for no frames. This is called coasting.
 *
 * A frame says how long it stays true (`findCalmEnd`). With the dock open, or a request that waits
 * or has failed, every frame is fetched. While playback coasts, the store's time is behind the
 * picture's, so a command first gets the frame of the time on screen.
 */

import { hasTries, isDockClosed } from '../../../store/actionSelectors';
import { changeRequest } from '../../../store/actions/request';
import {
  getCaptionIndex,
  getCountdownCaption,
  isAtRest,
  showsCaptions,
} from '../../../store/captions';
import { getCoastClock } from '../../../store/coastClock';
import type { State, Store } from '../../../store/store';
import type { CursorMove, Frame } from '../../../worker/protocol/types';
import type { Timer } from './drawingLoop';

/** Most requests are answered within this time, so one frame shows both their ends. */
const ANSWER_MICROS = 5_000;

export class Coasting {
  /** The last frame of playback, and the simulated time until which no new frame is needed. */
  private calm = { runId: 0, at: 0, until: 0 };
  /** For how many wall-clock seconds after the last `advance` playback has nothing to do. */
  idleSeconds = 0;

  constructor(
    private readonly store: Store,
    private readonly timer: Timer | undefined,
  ) {}

  recordFrame({ at, calmUntil }: Frame): void {
    const until = calmUntil === undefined ? at : calmUntil + ANSWER_MICROS;
    this.calm = { runId: this.store.getState().runId, at, until };
  }

  /**
   * `move` is how far `seconds` of playback would advance the cursor. Coasts at that speed if it
   * can, no further than `limit`. Returns the move to request from the worker, or null to skip it.
   */
  advance(move: CursorMove | null, seconds: number, limit: number): CursorMove | null {
    const { store, calm, timer } = this;
    const state = store.getState();
    const clock = getCoastClock(store);
    if (move === null || typeof move !== 'object' || !('at' in move) || 'eventCount' in move) {
      clock.stop();
      return move;
    }
    const end = Math.min(limit, findNextStopTime(state) - 1);
    const isAtEnd = Math.max(move.at, clock.time) >= end;
    if (timer === undefined || isAtEnd || !clock.isFollowed || !isOnlyPictureMoving(state)) {
      clock.stop();
      return { at: Math.max(move.at, clock.time) };
    }
    // A move is rounded to microseconds, which must not count as a change of speed.
    const speed = Number(((move.at - state.instant.at) / seconds / 1e6).toPrecision(2));
    clock.run(speed, end, timer.now);
    const at = clock.time;
    const isCalm = calm.runId === state.runId && calm.at === state.instant.at && at < calm.until;
    if (!isCalm) return { at, findsCalmEnd: true };
    this.idleSeconds = (Math.min(calm.until, end) - at) / speed / 1e6;
    return null;
  }
}

/** Stops the picture. Returns the move that takes the cursor to it, or null if it is there. */
export function stopCoasting(store: Store): CursorMove | null {
  const clock = getCoastClock(store);
  clock.stop();
  return clock.lead > 0 ? { at: clock.time } : null;
}

/** Requests the frame of the time on screen, so that a command finds the moment that the user saw. */
export function requestShownFrame(store: Store): void {
  const to = stopCoasting(store);
  if (to !== null && store.getState().request.failure === null)
    changeRequest(store, { target: { to, ahead: null, isOpening: false } });
}

/** Returns the time of the next caption or action, which only `StopPlayer` may move to. */
function findNextStopTime(state: State): number {
  const caption = state.captions.list[getCaptionIndex(state) + 1];
  const action = state.run?.input.actions.find(({ at }) => at > state.instant.at);
  return Math.min(caption?.at ?? Infinity, action?.at ?? Infinity);
}

/** A timeline, a dock, a comparison and a countdown each need every frame. */
function isOnlyPictureMoving(state: State): boolean {
  return (
    hasTries(state) &&
    isDockClosed(state) &&
    state.comparison === null &&
    showsCaptions(state) &&
    isAtRest(state) &&
    getCountdownCaption(state) === null
  );
}
