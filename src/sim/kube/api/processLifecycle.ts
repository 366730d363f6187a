/**
 * The lifecycle shared by all simulated Kubernetes processes: start, stop, pause, exit and restart.
 */

import { addCause } from '../../base/kernel/effects';
import type { NoteData } from '../../base/kernel/noteFields';
import type {
  Component,
  CurrentEvent,
  Effect,
  Entities,
  EntityId,
  EventId,
  Micros,
} from '../../base/kernel/types';
import type { Update } from '../../base/kernel/update';
import type { ApiRefused, ApiRequest } from './api';

/** State common to all control plane and node processes. */
export interface ProcessState {
  readonly status: 'running' | 'stopped' | 'paused';
  /** The calendar time at which the run began, in microseconds since 1970 UTC. */
  readonly epoch: Micros;
  /** The run's seed. A process uses random streams named after its own ID. */
  readonly seed: number;
  /** Number of starts. A random stream restarts with each one. */
  readonly starts: number;
  /** Events that arrived while the process was paused, oldest first. */
  readonly inbox: readonly CurrentEvent[];
}

/** The working context for handling one event. `state` is replaced, never mutated. */
export interface EventContext<S> {
  readonly now: Micros;
  readonly event: CurrentEvent;
  /** The process's own ID. */
  readonly self: EntityId;
  state: S;
  /** The other entities, for what a process learns on its own host without a message. */
  readonly entities?: Entities | undefined;
  /** The network's state, for `getDialWorld`. */
  readonly network?: unknown;
  readonly effects: Effect[];
  /** See `ProcessHandlers.update`. */
  update?(state: S, change: Partial<S>): S;
}

/** The context of a process that was created with functions from the layers above it. */
export interface ProcessContext<S, Environment> extends EventContext<S> {
  readonly environment: Environment;
}

/** Replaces some fields of the process's state. */
export function updateState<S>(ctx: EventContext<S>, change: Partial<S>): void {
  ctx.state = ctx.update?.(ctx.state, change) ?? { ...ctx.state, ...change };
}

export interface ProcessHandlers<S extends ProcessState, Environment> {
  /**
   * Returns the state that a process starts with. Memory is lost on exit, so only configuration and
   * disk contents remain.
   */
  resetState(state: S): S;
  /** A faster `{ ...state, ...change }`, for a process that handles many events. */
  readonly update?: Update<S>;
  start(ctx: ProcessContext<S, Environment>): void;
  /** Handles a message, timer or action while the process is running. */
  handleEvent(ctx: ProcessContext<S, Environment>): void;
  /** Closes the process's connections as it ends, before the state is reset. */
  close?(ctx: ProcessContext<S, Environment>): void;
}

/** The host's kubelet restarts a process that exits by itself, without backoff the first time. */
const RESTART_DELAY_MICROS = 1_000_000;

export function createProcess<S extends ProcessState>(
  handlers: ProcessHandlers<S, null>,
): Component<S> {
  return createProcessWith(null, handlers);
}

/** The handlers find `environment` in their context. It holds functions, so it stays out of the state. */
export function createProcessWith<S extends ProcessState, Environment>(
  environment: Environment,
  handlers: ProcessHandlers<S, Environment>,
): Component<S> {
  const { update = (state, change) => ({ ...state, ...change }) } = handlers;
  const terminate = (ctx: ProcessContext<S, Environment>) => {
    handlers.close?.(ctx);
    ctx.effects.push({ kind: 'cancelAll' });
    ctx.state = { ...handlers.resetState(ctx.state), status: 'stopped', inbox: [] };
  };
  const dispatch = (ctx: ProcessContext<S, Environment>) => {
    const { type } = ctx.event.body;
    const { status } = ctx.state;
    if (type === 'START') {
      if (status !== 'stopped') return;
      ctx.state = {
        ...handlers.resetState(ctx.state),
        status: 'running',
        starts: ctx.state.starts + 1,
      };
      handlers.start(ctx);
    } else if (type === 'STOP') {
      // A manually stopped process stays stopped, even if it was about to restart.
      if (status === 'stopped') ctx.effects.push({ kind: 'cancel', key: 'restart' });
      else terminate(ctx);
    } else if (type === 'PAUSE') {
      if (status === 'running') ctx.state = { ...ctx.state, status: 'paused' };
    } else if (status === 'running' && type === 'EXIT') {
      terminate(ctx);
      setProcessTimer(ctx, 'restart', RESTART_DELAY_MICROS, { type: 'START' });
    } else if (status === 'running') handlers.handleEvent(ctx);
    else if (status === 'stopped') refuseConnection(ctx);
    else ctx.state = { ...ctx.state, inbox: [...ctx.state.inbox, ctx.event] };
  };
  return {
    react(state, event, entities, network) {
      const ctx: ProcessContext<S, Environment> = {
        now: event.at,
        event,
        self: event.to,
        state,
        entities,
        network,
        effects: [],
        update,
        environment,
      };
      if (event.body.type !== 'RESUME') {
        dispatch(ctx);
        return [ctx.state, ctx.effects];
      }
      if (state.status !== 'paused') return [state, []];
      ctx.state = { ...state, status: 'running', inbox: [] };
      // Handle the queued events now, in order.
      let next = ctx;
      for (const queuedEvent of state.inbox) {
        next = { ...next, event: queuedEvent };
        const { length } = next.effects;
        dispatch(next);
        addCause(next.effects, length, queuedEvent.id);
      }
      return [next.state, ctx.effects];
    },
  };
}

/** Nothing is listening, so the host refuses the connection immediately. */
function refuseConnection<S>(ctx: EventContext<S>): void {
  const { event } = ctx;
  if (event.kind !== 'message') return;
  addNote(ctx, 'dropped', { reason: 'stopped', message: event.body.type });
  if (event.body.type !== 'ApiRequest' && event.body.type !== 'ApiDial') return;
  const { id = '' } = event.body as Partial<ApiRequest>;
  const body: ApiRefused = { type: 'ApiRefused', id };
  ctx.effects.push({ kind: 'send', to: event.from, body });
}

/** Makes the process exit, losing its memory. */
export function exitProcess<S>(ctx: EventContext<S>, why: string): void {
  addNote(ctx, 'exited', { why });
  setProcessTimer(ctx, 'exit', 0, { type: 'EXIT' });
}

export interface FailableProcessState extends ProcessState {
  /** The startup error and the number of consecutive failed starts; null = the process started. */
  readonly failure: { readonly why: string; readonly times: number } | null;
}

/** CrashLoopBackOff: 10 s, doubling up to 5 min (pkg/kubelet/kubelet.go). */
export function failToStart<S extends FailableProcessState>(
  ctx: EventContext<S>,
  why: string,
): void {
  const times = ctx.state.failure?.times ?? 0;
  ctx.state = { ...ctx.state, status: 'stopped', failure: { why, times: times + 1 } };
  addNote(ctx, 'exited', { why });
  const seconds = Math.min(10 << Math.min(times, 5), 300);
  setProcessTimer(ctx, 'restart', seconds * 1_000_000, { type: 'START' });
}

/** Adds a note to the trace. `cause` is an earlier event that the note depends on. */
export function addNote<S, Reason extends string>(
  { self, effects }: EventContext<S>,
  reason: Reason,
  data: NoteData<Reason>,
  cause?: EventId,
): void {
  const about = self.slice(self.indexOf('/') + 1);
  effects.push(
    cause === undefined
      ? { kind: 'note', reason, about, data }
      : { kind: 'note', reason, about, data, causes: [cause] },
  );
}

/**
 * Sets a timer, replacing any with the same key. `causes` lists its causes besides the current
 * event.
 */
export function setProcessTimer<S>(
  { effects }: EventContext<S>,
  key: string,
  after: Micros,
  body: { readonly type: string },
  causes: readonly EventId[] = [],
): void {
  effects.push({ kind: 'timer', key, after, body, causes });
}

/** Returns the state of a process before its first start. */
export function createProcessState(epoch: Micros, seed: number): ProcessState {
  return { status: 'stopped', starts: 0, inbox: [], epoch, seed };
}
