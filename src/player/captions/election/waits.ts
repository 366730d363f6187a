/**
 * The election's captions for the times when no vote or entry is in flight: what the cluster is
 * waiting for, such as a timer, and the summary once it has settled.
 */

import { least } from 'd3-array';
import { countdowns, sentences } from './sentences';
import { findRunning, type Member, type Situation } from './situation';
import type { Line, Moment } from './story';

/**
 * How many real seconds one election timeout takes to play. With a leader that is cut off, it takes
 * longer, so that the user can try a write.
 */
const TIMEOUT_SECONDS = { usual: 2.2, cutOff: 6 };
/** Playback speeds, in simulated seconds per real second. */
const SPEEDS = { boot: 5, client: 1.5, rejoin: 1 };
/** This many election timeouts after a touch, the narrator stops waiting for the members. */
const MAX_TIMEOUTS = 20;
const MAX_BOOT_MICROS = 90_000_000;

/** Returns the caption for the most important wait, or null if the cluster has settled. */
export function findWait(moment: Moment): Line | null {
  const { story, situation, now } = moment;
  const elapsed = now - (story.touchedAt ?? 0);
  const [booting] = story.booting;
  const clusterWait =
    elapsed < MAX_TIMEOUTS * situation.electionTimeout
      ? (describeStepDownWait(moment) ?? describeTimerWait(moment) ?? describeRejoinWait(moment))
      : null;
  const wait = clusterWait ?? describeClientWait(moment);
  if (wait || booting === undefined || elapsed > MAX_BOOT_MICROS) return wait;
  return {
    kind: 'boot',
    sentence: sentences.boots(booting),
    members: [booting],
    speed: SPEEDS.boot,
  };
}

function describeStepDownWait({ story, situation }: Moment): Line | null {
  const { strandedLeader, leader, running, quorum, voterCount, electionTimeout } = situation;
  if (!strandedLeader || strandedLeader.dueAt === null) return null;
  const { name, reachableVoters, peers, dueAt } = strandedLeader;
  const write = story.writes.findLast(({ member }) => member === name);
  const invitesWrite = !write && !leader && peers.length < running.length;
  let sentence = sentences.stranded(name, reachableVoters, voterCount);
  if (write) sentence = sentences.cannotCommit(name, write.entry, reachableVoters, quorum);
  if (leader && leader.term > strandedLeader.term)
    sentence = sentences.twoLeaders(name, leader.name);
  return {
    kind: 'stranded',
    sentence,
    members: [name],
    speed: electionTimeout / 1e6 / TIMEOUT_SECONDS[invitesWrite ? 'cutOff' : 'usual'],
    countdown: { name: countdowns.stepDown(name), until: dueAt },
  };
}

/**
 * Lists the members whose election timeout deserves a countdown. Members that cannot win time out
 * forever, so their election is shown only once.
 */
function listExpectedCampaigners({ story, situation }: Moment): Member[] {
  const { running, leader, strandedLeader, quorum } = situation;
  const voters = running.filter(({ isVoter, role }) => isVoter && role !== 'leader');
  const electable = voters.filter(({ reachableVoters }) => reachableVoters >= quorum);
  if (!leader && electable.length > 0) return electable;
  if (story.hasShownHopelessCampaign || story.result || story.writes.length > 0 || strandedLeader)
    return [];
  return voters.filter(({ name, role }) => role === 'follower' && !leader?.peers.includes(name));
}

function describeTimerWait(moment: Moment): Line | null {
  const { leader, electionTimeout } = moment.situation;
  const first = least(listExpectedCampaigners(moment), ({ dueAt }) => dueAt);
  if (!first || first.dueAt === null) return null;
  return {
    kind: 'silence',
    sentence: leader ? sentences.unheard(first.name, leader.name) : sentences.silence(),
    members: leader ? [first.name] : [],
    speed: electionTimeout / 1e6 / TIMEOUT_SECONDS.usual,
    countdown: { name: countdowns.timer(first.name), until: first.dueAt },
  };
}

function describeRejoinWait({ situation }: Moment): Line | null {
  const { leader, running } = situation;
  if (!leader) return null;
  const late = running.find(
    ({ name, lead, commit }) =>
      leader.peers.includes(name) && (lead !== leader.name || commit < leader.commit),
  );
  if (!late) return null;
  const isFollowing = late.lead === leader.name;
  return {
    kind: isFollowing ? 'catchUp' : 'rejoin',
    sentence: sentences[isFollowing ? 'catchesUp' : 'awaitsLeader'](late.name, leader.name),
    members: [late.name],
    speed: isFollowing ? SPEEDS.rejoin / 5 : SPEEDS.rejoin,
  };
}

function describeClientWait({ story }: Moment): Line | null {
  const [write] = story.writes;
  if (!write || write.givesUpAt === null) return null;
  return {
    kind: 'clientWait',
    sentence: sentences.clientWaits(write.entry, write.member),
    members: [write.member],
    speed: SPEEDS.client,
    countdown: { name: countdowns.client, until: write.givesUpAt },
  };
}

export function summarize(situation: Situation): Line {
  const { running, leader, quorum, voterCount } = situation;
  const rest = { kind: 'rest', speed: 'rest', members: [] } as const;
  if (leader) {
    const { name, reachableVoters } = leader;
    if (reachableVoters < voterCount)
      return { ...rest, sentence: sentences.majorityLeft(name, reachableVoters, voterCount) };
    if (voterCount === 1) return { ...rest, sentence: sentences.alone(name) };
    return { ...rest, sentence: sentences.healthy(name, voterCount) };
  }
  if (running.some(({ reachableVoters }) => reachableVoters >= quorum))
    return { ...rest, sentence: sentences.noLeader() };
  const count = running.filter(({ isVoter }) => isVoter).length;
  if (count >= quorum) return { ...rest, sentence: sentences.splitApart(quorum) };
  const sentence =
    running.length === 0 ? sentences.allOff(quorum) : sentences.noQuorum(count, voterCount, quorum);
  return { ...rest, sentence, outcomes: ['quorumLost'] };
}

export function isInMinority(situation: Situation, name: string): boolean {
  const member = findRunning(situation, name);
  return member !== undefined && member.reachableVoters < situation.quorum;
}
