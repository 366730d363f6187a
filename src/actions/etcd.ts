/** Actions that apply only to members of an etcd cluster. */

import * as v from 'valibot';
import { withParticle } from '../i18n/korean';
import { toMemberId } from '../sim/base/network/memberId';
import type { FireableEvent, MemberBody, RuleName } from '../sim/control-plane/etcd/types';
import {
  integer,
  parseDuration,
  positiveDuration,
  serializeDuration,
} from '../sim/kube/config/valueSchemas';
import type { ActionContext } from '../sim/kube/contract/dispatch';
import type { MemberRequest } from '../sim/kube/etcd-api/requests';
import type { ActionPhrase } from './definition';
import {
  type ActionScene,
  buildMemberActions,
  type DisabledReason,
  defineAction,
  describeTarget,
  findHost,
  targetSchema,
} from './definition';
import { getNonVoterReason } from './processActions';

const transfer = defineAction('transfer', {
  requires: 'member',
  description: 'Transfers leadership, like `etcdctl move-leader`.',
  example: { to: 'e3' },
  fields: { to: targetSchema },
  members: ({ to }) => [to],
  dispatch: ({ to }, context) =>
    toMemberEvents(context.resolveName('leader'), {
      type: 'MOVE_LEADER',
      to: context.resolveName(to),
    }),
  label: ({ to }) => `move leader to ${to}`,
  phrases: {
    en: ({ to }) => `make ${describeTarget(to).en} leader`,
    past: ({ to }) => `made ${describeTarget(to).en} leader`,
    ko: ({ to }) => `${describeTarget(to).ko} 리더 지정`,
  },
  getAvailable: (scene) =>
    buildMemberActions(scene, {
      name: 'transfer',
      label: { en: 'Make leader', ko: '리더 지정' },
      paletteLabel: (name) => ({ en: `Transfer leadership to ${name}`, ko: `${name} 리더 지정` }),
      tooltip: (name) => ({
        en: `The leader transfers leadership to ${name}: etcdctl move-leader`,
        ko: `리더가 ${name}에 자리를 넘겨요: etcdctl move-leader`,
      }),
      getAvailability: (member) =>
        member.status === 'running' &&
        member !== scene.leader &&
        (getNonVoterReason(member) ?? findTransferObstacle(scene) ?? true),
      action: (to) => ({ do: 'transfer', to }),
    }),
});

const addMember = defineAction('addMember', {
  requires: 'member',
  description:
    'Asks the leader to add a member, as a voter or a learner, and starts it. A removed member can rejoin under its old name after `wipe`.',
  example: { member: 'e4', learner: true },
  fields: { member: targetSchema, learner: v.optional(v.boolean(), false) },
  dispatch: ({ member, learner }, context) => [
    ...toReconfigureEvents(context, { op: 'memberAdd', member, isLearner: learner }),
    ...toMemberEvents(member, { type: 'START', clusterState: 'added' }),
  ],
  phrases: {
    en: ({ member, learner }) => `add ${learner ? 'learner ' : ''}${member}`,
    past: ({ member, learner }) => `added ${learner ? 'learner ' : ''}${member}`,
    ko: ({ member, learner }) => `${learner ? '러너 ' : ''}${member} 추가`,
  },
  getAvailable: ({ leader, members, nextMemberName }) => {
    const removedMembers = members.filter(
      ({ isEmpty, membership, status }) => isEmpty && membership === 'none' && status === 'stopped',
    );
    return (
      leader === null ? [] : [nextMemberName, ...removedMembers.map(({ name }) => name)]
    ).flatMap((member) =>
      [false, true].map((learner) => ({
        id: `add-${learner ? 'learner' : 'member'}${member === nextMemberName ? '' : `/${member}`}`,
        paletteLabel: {
          en: `Add ${learner ? 'learner' : 'member'} ${member}`,
          ko: `${learner ? '러너' : '멤버'} ${member} 추가`,
        },
        keywords: 'add join',
        action: { do: 'addMember', member, learner },
      })),
    );
  },
});

const removeMember = defineAction('removeMember', {
  requires: 'member',
  description:
    'Asks the leader to remove a member. The member exits when it learns of its removal.',
  example: { member: 'e1' },
  fields: { member: targetSchema },
  members: ({ member }) => [member],
  dispatch: ({ member }, context) =>
    toReconfigureEvents(context, { op: 'memberRemove', member: context.resolveName(member) }),
  label: ({ member }) => `remove ${member}`,
  phrases: {
    en: ({ member }) => `remove ${describeTarget(member).en}`,
    past: ({ member }) => `removed ${describeTarget(member).en}`,
    ko: ({ member }) => `${describeTarget(member).ko} 제거`,
  },
  getAvailable: ({ leader, members }) => {
    const voters = members.filter(({ membership }) => membership === 'voter');
    return members
      .filter(({ membership }) => leader !== null && membership !== 'none')
      .filter(({ membership }) => membership !== 'voter' || voters.length > 1)
      .map(({ name }) => ({
        id: `remove/${name}`,
        paletteLabel: { en: `Remove ${name} from the cluster`, ko: `${name} 제거` },
        keywords: 'remove',
        action: { do: 'removeMember', member: name },
      }));
  },
});

const promote = defineAction('promote', {
  requires: 'member',
  description: 'Promotes a learner to a voter, if it has caught up.',
  example: { member: 'e4' },
  fields: { member: targetSchema },
  members: ({ member }) => [member],
  dispatch: ({ member }, context) =>
    toReconfigureEvents(context, { op: 'memberPromote', member: context.resolveName(member) }),
  label: ({ member }) => `promote ${member}`,
  phrases: {
    en: ({ member }) => `promote ${describeTarget(member).en}`,
    past: ({ member }) => `promoted ${describeTarget(member).en}`,
    ko: ({ member }) => `${describeTarget(member).ko} 승격`,
  },
  getAvailable: ({ leader, members }) =>
    members
      .filter(({ membership }) => leader !== null && membership === 'learner')
      .map(({ name }) => ({
        id: `promote/${name}`,
        paletteLabel: { en: `Promote learner ${name} to a voter`, ko: `러너 ${name} 승격` },
        keywords: 'promote',
        action: { do: 'promote', member: name },
      })),
});

const compact = defineAction('compact', {
  requires: 'member',
  description: 'Takes a snapshot and compacts the Raft log up to an index.',
  example: { target: 'e2', index: 3 },
  fields: { target: targetSchema, index: v.optional(v.nullable(integer(1, 1_000_000_000)), null) },
  members: (action) => [action.target],
  dispatch: ({ target: member, index }, context) =>
    toMemberEvents(context.resolveName(member), { type: 'COMPACT', index }),
  label: (action) => `compact ${action.target}`,
  phrases: {
    en: ({ target: member, index }) =>
      `shorten the log of ${describeTarget(member).en}${index === null ? '' : ` to ${index}`}`,
    past: ({ target: member, index }) =>
      `shortened the log of ${describeTarget(member).en}${index === null ? '' : ` to ${index}`}`,
    ko: ({ target: member, index }) =>
      `${describeTarget(member).ko} 로그 컴팩션${index === null ? '' : ` ${index}`}`,
  },
  getAvailable: (scene) =>
    buildMemberActions(scene, {
      name: 'snapshot',
      id: 'compact',
      label: { en: 'Compact log', ko: '로그 컴팩션' },
      paletteLabel: (name) => ({
        en: `Snapshot and compact the log of ${name}`,
        ko: `${name} 스냅샷, 로그 컴팩션`,
      }),
      tooltip: (name) => ({
        en: `${name} saves its applied state in a snapshot and compacts its log. This is not a backup`,
        ko: `${withParticle(name, '이/가')} 적용한 상태를 스냅샷으로 저장하고 로그를 컴팩션해요. 백업은 아니에요`,
      }),
      keywords: 'compact',
      getAvailability: ({ name, status, applied, snapshot }) =>
        status === 'running' &&
        (applied > snapshot.index || {
          code: 'nothingNew',
          en: `${name} has applied nothing since its last snapshot.`,
          ko: `${withParticle(name, '은/는')} 마지막 스냅샷 뒤로 적용한 것이 없어요.`,
        }),
      action: (name) => ({ do: 'compact', target: name, index: null }),
    }),
});

/** Rules that can be switched at run time, with their labels in the command palette. */
const SWITCHABLE_RULES: readonly {
  readonly rule: RuleName;
  readonly en: string;
  readonly ko: string;
}[] = [
  {
    rule: 'ownTermCommit',
    en: 'commit only entries of the current term',
    ko: '현재 임기의 엔트리만 커밋',
  },
  { rule: 'preVote', en: 'pre-vote', ko: '사전 투표' },
  { rule: 'checkQuorum', en: 'check quorum', ko: '쿼럼 확인' },
  {
    rule: 'persistBeforeAnswer',
    en: 'write to disk before answering',
    ko: '응답 전에 디스크에 쓰기',
  },
  { rule: 'oneVotePerTerm', en: 'one vote per term', ko: '임기마다 한 표' },
];

const set = defineAction('set', {
  requires: 'member',
  description: 'Turns a Raft rule on or off, for one member or for all.',
  example: { rule: 'preVote', to: false, target: 'e2' },
  fields: {
    rule: v.picklist(
      ['ownTermCommit', 'preVote', 'checkQuorum', 'persistBeforeAnswer', 'oneVotePerTerm'],
      'write ownTermCommit, preVote, checkQuorum, persistBeforeAnswer or oneVotePerTerm',
    ),
    to: v.boolean('write true or false'),
    target: v.optional(v.nullable(targetSchema), null),
    restart: v.optional(v.array(targetSchema, 'write a list of members, such as [e1, e2]')),
  },
  members: ({ target, restart = [] }) => (target === null ? restart : [target, ...restart]),
  dispatch: ({ rule, to, target: member, restart = [] }, context) => [
    ...context
      .findEntities(/^etcd\//)
      .filter((id) => member === null || id === toMemberId(context.resolveName(member)))
      .map((id) => ({ to: id, body: { type: 'SET', rule, to } satisfies MemberBody })),
    ...[{ type: 'STOP', signal: 'KILL' }, { type: 'START' }].flatMap((body) =>
      restart.map((name) => ({ to: toMemberId(context.resolveName(name)), body })),
    ),
  ],
  label: ({ rule, to }) => `${rule} ${to ? 'on' : 'off'}`,
  phrases: {
    en: ({ rule, to, target: member }) =>
      `${rule} ${to ? 'on' : 'off'}${member === null ? '' : ` at ${describeTarget(member).en}`}`,
    past: ({ rule, to, target: member }) =>
      `turned ${rule} ${to ? 'on' : 'off'}${member === null ? '' : ` at ${describeTarget(member).en}`}`,
    ko: ({ rule, to, target: member }) =>
      `${member === null ? '' : `${describeTarget(member).ko} `}${rule} ${to ? '켜기' : '끄기'}`,
  },
  getAvailable: ({ invariantStatus }) =>
    (invariantStatus === null ? [] : SWITCHABLE_RULES).map(({ rule, en, ko }) => {
      const to = invariantStatus?.rules[rule] !== true;
      return {
        id: `rule/${rule}`,
        paletteLabel: {
          en: `Switch ${to ? 'on' : 'off'}: ${en}`,
          ko: `${ko} ${to ? '켜기' : '끄기'}`,
        },
        keywords: `${rule} rule set 규칙`,
        action: { do: 'set', rule, to, target: null },
      };
    }),
});

const electionTimeout = defineAction('electionTimeout', {
  requires: 'member',
  description:
    'Sets `--election-timeout` on all members. Real etcd needs a restart for that, which is not simulated.',
  example: { to: '2s' },
  fields: {
    to: v.pipe(
      positiveDuration,
      v.minValue(500_000, 'write at least 500ms, which is five default heartbeat intervals'),
      v.maxValue(50_000_000, 'write at most 50s, which is the limit of etcd'),
    ),
  },
  dispatch: ({ to }, context) =>
    context
      .findEntities(/^etcd\//)
      .map((id) => ({ to: id, body: { type: 'SET_TIMEOUT', timeout: to } satisfies MemberBody })),
  label: ({ to }) => `election timeout ${serializeDuration(to)}`,
  phrases: {
    en: ({ to }) => `set the election timeout to ${serializeDuration(to)} (restart not simulated)`,
    past: ({ to }) =>
      `set the election timeout to ${serializeDuration(to)} (restart not simulated)`,
    ko: ({ to }) => `선거 타임아웃 ${serializeDuration(to)} 설정(재시작은 생략)`,
  },
});

/**
 * Longer than the followers' election timeout: a leader blocked on its disk sends no heartbeats.
 */
const SLOW_DISK_LATENCY = '3s';

const slow = defineAction('slow', {
  requires: 'member',
  description: 'Sets how long each disk write of a member takes.',
  example: { target: 'e1', disk: '300ms' },
  fields: { target: targetSchema, disk: v.optional(v.nullable(positiveDuration), null) },
  members: (action) => [action.target],
  dispatch: ({ target: member, disk }, context) =>
    toMemberEvents(context.resolveName(member), { type: 'SLOW', disk }),
  label: ({ target: member, disk }) =>
    disk === null ? `usual disk ${member}` : `slow disk ${member} ${serializeDuration(disk)}`,
  phrases: {
    en: ({ target: member, disk }) =>
      disk === null
        ? `let the disk of ${describeTarget(member).en} write as usual`
        : `let each disk write of ${describeTarget(member).en} take ${serializeDuration(disk)}`,
    past: ({ target: member, disk }) =>
      disk === null
        ? `let the disk of ${describeTarget(member).en} write as usual`
        : `let each disk write of ${describeTarget(member).en} take ${serializeDuration(disk)}`,
    ko: ({ target: member, disk }) =>
      disk === null
        ? `${describeTarget(member).ko} 디스크 원래대로`
        : `${describeTarget(member).ko} 디스크 쓰기마다 ${serializeDuration(disk)}`,
  },
  getAvailable: (scene) => [
    ...buildMemberActions(scene, {
      name: 'slow',
      label: { en: 'Slow disk', ko: '느린 디스크' },
      paletteLabel: (name) => ({
        en: `Slow the disk of ${name} down`,
        ko: `${name} 디스크 느리게`,
      }),
      tooltip: (name) => ({
        en: `Each write to the disk of ${name} takes ${SLOW_DISK_LATENCY}; meanwhile it sends no heartbeats`,
        ko: `${name}의 디스크 쓰기가 매번 ${SLOW_DISK_LATENCY} 걸려요. 그동안 하트비트를 보내지 못해요`,
      }),
      keywords: 'slow disk fsync 디스크',
      getAvailability: ({ status, slowDisk }) => status === 'running' && slowDisk === null,
      action: (name) => ({ do: 'slow', target: name, disk: parseDuration(SLOW_DISK_LATENCY) }),
    }),
    ...buildMemberActions(scene, {
      name: 'usualDisk',
      label: { en: 'Normal disk', ko: '정상 디스크' },
      paletteLabel: (name) => ({
        en: `Restore the disk speed of ${name}`,
        ko: `${name} 디스크 원래대로`,
      }),
      tooltip: (name) => ({
        en: `The disk of ${name} writes as fast as before`,
        ko: `${name}의 디스크 쓰기 속도가 원래대로 돌아와요`,
      }),
      keywords: 'usual disk fsync 디스크',
      replaces: 'slow',
      getAvailability: ({ slowDisk }) => slowDisk !== null,
      action: (name) => ({ do: 'slow', target: name, disk: null }),
    }),
  ],
});

const wipe = defineAction('wipe', {
  requires: 'member',
  description: 'Erases the data directory of a member and stops its process.',
  example: { target: 'e3' },
  fields: { target: targetSchema },
  members: (action) => [action.target],
  dispatch: (action, context) =>
    toMemberEvents(context.resolveName(action.target), { type: 'WIPE' }),
  label: (action) => `wipe ${action.target}`,
  phrases: {
    en: (action) => `erase the data of ${describeTarget(action.target).en}`,
    past: (action) => `erased the data of ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 데이터 삭제`,
  },
  getAvailable: ({ members }) =>
    members
      .filter(({ isEmpty }) => !isEmpty)
      .map(({ name }) => ({
        id: `wipe/${name}`,
        paletteLabel: {
          en: `Erase the data directory of ${name}`,
          ko: `${name} 데이터 디렉터리 삭제`,
        },
        keywords: 'wipe lose disk 디스크',
        action: { do: 'wipe', target: name },
      })),
});

const startMember = defineAction('startMember', {
  requires: 'member',
  description: 'Starts a stopped member with flags.',
  example: { target: 'e1', clusterState: 'existing', forceNewCluster: true, dataDir: 'restored' },
  fields: {
    target: targetSchema,
    clusterState: v.optional(v.picklist(['new', 'existing'], 'write new or existing'), 'existing'),
    forceNewCluster: v.optional(v.boolean('write true or false'), false),
    dataDir: v.optional(v.pipe(v.string('write a path'), v.maxLength(200, 'write a shorter path'))),
  },
  members: (action) => [action.target],
  validate: ({ target }, _consistency, kube) =>
    kube?.controlPlane?.machines.some(({ name }) => name === target)
      ? {
          message: `the kubelet of ${target} starts this member`,
          fix: 'change its manifest with editFile',
        }
      : null,
  dispatch: ({ target: member, clusterState, forceNewCluster: force, dataDir }, context) =>
    toMemberEvents(context.resolveName(member), {
      type: 'START',
      clusterState,
      force,
      ...(dataDir && { dataDir }),
    }),
  label: (action) => `start ${action.target} ${formatStartFlag(action)}`,
  phrases: {
    en: (action) => `start ${describeTarget(action.target).en} with ${formatStartFlag(action)}`,
    past: (action) => `started ${describeTarget(action.target).en} with ${formatStartFlag(action)}`,
    ko: (action) => `${describeTarget(action.target).ko} 시작, ${formatStartFlag(action)}`,
  },
  getAvailable: (scene) =>
    scene.members
      .filter((member) => member.status === 'stopped' && !findHost(member, scene))
      .map(({ name, isEmpty, restoredTo: dataDir }) => {
        const flags = {
          clusterState: 'existing',
          forceNewCluster: !isEmpty && !dataDir,
          ...(dataDir && { dataDir }),
        };
        return {
          id: `${flags.forceNewCluster ? 'force' : 'join'}/${name}`,
          paletteLabel: {
            en: `Start ${name} with ${formatStartFlag(flags)}`,
            ko: `${name} 시작, ${formatStartFlag(flags)}`,
          },
          keywords: 'start join recover 복구',
          action: { do: 'startMember', target: name, ...flags },
        };
      }),
});

function formatStartFlag(flags: {
  readonly clusterState: string;
  readonly forceNewCluster: boolean;
  readonly dataDir?: string | undefined;
}) {
  if (flags.dataDir) return `--data-dir=${flags.dataDir}`;
  return flags.forceNewCluster
    ? '--force-new-cluster'
    : `--initial-cluster-state=${flags.clusterState}`;
}

export const etcdActions = [
  transfer,
  compact,
  slow,
  wipe,
  startMember,
  addMember,
  removeMember,
  promote,
  set,
  electionTimeout,
] as const;

function toMemberEvents(member: string, body: MemberBody) {
  return [{ to: `etcd/${member}`, body }];
}

function toReconfigureEvents(context: ActionContext, request: MemberRequest) {
  return toMemberEvents(context.resolveName('leader'), { type: 'RECONFIGURE', request });
}

/** Returns the reason why leadership cannot be transferred now, or null. */
function findTransferObstacle({ leader }: ActionScene): DisabledReason | null {
  if (leader === null)
    return {
      code: 'noLeader',
      en: 'There is no leader to transfer from. Wait until a leader is elected.',
      ko: '리더가 없어서 넘겨줄 멤버가 없어요. 리더가 뽑힐 때까지 기다리세요.',
    };
  if (leader.transferee === null) return null;
  return {
    code: 'handingOver',
    en: 'A leadership transfer is already in progress.',
    ko: '리더가 이미 자리를 넘기고 있어요.',
  };
}

export const FIRED_EVENT_LABELS: Readonly<Record<FireableEvent, ActionPhrase>> = {
  TIMER_FIRED: {
    en: (member) => `force the timeout of ${member}`,
    past: (member) => `forced the timeout of ${member}`,
    ko: (member) => `${member} 타임아웃 강제`,
  },
  TIMEOUT_NOW: {
    en: (member) => `let ${member} campaign immediately`,
    past: (member) => `let ${member} campaign immediately`,
    ko: (member) => `${member} 즉시 출마`,
  },
  QUORUM_CHECKED: {
    en: (member) => `force the quorum check of ${member}`,
    past: (member) => `forced the quorum check of ${member}`,
    ko: (member) => `${member} 쿼럼 확인 강제`,
  },
  HIGHER_TERM: {
    en: (member) => `show ${member} a higher term`,
    past: (member) => `showed ${member} a higher term`,
    ko: (member) => `${member}에 더 높은 임기`,
  },
};
