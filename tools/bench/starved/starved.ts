/** Plays the first hour in a browser that gets a fraction of a core, and counts the worker's restarts. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchResults, BenchUsageError } from '../measure';
import { startThrottledServer, UNTHROTTLED } from '../throttledServer';

/** The browser gets one `divisor`th of a core. */
export async function benchStarved(divisor: number, dist = 'dist'): Promise<BenchResults> {
  if (process.platform !== 'linux') throw new BenchUsageError('this benchmark needs Linux');
  if (!(divisor >= 1)) throw new BenchUsageError('usage: starved [6] [--dist FOLDER]');
  if (!existsSync(join(dist, 'index.html')))
    throw new BenchUsageError(`${dist} holds no build. Run "npm run build" first.`);
  const folder = mkdtempSync(join(tmpdir(), 'orrery-starved-'));
  const resultFile = join(folder, 'results.json');
  const server = await startThrottledServer(dist, UNTHROTTLED);
  try {
    // The script that plays the hour needs Playwright's test runner.
    const runner = spawn('npx', ['playwright', 'test', '-c', 'tools/bench/starved'], {
      stdio: ['ignore', process.stderr, process.stderr],
      env: {
        ...process.env,
        ORRERY_BENCH_ADDRESS: server.address,
        ORRERY_BENCH_SHARE: String(1 / divisor),
        ORRERY_BENCH_RESULTS: resultFile,
      },
    });
    const [exitCode] = await once(runner, 'exit');
    if (exitCode !== 0) throw new Error('the hour could not be played to its end');
    return JSON.parse(readFileSync(resultFile, 'utf8'));
  } finally {
    await server.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
