/** Transmits single packets over a link: latency, loss and duplication. */

import { randomFraction, randomInteger } from '../kernel/random';
import type { Micros } from '../kernel/types';
import { sampleLatency } from './latency';
import type { LatencyStreams, Link } from './links';
import { getLinkRule, type LinkUsage, type NetworkState } from './state';
import type { LinkRule } from './types';

/** The outcome of sending one packet on one link. */
export interface Segment {
  /** The network after the packet was sent. */
  readonly net: NetworkState;
  /** Time until the packet arrives, or would have arrived. */
  readonly latency: Micros;
  /** Why the packet was dropped; null if it arrives. */
  readonly lost: 'cut' | 'loss' | null;
}

/** Sends a packet. Lab lanes that share hosts get the same random numbers, packet by packet. */
export function transmit(net: NetworkState, link: Link, now: Micros): Segment {
  const { streams, hostKey } = link;
  const rule = getLinkRule(net, link);
  const position = locateUsage(net, link);
  const usage = net.linkUsages.at(position) ?? createLinkUsage(link);
  const latency = sampleLinkLatency(net, rule, streams.first, usage.sent);
  const isLost = rule.loss > 0 && randomFraction(net.seed, streams.loss, usage.sent) < rule.loss;
  const lost = isLost ? 'loss' : !net.isClean && net.cuts[hostKey] === true ? 'cut' : null;
  const arrival = rule.reorder ? now + latency : Math.max(now + latency, usage.lastArrival);
  const next = recordLinkUsage(net, position, link, {
    from: usage.from,
    to: usage.to,
    sent: usage.sent + 1,
    dropped: lost === null ? usage.dropped : usage.dropped + 1,
    lastArrival: lost === null ? Math.max(usage.lastArrival, arrival) : usage.lastArrival,
  });
  return { net: next, latency: lost === null ? arrival - now : latency, lost };
}

/** Returns a duplicate of the last packet sent, or null if the link does not duplicate it. */
export function duplicatePacket(net: NetworkState, link: Link, now: Micros): Segment | null {
  const { streams } = link;
  const rule = getLinkRule(net, link);
  const position = locateUsage(net, link);
  const usage = net.linkUsages.at(position);
  if (usage === undefined || rule.duplicate === 0) return null;
  const number = usage.sent - 1;
  if (randomFraction(net.seed, streams.copy, number) >= rule.duplicate) return null;
  const extra = sampleLinkLatency(net, rule, streams.duplicateLatency, number);
  const arrival = rule.reorder ? now + extra : Math.max(now + extra, usage.lastArrival);
  const lastArrival = Math.max(usage.lastArrival, arrival);
  const next = recordLinkUsage(net, position, link, { ...usage, lastArrival });
  return { net: next, latency: arrival - now, lost: null };
}

/** Whether the acknowledgment of the last packet sent gets back. */
export function isAcknowledged(
  net: NetworkState,
  { from, to }: Pick<Link, 'from' | 'to'>,
): boolean {
  const back = net.linkBetween(to, from);
  if (net.cuts[back.hostKey] === true) return false;
  const { loss } = getLinkRule(net, back);
  if (loss === 0) return true;
  const sent = net.linkUsages.at(locateUsage(net, net.linkBetween(from, to)))?.sent ?? 0;
  return randomFraction(net.seed, back.streams.acknowledgement, sent) >= loss;
}

/** At least one microsecond, so that nothing arrives at the instant it is sent. */
function sampleLinkLatency(
  net: NetworkState,
  rule: LinkRule,
  stream: LatencyStreams,
  n: number,
): number {
  const base = sampleLatency(rule.latency, net.seed, stream.latency, n);
  const jitter =
    rule.jitter === 0 ? 0 : randomInteger(net.seed, stream.jitter, n, { min: 0, max: rule.jitter });
  return Math.max(1, base + jitter);
}

/** Returns a link's position in `linkUsages`; -1 if the link has not been used. */
function locateUsage(net: NetworkState, link: Link): number {
  const hinted = net.linkUsages.at(link.positionHint);
  if (hinted?.from !== link.from || hinted.to !== link.to)
    link.positionHint = net.index.get(link.key) ?? -1;
  return link.positionHint;
}

function createLinkUsage({ from, to }: Link): LinkUsage {
  return { from, to, sent: 0, dropped: 0, lastArrival: 0 };
}

function recordLinkUsage(
  net: NetworkState,
  position: number,
  { key }: Link,
  usage: LinkUsage,
): NetworkState {
  const { index, linkUsages } = net;
  // Copied field by field: a spread is several times slower, and this runs for every message.
  return {
    seed: net.seed,
    spec: net.spec,
    rules: net.rules,
    index: position < 0 ? index.with(key, linkUsages.length) : index,
    linkUsages: position < 0 ? linkUsages.append(usage) : linkUsages.with(position, usage),
    cuts: net.cuts,
    groups: net.groups,
    cutSince: net.cutSince,
    isClean: net.isClean,
    connections: net.connections,
    powerCuts: net.powerCuts,
    linkBetween: net.linkBetween,
  };
}
