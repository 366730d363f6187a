import type { EntityId } from '../kernel/types';
import type { ClusterWorld, Machines, Parts, Watched } from './contract';
import type { Around } from './dispatch';
import { memberId, memberName, membersIn, newestStore } from './etcd/members';
import { newest } from './etcd/mvcc/keys';
import type { Zones } from './network/types';

/** Who runs where, and who is meant by a name. */

/** The kind of an entity: what stands before the first slash of its id. */
export function kindOf(id: string): string {
  const end = id.indexOf('/');
  return end < 0 ? id : id.slice(0, end);
}

/** The machine that an entity stands on: null = beside whoever it talks to, undefined = on none. */
export function machineOf(parts: Parts, id: EntityId): string | null | undefined {
  return parts[kindOf(id)]?.machineOf?.(id);
}

/** The machines of a run that are in view, and who of them counts for a majority. */
export function machinesOf(
  world: ClusterWorld,
  { parts, cluster }: Pick<Watched, 'parts' | 'cluster'>,
): Machines {
  const ids = [...world.entities.keys()];
  const all = [...new Set(Object.values(parts))].map(
    (part) =>
      part.machines?.(world, cluster) ?? {
        names: machineNames(
          ids.filter((id) => part.kinds.includes(kindOf(id))),
          parts,
        ),
        voters: [],
      },
  );
  return {
    names: [...new Set(all.flatMap(({ names }) => names))],
    voters: all.flatMap(({ voters }) => voters),
  };
}

/** The world as verbs look at it; processes are entities of some kinds. */
export function aroundOf(
  world: ClusterWorld,
  processKinds: readonly string[],
  parts: Parts,
  zones: Zones = {},
): Around {
  const ids = [...world.entities.keys()];
  const nameOf = (name: string) => resolved(world, name);
  return {
    nameOf,
    machines: () => machineNames(ids, parts),
    machinesIn: (zone) => zones[zone] ?? [],
    processes: (name) => {
      const end = `/${nameOf(name)}`;
      return ids.filter((id) => id.endsWith(end) && processKinds.includes(kindOf(id)));
    },
    has: (id) => world.entities.get(id) !== undefined,
    entities: (form) => ids.filter((id) => form.test(id)),
    stored: (key) => {
      const store = newestStore(membersIn(world));
      return store === null ? null : (newest(store, key)?.value ?? null);
    },
  };
}

/** `etcd/leader` is whoever leads in the newest term; without a leader, the first running member. */
export function resolveAddress(world: ClusterWorld, to: EntityId): EntityId {
  return to === LEADER || to === FOLLOWER ? memberId(resolved(world, memberName(to) ?? '')) : to;
}

const LEADER = memberId('leader');
const FOLLOWER = memberId('follower');

/** Resolves `leader` and `follower`; every other name stands for itself. */
function resolved(world: ClusterWorld, name: string): string {
  if (name !== 'leader' && name !== 'follower') return name;
  const members = membersIn(world);
  const running = members.filter((one) => one.status === 'running');
  const leaders = running
    .filter((one) => one.raft.role === 'leader')
    .sort((a, b) => b.raft.term - a.raft.term);
  const leader = leaders[0] ?? running[0] ?? members[0];
  if (name === 'leader') return leader?.config.name ?? name;
  const other = running.find((one) => one.raft.role !== 'leader' && one !== leader);
  return other?.config.name ?? leader?.config.name ?? name;
}

/** Short names of the machines that entities stand on. */
function machineNames(ids: readonly EntityId[], parts: Parts): string[] {
  return [...new Set(ids.flatMap((id) => machineOf(parts, id) ?? []))];
}
