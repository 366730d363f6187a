/**
 * Types of etcd's multi-version store: keys, versions, requests and responses (api/mvccpb/kv.proto,
 * rpc.proto).
 */

/** One version of a key. Strings represent bytes, one per character. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** Revision at which the key was last created; 0 for a tombstone. */
  readonly create: number;
  /** Revision of the write that made this version. */
  readonly mod: number;
  /** Number of versions since the key's creation, from 1; 0 for a tombstone. */
  readonly version: number;
  /** ID of the attached lease; 0 = none. */
  readonly lease: number;
}

/** A put or a deletion, as watches report it. */
export interface KeyChange {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  /** Position within its transaction. */
  readonly sub: number;
}

/**
 * A key range: only `key` if `end` is '', all keys from `key` on if `end` is NUL, otherwise [key,
 * end).
 */
export interface KeyInterval {
  readonly key: string;
  readonly end: string;
}

export type SortTarget = 'KEY' | 'VERSION' | 'CREATE' | 'MOD' | 'VALUE';
export type SortOrder = 'NONE' | 'ASCEND' | 'DESCEND';

export interface RangeRequest extends KeyInterval {
  readonly op: 'range';
  /** 0 = no limit. */
  readonly limit: number;
  /** Read at this revision; 0 = the newest. */
  readonly rev: number;
  readonly serializable: boolean;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  readonly sortTarget: SortTarget;
  readonly sortOrder: SortOrder;
  /** 0 = no bound. */
  readonly minMod: number;
  readonly maxMod: number;
  readonly minCreate: number;
  readonly maxCreate: number;
}
export interface PutRequest {
  readonly op: 'put';
  readonly key: string;
  readonly value: string;
  readonly lease: number;
  readonly prevKv: boolean;
  readonly ignoreValue: boolean;
  readonly ignoreLease: boolean;
}
export interface DeleteRequest extends KeyInterval {
  readonly op: 'delete';
  readonly prevKv: boolean;
}
export interface Compare extends KeyInterval {
  readonly target: 'VALUE' | 'VERSION' | 'CREATE' | 'MOD' | 'LEASE';
  readonly result: 'EQUAL' | 'GREATER' | 'LESS' | 'NOT_EQUAL';
  /** A string for VALUE, otherwise a number. */
  readonly value: string | number;
}
export interface TxnRequest {
  readonly op: 'txn';
  readonly compare: readonly Compare[];
  readonly success: readonly TxnOp[];
  readonly failure: readonly TxnOp[];
}
export type TxnOp = RangeRequest | PutRequest | DeleteRequest | TxnRequest;

/** `rev` is the store revision after the request, as in etcd's response header. */
export interface RangeResponse {
  readonly op: 'range';
  readonly rev: number;
  readonly kvs: readonly KeyValue[];
  /** Number of matching keys, regardless of the limit. */
  readonly count: number;
  readonly more: boolean;
}
export interface PutResponse {
  readonly op: 'put';
  readonly rev: number;
  readonly prevKv: KeyValue | null;
}
export interface DeleteResponse {
  readonly op: 'delete';
  readonly rev: number;
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}
export interface TxnResponse {
  readonly op: 'txn';
  readonly rev: number;
  readonly succeeded: boolean;
  readonly responses: readonly TxnOpResponse[];
}
export type TxnOpResponse = RangeResponse | PutResponse | DeleteResponse | TxnResponse;
