/**
 * Per-record timeline consistency, as in PNUTS: a master numbers the versions, and replicas apply
 * them in order.
 *
 * Simplified:
 * - All records share one master, whose log replaces the message broker. Writes sync concurrently.
 * - A client remembers one version across all records, so a critical read may demand too much.
 * - A forced takeover needs no majority, so a partition forks the timeline, and healing drops one
 *   branch.
 * - There is no test-and-set, orderly transfer, tablet, scan or merging of branches.
 */

import { AppendList } from '../../base/kernel/appendList';
import { assert } from '../../base/kernel/assert';
import { createChart, setup } from '../../base/kernel/statechart';
import type { Body, CurrentEvent, Effect, EntityId, Micros } from '../../base/kernel/types';
import type { TimelineSpec } from '../../kube/config/consistencySpec';
import type { EntityStatechart } from '../../kube/contract/contract';
import { createLaneActor } from '../runtime/actor';
import {
  createStoppedProcess,
  createTimer,
  type ProcessState,
  withLifecycle,
} from '../runtime/lifecycle';
import {
  type AcceptedRequests,
  acceptOnce,
  forwardRequest,
  getRelayActors,
  getShortName,
  type LaneRequest,
  memoizeChart,
  type NodeProcess,
  type Protocol,
  type Reaction,
  type RelayBody,
  type RelayTable,
  relayResponse,
  respondVia,
  toLaneEntityId,
} from '../runtime/protocol';

/** The `master` numbers the versions of every record, and a `replica` applies them. */
type Role = 'replica' | 'master';

/** A replica of the timeline: all updates that successive masters have numbered, in order. */
export interface TimelineNode {
  readonly spec: TimelineSpec;
  readonly lane: string;
  readonly name: string;
  readonly nodes: readonly string[];
  readonly fsync: Micros;
  /** State of the node's statechart. */
  readonly role: Role;
  /** The master of each part of the log; the last is the current master. Never empty. */
  readonly reigns: readonly MasterEpoch[];
  /** All updates in the order in which their masters published them. */
  readonly log: AppendList<RecordUpdate>;
  /** The state after applying the log. */
  readonly records: Records;
  readonly acceptedRequestNumbers: AcceptedRequests;
  /** Forwarded requests that await a response. Volatile. */
  readonly relay: RelayTable;
  /** At the master: the log length that each node has confirmed. Volatile. */
  readonly confirmedLogLengths: Readonly<Record<string, number>>;
  /**
   * At a replica: its log length when it last requested missing updates; -1 if no request is
   * outstanding. Volatile.
   */
  readonly lengthAtRequest: number;
  /** Time of the last message from the master. */
  readonly lastMasterMessageAt: Micros;
}

/** A period in which one node is the master. */
interface MasterEpoch {
  readonly epoch: number;
  readonly master: string;
  /** Log position of the epoch's first update. */
  readonly start: number;
}

/** One write of a record, with the version that the master assigned. */
interface RecordUpdate {
  readonly op: 'put' | 'add';
  readonly key: string;
  readonly value: string;
  readonly version: number;
}

interface Records {
  readonly registers: Readonly<
    Record<string, { readonly value: string; readonly version: number }>
  >;
  readonly sets: Readonly<Record<string, ElementSet>>;
}

interface ElementSet {
  readonly elements: AppendList<string>;
  readonly version: number;
}

/**
 * Carries the updates from log position `start` on. Without any, it asks for the receiver's log
 * length.
 */
interface Publish {
  readonly type: 'Publish';
  readonly reigns: readonly MasterEpoch[];
  readonly start: number;
  readonly updates: readonly RecordUpdate[];
}

type TimelineBody =
  | LaneRequest
  | RelayBody
  | Publish
  /** The length of the sender's log in `epoch`. */
  | { readonly type: 'Confirm'; readonly epoch: number; readonly length: number }
  /**
   * A write has reached the master's disk. `from` is the forwarding node, or null for a local
   * client.
   */
  | { readonly type: 'WRITTEN'; readonly request: LaneRequest; readonly from: EntityId | null }
  | { readonly type: 'CHECK_DUE' };

const timelineNode: NodeProcess<TimelineNode> = {
  start(node, event) {
    const appointed = getCurrentEpoch(node).master === node.name;
    const role = appointed ? getNextRole('replica', 'APPOINTED') : 'replica';
    return [
      { ...node, role, lastMasterMessageAt: event.at },
      [createCheckTimer(getFirstCheckDelay(node))],
    ];
  },
  react,
  crash: (node) => ({
    ...node,
    role: 'replica',
    relay: {},
    confirmedLogLengths: {},
    lengthAtRequest: -1,
  }),
};

/** Every record has a master that numbers its versions; all replicas apply them in that order. */
export const timelineProtocol: Protocol<'timeline', ProcessState<TimelineNode>> = {
  kind: 'timeline',
  createNode({ spec, lane, name, nodes, fsync }) {
    const [master] = nodes;
    assert(master !== undefined, 'a lane has a first node');
    return createStoppedProcess<TimelineNode>({
      spec,
      lane,
      name,
      nodes,
      fsync,
      role: 'replica',
      reigns: [{ epoch: 1, master, start: 0 }],
      log: AppendList.of(),
      records: EMPTY_RECORDS,
      acceptedRequestNumbers: {},
      relay: {},
      confirmedLogLengths: {},
      lengthAtRequest: -1,
      lastMasterMessageAt: 0,
    });
  },
  component: withLifecycle(timelineNode),
  status: ({ status }) => status,
  replica({ inner, status }, key) {
    const record = inner.records.registers[key];
    return {
      role: inner.role,
      leads: status === 'running' && inner.role === 'master',
      term: getCurrentEpoch(inner).epoch,
      values: record === undefined ? [] : [record.value],
    };
  },
  actors: getTimelineActors,
  reads: {
    of: ({ inner }) => inner.spec.reads,
    with: (state, mode) => ({
      ...state,
      // The cast is safe: `checkTimeline` has verified that the mode belongs to this protocol.
      inner: {
        ...state.inner,
        spec: { ...state.inner.spec, reads: mode as TimelineSpec['reads'] },
      },
    }),
  },
  elements: ({ inner }, key) => inner.records.sets[key]?.elements ?? [],
};

function getTimelineActors({
  status,
  inner,
}: ProcessState<TimelineNode>): readonly EntityStatechart[] {
  const { role, log, lastMasterMessageAt, relay } = inner;
  const { epoch, master, start } = getCurrentEpoch(inner);
  return [
    createLaneActor({
      definition: timelineChart.definition,
      value: status === 'running' ? role : null,
      context: inner,
      fields: [
        { name: 'role', value: role },
        { name: 'master', value: master },
        { name: 'epoch', value: epoch },
        { name: 'start', value: start },
        { name: 'log', value: log.length },
        { name: 'masterHeard', value: lastMasterMessageAt, unit: 'time' },
        { name: 'relay', value: Object.keys(relay).length },
      ],
      triggers: { APPOINTED: 'start', TAKEN_OVER: 'clock' },
    }),
    ...(status === 'running' ? getRelayActors(relay) : []),
  ];
}

/** The role statechart. With fixed mastership, the role changes only at startup. */
const definition = setup({
  types: {
    events: {} as
      /** The node starts, and its own log names it as the master. */
        | { type: 'APPOINTED' }
        /**
         * The master has been silent for too long, and no earlier node in the order has taken over.
         */
        | { type: 'TAKEN_OVER' }
        /** Another node's epoch supersedes this one's. */
        | { type: 'SUPERSEDED' },
  },
}).createMachine({
  id: 'timeline',
  initial: 'replica',
  states: {
    replica: { on: { APPOINTED: 'master', TAKEN_OVER: 'master' } },
    master: { on: { SUPERSEDED: 'replica' } },
  },
});

export const timelineChart = createChart<unknown, { readonly type: string }>(definition);

const getNextRole = memoizeChart<Role>(timelineChart);

/** Sends the log from `start` on to one node. */
function publish(node: TimelineNode, to: string, start: number): Effect {
  const { reigns, log, lane } = node;
  const body: TimelineBody = { type: 'Publish', reigns, start, updates: log.slice(start) };
  return { kind: 'send', to: toLaneEntityId(lane, to), body };
}

/** Sends the master's latest update to all peers. */
function publishLast(node: TimelineNode): Effect[] {
  return getPeers(node).map((name) => publish(node, name, node.log.length - 1));
}

function getPeers({ nodes, name }: TimelineNode): string[] {
  return nodes.filter((other) => other !== name);
}

/** Asks for a node's log length by publishing no updates. */
function probePeer(node: TimelineNode, to: string): Effect {
  return publish(node, to, node.log.length);
}

function createCheckTimer(after: Micros): Effect {
  return { kind: 'timer', key: 'check', after, body: { type: 'CHECK_DUE' } };
}

/**
 * The master probes the nodes that may have missed updates. A replica checks whether to take over.
 */
function runPeriodicCheck(node: TimelineNode, now: Micros): Reaction<TimelineNode> {
  if (shouldTakeOver(node, now)) {
    const [next, effects] = takeOver(node);
    return [next, [...effects, createCheckTimer(CHECK_INTERVAL_MICROS)]];
  }
  if (node.role !== 'master') return [node, [createCheckTimer(CHECK_INTERVAL_MICROS)]];
  const peersToProbe = getPeers(node).filter(
    (name) =>
      node.spec.mastership === 'forced' || (node.confirmedLogLengths[name] ?? 0) < node.log.length,
  );
  return [
    node,
    [...peersToProbe.map((name) => probePeer(node, name)), createCheckTimer(CHECK_INTERVAL_MICROS)],
  ];
}

/**
 * Forces mastership and continues the timeline from this node's log. The old master may continue
 * too, which forks the timeline.
 */
function takeOver(node: TimelineNode): Reaction<TimelineNode> {
  const oldEpoch = getCurrentEpoch(node);
  const newEpoch = { epoch: oldEpoch.epoch + 1, master: node.name, start: node.log.length };
  const next: TimelineNode = {
    ...node,
    role: getNextRole(node.role, 'TAKEN_OVER'),
    reigns: [...node.reigns, newEpoch],
    confirmedLogLengths: {},
  };
  const data = { from: oldEpoch.master, epoch: newEpoch.epoch, start: newEpoch.start };
  return [
    next,
    [
      { kind: 'note', reason: 'masterForced', about: node.name, data },
      ...getPeers(next).map((name) => probePeer(next, name)),
    ],
  ];
}

/** Records a node's log length and republishes everything that it lacks in one message. */
function handleConfirm(
  node: TimelineNode,
  event: CurrentEvent,
  body: Extract<TimelineBody, { type: 'Confirm' }>,
): Reaction<TimelineNode> {
  // The confirmation may be late, from an epoch that has ended.
  if (node.role !== 'master' || body.epoch !== getCurrentEpoch(node).epoch) return [node, []];
  const name = getShortName(event.from);
  const length = Math.max(body.length, node.confirmedLogLengths[name] ?? 0);
  const next = { ...node, confirmedLogLengths: { ...node.confirmedLogLengths, [name]: length } };
  return [next, length < node.log.length ? [publish(node, name, length)] : []];
}

/** Handles updates or a probe from a master. */
function handlePublish(
  node: TimelineNode,
  event: CurrentEvent,
  body: Publish,
): Reaction<TimelineNode> {
  const ownEpoch = getCurrentEpoch(node);
  const senderEpoch = getCurrentEpoch(body);
  if (supersedes(ownEpoch, senderEpoch, node.nodes)) {
    // The sender does not know yet that it is no longer the master.
    return node.role === 'master'
      ? [node, [probePeer(node, getShortName(event.from))]]
      : [node, []];
  }
  const [follower, notes] = supersedes(senderEpoch, ownEpoch, node.nodes)
    ? followMaster(node, body)
    : ([node, []] as const);
  const refreshed = { ...follower, lastMasterMessageAt: event.at };
  const { length } = refreshed.log;
  const missing = body.start > length;
  if (body.updates.length > 0 && !missing) return [appendUpdates(refreshed, body), notes];
  // Requests each gap only once: the reply contains everything, and the next check retries.
  if (body.updates.length > 0 && refreshed.lengthAtRequest === length) return [refreshed, notes];
  const answer: TimelineBody = { type: 'Confirm', epoch: senderEpoch.epoch, length };
  return [
    { ...refreshed, lengthAtRequest: missing ? length : -1 },
    [...notes, { kind: 'send', to: event.from, body: answer }],
  ];
}

/** Appends the updates that this node does not have yet. */
function appendUpdates(node: TimelineNode, { start, updates }: Publish): TimelineNode {
  const newUpdates = start === node.log.length ? updates : updates.slice(node.log.length - start);
  if (newUpdates.length === 0) return node;
  return {
    ...node,
    log: node.log.append(...newUpdates),
    records: newUpdates.reduce<Records>(applyUpdate, node.records),
    lengthAtRequest: -1,
  };
}

/**
 * Follows another master and drops the updates that its history does not share, which ends the
 * fork.
 */
function followMaster(node: TimelineNode, { reigns }: Publish): Reaction<TimelineNode> {
  const sharedLength = getCommonLogLength(node, reigns);
  const dropped = node.log.length - sharedLength;
  const log = node.log.truncate(sharedLength);
  const next: TimelineNode = {
    ...node,
    role: node.role === 'master' ? getNextRole('master', 'SUPERSEDED') : node.role,
    reigns,
    log,
    records: dropped === 0 ? node.records : log.slice().reduce<Records>(applyUpdate, EMPTY_RECORDS),
    lengthAtRequest: -1,
  };
  if (dropped === 0) return [next, []];
  const data = { updates: dropped, lost: node.log.slice(sharedLength).map(formatUpdate) };
  return [next, [{ kind: 'note', reason: 'branchDropped', about: node.name, data }]];
}

function formatUpdate({ op, key, value, version }: RecordUpdate): string {
  return `${op} ${key}=${value} (version ${version})`;
}

/**
 * Interval at which the master probes nodes that have not confirmed everything. With forced
 * mastership it probes all nodes.
 */
const CHECK_INTERVAL_MICROS: Micros = 500_000;
/**
 * With forced mastership: the silence after which the first successor takes over. Each further one
 * waits two check intervals longer.
 */
const TAKEOVER_TIMEOUT_MICROS: Micros = 2_000_000;

const EMPTY_RECORDS: Records = { registers: {}, sets: {} };

/** Returns a record's version; 0 if it was never written. */
function getRecordVersion(records: Records, op: 'put' | 'add', key: string): number {
  return (op === 'put' ? records.registers[key] : records.sets[key])?.version ?? 0;
}

function applyUpdate(records: Records, { op, key, value, version }: RecordUpdate): Records {
  if (op === 'put')
    return { ...records, registers: { ...records.registers, [key]: { value, version } } };
  const elements = (records.sets[key]?.elements ?? AppendList.of()).append(value);
  return { ...records, sets: { ...records.sets, [key]: { elements, version } } };
}

/** Whether the read mode allows this replica to answer from its own copy. */
function canServeLocally(node: TimelineNode, request: LaneRequest): boolean {
  switch (node.spec.reads) {
    case 'any':
      return true;
    case 'latest':
      return false;
    case 'critical':
      return getRecordVersion(node.records, 'put', request.operation.key) >= request.seen;
  }
}

function getCurrentEpoch({ reigns }: Pick<TimelineNode, 'reigns'>): MasterEpoch {
  const last = reigns[reigns.length - 1];
  // A node is created with one epoch, and the list only grows or is replaced by a longer one.
  if (last === undefined) throw new RangeError('a timeline has a master');
  return last;
}

/**
 * The later epoch wins. Between two forks with the same number, the master that comes first in node
 * order wins.
 */
function supersedes(a: MasterEpoch, b: MasterEpoch, nodes: readonly string[]): boolean {
  if (a.epoch !== b.epoch) return a.epoch > b.epoch;
  return nodes.indexOf(a.master) < nodes.indexOf(b.master);
}

/**
 * Whether this node should take over: the master has been silent, and every earlier node in the
 * lane's order has missed its chance.
 */
function shouldTakeOver(node: TimelineNode, now: Micros): boolean {
  if (node.spec.mastership === 'fixed' || node.role === 'master') return false;
  const { master } = getCurrentEpoch(node);
  const successors = node.nodes.filter((name) => name !== master);
  const timeout =
    TAKEOVER_TIMEOUT_MICROS + successors.indexOf(node.name) * 2 * CHECK_INTERVAL_MICROS;
  return now - node.lastMasterMessageAt >= timeout;
}

/**
 * Returns the length of the log prefix shared with a node that has `otherEpochs`, which ends where
 * the epochs diverge.
 */
function getCommonLogLength(node: TimelineNode, otherEpochs: readonly MasterEpoch[]): number {
  const { reigns, log } = node;
  let sharedCount = 0;
  while (isSameEpoch(reigns[sharedCount], otherEpochs[sharedCount])) sharedCount += 1;
  const ends = [reigns[sharedCount], otherEpochs[sharedCount]].map(
    (epoch) => epoch?.start ?? log.length,
  );
  return Math.min(log.length, ...ends);
}

function isSameEpoch(a: MasterEpoch | undefined, b: MasterEpoch | undefined): boolean {
  return a !== undefined && b !== undefined && a.epoch === b.epoch && a.master === b.master;
}

/** Error text for a request that reached a node that is not, or no longer, the record's master. */
const NOT_MASTER = 'not the master of this record';

/** Staggers the checks, so that the nodes do not all run them at the same instant. */
function getFirstCheckDelay({ nodes, name }: TimelineNode): Micros {
  return (
    CHECK_INTERVAL_MICROS + Math.floor((nodes.indexOf(name) * CHECK_INTERVAL_MICROS) / nodes.length)
  );
}

function react(node: TimelineNode, event: CurrentEvent, rawBody: Body): Reaction<TimelineNode> {
  // Only clients, this lane's nodes and the node's own timers send to it.
  const body = rawBody as TimelineBody;
  switch (body.type) {
    case 'Request':
      return handleRequest(node, body);
    case 'Forward':
      return node.role === 'master'
        ? handleAtMaster(node, body.request, event.from)
        : [node, [createNotMasterResponse(body.request, event.from)]];
    case 'Answer': {
      const [relay, effects] = relayResponse(node.relay, body);
      return [relay === node.relay ? node : { ...node, relay }, effects];
    }
    case 'WRITTEN':
      return commitWrite(node, body.request, body.from);
    case 'Publish':
      return handlePublish(node, event, body);
    case 'Confirm':
      return handleConfirm(node, event, body);
    case 'CHECK_DUE':
      return runPeriodicCheck(node, event.at);
  }
}

function handleRequest(node: TimelineNode, body: LaneRequest): Reaction<TimelineNode> {
  if (node.role === 'master') return handleAtMaster(node, body, null);
  if (body.operation.op === 'get' && canServeLocally(node, body))
    return serveRead(node, body, null);
  const [relay, effects] = forwardRequest(
    node.relay,
    body,
    toLaneEntityId(node.lane, getCurrentEpoch(node).master),
  );
  return [{ ...node, relay }, effects];
}

function createNotMasterResponse(body: LaneRequest, from: EntityId | null): Effect {
  return respondVia(body, from, { ok: false, error: NOT_MASTER, certain: true });
}

function serveRead(
  node: TimelineNode,
  body: LaneRequest,
  from: EntityId | null,
): Reaction<TimelineNode> {
  const { value = null, version = 0 } = node.records.registers[body.operation.key] ?? {};
  return [node, [respondVia(body, from, { ok: true, value, version })]];
}

/** A write gets its version once it is on disk, so a crash before that undoes it. */
function handleAtMaster(
  node: TimelineNode,
  body: LaneRequest,
  from: EntityId | null,
): Reaction<TimelineNode> {
  if (body.operation.op === 'get') return serveRead(node, body, from);
  const seenRequests = acceptOnce(node.acceptedRequestNumbers, body);
  if (seenRequests === null) return [node, []];
  const next = { ...node, acceptedRequestNumbers: seenRequests };
  if (node.fsync === 0) return commitWrite(next, body, from);
  const written: TimelineBody = { type: 'WRITTEN', request: body, from };
  return [next, [createTimer(`disk/${body.id}`, node.fsync, written)]];
}

function commitWrite(
  node: TimelineNode,
  body: LaneRequest,
  from: EntityId | null,
): Reaction<TimelineNode> {
  const { operation } = body;
  if (operation.op === 'get') return serveRead(node, body, from);
  // Another node became master during the disk write.
  if (node.role !== 'master') return [node, [createNotMasterResponse(body, from)]];
  const version = getRecordVersion(node.records, operation.op, operation.key) + 1;
  const update: RecordUpdate = { ...operation, version };
  const next: TimelineNode = {
    ...node,
    log: node.log.append(update),
    records: applyUpdate(node.records, update),
  };
  // Publishes first, so that the response cannot overtake the update on the way to the client's
  // node.
  return [next, [...publishLast(next), respondVia(body, from, { ok: true, version })]];
}
