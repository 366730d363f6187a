/**
 * Maps events to the action (a command of the user or the scenario) that they are directly part of:
 * the action's delivery, and the requests and responses of the client that runs it.
 */

import type { ScriptBody } from '../sim/base/kernel/script';
import type { EventId, SimEvent } from '../sim/base/kernel/types';
import type { ActionBody } from '../sim/kube/contract/contract';
import { createSparseIndex } from './sparseIndex';

/**
 * Matches the IDs of the simulated clients that run actions. Their events always belong to an
 * action, however long after it they occur.
 */
const USER_CLIENT = /^(kubectl|client|flapper)\b/;
/**
 * Used instead of an action's event ID for what the scenario does at its start, such as applying
 * its objects.
 */
const NO_ACTION = -1;

/** The values of each map are the event ID of an action, or `NO_ACTION`. */
interface DirectActionIndex {
  readonly byEvent: Map<EventId, EventId>;
  /** Keyed by the sequence number of a command line in the terminal. */
  readonly byLine: Map<unknown, EventId>;
  readonly byRequest: Map<unknown, EventId>;
}

/** The fields of a message that identify its request (`id`) or its command line (`number`). */
interface AddressedBody {
  readonly id?: string;
  readonly number?: number;
  readonly token?: { readonly number?: number };
}

const getIndex = createSparseIndex(
  ({ kind, from, to }) => kind === 'action' || USER_CLIENT.test(to) || USER_CLIENT.test(from),
  (): DirectActionIndex => ({ byEvent: new Map(), byLine: new Map(), byRequest: new Map() }),
  (index, event) =>
    index.byEvent.set(event.id, event.body.type === 'script' ? event.id : readAction(index, event)),
);

/** The reasons of the notes (annotations on an event) that include a command line's number. */
const LINE_NOTES = ['typed', 'ended', 'prompted'];

/**
 * Returns the action that an event belongs to, and records it for the event's command line or
 * request. Command lines can run concurrently over one connection, so the line number and the
 * request ID take precedence over the event's recorded `causes`.
 */
function readAction({ byEvent, byLine, byRequest }: DirectActionIndex, event: SimEvent): EventId {
  const { to, body, notes, causes } = event;
  const { id: requestId, number, token } = body as AddressedBody;
  const actionOfCause =
    causes.map((cause) => byEvent.get(cause)).find((action) => action !== undefined) ?? NO_ACTION;
  if (!USER_CLIENT.test(to)) {
    // The response will arrive with the same ID.
    if (requestId !== undefined && !byRequest.has(requestId))
      byRequest.set(requestId, actionOfCause);
    return actionOfCause;
  }
  const typedNote = notes.find(({ reason }) => reason === 'typed');
  if (typedNote !== undefined) byLine.set(typedNote.data.number, actionOfCause);
  const notedLine = notes.find(({ reason }) => LINE_NOTES.includes(reason))?.data.number;
  // Saving a file in an editor is a separate action. The remaining events of the command line that
  // opened the editor belong to that action.
  if (body.type === 'CLOSE_EDITOR') byLine.set(notedLine ?? byLine.size, actionOfCause);
  const line = number ?? token?.number ?? notedLine;
  return byLine.get(line) ?? byRequest.get(requestId) ?? actionOfCause;
}

/**
 * Returns the event ID of the action that `event` is directly part of. Returns null for what the
 * scenario does at its start, and undefined for an event that involves no action or client.
 */
export function findDirectAction(
  history: Parameters<typeof getIndex>[0],
  event: EventId,
): EventId | null | undefined {
  const action = getIndex(history).byEvent.get(event);
  return action === NO_ACTION ? null : action;
}

/**
 * Returns the action in an event's body. The event must be one that runs an action or a command.
 */
export function getAction({ body }: SimEvent): ActionBody['action'] {
  return ((body as ScriptBody).action as ActionBody).action;
}
