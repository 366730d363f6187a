/** Describes the state of a member, and of the whole ring. */

import type { LocalizedText } from '../../i18n/text';
import type { NetworkView } from '../../sim/base/network/types';
import type { MemberAppearance, MemberView } from '../../sim/control-plane/etcd/viewTypes';
import type { RaftTexts } from './raftTexts';
import { getLeaders, type RaftWorld } from './raftWorld';

export function getAppearanceLabel(appearance: MemberAppearance, texts: RaftTexts): string {
  if (appearance === 'stopped' || appearance === 'paused') return texts.status[appearance];
  return appearance === 'learner' ? texts.learner : texts.role[appearance];
}

export function getMemberAppearance({ status, membership, role }: MemberView): MemberAppearance {
  if (status !== 'running') return status;
  return role === 'follower' && membership === 'learner' ? 'learner' : role;
}

/** Returns a one-line description such as "Leader of term 3, on side A". */
export function describeMemberRole(member: MemberView, network: NetworkView | null): LocalizedText {
  const base = describeAppearance(member);
  const { en, ko } = member.isJoining
    ? { en: `${base.en}, serves no client yet`, ko: `${base.ko}, 아직 클라이언트를 받지 않음` }
    : base;
  const side = network?.sides.find(({ members }) => members.includes(member.name));
  if (side === undefined) return { en, ko };
  return { en: `${en}, on side ${side.letter}`, ko: `${side.letter}쪽, ${ko}` };
}

function describeAppearance(member: MemberView): LocalizedText {
  const { term, lead } = member;
  switch (getMemberAppearance(member)) {
    case 'leader':
      return { en: `Leader of term ${term}`, ko: `임기 ${term}의 리더` };
    case 'follower':
      return lead === null
        ? { en: `Follower in term ${term}`, ko: `임기 ${term}의 팔로워` }
        : { en: `Follower of ${lead} in term ${term}`, ko: `임기 ${term}, 리더 ${lead}의 팔로워` };
    case 'precandidate':
      return {
        en: `Pre-candidate, asks about term ${term + 1}`,
        ko: `사전 후보, 임기 ${term + 1}에 대해 묻는 중`,
      };
    case 'candidate':
      return { en: `Candidate for term ${term}`, ko: `임기 ${term}의 후보` };
    case 'learner':
      return { en: `Learner in term ${term}`, ko: `임기 ${term}의 러너` };
    case 'stopped':
      if (member.membership === 'none')
        return { en: 'Stopped, not a member', ko: '멈춤, 멤버 아님' };
      return member.isEmpty
        ? { en: 'Stopped, without data', ko: '멈춤, 데이터 없음' }
        : { en: 'Stopped', ko: '멈춤' };
    case 'paused':
      return { en: `Paused, term ${term}`, ko: `일시 정지, 임기 ${term}` };
  }
}

/** Returns the ring's screen reader label: who leads, and where the network is partitioned. */
export function getRingAriaLabel(world: RaftWorld, texts: RaftTexts): string {
  const { sides = [], cuts = [] } = world.network ?? {};
  const partition =
    sides.length > 1
      ? sides.map(({ members }) => members.join(' ')).join(' | ')
      : cuts.map(({ from, to }) => `${from}→${to}`).join(', ');
  return `${texts.ring}: ${summarizeRing(world, texts)}${partition && `. ${texts.summary.partitioned}: ${partition}`}`;
}

/** Summarizes the leadership state in one line. */
export function summarizeRing(world: RaftWorld, texts: RaftTexts): string {
  const leaders = getLeaders(world);
  const [leader] = leaders;
  const [, second] = leaders;
  if (leader !== undefined && second !== undefined) {
    return leader.term === second.term
      ? texts.summary.sameTerm(leader.term)
      : texts.summary.twoLeaders;
  }
  const candidate = world.members.find(
    ({ role, status }) => status === 'running' && (role === 'candidate' || role === 'precandidate'),
  );
  if (candidate !== undefined && leader === undefined)
    return texts.summary.requestingVotes(candidate.givenName ?? candidate.name);
  return leader === undefined
    ? texts.summary.noLeader
    : texts.summary.oneLeader(leader.givenName ?? leader.name, leader.term);
}
