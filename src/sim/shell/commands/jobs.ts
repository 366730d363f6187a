/** Job control, and the programs that a machine of the terminal runs beyond the line that starts them. */

import { getBaseName } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import type { Descriptor, Job, Run, Task } from '../state';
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
import type { Command, Context, Outcome } from './context';
import { parseOptions } from './options';

/** The machine handles a request after the event, so only the next one sees its effect. */
const waitForMachine = ({ machine }: Run) => ({ kind: 'sleep', until: machine.now + 1 }) as const;

function toTarget(fd: Descriptor | undefined, host: string): OutputTarget {
  if (fd?.kind === 'stdout' || fd?.kind === 'stderr') return fd.kind;
  if (fd?.kind === 'file' && fd.host === host) return { path: fd.path };
  return fd?.kind === 'file' || fd?.kind === 'writer' ? 'pipe' : 'null';
}

/** `isLast`: nothing follows in the task. Such a job, unless it writes to a pipe, outlives its line. */
export function startDaemon({ run, task, frame }: Context, isLast: boolean): Outcome {
  const { host, cwd } = task;
  const [stdout, stderr] = [toTarget(task.fds[1], host), toTarget(task.fds[2], host)];
  const isDetached = task.isJob && isLast && stdout !== 'pipe' && stderr !== 'pipe';
  const pid = isLast && task.parent !== 0 ? task.pid : run.state.nextPid++;
  const id = isDetached ? null : run.state.nextId++;
  const process = { pid, argv: frame.argv, cwd, env: getEnv(task, frame), stdout, stderr };
  run.hostRequests.push({
    kind: 'spawn',
    host,
    id,
    ignoresHangup: task.traps.HUP === '',
    ...process,
  });
  // From here on the files are the program's, and a line that is stopped leaves them alone.
  for (const [number, fd] of Object.entries(task.fds))
    if (fd.kind === 'file')
      task.fds = { ...task.fds, [number]: { kind: 'file', host: fd.host, path: fd.path } };
  if (id !== null) return { kind: 'reply', id };
  const [main] = run.state.tasks;
  const job = main?.jobs.find((other) => other.pid === pid);
  if (job) print(run, 'stderr', `[${job.number}] ${pid}\n`);
  return waitForMachine(run);
}

/** Null while it runs. */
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

function formatJob(job: Job, jobs: readonly Job[], code: number | null, showsPid = false): string {
  const mark = job === jobs.at(-1) ? '+' : job === jobs.at(-2) ? '-' : ' ';
  const state =
    code === null ? 'Running' : code === 0 ? 'Done' : (SIGNAL_STATES[code - 128] ?? `Exit ${code}`);
  return `[${job.number}]${mark} ${showsPid ? job.pid : ''} ${state.padEnd(24)}${job.text}${code === null ? ' &' : ''}\n`;
}

/** What Bash says before a prompt about the daemons that have ended, and the jobs that remain. */
export function collectEndedJobs(jobs: readonly Job[], machine: Machine) {
  const ended = machine.jobs?.filter(({ exitCode }) => exitCode !== null) ?? [];
  const lines = jobs.flatMap((job) => {
    const { exitCode } = ended.find(({ pid }) => pid === job.pid) ?? {};
    return exitCode === undefined ? [] : formatJob(job, jobs, exitCode);
  });
  return { lines, jobs: jobs.filter(({ pid }) => getExitCode(machine, pid) === null) };
}

/** Takes `%2`, `%%`, `%+`, `%-`, `%name` and `%?text`. */
function findJob({ jobs }: Task, spec: string): Job {
  const name = spec.replace(/^%/, '');
  const matches = /^[%+-]?$/.test(name)
    ? jobs.slice(name === '-' ? -2 : -1).slice(0, 1)
    : jobs.filter(({ number, text }) =>
        /^\d+$/.test(name)
          ? number === Number(name)
          : name.startsWith('?')
            ? text.includes(name.slice(1))
            : text.startsWith(name),
      );
  const [job, second] = matches;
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
  task.jobs = task.jobs.filter((job) => getCode(job) === null || !listed.includes(job));
  return 0;
}

function disown(context: Context): number {
  const { task } = context;
  const { has, operands } = parseOptions(context, 'a h');
  const pids = has('a')
    ? null
    : (operands.length > 0 ? operands : ['%']).map((it) => toPid(task, it));
  if (!has('h')) task.jobs = task.jobs.filter(({ pid }) => pids !== null && !pids.includes(pid));
  return 0;
}

const POLL_MICROS = 1_000_000;

function wait({ run, task, args }: Context): Outcome {
  if (args.some((arg) => !/^(\d+$|%)/.test(arg)))
    throw new UnsimulatedError(`wait ${args.join(' ')}`);
  const children = run.state.tasks
    .filter(({ parent }) => parent === task.pid)
    .map(({ pid }) => pid);
  const earlier = task.jobs.filter(({ shell }) => shell === task.pid).map(({ pid }) => pid);
  const all = [...new Set([...children, ...earlier])];
  const pids =
    args.length === 0
      ? all
      : args.map((arg) => toPid(task, arg)).filter((pid) => all.includes(pid));
  if (!haveEnded(run, pids)) return { kind: 'children', pids };
  const outside = pids.map((pid) => run.machine.jobs?.find((job) => job.pid === pid)?.exitCode);
  if (outside.includes(null)) return { kind: 'sleep', until: run.machine.now + POLL_MICROS };
  const codes = pids.map((pid) => (findTask(run, pid) ? reap(run, pid) : 0));
  task.jobs = task.jobs.filter(({ pid }) => !pids.includes(pid));
  return args.length === 0 ? 0 : (outside.at(-1) ?? codes.at(-1) ?? 127);
}

const isSpawned = ({ hostRequests }: Run, pid: number) =>
  hostRequests.some((request) => request.kind === 'spawn' && request.pid === pid);

function kill(context: Context): Outcome {
  const { run, task, args, frame } = context;
  if (frame.wait !== null) return Number(frame.memory.status);
  const count = args[0] === '-s' ? 2 : Number(args[0]?.startsWith('-') ?? false);
  const name = count === 0 ? 'TERM' : (args[count - 1] ?? '').replace(/^-/, '');
  const signal = parseSignal(name);
  if (signal === undefined && name !== '0') throw new UnsimulatedError(`kill -${name}`);
  if (args.length <= count)
    throw new CommandError('usage: kill [-s sigspec | -signum | -sigspec] pid ...', 2);
  const { processes = [], jobs: others = [] } = run.machine;
  const requests = run.hostRequests.length;
  const missing: number[] = [];
  for (const operand of args.slice(count)) {
    if (!/^([1-9]\d*$|%)/.test(operand)) throw new UnsimulatedError(`kill ${operand}`);
    const pid = toPid(task, operand);
    const target = findTask(run, pid);
    const process = processes.find((other) => other.pid === pid);
    if (run.hosts && (pid === 1 || getBaseName(process?.argv[0] ?? '') === 'sshd'))
      throw new UnsimulatedError(`kill ${operand}`, 'use reboot');
    const isOutside =
      process !== undefined || others.some((job) => job.pid === pid && job.exitCode === null);
    if (pid !== 1 && !isOutside && target?.exitCode !== null) missing.push(pid);
    // pid_namespaces(7): not even KILL reaches init from inside its namespace.
    else if (signal === undefined || (pid === 1 && signal === 'KILL')) continue;
    else if (isOutside || isSpawned(run, pid))
      run.hostRequests.push({ kind: 'signal', host: task.host, pid, signal });
    else if (target === undefined) run.signalsToMain.push(signal);
    else if (operand.startsWith('%')) signalGroup(run, pid, signal);
    else sendSignal(run, target, signal);
  }
  for (const pid of missing) writeShellError(run, task, `kill: (${pid}) - No such process`);
  context.memory.status = Number(missing.length > 0);
  return run.hostRequests.length > requests ? waitForMachine(run) : context.memory.status;
}

/** Only a daemon's output goes to nohup.out. That of a tool stays on the screen. */
function nohup(context: Context): Outcome {
  const { run, task, args, err } = context;
  const outcome = context.replace(args);
  if (!args.some((arg) => run.machine.daemons?.includes(getBaseName(arg)))) return outcome;
  const isShown = (number: number) => /^std/.test(task.fds[number]?.kind ?? '');
  if (isShown(1)) err("nohup: ignoring input and appending output to 'nohup.out'\n");
  else if (isShown(2)) err('nohup: ignoring input and redirecting stderr to stdout\n');
  const output = (!isShown(1) && task.fds[1]) || openFile(run, context.resolve('nohup.out'), true);
  task.frames.splice(-1, 0, { kind: 'redirects', fds: task.fds });
  task.fds = { ...task.fds, 1: output, ...(isShown(2) && { 2: output }) };
  if (task.isJob) task.traps = { ...task.traps, HUP: '' };
  return outcome;
}

export const JOB_BUILTINS: Readonly<Record<string, Command>> = { disown, jobs, wait };
export const JOB_TOOLS: Readonly<Record<string, Command>> = { kill, nohup };
