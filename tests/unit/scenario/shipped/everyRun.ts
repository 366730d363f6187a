/** Checks that hold for every shipped lesson with any seed. */

import { test } from 'vitest';
import { nightlyUnless } from '../../../support/nightly';
import { getCachedRun, SEEDS, SHIPPED, type ShippedRun } from './shipped';

type Check = (run: ShippedRun) => void;

/** One lesson for each kind of cluster: etcd alone, replicated stores, and Kubernetes. */
const OTHER_SEEDS_IN_CI = ['first-election 7', 'clock-skew 7', 'two-writers 7'];

const checks: Check[] = [];

/** Defines a test for each lesson with its own seed, and adds the check to `testOtherSeeds`. */
export function testEveryRun(title: string, check: Check): void {
  checks.push(check);
  for (const scenario of SHIPPED)
    test(`${scenario.id} ${title}`, () => check(getCachedRun(scenario, scenario.seed)));
}

/** A run gets all checks in one test, so that it is computed once, whichever tests are selected. */
export function testOtherSeeds(): void {
  for (const scenario of SHIPPED)
    for (const seed of SEEDS.filter((other) => other !== scenario.seed)) {
      const options = nightlyUnless(OTHER_SEEDS_IN_CI.includes(`${scenario.id} ${seed}`));
      test(`${scenario.id} passes the same checks with seed ${seed}`, options, () => {
        for (const check of checks) check(getCachedRun(scenario, seed));
      });
    }
}
