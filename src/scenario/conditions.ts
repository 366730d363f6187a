import { infoOf } from '../components/apiserver/sim/requestInfo';
import type { ClusterWorld, Condition, EventPattern, Watched } from '../components/contract';
import { memberIn, membersIn } from '../components/etcd/members';
import { labelOfEntry } from '../components/etcd/observe';
import { majority } from '../components/etcd/raft/commit';
import { observe } from '../components/observe';
import type { SimEvent } from '../kernel/types';
import type { ApiRequest } from '../kube/api';
import { compare, lookUp, readerOf } from './outcome';

/** Conditions as functions of the event that has just happened and the world after it. */
type Holds = (event: SimEvent, world: ClusterWorld) => boolean;

/** `watched` = the components of the run, for conditions that look at its objects. */
export function compileCondition(condition: Condition, watched: Watched): Holds {
  const own = compileKind(condition, watched);
  const { after, orAt } = condition;
  const holds: Holds =
    orAt === undefined ? own : (event, world) => event.at >= orAt || own(event, world);
  if (after === '') return holds;
  return (event, world) => {
    const fired = world.script.fired[after];
    if (fired === undefined || event.id <= fired.event || event.at < fired.at) return false;
    return (event.at > fired.at || isCarriedOut(fired.event, world)) && holds(event, world);
  };
}

/** An entry of the timeline tells those whom it concerns one after the other, within its instant. */
function isCarriedOut(entry: number, { queue }: ClusterWorld): boolean {
  for (const { kind, to, causes } of queue.items())
    if (kind === 'action' && to !== '' && causes.includes(entry)) return false;
  return true;
}

function compileKind(condition: Condition, watched: Watched): Holds {
  const { leader, commit, event, object, path, action } = condition;
  if (leader !== undefined) return (_event, world) => leads(world, leader);
  if (commit !== undefined) return (seen, world) => commits(seen, world, commit);
  if (event !== undefined) return (seen) => matches(seen, event);
  if (object !== undefined) return (seen, world) => objectHolds(seen, world, object, watched);
  if (path !== undefined) {
    const reader = readerOf(path, watched);
    return (seen, world) =>
      reader.isChangedBy(seen) && compare(reader.read(world, seen.at), condition);
  }
  return (_event, world) => action !== undefined && world.script.fired[action] !== undefined;
}

function leads(world: ClusterWorld, wanted: NonNullable<Condition['leader']>): boolean {
  const members = membersIn(world);
  return members.some((member) => {
    const { raft, status } = member;
    if (raft.role !== 'leader' || status === 'stopped') return false;
    if (wanted.members !== 'any' && !wanted.members.includes(raft.id)) return false;
    if (wanted.known !== 'majority') return true;
    const knowing = members.filter(
      (other) => other.raft.lead === raft.id && other.raft.term === raft.term,
    );
    return knowing.length >= majority(raft.config.voters.length);
  });
}

function commits(
  event: SimEvent,
  world: ClusterWorld,
  wanted: NonNullable<Condition['commit']>,
): boolean {
  return event.notes.some(({ reason, about, data }) => {
    if (reason !== 'commit' || (wanted.member !== null && wanted.member !== about)) return false;
    const from = Number(data.from);
    const to = Number(data.to);
    if (wanted.index !== null && to < wanted.index) return false;
    return wanted.label === null || hasLabel(world, about, from + 1, to, wanted.label);
  });
}

function hasLabel(
  world: ClusterWorld,
  member: string,
  from: number,
  to: number,
  label: string,
): boolean {
  const state = memberIn(world, member);
  if (state === null) return false;
  const { snapshot, entries } = state.raft.log;
  return entries
    .slice(from - snapshot.index - 1, to - snapshot.index)
    .some((entry) => labelOfEntry(entry) === label);
}

/** Message types, kinds of note, and `dropped` are matched by the same pattern. */
function matches(event: SimEvent, pattern: EventPattern): boolean {
  const { type, from, to } = pattern;
  if (from !== null && short(event.from) !== from) return false;
  if (to !== null && short(event.to) !== to) return false;
  const body = event.kind === 'dropped' ? 'dropped' : event.body.type;
  if (body === type && (event.kind === 'message' || event.kind === 'dropped')) {
    const fields = {
      ...event.body,
      ...('message' in event.body ? { message: messageType(event.body.message) } : {}),
    };
    return (
      (pattern.member === null || short(event.to) === pattern.member) &&
      agrees(fields, pattern.where)
    );
  }
  return event.notes.some(
    ({ reason, about, data }) =>
      reason === type &&
      (pattern.member === null || pattern.member === about) &&
      agrees(data, pattern.where),
  );
}

function messageType(message: unknown): unknown {
  return (message as { type?: unknown } | null)?.type;
}

function agrees(fields: object, where: EventPattern['where']): boolean {
  return Object.entries(where).every(([path, value]) => saidIn(fields, path) === value);
}

/**
 * A field of a message or of a note. Requests to the API server can also be asked for what they mean, as it reads them
 * itself: `verb`, `resource`, `subresource`, `namespace`, `name`.
 */
export function saidIn(fields: object, path: string): unknown {
  const found = lookUp(fields, path);
  const { method, path: url } = fields as Partial<Pick<ApiRequest, 'method' | 'path'>>;
  if (found !== undefined || method === undefined || url === undefined) return found;
  return lookUp(infoOf({ method, path: url }), path);
}

function short(entity: string): string {
  return entity.slice(entity.indexOf('/') + 1);
}

function objectHolds(
  event: SimEvent,
  world: ClusterWorld,
  wanted: NonNullable<Condition['object']>,
  watched: Watched,
): boolean {
  // Only an event at the entity can have changed it; START counts as one.
  if (event.to !== wanted.entity && event.to !== '') return false;
  const objects = observe(world, event.at, () => undefined, watched);
  const value = lookUp(objects.get(wanted.entity), wanted.path);
  return compare(value, wanted);
}
