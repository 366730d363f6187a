/** Finds the writes that a primary failover lost. */

import type { primaryProtocol } from '../../../../src/sim/databases/protocols/primary';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { getClientRecords } from './cluster';

/** Returns the values in the log of the primary with the highest term. */
function getPrimaryLogValues(world: ClusterWorld, lane: string): Set<string> {
  let best: { term: number; values: Set<string> } | null = null;
  for (const [id, { state }] of world.entities) {
    if (!/\/n\d+$/.test(id) || !id.startsWith(`lab/${lane}/`)) continue;
    const { inner } = state as ReturnType<typeof primaryProtocol.createNode>;
    if (inner.what !== 'node' || inner.role !== 'primary') continue;
    const values = new Set([...inner.log.entries].map(({ value }) => value));
    if (best === null || inner.term > best.term) best = { term: inner.term, values };
  }
  return best?.values ?? new Set();
}

/** Acknowledged writes that the newest primary does not have. */
export function findLostWrites(world: ClusterWorld, lane: string) {
  const surviving = getPrimaryLogValues(world, lane);
  return getClientRecords(world, lane).filter(
    ({ operation, outcome }) =>
      operation.op === 'put' && outcome === 'ok' && !surviving.has(operation.value),
  );
}
