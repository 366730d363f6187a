/** Applies a component's effects to the world. */

import { unreachable } from './assert';
import { LinkedMap } from './linkedMap';
import { collect, concatLists, NONE } from './lists';
import type {
  CallEffect,
  CurrentEvent,
  Delivery,
  Effect,
  EntityId,
  EventId,
  Note,
  OutgoingMessage,
  PendingEvent,
  System,
  WakeBody,
  World,
} from './types';

/**
 * A mutable world, used only while one event is being applied and before any other code sees it.
 */
export type WorldDraft<N> = { -readonly [K in keyof World<N>]: World<N>[K] };

/** The result of applying effects, apart from the changes to the draft's queue and network. */
export interface AppliedEffects {
  readonly timers: LinkedMap<number>;
  readonly notes: readonly Note[];
  /** Causes in addition to the delivered event. */
  readonly causes: readonly EventId[];
  /** Calls that the caller still has to make. */
  readonly calls: readonly CallEffect[];
}

/** Applies the effects that `entity` returned for `event`. */
export function applyEffects<N>(
  system: System<N>,
  draft: WorldDraft<N>,
  entity: EntityId,
  before: LinkedMap<number>,
  effects: readonly Effect[],
  event: CurrentEvent,
): AppliedEffects {
  let { queue, posted, network } = draft;
  let timers = before;
  let notes: readonly Note[] = NONE;
  let causes: readonly EventId[] = NONE;
  let calls: readonly CallEffect[] = NONE;
  const baseCauses: readonly EventId[] = [event.id];
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send': {
        const message: OutgoingMessage = {
          now: event.at,
          from: entity,
          to: system.resolveAddress(draft, effect.to),
          body: effect.body,
          causes: effect.causes === undefined ? baseCauses : mergeCauses(baseCauses, effect.causes),
        };
        const routed = system.network.route(network, message);
        network = routed[0];
        for (const delivery of routed[1])
          queue = queue.push(toPendingEvent(message, delivery, posted++));
        break;
      }
      case 'timer': {
        timers = timers.with(effect.key, posted);
        queue = queue.push({
          at: event.at + effect.after,
          seq: posted++,
          kind: 'timer',
          sentAt: event.at,
          from: entity,
          to: entity,
          body: effect.body,
          causes: effect.causes === undefined ? baseCauses : mergeCauses(baseCauses, effect.causes),
          key: effect.key,
        });
        break;
      }
      case 'call': {
        calls = collect(calls, effect);
        break;
      }
      case 'cancelAll': {
        timers = LinkedMap.empty();
        break;
      }
      case 'cancel': {
        timers = timers.without(effect.key);
        break;
      }
      case 'note': {
        notes = collect(notes, { reason: effect.reason, about: effect.about, data: effect.data });
        if (effect.causes !== undefined) causes = concatLists(causes, effect.causes);
        break;
      }
      default:
        unreachable(effect);
    }
  }
  draft.queue = queue;
  draft.posted = posted;
  draft.network = network;
  // The history keeps the notes, so their spare capacity is dropped.
  return { timers, notes: notes.length > 2 ? notes.slice() : notes, causes, calls };
}

/**
 * Adds a cause to the sends and timers from index `from` on, for an input that was handled later
 * than it arrived.
 */
export function addCause(effects: Effect[], from: number, cause: EventId): void {
  for (let i = from; i < effects.length; i += 1) {
    const effect = effects[i];
    if (effect?.kind !== 'send' && effect?.kind !== 'timer') continue;
    const { body } = effect;
    const causes = concatLists(effect.causes ?? NONE, [cause]);
    effects[i] =
      effect.kind === 'send'
        ? { kind: 'send', to: effect.to, body, causes }
        : { kind: 'timer', key: effect.key, after: effect.after, body, causes };
  }
}

/** Builds the queue entry for a routed message. */
export function toPendingEvent(
  { now, from, to, body, causes }: OutgoingMessage,
  delivery: Delivery,
  seq: number,
): PendingEvent {
  switch (delivery.outcome) {
    case 'arrives': {
      const at = now + delivery.after;
      return { at, seq, kind: 'message', sentAt: now, from, to, body, causes, key: '' };
    }
    case 'dropped': {
      const { after, reason } = delivery;
      const droppedEventBody = createDroppedBody(body, reason, now, after * 2);
      const at = now + after;
      return {
        at,
        seq,
        kind: 'dropped',
        sentAt: now,
        from,
        to,
        body: droppedEventBody,
        causes,
        key: '',
      };
    }
    case 'immediate':
      return { at: now, seq, kind: 'timer', sentAt: now, from, to, body, causes, key: '' };
    case 'wakes': {
      const { after, key } = delivery;
      const wake: WakeBody = { type: 'WAKE', key };
      const [at, net] = [now + after, 'network'];
      return { at, seq, kind: 'timer', sentAt: now, from: net, to: net, body: wake, causes, key };
    }
  }
}

/** The body of a `dropped` event: the lost message and the reason. */
export interface DroppedBody {
  readonly type: 'dropped';
  readonly reason: string;
  readonly message: CurrentEvent['body'];
  /** When the message was sent, and when it would have arrived. */
  readonly sentAt: number;
  readonly dueAt: number;
}

export function createDroppedBody(
  message: CurrentEvent['body'],
  reason: string,
  sentAt: number,
  transitMicros: number,
): DroppedBody {
  return { type: 'dropped', reason, message, sentAt, dueAt: sentAt + transitMicros };
}

/**
 * Returns the sorted union of two lists of event IDs. Negative IDs mean "not from this run" and are
 * dropped.
 */
export function mergeCauses(
  first: readonly EventId[],
  second: readonly EventId[],
): readonly EventId[] {
  if (second.length === 0) return first;
  if (first.length + second.length > MAX_INSERTED_CAUSES)
    return [...new Set(first.concat(second))].filter((id) => id >= 0).sort((a, b) => a - b);
  return second.reduce(insertCause, first.reduce(insertCause, NONE));
}

/** Up to this many causes, inserting them one by one is faster than a set and a sort. */
const MAX_INSERTED_CAUSES = 8;

function insertCause(causes: readonly EventId[], id: EventId): readonly EventId[] {
  if (id < 0) return causes;
  if (causes.length === 0) return [id];
  let at = causes.length;
  while (at > 0 && (causes[at - 1] as EventId) > id) at -= 1;
  if (at > 0 && causes[at - 1] === id) return causes;
  if (causes.length > 1) return causes.toSpliced(at, 0, id);
  const other = causes[0] as EventId;
  return at === 0 ? [id, other] : [other, id];
}
