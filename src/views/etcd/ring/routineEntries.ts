/**
 * Decides which Raft log entries the ring of etcd members hides as routine: a new leader's empty
 * entry, which the captions never mention, and Kubernetes' own background writes.
 */

import type { MemberView } from '../../../sim/etcd/viewTypes';
import { findReplication, getLeaders } from '../raftWorld';
import type { RingContext } from './ringContext';

/** A write such as `x=1` is shown as it is, and any other entry by its index. */
export const SHORT_WRITE = /^.{1,5}$/;

/**
 * `users` is set if etcd backs a cluster that serves an application. Kubernetes then writes all the
 * time, so only short manual writes such as `x=1` are shown.
 */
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
