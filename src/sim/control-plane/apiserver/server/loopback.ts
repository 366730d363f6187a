/**
 * Lets a pipeline stage wait for a loopback request or a timer. The stage then runs again, with the
 * response in the request's `lastResponse` field.
 */

import type { Micros } from '../../../base/kernel/types';
import type { ApiRequest } from '../../../kube/api/api';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import type { InFlightRequest, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { updateRequest } from './updates';

/** The parts of a loopback request that its caller specifies. */
export type LoopbackRequest = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

/**
 * A loopback request passes through all stages like any other, but not over the network (apiserver
 * pkg/server/config_selfclient.go).
 */
export function createLoopbackRequest(
  { self }: ApiServerContext,
  id: string,
  request: LoopbackRequest,
): ApiRequest {
  const certificate = { commonName: 'system:apiserver', organizations: ['system:masters'] };
  return { type: 'ApiRequest', id, client: self, credentials: { certificate }, ...request };
}

export function awaitLoopback(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  request: LoopbackRequest,
): StageResult {
  const waiting = beginWait(inFlight);
  return {
    event: 'WAITS',
    flight: waiting,
    requests: [createLoopbackRequest(ctx, waiting.pendingWaitId, request)],
  };
}

export interface WaitElapsed {
  readonly type: 'WAIT_OVER';
  readonly id: string;
}

export function awaitDelay(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  after: Micros,
): StageResult {
  const waiting = beginWait(inFlight);
  const timer: WaitElapsed = { type: 'WAIT_OVER', id: waiting.pendingWaitId };
  setProcessTimer(ctx, `wait/${timer.id}`, after, timer);
  return { event: 'WAITS', flight: waiting };
}

function beginWait(inFlight: InFlightRequest): InFlightRequest {
  const waits = inFlight.waitCounter + 1;
  return updateRequest(inFlight, {
    waitCounter: waits,
    pendingWaitId: `${inFlight.request.id}+${waits}`,
  });
}
