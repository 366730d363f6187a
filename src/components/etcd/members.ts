import type { EntityId } from '../../kernel/types';
import type { ClusterWorld } from '../contract';
import type { EtcdSpec, MemberState, Release } from './types';

/** Who of a world's entities is a member of etcd, and how it is called: `etcd/e1` is the member `e1`. */

const KIND = 'etcd/';

export function memberId(name: string): EntityId {
  return `${KIND}${name}`;
}

export function isMemberId(id: EntityId): boolean {
  return id.startsWith(KIND);
}

/** Its short name; null = the entity is no member. */
export function memberName(id: EntityId): string | null {
  return isMemberId(id) ? id.slice(KIND.length) : null;
}

/** All members, those included that have never started. */
export function membersIn({ entities }: Pick<ClusterWorld, 'entities'>): MemberState[] {
  // Entities of this kind hold members.
  return entities.under(KIND).map(({ state }) => state as MemberState);
}

/** null = there is none of that name. */
export function memberIn(world: ClusterWorld, name: string): MemberState | null {
  const slot = world.entities.get(memberId(name));
  return slot === undefined ? null : (slot.state as MemberState);
}

/**
 * The member by which a bystander judges the cluster: the one that has applied most. An operator who restores a cluster
 * or forces a new one means that one, however short its log. null = there are no members.
 */
export function foremost(members: readonly MemberState[]): MemberState | null {
  const rank = ({ disk }: MemberState) => disk.identity?.since ?? -1;
  let best: MemberState | null = null;
  for (const one of members)
    if (best === null || (rank(one) - rank(best) || one.raft.applied - best.raft.applied) > 0)
      best = one;
  return best;
}

/** The key space as a bystander takes it to be. */
export function newestStore(members: readonly MemberState[]): MemberState['store'] | null {
  return foremost(members)?.store ?? null;
}

/** Whose answers a cluster gives; the paper's Raft gets those of 3.5. */
export function releaseOf({ preset }: EtcdSpec): Release {
  return preset === 'etcd-3.4' ? '3.4' : '3.5';
}
