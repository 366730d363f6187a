/** Coordinator and participant logic of two-phase commit. */

import type { Effect, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import { type Reaction, respondToRequest } from '../../runtime/protocol';
import {
  applyDecision,
  getNextCoordinatorState,
  getNextParticipantState,
  getRowId,
  isSuspended,
  isUnanimous,
  LOCK_WAIT_TIMEOUT,
  lockRow,
  sendToMembers,
  sendToNode,
  XA_ROLLBACK_TIMEOUT,
} from './rules';
import type {
  PreparedTxn,
  QueuedWrite,
  RowId,
  Transaction,
  TwoPhaseMessage,
  TwoPhaseNode,
  TwoPhaseTimer,
} from './types';

type MessageOfType<T extends TwoPhaseMessage['type']> = Extract<TwoPhaseMessage, { type: T }>;

/** Starts a write's transaction, or queues the write. Each row has one transaction at a time. */
export function beginTransaction(
  node: TwoPhaseNode,
  queued: QueuedWrite,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const { request, write } = queued;
  const row = getRowId(write);
  if (node.locks[row] !== undefined || isSuspended(node, at))
    return [{ ...node, queue: [...node.queue, queued] }, []];
  const { id: tx } = request;
  const transaction: Transaction = {
    request,
    write,
    row,
    state: getNextCoordinatorState('init', 'PREPARE'),
    yes: [],
    logged: false,
    acks: [],
  };
  const { name, spec, view, fsync } = node;
  const state = getNextParticipantState('idle', 'PREPARE');
  const prepared = { tx, write, coordinator: name, state, at, logged: fsync === 0 };
  const locked = lockRow(setTransaction(node, tx, transaction), row, prepared);
  const prepareMessages = sendToMembers(node, {
    type: 'Prepare',
    tx,
    from: name,
    view: view.number,
    write,
  });
  const timeoutBody: TwoPhaseTimer = { type: 'TIMED_OUT', tx };
  const logged: TwoPhaseTimer = { type: 'PREPARE_LOGGED', tx, row };
  // With fencing there is no timeout; the next view decides whether a silent member is still
  // required.
  const timeoutEffects = spec.fencing
    ? []
    : [createTimer(`tx/${tx}`, spec.prepareTimeout, timeoutBody)];
  if (fsync > 0)
    return [
      locked,
      [...prepareMessages, ...timeoutEffects, createTimer(`log/${tx}`, fsync, logged)],
    ];
  const [next, effects] = handleVote(locked, { type: 'Vote', tx, from: name, yes: true }, at);
  return [next, [...prepareMessages, ...timeoutEffects, ...effects]];
}

function setTransaction(node: TwoPhaseNode, tx: string, transaction: Transaction): TwoPhaseNode {
  return { ...node, open: { ...node.open, [tx]: transaction } };
}

function removeTransaction(node: TwoPhaseNode, tx: string): TwoPhaseNode {
  const { [tx]: _done, ...open } = node.open;
  return { ...node, open };
}

export function handleVote(
  node: TwoPhaseNode,
  body: MessageOfType<'Vote'>,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const transaction = node.open[body.tx];
  if (transaction?.state !== 'waiting') return [node, []];
  if (!body.yes) return abortTransaction(node, body.tx, 'NO', at);
  const yes = transaction.yes.includes(body.from)
    ? transaction.yes
    : [...transaction.yes, body.from];
  return decideIfUnanimous(setTransaction(node, body.tx, { ...transaction, yes }), body.tx, at);
}

/**
 * Decides to commit once all members have voted yes. The decision takes effect when it is on disk.
 */
export function decideIfUnanimous(
  node: TwoPhaseNode,
  tx: string,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const transaction = node.open[tx];
  if (transaction?.state !== 'waiting' || !isUnanimous(transaction, node.view)) return [node, []];
  const state = getNextCoordinatorState(transaction.state, 'ALL_YES');
  const committing = setTransaction(node, tx, { ...transaction, state });
  const stop: Effect = { kind: 'cancel', key: `tx/${tx}` };
  const body: TwoPhaseTimer = { type: 'DECISION_LOGGED', tx };
  if (node.fsync > 0) return [committing, [stop, createTimer(`log/${tx}`, node.fsync, body)]];
  const [next, effects] = commitTransaction(committing, tx, at);
  return [next, [stop, ...effects]];
}

/** From this point the write is committed, whatever happens to the participants. */
export function commitTransaction(
  before: TwoPhaseNode,
  tx: string,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const transaction = before.open[tx];
  if (transaction === undefined) return [before, []];
  const { row, request } = transaction;
  const [node, reads] = applyDecision(before, row, true, at);
  const decision: TwoPhaseMessage = { type: 'Decision', tx, from: node.name, row, commit: true };
  const logged = setTransaction(node, tx, { ...transaction, logged: true });
  const [acknowledged] = handleAck(logged, { type: 'Ack', tx, from: node.name });
  const [next, more] = serveQueue(acknowledged, at);
  return [
    next,
    [respondToRequest(request, { ok: true }), ...reads, ...sendToMembers(node, decision), ...more],
  ];
}

export function handleAck(
  node: TwoPhaseNode,
  { tx, from }: MessageOfType<'Ack'>,
): Reaction<TwoPhaseNode> {
  const transaction = node.open[tx];
  if (transaction === undefined) return [node, []];
  return [
    forgetIfAcknowledged(
      setTransaction(node, tx, { ...transaction, acks: [...transaction.acks, from] }),
      tx,
    ),
    [],
  ];
}

/** A decision that all members have acknowledged needs no record. */
export function forgetIfAcknowledged(node: TwoPhaseNode, tx: string): TwoPhaseNode {
  const { logged, acks } = node.open[tx] ?? { logged: false, acks: [] };
  return logged && node.view.members.every((name) => acks.includes(name))
    ? removeTransaction(node, tx)
    : node;
}

/**
 * No node has committed or will, so the client's failure is certain, barring a heuristic decision.
 */
export function abortTransaction(
  before: TwoPhaseNode,
  tx: string,
  trigger: 'NO' | 'TIMED_OUT',
  at: Micros,
): Reaction<TwoPhaseNode> {
  const transaction = before.open[tx];
  if (transaction === undefined) return [before, []];
  if (getNextCoordinatorState(transaction.state, trigger) !== 'aborting') return [before, []];
  const { row, request } = transaction;
  const [node, reads] = applyDecision(removeTransaction(before, tx), row, false, at);
  const decision: TwoPhaseMessage = { type: 'Decision', tx, from: node.name, row, commit: false };
  const error = trigger === 'NO' ? LOCK_WAIT_TIMEOUT : XA_ROLLBACK_TIMEOUT;
  const [next, more] = serveQueue(node, at);
  return [
    next,
    [
      respondToRequest(request, { ok: false, error, certain: true }),
      { kind: 'cancel', key: `tx/${tx}` },
      ...reads,
      ...sendToMembers(node, decision),
      ...more,
    ],
  ];
}

/** Starts the queued writes whose row is free, and fails those that have waited too long. */
export function serveQueue(before: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  if (before.queue.length === 0) return [before, []];
  const { spec } = before;
  let node: TwoPhaseNode = { ...before, queue: [] };
  const effects: Effect[] = [];
  for (const queued of before.queue) {
    if (!spec.fencing && at - queued.since >= spec.prepareTimeout) {
      const { request } = queued;
      effects.push(
        respondToRequest(request, { ok: false, error: LOCK_WAIT_TIMEOUT, certain: true }),
      );
      continue;
    }
    // A write that is still blocked keeps its position and its age.
    const [next, more] = beginTransaction(node, queued, at);
    node = next;
    effects.push(...more);
  }
  return [node, effects];
}

/**
 * Answers an in-doubt participant. No record means that the transaction was aborted, or was
 * undecided at a crash.
 */
export function handleInquiry(
  node: TwoPhaseNode,
  body: MessageOfType<'Inquire'>,
): readonly Effect[] {
  const { tx, row, from } = body;
  const transaction = node.open[tx];
  if (transaction !== undefined && !transaction.logged) return [];
  const decision: TwoPhaseMessage = {
    type: 'Decision',
    tx,
    from: node.name,
    row,
    commit: transaction !== undefined,
  };
  return [sendToNode(node, from, decision)];
}

/**
 * Number of recent commits searched for a duplicate. No duplicate message arrives later than that.
 */
const DUPLICATE_LOOKBACK = 20;

/** A participant prepares and votes yes, and is then bound until it learns the decision. */
export function handlePrepare(
  node: TwoPhaseNode,
  { tx, from, view, write }: MessageOfType<'Prepare'>,
  at: Micros,
): Reaction<TwoPhaseNode> {
  if (view !== node.view.number || hasCommitted(node, tx)) return [node, []];
  const row = getRowId(write);
  const existingLock = node.locks[row];
  if (existingLock?.tx === tx)
    return [node, existingLock.logged ? [sendVote(node, from, tx, true)] : []];
  // The row is locked by another transaction whose decision has not arrived.
  if (existingLock !== undefined)
    return [node, [sendVote(node, from, tx, false), sendInquiry(node, row, existingLock)]];
  const prepared: PreparedTxn = {
    tx,
    write,
    coordinator: from,
    state: getNextParticipantState('idle', 'PREPARE'),
    at,
    logged: node.fsync === 0,
  };
  const [locked, inDoubtEffects] = scheduleInDoubtCheck(lockRow(node, row, prepared));
  const body: TwoPhaseTimer = { type: 'PREPARE_LOGGED', tx, row };
  const next =
    node.fsync === 0
      ? sendVote(locked, from, tx, true)
      : createTimer(`log/${tx}`, node.fsync, body);
  return [locked, [...inDoubtEffects, next]];
}

/**
 * Detects a duplicate PREPARE that arrives after the commit, by searching the recent transactions.
 */
function hasCommitted({ committed }: TwoPhaseNode, tx: string): boolean {
  for (
    let i = committed.length - 1;
    i >= Math.max(0, committed.length - DUPLICATE_LOOKBACK);
    i -= 1
  )
    if (committed.at(i) === tx) return true;
  return false;
}

function sendVote(node: TwoPhaseNode, to: string, tx: string, yes: boolean): Effect {
  return sendToNode(node, to, { type: 'Vote', tx, from: node.name, yes });
}

function sendInquiry(
  node: TwoPhaseNode,
  row: RowId,
  { tx, coordinator }: Pick<PreparedTxn, 'tx' | 'coordinator'>,
): Effect {
  return sendToNode(node, coordinator, { type: 'Inquire', tx, from: node.name, row });
}

/** The prepare record is on disk, so the participant's vote survives a crash. */
export function handlePrepareLogged(
  node: TwoPhaseNode,
  { tx, row }: Extract<TwoPhaseTimer, { type: 'PREPARE_LOGGED' }>,
): Reaction<TwoPhaseNode> {
  const prepared = node.locks[row];
  if (prepared?.tx !== tx) return [node, []];
  const logged = lockRow(node, row, { ...prepared, logged: true });
  return [logged, [sendVote(logged, prepared.coordinator, tx, true)]];
}

export function handleDecision(
  node: TwoPhaseNode,
  { tx, from, row, commit }: MessageOfType<'Decision'>,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const ack: readonly Effect[] = commit
    ? [sendToNode(node, from, { type: 'Ack', tx, from: node.name })]
    : [];
  if (node.locks[row]?.tx === tx) {
    const [next, reads] = applyDecision(node, row, commit, at);
    return [next, [...reads, ...ack]];
  }
  const forced = node.heuristicAborts.filter((aborted) => aborted.tx !== tx);
  if (forced.length === node.heuristicAborts.length) return [node, ack];
  const updated = { ...node, heuristicAborts: forced };
  return [updated, commit ? [createHeuristicMixedNote(node, tx), ...ack] : []];
}

/**
 * The transaction committed on some nodes and was rolled back on others (X/Open XA: XA_HEURMIX).
 */
function createHeuristicMixedNote({ name }: TwoPhaseNode, tx: string): Effect {
  return { kind: 'note', reason: 'heuristicMixed', about: name, data: { tx } };
}

/** One timer covers all in-doubt transactions. */
export function scheduleInDoubtCheck(node: TwoPhaseNode): Reaction<TwoPhaseNode> {
  if (node.isInDoubtTimerSet) return [node, []];
  const body: TwoPhaseTimer = { type: 'DOUBT' };
  return [
    { ...node, isInDoubtTimerSet: true },
    [createTimer('doubt', node.spec.prepareTimeout, body)],
  ];
}

/**
 * For each transaction that has been in doubt too long, asks the coordinator or rolls back
 * heuristically.
 */
export function resolveInDoubt(before: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  const { spec, name } = before;
  let node: TwoPhaseNode = { ...before, isInDoubtTimerSet: false };
  const effects: Effect[] = before.heuristicAborts.map((aborted) =>
    sendInquiry(node, aborted.row, aborted),
  );
  for (const [row, prepared] of Object.entries(before.locks)) {
    const { tx, coordinator, logged } = prepared;
    if (coordinator === name || !logged || at - prepared.at < spec.prepareTimeout) continue;
    if (!spec.heuristic) {
      effects.push(sendInquiry(node, row, prepared));
      continue;
    }
    const [next, reads] = applyDecision(node, row, false, at);
    node = { ...next, heuristicAborts: [...next.heuristicAborts, { tx, row, coordinator }] };
    const data = { tx, row };
    effects.push({ kind: 'note', reason: 'heuristicRollback', about: name, data }, ...reads);
  }
  if (Object.keys(node.locks).length + node.heuristicAborts.length === 0) return [node, effects];
  const [watching, timerEffects] = scheduleInDoubtCheck(node);
  return [watching, [...effects, ...timerEffects]];
}
