/**
 * For the levels in which the user plays an etcd member: selects the Raft messages to draw between
 * the members, and leaves out routine heartbeats.
 */

import type { SimEvent } from '../../../sim/base/kernel/types';
import type { MemberKnowledge } from '../../../sim/control-plane/etcd/raft/takenOver';
import type { Entry, Message } from '../../../sim/control-plane/etcd/raft/types';
import { toLogCommand } from '../../../sim/control-plane/etcd/server/database';
import type { ClusterWorld } from '../../../sim/kube/contract/contract';
import { listSentMessages } from './sentMessages';

export interface PictureMessage {
  readonly from: string;
  readonly to: string;
  /** `ask` is the heartbeat before a read, and `confirm` its response. */
  readonly kind:
    | 'requestVote'
    | 'grant'
    | 'reject'
    | 'leads'
    | 'handOver'
    | 'append'
    | 'stored'
    | 'ask'
    | 'confirm';
  readonly term: number;
  /** What an `append` carries, such as `x=1`. */
  readonly write?: string;
}

/** A message stays in the picture for this long after it was sent. */
const MESSAGE_SHOWN_MICROS = 150_000;

/** Returns the messages just sent by the user's member (`you`), or just delivered from others. */
export function listRecentMessages(
  world: ClusterWorld,
  events: readonly SimEvent[],
  you: string,
): PictureMessage[] {
  const since = world.at - MESSAGE_SHOWN_MICROS;
  const recent = events.slice(events.findLastIndex(({ at }) => at < since) + 1);
  const sender = `etcd/${you}`;
  const sent = listSentMessages(sender, [...recent, ...world.queue.items()]);
  const delivered = recent.filter(
    (event) => event.kind === 'message' && event.from !== sender && !hasNote(event, 'dropped'),
  );
  return [
    ...sent.map((message) => ({ ...message, namesLeader: false })),
    ...delivered.map((event) => ({ ...event, namesLeader: hasNote(event, 'lead') })),
  ]
    .filter(({ sentAt }) => sentAt >= since)
    .sort((a, b) => a.sentAt - b.sentAt || Number(a.to > b.to) - Number(a.to < b.to))
    .flatMap(({ body, namesLeader }) => toPictureMessage(body as Message, namesLeader) ?? []);
}

function hasNote({ notes }: SimEvent, wanted: string): boolean {
  return notes.some(({ reason }) => reason === wanted);
}

/** Returns null for routine traffic. `namesLeader`: the receiver learned from it who leads. */
function toPictureMessage(message: Message, namesLeader: boolean): PictureMessage | null {
  const { type, from, to, term = 0 } = message;
  const common = { from, to, term };
  if (type === 'Vote') return { ...common, kind: 'requestVote' };
  if (type === 'VoteResp') return { ...common, kind: message.reject ? 'reject' : 'grant' };
  if (type === 'TimeoutNow') return { ...common, kind: 'handOver' };
  if (type !== 'App' && type !== 'Heartbeat') return null;
  if (namesLeader) return { ...common, kind: 'leads' };
  if (type === 'Heartbeat') return message.context ? { ...common, kind: 'ask' } : null;
  const write = message.entries?.map(formatWrite).findLast((pair) => pair !== '');
  return write === undefined ? null : { ...common, kind: 'append', write };
}

/** Returns the answers that the played member has given to the candidates of `term`. */
export function listOwnVotes({ script }: ClusterWorld, term: number): PictureMessage[] {
  return (script.turns ?? []).flatMap((turn): PictureMessage | [] => {
    const { id, pending } = turn.known as MemberKnowledge;
    if (pending.kind !== 'vote' || pending.term !== term) return [];
    const isGranted = (turn.move ?? turn.componentChoice) === 'grant';
    return { from: id, to: pending.candidate, kind: isGranted ? 'grant' : 'reject', term };
  });
}

/** Such as `x=1`. Empty unless a client wrote the entry. */
export function formatWrite({ data }: Entry): string {
  const command = toLogCommand(data);
  return command?.op === 'put' && command.origin !== '' ? `${command.key}=${command.value}` : '';
}
