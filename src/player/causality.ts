/** Builds causal chains by walking the direct causes that every event records. */

import type { SimEvent } from '../sim/base/kernel/types';
import type { CausalChainView, EventView } from '../sim/kube/contract/contract';
import { toEventView } from './eventView';
import type { History } from './history';

/**
 * Returns null if the run has no such event. In a long run the chain stops at discarded events;
 * otherwise every heartbeat would lead back to the start.
 */
export function buildCausalChain(history: History, id: number): CausalChainView | null {
  const event = history.event(id);
  if (event === undefined) return null;
  const upstream = new Set(event.causes);
  for (const cause of upstream)
    if (history.isInMemory(cause))
      for (const ancestor of history.event(cause)?.causes ?? []) upstream.add(ancestor);
  const reached = new Set([id]);
  const effects: EventView[] = [];
  for (let next = id + 1; next < history.length && history.isInMemory(next); next += 1) {
    const effect = history.event(next);
    if (!effect?.causes.some((cause) => reached.has(cause))) continue;
    reached.add(next);
    if (effect.causes.includes(id)) effects.push(toEventView(effect));
  }
  return {
    event: id,
    upstream: [...upstream].sort((a, b) => a - b),
    downstream: [...reached].slice(1),
    path: findCriticalPath(history, event),
    effects: effects.filter(({ visible }) => visible),
  };
}

/**
 * Returns the path from the first visible cause to the event, following each event's latest cause,
 * which is the one it had to wait for. The walk stops at a viewer's or scenario's action.
 */
function findCriticalPath(history: History, event: SimEvent): EventView[] {
  const path: EventView[] = [];
  let current: SimEvent | undefined = event;
  while (current !== undefined) {
    const view = toEventView(current);
    if (view.visible || current === event) path.unshift(view);
    if (view.shape === 'user') break;
    const last: number | undefined = current.causes.at(-1);
    current = last === undefined || !history.isInMemory(last) ? undefined : history.event(last);
  }
  return path;
}
