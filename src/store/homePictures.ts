/** The scenarios that are the tabs of the home page. */

import type { AppLocation } from './appLocation';
import type { State } from './store';

/** The first one opens at the home page's own address. */
export const HOME_PICTURES = [
  'try-cluster',
  'try-election',
  'try-partition',
  'try-placement',
] as const;

export type HomePicture = (typeof HOME_PICTURES)[number];

/** Returns the open tab of the home page, or undefined on another page. */
export function getHomePicture({ place, view }: State): HomePicture | undefined {
  if (place.page === 'gallery') return HOME_PICTURES[0];
  // A talk needs the header that has its menu.
  if (place.page !== 'stage' || place.route.kind !== 'scenario' || view.talk !== null)
    return undefined;
  const { id } = place.route;
  return HOME_PICTURES.find((picture) => picture === id);
}

/**
 * The run on the home page opens unasked. Until the user touches it, the address, the title, search
 * and dropped files behave as on a page without a run.
 */
export function isUntouchedHome({ place, request, branches }: State): boolean {
  if (place.page !== 'stage' || place.isHome !== true) return false;
  const { list, future } = request.run?.branches ?? branches;
  return list.length === 1 && future.length === 0;
}

/** The page's name for scripts and style sheets. */
export function getPageName(state: State): AppLocation['page'] {
  return isUntouchedHome(state) ? 'gallery' : state.place.page;
}

/** Returns the state as it was before the home page opened its run, unless that has been touched. */
export function withoutHomeRun(state: State): State {
  if (!isUntouchedHome(state)) return state;
  return { ...state, place: { page: 'gallery', notice: null }, run: null };
}
