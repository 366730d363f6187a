/**
 * Classifies the user's reads from replicated stores by the PACELC trade-off that they demonstrate.
 * During a partition, a read is available but stale (PA), or is refused for consistency (PC).
 * Otherwise, it has low latency (EL), or waits for a majority (EC). A `lane` is one store, and
 * `heard` is the result that the client got.
 */

import type { Micros } from '../../base/kernel/types';
import { getPartitionSides } from '../../base/network/faults';
import type { ConsistencySpec, LaneSpec } from '../../kube/config/consistencySpec';
import type { ClusterWorld, QueryContext, RunHistory } from '../../kube/contract/contract';
import type { SentRequest } from '../laneView';
import { isElectedByMajority } from '../settings';
import { viewNode } from './lane';
import { getTypicalDelay } from './pacelc';
import { viewSentRequests } from './witnesses';

export type PacelcCase = 'PA' | 'PC' | 'EL' | 'EC';

export interface PacelcEvidence {
  readonly case: PacelcCase;
  readonly read: SentRequest;
}

/** The time that disks and jitter may add to the round trips of a read. */
const SLACK_MICROS = 10_000;

/** The verdicts of each run's reads, by the event that ended them. */
const verdictCache = new WeakMap<RunHistory, Map<number, PacelcCase | null>>();

/** Lists each store's latest evidence for each case, from the reads sent at one of `sentAt`. */
export function listEvidence(
  { history, world, at }: QueryContext,
  sentAt: readonly Micros[],
): PacelcEvidence[] {
  const { cluster, cuts } = history.runContext;
  const { lab } = cluster;
  if (lab === null) return [];
  const verdicts = verdictCache.get(history) ?? new Map<number, PacelcCase | null>();
  verdictCache.set(history, verdicts);
  return lab.lanes.flatMap((lane) => {
    const sent = viewSentRequests(world, lab, lane, at, cuts);
    const latest = new Map<PacelcCase, PacelcEvidence>();
    for (const read of sent.toReversed()) {
      if (read.heard === null || !sentAt.includes(read.heard.sentAt)) continue;
      // Judging replays a part of the run, which is not needed for a case that is already shown.
      if (latest.has(suggestCase(read))) continue;
      if (!verdicts.has(read.event)) verdicts.set(read.event, judgeRead(history, lane, read, sent));
      const verdict = verdicts.get(read.event);
      if (verdict && !latest.has(verdict)) latest.set(verdict, { case: verdict, read });
    }
    return [...latest.values()];
  });
}

/** The only case that a read's result could show. */
function suggestCase({ side, heard }: SentRequest): PacelcCase {
  if (side !== '') return heard?.outcome === 'ok' ? 'PA' : 'PC';
  return heard?.took === 0 || heard?.missed !== null ? 'EL' : 'EC';
}

/**
 * Returns the read's case, or null if something else, such as a stopped replica, may explain it.
 */
export function judgeRead(
  history: RunHistory,
  lane: LaneSpec,
  read: SentRequest,
  sent: readonly SentRequest[],
): PacelcCase | null {
  const { lab } = history.runContext.cluster;
  const { heard, node } = read;
  if (lab === null || heard === null || read.writes || wasDisturbed(history, read)) return null;
  const world = history.worldAt(read.event + 1);
  const running = lab.nodes.filter(
    (name) => viewNode(world, lab, lane, name, '', world.at).status === 'running',
  );
  const suggested = suggestCase(read);
  if (suggested === 'PA') return heard.missed === null ? null : 'PA';
  if (suggested === 'PC') return isBlockedByCut(world, lab, lane, node, running) ? 'PC' : null;
  if (heard.outcome !== 'ok' || world.network.cutSince !== null) return null;
  const trips = running.map((other) => getRoundTrip(world, node, other)).sort((a, b) => a - b);
  const majorityTrip = trips[Math.floor(lab.nodes.length / 2)];
  if (!majorityTrip) return null;
  if (suggested === 'EC') {
    // A follower asks the leader, which asks a majority. A longer wait was for a reconnection.
    const longest = 2 * Math.max(...trips) + SLACK_MICROS;
    return heard.took >= majorityTrip && heard.took <= longest ? 'EC' : null;
  }
  if (heard.took >= majorityTrip) return null;
  if (heard.missed !== null) return 'EL';
  // A fast read risks no staleness at a leader, or if writes wait for this replica.
  if (viewNode(world, lab, lane, node, '', world.at).leads) return null;
  const write = sent.findLast(
    (other) => other.writes && other.heard?.outcome === 'ok' && other.event < read.event,
  );
  if (!write?.heard) return null;
  return write.heard.took < getRoundTrip(history.worldAt(write.event), write.node, node)
    ? 'EL'
    : null;
}

function getRoundTrip({ network }: ClusterWorld, from: string, to: string): Micros {
  return from === to ? 0 : getTypicalDelay(network, from, to) + getTypicalDelay(network, to, from);
}

/** Whether enough replicas run, but the read's node cannot reach a majority of them. */
function isBlockedByCut(
  { network }: ClusterWorld,
  { nodes }: ConsistencySpec,
  { protocol }: LaneSpec,
  node: string,
  running: readonly string[],
): boolean {
  const side = getPartitionSides(network, nodes).find((members) => members.includes(node)) ?? [];
  const isMajority = ({ length }: readonly string[]) => 2 * length > nodes.length;
  const areEnough = isElectedByMajority(protocol)
    ? isMajority(running)
    : running.length === nodes.length;
  return (
    areEnough &&
    running.includes(node) &&
    !isMajority(side.filter((name) => running.includes(name)))
  );
}

/** Whether an action changed the network or a replica while the read was open. */
function wasDisturbed(history: RunHistory, { event: ended, heard }: SentRequest): boolean {
  for (let id = ended; id >= 0; id -= 1) {
    const event = history.event(id);
    if (event === undefined || event.at <= (heard?.sentAt ?? 0)) break;
    if (event.kind === 'action' && /^network$|\/n\d+$/.test(event.to)) return true;
  }
  return false;
}
