/** A consistency cluster run together with its Raft role changes. */

import type { Micros } from '../../../../../src/sim/base/kernel/types';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import { type ConsistencyOptions, runConsistency } from '../cluster';

interface RaftRun {
  readonly world: ClusterWorld;
  /** Every role change: when, at which node, and to which role. */
  readonly roles: readonly { readonly at: Micros; readonly node: string; readonly to: string }[];
}

/** Runs a consistency cluster and records its Raft role changes. */
export function runWithRoleChanges(
  options: Omit<ConsistencyOptions, 'protocols'>,
  protocols: ConsistencyOptions['protocols'],
): RaftRun {
  const roles: { at: Micros; node: string; to: string }[] = [];
  const world = runConsistency({
    ...options,
    protocols,
    onEvent: ({ at, to: node, notes }) => {
      for (const { reason, data } of notes)
        if (reason === 'role') roles.push({ at, node, to: String(data.to) });
    },
  });
  return { world, roles };
}
