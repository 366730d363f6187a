/**
 * Replays saved work on the initial cluster of the simulator version (engine) that saved it. Its
 * commands may hold values copied from that cluster, such as a resourceVersion.
 */

import type { ClusterSpec } from '../../kube/config/spec';
import type { AnyAction } from '../../kube/contract/dispatch';

/**
 * Returns the earlier engine whose starting cluster a run has, or undefined for the current one.
 * Actions carry it, so that it stays with them in links, storage and hand-ins. The last
 * one counts, because a user's actions follow those of the document.
 */
export function findStartEngine(actions: readonly AnyAction[]): number | undefined {
  const engine = actions.findLast((action) => action.startEngine !== undefined)?.startEngine;
  return typeof engine === 'number' ? engine : undefined;
}

/** Gives every kind of cluster its engine. Undefined is the current one. */
export function withStartEngine(cluster: ClusterSpec, engine: number | undefined): ClusterSpec {
  const { etcd, kube, lab } = cluster;
  if (engine === etcd.startEngine) return cluster;
  return {
    ...cluster,
    etcd: withField(etcd, 'startEngine', engine),
    lab: lab && withField(lab, 'startEngine', engine),
    kube: kube && { ...kube, release: withField(kube.release, 'engine', engine) },
  };
}

function withField<T extends object>(spec: T, key: keyof T, engine: number | undefined): T {
  const changed = { ...spec, [key]: engine };
  if (engine === undefined) delete changed[key];
  return changed;
}
