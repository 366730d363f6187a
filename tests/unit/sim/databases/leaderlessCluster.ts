/** Shared spec and helpers for the leaderless store's tests. */

import {
  checkHistory,
  type HistoryCheckResult,
} from '../../../../src/sim/databases/checker/checkHistory';
import { leaderlessProtocol } from '../../../../src/sim/databases/protocols/leaderless';
import type { LeaderlessSpec } from '../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { getClientRecords, S } from './cluster';

export const R3W3: LeaderlessSpec = {
  kind: 'leaderless',
  n: 5,
  r: 3,
  w: 3,
  sloppy: false,
  hintReplay: 1 * S,
  hintWindow: 3600 * S,
  readRepair: 'off',
  antiEntropy: null,
  resolve: 'lww',
  detector: 1 * S,
};

type ClientRecords = ReturnType<typeof getClientRecords>;

/** Percentage of successful operations by the given clients between two times, in seconds. */
export function getOkPercent(
  clientRecords: ClientRecords,
  { clients, from, to }: { clients: readonly string[]; from: number; to: number },
): number {
  const matching = clientRecords.filter(
    ({ client, call }) => clients.includes(client) && call >= from * S && call < to * S,
  );
  return (100 * matching.filter(({ outcome }) => outcome === 'ok').length) / matching.length;
}

/** Returns the checker's verdict on these records. The workload's values are unique. */
export function checkRecords(clientRecords: ClientRecords): HistoryCheckResult {
  const ops = clientRecords.map(({ operation, client, outcome, call, ret, value }, id) => ({
    id,
    // After a write with an unknown outcome, the client counts as a new one.
    client: outcome === 'info' ? `${client}/${id}` : client,
    key: operation.key,
    f: operation.op === 'get' ? ('read' as const) : ('write' as const),
    value: operation.op === 'get' ? value : operation.value,
    call,
    ret: outcome === 'info' ? null : ret,
    outcome,
  }));
  return checkHistory({ initial: null, ops });
}

/** How many reads returned something older than a write that was acknowledged before they began. */
export function countStaleReads(clientRecords: ClientRecords): number {
  return checkRecords(clientRecords).anomalies?.stale.length ?? Number.NaN;
}

type LeaderlessNodeState = ReturnType<typeof leaderlessProtocol.createNode>;

function getNodeState(world: ClusterWorld, lane: string, node: string): LeaderlessNodeState {
  // Every node of these lanes is a leaderless one.
  return world.entities.get(`lab/${lane}/${node}`)?.state as LeaderlessNodeState;
}

/** Returns the current state name of a node's statechart. */
export function getNodeRole(world: ClusterWorld, lane: string, node: string): string {
  return leaderlessProtocol.replica(getNodeState(world, lane, node), 'x', world.at).role;
}

/** Returns each node's register values and sorted set elements. */
export function getReplicaCopies(world: ClusterWorld, lane: string, nodes: readonly string[]) {
  return nodes.map((name) => {
    const state = getNodeState(world, lane, name);
    return {
      x: leaderlessProtocol.replica(state, 'x', world.at).values,
      set: [...leaderlessProtocol.elements(state, 'set')].sort(),
    };
  });
}

/** Acknowledged elements that a node's copy of the set lacks. */
export function findLostElements(world: ClusterWorld, lane: string, node: string): string[] {
  const held = new Set(leaderlessProtocol.elements(getNodeState(world, lane, node), 'set'));
  return getClientRecords(world, lane, 's').flatMap(({ operation, outcome }) =>
    operation.op === 'add' && outcome === 'ok' && !held.has(operation.value)
      ? [operation.value]
      : [],
  );
}
