/** The single-copy protocol: one node holds the data, and the others forward requests to it. */

import { AppendList } from '../../base/kernel/appendList';
import { assert } from '../../base/kernel/assert';
import { createChart, setup } from '../../base/kernel/statechart';
import type { Body, CurrentEvent, EntityId, Micros } from '../../base/kernel/types';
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
  type LaneOperation,
  type LaneRequest,
  type LaneResponse,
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

/** The `owner` holds the data, and a `gateway` forwards requests. */
type SingleRole = 'idle' | 'owner' | 'gateway';

interface SingleNode {
  readonly lane: string;
  readonly name: string;
  /** Short name of the node that holds the data. */
  readonly owner: string;
  readonly fsync: Micros;
  /** State of the node's statechart. */
  readonly nodeRole: SingleRole;
  readonly data: SingleData;
  /** Forwarded requests that await a response. Volatile. */
  readonly relay: RelayTable;
  readonly acceptedRequestNumbers: AcceptedRequests;
}

interface SingleData {
  /** Number of writes so far, which is the version of the last one. */
  readonly version: number;
  readonly registers: Readonly<Record<string, VersionedValue>>;
  readonly sets: Readonly<Record<string, AppendList<string>>>;
}

interface VersionedValue {
  readonly value: string;
  readonly version: number;
}

type SingleBody =
  | LaneRequest
  | RelayBody
  /** A write has reached the disk. `from` is the forwarding node, or null for a local client. */
  | { readonly type: 'WRITTEN'; readonly request: LaneRequest; readonly from: EntityId | null };

const singleNode: NodeProcess<SingleNode> = {
  start(node) {
    const event = node.name === node.owner ? 'HOLDS_DATA' : 'HOLDS_NOTHING';
    return [{ ...node, nodeRole: getNextRole('idle', event) }, []];
  },
  react,
  crash: (node) => ({ ...node, relay: {} }),
};

/** One node holds the data. All others reach it over the network or not at all. */
export const singleProtocol: Protocol<'single', ProcessState<SingleNode>> = {
  kind: 'single',
  createNode({ lane, name, nodes, fsync }) {
    const [owner] = nodes;
    assert(owner !== undefined, 'a lane has a first node');
    return createStoppedProcess<SingleNode>({
      lane,
      name,
      owner,
      fsync,
      nodeRole: 'idle',
      data: EMPTY_DATA,
      relay: {},
      acceptedRequestNumbers: {},
    });
  },
  component: withLifecycle(singleNode),
  status: ({ status }) => status,
  replica({ inner, status }, key) {
    const cell = inner.data.registers[key];
    return {
      role: inner.nodeRole,
      leads: status === 'running' && inner.nodeRole === 'owner',
      term: null,
      values: cell === undefined ? [] : [cell.value],
    };
  },
  actors: getSingleActors,
  elements: ({ inner }, key) => inner.data.sets[key] ?? [],
};

function getSingleActors({ status, inner }: ProcessState<SingleNode>): readonly EntityStatechart[] {
  const { nodeRole, owner, data, relay } = inner;
  return [
    createLaneActor({
      definition: singleChart.definition,
      value: status === 'running' ? nodeRole : null,
      context: inner,
      fields: [
        { name: 'duty', value: nodeRole },
        { name: 'owner', value: owner },
        { name: 'version', value: data.version },
        { name: 'relay', value: Object.keys(relay).length },
      ],
      triggers: { HOLDS_DATA: 'start', HOLDS_NOTHING: 'start' },
    }),
    ...(status === 'running' ? getRelayActors(relay) : []),
  ];
}

/** A node's role is fixed at startup, because no other node could take over the data. */
const definition = setup({
  types: { events: {} as { type: 'HOLDS_DATA' } | { type: 'HOLDS_NOTHING' } },
}).createMachine({
  id: 'single',
  initial: 'idle',
  states: {
    idle: { on: { HOLDS_DATA: 'owner', HOLDS_NOTHING: 'gateway' } },
    owner: {},
    gateway: {},
  },
});

export const singleChart = createChart<unknown, { readonly type: string }>(definition);

const getNextRole = memoizeChart<SingleRole>(singleChart);

function react(node: SingleNode, event: CurrentEvent, rawBody: Body): Reaction<SingleNode> {
  // Only clients, this lane's nodes and the node's own timers send to it.
  const body = rawBody as SingleBody;
  switch (body.type) {
    case 'Request':
      return node.nodeRole === 'owner'
        ? handleAtOwner(node, body, null)
        : forwardToOwner(node, body);
    case 'Forward':
      return handleAtOwner(node, body.request, event.from);
    case 'Answer': {
      const [relay, effects] = relayResponse(node.relay, body);
      return [relay === node.relay ? node : { ...node, relay }, effects];
    }
    case 'WRITTEN':
      return executeAndRespond(node, body.request, body.from);
  }
}

function forwardToOwner(node: SingleNode, request: LaneRequest): Reaction<SingleNode> {
  const [relay, effects] = forwardRequest(
    node.relay,
    request,
    toLaneEntityId(node.lane, node.owner),
  );
  return [{ ...node, relay }, effects];
}

/** A write is applied and answered once it is on disk, so a crash before that undoes it. */
function handleAtOwner(
  node: SingleNode,
  request: LaneRequest,
  from: EntityId | null,
): Reaction<SingleNode> {
  if (request.operation.op === 'get') return executeAndRespond(node, request, from);
  const seenRequests = acceptOnce(node.acceptedRequestNumbers, request);
  if (seenRequests === null) return [node, []];
  const next = { ...node, acceptedRequestNumbers: seenRequests };
  if (node.fsync === 0) return executeAndRespond(next, request, from);
  const body: SingleBody = { type: 'WRITTEN', request, from };
  return [next, [createTimer(`disk/${request.id}`, node.fsync, body)]];
}

function executeAndRespond(
  node: SingleNode,
  request: LaneRequest,
  from: EntityId | null,
): Reaction<SingleNode> {
  const [data, result] = applyOperation(node.data, request.operation);
  const next = data === node.data ? node : { ...node, data };
  return [next, [respondVia(request, from, result)]];
}

const EMPTY_DATA: SingleData = { version: 0, registers: {}, sets: {} };

type OperationResult = Pick<LaneResponse, 'ok' | 'value' | 'version'>;

/** Returns the data after an operation, and its result. */
function applyOperation(
  data: SingleData,
  operation: LaneOperation,
): readonly [SingleData, OperationResult] {
  const version = data.version + 1;
  const { key } = operation;
  switch (operation.op) {
    case 'get': {
      const cell = data.registers[key];
      return [data, { ok: true, value: cell?.value ?? null, version: cell?.version ?? 0 }];
    }
    case 'put': {
      const registers = { ...data.registers, [key]: { value: operation.value, version } };
      return [
        { ...data, version, registers },
        { ok: true, value: null, version },
      ];
    }
    case 'add': {
      const set = (data.sets[key] ?? AppendList.of()).append(operation.value);
      const sets = { ...data.sets, [key]: set };
      return [
        { ...data, version, sets },
        { ok: true, value: null, version },
      ];
    }
  }
}
