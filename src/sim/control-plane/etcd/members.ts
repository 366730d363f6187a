/** Finds etcd members among a world's entities. The entity `etcd/e1` is the member `e1`. */

import type { EntityId } from '../../base/kernel/types';
import { isMemberId, MEMBER_ID_PREFIX, toMemberId } from '../../base/network/memberId';
import type { ClusterWorld } from '../../kube/contract/contract';
import type { MemberState } from './types';

/** Returns the member's short name, or null if the entity is not a member. */
export function parseMemberName(id: EntityId): string | null {
  return isMemberId(id) ? id.slice(MEMBER_ID_PREFIX.length) : null;
}

/** Returns all members, including those that have never started. */
export function listMembers({ entities }: Pick<ClusterWorld, 'entities'>): MemberState[] {
  // Every entity with this prefix holds a member state.
  return entities.valuesWithPrefix(MEMBER_ID_PREFIX).map(({ state }) => state as MemberState);
}

export function findMember(world: ClusterWorld, name: string): MemberState | null {
  const slot = world.entities.get(toMemberId(name));
  return slot === undefined ? null : (slot.state as MemberState);
}

/**
 * Returns the member that observers treat as authoritative: the one that has applied the most. A
 * restored or forced new cluster takes precedence, however short its log. Null if there are no
 * members.
 */
export function findMostAdvancedMember(members: readonly MemberState[]): MemberState | null {
  let best: MemberState | null = null;
  for (const member of members)
    if (
      best === null ||
      (getLineageStart(member) - getLineageStart(best) || member.raft.applied - best.raft.applied) >
        0
    )
      best = member;
  return best;
}

function getLineageStart({ disk }: MemberState): number {
  return disk.identity?.since ?? -1;
}

/** Returns the key space of the most advanced member. */
export function getNewestStore(members: readonly MemberState[]): MemberState['store'] | null {
  return findMostAdvancedMember(members)?.store ?? null;
}
