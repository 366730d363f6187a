/** Adds start, stop, pause and resume to a protocol's node process. */

import type { Body, Component, CurrentEvent, Effect, Micros } from '../../base/kernel/types';
import type { FireBody, NodeProcess, Reaction } from './protocol';

/** A node's process state around its protocol state. */
export interface ProcessState<S> {
  readonly status: 'running' | 'stopped' | 'paused';
  readonly inner: S;
  /** Events that arrived while the process was paused, oldest first. */
  readonly inbox: readonly CurrentEvent[];
}

export type LifecycleBody =
  | { readonly type: 'START' }
  | { readonly type: 'STOP' }
  | { readonly type: 'PAUSE' }
  | { readonly type: 'RESUME' }
  | FireBody;

export function createStoppedProcess<S>(inner: S): ProcessState<S> {
  return { status: 'stopped', inner, inbox: [] };
}

/**
 * Wraps a protocol's process as a component. A stopped node drops its events, and a paused one
 * queues them.
 */
export function withLifecycle<S>(process: NodeProcess<S>): Component<ProcessState<S>> {
  return {
    react(state, event) {
      switch (event.body.type) {
        case 'START':
          return state.status === 'stopped'
            ? toRunningState(state, process.start(state.inner, event))
            : [state, []];
        case 'STOP':
          return stopProcess(process, state, event);
        case 'PAUSE':
          return state.status === 'running' ? [{ ...state, status: 'paused' }, []] : [state, []];
        case 'RESUME':
          return resumeProcess(process, state, event);
        case 'FIRE':
          return fireManualEvent(process, state, event);
        case 'UNREACHABLE':
          // These protocols rely on their own timeouts.
          return [state, []];
        default:
          return deliverEvent(process, state, event);
      }
    },
  };
}

function deliverEvent<S>(
  process: NodeProcess<S>,
  state: ProcessState<S>,
  event: CurrentEvent,
): Reaction<ProcessState<S>> {
  if (state.status === 'paused') return [{ ...state, inbox: [...state.inbox, event] }, []];
  if (state.status === 'stopped')
    return [state, event.kind === 'message' ? [createDroppedNote(event)] : []];
  return toRunningState(state, process.react(state.inner, event, event.body));
}

/** Events can be fired only on a running process. */
function fireManualEvent<S>(
  process: NodeProcess<S>,
  state: ProcessState<S>,
  event: CurrentEvent,
): Reaction<ProcessState<S>> {
  if (state.status !== 'running' || process.fire === undefined) return [state, []];
  // The cast is safe: only the cluster creates bodies of this type.
  return toRunningState(state, process.fire(state.inner, event, event.body as FireBody));
}

function createDroppedNote({ to, body }: CurrentEvent): Effect {
  const data = { reason: 'stopped', message: body.type };
  return { kind: 'note', reason: 'dropped', about: to, data };
}

function toRunningState<S>(
  state: ProcessState<S>,
  [inner, effects]: Reaction<S>,
): Reaction<ProcessState<S>> {
  if (inner === state.inner && state.status === 'running') return [state, effects];
  return [{ status: 'running', inner, inbox: state.inbox }, effects];
}

function stopProcess<S>(
  process: NodeProcess<S>,
  state: ProcessState<S>,
  event: CurrentEvent,
): Reaction<ProcessState<S>> {
  if (state.status === 'stopped') return [state, []];
  const inner = process.crash(state.inner, event);
  return [createStoppedProcess(inner), [{ kind: 'cancelAll' }]];
}

/** A resumed process handles its queued events in order. */
function resumeProcess<S>(
  process: NodeProcess<S>,
  state: ProcessState<S>,
  event: CurrentEvent,
): Reaction<ProcessState<S>> {
  if (state.status !== 'paused') return [state, []];
  let current: ProcessState<S> = { ...state, status: 'running', inbox: [] };
  const effects: Effect[] = [];
  for (const queued of state.inbox) {
    // A queued event is handled at the current time, not at its arrival time.
    const [next, more] = deliverEvent(process, current, { ...queued, at: event.at, id: event.id });
    current = next;
    effects.push(...more);
  }
  return [current, effects];
}

export function createTimer(key: string, delay: Micros, body: Body): Effect {
  return { kind: 'timer', key, after: delay, body };
}
