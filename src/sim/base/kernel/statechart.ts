/**
 * Runs XState's statecharts inside the simulation; no other file knows how. They are transitioned
 * as pure functions through one inert scope. XState's public `transition()` builds an actor for
 * each call, which costs twice as much (a test checks that both agree).
 */
import {
  type AnyActorScope,
  type AnyStateMachine,
  assign,
  createActor,
  createMachine,
  type StateValue,
  type setup as XStateSetup,
} from 'xstate';
import { AssertionError, assert } from './assert';
import type { Effect } from './types';

export { assign };

/**
 * A minimal version of XState's `setup`, for statecharts that only change state. The real one also
 * provides every kind of action, and so bundles the actor code that no statechart here may use.
 */
export const setup = (({ schemas: _schemas, types: _types, ...implementations }: SetupOptions) => ({
  createMachine: (config: object) => createMachine(config as never, implementations as never),
})) as unknown as typeof XStateSetup;
interface SetupOptions {
  readonly schemas?: unknown;
  readonly types?: unknown;
}

/** The stored part of a statechart: its active states and its context. */
export interface ChartState<C> {
  readonly value: StateValue;
  readonly context: C;
}
interface ChartEvent {
  readonly type: string;
}

/** A statechart as pure functions. */
export interface Chart<C, E extends ChartEvent> {
  readonly definition: AnyStateMachine;
  start(input: unknown): readonly [ChartState<C>, readonly Effect[]];
  transition(state: ChartState<C>, event: E): readonly [ChartState<C>, readonly Effect[]];
  /** Whether the chart would take a transition for this event now. */
  can(state: ChartState<C>, event: E): boolean;
  /**
   * Returns the ID of the transition that the chart would take (see `formatTransitionId`); '' =
   * none.
   */
  getTransitionId(state: ChartState<C>, event: E): string;
  /** Evaluates a named guard. The simulation's guards read only the context. */
  evaluateGuard(guard: string, state: ChartState<C>): boolean;
}

/**
 * Compiles a statechart. Throws immediately if it uses features that the simulation does not allow.
 */
export function createChart<C, E extends ChartEvent>(definition: AnyStateMachine): Chart<C, E> {
  assert(
    Object.keys(definition.implementations.actors).length === 0,
    'a simulation machine invokes no actors',
  );
  const collected: CollectedAction[] = [];
  const scope = createInertScope(definition, collected);
  const run = (work: () => Snapshot): readonly [ChartState<C>, readonly Effect[]] => {
    collected.length = 0;
    const { value, context } = work();
    // XState's general signature loses the statechart's context type.
    return [{ value, context: context as C }, collected.flatMap(toEffect)];
  };
  return {
    definition,
    start: (input) => run(() => definition.getInitialSnapshot(scope, input)),
    transition: (state, event) =>
      run(() => definition.transition(resolveSnapshot(definition, state), event, scope)),
    can: (state, event) => resolveSnapshot(definition, state).can(event),
    getTransitionId: (state, event) => {
      const [first] = definition.getTransitionData(resolveSnapshot(definition, state), event) ?? [];
      if (first === undefined) return '';
      const { source } = first;
      const alternatives = source.transitions.get(first.eventType) ?? [];
      return formatTransitionId(source.path, first.eventType, alternatives.indexOf(first));
    },
    evaluateGuard: (guard, { context }) => {
      const check = definition.implementations.guards[guard];
      assert(typeof check === 'function', `the statechart has a guard ${guard}`);
      // Guards of simulation statecharts read only the context.
      return (check as (args: { context: unknown }) => boolean)({ context });
    },
  };
}

/** Formats source, event and index among the alternatives, as in `follower:TIMER_FIRED:0`. */
export function formatTransitionId(
  source: readonly string[],
  event: string,
  position: number,
): string {
  return `${source.join('.')}:${event}:${position}`;
}

/** Returns a cached next-state function for a chart without context. */
export function memoizeTransitions<S extends string, T extends string>({
  transition,
}: Chart<unknown, { readonly type: T }>): (state: S, type: T) => S {
  const cache = new Map<string, S>();
  return (state, type) => {
    const key = `${state} ${type}`;
    let next = cache.get(key);
    if (next === undefined) {
      const [after] = transition({ value: state, context: {} }, { type });
      next = after.value as S; // `S` is the chart's state type
      cache.set(key, next);
    }
    return next;
  };
}

type Snapshot = ReturnType<AnyStateMachine['transition']>;

function resolveSnapshot(definition: AnyStateMachine, state: ChartState<unknown>): Snapshot {
  return definition.resolveState({ value: state.value, context: state.context });
}

interface CollectedAction {
  readonly type: string;
  readonly params: unknown;
}

/** Creates a scope that never runs anything. Its executor only collects actions. */
function createInertScope(
  definition: AnyStateMachine,
  collected: CollectedAction[],
): AnyActorScope {
  const actor = createActor(definition);
  return {
    self: actor,
    defer: () => {},
    id: '',
    logger: () => {},
    sessionId: '',
    stopChild: () => {},
    system: actor.system,
    emit: () => {},
    actionExecutor: (action) => {
      collected.push({ type: action.type, params: action.params });
    },
  };
}

/**
 * Converts a statechart action to effects. Delays in simulation statecharts are in microseconds.
 */
function toEffect({ type, params }: CollectedAction): Effect[] {
  // The parameter shapes are XState's own (actions/raise.ts, actions/cancel.ts) or those of our
  // `send` and `note` actions.
  const args = (params ?? {}) as Record<string, unknown>;
  switch (type) {
    case 'xstate.raise': {
      const { id, delay, event } = args as {
        id?: string;
        delay?: number;
        event: { type: string };
      };
      if (delay === undefined) return [];
      return [{ kind: 'timer', key: id ?? event.type, after: delay, body: event }];
    }
    case 'xstate.cancel':
      return [{ kind: 'cancel', key: String(args.sendId) }];
    case 'send':
      return [{ kind: 'send', to: String(args.to), body: args.body as { type: string } }];
    case 'note':
      return [
        {
          kind: 'note',
          reason: String(args.reason),
          about: String(args.about),
          data: (args.data ?? {}) as Record<string, unknown>,
        },
      ];
    default:
      throw new AssertionError(`a simulation machine has no action ${type}`);
  }
}
