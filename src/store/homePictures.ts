/**
 * The home page has tabs, each with an interactive scenario. These selectors say which tab is open
 * and whether the user has acted in it. In `place.page`, `home` is the home page without a
 * simulation, and `stage` is a page that shows a simulation.
 */

import { OWN_APP } from '../scenario/own-app/ownAppName';
import type { AppLocation } from './appLocation';
import type { State } from './store';

/** The first one opens at the home page's own address. */
export const HOME_PICTURES = [
  'try-cluster',
  'try-election',
  'try-partition',
  'try-placement',
] as const;

export type HomePicture = (typeof HOME_PICTURES)[number] | typeof OWN_APP;

/** Returns the open tab of the home page, or undefined on another page. */
export function getHomePicture({ place, view }: State): HomePicture | undefined {
  if (place.page === 'home') return HOME_PICTURES[0];
  if (place.page === OWN_APP) return OWN_APP;
  // During a talk, the page keeps its normal header, which has the talk's menu.
  if (place.page !== 'stage' || place.route.kind === 'live' || view.talk !== null) return undefined;
  if (place.route.kind === 'custom') {
    const { metadata, tries } = Object(place.route.document);
    return metadata?.name === OWN_APP && tries !== undefined ? OWN_APP : undefined;
  }
  const { id } = place.route;
  return HOME_PICTURES.find((picture) => picture === id);
}

/**
 * Whether the home page shows its automatically opened simulation, and the user has not acted in
 * it. Until then, the URL, the title, search and dropped files behave as if no run were open.
 */
export function isUntouchedHome({ place, request, branches }: State): boolean {
  if (place.page !== 'stage' || place.isHome !== true) return false;
  const { list, future } = request.run?.branches ?? branches;
  return list.length === 1 && future.length === 0;
}

/** The page's name for scripts and style sheets, which know the home page as `gallery`. */
export function getPageName(state: State): Exclude<AppLocation['page'], 'home'> | 'gallery' {
  const { page } = state.place;
  return page === 'home' || isUntouchedHome(state) ? 'gallery' : page;
}

/** Hides the home page's automatically opened run from the state, until the user acts in it. */
export function withoutHomeRun(state: State): State {
  if (!isUntouchedHome(state)) return state;
  return { ...state, place: { page: 'home', notice: null }, run: null };
}
