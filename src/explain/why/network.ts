/**
 * Finds the network links that an action has cut, and the action that cut each. Part of the "Why?"
 * diagnosis, whose terms are defined in `finding.ts`.
 */

import { getName } from '../../diagnosis/instances';
import type { History } from '../../player/history';
import { memoizeByIdentity } from '../../sim/base/kernel/memoize';
import type { EventId } from '../../sim/base/kernel/types';
import { findAction } from '../command-steps/findAction';
import { readLog } from './changeLog';
import type { WhyFinding } from './finding';
import { suspectEvent } from './processChanges';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/** One direction of a connection between two hosts. */
interface CutLink {
  /** The link's key in `network.cuts`. */
  readonly key: string;
  readonly from: string;
  readonly to: string;
}

/** The network keys a link by the IDs of its hosts, as in `etcd/e1>etcd/e2`. */
function parseLink(key: string): CutLink {
  const [from = '', to = ''] = key.split('>').map(getName);
  return { key, from, to };
}

/** Caches a run's cut links after each change of its network, because reading a past world is slow. */
const getCutKeysByEvent = memoizeByIdentity((_: History) => new Map<EventId, Set<string>>());

function isCutAfter({ history }: Scope, event: EventId, link: CutLink): boolean {
  const cache = getCutKeysByEvent(history);
  const keys = cache.get(event) ?? new Set(Object.keys(history.worldAt(event + 1).network.cuts));
  cache.set(event, keys);
  return keys.has(link.key);
}

/** Returns the first change of the network after which a link never worked again, or -1. */
function findCuttingEvent(scope: Scope, link: CutLink): EventId {
  const changes = readLog(scope, 'deliveries').filter(({ to }) => to === 'network');
  const lastIntactIndex = changes.findLastIndex(({ id }) => !isCutAfter(scope, id, link));
  return changes[lastIntactIndex + 1]?.id ?? -1;
}

/** Says whether `links` are one cut connection, an isolated host or a partition. */
function describeExtent(links: readonly CutLink[], { from, to }: CutLink): WhyFinding['text'] {
  const isInEveryLink = (host: string) =>
    links.every((link) => link.from === host || link.to === host);
  if (isInEveryLink(from) && isInEveryLink(to)) return WHY_TEXTS.linkCut(from, to);
  const isolated = [to, from].find(isInEveryLink);
  return isolated ? WHY_TEXTS.isolated(isolated) : WHY_TEXTS.partitioned();
}

/** Builds the finding for the links, at least one, that an event has cut. */
function describeCut(scope: Scope, event: EventId, links: readonly CutLink[]): WhyFinding {
  // A link from the terminal's host is the best example, because the user can test it from there.
  const terminalHost = scope.kube?.controlPlane?.terminal;
  const example = links.find(({ from }) => from === terminalHost) ?? (links[0] as CutLink);
  const { from, to } = example;
  const target = scope.getKubelet(to)?.os;
  return {
    id: `cut:${findAction(scope.history, event)?.at}:${from}>${to}`,
    subject: 'network',
    text: describeExtent(links, example),
    evidence:
      target && scope.getKubelet(from)?.os
        ? { command: `nc -zv -w 2 ${target.address} 22`, node: from, shows: 'timed out' }
        : undefined,
    // The suspect is the action that caused the event.
    listSuspects: () => ({ certain: suspectEvent(scope, event, 'network') }),
  };
}

/** Maps the key of each cut link to its finding. Links that one action has cut share a finding. */
const mapCuts = memoizeByIdentity((scope: Scope): Map<string, WhyFinding> => {
  const linksByEvent = new Map<EventId, CutLink[]>();
  for (const link of Object.keys(scope.world.network.cuts).map(parseLink)) {
    const event = findCuttingEvent(scope, link);
    linksByEvent.set(event, [...(linksByEvent.get(event) ?? []), link]);
  }
  const findings = new Map<string, WhyFinding>();
  for (const [event, links] of linksByEvent) {
    const finding = describeCut(scope, event, links);
    for (const { key } of links) findings.set(key, finding);
  }
  return findings;
});

export function listCuts(scope: Scope): WhyFinding[] {
  return [...new Set(mapCuts(scope).values())];
}

/** Returns the cuts that keep two entities apart. A connection needs both directions. */
export function findCuts(scope: Scope, a: string, b: string): WhyFinding[] {
  const { network } = scope.world;
  const cuts = mapCuts(scope);
  if (cuts.size === 0) return [];
  const links = [network.linkBetween(a, b), network.linkBetween(b, a)];
  return [...new Set(links.flatMap(({ hostKey }) => cuts.get(hostKey) ?? []))];
}
