/**
 * Runs the two statecharts that move a pod through the scheduler. They have no stored context: the
 * caller passes the facts that the guards read. A large cluster takes many transitions per pod, so
 * they are looked up in a table read from the statechart (a test checks that XState agrees).
 */

import {
  type ChartShape,
  getChartShape,
  type TransitionShape,
} from '../../../base/kernel/chartShape';
import type { Chart } from '../../../base/kernel/statechart';
import type { EventContext } from '../../../kube/api/processLifecycle';
import { type RequestOptions, sendRequest } from '../../../kube/client/apiClient';
import type { QueuedPod, SchedulerState } from '../types';

export interface PodFacts {
  readonly queued: QueuedPod;
}

export interface PodChart<F extends PodFacts, E extends string> {
  readonly definition: ChartDefinition;
  readonly shape: ChartShape;
  /** Returns the first transition whose guard holds, or null if the pod stays where it is. */
  select(state: string, event: E, facts: F): TransitionShape | null;
}

type ChartDefinition = Chart<unknown, { type: string }>['definition'];

/** One choice of a statechart: the transitions that it had, and the one that it took. */
export interface PodDecision {
  readonly chartId: string;
  readonly state: string;
  readonly alternatives: readonly TransitionShape[];
  readonly taken: TransitionShape | null;
  readonly facts: PodFacts;
}

/** Only observes: no state or event depends on it. */
export interface PodListener {
  onDecision(decision: PodDecision): void;
  /** `uid` is the pod on whose behalf the request was sent. */
  onRequest(uid: string, id: string, request: RequestOptions): void;
}

let listener: PodListener | null = null;

export function observePods<T>(observer: PodListener, work: () => T): T {
  listener = observer;
  try {
    return work();
  } finally {
    listener = null;
  }
}

export function createPodChart<F extends PodFacts, E extends string>(
  definition: ChartDefinition,
): PodChart<F, E> {
  const shape = getChartShape(definition);
  const table: Record<string, Record<string, TransitionShape[]>> = {};
  for (const transition of shape.transitions) {
    const events = table[transition.source] ?? {};
    events[transition.event] = [...(events[transition.event] ?? []), transition];
    table[transition.source] = events;
  }
  // These statecharts have only named guards, which read only the context.
  const guards = definition.implementations.guards as Record<string, (args: object) => boolean>;
  return {
    definition,
    shape,
    select(state, event, facts) {
      const alternatives = table[state]?.[event];
      if (alternatives === undefined) return null;
      const taken =
        alternatives.find(({ guard }) => guard === null || guards[guard]?.({ context: facts })) ??
        null;
      listener?.onDecision({ chartId: shape.id, state, alternatives, taken, facts });
      return taken;
    },
  };
}

/** Sends a request as part of the scheduling attempt of the pod with this UID. */
export function sendPodRequest(
  ctx: EventContext<SchedulerState>,
  uid: string,
  request: RequestOptions,
  purpose: Parameters<typeof sendRequest>[2],
): void {
  const id = sendRequest(ctx, request, purpose);
  listener?.onRequest(uid, id, request);
}
