/**
 * Keeps a picture of the cluster on screen while a run is computed again from its saved actions. It
 * is the picture stored before a reload if there is one, and otherwise the latest computed so far.
 */

import type { Orrery } from '../../hooks/useOrrery';
import { isReplaying } from '../../store/playback';
import type { State } from '../../store/store';
import { consoleStore } from '../console/consoleController';
import { readLastPicture, writeLastPicture } from './lastPicture';

/** Returns a function that stops watching. */
export function showReplays({ store, session }: Pick<Orrery, 'store' | 'session'>): () => void {
  /** Null while no run replays. */
  let pictureSource: 'stored' | 'computed' | null = null;

  function onReplayStart(state: State): void {
    const stored = readLastPicture(state);
    pictureSource = stored === null ? 'computed' : 'stored';
    if (stored === null) return;
    consoleStore.setState({ storedTranscript: stored.transcript });
    session.preview(stored.picture);
  }

  function onOutsideReplay({ playback, instant }: State): void {
    const wasStored = pictureSource === 'stored';
    pictureSource = null;
    if (playback.state === 'loading') {
      // While a command is waiting, the stored transcript stays until that command replaces it.
      if (!consoleStore.getState().isBusy) forgetTranscript();
    } else if (wasStored && instant.eventCount === 0) {
      // A stopped replay must not leave a picture of a moment that it has not reached.
      session.preview();
    }
  }

  function onChange(state: State, before?: State): void {
    const hasComputedMore = state.run?.computedUntil !== before?.run?.computedUntil;
    if (!isReplaying(state.playback)) onOutsideReplay(state);
    else if (pictureSource === null) onReplayStart(state);
    else if (pictureSource === 'computed' && hasComputedMore) session.preview();
  }

  function onLeave(): void {
    // During a replay, the picture that is already stored stays valid.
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
