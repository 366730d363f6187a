import { type Chart, chart, setup } from '../../../kernel/machine';
import type { Body, Component, Effect, EntityId, Micros, Occurrence } from '../../../kernel/types';
import type { InnerChart } from '../../contract';
import type { ProtocolSpec, ReadMode } from '../types';
import { actor } from './actor';

/**
 * What every replication protocol of the laboratory is to the world around it. A protocol is one
 * file or one folder under `protocols/`: there `index.ts` has this interface, `types.ts` state and messages,
 * `rules.ts` pure decisions and the statecharts, `node.ts` what a node does.
 */

/** Where a node stands when the run begins. */
export interface NodeSetup<K extends ProtocolSpec['kind'] = ProtocolSpec['kind']> {
  /** `lab/etcd/n1`: the lane, then the node's short name. */
  readonly id: EntityId;
  readonly lane: string;
  /** Short name; ties are broken by it. */
  readonly name: string;
  /** Short names of all nodes of the lane, in order; the first leads, is primary or master at the start. */
  readonly nodes: readonly string[];
  readonly spec: Extract<ProtocolSpec, { kind: K }>;
  readonly seed: number;
  /** What this node's wall clock is ahead of virtual time; negative = behind. */
  readonly clockOffset: Micros;
  /** How long a write to this node's disk takes. */
  readonly fsync: Micros;
}

/** What a client wants. A key holds either a register (`put`, `get`) or a set (`add`). */
export type LabOperation =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'add'; readonly key: string; readonly value: string };

/** A request of a client to the node beside it. */
export interface LabRequest {
  readonly type: 'Request';
  /** Unique in the run: `lab/etcd/c1#4`. */
  readonly id: string;
  readonly client: EntityId;
  readonly operation: LabOperation;
  /** The highest version this client has seen, as its last answer said; 0 = nothing yet. */
  readonly seen: number;
}

/** The answer. */
export interface LabResponse {
  readonly type: 'Response';
  readonly id: string;
  readonly ok: boolean;
  /** The register read (null = never written), several values that nobody has merged joined by `|`, or null. */
  readonly value: string | null;
  /** Verbatim error; '' when ok. */
  readonly error: string;
  /** With an error: the operation certainly had and will have no effect. */
  readonly certain: boolean;
  /** Version of what was read or written, for session guarantees; 0 = the protocol has none. */
  readonly version: number;
}

/** From now on the clients of a lane ask for this kind of read. */
export interface ReadsBody {
  readonly type: 'READS';
  readonly mode: ReadMode;
}

/** The effect that answers a client. */
export function respond(
  request: Pick<LabRequest, 'id' | 'client'>,
  answer: Partial<Omit<LabResponse, 'type' | 'id'>> & { readonly ok: boolean },
): Effect {
  const body: LabResponse = {
    type: 'Response',
    id: request.id,
    value: null,
    error: '',
    certain: false,
    version: 0,
    ...answer,
  };
  return { kind: 'send', to: request.client, body };
}

/** What a node does about one input. */
export type Reaction<S> = readonly [S, readonly Effect[]];

/** A node's process as its protocol sees it; crashes and pauses are `life.ts`'s business. */
export interface NodeProcess<S> {
  /** The process starts, for the first time or on what a crash has left: arm the timers. */
  start(state: S, event: Occurrence): Reaction<S>;
  /** A client's request, a message of a peer, or a timer of its own. */
  react(state: S, event: Occurrence, body: Body): Reaction<S>;
  /** What a crash leaves of the state. Timers are void afterwards. */
  crash(state: S, event: Occurrence): S;
  /** Sets off by hand what `actors` calls fireable; absent = nothing is. */
  fire?(state: S, event: Occurrence, what: FireBody): Reaction<S>;
}

/** One replica as the bystander sees it. */
interface ReplicaView {
  /** The word of the node's statechart: `leader`, `follower`, `primary`, `replica`, `prepared`, … */
  readonly role: string;
  /** Whether it is the one that writes go through now, as it believes itself. */
  readonly leads: boolean;
  /** Term, ballot or epoch; null = the protocol has none. */
  readonly term: number | null;
  /** What a read of the key would find in this replica's own copy; several = siblings or conflicts. */
  readonly values: readonly string[];
  /** Losing revisions or further siblings that nobody has merged; absent = the protocol has none. */
  readonly conflicts?: number;
  /** false = the key has its replicas elsewhere, and this node keeps no copy to compare; absent = it has one. */
  readonly owns?: boolean;
  /** What it keeps of the key for other nodes; absent = the protocol has no hints. */
  readonly hinted?: readonly string[];
}

/** A protocol in the list of all protocols. */
export interface Protocol<K extends ProtocolSpec['kind'], S = unknown> {
  readonly kind: K;
  /** A node before it has started. */
  found(setup: NodeSetup<K>): S;
  /** Reacts to START, STOP, PAUSE, RESUME and everything else; `living` makes it from a `NodeProcess`. */
  readonly component: Component<S>;
  readonly status: (state: S) => 'running' | 'stopped' | 'paused';
  replica(state: S, key: string, now: Micros): ReplicaView;
  /** The statecharts that run inside it, its own first; while it does not run they are in no state. */
  actors(state: S, now: Micros): readonly InnerChart[];
  /** Elements of the set under `key` that a read of this replica's own copy would find. */
  elements(state: S, key: string): Iterable<string>;
  /** What kind of read a node answers its clients with; absent = there is only one. */
  readonly reads?: {
    readonly of: (state: S) => ReadMode;
    readonly with: (state: S, mode: ReadMode) => S;
  };
  /** Further entities of the lane that are no nodes, such as watchers: short name and first state. */
  readonly others?: (
    setups: readonly NodeSetup<K>[],
  ) => readonly { readonly name: string; readonly state: S }[];
}

/** The entity of a lane. */
export function peer(lane: string, name: string): EntityId {
  return `lab/${lane}/${name}`;
}

/** `n1` of `lab/etcd/n1`. */
export function shortName(id: EntityId): string {
  return id.slice(id.lastIndexOf('/') + 1);
}

/** A step of a chart that was asked for: machine, state, event. Not every event is known in every state. */
export interface Turn {
  readonly of: Kind;
  readonly machine: string;
  readonly from: string;
  readonly event: string;
}

/** Whether a chart is that of a process, or that of one request: there are few of the one, many of the other. */
type Kind = 'process' | 'request';

/** Who hears of the steps that charts take; null = nobody. */
let heard: Turn[] | null = null;

/**
 * Has `list` told every step that charts take from now on, until it is called with null. What happens does not
 * depend on it: it is for whoever runs a world and wants to know how its machines came to where they are.
 */
export function hearTurns(list: Turn[] | null): void {
  heard = list;
}

/**
 * A chart's answers, each asked for once. Only for charts whose guards read nothing but the event's name and
 * whose actions are empty: a step of a chart costs tens of microseconds, and every message takes one.
 */
export function remember<V extends string>(
  chart: Chart<unknown, { readonly type: string }>,
  of: Kind = 'process',
): (value: V, event: string) => V {
  const known = new Map<string, V>();
  const machine = chart.machine.id;
  return (value, event) => {
    heard?.push({ of, machine, from: value, event });
    const key = `${value} ${event}`;
    let next = known.get(key);
    if (next === undefined) {
      // The states of a flat chart are words, and the caller names them in V.
      next = chart.transition({ value, context: undefined }, { type: event })[0].value as V;
      known.set(key, next);
    }
    return next;
  };
}

/**
 * A node that cannot answer its client itself passes the request on to the node that can, and hands the answer
 * back. There is no time-out for that: a request whose way is cut is never answered, and its client gives up.
 */
export type RelayBody =
  | { readonly type: 'Forward'; readonly request: LabRequest }
  | { readonly type: 'Answer'; readonly client: EntityId; readonly response: LabResponse };

/** One request of a client whose node cannot answer it. */
const machine = setup({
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

const operationChart = chart<unknown, { readonly type: string }>(machine);

type Stage = 'received' | 'forwarded' | 'done';
const stageAfter = remember<Stage>(operationChart, 'request');

interface Forwarded {
  readonly id: string;
  readonly stage: Stage;
}

/** What a node has passed on, by client: a client has one request under way at most. */
export type Relay = Readonly<Record<EntityId, Forwarded>>;

/** Passes a request on to `to`. An older request of the same client is answered by nobody any more. */
export function forward(relay: Relay, request: LabRequest, to: EntityId): Reaction<Relay> {
  const body: RelayBody = { type: 'Forward', request };
  const stage = stageAfter('received', 'FORWARD');
  return [{ ...relay, [request.client]: { id: request.id, stage } }, [{ kind: 'send', to, body }]];
}

/** Hands an answer to the client, unless nobody waits for it. */
export function handBack(
  relay: Relay,
  { client, response }: Extract<RelayBody, { type: 'Answer' }>,
): Reaction<Relay> {
  const open = relay[client];
  if (open === undefined || open.id !== response.id) return [relay, []];
  if (stageAfter(open.stage, 'ANSWER') !== 'done') return [relay, []];
  const { [client]: _answered, ...rest } = relay;
  return [rest, [{ kind: 'send', to: client, body: response }]];
}

/** The requests that a node has passed on, each with its chart. */
export function relayActors(relay: Relay): readonly InnerChart[] {
  return Object.entries(relay).map(([client, forwarded]) =>
    actor({
      machine: operationChart.machine,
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

/** Highest request number that was accepted from each client. */
export type Heard = Readonly<Record<EntityId, number>>;

/** Number of a request among its client's: 4 of `lab/etcd/c1#4`. */
function requestNumber({ id }: Pick<LabRequest, 'id'>): number {
  return Number(id.slice(id.indexOf('#') + 1));
}

/**
 * Notes that a request was accepted; null = it was accepted before, or a later one of the same client was. The
 * network may double a message or let one overtake another, and a write must not happen twice.
 */
export function hearOnce(heard: Heard, request: LabRequest): Heard | null {
  const number = requestNumber(request);
  if (number <= (heard[request.client] ?? -1)) return null;
  return { ...heard, [request.client]: number };
}

const NOTHING = { value: null, error: '', certain: false, version: 0 } as const;

/** The effect that answers a request: to its client, or to the node `from` that has passed it on. */
export function answerTo(
  request: LabRequest,
  from: EntityId | null,
  answer: Partial<Omit<LabResponse, 'type' | 'id'>> & { readonly ok: boolean },
): Effect {
  const { id, client } = request;
  if (from === null) return respond(request, answer);
  const response: LabResponse = { ...NOTHING, ...answer, type: 'Response', id };
  const body: RelayBody = { type: 'Answer', client, response };
  return { kind: 'send', to: from, body };
}

/** An event of a statechart that the viewer sets off by hand. */
export interface FireBody {
  readonly type: 'FIRE';
  /** Id of the machine, and the request that it deals with; null = the entity's own. */
  readonly machine: string | null;
  readonly request: string | null;
  readonly event: string;
}
