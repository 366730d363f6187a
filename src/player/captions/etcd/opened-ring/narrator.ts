/**
 * Tells a cluster's run from inside its etcd. The election's subject tells what the members do, and
 * has the first word. The cluster's subject tells what that means for the pods and their users.
 */

import type { Action } from '../../../../actions/registry';
import { findMember } from '../../../../sim/control-plane/etcd/members';
import { createNarrator, type Touch } from '../../createNarrator';
import { clusterSubject } from '../../map/narrator';
import type { Status } from '../../map/status';
import type { TypedNote } from '../../notes';
import type { Ending, Line, Wait } from '../../story';
import { electionSubject } from '../ring/narrator';
import type { Situation } from '../ring/situation';
import { findChangeWait, followChange, readChangeEvent, readStored } from './change';
import type { EtcdMemory, EtcdStatus, EtcdTeller } from './memory';
import { say } from './texts';

/** These actions concern the members alone. */
const LOCAL_ACTIONS: readonly string[] = ['put', 'get', 'set', 'electionTimeout', 'transfer'];
/** These name no member as their target, but may change what the members can do. */
const SHARED_ACTIONS: readonly string[] = [
  'heal',
  'partition',
  'network',
  'addMember',
  'removeMember',
];

const cluster = { key: 'cluster', ...clusterSubject } as const;
const election = { key: 'election', ...electionSubject } as const;

export const etcdNarrator = createNarrator<EtcdMemory, EtcdStatus>({
  pace: cluster.pace,
  restSpeed: election.restSpeed,
  initialMemory: {
    cluster: cluster.initialMemory,
    election: election.initialMemory,
    areMembersBusy: false,
    concernsCluster: false,
    change: null,
  },
  readStatus(...moment) {
    // Most events need only one of the two.
    const read: { cluster?: Status; election?: Situation } = {};
    return {
      get cluster() {
        read.cluster ??= cluster.readStatus(...moment);
        return read.cluster;
      },
      get election() {
        read.election ??= election.readStatus(moment[0], moment[1]);
        return read.election;
      },
    };
  },
  getOpeningTime: election.getOpeningTime,
  open,
  readTouch,
  readNote,
  readEvent(teller) {
    teller.delegate(cluster, cluster.readEvent);
    if (teller.memory.areMembersBusy) teller.delegate(election, election.readEvent);
    if (teller.memory.areMembersBusy && teller.story.touchedAt === teller.now)
      teller.requestReview();
    readChangeEvent(teller);
  },
  tellBurst: (teller, topic, items) =>
    teller.delegate(cluster, (own) => cluster.tellBurst(own, topic, items)),
  review(teller) {
    if (teller.memory.areMembersBusy) teller.delegate(election, election.review);
    else if (isQuiet(teller)) teller.delegate(cluster, cluster.review);
  },
  findWait,
  conclude(teller) {
    teller.remember({ change: null });
    return teller.memory.concernsCluster
      ? teller.delegate(cluster, cluster.conclude)
      : teller.delegate(election, election.conclude);
  },
  mayOutdate: (event, memory) =>
    election.mayOutdate(event, memory.election) ||
    (memory.concernsCluster && cluster.mayOutdate(event, memory.cluster)),
  resumesStory: (event, teller) =>
    teller.delegate(election, (own) => election.resumesStory(event, own)) ||
    cluster.resumesStory(event),
});

function open(teller: EtcdTeller): Ending | null {
  const opening = teller.delegate(election, election.open);
  const { leader, voterCount: count } = teller.status.election;
  if (opening?.sentence.claim.key !== 'election.healthy' || leader === undefined) return opening;
  return { ...opening, sentence: say('opening', { count, leader: leader.name }) };
}

function isAboutMembers(action: Action, { world }: Situation): boolean {
  const { target, from } = action as { readonly target?: string; readonly from?: string };
  return (
    LOCAL_ACTIONS.includes(action.do) ||
    SHARED_ACTIONS.includes(action.do) ||
    findMember(world, target ?? from ?? '') !== null
  );
}

function readTouch(teller: EtcdTeller, touch: Touch<EtcdStatus>): Line {
  const { action, before, interrupts } = touch;
  const concernsCluster =
    !LOCAL_ACTIONS.includes(action.do) || (interrupts && teller.memory.concernsCluster);
  teller.remember({ concernsCluster });
  followChange(teller, action);
  const line = teller.delegate(cluster, (own) =>
    cluster.readTouch(own, { ...touch, before: before.cluster }),
  );
  if (!isAboutMembers(action, before.election)) return line;
  teller.remember({ areMembersBusy: true });
  return {
    speed: election.pace.speed,
    ...teller.delegate(election, (own) =>
      election.readTouch(own, { ...touch, before: before.election }),
    ),
  };
}

function readNote(teller: EtcdTeller, note: TypedNote): void {
  if (note.reason === 'stored') readStored(teller, note);
  teller.delegate(election, (own) => election.readNote(own, note));
  if (teller.memory.election.traffic !== null) teller.remember({ areMembersBusy: true });
  // The election's subject has told of a new leader already.
  if (note.reason !== 'role') teller.delegate(cluster, (own) => cluster.readNote(own, note));
}

/** The members ask for reviews sooner than the cluster's consequences are over. */
function isQuiet({ now, story }: EtcdTeller): boolean {
  return now >= story.toldAt + cluster.pace.quietMicros;
}

function findWait(teller: EtcdTeller): Wait | null {
  const wait = findChangeWait(teller) ?? findMembersWait(teller);
  if (wait !== null || !teller.memory.concernsCluster) return wait;
  if (!isQuiet(teller)) {
    const reviewAt = teller.story.toldAt + cluster.pace.quietMicros;
    return { ...teller.story.shown, countdown: undefined, speed: cluster.pace.speed, reviewAt };
  }
  const awaited = teller.delegate(cluster, cluster.findWait);
  const lacksQuorum = awaited?.kind === 'awaitResponse' && !teller.status.cluster.hasQuorum;
  return lacksQuorum ? { ...awaited, outcomes: ['changeAwaitsQuorum'] } : awaited;
}

/** Once the members have settled, says how, unless that will be the story's ending anyway. */
function findMembersWait(teller: EtcdTeller): Wait | null {
  if (!teller.memory.areMembersBusy) return null;
  const wait = teller.delegate(election, election.findWait);
  if (wait !== null) return { speed: election.pace.speed, ...wait };
  teller.remember({ areMembersBusy: false });
  if (teller.memory.concernsCluster)
    teller.tell({
      ...teller.delegate(election, election.conclude),
      kind: 'answer',
      holdSeconds: 0,
    });
  return null;
}
