/** Chooses which etcd members the diagrams show. */

import { isUnplacedSlot } from '../../kube/config/etcdSlots';
import { findMostAdvancedMember } from './members';
import { isMember } from './raft/configuration';
import { createEmptyDisk, createMemberFromDisk } from './server/memberDisk';
import type { MemberState } from './types';

/**
 * Returns a member of the cluster to show. Wrong flags can create several clusters at once. The one
 * with the most running members is then chosen, then one with a leader, the larger, and the older.
 */
export function findShownCluster(members: readonly MemberState[]): MemberState | null {
  const running = members.filter(({ status }) => status !== 'stopped');
  if (running.length === 0 || running.some(({ config }) => !config.announced))
    return findMostAdvancedMember(members);
  const listCluster = ({ store }: MemberState, among: readonly MemberState[]) =>
    among.filter((other) => other.store.cluster.id === store.cluster.id);
  const countListed = ({ raft: { config } }: MemberState) =>
    config.voters.length + config.learners.length;
  const [best] = running.toSorted(
    (a, b) =>
      listCluster(b, running).length - listCluster(a, running).length ||
      Number(b.raft.lead !== null) - Number(a.raft.lead !== null) ||
      countListed(b) - countListed(a) ||
      a.counters.startedAt - b.counters.startedAt,
  );
  return findMostAdvancedMember(listCluster(best as MemberState, running));
}

/** Returns the members that have ever run, or that are listed and wait to be started. */
export function listShownMembers(members: readonly MemberState[]): MemberState[] {
  const cluster = findShownCluster(members);
  if (cluster === null) return [];
  // A member whose URL matches no machine has no process, but still counts toward the quorum.
  const unplaced = Object.keys(cluster.store.cluster.members)
    .filter(isUnplacedSlot)
    .map((name) =>
      createMemberFromDisk({ ...cluster.config, name }, createEmptyDisk(cluster.store.cluster), 0),
    );
  return [...members, ...unplaced].filter(
    ({ starts, config }) => starts > 0 || isMember(cluster.raft.config, config.name),
  );
}
