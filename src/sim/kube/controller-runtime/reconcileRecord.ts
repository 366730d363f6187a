/** The path that one reconcile took through its statechart, as plain data. */

import type { EntityId, EventId, Micros } from '../../base/kernel/types';
import type { ExternalResponse } from './types';

export interface ReconcileRecord {
  /** The process, such as `controllers/controller-manager`. */
  readonly entity: EntityId;
  readonly controller: string;
  readonly key: string;
  /** Counts the controller's syncs since its process became the leader. */
  readonly number: number;
  /** The latest event that this record includes. */
  readonly event: EventId;
  readonly startedAt: Micros;
  /** ID of the statechart, or null if the controller has none. */
  readonly chartId: string | null;
  /**
   * The states in the order of their visits. The last is `done`, or the state in which the
   * reconcile waits or has failed. Without a statechart there is one visit, to the state ''.
   */
  readonly visits: readonly StateVisit[];
  readonly status: 'waiting' | 'done' | 'failed';
  /** '' unless the reconcile has failed. */
  readonly error: string;
}

export interface StateVisit {
  readonly state: string;
  readonly calls: readonly RecordedCall[];
  /** The guards asked after the state's step, in order. Only the last one can have answered yes. */
  readonly guards: readonly EvaluatedGuard[];
  /** ID of the transition taken (see `formatTransitionId`), or null if the state was not left. */
  readonly transition: string | null;
}

export interface EvaluatedGuard {
  readonly guard: string;
  /** ID of the transition that it guards. */
  readonly transition: string;
  readonly answer: boolean;
  readonly values: GuardValues;
}

export type GuardValues = Readonly<Record<string, string | number | boolean>>;
/** A guard's answer and the values that decided it. */
export type GuardResult = GuardValues & { readonly answer: boolean };

export interface RecordedCall {
  /** An HTTP method, or the name of a call to another service. */
  readonly method: string;
  /** The API path, or the entity ID of the other service. */
  readonly path: string;
  /** Status code; 0 if the call got no response, and null while it is in flight. */
  readonly code: number | null;
  readonly error: string;
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
interface OpenVisit extends Mutable<StateVisit> {
  readonly calls: RecordedCall[];
  readonly guards: EvaluatedGuard[];
}

/** Collects the visits of a reconcile while it is replayed. */
export class ReconcileRecorder {
  chartId: string | null = null;
  private current = createVisit('');
  readonly visits = [this.current];
  /** All calls, by their index within the sync. */
  private readonly calls: Mutable<RecordedCall>[] = [];

  start(chartId: string, initial: string): void {
    this.chartId = chartId;
    this.current.state = initial;
  }

  addGuard(guard: string, transition: string, { answer, ...values }: GuardResult): void {
    this.current.guards.push({ guard, transition, answer, values });
  }

  addTransition(transition: string, target: string): void {
    this.current.transition = transition;
    this.current = createVisit(target);
    this.visits.push(this.current);
  }

  addCall(method: string, path: string): void {
    const call = { method, path, code: null, error: '' };
    this.calls.push(call);
    this.current.calls.push(call);
  }

  addResponse(index: number, { code, error }: ExternalResponse): void {
    Object.assign(this.calls[index] ?? {}, { code, error });
  }
}

function createVisit(state: string): OpenVisit {
  return { state, calls: [], guards: [], transition: null };
}
