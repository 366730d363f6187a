/**
 * Finds the network links that an action has cut, and the action that cut each. Part of the "Why?"
 * diagnosis, whose terms are defined in `finding.ts`.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import { memoizeByIdentity } from '../../sim/kernel/memoize';
import type { SimEvent } from '../../sim/kernel/types';
import { findAction } from '../findAction';
import type { History } from '../history';
import { readLog } from './changeLog';
import { collect, type Finding } from './finding';
import { getNameFromId } from './ids';
import { suspectEvent } from './processChanges';
import type { Scope } from './scope';

const getCutCache = memoizeByIdentity((_: History) => new Map<number, object>());

/** Returns an object whose keys are the links that are cut after an event. */
function getCutsAfter({ history }: Scope, { id }: SimEvent): object {
  const cache = getCutCache(history);
  const cuts = cache.get(id) ?? history.worldAt(id + 1).network.cuts;
  cache.set(id, cuts);
  return cuts;
}

/** The host names of one direction of a link: `[from, to]`. */
type HostPair = readonly string[];

/** Returns the text for a set of cut links: one cut connection, an isolated host or a partition. */
function describeCutLinks(pairs: readonly HostPair[], from: string, to: string): Finding['text'] {
  const isInEveryPair = (host: string) => pairs.every((pair) => pair.includes(host));
  if (isInEveryPair(from) && isInEveryPair(to)) return WHY_TEXTS.linkCut(from, to);
  const isolated = [to, from].find(isInEveryPair);
  return isolated ? WHY_TEXTS.isolated(isolated) : WHY_TEXTS.partitioned();
}

/** Builds the finding for the links that one event has cut. A link is written `FROM>TO`. */
function describeCut(scope: Scope, event: number, links: readonly string[]): Finding {
  const pairs = links.map((link) => link.split('>').map(getNameFromId));
  // A link from the terminal's host is preferred, because the user can run the evidence command
  // there.
  const terminalHost = scope.kube?.controlPlane?.terminal;
  const [from = '', to = ''] = pairs.find(([host]) => host === terminalHost) ?? pairs[0] ?? [];
  const target = scope.getKubelet(to)?.os;
  return {
    id: `cut:${findAction(scope.history, event)?.at}:${from}>${to}`,
    subject: 'network',
    text: describeCutLinks(pairs, from, to),
    evidence:
      target && scope.getKubelet(from)?.os
        ? { command: `nc -zv -w 2 ${target.address} 22`, node: from, shows: 'timed out' }
        : undefined,
    listSuspects: () => ({ certain: suspectEvent(scope, event, 'network') }),
  };
}

/** Maps each cut link to its finding. Links that one action has cut share a finding. */
const mapCuts = memoizeByIdentity((scope: Scope): Map<string, Finding> => {
  const links = Object.keys(scope.world.network.cuts);
  const changes =
    links.length === 0 ? [] : readLog(scope, 'deliveries').filter(({ to }) => to === 'network');
  // A link was cut by the first change of the network after which it never worked again.
  const cuttingEvents = links.map((link) => {
    const lastIntactIndex = changes.findLastIndex((event) => !(link in getCutsAfter(scope, event)));
    return changes[lastIntactIndex + 1]?.id ?? -1;
  });
  const findings = new Map<string, Finding>();
  for (const event of new Set(cuttingEvents)) {
    const cutLinks = links.filter((_, i) => cuttingEvents[i] === event);
    const finding = describeCut(scope, event, cutLinks);
    for (const link of cutLinks) findings.set(link, finding);
  }
  return findings;
});

export function listCuts(scope: Scope): Finding[] {
  return collect(...mapCuts(scope).values());
}

/** Returns the cuts that keep two entities apart. A connection needs both directions. */
export function findCuts(scope: Scope, a: string, b: string): Finding[] {
  const { network } = scope.world;
  const cuts = mapCuts(scope);
  if (cuts.size === 0) return [];
  const links = [network.linkBetween(a, b), network.linkBetween(b, a)];
  return collect(...links.map(({ hostKey }) => cuts.get(hostKey)));
}
