/** Entity and event names of etcd clients, for validation and search. */

import type { ComponentMetadata } from '../contract';
import type { AnyAction } from '../dispatch';
import type { WatchResponseBody } from '../etcd/kv/types';
import type { RequestBody, ResponseBody } from '../etcd/types';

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
  return actions.flatMap(({ client }) => (typeof client === 'string' ? [client] : []));
}
