import { partsOf } from '../components/list';
import { runUntil } from '../kernel/run';
import { compile } from '../scenario/compile';
import { outcomeOf } from '../scenario/outcome';
import { explore, type Report } from '../search/expedition';
import { AskError, type Refusal } from '../search/grammar';
import { type Ask, searchOf } from '../search/question';

/** What a worker does that searches. Fetched with its first such call. */

/** How far an expedition is: runs of the budget, and whether it is shrinking a find. */
export interface Scouted {
  readonly runs: number;
  readonly isShrinking: boolean;
}

/** Milliseconds between two words about progress. */
const QUIET = 100;

export async function scout(
  ask: Ask,
  expedition: number,
  tell: (progress: Scouted) => void,
): Promise<Report | Refusal> {
  let [runs, told] = [0, 0];
  try {
    return await explore(searchOf(ask), expedition, ({ isShrinking }) => {
      if (!isShrinking) runs += 1;
      if (performance.now() - told < QUIET) return;
      told = performance.now();
      tell({ runs, isShrinking });
    });
  } catch (error) {
    if (error instanceof AskError) return error.refusal;
    throw error;
  }
}

/** Nobody waits for more to be offered a path. */
const MOST = { events: 20_000, paths: 20_000 };

/** Paths that can be compared, the short ones first, each with the value that it has when the run is left alone. */
export async function pathsOf(ask: Ask): Promise<readonly (readonly [string, string])[]> {
  const { scenario } = searchOf(ask);
  const parts = await partsOf(scenario.cluster, scenario);
  const { system, world } = compile({ scenario, seed: scenario.seed, actions: [] }, parts);
  const end = runUntil(system, world, { at: scenario.until, step: MOST.events });
  const found: [string, string][] = [];
  const left: [string, unknown][] = Object.entries(
    outcomeOf(end, { cluster: scenario.cluster, parts, cuts: [] }),
  );
  for (const [path, value] of left) {
    if (found.length === MOST.paths) break;
    if (typeof value !== 'object') found.push([path, String(value).slice(0, 40)]);
    // A sentence is parted at its spaces.
    else
      for (const [key, inner] of Object.entries(value ?? {}))
        if (inner !== undefined && /^\S+$/.test(key)) left.push([`${path}.${key}`, inner]);
  }
  return found;
}
