/** Resolves the API server's host name again for the kubelet after /etc/hosts has changed. */

import { HOSTS_PATH, isAddress, resolveLocally } from '../../base/network/hostsFile';
import { locateFrom } from '../../nodes/dial/connect';
import { getHostFiles } from '../../nodes/host/access';
import { copyKubelet } from '../../nodes/host/updates';
import type { MachineContext } from './context';

/**
 * Updates the address of the kubelet's API endpoint from /etc/hosts. Does nothing while the kubelet
 * is connected, because Go resolves a name only when it opens a new connection.
 */
export function followServerName(ctx: MachineContext): void {
  const { connection, spec } = ctx.state;
  const { endpoint, connectedServers } = connection;
  if (endpoint === undefined || isAddress(endpoint.host)) return;
  if (connectedServers.some((server) => endpoint.servers.includes(server))) return;
  const hostsFile = getHostFiles(ctx.state)[HOSTS_PATH]?.text ?? '';
  if ((resolveLocally(hostsFile, endpoint.host) ?? '') === endpoint.address) return;
  const located = locateFrom(endpoint, ctx, spec.name, hostsFile);
  ctx.state = copyKubelet(ctx.state, { connection: { ...connection, endpoint: located } });
}
