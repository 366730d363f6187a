import type { DroppedBody } from '../../kernel/effects';
import type { Body, SimEvent } from '../../kernel/types';
import type { Described, FlightWords } from '../contract';
import type { WatchResponseBody } from '../etcd/kv/types';
import { wordsOf } from '../etcd/kv/words';
import type { KeyValue } from '../etcd/mvcc/types';
import type { Operation, RequestBody, ResponseBody } from '../etcd/types';
import { short } from '../explanation';

/** What clients and members say to each other, in the words of the timeline: both ends tell it alike. */

/** `put x=1`, `get x`. */
export function labelOf(operation: Operation): string {
  if (operation.op === 'kv') return wordsOf(operation.kv);
  return operation.op === 'put'
    ? `put ${operation.key}=${operation.value}`
    : `get ${operation.key}`;
}

/** Requests and answers of clients. */
export function labelOfTalk(body: RequestBody | ResponseBody): string {
  if (body.type === 'Response') return body.ok ? (body.value ?? 'OK') : body.error;
  return labelOf(body.operation);
}

export function isTalk(body: Body): body is RequestBody | ResponseBody {
  return body.type === 'Request' || body.type === 'Response';
}

/** A request or an answer that has arrived, or ended on its way; null = something else has. */
export function describeTalk({ body, from, to }: SimEvent): Described | null {
  const way = `${short(from)}→${short(to)}`;
  if (isTalk(body)) {
    const shape = body.type === 'Request' ? 'request' : 'response';
    return say('client', shape, `${way} ${labelOfTalk(body)}`);
  }
  const { message, reason } = body as Partial<DroppedBody>;
  if (message === undefined || !isTalk(message)) return null;
  return say('net', 'error', `${labelOfTalk(message)} ${way} ${endOf(reason)}`);
}

/** A message of a watch, or one that keeps a lease alive, where it arrives or ends; null = another one. */
export function describeStream(event: SimEvent): Described | null {
  const said = wordsOfStream(sentIn(event));
  return said === null ? null : arrived(event, said);
}

/** What was sent with an event, though it may have ended on its way. */
export function sentIn({ kind, body }: SimEvent): Body {
  return kind === 'dropped' ? (body as DroppedBody).message : body;
}

/** A message in words, with its way and how that ended. */
export function arrived({ kind, body, from, to }: SimEvent, said: Described): Described {
  const label = `${short(from)}→${short(to)} ${said.label}`;
  if (kind !== 'dropped') return { ...said, label };
  const end = endOf((body as DroppedBody).reason);
  return { lane: 'net', shape: 'error', label: `${label} ${end}`, visible: said.visible };
}

function endOf(reason: string | undefined): string {
  return reason === 'cut' ? 'ended at the cut' : 'was lost';
}

/** Everything that clients and members send each other, on its way; null = another message. */
export function flightOfTalk(body: Body): FlightWords | null {
  const carried = carriedBy(body);
  if (carried !== '') return { type: 'Response', term: 0, label: carried, reject: false };
  const said = wordsOfStream(body);
  if (said !== null) {
    const type = body.type === 'Request' ? 'Request' : 'Response';
    return { type, term: 0, label: said.label, reject: said.shape === 'error' };
  }
  if (!isTalk(body)) return null;
  if (body.type === 'Response' && body.response !== undefined)
    return { type: 'Response', term: 0, label: gistOf(body.response), reject: false };
  const reject = body.type === 'Response' && !body.ok;
  return { type: body.type, term: 0, label: labelOfTalk(body), reject };
}

/** An answer in a word or two. */
function gistOf(response: NonNullable<ResponseBody['response']>): string {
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

/** One key and its value, if that is all that a member tells a client: `color=blue`. */
function carriedBy(body: Body): string {
  const [only, more] = body.type === 'Watch' ? changedBy(body as WatchResponseBody) : readBy(body);
  return only === undefined || more !== undefined ? '' : `${only.key}=${only.value}`;
}

function changedBy({ events }: WatchResponseBody): readonly KeyValue[] {
  return events.every(({ type }) => type === 'PUT') ? events.map(({ kv }) => kv) : [];
}

function readBy(body: Body): readonly KeyValue[] {
  const response = body.type === 'Response' ? (body as ResponseBody).response : undefined;
  return response?.op === 'range' ? response.kvs : [];
}

function wordsOfStream(body: Body): Described | null {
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
}: WatchResponseBody): Described {
  if (closed === true) return say('client', 'error', 'connection closed');
  if (canceled?.compactRevision === 0) return say('client', 'error', 'watch canceled, no leader');
  if (canceled !== undefined)
    return say('client', 'error', `watch canceled, compacted at ${canceled.compactRevision}`);
  if (created === true) return say('client', 'response', `watch created at revision ${revision}`);
  return events.length > 0
    ? say('client', 'response', `${events.length} more`)
    : quiet('client', `revision ${revision}`);
}

function describeRequest({ operation }: RequestBody): Described | null {
  if (operation.op !== 'kv') return null;
  switch (operation.kv.op) {
    case 'leaseKeepAlive':
      return quiet('client', 'keep-alive');
    case 'connect':
      return quiet('client', 'connect');
    case 'watchProgress':
      return quiet('client', 'anybody there');
    case 'watchCancel':
      return say('client', 'error', 'connection closed');
    default:
      return null;
  }
}

function describeResponse({ response }: ResponseBody): Described | null {
  return response?.op === 'leaseKeepAlive'
    ? quiet('client', `keep-alive, ${response.ttl} s`)
    : null;
}

export function say(lane: string, shape: Described['shape'], label: string): Described {
  return { lane, shape, label, visible: true };
}

/** What goes on by itself, like heartbeats: a step skips it. */
export function quiet(lane: string, label: string): Described {
  return { lane, shape: 'heartbeat', label, visible: false };
}
