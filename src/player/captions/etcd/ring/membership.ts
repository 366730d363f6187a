/** Tells what becomes of the user's request to add or to remove a member. */

import { SECOND } from '../../../../sim/base/kernel/time';
import { toMemberId } from '../../../../sim/base/network/memberId';
import type { Sentence } from '../../sentences';
import type { Wait } from '../../story';
import { announce } from './announce';
import type { MembershipChange, RingTeller } from './memory';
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
  const sentence = isUnhealthy
    ? say('unhealthy', { name: change.name, seconds: HEALTH_SECONDS })
    : say('changeRefused', { name: change.name, error });
  // At rest, those seconds would take a minute.
  if (isUnhealthy) teller.remember({ healthyAt: teller.now + HEALTH_SECONDS * SECOND });
  tellOutcome(teller, change, sentence);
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
