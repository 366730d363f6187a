import type { DroppedBody } from '../../kernel/effects';
import type { EntityId, EventId, SimEvent } from '../../kernel/types';
import type { ApiRequest, ApiResponse, Method } from '../../kube/api';
import type { KubeObject } from '../../kube/types';
import type { Past } from '../contract';
import { runIndex } from '../noted';
import { kindAt } from './kinds';
import type { Kind } from './kinds/kind';
import { infoOf } from './sim/requestInfo';

/**
 * Who has changed which object, as the run tells it: found by the requests, since etcd takes writes of several clients
 * at once and does not know whose they are.
 */
export interface Change {
  readonly method: Method;
  /** As its view is called: `pod/default/web-x`. */
  readonly object: string;
  /** `binding`, `status`; '' = the object itself. */
  readonly part: string;
  /** Id of the request, and whose it was. */
  readonly request: string;
  readonly client: EntityId;
  /** Events: the client decided to ask, the server heard it, had done it, and the client was told. */
  readonly decided: EventId;
  readonly asked: EventId;
  readonly answered: EventId;
  readonly told: EventId;
}

interface Known {
  /** Events in which requests were sent, by their ids. */
  readonly sent: Map<string, EventId>;
  /** Requests without an answer that ask for a change. */
  readonly open: Map<string, ApiRequest & Pick<Change, 'decided' | 'asked'>>;
  /** By their objects, in their order. */
  readonly changes: Map<string, Change[]>;
}

const knownOf = runIndex(
  (): Known => ({ sent: new Map(), open: new Map(), changes: new Map() }),
  read,
);

/** What was done to an object in the first `step` events, and was not refused. */
export function changesOf(history: Past, step: number, object: string): readonly Change[] {
  return (
    knownOf(history)
      .changes.get(object)
      ?.filter(({ told }) => told < step) ?? []
  );
}

/**
 * What had a client ask for a change: it may have asked for other things on its way there, so one goes back from each
 * answer to its request. `because` = the command, or the decision in the words of the timeline; '' = none is told.
 */
export function decisionOf(
  history: Past,
  { decided, client }: Change,
): { readonly event: EventId; readonly because: string } {
  const { sent } = knownOf(history);
  for (let id: EventId | undefined = decided; id !== undefined; ) {
    const event = history.event(id);
    if (event === undefined || event.to !== client) break;
    const typed = event.notes.find(({ reason }) => reason === 'typed');
    if (typed !== undefined) return { event: id, because: String(typed.data.command) };
    const { shape, label } = history.view(event);
    if (shape === 'decision') return { event: id, because: label };
    const isAnswer = event.body.type === 'ApiResponse';
    id = isAnswer ? sent.get((event.body as ApiResponse).id) : event.causes.at(-1);
  }
  return { event: decided, because: '' };
}

function read({ sent, open, changes }: Known, { id, kind, body, causes }: SimEvent): void {
  const cause = causes.at(-1) ?? id;
  // An answer that is lost on its way tells as much.
  const message = kind === 'dropped' ? (body as DroppedBody).message : body;
  if (message.type === 'ApiRequest' && kind === 'message') {
    const request = message as ApiRequest;
    sent.set(request.id, cause);
    if (request.method !== 'GET') open.set(request.id, { ...request, decided: cause, asked: id });
  }
  if (message.type !== 'ApiResponse') return;
  const response = message as ApiResponse;
  const request = open.get(response.id);
  open.delete(response.id);
  const object = request === undefined || response.code >= 300 ? null : objectOf(request, response);
  if (request === undefined || object === null) return;
  const { method, client, decided, asked } = request;
  const events = { decided, asked, answered: cause, told: id };
  const change = { ...object, method, client, request: request.id, ...events };
  changes.set(change.object, [...(changes.get(change.object) ?? []), change]);
}

/** Leases and Events say that somebody is there and what has happened: nobody asks who has written them. */
const UNTOLD: readonly string[] = ['Lease', 'Event'];

function objectOf(
  request: ApiRequest,
  { body }: ApiResponse,
): Pick<Change, 'object' | 'part'> | null {
  const { group, version, resource, namespace, subresource, name } = infoOf(request);
  const kind = kindAt(group === '' ? version : `${group}/${version}`, resource);
  if (kind === null || UNTOLD.includes(kind.kind)) return null;
  // The server may have drawn the name of what is new.
  const own = name === '' ? ((body as Partial<KubeObject>).metadata?.name ?? '') : name;
  return { object: idOf(kind, namespace, own), part: subresource };
}

/** `pod/default/web-x`, `node/node-a`: as its view is called. */
export function idOf({ singular, isNamespaced }: Kind, namespace: string, name: string): string {
  return [singular, ...(isNamespaced ? [namespace] : []), name].join('/');
}
