/**
 * Records each pod's passes through the scheduler's statecharts. The trace does not hold them, so
 * this delivers the run's events to the schedulers again while it listens.
 */

import type { EventId, Micros, SimEvent } from '../../../base/kernel/types';
import { attemptChart } from '../../../control-plane/scheduler/framework/attemptChart';
import { observePods, type PodDecision } from '../../../control-plane/scheduler/framework/podChart';
import { schedulerProcess } from '../../../control-plane/scheduler/framework/scheduler';
import type { SchedulerState } from '../../../control-plane/scheduler/types';
import { type ApiResponse, getObjectKey } from '../../../kube/api/api';
import { isLeading } from '../../../kube/client/leaderElection';
import type { RunHistory } from '../../../kube/contract/contract';
import type { EvaluatedGuard, GuardValues } from '../../../kube/controller-runtime/reconcileRecord';
import { GUARD_VALUES } from './guardValues';
import { getSchedulerStates } from './review';

/** A scheduling attempt, or a stay in the queue up to the next attempt. */
export interface PodPass {
  readonly uid: string;
  readonly startedAt: Micros;
  readonly choices: Choice[];
  readonly requests: SentRequest[];
}

interface Choice {
  readonly event: EventId;
  readonly state: string;
  readonly guards: readonly EvaluatedGuard[];
  readonly taken: { readonly id: string; readonly target: string } | null;
}

interface SentRequest {
  readonly event: EventId;
  /** The number of transitions that the pass had taken. */
  readonly visit: number;
  readonly method: string;
  readonly path: string;
  response: { readonly event: EventId; readonly code: number } | null;
}

class PassRecorder {
  /** By statechart ID and pod key. */
  readonly passes = new Map<string, Map<string, PodPass[]>>();
  private readonly attemptsByUid = new Map<string, PodPass>();
  private readonly openRequests = new Map<string, SentRequest>();
  private readonly states: Map<string, SchedulerState>;
  private length = 0;

  constructor(private readonly history: RunHistory) {
    const states = getSchedulerStates(history.worldAt(0));
    this.states = new Map(states.map((state) => [`scheduler/${state.name}`, state]));
  }

  readUntil(eventCount: number): void {
    for (; this.length < eventCount; this.length += 1) {
      const event = this.history.readSequentially(this.length);
      if (event === undefined) return;
      const state = this.states.get(event.to);
      if (state !== undefined && event.kind !== 'dropped') this.deliver(state, event);
    }
  }

  private deliver(state: SchedulerState, event: SimEvent): void {
    if (event.body.type === 'ApiResponse') {
      const { id, code } = event.body as ApiResponse;
      const request = this.openRequests.get(id);
      if (request !== undefined) request.response = { event: event.id, code };
      this.openRequests.delete(id);
    }
    const [after] = observePods(
      {
        // A standby only fills its queue, which would double the leader's passes.
        onDecision: (decision) => {
          const isPopped = decision.taken?.target === 'inFlight';
          if (isLeading(state) || isPopped || decision.chartId === attemptChart.shape.id)
            this.addDecision(decision, event);
        },
        onRequest: (uid, id, { method, path }) => {
          const pass = this.attemptsByUid.get(uid);
          const visit = pass?.choices.length ?? 0;
          const request = { event: event.id, visit, method, path, response: null };
          pass?.requests.push(request);
          this.openRequests.set(id, request);
        },
      },
      () => schedulerProcess.react(state, event),
    );
    this.states.set(event.to, after);
  }

  private addDecision(decision: PodDecision, event: SimEvent): void {
    const { chartId, state, alternatives, taken, facts } = decision;
    const pass = this.getPass(decision, event);
    if (chartId === attemptChart.shape.id) this.attemptsByUid.set(pass.uid, pass);
    // A waiting pod is asked after every cluster event. The first answer stands for the rest.
    const stay = pass.choices.slice(pass.choices.findLastIndex((item) => item.taken !== null) + 1);
    if (taken === null && stay.some(({ guards }) => guards[0]?.transition === alternatives[0]?.id))
      return;
    const evaluated =
      taken === null ? alternatives : alternatives.slice(0, alternatives.indexOf(taken) + 1);
    const guards = evaluated.flatMap(({ id, guard }) => {
      if (guard === null) return [];
      // Each guard belongs to one statechart, whose facts these are.
      const values: GuardValues = GUARD_VALUES[guard as keyof typeof GUARD_VALUES](facts as never);
      return { guard, transition: id, answer: id === taken?.id, values };
    });
    pass.choices.push({ event: event.id, state, guards, taken });
  }

  /** Continues the pod's latest pass if it is in the decision's state, or else begins one. */
  private getPass({ chartId, state, facts }: PodDecision, { at }: SimEvent): PodPass {
    const { pod } = facts.queued;
    const byKey = this.passes.get(chartId) ?? new Map<string, PodPass[]>();
    const passes = byKey.get(getObjectKey(pod)) ?? [];
    this.passes.set(chartId, byKey.set(getObjectKey(pod), passes));
    const latest = passes.at(-1);
    const last = latest?.choices.at(-1);
    const isSame =
      latest?.uid === pod.metadata.uid && (last?.taken?.target ?? last?.state) === state;
    if (latest !== undefined && isSame && state !== 'inFlight') return latest;
    const pass = { uid: pod.metadata.uid, startedAt: at, choices: [], requests: [] };
    passes.push(pass);
    return pass;
  }
}

const recorders = new WeakMap<RunHistory, PassRecorder>();

/** Returns a statechart's passes by pod key. They cover at least the first `eventCount` events. */
export function getPodPasses(
  history: RunHistory,
  eventCount: number,
  chartId: string,
): ReadonlyMap<string, readonly PodPass[]> {
  const recorder = recorders.get(history) ?? new PassRecorder(history);
  recorders.set(history, recorder);
  recorder.readUntil(eventCount);
  return recorder.passes.get(chartId) ?? new Map();
}
