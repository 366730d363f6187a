import { assert } from '../../base/kernel/assert';
import type { DroppedBody } from '../../base/kernel/effects';
import type { Body, SimEvent } from '../../base/kernel/types';
import type { FlightView } from '../../base/network/types';
import { hasWorkload } from '../../databases/settings';
import type {
  ClusterWorld,
  ComponentObserver,
  EventLookup,
  RunContext,
} from '../../kube/contract/contract';
import { getEntityKind } from '../../kube/contract/entities';
import type { ViewObject } from '../inspection/viewObject';
import { COMPONENTS } from './registry';

/**
 * Builds the view objects that panels draw from a world. `getEvent` looks up trace events, for
 * reasons and for messages that were just dropped.
 */
export function observeWorld(
  world: ClusterWorld,
  at: number,
  getEvent: EventLookup,
  runContext: RunContext,
): Map<string, ViewObject> {
  const view = new Map<string, ViewObject>();
  const context = { world, at, getEvent, runContext };
  for (const componentModule of new Set(Object.values(runContext.modules))) {
    // The cast is safe: `ViewObject` covers every kind of object that a component shows.
    for (const [key, object] of componentModule.view(context))
      view.set(key, markRestart(world, object as ViewObject));
  }
  const { lab } = runContext.cluster;
  // Without a workload, replicated stores send few enough messages to draw.
  if (drawsMessages(runContext) || (lab?.sites !== undefined && !hasWorkload(lab)))
    for (const message of [
      ...listInFlightMessages(world),
      ...listDroppedMessages(world, at, getEvent),
    ])
      view.set(message.id, message);
  return view;
}

/** A process that has exited by itself waits for a timer. One that a user has stopped does not. */
function markRestart(world: ClusterWorld, view: ViewObject): ViewObject & { willRestart?: true } {
  if (!('status' in view && 'id' in view) || view.status !== 'stopped') return view;
  const hasTimer = world.entities.get(view.id)?.timers.get('restart') !== undefined;
  return hasTimer ? { ...view, willRestart: true } : view;
}

/**
 * Built lazily, so that importers that never use it, such as the page, can tree-shake the
 * observers.
 */
let observersByKind: ReadonlyMap<string, ComponentObserver> | null = null;

export function getObserver(kind: string): ComponentObserver {
  observersByKind ??= new Map(
    COMPONENTS.flatMap(
      ({ observer }) => observer?.kinds.map((kind) => [kind, observer] as const) ?? [],
    ),
  );
  const componentObserver = observersByKind.get(kind);
  assert(componentObserver !== undefined, `${kind} is a kind of entity that a component describes`);
  return componentObserver;
}

/** Whether in-flight messages are drawn. Some components send too many. */
export function drawsMessages({ modules }: Pick<RunContext, 'modules'>): boolean {
  return Object.keys(modules).some((kind) => {
    const { describeMessage, isHighVolume } = getObserver(kind);
    return describeMessage !== undefined && isHighVolume !== true;
  });
}

/** How long a dropped message stays visible, in virtual time. */
const DROPPED_MESSAGE_LINGER_MICROS = 120_000;

export function* listInFlightMessages(world: ClusterWorld): Generator<FlightView> {
  for (const pending of world.queue.items()) {
    if (pending.kind !== 'message' && pending.kind !== 'dropped') continue;
    const { kind, body, from, to, causes } = pending;
    // The flapper's orders to the network travel over no link.
    if (to === 'network') continue;
    // A message that will be dropped is drawn like any other until then.
    const droppedBody = kind === 'dropped' ? (body as DroppedBody) : null;
    yield createMessageView(`flight/${pending.seq}`, droppedBody?.message ?? body, {
      from,
      to,
      sentAt: pending.sentAt,
      dueAt: Math.max(droppedBody?.dueAt ?? 0, pending.at),
      cause: causes.at(-1) ?? -1,
      dropped: null,
    });
  }
}

/** Messages that were recently blocked by a partition, lost, or sent to a stopped process. */
function* listDroppedMessages(
  world: ClusterWorld,
  at: number,
  getEvent: EventLookup,
): Generator<FlightView> {
  for (let id = world.eventCount - 1; id >= 0; id -= 1) {
    const event = getEvent(id);
    if (event === undefined || event.at < at - DROPPED_MESSAGE_LINGER_MICROS) return;
    const messageView =
      event.kind === 'dropped' || isUndelivered(event) ? toPastMessageView(event) : null;
    if (messageView !== null) yield messageView;
  }
}

/** Whether the message arrived at a process that was not running. */
function isUndelivered({ kind, notes }: SimEvent): boolean {
  return kind === 'message' && notes.some(({ reason }) => reason === 'dropped');
}

/**
 * Returns the view of the message that an event delivered or dropped; null for other events and for
 * messages that are not drawn.
 */
export function toPastMessageView(event: SimEvent): FlightView | null {
  const { id, at, from, to, causes } = event;
  const route = { from, to, cause: causes[0] ?? -1 };
  if (event.kind === 'dropped') {
    const { message, sentAt, dueAt, reason } = event.body as DroppedBody;
    return createMessageView(`flight/d${id}`, message, {
      ...route,
      sentAt,
      dueAt,
      dropped: {
        at,
        // The network drops messages only for these two reasons.
        reason: reason as 'cut' | 'loss',
        fraction: Math.min(1, (at - sentAt) / Math.max(1, dueAt - sentAt)),
      },
    });
  }
  if (event.kind !== 'message' || getObserver(getEntityKind(from)).describeMessage === undefined)
    return null;
  return createMessageView(`flight/d${id}`, event.body, {
    ...route,
    sentAt: event.sentAt,
    dueAt: at,
    dropped: isUndelivered(event) ? { at, reason: 'stopped', fraction: 1 } : null,
  });
}

type MessagePath = Pick<FlightView, 'from' | 'to' | 'sentAt' | 'dueAt' | 'cause' | 'dropped'>;

function createMessageView(id: string, body: Body, path: MessagePath): FlightView {
  const description = getObserver(getEntityKind(path.from)).describeMessage?.(body) ?? null;
  assert(description !== null, `${body.type} is a message that ${path.from} sends`);
  return { kind: 'flight', id, ...path, ...description };
}
