/**
 * Replays saved work on the initial cluster of the simulator version (engine) that saved it. Its
 * commands may hold values copied from that cluster, such as a resourceVersion.
 */

import type { ClusterSpec } from '../settings/spec';
import type { AnyAction } from './dispatch';

/**
 * Returns the earlier engine whose starting cluster a run has, or undefined for the current one.
 * The commands carry it, so that it stays with them in links, storage, hand-ins and files. The last
 * one counts, because a user's commands follow those of the document.
 */
export function findStartEngine(actions: readonly AnyAction[]): number | undefined {
  const engine = actions.findLast((action) => action.startEngine !== undefined)?.startEngine;
  return typeof engine === 'number' ? engine : undefined;
}

export function withStartEngine(cluster: ClusterSpec, engine: number | undefined): ClusterSpec {
  if (engine === undefined) return cluster;
  const { etcd, kube } = cluster;
  return {
    ...cluster,
    etcd: { ...etcd, startEngine: engine },
    kube: kube && { ...kube, release: { ...kube.release, engine } },
  };
}
