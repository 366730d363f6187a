import type { Turn } from '../../../kube/daemon';
import { wake } from '../../../kube/daemon';
import type { KubeObject } from '../../../kube/types';
import type { KvRequest, LocalRequest } from '../../etcd/kv/types';
import { plainRange } from '../../etcd/mvcc/keys';
import type { KeyValue, TxnRequest } from '../../etcd/mvcc/types';
import { isRead } from '../../etcd/sim/answers';
import { DEADLINE_EXCEEDED, LEADER_CHANGED, NO_LEADER, TIMEOUT } from '../../etcd/sim/errors';
import type { RequestBody, ResponseBody } from '../../etcd/types';
import type { ApiServerState, EtcdCall, EtcdConnection, EtcdPurpose } from '../types';
import { packEntry, unpackEntry } from './fields/sets';

/** The API server as a client of etcd (etcd client/v3): a connection, what is asked over it, and objects as values. */

export type ServerTurn = Turn<ApiServerState>;

export const REGISTRY = '/registry/';
/** What lies here is no object of the API: see `advertising.ts`. */
export const MASTER_LEASES = `${REGISTRY}masterleases/`;

/** Asks etcd; `purpose` = the request in flight that needs the answer, '' = the server itself. */
export function askEtcd(
  turn: ServerTurn,
  kv: KvRequest | LocalRequest,
  what: EtcdPurpose,
  purpose = '',
): void {
  const { etcd } = turn.state;
  const id = nextId(turn);
  const to = etcd.isOpen ? endpointOf(etcd) : '';
  if (to !== '') send(turn, id, to, kv);
  setEtcd(turn, { calls: [...etcd.calls, { id, to, kv, for: purpose, what, since: turn.now }] });
}

/** Something that is not answered, but speaks for itself: a watch, or a question about one. Returns its id. */
export function openStream(turn: ServerTurn, kv: LocalRequest): string {
  const id = nextId(turn);
  const { etcd } = turn.state;
  const unreachable = { type: 'UNREACHABLE', peer: endpointOf(etcd) };
  send(turn, id, unreachable.peer, kv);
  // On a connection that has broken before, nobody else would ever say that this was lost.
  if (!etcd.isOpen && kv.op === 'watch') wake(turn, 'dial', DIALING, unreachable);
  return id;
}

/** Nobody listens to a watch any more: its member may forget it. */
export function closeStream(turn: ServerTurn, member: string, id: string): void {
  send(turn, nextId(turn), member, { op: 'watchCancel', id });
}

function nextId(turn: ServerTurn): string {
  const sent = turn.state.etcd.sent + 1;
  setEtcd(turn, { sent });
  return `${turn.self}#etcd${sent}`;
}

function send(turn: ServerTurn, id: string, to: string, kv: EtcdCall['kv']): void {
  const body: RequestBody = { type: 'Request', id, client: turn.self, operation: { op: 'kv', kv } };
  turn.effects.push({ kind: 'send', to, body });
}

export function endpointOf({ endpoints, at }: EtcdConnection): string {
  return endpoints[at] as string; // kept within the list
}

function setEtcd(turn: ServerTurn, change: Partial<EtcdConnection>): void {
  turn.state = { ...turn.state, etcd: { ...turn.state.etcd, ...change } };
}

/** The member answers: what has waited leaves now. */
export function opened(turn: ServerTurn): void {
  const { etcd } = turn.state;
  if (etcd.isOpen) return;
  turn.effects.push({ kind: 'cancel', key: 'dial' });
  const to = endpointOf(etcd);
  const calls = etcd.calls.map((call) =>
    call.to === '' ? { ...call, to, since: turn.now } : call,
  );
  for (const [i, { id, kv }] of calls.entries())
    if (etcd.calls[i]?.to === '') send(turn, id, to, kv);
  setEtcd(turn, { isOpen: true, failures: 0, calls });
}

/** Reads are repeated on a connection that was lost; of writes nobody knows whether they have happened (client/v3/retry.go). */
const LOST = 'rpc error: code = Unavailable desc = error reading from server: EOF';
const REFUSED =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp: connect: connection refused"';

/** A call that has come to nothing, with the error in Go's words. */
export interface LostCall {
  readonly call: EtcdCall;
  readonly error: string;
}

/** A member is gone; where it was the one that is talked to, the next one is tried. Returns what has come to nothing. */
export function lost(turn: ServerTurn, member: string): readonly LostCall[] {
  const { etcd } = turn.state;
  const isOwn = endpointOf(etcd) === member;
  const failures = etcd.failures + (isOwn ? 1 : 0);
  // Once around: nobody is there.
  const isRound = isOwn && failures % etcd.endpoints.length === 0;
  const failed: LostCall[] = [];
  const kept: EtcdCall[] = [];
  for (const call of etcd.calls) {
    const isSent = call.to === member;
    if (!isSent && !(isRound && call.to === '')) kept.push(call);
    else if (isRepeatable(call)) kept.push({ ...call, to: '' });
    else failed.push({ call, error: isSent ? LOST : REFUSED });
  }
  setEtcd(turn, { calls: kept, failures });
  if (isOwn) moveOn(turn, isRound ? REDIAL : 0);
  return failed;
}

/**
 * The next member is asked from now on. What the old watch still says does not count any more: between that and what
 * was heard before, something may be missing.
 */
function moveOn(turn: ServerTurn, after: number): void {
  const { endpoints, at } = turn.state.etcd;
  turn.state = { ...turn.state, cache: { ...turn.state.cache, stream: '' } };
  setEtcd(turn, { at: (at + 1) % endpoints.length, isOpen: false });
  wake(turn, 'connect', after, { type: 'CONNECT' });
}

/** gRPC waits a second before it tries the same addresses again (backoff, BaseDelay). */
const REDIAL = 1_000_000;
/** It gives a try to connect so long (minConnectTimeout). */
const DIALING = 20_000_000;

function isRepeatable({ kv }: EtcdCall): boolean {
  return (
    kv.op === 'leaseGrant' || ((kv.op === 'range' || kv.op === 'txn') && isRead({ op: 'kv', kv }))
  );
}

/** Errors after which another member may know better: codes.Unavailable. */
const UNAVAILABLE = [TIMEOUT, LEADER_CHANGED, NO_LEADER];

/**
 * Takes a call that is answered off the list; null = nobody waits for it, or it is asked once more. The client
 * repeats reads while a member has no leader, and whatever timed out at the server's own limit. The real one asks
 * another member with each request: here it does so as soon as this one cannot help.
 */
export function answeredCall(turn: ServerTurn, answer: ResponseBody): EtcdCall | null {
  const { etcd, cache } = turn.state;
  const found = etcd.calls.find(({ id }) => id === answer.id);
  if (found === undefined) return null;
  setEtcd(turn, { calls: etcd.calls.filter((call) => call !== found) });
  const isUnavailable = UNAVAILABLE.some((text) => answer.error.startsWith(text));
  const isLate = answer.error === DEADLINE_EXCEEDED;
  if (!isUnavailable && !isLate) return found;
  // With a new leader the same member can help again.
  const isStuck = answer.error !== LEADER_CHANGED;
  if (isStuck && etcd.isOpen && endpointOf(etcd) === found.to) {
    closeStream(turn, found.to, cache.stream);
    moveOn(turn, 0);
  }
  if (isUnavailable && !isRepeatable(found)) return found;
  askEtcd(turn, found.kv, found.what, found.for);
  return null;
}

/** etcd answers within 7 s, be it with an error: behind so much silence nobody is there (DialKeepAliveTimeout). */
const SILENCE = 10_000_000;

/** A member that does not answer any more; '' = none. */
export function silentMember({ state, now }: ServerTurn): string {
  const { calls } = state.etcd;
  return calls.find(({ to, since }) => to !== '' && since + SILENCE <= now)?.to ?? '';
}

/** Whoever had asked does not wait any more. */
export function dropCalls(turn: ServerTurn, purpose: string): void {
  const { calls } = turn.state.etcd;
  const left = calls.filter((call) => call.for !== purpose);
  if (left.length < calls.length) setEtcd(turn, { calls: left });
}

/**
 * Writes a key, or deletes it (`object` null), provided that nobody has written it since `revision`; 0 = that it does
 * not exist. Otherwise it reads what is there (apiserver storage/etcd3/store.go, OptimisticPut and OptimisticDelete).
 */
export function writing(
  key: string,
  object: KubeObject | null,
  revision: number,
  lease = 0,
): TxnRequest {
  const range = plainRange({ key, end: '' });
  const success =
    object === null
      ? ({ op: 'delete', key, end: '', prevKv: true } as const)
      : ({
          op: 'put',
          key,
          value: encode(object),
          lease,
          prevKv: false,
          ignoreValue: false,
          ignoreLease: false,
        } as const);
  return {
    op: 'txn',
    compare: [{ key, end: '', target: 'MOD', result: 'EQUAL', value: revision }],
    success: [success],
    failure: [range],
  };
}

/** Objects by the values that were made of them last: what comes back from etcd need not be read again. */
const encoded = new Map<string, KubeObject>();
const ENCODED_MOST = 256;

/** What stands in etcd: JSON here, protobuf there. The revision is not part of it, and its owners are written short. */
function encode(object: KubeObject): string {
  const { resourceVersion: _, ...metadata } = object.metadata;
  const stored = { ...object, metadata } as KubeObject;
  const managedFields = metadata.managedFields?.map(packEntry);
  const value = JSON.stringify({ ...object, metadata: { ...metadata, managedFields } });
  encoded.set(value, stored);
  if (encoded.size > ENCODED_MOST) {
    const [oldest] = encoded.keys();
    if (oldest !== undefined) encoded.delete(oldest);
  }
  return value;
}

/** Several servers read the same values, and a run that is played again reads them again. */
const decodedValues = new WeakMap<KeyValue, KubeObject>();

export function decode(kv: KeyValue): KubeObject {
  const known = decodedValues.get(kv);
  if (known !== undefined) return known;
  // Nobody but API servers writes there.
  const object = encoded.get(kv.value) ?? parse(kv.value);
  const read = withVersion(object, kv.mod);
  decodedValues.set(kv, read);
  return read;
}

function parse(value: string): KubeObject {
  const object = JSON.parse(value);
  const owners: unknown = object.metadata?.managedFields;
  // Whoever puts an object there past the server writes them in full.
  if (Array.isArray(owners) && typeof owners[0] === 'string')
    object.metadata.managedFields = owners.map(unpackEntry);
  return object;
}

export function withVersion(object: KubeObject, revision: number): KubeObject {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}
