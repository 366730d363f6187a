/**
 * Lets the members of a cluster share the work of applying the log. Applying is a pure function, and
 * members that have applied the same entries hold the same store object, so only the first one to reach
 * an entry computes its result. A member whose store is another object computes its own.
 */

import { RecentMap } from '../../../base/kernel/recentMap';
import type { ApplyResult, KvStore, Membership } from '../../../kube/etcd-api/requests';
import type { LogCommand, MemberState } from '../types';
import { applyCommand } from './apply';

interface Application {
  readonly before: KvStore;
  readonly result: ApplyResult;
}

/** Each result keeps a version of the store alive. A member that is further behind computes its own. */
const MAX_LAG_ENTRIES = 256;

/** Keyed by the initial membership, which is one object for all members that have the same limits. */
const applicationsByCluster = new WeakMap<Membership, RecentMap<LogCommand, Application>>();

/** Applies a command to a member's store. */
export function applyOnce({ store, config, raft }: MemberState, command: LogCommand): ApplyResult {
  if (raft.config.voters.length === 1) return applyCommand(store, command, config.kv);
  let recent = applicationsByCluster.get(config.founders);
  if (recent === undefined) {
    recent = new RecentMap(MAX_LAG_ENTRIES);
    applicationsByCluster.set(config.founders, recent);
  }
  const known = recent.get(command);
  if (known?.before === store) return known.result;
  const result = applyCommand(store, command, config.kv);
  recent.set(command, { before: store, result });
  return result;
}
