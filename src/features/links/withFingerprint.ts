import type { Link } from '../../protocols/link/link';
import type { UserAction } from '../../scenario/types';
import { logError } from '../../store/logError';
import type { Session } from '../../store/services/session';

/**
 * Adds the fingerprint to a link that holds `actions` on the session's scenario. Unlike
 * `getMomentLink`, it neither pauses nor needs the cursor at the link's time. If the player gives no
 * answer, the link is returned as it is, because it still holds the work.
 */
export async function withFingerprint(
  link: Link,
  actions: readonly UserAction[],
  session: Pick<Session, 'query'>,
): Promise<Link> {
  const { t: at, k: eventCount } = link.view;
  if (link.view.actions === undefined || at === undefined) return link;
  try {
    const fingerprint = await session.query('runFingerprint', { actions, at, eventCount });
    return fingerprint ? { ...link, view: { ...link.view, fingerprint } } : link;
  } catch (error) {
    logError(error);
    return link;
  }
}
