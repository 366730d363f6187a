/** The messages between an etcd member and its clients. */

import type { EntityId, Micros } from '../../base/kernel/types';
import type { GrpcCode } from './errors';
import type { KvRequest, KvResponse, LocalRequest, LocalResponse } from './requests';

/** The cluster and member that own a data directory. IDs are up to 16 hexadecimal digits. */
export interface MemberIdentity {
  readonly cluster: string;
  readonly member: string;
  /**
   * The history that the log belongs to. A restore or a forced new cluster starts a new one. Only
   * observers use it.
   */
  readonly lineage: string;
  /** Time at which an operator started the lineage; 0 for the initial cluster. */
  readonly since: Micros;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string; readonly consistency: Consistency }
  | {
      readonly op: 'kv';
      readonly kv: KvRequest | LocalRequest;
      /** Auth token from a login; absent if the client has not logged in. */
      readonly token?: string;
    };

/** A client's request to a member. */
export interface RequestBody {
  readonly type: 'Request';
  readonly id: string;
  readonly client: EntityId;
  readonly operation: Operation;
  /**
   * Time at which the client gives up (grpc-timeout). A request not proposed by then is never
   * proposed.
   */
  readonly deadline?: Micros;
}

/** A member's response to a client. */
export interface ResponseBody {
  readonly type: 'Response';
  readonly id: string;
  readonly ok: boolean;
  /** The value read (null = no such key), or null for a put. */
  readonly value: string | null;
  readonly revision: number;
  /**
   * The rest of the response header: the responding member and its term. Absent if the connection
   * failed.
   */
  readonly by?: MemberIdentity | null;
  readonly term?: number;
  /** Verbatim error; '' when ok. */
  readonly error: string;
  /** The full response to any request other than a plain put or get. */
  readonly response?: KvResponse | LocalResponse | undefined;
  /** gRPC status code of the error, if it has one. */
  readonly grpc?: GrpcCode | undefined;
}

export type Consistency = 'linearizable' | 'serializable' | 'leader-local';
