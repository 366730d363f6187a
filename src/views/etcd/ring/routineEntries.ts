/** A new leader appends an empty entry. No caption speaks of it, so a narrated ring does not either. */

import type { MemberView } from '../../../sim/etcd/viewTypes';
import { findReplication, getLeaders } from '../raftWorld';
import type { RingContext } from './ringContext';

export function isRoutineEntry(
  { show, isPlain, subjects }: RingContext,
  holder: MemberView | undefined,
  index: number,
): boolean {
  const isNarrated = show.has('details') && (isPlain === true || subjects !== undefined);
  return isNarrated && holder?.log.find((cell) => cell.index === index)?.kind === 'empty';
}

export function findShownReplication(context: RingContext): ReturnType<typeof findReplication> {
  const replication = findReplication(context.world);
  if (replication === null) return null;
  const [leader] = getLeaders(context.world);
  return isRoutineEntry(context, leader, replication.index) ? null : replication;
}
