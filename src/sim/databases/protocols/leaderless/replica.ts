/** Storage and hinted handoff of a leaderless replica. */

import type { Effect, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import { toLaneEntityId } from '../../runtime/protocol';
import {
  getNextNodeState,
  isAlive,
  type LeaderlessStep,
  mergeCopies,
  mergeVersions,
  NO_VERSIONS,
  updateNode,
} from './rules';
import type { DiskWrite, LeaderlessBody, LeaderlessNode, Version, VersionsByKey } from './types';

/** Writes versions to disk. They take effect and are acknowledged once the write completes. */
export function persistVersions(
  node: LeaderlessNode,
  write: DiskWrite,
  now: Micros,
): LeaderlessStep {
  const { fsync } = node.setup;
  if (fsync === 0) return finishPersist(node, write, now);
  const number = node.count + 1;
  const body: LeaderlessBody = { type: 'SYNCED', number };
  return [
    updateNode(node, {
      count: number,
      pendingDiskWrites: node.pendingDiskWrites.with(String(number), write),
    }),
    [createTimer(`sync/${number}`, fsync, body)],
  ];
}

/** Completes a disk write. The coordinator code handles an acknowledgment to the node itself. */
export function finishPersist(node: LeaderlessNode, write: DiskWrite, now: Micros): LeaderlessStep {
  const { owner, copies, reply } = write;
  const [next, effects] =
    owner === node.setup.name
      ? [mergeOwnVersions(node, copies), []]
      : storeHints(node, owner, copies, now);
  if (reply === null || reply.to === node.setup.name) return [next, effects];
  const to = toLaneEntityId(node.setup.lane, reply.to);
  return [next, [...effects, { kind: 'send', to, body: reply.body }]];
}

function mergeOwnVersions(node: LeaderlessNode, copies: DiskWrite['copies']): LeaderlessNode {
  const next = mergeCopies(node.setup.spec.resolve, node.copies, copies);
  return next === node.copies ? node : updateNode(node, { copies: next });
}

/**
 * Returns what this node answers to a read: its own versions and, in a sloppy quorum, the hints
 * that it holds.
 */
export function getReadableVersions(node: LeaderlessNode, key: string): readonly Version[] {
  const copies = node.copies[key] ?? NO_VERSIONS;
  return node.setup.spec.sloppy ? withHints(node, key, copies) : copies;
}

/** Returns all versions of a key that this node has seen, on disk or being written. */
export function getKnownVersions(node: LeaderlessNode, key: string): readonly Version[] {
  const { resolve } = node.setup.spec;
  const stored = withHints(node, key, node.copies[key] ?? NO_VERSIONS);
  return [...node.pendingDiskWrites].reduceRight(
    (merged, [, { copies }]) => mergeVersions(resolve, merged, copies[key] ?? NO_VERSIONS),
    stored,
  );
}

function withHints(
  { setup, hints }: LeaderlessNode,
  key: string,
  copies: readonly Version[],
): readonly Version[] {
  return Object.values(hints).reduce(
    (merged, hintCopies) =>
      mergeVersions(setup.spec.resolve, merged, hintCopies[key] ?? NO_VERSIONS),
    copies,
  );
}

const NO_HINTS: VersionsByKey = {};

/**
 * Keeps versions for their owner. If the owner appears to be alive, the replay is scheduled at
 * once.
 */
export function storeHints(
  node: LeaderlessNode,
  owner: string,
  copies: VersionsByKey,
  now: Micros,
): LeaderlessStep {
  const { resolve } = node.setup.spec;
  const mergedHints = mergeCopies(resolve, node.hints[owner] ?? NO_HINTS, copies);
  const next: LeaderlessNode = {
    ...node,
    hints: { ...node.hints, [owner]: mergedHints },
    value: getNextNodeState(node.value, 'HINT_KEPT'),
  };
  if (node.scheduledHintReplays.includes(owner) || !isAlive(node, owner, now)) return [next, []];
  return scheduleReplay(next, owner);
}

/** Schedules the hint replay for an owner that was considered dead and is reachable again. */
export function handleOwnerReachable(node: LeaderlessNode, owner: string): LeaderlessStep {
  return node.hints[owner] === undefined ? [node, []] : scheduleReplay(node, owner);
}

function scheduleReplay(node: LeaderlessNode, owner: string): LeaderlessStep {
  const body: LeaderlessBody = { type: 'REPLAY_DUE', owner };
  const replays = node.scheduledHintReplays.includes(owner)
    ? node.scheduledHintReplays
    : [...node.scheduledHintReplays, owner];
  return [
    { ...node, scheduledHintReplays: replays },
    [createTimer(`replay/${owner}`, node.setup.spec.hintReplay, body)],
  ];
}

/** Sends an owner its hints, and repeats until it confirms. */
export function replayHints(node: LeaderlessNode, owner: string, now: Micros): LeaderlessStep {
  const copies = node.hints[owner];
  if (copies === undefined || !isAlive(node, owner, now)) {
    const replays = node.scheduledHintReplays.filter((name) => name !== owner);
    return [
      { ...node, scheduledHintReplays: replays, value: getNextNodeState(node.value, 'HINTS_LEFT') },
      [],
    ];
  }
  const body: LeaderlessBody = { type: 'HINT', copies };
  const send: Effect = { kind: 'send', to: toLaneEntityId(node.setup.lane, owner), body };
  const [scheduled, timerEffects] = scheduleReplay(node, owner);
  return [
    { ...scheduled, value: getNextNodeState(node.value, 'REPLAY_SENT') },
    [send, ...timerEffects],
  ];
}

/** Drops the hints that the owner has confirmed, keeping any that arrived since. */
export function handleHintsDelivered(
  node: LeaderlessNode,
  owner: string,
  delivered: VersionsByKey,
): LeaderlessStep {
  const { [owner]: held = NO_HINTS, ...others } = node.hints;
  const rest: Record<string, VersionsByKey[string]> = {};
  for (const [key, versions] of Object.entries(held)) {
    const deliveredVersions = delivered[key] ?? [];
    const undelivered = versions.filter(
      ({ by, stamp }) =>
        !deliveredVersions.some((version) => version.by === by && version.stamp === stamp),
    );
    if (undelivered.length > 0) rest[key] = undelivered;
  }
  const isDone = Object.keys(rest).length === 0;
  const hints = isDone ? others : { ...others, [owner]: rest };
  const event = Object.keys(hints).length === 0 ? 'HINTS_GONE' : 'HINTS_LEFT';
  const next = { ...node, hints, value: getNextNodeState(node.value, event) };
  if (!isDone) return [next, []];
  const replays = node.scheduledHintReplays.filter((name) => name !== owner);
  return [{ ...next, scheduledHintReplays: replays }, [{ kind: 'cancel', key: `replay/${owner}` }]];
}
