import { readdirSync, readFileSync } from 'node:fs';
import type { History } from '../../src/player/history';
import type { BranchOf } from '../../src/player/runs';
import { Runs } from '../../src/player/runs';
import type { Scenario } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import { partsFor } from '../support/parts';

function scenariosIn(folder: string): readonly Scenario[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file) => {
      const parsed = parseScenario(readFileSync(`${folder}/${file}`, 'utf8'));
      if ('problems' in parsed) throw new Error(`${file}: ${JSON.stringify(parsed.problems)}`);
      if (`${parsed.scenario.id}.yaml` !== file) throw new Error(`${file} calls itself otherwise`);
      return parsed.scenario;
    });
}

/** Every scenario that is shipped: what lies in the folder, so that a new one is tested without being listed. */
export const SHIPPED = scenariosIn('public/scenarios');
/** Lessons as they were shipped before they had scenes: that form must go on working. */
export const OLDER = scenariosIn('tests/scenario/older');

/** The seeds that must stay good, beside each scenario's own. */
export const SEEDS = [1, 7, 42];
/** For a test of one lesson with Kubernetes: every day the seed that they have themselves. */
export const KUBE_SEEDS = process.env.ORRERY_FULL === '1' ? SEEDS : [42];
/** Runs of a laboratory or of Kubernetes are long: every day their own seed is run, all by `npm run test:full`. */
export function seedsOf({ seed, cluster }: Scenario): number[] {
  const isLong = cluster.lab !== null || cluster.kube !== null;
  if (isLong && process.env.ORRERY_FULL !== '1') return [seed];
  return [...new Set([...SEEDS, seed])];
}

/** A run with its branches. */
export interface Told {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly history: History;
  readonly branchOf: BranchOf;
}

const known = new WeakMap<Scenario, Map<number, Told>>();

/** They are hundreds of megabytes, which each later collection of garbage would go through; own seeds are asked for again. */
export function forgetOtherSeeds(): void {
  for (const scenario of SHIPPED)
    for (const seed of SEEDS) if (seed !== scenario.seed) known.get(scenario)?.delete(seed);
}

/** The run of a scenario and a seed; all tests of a worker share it. */
export function told(scenario: Scenario, seed: number): Told {
  const bySeed = known.get(scenario) ?? new Map<number, Told>();
  const before = bySeed.get(seed);
  if (before !== undefined) return before;
  const runs = new Runs(scenario, seed, partsFor(scenario.cluster));
  const branchOf: BranchOf = (letter) =>
    letter === undefined
      ? null
      : runs.open(letter === 'A' ? [] : (branch(scenario, letter)?.actions ?? []));
  const one = { scenario, seed, history: runs.open([]), branchOf };
  known.set(scenario, bySeed.set(seed, one));
  return one;
}

function branch({ branches }: Scenario, letter: string) {
  return branches[letter.charCodeAt(0) - 'B'.charCodeAt(0)];
}

/** A, and the letters of the ready-made branches. */
export function lettersOf({ branches }: Scenario): string[] {
  return ['A', 'B', 'C', 'D'].slice(0, branches.length + 1);
}
