/** Judges the users' row under a workload, a node or a zone, where requests may fail for a while. */

import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { readUserCounts } from '../../sim/nodes/kube-proxy/users';
import { USERS_SECONDS } from './checks';
import type { CellResult } from './types';

/** The map calls all users served once their last failed request is a few seconds old. */
const VERDICT_SECONDS = 5;

interface Watch {
  /** The key of the Service that users call. */
  readonly service: string;
  /** When the outage's last pod has stopped. */
  readonly stoppedAfter: number;
  /** A request that fails later than this shows that the app does not recover. */
  readonly limitSeconds: number;
}

/** The users count as served once no request has failed for a minute. */
export async function watchUsers(
  getWorld: (seconds: number) => Promise<ClusterWorld>,
  { service, stoppedAfter, limitSeconds }: Watch,
): Promise<CellResult> {
  const count = async (seconds: number) =>
    readUserCounts((await getWorld(seconds)).entities)[service] ?? { served: 0, failed: 0 };
  let atLastFailure = await count(0);
  let failedAfter = 0;
  for (let seconds = 1; ; seconds += 1) {
    const counts = await count(seconds);
    if (counts.failed > atLastFailure.failed) [atLastFailure, failedAfter] = [counts, seconds];
    if (failedAfter > limitSeconds) return { kind: 'fails', seconds };
    if (seconds < Math.max(failedAfter, stoppedAfter) + USERS_SECONDS) continue;
    if (counts.served === atLastFailure.served) return { kind: 'fails', seconds };
    return failedAfter === 0
      ? { kind: 'works', seconds, isDelayed: false }
      : { kind: 'works', seconds: failedAfter + VERDICT_SECONDS, isDelayed: true };
  }
}
