/** Joins calls into chains, such as `shop → api → db cache`, so that a row of them reads like a route. */

import { groupByKey } from '../../../sim/base/kernel/lists';
import type { MapCall } from '../mapModel';

/** Whether two calls share one arrow. */
export function areSiblings(a: MapCall | undefined, b: MapCall): boolean {
  return a?.from === b.from && a.isOptional === b.isOptional;
}

/**
 * Each call is in one chain. A chain goes on where an arrow ends at a single Service that has the
 * name of a calling workload. The workloads that nothing calls come first.
 */
export function chainCalls(calls: readonly MapCall[]): MapCall[][] {
  const called = new Set(calls.map(({ to }) => to));
  const remaining = groupByKey(calls, ({ from }) => from);
  const chains: MapCall[][] = [];
  let onlyTarget: string | undefined;
  function follow(name: string): void {
    const own = remaining.get(name) ?? [];
    remaining.delete(name);
    for (const siblings of groupByKey(own, ({ isOptional }) => String(isOptional)).values()) {
      if (onlyTarget === name) chains.at(-1)?.push(...siblings);
      else chains.push(siblings);
      onlyTarget = siblings.length === 1 ? siblings[0]?.to : undefined;
    }
    for (const { to } of own) follow(to);
  }
  const callers = [...remaining.keys()];
  for (const name of callers.toSorted((a, b) => Number(called.has(a)) - Number(called.has(b))))
    follow(name);
  return chains;
}
