import { formatLink } from '../../link/link';
import type { Guesses } from '../../store/guesses';
import { changeView, type Store } from '../../store/store';
import type { View } from '../../store/view';
import { type Address, linkOf } from './address';

/** A new page that continues the old one: the same instant, branches and answers. */

const KEPT = 'orrery.answers';

/** What a link does not carry, because it is nobody else's: the viewer's answers, and the dialog that was open. */
interface Kept {
  readonly hash: string;
  readonly guesses: Guesses;
  readonly open: Pick<View, 'keysOpen' | 'paletteOpen' | 'shareOpen'>;
}

export async function reloadHere(store: Store, address: Address): Promise<void> {
  const state = store.getState();
  if (state.run !== null) {
    // A run that broke proves nothing, but it still knows where it stood.
    const link =
      state.playback.state === 'broken'
        ? await linkOf(state)
        : await address.linkOfMoment().catch(() => linkOf(state));
    const hash = await formatLink(link);
    const { keysOpen, paletteOpen, shareOpen } = state.view;
    const open = { keysOpen, paletteOpen, shareOpen };
    const kept: Kept = { hash, guesses: state.guesses, open };
    window.history.replaceState(null, '', hash);
    try {
      window.sessionStorage.setItem(KEPT, JSON.stringify(kept));
    } catch {
      // Where nothing may be stored, the questions are asked again.
    }
  }
  window.location.reload();
}

/** Gives them back as soon as the run stands. */
export function comeBack(store: Store): void {
  const kept = readKept();
  if (kept === null || kept.hash !== window.location.hash) return;
  const unsubscribe = store.subscribe(({ run, playback, place }) => {
    if (place.page === 'gallery') unsubscribe();
    if (run === null || playback.state === 'loading') return;
    unsubscribe();
    store.setState({ guesses: kept.guesses });
    changeView(store, kept.open);
  });
}

function readKept(): Kept | null {
  try {
    const text = window.sessionStorage.getItem(KEPT);
    window.sessionStorage.removeItem(KEPT);
    // Written by this very page.
    return text === null ? null : (JSON.parse(text) as Kept);
  } catch {
    return null;
  }
}
