import type { Connection } from '../../../kube/component-base/connection';
import { getSymptom } from '../../../kube/component-base/dialErrors';
import { getServerHost } from '../../../kube/config/topology';
import type { ApiServerContext } from './etcdClient';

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
