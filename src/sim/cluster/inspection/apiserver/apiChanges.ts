/** Finds which client changed which object in a run. */

import type { DroppedBody } from '../../../base/kernel/effects';
import type { EntityId, EventId, SimEvent } from '../../../base/kernel/types';
import { findKindByEtcdKey, findKindByResource } from '../../../control-plane/apiserver/kinds';
import type { Kind } from '../../../control-plane/apiserver/kinds/kind';
import { parseRequestInfo } from '../../../control-plane/apiserver/server/requestInfo';
import {
  type ApiRequest,
  type ApiResponse,
  isReadMethod,
  type Method,
} from '../../../kube/api/api';
import type { KubeObject } from '../../../kube/api/types';
import type { RunHistory } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';

/**
 * A change to an object. It is derived from API requests, because etcd batches writes from several
 * clients and does not know whose they are.
 */
export interface ObjectChange {
  readonly method: Method;
  /** ID of the object's view, such as `pod/default/web-x`. */
  readonly object: string;
  /** For example `binding` or `status`; '' = the object itself. */
  readonly subresource: string;
  /** ID of the request, and the client that sent it. */
  readonly request: string;
  readonly client: EntityId;
  /**
   * The events in which the client sent the request, the server received it, the server responded,
   * and the client got the response.
   */
  readonly decidedEvent: EventId;
  readonly requestEvent: EventId;
  readonly handledEvent: EventId;
  readonly responseEvent: EventId;
}

interface ChangeIndex {
  /** The event in which each request was sent, by request ID. */
  readonly sent: Map<string, EventId>;
  /** Mutating requests that have no response yet. */
  readonly open: Map<string, ApiRequest & Pick<ObjectChange, 'decidedEvent' | 'requestEvent'>>;
  /** Changes by object ID, in order. */
  readonly changes: Map<string, ObjectChange[]>;
}

const getChangeIndex = createRunIndex(
  (): ChangeIndex => ({ sent: new Map(), open: new Map(), changes: new Map() }),
  indexEvent,
);

/** Returns the successful changes to an object within the first `eventCount` events. */
export function getObjectChanges(
  history: RunHistory,
  eventCount: number,
  object: string,
): readonly ObjectChange[] {
  return (
    getChangeIndex(history)
      .changes.get(object)
      ?.filter(({ responseEvent }) => responseEvent < eventCount) ?? []
  );
}

/**
 * Finds why a client requested a change. The client may have made other requests on the way, so the
 * search follows each response back to its request. `because` is the typed command or the
 * decision's timeline label; '' = none found.
 */
export function findClientDecision(
  history: RunHistory,
  { decidedEvent, client }: ObjectChange,
): { readonly event: EventId; readonly because: string } {
  const { sent } = getChangeIndex(history);
  for (let id: EventId | undefined = decidedEvent; id !== undefined; ) {
    const event = history.event(id);
    if (event === undefined || event.to !== client) break;
    const typed = event.notes.find(({ reason }) => reason === 'typed');
    if (typed !== undefined) return { event: id, because: String(typed.data.command) };
    const { shape, label } = history.view(event);
    if (shape === 'decision') return { event: id, because: label };
    const isResponse = event.body.type === 'ApiResponse';
    id = isResponse ? sent.get((event.body as ApiResponse).id) : event.causes.at(-1);
  }
  return { event: decidedEvent, because: '' };
}

function indexEvent(
  { sent, open, changes }: ChangeIndex,
  { id, kind, body, causes }: SimEvent,
): void {
  const cause = causes.at(-1) ?? id;
  // A dropped response also proves that the change happened.
  const message = kind === 'dropped' ? (body as DroppedBody).message : body;
  if (message.type === 'ApiRequest' && kind === 'message') {
    const request = message as ApiRequest;
    sent.set(request.id, cause);
    if (!isReadMethod(request.method))
      open.set(request.id, { ...request, decidedEvent: cause, requestEvent: id });
  }
  if (message.type !== 'ApiResponse') return;
  const response = message as ApiResponse;
  const request = open.get(response.id);
  open.delete(response.id);
  const object =
    request === undefined || response.code >= 300 ? null : getRequestTarget(request, response);
  if (request === undefined || object === null) return;
  const { method, client, decidedEvent, requestEvent } = request;
  const events = { decidedEvent, requestEvent, handledEvent: cause, responseEvent: id };
  const change = { ...object, method, client, request: request.id, ...events };
  changes.set(change.object, [...(changes.get(change.object) ?? []), change]);
}

/** Leases and Events only report liveness and history, so their writers are not tracked. */
const IGNORED_KINDS: readonly string[] = ['Lease', 'Event'];

function getRequestTarget(
  request: ApiRequest,
  { body }: ApiResponse,
): Pick<ObjectChange, 'object' | 'subresource'> | null {
  const { group, version, resource, namespace, subresource, name } = parseRequestInfo(request);
  const kind = findKindByResource(group === '' ? version : `${group}/${version}`, resource);
  if (kind === null || IGNORED_KINDS.includes(kind.kind)) return null;
  // The server may have generated the name of a new object.
  const objectName = name === '' ? ((body as Partial<KubeObject>).metadata?.name ?? '') : name;
  return { object: formatObjectId(kind, namespace, objectName), subresource };
}

/** Returns the ID of an object's view, such as `pod/default/web-x` or `node/node-a`. */
export function formatObjectId(
  { singular, isNamespaced }: Kind,
  namespace: string,
  name: string,
): string {
  return [singular, ...(isNamespaced ? [namespace] : []), name].join('/');
}

/** Returns the ID of the inspector's card for the object under a key of etcd. */
export function getCardId(key: string): string {
  const kind = findKindByEtcdKey(key);
  if (kind === null) return key.replace('/registry/', 'custom/');
  return `${kind.singular}/${key.slice(kind.prefix.length)}`;
}
