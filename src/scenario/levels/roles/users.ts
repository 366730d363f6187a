/** Summarizes whether the recent simulated requests to a level's Service succeeded. */

import type { ClusterWorld } from '../../../sim/kube/contract/contract';
import { readTraffic } from '../../../sim/nodes/kube-proxy/users';

export type UsersState = 'allServed' | 'someFail' | 'noneServed' | 'waiting';

/** Long enough that an overloaded Service does not look healthy between two failures. */
const JUDGED_SECONDS = 4;

/** Returns null if the run has no users. */
export function readUsersState({ entities }: ClusterWorld): UsersState | null {
  const traffic = readTraffic(entities);
  const [service] = Object.keys(traffic?.loads ?? {});
  if (service === undefined) return null;
  const recent = traffic?.services[service]?.users?.recent.slice(-JUDGED_SECONDS) ?? [];
  if (recent.length === 0) return 'waiting';
  if (recent.every(({ failed }) => failed === 0)) return 'allServed';
  return recent.some(({ served }) => served > 0) ? 'someFail' : 'noneServed';
}
