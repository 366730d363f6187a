/** Reads and updates one controller's queue, caches and memory in the manager's state. */

import { AppendList } from '../../base/kernel/appendList';
import { failInvariant } from '../../base/kernel/assert';
import type { EventId, Micros } from '../../base/kernel/types';
import { defineUpdate } from '../../base/kernel/update';
import { type EventContext, updateState } from '../api/processLifecycle';
import { addKey, addKeyAt, type WorkQueue } from '../client/workqueue';
import type { Caches, ControllerState, ControllersState } from './types';

export type ManagerContext = EventContext<ControllersState>;

export const updateManagerState = defineUpdate<ControllersState>((state) => ({
  status: state.status,
  epoch: state.epoch,
  seed: state.seed,
  starts: state.starts,
  inbox: state.inbox,
  failure: state.failure,
  line: state.line,
  syncTime: state.syncTime,
  watchDelay: state.watchDelay,
  wakeUps: state.wakeUps,
  flags: state.flags,
  node: state.node,
  startsOfEarlierPods: state.startsOfEarlierPods,
  startedAt: state.startedAt,
  name: state.name,
  release: state.release,
  hosting: state.hosting,
  connection: state.connection,
  election: state.election,
  recorder: state.recorder,
  controlled: state.controlled,
  controllers: state.controllers,
}));

const updateControllerState = defineUpdate<ControllerState>((state) => ({
  queue: state.queue,
  delayedKeysCheckAt: state.delayedKeysCheckAt,
  because: state.because,
  workers: state.workers,
  memory: state.memory,
  throttle: state.throttle,
  syncs: state.syncs,
}));

export function getControllerState(ctx: ManagerContext, name: string): ControllerState {
  const found = ctx.state.controllers.get(name);
  if (found === undefined) failInvariant(`${name} runs`);
  return found;
}

export function getCaches({ state: { connection, controlled } }: ManagerContext): Caches {
  return { informers: connection.informers, controlled };
}

export function setControllerState(
  ctx: ManagerContext,
  name: string,
  change: Partial<ControllerState>,
): void {
  const { controllers } = ctx.state;
  const next = updateControllerState(getControllerState(ctx, name), change);
  updateState(ctx, { controllers: controllers.with(name, next) });
}

/** Adds a key to a controller's queue, now or after a delay. */
export function enqueueKey(ctx: ManagerContext, name: string, key: string, after: Micros): void {
  const { queue } = getControllerState(ctx, name);
  setQueueWithCause(
    ctx,
    name,
    key,
    after <= 0 ? addKey(queue, key) : addKeyAt(queue, key, ctx.now + after),
  );
}

/** Stores the queue and records the current event as a cause of the key's next sync. */
export function setQueueWithCause(
  ctx: ManagerContext,
  name: string,
  key: string,
  queue: WorkQueue,
): void {
  const { because } = getControllerState(ctx, name);
  const causes = because.get(key) ?? AppendList.of<EventId>();
  const { id } = ctx.event;
  setControllerState(ctx, name, {
    queue,
    because: causes.last === id ? because : because.with(key, causes.append(id)),
  });
}

export function updateControllerMemory(
  ctx: ManagerContext,
  name: string,
  change: (memory: unknown) => unknown,
): void {
  setControllerState(ctx, name, { memory: change(getControllerState(ctx, name).memory) });
}
