/** Creates the store, session and router, wires them together, and renders the app. */

import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { bundledScenarios } from '../features/session/catalog/bundledScenarios';
import { findChapter } from '../features/session/catalog/lessonPath';
import { createLibrary } from '../features/session/catalog/library';
import { listenForDropAndPaste } from '../features/session/files/dropAndPaste';
import { createAddressBar } from '../features/session/links/addressBar';
import { restoreAfterReload } from '../features/session/links/restoreAfterReload';
import { savePositionOnLeave } from '../features/session/links/savePositionOnLeave';
import { takeUpdateParameter } from '../features/session/offline/lookForUpdate';
import { readWindowRole } from '../features/teaching/classroom/windowRole';
import { stopCompositionKey } from '../hooks/compositionKeys';
import { lazyImport } from '../hooks/lazyModule';
import {
  computePageScale,
  detectBrowserZoom,
  getWindowSize,
  subscribeToResize,
} from '../hooks/pageLayout';
import type { LocalizedText } from '../i18n/text';
import {
  type AppLocation,
  BUILDER_PAGE,
  COURSE_PAGE,
  INSTRUCTORS_PAGE,
  LABS_PAGE,
  LEVELS_PAGE,
  NOTES_PAGE,
  OWN_APP_PAGE,
  PENDING_PAGE,
  STORIES_PAGE,
} from '../store/appLocation';
import { getHistoryWriter } from '../store/historyWriter';
import { getHomePicture, getPageName } from '../store/homePictures';
import { readProgress, writeProgress } from '../store/lessonProgress';
import { logError } from '../store/logError';
import { isPlaying } from '../store/playback';
import { getPreferenceChanges, readPreferences, writePreferences } from '../store/preferences';
import { changeView, createOrreryStore, resetStore, type State, type Store } from '../store/store';
import type { View } from '../store/view';
import { prefetchPanels } from '../views/panelCache';
import { App } from './App';
import { deferSession } from './deferredSession';
import { createTestHooks } from './shell/testHooks';
import { supportTranslators } from './translatedText';

/** Delay before background work starts, so that the user's first actions are not slowed. */
const STARTUP_GRACE_MS = 1_500;
/** The longest pause before each of hundreds of modules. A live picture may leave no idle time. */
const PREFETCH_PAUSE_MS = 50;
const PAGE_TITLES: Partial<Record<AppLocation['page'], LocalizedText>> = {
  pending: PENDING_PAGE.title,
  build: BUILDER_PAGE.title,
  'own-app': OWN_APP_PAGE.title,
  stories: STORIES_PAGE.title,
  course: COURSE_PAGE.title,
  notes: NOTES_PAGE.title,
  levels: LEVELS_PAGE.title,
  labs: LABS_PAGE.title,
  instructors: INSTRUCTORS_PAGE.title,
};
const loadOfflineCache = lazyImport(() => import('../features/session/offline/offlineCache'));
const loadPrefetch = lazyImport(() => import('../features/session/offline/prefetch'));
const store = createOrreryStore({ ...getInitialView(), ...readWindowRole(window) }, readProgress());
const loadSession = lazyImport(() => import('./pageSession'));
const { session, prepare: prepareSession } = deferSession(async () => {
  const { createPageSession } = await loadSession();
  return () => createPageSession(store, () => address.pushMoment());
});
const library = createLibrary(bundledScenarios);
const address = createAddressBar({
  browserWindow: window,
  store,
  session,
  library,
  prepareSession,
});

supportTranslators();
// First, so that it precedes every other key listener.
window.addEventListener('keydown', stopCompositionKey, true);
writePageAttributes(document.documentElement, store);
/** An embedded page stores nothing and accepts no dropped or pasted input. */
const isEmbed = store.getState().view.role === 'embed';
store.subscribe((after, before) => {
  if (isEmbed) return;
  // Settings from a link last for this visit only; settings that the user chose are saved.
  const changes =
    after.place === before.place ? getPreferenceChanges(before.view, after.view) : null;
  if (changes !== null) writePreferences(changes);
  if (after.lessonProgress !== before.lessonProgress)
    writeProgress(after.lessonProgress, before.lessonProgress);
  if (after.place !== before.place) void prefetchScenarioPanels(after.place);
});
document.addEventListener('visibilitychange', () => {
  // Keep playing in a classroom, where another window may be following.
  const { view, playback } = store.getState();
  if (document.hidden && view.classroom === null && isPlaying(playback)) session.pause();
});
prefersReducedMotion().addEventListener('change', ({ matches }) => {
  changeView(store, { reducedMotion: matches });
});

const element = document.getElementById('root');
if (element === null) throw new Error('index.html has an element with id "root"');
const root = createRoot(element);
renderApp(0);
takeUpdateParameter();
if (!isEmbed) {
  listenForDropAndPaste(window, (incoming) => changeView(store, { incoming }));
  restoreAfterReload(store);
}
let stopAddressSync = address.start();
let resetCount = 0;
window.orrery = createTestHooks({
  store,
  session,
  address,
  startOver() {
    stopAddressSync();
    getHistoryWriter().reset();
    getHistoryWriter().replace(window.location.pathname, null);
    resetStore(store, getInitialView(), readProgress());
    resetCount += 1;
    renderApp(resetCount);
    const start = () => {
      stopAddressSync = address.start();
    };
    window.addEventListener('hashchange', start, { once: true });
    stopAddressSync = () => window.removeEventListener('hashchange', start);
  },
});
void window.orrery.ready.then(async () => {
  if (!isEmbed) savePositionOnLeave(store, address);
  // Load fonts after the first picture: a hundred font faces make the first layout four times
  // slower.
  await waitForPicture();
  await waitForIdle();
  void import('../styles/fonts');
  // Starts the worker, so that the first run that the user opens finds its code loaded.
  prepareSession().catch(logError);
  return prepareForOffline();
});

/** A lecture hall's network can fail at any time, so store the site once the first picture is shown. */
async function prepareForOffline(): Promise<void> {
  const { connection } = navigator as { connection?: { readonly saveData?: boolean } };
  const savesData = connection?.saveData === true;
  if (isEmbed) return;
  // A link's run may still be on its way to its moment.
  await waitForHomeRun();
  await session.waitUntilSettled();
  // A precomputed picture is there long before the worker, which has loaded its code once it answers.
  if (store.getState().run !== null) await session.query('lesson', {}).catch(logError);
  await new Promise((resolve) => setTimeout(resolve, STARTUP_GRACE_MS));
  try {
    const [{ cacheAutomatically }, { prefetchWhenPresenting }] = await Promise.all([
      loadOfflineCache(),
      loadPrefetch(),
    ]);
    await cacheAutomatically(store, savesData);
    if (!savesData) prefetchWhenPresenting(store, () => waitForIdle(PREFETCH_PAUSE_MS));
  } catch {
    // The network has gone already.
    window.addEventListener('online', () => void prepareForOffline(), { once: true });
  }
}

/**
 * Waits for a lesson's figure, a run's panel or a still, with a timeout. Idle time is not enough,
 * because the page is also idle while it waits for a scene or for code.
 */
async function waitForPicture(): Promise<void> {
  const deadline = performance.now() + STARTUP_GRACE_MS;
  function isPending(): boolean {
    const { page } = store.getState().place;
    if (page === 'notes') return document.querySelector('.notes-still > *') === null;
    return (
      (hasRun(page) || getHomePicture(store.getState()) !== undefined) &&
      document.querySelector('#stage svg, #stage [data-panel] > *, .first-picture .marks') === null
    );
  }
  while (isPending() && performance.now() < deadline)
    await new Promise((resolve) => setTimeout(resolve, 100));
}

/** The home page opens its run after its first picture. Storing the site must not slow that. */
function waitForHomeRun(): Promise<void> {
  return new Promise((resolve) => {
    function check({ place }: State): void {
      if (place.page === 'home') return;
      unsubscribe();
      resolve();
    }
    const unsubscribe = store.subscribe(check);
    check(store.getState());
  });
}

function waitForIdle(timeout = 2_000): Promise<void> {
  return new Promise((resolve) => {
    // Safari has no requestIdleCallback.
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout });
    else setTimeout(resolve, 100);
  });
}

/** A new key remounts the app, discarding all component state. */
function renderApp(pageKey: number): void {
  root.render(
    <StrictMode>
      <App key={pageKey} orrery={{ store, session, library, address }} />
    </StrictMode>,
  );
}

/**
 * Prefetches a scenario's panels while the worker computes its run. A panel that fails to load
 * shows its own error.
 */
async function prefetchScenarioPanels(appLocation: AppLocation): Promise<void> {
  if (appLocation.page !== 'stage' || appLocation.route.kind !== 'scenario') return;
  // The address bar has requested the scenario too, and shows a failure.
  const scenario = await library.find(appLocation.route.id).catch(() => null);
  const names = appLocation.panels ?? scenario?.panels ?? [];
  prefetchPanels(names);
}

function getInitialView(): Partial<View> {
  const { lang, theme, reducedMotion, hintSeen, ...rest } = readPreferences();
  const prefersDark = window.matchMedia('(prefers-color-scheme: dark)').matches;
  return {
    lang: lang ?? (navigator.language.startsWith('ko') ? 'ko' : 'en'),
    theme: theme ?? (prefersDark ? 'dark' : 'light'),
    reducedMotion: reducedMotion ?? prefersReducedMotion().matches,
    hint: !hintSeen,
    // The classroom file records the URL of the site that it came from.
    pageForAll: document.documentElement.dataset.site ?? '',
    ...rest,
  };
}

function prefersReducedMotion(): MediaQueryList {
  return window.matchMedia('(prefers-reduced-motion: reduce)');
}

/**
 * Mirrors state onto the root element: theme and motion for CSS, the current time for tests. It
 * uses a subscription because no component owns the root element.
 */
function writePageAttributes(root: HTMLElement, store: Store): () => void {
  /**
   * Setting an attribute restyles the whole page even if the value is unchanged, especially `lang`.
   */
  function setAttribute(name: string, value: string): void {
    if (root.getAttribute(name) !== value) root.setAttribute(name, value);
  }
  function write(state: State): void {
    const { view, instant, playback, place, run } = state;
    const page = getPageName(state);
    const scenario =
      page !== 'gallery' && hasRun(page) ? run?.input.scenario.title[view.lang] : undefined;
    const chapter = 'chapter' in place ? findChapter(place.chapter) : null;
    const pageTitle = (PAGE_TITLES[place.page] ?? chapter?.name)?.[view.lang] ?? scenario;
    const title = pageTitle === undefined ? 'Orrery' : `${pageTitle} · Orrery`;
    if (root.ownerDocument.title !== title) root.ownerDocument.title = title;
    setAttribute('lang', view.lang);
    setAttribute('data-theme', view.theme);
    setAttribute('data-motion', view.reducedMotion ? 'reduced' : 'full');
    setAttribute('data-page', page);
    const scale = computePageScale(width, height, view.theme, place.page, browserZoomFactor);
    if (root.style.getPropertyValue('--page-scale') !== String(scale)) {
      root.style.setProperty('--page-scale', String(scale));
      root.toggleAttribute('data-scaled', scale !== 1);
    }
    setAttribute('data-time', String(instant.at));
    setAttribute('data-event', String(instant.event?.id ?? ''));
    setAttribute(
      'data-busy',
      String(playback.state === 'seeking' || isOpening(place.page, playback.state)),
    );
  }
  // Cached, because reading the window size can force a layout.
  let width: number;
  let height: number;
  let browserZoomFactor: number;
  function measure(): void {
    ({ width, height } = getWindowSize());
    browserZoomFactor = detectBrowserZoom();
    write(store.getState());
  }
  subscribeToResize(measure);
  measure();
  return store.subscribe(write);
}

function isOpening(page: State['place']['page'], playback: State['playback']['state']): boolean {
  return page === 'opening' || (hasRun(page) && playback === 'loading');
}

function hasRun(page: State['place']['page']): boolean {
  return page === 'stage' || page === 'lesson';
}
