/** `ls`, `stat` and `du`, which show the modes, sizes and times of files. */

import { findEntry, getMode, getSize, joinPath, listDirectory, requireEntry } from '../files';
import { UnsimulatedError } from '../limits';
import type { FileEntry, Machine } from '../types';
import { type Command, type Context, forEachFile, type Wording } from './context';
import { decodeEscapes, formatDate } from './format';
import { type Options, parseOptions } from './options';

export function formatMode(entry: FileEntry): string {
  const mode = getMode(entry);
  const letters = [...'rwxrwxrwx'].map((letter, i) => (mode & (0o400 >> i) ? letter : '-'));
  if (mode & 0o2000) letters[5] = 's';
  if (mode & 0o1000) letters[8] = 't';
  return { file: '-', directory: 'd', link: 'l' }[entry.kind] + letters.join('');
}

const HALF_YEAR_MICROS = 15_778_476_000_000;
const isLong = ({ has }: Options) => has('l') || has('full-time');

function formatEntries(
  context: Context,
  entries: readonly (readonly [string, FileEntry])[],
  options: Options,
): string {
  const { run, task, isGnu } = context;
  if (!isLong(options)) {
    const isRow = run.state.hasTty && task.fds[1]?.kind === 'stdout' && !options.has('1');
    return entries.length === 0
      ? ''
      : `${entries.map(([name]) => name).join(isRow ? '  ' : '\n')}\n`;
  }
  const { startedAt, now } = run.machine;
  const getOwner = (id = 0) => getOwnerName(run.machine, id) ?? `${id}`;
  const formatTime = (time = startedAt) =>
    options.has('full-time')
      ? formatFullTime(time)
      : formatDate(time > now || now - time > HALF_YEAR_MICROS ? '%b %e  %Y' : '%b %e %H:%M', time);
  const rows = entries.map(([name, entry]) => {
    const size = getSize(entry);
    run.charge(size / 16);
    return [
      formatMode(entry),
      entry.kind === 'directory' ? '2' : '1',
      getOwner(entry.uid),
      getOwner(entry.gid),
      options.has('h') ? formatHumanSize(size) : `${size}`,
      formatTime(entry.modifiedAt),
      entry.kind === 'link' ? `${name} -> ${entry.text}` : name,
    ];
  });
  const widths = isGnu
    ? [0, 1, 2, 3, 4].map((i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)))
    : [0, 4, 8, 8, 9];
  const pad = (cell: string, i: number) =>
    i === 2 || i === 3 ? cell.padEnd(widths[i] ?? 0) : cell.padStart(widths[i] ?? 0);
  return rows.map((row) => `${row.map(pad).join(' ')}\n`).join('');
}

function list(context: Context): number {
  const { run, task, out } = context;
  const options = parseOptions(context, 'l a,all A 1 d h r t S full-time R,recursive L color');
  const operands = options.operands.length === 0 ? ['.'] : options.operands.toSorted();
  const followsLinks = options.has('L') || !(options.has('l') || options.has('d'));
  const wording: Wording = ['%', "cannot access '%'"];
  const files: [string, FileEntry][] = [];
  const directories: string[] = [];
  let status = forEachFile(context, operands, wording, (name) => {
    const entry = requireEntry(run, context.resolve(name, followsLinks));
    if (entry.kind === 'directory' && !options.has('d')) directories.push(name);
    else files.push([name, entry]);
  });
  sortEntries(context, files, options);
  out(formatEntries(context, files, options));
  let hasPrinted = files.length > 0;
  const show = (directory: string) => {
    const names = listDirectory(run, context.resolve(directory)).filter(
      (name) => name[0] !== '.' || options.has('a') || options.has('A'),
    );
    const entries = (options.has('a') ? ['.', '..', ...names] : names).map(
      (name) =>
        [
          name,
          findEntry(run, task.cwd, joinPath(directory, name), options.has('L')) ?? { kind: 'file' },
        ] as const,
    );
    sortEntries(context, entries, options);
    if (operands.length > 1 || options.has('R')) out(`${hasPrinted ? '\n' : ''}${directory}:\n`);
    hasPrinted = true;
    const blocks = entries.reduce((sum, [, entry]) => sum + getDiskUse(entry), 0);
    const total = options.has('h') ? formatHumanSize(blocks * 1_024) : blocks;
    out((isLong(options) ? `total ${total}\n` : '') + formatEntries(context, entries, options));
    for (const [name, { kind }] of options.has('R') ? entries : [])
      if (kind === 'directory' && name !== '.' && name !== '..') show(joinPath(directory, name));
  };
  if (directories.length > 0)
    status |= forEachFile(
      context,
      directories,
      ["can't open '%'", "cannot open directory '%'"],
      show,
    );
  return status * (context.isGnu ? 2 : 1);
}

function sortEntries(
  { run }: Context,
  entries: (readonly [string, FileEntry])[],
  { has }: Options,
): void {
  const getTime = ({ modifiedAt = run.machine.startedAt }: FileEntry) => modifiedAt;
  const getKey = has('S') ? getSize : getTime;
  if (has('t') || has('S')) entries.sort(([, a], [, b]) => getKey(b) - getKey(a));
  if (has('r')) entries.reverse();
}

const formatFullTime = (time: number) => formatDate('%F %T.%N %z', time);

/** In KiB. A file takes whole blocks of 4 KiB. */
const getDiskUse = (entry: FileEntry) =>
  entry.kind === 'link' ? 0 : Math.ceil(getSize(entry) / 4_096) * 4;

function formatHumanSize(bytes: number): string {
  if (bytes < 1_024) return `${bytes}`;
  const power = bytes < 2 ** 20 ? 1 : bytes < 2 ** 30 ? 2 : 3;
  const size = bytes / 1_024 ** power;
  return `${size <= 9.9 ? (Math.ceil(size * 10) / 10).toFixed(1) : Math.ceil(size)}${' KMG'[power]}`;
}

function getOwnerName({ user }: Machine, id = 0): string | undefined {
  return id === 0 ? 'root' : id === user.uid ? user.name : undefined;
}

/** Without the lines for the inode and the other times, which files do not have. */
const STAT_FORMAT =
  '  File: %n\n  Size: %-10s\tBlocks: %-10b IO Block: 4096   %F\nAccess: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nModify: %y';

function stat(context: Context): number {
  const { run, out } = context;
  const { operands, has, get } = parseOptions(context, 'c,format= printf= L,dereference');
  const format = has('printf')
    ? decodeEscapes(get('printf') ?? '')
    : `${get('c') ?? STAT_FORMAT}\n`;
  return forEachFile(context, operands, ["can't stat '%'", "cannot statx '%'"], (name) => {
    const entry = requireEntry(run, context.resolve(name, has('L')));
    const { kind, text, uid = 0, gid = 0, modifiedAt = run.machine.startedAt } = entry;
    const fields: Readonly<Record<string, string | number>> = {
      '%': '%',
      n: name,
      N: kind === 'link' ? `'${name}' -> '${text}'` : `'${name}'`,
      a: getMode(entry).toString(8),
      A: formatMode(entry),
      F: {
        file: text ? 'regular file' : 'regular empty file',
        directory: 'directory',
        link: 'symbolic link',
      }[kind],
      s: getSize(entry),
      b: getDiskUse(entry) * 2,
      B: 512,
      u: uid,
      U: getOwnerName(run.machine, uid) ?? 'UNKNOWN',
      g: gid,
      G: getOwnerName(run.machine, gid) ?? 'UNKNOWN',
      y: formatFullTime(modifiedAt),
      Y: Math.floor(modifiedAt / 1e6),
    };
    out(
      format.replace(
        /%([-0]?)(\d{0,2})(.)/g,
        (whole, flag: string, width: string, letter: string) => {
          if (fields[letter] === undefined) throw new UnsimulatedError(`stat ${whole}`);
          const value = String(fields[letter]);
          return flag === '-'
            ? value.padEnd(Number(width))
            : value.padStart(Number(width), flag || ' ');
        },
      ),
    );
  });
}

function printDiskUse(context: Context): number {
  const { run, out } = context;
  const { operands, has, get } = parseOptions(
    context,
    's,summarize h,human-readable a,all b,bytes k d,max-depth=',
  );
  const maxDepth = has('s') ? 0 : Number(get('d') ?? Infinity);
  const measure = (name: string, depth: number): number => {
    const path = context.resolve(name, false);
    const entry = requireEntry(run, path);
    const isFolder = entry.kind === 'directory';
    let bytes = has('b') ? getSize(entry) : getDiskUse(entry) * 1_024;
    for (const child of isFolder ? listDirectory(run, path) : [])
      bytes += measure(joinPath(name, child), depth + 1);
    if (depth === 0 || (depth <= maxDepth && (isFolder || has('a'))))
      out(`${has('h') ? formatHumanSize(bytes) : has('b') ? bytes : bytes / 1_024}\t${name}\n`);
    return bytes;
  };
  return forEachFile(
    context,
    operands.length > 0 ? operands : ['.'],
    ['%', "cannot access '%'"],
    (name) => measure(name, 0),
  );
}

export const STATUS_COMMANDS: Readonly<Record<string, Command>> = {
  ls: list,
  stat,
  du: printDiskUse,
};
