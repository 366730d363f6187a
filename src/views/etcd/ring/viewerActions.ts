/** The requests that the user (the "viewer") sends from the ring. All are about one key. */

import type { Action } from '../../../actions/registry';
import { SECOND } from '../../../sim/base/kernel/time';
import { type ClientView, VIEWER_CLIENT, VIEWER_KEY } from '../../../sim/clients/etcdctl/types';
import type { RaftWorld } from '../raftWorld';

/** The default of etcdctl's --command-timeout. */
const COMMAND_TIMEOUT = 5 * SECOND;
const REQUEST = { client: VIEWER_CLIENT, key: VIEWER_KEY, timeout: COMMAND_TIMEOUT };

export function findViewer({ clients }: RaftWorld): ClientView | undefined {
  return clients.find(({ id }) => id === `client/${VIEWER_CLIENT}`);
}

/** Each write has a higher value than the one before, so that the logs tell them apart. */
export function createWriteAction(world: RaftWorld, member: string): Action {
  const { counts = {}, operations = [] } = findViewer(world) ?? {};
  const answered = Object.values<number>(counts).reduce((sum, count) => sum + count, 0);
  const waiting = operations.filter(({ outcome }) => outcome === 'waiting').length;
  const reads = operations.filter(({ label }) => label.startsWith('get ')).length;
  const { client, key, timeout } = REQUEST;
  return { do: 'put', client, member, key, value: String(answered + waiting - reads + 1), timeout };
}

export function createReadAction(
  member: string,
  consistency: 'linearizable' | 'serializable',
): Action {
  const { client, key, timeout } = REQUEST;
  return { do: 'get', client, member, key, consistency, timeout };
}
