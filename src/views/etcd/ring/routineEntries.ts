/**
 * Decides which Raft log entries the ring of etcd members hides as routine: a new leader's empty
 * entry, which the captions never mention, and Kubernetes' own background writes.
 */

import type { LogCell, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { findReplication, getLeaders } from '../raftWorld';
import { isSparse, type RingContext } from './ringContext';

/** A write such as `x=1` is named in its cell. A longer one would crowd out the other entries. */
const SHORT_WRITE = /^.{1,5}$/;

export function isNamedEntry({ label, isFollowed }: LogCell): boolean {
  return isFollowed === true || SHORT_WRITE.test(label);
}

/** Kubernetes writes all the time, so a sparse ring shows only the user's writes, such as `x=1`. */
export function listShownEntries(context: RingContext, { log }: MemberView): MemberView['log'] {
  if (!isSparse(context)) return log;
  return log.filter((cell) => cell.isFollowed || (isNamedEntry(cell) && cell.label.includes('=')));
}

export function isRoutineEntry(
  context: RingContext,
  holder: MemberView | undefined,
  index: number,
): boolean {
  const { show, isPlain, subjects } = context;
  if (isSparse(context) && holder)
    return !listShownEntries(context, holder).some((cell) => cell.index === index);
  const isNarrated = !show.has('details') || isPlain === true || subjects !== undefined;
  return isNarrated && holder?.log.find((cell) => cell.index === index)?.kind === 'empty';
}

export function findShownReplication(context: RingContext): ReturnType<typeof findReplication> {
  const replication = findReplication(context.world);
  if (replication === null) return null;
  const [leader] = getLeaders(context.world);
  return isRoutineEntry(context, leader, replication.index) ? null : replication;
}
