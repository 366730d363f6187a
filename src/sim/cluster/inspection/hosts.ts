/** Maps entities to hosts and resolves aliases such as `leader`. */

import type { EntityId } from '../../base/kernel/types';
import { toMemberId } from '../../base/network/memberId';
import type { Zones } from '../../base/network/types';
import { getNewestStore, listMembers, parseMemberName } from '../../control-plane/etcd/members';
import { parseComponentId } from '../../kube/config/topology';
import type {
  ClusterWorld,
  ComponentModules,
  HostSet,
  RunContext,
} from '../../kube/contract/contract';
import type { ActionContext } from '../../kube/contract/dispatch';
import { getEntityKind } from '../../kube/contract/entities';
import { getLatestVersion } from '../../kube/etcd-api/keys';

/**
 * Returns the host that an entity runs on: null if it is colocated with whichever host it talks to,
 * undefined if it has none.
 */
export function getEntityHost(modules: ComponentModules, id: EntityId): string | null | undefined {
  const node = modules.machine && parseComponentId(id)?.node;
  return node ?? modules[getEntityKind(id)]?.getHost?.(id);
}

/** Returns the visible hosts of a run and those that count toward a quorum. */
export function getVisibleHosts(
  world: ClusterWorld,
  { modules, cluster }: Pick<RunContext, 'modules' | 'cluster'>,
): HostSet {
  const ids = [...world.entities.keys()];
  const hostSets = [...new Set(Object.values(modules))].map(
    (componentModule) =>
      componentModule.getHosts?.(world, cluster) ?? {
        names: getHostNames(
          ids.filter((id) => componentModule.kinds.includes(getEntityKind(id))),
          modules,
        ),
        voters: [],
      },
  );
  return {
    names: [...new Set(hostSets.flatMap(({ names }) => names))],
    voters: hostSets.flatMap(({ voters }) => voters),
  };
}

/**
 * Creates the view of the world that action definitions use. `processKinds` are the entity kinds
 * that count as processes.
 */
export function createActionContext(
  world: ClusterWorld,
  processKinds: readonly string[],
  modules: ComponentModules,
  zones: Zones = {},
): ActionContext {
  const ids = [...world.entities.keys()];
  const resolveName = (name: string) => resolveMemberAlias(world, name);
  return {
    resolveName,
    getHosts: () => getHostNames(ids, modules),
    getHostsInZone: (zone) => zones[zone] ?? [],
    findProcesses: (name) => {
      const suffix = `/${resolveName(name)}`;
      if (modules.machine) {
        // A stacked member has its machine's name, which stands for the whole machine.
        const member = toMemberId(resolveName(name).replace(/^etcd-/, ''));
        const id = [`kubelet/${name}`, member].find((candidate) => ids.includes(candidate));
        if (id !== undefined) return [id];
      }
      return ids.filter((id) => id.endsWith(suffix) && processKinds.includes(getEntityKind(id)));
    },
    has: (id) => world.entities.get(id) !== undefined,
    findEntities: (pattern) => ids.filter((id) => pattern.test(id)),
    getStoredObject: (key) => {
      const store = getNewestStore(listMembers(world));
      try {
        return Object(store && JSON.parse(getLatestVersion(store, key)?.value ?? '{}'));
      } catch {
        // etcdctl can put anything under an object's key.
        return {};
      }
    },
  };
}

/**
 * Resolves `etcd/leader` to the leader of the newest term or, without a leader, to the first
 * running member.
 */
export function resolveAddress(world: ClusterWorld, to: EntityId): EntityId {
  return to === LEADER_ALIAS || to === FOLLOWER_ALIAS
    ? toMemberId(resolveMemberAlias(world, parseMemberName(to) ?? ''))
    : to;
}

const LEADER_ALIAS = toMemberId('leader');
const FOLLOWER_ALIAS = toMemberId('follower');

/** Resolves `leader` and `follower`; any other name is returned unchanged. */
function resolveMemberAlias(world: ClusterWorld, name: string): string {
  if (name !== 'leader' && name !== 'follower') return name;
  const members = listMembers(world);
  const running = members.filter((member) => member.status === 'running');
  const leaders = running
    .filter((member) => member.raft.role === 'leader')
    .sort((a, b) => b.raft.term - a.raft.term);
  const leader = leaders[0] ?? running[0] ?? members[0];
  if (name === 'leader') return leader?.config.name ?? name;
  const other = running.find((member) => member.raft.role !== 'leader' && member !== leader);
  return other?.config.name ?? leader?.config.name ?? name;
}

/** Short names of the hosts that the entities run on. */
function getHostNames(ids: readonly EntityId[], modules: ComponentModules): string[] {
  return [...new Set(ids.flatMap((id) => getEntityHost(modules, id) ?? []))];
}
