/** Timeline descriptions of the messages between clients and members, shared by both ends. */

import type { DroppedBody } from '../../base/kernel/effects';
import type { Body, SimEvent } from '../../base/kernel/types';
import { formatKvRequest } from '../etcd-api/formatRequest';
import type { Operation, RequestBody, ResponseBody } from '../etcd-api/messages';
import type { WatchResponseBody } from '../etcd-api/requests';
import type { KeyValue } from '../etcd-api/types';
import type { EventDescription, MessageDescription } from './contract';
import { getShortName } from './explanation';

/** Formats an operation: `put x=1`, `get x`. */
export function formatOperation(operation: Operation): string {
  if (operation.op === 'kv') return formatKvRequest(operation.kv);
  return operation.op === 'put'
    ? `put ${operation.key}=${operation.value}`
    : `get ${operation.key}`;
}

/** Formats a client request or its response. */
export function formatClientMessage(body: RequestBody | ResponseBody): string {
  if (body.type === 'Response') return body.ok ? (body.value ?? 'OK') : body.error;
  return formatOperation(body.operation);
}

export function isClientMessage(body: Body): body is RequestBody | ResponseBody {
  return body.type === 'Request' || body.type === 'Response';
}

/** Describes a delivered or dropped request or response. Returns null for any other event. */
export function describeClientMessage({ body, from, to }: SimEvent): EventDescription | null {
  const route = `${getShortName(from)}→${getShortName(to)}`;
  if (isClientMessage(body)) {
    const shape = body.type === 'Request' ? 'request' : 'response';
    return describeVisible('client', shape, `${route} ${formatClientMessage(body)}`);
  }
  const { message, reason } = body as Partial<DroppedBody>;
  if (message === undefined || !isClientMessage(message)) return null;
  return describeVisible(
    'net',
    'error',
    `${formatClientMessage(message)} ${route} ${formatDropReason(reason)}`,
  );
}

/**
 * Describes a delivered or dropped watch or keep-alive message. Returns null for any other event.
 */
export function describeStreamEvent(event: SimEvent): EventDescription | null {
  const description = describeStreamBody(getSentBody(event));
  return description === null ? null : describeDelivery(event, description);
}

/** Returns the message that an event carries, even if it was dropped. */
export function getSentBody({ kind, body }: SimEvent): Body {
  return kind === 'dropped' ? (body as DroppedBody).message : body;
}

/** Adds the route to a message's description, and the reason if it was dropped. */
export function describeDelivery(
  { kind, body, from, to }: SimEvent,
  description: EventDescription,
): EventDescription {
  const label = `${getShortName(from)}→${getShortName(to)} ${description.label}`;
  if (kind !== 'dropped') return { ...description, label };
  const end = formatDropReason((body as DroppedBody).reason);
  return { lane: 'net', shape: 'error', label: `${label} ${end}`, visible: description.visible };
}

function formatDropReason(reason: string | undefined): string {
  return reason === 'cut' ? 'ended at the cut' : 'was lost';
}

/**
 * Describes an in-flight message between a client and a member. Returns null for any other message.
 */
export function describeClientFlight(body: Body): MessageDescription | null {
  const keyValue = formatSingleKeyValue(body);
  if (keyValue !== '') return { type: 'Response', term: 0, label: keyValue, reject: false };
  const description = describeStreamBody(body);
  if (description !== null) {
    const type = body.type === 'Request' ? 'Request' : 'Response';
    return { type, term: 0, label: description.label, reject: description.shape === 'error' };
  }
  if (!isClientMessage(body)) return null;
  if (body.type === 'Response' && body.response !== undefined)
    return { type: 'Response', term: 0, label: summarizeResponse(body.response), reject: false };
  const reject = body.type === 'Response' && !body.ok;
  return { type: body.type, term: 0, label: formatClientMessage(body), reject };
}

/** Summarizes a response in a word or two. */
function summarizeResponse(response: NonNullable<ResponseBody['response']>): string {
  switch (response.op) {
    case 'range':
      return `${response.kvs.length} keys`;
    case 'delete':
      return `${response.deleted} deleted`;
    case 'txn':
      return response.succeeded ? 'SUCCESS' : 'FAILURE';
    case 'leaseGrant':
    case 'leaseTTL':
      return `TTL ${response.ttl}`;
    default:
      return 'OK';
  }
}

/** Returns `color=blue` if the message carries exactly one key and value, otherwise ''. */
function formatSingleKeyValue(body: Body): string {
  const [first, second] =
    body.type === 'Watch' ? getPutKeyValues(body as WatchResponseBody) : getRangeKeyValues(body);
  return first === undefined || second !== undefined ? '' : `${first.key}=${first.value}`;
}

function getPutKeyValues({ events }: WatchResponseBody): readonly KeyValue[] {
  return events.every(({ type }) => type === 'PUT') ? events.map(({ kv }) => kv) : [];
}

function getRangeKeyValues(body: Body): readonly KeyValue[] {
  const response = body.type === 'Response' ? (body as ResponseBody).response : undefined;
  return response?.op === 'range' ? response.kvs : [];
}

function describeStreamBody(body: Body): EventDescription | null {
  switch (body.type) {
    case 'Watch':
      return describeWatch(body as WatchResponseBody);
    case 'Request':
      return describeRequest(body as RequestBody);
    case 'Response':
      return describeResponse(body as ResponseBody);
    default:
      return null;
  }
}

function describeWatch({
  closed,
  canceled,
  created,
  revision,
  events,
}: WatchResponseBody): EventDescription {
  if (closed === true) return describeVisible('client', 'error', 'connection closed');
  if (canceled?.compactRevision === 0)
    return describeVisible('client', 'error', 'watch canceled, no leader');
  if (canceled !== undefined)
    return describeVisible(
      'client',
      'error',
      `watch canceled, compacted at ${canceled.compactRevision}`,
    );
  if (created === true)
    return describeVisible('client', 'response', `watch created at revision ${revision}`);
  return events.length > 0
    ? describeVisible('client', 'response', `${events.length} more`)
    : describeHidden('client', `revision ${revision}`);
}

function describeRequest({ operation }: RequestBody): EventDescription | null {
  if (operation.op !== 'kv') return null;
  switch (operation.kv.op) {
    case 'leaseKeepAlive':
      return describeHidden('client', 'keep-alive');
    case 'connect':
      return describeHidden('client', 'connect');
    case 'watchProgress':
      return describeHidden('client', 'anybody there');
    case 'watchCancel':
      return describeVisible('client', 'error', 'connection closed');
    default:
      return null;
  }
}

function describeResponse({ response }: ResponseBody): EventDescription | null {
  return response?.op === 'leaseKeepAlive'
    ? describeHidden('client', `keep-alive, ${response.ttl} s`)
    : null;
}

export function describeVisible(
  lane: string,
  shape: EventDescription['shape'],
  label: string,
): EventDescription {
  return { lane, shape, label, visible: true };
}

/** Describes background traffic, such as heartbeats, which stepping skips. */
export function describeHidden(lane: string, label: string): EventDescription {
  return { lane, shape: 'heartbeat', label, visible: false };
}
