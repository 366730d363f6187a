import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { withHeadStart } from '../player/headStart';
import { createPlayer } from '../player/workerPlayer';
import { readDone, writeDone } from '../store/done';
import { BUILDER, PENDING, type Place } from '../store/place';
import { isPlaying } from '../store/playback';
import { preferenceChanges, readPreferences, writePreferences } from '../store/preferences';
import { nameOfSelection } from '../store/selection';
import type { Session } from '../store/services/session';
import { changeView, createOrreryStore, type State, type Store } from '../store/store';
import type { View } from '../store/view';
import { fetchTheRest, later } from '../ui/later';
import { browserZoom, onResize, zoomOf } from '../ui/pageLayout';
import { prefetchPanels } from '../views/panelCode';
import { App } from './App';
import { roleOf } from './classroom/role';
import { createLibrary } from './gallery/library';
import { fetchHeadStart, shipped } from './gallery/shipped';
import { browserClock } from './playback/drawingLoop';
import { rememberLesson, rememberStop } from './playback/remembering';
import { createSession } from './playback/session';
import { createAddress } from './sharing/address';
import { hearArrivals } from './sharing/arrivals';
import { comeBack } from './sharing/comeBack';
import { createTestHooks } from './shell/testHooks';

/** Builds the parts, wires them once, and shows the page. */

/** Milliseconds for whoever acts at once. */
const BREATH = 1_500;
const keeping = later(() => import('./offline/keeping'));
const shelf = () => window.localStorage;
const store = createOrreryStore({ ...firstView(), ...roleOf(window) }, readDone(shelf));
const session = createSession({
  store,
  createPlayer: () => withHeadStart(createPlayer(), fetchHeadStart),
  clock: browserClock,
  onLessonStop() {
    address.keepMoment();
    void rememberStop(store, session);
  },
});
const library = createLibrary(shipped);
const address = createAddress({ bar: window, store, session, library });

writePageAttributes(document.documentElement, store);
/** A frame in somebody's page leaves nothing behind, and takes nothing in. */
const isEmbed = store.getState().view.role === 'embed';
store.subscribe((after, before) => {
  if (isEmbed) return;
  // What a link asked for is for this visit; what the viewer chose is remembered.
  const changes = after.place === before.place ? preferenceChanges(before.view, after.view) : null;
  if (changes !== null) writePreferences(shelf, changes);
  if (after.done !== before.done) writeDone(shelf, after.done);
  if (after.place !== before.place) void fetchPanels(after.place);
});
document.addEventListener('visibilitychange', () => {
  // Another window may be looking on.
  if (document.hidden && store.getState().view.classroom === null) session.pause();
});
prefersReducedMotion().addEventListener('change', ({ matches }) => {
  changeView(store, { reducedMotion: matches });
});

const element = document.getElementById('root');
if (element === null) throw new Error('index.html has an element with id "root"');
const root = createRoot(element);
showPage(0);
followCursor(store, session);
rememberLesson(store);
if (!isEmbed) {
  hearArrivals(window, (incoming) => changeView(store, { incoming }));
  comeBack(store);
}
let stopFollowing = address.start();
let visitors = 0;
window.orrery = createTestHooks({
  store,
  session,
  address,
  startOver() {
    stopFollowing();
    window.history.replaceState(null, '', window.location.pathname);
    store.setState(createOrreryStore(firstView(), readDone(shelf)).getState());
    visitors += 1;
    showPage(visitors);
    const start = () => {
      stopFollowing = address.start();
    };
    window.addEventListener('hashchange', start, { once: true });
    stopFollowing = () => window.removeEventListener('hashchange', start);
  },
});
void window.orrery.ready.then(async () => {
  // The picture stands before its typeface arrives: a hundred faces make the first layout take four times as long.
  await lessonPicture();
  await idle();
  void import('../ui/styles/fonts');
  if (!isEmbed)
    void import('./sharing/leaving').then(
      ({ keepWhenLeft }) => keepWhenLeft(store, address),
      () => undefined,
    );
  return prepareForSilence();
});

/** A hall's network may drop out at any time: once the first picture stands, everything else is fetched. */
async function prepareForSilence(): Promise<void> {
  const { connection } = navigator as { connection?: { readonly saveData?: boolean } };
  const savesData = connection?.saveData === true;
  if (isEmbed) return;
  await new Promise((resolve) => setTimeout(resolve, BREATH));
  // The service worker first: what it has stored, the page then reads without the network.
  await keeping().then(
    ({ keepUnasked }) => keepUnasked(store, savesData),
    () => undefined,
  );
  if (savesData) return;
  const isAll = await fetchTheRest(idle);
  if (!isAll) window.addEventListener('online', () => void prepareForSilence(), { once: true });
}

/** A lesson is idle before its picture, too, while it waits for its scene; one that never comes is given up. */
async function lessonPicture(): Promise<void> {
  const end = performance.now() + BREATH;
  const isComing = () =>
    store.getState().place.page === 'lesson' && document.querySelector('#stage svg') === null;
  while (isComing() && performance.now() < end)
    await new Promise((resolve) => setTimeout(resolve, 100));
}

function idle(): Promise<void> {
  return new Promise((resolve) => {
    // Safari has no idle time to give away.
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout: 2_000 });
    else setTimeout(resolve, 100);
  });
}

/** A visitor's own page: nothing that its components remember is left for the next one. */
function showPage(visitor: number): void {
  root.render(
    <StrictMode>
      <App key={visitor} orrery={{ store, session, library, address }} />
    </StrictMode>,
  );
}

/** The code of a scenario's panels comes while the worker computes its run. What fails says so in its place. */
async function fetchPanels(place: Place): Promise<void> {
  if (place.page !== 'stage' || place.route.kind !== 'scenario') return;
  const scenario = await library.find(place.route.id).catch(() => null);
  const names = place.panels ?? scenario?.panels ?? [];
  prefetchPanels(names);
}

function firstView(): Partial<View> {
  const { lang, theme, reducedMotion, hintSeen, ...rest } = readPreferences(shelf);
  const prefersDark = window.matchMedia('(prefers-color-scheme: dark)').matches;
  return {
    lang: lang ?? (navigator.language.startsWith('ko') ? 'ko' : 'en'),
    theme: theme ?? (prefersDark ? 'dark' : 'light'),
    reducedMotion: reducedMotion ?? prefersReducedMotion().matches,
    hint: !hintSeen,
    // The classroom file says where it came from.
    pageForAll: document.documentElement.dataset.site ?? '',
    ...rest,
  };
}

function prefersReducedMotion(): MediaQueryList {
  return window.matchMedia('(prefers-reduced-motion: reduce)');
}

/**
 * What the root element says about the state: theme and motion for the sheets of style, the moment for
 * tests. Written by a subscription, because no component owns the root element.
 */
function writePageAttributes(root: HTMLElement, store: Store): () => void {
  /** A value that is set anew restyles the whole page, even when it is the same: `lang` most of all. */
  function put(name: string, value: string): void {
    if (root.getAttribute(name) !== value) root.setAttribute(name, value);
  }
  function write({ view, instant, playback, place, run }: State): void {
    const scenario = hasRun(place.page) ? run?.input.scenario.title[view.lang] : undefined;
    const tool = place.page === 'pending' ? PENDING : place.page === 'build' ? BUILDER : null;
    const own = tool?.title[view.lang] ?? scenario;
    const title = own === undefined ? 'Orrery' : `${own} · Orrery`;
    if (root.ownerDocument.title !== title) root.ownerDocument.title = title;
    put('lang', view.lang);
    put('data-theme', view.theme);
    put('data-motion', view.reducedMotion ? 'reduced' : 'full');
    put('data-page', place.page);
    // Browsers that do not tell the zoom measure in other ways under it.
    const zoom =
      'currentCSSZoom' in root ? zoomOf(width, height, view.theme, place.page, zoomed) : 1;
    if (root.style.getPropertyValue('--zoom') !== String(zoom))
      root.style.setProperty('--zoom', String(zoom));
    put('data-time', String(instant.at));
    put('data-event', String(instant.event?.id ?? ''));
    put('data-busy', String(playback.state === 'seeking' || isOpening(place.page, playback.state)));
  }
  // Asking the window for its size may lay the page out, so it is not asked with every frame.
  let width: number;
  let height: number;
  let zoomed: number;
  function measure(): void {
    [width, height, zoomed] = [innerWidth, innerHeight, browserZoom()];
    write(store.getState());
  }
  onResize(measure);
  measure();
  return store.subscribe(write);
}

function isOpening(page: State['place']['page'], playback: State['playback']['state']): boolean {
  return page === 'opening' || (hasRun(page) && playback === 'loading');
}

function hasRun(page: State['place']['page']): boolean {
  return page === 'stage' || page === 'lesson';
}

/** What follows the cursor by itself: the causal chain of the selection, and the branch beside. Returns how to stop. */
function followCursor(store: Store, session: Session): () => void {
  let asked = '';
  const look = (state: State) => {
    if (state.beside !== null && state.beside.at !== state.instant.at) void session.followBeside();
    const wanted = chainName(state);
    if (wanted === asked) return;
    asked = wanted;
    void ask(wanted, state);
  };
  async function ask(wanted: string, { selection }: State): Promise<void> {
    const name = nameOfSelection(selection);
    if (wanted === '' || name === null) {
      if (store.getState().chain !== null) store.setState({ chain: null });
      return;
    }
    const chain = await session.query('chain', { selection: name }).catch(() => null);
    if (asked === wanted) store.setState({ chain });
  }
  look(store.getState());
  return store.subscribe(look);
}

/** Changes of this make another chain; '' = what is selected has none. */
function chainName({ selection, run, instant, playback, branches }: State): string {
  if (run === null || selection === null || selection.kind === 'entity') return '';
  // What came of an event is known when the run is.
  const branch = `${run.input.seed} ${branches.current} ${run.input.actions.length} ${run.isComplete}`;
  if (selection.kind === 'event') return `${branch} event/${selection.id}`;
  // What a log entry stands for may change with every event; while the run plays nobody can read it.
  const step = isPlaying(playback) ? 'playing' : instant.step;
  return `${branch} ${nameOfSelection(selection)} ${step}`;
}
