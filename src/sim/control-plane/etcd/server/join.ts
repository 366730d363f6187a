/**
 * The steps that a started member takes before it serves clients, such as publishing itself
 * through Raft (etcdserver server.go, publish).
 */

import { getTermAt } from '../raft/log';
import type { JoinProgress, LogCommand, MemberContext } from '../types';
import { dialUnconnectedPeers } from './lifecycle';
import { emitServerNote, stepRaft } from './memberContext';
import { getRequestTimeout } from './pendingRequests';
import { processReady } from './ready';
import { getPublishRequestId, handleRequest } from './requests';

/**
 * A process serves clients once it has published itself through the log and applied that entry,
 * which proves that it has caught up and that a quorum exists. The initial members' entries precede
 * the simulated log, so they wait for the first leader's entry instead.
 */
export function advanceJoin(ctx: MemberContext): void {
  const getStage = () => ctx.member.joining?.stage;
  if (getStage() === 'blocked' && ctx.member.raft.lead !== null) publish(ctx);
  const { raft, joining } = ctx.member;
  const isBootstrapped =
    getStage() === 'founding' &&
    raft.lead !== null &&
    getTermAt(raft.log, raft.applied) === raft.term;
  if (joining === null || !(isBootstrapped || getStage() === 'joined')) return;
  ctx.member.joining = null;
  if (!isBootstrapped) {
    ctx.effects.push({ kind: 'cancel', key: 'join' });
    // A member that has founded a cluster of its own joins nobody.
    const { founder, founders, members } = ctx.member.store.cluster;
    if ((founder ?? founders) === undefined || Object.keys(members).length > 1)
      emitServerNote(ctx, 'joined', { applied: raft.applied });
    if (founders) dialUnconnectedPeers(ctx);
  }
  // A client that has given up was never admitted, so its request is dropped.
  for (const request of joining.heldRequests)
    if ((request.deadline ?? ctx.now) >= ctx.now) handleRequest(ctx, request);
  processReady(ctx);
}

function publish(ctx: MemberContext): void {
  const { member } = ctx;
  const { name, announced } = member.config;
  const id = member.disk.identity?.member ?? '';
  const kv = { op: 'publish', name, id, ...(announced && { announced }) } as const;
  const data: LogCommand = {
    op: 'kv',
    kv,
    token: null,
    origin: name,
    request: getPublishRequestId(member),
  };
  setJoinStage(ctx, 'published');
  ctx.effects.push({
    kind: 'timer',
    key: 'join',
    after: getRequestTimeout(ctx),
    body: { type: 'PUBLISH' },
  });
  stepRaft(ctx, { type: 'propose', data, size: 16 });
  processReady(ctx);
}

/** The publish proposal timed out. */
export function retryPublish(ctx: MemberContext): void {
  setJoinStage(ctx, 'blocked');
}

function setJoinStage({ member }: MemberContext, stage: JoinProgress['stage']): void {
  if (member.joining !== null) member.joining = { ...member.joining, stage };
}
