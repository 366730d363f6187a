/**
 * Keeps a picture of the cluster on screen during a replay, that is, while a run is simulated again
 * from its saved actions. It shows the picture cached before a reload if there is one, and
 * otherwise the latest state computed so far.
 *
 * A reload stores no world. The transcript, the steps and the timeline read a run's events, and
 * loading those would take about half as long as computing them. A typed line waits for the end of
 * a replay. If the replay is stopped early, the line is refused, because it would change the past.
 */

import type { Orrery } from '../../hooks/useOrrery';
import { isReplaying } from '../../store/playback';
import type { State } from '../../store/store';
import { consoleStore } from '../tools/console/consoleStore';
import { readLastPicture, writeLastPicture } from './lastPicture';

/**
 * Subscribes to the store to show a picture during replays. Returns a function that unsubscribes.
 */
export function showReplays({ store, session }: Pick<Orrery, 'store' | 'session'>): () => void {
  /** Where the picture on screen comes from; null outside a replay. */
  let pictureSource: 'stored' | 'computed' | null = null;

  function onReplayStart(state: State): void {
    const stored = readLastPicture(state);
    pictureSource = stored === null ? 'computed' : 'stored';
    if (stored === null) return;
    consoleStore.setState({ storedTranscript: stored.transcript });
    session.preview(stored.picture);
  }

  function onOutsideReplay({ playback }: State): void {
    pictureSource = null;
    // If a terminal command is pending, the cached transcript stays until that command replaces it.
    if (playback.state === 'loading' && !consoleStore.getState().isBusy) forgetTranscript();
  }

  function onChange(state: State, before?: State): void {
    const hasComputedMore = state.run?.computedUntil !== before?.run?.computedUntil;
    if (!isReplaying(state.playback)) onOutsideReplay(state);
    else if (pictureSource === null) onReplayStart(state);
    else if (pictureSource === 'computed' && hasComputedMore) session.preview();
  }

  function onLeave(): void {
    // Nothing is written during a replay, because the cached picture is still valid.
    if (pictureSource === null)
      writeLastPicture(store.getState(), consoleStore.getState().transcript ?? []);
  }

  window.addEventListener('pagehide', onLeave);
  const unsubscribe = store.subscribe(onChange);
  onChange(store.getState());
  return () => {
    window.removeEventListener('pagehide', onLeave);
    unsubscribe();
    forgetTranscript();
  };
}

function forgetTranscript(): void {
  consoleStore.setState({ storedTranscript: undefined });
}
