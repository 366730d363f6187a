/** Store actions that move the user to another page, lesson step or notice. */

import type { AppLocation, LinkNoticeData } from '../appLocation';
import { reducePlayback } from '../playback';
import type { Store } from '../store';
import { DEFAULT_VIEW, DIALOGS_CLOSED, type View } from '../view';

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

/** Following a link closes all dialogs. */
export function showLinkedPage(store: Store, { place, view, extraView, loadsRun }: LinkedPage) {
  store.setState((state) => ({
    place,
    view: {
      ...state.view,
      followed: '',
      ...view,
      dock: null,
      actionMenu: null,
      whatIf: null,
      votesOpen: false,
      levelPoll: null,
      ...DIALOGS_CLOSED,
      ...extraView,
    },
    ...(loadsRun && { playback: reducePlayback(state.playback, { type: 'LOAD' }) }),
  }));
}

/** Before any page has opened, the notice is shown on the home page (`gallery`). */
export function showLinkNotice(store: Store, notice: LinkNoticeData): void {
  store.setState(({ place }) => ({
    place: place.page === 'opening' ? { page: 'gallery', notice } : { ...place, notice },
  }));
}

export function dismissLinkNotice(store: Store): void {
  const { place } = store.getState();
  if (place.page !== 'opening') store.setState({ place: { ...place, notice: null } });
}

/** Turns the open lesson to a step. On a return, the step's end is shown. */
export function turnToLessonStep(store: Store, step: number, isReturn: boolean): void {
  const { place, view } = store.getState();
  if (place.page !== 'lesson') return;
  const { isReturn: _before, ...rest } = place;
  store.setState({
    place: { ...rest, step, ...(isReturn && { isReturn }) },
    selection: null,
    view: { ...view, votesOpen: false },
  });
}

/**
 * Opens a lesson's run in the workspace. An empty `request` selects the one that the lesson is
 * about.
 */
export function leaveLessonForExplore(store: Store, place: Page<'stage'>): void {
  store.setState(({ view }) => ({
    place,
    view: { ...view, request: '', option: '', whatIf: null, votesOpen: false },
  }));
}

/** A lab starts from the default view, whatever an earlier attempt left open. */
export function showLabStage(
  store: Store,
  place: Page<'stage'>,
  { rate, dock }: Pick<View, 'rate' | 'dock'>,
): void {
  store.setState({ place, view: { ...DEFAULT_VIEW, rate, free: true, dock } });
}
