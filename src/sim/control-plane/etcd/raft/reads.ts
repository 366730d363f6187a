/** Linearizable reads, after etcd-io/raft raft.go (MsgReadIndex) and read_only.go. */

import { getVoteResult, hasCommittedOwnTerm } from './commit';
import { addNote, type RaftContext, send } from './raftContext';
import { broadcastHeartbeat } from './replicate';
import { overrideRead } from './takenOver';
import type { EventRef, MemberId, Message, PendingRead } from './types';

/** Handles a read request at the leader, from a local client or a follower. */
export function handleReadIndex(ctx: RaftContext, context: string, from: MemberId): void {
  const { node } = ctx;
  if (isSingleton(ctx)) {
    answerRead(ctx, { context, index: node.commit, from, acks: [] });
    return;
  }
  if (!hasCommittedOwnTerm(node)) {
    node.waitingReads = [...node.waitingReads, { type: 'ReadIndex', from, to: node.id, context }];
    return;
  }
  confirmLeadership(ctx, context, from);
}

function confirmLeadership(ctx: RaftContext, context: string, from: MemberId): void {
  const { node } = ctx;
  const read: PendingRead = {
    context,
    index: node.commit,
    from,
    acks: [{ id: node.id, event: ctx.event }],
  };
  if (node.options.readOnly === 'lease' || overrideRead(node, read, false)) {
    answerRead(ctx, read);
    return;
  }
  if (!node.reads.some((pending) => pending.context === context))
    node.reads = [...node.reads, read];
  broadcastHeartbeat(ctx, context);
}

function isSingleton(ctx: RaftContext): boolean {
  const { voters, outgoing } = ctx.node.config;
  return voters.length === 1 && outgoing.length === 0;
}

/** Starts the reads that waited for the leader's first commit in its term. */
export function releaseWaitingReads(ctx: RaftContext): void {
  const { node } = ctx;
  if (node.waitingReads.length === 0 || !hasCommittedOwnTerm(node)) return;
  const waiting = node.waitingReads;
  node.waitingReads = [];
  for (const { context = '', from } of waiting) confirmLeadership(ctx, context, from);
}

/** A heartbeat response confirms a read and all earlier ones. */
export function acknowledgeRead(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const { context, from } = message;
  if (node.options.readOnly !== 'safe' || context === undefined || context === '') return;
  const position = node.reads.findIndex((read) => read.context === context);
  const read = node.reads[position];
  if (read === undefined) return;
  const acks = read.acks.some(({ id }) => id === from)
    ? read.acks
    : [...read.acks, { id: from, event: ctx.event }];
  const confirmed = { ...read, acks };
  const won =
    getVoteResult(node.config, (id) => acks.some((ack) => ack.id === id) || undefined) === 'won';
  if (!overrideRead(node, confirmed, won)) {
    node.reads = node.reads.with(position, confirmed);
    return;
  }
  const done = [...node.reads.slice(0, position), confirmed];
  node.reads = node.reads.slice(position + 1);
  for (const pendingRead of done) answerRead(ctx, { ...pendingRead, acks });
}

function answerRead(ctx: RaftContext, read: PendingRead): void {
  const { node } = ctx;
  const causes = read.acks.map(({ event }) => event).filter((event) => event >= 0);
  if (read.from === node.id) addReadState(ctx, read.context, read.index, causes);
  else
    send(ctx, {
      type: 'ReadIndexResp',
      from: ctx.node.id,
      to: read.from,
      term: node.term,
      index: read.index,
      context: read.context,
    });
}

/** Reports the read index of a local client's read to the host. */
export function addReadState(
  ctx: RaftContext,
  context: string,
  index: number,
  causes: readonly EventRef[],
): void {
  const { node } = ctx;
  addNote(ctx, { kind: 'read', context, index, causes });
  node.ready = {
    ...node.ready,
    readStates: [...node.ready.readStates, { context, index, causes }],
  };
}
