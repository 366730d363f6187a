/** Delays an informer's watch events by the scenario's `watchDelay`, so that its cache is stale. */

import type { Body } from '../../base/kernel/types';
import type { ApiWatch } from '../api/api';
import { setProcessTimer } from '../api/processLifecycle';
import { type ClientUpdates, handleClientEvent } from '../client/informer';
import type { ManagerContext } from './controllerState';

export interface DelayedWatch extends Body {
  readonly type: 'DELAYED_WATCH';
  readonly watch: ApiWatch;
}

/** Holds back the current event if it is for a delayed informer, and returns whether it did. */
export function delayWatchEvents(ctx: ManagerContext): boolean {
  const { watchDelay, connection } = ctx.state;
  if (watchDelay === undefined || ctx.event.body.type !== 'ApiWatch') return false;
  const watch = ctx.event.body as ApiWatch;
  const informerName = connection.informers.findKey(({ stream }) => stream === watch.id) ?? '';
  const delay = watchDelay[informerName];
  if (delay === undefined) return false;
  const body: DelayedWatch = { type: 'DELAYED_WATCH', watch };
  setProcessTimer(ctx, `watch/${ctx.event.id}`, delay, body);
  return true;
}

/** Like `handleClientEvent`, but also delivers the events that `delayWatchEvents` held back. */
export function handleDelayedClientEvent(ctx: ManagerContext): ClientUpdates | null {
  const { event } = ctx;
  if (event.body.type !== 'DELAYED_WATCH') return handleClientEvent(ctx);
  const delivery = { ...ctx, event: { ...event, body: (event.body as DelayedWatch).watch } };
  const updates = handleClientEvent(delivery);
  ctx.state = delivery.state;
  return updates;
}
