import { SortedMap } from '../../../kernel/sortedMap';
import type { LeaseBook } from '../mvcc/txn';
import { Writing } from '../mvcc/txn';
import { answer, answerWith } from '../sim/answers';
import type { RpcError } from '../sim/errors';
import { LEASE_EXISTS, LEASE_NOT_FOUND, LEASE_TTL_TOO_LARGE } from '../sim/errors';
import { noteServer, peerId, raftInput, send } from '../sim/memberTurn';
import type {
  Command,
  LeaseAnswerBody,
  LeaseForwardBody,
  MemberTurn,
  Operation,
  Waiting,
} from '../types';
import type { KvLimits, Lease, LeaseRequest, Lessor, LocalResponse, Store } from './types';
import { hex } from './words';

/** Grants a lease; a time to live below the minimum becomes the minimum. */
export function grant(
  store: Store,
  { id, ttl }: Extract<LeaseRequest, { op: 'leaseGrant' }>,
  { minLeaseTtl }: KvLimits,
): { readonly store: Store; readonly lease: Lease } | RpcError {
  if (ttl > TTL_MAX) return LEASE_TTL_TOO_LARGE;
  if (leaseOf(store, id) !== undefined) return LEASE_EXISTS;
  const lease = { id, ttl: Math.max(ttl, minLeaseTtl), keys: SortedMap.of<true>() };
  return { store: { ...store, leases: store.leases.with(leaseKey(id), lease) }, lease };
}

/** Ends a lease, by hand or because it has expired: its keys go in one revision (lessor.go, Revoke). */
export function revoke(store: Store, id: number): Store | RpcError {
  const lease = leaseOf(store, id);
  if (lease === undefined) return LEASE_NOT_FOUND;
  const writing = new Writing(store);
  for (const key of lease.keys.keys()) writing.delete({ key, end: '' });
  return { ...store, ...writing.done(), leases: store.leases.without(leaseKey(id)) };
}

/** The leases of a store while keys are written. */
export class Ledger implements LeaseBook {
  leases: SortedMap<Lease>;

  constructor(store: Store) {
    this.leases = store.leases;
  }

  exists = (id: number): boolean => this.leases.has(leaseKey(id));

  attach = (id: number, key: string): void => this.change(id, (keys) => keys.with(key, true));

  detach = (id: number, key: string): void => this.change(id, (keys) => keys.without(key));

  private change(id: number, how: (keys: SortedMap<true>) => SortedMap<true>): void {
    const lease = this.leases.get(leaseKey(id));
    if (lease === undefined) return;
    this.leases = this.leases.with(leaseKey(id), { ...lease, keys: how(lease.keys) });
  }
}

/** Ids sort as numbers do. */
function leaseKey(id: number): string {
  return String(id).padStart(20, '0');
}

export function leaseOf(store: Store, id: number): Lease | undefined {
  return store.leases.get(leaseKey(id));
}

/** lease/lessor.go, MaxLeaseTTL, in seconds. */
const TTL_MAX = 9_000_000_000;

/** The lessor looks for expired leases each 500 ms (lease/lessor.go, runLoop). */
const CHECK_EVERY = 500_000;
/** A revocation that has not come back is proposed again after 3 s (defaultExpiredleaseRetryInterval). */
const RETRY_AFTER = 3_000_000;
const SECOND = 1_000_000;

/**
 * A new leader gives every lease its whole time again, and an election timeout on top: nobody knows how much of
 * it had passed (lessor.go, Promote). That is why a change of leader extends leases.
 */
function promote(turn: MemberTurn): void {
  const { member } = turn;
  const { tick, raft } = member.config;
  const extend = raft.electionTick * tick;
  const expiry: Record<string, number> = {};
  for (const { id, ttl } of member.store.leases.values())
    expiry[id] = turn.now + ttl * SECOND + extend;
  member.lessor = { isPrimary: true, expiry };
  noteServer(turn, 'leasesExtended', { leases: member.store.leases.size, by: extend });
  arm(turn);
}

/** After applying: new leases begin to count, ended ones are forgotten. */
export function followLeases(turn: MemberTurn, before: Store): void {
  const { member } = turn;
  if (!member.lessor.isPrimary || before.leases === member.store.leases) return;
  const expiry: Record<string, number> = {};
  for (const { id, ttl } of member.store.leases.values())
    expiry[id] = member.lessor.expiry[id] ?? turn.now + ttl * SECOND;
  member.lessor = { ...member.lessor, expiry };
  arm(turn);
}

/** Gives a lease its whole time again; null = there is none, or it has just run out. */
function renew(turn: MemberTurn, id: number): Lease | null {
  const { member } = turn;
  const lease = leaseOf(member.store, id);
  if (lease === undefined || (member.lessor.expiry[id] ?? 0) <= turn.now) return null;
  const expiry = { ...member.lessor.expiry, [id]: turn.now + lease.ttl * SECOND };
  member.lessor = { ...member.lessor, expiry };
  noteServer(turn, 'renewed', { lease: hex(id), ttl: lease.ttl });
  arm(turn);
  return lease;
}

/** Whole seconds that a lease still has. */
function remaining({ lessor }: MemberTurn['member'], id: number, now: number): number {
  return Math.max(0, Math.floor(((lessor.expiry[id] ?? now) - now) / SECOND));
}

/** Proposes to end what has expired. */
export function checkLeases(turn: MemberTurn): void {
  const { member } = turn;
  if (!member.lessor.isPrimary) return;
  const expiry = { ...member.lessor.expiry };
  for (const [id, at] of Object.entries(expiry)) {
    if (at > turn.now) continue;
    expiry[id] = turn.now + RETRY_AFTER;
    const data: Command = {
      op: 'kv',
      kv: { op: 'leaseRevoke', id: Number(id) },
      token: null,
      origin: '',
      request: '',
    };
    noteServer(turn, 'leaseExpired', { lease: hex(Number(id)) });
    raftInput(turn, { type: 'propose', data, size: 16 });
  }
  member.lessor = { ...member.lessor, expiry };
  arm(turn);
}

/** The next look at which something has expired; looks that find nothing are no events. */
function arm(turn: MemberTurn): void {
  const ends = Object.values(turn.member.lessor.expiry);
  if (ends.length === 0) {
    turn.effects.push({ kind: 'cancel', key: 'lease' });
    return;
  }
  const wait = Math.max(1, Math.min(...ends) - turn.now);
  const after = Math.ceil((turn.now + wait) / CHECK_EVERY) * CHECK_EVERY - turn.now;
  turn.effects.push({ kind: 'timer', key: 'lease', after, body: { type: 'LEASE_CHECK' } });
}

export const RESTING: Lessor = { isPrimary: false, expiry: {} };

/** A new leader counts the time of leases from now on, anew where there are any. */
export function lead(turn: MemberTurn): void {
  if (turn.member.store.leases.size > 0) promote(turn);
  else turn.member.lessor = { isPrimary: true, expiry: {} };
}

/** Whoever does not lead any more stops counting. */
export function demote(turn: MemberTurn): void {
  if (!turn.member.lessor.isPrimary) return;
  turn.member.lessor = RESTING;
  turn.effects.push({ kind: 'cancel', key: 'lease' });
}

/** Only the leader knows how long a lease lasts: it is asked, or answers itself. */
export function askLeader(turn: MemberTurn, waiting: Waiting): void {
  const { raft, config } = turn.member;
  const { operation } = waiting;
  // Only requests about one lease wait for the leader.
  const kv = (operation as Extract<Operation, { op: 'kv' }>).kv as LeaseForwardBody['kv'];
  if (raft.lead === config.name) {
    answer(turn, waiting.id, answerWith(aboutLease(turn, kv)));
    return;
  }
  const body: LeaseForwardBody = { type: 'LeaseForward', id: waiting.id, peer: config.name, kv };
  send(turn, peerId(turn, raft.lead ?? ''), body);
}

/** Another member asks for its client. Whoever does not lead says nothing: the asker tries again with the next leader. */
export function answerForward(turn: MemberTurn, { id, peer, kv }: LeaseForwardBody): void {
  const { raft, config } = turn.member;
  if (raft.lead !== config.name) return;
  const body: LeaseAnswerBody = { type: 'LeaseAnswer', id, response: aboutLease(turn, kv) };
  send(turn, peerId(turn, peer), body);
}

export function hearLeader(turn: MemberTurn, { id, response }: LeaseAnswerBody): void {
  answer(turn, id, answerWith(response));
}

function aboutLease(turn: MemberTurn, kv: LeaseForwardBody['kv']): LocalResponse {
  const { member } = turn;
  const rev = member.store.revision;
  const { id } = kv;
  if (kv.op === 'leaseKeepAlive')
    return { op: 'leaseKeepAlive', rev, id, ttl: renew(turn, id)?.ttl ?? 0 };
  const lease = leaseOf(member.store, id);
  if (lease === undefined) return { op: 'leaseTTL', rev, id, ttl: -1, grantedTTL: 0, keys: [] };
  const ttl = remaining(member, id, turn.now);
  const keys = kv.keys ? [...lease.keys.keys()] : [];
  return { op: 'leaseTTL', rev, id, ttl, grantedTTL: lease.ttl, keys };
}
