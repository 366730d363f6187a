/** What a member's caption says: everything on the stage, and in a lesson what its layers show. */

import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { formatFactDuration } from '../../../worker/lessons/narration';
import { describeActivity } from './activity';
import type { Caption, Disk, Role } from './captionLines';
import { listLogEnd, listValues } from './entries';
import { getShownAppearance } from './members';
import type { RingContext } from './ringContext';

/** Long keys are shortened to `width`. */
export function describeCaption(context: RingContext, member: MemberView, width: number): Caption {
  const { show, isPlain } = context;
  const activity = show.has('details') ? describeActivity(context, member) : null;
  return {
    id: member.id,
    role: describeRole(context, member),
    log: listLogEnd(context, member, width),
    values: listValues(context, member, width),
    disk: show.has('disks') ? describeDisk(context, member) : null,
    activity: isPlain && activity?.isSteady ? null : activity,
  };
}

/** A lesson names only what it has introduced. One about copies has no followers yet. */
function describeRole(context: RingContext, member: MemberView): Role | null {
  const { show } = context;
  const { status, term, membership } = member;
  const isLearner = show.has('voters') && membership === 'learner' && status === 'running';
  const appearance = isLearner ? 'learner' : getShownAppearance(member, show);
  const isUnexplained = !show.has('details') && (show.has('copies') || membership === 'none');
  if (appearance === 'follower' && isUnexplained) return null;
  return { appearance, term: showsTerms(context) ? term : null };
}

/**
 * Terms mean nothing in a lesson about copies, or before the first election. A lesson that has a
 * step about them also leaves out the first term until then.
 */
function showsTerms({ show, everShows, members }: RingContext): boolean {
  if (['details', 'terms', 'ownTerms', 'rivals'].some((layer) => show.has(layer))) return true;
  const firstShownTerm = everShows('terms') ? 2 : 1;
  return !show.has('copies') && members.some(({ term }) => term >= firstShownTerm);
}

/** A disk shows its latest finished write, or else its snapshot, and fills during a slow one. */
function describeDisk(
  { texts, now }: RingContext,
  { name, log, durable, syncingUntil, slowDisk, isEmpty, snapshot, restoredTo }: MemberView,
): Disk {
  // Skips etcd's own entries, such as a member's publish, which are not key-value writes.
  const write = log.findLast(({ label, index }) => label.includes('=') && index <= durable)?.label;
  const latency = slowDisk === null ? '' : ` (${formatFactDuration(slowDisk)})`;
  const hasSnapshot = restoredTo !== undefined || snapshot.index > 0;
  const content =
    write ?? (hasSnapshot ? texts.figure.snapshotOnDisk : isEmpty ? texts.figure.emptyDisk : '');
  const text = `${texts.figure.disk}${latency}${content ? `: ${content}` : ''}`;
  const remaining = (syncingUntil ?? now) - now;
  const progress = remaining > 0 && slowDisk ? Math.max(0, 1 - remaining / slowDisk) : null;
  return { text, label: `${name}, ${text}`, progress };
}
