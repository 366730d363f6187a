import type { ChainView, EventView } from '../components/contract';
import type { SimEvent } from '../kernel/types';
import type { History } from './history';
import { viewEvent } from './viewEvent';

/** What led to what. Every event names its direct causes; everything here is a walk along them. */

/**
 * The chain of an event; null when the run has no such event. In a long run it ends where events are forgotten: every
 * heartbeat is due to the one before, back to the start.
 */
export function chainOf(history: History, id: number): ChainView | null {
  const event = history.event(id);
  if (event === undefined) return null;
  const upstream = new Set(event.causes);
  for (const cause of upstream)
    if (history.holds(cause))
      for (const one of history.event(cause)?.causes ?? []) upstream.add(one);
  const reached = new Set([id]);
  const effects: EventView[] = [];
  for (let next = id + 1; next < history.length && history.holds(next); next += 1) {
    const effect = history.event(next);
    if (!effect?.causes.some((cause) => reached.has(cause))) continue;
    reached.add(next);
    if (effect.causes.includes(id)) effects.push(viewEvent(effect));
  }
  return {
    event: id,
    upstream: [...upstream].sort((a, b) => a - b),
    downstream: [...reached].slice(1),
    path: criticalPath(history, event),
    effects: effects.filter(({ visible }) => visible),
  };
}

/**
 * From the first visible cause to the event, each step along the cause that came last: that is the one
 * the event had to wait for. Deeds of the viewer or of the scenario end the walk.
 */
function criticalPath(history: History, event: SimEvent): EventView[] {
  const path: EventView[] = [];
  let current: SimEvent | undefined = event;
  while (current !== undefined) {
    const view = viewEvent(current);
    if (view.visible || current === event) path.unshift(view);
    if (view.shape === 'user') break;
    const last: number | undefined = current.causes.at(-1);
    current = last === undefined || !history.holds(last) ? undefined : history.event(last);
  }
  return path;
}
