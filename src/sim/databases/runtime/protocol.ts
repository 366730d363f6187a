/**
 * The interface between the consistency cluster and its replication protocols. A protocol is one
 * file or one folder. In a folder, the index implements this interface, and other modules hold the
 * state and messages, the pure rules and statecharts, and the node's event handling.
 */

import { type Chart, createChart, memoizeTransitions, setup } from '../../base/kernel/statechart';
import type {
  Body,
  Component,
  CurrentEvent,
  Effect,
  EntityId,
  Micros,
} from '../../base/kernel/types';
import type { ProtocolSpec } from '../../kube/config/consistencySpec';
import type { EntityStatechart } from '../../kube/contract/contract';
import type { RequestLevel } from '../requestOptions';
import type { ReadMode } from '../settings';
import { createLaneActor } from './actor';

/** A node's configuration at the start of the run. */
export interface NodeSetup<K extends ProtocolSpec['kind'] = ProtocolSpec['kind']> {
  /** Entity ID with the lane and the node's short name, such as `lab/etcd/n1`. */
  readonly id: EntityId;
  readonly lane: string;
  /** Short name, which is also used to break ties. */
  readonly name: string;
  /**
   * Short names of all nodes of the lane, in order. The first starts as leader, primary or master.
   */
  readonly nodes: readonly string[];
  readonly spec: Extract<ProtocolSpec, { kind: K }>;
  readonly seed: number;
  /** Offset of this node's wall clock from virtual time; negative if it is behind. */
  readonly clockOffset: Micros;
  /** Duration of a write to this node's disk. */
  readonly fsync: Micros;
}

/** A client operation. A key holds either a register (`put`, `get`) or a set (`add`). */
export type LaneOperation =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'add'; readonly key: string; readonly value: string };

/** A client's request to its node. */
export interface LaneRequest extends RequestLevel {
  readonly type: 'Request';
  /** Unique in the run: `lab/etcd/c1#4`. */
  readonly id: string;
  readonly client: EntityId;
  readonly operation: LaneOperation;
  /** The highest version in any response that this client has received; 0 if none. */
  readonly seen: number;
}

/** A node's response to a client. */
export interface LaneResponse {
  readonly type: 'Response';
  readonly id: string;
  readonly ok: boolean;
  /**
   * The register's value, with unmerged siblings joined by `|`. Null for a write or a key that was
   * never written.
   */
  readonly value: string | null;
  /** Exact error text; '' on success. */
  readonly error: string;
  /** With an error: true if the operation certainly had no effect and never will. */
  readonly certain: boolean;
  /** Version of the value read or written, for session guarantees; 0 if the protocol has none. */
  readonly version: number;
}

/** Switches the read mode that a lane's clients request. */
export interface ReadsBody {
  readonly type: 'READS';
  readonly mode: ReadMode;
}

/** How many replicas a key has, and how many must answer a read and a write. */
export interface Quorums {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** Creates the effect that responds to a client. */
export function respondToRequest(
  request: Pick<LaneRequest, 'id' | 'client'>,
  fields: Partial<Omit<LaneResponse, 'type' | 'id'>> & { readonly ok: boolean },
): Effect {
  const body: LaneResponse = {
    type: 'Response',
    id: request.id,
    value: null,
    error: '',
    certain: false,
    version: 0,
    ...fields,
  };
  return { kind: 'send', to: request.client, body };
}

/** A node's next state and effects for one input. */
export type Reaction<S> = readonly [S, readonly Effect[]];

/** A node's process as its protocol implements it. `withLifecycle` handles crashes and pauses. */
export interface NodeProcess<S> {
  /** Starts the process, for the first time or after a crash, and sets its timers. */
  start(state: S, event: CurrentEvent): Reaction<S>;
  /** Handles a client request, a peer's message or one of the node's timers. */
  react(state: S, event: CurrentEvent, body: Body): Reaction<S>;
  /** Returns the state that survives a crash. All timers are canceled. */
  crash(state: S, event: CurrentEvent): S;
  /** Fires an event that `actors` marks as fireable; absent if there is none. */
  fire?(state: S, event: CurrentEvent, fired: FireBody): Reaction<S>;
}

/** View of one replica. */
export interface ReplicaView {
  /**
   * The state of the node's statechart: `leader`, `follower`, `primary`, `replica`, `prepared`, …
   */
  readonly role: string;
  /** Whether the node believes that writes currently go through it. */
  readonly leads: boolean;
  /** Term, ballot or epoch; null if the protocol has none. */
  readonly term: number | null;
  /** The key's values in this replica's own copy. Several values are siblings or conflicts. */
  readonly values: readonly string[];
  /** A newer value that is in the replica's log, but not applied yet. */
  readonly logged?: string;
  /** Number of losing revisions or extra unmerged siblings; absent if the protocol has none. */
  readonly conflicts?: number;
  /**
   * False if this node is not a replica of the key and has no copy to compare; absent if it is one.
   */
  readonly owns?: boolean;
  /** Values of the key that the node holds for other nodes; absent if the protocol has no hints. */
  readonly hinted?: readonly string[];
}

/** A replication protocol. */
export interface Protocol<K extends ProtocolSpec['kind'], S = unknown> {
  readonly kind: K;
  /** Creates a node that has not started yet. */
  createNode(setup: NodeSetup<K>): S;
  /**
   * Handles START, STOP, PAUSE, RESUME and all other events. `withLifecycle` builds it from a
   * `NodeProcess`.
   */
  readonly component: Component<S>;
  readonly status: (state: S) => 'running' | 'stopped' | 'paused';
  replica(state: S, key: string, now: Micros): ReplicaView;
  /**
   * Returns the statecharts inside the node, its own first. They have no state while it is not
   * running.
   */
  actors(state: S, now: Micros): readonly EntityStatechart[];
  /** Returns the elements of the set under `key` in this replica's own copy. */
  elements(state: S, key: string): Iterable<string>;
  /** Gets and sets a node's read mode; absent if the protocol has only one. */
  readonly reads?: {
    readonly of: (state: S) => ReadMode;
    readonly with: (state: S, mode: ReadMode) => S;
  };
  /** Gets and sets a node's quorums; absent if the protocol has none to choose. */
  readonly quorums?: {
    readonly of: (state: S) => Quorums;
    readonly with: (state: S, quorums: Partial<Quorums>) => S;
  };
  /**
   * Creates the lane's other entities, such as sentinels, with their short names and initial
   * states.
   */
  readonly createOtherEntities?: (
    setups: readonly NodeSetup<K>[],
  ) => readonly { readonly name: string; readonly state: S }[];
}

export function toLaneEntityId(lane: string, name: string): EntityId {
  return `lab/${lane}/${name}`;
}

/** Returns `n1` for `lab/etcd/n1`. */
export function getShortName(id: EntityId): string {
  return id.slice(id.lastIndexOf('/') + 1);
}

/** An event sent to a statechart in some state. The state may have no transition for it. */
export interface ChartTransition {
  readonly of: ChartKind;
  readonly chartId: string;
  readonly from: string;
  readonly event: string;
}

/**
 * Whether a statechart belongs to a process or to a single request. There are few of the former and
 * many of the latter.
 */
type ChartKind = 'process' | 'request';

/** The list that receives statechart transitions; null if they are not being recorded. */
let transitionSink: ChartTransition[] | null = null;

/**
 * Records all statechart transitions in `sink` until it is called with null. This does not affect
 * the simulation; it lets the caller find out how the statecharts reached their states.
 */
export function setTransitionSink(sink: ChartTransition[] | null): void {
  transitionSink = sink;
}

/**
 * Caches a statechart's transitions, because each costs tens of microseconds and every message
 * takes one. Use it only for charts whose guards read nothing but the event's name and that have no
 * actions.
 */
export function memoizeChart<V extends string>(
  chart: Chart<unknown, { readonly type: string }>,
  of: ChartKind = 'process',
): (value: V, event: string) => V {
  const getNextState = memoizeTransitions<V, string>(chart);
  const chartId = chart.definition.id;
  return (value, event) => {
    transitionSink?.push({ of, chartId, from: value, event });
    return getNextState(value, event);
  };
}

/**
 * A node that cannot serve a request forwards it and relays the response. There is no timeout: a
 * request lost to a partition is never answered, and its client gives up.
 */
export type RelayBody =
  | { readonly type: 'Forward'; readonly request: LaneRequest }
  | { readonly type: 'Answer'; readonly client: EntityId; readonly response: LaneResponse };

/** Statechart of one forwarded request. */
const definition = setup({
  types: { events: {} as { type: 'FORWARD' } | { type: 'ANSWER' } },
}).createMachine({
  id: 'operation',
  initial: 'received',
  states: {
    received: { on: { FORWARD: 'forwarded' } },
    forwarded: { on: { ANSWER: 'done' } },
    done: { type: 'final' },
  },
});

export const operationChart = createChart<unknown, { readonly type: string }>(definition);

type RelayStage = 'received' | 'forwarded' | 'done';
const getNextRelayStage = memoizeChart<RelayStage>(operationChart, 'request');

interface ForwardedRequest {
  readonly id: string;
  readonly stage: RelayStage;
}

/** The requests that a node has forwarded, by client. A client has at most one open request. */
export type RelayTable = Readonly<Record<EntityId, ForwardedRequest>>;

/** Forwards a request to `to`. Any older request of the same client will no longer be answered. */
export function forwardRequest(
  relay: RelayTable,
  request: LaneRequest,
  to: EntityId,
): Reaction<RelayTable> {
  const body: RelayBody = { type: 'Forward', request };
  const stage = getNextRelayStage('received', 'FORWARD');
  return [{ ...relay, [request.client]: { id: request.id, stage } }, [{ kind: 'send', to, body }]];
}

/** Relays a response to its client, unless the request is no longer pending. */
export function relayResponse(
  relay: RelayTable,
  { client, response }: Extract<RelayBody, { type: 'Answer' }>,
): Reaction<RelayTable> {
  const open = relay[client];
  if (open === undefined || open.id !== response.id) return [relay, []];
  if (getNextRelayStage(open.stage, 'ANSWER') !== 'done') return [relay, []];
  const { [client]: _answered, ...rest } = relay;
  return [rest, [{ kind: 'send', to: client, body: response }]];
}

/** Returns a statechart actor for each forwarded request. */
export function getRelayActors(relay: RelayTable): readonly EntityStatechart[] {
  return Object.entries(relay).map(([client, forwarded]) =>
    createLaneActor({
      definition: operationChart.definition,
      request: forwarded.id,
      value: forwarded.stage,
      context: forwarded,
      fields: [
        { name: 'stage', value: forwarded.stage },
        { name: 'client', value: client.slice(client.lastIndexOf('/') + 1) },
      ],
    }),
  );
}

/** The highest request number accepted from each client. */
export type AcceptedRequests = Readonly<Record<EntityId, number>>;

/** Returns 4 for `lab/etcd/c1#4`. */
function getRequestNumber({ id }: Pick<LaneRequest, 'id'>): number {
  return Number(id.slice(id.indexOf('#') + 1));
}

/**
 * Records a request as accepted. Returns null if it, or a later request of the same client, was
 * accepted before. The network may duplicate or reorder messages, and a write must not happen
 * twice.
 */
export function acceptOnce(
  accepted: AcceptedRequests,
  request: LaneRequest,
): AcceptedRequests | null {
  const number = getRequestNumber(request);
  if (number <= (accepted[request.client] ?? -1)) return null;
  return { ...accepted, [request.client]: number };
}

const DEFAULT_RESPONSE_FIELDS = { value: null, error: '', certain: false, version: 0 } as const;

/** Responds to a request: directly to its client, or through the forwarding node `from`. */
export function respondVia(
  request: LaneRequest,
  from: EntityId | null,
  fields: Partial<Omit<LaneResponse, 'type' | 'id'>> & { readonly ok: boolean },
): Effect {
  const { id, client } = request;
  if (from === null) return respondToRequest(request, fields);
  const response: LaneResponse = { ...DEFAULT_RESPONSE_FIELDS, ...fields, type: 'Response', id };
  const body: RelayBody = { type: 'Answer', client, response };
  return { kind: 'send', to: from, body };
}

/** A statechart event that the viewer fires manually. */
export interface FireBody {
  readonly type: 'FIRE';
  /** ID of the statechart and of the request that it handles; null for the entity's own chart. */
  readonly machine: string | null;
  readonly request: string | null;
  readonly event: string;
}
