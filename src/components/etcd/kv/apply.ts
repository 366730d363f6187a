import { compact, compactionError } from '../mvcc/compact';
import { newest, range, revisionError } from '../mvcc/keys';
import { deleteRange, put, putRefusal, txn, Writing } from '../mvcc/txn';
import type { DeleteRequest, PutRequest, TxnRequest } from '../mvcc/types';
import { written } from '../sim/database';
import type { RpcError } from '../sim/errors';
import { LEASE_NOT_FOUND, NO_SPACE } from '../sim/errors';
import { noteServer } from '../sim/memberTurn';
import type { Command, MemberTurn } from '../types';
import { applyAuth, permissionError } from './auth';
import { costOf, freed, sizeOf } from './bytes';
import { grant, Ledger, revoke } from './leases';
import type { Applied, AuthRequest, KvLimits, KvRequest, KvResponse, Store } from './types';

/** Applies one command; what it is refused with is the answer of whoever asked. */
export function applyCommand(store: Store, command: Command, limits: KvLimits): Applied {
  // A key that is attached to a lease has to be taken from it.
  if (command.op === 'kv' || (newest(store, command.key)?.lease ?? 0) !== 0)
    return applyKv(store, command, limits);
  if (store.alarms.length > 0) return { store, response: null, error: NO_SPACE };
  const writing = new Writing(store);
  writing.put(command.key, command.value, 0);
  const next = written(store, writing);
  return { store: next, response: { op: 'put', rev: next.revision, prevKv: null }, error: null };
}

/** Applies a command that is more than a plain put, for whoever has asked for it. */
function applyKv(store: Store, command: Command, limits: KvLimits): Applied {
  if (command.op === 'put')
    return applyRequest(store, plainPut(command.key, command.value), limits);
  const refusal = command.origin === '' ? null : permissionError(store, command.kv, command.token);
  return refusal === null ? applyRequest(store, command.kv, limits) : refused(store, refusal);
}

/** A put without further wishes. */
export function plainPut(key: string, value: string): PutRequest {
  const wishes = { prevKv: false, ignoreValue: false, ignoreLease: false };
  return { op: 'put', key, value, lease: 0, ...wishes };
}

/**
 * Applies what an entry of the log asks for (etcdserver apply.go). Every member does the same with the same
 * store; an error leaves the store as it was.
 */
export function applyRequest(store: Store, request: KvRequest, limits: KvLimits): Applied {
  // With the alarm on, whatever could make the database larger is refused (apply.go, applierV3Capped).
  if (store.alarms.length > 0 && costOf(request) > 0) return refused(store, NO_SPACE);
  switch (request.op) {
    case 'range': {
      const error = revisionError(store, request.rev);
      return error === null ? answered(store, range(store, request)) : refused(store, error);
    }
    case 'put':
    case 'delete':
    case 'txn':
      return write(store, request);
    case 'compact': {
      // A new store counts as compacted at -1.
      const isFirst = request.rev === 0 && store.wasCompacted === undefined;
      const error = isFirst ? null : compactionError(store, request.rev);
      if (error !== null) return refused(store, error);
      return answered(compacted(store, request.rev, limits), { op: 'done', rev: store.revision });
    }
    case 'leaseGrant': {
      const granted = grant(store, request, limits);
      if ('grpc' in granted) return refused(store, granted);
      const { id, ttl } = granted.lease;
      return answered(granted.store, { op: 'leaseGrant', rev: store.revision, id, ttl });
    }
    case 'leaseRevoke': {
      const revoked = revoke(store, request.id);
      if ('grpc' in revoked) return refused(store, revoked);
      return answered(revoked, { op: 'done', rev: revoked.revision });
    }
    case 'alarm':
      return alarm(store, request);
    case 'publish':
      return answered(published(store, request), { op: 'done', rev: store.revision });
    default:
      return changeAuth(store, request);
  }
}

function answered(store: Store, response: KvResponse): Applied {
  return { store, response, error: null };
}

function refused(store: Store, error: RpcError): Applied {
  return { store, response: null, error };
}

function write(store: Store, request: PutRequest | DeleteRequest | TxnRequest): Applied {
  const [writing, ledger] = [new Writing(store), new Ledger(store)];
  let response: KvResponse | RpcError;
  if (request.op === 'txn') response = txn(writing, request, ledger);
  else if (request.op === 'delete') response = deleteRange(writing, request, ledger);
  else if (request.lease !== 0 && !ledger.exists(request.lease)) response = LEASE_NOT_FOUND;
  else response = putRefusal(store, request, ledger) ?? put(writing, request, ledger);
  if ('grpc' in response) return refused(store, response);
  return answered({ ...written(store, writing), leases: ledger.leases }, response);
}

export function compacted(store: Store, revision: number, limits: KvLimits): Store {
  const next = { ...store, ...compact(store, revision, limits.losesDeletion ?? false) };
  const kept = new Set([...next.changes]);
  let bytes = 0;
  for (const change of store.changes) if (!kept.has(change)) bytes += sizeOf(change.kv);
  return { ...next, bytes: freed(store.bytes, bytes), wasCompacted: true };
}

function published(store: Store, { name, id }: Extract<KvRequest, { op: 'publish' }>): Store {
  const { cluster } = store;
  const record = cluster.members[name];
  if (record?.id !== id || record.isStarted) return store;
  const members = { ...cluster.members, [name]: { ...record, isStarted: true } };
  return { ...store, cluster: { ...cluster, members } };
}

function alarm(store: Store, request: Extract<KvRequest, { op: 'alarm' }>): Applied {
  const { action, member } = request;
  const isThis = (one: Store['alarms'][number]) => member === '' || one.member === member;
  const others = store.alarms.filter((one) => !isThis(one));
  const id = store.cluster.members[member]?.id ?? '0';
  const alarms =
    action === 'ACTIVATE' ? [...others, { member, id, type: 'NOSPACE' as const }] : others;
  return answered(
    { ...store, alarms },
    { op: 'alarm', rev: store.revision, disarmed: store.alarms.length - others.length },
  );
}

function changeAuth(store: Store, request: AuthRequest): Applied {
  const outcome = applyAuth(store.auth, request);
  if ('grpc' in outcome) return refused(store, outcome);
  const next = { ...store, auth: outcome.auth };
  const { token, facts } = outcome;
  if (facts !== undefined) return answered(next, { op: 'auth', rev: store.revision, ...facts });
  return answered(
    next,
    token === undefined
      ? { op: 'done', rev: store.revision }
      : { op: 'authLogin', rev: store.revision, token },
  );
}

/**
 * Defragmentation rewrites the database file while nothing else is read or written: the member stands still
 * (backend.go, Defrag). So long per mebibyte in use, and at least so long, in microseconds.
 */
const PER_MIB = 10_000;
const LEAST = 20_000;

export function beginDefrag(
  turn: MemberTurn,
  asked: { readonly id: string; readonly client: string },
): void {
  const { used } = turn.member.store.bytes;
  const after = Math.max(LEAST, Math.round((used / (1024 * 1024)) * PER_MIB));
  noteServer(turn, 'defrag', { used, micros: after });
  turn.member.defrag = { id: asked.id, client: asked.client, until: turn.now + after, held: [] };
  turn.effects.push({ kind: 'timer', key: 'defrag', after, body: { type: 'DEFRAGMENTED' } });
}
