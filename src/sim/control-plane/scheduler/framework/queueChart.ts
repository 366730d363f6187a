/** The statechart of a pod's way through the scheduling queue (scheduler backend/queue). */

import { setup } from '../../../base/kernel/statechart';
import type { Micros } from '../../../base/kernel/types';
import { isFeatureEnabled } from '../../../kube/api/release';
import type { ClusterEvent, QueuedPod } from '../types';
import { ALL_EVENTS } from './framework';
import { createPodChart, type PodFacts } from './podChart';
import { type ConfiguredScheduler, getProfileForPod } from './profile';

export interface QueueFacts extends PodFacts {
  readonly clock: ConfiguredScheduler & { readonly now: Micros };
  /** The cluster events to consider. */
  readonly events?: readonly ClusterEvent[];
  /** When a periodic flush retries the pod. */
  readonly flushAt?: Micros;
}

export type QueueEvent = 'DONE' | 'POP' | 'FAILED' | 'CLUSTER_EVENT' | 'FLUSH';

/** `PreEnqueue` and `checkBackoff` take no time. In `inFlight` the pod is being scheduled. */
export const queueChart = createPodChart<QueueFacts, QueueEvent>(
  setup({
    types: { context: {} as QueueFacts, events: {} as { readonly type: QueueEvent } },
    guards: {
      isGated: ({ context }) => context.queued.gate !== null,
      endedInError: ({ context }) => context.queued.refusedBy.length === 0,
      eventMayHelp: ({ context }) => findHelpfulEvent(context) !== undefined,
      waitedTooLong: ({ context: { flushAt = Number.POSITIVE_INFINITY, clock } }) =>
        flushAt <= clock.now,
      backoffEnded: ({ context: { queued, clock } }) => queued.backoffEnd <= clock.now,
      // An otherwise idle scheduler does not wait for a backoff to end (KEP 5142).
      popsFromBackoff: ({ context }) =>
        isFeatureEnabled(context.clock.release, 'SchedulerPopFromBackoffQ'),
    },
  }).createMachine({
    id: 'schedulingQueue',
    context: {} as QueueFacts,
    initial: 'PreEnqueue',
    states: {
      PreEnqueue: {
        on: { DONE: [{ guard: 'isGated', target: 'unschedulablePods' }, { target: 'activeQ' }] },
      },
      activeQ: { on: { POP: 'inFlight' } },
      inFlight: {
        on: {
          FAILED: [
            { guard: 'endedInError', target: 'checkBackoff' },
            { guard: 'eventMayHelp', target: 'checkBackoff' },
            { target: 'unschedulablePods' },
          ],
        },
      },
      unschedulablePods: {
        on: {
          CLUSTER_EVENT: { guard: 'eventMayHelp', target: 'checkBackoff' },
          FLUSH: { guard: 'waitedTooLong', target: 'checkBackoff' },
        },
      },
      checkBackoff: {
        on: {
          DONE: [
            { guard: 'backoffEnded', target: 'PreEnqueue' },
            { guard: 'endedInError', target: 'errorBackoffQ' },
            { target: 'backoffQ' },
          ],
        },
      },
      backoffQ: {
        on: {
          FLUSH: { guard: 'backoffEnded', target: 'PreEnqueue' },
          POP: { guard: 'popsFromBackoff', target: 'inFlight' },
        },
      },
      errorBackoffQ: { on: { FLUSH: { guard: 'backoffEnded', target: 'PreEnqueue' } } },
    },
  }),
);

export function listRejectingPlugins({ refusedBy, gate }: QueuedPod): readonly string[] {
  return gate === null ? refusedBy : [gate.plugin];
}

/** Consults only the plugins that rejected the pod (isPodWorthRequeuing). */
export function findHelpfulEvent({ queued, clock, events }: QueueFacts): ClusterEvent | undefined {
  const rejectingPlugins = listRejectingPlugins(queued);
  return events?.find((event) =>
    getProfileForPod(clock, queued.pod).some(
      ({ plugin: { name, eventsToRegister = ALL_EVENTS } }) =>
        rejectingPlugins.includes(name) &&
        eventsToRegister.some(
          ({ resource, actions, hint }) =>
            resource === event.resource &&
            actions.includes(event.action) &&
            (hint?.(queued.pod, event) ?? true),
        ),
    ),
  );
}
