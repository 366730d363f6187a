/**
 * Remembers results per node for pods that look alike, such as those of one Deployment. Between two
 * pods only a few of thousands of nodes change. No state or decision depends on what is remembered.
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { NodeInfo, Snapshot } from '../types';
import { getOrderedNodes } from './nodeCache';

interface NodeMemo {
  /** The version of the node that each result belongs to; 0 = no result. */
  readonly versions: Int32Array;
  readonly results: unknown[];
}

/** Pods with one signature take about six memos. The oldest one is dropped first. */
const MAX_MEMOS = 128;

const getMemos = memoizeByIdentity((_versions: Int32Array) => new Map<string, NodeMemo>());

/**
 * Returns `compute` for the node at an index, valid until another snapshot is queried. `signature`
 * must cover everything that `compute` reads besides the node. Without this cache, preemption on
 * 5,000 nodes takes 6 times as long, and a zone spread 1.5 times.
 */
export function memoizeByNode<T>(
  snapshot: Snapshot,
  signature: string,
  compute: (node: NodeInfo, index: number) => T,
): (index: number) => T {
  const { getNodeAt, versions: current } = getOrderedNodes(snapshot);
  const memos = getMemos(current);
  let memo = memos.get(signature);
  if (memo === undefined) {
    memo = { versions: new Int32Array(current.length), results: new Array(current.length) };
    if (memos.size >= MAX_MEMOS) memos.delete(memos.keys().next().value ?? '');
    memos.set(signature, memo);
  }
  const { versions, results } = memo;
  return (index) => {
    const version = current[index] ?? 0;
    if (versions[index] !== version) {
      results[index] = compute(getNodeAt(index), index);
      versions[index] = version;
    }
    return results[index] as T; // a signature belongs to one computation
  };
}

let instanceCount = 0;

/** Distinguishes the instances of a plugin in signatures, because their arguments may differ. */
export const getInstanceId = memoizeByIdentity((_plugin: object) => {
  instanceCount += 1;
  return instanceCount;
});
