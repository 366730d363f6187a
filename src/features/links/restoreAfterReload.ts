/** Restores the instant, branches and answers after the page is reloaded. */

import { formatLink } from '../../protocols/link/link';
import { adoptGuesses } from '../../store/actions/questions';
import { type Guesses, parseGuesses } from '../../store/guesses';
import type { AddressBar } from '../../store/services/addressBar';
import { changeView, type Store } from '../../store/store';
import { buildLink } from './addressBar';

const RELOAD_STATE_KEY = 'orrery.answers';
const DIALOGS = ['keysOpen', 'paletteOpen', 'shareOpen'] as const;

export const LAST_POSITION_KEY = 'orrery.left';

/**
 * A page that was left with the URL hash `hash` while showing the fragment `to` (without its `#`).
 */
export interface LastPosition {
  readonly hash: string;
  readonly to: string;
  /** See `getHistoryEntryKey`. */
  readonly entryKey?: string | undefined;
}

/**
 * Identifies the current history entry, in browsers with the Navigation API. The hash alone does
 * not: if the URL is written just as another page takes over, the entry keeps the earlier one.
 */
export function getHistoryEntryKey(): string | undefined {
  const { navigation } = window as { navigation?: { currentEntry: { key: string } | null } };
  return navigation?.currentEntry?.key;
}

/** Private state that links do not contain: the user's guesses and the open dialog. */
interface ReloadState {
  readonly hash: string;
  readonly guesses: Guesses;
  readonly open: (typeof DIALOGS)[number] | undefined;
}

export async function reloadAtCurrentMoment(store: Store, address: AddressBar): Promise<void> {
  const state = store.getState();
  if (state.run !== null) {
    // A crashed run has no fingerprint, but its position is still known.
    const link =
      state.playback.state === 'broken'
        ? await buildLink(state)
        : await address.getMomentLink().catch(() => buildLink(state));
    const hash = await formatLink(link);
    const open = DIALOGS.find((name) => state.view[name]);
    const saved: ReloadState = { hash, guesses: state.guesses, open };
    window.history.replaceState(null, '', hash);
    try {
      window.sessionStorage.setItem(RELOAD_STATE_KEY, JSON.stringify(saved));
    } catch {
      // Without storage, the questions are asked again.
    }
  }
  window.location.reload();
}

/**
 * Restores the saved state once the run has loaded. Call it before the URL is read, because it may
 * replace the URL.
 */
export function restoreAfterReload(store: Store): void {
  const [saved, lastPosition] = [
    takeStored<ReloadState>(RELOAD_STATE_KEY),
    takeStored<LastPosition>(LAST_POSITION_KEY),
  ];
  if (saved === null) {
    if (typeof lastPosition?.to === 'string' && isBackOrReload())
      window.history.replaceState(null, '', `#${lastPosition.to}`);
    return;
  }
  const unsubscribe = store.subscribe(({ run, playback, place }) => {
    if (place.page === 'gallery') unsubscribe();
    if (run === null || playback.state === 'loading') return;
    unsubscribe();
    adoptGuesses(store, parseGuesses(saved.guesses));
    const open = DIALOGS.find((name) => name === saved.open);
    if (open) changeView(store, { [open]: true });
  });
}

/** Following the same link again should open what the link says. */
function isBackOrReload(): boolean {
  const [navigationEntry] = performance.getEntriesByType(
    'navigation',
  ) as PerformanceNavigationTiming[];
  return navigationEntry?.type !== 'navigate';
}

/** Reads and removes the stored value, and returns it if it belongs to the current URL or entry. */
function takeStored<T extends Omit<LastPosition, 'to'>>(key: string): T | null {
  try {
    const saved = JSON.parse(window.sessionStorage.getItem(key) ?? '') as T;
    window.sessionStorage.removeItem(key);
    const isSameEntry = saved.entryKey !== undefined && saved.entryKey === getHistoryEntryKey();
    return isSameEntry || saved.hash === window.location.hash ? saved : null;
  } catch {
    return null;
  }
}
