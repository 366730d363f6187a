/** A command's story must not stop on a verdict about the users that its work has outdated. */

import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { readTraffic } from '../../sim/nodes/kube-proxy/users';
import { USERS_WINDOW_MICROS } from '../../sim/nodes/kube-proxy/usersStatus';

/**
 * Returns when the verdict covers only requests from after the work's end, or 0 if no request has
 * failed around that time. `world` is from a moment later.
 */
export function findUsersSettleTime({ entities }: ClusterWorld, workEnd: Micros): Micros {
  const hasFailed = Object.values(readTraffic(entities)?.services ?? {}).some(
    ({ users }) => (users?.lastFailure?.result?.at ?? -Infinity) > workEnd - USERS_WINDOW_MICROS,
  );
  return hasFailed ? workEnd + USERS_WINDOW_MICROS + SECOND : 0;
}
