/**
 * Saves CPU by telling the player, which runs the simulation in a worker, how far the page needs
 * the run computed. Otherwise the player only stays just ahead of playback and answers queries.
 */

import { isPacedByCaptions } from '../../../store/captions';
import { getComparisonLimit } from '../../../store/comparison';
import { logError } from '../../../store/logError';
import type { State, Store } from '../../../store/store';
import type { Player } from '../../../worker/protocol/types';

/** Wraps a player, so that it computes and sends only what the store's state shows or waits for. */
export function computeOnDemand(player: Player, store: Store): Player {
  let listsHiddenEvents = false;
  /** The latest request for the run on screen, so that it is not repeated. */
  let requested: { readonly runId: number; readonly until: number } | null = null;

  function sendRequests(state: State): void {
    const { run, runId } = state;
    if (run === null) return;
    if (needsAllEvents(state) !== listsHiddenEvents) {
      listsHiddenEvents = needsAllEvents(state);
      player.query('hiddenEvents', { areListed: listsHiddenEvents }).catch(logError);
    }
    const until = getNeededTime(state);
    if (run.isComplete || run.input.now !== undefined || until <= run.computedUntil) return;
    if (requested?.runId === runId && requested.until >= until) return;
    requested = { runId, until };
    player.query('compute', { until }).catch(logError);
  }

  const unsubscribe = store.subscribe(sendRequests);
  return {
    open(input, options, listener) {
      const opensWithAllEvents = needsAllEvents(store.getState());
      listsHiddenEvents = opensWithAllEvents;
      return player.open(
        input,
        { ...options, computesOnDemand: true, omitsHiddenEvents: !opensWithAllEvents },
        {
          ...listener,
          onRestarted(frame) {
            // The new worker has opened the run with the same options.
            listsHiddenEvents = opensWithAllEvents;
            requested = null;
            listener.onRestarted(frame);
          },
        },
      );
    },
    seek: (to, within) => player.seek(to, within),
    query: (name, request) => player.query(name, request),
    follow: (newActions, now) => player.follow(newActions, now),
    abandonSearch: (interruption) => player.abandonSearch?.(interruption),
    close() {
      unsubscribe();
      player.close();
    },
  };
}

/** The bookmarks and breakpoints panel searches every event of the run. */
function needsAllEvents({ view }: State): boolean {
  return view.marksOpen;
}

/** Playback without a stop needs the whole run, because it hurries through gaps between events. */
function getNeededTime(state: State): number {
  const { playback, instant } = state;
  if (playback.state === 'loading' || playback.state === 'broken') return 0;
  if (needsAllEvents(state)) return instant.end.at;
  const limit = getComparisonLimit(state.comparison, instant.at);
  if (playback.state === 'playing' && limit !== null) return limit;
  // The query for captions has the run computed as far as they are played.
  if (playback.state === 'playing' && isPacedByCaptions(state)) return 0;
  if (playback.state === 'playing') return playback.until ?? instant.end.at;
  return playback.state === 'seeking' ? (playback.ahead ?? 0) : 0;
}
