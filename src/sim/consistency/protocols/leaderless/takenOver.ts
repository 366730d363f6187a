/**
 * In a game level, a student can decide in a coordinator's place how many replicas a read needs.
 * kernel/takeover.ts explains `decide`.
 */

import { decide, isTakenOver } from '../../../kernel/takeover';
import type { Micros } from '../../../kernel/types';
import { getReadableVersions } from './replica';
import { getKeyOwners, getPingInterval, getVersionValues } from './rules';
import type { LeaderlessNode } from './types';

/**
 * What the coordinator can see. A scenario may run several stores side by side. This does not say
 * which one it is from, so that the student is asked once for all stores that look alike.
 */
export interface ReplicaKnowledge {
  readonly name: string;
  readonly key: string;
  /** The node's own copy. Empty if it has none. */
  readonly value: string;
  /** The key's other replicas. */
  readonly peers: readonly { readonly name: string; readonly isSilent: boolean }[];
}

export interface ReplicaReason {
  /** The number of responses that the request or the store's setting demands. */
  readonly required: number;
}

/** A peer counts as silent after it has missed this many pings. */
const SILENT_PINGS = 3;

/**
 * Returns `required` unless a student decides otherwise. The decision `count` chooses the number,
 * and `answer` chooses between the node's own copy and waiting for others.
 */
export function overrideReadQuorum(
  node: LeaderlessNode,
  key: string,
  required: number,
  now: Micros,
): number {
  if (!isTakenOver('count') && !isTakenOver('answer')) return required;
  const owners = getKeyOwners(node, key);
  const known = getKnowledge(node, key, now);
  // Decisions with the same identity look alike to the student, who answers them once.
  const identity = JSON.stringify([now, known]);
  const question = { subject: key, identity, known, reason: { required } };
  if (isTakenOver('count')) {
    const options = owners.map((_, i) => String(i + 1));
    return Number(decide('count', String(required), () => ({ ...question, options })));
  }
  const choice = decide('answer', required === 1 ? 'answer' : 'wait', () => ({
    ...question,
    options: ['answer', 'wait'] as const,
  }));
  return countResponses(choice, required, owners.length);
}

/** The number of responses that a move waits for. `wait` means a quorum, unless more is set. */
export function countResponses(move: string, required: number, replicaCount: number): number {
  if (move === 'answer') return 1;
  if (move !== 'wait') return Number(move);
  return required > 1 ? required : Math.floor(replicaCount / 2) + 1;
}

function getKnowledge(node: LeaderlessNode, key: string, now: Micros): ReplicaKnowledge {
  const { name, spec } = node.setup;
  const silentBefore = now - SILENT_PINGS * getPingInterval(spec);
  return {
    name,
    key,
    value: getVersionValues(getReadableVersions(node, key)).join('|'),
    peers: getKeyOwners(node, key)
      .filter((owner) => owner !== name)
      .map((peer) => ({ name: peer, isSilent: (node.lastMessageAt[peer] ?? 0) < silentBefore })),
  };
}
