/**
 * Event handling of a leaderless node: requests, pings, hints and anti-entropy.
 *
 * Simplified:
 * - Nodes ping each other directly, normally every 200 ms, instead of gossiping. They may therefore
 *   notice a partition one ping early.
 * - A write is acknowledged once it is on disk, later than with Cassandra's default
 *   `commitlog_sync: periodic`. `fsync: 0s` gives that default's timing, but not its loss of
 *   unsynced writes in a power cut.
 * - Anti-entropy compares one fingerprint per key, not a hash tree, and reads ask all replicas for
 *   the full value.
 * - An addition rewrites the whole set from the coordinator's copy, whatever `r` is, so `lww` loses
 *   additions even with quorums.
 * - A restarted node gets a new name in version vectors; Riak does this per key.
 * - There are no conditional writes, data centers, virtual nodes, deletes or pruning of vectors.
 */

import { unreachable } from '../../../base/kernel/assert';
import { LinkedMap } from '../../../base/kernel/linkedMap';
import type { Body, CurrentEvent, Effect, Micros } from '../../../base/kernel/types';
import { createTimer, withLifecycle } from '../../runtime/lifecycle';
import {
  type FireBody,
  getShortName,
  type LaneRequest,
  type NodeProcess,
  toLaneEntityId,
} from '../../runtime/protocol';
import {
  coordinateRead,
  coordinateWrite,
  createTimeoutTimer,
  handleReadResponse,
  handleReadTimeout,
  handleRepairAck,
  handleWriteAck,
  handleWriteTimeout,
} from './operations';
import {
  finishPersist,
  getReadableVersions,
  handleHintsDelivered,
  handleOwnerReachable,
  persistVersions,
  replayHints,
} from './replica';
import {
  andThen,
  digestVersions,
  findReplayableOwner,
  getKeyOwners,
  getNextNodeState,
  getPingInterval,
  isAlive,
  type LeaderlessStep,
  mergeVersions,
  NO_VERSIONS,
  updateNode,
} from './rules';
import type { LeaderlessBody, LeaderlessNode, VersionsByKey, VersionVector } from './types';

const EMPTY_CONTEXT: VersionVector = {};

const nodeProcess: NodeProcess<LeaderlessNode> = { start, react, crash, fire };
export const leaderlessNode = withLifecycle(nodeProcess);

/** A starting node treats all peers as alive until they have been silent for long enough. */
function start(node: LeaderlessNode, { at }: CurrentEvent): LeaderlessStep {
  const { name, nodes, spec } = node.setup;
  const lastMessageAt = Object.fromEntries(nodes.map((other) => [other, at]));
  const lives = node.incarnationNumber + 1;
  // Staggers the pings, so that the nodes do not all send them at the same instant.
  const firstPingDelay = Math.floor((getPingInterval(spec) * nodes.indexOf(name)) / nodes.length);
  const started: LeaderlessNode = { ...node, lastMessageAt, incarnationNumber: lives };
  return Object.keys(node.hints).reduce(
    (step: LeaderlessStep, owner) => andThen(step, (next) => handleOwnerReachable(next, owner)),
    [
      started,
      [createTimer('ping', firstPingDelay, { type: 'PING_DUE' }), ...scheduleAntiEntropy(node)],
    ],
  );
}

/** Data and hints are on disk. Operations and disk writes in progress are lost. */
function crash(node: LeaderlessNode): LeaderlessNode {
  const value = getNextNodeState(node.value, 'HINTS_LEFT');
  return {
    ...node,
    operations: [],
    pendingDiskWrites: LinkedMap.empty(),
    context: {},
    scheduledHintReplays: [],
    nextTimeoutAt: null,
    value,
  };
}

function react(node: LeaderlessNode, event: CurrentEvent, rawBody: Body): LeaderlessStep {
  // Nodes of this protocol receive only these message bodies.
  const body = rawBody as LaneRequest | LeaderlessBody;
  const from = getShortName(event.from);
  switch (body.type) {
    case 'Request':
      return handleRequest(node, event, body, node.context[body.operation.key] ?? EMPTY_CONTEXT);
    case 'FORWARD':
      return handleRequest(node, event, body.request, body.context);
    case 'PUT':
    case 'REPAIR': {
      const { number, key, versions, owner } = body;
      const ack: LeaderlessBody = { type: 'ACK', number };
      const reply = number === 0 ? null : { to: from, body: ack };
      return persistVersions(node, { copies: { [key]: versions }, owner, reply }, event.at);
    }
    case 'ACK':
      return handleAck(node, event, from, body.number);
    case 'GET': {
      const { number, key } = body;
      const answer: LeaderlessBody = {
        type: 'VAL',
        number,
        versions: getReadableVersions(node, key),
      };
      return [node, [{ kind: 'send', to: event.from, body: answer }]];
    }
    case 'VAL': {
      const pendingRead = node.operations.find(({ number }) => number === body.number);
      return pendingRead === undefined
        ? [node, []]
        : handleReadResponse(node, event, pendingRead, from, body.versions);
    }
    case 'PING':
      return handlePing(node, event, from);
    case 'PING_DUE':
      return [node, pingPeers(node)];
    case 'HINT': {
      const { copies } = body;
      const done: LeaderlessBody = { type: 'HINTED', copies };
      const reply = { to: from, body: done };
      return persistVersions(node, { copies, owner: node.setup.name, reply }, event.at);
    }
    case 'HINTED':
      return handleHintsDelivered(node, from, body.copies);
    case 'REPLAY_DUE':
      return replayHints(node, body.owner, event.at);
    case 'TREE':
      return [node, handleDigests(node, from, body.prints)];
    case 'TREE_SYNC':
      return handleTreeSync(node, from, body, event.at);
    case 'ENTROPY_DUE':
      return [node, [...startAntiEntropy(node, event.at), ...scheduleAntiEntropy(node)]];
    case 'SYNCED':
      return handleSynced(node, event, body.number);
    case 'OVERDUE':
      return handleTimeouts(node, event);
    default:
      return unreachable(body);
  }
}

function handleRequest(
  node: LeaderlessNode,
  event: CurrentEvent,
  body: LaneRequest,
  readContext: VersionVector,
): LeaderlessStep {
  const { operation } = body;
  return operation.op === 'get'
    ? coordinateRead(node, event, body)
    : coordinateWrite(node, event, { ...body, operation }, readContext);
}

/** Handles a replica's acknowledgment of a write or of a blocking read repair. */
function handleAck(
  node: LeaderlessNode,
  event: CurrentEvent,
  from: string,
  number: number,
): LeaderlessStep {
  const operation = node.operations.find((pending) => pending.number === number);
  if (operation === undefined) return [node, []];
  return operation.kind === 'write'
    ? handleWriteAck(node, event, operation, from)
    : handleRepairAck(node, event, operation, from);
}

function handleSynced(node: LeaderlessNode, event: CurrentEvent, number: number): LeaderlessStep {
  const done = node.pendingDiskWrites.get(String(number));
  if (done === undefined) return [node, []];
  const { reply } = done;
  const syncing = node.pendingDiskWrites.without(String(number));
  return andThen(
    finishPersist(updateNode(node, { pendingDiskWrites: syncing }), done, event.at),
    (next) =>
      reply !== null && reply.to === node.setup.name && reply.body.type === 'ACK'
        ? handleAck(next, event, reply.to, reply.body.number)
        : [next, []],
  );
}

function pingPeers({ setup }: LeaderlessNode): Effect[] {
  const { name, nodes, lane, spec } = setup;
  const body: LeaderlessBody = { type: 'PING' };
  return [
    ...nodes
      .filter((other) => other !== name)
      .map((other): Effect => ({ kind: 'send', to: toLaneEntityId(lane, other), body })),
    createTimer('ping', getPingInterval(spec), { type: 'PING_DUE' }),
  ];
}

function handlePing(node: LeaderlessNode, { at }: CurrentEvent, from: string): LeaderlessStep {
  const next = updateNode(node, { lastMessageAt: { ...node.lastMessageAt, [from]: at } });
  return isAlive(node, from, at) ? [next, []] : handleOwnerReachable(next, from);
}

/** Ends every operation that has timed out, and sets the timer for the next one. */
function handleTimeouts(node: LeaderlessNode, { at }: CurrentEvent): LeaderlessStep {
  const ended = node.operations.reduce(
    (step: LeaderlessStep, operation) => {
      if (operation.due > at) return step;
      const handleTimeout = operation.kind === 'write' ? handleWriteTimeout : handleReadTimeout;
      return andThen(step, (next) => handleTimeout(next, operation, at));
    },
    [node, []],
  );
  return andThen(ended, (next) => {
    const nextDue = next.operations.reduce((due, pending) => Math.min(due, pending.due), Infinity);
    return nextDue === Infinity
      ? [updateNode(next, { nextTimeoutAt: null }), []]
      : [updateNode(next, { nextTimeoutAt: nextDue }), [createTimeoutTimer(nextDue, at)]];
  });
}

/**
 * Each pair compares once per period, so a node starts the exchange with all nodes after it in the
 * list.
 */
function startAntiEntropy(node: LeaderlessNode, now: Micros): Effect[] {
  const { name, nodes, lane } = node.setup;
  return nodes
    .slice(nodes.indexOf(name) + 1)
    .filter((other) => isAlive(node, other, now))
    .map((other) => {
      const body: LeaderlessBody = { type: 'TREE', prints: getSharedKeyDigests(node, other) };
      return { kind: 'send', to: toLaneEntityId(lane, other), body };
    });
}

function scheduleAntiEntropy({ setup }: LeaderlessNode): Effect[] {
  const { antiEntropy } = setup.spec;
  return antiEntropy === null ? [] : [createTimer('entropy', antiEntropy, { type: 'ENTROPY_DUE' })];
}

/** Returns a version digest for each key shared with `other`. */
function getSharedKeyDigests(node: LeaderlessNode, other: string): Record<string, string> {
  const digests: Record<string, string> = {};
  for (const [key, versions] of Object.entries(node.copies))
    if (getKeyOwners(node, key).includes(other)) digests[key] = digestVersions(versions);
  return digests;
}

/** Answers a peer's digests with this node's versions of the keys that differ. */
function handleDigests(
  node: LeaderlessNode,
  other: string,
  peerDigests: Readonly<Record<string, string>>,
): Effect[] {
  const ownDigests = getSharedKeyDigests(node, other);
  const differingKeys = Object.keys({ ...ownDigests, ...peerDigests }).filter(
    (key) => ownDigests[key] !== peerDigests[key],
  );
  if (differingKeys.length === 0) return [];
  const copies = Object.fromEntries(
    differingKeys.map((key) => [key, node.copies[key] ?? NO_VERSIONS]),
  );
  const body: LeaderlessBody = { type: 'TREE_SYNC', copies, back: true };
  return [{ kind: 'send', to: toLaneEntityId(node.setup.lane, other), body }];
}

/** Stores a peer's versions and sends back those that the peer lacks. */
function handleTreeSync(
  node: LeaderlessNode,
  other: string,
  { copies, back }: { readonly copies: VersionsByKey; readonly back: boolean },
  now: Micros,
): LeaderlessStep {
  const { name, lane, spec } = node.setup;
  const missingAtPeer: Record<string, VersionsByKey[string]> = {};
  for (const [key, peerVersions] of Object.entries(copies)) {
    const merged = mergeVersions(spec.resolve, peerVersions, node.copies[key] ?? NO_VERSIONS);
    if (merged !== peerVersions) missingAtPeer[key] = merged;
  }
  const [next, effects] = persistVersions(node, { copies, owner: name, reply: null }, now);
  if (!back || Object.keys(missingAtPeer).length === 0) return [next, effects];
  const body: LeaderlessBody = { type: 'TREE_SYNC', copies: missingAtPeer, back: false };
  return [next, [...effects, { kind: 'send', to: toLaneEntityId(lane, other), body }]];
}

/** Fires a timer now: replays hinted writes or times out an operation. */
function fire(node: LeaderlessNode, { at }: CurrentEvent, fired: FireBody): LeaderlessStep {
  if (fired.event === 'REPLAY_SENT') {
    const owner = findReplayableOwner(node, at);
    return owner === null ? [node, []] : replayHints(node, owner, at);
  }
  const operation = node.operations.find(({ request }) => request.id === fired.request);
  if (fired.event !== 'OUT_OF_TIME' || operation === undefined || operation.value === 'ok')
    return [node, []];
  return operation.kind === 'write'
    ? handleWriteTimeout(node, operation, at)
    : handleReadTimeout(node, operation, at);
}
