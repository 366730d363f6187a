/**
 * Selects the drawings and sentences for the levels in which the student makes the decisions of an
 * etcd member. A turn is one decision. Its `known` is the member's state, and `known.pending` is
 * the pending request: a vote, a commit or a read.
 */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { PlayedTurn } from '../../../scenario/levels/types';
import type { MemberReason, PendingVote } from '../../../sim/control-plane/etcd/raft/takenOver';
import type { RoleContext, RoleView } from '../roleView';
import { layoutMemberBoard, layoutWaiting } from './memberBoard';
import { describeRaftPicture } from './memberNarration';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';
import { layoutRaftStage } from './raftLayout';
import { chooseShownData, veilPicture } from './raftScene';
import { createRaftStage } from './raftStage';

type MemberTurn = PlayedTurn<MemberBoard, MemberReason>;

export const memberView: RoleView<MemberBoard, MemberReason, RaftPicture> = {
  getTone: () => 'etcd',
  getRealName: () => 'etcd',
  describeSimplification: ({ lang, scenario }) =>
    scenario.cluster.etcd?.preset === 'paper' ? memberLevelTexts[lang].paperRaft : null,
  layoutBoard: layoutMemberBoard,
  layoutPicture(input) {
    const { picture, scenario, turns, isVeiled = false } = input;
    const known = turns.at(-1)?.known;
    const scene = isVeiled ? veilPicture(picture, known?.pending) : { ...picture, isVeiled };
    const stage = createRaftStage(scene, chooseShownData(scenario, known), input);
    const marks = layoutRaftStage(stage, input.isStudents);
    return turns.at(-1)?.choice === 'wait' ? [...marks, ...layoutWaiting(stage, marks)] : marks;
  },
  describeTurn({ known }, { lang, scenario }) {
    const texts = memberLevelTexts[lang];
    const { pending, command, vote } = known;
    if (pending.kind === 'vote') {
      if (vote !== null) return texts.asksToo(pending.candidate, pending.term);
      if (chooseShownData(scenario, known) === 'logs') return texts.asksWithLog(pending.candidate);
      // An entry of a later term than the first was written under an elected leader.
      if (pending.lastTerm > 1) return texts.asksAfterLeader(pending.candidate, pending.term);
      return texts.asksForVote(pending.candidate, pending.term);
    }
    // `acks` includes the leader itself, so subtract it to count the followers.
    const followers = pending.acks.length - 1;
    if (pending.kind === 'commit') return texts.followersStored(followers, command);
    return followers === 0
      ? texts.readArrives(command, known.pair, known.term)
      : texts.followersConfirmed(followers);
  },
  describeOption({ known: { pending, pair } }, option, { lang }) {
    const texts = memberLevelTexts[lang];
    if (pending.kind === 'vote') return option === 'grant' ? texts.grant : texts.reject;
    if (option !== 'wait') return option === 'commit' ? texts.commit : texts.answer(pair);
    const hasAsked = pending.kind === 'commit' || pending.acks.length > 1;
    return hasAsked ? texts.waitForMore : texts.askFollowers;
  },
  describeMove({ known: { pending, pair }, choice }, { lang }) {
    const texts = memberLevelTexts[lang];
    if (pending.kind === 'vote') {
      const describeVote = choice === 'grant' ? texts.granted : texts.rejected;
      return describeVote(pending.candidate);
    }
    if (choice !== 'wait') return choice === 'commit' ? texts.committed : texts.handedOut(pair);
    return pending.kind === 'read' && pending.acks.length === 1 ? texts.asked : texts.waited;
  },
  explainDifference,
  describePicture: describeRaftPicture,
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
