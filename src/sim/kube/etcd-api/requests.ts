/** Types of a member's applied state besides keys, and of all requests to it. */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { EntityId, Micros } from '../../base/kernel/types';
import type { WatchEvent, WatchFilter } from './compact';
import type { RpcError } from './errors';
import type { Mvcc } from './keys';
import type {
  DeleteResponse,
  KeyInterval,
  PutResponse,
  RangeResponse,
  TxnOp,
  TxnResponse,
} from './types';

/**
 * The applied state. Except for `bytes`, it is identical on all members with the same applied
 * index.
 */
export interface KvStore extends Mvcc {
  /** Leases by ID, zero-padded so that they sort numerically. */
  readonly leases: SortedMap<Lease>;
  readonly alarms: readonly Alarm[];
  readonly auth: AuthState;
  readonly bytes: DbSize;
  readonly cluster: Membership;
  /** True after any compaction, even one at revision 0. */
  readonly wasCompacted?: true | undefined;
}

/** Cluster membership (etcdserver/api/membership). IDs are up to 16 hexadecimal digits. */
export interface Membership {
  readonly id: string;
  /** Members by slot (etcdSlots.ts). A reused slot is a different member with a different ID. */
  readonly members: Readonly<Record<string, MemberRecord>>;
  readonly removed: readonly string[];
  /** True if no member has been added or removed since the run began. */
  readonly isAsFounded: boolean;
  /** The only member at the start of the log, if the cluster is not the scenario's own. */
  readonly founder?: string;
  /** The members at the start of the log. Only a hand-built cluster (peers/startPlan.ts) has them. */
  readonly founders?: Readonly<Record<string, MemberRecord>>;
}
export interface MemberRecord {
  readonly id: string;
  /** True if the member has ever joined. It may not be running now. */
  readonly isStarted: boolean;
  readonly isLearner: boolean;
  /** That of its machine, if kubeadm has added it. */
  readonly address?: string;
  /** If absent, the member's name and URLs follow from its slot. */
  readonly announced?: Announcement | undefined;
}

/** A member's own name, and its URLs as comma-separated lists. */
export interface Announcement {
  readonly name: string;
  readonly peer: string;
  /** '' until the member has published itself. */
  readonly client: string;
}

/** `member` is an ID or a name. */
export type MemberRequest =
  | {
      readonly op: 'memberAdd';
      readonly member: string;
      readonly isLearner: boolean;
      readonly address?: string;
      /** For a member that is added by its URL. `member` is then its slot. */
      readonly listed?: { readonly id: string; readonly announced: Announcement };
    }
  | {
      readonly op: 'memberUpdate';
      readonly member: string;
      readonly peer: string;
      /** The new slot of a member that has never run, if its URL now leads to another machine. */
      readonly movesTo?: string;
    }
  | { readonly op: 'memberRemove' | 'memberPromote'; readonly member: string };

export interface Lease {
  readonly id: number;
  /** Granted time to live in seconds. */
  readonly ttl: number;
  /** Keys that are attached to it. */
  readonly keys: SortedMap<true>;
}

export interface Alarm {
  /** Name of the member that raised the alarm. */
  readonly member: string;
  readonly id: string;
  readonly type: 'NOSPACE';
}

/** Size of the database file in bytes: the part in use, and the total allocated. */
export interface DbSize {
  readonly used: number;
  readonly allocated: number;
}

export interface AuthState {
  readonly enabled: boolean;
  /** Incremented on every change, starting at 1 (auth/store.go). */
  readonly revision: number;
  readonly users: SortedMap<AuthUser>;
  /** Permissions by role. */
  readonly roles: SortedMap<readonly Permission[]>;
  /** User names by issued token. */
  readonly tokens: SortedMap<string>;
}
export interface AuthUser {
  /** Digest of the password. */
  readonly digest: string;
  readonly roles: readonly string[];
}
export interface Permission extends KeyInterval {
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
  | ({ readonly op: 'authRevokePerm'; readonly role: string } & KeyInterval)
  | ({ readonly op: 'authGrantPerm'; readonly role: string } & Permission)
  | { readonly op: 'authLogin'; readonly name: string; readonly digest: string };

/** Requests that go through the log. A range does so only inside a transaction that writes. */
export type KvRequest =
  | TxnOp
  | LeaseRequest
  | AuthRequest
  | { readonly op: 'compact'; readonly rev: number }
  /** A started process announces itself to the cluster (etcdserver server.go, publish). */
  | {
      readonly op: 'publish';
      readonly name: string;
      readonly id: string;
      readonly announced?: Announcement;
    }
  | { readonly op: 'alarm'; readonly action: 'ACTIVATE' | 'DEACTIVATE'; readonly member: string };

export type KvResponse =
  | RangeResponse
  | PutResponse
  | DeleteResponse
  | TxnResponse
  | { readonly op: 'leaseGrant'; readonly rev: number; readonly id: number; readonly ttl: number }
  | { readonly op: 'authLogin'; readonly rev: number; readonly token: string }
  | { readonly op: 'alarm'; readonly rev: number; readonly disarmed: number }
  | ({ readonly op: 'auth'; readonly rev: number } & AuthInfo)
  | { readonly op: 'done'; readonly rev: number };

/** The result of a query about users and roles, with the API's field names. */
export interface AuthInfo {
  readonly users?: readonly string[];
  readonly roles?: readonly string[];
  readonly perm?: readonly Permission[];
  readonly enabled?: boolean;
  readonly authRevision?: number;
}

/** Requests that are not applied to the key space through the log. */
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
      /** Remaining whole seconds; -1 if the lease is unknown or expired. */
      readonly ttl: number;
      readonly grantedTTL: number;
      readonly keys: readonly string[];
    }
  | { readonly op: 'leases'; readonly rev: number; readonly ids: readonly number[] }
  | { readonly op: 'alarms'; readonly rev: number; readonly alarms: readonly Alarm[] }
  | { readonly op: 'defrag'; readonly rev: number }
  | { readonly op: 'snapshot'; readonly rev: number; readonly store: KvStore }
  | {
      readonly op: 'status';
      readonly rev: number;
      /** Size of the database file in bytes. */
      readonly dbSize: number;
      readonly dbSizeInUse: number;
      /** Since etcd 3.6. */
      readonly dbSizeQuota?: number;
      /** The leader's member ID. */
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
      /** ID of the member that was added, removed, promoted or made leader; '' for a plain list. */
      readonly changed: string;
    };

export type ApplyResult =
  | { readonly store: KvStore; readonly response: KvResponse; readonly error: null }
  | { readonly store: KvStore; readonly response: null; readonly error: RpcError };

/** Server settings that affect how requests are applied. */
export interface KvLimits {
  /** --quota-backend-bytes. */
  readonly quota: number;
  /** Minimum TTL granted to a lease, in seconds. */
  readonly minLeaseTtl: number;
  /** True for 3.4, where a compaction drops a deletion made at the compaction revision. */
  readonly losesDeletion?: true;
}

const LOCAL_OPS = new Set<string>([
  'memberAdd',
  'memberRemove',
  'memberPromote',
  'memberUpdate',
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

export function isLocalRequest(request: KvRequest | LocalRequest): request is LocalRequest {
  return LOCAL_OPS.has(request.op);
}

/** Approximate size of a request on the wire, in bytes. */
export function estimateRequestSize(request: KvRequest): number {
  if (request.op === 'txn')
    return [...request.success, ...request.failure].reduce(
      (sum, op) => sum + estimateRequestSize(op),
      0,
    );
  return request.op === 'put' ? request.key.length + request.value.length : 16;
}

/** A client's open watch at a member. */
export interface Watcher extends WatchFilter {
  /** ID of the request that opened the watch; unique in the run. */
  readonly id: string;
  readonly client: EntityId;
  /**
   * First revision that the watcher wants. It has received everything from there up to the member's
   * `notifiedRevision`.
   */
  readonly from: number;
  /** True if the watch is canceled when the member has no leader (clientv3 WithRequireLeader). */
  readonly needsLeader?: boolean | undefined;
  /** Number of messages sent so far. */
  readonly sent: number;
}

/** A message on a watch stream (api rpc.proto, WatchResponse). */
export interface WatchResponseBody {
  readonly type: 'Watch';
  readonly id: string;
  /** Sequence number on the stream, from 1. A stream is ordered. */
  readonly seq: number;
  /** Revision of the member's store when the message was sent. */
  readonly revision: number;
  readonly created?: true;
  /** Set if the server canceled the watch: the compaction revision, or else 0. Without either a revision or a reason, there is no leader. */
  readonly canceled?: { readonly compactRevision: number; readonly reason?: string };
  /** True if the member's process has exited. The client must open a new watch. */
  readonly closed?: true;
  readonly events: readonly WatchEvent[];
}

/**
 * Tracks lease expiry (lease/lessor.go). Only the leader's lessor is primary; on other members
 * leases never expire. The leases themselves are in the store.
 */
export interface Lessor {
  readonly isPrimary: boolean;
  /** Expiry time by lease ID; empty unless primary. */
  readonly expiry: Readonly<Record<string, Micros>>;
}

/** The default of --max-txn-ops (embed/config.go). */
export const MAX_TXN_OPS = 128;
