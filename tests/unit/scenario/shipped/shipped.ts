/** The shipped scenarios and their cached runs, shared by many tests. */

import type { BranchLookup } from '../../../../src/player/branchCache';
import { BranchCache } from '../../../../src/player/branchCache';
import type { History } from '../../../../src/player/history';
import type { Scenario } from '../../../../src/scenario/format/types';
import { computeLessonFacts, type LessonFacts } from '../../../../tools/build/lessonFacts';
import { getComponentModules } from '../../../support/components';
import { parseScenarioFolder } from '../../../support/parsedScenarios';

function readScenarios(folder: string): readonly Scenario[] {
  return parseScenarioFolder(folder).map(({ file, scenario }) => {
    if (`${scenario.id}.yaml` !== file) throw new Error(`${file} calls itself otherwise`);
    return scenario;
  });
}

/**
 * Every shipped scenario. They are read from the folder, so a new one is tested without being
 * listed.
 */
export const SHIPPED = readScenarios('public/scenarios');
/** Lessons in the older format without scenes, which must keep working. */
export const OLDER_LESSONS = readScenarios('tests/unit/scenario/older');

/** The seeds that every scenario must work with, besides its own. */
export const SEEDS = [1, 7, 42];

const isLong = ({ lab, kube }: Scenario['cluster']) => lab !== null || kube !== null;

/** A run with its branches. */
export interface ShippedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly history: History;
  readonly branchOf: BranchLookup;
  /** Computes further branches, reusing the events that they share with `history`. */
  readonly runs: BranchCache;
}

const runCache = new WeakMap<Scenario, Map<number, ShippedRun>>();

/** The latest long runs with a seed other than their own. All of them would not fit in memory. */
const extraRuns: ShippedRun[] = [];
const MAX_EXTRA_RUNS = 4;

/** The runs take hundreds of megabytes, which every later garbage collection would scan. */
export function evictShippedRuns(): void {
  for (const scenario of SHIPPED) runCache.delete(scenario);
  extraRuns.length = 0;
}

/** Gets the run of a scenario and a seed. All tests of a worker share it. */
export function getCachedRun(scenario: Scenario, seed: number): ShippedRun {
  const bySeed = runCache.get(scenario) ?? new Map<number, ShippedRun>();
  const cached = bySeed.get(seed);
  if (cached !== undefined) return cached;
  const runs = new BranchCache(scenario, seed, getComponentModules(scenario.cluster));
  const branchOf: BranchLookup = (letter) =>
    letter === undefined
      ? null
      : runs.getComplete(letter === 'A' ? [] : (findBranch(scenario, letter)?.actions ?? []));
  const run = { scenario, seed, history: runs.getComplete([]), branchOf, runs };
  runCache.set(scenario, bySeed.set(seed, run));
  if (seed !== scenario.seed && isLong(scenario.cluster)) extraRuns.push(run);
  for (const old of extraRuns.splice(0, extraRuns.length - MAX_EXTRA_RUNS))
    runCache.get(old.scenario)?.delete(old.seed);
  return run;
}

const factsCache = new WeakMap<Scenario, Promise<LessonFacts>>();

/** Gets what a lesson takes from the run with its own seed, including commands and attempts. */
export function getCachedFacts(scenario: Scenario): Promise<LessonFacts> {
  const { history, branchOf } = getCachedRun(scenario, scenario.seed);
  const facts = factsCache.get(scenario) ?? computeLessonFacts(scenario, history, branchOf);
  factsCache.set(scenario, facts);
  return facts;
}

function findBranch({ branches }: Scenario, letter: string) {
  return branches[letter.charCodeAt(0) - 'B'.charCodeAt(0)];
}

/** Lists A and the letters of the scenario's predefined branches. */
export function getBranchLetters({ branches }: Scenario): string[] {
  return ['A', 'B', 'C', 'D'].slice(0, branches.length + 1);
}
