/** Turns what members and clients note into beats: campaigns, changes of leader, and writes. */

import type { RaftNote } from '../../../sim/etcd/raft/types';
import type { Note } from '../../../sim/kernel/types';
import { sentences } from './sentences';
import { findRunning, getTrafficSpeed, type Member, type Traffic } from './situation';
import { type Beat, type Refusal, type Scene, tell } from './story';
import { isInMinority } from './waits';

/** A candidacy stands still long enough to switch the candidate off. */
const HOLD_SECONDS = { usual: 0.3, candidacy: 0.7 };

export function readNote(scene: Scene, note: Note): void {
  if (note.reason === 'answer') readAnswer(scene, note);
  const member = findRunning(scene.situation, note.about);
  // The notes of a member's Raft node are its own data.
  if (member) readRaftNote(scene, member, note.data as RaftNote);
}

function readRaftNote(scene: Scene, member: Member, note: RaftNote): void {
  const { story } = scene;
  const { name } = member;
  switch (note.kind) {
    case 'transition':
      if (note.taken.includes('TIMER_FIRED')) readTimeout(scene, member);
      return;
    case 'role':
      if (note.to === 'leader') readVictory(scene, member, note.causes.length);
      else if (note.from === 'leader') readStepDown(scene, member, note.because);
      else if (
        note.from === 'precandidate' &&
        member.role === 'candidate' &&
        scene.situation.voterCount > 1
      ) {
        story.campaign = { name, refusals: {} };
        announce(
          scene,
          { kind: 'candidacy', sentence: sentences.candidacy(name, member.term), members: [name] },
          'votes',
        );
      }
      return;
    case 'ignored':
      if (note.message.endsWith('Vote') && note.because.includes('was heard'))
        noteRefusal(scene, note.from, name, 'ignored');
      return;
    case 'vote':
      if (note.granted) return;
      if (note.because.includes('is behind')) noteRefusal(scene, note.to, name, 'newerLog');
      if (note.because.startsWith('voted')) noteRefusal(scene, note.to, name, 'voted');
      return;
    case 'lead':
      if (note.to === scene.situation.leader?.name && note.to !== name && story.traffic === null) {
        const sentence = sentences.rejoins(name, note.to, member.term);
        announce(scene, { kind: 'rejoined', sentence, members: [name] }, 'entries');
      }
      return;
    case 'truncate':
      story.result = {
        kind: 'overwritten',
        sentence: sentences.overwritten(name),
        members: [name],
        remarks: { [name]: 'overwritten' },
      };
      announce(scene, { ...story.result, outcomes: ['entryOverwritten'] }, 'entries');
  }
}

/** Tells a beat, and follows the messages that belong to it. */
function announce(scene: Scene, beat: Omit<Beat, 'speed'>, traffic: Traffic | null): void {
  scene.story.traffic = traffic;
  const speed = (traffic && getTrafficSpeed(scene.situation, traffic)) ?? 0.01;
  tell(scene, { ...beat, speed }, HOLD_SECONDS[beat.kind === 'candidacy' ? 'candidacy' : 'usual']);
}

function readTimeout(scene: Scene, { name, role, term, reach }: Member): void {
  const { story, situation } = scene;
  const canWin = !situation.leader && reach >= situation.quorum;
  const isAwaited = story.shown?.beat.countdown?.until === scene.now;
  if (role === 'leader' || !(canWin || isAwaited)) return;
  story.hasShownVainCampaign ||= !canWin;
  const rival = story.campaign?.name;
  if (rival !== undefined && rival !== name && findRunning(situation, rival)) {
    announce(
      scene,
      { kind: 'rival', sentence: sentences.rival(name, rival), members: [name, rival] },
      'votes',
    );
    return;
  }
  story.campaign = { name, refusals: {} };
  const beat =
    role === 'candidate'
      ? { kind: 'candidacy', sentence: sentences.asksVotes(name, term) }
      : { kind: 'preVote', sentence: sentences.asksPreVotes(name) };
  announce(scene, { ...beat, members: [name] }, 'votes');
}

function readStepDown(scene: Scene, { name, term }: Member, because: string): void {
  const beat = { kind: 'stepDown', members: [name] };
  if (because.includes('since the last check'))
    announce(scene, { ...beat, sentence: sentences.stepsDown(name) }, scene.story.traffic);
  else announce(scene, { ...beat, sentence: sentences.deposed(name, term) }, 'votes');
}

function readVictory(scene: Scene, { name, term }: Member, votes: number): void {
  const { story, situation } = scene;
  const isReplacement = story.lastLeader !== null && story.lastLeader !== name;
  const sentence = sentences.elected(name, votes, situation.voterCount, term);
  story.campaign = null;
  story.lastLeader = name;
  story.result = { kind: 'elected', sentence, members: [name] };
  announce(
    scene,
    { ...story.result, ...(isReplacement && { outcomes: ['leaderReplaced'] }) },
    'entries',
  );
}

function noteRefusal({ story }: Scene, asker: string, voter: string, refusal: Refusal): void {
  if (story.campaign?.name !== asker) return;
  story.campaign = { name: asker, refusals: { ...story.campaign.refusals, [voter]: refusal } };
}

/** Says why a campaign whose messages have all arrived has elected nobody. */
export function explainFailedCampaign(scene: Scene): void {
  const { story, situation } = scene;
  const { campaign } = story;
  story.campaign = null;
  const asker = campaign && findRunning(situation, campaign.name);
  if (!campaign || !asker) return;
  const { name, term, votes, reach } = asker;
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
  if (reach < situation.quorum && votes > 0)
    sentence = sentences.outOfReach(name, votes, situation.quorum);
  else if (rivals.length > 1 && rivals.includes(asker))
    sentence = sentences.splitVote(rivals.map((rival) => rival.name));
  else if (ahead.length > 0) sentence = sentences.logBehind(name, ahead);
  else if (ignoring.length > 0)
    sentence = sentences.tooEarly(name, ignoring, situation.electionTimeout / 1e6);
  tell(
    scene,
    { kind: 'campaignFailed', sentence, members: [name], remarks: refusals, speed: 0.01 },
    2.5,
  );
}

function readAnswer(scene: Scene, { data }: Note): void {
  const { story, situation, now } = scene;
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
  announce(scene, { ...story.result, outcomes }, story.traffic);
}
