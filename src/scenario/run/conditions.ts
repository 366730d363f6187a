import type { SimEvent } from '../../sim/base/kernel/types';
import { getQuorumSize } from '../../sim/base/network/quorumSize';
import { observeWorld } from '../../sim/cluster/assembly/observer';
import { parseRequestInfo } from '../../sim/control-plane/apiserver/server/requestInfo';
import { findMember, listMembers } from '../../sim/control-plane/etcd/members';
import { formatEntry } from '../../sim/control-plane/etcd/observer';
import type { ApiRequest } from '../../sim/kube/api/api';
import type {
  ClusterWorld,
  Condition,
  EventPattern,
  RunContext,
} from '../../sim/kube/contract/contract';
import { getShortName } from '../../sim/kube/contract/explanation';
import type { PathCheck } from '../format/labTypes';
import { createPathReader, getByPath, matchesCheck } from './outcome';

/** Compiles conditions to predicates over the latest event and the world after it. */
type ConditionPredicate = (event: SimEvent, world: ClusterWorld) => boolean;

/** `runContext` provides the run's components, for conditions on view objects. */
export function compileCondition(condition: Condition, runContext: RunContext): ConditionPredicate {
  const base = compileKind(condition, runContext);
  const { after, orAt } = condition;
  const predicate: ConditionPredicate =
    orAt === undefined ? base : (event, world) => event.at >= orAt || base(event, world);
  if (after === '') return predicate;
  return (event, world) => {
    const fired = world.script.fired[after];
    if (fired === undefined || event.id <= fired.event || event.at < fired.at) return false;
    return (event.at > fired.at || isFullyDelivered(fired.event, world)) && predicate(event, world);
  };
}

/**
 * A timeline entry sends its messages one after another within its instant. Returns whether all
 * were delivered.
 */
function isFullyDelivered(entry: number, { queue }: ClusterWorld): boolean {
  for (const { kind, to, causes } of queue.items())
    if (kind === 'action' && to !== '' && causes.includes(entry)) return false;
  return true;
}

function compileKind(condition: Condition, runContext: RunContext): ConditionPredicate {
  const { leader, commit, event, object, path, action } = condition;
  if (leader !== undefined) return (_event, world) => hasLeader(world, leader);
  if (commit !== undefined) return (current, world) => isCommitEvent(current, world, commit);
  if (event !== undefined) return (current) => matchesEvent(current, event);
  if (object !== undefined)
    return (current, world) => matchesObject(current, world, object, runContext);
  if (path !== undefined) return compilePathCondition({ ...condition, path }, runContext);
  return (_event, world) => action !== undefined && world.script.fired[action] !== undefined;
}

function compilePathCondition(check: PathCheck, runContext: RunContext): ConditionPredicate {
  const reader = createPathReader(check.path, runContext);
  let last: { readonly outcome: object; readonly holds: boolean } | null = null;
  return (event, world) => {
    if (!reader.isChangedBy(event)) return false;
    const outcome = reader.readOutcome(world, event.at);
    if (last?.outcome !== outcome) last = { outcome, holds: matchesCheck(check, outcome) };
    return last.holds;
  };
}

function hasLeader(world: ClusterWorld, expected: NonNullable<Condition['leader']>): boolean {
  const members = listMembers(world);
  return members.some((member) => {
    const { raft, status } = member;
    if (raft.role !== 'leader' || status === 'stopped') return false;
    if (expected.members !== 'any' && !expected.members.includes(raft.id)) return false;
    if (expected.known !== 'majority') return true;
    const followers = members.filter(
      (other) => other.raft.lead === raft.id && other.raft.term === raft.term,
    );
    return followers.length >= getQuorumSize(raft.config.voters.length);
  });
}

function isCommitEvent(
  event: SimEvent,
  world: ClusterWorld,
  expected: NonNullable<Condition['commit']>,
): boolean {
  return event.notes.some(({ reason, about, data }) => {
    if (reason !== 'commit' || (expected.member !== null && expected.member !== about))
      return false;
    const from = Number(data.from);
    const to = Number(data.to);
    if (expected.index !== null && to < expected.index) return false;
    return expected.label === null || hasLabel(world, about, from + 1, to, expected.label);
  });
}

function hasLabel(
  world: ClusterWorld,
  member: string,
  from: number,
  to: number,
  label: string,
): boolean {
  const state = findMember(world, member);
  if (state === null) return false;
  const { snapshot, entries } = state.raft.log;
  return entries
    .slice(from - snapshot.index - 1, to - snapshot.index)
    .some((entry) => formatEntry(entry) === label);
}

/** One pattern matches message types, note kinds and `dropped`. */
function matchesEvent(event: SimEvent, pattern: EventPattern): boolean {
  const { type, from, to } = pattern;
  if (from !== null && getShortName(event.from) !== from) return false;
  if (to !== null && getShortName(event.to) !== to) return false;
  const body = event.kind === 'dropped' ? 'dropped' : event.body.type;
  if (body === type && (event.kind === 'message' || event.kind === 'dropped')) {
    const fields = {
      ...event.body,
      ...('message' in event.body ? { message: getMessageType(event.body.message) } : {}),
    };
    return (
      (pattern.member === null || getShortName(event.to) === pattern.member) &&
      matchesFields(fields, pattern.where)
    );
  }
  return event.notes.some(
    ({ reason, about, data }) =>
      reason === type &&
      (pattern.member === null || pattern.member === about) &&
      matchesFields(data, pattern.where),
  );
}

function getMessageType(message: unknown): unknown {
  return (message as { type?: unknown } | null)?.type;
}

function matchesFields(fields: object, where: EventPattern['where']): boolean {
  return Object.entries(where).every(([path, value]) => getMessageField(fields, path) === value);
}

/**
 * Returns a field of a message or note. API requests also expose their parsed `verb`, `resource`,
 * `subresource`, `namespace` and `name`. `asks` tells an image's calls and their answers from other
 * traffic between pods.
 */
export function getMessageField(fields: object, path: string): unknown {
  if (path === 'asks') return 'askedAt' in fields && getByPath(fields, 'reply.kind') !== 'refused';
  const value = getByPath(fields, path);
  const { method, path: url } = fields as Partial<Pick<ApiRequest, 'method' | 'path'>>;
  if (value !== undefined || method === undefined || url === undefined) return value;
  return getByPath(parseRequestInfo({ method, path: url }), path);
}

function matchesObject(
  event: SimEvent,
  world: ClusterWorld,
  expected: NonNullable<Condition['object']>,
  runContext: RunContext,
): boolean {
  // Only an event at the entity can have changed it; START counts as one.
  if (event.to !== expected.entity && event.to !== '') return false;
  const objects = observeWorld(world, event.at, () => undefined, runContext);
  return matchesCheck(expected, objects.get(expected.entity) ?? {});
}
