/** `ps`, `pgrep` and `pidof`. CPU time, memory and parent PIDs show as 0. */

import { hasMatch } from '../../apiserver/cel/re2';
import { getBaseName } from '../files';
import { CommandError, getOwn, UnsimulatedError } from '../limits';
import { compilePattern } from '../patterns';
import type { Task } from '../state';
import type { ListedProcess, Machine } from '../types';
import type { Command, Context } from './context';
import { formatDate } from './format';
import { parseOptions } from './options';

/** The kernel keeps this much of a process's name. */
const MAX_NAME_CHARS = 15;

const getName = ({ argv }: ListedProcess) => getBaseName(argv[0] ?? '').slice(0, MAX_NAME_CHARS);

/** PID 1 and the tasks of this process, with or without the machine's other processes. */
function listProcesses({ run, task, frame }: Context, includesOthers: boolean): ListedProcess[] {
  const { mainCommand, processes = [], jobs = [] } = run.machine;
  const getRows = (other: Task): ListedProcess[] => {
    const top = other.frames.at(-1);
    const own = { pid: other.pid, argv: other.argv };
    // A tool runs inside its shell's task, where a real one has a process of its own.
    const hasTool =
      top?.kind === 'command' &&
      top.argv !== other.argv &&
      (other === task || top.wait?.kind !== 'children');
    return hasTool
      ? [own, { pid: run.state.nextPid++, argv: other === task ? frame.argv : top.argv }]
      : [own];
  };
  const rows = run.state.tasks
    .filter(({ exitCode, host }) => exitCode === null && host === task.host)
    .flatMap(getRows);
  if (rows[0]?.pid !== 1 && mainCommand !== undefined) rows.unshift({ pid: 1, argv: mainCommand });
  const running = jobs.filter(({ exitCode }) => exitCode === null);
  const all = [...rows, ...running, ...(includesOthers ? processes : [])];
  return [...new Map(all.map((row) => [row.pid, row])).values()].sort((a, b) => a.pid - b.pid);
}

/** A negative width aligns to the left. */
type Column = readonly [heading: string, width: number, read: (process: ListedProcess) => string];

function getColumns({ user, startedAt: boot }: Machine): Readonly<Record<string, Column>> {
  const getCommand = ({ argv }: ListedProcess) => argv.join(' ');
  const getStart = ({ startedAt = 0 }: ListedProcess) => formatDate('%H:%M', boot + startedAt);
  return {
    pid: ['PID', 7, ({ pid }) => `${pid}`],
    user: ['USER', -8, () => user.name ?? (user.uid === 0 ? 'root' : `${user.uid}`)],
    stat: ['STAT', -4, ({ isFrozen }) => (isFrozen ? 'T' : 'S')],
    stime: ['STIME', 5, getStart],
    comm: ['COMMAND', -MAX_NAME_CHARS, getName],
    args: ['COMMAND', -27, getCommand],
    command: ['COMMAND', -27, getCommand],
    cmd: ['CMD', -27, getCommand],
  };
}

/** The heading and the row of each standard format, with columns in braces. */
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

function ps(context: Context): number {
  const { run, isGnu, out } = context;
  const args = context.args.map((arg, i) => (i === 0 ? arg.replace(/^(?=[a-z])/, '-') : arg));
  const { has, getAll } = parseOptions(
    { name: 'ps', args },
    'e,A a x u f,F l w H,forest o,format= p,pid= C= no-headers sort=',
  );
  const readList = (option: string) =>
    getAll(option)
      .join()
      .split(/[\s,]+/)
      .filter(Boolean);
  const isChosen = (process: ListedProcess) =>
    readList('p').includes(`${process.pid}`) ||
    readList('C').some((name) => name.slice(0, MAX_NAME_CHARS) === getName(process));
  const rows =
    has('p') || has('C')
      ? listProcesses(context, true).filter(isChosen)
      : listProcesses(context, ['e', 'a', 'x'].some(has));
  // The uses of CPU and memory are all equal.
  if (readList('sort').some((key) => !/(cpu|mem|rss|^pid)$/.test(key)))
    throw new UnsimulatedError(`ps --sort=${readList('sort')}`);
  const columns = getColumns(run.machine);
  const formatCell = (name: string, content?: ListedProcess | string) => {
    const column = getOwn(columns, name);
    if (column === undefined) throw new UnsimulatedError(`ps -o ${name}`);
    const [heading, width, read] = column;
    const text = typeof content === 'object' ? read(content) : (content ?? heading);
    return width < 0 ? text.padEnd(-width) : text.padStart(isGnu ? width : 5);
  };
  const chosen = readList('o').map((text) => text.split('='));
  const [heading, template] = has('o')
    ? [
        chosen
          .map(([name = '', title]) => formatCell(name, title))
          .join(' ')
          .trimEnd(),
        chosen.map(([name]) => `{${name}}`).join(' '),
      ]
    : FORMATS[
        !isGnu ? 'busybox' : has('u') ? 'user' : has('f') ? 'full' : has('x') ? 'bsd' : 'plain'
      ];
  if (heading !== '' && !has('no-headers')) out(`${heading}\n`);
  for (const row of rows)
    out(`${template.replace(/\{(\w+)\}/g, (_, name) => formatCell(name, row)).trimEnd()}\n`);
  return Number(rows.length === 0);
}

/** Without the asking command, and the shells that have it in their own command line. */
function listOthers(context: Context): ListedProcess[] {
  // There, servers and tunnels run outside of the shell's tasks.
  if (context.run.machine.processes === undefined)
    throw new UnsimulatedError(
      `${context.name} on this machine`,
      'it works on the nodes of a kubeadm cluster',
    );
  return listProcesses(context, true).filter(({ argv }) => !argv.join(' ').includes(context.name));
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
  if (text === undefined) throw new CommandError('no matching criteria specified', 2);
  const pattern = compilePattern(
    (has('i') ? '(?i)' : '') + (has('x') ? `^(${text})$` : text),
    run.charge,
  );
  const all = listOthers(context).filter((process) =>
    hasMatch(pattern, has('f') ? process.argv.join(' ') : getName(process), run.charge),
  );
  const byAge = all.toSorted((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0));
  const found = has('n') ? byAge.slice(-1) : has('o') ? byAge.slice(0, 1) : all;
  const lines = found.map((process) =>
    [process.pid, ...(has('a') ? process.argv : has('l') ? [getName(process)] : [])].join(' '),
  );
  if (has('c')) out(`${found.length}\n`);
  else if (found.length > 0) out(`${lines.join(get('d') ?? '\n')}\n`);
  else if (!has('f') && text.length > MAX_NAME_CHARS && !/[|[]/.test(text))
    err(
      "pgrep: pattern that searches for process name longer than 15 characters will result in zero matches\nTry `pgrep -f' option to match against the complete command line.\n",
    );
  return Number(found.length === 0);
}

function pidof(context: Context): number {
  const { operands, has } = parseOptions(context, 's');
  const pids = listOthers(context)
    .filter(
      ({ argv: [path = ''] }) => operands.includes(path) || operands.includes(getBaseName(path)),
    )
    .map(({ pid }) => pid)
    .reverse();
  if (pids.length > 0) context.out(`${has('s') ? pids[0] : pids.join(' ')}\n`);
  return Number(pids.length === 0);
}

export const LIST_COMMANDS: Readonly<Record<string, Command>> = { ps, pgrep, pidof };
