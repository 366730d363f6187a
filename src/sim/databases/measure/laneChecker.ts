/**
 * Runs the incremental linearizability checker over a lane at fixed intervals, with cached
 * checkpoints. A lane is one protocol with its own nodes and clients (see `LaneSpec`).
 */

import type { Micros } from '../../base/kernel/types';
import { createZones, observeOperations, type Zones } from '../checker/incrementalChecker';
import {
  createIncrementalLabels,
  type IncrementalLabels,
  type LabeledRead,
  labelNewReads,
} from '../checker/incrementalLabels';
import type { HistoryOperation } from '../checker/types';
import type { LaneClientState, OperationRecord } from '../runtime/workloadTypes';
import { CHECK_INTERVAL_MICROS } from '../settings';
import { countLabels, EMPTY_LABEL_COUNTS, type LabelCounts } from './counts';
import { getHistorySince, type HistorySlice } from './historyFile';
import { countBelow, getRecordColumns } from './recordColumns';

/** The checker's result for a lane at its latest checkpoint. */
export interface LaneCheck {
  readonly until: Micros;
  readonly linearizable: boolean;
  /** Number of writes that are open or whose outcome is unknown. */
  readonly open: number;
  /** Number of answered reads. */
  readonly reads: number;
  /**
   * Counts of anomalous reads by label, such as stale or phantom. Null if the values read do not
   * identify their writes.
   */
  readonly labels: LabelCounts | null;
}

/** A check result with the state that the next check continues from. */
interface Checkpoint extends LaneCheck {
  /**
   * The latest call of each client. Two branches may share their latest response but differ in
   * their open operations.
   */
  readonly calls: string;
  readonly positions: HistorySlice['positions'];
  readonly keys: KeyStates;
  /** Number of writes that were given up. */
  readonly unknown: number;
}

/** A checkpoint depends only on the history up to it, which its latest record identifies. */
const checkpointCache = new WeakMap<OperationRecord, Checkpoint>();

const INITIAL_CHECKPOINT: Checkpoint = {
  until: -CHECK_INTERVAL_MICROS,
  linearizable: true,
  open: 0,
  reads: 0,
  labels: EMPTY_LABEL_COUNTS,
  calls: '',
  positions: [],
  keys: new Map(),
  unknown: 0,
};

/**
 * Returns the latest checkpoint at or before `at`. It is computed interval by interval from the
 * nearest cached one, and equals a check of the whole history at once.
 */
export function checkLane(clients: readonly LaneClientState[], at: Micros): LaneCheck {
  const until = Math.floor(at / CHECK_INTERVAL_MICROS) * CHECK_INTERVAL_MICROS;
  let from = until;
  let checkpoint = findCheckpoint(clients, from);
  while (checkpoint === null) {
    from -= CHECK_INTERVAL_MICROS;
    checkpoint = from < 0 ? INITIAL_CHECKPOINT : findCheckpoint(clients, from);
  }
  for (let next = from + CHECK_INTERVAL_MICROS; next <= until; next += CHECK_INTERVAL_MICROS)
    checkpoint = advanceCheckpoint(clients, checkpoint, next);
  return checkpoint;
}

/**
 * Returns the cached checkpoint for exactly this history, or null. The start of a run has no record
 * to key on.
 */
function findCheckpoint(clients: readonly LaneClientState[], until: Micros): Checkpoint | null {
  const newest = findLatestRecord(clients, until);
  const cached = newest === null ? undefined : checkpointCache.get(newest);
  if (cached?.until !== until || cached.calls !== getLatestCallsKey(clients, until)) return null;
  return cached;
}

function advanceCheckpoint(
  clients: readonly LaneClientState[],
  checkpoint: Checkpoint,
  until: Micros,
): Checkpoint {
  const slice = getHistorySince(clients, checkpoint.positions, until);
  const { keys, labels } = updateLabels(clients, checkpoint, slice, until);
  const unknown = checkpoint.unknown + slice.ended.filter(isUnknownWrite).length;
  const next: Checkpoint = {
    until,
    linearizable: [...keys.values()].every(({ zones }) => zones !== null),
    open: unknown + slice.open.filter(isUnknownWrite).length,
    reads: checkpoint.reads + slice.ended.filter(isSuccessfulRead).length,
    labels,
    calls: getLatestCallsKey(clients, until),
    positions: slice.positions,
    keys,
    unknown,
  };
  const newest = findLatestRecord(clients, until);
  if (newest !== null) checkpointCache.set(newest, next);
  return next;
}

/** Continues from the previous checkpoint, or starts over if earlier labels are no longer valid. */
function updateLabels(
  clients: readonly LaneClientState[],
  checkpoint: Checkpoint,
  slice: HistorySlice,
  until: Micros,
): Pick<Checkpoint, 'keys' | 'labels'> {
  const incremental = advanceKeys(checkpoint.keys, slice, until);
  if (incremental.isLabeled && checkpoint.labels !== null)
    return {
      keys: incremental.keys,
      labels: countLabels(checkpoint.labels, incremental.labeledReads),
    };
  const fromScratch = advanceKeys(new Map(), getHistorySince(clients, [], until), until);
  return {
    keys: fromScratch.keys,
    labels: fromScratch.isLabeled
      ? countLabels(EMPTY_LABEL_COUNTS, fromScratch.labeledReads)
      : null,
  };
}

function isUnknownWrite({ f, outcome }: HistoryOperation): boolean {
  return f === 'write' && outcome === 'info';
}

function isSuccessfulRead({ f, outcome }: HistoryOperation): boolean {
  return f === 'read' && outcome === 'ok';
}

function findLatestRecord(
  clients: readonly LaneClientState[],
  until: Micros,
): OperationRecord | null {
  let newest: OperationRecord | null = null;
  for (const { done } of clients) {
    // `rets` holds the time at which each record returned.
    const last = done.at(countBelow(getRecordColumns(done).rets, done.length, until + 1) - 1);
    if (last !== undefined && (newest === null || last.ended > newest.ended)) newest = last;
  }
  return newest;
}

function getLatestCallsKey(clients: readonly LaneClientState[], until: Micros): string {
  return clients
    .map(({ done, open }) =>
      open !== null && open.call <= until
        ? open.called
        : (done.at(countBelow(getRecordColumns(done).calls, done.length, until + 1) - 1)?.called ??
          -1),
    )
    .join();
}

/** The checker's state for one key at a checkpoint. */
interface KeyState {
  /** State of the incremental linearizability check; null after a violation. */
  readonly zones: Zones | null;
  /** State for labeling the key's reads with their anomalies. */
  readonly labels: IncrementalLabels;
}

type KeyStates = ReadonlyMap<string, KeyState>;

interface AdvancedKeys {
  readonly keys: KeyStates;
  /** Labels of the reads that ended, sorted by ID. */
  readonly labeledReads: readonly LabeledRead[];
}

const INITIAL_KEY_STATE: KeyState = {
  zones: createZones(null),
  labels: createIncrementalLabels(null),
};

/**
 * Advances every key to `now`. `isLabeled` is false if the labels contradict earlier ones or cannot
 * be determined; `labeledReads` is then empty.
 */
function advanceKeys(
  keys: KeyStates,
  { ended, open }: HistorySlice,
  now: number,
): AdvancedKeys & { readonly isLabeled: boolean } {
  const next = new Map(keys);
  const labeledReads: LabeledRead[] = [];
  let isLabeled = true;
  for (const [key, keyOps] of groupByKey(ended, open)) {
    const before = keys.get(key) ?? INITIAL_KEY_STATE;
    const zones = before.zones && observeOperations(before.zones, keyOps.ended, keyOps.open, now);
    const step = labelNewReads(before.labels, keyOps.ended, keyOps.open);
    if (step === null) isLabeled = false;
    else labeledReads.push(...step[1]);
    next.set(key, { zones, labels: step?.[0] ?? before.labels });
  }
  labeledReads.sort((a, b) => a.read.id - b.read.id);
  return { keys: next, labeledReads: isLabeled ? labeledReads : [], isLabeled };
}

function groupByKey(ended: readonly HistoryOperation[], open: readonly HistoryOperation[]) {
  const groups = new Map<string, { ended: HistoryOperation[]; open: HistoryOperation[] }>();
  const add = (op: HistoryOperation, list: 'ended' | 'open') => {
    const group = groups.get(op.key) ?? { ended: [], open: [] };
    groups.set(op.key, group);
    group[list].push(op);
  };
  for (const op of ended) add(op, 'ended');
  for (const op of open) add(op, 'open');
  return groups;
}
