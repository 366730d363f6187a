/** Checks that the opened run is at the moment that its link describes. */

import { formatRunTime } from '../../player/narration';
import type { SeekTarget } from '../../player/types';
import { ENGINE } from '../../protocols/link/link';
import { showLinkNotice } from '../../store/actions/navigation';
import type { LinkAdjustment, LinkNoticeData } from '../../store/appLocation';
import type { OpenRunOptions, Session } from '../../store/services/session';
import type { Store } from '../../store/store';
import { isAtMoment } from '../playback/isAtMoment';

interface VerifyDeps {
  readonly store: Store;
  readonly session: Session;
  /** False once another link has been followed. */
  readonly isCurrent: () => boolean;
}

/**
 * Compares the link's fingerprint with the replay, and shows a notice if they differ. If the link's
 * event is at another time than `linkedAt`, its `t`, the run moves to that time: an event number
 * means nothing in a run that has changed. Rejects if the run is closed meanwhile.
 */
export async function verifyLink(
  { store, session, isCurrent }: VerifyDeps,
  options: OpenRunOptions,
  linkedAt: number | undefined,
): Promise<void> {
  const { expectedFingerprint: expected, moment } = options;
  const linkedEventCount =
    typeof moment === 'object' && 'eventCount' in moment ? moment.eventCount : undefined;
  if (expected === null && (linkedEventCount === undefined || linkedAt === undefined)) return;

  /** A distant moment may still be computing, and the user may navigate elsewhere meanwhile. */
  async function waitForMoment(target: SeekTarget): Promise<boolean> {
    if (store.getState().playback.state !== 'seeking') return isCurrent();
    await session.waitUntilSettled();
    return isCurrent() && isAtMoment(store.getState(), target);
  }

  if (store.getState().run === null || !(await waitForMoment(moment))) return;
  const isStale =
    linkedAt !== undefined &&
    isAtMoment(store.getState(), moment) &&
    store.getState().instant.at !== linkedAt;
  let comparison = expected && (await session.query('proof', expected));
  if (comparison?.ok || !isCurrent()) return;
  if (isStale) {
    // Unlike a seek, opening is not stopped by an unanswered question.
    await session.open({ ...options, moment: { at: linkedAt } });
    if (!(await waitForMoment({ at: linkedAt }))) return;
    comparison = expected && (await session.query('proof', { ...expected, eventCount: undefined }));
  }
  const { run, instant } = store.getState();
  const isMismatch = expected !== null && comparison?.ok === false;
  if (!isMismatch && !isStale) return;
  const checksums = expected?.checksums ?? '';
  const divergence = isMismatch ? await session.query('checksumMismatch', { checksums }) : null;
  const { place: location } = store.getState();
  if (location.page !== 'stage' || store.getState().run?.input !== run?.input) return;
  // The notice of a damaged or migrated link already explains the difference.
  if (location.notice !== null && location.notice.kind !== 'adjusted') return;
  const adjustments = location.notice?.adjustments ?? [];
  const moved: LinkAdjustment = {
    part: 'k',
    requested: String(linkedEventCount),
    used: formatRunTime(instant.at),
  };
  const notice: LinkNoticeData = isMismatch
    ? {
        kind: 'mismatch',
        engine: expected.engine,
        localEngine: ENGINE,
        at: instant.at,
        isAtLinkedTime: instant.at === expected.at,
        expected: expected.fingerprint,
        actual: comparison?.found ?? '',
        hasChecksums: checksums !== '',
        divergence,
        adjustments,
      }
    : { kind: 'adjusted', adjustments: [...adjustments, moved] };
  showLinkNotice(store, notice);
}
