/** What the clients of the API server have met lately. No state keeps a failed request. */

import { parseRequestInfo } from '../../sim/apiserver/server/requestInfo';
import { SECOND } from '../../sim/kernel/time';
import type { EntityId, EventId, Micros, SimEvent } from '../../sim/kernel/types';
import type { ApiRequest, ApiResponse } from '../../sim/kube/api';
import type { Status } from '../../sim/kube/types';
import type { History } from '../history';

/** Longer than the backoff of an informer, so that a failure that lasts shows twice. */
const WINDOW_MICROS = 130 * SECOND;
/** Time for an election, and for an API server to fill its cache. */
const SETTLING_MICROS = 6 * SECOND;
/** The key of the failures that any later response ends. */
const CONNECTION = '';

export interface RequestFailure {
  /** 0 if there was no response. */
  readonly code: number;
  readonly message: string;
  readonly firstAt: Micros;
  readonly at: Micros;
}

export interface RecentEvents {
  /** By client, the failures that no later success has ended. */
  readonly failures: ReadonlyMap<EntityId, ReadonlyMap<string, RequestFailure>>;
  /** When each API server last accepted a request of a component. */
  readonly servedAt: ReadonlyMap<EntityId, Micros>;
  /** Until then, a failure may be due to a server's or a member's start, or a change of the network. */
  readonly settledAt: Micros;
  /** Until then, etcd may be without a leader for such a reason. */
  readonly electsUntil: Micros;
}

export function readRecentEvents(history: History, eventCount: EventId, now: Micros): RecentEvents {
  const failures = new Map<EntityId, Map<string, RequestFailure>>();
  const servedAt = new Map<EntityId, Micros>();
  const requests = new Map<string, ApiRequest>();
  let [disturbedAt, electedAt] = [0, 0];
  const fail = ({ to, at }: SimEvent, key: string, code: number, message: string) => {
    const own = failures.get(to) ?? new Map<string, RequestFailure>();
    const firstAt = own.get(key)?.firstAt ?? at;
    failures.set(to, own.set(key, { code, message, firstAt, at }));
  };
  const from = now > WINDOW_MICROS ? history.getEventCountAt(now - WINDOW_MICROS) : 0;
  for (let id = from; id < eventCount; id += 1) {
    const event = history.event(id) as SimEvent;
    const { body, to, at } = event;
    if (isDisturbance(event)) disturbedAt = at;
    if (event.notes.some(({ reason, data }) => reason === 'role' && data.to === 'leader'))
      electedAt = at;
    for (const { reason, data } of event.notes)
      if (reason === 'containerStarted') failures.delete(String(data.entity));
      else if (reason === 'unitChanged' && data.unit === 'kubelet')
        failures.delete(`kubelet/${data.node}`);
    const { id: requestId = '', why } = body as { readonly id?: string; readonly why?: string };
    if (body.type === 'ApiRequest') requests.set(requestId, body as ApiRequest);
    else if (body.type === 'ApiRefused' && requestId !== '')
      fail(event, CONNECTION, 0, why ?? 'connection refused');
    else if (body.type === 'API_DIAL') fail(event, CONNECTION, 0, 'i/o timeout');
    else if (body.type === 'API_TIMEOUT')
      fail(event, CONNECTION, 0, why || 'context deadline exceeded');
    else if (body.type === 'ApiResponse') {
      const { code, body: status } = body as ApiResponse;
      const own = failures.get(to);
      const request = requests.get(requestId);
      if (code < 400 && COMPONENT.test(to)) servedAt.set(event.from, at);
      if (code < 400 && !own?.size) continue;
      const message = typeof status === 'string' ? status.trim() : (status as Status)?.message;
      const isUnadmitted = code === 401 || /HTTP request to an HTTPS/.test(message ?? '');
      const key = isUnadmitted || request === undefined ? CONNECTION : getRequestKey(request);
      if (!isUnadmitted) own?.delete(CONNECTION);
      if (isUnadmitted || code === 403 || code >= 500) fail(event, key, code, message ?? '');
      else own?.delete(key);
    }
  }
  const settledAt = Math.max(disturbedAt, electedAt) + SETTLING_MICROS;
  return { failures, servedAt, settledAt, electsUntil: disturbedAt + SETTLING_MICROS };
}

function getRequestKey(request: ApiRequest): string {
  const { verb, resource, subresource } = parseRequestInfo(request);
  return `${verb} ${resource}/${subresource}`;
}

/** These show a client certificate, unlike the add-ons. */
const COMPONENT = /^(kubelet|scheduler|controllers)\//;
const SERVER = /^(apiserver|etcd)\//;

function isDisturbance({ kind, to, body, notes }: SimEvent): boolean {
  if (kind === 'action' && (to === 'network' || SERVER.test(to))) return true;
  if (body.type === 'START' && SERVER.test(to)) return true;
  return notes.some(
    ({ reason, data }) =>
      reason === 'powerChanged' ||
      (/^(container(Started|Stopped)|processStarted)$/.test(reason) &&
        SERVER.test(String(data.entity))),
  );
}
