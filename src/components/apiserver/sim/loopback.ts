import type { Micros } from '../../../kernel/types';
import type { ApiRequest } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import type { InFlight, Verdict } from '../types';
import type { ServerTurn } from './etcd';

/** How a stage waits for the server itself. Its rule is run again afterwards, with the answer as `flight.heard`. */

export type Ask = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

/** It passes all stages like anybody's, but no network (apiserver pkg/server/config_selfclient.go). */
export function ownRequest({ self }: ServerTurn, id: string, ask: Ask): ApiRequest {
  const certificate = { commonName: 'system:apiserver', organizations: ['system:masters'] };
  return { type: 'ApiRequest', id, client: self, credentials: { certificate }, ...ask };
}

export function askSelf(turn: ServerTurn, from: InFlight, ask: Ask): Verdict {
  const flight = awaiting(from);
  return { event: 'WAITS', flight, requests: [ownRequest(turn, flight.awaits, ask)] };
}

export interface WaitOver {
  readonly type: 'WAIT_OVER';
  readonly id: string;
}

export function sleep(turn: ServerTurn, from: InFlight, after: Micros): Verdict {
  const flight = awaiting(from);
  const over: WaitOver = { type: 'WAIT_OVER', id: flight.awaits };
  wake(turn, `wait/${over.id}`, after, over);
  return { event: 'WAITS', flight };
}

function awaiting(flight: InFlight): InFlight {
  const waits = flight.waits + 1;
  return { ...flight, waits, awaits: `${flight.request.id}+${waits}` };
}
