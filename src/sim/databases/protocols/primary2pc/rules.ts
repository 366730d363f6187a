/** Decision rules, statecharts and error texts of two-phase commit. */

import { createChart, setup } from '../../../base/kernel/statechart';
import type { Effect, Micros } from '../../../base/kernel/types';
import type { Primary2pcSpec } from '../../../kube/config/consistencySpec';
import {
  type LaneRequest,
  memoizeChart,
  type Reaction,
  respondToRequest,
  toLaneEntityId,
} from '../../runtime/protocol';
import type {
  CoordinatorState,
  MembershipView,
  ParticipantState,
  PreparedTxn,
  RowId,
  Transaction,
  TwoPhaseMessage,
  TwoPhaseNode,
  TwoPhaseWrite,
  ViewProposal,
} from './types';

/** Each set element is its own row, so that an addition does not lock the set. */
export function getRowId({ op, key, value }: TwoPhaseWrite): RowId {
  return op === 'add' ? `${key}/${value}` : key;
}

/** The member with the lowest name coordinates. */
export function getCoordinator({ members }: MembershipView): string | null {
  return members[0] ?? null;
}

/** A write commits only when every member has voted yes. */
export function isUnanimous({ yes }: Transaction, { members }: MembershipView): boolean {
  return members.every((name) => yes.includes(name));
}

/** VoltDB sends ten heartbeats per timeout. */
export function getHeartbeatInterval({ prepareTimeout }: Primary2pcSpec): Micros {
  return Math.max(1, Math.floor(prepareTimeout / 10));
}

/** Returns the members that have been silent for longer than `timeout`. */
export function findSilentMembers(
  { view, lastMessageAt, name }: TwoPhaseNode,
  at: Micros,
  timeout: Micros,
): readonly string[] {
  return view.members.filter(
    (member) => member !== name && at - (lastMessageAt[member] ?? 0) > timeout,
  );
}

/**
 * With fencing, a node that misses a member serves no requests until it is clear which side
 * continues.
 */
export function isSuspended(node: TwoPhaseNode, at: Micros): boolean {
  if (!node.spec.fencing) return false;
  return (
    node.promisedViewNumber > node.view.number ||
    findSilentMembers(node, at, node.spec.prepareTimeout).length > 0
  );
}

/**
 * VoltDB, makePPDDecision: a minority stops; of two halves, the one with the lowest host ID
 * continues.
 */
export function survivesPartition(
  { evenSplit }: Primary2pcSpec,
  { members }: MembershipView,
  survivors: readonly string[],
): boolean {
  if (survivors.length * 2 !== members.length) return survivors.length * 2 > members.length;
  return evenSplit === 'lowest' && survivors[0] === members[0];
}

/**
 * Returns the transactions of removed coordinators that all members must commit: either one member
 * has committed, or all have prepared, so the coordinator may have. It cannot have committed any
 * others.
 */
export function findOrphansToCommit({ members, reports }: ViewProposal): readonly string[] {
  const allReports = members.map((name) => reports[name]);
  const orphans = new Set<string>();
  for (const report of allReports)
    for (const { tx, coordinator } of report?.prepared ?? []) {
      if (members.includes(coordinator)) continue;
      const committed = allReports.some(
        (memberReport) => memberReport?.committed.includes(tx) === true,
      );
      const isPreparedEverywhere = allReports.every(
        (memberReport) => memberReport?.prepared.some((other) => other.tx === tx) === true,
      );
      if (committed || isPreparedEverywhere) orphans.add(tx);
    }
  return [...orphans];
}

export function sendToNode(node: TwoPhaseNode, to: string, body: TwoPhaseMessage): Effect {
  return { kind: 'send', to: toLaneEntityId(node.lane, to), body };
}

/** Sends to every other member. */
export function sendToMembers(node: TwoPhaseNode, body: TwoPhaseMessage): readonly Effect[] {
  return node.view.members
    .filter((member) => member !== node.name)
    .map((member) => sendToNode(node, member, body));
}

export function lockRow(node: TwoPhaseNode, row: RowId, prepared: PreparedTxn): TwoPhaseNode {
  return { ...node, locks: { ...node.locks, [row]: prepared } };
}

/**
 * Applies a decision: updates the row on commit, releases its lock, and answers the waiting reads.
 */
export function applyDecision(
  before: TwoPhaseNode,
  row: RowId,
  commit: boolean,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const { [row]: prepared, ...locks } = before.locks;
  if (prepared === undefined) return [before, []];
  const state = getNextParticipantState(prepared.state, commit ? 'COMMIT' : 'ABORT');
  const unlocked = { ...before, locks };
  const node = state === 'committed' ? applyWrite(unlocked, prepared.tx, prepared.write) : unlocked;
  return serveWaitingReads(node, at);
}

function applyWrite(node: TwoPhaseNode, tx: string, write: TwoPhaseWrite): TwoPhaseNode {
  const committed = node.committed.append(tx);
  return write.op === 'add'
    ? { ...node, committed, added: node.added.append(write) }
    : { ...node, committed, registers: { ...node.registers, [write.key]: write.value } };
}

/** A read uses this node's copy as soon as its row is unlocked. */
export function serveRead(
  node: TwoPhaseNode,
  body: LaneRequest,
  at: Micros,
): Reaction<TwoPhaseNode> {
  return canRead(node, body, at)
    ? [node, [respondWithValue(node, body)]]
    : [{ ...node, reads: [...node.reads, body] }, []];
}

export function serveWaitingReads(node: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  if (node.reads.length === 0) return [node, []];
  const ready = node.reads.filter((body) => canRead(node, body, at));
  if (ready.length === 0) return [node, []];
  return [
    { ...node, reads: node.reads.filter((body) => !ready.includes(body)) },
    ready.map((body) => respondWithValue(node, body)),
  ];
}

function canRead(node: TwoPhaseNode, { operation }: LaneRequest, at: Micros): boolean {
  return node.locks[operation.key] === undefined && !isSuspended(node, at);
}

function respondWithValue({ registers }: TwoPhaseNode, body: LaneRequest): Effect {
  return respondToRequest(body, { ok: true, value: registers[body.operation.key] ?? null });
}

type ParticipantEvent =
  | { readonly type: 'PREPARE' }
  | { readonly type: 'COMMIT' }
  | { readonly type: 'ABORT' };

/**
 * Statechart of a participant in one transaction. Between its yes vote and the decision it is in
 * doubt.
 */
const participantDefinition = setup({ types: { events: {} as ParticipantEvent } }).createMachine({
  id: 'participant',
  initial: 'idle',
  states: {
    idle: { on: { PREPARE: 'prepared' } },
    prepared: { on: { COMMIT: 'committed', ABORT: 'aborted' } },
    committed: { type: 'final' },
    aborted: { type: 'final' },
  },
});

type CoordinatorEvent =
  | { readonly type: 'PREPARE' }
  | { readonly type: 'ALL_YES' }
  | { readonly type: 'NO' }
  | { readonly type: 'TIMED_OUT' }
  | { readonly type: 'ACKNOWLEDGED' };

/** Statechart of the coordinator in one transaction. */
const coordinatorDefinition = setup({ types: { events: {} as CoordinatorEvent } }).createMachine({
  id: 'coordinator',
  initial: 'init',
  states: {
    init: { on: { PREPARE: 'waiting' } },
    waiting: { on: { ALL_YES: 'committing', NO: 'aborting', TIMED_OUT: 'aborting' } },
    committing: { on: { ACKNOWLEDGED: 'done' } },
    // Aborts are not acknowledged: an inquiry about a transaction without a record is answered with
    // abort.
    aborting: { on: { ACKNOWLEDGED: 'done' } },
    done: { type: 'final' },
  },
});

export const participantChart = createChart<unknown, { readonly type: string }>(
  participantDefinition,
);
export const coordinatorChart = createChart<unknown, { readonly type: string }>(
  coordinatorDefinition,
);

export const getNextParticipantState = memoizeChart<ParticipantState>(participantChart, 'request');
export const getNextCoordinatorState = memoizeChart<CoordinatorState>(coordinatorChart, 'request');

/** MySQL, ER_XA_RBTIMEOUT (1613). */
export const XA_ROLLBACK_TIMEOUT =
  'XA_RBTIMEOUT: Transaction branch was rolled back: took too long';
/** MySQL, ER_LOCK_WAIT_TIMEOUT (1205): a row is still locked by another transaction. */
export const LOCK_WAIT_TIMEOUT = 'Lock wait timeout exceeded; try restarting transaction';
/** VoltDB, NoConnectionsException of its Java client: the server is down. */
export const NO_CONNECTIONS = 'No connections.';
/** PostgreSQL, a standby that is asked to write. */
export const READ_ONLY = 'cannot execute UPDATE in a read-only transaction';

/** VoltDB's Java client: the server went down while it was processing the request. */
export function formatConnectionLost(host: string): string {
  return `Connection to database host (${host}) was lost before a response was received`;
}
