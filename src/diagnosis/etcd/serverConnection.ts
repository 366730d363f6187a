/** Decides what an API server's failed connection to etcd means. */

import { accepts } from '../../sim/kube/component-base/sockets';
import type { ClusterMoment } from '../clusterMoment';
import { getName } from '../instances';

/** Matches gRPC's log line for a failed connection, and captures the address and the reason. */
const DIAL_ERROR = /Addr: "([^"]*)".*desc = "(.*)/;
const ETCD_CLIENT_PORT = 2379;

export interface DialError {
  /**
   * - `misdirected`: no member has that address.
   * - `outdated`: the connection was refused, but the member listens again by now.
   */
  readonly kind: 'misdirected' | 'outdated' | 'current';
  readonly address: string;
  readonly reason: string;
}

/** `members` are those that the server dials, and `logLine` is its latest error, or ''. */
export function diagnoseDialError(
  moment: ClusterMoment,
  members: readonly string[],
  logLine: string,
): DialError {
  const [, address = '', rest = ''] = DIAL_ERROR.exec(logLine) ?? [];
  const reason = rest.replace(/"$/, '');
  if (address !== '' && (members.length === 0 || !address.endsWith(`:${ETCD_CLIENT_PORT}`)))
    return { kind: 'misdirected', address, reason };
  const isOutdated = reason.includes('connection refused') && isListening(moment, members, address);
  return { kind: isOutdated ? 'outdated' : 'current', address, reason };
}

/**
 * Whether any of `members` listens on `address`. A member whose sockets are unknown is assumed to
 * listen.
 */
function isListening(moment: ClusterMoment, members: readonly string[], address: string): boolean {
  const [host = '', port] = address.split(':');
  return members.some((member) => {
    const { containers = [], daemons = [] } = moment.getKubelet(getName(member))?.os ?? {};
    const etcdProcess = [...containers, ...daemons].findLast(
      (process) => process.entity === member && !process.hasEnded,
    );
    return etcdProcess?.sockets?.some((socket) => accepts(socket, host, Number(port))) ?? true;
  });
}

/** Whether it is up to the user to start etcd, and nothing has tried to. */
export function isEtcdLeftOut(moment: ClusterMoment): boolean {
  const { isBare, isEmpty } = moment.kube?.controlPlane ?? {};
  const wasTried = moment
    .listKubelets()
    .some(({ os }) => os?.daemons.some(({ program }) => program === 'etcd'));
  return Boolean(isBare || (isEmpty && !wasTried));
}
