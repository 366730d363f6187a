/**
 * Turns the result of `dial` into an API client's endpoint: the servers to send to, or a dial
 * error.
 */

import type { ApiEndpoint, ServerAddress } from '../../kube/api/api';
import type { Connection } from '../../kube/component-base/connection';
import {
  FAILED_DIAL_MICROS,
  formatDialError,
  GO_DIAL_TIMEOUT_MICROS,
  isSilent,
} from '../../kube/component-base/dialErrors';

export function locateServers(server: ServerAddress, connection: Connection): ApiEndpoint {
  const { host, port, isTls, serverName, authorities } = server;
  const { address, service, destination, entity } = connection;
  // A user-defined Service may also have an API server as its endpoint.
  const servers =
    connection.servers.length === 0 && entity.startsWith('apiserver/')
      ? [entity]
      : connection.servers;
  const failsAfter = isSilent(connection) ? GO_DIAL_TIMEOUT_MICROS : FAILED_DIAL_MICROS;
  return {
    host,
    port,
    isTls,
    serverName,
    authorities,
    address,
    servers,
    // A Service may translate the port.
    targetPort: service !== '' && destination !== null ? destination.port : port,
    ...(servers.length === 0 && {
      dialFailure: { error: formatDialError(host, connection), after: failsAfter },
    }),
  };
}
