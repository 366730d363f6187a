/** Benchmark of sharding the run search. */

import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { countUsableCores } from '../../src/cli/find/workerPool';
import { type BenchResults, roundTo } from './measure';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/**
 * The ids of the cores that this process may use. For `0-7,12`, the ends of each range are enough.
 */
const CORES =
  spawnSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' })
    .stdout?.split(':')[1]
    ?.match(/\d+/g) ?? [];

/**
 * `npm run bench -- find [BUDGET]` compares one process with two parallel shards, each with one
 * worker. It measures wall time including process startup, so it needs two idle cores. Each process
 * is pinned to one core if `taskset` is available; otherwise a single process would use the second
 * core for JIT compilation and garbage collection.
 */
export async function benchFind(budget: string): Promise<BenchResults> {
  // The first call after a change bundles the sources, which is not part of the search.
  spawnSync(process.execPath, ['bin/orrery.js', '--version'], { cwd: ROOT });
  // With nothing to find, every batch uses its full budget.
  const unsatisfiableArgs = ['broken-promise', '--budget', budget];
  const [singleProcess, twoShards] = [
    await runInShards(unsatisfiableArgs, 1),
    await runInShards(unsatisfiableArgs, 2),
  ];
  const satisfiableArgs = ['two-leaders', '--budget', '2000'];
  const [singleMatches, shardedMatches] = [
    await runInShards(satisfiableArgs, 1),
    await runInShards(satisfiableArgs, 2),
  ];
  return {
    cores: countUsableCores(),
    'a core for each process': CORES.length > 1 ? 'yes' : 'no: taskset is missing',
    'runs, one process': singleProcess.runs,
    'runs, two shards': twoShards.runs,
    'one process, s': roundTo(singleProcess.seconds),
    'two shards, s': roundTo(twoShards.seconds),
    'two shards / one process': roundTo(twoShards.seconds / singleProcess.seconds, 3),
    'finds, one process': singleMatches.matches.length,
    'finds, two shards': shardedMatches.matches.length,
    'the same finds': singleMatches.matches.join() === shardedMatches.matches.join() ? 'yes' : 'no',
  };
}

/** Waits for all shards. `matches` holds their sorted match lines. */
async function runInShards(args: readonly string[], shards: number) {
  const command = ['bin/orrery.js', 'find', ...args, '--workers', '1', '--json'];
  const startedAt = performance.now();
  const outputs = await Promise.all(
    Array.from({ length: shards }, (_, shard) => {
      const pinning = CORES.length > 1 ? ['taskset', '-c', String(CORES[shard])] : [];
      const [program = '', ...programArgs] = [
        ...pinning,
        process.execPath,
        ...command,
        '--shard',
        `${shard}/${shards}`,
      ];
      return promisify(execFile)(program, programArgs, { cwd: ROOT });
    }),
  );
  const seconds = (performance.now() - startedAt) / 1_000;
  const lines = outputs.map(({ stdout }) => stdout.trim().split('\n'));
  return {
    seconds,
    runs: lines.reduce((sum, shardLines) => sum + JSON.parse(shardLines.at(-1) ?? '').runs, 0),
    matches: lines.flatMap((shardLines) => shardLines.slice(0, -1)).sort(),
  };
}
