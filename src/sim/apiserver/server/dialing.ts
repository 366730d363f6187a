/** How the API server opens a connection: to a kubelet, a webhook or an extension server. */

import { getServerHost } from '../../dial/apiServers';
import { dial } from '../../dial/dial';
import { getSymptom } from '../../dial/errors';
import { getDialWorld } from '../../dial/origin';
import type { Connection } from '../../dial/types';
import type { ApiServerContext } from './etcdClient';

export function dialFromServer(ctx: ApiServerContext, host: string, port: number): Connection {
  const origin = { host: getServerHost(ctx.self), hostsFile: ctx.state.hosting?.hostsFile };
  return dial(getDialWorld(ctx), origin, host, port);
}

/**
 * Whether the caller must hold a request back. The kernel drops a message only at a cut in its own
 * direction or at a machine that is off. Such a request is sent, so that the picture shows where it
 * ends. After any other failure to connect, the kernel would wrongly deliver it.
 */
export function isBlocked({ self }: ApiServerContext, connection: Connection): boolean {
  const { failure } = connection;
  if (failure?.reason === 'cut') return failure.from !== getServerHost(self);
  return getSymptom(connection) === 'timeout' && failure?.reason !== 'hostOff';
}
