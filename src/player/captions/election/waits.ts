/**
 * The election's captions for the times when no vote or entry is in flight: what the cluster is
 * waiting for, such as a timer, and the summary once it has settled.
 */

import { least } from 'd3-array';
import { toMemberId } from '../../../sim/etcd/memberId';
import type { Ending, Wait } from '../story';
import type { ElectionTeller } from './memory';
import { countdowns, say } from './sentences';
import { findRunning, type Member, type Situation } from './situation';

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
export function findAwaited(teller: ElectionTeller): Wait | null {
  const { status, now } = teller;
  const elapsed = now - Math.max(teller.story.touchedAt, teller.memory.bootedAt);
  const [booting] = teller.memory.booting;
  const clusterWait =
    elapsed < MAX_TIMEOUTS * status.electionTimeout
      ? (describeStepDownWait(teller) ?? describeTimerWait(teller) ?? describeRejoinWait(teller))
      : null;
  const wait = clusterWait ?? describeClientWait(teller);
  if (wait || booting === undefined || elapsed > MAX_BOOT_MICROS) return wait;
  return {
    kind: 'boot',
    sentence: say('boots', { name: booting }),
    subjects: [toMemberId(booting)],
    speed: SPEEDS.boot,
  };
}

function describeStepDownWait({ memory, status }: ElectionTeller): Wait | null {
  const { strandedLeader, leader, running, quorum, voterCount, electionTimeout } = status;
  if (!strandedLeader || strandedLeader.dueAt === null) return null;
  const { name, reachableVoters, peers, dueAt } = strandedLeader;
  const write = memory.writes.findLast(({ member }) => member === name);
  const invitesWrite = !write && !leader && peers.length < running.length;
  let sentence = say('stranded', { name, count: reachableVoters, total: voterCount });
  if (write)
    sentence = say('cannotCommit', { name, entry: write.entry, count: reachableVoters, quorum });
  if (leader && leader.term > strandedLeader.term)
    sentence = say('twoLeaders', { old: name, leader: leader.name });
  return {
    kind: 'stranded',
    sentence,
    subjects: [toMemberId(name)],
    speed: electionTimeout / 1e6 / TIMEOUT_SECONDS[invitesWrite ? 'cutOff' : 'usual'],
    countdown: { name: countdowns.stepDown(name), until: dueAt },
  };
}

/**
 * Lists the members whose election timeout deserves a countdown. Members that cannot win time out
 * forever, so their election is shown only once.
 */
function listExpectedCampaigners({ memory, status }: ElectionTeller): Member[] {
  const { running, leader, strandedLeader, quorum } = status;
  const voters = running.filter(({ isVoter, role }) => isVoter && role !== 'leader');
  const electable = voters.filter(({ reachableVoters }) => reachableVoters >= quorum);
  if (!leader && electable.length > 0) return electable;
  if (
    memory.hasShownHopelessCampaign ||
    memory.result ||
    memory.writes.length > 0 ||
    strandedLeader
  )
    return [];
  return voters.filter(({ name, role }) => role === 'follower' && !leader?.peers.includes(name));
}

function describeTimerWait(teller: ElectionTeller): Wait | null {
  const { leader, electionTimeout } = teller.status;
  const first = least(listExpectedCampaigners(teller), ({ dueAt }) => dueAt);
  if (!first || first.dueAt === null) return null;
  return {
    kind: 'silence',
    sentence: leader ? say('unheard', { name: first.name, leader: leader.name }) : say('silence'),
    subjects: leader ? [toMemberId(first.name)] : [],
    speed: electionTimeout / 1e6 / TIMEOUT_SECONDS.usual,
    countdown: { name: countdowns.timer(first.name), until: first.dueAt },
  };
}

function describeRejoinWait({ status }: ElectionTeller): Wait | null {
  const { leader, running } = status;
  if (!leader) return null;
  const late = running.find(
    ({ name, lead, commit }) =>
      leader.peers.includes(name) && (lead !== leader.name || commit < leader.commit),
  );
  if (!late) return null;
  const isFollowing = late.lead === leader.name;
  return {
    kind: isFollowing ? 'catchUp' : 'rejoin',
    sentence: say(isFollowing ? 'catchesUp' : 'awaitsLeader', {
      name: late.name,
      leader: leader.name,
    }),
    subjects: [toMemberId(late.name)],
    speed: isFollowing ? SPEEDS.rejoin / 5 : SPEEDS.rejoin,
  };
}

function describeClientWait({ memory }: ElectionTeller): Wait | null {
  const [write] = memory.writes;
  if (!write || write.givesUpAt === null) return null;
  return {
    kind: 'clientWait',
    sentence: say('clientWaits', { entry: write.entry, name: write.member }),
    subjects: [toMemberId(write.member)],
    speed: SPEEDS.client,
    countdown: { name: countdowns.client, until: write.givesUpAt },
  };
}

export function summarize(status: Situation): Ending {
  const { running, leader, quorum, voterCount } = status;
  const rest = { kind: 'rest', subjects: [] } as const;
  if (leader) {
    const { name, reachableVoters } = leader;
    if (reachableVoters < voterCount)
      return {
        ...rest,
        sentence: say('majorityLeft', { leader: name, count: reachableVoters, total: voterCount }),
      };
    if (voterCount === 1) return { ...rest, sentence: say('alone', { name }) };
    return { ...rest, sentence: say('healthy', { leader: name, count: voterCount }) };
  }
  if (running.some(({ reachableVoters }) => reachableVoters >= quorum))
    return { ...rest, sentence: say('noLeader') };
  const count = running.filter(({ isVoter }) => isVoter).length;
  if (count >= quorum) return { ...rest, sentence: say('splitApart', { quorum }) };
  const sentence =
    running.length === 0
      ? say('allOff', { quorum })
      : say('noQuorum', { count, total: voterCount, quorum, missing: quorum - count });
  return { ...rest, sentence, outcomes: ['quorumLost'] };
}

export function isInMinority(status: Situation, name: string): boolean {
  const member = findRunning(status, name);
  return member !== undefined && member.reachableVoters < status.quorum;
}
