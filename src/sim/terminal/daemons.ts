/** How a command line lists, starts and signals outside processes: daemons, and other lines' jobs. */

import type { Effect, Entities } from '../kernel/types';
import { listHosts } from '../kube-proxy/hostLookup';
import type { KubectlState, OutputChunk } from '../kubectl/types';
import { changeMachine, readKubelet } from '../node/access';
import type { DaemonName } from '../node/types';
import { getBaseName } from '../shell/files';
import { TERMINAL_PID } from '../shell/process';
import type { HostRequest, ListedJob } from '../shell/types';
import type { LineCallback } from './types';

/** A line that has started a daemon with `&` stays this long, so that it shows how the start goes. */
export const START_MICROS = 2_000_000;

/** The process IDs that a running line may still use. */
const RESERVED_PIDS = 100;
const MAX_LOG_CHUNKS = 300;
const KEPT_OLDEST_CHUNKS = 50;
const KEPT_NEWEST_CHUNKS = 150;

/** A new line's first process ID, which lies above those of all running lines and of all daemons. */
export function findFreePid({ commands }: KubectlState, entities: Entities): number {
  const used = [
    ...commands.flatMap(({ job }) => (job ? job.process.nextPid + RESERVED_PIDS : [])),
    ...listHosts(entities).flatMap(({ os }) => os?.daemons.map(({ pid }) => pid) ?? []),
  ];
  return Math.max(TERMINAL_PID, ...used) + 1;
}

/** What shells have started on a host, apart from the tasks of the line `except`. */
export function listJobs(
  { commands }: KubectlState,
  entities: Entities,
  host: string,
  except: number,
): ListedJob[] {
  const daemons = (readKubelet(entities, host)?.os?.daemons ?? [])
    .filter(({ owner }) => owner.kind === 'shell')
    .map(({ pid, argv, hasEnded, exit }) => ({
      pid,
      argv,
      exitCode: hasEnded && exit ? exit.code : null,
    }));
  const tasks = commands
    .flatMap(({ number, job }) => (job && number !== except ? job.process.tasks : []))
    .filter((task) => task.isJob && task.host === host && task.exitCode === null)
    .map(({ pid, argv, frames }) => ({
      pid,
      argv: frames.findLast((frame) => frame.kind === 'command')?.argv ?? argv,
      exitCode: null,
    }));
  return [...daemons, ...tasks.filter((task) => daemons.every(({ pid }) => pid !== task.pid))];
}

/** A signal goes to the line that runs the process as a task, or else to the machine. */
export function toEffect(
  request: HostRequest,
  line: number,
  { state, entities, self }: { state: KubectlState; entities?: Entities | undefined; self: string },
  engine: number | undefined,
): Effect {
  if (request.kind === 'spawn') {
    const { host, pid, argv, cwd, env, stdout, stderr, ignoresHangup } = request;
    // The shell spawns only what `Machine.daemons` lists.
    const program = getBaseName(argv[0] ?? '') as DaemonName;
    const owner = { kind: 'shell', line, stdout, stderr, ignoresHangup } as const;
    const launch = { program, pid, argv, cwd, env, owner };
    return changeMachine(host, [{ kind: 'spawn', launch }], engine);
  }
  const { host, pid, signal } = request;
  const daemons = readKubelet(entities as Entities, host)?.os?.daemons ?? [];
  const other = state.commands.find(
    ({ number, job }) => number !== line && job?.process.tasks.some((task) => task.pid === pid),
  );
  if (other === undefined || daemons.some((daemon) => daemon.pid === pid))
    return changeMachine(host, [{ kind: 'signal', pid, signal }], engine);
  const body: LineCallback = { type: 'FOR_LINE', number: other.number, kill: { pid, signal } };
  return { kind: 'call', to: self, body };
}

/** A log may grow forever, so its line keeps the start and the newest part. */
export function shortenLog(chunks: readonly OutputChunk[]): readonly OutputChunk[] {
  if (chunks.length <= MAX_LOG_CHUNKS) return chunks;
  const gap = { text: 'Orrery: older lines of this log are left out\n', isError: false };
  return [...chunks.slice(0, KEPT_OLDEST_CHUNKS), gap, ...chunks.slice(-KEPT_NEWEST_CHUNKS)];
}
