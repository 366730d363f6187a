/**
 * Handles an etcd member whose host name in --initial-cluster did not resolve when its peers
 * started. They could not tell which simulated process (slot, see etcdSlots.ts) it is, and listed
 * it under a placeholder. When it starts, they replace the placeholder with its slot. This is only
 * the simulation's bookkeeping, and causes no network traffic.
 */

import { toMemberId } from '../../../base/network/memberId';
import { toUnplacedSlot } from '../../../kube/config/etcdSlots';
import type { KvStore } from '../../../kube/etcd-api/requests';
import type { Configuration } from '../raft/types';
import type { Disk, MemberContext, PlacedBody } from '../types';

/** Tells the other etcd processes in which slot a starting initial member runs. */
export function reportPlacement({ member, effects }: MemberContext): void {
  const { config, disk, store } = member;
  if (disk.identity === null || Object.keys(store.cluster.founders ?? {}).length < 2) return;
  const body: PlacedBody = { type: 'PLACED', identity: disk.identity, slot: config.name };
  for (const peer of config.peers)
    if (peer !== config.name) effects.push({ kind: 'call', to: toMemberId(peer), body });
}

/**
 * Replaces the placeholder in a peer's state. No log entry adds initial members, so none changes.
 */
export function adoptPlacement({ member }: MemberContext, { identity, slot }: PlacedBody): void {
  const standIn = toUnplacedSlot(identity.member);
  const { id, founders = {}, members } = member.store.cluster;
  const isWaiting = standIn in founders && standIn in members && !(slot in members);
  if (id !== identity.cluster || !isWaiting) return;

  const rename = (name: string) => (name === standIn ? slot : name);
  const renameKeys = <T>(bySlot: Readonly<Record<string, T>> = {}) =>
    Object.fromEntries(Object.entries(bySlot).map(([name, value]) => [rename(name), value]));
  const renameVoter = <T extends { readonly config: Configuration }>(holder: T): T => ({
    ...holder,
    config: { ...holder.config, voters: holder.config.voters.map(rename) },
  });
  const renameInStore = ({ cluster, ...rest }: KvStore): KvStore => ({
    ...rest,
    cluster: {
      ...cluster,
      members: renameKeys(cluster.members),
      founders: renameKeys(cluster.founders),
    },
  });
  const renameOnDisk = ({ snapshot, backend, ...rest }: Disk): Disk => ({
    ...rest,
    snapshot: { ...renameVoter(snapshot), store: renameInStore(snapshot.store) },
    backend: { ...renameVoter(backend), store: renameInStore(backend.store) },
  });

  const { raft, store, disk, sync } = member;
  const log = { ...raft.log, snapshot: renameVoter(raft.log.snapshot) };
  member.raft = { ...renameVoter(raft), log, progress: renameKeys(raft.progress) };
  member.store = renameInStore(store);
  member.disk = renameOnDisk(disk);
  member.sync = sync && { ...sync, disk: renameOnDisk(sync.disk) };
}
