import type { Effect, EntityId, Micros, Occurrence } from '../../kernel/types';
import type { Ask, Shell, Told } from '../etcd/ctl/dialogues';
import type { AtEndpoint } from '../etcd/ctl/printAnswer';
import type { CtlCall } from '../etcd/ctl/types';
import type { LocalRequest, Store, WatchResponseBody } from '../etcd/kv/types';
import type { WatchEvent } from '../etcd/mvcc/compact';
import type { Consistency, Operation, Release, ResponseBody } from '../etcd/types';

/** A client of etcd: single requests on command, and a load of its own. */

/** The client in whose name a viewer acts; no scenario need name it. */
export const HAND = 'you';

/** `unknown`: a write that may or may not have happened. */
export type Settled = 'ok' | 'failed' | 'unknown';
export type Outcome = 'waiting' | Settled;

/** The working copy of one reaction. */
export interface ClientTurn {
  readonly event: Occurrence;
  readonly client: { -readonly [K in keyof ClientState]: ClientState[K] };
  readonly effects: Effect[];
}

export interface ClientOperation {
  readonly number: number;
  readonly label: string;
  /** A single request; null = a command of etcdctl. */
  readonly operation: Operation | null;
  readonly to: EntityId;
  readonly sentAt: Micros;
  /** When the client gives up; null = it waits for the server's own answer. */
  readonly deadline: Micros | null;
  /** How often it has been sent again. */
  readonly retries: number;
  /** gRPC's code of its error; '' = there is none, or it is the client's own. */
  readonly code: string;
  readonly outcome: Outcome;
  readonly answeredAt: Micros | null;
  /** The value read, or the error's exact text. */
  readonly text: string;
  /** True when the client's own loop sent it. */
  readonly looped: boolean;
}

/** A process of etcdctl. */
export interface Command {
  /** That of its operation. */
  readonly number: number;
  readonly label: string;
  readonly call: CtlCall;
  readonly shell: Shell;
  /** --command-timeout in microseconds, and when it is over; null = it waits for the server's own answer. */
  readonly timeout: Micros | null;
  readonly deadline: Micros | null;
  /** The member that has let it in; '' = none has yet. */
  readonly to: EntityId;
  readonly told: readonly Told[];
  /** What it waits for. */
  readonly step: 'ask' | 'restore' | 'watch' | 'hold';
  readonly asked: readonly Question[];
  /** Requests so far. */
  readonly sent: number;
  /** Its lease has ended. */
  readonly isExpired: boolean;
}

/** One request of a command, until all of its step are answered. */
export interface Question extends Ask {
  readonly id: string;
  readonly since: Micros;
  /** It waits for an endpoint to let it in. */
  readonly isDialling: boolean;
  readonly retries: number;
  readonly heard: Omit<AtEndpoint, 'endpoint'> | null;
}

/** A lease that is renewed again and again. */
export interface KeepAlive {
  readonly lease: number;
  readonly to: EntityId;
  /** Where it goes on when `to` says nothing. */
  readonly endpoints: readonly string[];
  /** The request on its way; '' = it is answered. */
  readonly request: string;
  /** Of a lock or an election: its command, and when it takes the lease for lost unless it hears otherwise. */
  readonly session?: { readonly command: number; readonly until: Micros };
}

export interface ClientState {
  readonly release: Release;
  readonly commands: readonly Command[];
  /** Saved databases by their names. */
  readonly files: readonly { readonly name: string; readonly store: Store }[];
  readonly spec: ClientSpec;
  /** Members to take turns with when the spec says `any`. */
  readonly members: readonly string[];
  /** Number of requests sent so far. */
  readonly sent: number;
  /** Requests of the loop so far: the next value to write. */
  readonly looped: number;
  readonly waiting: readonly ClientOperation[];
  /** The newest finished ones, oldest first, 16 at the most. */
  readonly done: readonly ClientOperation[];
  readonly watches: readonly ClientWatch[];
  readonly keepAlives: readonly KeepAlive[];
  readonly counts: { readonly ok: number; readonly failed: number; readonly unknown: number };
}

/** A watch as its client knows it. */
export interface ClientWatch {
  readonly number: number;
  readonly request: Extract<LocalRequest, { op: 'watch' }>;
  readonly to: EntityId;
  /** The members at which it may go on. */
  readonly members: readonly string[];
  /** Nobody has named them: they are all founders. */
  readonly isRoaming?: boolean;
  /** The command that waits for its first change. */
  readonly command?: number;
  /** Name of the present stream; another connection is another one. */
  readonly stream: string;
  readonly state: 'opening' | 'open' | 'canceled';
  /** The first revision that has not been heard; 0 = from whatever is newest. */
  readonly next: number;
  /** Messages heard on this stream. */
  readonly heard: number;
  /** Of the store, as the member last said. */
  readonly revision: number;
  /** Of the newest event; 0 = none yet. */
  readonly delivered: number;
  /** The newest, 64 at the most. */
  readonly events: readonly WatchEvent[];
  readonly count: number;
  /** Verbatim; '' = none. */
  readonly error: string;
}

/** Sends an operation; a watch is one that does not end. */
interface SendBody {
  readonly type: 'SEND';
  readonly operation: Operation;
  readonly to: EntityId;
  readonly timeout: Micros | null;
}

export type ClientBody =
  | SendBody
  | {
      readonly type: 'ETCDCTL';
      readonly command: string;
      readonly member: string;
      readonly timeout: Micros | null;
    }
  | { readonly type: 'START' }
  | { readonly type: 'LOOP' }
  | { readonly type: 'GIVE_UP'; readonly number: number }
  /** A request is sent again. */
  | { readonly type: 'AGAIN'; readonly id: string }
  /** Nobody listens at the member to which a request went. */
  | { readonly type: 'REFUSED'; readonly id: string }
  | { readonly type: 'QUIT'; readonly signal: 'KILL' | 'INT' }
  | { readonly type: 'PING'; readonly number: number; readonly sent: boolean }
  | { readonly type: 'KEEP_ALIVE'; readonly lease: number }
  | WatchResponseBody
  | ResponseBody;

/** A client that sends by itself; single requests come from the timeline. */
export interface ClientSpec {
  readonly name: string;
  /** Member short name, or `leader`, or `any` (round robin). */
  readonly member: string;
  readonly loop: 'open' | 'closed' | 'none';
  /** Open: time between requests. Closed: pause after an answer. */
  readonly every: Micros;
  readonly start: Micros;
  readonly stop: Micros | null;
  readonly op: 'put' | 'get';
  readonly key: string;
  readonly consistency: Consistency;
  /** null = the client waits for the server's own answer. */
  readonly timeout: Micros | null;
}

/** What a client has running besides single requests: a watch, a lease that it keeps alive, a lock that it holds. */
export interface RunningView {
  /** Unique at the client, and stays with it from one connection to the next. */
  readonly id: string;
  /** As one would type it behind `etcdctl`. */
  readonly label: string;
  readonly member: string;
  readonly state: 'opening' | 'open' | 'ended';
  /** Changes that a watch has heard, and the revision of the newest; 0 = none. */
  readonly heard: number;
  readonly revision: number;
  /** Why it has ended, verbatim; '' = it has not, or by the client's own will. */
  readonly error: string;
}

export interface ClientView {
  readonly kind: 'client';
  readonly id: string;
  readonly name: string;
  readonly operations: readonly OperationView[];
  readonly counts: { readonly ok: number; readonly failed: number; readonly unknown: number };
  /** Empty unless it uses etcdctl. */
  readonly running: readonly RunningView[];
  /** It has no part in this scene: what it once wrote is drawn, it is not. */
  readonly isAside?: true;
}

/** The newest 16 operations at the most. */
export interface OperationView {
  readonly id: number;
  /** `put x=1`, `get x`. */
  readonly label: string;
  readonly member: string;
  readonly sentAt: number;
  readonly outcome: 'waiting' | 'ok' | 'failed' | 'unknown';
  readonly answeredAt: number | null;
  /** The value read, or the error's exact text. */
  readonly text: string;
}

/** A request; times in virtual microseconds. */
export interface Asked {
  readonly client: string;
  readonly label: string;
  readonly member: string;
  readonly sentAt: number;
}
export interface Answer extends Asked {
  /** Of the trace: the one in which the client heard, or gave up. */
  readonly event: number;
  readonly at: number;
  readonly outcome: Settled;
  readonly text: string;
}
