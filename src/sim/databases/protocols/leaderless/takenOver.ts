/**
 * In a level, a student can play the coordinator node of a leaderless store such as Cassandra, and
 * decide how many replicas must answer a read. kernel/takeover.ts explains `decide`.
 */

import { decide, isTakenOver } from '../../../base/kernel/takeover';
import type { Micros } from '../../../base/kernel/types';
import { getReadableVersions } from './replica';
import { getKeyOwners, getPingInterval, getVersionValues } from './rules';
import type { LeaderlessNode } from './types';

/**
 * What the student sees before deciding. A scenario may run several stores side by side. These
 * fields do not identify the store, so the student is asked only once for all stores in which they
 * are equal.
 */
export interface ReplicaKnowledge {
  readonly name: string;
  readonly key: string;
  /** The value in the coordinator's local replica, or '' if it has none. */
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
 * Returns the number of responses that a read waits for: `required`, unless a student decides
 * otherwise. In a decision of the kind `count`, the student picks the number. In one of the kind
 * `answer`, the student either answers from the local replica or waits for other replicas.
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
  // `decide` asks the student only once for all questions with the same identity.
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

/**
 * Converts a student's choice (`answer`, `wait` or a number) to a number of responses. `wait` means
 * `required` if that is more than 1, and otherwise a majority of the replicas.
 */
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
