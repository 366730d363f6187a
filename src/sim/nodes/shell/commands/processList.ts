/** `ps`, `pgrep` and `pidof`. CPU time, memory and parent PIDs show as 0. */

import { getOwn } from '../../../base/kernel/json';
import { hasMatch } from '../../../base/text/re2';
import { getBaseName } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import { compilePattern } from '../patterns';
import type { Command, Context, Task } from '../state';
import type { ListedProcess, Machine } from '../types';
import { formatDate } from './format';
import { type Options, parseOptions } from './options';

const EXIT_USAGE = 2;
/** Linux truncates a process's name to this many characters. */
const MAX_NAME_CHARS = 15;

const getName = ({ argv }: ListedProcess) => getBaseName(argv[0] ?? '').slice(0, MAX_NAME_CHARS);

/**
 * Returns PID 1, the shell's tasks and the daemons that shells have started, sorted by PID. With
 * the scope `machine`, the host's other processes are included too.
 */
function listProcesses({ run, task, frame }: Context, scope: 'shell' | 'machine'): ListedProcess[] {
  const { mainCommand, processes = [], jobs = [] } = run.machine;
  const getRows = (other: Task): ListedProcess[] => {
    const topFrame = other.frames.at(-1);
    const shellRow = { pid: other.pid, argv: other.argv };
    // A simulated command such as `sleep` runs inside its shell's task. A real one would be a
    // separate process, so it gets an extra row with a new PID.
    const hasTool =
      topFrame?.kind === 'command' &&
      topFrame.argv !== other.argv &&
      // A daemon is listed among the jobs, with its own PID.
      !topFrame.memory.isDaemon &&
      (other === task || topFrame.wait?.kind !== 'children');
    if (!hasTool) return [shellRow];
    const toolArgv = other === task ? frame.argv : topFrame.argv;
    return [shellRow, { pid: run.state.nextPid++, argv: toolArgv }];
  };
  const rows = run.state.tasks
    .filter(({ exitCode, host }) => exitCode === null && host === task.host)
    .flatMap(getRows);
  if (rows[0]?.pid !== 1 && mainCommand !== undefined) rows.unshift({ pid: 1, argv: mainCommand });
  const runningDaemons = jobs.filter(({ exitCode }) => exitCode === null);
  const all = [...rows, ...runningDaemons, ...(scope === 'machine' ? processes : [])];
  const byPid = new Map(all.map((row) => [row.pid, row]));
  return [...byPid.values()].sort((a, b) => a.pid - b.pid);
}

interface Column {
  readonly heading: string;
  readonly width: number;
  readonly align: 'left' | 'right';
  readonly read: (process: ListedProcess) => string;
}

/** BusyBox gives every right-aligned column this width. */
const BUSYBOX_NUMBER_WIDTH = 5;

/** The columns by their names in `ps -o`. */
function getColumns({ user, startedAt: bootedAt }: Machine): Readonly<Record<string, Column>> {
  const getCommand = ({ argv }: ListedProcess) => argv.join(' ');
  const getStart = ({ startedAt = 0 }: ListedProcess) => formatDate('%H:%M', bootedAt + startedAt);
  const userName = user.name ?? (user.uid === 0 ? 'root' : `${user.uid}`);
  return {
    pid: { heading: 'PID', width: 7, align: 'right', read: ({ pid }) => `${pid}` },
    user: { heading: 'USER', width: 8, align: 'left', read: () => userName },
    stat: {
      heading: 'STAT',
      width: 4,
      align: 'left',
      read: ({ isFrozen }) => (isFrozen ? 'T' : 'S'),
    },
    stime: { heading: 'STIME', width: 5, align: 'right', read: getStart },
    comm: { heading: 'COMMAND', width: MAX_NAME_CHARS, align: 'left', read: getName },
    args: { heading: 'COMMAND', width: 27, align: 'left', read: getCommand },
    command: { heading: 'COMMAND', width: 27, align: 'left', read: getCommand },
    cmd: { heading: 'CMD', width: 27, align: 'left', read: getCommand },
  };
}

/** The heading line and the row template of each standard format. `{pid}` inserts a column. */
const FORMATS = {
  busybox: ['PID   USER     TIME  COMMAND', '{pid} {user}  0:00 {args}'],
  user: [
    'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
    '{user} {pid}  0.0  0.0      0     0 ?        {stat} {stime}   0:00 {args}',
  ],
  full: [
    'UID          PID    PPID  C STIME TTY          TIME CMD',
    '{user} {pid}       0  0 {stime} ?        00:00:00 {args}',
  ],
  bsd: ['    PID TTY      STAT   TIME COMMAND', '{pid} ?        {stat}   0:00 {args}'],
  plain: ['    PID TTY          TIME CMD', '{pid} ?        00:00:00 {comm}'],
} as const;

function chooseFormat({ isGnu }: Context, { has }: Options): keyof typeof FORMATS {
  if (!isGnu) return 'busybox';
  if (has('u')) return 'user';
  if (has('f')) return 'full';
  return has('x') ? 'bsd' : 'plain';
}

/** The items of an option that takes a list, separated by commas or blanks. */
const readList = ({ getAll }: Options, option: string): string[] =>
  getAll(option).flatMap((list) => list.split(/[\s,]+/).filter(Boolean));

function selectProcesses(context: Context, options: Options): ListedProcess[] {
  const { has } = options;
  const scope = has('e') || has('a') || has('x') ? 'machine' : 'shell';
  if (!has('p') && !has('C')) return listProcesses(context, scope);
  const pids = readList(options, 'p');
  const names = readList(options, 'C').map((name) => name.slice(0, MAX_NAME_CHARS));
  return listProcesses(context, 'machine').filter(
    (process) => pids.includes(`${process.pid}`) || names.includes(getName(process)),
  );
}

function ps(context: Context): number {
  const { run, isGnu, out } = context;
  // The first word may lack its dash, as in `ps aux`.
  const args = context.args.map((arg, i) => (i === 0 && /^[a-z]/.test(arg) ? `-${arg}` : arg));
  const options = parseOptions(
    { name: 'ps', args },
    'e,A a x u f,F l w H,forest o,format= p,pid= C= no-headers sort=',
  );
  const processes = selectProcesses(context, options);
  // All processes use the same CPU and memory, so sorting by those keeps the order of PIDs.
  const sortKeys = readList(options, 'sort');
  if (sortKeys.some((key) => !/(cpu|mem|rss|^pid)$/.test(key)))
    throw new UnsimulatedError(`ps --sort=${sortKeys}`);
  const columns = getColumns(run.machine);
  const formatCell = (name: string, getText: (column: Column) => string) => {
    const column = getOwn(columns, name);
    if (column === undefined) throw new UnsimulatedError(`ps -o ${name}`);
    const text = getText(column);
    if (column.align === 'left') return text.padEnd(column.width);
    return text.padStart(isGnu ? column.width : BUSYBOX_NUMBER_WIDTH);
  };
  /** The format of `-o`, whose items are `NAME` or `NAME=HEADING`. */
  const buildCustomFormat = (): [heading: string, template: string] => {
    const items = readList(options, 'o').map((item) => item.split('='));
    const headings = items.map(([name = '', title]) =>
      formatCell(name, (column) => title ?? column.heading),
    );
    return [headings.join(' ').trimEnd(), items.map(([name]) => `{${name}}`).join(' ')];
  };
  const [heading, template] = options.has('o')
    ? buildCustomFormat()
    : FORMATS[chooseFormat(context, options)];
  if (heading !== '' && !options.has('no-headers')) out(`${heading}\n`);
  for (const process of processes) {
    const line = template.replace(/\{(\w+)\}/g, (_, name) =>
      formatCell(name, (column) => column.read(process)),
    );
    out(`${line.trimEnd()}\n`);
  }
  return processes.length === 0 ? 1 : 0;
}

/**
 * Returns the host's processes, except those whose command line contains the current command's
 * name: `pgrep` or `pidof` itself, and any shell that was started to run it.
 */
function listOtherProcesses(context: Context): ListedProcess[] {
  // On a machine without a process table, the result would wrongly omit its servers and tunnels, so
  // the command is refused.
  if (context.run.machine.processes === undefined)
    throw new UnsimulatedError(
      `${context.name} on this machine`,
      'it works on the nodes of a kubeadm cluster',
    );
  return listProcesses(context, 'machine').filter(
    ({ argv }) => !argv.join(' ').includes(context.name),
  );
}

function pgrep(context: Context): number {
  const { run, out, err } = context;
  const {
    operands: [text],
    has,
    get,
  } = parseOptions(
    context,
    'f,full a,list-full l,list-name x,exact c,count i,ignore-case n,newest o,oldest d,delimiter=',
  );
  if (text === undefined) throw new CommandError('no matching criteria specified', EXIT_USAGE);
  const pattern = compilePattern(
    (has('i') ? '(?i)' : '') + (has('x') ? `^(${text})$` : text),
    run.charge,
  );
  const matches = listOtherProcesses(context).filter((process) =>
    hasMatch(pattern, has('f') ? process.argv.join(' ') : getName(process), run.charge),
  );
  const oldestFirst = matches.toSorted((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0));
  // `-n` keeps only the newest process, and `-o` the oldest.
  let found = matches;
  if (has('n')) found = oldestFirst.slice(-1);
  else if (has('o')) found = oldestFirst.slice(0, 1);
  const lines = found.map((process) => {
    if (has('a')) return [process.pid, ...process.argv].join(' ');
    return has('l') ? `${process.pid} ${getName(process)}` : `${process.pid}`;
  });
  if (has('c')) out(`${found.length}\n`);
  else if (found.length > 0) out(`${lines.join(get('d') ?? '\n')}\n`);
  else if (!has('f') && text.length > MAX_NAME_CHARS && !/[|[]/.test(text))
    err(
      "pgrep: pattern that searches for process name longer than 15 characters will result in zero matches\nTry `pgrep -f' option to match against the complete command line.\n",
    );
  return found.length === 0 ? 1 : 0;
}

function pidof(context: Context): number {
  const { operands, has } = parseOptions(context, 's');
  const pids = listOtherProcesses(context)
    .filter(
      ({ argv: [path = ''] }) => operands.includes(path) || operands.includes(getBaseName(path)),
    )
    .map(({ pid }) => pid)
    .reverse();
  if (pids.length > 0) context.out(`${has('s') ? pids[0] : pids.join(' ')}\n`);
  return pids.length === 0 ? 1 : 0;
}

export const LIST_COMMANDS: Readonly<Record<string, Command>> = { ps, pgrep, pidof };
