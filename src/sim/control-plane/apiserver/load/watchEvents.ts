/**
 * Models the CPU and memory cost of sending watch events. This load slows down requests, but the
 * events themselves are not delayed.
 */

import { sumBy } from '../../../base/kernel/lists';
import type { WatchedChange } from '../../../kube/api/api';
import type { ApiServerContext } from '../server/etcdClient';
import { getListOptions } from '../server/requestOptions';
import type { InFlightRequest, Watcher } from '../types';
import { recordDemand } from './demands';
import { WATCH_EVENT_BYTES, WATCH_EVENT_MICROS } from './prices';
import { getActiveLoad, startJob } from './processor';
import { getClientPod, getClientWeight, getObjectWeight } from './weights';

/**
 * Matches a field selector for a single node or object name. A simulated watcher represents
 * `weight` real watchers, such as the kubelets of many nodes. With this selector, each real watcher
 * would select a different node or name, so a change is sent to only one of them.
 */
const ONE_NODE_OR_NAME_SELECTOR = /(^|,)(spec\.nodeName|metadata\.name)==?[^,]/;

/** Returns the fields that a watcher stores so that its events can be charged to its client. */
export function describeWatchClient(
  { state }: ApiServerContext,
  inFlight: InFlightRequest,
): Pick<Watcher, 'weight' | 'sender'> {
  if (state.load === undefined) return { weight: 1 };
  return {
    weight: getClientWeight(state.load.settings, state.cache, inFlight),
    sender: { user: inFlight.user?.name ?? '', pod: getClientPod(inFlight) },
  };
}

/** Starts a CPU job for sending `changes` to all real watchers that this watcher represents. */
export function chargeWatchEvents(
  ctx: ApiServerContext,
  { id, client, info, weight: copies, sender }: Watcher,
  changes: readonly WatchedChange[],
): void {
  const settings = getActiveLoad(ctx)?.settings;
  if (settings === undefined) return;
  const receivers = ONE_NODE_OR_NAME_SELECTOR.test(getListOptions(info).fieldSelector) ? 1 : copies;
  const events = receivers * sumBy(changes, ({ object }) => getObjectWeight(settings, object));
  const price = { cpuMicros: events * WATCH_EVENT_MICROS, bytes: events * WATCH_EVENT_BYTES };
  const job = { id: `events/${id}`, threads: Math.min(copies, events), copies };
  startJob(ctx, job, price);
  if (sender) recordDemand(ctx, { ...sender, client, request: `watch ${info.resource}`, ...price });
}
