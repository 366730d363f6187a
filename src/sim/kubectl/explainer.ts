/**
 * Connects `orrery why` in the terminal to the code that answers it, the explainer. An answer needs
 * the run's earlier events, which the simulation's state does not keep. So src/player, which
 * records them, supplies that code.
 */

import type { ClusterSystem } from '../cluster/contract';
import type { Body, Component, CurrentEvent } from '../kernel/types';

export interface WhyQuestion {
  /** Undefined asks for the list of problems. */
  readonly name: string | undefined;
  readonly namespace: string | undefined;
  readonly lang: 'en' | 'ko';
  /** Whether to test the cause by replaying the run without it. */
  readonly proves: boolean;
}

export interface WhyAnswer {
  readonly text: string;
  readonly exitCode: number;
}

/** The terminal sends this to itself. It arrives with the answer, if there is an explainer. */
export interface WhyBody extends Body {
  readonly type: 'WHY';
  readonly question: WhyQuestion;
  /** Identifies the command that waits for the answer. */
  readonly token: Body;
  readonly answer?: WhyAnswer;
}

/** A `History`, or just the `RunInput` and the component modules of a run that keeps no events. */
export interface ExplainedRun {
  readonly input: unknown;
  readonly modules: unknown;
}

/** Must depend only on the events before `event`, so that a replay gets the same answer. */
type Explainer = (run: ExplainedRun, question: WhyQuestion, event: CurrentEvent) => WhyAnswer;

/** Set by the player, and called only once a run may need the explainer. */
let loader: (() => Promise<Explainer>) | undefined;
let explain: Explainer | undefined;

export function provideExplainer(load: () => Promise<Explainer>): void {
  loader = load;
}

/** Whether a text may call the command `orrery`. `orrery/v1` and `orrery.session` do not count. */
export const mentionsOrrery = (text: string): boolean => /orrery(?![\w./-])/.test(text);

/** Loads the explainer if the text of a run's input may call it. */
export async function loadExplainer(text: string): Promise<void> {
  if (mentionsOrrery(text)) explain ??= await loader?.();
}

/** Returns a system whose terminal receives each `WHY` message with its answer added. */
export function withExplainer(system: ClusterSystem, run: ExplainedRun): ClusterSystem {
  const terminal: Component = {
    react(state, event, ...surroundings) {
      const body = event.body as WhyBody;
      const answer = body.type === 'WHY' && explain?.(run, body.question, event);
      const answered = answer ? { ...event, body: { ...body, answer } } : event;
      return system.components(event.to).react(state, answered, ...surroundings);
    },
  };
  return {
    ...system,
    components: (id) => (id === 'kubectl/kubectl' ? terminal : system.components(id)),
  };
}
