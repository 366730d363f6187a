import { getActionDefinition } from '../actions/registry';
import type { ActionBody, EventDescription, EventView } from '../components/contract';
import { getEntityKind } from '../components/machines';
import { getObserver } from '../components/observe';
import type { ScriptBody } from '../kernel/script';
import type { SimEvent } from '../kernel/types';

/** Describes a trace event for the timeline. */
export function toEventView(event: SimEvent): EventView {
  return {
    id: event.id,
    at: event.at,
    entities: [...new Set([event.to, event.from].filter(isClusterEntity))],
    causes: event.causes,
    ...(event.body.type === 'script'
      ? describeScript(event)
      : getObserver(getEntityKind(event.to)).describe(event)),
  };
}

/** The pseudo-entity `you`, which performs actions, is not part of the cluster. */
const isClusterEntity = (id: string) => id.includes('/') && !id.startsWith('you/');

/** Describes a scripted action, or a named moment that was reached. */
function describeScript({ body }: SimEvent): EventDescription {
  const { action } = body as ScriptBody;
  if (action.type !== 'action')
    return { lane: 'you', shape: 'user', label: 'moment', visible: true };
  const scriptedAction = (action as ActionBody).action;
  return {
    lane: 'you',
    shape: 'user',
    label: getActionDefinition(scriptedAction).label(scriptedAction),
    visible: true,
  };
}
