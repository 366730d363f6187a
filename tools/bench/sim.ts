/** Benchmark of `orrery sim` as a whole process. */

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { type BenchResults, roundTo } from './measure';

const DEFAULT_FILE = 'tests/unit/cli/limits/rollout-100-nodes.yaml';
const COMMAND = 'bin/orrery.js';
const USAGE_FD = 3;

/** Makes the process report its own use of resources when it exits. */
const REPORT_USAGE = `
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
if (isMainThread)
  process.on('exit', () => writeSync(${USAGE_FD}, JSON.stringify(process.resourceUsage())));`;

/** Runs a scenario file with the command of the checkout in `root`. Exit code 0 means that the run finished. */
export function benchSim(file = DEFAULT_FILE, root = '.'): BenchResults {
  // The first call after a change compiles the sources, which is not part of the run.
  spawnSync(process.execPath, [COMMAND, 'sim', 'first-election'], { cwd: root });
  const preload = `data:text/javascript,${encodeURIComponent(REPORT_USAGE)}`;
  const { status, output } = spawnSync(
    process.execPath,
    ['--import', preload, COMMAND, 'sim', resolve(file)],
    { cwd: root, stdio: ['ignore', 'ignore', 'ignore', 'pipe'], encoding: 'utf8' },
  );
  const report = output[USAGE_FD];
  if (status === null || !report) throw new Error(`orrery sim crashed on ${file}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(report);
  return {
    'exit code': String(status),
    'CPU s': roundTo((usage.userCPUTime + usage.systemCPUTime) / 1_000_000, 1),
    'peak memory: MiB': roundTo(usage.maxRSS / 1024, 0),
  };
}
