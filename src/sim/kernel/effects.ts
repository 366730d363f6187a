/** Applies a component's effects to the world. */

import { unreachable } from './assert';
import { LinkedMap } from './linkedMap';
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
  readonly calls: readonly CallEffect[] | null;
}

const NO_NOTES: readonly Note[] = [];
const NO_CAUSES: readonly EventId[] = [];

/** Applies the effects that `entity` returned for `event`. */
export function applyEffects<N>(
  system: System<N>,
  draft: WorldDraft<N>,
  entity: EntityId,
  before: LinkedMap<number>,
  effects: readonly Effect[],
  event: CurrentEvent,
): AppliedEffects {
  if (effects.length === 0)
    return { timers: before, notes: NO_NOTES, causes: NO_CAUSES, calls: null };
  let { queue, posted, network } = draft;
  let timers = before;
  let notes: Note[] | null = null;
  let causes: EventId[] | null = null;
  let calls: CallEffect[] | null = null;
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
        const [next, deliveries] = system.network.route(network, message);
        network = next;
        for (const delivery of deliveries)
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
        calls ??= [];
        calls.push(effect);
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
        notes ??= [];
        notes.push({ reason: effect.reason, about: effect.about, data: effect.data });
        if (effect.causes !== undefined) {
          causes ??= [];
          causes.push(...effect.causes);
        }
        break;
      }
      default:
        unreachable(effect);
    }
  }
  draft.queue = queue;
  draft.posted = posted;
  draft.network = network;
  return {
    timers,
    notes: notes ?? NO_NOTES,
    causes: causes ?? NO_CAUSES,
    calls,
  };
}

/**
 * Adds a cause to the sends and timers from index `from` on, for an input that was handled later
 * than it arrived.
 */
export function addCause(effects: Effect[], from: number, cause: EventId): void {
  for (const [i, effect] of effects.entries())
    if (i >= from && (effect.kind === 'send' || effect.kind === 'timer'))
      effects[i] = { ...effect, causes: [...(effect.causes ?? []), cause] };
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
  const unique = new Set([...first, ...second].filter((id) => id >= 0));
  return [...unique].sort((a, b) => a - b);
}
