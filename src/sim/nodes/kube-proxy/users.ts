/**
 * Counts the served and failed requests of a Service's end users, whom a scenario simulates with a
 * load generator. Requests from other clients, such as curl, are not counted.
 */

import { sumBy } from '../../base/kernel/lists';
import { SECOND } from '../../base/kernel/time';
import type { Entities, Micros } from '../../base/kernel/types';
import type { FailedCall } from '../../kube/contract/podMessages';
import {
  type RequestRecord,
  type RequestResult,
  TRAFFIC_ID,
  type TrafficState,
  type UserCounts,
  type UserTraffic,
} from '../host/serviceTypes';

export interface UserOutcome extends UserCounts {
  /** The requests per second that the load generator currently sends. */
  readonly rate: number;
  /** Seconds for which requests have kept arriving and none has failed. */
  readonly servedFor: number;
  /** The percentage of requests served in the last 10 s, rounded down. 0 if there were none. */
  readonly successPercent: number;
}

const RECENT_SECONDS = 10;
/**
 * A longer gap between two results means that the traffic has paused. The load generator sends a
 * request at least every second, and waits at most a second for the response.
 */
const MAX_GAP_MICROS = 2 * SECOND;

/** Returns the counts after one more request has ended. */
export function withUserRequest(
  users: UserTraffic | undefined,
  record: RequestRecord,
  { outcome, at }: RequestResult,
): UserTraffic {
  const { weight = 1 } = record;
  const isServed = outcome === 'served';
  const addRequest = (counts?: UserCounts): UserCounts => ({
    served: (counts?.served ?? 0) + (isServed ? weight : 0),
    failed: (counts?.failed ?? 0) + (isServed ? 0 : weight),
  });
  const second = Math.floor(at / SECOND);
  const recent = users?.recent ?? [];
  const current = recent.findLast((counts) => counts.second === second);
  const earlier = recent.filter(
    (counts) => counts !== current && counts.second > second - RECENT_SECONDS,
  );
  // A failure, or a pause in the requests, ends the time of uninterrupted service.
  const hasNoGap = users !== undefined && at - users.lastEndedAt <= MAX_GAP_MICROS;
  const servedSince = (hasNoGap ? users.servedSince : null) ?? at;
  const { served, failed } = addRequest(users);
  return {
    served,
    failed,
    recent: [...earlier, { second, ...addRequest(current) }],
    lastEndedAt: at,
    servedSince: isServed ? servedSince : null,
    lastFailure: isServed ? (users?.lastFailure ?? null) : record,
  };
}

export function readTraffic(entities: Entities): TrafficState | undefined {
  return entities.get(TRAFFIC_ID)?.state as TrafficState | undefined;
}

/** The users' requests since the run began, by the key of each Service that has had any. */
export function readUserCounts(entities: Entities): Record<string, UserCounts> {
  return Object.fromEntries(
    Object.entries(readTraffic(entities)?.services ?? {}).flatMap(([key, { users }]) =>
      users === undefined ? [] : [[key, { served: users.served, failed: users.failed }]],
    ),
  );
}

export function getUserOutcome(traffic: TrafficState, service: string, at: Micros): UserOutcome {
  const { rate = 0, weight = 1 } = traffic.loads[service] ?? {};
  const {
    served = 0,
    failed = 0,
    recent = [],
    servedSince = null,
    lastEndedAt = 0,
  } = traffic.services[service]?.users ?? {};
  const counted = recent.filter(({ second }) => second > Math.floor(at / SECOND) - RECENT_SECONDS);
  const recentlyServed = sumBy(counted, (counts) => counts.served);
  const recentlyEnded = recentlyServed + sumBy(counted, (counts) => counts.failed);
  return {
    served,
    failed,
    rate: rate * weight,
    servedFor:
      rate === 0 || servedSince === null ? 0 : Math.floor((lastEndedAt - servedSince) / SECOND),
    successPercent:
      rate === 0 || recentlyEnded === 0 ? 0 : Math.floor((recentlyServed * 100) / recentlyEnded),
  };
}

/** Returns the last of the calls along which a request has failed. */
export function getDeepestCall(record: RequestRecord | null): FailedCall | undefined {
  let call = record?.result?.failedCall;
  while (call?.failedCall) call = call.failedCall;
  return call;
}
