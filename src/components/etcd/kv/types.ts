import type { SortedMap } from '../../../kernel/sortedMap';
import type { EntityId, Micros } from '../../../kernel/types';
import type { WatchEvent, WatchFilter } from '../mvcc/compact';
import type { Mvcc } from '../mvcc/keys';
import type {
  DeleteResponse,
  Interval,
  PutResponse,
  RangeResponse,
  TxnOp,
  TxnResponse,
} from '../mvcc/types';
import type { RpcError } from '../sim/errors';

/** What a member keeps besides keys, and everything that an entry of the log can ask for. */

/** The applied state: the same at every member with the same applied index, but for `bytes`. */
export interface Store extends Mvcc {
  /** By id, padded so that their order is that of the numbers. */
  readonly leases: SortedMap<Lease>;
  readonly alarms: readonly Alarm[];
  readonly auth: Auth;
  readonly bytes: Bytes;
  readonly cluster: Membership;
  /** There has been a compaction, be it at revision 0. */
  readonly wasCompacted?: true;
}

/** Who belongs to the cluster (etcdserver/api/membership); ids are sixteen hexadecimal digits. */
export interface Membership {
  readonly id: string;
  /** By their names. A name that is used again stands for another member, with another id. */
  readonly members: Readonly<Record<string, MemberRecord>>;
  readonly removed: readonly string[];
  /** Nobody has come or gone since the run began. */
  readonly isAsFounded: boolean;
}
export interface MemberRecord {
  readonly id: string;
  /** It has joined at some time. That says nothing of whether it runs. */
  readonly isStarted: boolean;
  readonly isLearner: boolean;
}

/** `member` = its id, or its name. */
export type MemberRequest =
  | { readonly op: 'memberAdd'; readonly member: string; readonly isLearner: boolean }
  | { readonly op: 'memberRemove' | 'memberPromote'; readonly member: string };

export interface Lease {
  readonly id: number;
  /** Granted time to live in seconds. */
  readonly ttl: number;
  /** Keys that are attached to it. */
  readonly keys: SortedMap<true>;
}

export interface Alarm {
  /** Its name. */
  readonly member: string;
  readonly id: string;
  readonly type: 'NOSPACE';
}

/** The size of the database file: what is in use, and what the file has grown to. */
export interface Bytes {
  readonly used: number;
  readonly allocated: number;
}

export interface Auth {
  readonly enabled: boolean;
  /** Counts its changes; 1 = none (auth/store.go). */
  readonly revision: number;
  readonly users: SortedMap<AuthUser>;
  /** Permissions by role. */
  readonly roles: SortedMap<readonly Permission[]>;
  /** Users by the tokens that were handed out. */
  readonly tokens: SortedMap<string>;
}
export interface AuthUser {
  /** Of the password. */
  readonly digest: string;
  readonly roles: readonly string[];
}
export interface Permission extends Interval {
  readonly perm: 'READ' | 'WRITE' | 'READWRITE';
}

export type LeaseRequest =
  | { readonly op: 'leaseGrant'; readonly id: number; readonly ttl: number }
  | { readonly op: 'leaseRevoke'; readonly id: number };
export type AuthRequest =
  | { readonly op: 'authEnable' | 'authDisable' | 'authStatus' | 'authUsers' | 'authRoles' }
  | {
      readonly op: 'authUserGet' | 'authUserDelete' | 'authRoleGet' | 'authRoleDelete';
      readonly name: string;
    }
  | { readonly op: 'authUserAdd'; readonly name: string; readonly digest: string }
  | { readonly op: 'authRoleAdd'; readonly name: string }
  | {
      readonly op: 'authGrantRole' | 'authRevokeRole';
      readonly user: string;
      readonly role: string;
    }
  | ({ readonly op: 'authRevokePerm'; readonly role: string } & Interval)
  | ({ readonly op: 'authGrantPerm'; readonly role: string } & Permission)
  | { readonly op: 'authLogin'; readonly name: string; readonly digest: string };

/** Everything that goes through the log. A range does so only inside of a transaction that writes. */
export type KvRequest =
  | TxnOp
  | LeaseRequest
  | AuthRequest
  | { readonly op: 'compact'; readonly rev: number }
  /** A process that has started says so (etcdserver server.go, publish). */
  | { readonly op: 'publish'; readonly name: string; readonly id: string }
  | { readonly op: 'alarm'; readonly action: 'ACTIVATE' | 'DEACTIVATE'; readonly member: string };

export type KvResponse =
  | RangeResponse
  | PutResponse
  | DeleteResponse
  | TxnResponse
  | { readonly op: 'leaseGrant'; readonly rev: number; readonly id: number; readonly ttl: number }
  | { readonly op: 'authLogin'; readonly rev: number; readonly token: string }
  | { readonly op: 'alarm'; readonly rev: number; readonly disarmed: number }
  | ({ readonly op: 'auth'; readonly rev: number } & AuthFacts)
  | { readonly op: 'done'; readonly rev: number };

/** What a question about users and roles has asked for, by the names of the API. */
export interface AuthFacts {
  readonly users?: readonly string[];
  readonly roles?: readonly string[];
  readonly perm?: readonly Permission[];
  readonly enabled?: boolean;
  readonly authRevision?: number;
}

/** What asks nothing of the key space through the log. */
export type LocalRequest =
  | MemberRequest
  | { readonly op: 'moveLeader'; readonly member: string }
  /** Only opens a connection. */
  | { readonly op: 'connect' }
  | { readonly op: 'snapshot' }
  | { readonly op: 'leaseKeepAlive'; readonly id: number }
  | { readonly op: 'leaseTTL'; readonly id: number; readonly keys: boolean }
  | { readonly op: 'leases' }
  | { readonly op: 'alarms' }
  | { readonly op: 'status' }
  | { readonly op: 'members'; readonly isLinearizable: boolean }
  | { readonly op: 'defrag' }
  | ({ readonly op: 'watch'; readonly startRev: number } & WatchFilter &
      Pick<Watcher, 'needsLeader'>)
  | { readonly op: 'watchCancel'; readonly id: string }
  | { readonly op: 'watchProgress'; readonly id: string };

export type LocalResponse =
  /** `ttl` 0 = there is no such lease. */
  | {
      readonly op: 'leaseKeepAlive';
      readonly rev: number;
      readonly id: number;
      readonly ttl: number;
    }
  | {
      readonly op: 'leaseTTL';
      readonly rev: number;
      readonly id: number;
      /** Whole seconds that are left; -1 = unknown or expired. */
      readonly ttl: number;
      readonly grantedTTL: number;
      readonly keys: readonly string[];
    }
  | { readonly op: 'leases'; readonly rev: number; readonly ids: readonly number[] }
  | { readonly op: 'alarms'; readonly rev: number; readonly alarms: readonly Alarm[] }
  | { readonly op: 'defrag'; readonly rev: number }
  | { readonly op: 'snapshot'; readonly rev: number; readonly store: Store }
  | {
      readonly op: 'status';
      readonly rev: number;
      /** Bytes of the database file. */
      readonly dbSize: number;
      readonly dbSizeInUse: number;
      /** Its id. */
      readonly leader: string | null;
      readonly isLearner: boolean;
      readonly raftTerm: number;
      readonly raftIndex: number;
      readonly raftAppliedIndex: number;
      readonly errors: readonly string[];
    }
  | {
      readonly op: 'members';
      readonly rev: number;
      readonly members: Membership['members'];
      /** The id of the member that was added, removed, promoted or made leader; '' = it is only a list. */
      readonly changed: string;
    };

export type Applied =
  | { readonly store: Store; readonly response: KvResponse; readonly error: null }
  | { readonly store: Store; readonly response: null; readonly error: RpcError };

/** What the server's flags say about applying. */
export interface KvLimits {
  /** --quota-backend-bytes. */
  readonly quota: number;
  /** Shortest time to live that a lease is granted, in seconds. */
  readonly minLeaseTtl: number;
  /** 3.4: a compaction forgets a deletion at its own revision. */
  readonly losesDeletion?: true;
}

const LOCAL = new Set<string>([
  'memberAdd',
  'memberRemove',
  'memberPromote',
  'moveLeader',
  'connect',
  'snapshot',
  'leaseKeepAlive',
  'leaseTTL',
  'leases',
  'alarms',
  'status',
  'members',
  'defrag',
  'watch',
  'watchCancel',
  'watchProgress',
] satisfies LocalRequest['op'][]);

export function isLocal(request: KvRequest | LocalRequest): request is LocalRequest {
  return LOCAL.has(request.op);
}

/** About what a request takes on the wire, in bytes. */
export function sizeOfRequest(request: KvRequest): number {
  if (request.op === 'txn')
    return [...request.success, ...request.failure].reduce((sum, op) => sum + sizeOfRequest(op), 0);
  return request.op === 'put' ? request.key.length + request.value.length : 16;
}

/** A client's open watch at a member. */
export interface Watcher extends WatchFilter {
  /** Of the request that has opened it: unique in the run. */
  readonly id: string;
  readonly client: EntityId;
  /** It wants nothing before this revision; what lies between this and what the member has told everybody it has heard. */
  readonly from: number;
  /** It would rather end than hear nothing (clientv3 WithRequireLeader). */
  readonly needsLeader?: boolean | undefined;
  /** Messages sent so far. */
  readonly sent: number;
}

/** What a watch sends (api rpc.proto, WatchResponse). */
export interface WatchResponseBody {
  readonly type: 'Watch';
  readonly id: string;
  /** Position on its stream, from 1: a connection keeps its order. */
  readonly seq: number;
  /** Of the member's store when it was sent. */
  readonly revision: number;
  readonly created?: true;
  /** Ended by the server; with the revision before which everything is compacted, 0 = for want of a leader. */
  readonly canceled?: { readonly compactRevision: number };
  /** The process has gone: whoever watched has to open another one. */
  readonly closed?: true;
  readonly events: readonly WatchEvent[];
}

/**
 * Who lets leases expire: only the leader counts, everybody else keeps them for ever (lease/lessor.go). What a
 * lease is stands in the store; when it ends stands here.
 */
export interface Lessor {
  readonly isPrimary: boolean;
  /** When each lease ends, by its id; empty unless primary. */
  readonly expiry: Readonly<Record<string, Micros>>;
}
