/**
 * Turns the trace notes of etcd members and clients into the election diagram's captions: election
 * timeouts, votes and leader changes.
 */

import { findRunning, listUnaware, type Member } from '../../../../diagnosis/etcd/etcdStatus';
import type { TypedNote } from '../../../../diagnosis/notes';
import { toMemberId } from '../../../../sim/base/network/memberId';
import type { RaftNote } from '../../../../sim/control-plane/etcd/raft/types';
import { announce } from './announce';
import type { Refusal, RingCaptionWriter } from './memory';
import { readReadAnswer } from './reads';
import { isSlow } from './slowNetwork';
import { buildSentence } from './texts';
import { readAnswer } from './writes';

export function readNote(writer: RingCaptionWriter, note: TypedNote): void {
  if (note.reason === 'answer') {
    readAnswer(writer, note);
    readReadAnswer(writer, note);
  }
  if (!('kind' in note.data)) return;
  const member = findRunning(writer.status, note.about);
  const isOfLeader = note.reason === 'role' && [note.data.from, note.data.to].includes('leader');
  if (member && (isOfLeader || !isSlow(writer))) readRaftNote(writer, member, note.data);
}

function readRaftNote(writer: RingCaptionWriter, member: Member, note: RaftNote): void {
  const { name } = member;
  switch (note.kind) {
    case 'transition':
      if (note.taken.includes('TIMER_FIRED')) readTimeout(writer, member);
      return;
    case 'role':
      if (note.to === 'leader') readVictory(writer, member, note.causes.length);
      else if (note.from === 'leader') readStepDown(writer, member, note.because);
      else if (
        note.from === 'precandidate' &&
        member.role === 'candidate' &&
        // Once pre-vote is off, its timer makes it a candidate, without anybody's answer.
        note.causes.length > 0 &&
        writer.status.voterCount > 1
      ) {
        writer.remember({ campaign: { name, refusals: {} } });
        announce(
          writer,
          {
            kind: 'candidacy',
            sentence: buildSentence('candidacy', { name, term: member.term }),
            subjects: [toMemberId(name)],
          },
          'votes',
        );
      }
      return;
    case 'ignored':
      if (note.message.endsWith('Vote') && note.because.includes('was heard'))
        noteRefusal(writer, note.from, name, 'ignored');
      return;
    case 'vote':
      if (note.granted) return;
      if (note.because.includes('is behind')) noteRefusal(writer, note.to, name, 'newerLog');
      if (note.because.startsWith('voted')) noteRefusal(writer, note.to, name, 'voted');
      return;
    case 'lead':
      if (note.to === writer.status.leader?.name && note.to !== name)
        readRejoin(writer, member, note.to);
      return;
    case 'truncate':
      readOverwrite(writer, name);
  }
}

function readOverwrite(writer: RingCaptionWriter, name: string): void {
  const { result: earlier } = writer.memory;
  const others = earlier?.kind === 'overwritten' ? earlier.details?.remarks : undefined;
  const remarks = { ...(others ?? {}), [name]: 'overwritten' };
  const names = Object.keys(remarks).sort();
  const result = {
    kind: 'overwritten',
    sentence: buildSentence('overwritten', { names }),
    subjects: names.map(toMemberId),
    details: { remarks },
  };
  writer.remember({ result });
  announce(writer, { ...result, outcomes: ['entryOverwritten'] }, 'entries');
}

/** Members that return together are told together, when the last has found the leader. */
function readRejoin(writer: RingCaptionWriter, { name, term }: Member, leader: string): void {
  const { traffic, rejoined, campaign } = writer.memory;
  const wasCampaigning = campaign?.name === name;
  if (wasCampaigning) writer.remember({ campaign: null });
  else if (traffic !== null && rejoined.length === 0) return;
  const names = [...new Set([...rejoined, name])].sort();
  if (listUnaware(writer.status).length > 0) {
    writer.remember({ rejoined: names });
    return;
  }
  writer.remember({ rejoined: [] });
  const sentence = buildSentence('rejoins', { names, leader, term });
  announce(writer, { kind: 'rejoined', sentence, subjects: names.map(toMemberId) }, 'entries');
}

function readTimeout(writer: RingCaptionWriter, member: Member): void {
  const { name, role, term, peers, reachesMajority } = member;
  const { status } = writer;
  const canWin = !status.leader && reachesMajority;
  const isAwaited = writer.story.shown.countdown?.until === writer.now;
  if (role === 'leader' || !(canWin || isAwaited)) return;
  if (!canWin) writer.remember({ hasShownHopelessCampaign: true });
  const rival = writer.memory.campaign?.name;
  const isRivalNear = rival !== undefined && rival !== name && peers.includes(rival);
  if (isRivalNear && findRunning(status, rival)?.role !== 'follower') {
    // A third timer adds nothing to the story.
    if (writer.story.shown.kind === 'rival') return;
    announce(
      writer,
      {
        kind: 'rival',
        sentence: buildSentence('rival', { name, first: rival }),
        subjects: [name, rival].map(toMemberId),
      },
      'votes',
    );
    return;
  }
  writer.remember({ campaign: { name, refusals: {} } });
  const line =
    role === 'candidate'
      ? { kind: 'candidacy', sentence: buildSentence('asksVotes', { name, term }) }
      : { kind: 'preVote', sentence: buildSentence('asksPreVotes', { name }) };
  announce(writer, { ...line, subjects: [toMemberId(name)] }, 'votes');
}

function readStepDown(writer: RingCaptionWriter, { name, term }: Member, because: string): void {
  const line = { kind: 'stepDown', subjects: [toMemberId(name)] };
  if (because.includes('since the last check'))
    announce(
      writer,
      { ...line, sentence: buildSentence('stepsDown', { name }) },
      writer.memory.traffic,
    );
  else announce(writer, { ...line, sentence: buildSentence('deposed', { name, term }) }, 'votes');
}

function readVictory(writer: RingCaptionWriter, member: Member, votes: number): void {
  const { name, term, knownVoters } = member;
  const isReplacement = writer.memory.lastLeader !== null && writer.memory.lastLeader !== name;
  const sentence = buildSentence('elected', { name, votes, total: knownVoters, term });
  writer.remember({
    campaign: null,
    rejoined: [],
    formerLeader: writer.memory.lastLeader,
    lastLeader: name,
  });
  const result = { kind: 'elected', sentence, subjects: [toMemberId(name)] };
  writer.remember({ result });
  announce(
    writer,
    { ...result, ...(isReplacement && { outcomes: ['leaderReplaced'] }) },
    'entries',
  );
}

function noteRefusal(
  writer: RingCaptionWriter,
  asker: string,
  voter: string,
  refusal: Refusal,
): void {
  if (writer.memory.campaign?.name !== asker) return;
  writer.remember({
    campaign: { name: asker, refusals: { ...writer.memory.campaign.refusals, [voter]: refusal } },
  });
}

/** Says why a campaign whose messages have all arrived has elected nobody. */
export function explainFailedCampaign(writer: RingCaptionWriter): void {
  const { status } = writer;
  const { campaign } = writer.memory;
  writer.remember({ campaign: null });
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
  let sentence = buildSentence('tooFewVotes', { name, quorum: status.quorum });
  if (!asker.reachesMajority && votes > 0)
    sentence = buildSentence(asker.role === 'precandidate' ? 'onlyAsked' : 'outOfReach', {
      name,
      votes,
      quorum: status.quorum,
      term,
    });
  else if (rivals.length > 1 && rivals.includes(asker))
    sentence = buildSentence('splitVote', { names: rivals.map((rival) => rival.name) });
  else if (areDecisive(ahead)) sentence = buildSentence('logBehind', { name, voters: ahead });
  else if (areDecisive(ignoring))
    sentence = buildSentence('tooEarly', {
      name,
      voters: ignoring,
      seconds: status.electionTimeout / 1e6,
    });
  writer.tell({
    kind: 'campaignFailed',
    sentence,
    subjects: [toMemberId(name)],
    details: { remarks: refusals },
  });
}
