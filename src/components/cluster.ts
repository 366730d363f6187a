import { assert } from '../kernel/assert';
import { Cells } from '../kernel/cells';
import { Heap } from '../kernel/heap';
import { Roster } from '../kernel/roster';
import { startScript } from '../kernel/script';
import type { Component, Pending, Slot } from '../kernel/types';
import type { ActionBody, ClusterScript, ClusterSystem, ClusterWorld, Parts } from './contract';
import type { Deed, Dispatch } from './dispatch';
import { isMemberId } from './etcd/members';
import type { RaftWitness } from './etcd/raft/invariants';
import { startWitness, witnessIn } from './etcd/raft/invariants';
import type { MemberState } from './etcd/types';
import { aroundOf, kindOf, machineOf, resolveAddress } from './machines';
import { processKinds } from './names';
import { awaits, route, severed } from './network/sim/connections';
import { act } from './network/sim/faults';
import { isCut, startNetwork } from './network/sim/state';
import type { ClusterSpec } from './spec';

/** Generous enough for every lesson; a run that passes them is at fault, not slow. */
export const BOUNDS = { eventsPerInstant: 10_000, eventsPerRun: 2_000_000 };

/** The rules of one run. `parts` = the components that it has (`partsOf`). */
export function clusterSystem(
  script: ClusterScript,
  cluster: ClusterSpec,
  parts: Parts,
  dispatch: Dispatch,
  bounds = BOUNDS,
): ClusterSystem {
  const reacting: Record<string, (id: string) => Component> = {};
  for (const [kind, part] of Object.entries(parts)) reacting[kind] = part.reacting(cluster, parts);
  // Asked for every event; a part of its id would be a new text each time.
  const known = new Map<string, Component>();
  return {
    components: (id) => {
      let component = known.get(id);
      if (component === undefined) {
        const find = reacting[kindOf(id)];
        assert(find !== undefined, `${id} is an entity of a known kind`);
        component = find(id);
        known.set(id, component);
      }
      return component;
    },
    network: { route, act, severs: isCut, severed, awaits },
    direct: (world, body) => {
      if (body.type !== 'action') return [];
      // `body.type` is ours: only the script compiler posts it.
      const { action } = body as ActionBody;
      return dispatch(action, aroundOf(world, processKinds(), parts, cluster.kube?.zones));
    },
    resolve: resolveAddress,
    script,
    watch: (seen, change) => {
      if (!isMemberId(change.id)) return seen;
      const before = change.before as MemberState;
      const after = change.after as MemberState;
      if (before.raft === after.raft) return seen;
      const { identity } = after.disk;
      if (identity === null) return seen;
      return witnessIn(seen as RaftWitness, identity.lineage, {
        id: after.config.name,
        before: before.disk.identity === identity ? before.raft : null,
        after: after.raft,
        restarted: before.status !== 'stopped' && after.status === 'stopped',
        event: change.event.id,
      });
    },
    bounds,
  };
}

/** The world at time 0: everybody is there, nobody has started. `done` = what will happen in the run. */
export function startCluster(
  system: ClusterSystem,
  cluster: ClusterSpec,
  parts: Parts,
  seed: number,
  done: readonly Deed[],
): ClusterWorld {
  const founded = [...new Set(Object.values(parts))].flatMap((part) =>
    part.found(cluster, seed, part.joining?.(cluster, done) ?? [], parts),
  );
  const starters = founded.filter(({ starts }) => starts);
  return {
    at: 0,
    step: 0,
    entities: Roster.of(
      founded.map(({ id, state }): [string, Slot] => [id, { state, timers: Cells.none() }]),
      new Set(founded.filter(({ isOfFleet }) => isOfFleet).map(({ id }) => id)),
    ),
    queue: Heap.of(starters.map(({ id }, seq) => startOf(id, seq))),
    posted: starters.length,
    network: startNetwork(cluster.network, seed, (id) => machineOf(parts, id)),
    script: startScript(system.script),
    witness: startWitness(),
    crowd: 0,
  };
}

/** Names whoever comes into play only through what is done: runs that differ in them differ from the start. */
export function castOf(cluster: ClusterSpec, parts: Parts, done: readonly Deed[]): string {
  return JSON.stringify(
    [...new Set(Object.values(parts))].map((part) => part.joining?.(cluster, done) ?? []),
  );
}

function startOf(to: string, seq: number): Pending {
  const body = { type: 'START' };
  return { at: 0, seq, kind: 'action', sentAt: 0, from: 'you', to, body, causes: [], key: '' };
}
