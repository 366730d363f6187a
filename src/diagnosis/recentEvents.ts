/** Scans a run's latest events for failed API requests, which no process keeps in its state. */

import type { History } from '../player/history';
import { SECOND } from '../sim/base/kernel/time';
import type { EntityId, EventId, Micros, SimEvent } from '../sim/base/kernel/types';
import { parseRequestInfo } from '../sim/control-plane/apiserver/server/requestInfo';
import type { ApiRequest, ApiResponse } from '../sim/kube/api/api';
import type { Status } from '../sim/kube/api/types';

/**
 * How far back events are scanned. It exceeds an informer's backoff, so a persistent failure
 * appears at least twice.
 */
const WINDOW_MICROS = 130 * SECOND;
/**
 * How long the cluster needs after a disruption to elect a leader and sync an API server's cache.
 */
const SETTLING_MICROS = 6 * SECOND;
/**
 * The key in `failures` for errors of the connection itself, rather than of one kind of request.
 */
const CONNECTION = '';

const NO_RESPONSE = 0;
const FIRST_ERROR_CODE = 400;
const UNAUTHORIZED = 401;
const FORBIDDEN = 403;
const FIRST_SERVER_ERROR_CODE = 500;

export interface RequestFailure {
  /** 0 if there was no response. */
  readonly code: number;
  readonly message: string;
  readonly firstAt: Micros;
  readonly at: Micros;
}

export interface RecentEvents {
  /**
   * The failures that no success has followed, keyed by client and then by
   * `VERB RESOURCE/SUBRESOURCE`.
   */
  readonly failures: ReadonlyMap<EntityId, ReadonlyMap<string, RequestFailure>>;
  /** When each API server last accepted a request of a component. */
  readonly servedAt: ReadonlyMap<EntityId, Micros>;
  /**
   * Failures before this time may be temporary: they may be due to an etcd election or to an event
   * that matches `isDisturbance`.
   */
  readonly settledAt: Micros;
  /** Before this time, etcd may lack a leader merely because of such a disturbance. */
  readonly electsUntil: Micros;
}

export function getFirstRecentEvent(history: History, now: Micros): EventId {
  return now > WINDOW_MICROS ? history.getEventCountAt(now - WINDOW_MICROS) : 0;
}

export function readRecentEvents(history: History, eventCount: EventId, now: Micros): RecentEvents {
  const tracker = new RequestTracker();
  let disturbedAt = 0;
  let electedAt = 0;
  for (let id = getFirstRecentEvent(history, now); id < eventCount; id += 1) {
    const event = history.event(id) as SimEvent;
    if (isDisturbance(event)) disturbedAt = event.at;
    if (event.notes.some(({ reason, data }) => reason === 'role' && data.to === 'leader'))
      electedAt = event.at;
    tracker.add(event);
  }
  return {
    failures: tracker.failures,
    servedAt: tracker.servedAt,
    settledAt: Math.max(disturbedAt, electedAt) + SETTLING_MICROS,
    electsUntil: disturbedAt + SETTLING_MICROS,
  };
}

/** Most events are of other types, and are skipped before any request is looked up. */
const REQUEST_BODIES: ReadonlySet<string> = new Set([
  'ApiRequest',
  'ApiResponse',
  'ApiRefused',
  'API_DIAL',
  'API_TIMEOUT',
]);

class RequestTracker {
  readonly failures = new Map<EntityId, Map<string, RequestFailure>>();
  readonly servedAt = new Map<EntityId, Micros>();
  private readonly requestsById = new Map<string, ApiRequest>();

  add(event: SimEvent): void {
    // A restart clears the process's recorded failures.
    for (const { reason, data } of event.notes)
      if (reason === 'containerStarted') this.failures.delete(String(data.entity));
      else if (reason === 'unitChanged' && data.unit === 'kubelet')
        this.failures.delete(`kubelet/${data.node}`);
    const { body } = event;
    if (!REQUEST_BODIES.has(body.type)) return;
    const { id: requestId = '', why } = body as { readonly id?: string; readonly why?: string };
    if (body.type === 'ApiRequest') this.requestsById.set(requestId, body as ApiRequest);
    else if (isRelayed(this.requestsById.get(requestId))) return;
    else if (body.type === 'ApiResponse') this.addResponse(event, this.requestsById.get(requestId));
    else if (body.type === 'ApiRefused' && requestId !== '')
      this.addFailure(event, CONNECTION, NO_RESPONSE, why ?? 'connection refused');
    else if (body.type === 'API_DIAL')
      this.addFailure(event, CONNECTION, NO_RESPONSE, 'i/o timeout');
    else if (body.type === 'API_TIMEOUT')
      this.addFailure(event, CONNECTION, NO_RESPONSE, why || 'context deadline exceeded');
  }

  private addResponse(event: SimEvent, request: ApiRequest | undefined): void {
    const { code, body: status } = event.body as ApiResponse;
    const clientFailures = this.failures.get(event.to);
    if (code < FIRST_ERROR_CODE && COMPONENT.test(event.to))
      this.servedAt.set(event.from, event.at);
    // Fast path for the common case: a success, for a client with no recorded failure to clear.
    if (code < FIRST_ERROR_CODE && !clientFailures?.size) return;
    const message =
      (typeof status === 'string' ? status.trim() : (status as Status)?.message) ?? '';
    const isTurnedAway = code === UNAUTHORIZED || message.includes('HTTP request to an HTTPS');
    const key = isTurnedAway || request === undefined ? CONNECTION : getRequestKey(request);
    if (!isTurnedAway) clientFailures?.delete(CONNECTION);
    // Other errors, such as 404 and 409, are part of a client's ordinary work.
    if (isTurnedAway || code === FORBIDDEN || code >= FIRST_SERVER_ERROR_CODE)
      this.addFailure(event, key, code, message);
    else clientFailures?.delete(key);
  }

  private addFailure(
    { to: client, at }: SimEvent,
    key: string,
    code: number,
    message: string,
  ): void {
    const clientFailures = this.failures.get(client) ?? new Map<string, RequestFailure>();
    const firstAt = clientFailures.get(key)?.firstAt ?? at;
    clientFailures.set(key, { code, message, firstAt, at });
    this.failures.set(client, clientFailures);
  }
}

/** The simulation sends the requests of pods and of curl through a node's kube-proxy or kubelet. */
function isRelayed(request: ApiRequest | undefined): boolean {
  if (request?.agent === undefined) return false;
  const [, relay] = /^(kube-proxy|kubelet)\//.exec(request.client) ?? [];
  return relay !== undefined && request.agent !== relay;
}

function getRequestKey(request: ApiRequest): string {
  const { verb, resource, subresource } = parseRequestInfo(request);
  return `${verb} ${resource}/${subresource}`;
}

/** The clients that authenticate with a certificate, unlike the add-ons. */
const COMPONENT = /^(kubelet|scheduler|controllers)\//;
const SERVER = /^(apiserver|etcd)\//;

/** Whether an event can make requests fail for a moment: it affects a server, the network or power. */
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
