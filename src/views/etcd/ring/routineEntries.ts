/** A new leader appends an empty entry. No caption speaks of it, so a narrated ring does not either. */

import type { MemberView } from '../../../sim/etcd/viewTypes';
import { findReplication, getLeaders } from '../raftWorld';
import type { RingContext } from './ringContext';

/** A write such as `x=1` is shown as it is, and any other entry by its index. */
export const SHORT_WRITE = /^.{1,5}$/;

/** Kubernetes writes all the time, so beside its users only the viewer's writes are shown. */
export function listShownEntries({ users }: RingContext, { log }: MemberView): MemberView['log'] {
  return users ? log.filter(({ label }) => SHORT_WRITE.test(label) && label.includes('=')) : log;
}

export function isRoutineEntry(
  context: RingContext,
  holder: MemberView | undefined,
  index: number,
): boolean {
  const { show, isPlain, subjects, users } = context;
  if (users && holder)
    return !listShownEntries(context, holder).some((cell) => cell.index === index);
  const isNarrated = show.has('details') && (isPlain === true || subjects !== undefined);
  return isNarrated && holder?.log.find((cell) => cell.index === index)?.kind === 'empty';
}

export function findShownReplication(context: RingContext): ReturnType<typeof findReplication> {
  const replication = findReplication(context.world);
  if (replication === null) return null;
  const [leader] = getLeaders(context.world);
  return isRoutineEntry(context, leader, replication.index) ? null : replication;
}
