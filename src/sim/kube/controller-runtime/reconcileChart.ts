/**
 * The statechart of one reconcile. A state runs its step, then the guards of its `DONE` transitions
 * choose the next state. Every reconcile starts from the initial state, and no state is stored.
 */

import { assert } from '../../base/kernel/assert';
import { type ChartShape, getChartShape, type TransitionShape } from '../../base/kernel/chartShape';
import { type Chart, setup } from '../../base/kernel/statechart';
import type { SyncContext, SyncTask } from './controller';
import type { GuardResult } from './reconcileRecord';

/** Guards are tried in order. The last transition has no guard. */
type Transitions<T, G> = T | readonly [...{ guard: G; target: T }[], { target: T }];

type ChartDefinition = Chart<unknown, { type: 'DONE' }>['definition'];
type Step<S> = (sync: S) => SyncTask<unknown> | undefined;
type Guards<S> = Readonly<Record<string, (sync: S) => GuardResult>>;

interface ReconcileSpec<S, T extends string, G> {
  readonly id: string;
  /** Names of the controllers that run this statechart. */
  readonly controllers: readonly string[];
  readonly initial: NoInfer<T>;
  /** XState state nodes. The final state `done` is added. */
  readonly states: {
    readonly [State in T]: {
      /** The page folds the states with the same tag into one. A second is for a visit that writes. */
      readonly tags?: string | readonly [usual: string, writing: string];
      readonly on: {
        readonly DONE: Transitions<NoInfer<T> | 'done', NoInfer<keyof G> | 'isNotFound'>;
      };
    };
  };
  /** What each state does. A state without a step only decides. */
  readonly steps: { readonly [State in NoInfer<T>]?: Step<S> };
  /** A guard changes nothing. It returns its answer and the values that decided it. */
  readonly guards: G;
}

export interface ReconcileChart<S = never, T extends string = string, G = Guards<S>>
  extends Pick<ReconcileSpec<S, T, G>, 'id' | 'controllers' | 'guards'> {
  readonly stateNames: readonly T[];
  /** The XState machine. Its context is `{ sync }`. */
  readonly definition: ChartDefinition;
  readonly shape: ChartShape;
  /**
   * Runs one reconcile. `sync` is its working data, or null if the object is not in the cache. The
   * built-in guard `isNotFound` then holds, and must lead from the initial state to `done`.
   */
  readonly run: (ctx: Pick<SyncContext, 'recorder'>, sync: S | null) => SyncTask;
}

/** Like XState's `setup`, this fixes the type of the working data and infers the rest. */
export function setupReconcile<S>() {
  return {
    createMachine: <T extends string, G extends Guards<S>>(spec: ReconcileSpec<S, T, G>) =>
      compileChart(spec),
  };
}

/**
 * Reads the transition table from the XState machine once. Asking XState for every transition would
 * cost more than most reconciles do.
 */
function compileChart<S, T extends string, G extends Guards<S>>(
  spec: ReconcileSpec<S, T, G>,
): ReconcileChart<S, T, G> {
  const { id, controllers, initial, states, steps, guards } = spec;
  const askGuard = (name: string, sync: S | null): GuardResult =>
    name === 'isNotFound' ? { answer: sync === null } : (guards[name] as G[string])(sync as S); // `isNotFound` is asked first
  const definition = setup({
    guards: Object.fromEntries(
      ['isNotFound', ...Object.keys(guards)].map((name) => [
        name,
        ({ context }: { context: unknown }) => askGuard(name, (context as { sync: S }).sync).answer,
      ]),
    ),
  }).createMachine({
    id,
    initial,
    states: { ...states, done: { tags: 'wait', type: 'final' } },
  } as never) as unknown as ChartDefinition; // `ReconcileSpec` has checked the names
  const shape = getChartShape(definition);
  const table = new Map(
    shape.states.map(({ path }) => [
      path,
      shape.transitions.filter(({ source }) => source === path),
    ]),
  );

  const chooseTransition = (
    state: string,
    sync: S | null,
    recorder: SyncContext['recorder'],
  ): TransitionShape => {
    const chosen = table.get(state)?.find(({ id: transition, guard }) => {
      if (guard === null) return true;
      const result = askGuard(guard, sync);
      recorder?.addGuard(guard, transition, result);
      return result.answer;
    });
    assert(chosen !== undefined, 'the last transition of a state has no guard');
    return chosen;
  };

  return {
    id,
    controllers,
    guards,
    stateNames: Object.keys(states) as T[],
    definition,
    shape,
    *run({ recorder }, sync) {
      recorder?.start(id, initial);
      for (let state: string = initial; state !== 'done'; ) {
        const task = sync === null ? undefined : steps[state as T]?.(sync);
        if (task !== undefined) yield* task;
        const transition = chooseTransition(state, sync, recorder);
        recorder?.addTransition(transition.id, transition.target);
        state = transition.target;
      }
    },
  };
}
