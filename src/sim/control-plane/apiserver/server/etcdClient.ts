/**
 * The API server's etcd client (etcd client/v3): the connection, calls over it, and the encoding of
 * objects as values.
 *
 * Simplified: A server keeps its etcd member until that fails. Its watch stays on a leaderless
 * member until a request discovers this.
 */

import { assert } from '../../../base/kernel/assert';
import { memoizeByText } from '../../../base/kernel/memoize';
import { RecentMap } from '../../../base/kernel/recentMap';
import { type AllFields, extend } from '../../../base/kernel/update';
import type { UnreachableBody } from '../../../base/network/types';
import type { ProcessContext } from '../../../kube/api/processLifecycle';
import { setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import type { KubeObject } from '../../../kube/api/types';
import { formatMemberUrl } from '../../../kube/config/etcdUrls';
import {
  DEADLINE_EXCEEDED,
  LEADER_CHANGED,
  UNAVAILABLE_ERRORS,
} from '../../../kube/etcd-api/errors';
import { createRangeRequest } from '../../../kube/etcd-api/keys';
import type { RequestBody, ResponseBody } from '../../../kube/etcd-api/messages';
import { isReadOperation } from '../../../kube/etcd-api/readOnly';
import type { KvRequest, LocalRequest } from '../../../kube/etcd-api/requests';
import type { KeyValue, TxnRequest } from '../../../kube/etcd-api/types';
import type { ApiServerEnvironment } from '../environment';
import { getRealValues } from '../storage/loadRealValues';
import { parseModelValue, type StoredValue, toModelValue } from '../storage/modelValue';
import type { EncryptionKey } from '../storage/transformers';
import type { ApiServerState, EtcdCall, EtcdConnection, EtcdPurpose } from '../types';

export type ApiServerContext = ProcessContext<ApiServerState, ApiServerEnvironment>;

export const REGISTRY_PREFIX = '/registry/';
/** Keys under this prefix are not API objects. The endpoint reconciler writes them. */
export const MASTER_LEASES_PREFIX = `${REGISTRY_PREFIX}masterleases/`;

/**
 * Sends a call to etcd. `requestId` is the in-flight request that needs the result; '' = the server
 * itself.
 */
export function callEtcd(
  ctx: ApiServerContext,
  kv: KvRequest | LocalRequest,
  purpose: EtcdPurpose,
  requestId = '',
): void {
  const { etcd } = ctx.state;
  const sent = etcd.sent + 1;
  const id = formatCallId(ctx, sent);
  const to = etcd.isOpen ? getCurrentEndpoint(etcd) : '';
  if (to !== '') sendToMember(ctx, id, to, kv);
  const call = { id, to, kv, waitingRequestId: requestId, what: purpose, since: ctx.now };
  const draft = draftEtcd(ctx);
  draft.sent = sent;
  draft.calls = etcd.calls.toSpliced(etcd.calls.length, 0, call);
}

/**
 * Sends a request that has no direct response, such as a watch or a progress request. Returns its
 * ID.
 */
export function openStream(ctx: ApiServerContext, kv: LocalRequest): string {
  const id = nextCallId(ctx);
  const { etcd } = ctx.state;
  const unreachable = { type: 'UNREACHABLE', peer: getCurrentEndpoint(etcd) };
  sendToMember(ctx, id, unreachable.peer, kv);
  // If the connection is already broken, only this timer would report the request as lost.
  if (!etcd.isOpen && kv.op === 'watch')
    setProcessTimer(ctx, 'dial', CONNECT_TIMEOUT_MICROS, unreachable);
  return id;
}

/** Cancels a watch that is not needed any more, so that its member can drop it. */
export function closeStream(ctx: ApiServerContext, member: string, id: string): void {
  sendToMember(ctx, nextCallId(ctx), member, { op: 'watchCancel', id });
}

function nextCallId(ctx: ApiServerContext): string {
  const sent = ctx.state.etcd.sent + 1;
  setEtcd(ctx, { sent });
  return formatCallId(ctx, sent);
}

function formatCallId({ self }: ApiServerContext, count: number): string {
  return `${self}#etcd${count}`;
}

function sendToMember(ctx: ApiServerContext, id: string, to: string, kv: EtcdCall['kv']): void {
  const body: RequestBody = { type: 'Request', id, client: ctx.self, operation: { op: 'kv', kv } };
  ctx.effects.push({ kind: 'send', to, body });
}

export function getCurrentEndpoint({ endpoints, at }: EtcdConnection): string {
  return endpoints[at] as string; // the index is kept in range
}

function setEtcd(ctx: ApiServerContext, change: Partial<EtcdConnection>): void {
  Object.assign(draftEtcd(ctx), change);
}

function draftEtcd(ctx: ApiServerContext): AllFields<EtcdConnection> {
  const { endpoints, at, isOpen, failures, sent, calls } = ctx.state.etcd;
  const copy: AllFields<EtcdConnection> = { endpoints, at, isOpen, failures, sent, calls };
  updateState(ctx, { etcd: copy });
  return copy;
}

/** Marks the connection as open and sends the waiting calls. */
export function onEtcdConnected(ctx: ApiServerContext): void {
  const { etcd } = ctx.state;
  if (etcd.isOpen) return;
  ctx.effects.push({ kind: 'cancel', key: 'dial' });
  const to = getCurrentEndpoint(etcd);
  const calls = etcd.calls.map((call) => (call.to === '' ? { ...call, to, since: ctx.now } : call));
  for (const [i, { id, kv }] of calls.entries())
    if (etcd.calls[i]?.to === '') sendToMember(ctx, id, to, kv);
  setEtcd(ctx, { isOpen: true, failures: 0, calls });
}

/**
 * Reads are retried after a lost connection. The outcome of a write is unknown
 * (client/v3/retry.go).
 */
const CONNECTION_LOST_ERROR = 'rpc error: code = Unavailable desc = error reading from server: EOF';

/** A server on a machine also says why it could not connect, in gRPC's words. */
export interface MemberUnreachable extends UnreachableBody {
  readonly dialError?: string;
}

/** The error of a call for which no member could be reached. It names the one that was tried last. */
function formatConnectionError({ state }: ApiServerContext, dialError: string | undefined): string {
  const { hosting, etcd } = state;
  const member = getCurrentEndpoint(etcd).replace('etcd/', '');
  const url = hosting?.etcd.servers[etcd.at]?.url ?? formatMemberUrl(member, 2379);
  const address = url.replace(/^\w+:\/\//, '');
  const refusal = `transport: Error while dialing: dial tcp ${address}: connect: connection refused`;
  return `rpc error: code = Unavailable desc = connection error: desc = "${dialError ?? refusal}"`;
}

/** A failed call, with Go's error message. */
export interface FailedEtcdCall {
  readonly call: EtcdCall;
  readonly error: string;
}

/**
 * Handles the loss of a member, and fails over if it was the current one. Returns the calls that
 * failed.
 */
export function onEtcdMemberLost(
  ctx: ApiServerContext,
  member: string,
  dialError?: string,
): readonly FailedEtcdCall[] {
  const { etcd } = ctx.state;
  const isCurrent = getCurrentEndpoint(etcd) === member;
  const failures = etcd.failures + (isCurrent ? 1 : 0);
  // Every endpoint has been tried without success.
  const hasTriedAll = isCurrent && failures % etcd.endpoints.length === 0;
  const failed: FailedEtcdCall[] = [];
  const pending: EtcdCall[] = [];
  for (const call of etcd.calls) {
    const isSent = call.to === member;
    if (!isSent && !(hasTriedAll && call.to === '')) pending.push(call);
    else if (isRetryable(call)) pending.push({ ...call, to: '' });
    else
      failed.push({
        call,
        error: isSent ? CONNECTION_LOST_ERROR : formatConnectionError(ctx, dialError),
      });
  }
  setEtcd(ctx, { calls: pending, failures });
  if (isCurrent) failOver(ctx, hasTriedAll ? REDIAL_DELAY_MICROS : 0);
  return failed;
}

/**
 * Switches to the next member. Further responses on the old watch are ignored, because there may be
 * a gap before them.
 */
function failOver(ctx: ApiServerContext, after: number): void {
  const { endpoints, at } = ctx.state.etcd;
  updateState(ctx, { cache: { ...ctx.state.cache, stream: '' } });
  setEtcd(ctx, { at: (at + 1) % endpoints.length, isOpen: false });
  setProcessTimer(ctx, 'connect', after, { type: 'CONNECT' });
}

/**
 * After a failed list, the cacher starts over a second later (storage/cacher/cacher.go,
 * startCaching).
 */
export function restartCaching(ctx: ApiServerContext, member: string): void {
  closeStream(ctx, member, ctx.state.cache.stream);
  failOver(ctx, CACHER_RESTART_MICROS);
}

const CACHER_RESTART_MICROS = 1_000_000;

/** gRPC waits one second before it retries the same addresses (backoff, BaseDelay). */
const REDIAL_DELAY_MICROS = 1_000_000;
/** gRPC's limit for one connection attempt (minConnectTimeout). */
const CONNECT_TIMEOUT_MICROS = 20_000_000;

function isRetryable({ kv }: EtcdCall): boolean {
  return (
    kv.op === 'leaseGrant' ||
    ((kv.op === 'range' || kv.op === 'txn') && isReadOperation({ op: 'kv', kv }))
  );
}

/**
 * Removes an answered call from the list. Returns null if nothing is waiting for it or it is being
 * retried. The client retries reads while a member has no leader, and any call that hit the
 * server's own deadline. The real client rotates members on every request; this one switches as
 * soon as its member cannot help.
 */
export function completeEtcdCall(ctx: ApiServerContext, response: ResponseBody): EtcdCall | null {
  const { etcd, cache } = ctx.state;
  const index = etcd.calls.findIndex(({ id }) => id === response.id);
  const pendingCall = etcd.calls[index];
  if (pendingCall === undefined) return null;
  draftEtcd(ctx).calls = etcd.calls.toSpliced(index, 1);
  if (response.error === '') return pendingCall;
  const isUnavailable = UNAVAILABLE_ERRORS.some((text) => response.error.startsWith(text));
  const isTimedOut = response.error === DEADLINE_EXCEEDED;
  if (!isUnavailable && !isTimedOut) return pendingCall;
  // After a leader change, the same member can serve again.
  const needsFailover = response.error !== LEADER_CHANGED;
  if (needsFailover && etcd.isOpen && getCurrentEndpoint(etcd) === pendingCall.to) {
    closeStream(ctx, pendingCall.to, cache.stream);
    failOver(ctx, 0);
  }
  if (isUnavailable && !isRetryable(pendingCall)) return pendingCall;
  callEtcd(ctx, pendingCall.kv, pendingCall.what, pendingCall.waitingRequestId);
  return null;
}

/**
 * etcd responds within 7 s, if only with an error, so a longer silence means that the member is
 * gone (DialKeepAliveTimeout).
 */
const KEEPALIVE_TIMEOUT_MICROS = 10_000_000;

/** Returns the member that has left a call unanswered for too long, or '' if there is none. */
export function findUnresponsiveMember({ state, now }: ApiServerContext): string {
  const { calls } = state.etcd;
  return (
    calls.find(({ to, since }) => to !== '' && since + KEEPALIVE_TIMEOUT_MICROS <= now)?.to ?? ''
  );
}

/** Drops the calls of a request that has ended. */
export function cancelEtcdCalls(ctx: ApiServerContext, requestId: string): void {
  const { calls } = ctx.state.etcd;
  const remaining = calls.filter((call) => call.waitingRequestId !== requestId);
  if (remaining.length < calls.length) setEtcd(ctx, { calls: remaining });
}

/**
 * Builds a transaction that writes a key, or deletes it if `object` is null, provided that it is
 * unchanged since `revision` (0 = it does not exist). Otherwise the transaction reads the current
 * value (apiserver storage/etcd3/store.go, OptimisticPut and OptimisticDelete).
 */
export function buildOptimisticTxn(
  key: string,
  object: KubeObject | null,
  revision: number,
  lease = 0,
  encryptedWith: EncryptionKey | null = null,
): TxnRequest {
  const success =
    object === null
      ? ({ op: 'delete', key, end: '', prevKv: true } as const)
      : ({
          op: 'put',
          key,
          value: encodeStoredObject(key, object, encryptedWith),
          lease,
          prevKv: false,
          ignoreValue: false,
          ignoreLease: false,
        } as const);
  return {
    op: 'txn',
    compare: [{ key, end: '', target: 'MOD', result: 'EQUAL', value: revision }],
    success: [success],
    failure: getReadBack(key),
  };
}

/** etcd's log keeps every transaction, so those of one key share this part. */
const getReadBack = memoizeByText((key) => [createRangeRequest({ key, end: '' })]);

/** The last write of each recent key, so that a value that comes back from etcd needs no parsing. */
const recentWrites = new RecentMap<string, { readonly value: string; readonly object: KubeObject }>(
  1024,
);

function encodeStoredObject(
  key: string,
  object: KubeObject,
  encryptedWith: EncryptionKey | null,
): string {
  const value = toModelValue({ object, encryptedWith });
  if (encryptedWith !== null) return value;
  recentWrites.set(key, { value, object });
  return value;
}

/** Views decode the same versions for every frame. */
const decodedVersions = new WeakMap<KeyValue, KubeObject>();
/** The last version of each key that a watch delivered. Several servers receive the same one. */
const watchedVersions = new RecentMap<
  string,
  { readonly kv: KeyValue; readonly object: KubeObject }
>(8192);

export function decodeStoredObject(kv: KeyValue): KubeObject {
  const watched = watchedVersions.get(kv.key);
  if (watched?.kv === kv) return watched.object;
  let object = decodedVersions.get(kv);
  if (object === undefined) {
    object = decodeVersion(kv);
    decodedVersions.set(kv, object);
  }
  return object;
}

/**
 * Decodes a version without keeping the result for as long as the version. A watch sees every version,
 * and a long run keeps them all.
 */
export function decodeWatchedObject(kv: KeyValue): KubeObject {
  const watched = watchedVersions.get(kv.key);
  if (watched?.kv === kv) return watched.object;
  const object = decodedVersions.get(kv) ?? decodeVersion(kv);
  return watchedVersions.set(kv.key, { kv, object }).object;
}

/** Returns the version from which `decodeWatchedObject` made an object, if that is still known. */
export function findWatchedVersion(key: string, object: KubeObject | null): KeyValue | null {
  const watched = watchedVersions.get(key);
  return watched?.object === object ? watched.kv : null;
}

function decodeVersion({ key, value, mod }: KeyValue): KubeObject {
  const written = recentWrites.get(key);
  if (written?.value !== value) return parseVersion(key, value, mod);
  // The version comes last, as in a parsed object.
  const { resourceVersion: _, ...rest } = written.object.metadata;
  const metadata = Object.assign(rest, { resourceVersion: String(mod) });
  return extend(written.object, { metadata });
}

const unusualValues = new WeakMap<KubeObject, StoredValue>();

function parseVersion(key: string, value: string, revision: number): KubeObject {
  const stored = parseModelValue(key, value) ?? getRealValues()?.parseRealValue(key, value);
  assert(stored !== undefined, 'the real encodings are loaded before a user writes to etcd');
  const object = withResourceVersion(stored.object, revision);
  if (stored.encryptedWith || stored.error || stored.flaw) unusualValues.set(object, stored);
  return object;
}

/** Returns the value behind a decoded object if it is encrypted, undecodable or invalid. */
export function getUnusualValue(object: KubeObject): StoredValue | undefined {
  return unusualValues.get(object);
}

export function holdsValidObject(kv: KeyValue): boolean {
  const value = getUnusualValue(decodeStoredObject(kv));
  return !value?.error && !value?.flaw;
}

export function withResourceVersion(object: KubeObject, revision: number): KubeObject {
  const metadata = extend(object.metadata, { resourceVersion: String(revision) });
  return extend(object, { metadata });
}
