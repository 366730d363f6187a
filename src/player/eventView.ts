import { getActionDefinition } from '../actions/registry';
import type { ScriptBody } from '../sim/base/kernel/script';
import type { SimEvent } from '../sim/base/kernel/types';
import { getObserver } from '../sim/cluster/assembly/observer';
import type { ActionBody, EventDescription, EventView } from '../sim/kube/contract/contract';
import { getEntityKind } from '../sim/kube/contract/entities';

/** Describes a trace event for the timeline. */
export function toEventView(event: SimEvent): EventView {
  return {
    id: event.id,
    at: event.at,
    entities: [...new Set([event.to, event.from].filter(isClusterEntity).map(toSelectable))],
    causes: event.causes,
    ...(event.body.type === 'script'
      ? describeScript(event)
      : getObserver(getEntityKind(event.to)).describe(event)),
  };
}

/** The pseudo-entity `you`, which performs actions, and the clients of a load are not part of the cluster. */
const isClusterEntity = (id: string) => id.includes('/') && !/^(you|traffic)\//.test(id);

/** kube-proxy and CoreDNS have no cards of their own, so each is shown as its node. */
const toSelectable = (id: string) => id.replace(/^(kube-proxy|coredns)\//, 'kubelet/');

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
