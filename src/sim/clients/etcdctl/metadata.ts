/** Entity and event names of etcd clients, for validation and search. */

import type { ComponentMetadata } from '../../kube/contract/contract';
import type { AnyAction } from '../../kube/contract/dispatch';
import type { RequestBody, ResponseBody } from '../../kube/etcd-api/messages';
import type { WatchResponseBody } from '../../kube/etcd-api/requests';
import { VIEWER_CLIENT } from './types';

/** Types of the messages between clients and members. */
const CLIENT_MESSAGE_TYPES: Readonly<
  Record<(RequestBody | ResponseBody | WatchResponseBody)['type'], true>
> = {
  Request: true,
  Response: true,
  Watch: true,
};

export const clientMetadata: ComponentMetadata = {
  entities: {
    client: ({ clients }, actions) => [
      ...new Set([...clients.map(({ name }) => name), ...getActionClients(actions)]),
    ],
  },
  eventTypes: [...Object.keys(CLIENT_MESSAGE_TYPES), 'answer', 'watched', 'rewatched'],
};

/**
 * Returns the clients that the actions name. They exist even if the scenario does not declare them.
 */
export function getActionClients(actions: readonly AnyAction[]): string[] {
  return actions.flatMap((action) => {
    if (typeof action.client === 'string') return [action.client];
    return mayRunEtcdctl(action) ? [VIEWER_CLIENT] : [];
  });
}

/** Whether a line of the terminal, or a script that it brings or saves, names etcd's tools. */
function mayRunEtcdctl(action: { readonly do: string }): boolean {
  return /^(kubectl|input)$/.test(action.do) && /etcd[cu]tl/.test(JSON.stringify(action));
}

/** `settings` is the JSON of a scenario and its actions. */
export function mayRunEtcdToolsInPod(settings: string): boolean {
  return /etcd[cu]tl/.test(settings) && settings.includes('controlPlane');
}
