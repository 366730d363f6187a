/**
 * Turns the trace notes of etcd members and clients into the election diagram's captions: election
 * timeouts, votes, leader changes, and the results of writes.
 */

import { toMemberId } from '../../../sim/etcd/memberId';
import type { RaftNote } from '../../../sim/etcd/raft/types';
import type { TypedNote } from '../notes';
import type { Line } from '../story';
import type { ElectionTeller, Refusal } from './memory';
import { say } from './sentences';
import { findRunning, getTrafficSpeed, type Member, type Traffic } from './situation';
import { isInMinority } from './waits';

/** Time stands still for a candidate, so that the user can switch it off. */
const CANDIDACY_SECONDS = 0.7;

export function readNote(teller: ElectionTeller, note: TypedNote): void {
  if (note.reason === 'answer') readAnswer(teller, note);
  if (!('kind' in note.data)) return;
  const member = findRunning(teller.status, note.about);
  if (member) readRaftNote(teller, member, note.data);
}

function readRaftNote(teller: ElectionTeller, member: Member, note: RaftNote): void {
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
      if (
        note.to === teller.status.leader?.name &&
        note.to !== name &&
        teller.memory.traffic === null
      ) {
        const sentence = say('rejoins', { name, leader: note.to, term: member.term });
        announce(teller, { kind: 'rejoined', sentence, subjects: [toMemberId(name)] }, 'entries');
      }
      return;
    case 'truncate': {
      const result = {
        kind: 'overwritten',
        sentence: say('overwritten', { name }),
        subjects: [toMemberId(name)],
        details: { remarks: { [name]: 'overwritten' } },
      };
      teller.remember({ result });
      announce(teller, { ...result, outcomes: ['entryOverwritten'] }, 'entries');
    }
  }
}

/** Shows a caption, and slows playback so that the messages of `traffic` can be seen. */
function announce(teller: ElectionTeller, line: Line, traffic: Traffic | null): void {
  teller.remember({ traffic });
  const speed = (traffic && getTrafficSpeed(teller.status, traffic)) ?? 0.01;
  teller.tell({
    ...line,
    speed,
    ...(line.kind === 'candidacy' && { holdSeconds: CANDIDACY_SECONDS }),
  });
}

function readTimeout(teller: ElectionTeller, { name, role, term, reachableVoters }: Member): void {
  const { status } = teller;
  const canWin = !status.leader && reachableVoters >= status.quorum;
  const isAwaited = teller.story.shown.countdown?.until === teller.now;
  if (role === 'leader' || !(canWin || isAwaited)) return;
  if (!canWin) teller.remember({ hasShownHopelessCampaign: true });
  const rival = teller.memory.campaign?.name;
  if (rival !== undefined && rival !== name && findRunning(status, rival)) {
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

function readStepDown(teller: ElectionTeller, { name, term }: Member, because: string): void {
  const line = { kind: 'stepDown', subjects: [toMemberId(name)] };
  if (because.includes('since the last check'))
    announce(teller, { ...line, sentence: say('stepsDown', { name }) }, teller.memory.traffic);
  else announce(teller, { ...line, sentence: say('deposed', { name, term }) }, 'votes');
}

function readVictory(teller: ElectionTeller, { name, term }: Member, votes: number): void {
  const { status } = teller;
  const isReplacement = teller.memory.lastLeader !== null && teller.memory.lastLeader !== name;
  const sentence = say('elected', { name, votes, total: status.voterCount, term });
  teller.remember({ campaign: null, lastLeader: name });
  const result = { kind: 'elected', sentence, subjects: [toMemberId(name)] };
  teller.remember({ result });
  announce(
    teller,
    { ...result, ...(isReplacement && { outcomes: ['leaderReplaced'] }) },
    'entries',
  );
}

function noteRefusal(teller: ElectionTeller, asker: string, voter: string, refusal: Refusal): void {
  if (teller.memory.campaign?.name !== asker) return;
  teller.remember({
    campaign: { name: asker, refusals: { ...teller.memory.campaign.refusals, [voter]: refusal } },
  });
}

/** Says why a campaign whose messages have all arrived has elected nobody. */
export function explainFailedCampaign(teller: ElectionTeller): void {
  const { status } = teller;
  const { campaign } = teller.memory;
  teller.remember({ campaign: null });
  const asker = campaign && findRunning(status, campaign.name);
  if (!campaign || !asker) return;
  const { name, term, votes, reachableVoters } = asker;
  const { refusals } = campaign;
  const rivals = status.running.filter(
    (member) => member.role === 'candidate' && member.term === term,
  );
  const listRefusers = (reason: Refusal) =>
    Object.keys(refusals)
      .filter((voter) => refusals[voter] === reason)
      .sort();
  const [ignoring, ahead] = [listRefusers('ignored'), listRefusers('newerLog')];
  let sentence = say('tooFewVotes', { name, quorum: status.quorum });
  if (reachableVoters < status.quorum && votes > 0)
    sentence = say('outOfReach', { name, votes, quorum: status.quorum });
  else if (rivals.length > 1 && rivals.includes(asker))
    sentence = say('splitVote', { names: rivals.map((rival) => rival.name) });
  else if (ahead.length > 0) sentence = say('logBehind', { name, voters: ahead });
  else if (ignoring.length > 0)
    sentence = say('tooEarly', { name, voters: ignoring, seconds: status.electionTimeout / 1e6 });
  teller.tell({
    kind: 'campaignFailed',
    sentence,
    subjects: [toMemberId(name)],
    details: { remarks: refusals },
  });
}

function readAnswer(teller: ElectionTeller, { data }: TypedNote<'answer'>): void {
  const { status, now } = teller;
  const write = teller.memory.writes.find(({ sentAt }) => sentAt === data.sentAt);
  if (!write) return;
  teller.remember({ writes: teller.memory.writes.filter((other) => other !== write) });
  const { entry, member } = write;
  const seconds = Math.round((now - write.sentAt) / 1e5) / 10;
  let sentence = say('writeFailed', { entry, error: data.text ?? '' });
  let outcomes: string[] = [];
  if (data.outcome === 'ok') {
    sentence = say('committed', { entry });
    outcomes = ['writeCommitted'];
  } else if (isInMinority(status, member) && now === write.givesUpAt) {
    sentence = say('gaveUp', { entry, name: member, seconds });
    const isCutOff = status.running.some(({ peers }) => !peers.includes(member));
    outcomes = isCutOff ? ['minorityWriteFailed'] : [];
  }
  const result = { kind: 'answer', sentence, subjects: [toMemberId(member)] };
  teller.remember({ result });
  announce(teller, { ...result, outcomes }, teller.memory.traffic);
}
