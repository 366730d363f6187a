/** Reads and updates one controller's queue, caches and memory in the manager's state. */

import { assert } from '../../kernel/assert';
import type { Micros } from '../../kernel/types';
import { addKey, addKeyAt, type WorkQueue } from '../../kube/client/workqueue';
import type { StepContext } from '../../kube/processLifecycle';
import type { Caches, ControllerState, ControllersState } from '../types';

export type ManagerContext = StepContext<ControllersState>;

export function getControllerState(ctx: ManagerContext, name: string): ControllerState {
  const found = ctx.state.controllers[name];
  assert(found !== undefined, `${name} runs`);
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
  const next = { ...getControllerState(ctx, name), ...change };
  ctx.state = { ...ctx.state, controllers: { ...controllers, [name]: next } };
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
  const causes = because.get(key) ?? [];
  const { id } = ctx.event;
  setControllerState(ctx, name, {
    queue,
    because: causes.at(-1) === id ? because : because.with(key, [...causes, id]),
  });
}

export function updateControllerMemory(
  ctx: ManagerContext,
  name: string,
  change: (memory: unknown) => unknown,
): void {
  setControllerState(ctx, name, { memory: change(getControllerState(ctx, name).memory) });
}
