import { changesFrom, heardOf } from '../mvcc/compact';
import { contains } from '../mvcc/keys';
import type { Change } from '../mvcc/types';
import { send } from '../sim/memberTurn';
import type { MemberBody, MemberTurn } from '../types';
import type { LocalRequest, Watcher, WatchResponseBody } from './types';

/** Opens a watch: it hears that it was created, and then of everything since its revision. */
export function openWatch(
  turn: MemberTurn,
  { id, client }: { readonly id: string; readonly client: string },
  request: Extract<LocalRequest, { op: 'watch' }>,
): void {
  const { store } = turn.member;
  const { key, end, filters, prevKv, startRev, needsLeader } = request;
  const from = startRev > 0 ? startRev : store.revision + 1;
  const fresh: Watcher = { id, client, key, end, filters, prevKv, from, sent: 0, needsLeader };
  if (needsLeader && turn.member.raft.lead === null) {
    tell(turn, fresh, LEADERLESS);
    return;
  }
  const created = tell(turn, fresh, { created: true, events: [] });
  // Whoever starts before what was compacted is told where it could start (mvcc watcher_group.go, choose).
  if (startRev > 0 && startRev < store.compacted) {
    tell(turn, created, { canceled: { compactRevision: store.compacted }, events: [] });
    return;
  }
  tellWatchers(turn);
  const past = heardOf(store, changesFrom(store, from), created);
  const caughtUp = past.length > 0 ? tell(turn, created, { events: past }) : created;
  turn.member.watchers = [...turn.member.watchers, caughtUp];
}

const LEADERLESS = { canceled: { compactRevision: 0 }, events: [] };

/** The server looks once an election timeout, and the third time without a leader is one too many (v3rpc, monitorLeader). */
const LOOKS = 3;

/** The leader that it knows has changed. */
export function monitorLeader(turn: MemberTurn): void {
  const { watchers, raft, config } = turn.member;
  if (!watchers.some(({ needsLeader }) => needsLeader)) return;
  const election = config.raft.electionTick * config.tick;
  const after = LOOKS * election - (turn.now % election);
  turn.effects.push(
    raft.lead === null
      ? { kind: 'timer', key: 'leaderless', after, body: { type: 'LEADERLESS' } }
      : { kind: 'cancel', key: 'leaderless' },
  );
}

export function endLeaderless(turn: MemberTurn): void {
  const { watchers, raft } = turn.member;
  if (raft.lead !== null) return;
  for (const watcher of watchers) if (watcher.needsLeader) tell(turn, watcher, LEADERLESS);
  turn.member.watchers = watchers.filter(({ needsLeader }) => !needsLeader);
}

export function closeWatch(turn: MemberTurn, id: string): void {
  turn.member.watchers = turn.member.watchers.filter((one) => one.id !== id);
}

/** How far the member is, asked for by whoever watches (WatchProgressRequest). */
export function tellProgress(turn: MemberTurn, id: string): void {
  turn.member.watchers = turn.member.watchers.map((one) =>
    one.id === id ? tell(turn, one, { events: [] }) : one,
  );
}

/** After something was applied whoever watches it hears of it; the events of one revision are never torn apart. */
export function tellWatchers(turn: MemberTurn): void {
  const { watchers, store, toldRevision } = turn.member;
  if (toldRevision === store.revision) return;
  turn.member.toldRevision = store.revision;
  if (watchers.length === 0) return;
  const changes = changesFrom(store, toldRevision + 1);
  const next = [...watchers];
  for (const position of concerned(watchers, changes)) {
    const watcher = watchers[position];
    if (watcher === undefined) continue;
    const wanted = changes.filter(({ kv }) => kv.mod >= watcher.from);
    const events = heardOf(store, wanted, watcher);
    if (events.length > 0) next[position] = tell(turn, watcher, { events });
  }
  turn.member.watchers = next;
}

/** Nobody listens: the machine refuses the connection, and whoever wants to watch tries the next member. False = it is no watch. */
export function refuseWatch(turn: MemberTurn, body: MemberBody): boolean {
  if (body.type !== 'Request' || body.operation.op !== 'kv' || body.operation.kv.op !== 'watch')
    return false;
  const refused: WatchResponseBody = {
    type: 'Watch',
    id: body.id,
    seq: 1,
    revision: 0,
    closed: true,
    events: [],
  };
  send(turn, body.client, refused);
  return true;
}

/** The process ends, and with it the connections. */
export function dropWatchers(turn: MemberTurn): void {
  for (const watcher of turn.member.watchers) tell(turn, watcher, { closed: true, events: [] });
  turn.member.watchers = [];
}

function tell(
  turn: MemberTurn,
  watcher: Watcher,
  what: Omit<WatchResponseBody, 'type' | 'id' | 'seq' | 'revision'>,
): Watcher {
  const { id, client, sent } = watcher;
  const { revision } = turn.member.store;
  const body: WatchResponseBody = { type: 'Watch', id, seq: sent + 1, revision, ...what };
  send(turn, client, body);
  return { ...watcher, sent: sent + 1 };
}

/** Positions of watchers by the one key they watch, and of those that watch an interval (mvcc watcher_group.go). */
interface Index {
  readonly byKey: ReadonlyMap<string, readonly number[]>;
  readonly intervals: readonly number[];
}

/** Counting messages changes watchers but not what they watch: the index stays as long as nobody comes or goes. */
const indexes = new WeakMap<readonly Watcher[], Index>();
let newest: { readonly watchers: readonly Watcher[]; readonly index: Index } | null = null;

/** Positions of the watchers that want some of these changes, ascending. */
function concerned(watchers: readonly Watcher[], changes: readonly Change[]): readonly number[] {
  const { byKey, intervals } = indexOf(watchers);
  const found = new Set<number>();
  for (const { kv } of changes) {
    for (const position of byKey.get(kv.key) ?? []) found.add(position);
    for (const position of intervals) {
      const watcher = watchers[position];
      if (watcher !== undefined && contains(watcher, kv.key)) found.add(position);
    }
  }
  return [...found].sort((a, b) => a - b);
}

function indexOf(watchers: readonly Watcher[]): Index {
  const known = indexes.get(watchers);
  if (known !== undefined) return known;
  const index =
    newest !== null && watchSame(newest.watchers, watchers) ? newest.index : build(watchers);
  indexes.set(watchers, index);
  newest = { watchers, index };
  return index;
}

/** By what they watch: in another run of this process the same ids may stand for other keys. */
function watchSame(some: readonly Watcher[], others: readonly Watcher[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ key, end }, i) => key === others[i]?.key && end === others[i].end)
  );
}

function build(watchers: readonly Watcher[]): Index {
  const byKey = new Map<string, number[]>();
  const intervals: number[] = [];
  watchers.forEach(({ key, end }, position) => {
    if (end !== '') intervals.push(position);
    else byKey.set(key, [...(byKey.get(key) ?? []), position]);
  });
  return { byKey, intervals };
}
