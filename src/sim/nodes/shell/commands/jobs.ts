/**
 * Job control: `jobs`, `wait`, `kill`, `disown` and `nohup`. Also starts daemons: programs such as
 * etcd that the simulated host (the "machine") runs outside the shell, and that can outlive the
 * command line that started them.
 */

import { getBaseName } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import type { Command, Context, Descriptor, Job, Outcome, Run, Task } from '../state';
import {
  findTask,
  getEnv,
  haveEnded,
  openFile,
  parseSignal,
  print,
  reap,
  SIGNALS,
  sendSignal,
  signalGroup,
  writeShellError,
} from '../tasks';
import type { Machine, OutputTarget } from '../types';
import { parseOptions } from './options';

const INIT_PID = 1;
const EXIT_USAGE = 2;
/** The width of the state's column in the output of `jobs`. */
const STATE_WIDTH = 24;

/**
 * Returns a sleep of one microsecond. The machine handles the spawn and signal requests in
 * `run.hostRequests` only while the shell is paused.
 */
const waitForMachine = ({ machine }: Run) => ({ kind: 'sleep', until: machine.now + 1 }) as const;

function toOutputTarget(fd: Descriptor | undefined, host: string): OutputTarget {
  if (fd?.kind === 'stdout' || fd?.kind === 'stderr') return fd.kind;
  if (fd?.kind === 'file' && fd.host === host) return { path: fd.path };
  return fd?.kind === 'file' || fd?.kind === 'writer' ? 'pipe' : 'null';
}

/**
 * Requests that the machine run the current command as a daemon. The shell waits for the daemon to
 * exit, unless the command is the last of a background job and does not write to a pipe. In that
 * case the daemon is detached, and keeps running after the command line ends.
 */
export function startDaemon({ run, task, frame }: Context, isLastInTask: boolean): Outcome {
  const { host, cwd } = task;
  const stdout = toOutputTarget(task.fds[1], host);
  const stderr = toOutputTarget(task.fds[2], host);
  const isDetached = task.isJob && isLastInTask && stdout !== 'pipe' && stderr !== 'pipe';
  // As with exec, the last command of a subshell takes over its PID.
  const pid = isLastInTask && task.parent !== 0 ? task.pid : run.state.nextPid++;
  // The machine replies with this ID when the program ends.
  const id = isDetached ? null : run.state.nextId++;
  const process = { pid, argv: frame.argv, cwd, env: getEnv(task, frame), stdout, stderr };
  run.hostRequests.push({
    kind: 'spawn',
    host,
    id,
    ignoresHangup: task.traps.HUP === '',
    ...process,
  });
  // A file descriptor saves the file's previous content, which the shell restores if the command
  // line is stopped. The daemon now owns these files, so the saved content is dropped.
  for (const [number, fd] of Object.entries(task.fds))
    if (fd.kind === 'file')
      task.fds = { ...task.fds, [number]: { kind: 'file', host: fd.host, path: fd.path } };
  if (id !== null) return { kind: 'reply', id };
  const [main] = run.state.tasks;
  const job = main?.jobs.find((other) => other.pid === pid);
  if (job) print(run, 'stderr', `[${job.number}] ${pid}\n`);
  return waitForMachine(run);
}

/** The exit code of a daemon or a task: null while it runs, and 0 if it is no longer known. */
function getExitCode(machine: Machine, pid: number, task?: Task): number | null {
  const known = machine.jobs?.find((job) => job.pid === pid) ?? task;
  return known === undefined ? 0 : known.exitCode;
}

const SIGNAL_STATES: Readonly<Record<number, string>> = {
  [SIGNALS.HUP]: 'Hangup',
  [SIGNALS.INT]: 'Interrupt',
  [SIGNALS.KILL]: 'Killed',
  [SIGNALS.TERM]: 'Terminated',
};

/** A process that a signal ends exits with this plus the signal's number. */
const SIGNAL_EXIT_BASE = 128;

function describeJobState(exitCode: number | null): string {
  if (exitCode === null) return 'Running';
  if (exitCode === 0) return 'Done';
  return SIGNAL_STATES[exitCode - SIGNAL_EXIT_BASE] ?? `Exit ${exitCode}`;
}

/** Bash marks the current job with `+` and the previous one with `-`. */
function getJobMark(job: Job, jobs: readonly Job[]): string {
  if (job === jobs.at(-1)) return '+';
  return job === jobs.at(-2) ? '-' : ' ';
}

function formatJob(
  job: Job,
  jobs: readonly Job[],
  exitCode: number | null,
  showsPid = false,
): string {
  const pid = showsPid ? job.pid : '';
  const state = describeJobState(exitCode).padEnd(STATE_WIDTH);
  const command = exitCode === null ? `${job.text} &` : job.text;
  return `[${job.number}]${getJobMark(job, jobs)} ${pid} ${state}${command}\n`;
}

/**
 * Returns the `lines` that Bash prints before a prompt for daemons that have exited, such as
 * `[1]+ Done`, and the `jobs` that are still running.
 */
export function collectEndedJobs(jobs: readonly Job[], machine: Machine) {
  const ended = machine.jobs?.filter(({ exitCode }) => exitCode !== null) ?? [];
  const lines = jobs.flatMap((job) => {
    const { exitCode } = ended.find(({ pid }) => pid === job.pid) ?? {};
    return exitCode === undefined ? [] : formatJob(job, jobs, exitCode);
  });
  return { lines, jobs: jobs.filter(({ pid }) => getExitCode(machine, pid) === null) };
}

/**
 * Returns the jobs that match a job spec: `%2`, `%%`, `%+`, `%-`, `%name` or `%?text`. `name` is
 * the spec without its leading `%`.
 */
function listMatchingJobs(jobs: readonly Job[], name: string): Job[] {
  if (name === '' || name === '%' || name === '+') return jobs.slice(-1);
  // With only one job, the previous job is the current one.
  if (name === '-') return jobs.slice(-2).slice(0, 1);
  if (/^\d+$/.test(name)) return jobs.filter(({ number }) => number === Number(name));
  if (name.startsWith('?')) return jobs.filter(({ text }) => text.includes(name.slice(1)));
  return jobs.filter(({ text }) => text.startsWith(name));
}

function findJob({ jobs }: Task, spec: string): Job {
  const name = spec.replace(/^%/, '');
  const [job, second] = listMatchingJobs(jobs, name);
  if (second !== undefined) throw new CommandError(`${name}: ambiguous job spec`);
  if (job === undefined) throw new CommandError(`${spec === '%' ? 'current' : spec}: no such job`);
  return job;
}

const toPid = (task: Task, operand: string) =>
  operand.startsWith('%') ? findJob(task, operand).pid : Number(operand);

function jobs(context: Context): number {
  const { run, task, out } = context;
  const { has, operands } = parseOptions(context, 'l p r');
  const getCode = ({ pid }: Job) => getExitCode(run.machine, pid, findTask(run, pid));
  const chosen = operands.length > 0 ? operands.map((spec) => findJob(task, spec)) : task.jobs;
  const listed = chosen.filter((job) => !has('r') || getCode(job) === null);
  for (const job of listed)
    out(has('p') ? `${job.pid}\n` : formatJob(job, task.jobs, getCode(job), has('l')));
  // A finished job is removed from the job table once it has been listed.
  task.jobs = task.jobs.filter((job) => getCode(job) === null || !listed.includes(job));
  return 0;
}

function disown(context: Context): number {
  const { task } = context;
  const { has, operands } = parseOptions(context, 'a h');
  const specs = operands.length > 0 ? operands : ['%'];
  const pids = has('a') ? task.jobs.map(({ pid }) => pid) : specs.map((spec) => toPid(task, spec));
  // With -h, the jobs stay in the table.
  if (!has('h')) task.jobs = task.jobs.filter(({ pid }) => !pids.includes(pid));
  return 0;
}

/** How often `wait` checks whether a daemon has exited. */
const POLL_MICROS = 1_000_000;
const EXIT_UNKNOWN_PID = 127;

function wait({ run, task, args }: Context): Outcome {
  if (args.some((arg) => !/^(\d+$|%)/.test(arg)))
    throw new UnsimulatedError(`wait ${args.join(' ')}`);
  const childPids = run.state.tasks
    .filter(({ parent }) => parent === task.pid)
    .map(({ pid }) => pid);
  const jobPids = task.jobs.filter(({ shell }) => shell === task.pid).map(({ pid }) => pid);
  const waitablePids = [...new Set([...childPids, ...jobPids])];
  const pids =
    args.length === 0
      ? waitablePids
      : args.map((arg) => toPid(task, arg)).filter((pid) => waitablePids.includes(pid));
  if (!haveEnded(run, pids)) return { kind: 'children', pids };
  const daemonCodes = pids.map((pid) => run.machine.jobs?.find((job) => job.pid === pid)?.exitCode);
  if (daemonCodes.includes(null)) return { kind: 'sleep', until: run.machine.now + POLL_MICROS };
  const taskCodes = pids.map((pid) => (findTask(run, pid) ? reap(run, pid) : 0));
  task.jobs = task.jobs.filter(({ pid }) => !pids.includes(pid));
  if (args.length === 0) return 0;
  return daemonCodes.at(-1) ?? taskCodes.at(-1) ?? EXIT_UNKNOWN_PID;
}

const isBeingSpawned = ({ hostRequests }: Run, pid: number) =>
  hostRequests.some((request) => request.kind === 'spawn' && request.pid === pid);

/** Reads `-s NAME`, `-NAME` or no signal at all, and the operands after it. */
function parseKillArguments(args: readonly string[]): {
  name: string;
  operands: readonly string[];
} {
  const [first = '', second = ''] = args;
  if (first === '-s') return { name: second.replace(/^-/, ''), operands: args.slice(2) };
  if (first.startsWith('-')) return { name: first.slice(1), operands: args.slice(1) };
  return { name: 'TERM', operands: args };
}

function kill(context: Context): Outcome {
  const { run, task, frame } = context;
  // `kill` is called a second time after `waitForMachine`, and then only returns the saved status.
  if (frame.wait !== null) return Number(frame.memory.status);
  const { name, operands } = parseKillArguments(context.args);
  const signal = parseSignal(name);
  if (signal === undefined && name !== '0') throw new UnsimulatedError(`kill -${name}`);
  if (operands.length === 0)
    throw new CommandError('usage: kill [-s sigspec | -signum | -sigspec] pid ...', EXIT_USAGE);
  const { processes = [], jobs: daemons = [] } = run.machine;
  const requestsBefore = run.hostRequests.length;
  const missing: number[] = [];
  for (const operand of operands) {
    const isPidOrJob = /^([1-9]\d*$|%)/.test(operand);
    if (!isPidOrJob) throw new UnsimulatedError(`kill ${operand}`);
    const pid = toPid(task, operand);
    const target = findTask(run, pid);
    const process = processes.find((other) => other.pid === pid);
    // On the terminal's machines, signaling init or sshd is refused, because the terminal could not
    // reach a machine without them.
    if (run.hosts && (pid === INIT_PID || getBaseName(process?.argv[0] ?? '') === 'sshd'))
      throw new UnsimulatedError(`kill ${operand}`, 'use reboot');
    const runsOutsideShell =
      process !== undefined || daemons.some((job) => job.pid === pid && job.exitCode === null);
    const isRunning = pid === INIT_PID || runsOutsideShell || target?.exitCode === null;
    if (!isRunning) {
      missing.push(pid);
      continue;
    }
    // Signal 0 only tests for the process. KILL does not reach init (pid_namespaces(7)).
    if (signal === undefined || (pid === INIT_PID && signal === 'KILL')) continue;
    if (runsOutsideShell || isBeingSpawned(run, pid))
      run.hostRequests.push({ kind: 'signal', host: task.host, pid, signal });
    // A running process that is neither a daemon nor one of the shell's tasks must be PID 1.
    else if (target === undefined) run.signalsToMain.push(signal);
    else if (operand.startsWith('%')) signalGroup(run, pid, signal);
    else sendSignal(run, target, signal);
  }
  for (const pid of missing) writeShellError(run, task, `kill: (${pid}) - No such process`);
  context.memory.status = missing.length > 0 ? 1 : 0;
  return run.hostRequests.length > requestsBefore ? waitForMachine(run) : context.memory.status;
}

/**
 * Runs a command. Output is redirected to nohup.out only if the command is a daemon. Any other
 * command keeps printing to the terminal.
 */
function nohup(context: Context): Outcome {
  const { run, task, args, err } = context;
  const outcome = context.replace(args);
  if (!args.some((arg) => run.machine.daemons?.includes(getBaseName(arg)))) return outcome;
  const [stdoutOnScreen, stderrOnScreen] = [task.fds[1], task.fds[2]].map(
    (fd) => fd?.kind === 'stdout' || fd?.kind === 'stderr',
  );
  if (stdoutOnScreen) err("nohup: ignoring input and appending output to 'nohup.out'\n");
  else if (stderrOnScreen) err('nohup: ignoring input and redirecting stderr to stdout\n');
  const redirectedStdout = stdoutOnScreen ? undefined : task.fds[1];
  const isAppended = true;
  const output = redirectedStdout ?? openFile(run, context.resolve('nohup.out'), isAppended);
  // Inserts a frame below the command's on the task's stack, to restore the original file
  // descriptors when the command ends.
  task.frames.splice(-1, 0, { kind: 'redirects', fds: task.fds });
  task.fds = { ...task.fds, 1: output, ...(stderrOnScreen && { 2: output }) };
  if (task.isJob) task.traps = { ...task.traps, HUP: '' };
  return outcome;
}

export const JOB_BUILTINS: Readonly<Record<string, Command>> = { disown, jobs, wait };
export const JOB_TOOLS: Readonly<Record<string, Command>> = { kill, nohup };
