/** Made-up events, for the functions that read a run without simulating one. */

import type { History } from '../../src/player/history';
import type { SimEvent } from '../../src/sim/base/kernel/types';

type EventFields = Partial<Omit<SimEvent, 'body' | 'notes'>> & {
  readonly body?: { readonly type: string; readonly [field: string]: unknown };
  readonly notes?: readonly { readonly reason: string; readonly data: object }[];
};

export function createEvent(fields: EventFields = {}): SimEvent {
  const at = fields.at ?? 0;
  const defaults = { id: 0, kind: 'message', at, sentAt: at, from: '', to: '', causes: [] };
  return { ...defaults, body: { type: 'TICK' }, notes: [], ...fields } as unknown as SimEvent;
}

/** A history that can only be read. Each event's ID is its position. */
export function createEventHistory(list: readonly EventFields[]): History {
  const events = list.map((fields, id) => createEvent({ ...fields, id }));
  const history = {
    isLong: false,
    length: events.length,
    event: (id: number) => events[id],
    readSequentially: (id: number) => events[id],
    getEventCountAt: (at: number) => events.filter((event) => event.at <= at).length,
  };
  return history as unknown as History;
}
