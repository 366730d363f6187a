import { createStore } from 'zustand/vanilla';
import { changeView, type Store } from '../../store/store';
import type { Contents } from './contents';
import type { Errand } from './serviceWorker';

/** The page's side of the service worker: has everything kept, and hears of a new version. */

/** `unable`: no HTTPS, a browser or a window that stores nothing, or a page that was not built. */
export type Keeping = 'unable' | 'notYet' | 'fetching' | 'ready' | 'failed';

/** Milliseconds between two looks for a new version, in a tab that stays open. */
const HOUR = 3_600_000;

const version = document.querySelector<HTMLMetaElement>('meta[name="version"]')?.content ?? '';

export const keeping = createStore<Keeping>()(() => {
  if (!canKeep()) return 'unable';
  // A worker serves a page only once it has stored all of it.
  return navigator.serviceWorker.controller === null ? 'notYet' : 'ready';
});

let watched: ServiceWorkerRegistration | null = null;

function canKeep(): boolean {
  try {
    return version !== '' && navigator.serviceWorker !== undefined;
  } catch {
    // A sandboxed frame may not even ask.
    return false;
  }
}

export async function fetchContents(): Promise<Contents> {
  const answer = await fetch(`offline-${version}.json`);
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
  return answer.json();
}

/** Not for whoever saves data, for a frame in another page or for a class's phones, unless it is there already. */
export async function keepUnasked(store: Store, savesData: boolean): Promise<void> {
  if (!canKeep()) return;
  const isWanted = !savesData && window.top === window && store.getState().view.role === 'own';
  if (isWanted || navigator.serviceWorker.controller !== null) await keep(store);
}

/** Ends when everything is kept or cannot be; never rejects. What a failed attempt has fetched is not fetched again. */
export async function keep(store: Store): Promise<void> {
  const state = keeping.getState();
  if (state === 'unable' || state === 'fetching' || watched !== null) return;
  if (state !== 'ready') keeping.setState('fetching');
  try {
    const registration = await navigator.serviceWorker.register('sw.js');
    const first = registration.active ?? registration.waiting ?? registration.installing;
    if (first === null || !(await reaches(first, 'activated'))) throw new Error('not installed');
    if (watched !== registration) watch(registration, store);
    keeping.setState('ready');
  } catch (error) {
    const isRefused = error instanceof DOMException && /Security|NotSupported/.test(error.name);
    keeping.setState(isRefused ? 'unable' : 'failed');
    if (!isRefused) addEventListener('online', () => void keep(store), { once: true });
  }
}

/** Afterwards a reload brings the new version. Other tabs go on with their own. */
export async function takeNewVersion(): Promise<void> {
  const waiting = watched?.waiting;
  if (waiting == null) return;
  void tell(waiting, 'takeOver');
  await reaches(waiting, 'activated');
}

function watch(registration: ServiceWorkerRegistration, store: Store): void {
  watched = registration;
  async function meet(worker: ServiceWorker | null): Promise<void> {
    if (worker === null || !(await reaches(worker, 'installed'))) return;
    if ((await tell(worker, 'ask')) !== version) changeView(store, { hasNewVersion: true });
    // This page came from the server, and is the new version already.
    else void tell(worker, 'takeOver');
  }
  registration.addEventListener('updatefound', () => void meet(registration.installing));
  void meet(registration.installing ?? registration.waiting);
  const { controller } = navigator.serviceWorker;
  if (controller !== null) void tell(controller, 'tidy');
  setInterval(() => {
    const { presenting, classroom } = store.getState().view;
    if (presenting === null && classroom === null) registration.update().catch(() => undefined);
  }, HOUR);
}

const STATES: readonly ServiceWorkerState[] = ['installed', 'activating', 'activated', 'redundant'];

/** False = it has failed, or was replaced. */
async function reaches(worker: ServiceWorker, state: ServiceWorkerState): Promise<boolean> {
  while (STATES.indexOf(worker.state) < STATES.indexOf(state))
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }));
  return worker.state !== 'redundant';
}

/** Answers with the worker's version. */
function tell(worker: ServiceWorker, type: Errand['type']): Promise<string> {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage({ type, version } satisfies Errand, [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
  });
}
