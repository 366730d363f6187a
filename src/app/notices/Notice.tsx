import { part } from '../../ui/later';
import { useOrreryState } from '../../ui/orrery';

// Fetched only when something was wrong.
const Notices = part(() => import('./Notices'));
const NewVersion = part(() => import('../offline/NewVersion'));

/** What was wrong with the link that led here, or that there is a new version; almost always nothing. */
export function Notice() {
  const notice = useOrreryState(({ place }) => (place.page === 'opening' ? null : place.notice));
  const hasNewVersion = useOrreryState(({ view }) => view.hasNewVersion);
  return notice === null ? hasNewVersion && <NewVersion /> : <Notices notice={notice} />;
}
