/** Checks the links between machines. */

import { WHY_TEXTS } from '../../explain/why/texts';
import { memoizeByIdentity } from '../../sim/kernel/memoize';
import type { SimEvent } from '../../sim/kernel/types';
import { findAction } from '../findAction';
import type { History } from '../history';
import { readLog } from './changeLog';
import { collect, type Finding } from './finding';
import { suspectEvent } from './processChanges';
import type { Scope } from './scope';

const getCutCache = memoizeByIdentity((_: History) => new Map<number, object>());

function getCutsAfter({ history }: Scope, { id }: SimEvent): object {
  const cache = getCutCache(history);
  const cuts = cache.get(id) ?? history.worldAt(id + 1).network.cuts;
  cache.set(id, cuts);
  return cuts;
}

const getHostName = (host: string) => host.replace(/.*\//, '');

/** By link, one finding for all the links that an action has cut. */
const mapCuts = memoizeByIdentity((scope: Scope): Map<string, Finding> => {
  const links = Object.keys(scope.world.network.cuts);
  const changes =
    links.length === 0 ? [] : readLog(scope, 'deliveries').filter(({ to }) => to === 'network');
  const getCutter = (link: string) =>
    changes[changes.findLastIndex((event) => !(link in getCutsAfter(scope, event))) + 1]?.id ?? -1;
  const cutters = links.map(getCutter);
  const findings = new Map<string, Finding>();
  for (const event of new Set(cutters)) {
    const own = links.filter((_, i) => cutters[i] === event);
    const pairs = own.map((link) => link.split('>').map(getHostName));
    // The evidence must be typed on the terminal's side.
    const home = scope.kube?.controlPlane?.terminal;
    const [from = '', to = ''] = pairs.find(([host]) => host === home) ?? pairs[0] ?? [];
    const isolated = [to, from].find((host) => pairs.every((pair) => pair.includes(host)));
    const isOneLink = pairs.every((pair) => pair.includes(from) && pair.includes(to));
    const text = isOneLink
      ? WHY_TEXTS.linkCut(from, to)
      : isolated
        ? WHY_TEXTS.isolated(isolated)
        : WHY_TEXTS.partitioned();
    const target = scope.getKubelet(to)?.os;
    const finding: Finding = {
      id: `cut:${findAction(scope.history, event)?.at}:${from}>${to}`,
      subject: 'network',
      text,
      evidence:
        target && scope.getKubelet(from)?.os
          ? { command: `nc -zv -w 2 ${target.address} 22`, node: from, shows: 'timed out' }
          : undefined,
      listSuspects: () => ({ certain: suspectEvent(scope, event, 'network') }),
    };
    for (const link of own) findings.set(link, finding);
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
