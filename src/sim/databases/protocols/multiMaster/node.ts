/**
 * A multi-master node. Anti-entropy takes three messages: a digest, the updates that its sender
 * lacks, and those that the partner lacks.
 */

import { AppendList } from '../../../base/kernel/appendList';
import { createChart, setup } from '../../../base/kernel/statechart';
import type { Body, CurrentEvent, Effect, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import {
  getShortName,
  type LaneRequest,
  memoizeChart,
  type NodeProcess,
  type Reaction,
  respondToRequest,
  toLaneEntityId,
} from '../../runtime/protocol';
import { getMergeStrategy } from './merges';
import type {
  DataKind,
  DeltaUpdate,
  Difference,
  Digest,
  MultiMasterBody,
  MultiMasterNode,
  SyncPhase,
  UpdateBatch,
  VersionVector,
} from './types';

/** Every node accepts every write, regardless of what it knows about the others. */
export const multiMasterNode: NodeProcess<MultiMasterNode> = {
  start: (node) => [node, [createSyncTimer(getFirstSyncDelay(node))]],
  react,
  // Writes that were not on disk are lost, so their numbers are free again.
  crash: (node) => ({
    ...node,
    phase: 'serving',
    acceptedWriteCount: node.updates[node.name]?.length ?? 0,
    partner: null,
    unresponsivePartners: [],
  }),
  // Starts the next exchange early. The one after it follows a full period later.
  fire: (node, _event, { event }) => (event === 'DIGEST_SENT' ? beginSync(node) : [node, []]),
};

function react(
  node: MultiMasterNode,
  event: CurrentEvent,
  rawBody: Body,
): Reaction<MultiMasterNode> {
  // Only clients, this lane's nodes and the node's own timers send to it.
  const body = rawBody as MultiMasterBody;
  switch (body.type) {
    case 'Request':
      return body.operation.op === 'get'
        ? [node, [serveRead(node, body)]]
        : acceptWrite(node, event, body);
    case 'WRITTEN':
      return commitWrite(node, event, body.request, body.n);
    case 'Digest':
      return handleDigest(node, event, body);
    case 'Difference':
      return handleDifference(node, event, body);
    case 'SYNC_DUE':
      return beginSync(node);
  }
}

function serveRead(node: MultiMasterNode, request: LaneRequest) {
  const data = getKeyData(node, 'register', request.operation.key);
  const values = getMergeStrategy(node.spec, 'register').values(data);
  return respondToRequest(request, {
    ok: true,
    value: values.length === 0 ? null : values.join('|'),
  });
}

/** A write is applied and answered once it is on disk, without contacting any other node. */
function acceptWrite(
  node: MultiMasterNode,
  event: CurrentEvent,
  request: LaneRequest,
): Reaction<MultiMasterNode> {
  const n = node.acceptedWriteCount + 1;
  const next = { ...node, acceptedWriteCount: n };
  if (node.fsync === 0) return commitWrite(next, event, request, n);
  const body: MultiMasterBody = { type: 'WRITTEN', request, n };
  return [next, [createTimer(`disk/${request.id}`, node.fsync, body)]];
}

function commitWrite(
  node: MultiMasterNode,
  { at }: CurrentEvent,
  request: LaneRequest,
  n: number,
): Reaction<MultiMasterNode> {
  const { operation } = request;
  if (operation.op === 'get') return [node, []];
  const { op, key, value } = operation;
  const kind = op === 'add' ? 'set' : 'register';
  const delta = getMergeStrategy(node.spec, kind).write(getKeyData(node, kind, key), {
    op,
    value,
    node: node.name,
    n,
    time: at + node.clockOffset,
  });
  return [recordLocalUpdate(node, { kind, key, delta }), [respondToRequest(request, { ok: true })]];
}

function createSyncTimer(after: Micros): Effect {
  const body: MultiMasterBody = { type: 'SYNC_DUE' };
  return { kind: 'timer', key: 'sync', after, body };
}

function sendDigest(node: MultiMasterNode, to: string): Effect {
  const body: Digest = { type: 'Digest', known: getVersionVector(node) };
  return { kind: 'send', to: toLaneEntityId(node.lane, to), body };
}

/**
 * Starts the next exchange. A partner that did not answer the previous one is assumed to be
 * unreachable.
 */
function beginSync(node: MultiMasterNode): Reaction<MultiMasterNode> {
  const nextSync = createSyncTimer(node.spec.syncEvery);
  const partner = getSyncPartner(node);
  if (partner === null) return [node, [nextSync]];
  const silent =
    node.partner === null || node.unresponsivePartners.includes(node.partner)
      ? node.unresponsivePartners
      : [...node.unresponsivePartners, node.partner];
  const next: MultiMasterNode = {
    ...node,
    phase: getNextPhase(node.phase, 'DIGEST_SENT'),
    exchangeCount: node.exchangeCount + 1,
    partner,
    unresponsivePartners: silent,
  };
  return [next, [sendDigest(next, partner), nextSync]];
}

function handleDigest(
  node: MultiMasterNode,
  event: CurrentEvent,
  { known }: Digest,
): Reaction<MultiMasterNode> {
  const [next, effects] = recordContact(node, event);
  const body: Difference = {
    type: 'Difference',
    parts: getMissingUpdates(known, next),
    known: getVersionVector(next),
  };
  return [next, [{ kind: 'send', to: event.from, body }, ...effects]];
}

function handleDifference(
  node: MultiMasterNode,
  event: CurrentEvent,
  { parts, known }: Difference,
): Reaction<MultiMasterNode> {
  const [updated, effects] = recordContact(node, event);
  const next = mergeUpdates(updated, parts);
  if (known === null) return [next, effects];
  const missingAtPeer = getMissingUpdates(known, next);
  if (missingAtPeer.length === 0) return [next, effects];
  const body: Difference = { type: 'Difference', parts: missingAtPeer, known: null };
  return [next, [{ kind: 'send', to: event.from, body }, ...effects]];
}

/**
 * Clears a sender's silent status. After a partition the other silent nodes may be back too, so
 * they get a digest at once.
 */
function recordContact(
  node: MultiMasterNode,
  { from, body }: CurrentEvent,
): Reaction<MultiMasterNode> {
  const name = getShortName(from);
  const answered = body.type === 'Difference' && node.partner === name;
  const updated: MultiMasterNode = answered
    ? { ...node, phase: getNextPhase(node.phase, 'DIFFERENCE_HEARD'), partner: null }
    : node;
  if (!node.unresponsivePartners.includes(name)) return [updated, []];
  const silent = updated.unresponsivePartners.filter((other) => other !== name);
  const data = { partner: name, others: silent.length };
  return [
    { ...updated, unresponsivePartners: silent },
    [
      { kind: 'note', reason: 'reconnected', about: node.name, data },
      ...silent.map((other) => sendDigest(updated, other)),
    ],
  ];
}

/** Returns the number of known updates from each node. */
function getVersionVector({ updates, nodes }: MultiMasterNode): VersionVector {
  const known: Record<string, number> = {};
  for (const node of nodes) known[node] = updates[node]?.length ?? 0;
  return known;
}

/** Returns the updates that this node has and that a peer with the vector `known` lacks. */
function getMissingUpdates(
  known: VersionVector,
  { nodes, updates }: MultiMasterNode,
): UpdateBatch[] {
  return nodes.flatMap((node) => {
    const start = known[node] ?? 0;
    const nodeUpdates = updates[node];
    return nodeUpdates === undefined || nodeUpdates.length <= start
      ? []
      : [{ node, start, updates: nodeUpdates.slice(start) }];
  });
}

/**
 * Merges received updates. It skips those already known and ignores a batch that would leave a gap.
 */
function mergeUpdates(node: MultiMasterNode, parts: readonly UpdateBatch[]): MultiMasterNode {
  if (parts.length === 0) return node;
  const updates: Record<string, AppendList<DeltaUpdate>> = { ...node.updates };
  const data = { register: { ...node.data.register }, set: { ...node.data.set } };
  let changed = false;
  for (const part of parts) {
    const known = updates[part.node] ?? AppendList.of<DeltaUpdate>();
    const newUpdates =
      part.start > known.length ? [] : part.updates.slice(known.length - part.start);
    for (const { kind, key, delta } of newUpdates) {
      const merge = getMergeStrategy(node.spec, kind);
      data[kind][key] = merge.merge(data[kind][key] ?? merge.empty, delta);
    }
    updates[part.node] = known.append(...newUpdates);
    changed ||= newUpdates.length > 0;
  }
  return changed ? { ...node, updates, data } : node;
}

function recordLocalUpdate(node: MultiMasterNode, update: DeltaUpdate): MultiMasterNode {
  const { kind, key, delta } = update;
  const ownUpdates = node.updates[node.name] ?? AppendList.of<DeltaUpdate>();
  const data = getMergeStrategy(node.spec, kind).merge(getKeyData(node, kind, key), delta);
  return {
    ...node,
    updates: { ...node.updates, [node.name]: ownUpdates.append(update) },
    data: { ...node.data, [kind]: { ...node.data[kind], [key]: data } },
  };
}

export function getKeyData(node: MultiMasterNode, kind: DataKind, key: string): unknown {
  return node.data[kind][key] ?? getMergeStrategy(node.spec, kind).empty;
}

/** Picks partners in round robin, starting with the next node in the lane's order. */
function getSyncPartner({ nodes, name, exchangeCount }: MultiMasterNode): string | null {
  const others = nodes.length - 1;
  if (others === 0) return null;
  return nodes[(nodes.indexOf(name) + 1 + (exchangeCount % others)) % nodes.length] ?? null;
}

/**
 * Spreads the nodes' exchanges over a period, so that each can pass on what the previous one
 * received.
 */
function getFirstSyncDelay({ nodes, name, spec }: MultiMasterNode): Micros {
  return spec.syncEvery + Math.floor((nodes.indexOf(name) * spec.syncEvery) / nodes.length);
}

/** Clients are served in either state. Operations finish at once, so they have no states. */
const definition = setup({
  types: {
    events: {} as
      /** The next exchange starts. A partner that has not responded by then is silent. */
      { type: 'DIGEST_SENT' } | { type: 'DIFFERENCE_HEARD' },
  },
}).createMachine({
  id: 'multiMaster',
  initial: 'serving',
  states: {
    serving: { on: { DIGEST_SENT: 'exchanging' } },
    exchanging: { on: { DIFFERENCE_HEARD: 'serving', DIGEST_SENT: 'exchanging' } },
  },
});

export const multiMasterChart = createChart<unknown, { readonly type: string }>(definition);

const getNextPhase = memoizeChart<SyncPhase>(multiMasterChart);
