/**
 * Selects the drawings and sentences for the levels (games) in which the student makes the
 * decisions of an etcd member. A turn is one decision. Its `known` is the member's state, and
 * `known.pending` is the pending request: a vote, a commit or a read.
 */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { PlayedTurn } from '../../../scenario/levels/types';
import type { MemberReason, PendingVote } from '../../../sim/etcd/raft/takenOver';
import type { RoleContext, RoleView } from '../roleView';
import { layoutMemberBoard } from './memberBoard';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';
import { layoutRaftPicture } from './raftPicture';

type MemberTurn = PlayedTurn<MemberBoard, MemberReason>;

export const memberView: RoleView<MemberBoard, MemberReason, RaftPicture> = {
  getTone: () => 'etcd',
  getRealName: () => 'etcd',
  describeSimplification: ({ lang, scenario }) =>
    scenario.cluster.etcd?.preset === 'paper' ? memberLevelTexts[lang].paperRaft : null,
  revealsFromStart: false,
  layoutBoard: layoutMemberBoard,
  layoutPicture: layoutRaftPicture,
  describeTurn({ known: { pending, command } }, { lang }) {
    const texts = memberLevelTexts[lang];
    if (pending.kind === 'vote') return texts.asksForVote(pending.candidate, pending.term);
    // `acks` includes the leader itself, so subtract it to count the followers.
    const followers = pending.acks.length - 1;
    if (pending.kind === 'commit') return texts.followersStored(followers, command);
    return followers === 0 ? texts.readArrives(command) : texts.followersConfirmed(followers);
  },
  describeOption({ known: { pending, pair } }, option, { lang }) {
    const texts = memberLevelTexts[lang];
    if (pending.kind === 'vote') return option === 'grant' ? texts.grant : texts.reject;
    if (option !== 'wait') return option === 'commit' ? texts.commit : texts.answer(pair);
    const hasAsked = pending.kind === 'commit' || pending.acks.length > 1;
    return hasAsked ? texts.waitForMore : texts.askFollowers;
  },
  describeMove({ known: { pending, command, voters }, choice }, { lang }) {
    const texts = memberLevelTexts[lang];
    if (pending.kind === 'vote') {
      const describeVote = choice === 'grant' ? texts.granted : texts.rejected;
      return describeVote(pending.candidate, pending.term);
    }
    return texts.movedAt(
      command,
      texts.verbs[choice] ?? choice,
      pending.acks.length,
      voters.length,
    );
  },
  explainDifference,
  describePicture,
  summarize({ rivals, requests }, { lang }) {
    const texts = memberLevelTexts[lang];
    if (rivals.length > 0) return texts.twoLeaders;
    if (requests.some(({ result }) => result === 'lost')) return texts.harms.lost;
    if (requests.some(({ result }) => result === 'stale')) return texts.harms.stale;
    // If there are reads, count only them. The writes of such a level only create the data to read.
    const op = requests.some((request) => request.op === 'get') ? 'get' : 'put';
    const counted = requests.filter((request) => request.op === op);
    const answered = counted.filter(({ result }) => result === 'ok');
    return texts.answered[op](answered.length, counted.length);
  },
};

function explainDifference(turn: MemberTurn, { lang }: RoleContext): string {
  const texts = memberLevelTexts[lang];
  const { known, reason, choice } = turn;
  const { pending, voters } = known;
  if (pending.kind === 'vote') {
    if (choice === 'reject')
      return `${texts.youRejected(pending.candidate)} ${texts.mayVote(pending.term)}`;
    return `${texts.youGranted(pending.candidate)} ${explainRejection(turn, pending, texts)}`;
  }
  if (!('quorum' in reason) || reason.isOfEarlierTerm) return texts.earlierTerm;
  const counts = [pending.acks.length, voters.length, reason.quorum] as const;
  if (choice === 'wait') return texts.youWaited(...counts);
  // Answering without a quorum may happen to cause no visible harm, so spell out the risk if the
  // members that have not responded could elect another leader.
  const silentCount = voters.length - pending.acks.length;
  const risk = silentCount >= reason.quorum ? ` ${texts.othersCouldElect(silentCount)}` : '';
  return texts.youHurried(...counts) + risk;
}

/**
 * Explains why etcd rejected a vote request: the member had already voted or already had a leader
 * in this term, or the candidate's log was behind.
 */
function explainRejection(
  { known, reason }: MemberTurn,
  { lastIndex, lastTerm }: PendingVote,
  texts: MemberLevelTexts,
): string {
  if ('isUpToDate' in reason && reason.isUpToDate)
    return known.vote === null
      ? texts.alreadyLed(reason.leader ?? '', known.term)
      : texts.alreadyVoted(known.vote, known.term);
  const { index = 0, term = 0 } = known.log.at(-1) ?? {};
  return lastTerm < term ? texts.olderTerm(lastTerm, term) : texts.shorterLog(lastIndex, index);
}

/**
 * Describes the worst safety violation: two leaders, a lost write or a stale read, in that order.
 * If there is none, names the leader and the result of the last client request.
 */
function describePicture(picture: RaftPicture, { lang }: RoleContext): string {
  const texts = memberLevelTexts[lang];
  // `rivals` are the members that lead the same term. `newest` has the most up-to-date log.
  const { members, requests, rivals, newest } = picture;
  const [first, second] = members.filter(({ name }) => rivals.includes(name));
  if (first && second) return texts.bothLead(first.name, second.name, first.term);
  const lost = requests.find(({ result }) => result === 'lost');
  if (lost) return texts.writeLost(lost.pair, newest);
  const staleIndex = requests.findIndex(({ result }) => result === 'stale');
  if (staleIndex >= 0) {
    const written = requests.slice(0, staleIndex).findLast(({ op }) => op === 'put');
    return texts.readStale(requests[staleIndex]?.pair ?? '', written?.pair ?? '');
  }
  const [leader] = members.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  const leaderSentence = leader ? texts.leads(leader.name, leader.term) : texts.noLeader;
  const lastRequest = requests.at(-1);
  if (lastRequest === undefined || lastRequest.result === 'lost' || lastRequest.result === 'stale')
    return leaderSentence;
  return `${leaderSentence} ${texts.requestResults[lastRequest.result](lastRequest.command)}`;
}
