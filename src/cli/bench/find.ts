import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { usableCores } from '../find/crew';
import { type Figures, rounded } from './measure';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
/** Numbers of cores that this process may use; of `0-7,12` the ends of each range will do. */
const CORES =
  spawnSync('taskset', ['-cp', String(process.pid)], { encoding: 'utf8' })
    .stdout?.split(':')[1]
    ?.match(/\d+/g) ?? [];

/**
 * `npm run bench -- find [BUDGET]`: one process against two shards side by side, one worker each. Here it is wall time
 * that counts, with the start of the processes in it, so the machine needs two idle cores. Each process is held to one
 * of them where `taskset` can do that: left free, a single one optimises and collects on the other, and is two machines.
 */
export async function benchFind(budget: string): Promise<Figures> {
  // With nothing to find every expedition uses all its runs.
  const hopeless = ['broken-promise', '--budget', budget];
  const [one, two] = [await inShards(hopeless, 1), await inShards(hopeless, 2)];
  const hopeful = ['two-leaders', '--budget', '2000'];
  const [alone, shared] = [await inShards(hopeful, 1), await inShards(hopeful, 2)];
  return {
    cores: usableCores(),
    'a core for each process': CORES.length > 1 ? 'yes' : 'no: taskset is missing',
    'runs, one process': one.runs,
    'runs, two shards': two.runs,
    'one process, s': rounded(one.seconds),
    'two shards, s': rounded(two.seconds),
    'two shards / one process': rounded(two.seconds / one.seconds, 3),
    'finds, one process': alone.finds.length,
    'finds, two shards': shared.finds.length,
    'the same finds': alone.finds.join() === shared.finds.join() ? 'yes' : 'no',
  };
}

/** Until the last of them has ended; `finds` are their lines, sorted. */
async function inShards(args: readonly string[], shards: number) {
  const command = [
    '--import',
    'tsx',
    'src/cli/run.ts',
    'find',
    ...args,
    '--workers',
    '1',
    '--json',
  ];
  const begun = performance.now();
  const said = await Promise.all(
    Array.from({ length: shards }, (_, shard) => {
      const held = CORES.length > 1 ? ['taskset', '-c', String(CORES[shard])] : [];
      const [program = '', ...words] = [
        ...held,
        process.execPath,
        ...command,
        '--shard',
        `${shard}/${shards}`,
      ];
      return promisify(execFile)(program, words, { cwd: ROOT });
    }),
  );
  const seconds = (performance.now() - begun) / 1_000;
  const lines = said.map(({ stdout }) => stdout.trim().split('\n'));
  return {
    seconds,
    runs: lines.reduce((sum, own) => sum + JSON.parse(own.at(-1) ?? '').runs, 0),
    finds: lines.flatMap((own) => own.slice(0, -1)).sort(),
  };
}
