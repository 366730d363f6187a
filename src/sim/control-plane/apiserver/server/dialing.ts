/** How the API server opens a connection: to a kubelet, a webhook or an extension server. */

import { getSymptom } from '../../../kube/component-base/dialErrors';
import { getServerHost } from '../../../nodes/dial/apiServers';
import { dial } from '../../../nodes/dial/dial';
import { getDialWorld } from '../../../nodes/dial/origin';
import type { Connection } from '../../../nodes/dial/types';
import type { ApiServerContext } from './etcdClient';

export function dialFromServer(ctx: ApiServerContext, host: string, port: number): Connection {
  const origin = { host: getServerHost(ctx.self), hostsFile: ctx.state.hosting?.hostsFile };
  return dial(getDialWorld(ctx), origin, host, port);
}

/**
 * Whether the connection times out although the simulated network would deliver the request, as
 * when a partition blocks only the return path. The caller must then not send the request.
 *
 * The network itself drops a request whose outbound link is blocked or whose target machine is off.
 * Such requests are still sent, so that the cluster diagram shows where they are lost.
 */
export function mustWithholdRequest({ self }: ApiServerContext, connection: Connection): boolean {
  const { failure } = connection;
  if (failure?.reason === 'cut') return failure.from !== getServerHost(self);
  return getSymptom(connection) === 'timeout' && failure?.reason !== 'hostOff';
}
