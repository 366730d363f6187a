import { addCause } from '../kernel/effects';
import type { Component, Effect, EntityId, EventId, Micros, Occurrence } from '../kernel/types';
import type { ApiRefused, ApiRequest } from './api';

/** What all processes of the control plane and of its nodes have in common: they run, stop, freeze and start again. */

export interface ProcessState {
  readonly status: 'running' | 'stopped' | 'paused';
  /** The instant of the calendar at which the run began, in microseconds since 1970 UTC. */
  readonly epoch: Micros;
  /** Of the run: what it draws is drawn under its own id. */
  readonly seed: number;
  /** How often it has started; a stream of draws begins anew with each. */
  readonly starts: number;
  /** What arrived while it was paused, oldest first. */
  readonly inbox: readonly Occurrence[];
}

/** The working copy of one reaction: `state` is replaced, never changed. */
export interface Turn<S> {
  readonly now: Micros;
  readonly event: Occurrence;
  /** The process itself. */
  readonly self: EntityId;
  state: S;
  readonly effects: Effect[];
}

interface Rules<S extends ProcessState> {
  /** Memory is lost when a process ends; this is what it begins with: its configuration, and what a disk has kept. */
  fresh(state: S): S;
  start(turn: Turn<S>): void;
  /** An input of the running process: a message, one of its timers, or something that is done to it. */
  hear(turn: Turn<S>): void;
  /** Its machine closes its connections; the state is still the old one. */
  close?(turn: Turn<S>): void;
}

/** A process that ends by itself is started again by the kubelet of its machine; the first time at once. */
const RESTART = 1_000_000;

export function processOf<S extends ProcessState>(rules: Rules<S>): Component<S> {
  const end = (turn: Turn<S>) => {
    rules.close?.(turn);
    turn.effects.push({ kind: 'cancelAll' });
    turn.state = { ...rules.fresh(turn.state), status: 'stopped', inbox: [] };
  };
  const live = (turn: Turn<S>) => {
    const { type } = turn.event.body;
    const { status } = turn.state;
    if (type === 'START') {
      if (status !== 'stopped') return;
      turn.state = { ...rules.fresh(turn.state), status: 'running', starts: turn.state.starts + 1 };
      rules.start(turn);
    } else if (type === 'STOP') {
      // Whoever is stopped by hand stays so, even if it was about to start again.
      if (status === 'stopped') turn.effects.push({ kind: 'cancel', key: 'restart' });
      else end(turn);
    } else if (type === 'PAUSE') {
      if (status === 'running') turn.state = { ...turn.state, status: 'paused' };
    } else if (status === 'running' && type === 'EXIT') {
      end(turn);
      wake(turn, 'restart', RESTART, { type: 'START' });
    } else if (status === 'running') rules.hear(turn);
    else if (status === 'stopped') refuse(turn);
    else turn.state = { ...turn.state, inbox: [...turn.state.inbox, turn.event] };
  };
  return {
    react(state, event) {
      const turn: Turn<S> = { now: event.at, event, self: event.to, state, effects: [] };
      if (event.body.type !== 'RESUME') {
        live(turn);
        return [turn.state, turn.effects];
      }
      if (state.status !== 'paused') return [state, []];
      turn.state = { ...state, status: 'running', inbox: [] };
      // What has piled up is handled in its order, now.
      let next = turn;
      for (const held of state.inbox) {
        next = { ...next, event: held };
        const { length } = next.effects;
        live(next);
        addCause(next.effects, length, held.id);
      }
      return [next.state, turn.effects];
    },
  };
}

/** Nobody listens any more: the machine refuses the connection at once. */
function refuse<S>(turn: Turn<S>): void {
  const { event } = turn;
  if (event.kind !== 'message') return;
  note(turn, 'dropped', { reason: 'stopped', message: event.body.type });
  if (event.body.type !== 'ApiRequest' && event.body.type !== 'ApiDial') return;
  const { id = '' } = event.body as Partial<ApiRequest>;
  const body: ApiRefused = { type: 'ApiRefused', id };
  turn.effects.push({ kind: 'send', to: event.from, body });
}

/** The process ends, by its own will, with everything that it remembers. */
export function exit<S>(turn: Turn<S>, why: string): void {
  note(turn, 'exited', { why });
  wake(turn, 'exit', 0, { type: 'EXIT' });
}

export interface Failing extends ProcessState {
  /** Why it does not start, and how often in a row; null = it did. */
  readonly failure: { readonly why: string; readonly times: number } | null;
}

/** CrashLoopBackOff: 10 s, doubled up to 5 min (pkg/kubelet/kubelet.go). */
export function failToStart<S extends Failing>(turn: Turn<S>, why: string): void {
  const times = turn.state.failure?.times ?? 0;
  turn.state = { ...turn.state, status: 'stopped', failure: { why, times: times + 1 } };
  note(turn, 'exited', { why });
  const seconds = Math.min(10 << Math.min(times, 5), 300);
  wake(turn, 'restart', seconds * 1_000_000, { type: 'START' });
}

/** A reason in the trace; `cause` = an earlier event that it rests on. */
export function note<S>(
  { self, effects }: Turn<S>,
  reason: string,
  data: Readonly<Record<string, unknown>>,
  cause?: EventId,
): void {
  const told = { kind: 'note', reason, about: self.slice(self.indexOf('/') + 1), data } as const;
  effects.push(cause === undefined ? told : { ...told, causes: [cause] });
}

/** Sets a timer of the process; one of the same name is replaced. `causes` = what it is due to besides this event. */
export function wake<S>(
  { effects }: Turn<S>,
  key: string,
  after: Micros,
  body: { readonly type: string },
  causes: readonly EventId[] = [],
): void {
  effects.push({ kind: 'timer', key, after, body, causes });
}
