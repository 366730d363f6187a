/**
 * Turns the trace notes of etcd members and clients into the election diagram's captions: election
 * timeouts, votes, leader changes, and the results of writes.
 */

import type { RaftNote } from '../../../sim/etcd/raft/types';
import type { Note } from '../../../sim/kernel/types';
import { sentences } from './sentences';
import { findRunning, getTrafficSpeed, type Member, type Traffic } from './situation';
import { type Line, type Moment, type Refusal, tell } from './story';
import { isInMinority } from './waits';

/** How long a caption freezes playback. Longer for a candidate, so the user can switch it off. */
const HOLD_SECONDS = { usual: 0.3, candidacy: 0.7 };

export function readNote(moment: Moment, note: Note): void {
  if (note.reason === 'answer') readAnswer(moment, note);
  const member = findRunning(moment.situation, note.about);
  // The data of a note about a member comes from its Raft node, hence the cast.
  if (member) readRaftNote(moment, member, note.data as RaftNote);
}

function readRaftNote(moment: Moment, member: Member, note: RaftNote): void {
  const { story } = moment;
  const { name } = member;
  switch (note.kind) {
    case 'transition':
      if (note.taken.includes('TIMER_FIRED')) readTimeout(moment, member);
      return;
    case 'role':
      if (note.to === 'leader') readVictory(moment, member, note.causes.length);
      else if (note.from === 'leader') readStepDown(moment, member, note.because);
      else if (
        note.from === 'precandidate' &&
        member.role === 'candidate' &&
        moment.situation.voterCount > 1
      ) {
        story.campaign = { name, refusals: {} };
        announce(
          moment,
          { kind: 'candidacy', sentence: sentences.candidacy(name, member.term), members: [name] },
          'votes',
        );
      }
      return;
    case 'ignored':
      if (note.message.endsWith('Vote') && note.because.includes('was heard'))
        noteRefusal(moment, note.from, name, 'ignored');
      return;
    case 'vote':
      if (note.granted) return;
      if (note.because.includes('is behind')) noteRefusal(moment, note.to, name, 'newerLog');
      if (note.because.startsWith('voted')) noteRefusal(moment, note.to, name, 'voted');
      return;
    case 'lead':
      if (note.to === moment.situation.leader?.name && note.to !== name && story.traffic === null) {
        const sentence = sentences.rejoins(name, note.to, member.term);
        announce(moment, { kind: 'rejoined', sentence, members: [name] }, 'entries');
      }
      return;
    case 'truncate':
      story.result = {
        kind: 'overwritten',
        sentence: sentences.overwritten(name),
        members: [name],
        remarks: { [name]: 'overwritten' },
      };
      announce(moment, { ...story.result, outcomes: ['entryOverwritten'] }, 'entries');
  }
}

/** Shows a caption, and slows playback so that the messages of `traffic` can be seen. */
function announce(moment: Moment, line: Omit<Line, 'speed'>, traffic: Traffic | null): void {
  moment.story.traffic = traffic;
  const speed = (traffic && getTrafficSpeed(moment.situation, traffic)) ?? 0.01;
  tell(moment, { ...line, speed }, HOLD_SECONDS[line.kind === 'candidacy' ? 'candidacy' : 'usual']);
}

function readTimeout(moment: Moment, { name, role, term, reachableVoters }: Member): void {
  const { story, situation } = moment;
  const canWin = !situation.leader && reachableVoters >= situation.quorum;
  const isAwaited = story.shown?.line.countdown?.until === moment.now;
  if (role === 'leader' || !(canWin || isAwaited)) return;
  story.hasShownHopelessCampaign ||= !canWin;
  const rival = story.campaign?.name;
  if (rival !== undefined && rival !== name && findRunning(situation, rival)) {
    announce(
      moment,
      { kind: 'rival', sentence: sentences.rival(name, rival), members: [name, rival] },
      'votes',
    );
    return;
  }
  story.campaign = { name, refusals: {} };
  const line =
    role === 'candidate'
      ? { kind: 'candidacy', sentence: sentences.asksVotes(name, term) }
      : { kind: 'preVote', sentence: sentences.asksPreVotes(name) };
  announce(moment, { ...line, members: [name] }, 'votes');
}

function readStepDown(moment: Moment, { name, term }: Member, because: string): void {
  const line = { kind: 'stepDown', members: [name] };
  if (because.includes('since the last check'))
    announce(moment, { ...line, sentence: sentences.stepsDown(name) }, moment.story.traffic);
  else announce(moment, { ...line, sentence: sentences.deposed(name, term) }, 'votes');
}

function readVictory(moment: Moment, { name, term }: Member, votes: number): void {
  const { story, situation } = moment;
  const isReplacement = story.lastLeader !== null && story.lastLeader !== name;
  const sentence = sentences.elected(name, votes, situation.voterCount, term);
  story.campaign = null;
  story.lastLeader = name;
  story.result = { kind: 'elected', sentence, members: [name] };
  announce(
    moment,
    { ...story.result, ...(isReplacement && { outcomes: ['leaderReplaced'] }) },
    'entries',
  );
}

function noteRefusal({ story }: Moment, asker: string, voter: string, refusal: Refusal): void {
  if (story.campaign?.name !== asker) return;
  story.campaign = { name: asker, refusals: { ...story.campaign.refusals, [voter]: refusal } };
}

/** Says why a campaign whose messages have all arrived has elected nobody. */
export function explainFailedCampaign(moment: Moment): void {
  const { story, situation } = moment;
  const { campaign } = story;
  story.campaign = null;
  const asker = campaign && findRunning(situation, campaign.name);
  if (!campaign || !asker) return;
  const { name, term, votes, reachableVoters } = asker;
  const { refusals } = campaign;
  const rivals = situation.running.filter(
    (member) => member.role === 'candidate' && member.term === term,
  );
  const listRefusers = (reason: Refusal) =>
    Object.keys(refusals)
      .filter((voter) => refusals[voter] === reason)
      .sort();
  const [ignoring, ahead] = [listRefusers('ignored'), listRefusers('newerLog')];
  let sentence = sentences.tooFewVotes(name, situation.quorum);
  if (reachableVoters < situation.quorum && votes > 0)
    sentence = sentences.outOfReach(name, votes, situation.quorum);
  else if (rivals.length > 1 && rivals.includes(asker))
    sentence = sentences.splitVote(rivals.map((rival) => rival.name));
  else if (ahead.length > 0) sentence = sentences.logBehind(name, ahead);
  else if (ignoring.length > 0)
    sentence = sentences.tooEarly(name, ignoring, situation.electionTimeout / 1e6);
  tell(
    moment,
    { kind: 'campaignFailed', sentence, members: [name], remarks: refusals, speed: 0.01 },
    2.5,
  );
}

function readAnswer(moment: Moment, { data }: Note): void {
  const { story, situation, now } = moment;
  const write = story.writes.find(({ sentAt }) => sentAt === data.sentAt);
  if (!write) return;
  story.writes = story.writes.filter((other) => other !== write);
  const { entry, member } = write;
  const seconds = Math.round((now - write.sentAt) / 1e5) / 10;
  let sentence = sentences.writeFailed(entry, String(data.text));
  let outcomes: string[] = [];
  if (data.outcome === 'ok') {
    sentence = sentences.committed(entry);
    outcomes = ['writeCommitted'];
  } else if (isInMinority(situation, member) && now === write.givesUpAt) {
    sentence = sentences.gaveUp(entry, member, seconds);
    const isCutOff = situation.running.some(({ peers }) => !peers.includes(member));
    outcomes = isCutOff ? ['minorityWriteFailed'] : [];
  }
  story.result = { kind: 'answer', sentence, members: [member] };
  announce(moment, { ...story.result, outcomes }, story.traffic);
}
