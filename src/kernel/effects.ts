import { unreachable } from './assert';
import { Cells } from './cells';
import type {
  Call,
  Delivery,
  Effect,
  EntityId,
  EventId,
  Note,
  Occurrence,
  Pending,
  Routed,
  System,
  WakeBody,
  World,
} from './types';

/** A world while one event is applied to it. Nobody else has seen it yet. */
export type WorldDraft<N> = { -readonly [K in keyof World<N>]: World<N>[K] };

/** What applying effects gives, besides what it does to the draft's queue and network. */
export interface Applied {
  readonly timers: Cells<number>;
  readonly notes: readonly Note[];
  /** Events that were needed besides the one that was delivered. */
  readonly causes: readonly EventId[];
  /** Still to be made. */
  readonly calls: readonly Call[] | null;
}

const NOTHING: readonly Note[] = [];
const NOBODY: readonly EventId[] = [];

/** Carries out what `entity` wants after it has reacted to `event`. */
export function applyEffects<N>(
  system: System<N>,
  draft: WorldDraft<N>,
  entity: EntityId,
  before: Cells<number>,
  effects: readonly Effect[],
  event: Occurrence,
): Applied {
  if (effects.length === 0) return { timers: before, notes: NOTHING, causes: NOBODY, calls: null };
  let { queue, posted, network } = draft;
  let timers = before;
  let notes: Note[] | null = null;
  let causes: EventId[] | null = null;
  let calls: Call[] | null = null;
  const because: readonly EventId[] = [event.id];
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send': {
        const message: Routed = {
          now: event.at,
          from: entity,
          to: system.resolve(draft, effect.to),
          body: effect.body,
          causes: effect.causes === undefined ? because : mergeCauses(because, effect.causes),
        };
        const [next, deliveries] = system.network.route(network, message);
        network = next;
        for (const delivery of deliveries) queue = queue.push(sent(message, delivery, posted++));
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
          causes: effect.causes === undefined ? because : mergeCauses(because, effect.causes),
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
        timers = Cells.none();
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
    notes: notes ?? NOTHING,
    causes: causes ?? NOBODY,
    calls,
  };
}

/** An input was handled later than it came: what it has made a component do since `from` is due to it as well. */
export function addCause(effects: Effect[], from: number, cause: EventId): void {
  for (const [i, effect] of effects.entries())
    if (i >= from && (effect.kind === 'send' || effect.kind === 'timer'))
      effects[i] = { ...effect, causes: [...(effect.causes ?? []), cause] };
}

/** What waits in the queue for a message that was sent, by what it meets on its way. */
export function sent(
  { now, from, to, body, causes }: Routed,
  delivery: Delivery,
  seq: number,
): Pending {
  switch (delivery.fate) {
    case 'arrives': {
      const at = now + delivery.after;
      return { at, seq, kind: 'message', sentAt: now, from, to, body, causes, key: '' };
    }
    case 'dropped': {
      const { after, reason } = delivery;
      const ended = droppedBody(body, reason, now, after * 2);
      const at = now + after;
      return { at, seq, kind: 'dropped', sentAt: now, from, to, body: ended, causes, key: '' };
    }
    case 'told':
      return { at: now, seq, kind: 'timer', sentAt: now, from, to, body, causes, key: '' };
    case 'wakes': {
      const { after, key } = delivery;
      const wake: WakeBody = { type: 'WAKE', key };
      const [at, net] = [now + after, 'network'];
      return { at, seq, kind: 'timer', sentAt: now, from: net, to: net, body: wake, causes, key };
    }
  }
}

/** What an event of kind `dropped` carries: the message that did not arrive, and why. */
export interface DroppedBody {
  readonly type: 'dropped';
  readonly reason: string;
  readonly message: Occurrence['body'];
  /** When it left, and when it would have arrived. */
  readonly sentAt: number;
  readonly dueAt: number;
}

export function droppedBody(
  message: Occurrence['body'],
  reason: string,
  sentAt: number,
  flight: number,
): DroppedBody {
  return { type: 'dropped', reason, message, sentAt, dueAt: sentAt + flight };
}

/** Union of two lists of event ids, ascending, each once; ids below zero mean "not from this run". */
export function mergeCauses(
  first: readonly EventId[],
  second: readonly EventId[],
): readonly EventId[] {
  if (second.length === 0) return first;
  const all = new Set([...first, ...second].filter((id) => id >= 0));
  return [...all].sort((a, b) => a - b);
}
