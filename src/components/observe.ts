import { assert } from '../kernel/assert';
import type { DroppedBody } from '../kernel/effects';
import type { Body, SimEvent } from '../kernel/types';
import type { ClusterWorld, Recall, Seen, Watched } from './contract';
import { COMPONENTS } from './list';
import { kindOf } from './machines';
import type { FlightView } from './network/types';
import type { ViewObject } from './viewObject';

/**
 * The bystander's view of a world: what panels draw. `recall` gives an event of the trace by its id, for
 * reasons and for messages that have just ended on their way.
 */
export function observe(
  world: ClusterWorld,
  at: number,
  recall: Recall,
  watched: Watched,
): Map<string, ViewObject> {
  const view = new Map<string, ViewObject>();
  const look = { world, at, recall, watched };
  for (const part of new Set(Object.values(watched.parts))) {
    // The list has a kind of object for everything that a part shows.
    for (const [key, object] of part.view(look)) view.set(key, object as ViewObject);
  }
  if (drawsMessages(watched))
    for (const flight of [...flights(world), ...droppedFlights(world, at, recall)])
      view.set(flight.id, flight);
  return view;
}

/** Made when it is first asked for: whoever only imports this file, such as the page, can then do without them all. */
let seen: ReadonlyMap<string, Seen> | null = null;

export function seenOf(kind: string): Seen {
  seen ??= new Map(
    COMPONENTS.flatMap(({ seen }) => seen.kinds.map((kind) => [kind, seen] as const)),
  );
  const found = seen.get(kind);
  assert(found !== undefined, `${kind} is a kind of entity that a component describes`);
  return found;
}

/** Whether messages are seen on their way; there may be too many of them for that. */
export function drawsMessages({ parts }: Pick<Watched, 'parts'>): boolean {
  return Object.keys(parts).some((kind) => {
    const { flight, isCrowded } = seenOf(kind);
    return flight !== undefined && isCrowded !== true;
  });
}

/** How long a message that ended on its way stays in view, in model time. */
const LINGER = 120_000;

/** Messages on their way. */
function* flights(world: ClusterWorld): Generator<FlightView> {
  for (const pending of world.queue.items()) {
    if (pending.kind !== 'message' && pending.kind !== 'dropped') continue;
    const { kind, body, from, to, causes } = pending;
    // One that will end on its way is drawn as one that does not know it yet.
    const doomed = kind === 'dropped' ? (body as DroppedBody) : null;
    yield flight(`flight/${pending.seq}`, doomed?.message ?? body, {
      from,
      to,
      sentAt: pending.sentAt,
      dueAt: Math.max(doomed?.dueAt ?? 0, pending.at),
      cause: causes.at(-1) ?? -1,
      dropped: null,
    });
  }
}

/** Messages that ended at a cut, were lost, or found nobody, a moment ago. */
function* droppedFlights(world: ClusterWorld, at: number, recall: Recall): Generator<FlightView> {
  for (let id = world.step - 1; id >= 0; id -= 1) {
    const event = recall(id);
    if (event === undefined || event.at < at - LINGER) return;
    const past = event.kind === 'dropped' || isUnheard(event) ? pastFlight(event) : null;
    if (past !== null) yield past;
  }
}

/** A message that found nobody at home. */
function isUnheard({ kind, notes }: SimEvent): boolean {
  return kind === 'message' && notes.some(({ reason }) => reason === 'dropped');
}

/** The way of a message that an event has ended; null = the event is something else, or nobody draws such a message. */
export function pastFlight(event: SimEvent): FlightView | null {
  const { id, at, from, to, causes } = event;
  const ended = { from, to, cause: causes[0] ?? -1 };
  if (event.kind === 'dropped') {
    const { message, sentAt, dueAt, reason } = event.body as DroppedBody;
    return flight(`flight/d${id}`, message, {
      ...ended,
      sentAt,
      dueAt,
      dropped: {
        at,
        // Every way to be dropped that the network has is one of these two.
        reason: reason as 'cut' | 'loss',
        fraction: Math.min(1, (at - sentAt) / Math.max(1, dueAt - sentAt)),
      },
    });
  }
  if (event.kind !== 'message' || seenOf(kindOf(from)).flight === undefined) return null;
  return flight(`flight/d${id}`, event.body, {
    ...ended,
    sentAt: event.sentAt,
    dueAt: at,
    dropped: isUnheard(event) ? { at, reason: 'stopped', fraction: 1 } : null,
  });
}

type Way = Pick<FlightView, 'from' | 'to' | 'sentAt' | 'dueAt' | 'cause' | 'dropped'>;

function flight(id: string, body: Body, way: Way): FlightView {
  const words = seenOf(kindOf(way.from)).flight?.(body) ?? null;
  assert(words !== null, `${body.type} is a message that ${way.from} sends`);
  return { kind: 'flight', id, ...way, ...words };
}
