import { parseArgs } from 'node:util';
import { benchCap } from './bench/cap';
import { benchChecker } from './bench/checker';
import { benchEtcd } from './bench/etcd';
import { benchCluster, benchRollout } from './bench/kubernetes';
import { benchLink } from './bench/link';
import type { Figures } from './bench/measure';
import { benchRaft, machineSpeed } from './bench/raft';
import { benchSeek } from './bench/seek';
import type { Io } from './io';

interface Asked {
  /** What to measure of it; nothing = everything. */
  readonly names: readonly string[];
  readonly runs: number;
  readonly dist?: string;
}

/**
 * `npm run bench -- NAME [--json]`: measures; asserts nothing. `open [SCENARIO…] [--runs N] [--dist FOLDER]` measures
 * some scenarios only, more or less often, and without building the page first.
 */
const BENCHES: Readonly<Record<string, (asked: Asked) => Figures | Promise<Figures>>> = {
  raft: benchRaft,
  // In the process, then on the page; only the latter needs Vite and a browser.
  seek: async () => ({
    ...(await machineSpeed()),
    ...(await benchSeek()),
    ...(await (await import('./bench/branches')).benchBranches()),
  }),
  cluster: benchCluster,
  rollout: ({ names: [nodes = 200, pods = 2_000] }) => benchRollout(Number(nodes), Number(pods)),
  apiserver: async () => (await import('./bench/apiserver')).benchApiServer(),
  scheduler: async () => (await import('./bench/scheduler')).benchScheduler(),
  cap: benchCap,
  etcd: benchEtcd,
  link: benchLink,
  find: async ({ names: [budget = '30000'] }) => (await import('./bench/find')).benchFind(budget),
  checker: benchChecker,
  memory: async (asked) => (await import('./bench/memory')).benchMemory(asked),
  // Loaded for itself: the others need neither Vite nor a browser.
  frames: async () => (await import('./bench/frames')).benchFrames(),
  board: async (asked) => (await import('./bench/board')).benchBoard(asked),
  dump: async (asked) => (await import('./bench/dump')).benchDump(asked),
  class: async (asked) => (await import('./bench/class')).benchClass(asked),
  open: async (asked) => (await import('./bench/open')).benchOpen(asked),
};

export async function bench(args: readonly string[], io: Io): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      json: { type: 'boolean', default: false },
      runs: { type: 'string', default: '5' },
      dist: { type: 'string' },
    },
  });
  const [name = '', ...names] = positionals;
  const runs = Number(values.runs);
  const measure = Object.hasOwn(BENCHES, name) ? BENCHES[name] : undefined;
  if (measure === undefined || !(runs >= 1)) {
    io.err(`usage: npm run bench -- ${Object.keys(BENCHES).join('|')} [--json]\n`);
    return 2;
  }
  const figures = await measure({
    names,
    runs,
    ...(values.dist !== undefined && { dist: values.dist }),
  });
  const lines = Object.entries(figures).map(([what, value]) => `${what.padEnd(34)} ${value}`);
  io.out(
    values.json ? `${JSON.stringify({ bench: name, ...figures })}\n` : `${lines.join('\n')}\n`,
  );
  return 0;
}
