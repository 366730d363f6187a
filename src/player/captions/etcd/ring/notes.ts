/**
 * Turns the trace notes of etcd members and clients into the election diagram's captions: election
 * timeouts, votes and leader changes.
 */

import { toMemberId } from '../../../../sim/base/network/memberId';
import type { RaftNote } from '../../../../sim/control-plane/etcd/raft/types';
import type { TypedNote } from '../../notes';
import { announce } from './announce';
import type { Refusal, RingTeller } from './memory';
import { readReadAnswer } from './reads';
import { findRunning, listUnaware, type Member } from './situation';
import { isSlow } from './slowNetwork';
import { say } from './texts';
import { readAnswer } from './writes';

export function readNote(teller: RingTeller, note: TypedNote): void {
  if (note.reason === 'answer') {
    readAnswer(teller, note);
    readReadAnswer(teller, note);
  }
  if (!('kind' in note.data)) return;
  const member = findRunning(teller.status, note.about);
  const isOfLeader = note.reason === 'role' && [note.data.from, note.data.to].includes('leader');
  if (member && (isOfLeader || !isSlow(teller))) readRaftNote(teller, member, note.data);
}

function readRaftNote(teller: RingTeller, member: Member, note: RaftNote): void {
  const { name } = member;
  switch (note.kind) {
    case 'transition':
      if (note.taken.includes('TIMER_FIRED')) readTimeout(teller, member);
      return;
    case 'role':
      if (note.to === 'leader') readVictory(teller, member, note.causes.length);
      else if (note.from === 'leader') readStepDown(teller, member, note.because);
      else if (
        note.from === 'precandidate' &&
        member.role === 'candidate' &&
        // Once pre-vote is off, its timer makes it a candidate, without anybody's answer.
        note.causes.length > 0 &&
        teller.status.voterCount > 1
      ) {
        teller.remember({ campaign: { name, refusals: {} } });
        announce(
          teller,
          {
            kind: 'candidacy',
            sentence: say('candidacy', { name, term: member.term }),
            subjects: [toMemberId(name)],
          },
          'votes',
        );
      }
      return;
    case 'ignored':
      if (note.message.endsWith('Vote') && note.because.includes('was heard'))
        noteRefusal(teller, note.from, name, 'ignored');
      return;
    case 'vote':
      if (note.granted) return;
      if (note.because.includes('is behind')) noteRefusal(teller, note.to, name, 'newerLog');
      if (note.because.startsWith('voted')) noteRefusal(teller, note.to, name, 'voted');
      return;
    case 'lead':
      if (note.to === teller.status.leader?.name && note.to !== name)
        readRejoin(teller, member, note.to);
      return;
    case 'truncate':
      readOverwrite(teller, name);
  }
}

function readOverwrite(teller: RingTeller, name: string): void {
  const { result: earlier } = teller.memory;
  const others = earlier?.kind === 'overwritten' ? earlier.details?.remarks : undefined;
  const remarks = { ...(others ?? {}), [name]: 'overwritten' };
  const names = Object.keys(remarks).sort();
  const result = {
    kind: 'overwritten',
    sentence: say('overwritten', { names }),
    subjects: names.map(toMemberId),
    details: { remarks },
  };
  teller.remember({ result });
  announce(teller, { ...result, outcomes: ['entryOverwritten'] }, 'entries');
}

/** Members that return together are told together, when the last has found the leader. */
function readRejoin(teller: RingTeller, { name, term }: Member, leader: string): void {
  const { traffic, rejoined, campaign } = teller.memory;
  const wasCampaigning = campaign?.name === name;
  if (wasCampaigning) teller.remember({ campaign: null });
  else if (traffic !== null && rejoined.length === 0) return;
  const names = [...new Set([...rejoined, name])].sort();
  if (listUnaware(teller.status).length > 0) {
    teller.remember({ rejoined: names });
    return;
  }
  teller.remember({ rejoined: [] });
  const sentence = say('rejoins', { names, leader, term });
  announce(teller, { kind: 'rejoined', sentence, subjects: names.map(toMemberId) }, 'entries');
}

function readTimeout(teller: RingTeller, member: Member): void {
  const { name, role, term, peers, reachableVoters } = member;
  const { status } = teller;
  const canWin = !status.leader && reachableVoters >= status.quorum;
  const isAwaited = teller.story.shown.countdown?.until === teller.now;
  if (role === 'leader' || !(canWin || isAwaited)) return;
  if (!canWin) teller.remember({ hasShownHopelessCampaign: true });
  const rival = teller.memory.campaign?.name;
  const isRivalNear = rival !== undefined && rival !== name && peers.includes(rival);
  if (isRivalNear && findRunning(status, rival)?.role !== 'follower') {
    // A third timer adds nothing to the story.
    if (teller.story.shown.kind === 'rival') return;
    announce(
      teller,
      {
        kind: 'rival',
        sentence: say('rival', { name, first: rival }),
        subjects: [name, rival].map(toMemberId),
      },
      'votes',
    );
    return;
  }
  teller.remember({ campaign: { name, refusals: {} } });
  const line =
    role === 'candidate'
      ? { kind: 'candidacy', sentence: say('asksVotes', { name, term }) }
      : { kind: 'preVote', sentence: say('asksPreVotes', { name }) };
  announce(teller, { ...line, subjects: [toMemberId(name)] }, 'votes');
}

function readStepDown(teller: RingTeller, { name, term }: Member, because: string): void {
  const line = { kind: 'stepDown', subjects: [toMemberId(name)] };
  if (because.includes('since the last check'))
    announce(teller, { ...line, sentence: say('stepsDown', { name }) }, teller.memory.traffic);
  else announce(teller, { ...line, sentence: say('deposed', { name, term }) }, 'votes');
}

function readVictory(teller: RingTeller, member: Member, votes: number): void {
  const { name, term, knownVoters } = member;
  const isReplacement = teller.memory.lastLeader !== null && teller.memory.lastLeader !== name;
  const sentence = say('elected', { name, votes, total: knownVoters, term });
  teller.remember({
    campaign: null,
    rejoined: [],
    formerLeader: teller.memory.lastLeader,
    lastLeader: name,
  });
  const result = { kind: 'elected', sentence, subjects: [toMemberId(name)] };
  teller.remember({ result });
  announce(
    teller,
    { ...result, ...(isReplacement && { outcomes: ['leaderReplaced'] }) },
    'entries',
  );
}

function noteRefusal(teller: RingTeller, asker: string, voter: string, refusal: Refusal): void {
  if (teller.memory.campaign?.name !== asker) return;
  teller.remember({
    campaign: { name: asker, refusals: { ...teller.memory.campaign.refusals, [voter]: refusal } },
  });
}

/** Says why a campaign whose messages have all arrived has elected nobody. */
export function explainFailedCampaign(teller: RingTeller): void {
  const { status } = teller;
  const { campaign } = teller.memory;
  teller.remember({ campaign: null });
  const asker = campaign && findRunning(status, campaign.name);
  if (!campaign || !asker) return;
  const { name, term, votes, reachableVoters } = asker;
  const { refusals } = campaign;
  const rivals = status.running.filter(
    (member) =>
      member.role === 'candidate' && member.term === term && asker.peers.includes(member.name),
  );
  const listRefusers = (reason: Refusal) =>
    Object.keys(refusals)
      .filter((voter) => refusals[voter] === reason)
      .sort();
  const [ignoring, ahead] = [listRefusers('ignored'), listRefusers('newerLog')];
  const areDecisive = (voters: readonly string[]): boolean =>
    voters.length > 0 && reachableVoters - voters.length < status.quorum;
  let sentence = say('tooFewVotes', { name, quorum: status.quorum });
  if (reachableVoters < status.quorum && votes > 0)
    sentence = say(asker.role === 'precandidate' ? 'onlyAsked' : 'outOfReach', {
      name,
      votes,
      quorum: status.quorum,
      term,
    });
  else if (rivals.length > 1 && rivals.includes(asker))
    sentence = say('splitVote', { names: rivals.map((rival) => rival.name) });
  else if (areDecisive(ahead)) sentence = say('logBehind', { name, voters: ahead });
  else if (areDecisive(ignoring))
    sentence = say('tooEarly', { name, voters: ignoring, seconds: status.electionTimeout / 1e6 });
  teller.tell({
    kind: 'campaignFailed',
    sentence,
    subjects: [toMemberId(name)],
    details: { remarks: refusals },
  });
}
