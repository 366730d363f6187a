/** The data behind a machine's files: snapshots, and the directories of earlier starts. */

import type { Entities } from '../../../base/kernel/types';
import { toMemberId } from '../../../base/network/memberId';
import { formatMemberUrl } from '../../../kube/config/etcdUrls';
import type { KvStore, MemberRecord, Membership } from '../../../kube/etcd-api/requests';
import { compactStore } from '../kv/apply';
import type {
  Admission,
  Disk,
  MemberContext,
  MemberSettings,
  MemberState,
  RestoreBody,
} from '../types';
import type { DataSource } from './dataFiles';
import { emitServerNote } from './memberContext';
import { createEmptyDisk, createSnapshotDisk, mountDisk } from './memberDisk';
import { createMembership, getMemberIdentity } from './membership';

function getOwnDisk(owner: MemberState, key: DataSource['key']): Disk | undefined {
  if (typeof key === 'number' && key >= owner.starts) return owner.disk;
  return Object.hasOwn(owner.archive, key) ? owner.archive[key] : undefined;
}

function findOwner(entities: Entities | undefined, { member }: DataSource) {
  return entities?.get(toMemberId(member))?.state as MemberState | undefined;
}

/** Returns the keys that a snapshot or database file stands for. */
export function findStore(entities: Entities | undefined, source: DataSource): KvStore | undefined {
  const owner = findOwner(entities, source);
  const disk = owner && getOwnDisk(owner, source.key);
  return disk === owner?.disk ? owner?.store : disk?.backend.store;
}

export function keepSnapshot({ member }: MemberContext, key: string, store: KvStore): void {
  member.archive = { ...member.archive, [key]: createSnapshotDisk(store, 0, 0) };
}

export function markAllUnstarted(cluster: Membership): Membership {
  const members = Object.entries(cluster.members).map(([name, record]) => [
    name,
    { ...record, isStarted: false },
  ]);
  return { ...cluster, members: Object.fromEntries(members), isAsFounded: false };
}

/**
 * Creates a data directory from a saved database: its keys, leases and users with the members named
 * in the flags, at term 1 and after one entry per member (etcdutl snapshot/v3_snapshot.go,
 * Restore).
 */
export function createRestoredDisk(
  ctx: MemberContext,
  { store, members, token, bump }: Pick<RestoreBody, 'store' | 'members' | 'token' | 'bump'>,
): Disk {
  return restoreStore(ctx, store, markAllUnstarted(createMembership(members, [], token)), bump);
}

function restoreStore(ctx: MemberContext, store: KvStore, cluster: Membership, bump: number): Disk {
  const { name, kv } = ctx.member.config;
  const members = Object.keys(cluster.members);
  const revision = store.revision + bump;
  const bumped = bump === 0 ? store : compactStore({ ...store, revision }, revision, kv);
  emitServerNote(ctx, 'restored', { revision, members: members.length });
  return {
    ...createSnapshotDisk({ ...bumped, cluster }, members.length, 1),
    identity: getMemberIdentity(cluster, name, `restored ${cluster.id} ${revision}`, ctx.now),
  };
}

/** The empty directory of any member of a cluster that `founder` began alone. */
export function createFounderDisk(
  founder: string,
  id: string,
  announced?: MemberRecord['announced'],
): Disk {
  const cluster = createMembership([founder]);
  const members = { [founder]: { ...(cluster.members[founder] as MemberRecord), announced } };
  return createEmptyDisk(markAllUnstarted({ ...cluster, members, id, founder }));
}

/** A member that lists only itself asks no peer. Its flags give it the IDs that it had before. */
function createLoneDisk(
  { member, event }: MemberContext,
  announced: MemberRecord['announced'],
): Disk {
  const { name, founders } = member.config;
  const { id } = Object.hasOwn(founders.members, name) ? founders : createMembership([name]);
  const disk = createFounderDisk(name, id, announced);
  return {
    ...disk,
    // Raft's bootstrap writes the membership in term 1, so the first election is for term 2.
    hardState: { ...disk.hardState, term: 1 },
    identity: getMemberIdentity(disk.backend.store.cluster, name, `founded in ${event}`),
  };
}

/** The first directory of a hand-built member. Its log will lead from the founders to today. */
function createAdmittedDisk({ cluster, identity, isFounder }: Admission): Disk {
  const disk = createEmptyDisk({ ...cluster, members: cluster.founders ?? {}, removed: [] });
  return { ...disk, identity, hardState: { ...disk.hardState, term: isFounder ? 1 : 0 } };
}

/** Moves the data of a cluster's only member to another slot. The log names the old one, so it goes. */
function moveLoneDisk(
  { member, event }: MemberContext,
  { backend, hardState, identity }: Disk,
): Disk {
  const { store, index } = backend;
  const members = { [member.config.name]: Object.values(store.cluster.members)[0] as MemberRecord };
  const cluster = { ...store.cluster, members, founders: members };
  return {
    ...createSnapshotDisk({ ...store, cluster }, index, hardState.term),
    identity: identity && { ...identity, lineage: `copied in ${event}` },
  };
}

function openHandBuiltDisk(
  ctx: MemberContext,
  { data, admission }: MemberSettings,
  entities?: Entities,
): Disk | undefined {
  if (data === null) return admission && createAdmittedDisk(admission);
  const store = findStore(entities, data);
  if (admission && store)
    return restoreStore(
      ctx,
      store,
      admission.cluster,
      Number(data.restoreFlags?.['bump-revision']) || 0,
    );
  if (data.member === ctx.member.config.name) return openDisk(ctx, data, entities);
  const owner = findOwner(entities, data);
  const disk = owner && getOwnDisk(owner, data.key);
  return disk && moveLoneDisk(ctx, disk);
}

function openDisk(ctx: MemberContext, data: DataSource, entities?: Entities): Disk | undefined {
  const store = findStore(entities, data);
  if (data.restore) return store && createRestoredDisk(ctx, { ...data.restore, store });
  const disk = getOwnDisk(ctx.member, data.key);
  if (!disk?.identity || disk === ctx.member.disk || disk.backend.config.voters.length > 1)
    return disk;
  // An older copy of the only member's directory turns the cluster's history back.
  return { ...disk, identity: { ...disk.identity, lineage: `copied in ${ctx.event}` } };
}

/** A member publishes its name and client URL at each start. Its peer URL stays the stored one. */
function announce(disk: Disk, name: string, flags: MemberSettings['announced']): Disk {
  const { backend } = disk;
  const { cluster } = backend.store;
  const record = cluster.members[name];
  const usual = { name, peer: formatMemberUrl(name, 2380), client: formatMemberUrl(name, 2379) };
  const stored = record?.announced ?? usual;
  // The change bypasses the log, so no other member would learn of it.
  const isAlone = record !== undefined && Object.keys(cluster.members).length === 1;
  if (!flags || !isAlone || (flags.name === stored.name && flags.client === stored.client))
    return disk;
  const announced = { ...flags, peer: stored.peer };
  const members = { ...cluster.members, [name]: { ...record, announced } };
  const store = { ...backend.store, cluster: { ...cluster, members } };
  return { ...disk, backend: { ...backend, store } };
}

/** Gives a stopped member the flags and the data directory of its next start. */
export function applySettings(
  ctx: MemberContext,
  settings: MemberSettings,
  entities?: Entities,
): void {
  const { member } = ctx;
  const { config, data, isAlone, announced } = settings;
  member.config = config;
  member.archive = { ...member.archive, [member.starts]: member.disk };
  const disk = config.announced
    ? openHandBuiltDisk(ctx, settings, entities)
    : data && openDisk(ctx, data, entities);
  if (disk?.identity) mountDisk(ctx, announce(disk, config.name, announced));
  else mountDisk(ctx, isAlone ? createLoneDisk(ctx, announced) : createEmptyDisk(config.founders));
}
