/**
 * Measures the CPU time of the shop's failure table against that of its 42 cells as separate runs.
 *
 * Most of the time goes to the lost node's row, which waits six simulated minutes.
 */

import { readFileSync } from 'node:fs';
import { listCellActions } from '../../src/diagnosis/failures/cellActions';
import { FailureTable } from '../../src/diagnosis/failures/failureTable';
import { createTableInput } from '../../src/diagnosis/failures/tableInput';
import { type Cell, CHECKS, COLUMNS } from '../../src/diagnosis/failures/types';
import { createHistory, type History } from '../../src/player/history';
import type { RunInput } from '../../src/scenario/format/types';
import { parseScenario } from '../../src/scenario/read/yaml';
import { SECOND } from '../../src/sim/base/kernel/time';
import { type BenchResults, BenchUsageError, roundTo } from './measure';

export const SHOP = 'public/examples/try-cluster.yaml';
const CELLS = CHECKS.flatMap((check) => COLUMNS.map((column) => ({ check, column })));

export async function benchFailures(instanceCount: number): Promise<BenchResults> {
  const input = await createShopInput(instanceCount);
  // The first table compiles the code.
  const runs = await listCellRuns(await createShopTable(input), CELLS);
  const together = await measureCpuMillis(async () => {
    const table = await createShopTable(input);
    for (const cell of CELLS) await table.getResult(cell);
  });
  const separate = await measureCpuMillis(async () => {
    for (const run of runs) await play(run);
  });
  return {
    'the table: CPU ms': roundTo(together, 0),
    '42 separate runs: CPU ms': roundTo(separate, 0),
    ratio: roundTo(together / separate, 2),
  };
}

export async function createShopInput(instanceCount: number): Promise<RunInput> {
  const parsed = parseScenario(readFileSync(SHOP, 'utf8'));
  if (!('scenario' in parsed)) throw new BenchUsageError('try-cluster is not a valid scenario');
  const { scenario } = parsed;
  const own = await play({ scenario, seed: scenario.seed, actions: [] });
  return createTableInput(own, own.endAt, instanceCount);
}

export async function createShopTable(input: RunInput): Promise<FailureTable> {
  const { poster } = input.scenario;
  const outageAt = 'at' in poster ? poster.at : 0;
  return new FailureTable(await play({ ...input, now: outageAt }), outageAt, 1);
}

/** Returns each cell as a separate run, which ends as soon as the cell is known. */
export async function listCellRuns(
  table: FailureTable,
  cells: readonly Cell[],
): Promise<RunInput[]> {
  const { input, plan } = table;
  const runs: RunInput[] = [];
  for (const cell of cells) {
    const result = await table.getResult(cell);
    const until = plan.checkAt + ('seconds' in result ? result.seconds * SECOND : 0);
    const actions = listCellActions(plan, cell);
    runs.push({ ...input, scenario: { ...input.scenario, until }, actions });
  }
  return runs;
}

async function play(input: RunInput): Promise<History> {
  const history = await createHistory(input);
  history.complete();
  return history;
}

async function measureCpuMillis(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}
