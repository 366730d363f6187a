/**
 * Types of the simulated etcd client, which sends single requests on command and can generate its
 * own load.
 */

import type { Body, CurrentEvent, Effect, EntityId, Micros } from '../../base/kernel/types';
import type { ClientSpec } from '../../kube/config/etcdSpec';
import type { WatchEvent } from '../../kube/etcd-api/compact';
import type { Operation, ResponseBody } from '../../kube/etcd-api/messages';
import type { EtcdRelease } from '../../kube/etcd-api/release';
import type { KvStore, LocalRequest, WatchResponseBody } from '../../kube/etcd-api/requests';
import type { OutputLine } from '../../nodes/shell/types';
import type { EndpointResponse } from './ctl/printResponse';
import type { CtlEnvironment, CtlRequest, CtlStepResult } from './ctl/programs';
import type { CtlCall, CtlVariables } from './ctl/types';

/** Name of the client that performs the viewer's actions. Scenarios need not declare it. */
export const VIEWER_CLIENT = 'you';
/** The key that the viewer reads and writes from a picture. */
export const VIEWER_KEY = 'x';

/** `unknown`: a write that may or may not have happened. */
export type SettledOutcome = 'ok' | 'failed' | 'unknown';
export type OperationOutcome = 'waiting' | SettledOutcome;

/** Mutable working copy of the client's state while it handles one event. */
export interface ClientContext {
  readonly event: CurrentEvent;
  readonly client: { -readonly [K in keyof ClientState]: ClientState[K] };
  readonly effects: Effect[];
}

export interface ClientOperation {
  readonly number: number;
  readonly label: string;
  /** The single request, or null for an etcdctl command. */
  readonly operation: Operation | null;
  readonly to: EntityId;
  readonly sentAt: Micros;
  /** Time at which the client gives up, or null to wait for the server's response. */
  readonly deadline: Micros | null;
  /** Number of times the request has been resent. */
  readonly retries: number;
  /** gRPC status code of the error; '' if there is no error or the client raised it. */
  readonly code: string;
  readonly outcome: OperationOutcome;
  readonly answeredAt: Micros | null;
  /** The value read, or the error's exact text. */
  readonly text: string;
  /** True if the client's load loop sent the request. */
  readonly isFromLoadLoop: boolean;
}

/** A running etcdctl process. */
export interface EtcdctlCommand {
  /** Number of the command's operation. */
  readonly number: number;
  readonly label: string;
  readonly call: CtlCall;
  readonly shell: CtlEnvironment;
  /**
   * --command-timeout in microseconds, and the resulting deadline; null waits for the server's
   * response.
   */
  readonly timeout: Micros | null;
  readonly deadline: Micros | null;
  /** The member that accepted the connection; '' if none has yet. */
  readonly to: EntityId;
  readonly completedStepResults: readonly CtlStepResult[];
  /** The step that the command is blocked on. `asked` holds the requests of that step. */
  readonly step: 'ask' | 'restore' | 'watch' | 'hold' | 'sleep';
  readonly sentRequests: readonly CommandRequest[];
  /** Number of requests sent so far. */
  readonly sent: number;
  /** True once the command's lease has expired. */
  readonly isExpired: boolean;
}

/** One request of a command, kept until all requests of its step are answered. */
export interface CommandRequest extends CtlRequest {
  readonly id: string;
  readonly since: Micros;
  /** True while the request waits for an endpoint to accept a connection. */
  readonly isAwaitingConnection: boolean;
  readonly retries: number;
  readonly lastResponse: Omit<EndpointResponse, 'endpoint'> | null;
}

/** A lease that the client keeps renewing. */
export interface KeepAlive {
  readonly lease: number;
  readonly to: EntityId;
  /** Members to fail over to when `to` does not respond. */
  readonly endpoints: readonly string[];
  /** ID of the request in flight; '' once it is answered. */
  readonly request: string;
  /**
   * For a lock or an election: the owning command, and the time at which the lease counts as lost
   * unless it is renewed.
   */
  readonly session?: { readonly command: number; readonly until: Micros };
}

/** Runs a command that the terminal has parsed. `callback.to` gets its output. */
export interface CallBody {
  readonly type: 'CALL';
  readonly call: CtlCall;
  readonly member: string;
  readonly callback: { readonly to: EntityId; readonly token: Body };
}

export interface TerminalCall extends Pick<CallBody, 'call' | 'callback'> {
  readonly number: number;
  readonly label: string;
  readonly since: Micros;
}

export interface CallResult {
  readonly code: number;
  /** What `snapshot save` has fetched. */
  readonly snapshot?: KvStore;
}

export interface CallOutput {
  readonly type: 'CallOutput';
  readonly token: Body;
  readonly lines: readonly OutputLine[];
  /** Absent while the command runs. */
  readonly result?: CallResult;
}

export interface ClientState {
  readonly terminalCalls?: readonly TerminalCall[];
  readonly release: EtcdRelease;
  readonly commands: readonly EtcdctlCommand[];
  /** Saved database snapshots, by file name. */
  readonly files: readonly { readonly name: string; readonly store: KvStore }[];
  /** The variables that etcdctl lines have exported; absent until the first one. */
  readonly exportedVariables?: CtlVariables;
  readonly spec: ClientSpec;
  /** Members to use in round robin when the spec says `any`. */
  readonly members: readonly string[];
  /** Number of requests sent so far. */
  readonly sent: number;
  /** Number of requests that the load loop has sent; it determines the next value to write. */
  readonly loopRequestCount: number;
  readonly waiting: readonly ClientOperation[];
  /** The last 16 finished operations, oldest first. */
  readonly done: readonly ClientOperation[];
  readonly watches: readonly ClientWatch[];
  readonly keepAlives: readonly KeepAlive[];
  readonly counts: { readonly ok: number; readonly failed: number; readonly unknown: number };
}

/** Client-side state of a watch. */
export interface ClientWatch {
  readonly number: number;
  readonly request: Extract<LocalRequest, { op: 'watch' }>;
  readonly to: EntityId;
  /** The token of the user who watches. */
  readonly token?: string;
  /** Members on which the watch may resume. */
  readonly members: readonly string[];
  /** True if the user named no endpoints, so `members` lists all initial members. */
  readonly usesDefaultEndpoints?: boolean;
  /** The error with which etcdctl exits at the first change, if its format cannot print one. */
  readonly printError?: string;
  /** Number of the command that waits for the watch's first event. */
  readonly command?: number;
  /** ID of the current stream. Each new connection gets a new ID. */
  readonly stream: string;
  readonly state: 'opening' | 'open' | 'canceled';
  /** First revision not yet received; 0 starts from the latest. */
  readonly next: number;
  /** Number of messages received on this stream. */
  readonly streamMessageCount: number;
  /** Store revision that the member last reported. */
  readonly revision: number;
  /** Revision of the latest event; 0 if there is none yet. */
  readonly delivered: number;
  /** The last 64 events. */
  readonly events: readonly WatchEvent[];
  readonly count: number;
  /** Exact error text; '' if there is none. */
  readonly error: string;
}

/** Sends an operation. A watch is an operation that never finishes. */
interface SendBody {
  readonly type: 'SEND';
  readonly operation: Operation;
  readonly to: EntityId;
  readonly timeout: Micros | null;
}

export type ClientBody =
  | SendBody
  | CallBody
  | {
      readonly type: 'ETCDCTL';
      readonly command: string;
      readonly member: string;
      readonly timeout: Micros | null;
    }
  | { readonly type: 'START' }
  /** Timer for the next request of the load loop. */
  | { readonly type: 'LOOP' }
  /** Timer: the operation `number` has reached its deadline. */
  | { readonly type: 'GIVE_UP'; readonly number: number }
  /** Retries a request. */
  | { readonly type: 'AGAIN'; readonly id: string }
  /** The member that a request was sent to refused the connection. */
  | { readonly type: 'REFUSED'; readonly id: string }
  | { readonly type: 'QUIT'; readonly signal: 'KILL' | 'INT' }
  /** Keepalive timer of the watch `number`. `sent` is true if a ping is still unanswered. */
  | { readonly type: 'PING'; readonly number: number; readonly sent: boolean }
  | { readonly type: 'KEEP_ALIVE'; readonly lease: number }
  | WatchResponseBody
  | ResponseBody;

/** A client's long-running activity: a watch, a lease keep-alive or a held lock. */
export interface RunningView {
  /** Unique within the client and stable across reconnections. */
  readonly id: string;
  /** The arguments as typed after `etcdctl`. */
  readonly label: string;
  readonly member: string;
  readonly state: 'opening' | 'open' | 'ended';
  /** Number of events that a watch has received, and the revision of the latest (0 if none). */
  readonly heard: number;
  readonly revision: number;
  /** Exact error that ended the activity; '' if it is still running or the client ended it. */
  readonly error: string;
}

export interface ClientView {
  readonly kind: 'client';
  readonly id: string;
  readonly name: string;
  readonly operations: readonly OperationView[];
  readonly counts: { readonly ok: number; readonly failed: number; readonly unknown: number };
  /** Empty unless the client uses etcdctl. */
  readonly running: readonly RunningView[];
  /** The latest file that `snapshot save` wrote. */
  readonly snapshot?: { readonly file: string; readonly revision: number };
  /** True if the client is hidden in this scene. The data that it wrote is still drawn. */
  readonly isAside?: true;
}

/** One operation of a client. The view holds the last 16. */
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

/** A request that a client has sent. Times are in virtual microseconds. */
export interface SentRequest {
  readonly client: string;
  readonly label: string;
  readonly member: string;
  readonly sentAt: number;
}
export interface CompletedRequest extends SentRequest {
  /** Trace event in which the client received the response or gave up. */
  readonly event: number;
  readonly at: number;
  readonly outcome: SettledOutcome;
  readonly text: string;
}
