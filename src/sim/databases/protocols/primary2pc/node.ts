/** Event handling and view changes of a two-phase commit node. */

import { unreachable } from '../../../base/kernel/assert';
import type { CurrentEvent, Effect, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import {
  acceptOnce,
  getShortName,
  type LaneRequest,
  type Reaction,
  respondToRequest,
  toLaneEntityId,
} from '../../runtime/protocol';
import {
  abortTransaction,
  beginTransaction,
  commitTransaction,
  decideIfUnanimous,
  forgetIfAcknowledged,
  handleAck,
  handleDecision,
  handleInquiry,
  handlePrepare,
  handlePrepareLogged,
  handleVote,
  resolveInDoubt,
  scheduleInDoubtCheck,
  serveQueue,
} from './coordinate';
import {
  applyDecision,
  findOrphansToCommit,
  findSilentMembers,
  formatConnectionLost,
  getCoordinator,
  getHeartbeatInterval,
  NO_CONNECTIONS,
  READ_ONLY,
  sendToMembers,
  sendToNode,
  serveRead,
  serveWaitingReads,
  survivesPartition,
} from './rules';
import type {
  MembershipView,
  PreparedTxn,
  TwoPhaseBody,
  TwoPhaseMessage,
  TwoPhaseNode,
  TwoPhaseTimer,
  TxnReport,
  ViewProposal,
} from './types';

/**
 * A node coordinates writes if it is first in its view. Every node is a participant and reads from
 * its own copy.
 */
export function startNode(node: TwoPhaseNode, { at }: CurrentEvent): Reaction<TwoPhaseNode> {
  const { spec, view } = node;
  const lastMessageAt = Object.fromEntries(view.members.map((name) => [name, at]));
  const inDoubtCount = Object.keys(node.locks).length + node.heuristicAborts.length;
  const [next, effects] = inDoubtCount === 0 ? [node, []] : scheduleInDoubtCheck(node);
  if (!spec.fencing || node.servingStatus === 'halted') return [next, effects];
  const body: TwoPhaseTimer = { type: 'ALIVE_DUE' };
  return [
    { ...next, lastMessageAt },
    [...effects, createTimer('alive', getHeartbeatInterval(spec), body)],
  ];
}

/**
 * Logged state survives: prepared transactions, and commit decisions that not all members have
 * acknowledged.
 */
export function crashNode(node: TwoPhaseNode): TwoPhaseNode {
  const { name, locks, open, spec } = node;
  // The node's own undecided transactions count as aborted.
  const survivesCrash = ({ logged, coordinator }: PreparedTxn) => logged && coordinator !== name;
  return {
    ...node,
    // With fencing, the others have continued without this node by the time it is back, and it
    // would have to be readmitted.
    servingStatus: spec.fencing ? 'halted' : node.servingStatus,
    locks: Object.fromEntries(
      Object.entries(locks).filter(([, prepared]) => survivesCrash(prepared)),
    ),
    open: Object.fromEntries(Object.entries(open).filter(([, { logged }]) => logged)),
    queue: [],
    reads: [],
    isInDoubtTimerSet: false,
    proposal: null,
  };
}

export function reactNode(
  before: TwoPhaseNode,
  event: CurrentEvent,
  body: TwoPhaseBody,
): Reaction<TwoPhaseNode> {
  if (before.servingStatus === 'halted') return [before, refuseWhileHalted(body)];
  const node = recordContact(before, event);
  const { at } = event;
  switch (body.type) {
    case 'Request':
      return handleRequest(node, event, body);
    case 'Prepare':
      return handlePrepare(node, body, at);
    case 'Vote':
      return handleVote(node, body, at);
    case 'Decision':
      return handleDecision(node, body, at);
    case 'Ack':
      return handleAck(node, body);
    case 'Inquire':
      return [node, handleInquiry(node, body)];
    case 'Alive':
      return handleAlive(node, body);
    case 'Propose':
      return handlePropose(node, body);
    case 'Agree':
      return handleAgree(node, body, at);
    case 'Install':
      return installView(node, { number: body.number, members: body.members }, body.commit, at);
    case 'TIMED_OUT':
      return abortTransaction(node, body.tx, 'TIMED_OUT', at);
    case 'PREPARE_LOGGED':
      return finishPrepare(node, body, at);
    case 'DECISION_LOGGED':
      return commitTransaction(node, body.tx, at);
    case 'DOUBT':
      return resolveInDoubt(node, at);
    case 'ALIVE_DUE':
      return handleHeartbeatTimer(node, at);
    default:
      return unreachable(body);
  }
}

function refuseWhileHalted(body: TwoPhaseBody) {
  if (body.type !== 'Request') return [];
  return [respondToRequest(body, { ok: false, error: NO_CONNECTIONS, certain: true })];
}

/**
 * Every message from a member is a sign of life. Nodes that were removed from the view are not
 * tracked.
 */
function recordContact(node: TwoPhaseNode, { from, at, kind }: CurrentEvent): TwoPhaseNode {
  if (!node.spec.fencing || kind !== 'message') return node;
  const name = getShortName(from);
  const last = node.lastMessageAt[name];
  if (last === undefined || last === at || name === node.name) return node;
  return { ...node, lastMessageAt: { ...node.lastMessageAt, [name]: at } };
}

function handleRequest(
  node: TwoPhaseNode,
  event: CurrentEvent,
  body: LaneRequest,
): Reaction<TwoPhaseNode> {
  const { operation } = body;
  if (operation.op === 'get') return serveRead(node, body, event.at);
  const coordinator = getCoordinator(node.view);
  if (coordinator === node.name) {
    const accepted = acceptOnce(node.accepted, body);
    if (accepted === null) return [node, []];
    const queued = { request: body, write: operation, since: event.at };
    return beginTransaction({ ...node, accepted }, queued, event.at);
  }
  if (coordinator === null || event.from !== body.client)
    return [node, [respondToRequest(body, { ok: false, error: READ_ONLY, certain: true })]];
  return [node, [{ kind: 'send', to: toLaneEntityId(node.lane, coordinator), body }]];
}

function finishPrepare(
  node: TwoPhaseNode,
  body: Extract<TwoPhaseTimer, { type: 'PREPARE_LOGGED' }>,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const ownLock = node.locks[body.row];
  const [logged, votes] = handlePrepareLogged(node, body);
  if (ownLock?.coordinator !== node.name || ownLock.tx !== body.tx) return [logged, votes];
  // The coordinator's own vote needs no message.
  return handleVote(logged, { type: 'Vote', tx: body.tx, from: node.name, yes: true }, at);
}

type MessageOfType<T extends TwoPhaseMessage['type']> = Extract<TwoPhaseMessage, { type: T }>;

/**
 * Each client has one transaction at a time, so one in flight is among a member's latest commits.
 */
const REPORTED_COMMITS = 100;

/** Sends a heartbeat and checks for silent members. */
function handleHeartbeatTimer(node: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  const interval = getHeartbeatInterval(node.spec);
  const body: TwoPhaseTimer = { type: 'ALIVE_DUE' };
  const alive = sendToMembers(node, { type: 'Alive', from: node.name, ...node.view });
  // By now both sides have stopped serving, however late each last heard from the other. VoltDB
  // lost acknowledged writes before it added this wait (ENG-10453).
  const lostMembers = findSilentMembers(node, at, node.spec.prepareTimeout + 2 * interval);
  const [next, effects] =
    lostMembers.length === 0 ? resumeWaiting(node, at) : handlePartition(node, at);
  const heartbeatEffects =
    next.servingStatus === 'halted' ? [] : [...alive, createTimer('alive', interval, body)];
  return [next, [...effects, ...heartbeatEffects]];
}

/** Serves the writes and reads that waited while a member was silent. */
function resumeWaiting(node: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  const [served, answers] = serveQueue(node, at);
  const [next, reads] = serveWaitingReads(served, at);
  return [next, [...answers, ...reads]];
}

/** After a partition the losing side halts, and the others agree on a new view. */
function handlePartition(node: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  const { spec, view, name } = node;
  const missing = findSilentMembers(node, at, spec.prepareTimeout);
  const survivors = view.members.filter((member) => !missing.includes(member));
  if (!survivesPartition(spec, view, survivors)) return halt(node);
  if (survivors[0] !== name) return [node, []];
  const number = Math.max(view.number, node.promisedViewNumber) + 1;
  const reports = { [name]: createTxnReport(node) };
  const proposal: ViewProposal = { number, members: survivors, reports };
  const proposing = { ...node, promisedViewNumber: number, proposal };
  const body: TwoPhaseMessage = { type: 'Propose', from: name, number, members: survivors };
  const proposeMessages = survivors
    .filter((member) => member !== name)
    .map((member) => sendToNode(node, member, body));
  const [next, effects] = installIfAgreed(proposing, at);
  return [next, [...proposeMessages, ...effects]];
}

function createTxnReport({ locks, committed }: TwoPhaseNode): TxnReport {
  return {
    prepared: Object.values(locks)
      .filter(({ logged }) => logged)
      .map(({ tx, coordinator }) => ({ tx, coordinator })),
    committed: committed.slice(Math.max(0, committed.length - REPORTED_COMMITS)),
  };
}

/** Halts a node on the losing side. The outcome of its clients' requests stays unknown to them. */
function halt(node: TwoPhaseNode): Reaction<TwoPhaseNode> {
  const error = formatConnectionLost(node.name);
  const waiting = [
    ...Object.values(node.open)
      .filter(({ logged }) => !logged)
      .map(({ request }) => request),
    ...node.queue.map(({ request }) => request),
    ...node.reads,
  ];
  return [
    { ...node, servingStatus: 'halted', open: {}, queue: [], reads: [], proposal: null },
    [
      { kind: 'cancelAll' },
      { kind: 'note', reason: 'halted', about: node.name, data: { view: node.view.number } },
      ...waiting.map((request): Effect => respondToRequest(request, { ok: false, error })),
    ],
  ];
}

/** A higher-numbered view without this node means that the others have continued alone. */
function handleAlive(node: TwoPhaseNode, body: MessageOfType<'Alive'>): Reaction<TwoPhaseNode> {
  if (body.number > node.view.number && !body.members.includes(node.name)) return halt(node);
  if (body.number >= node.view.number) return [node, []];
  // The sender was away while the view changed without it.
  if (node.view.members.includes(body.from)) return [node, []];
  return [node, [sendToNode(node, body.from, { type: 'Alive', from: node.name, ...node.view })]];
}

function handlePropose(node: TwoPhaseNode, body: MessageOfType<'Propose'>): Reaction<TwoPhaseNode> {
  const { number, members, from } = body;
  if (number <= node.promisedViewNumber || number <= node.view.number) return [node, []];
  if (!members.includes(node.name)) return [node, []];
  const agree: TwoPhaseMessage = {
    type: 'Agree',
    from: node.name,
    number,
    ...createTxnReport(node),
  };
  return [{ ...node, promisedViewNumber: number, proposal: null }, [sendToNode(node, from, agree)]];
}

function handleAgree(
  node: TwoPhaseNode,
  body: MessageOfType<'Agree'>,
  at: Micros,
): Reaction<TwoPhaseNode> {
  const { proposal } = node;
  if (proposal === null || proposal.number !== body.number) return [node, []];
  const { prepared, committed, from } = body;
  const reports = { ...proposal.reports, [from]: { prepared, committed } };
  return installIfAgreed({ ...node, proposal: { ...proposal, reports } }, at);
}

/** The proposal becomes the view when all its members have agreed. */
function installIfAgreed(node: TwoPhaseNode, at: Micros): Reaction<TwoPhaseNode> {
  const { proposal, name } = node;
  if (proposal === null) return [node, []];
  const { number, members, reports } = proposal;
  if (!members.every((member) => reports[member] !== undefined)) return [node, []];
  const commit = findOrphansToCommit(proposal);
  const body: TwoPhaseMessage = { type: 'Install', from: name, number, members, commit };
  const [next, effects] = installView({ ...node, proposal: null }, { number, members }, commit, at);
  return [next, [...sendToMembers(next, body), ...effects]];
}

/** From now on a write must reach only the members of this view. */
function installView(
  before: TwoPhaseNode,
  view: MembershipView,
  commit: readonly string[],
  at: Micros,
): Reaction<TwoPhaseNode> {
  if (view.number <= before.view.number || view.number < before.promisedViewNumber)
    return [before, []];
  const data = { number: view.number, members: view.members };
  const effects: Effect[] = [{ kind: 'note', reason: 'view', about: before.name, data }];
  const lastMessageAt = Object.fromEntries(view.members.map((member) => [member, at]));
  let node: TwoPhaseNode = {
    ...before,
    view,
    promisedViewNumber: view.number,
    lastMessageAt,
  };
  for (const [row, { tx, coordinator }] of Object.entries(before.locks)) {
    if (view.members.includes(coordinator)) continue;
    const [next, more] = applyDecision(node, row, commit.includes(tx), at);
    node = next;
    effects.push(...more);
  }
  for (const tx of Object.keys(before.open)) {
    const [next, more] = decideIfUnanimous(node, tx, at);
    node = forgetIfAcknowledged(next, tx);
    effects.push(...more);
  }
  const [next, more] = resumeWaiting(node, at);
  return [next, [...effects, ...more]];
}
