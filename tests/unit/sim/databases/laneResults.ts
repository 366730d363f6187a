/** Helpers that inspect a consistency cluster run: its clients' results and its nodes' data. */

import {
  checkHistory,
  type HistoryCheckResult,
} from '../../../../src/sim/databases/checker/checkHistory';
import type { OperationHistory } from '../../../../src/sim/databases/checker/types';
import { getHistorySince } from '../../../../src/sim/databases/measure/historyFile';
import { getProtocol } from '../../../../src/sim/databases/protocols';
import type { ProcessState } from '../../../../src/sim/databases/runtime/lifecycle';
import type { LaneClientState } from '../../../../src/sim/databases/runtime/workloadTypes';
import type { ProtocolSpec } from '../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { getClientRecords, MS, S } from './cluster';

type ClientRecord = ReturnType<typeof getClientRecords>[number];

/** Returns a filter for operations called between two times, in seconds. */
export const calledBetween = (from: number, to: number) => (record: ClientRecord) =>
  record.call >= from * S && record.call < to * S;

/** Median latency in milliseconds of a client's successful operations, or null if it had none. */
export function getMedianLatency(
  clientRecords: readonly ClientRecord[],
  client: string,
  op: string,
): number | null {
  const times = clientRecords
    .filter(
      (record) => record.outcome === 'ok' && record.client === client && record.operation.op === op,
    )
    .map(({ call, ret }) => (ret - call) / MS)
    .sort((a, b) => a - b);
  return times[times.length >> 1] ?? null;
}

/** Fraction of the given clients' operations that succeeded. A null `op` matches all operations. */
export function getSuccessRate(
  clientRecords: readonly ClientRecord[],
  clients: readonly string[],
  op: string | null,
) {
  const matching = clientRecords.filter(
    (record) => clients.includes(record.client) && (op === null || record.operation.op === op),
  );
  return matching.filter(({ outcome }) => outcome === 'ok').length / matching.length;
}

/**
 * Returns the reads that missed a write which started after the write they saw and completed before
 * they began.
 */
export function findStaleReads(clientRecords: readonly ClientRecord[]): ClientRecord[] {
  const writes = clientRecords.filter(({ operation }) => operation.op === 'put');
  const returned = new Map(
    writes.map(({ operation, outcome, ret }) => [
      operation.op === 'put' ? operation.value : '',
      outcome === 'ok' ? ret : Number.POSITIVE_INFINITY,
    ]),
  );
  const completed = writes.filter(({ outcome }) => outcome === 'ok');
  return clientRecords.filter(({ operation, outcome, value, call }) => {
    if (operation.op !== 'get' || outcome !== 'ok') return false;
    // A write with an unknown outcome may take effect at any later time.
    const since =
      value === null ? Number.NEGATIVE_INFINITY : (returned.get(value) ?? Number.POSITIVE_INFINITY);
    return completed.some((record) => record.ret < call && record.call > since);
  });
}

/** Returns the lane's history in the checker's format. */
export function getLaneHistory(world: ClusterWorld, lane: string): OperationHistory {
  const clients = [...world.entities]
    .filter(([id]) => id.startsWith(`lab/${lane}/c`))
    // Entities of these names are clients.
    .map(([, { state }]) => state as LaneClientState);
  const { ended, open } = getHistorySince(clients, [], world.at);
  return { initial: null, ops: [...ended, ...open].sort((a, b) => a.call - b.call) };
}

/** Returns the checker's verdict on the lane's history. */
export function checkLaneHistory(world: ClusterWorld, lane: string): HistoryCheckResult {
  return checkHistory(getLaneHistory(world, lane));
}

/** Returns a node's protocol state. The caller supplies its type. */
export function getInnerState<S>(world: ClusterWorld, id: string): S {
  const slot = world.entities.get(id);
  if (slot === undefined) throw new Error(`${id} is an entity`);
  return (slot.state as ProcessState<S>).inner;
}

/** Returns a node's data as its protocol's view reports it. */
export function getReplicaView(
  world: ClusterWorld,
  kind: ProtocolSpec['kind'],
  id: string,
  key: string,
) {
  const protocol = getProtocol(kind);
  const slot = world.entities.get(id);
  if (slot === undefined) throw new Error(`${id} is no node of ${kind}`);
  return {
    ...protocol.replica(slot.state, key, world.at),
    elements: [...protocol.elements(slot.state, 'set')].sort(),
  };
}

/** Acknowledged elements that a node does not hold. */
export function findMissingElements(
  world: ClusterWorld,
  kind: ProtocolSpec['kind'],
  lane: string,
  node: string,
): string[] {
  const held = new Set(getReplicaView(world, kind, `lab/${lane}/${node}`, 'x').elements);
  return getClientRecords(world, lane, 's')
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ operation }) => (operation.op === 'add' ? operation.value : ''))
    .filter((element) => !held.has(element));
}
