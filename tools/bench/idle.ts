/**
 * Compares an idle minute, and the failure table's row that waits six of them, with a baseline.
 *
 * Both sides take turns in one process, and the result is the median ratio of their CPU times. In
 * the shop, the users' requests are about a quarter of the simulation's work. The rest is mostly
 * Raft's heartbeats and the renewals of Leases, and no single function stands out in a profile.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cell, COLUMNS } from '../../src/diagnosis/failures/types';
import type { RunInput } from '../../src/scenario/format/types';
import type { Micros } from '../../src/sim/base/kernel/types';
import { checkOutSources } from './compare';
import { createShopInput, createShopTable, listCellRuns, SHOP } from './failures';
import type { BenchResults } from './measure';
import { compareIdle, formatComparison, openRun, startRun, type TimedPair } from './timedRun';

/** The last commit before idle minutes were optimized. */
const BASELINE = '13bb670b';
const CLUSTERS = { shop: SHOP, playground: 'public/examples/playground.yaml' };
const MINUTES_PER_RUN = 4;

interface Options {
  readonly runs: number;
  /** A checkout to compare with, instead of a new one of the baseline. */
  readonly root?: string | undefined;
}

export async function benchIdle({ runs, root }: Options): Promise<BenchResults> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-idle-'));
  try {
    const other = root ?? checkOutSources(BASELINE, join(folder, 'source'));
    const otherName = root ?? BASELINE;
    const results: Record<string, number> = {};
    for (const [name, file] of Object.entries(CLUSTERS)) {
      const [before, after] = [await openRun(other, file), await openRun('.', file)];
      const minutes = compareIdle(before, after, MINUTES_PER_RUN * runs);
      Object.assign(results, formatComparison(`the ${name}'s idle minute`, otherName, minutes));
    }
    const rows = await compareLostNodeRows(other, runs);
    return { ...results, ...formatComparison("the lost node's row", otherName, rows) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The sides take turns run by run. A first row warms the code up. */
async function compareLostNodeRows(root: string, rows: number): Promise<TimedPair[]> {
  const table = await createShopTable(await createShopInput(1));
  const cells = COLUMNS.map((column): Cell => ({ check: 'lost-node', column }));
  const inputs = await listCellRuns(table, cells);
  const pairs: TimedPair[] = [];
  for (let row = 0; row <= rows; row += 1) {
    const pair = { baseline: 0, current: 0 };
    for (const input of inputs) {
      const sides = [['baseline', root] as const, ['current', '.'] as const];
      for (const [side, checkout] of row % 2 === 1 ? sides : sides.toReversed())
        pair[side] += await timeRun(checkout, input, table.plan.outageAt);
    }
    pairs.push(pair);
  }
  return pairs.slice(1);
}

/**
 * Returns a run's CPU seconds from `since` on. The baseline has no failure table, so both sides play
 * a cell as an ordinary run.
 */
async function timeRun(root: string, input: RunInput, since: Micros): Promise<number> {
  const run = await startRun(root, input);
  run.advanceBy(since);
  return run.advanceBy(input.scenario.until - since);
}
