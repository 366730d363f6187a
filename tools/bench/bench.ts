/** The `npm run bench` command. */

import { parseArgs } from 'node:util';
import type { Io } from '../../src/cli/io';
import { benchCap } from './cap';
import { benchChecker } from './checker';
import { benchCompare } from './compare';
import { benchEtcd } from './etcd';
import { benchBatching, benchCluster, benchRollout, benchScale } from './kubernetes';
import { benchLink } from './link';
import { type BenchResults, BenchUsageError } from './measure';
import { benchRaft, measureComputerSpeed } from './raft';
import { benchSeek } from './seek';
import { benchSim } from './sim';

interface BenchOptions {
  /** Arguments of the benchmark; empty means all defaults. */
  readonly names: readonly string[];
  readonly runs: number;
  /** A folder with an existing build of the page. */
  readonly dist?: string;
  /** A checkout whose sources are measured instead of the working tree. */
  readonly root?: string;
  readonly io: Io;
}

/**
 * `npm run bench -- NAME [--json]` measures but asserts nothing. `open [SCENARIO…] [--runs N]
 * [--dist FOLDER]` selects the scenarios and the number of runs, and uses an existing build.
 */
const BENCHMARKS: Readonly<
  Record<string, (options: BenchOptions) => BenchResults | Promise<BenchResults>>
> = {
  raft: benchRaft,
  // Measures in Node, then in the page; only the latter needs Vite and a browser.
  seek: async () => ({
    ...(await measureComputerSpeed()),
    ...(await benchSeek()),
    ...(await (await import('./branches')).benchBranches()),
  }),
  cluster: benchCluster,
  rollout: ({ names: [nodes = 200, pods = 2_000] }) => benchRollout(Number(nodes), Number(pods)),
  batching: ({ names: [nodes = 30, pods = 300], runs }) =>
    benchBatching(Number(nodes), Number(pods), runs),
  scale: ({ names: [nodes = 20, pods = 200] }) => benchScale(Number(nodes), Number(pods)),
  events: async () => (await import('./events')).benchEvents(),
  apiserver: async () => (await import('./apiserver')).benchApiServer(),
  scheduler: async () => (await import('./scheduler')).benchScheduler(),
  why: async ({ names: [name = 'two-nodes'], root }) =>
    (await import('./why')).benchWhy(name, root),
  failures: async ({ names: [instances = '1'] }) =>
    (await import('./failures')).benchFailures(Number(instances)),
  load: async (options) => (await import('./load')).benchLoad(options),
  idle: async (options) => (await import('./idle')).benchIdle(options),
  cap: benchCap,
  etcd: benchEtcd,
  link: benchLink,
  find: async ({ names: [budget = '30000'] }) => (await import('./find')).benchFind(budget),
  grade: async ({ names: [count = '200', ...labs] }) =>
    (await import('./grade')).benchGrade(Number(count), labs),
  checker: benchChecker,
  sim: ({ names: [file], root }) => benchSim(file, root),
  memory: async (options) => (await import('./memory')).benchMemory(options),
  // Imported lazily, because the other benchmarks need neither Vite nor a browser.
  frames: async ({ dist }) => (await import('./frames')).benchFrames(dist),
  dials: async (options) => (await import('./dials')).benchDials(options),
  experiments: async (options) => (await import('./experiments')).benchExperiments(options),
  notes: async (options) => (await import('./notes')).benchNotes(options),
  board: async (options) => (await import('./board')).benchBoard(options),
  dump: async (options) => (await import('./dump')).benchDump(options),
  class: async (options) => (await import('./class')).benchClass(options),
  open: async (options) => (await import('./open')).benchOpen(options),
  'old-links': async (options) => (await import('./oldLinks')).benchOldLinks(options),
  answer: async (options) => (await import('./answer')).benchAnswer(options),
  'own-app': async (options) => (await import('./ownApp')).benchOwnApp(options),
  'large-app': async ({ names: [pods = 500], ...options }) =>
    (await import('./ownApp')).benchLargeApp(Number(pods), options),
  'app-size': async ({ names: [pods = 500] }) =>
    (await import('./appSize')).benchAppSize(Number(pods)),
  touch: async (options) => (await import('./touch')).benchTouch(options),
  opening: async (options) => (await import('./opening')).benchOpening(options),
  comparison: async (options) => (await import('./comparison')).benchComparison(options),
  difference: async ({ names: [workloads = 100], root }) =>
    (await import('./difference')).benchDifference(Number(workloads), root),
  calm: async (options) => (await import('./calm')).benchCalm(options),
  oncall: async (options) => (await import('./oncall')).benchOnCall(options),
  starved: async ({ names: [divisor = 6], dist }) =>
    (await import('./starved/starved')).benchStarved(Number(divisor), dist),
  levels: async ({ dist }) => (await import('./levels')).benchLevels(dist),
  console: async ({ dist }) => (await import('./response')).benchConsole(dist),
  reload: async ({ dist, runs, names: [pods = '60', seconds = '1800'] }) =>
    (await import('./reload')).benchReload(Number(pods), Number(seconds), runs, dist),
  'far-seek': async ({ dist }) => (await import('./response')).benchFarSeek(dist),
  start: async ({ names: [commit = 'HEAD~'] }) => (await import('./start')).benchStart(commit),
  compare: ({ names: [commit = '', ...benchmarks], runs, io }) =>
    benchCompare({
      commit,
      benchmarks,
      knownNames: Object.keys(BENCHMARKS).filter((name) => name !== 'compare'),
      rounds: runs,
      onProgress: (message) => io.err(`${message}\n`),
    }),
};

export async function runBenchCommand(args: readonly string[], io: Io): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      json: { type: 'boolean', default: false },
      runs: { type: 'string' },
      dist: { type: 'string' },
      root: { type: 'string' },
    },
  });
  const [name = '', ...names] = positionals;
  const runs = Number(values.runs ?? (name === 'compare' ? 2 : 5));
  const measure = Object.hasOwn(BENCHMARKS, name) ? BENCHMARKS[name] : undefined;
  if (measure === undefined || !(runs >= 1)) {
    io.err(`usage: npm run bench -- ${Object.keys(BENCHMARKS).join('|')} [--json]\n`);
    return 2;
  }
  let results: BenchResults;
  try {
    results = await measure({ ...values, names, runs, io });
  } catch (error) {
    if (!(error instanceof BenchUsageError)) throw error;
    io.err(`${error.message}\n`);
    return 2;
  }
  const width = Math.max(34, ...Object.keys(results).map((metric) => metric.length));
  const lines = Object.entries(results).map(
    ([metric, value]) => `${metric.padEnd(width)} ${value}`,
  );
  io.out(
    values.json ? `${JSON.stringify({ bench: name, ...results })}\n` : `${lines.join('\n')}\n`,
  );
  return 0;
}
