/** Indexes the events that are part of an action itself: its delivery, and its client's requests. */

import type { ActionBody } from '../sim/cluster/contract';
import type { ScriptBody } from '../sim/kernel/script';
import type { EventId, SimEvent } from '../sim/kernel/types';
import { createSparseIndex } from './sparseIndex';

/** Entities that act only for the user, however much later. */
const USER_AGENT = /^(kubectl|client|flapper)\b/;
/** Stands for the action of what the scenario does by itself, such as applying its objects. */
const NO_ACTION = -1;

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
  ({ kind, from, to }) => kind === 'action' || USER_AGENT.test(to) || USER_AGENT.test(from),
  (): DirectActionIndex => ({ byEvent: new Map(), byLine: new Map(), byRequest: new Map() }),
  (index, event) =>
    index.byEvent.set(event.id, event.body.type === 'script' ? event.id : readAction(index, event)),
);

/** Lines run side by side and share a connection, so a number or an ID counts before any cause. */
function readAction({ byEvent, byLine, byRequest }: DirectActionIndex, event: SimEvent): EventId {
  const { to, body, notes, causes } = event;
  const { id: request, number, token } = body as AddressedBody;
  const byCause = causes.map((cause) => byEvent.get(cause)).find((action) => action !== undefined);
  if (!USER_AGENT.test(to)) {
    if (request !== undefined && !byRequest.has(request))
      byRequest.set(request, byCause ?? NO_ACTION);
    return byCause ?? NO_ACTION;
  }
  const typed = notes.find(({ reason }) => reason === 'typed');
  if (typed !== undefined) byLine.set(typed.data.number, byCause ?? NO_ACTION);
  const noted = notes.find(({ reason }) => /^(typed|ended|prompted)$/.test(reason))?.data.number;
  // Saving a file is an action of its own, to which the rest of the editor's line belongs.
  if (body.type === 'CLOSE_EDITOR') byLine.set(noted ?? byLine.size, byCause ?? NO_ACTION);
  const line = number ?? token?.number ?? noted;
  return byLine.get(line) ?? byRequest.get(request) ?? byCause ?? NO_ACTION;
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
