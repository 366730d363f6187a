import { formatLink } from '../../link/link';
import { type Guesses, readGuesses } from '../../store/guesses';
import type { Address } from '../../store/services/address';
import { changeView, type Store } from '../../store/store';
import { linkOf } from './address';

/** A new page that continues the old one: the same instant, branches and answers. */

const KEPT = 'orrery.answers';
const DIALOGS = ['keysOpen', 'paletteOpen', 'shareOpen'] as const;

export const LEFT = 'orrery.left';

/** A page that was left under the address `hash`, while it showed the fragment `to` (without its `#`). */
export interface Left {
  readonly hash: string;
  readonly to: string;
}

/** What a link does not carry, because it is nobody else's: the viewer's answers, and the dialog that was open. */
interface Kept {
  readonly hash: string;
  readonly guesses: Guesses;
  readonly open: (typeof DIALOGS)[number] | undefined;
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
    const open = DIALOGS.find((name) => state.view[name]);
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

/** Gives them back as soon as the run stands. Before the address is read: a page that was left may know better. */
export function comeBack(store: Store): void {
  const [kept, left] = [taken<Kept>(KEPT), taken<Left>(LEFT)];
  if (kept === null) {
    if (typeof left?.to === 'string' && isReturn())
      window.history.replaceState(null, '', `#${left.to}`);
    return;
  }
  const unsubscribe = store.subscribe(({ run, playback, place }) => {
    if (place.page === 'gallery') unsubscribe();
    if (run === null || playback.state === 'loading') return;
    unsubscribe();
    store.setState({ guesses: readGuesses(kept.guesses) });
    const open = DIALOGS.find((name) => name === kept.open);
    if (open) changeView(store, { [open]: true });
  });
}

/** By Back or a reload; who follows the same link once more wants what it says. */
function isReturn(): boolean {
  const [way] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return way?.type !== 'navigate';
}

/** What was kept for this address, once. */
function taken<T extends { readonly hash: string }>(key: string): T | null {
  try {
    const kept = JSON.parse(window.sessionStorage.getItem(key) ?? '') as T;
    window.sessionStorage.removeItem(key);
    return kept.hash === window.location.hash ? kept : null;
  } catch {
    return null;
  }
}
