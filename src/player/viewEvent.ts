import { verbOf } from '../actions/registry';
import type { ActionBody, Described, EventView } from '../components/contract';
import { kindOf } from '../components/machines';
import { seenOf } from '../components/observe';
import type { ScriptBody } from '../kernel/script';
import type { SimEvent } from '../kernel/types';

/** An event of the trace in the words of the timeline. */
export function viewEvent(event: SimEvent): EventView {
  return {
    id: event.id,
    at: event.at,
    entities: [...new Set([event.to, event.from].filter(isShown))],
    causes: event.causes,
    ...(event.body.type === 'script'
      ? describeScript(event)
      : seenOf(kindOf(event.to)).describe(event)),
  };
}

/** The hand that acts on the run is no part of the cluster. */
const isShown = (id: string) => id.includes('/') && !id.startsWith('you/');

/** A verb of the timeline, or a moment that has come. */
function describeScript({ body }: SimEvent): Described {
  const { action } = body as ScriptBody;
  if (action.type !== 'action')
    return { lane: 'you', shape: 'user', label: 'moment', visible: true };
  const done = (action as ActionBody).action;
  return { lane: 'you', shape: 'user', label: verbOf(done).label(done), visible: true };
}
