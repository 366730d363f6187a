import * as v from 'valibot';
import type { Around } from '../components/dispatch';
import type { MemberRequest } from '../components/etcd/kv/types';
import { memberId } from '../components/etcd/members';
import type { FireableEvent, MemberBody, RuleName } from '../components/etcd/types';
import { integer, parseDuration, span, writtenDuration } from '../components/values';
import { withParticle } from '../i18n/korean';
import type { Told } from './definition';
import { type Because, forMembers, nameKo, type Scene, target, the, verb } from './definition';
import { hasNoVote } from './process';

/** What only members of an etcd cluster know. */

const transfer = verb('transfer', {
  on: 'member',
  about: 'Hands leadership over: etcdctl move-leader.',
  example: { to: 'e3' },
  fields: { to: target },
  members: ({ to }) => [to],
  direct: ({ to }, around) =>
    tell(around.nameOf('leader'), { type: 'MOVE_LEADER', to: around.nameOf(to) }),
  label: ({ to }) => `move leader to ${to}`,
  words: { en: ({ to }) => `make ${the(to)} leader`, ko: ({ to }) => `${nameKo(to)} 리더 지정` },
  offers: (scene) =>
    forMembers(scene, {
      name: 'transfer',
      label: { en: 'Make leader', ko: '리더 지정' },
      line: (name) => ({ en: `Transfer leadership to ${name}`, ko: `${name} 리더 지정` }),
      does: (name) => ({
        en: `The leader hands over to ${name}: etcdctl move-leader`,
        ko: `리더가 ${name}에 자리를 넘겨요: etcdctl move-leader`,
      }),
      can: (member) =>
        member.status === 'running' &&
        member !== scene.leader &&
        (hasNoVote(member) ?? objection(scene) ?? true),
      action: (to) => ({ do: 'transfer', to }),
    }),
});

const addMember = verb('addMember', {
  on: 'member',
  about:
    'Asks the leader to add a member, as a voter or a learner, and starts it. A removed member comes back under its name once it is wiped.',
  example: { member: 'e4', learner: true },
  fields: { member: target, learner: v.optional(v.boolean(), false) },
  direct: ({ member, learner }, around) => [
    ...reconfigure(around, { op: 'memberAdd', member, isLearner: learner }),
    ...tell(member, { type: 'START', clusterState: 'added' }),
  ],
  words: {
    en: ({ member, learner }) => `add ${learner ? 'learner ' : ''}${member}`,
    ko: ({ member, learner }) => `${learner ? '러너 ' : ''}${member} 추가`,
  },
  offers: ({ leader, members, nextName }) => {
    const vacant = members.filter(
      ({ isEmpty, membership, status }) => isEmpty && membership === 'none' && status === 'stopped',
    );
    return (leader === null ? [] : [nextName, ...vacant.map(({ name }) => name)]).flatMap(
      (member) =>
        [false, true].map((learner) => ({
          id: `add-${learner ? 'learner' : 'member'}${member === nextName ? '' : `/${member}`}`,
          line: {
            en: `Add ${learner ? 'learner' : 'member'} ${member}`,
            ko: `${learner ? '러너' : '멤버'} ${member} 추가`,
          },
          find: 'add join',
          action: { do: 'addMember', member, learner },
        })),
    );
  },
});

const removeMember = verb('removeMember', {
  on: 'member',
  about: 'Asks the leader to remove a member, which ends as soon as it learns of that.',
  example: { member: 'e1' },
  fields: { member: target },
  members: ({ member }) => [member],
  direct: ({ member }, around) =>
    reconfigure(around, { op: 'memberRemove', member: around.nameOf(member) }),
  label: ({ member }) => `remove ${member}`,
  words: {
    en: ({ member }) => `remove ${the(member)}`,
    ko: ({ member }) => `${nameKo(member)} 제거`,
  },
  offers: ({ leader, members }) => {
    const voters = members.filter(({ membership }) => membership === 'voter');
    return members
      .filter(({ membership }) => leader !== null && membership !== 'none')
      .filter(({ membership }) => membership !== 'voter' || voters.length > 1)
      .map(({ name }) => ({
        id: `remove/${name}`,
        line: { en: `Remove ${name} from the cluster`, ko: `${name} 제거` },
        find: 'remove',
        action: { do: 'removeMember', member: name },
      }));
  },
});

const promote = verb('promote', {
  on: 'member',
  about: 'Makes a learner a voter, if it has caught up.',
  example: { member: 'e4' },
  fields: { member: target },
  members: ({ member }) => [member],
  direct: ({ member }, around) =>
    reconfigure(around, { op: 'memberPromote', member: around.nameOf(member) }),
  label: ({ member }) => `promote ${member}`,
  words: {
    en: ({ member }) => `promote ${the(member)}`,
    ko: ({ member }) => `${nameKo(member)} 승격`,
  },
  offers: ({ leader, members }) =>
    members
      .filter(({ membership }) => leader !== null && membership === 'learner')
      .map(({ name }) => ({
        id: `promote/${name}`,
        line: { en: `Promote learner ${name} to a voter`, ko: `러너 ${name} 승격` },
        find: 'promote',
        action: { do: 'promote', member: name },
      })),
});

const compact = verb('compact', {
  on: 'member',
  about: 'Takes a snapshot and drops the log up to an index.',
  example: { target: 'e2', index: 3 },
  fields: { target, index: v.optional(v.nullable(integer(1, 1_000_000_000)), null) },
  members: (action) => [action.target],
  direct: ({ target: whom, index }, around) =>
    tell(around.nameOf(whom), { type: 'COMPACT', index }),
  label: (action) => `compact ${action.target}`,
  words: {
    en: ({ target: whom, index }) =>
      `shorten the log of ${the(whom)}${index === null ? '' : ` to ${index}`}`,
    ko: ({ target: whom, index }) =>
      `${nameKo(whom)} 로그 줄이기${index === null ? '' : ` ${index}`}`,
  },
  offers: (scene) =>
    forMembers(scene, {
      name: 'snapshot',
      id: 'compact',
      label: { en: 'Shorten log', ko: '로그 줄이기' },
      line: (name) => ({
        en: `Snapshot and compact the log of ${name}`,
        ko: `${name} 스냅숏, 로그 컴팩션`,
      }),
      does: (name) => ({
        en: `${name} writes what it has applied into a snapshot and shortens its log. That is no backup`,
        ko: `${withParticle(name, '이/가')} 적용한 것을 스냅숏으로 쓰고 로그를 줄여요. 백업은 아니에요`,
      }),
      find: 'compact',
      can: ({ name, status, applied, snapshot }) =>
        status === 'running' &&
        (applied > snapshot.index || {
          code: 'nothingNew',
          en: `${name} has applied nothing since its last snapshot.`,
          ko: `${withParticle(name, '은/는')} 마지막 스냅숏 뒤로 적용한 것이 없어요.`,
        }),
      action: (name) => ({ do: 'compact', target: name, index: null }),
    }),
});

/** Rules that can be switched while a cluster runs, as the palette names them. */
const RULES: readonly { readonly rule: RuleName; readonly en: string; readonly ko: string }[] = [
  {
    rule: 'ownTermCommit',
    en: 'commit only entries of the own term',
    ko: '자기 임기의 항목만 커밋',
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

const set = verb('set', {
  on: 'member',
  about: 'Switches a rule on or off, at one member or all.',
  example: { rule: 'preVote', to: false, target: 'e2' },
  fields: {
    rule: v.picklist(
      ['ownTermCommit', 'preVote', 'checkQuorum', 'persistBeforeAnswer', 'oneVotePerTerm'],
      'write ownTermCommit, preVote, checkQuorum, persistBeforeAnswer or oneVotePerTerm',
    ),
    to: v.boolean('write true or false'),
    target: v.optional(v.nullable(target), null),
  },
  members: (action) => (action.target === null ? [] : [action.target]),
  direct: ({ rule, to, target: whom }, around) =>
    around
      .entities(/^etcd\//)
      .filter((id) => whom === null || id === memberId(around.nameOf(whom)))
      .map((id) => ({ to: id, body: { type: 'SET', rule, to } satisfies MemberBody })),
  label: ({ rule, to }) => `${rule} ${to ? 'on' : 'off'}`,
  words: {
    en: ({ rule, to, target: whom }) =>
      `${rule} ${to ? 'on' : 'off'}${whom === null ? '' : ` at ${the(whom)}`}`,
    ko: ({ rule, to, target: whom }) =>
      `${whom === null ? '' : `${nameKo(whom)} `}${rule} ${to ? '켜기' : '끄기'}`,
  },
  offers: ({ lamp }) =>
    (lamp === null ? [] : RULES).map(({ rule, en, ko }) => {
      const to = lamp?.rules[rule] !== true;
      return {
        id: `rule/${rule}`,
        line: { en: `Switch ${to ? 'on' : 'off'}: ${en}`, ko: `${ko} ${to ? '켜기' : '끄기'}` },
        find: `${rule} rule set 규칙`,
        action: { do: 'set', rule, to, target: null },
      };
    }),
});

/** Long enough for the followers' patience to end: a leader that writes for so long sends no heartbeats. */
const SLOW = '3s';

const slow = verb('slow', {
  on: 'member',
  about:
    'Each write to the disk of a member takes that long from now on; without `disk` as usual again.',
  example: { target: 'e1', disk: '300ms' },
  fields: { target, disk: v.optional(v.nullable(span), null) },
  members: (action) => [action.target],
  direct: ({ target: whom, disk }, around) => tell(around.nameOf(whom), { type: 'SLOW', disk }),
  label: ({ target: whom, disk }) =>
    disk === null ? `usual disk ${whom}` : `slow disk ${whom} ${writtenDuration(disk)}`,
  words: {
    en: ({ target: whom, disk }) =>
      disk === null
        ? `let the disk of ${the(whom)} write as usual`
        : `let each disk write of ${the(whom)} take ${writtenDuration(disk)}`,
    ko: ({ target: whom, disk }) =>
      disk === null
        ? `${nameKo(whom)} 디스크 원래대로`
        : `${nameKo(whom)} 디스크 쓰기마다 ${writtenDuration(disk)}`,
  },
  offers: (scene) => [
    ...forMembers(scene, {
      name: 'slow',
      label: { en: 'Slow disk', ko: '느린 디스크' },
      line: (name) => ({ en: `Slow the disk of ${name} down`, ko: `${name} 디스크 느리게` }),
      does: (name) => ({
        en: `Each write to the disk of ${name} takes ${SLOW}; meanwhile it sends no heartbeats`,
        ko: `${name}의 디스크 쓰기가 매번 ${SLOW} 걸려요. 그동안 하트비트를 보내지 못해요`,
      }),
      find: 'slow disk fsync 디스크',
      can: ({ status, slowDisk }) => status === 'running' && slowDisk === null,
      action: (name) => ({ do: 'slow', target: name, disk: parseDuration(SLOW) }),
    }),
    ...forMembers(scene, {
      name: 'usualDisk',
      label: { en: 'Usual disk', ko: '원래 디스크' },
      line: (name) => ({
        en: `Let the disk of ${name} write as usual`,
        ko: `${name} 디스크 원래대로`,
      }),
      does: (name) => ({
        en: `The disk of ${name} writes as fast as before`,
        ko: `${name}의 디스크가 전처럼 빨리 써요`,
      }),
      find: 'usual disk fsync 디스크',
      instead: 'slow',
      can: ({ slowDisk }) => slowDisk !== null,
      action: (name) => ({ do: 'slow', target: name, disk: null }),
    }),
  ],
});

const wipe = verb('wipe', {
  on: 'member',
  about: 'The data directory of a member is lost, and its process with it.',
  example: { target: 'e3' },
  fields: { target },
  members: (action) => [action.target],
  direct: (action, around) => tell(around.nameOf(action.target), { type: 'WIPE' }),
  label: (action) => `wipe ${action.target}`,
  words: {
    en: (action) => `erase the data of ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 데이터 삭제`,
  },
  offers: ({ members }) =>
    members
      .filter(({ isEmpty }) => !isEmpty)
      .map(({ name }) => ({
        id: `wipe/${name}`,
        line: { en: `Erase the data directory of ${name}`, ko: `${name} 데이터 디렉터리 삭제` },
        find: 'wipe lose disk 디스크',
        action: { do: 'wipe', target: name },
      })),
});

const startMember = verb('startMember', {
  on: 'member',
  about:
    'Starts a stopped member with flags: `clusterState` (--initial-cluster-state: `existing` joins, `new` founds) counts for an empty data directory and stays; `forceNewCluster` makes it the only member; `dataDir` moves it to another directory, which is empty unless a snapshot was restored there.',
  example: { target: 'e1', clusterState: 'existing', forceNewCluster: true, dataDir: 'restored' },
  fields: {
    target,
    clusterState: v.optional(v.picklist(['new', 'existing'], 'write new or existing'), 'existing'),
    forceNewCluster: v.optional(v.boolean('write true or false'), false),
    dataDir: v.optional(v.pipe(v.string('write a path'), v.maxLength(200, 'write a shorter path'))),
  },
  members: (action) => [action.target],
  direct: ({ target: whom, clusterState, forceNewCluster: force, dataDir }, around) =>
    tell(around.nameOf(whom), { type: 'START', clusterState, force, ...(dataDir && { dataDir }) }),
  label: (action) => `start ${action.target} ${flagOf(action)}`,
  words: {
    en: (action) => `start ${the(action.target)} with ${flagOf(action)}`,
    ko: (action) => `${nameKo(action.target)} 시작, ${flagOf(action)}`,
  },
  offers: ({ members }) =>
    members
      .filter(({ status }) => status === 'stopped')
      .map(({ name, isEmpty, restoredTo: dataDir }) => {
        const flags = {
          clusterState: 'existing',
          forceNewCluster: !isEmpty && !dataDir,
          ...(dataDir && { dataDir }),
        };
        return {
          id: `${flags.forceNewCluster ? 'force' : 'join'}/${name}`,
          line: { en: `Start ${name} with ${flagOf(flags)}`, ko: `${name} 시작, ${flagOf(flags)}` },
          find: 'start join recover 복구',
          action: { do: 'startMember', target: name, ...flags },
        };
      }),
});

function flagOf(flags: {
  readonly clusterState: string;
  readonly forceNewCluster: boolean;
  readonly dataDir?: string | undefined;
}) {
  if (flags.dataDir) return `--data-dir=${flags.dataDir}`;
  return flags.forceNewCluster
    ? '--force-new-cluster'
    : `--initial-cluster-state=${flags.clusterState}`;
}

export const etcdVerbs = [
  transfer,
  compact,
  slow,
  wipe,
  startMember,
  addMember,
  removeMember,
  promote,
  set,
] as const;

function tell(member: string, body: MemberBody) {
  return [{ to: `etcd/${member}`, body }];
}

function reconfigure(around: Around, request: MemberRequest) {
  return tell(around.nameOf('leader'), { type: 'RECONFIGURE', request });
}

/** Why nobody can hand over now. */
function objection({ leader }: Scene): Because | null {
  if (leader === null)
    return {
      code: 'noLeader',
      en: 'Nobody leads, so nobody can hand over. Wait until a leader is elected.',
      ko: '리더가 없어서 넘겨줄 멤버가 없어요. 리더가 뽑힐 때까지 기다리세요.',
    };
  if (leader.transferee === null) return null;
  return {
    code: 'handingOver',
    en: 'The leader is handing over already.',
    ko: '리더가 이미 자리를 넘기고 있어요.',
  };
}

export const FIRED: Readonly<Record<FireableEvent, Told>> = {
  TIMER_FIRED: {
    en: (whom) => `force the timeout of ${whom}`,
    ko: (whom) => `${whom} 타임아웃 강제`,
  },
  TIMEOUT_NOW: {
    en: (whom) => `let ${whom} campaign at once`,
    ko: (whom) => `${whom} 즉시 출마`,
  },
  QUORUM_CHECKED: {
    en: (whom) => `force the quorum check of ${whom}`,
    ko: (whom) => `${whom} 쿼럼 확인 강제`,
  },
  HIGHER_TERM: {
    en: (whom) => `show ${whom} a higher term`,
    ko: (whom) => `${whom}에 더 높은 임기`,
  },
};
