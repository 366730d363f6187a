import type { Names } from '../contract';
import type { Deed } from '../dispatch';
import type { WatchResponseBody } from '../etcd/kv/types';
import type { RequestBody, ResponseBody } from '../etcd/types';

/** What clients and members say to each other. */
const TALK: Readonly<Record<(RequestBody | ResponseBody | WatchResponseBody)['type'], true>> = {
  Request: true,
  Response: true,
  Watch: true,
};

export const clientNames: Names = {
  entities: {
    client: ({ clients }, done) => [
      ...new Set([...clients.map(({ name }) => name), ...askingClients(done)]),
    ],
  },
  happenings: [...Object.keys(TALK), 'answer', 'watched', 'rewatched'],
};

/** Clients in whose name something is done; they exist even where the scenario does not name them. */
export function askingClients(done: readonly Deed[]): string[] {
  return done.flatMap(({ client }) => (typeof client === 'string' ? [client] : []));
}
