/** Store actions that move the user to another page, lesson step or notice. */

import type { AppLocation, LinkNoticeData, Trial } from '../appLocation';
import { LOADING_PLAYBACK } from '../playback';
import type { Store } from '../store';
import { DEFAULT_VIEW, DIALOGS_CLOSED, LAB_PAGE_KEYS, pickView, type View } from '../view';

type Page<P extends AppLocation['page']> = Extract<AppLocation, { readonly page: P }>;

export function showPage(store: Store, place: AppLocation): void {
  store.setState({ place });
}

/** Shows a page with nothing selected. */
export function showPageAfresh(store: Store, place: AppLocation): void {
  store.setState({ place, selection: null });
}

interface LinkedPage {
  readonly place: AppLocation;
  /** The settings that the link names. */
  readonly view: Partial<View>;
  /** Applied last, so it can open a dialog or the dock. */
  readonly extraView: Partial<View> | undefined;
  readonly loadsRun: boolean;
}

/** Shows the page that a link points to, and closes all dialogs. */
export function showLinkedPage(store: Store, { place, view, extraView, loadsRun }: LinkedPage) {
  store.setState((state) => ({
    place,
    view: {
      ...state.view,
      failures: '',
      ...view,
      dock: view.failures ? 'failures' : null,
      actionMenu: null,
      timelineOpen: null,
      votesOpen: false,
      levelPoll: null,
      ...DIALOGS_CLOSED,
      ...extraView,
    },
    ...(loadsRun && {
      linkCount: state.linkCount + 1,
      playback: LOADING_PLAYBACK,
    }),
  }));
}

/** Turns the home page into the page of its first tab's run, which is about to load. */
export function showHomeRun(store: Store, place: Page<'stage'>, view: Partial<View>): void {
  store.setState((state) => ({
    place: { ...place, isHome: true },
    view: { ...state.view, ...view },
    linkCount: state.linkCount + 1,
    playback: LOADING_PLAYBACK,
  }));
}

/** From now on, the address of the home page's run is its link. */
export function leaveHomeAddress(store: Store): void {
  const { place } = store.getState();
  if (place.page !== 'stage' || place.isHome === undefined) return;
  const { isHome: _, ...page } = place;
  store.setState({ place: page });
}

/**
 * Shows a notice about a link on the current page, or on the home page if no page has
 * opened yet.
 */
export function showLinkNotice(store: Store, notice: LinkNoticeData): void {
  store.setState(({ place }) => ({
    place: place.page === 'opening' ? { page: 'home', notice } : { ...place, notice },
  }));
}

export function dismissLinkNotice(store: Store): void {
  const { place } = store.getState();
  if (place.page !== 'opening') store.setState({ place: { ...place, notice: null } });
}

/**
 * Moves the open lesson to `step`. `isReturn` means that the user is coming back to the step, which
 * is then shown at its end.
 */
export function turnToLessonStep(store: Store, step: number, isReturn: boolean): void {
  const { place, view, run } = store.getState();
  if (place.page !== 'lesson') return;
  const { isReturn: _before, trial, ...rest } = place;
  // Leaving the summary closes its dial.
  const keepsTrial = trial !== undefined && trial.step !== run?.input.scenario.lesson.length;
  store.setState({
    place: { ...rest, step, ...(isReturn && { isReturn }), ...(keepsTrial && { trial }) },
    selection: null,
    view: { ...view, votesOpen: false },
  });
}

/** Without a trial, an experiment is at its start, and a dial is closed. */
export function showTrial(store: Store, trial: Trial | undefined): void {
  const { place, view } = store.getState();
  if (place.page !== 'lesson') return;
  store.setState({ place: { ...place, trial }, view: { ...view, votesOpen: false } });
}

/**
 * Leaves a lesson and opens its run in the workspace. `view.request` is cleared, which selects the
 * request that the lesson is about.
 */
export function leaveLessonForExplore(store: Store, place: Page<'stage'>): void {
  store.setState(({ view }) => ({
    place,
    view: { ...view, request: '', option: '', votesOpen: false },
  }));
}

/** Opens a lab with the default view, discarding an earlier attempt's view. */
export function showLabStage(
  store: Store,
  place: Page<'stage'>,
  { rate, dock }: Pick<View, 'rate' | 'dock'>,
): void {
  const settings = pickView(store.getState().view, LAB_PAGE_KEYS);
  store.setState({ place, view: { ...DEFAULT_VIEW, ...settings, rate, free: true, dock } });
}
