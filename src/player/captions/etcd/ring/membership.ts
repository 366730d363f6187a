/** Tells what becomes of the user's request to add or to remove a member. */

import { SECOND } from '../../../../sim/base/kernel/time';
import { toMemberId } from '../../../../sim/base/network/memberId';
import { getQuorumSize } from '../../../../sim/control-plane/etcd/raft/commit';
import type { MemberState } from '../../../../sim/control-plane/etcd/types';
import { hasEtcdChange } from '../../../../sim/kube/etcd-api/release';
import type { Sentence } from '../../sentences';
import type { Wait } from '../../story';
import { announce } from './announce';
import type { MembershipChange, RingTeller } from './memory';
import { findRunning } from './situation';
import { countdowns, say } from './texts';

/** etcd's HealthInterval: for how long the members must have been connected. */
const HEALTH_SECONDS = 5;
/** A change that is not committed after this long is told as open. */
const MAX_WAIT_MICROS = 8 * SECOND;

/** The member that gets the request refuses it in the same instant. */
export function readRefusal(teller: RingTeller): void {
  const change = teller.memory.changes.find(({ askedAt }) => askedAt === teller.now);
  const note = teller.event.notes.find(
    ({ reason, data }) => reason === 'refused' && data.request === 'member',
  );
  if (!change || !note) return;
  const error = String(note.data.error);
  const isUnhealthy = error.endsWith('unhealthy cluster');
  const shortage = isUnhealthy ? describeShortage(teller, change) : null;
  if (shortage !== null) {
    tellOutcome(teller, change, shortage);
    return;
  }
  const sentence = isUnhealthy
    ? say('unhealthy', { name: change.name, seconds: HEALTH_SECONDS })
    : say('changeRefused', { name: change.name, error });
  // At rest, those seconds would take a minute.
  if (isUnhealthy) teller.remember({ healthyAt: teller.now + HEALTH_SECONDS * SECOND });
  tellOutcome(teller, change, sentence);
}

/** Returns null if enough members are connected, so that waiting helps. */
function describeShortage(
  { status, event }: RingTeller,
  { name, isAddition }: MembershipChange,
): Sentence | null {
  const config = (status.world.entities.get(event.to)?.state as MemberState | undefined)?.config;
  if (config === undefined) return null;
  const staying = status.voters.filter((voter) => voter !== name);
  const peers = findRunning(status, config.name)?.peers ?? [];
  const count = staying.filter((voter) => peers.includes(voter)).length;
  if (count === staying.length) return null;
  const total = staying.length + (isAddition ? 1 : 0);
  const quorum = getQuorumSize(total);
  if (count < quorum)
    return say(isAddition ? 'tooFewToAdd' : 'tooFewToRemove', { name, total, quorum, count });
  const needsAll = isAddition && !hasEtcdChange(config.release, 'etcdMemberAddNeedsQuorum');
  return needsAll ? say('needsAllToAdd', { name }) : null;
}

export function tellChanges(teller: RingTeller): void {
  const { voters, quorum } = teller.status;
  for (const change of teller.memory.changes) {
    const { name, isAddition, askedAt } = change;
    const counts = { name, total: voters.length, quorum };
    if (voters.includes(name) === isAddition)
      tellOutcome(teller, change, say(isAddition ? 'added' : 'removed', counts));
    else if (teller.now > askedAt + MAX_WAIT_MICROS)
      tellOutcome(teller, change, say('changeOpen', { name }));
  }
}

function tellOutcome(teller: RingTeller, change: MembershipChange, sentence: Sentence): void {
  const { changes, traffic } = teller.memory;
  // An earlier result counts the members as they were.
  teller.remember({ changes: changes.filter((other) => other !== change), result: null });
  announce(teller, { kind: 'membership', sentence, subjects: [toMemberId(change.name)] }, traffic);
}

export function findMembershipWait({ memory, story, now }: RingTeller): Wait | null {
  if (memory.changes.length > 0) return { ...story.shown, countdown: undefined, speed: 2 };
  if (now >= memory.healthyAt) return null;
  const countdown = { name: countdowns.health, until: memory.healthyAt };
  return { kind: 'health', subjects: [], speed: 2, countdown };
}
