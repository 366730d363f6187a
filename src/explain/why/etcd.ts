/**
 * Checks etcd's members, its quorum and its alarms. Part of the "Why?" diagnosis, whose terms are
 * defined in `finding.ts`.
 */

import {
  diagnoseAddedMember,
  diagnoseElection,
  diagnoseLeaderContact,
  diagnoseSpace,
  listEtcdMembers,
} from '../../diagnosis/etcd/members';
import { diagnoseQuorum } from '../../diagnosis/etcd/quorum';
import { getName } from '../../diagnosis/instances';
import { toMemberId } from '../../sim/base/network/memberId';
import type { MemberState } from '../../sim/control-plane/etcd/types';
import type { RequestBody } from '../../sim/kube/etcd-api/messages';
import { readLog } from './changeLog';
import { checkProcess, labelProcess } from './components';
import { checkMembership } from './etcdPeers';
import {
  collect,
  createStartSuspect,
  type Suspect,
  type Suspects,
  type WhyFinding,
} from './finding';
import { findLogLine } from './logs';
import { findCuts } from './network';
import {
  describeProgram,
  suspectByError,
  suspectEvent,
  suspectExpiry,
  suspectInputs,
  suspectSettings,
} from './processChanges';
import { suspectStartsWith } from './programs';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/** An action is blamed for a full database if it wrote at least this fraction of the quota. */
const LARGE_SHARE = 0.1;
/** A smaller write is ordinary, however small the quota is. */
const MIN_LARGE_BYTES = 1024;

/** Returns the user's latest etcd request that satisfies `matches`. */
function findRequest(scope: Scope, matches: (request: { op: string; member?: string }) => boolean) {
  return readLog(scope, 'etcdRequests').findLast(({ body }) => {
    const { operation } = body as RequestBody;
    return matches(operation.op === 'kv' ? operation.kv : operation);
  });
}

/** Like `checkProcess`, but also explains a member that never started, or that its peers reject. */
function checkMemberProcess(scope: Scope, entity: string): WhyFinding | null {
  const name = getName(entity);
  const added = diagnoseAddedMember(scope, entity, () =>
    findRequest(scope, ({ op, member }) => op === 'memberAdd' && member === name),
  );
  if (added === null) return checkMembership(scope, entity) ?? checkProcess(scope, entity);
  return scope.once(`added:${entity}`, () => ({
    id: `process:${entity}`,
    subject: entity,
    text: WHY_TEXTS.memberNotStarted(added.name),
    ...(added.isOverdue && {
      listSuspects: () => ({ certain: suspectEvent(scope, added.addition.id, entity) }),
    }),
  }));
}

/** Returns a finding if the user has removed this member, which an API server still dials. */
export function checkRemoval(scope: Scope, entity: string): WhyFinding | null {
  const { starts = 0 } = scope.getState<MemberState>(entity) ?? {};
  if (starts === 0) return null;
  const name = getName(entity);
  // A request may give the member's ID instead of its name.
  const removal =
    findRequest(scope, ({ op, member }) => op === 'memberRemove' && member === name) ??
    findRequest(scope, ({ op }) => op === 'memberRemove');
  if (!removal) return null;
  const text = WHY_TEXTS.memberRemoved(name);
  const listSuspects = () => ({ certain: suspectEvent(scope, removal.id, entity) });
  return { id: `removed:${entity}`, subject: entity, text, listSuspects };
}

/** Checks that a member runs and follows a leader. */
export function checkMember(scope: Scope, entity: string): WhyFinding | null {
  return scope.once(`member:${entity}`, () => {
    const state = scope.getState<MemberState>(entity);
    const process = checkMemberProcess(scope, entity);
    if (process || state === undefined) return process;
    const quorum = checkQuorum(scope);
    if (quorum) return quorum;
    const fault = diagnoseLeaderContact(scope, state);
    if (fault === null) return null;
    const base = { id: `member:${entity}`, subject: entity, peer: fault.leader };
    const text = WHY_TEXTS.noLeaderContact(labelProcess(scope, entity));
    if (fault.kind !== 'noLeader')
      return { ...base, text, causes: findCuts(scope, entity, fault.leader) };
    const line = findLogLine(scope, entity, (text) => /"level":"(warn|error)"/.test(text));
    return {
      ...base,
      text,
      ...line,
      listSuspects: () => suspectMembers(scope, [entity], line?.quote),
    };
  });
}

function suspectMembers(scope: Scope, members: readonly string[], error = ''): Suspects {
  const expired = members.flatMap((member) => suspectExpiry(scope, describeProgram(scope, member)));
  if (expired.length > 0) return { certain: expired };
  const changes = members.flatMap((member) => suspectInputs(scope, member));
  return suspectByError([...changes, ...suspectSettings(scope, 'network')], error);
}

/** None for etcd on machines, where etcdctl also needs endpoints and certificates. */
function getQuorumEvidence(scope: Scope): WhyFinding['evidence'] {
  return scope.kube?.controlPlane
    ? undefined
    : { command: 'etcdctl endpoint health', shows: 'unhealthy' };
}

export function checkQuorum(scope: Scope): WhyFinding | null {
  return scope.once('quorum', () => {
    const checkVoter = (name: string) => checkMemberProcess(scope, toMemberId(name));
    const quorum = diagnoseQuorum(scope.world, (name) => checkVoter(name) === null);
    if (quorum.kind === 'neverStarted') {
      const findings = listEtcdMembers(scope).map((member) => checkMemberProcess(scope, member));
      return collect(...findings)[0] ?? null;
    }
    const faults = quorum.voters.map(checkVoter);
    if (faults.length === 1 && faults[0]) return faults[0];
    const running = quorum.running.map(toMemberId);
    const cuts = running.flatMap((a) => running.flatMap((b) => findCuts(scope, a, b)));
    const causes = collect(...faults, ...cuts);
    const base = { id: 'quorum', subject: 'etcd' };
    if (quorum.kind !== 'connected')
      return {
        ...base,
        text: WHY_TEXTS.noQuorum(quorum.connected, quorum.voters.length),
        causes,
        isJoint: causes.length > 1,
        evidence: getQuorumEvidence(scope),
      };
    const election = diagnoseElection(scope);
    if (election === null) return null;
    if (election === 'electing') return { ...base, text: WHY_TEXTS.electing() };
    const listSuspects = () => suspectMembers(scope, running);
    return { ...base, text: WHY_TEXTS.noEtcdLeader(), causes, listSuspects };
  });
}

/** Checks for the NOSPACE alarm. */
export function checkSpace(scope: Scope): WhyFinding | null {
  return scope.once('space', () => {
    const alarm = diagnoseSpace(scope);
    if (alarm === null) return null;
    // No command is offered for etcd on machines, where etcdctl also needs endpoints and
    // certificates.
    const evidence = scope.kube?.controlPlane
      ? undefined
      : { command: 'etcdctl alarm list', shows: 'NOSPACE' };
    const text = alarm.hasRoom ? WHY_TEXTS.alarmLasts() : WHY_TEXTS.noSpace();
    const listSuspects = (): Suspects => ({ certain: suspectAlarm(scope) });
    return { id: 'space', subject: 'etcd', text, evidence, listSuspects };
  });
}

/** The alarm outlasts its cause, so the suspects are those of the moment that raised it. */
function suspectAlarm(scope: Scope): Suspect[] {
  const notes = readLog(scope, 'notes').filter(({ reason }) => reason === 'alarm');
  const raised = notes[notes.findLastIndex(({ data }) => !data.on) + 1];
  const then = raised ? scope.rewind(raised.id + 1, raised.at) : scope;
  const lasting = suspectQuotaEdits(scope);
  // The command that shows an edit would not show one that has been undone.
  const quotaEdits = suspectQuotaEdits(then).map(
    (edit) => lasting.find(({ event }) => event === edit.event) ?? { ...edit, evidence: undefined },
  );
  if (quotaEdits.some(({ verb }) => verb !== 'created')) return quotaEdits;
  const { quota = 0 } = diagnoseSpace(then) ?? diagnoseSpace(scope) ?? {};
  const largeWrites = suspectLargeWrites(then, Math.max(quota * LARGE_SHARE, MIN_LARGE_BYTES));
  if (largeWrites.length > 0) return [...quotaEdits, ...largeWrites];
  // Ordinary writes filled the database, so the initial quota is blamed, not the last write.
  const [setting = createStartSuspect('etcd')] = [
    ...quotaEdits,
    ...suspectStartsWith(then, 'quota-backend-bytes'),
  ];
  return [{ ...setting, condition: WHY_TEXTS.quotaSetAtStart(quota) }];
}

function suspectQuotaEdits(scope: Scope): Suspect[] {
  return listEtcdMembers(scope)
    .flatMap((member) => suspectInputs(scope, member))
    .filter(({ changes }) => changes.some(({ after }) => after?.includes('quota-backend')));
}

/** Returns the actions that had each written at least `minBytes` when the alarm was raised. */
function suspectLargeWrites(scope: Scope, minBytes: number): Suspect[] {
  const alarm = readLog(scope, 'notes').findLast(
    ({ reason, data }) => reason === 'alarm' && data.on,
  );
  const totals = new Map<Suspect['action'], { suspect: Suspect; bytes: number }>();
  for (const { id, body } of readLog(scope, 'etcdRequests')) {
    const json = JSON.stringify(body);
    const isWrite = /"op":"(put|txn)"/.test(json);
    if (!isWrite || id >= (alarm?.id ?? 0)) continue;
    for (const suspect of suspectEvent(scope, id, 'etcd')) {
      const bytes = (totals.get(suspect.action)?.bytes ?? 0) + json.length;
      totals.set(suspect.action, { suspect, bytes });
    }
  }
  return [...totals.values()]
    .filter(({ bytes }) => bytes >= minBytes)
    .map(({ suspect }) => suspect);
}
