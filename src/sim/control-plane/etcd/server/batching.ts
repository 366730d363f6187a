/**
 * The coarser mode of large clusters. A leader's disk write lasts for a whole batch interval, and
 * the messages that pile up meanwhile leave as one append and one heartbeat for each peer. Raft's
 * rules are unchanged, and every write is still an entry in an append.
 */

import { concatLists, NONE } from '../../../base/kernel/lists';
import type { Micros } from '../../../base/kernel/types';
import type { Message } from '../raft/types';
import type { MemberContext, MemberState } from '../types';

const BATCH_INTERVAL_MICROS: Micros = 20_000;
/** Heartbeats wait for the disk too, so a batch must be much shorter than a tick. */
const MIN_BATCHES_PER_TICK = 5;

/** Returns the shortest time that a member's disk write takes. */
export function getMinSyncDuration({ config, raft }: MemberState): Micros {
  if (!config.isBatched || raft.role !== 'leader') return 0;
  return Math.min(BATCH_INTERVAL_MICROS, Math.floor(config.tick / MIN_BATCHES_PER_TICK));
}

/** Merges the messages of one Ready. A merged message has the causes of all its parts. */
export function mergeMessages(
  { member }: MemberContext,
  messages: readonly Message[],
): readonly Message[] {
  if (!member.config.isBatched || messages.length < 2) return messages;
  const batch: Message[] = [];
  const positions = new Map<Message, number>();
  for (const message of messages) {
    const last = batch.findLastIndex(({ to, type }) => to === message.to && type === message.type);
    const merged =
      last < 0
        ? null
        : mergePair(batch[last] as Message, message, member.config.raft.maxSizePerMsg);
    const position = merged === null ? batch.length : last;
    batch[position] = merged ?? message;
    positions.set(message, position);
  }
  member.delayed = member.delayed.map(({ message, event }) => ({
    message: batch[positions.get(message) ?? batch.length] ?? message,
    event,
  }));
  return batch;
}

/** Returns one message with the effect of two of the same type; null if there is none. */
function mergePair(first: Message, second: Message, maxSize: number): Message | null {
  if (first.term !== second.term) return null;
  const { type, from, to, term = 0, index = 0, logTerm = 0, entries: earlier = NONE } = first;
  // A response to the later heartbeat also confirms all earlier reads.
  if (type === 'Heartbeat') return second;
  if (type === 'AppResp')
    return first.reject || second.reject || (second.index ?? 0) < index ? null : second;
  if (type !== 'App' || index + earlier.length !== second.index) return null;
  const entries = concatLists(earlier, second.entries ?? NONE);
  if (entries.reduce((sum, { size }) => sum + size, 0) > maxSize) return null;
  return { type, from, to, term, index, logTerm, entries, commit: second.commit ?? 0 };
}
