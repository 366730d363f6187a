/** Types of the multi-master protocol and its merge strategies. */

import { AppendList } from '../../../base/kernel/appendList';
import type { Micros } from '../../../base/kernel/types';
import type { MultiMasterSpec } from '../../../kube/config/consistencySpec';
import type { LaneRequest } from '../../runtime/protocol';

/** `exchanging` means that a partner was sent a digest and has not responded yet. */
export type SyncPhase = 'serving' | 'exchanging';

/** A node that accepts every write itself and periodically syncs with one of the others. */
export interface MultiMasterNode {
  readonly spec: MultiMasterSpec;
  readonly lane: string;
  readonly name: string;
  readonly nodes: readonly string[];
  readonly clockOffset: Micros;
  readonly fsync: Micros;
  /** State of the node's statechart. */
  readonly phase: SyncPhase;
  /** The merged data by kind and key. Its shape depends on the merge strategy. */
  readonly data: Readonly<Record<DataKind, Readonly<Record<string, unknown>>>>;
  /** All known updates by the node that accepted them, in that node's order and without gaps. */
  readonly updates: Readonly<Record<string, AppendList<DeltaUpdate>>>;
  /** Number of writes accepted so far, including those being written to disk. */
  readonly acceptedWriteCount: number;
  /** Number of exchanges started, which determines the partner. */
  readonly exchangeCount: number;
  /** The node whose response is awaited. Volatile. */
  readonly partner: string | null;
  /** Partners that did not respond to their exchange. Volatile. */
  readonly unresponsivePartners: readonly string[];
}

/** The delta that one write adds to a key's data. */
export interface DeltaUpdate {
  readonly kind: DataKind;
  readonly key: string;
  readonly delta: unknown;
}

/** One node's updates, starting at its zero-based update number `start`. */
export interface UpdateBatch {
  readonly node: string;
  readonly start: number;
  readonly updates: readonly DeltaUpdate[];
}

/** The number of updates that the sender has from each node. */
export interface Digest {
  readonly type: 'Digest';
  readonly known: VersionVector;
}

/**
 * The updates that the receiver lacks. With `known`, it also requests those that the sender lacks.
 */
export interface Difference {
  readonly type: 'Difference';
  readonly parts: readonly UpdateBatch[];
  readonly known: VersionVector | null;
}

export type MultiMasterBody =
  | LaneRequest
  | Digest
  | Difference
  /** A write has reached the disk. */
  | { readonly type: 'WRITTEN'; readonly request: LaneRequest; readonly n: number }
  | { readonly type: 'SYNC_DUE' };

/** A client's write and its identity. */
export interface ClientWrite {
  readonly op: 'put' | 'add';
  readonly value: string;
  /** Short name of the node that accepted the write, and its number among that node's writes. */
  readonly node: string;
  readonly n: number;
  /** That node's wall clock time. */
  readonly time: Micros;
}

/**
 * A replicated data type. `merge` is a join: commutative, associative and idempotent. `write`
 * returns a delta, which is data of the same type that holds only that write. Merging it locally
 * gives the new state, and merging it on another node replicates the write (delta-state
 * replication).
 */
export interface MergeStrategy<D> {
  readonly empty: D;
  write(data: D, write: ClientWrite): D;
  merge(a: D, b: D): D;
  /** The values that a read returns. Several values are unmerged siblings. */
  values(data: D): readonly string[];
  elements(data: D): Iterable<string>;
  /** Number of losing revisions, or of siblings beyond the first. */
  conflicts(data: D): number;
}

/** A document's content: a register's value, or the elements of a set that is stored as a whole. */
export interface DocumentContent {
  readonly value: string | null;
  readonly elements: AppendList<string>;
}

export const NO_CONTENT: DocumentContent = { value: null, elements: AppendList.of() };

/** Returns the complete new content: the value, or the writer's set with one more element. */
export function applyWriteToContent(
  content: DocumentContent,
  { op, value }: ClientWrite,
): DocumentContent {
  return op === 'put'
    ? { ...content, value }
    : { ...content, elements: content.elements.append(value) };
}

/** The highest known write number of each node. */
export type VersionVector = Readonly<Record<string, number>>;

export function joinVectors(a: VersionVector, b: VersionVector): VersionVector {
  const joined: Record<string, number> = { ...a };
  for (const [node, n] of Object.entries(b)) joined[node] = Math.max(n, joined[node] ?? 0);
  return joined;
}

/** A key's type follows from its use: `put` and `get` make it a register, and `add` a set. */
export type DataKind = 'register' | 'set';
