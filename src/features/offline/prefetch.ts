/**
 * Keeps a lecture going where the browser cannot store the site, as on plain HTTP. Loading all code
 * costs ten times as much as the home page, so only a presenter's windows do it.
 */

import { prefetchLazyModules } from '../../hooks/lazyModule';
import { prefetchWorkerCode } from '../../player/workerPlayer';
import type { Store } from '../../store/store';
import { isPresented, type View } from '../../store/view';
import { offlineStatusStore } from './offlineCache';

export function prefetchWhenPresenting(store: Store, waitForIdle: () => Promise<void>): void {
  async function prefetch(): Promise<void> {
    prefetchWorkerCode();
    const isAllFetched = await prefetchLazyModules(waitForIdle);
    if (!isAllFetched) addEventListener('online', () => void prefetch(), { once: true });
  }
  function start(): void {
    unsubscribe();
    removeEventListener('keydown', onKeyDown, true);
    if (offlineStatusStore.getState() !== 'ready') void prefetch();
  }
  function checkView(): void {
    if (isPresenterWindow(store.getState().view)) start();
  }
  /** A clicker's button gives a lecture away, also if nobody has chosen Present. */
  function onKeyDown({ key }: KeyboardEvent): void {
    if (key === 'PageDown' && store.getState().place.page === 'lesson') start();
  }
  const unsubscribe = store.subscribe(checkView);
  addEventListener('keydown', onKeyDown, true);
  checkView();
}

function isPresenterWindow(view: View): boolean {
  if (view.role !== 'own') return view.role === 'speaker' || view.role === 'mirror';
  return isPresented(view) || view.theme === 'projector' || view.classroom !== null;
}
