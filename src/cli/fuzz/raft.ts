import type { RaftWitness, Violation } from '../../components/etcd/raft/invariants';
import { partsOf } from '../../components/list';
import { runUntil } from '../../kernel/run';
import { ModelError } from '../../kernel/step';
import { compile } from '../../scenario/compile';
import { randomScenario, type SwitchedOff, type Wires } from './world';

/** What a random world has shown. */
interface WorldResult {
  readonly seed: number;
  readonly events: number;
  /** Model time of the first violation in microseconds; null when there was none. */
  readonly brokenAt: number | null;
  readonly violations: readonly Violation[];
  /** An assertion or a bound that stopped the run. */
  readonly failure: string | null;
  readonly leaders: number;
}

/** Plays one world to its end, or to the first broken invariant; they are checked after every event. */
export async function playWorld(
  seed: number,
  off: SwitchedOff,
  wires?: Wires,
): Promise<WorldResult> {
  const scenario = randomScenario(seed, off, wires);
  const { system, world } = compile(
    { scenario, seed, actions: [] },
    await partsOf(scenario.cluster),
  );
  let events = 0;
  let witness = world.witness as RaftWitness;
  let brokenAt: number | null = null;
  let failure: string | null = null;
  try {
    runUntil(
      system,
      world,
      { at: scenario.until, when: () => brokenAt !== null },
      (event, after) => {
        events += 1;
        witness = after.witness as RaftWitness;
        if (witness.violations.length > 0 && brokenAt === null) brokenAt = event.at;
      },
    );
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    failure = `event ${error.event.id} (${error.event.body.type}): ${error.message}`;
  }
  return {
    seed,
    events,
    brokenAt,
    violations: witness.violations,
    failure,
    leaders: Object.keys(witness.leaders).length,
  };
}
