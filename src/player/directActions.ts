/** Indexes the events that are part of an action itself: its delivery, and its client's requests. */

import type { ActionBody } from '../sim/cluster/contract';
import type { ScriptBody } from '../sim/kernel/script';
import type { EventId, SimEvent } from '../sim/kernel/types';
import { createSparseIndex } from './sparseIndex';

/** The entities whose work always belongs to an action, however much later they do it. */
const USER_CLIENT = /^(kubectl|client|flapper)\b/;
/** Stands for the action of what the scenario does by itself, such as applying its objects. */
const NO_ACTION = -1;

/** Each map leads to the event of an action, or to `NO_ACTION`. */
interface DirectActionIndex {
  readonly byEvent: Map<EventId, EventId>;
  /** By the number of the terminal's line. */
  readonly byLine: Map<unknown, EventId>;
  readonly byRequest: Map<unknown, EventId>;
}

/** The fields by which a message names its line or its request. */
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

/** The terminal's notes that carry the number of their line. */
const LINE_NOTES = ['typed', 'ended', 'prompted'];

/**
 * Returns the action of an event, and remembers it for the event's line or request. Lines run side by
 * side and share a connection, so a line's number or a request's ID counts before any recorded cause.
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
  // Saving a file is an action of its own, to which the rest of the editor's line belongs.
  if (body.type === 'CLOSE_EDITOR') byLine.set(notedLine ?? byLine.size, actionOfCause);
  const line = number ?? token?.number ?? notedLine;
  return byLine.get(line) ?? byRequest.get(requestId) ?? actionOfCause;
}

/** Returns null for what the scenario does at its start, and undefined for any other component's work. */
export function findDirectAction(
  history: Parameters<typeof getIndex>[0],
  event: EventId,
): EventId | null | undefined {
  const action = getIndex(history).byEvent.get(event);
  return action === NO_ACTION ? null : action;
}

/** Returns the action of an event that the feed lists as an action or a command. */
export function getAction({ body }: SimEvent): ActionBody['action'] {
  return ((body as ScriptBody).action as ActionBody).action;
}
