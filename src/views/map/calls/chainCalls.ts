/** Joins calls into chains, such as `shop → api → db`, so that a row of them reads like a route. */

import { groupByKey } from '../../../sim/base/kernel/lists';
import type { MapCall } from '../mapModel';

/**
 * Each call is in one chain. A chain goes on where a Service has the name of a calling workload, and
 * those that nothing calls begin the first chains.
 */
export function chainCalls(calls: readonly MapCall[]): MapCall[][] {
  const called = new Set(calls.map(({ to }) => to));
  const remaining = groupByKey(calls, ({ from }) => from);
  const chains: MapCall[][] = [];
  function follow(name: string): void {
    for (let call = remaining.get(name)?.shift(); call; call = remaining.get(name)?.shift()) {
      const chain = chains.at(-1);
      if (chain?.at(-1)?.to === name) chain.push(call);
      else chains.push([call]);
      follow(call.to);
    }
  }
  const callers = [...remaining.keys()];
  for (const name of callers.toSorted((a, b) => Number(called.has(a)) - Number(called.has(b))))
    follow(name);
  return chains;
}
