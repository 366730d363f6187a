/**
 * Merge strategies of the multi-master protocol: CRDTs, last write wins, revision trees and
 * siblings.
 *
 * Simplified:
 * - A client always writes on its node's newest revision or context.
 * - Revision IDs use SHA-256 instead of MD5. Superseded content is dropped immediately, but paths
 *   and updates are never pruned.
 * - There is no deletion, and no filtered or one-way replication.
 */

import { AppendList } from '../../../base/kernel/appendList';
import { sha256Hex } from '../../../base/kernel/sha256';
import { SortedMap } from '../../../base/kernel/sortedMap';
import type { MultiMasterSpec } from '../../../kube/config/consistencySpec';
import {
  applyWriteToContent,
  type DataKind,
  type DocumentContent,
  joinVectors,
  type MergeStrategy,
  NO_CONTENT,
  type VersionVector,
} from './types';

/**
 * Grow-only counter: each node counts its own increments, and the value is their sum. Every write
 * counts as one.
 */
export const gCounter: MergeStrategy<VersionVector> = {
  empty: {},
  write: (counts, { node }) => ({ [node]: (counts[node] ?? 0) + 1 }),
  merge: joinVectors,
  values: (counts) => [String(sumCounts(counts))],
  elements: () => [],
  conflicts: () => 0,
};

interface PnCounts {
  readonly up: VersionVector;
  readonly down: VersionVector;
}

/** Two grow-only counters. A write whose value begins with a minus sign decrements by one. */
export const pnCounter: MergeStrategy<PnCounts> = {
  empty: { up: {}, down: {} },
  write({ up, down }, write) {
    return write.value.startsWith('-')
      ? { up: {}, down: gCounter.write(down, write) }
      : { up: gCounter.write(up, write), down: {} };
  },
  merge: (a, b) => ({
    up: joinVectors(a.up, b.up),
    down: joinVectors(a.down, b.down),
  }),
  values: ({ up, down }) => [String(sumCounts(up) - sumCounts(down))],
  elements: () => [],
  conflicts: () => 0,
};

function sumCounts(counts: VersionVector): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

interface TimestampedContent {
  /** Time and origin of the write; null if never written. */
  readonly stamp: { readonly time: number; readonly node: string; readonly n: number } | null;
  readonly content: DocumentContent;
}

/**
 * The last write wins, by the nodes' wall clocks. Ties go by node name, then by the node's write
 * number.
 */
export const lww: MergeStrategy<TimestampedContent> = {
  empty: { stamp: null, content: NO_CONTENT },
  write({ content }, write) {
    const { time, node, n } = write;
    return { stamp: { time, node, n }, content: applyWriteToContent(content, write) };
  },
  merge: (a, b) => (isLater(b, a) ? b : a),
  values: ({ content }) => (content.value === null ? [] : [content.value]),
  elements: ({ content }) => content.elements,
  conflicts: () => 0,
};

function isLater({ stamp: a }: TimestampedContent, { stamp: b }: TimestampedContent): boolean {
  if (a === null) return false;
  if (b === null) return true;
  if (a.time !== b.time) return a.time > b.time;
  if (a.node !== b.node) return a.node > b.node;
  return a.n > b.n;
}

export interface ObservedRemoveSet {
  /** Elements by the dot of their addition, such as `n1#4`. */
  readonly added: SortedMap<string>;
  /** Dots of the additions that were observed and removed. */
  readonly removed: SortedMap<true>;
}

/**
 * Observed-remove set: a removal affects only the additions that it has seen, so a concurrent
 * addition survives.
 */
export const orSet: MergeStrategy<ObservedRemoveSet> = {
  empty: { added: SortedMap.of(), removed: SortedMap.of() },
  write: (_data, { node, n, value }) => ({
    added: SortedMap.of([[`${node}#${n}`, value]]),
    removed: SortedMap.of(),
  }),
  merge: (a, b) => ({
    added: unionMaps(a.added, b.added),
    removed: unionMaps(a.removed, b.removed),
  }),
  values: () => [],
  *elements({ added, removed }) {
    const seen = new Set<string>();
    for (const [dot, element] of added) {
      if (removed.has(dot) || seen.has(element)) continue;
      seen.add(element);
      yield element;
    }
  },
  conflicts: () => 0,
};

/** Returns the delta that removes all additions of an element that this set has seen. */
export function createRemoveDelta(
  { added }: ObservedRemoveSet,
  element: string,
): ObservedRemoveSet {
  const dots = [...added].filter(([, value]) => value === element);
  return { added: SortedMap.of(), removed: SortedMap.of(dots.map(([dot]) => [dot, true])) };
}

function unionMaps<V>(a: SortedMap<V>, b: SortedMap<V>): SortedMap<V> {
  const [large, small] = a.size >= b.size ? [a, b] : [b, a];
  return small.size === 0 ? large : large.withAll(small);
}

interface Revision {
  /**
   * The length of the path from the root and a hash, as in `3-917fa2381192822767f010b95b45325b`.
   */
  readonly id: string;
  readonly generation: number;
  readonly content: DocumentContent;
  /** True if the revision has a child. Its content is then dropped, as after compaction. */
  readonly extended: boolean;
}

export interface RevTree {
  /** All known revisions, by ID. */
  readonly revisions: SortedMap<Revision>;
  readonly winner: Revision | null;
  /** Number of revisions without a child: the winner and its conflicts. */
  readonly leaves: number;
}

/**
 * CouchDB: every write creates a child of its node's winning revision. Two children of one revision
 * conflict. All nodes pick the same winner (the longest path, then the highest ID) and keep the
 * losers unmerged.
 */
export const revTree: MergeStrategy<RevTree> = {
  empty: { revisions: SortedMap.of(), winner: null, leaves: 0 },
  write({ winner: parent }, write) {
    const generation = (parent?.generation ?? 0) + 1;
    // CouchDB hashes the old revision and the new content. Here the parent's ID represents the
    // previous content.
    const hash = sha256Hex(`${parent?.id ?? ''} ${write.op} ${write.value}`).slice(0, 32);
    const winner: Revision = {
      id: `${generation}-${hash}`,
      generation,
      content: applyWriteToContent(parent?.content ?? NO_CONTENT, write),
      extended: false,
    };
    const path = parent === null ? [winner] : [markExtended(parent), winner];
    return {
      revisions: SortedMap.of(path.map((revision) => [revision.id, revision])),
      winner,
      leaves: 1,
    };
  },
  merge(left, right) {
    const [large, small] =
      left.revisions.size >= right.revisions.size ? [left, right] : [right, left];
    let { leaves } = large;
    const changes: [string, Revision][] = [];
    for (const [id, revision] of small.revisions) {
      const existing = large.revisions.get(id);
      if (existing === undefined) leaves += revision.extended ? 0 : 1;
      else if (revision.extended && !existing.extended) leaves -= 1;
      else continue;
      changes.push([id, revision]);
    }
    if (changes.length === 0) return large;
    const winner = isWinningRevision(small.winner, large.winner) ? small.winner : large.winner;
    return { revisions: large.revisions.withAll(changes), winner, leaves };
  },
  values: ({ winner }) =>
    winner === null || winner.content.value === null ? [] : [winner.content.value],
  elements: ({ winner }) => winner?.content.elements ?? [],
  conflicts: ({ leaves }) => Math.max(0, leaves - 1),
};

function markExtended(revision: Revision): Revision {
  return { ...revision, content: NO_CONTENT, extended: true };
}

/** The revision with the highest generation is a leaf, because a child would be higher still. */
function isWinningRevision(a: Revision | null, b: Revision | null): boolean {
  if (a === null) return false;
  if (b === null || a.generation !== b.generation) return a.generation > (b?.generation ?? 0);
  return a.id > b.id;
}

interface Sibling {
  /** The sibling's dot: the node that accepted the write, and its write number. */
  readonly node: string;
  readonly n: number;
  readonly content: DocumentContent;
}

interface Siblings {
  /** Sorted by node, then by number. */
  readonly siblings: readonly Sibling[];
  /** All writes seen here, including superseded ones. */
  readonly seen: VersionVector;
}

/**
 * Dotted version vectors: a write supersedes what its node has seen, and concurrent writes remain
 * siblings until a node that has seen them writes again. The simulated client writes without
 * reading first: a new value replaces all siblings on its node, and a new element is added to their
 * union.
 */
export const siblings: MergeStrategy<Siblings> = {
  empty: { siblings: [], seen: {} },
  write(data, write) {
    const { node, n } = write;
    const content = applyWriteToContent(mergeSiblings(data.siblings), write);
    return {
      siblings: [{ node, n, content }],
      seen: joinVectors(data.seen, { [node]: n }),
    };
  },
  merge(a, b) {
    const kept = [
      ...a.siblings.filter((sibling) => hasSibling(b, sibling) || !hasSeen(b, sibling)),
      ...b.siblings.filter((sibling) => !hasSibling(a, sibling) && !hasSeen(a, sibling)),
    ];
    return { siblings: kept.sort(compareByDot), seen: joinVectors(a.seen, b.seen) };
  },
  values(data) {
    const values = data.siblings.flatMap(({ content }) => content.value ?? []);
    return [...new Set(values)].sort();
  },
  elements: (data) => mergeSiblings(data.siblings).elements,
  conflicts: (data) => Math.max(0, data.siblings.length - 1),
};

function hasSibling(data: Siblings, { node, n }: Sibling): boolean {
  return data.siblings.some((sibling) => sibling.node === node && sibling.n === n);
}

function hasSeen({ seen }: Siblings, { node, n }: Sibling): boolean {
  return n <= (seen[node] ?? 0);
}

function compareByDot(a: Sibling, b: Sibling): number {
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  return a.n - b.n;
}

/** Merges siblings as a client would: by the union of their sets. */
function mergeSiblings(allSiblings: readonly Sibling[]): DocumentContent {
  const [first, second] = allSiblings;
  if (first === undefined) return NO_CONTENT;
  if (second === undefined) return first.content;
  const union = new Set<string>();
  for (const { content } of allSiblings) for (const element of content.elements) union.add(element);
  return { value: null, elements: AppendList.of(union) };
}

/**
 * Document stores treat a set as ordinary content, while stores with data types have a set type. If
 * the configured type is a set, registers keep all concurrent values.
 */
const MERGE_STRATEGIES: Readonly<
  Record<MultiMasterSpec['merge'], Readonly<Record<DataKind, MergeStrategy<unknown>>>>
> = {
  // The casts are safe: each strategy sees only data that it created.
  revTree: { register: revTree as MergeStrategy<unknown>, set: revTree as MergeStrategy<unknown> },
  lww: { register: lww as MergeStrategy<unknown>, set: lww as MergeStrategy<unknown> },
  siblings: {
    register: siblings as MergeStrategy<unknown>,
    set: siblings as MergeStrategy<unknown>,
  },
  gCounter: { register: gCounter as MergeStrategy<unknown>, set: orSet as MergeStrategy<unknown> },
  pnCounter: {
    register: pnCounter as MergeStrategy<unknown>,
    set: orSet as MergeStrategy<unknown>,
  },
  orSet: { register: siblings as MergeStrategy<unknown>, set: orSet as MergeStrategy<unknown> },
  lwwRegister: { register: lww as MergeStrategy<unknown>, set: orSet as MergeStrategy<unknown> },
  mvRegister: {
    register: siblings as MergeStrategy<unknown>,
    set: orSet as MergeStrategy<unknown>,
  },
};

export function getMergeStrategy(
  { merge }: Pick<MultiMasterSpec, 'merge'>,
  kind: DataKind,
): MergeStrategy<unknown> {
  return MERGE_STRATEGIES[merge][kind];
}
