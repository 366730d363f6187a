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
  start(input: unknown): ChartState<C>;
  transition(state: ChartState<C>, event: E): ChartState<C>;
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
  const scope = createInertScope(definition);
  // XState's general signature loses the statechart's context type.
  const toState = ({ value, context }: Snapshot): ChartState<C> => ({
    value,
    context: context as C,
  });
  return {
    definition,
    start: (input) => toState(definition.getInitialSnapshot(scope, input)),
    transition: (state, event) =>
      toState(definition.transition(resolveSnapshot(definition, state), event, scope)),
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
      const after = transition({ value: state, context: {} }, { type });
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

/**
 * Creates a scope that never runs anything. XState resolves `assign` itself, so an action that
 * reaches the executor would have an effect, which only a component may have.
 */
function createInertScope(definition: AnyStateMachine): AnyActorScope {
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
    actionExecutor: ({ type }) => {
      throw new AssertionError(`a simulation machine has no action ${type}`);
    },
  };
}
