/** `ls`, `stat` and `du`, which show the modes, sizes and times of files. */

import { SECOND } from '../../../base/kernel/time';
import type { FileEntry } from '../../../kube/component-base/files';
import { findEntry, getMode, getSize, joinPath, listDirectory, requireEntry } from '../files';
import { UnsimulatedError } from '../limits';
import type { Command, Context } from '../state';
import type { Machine } from '../types';
import { forEachFile, type Wording } from './context';
import { decodeEscapes, formatDate } from './format';
import { type Options, parseOptions } from './options';

type NamedEntry = readonly [name: string, entry: FileEntry];

const KIB = 1_024;
/** The exit code of `ls` for a file that it cannot access. */
const LS_FAILURE = { gnu: 2, busybox: 1 };
/** Computing a file's size costs one unit of the shell's limit on work per this many bytes. */
const BYTES_PER_WORK_UNIT = 16;
const PERMISSION_BITS = { read: 0o4, write: 0o2, execute: 0o1 };
const SETGID_BIT = 0o2000;
const STICKY_BIT = 0o1000;
const KIND_LETTERS = { file: '-', directory: 'd', link: 'l' } as const;

/** A file's kind and permissions as `ls -l` shows them, such as `drwxr-xr-x`. */
export function formatMode(entry: FileEntry): string {
  const mode = getMode(entry);
  const formatBits = (bits: number, executeLetter?: string) =>
    (bits & PERMISSION_BITS.read ? 'r' : '-') +
    (bits & PERMISSION_BITS.write ? 'w' : '-') +
    (executeLetter ?? (bits & PERMISSION_BITS.execute ? 'x' : '-'));
  const owner = formatBits(mode >> 6);
  const group = formatBits(mode >> 3, mode & SETGID_BIT ? 's' : undefined);
  const others = formatBits(mode, mode & STICKY_BIT ? 't' : undefined);
  return KIND_LETTERS[entry.kind] + owner + group + others;
}

/** For an older file, `ls -l` shows the year instead of the time of day. */
const HALF_YEAR_MICROS = 15_778_476 * SECOND;

/** The padded columns of `ls -l`. BusyBox has fixed widths, and GNU fits them to the content. */
const LONG_COLUMNS = [
  { name: 'mode', busyboxWidth: 0, align: 'right' },
  { name: 'links', busyboxWidth: 4, align: 'right' },
  { name: 'owner', busyboxWidth: 8, align: 'left' },
  { name: 'group', busyboxWidth: 8, align: 'left' },
  { name: 'size', busyboxWidth: 9, align: 'right' },
] as const;

const isLong = ({ has }: Options) => ['l', 'o', 'g', 'full-time'].some(has);

function formatEntries(context: Context, entries: readonly NamedEntry[], options: Options): string {
  if (entries.length === 0) return '';
  if (isLong(options)) return formatLongEntries(context, entries, options);
  const { run, task } = context;
  const isOneRow = run.state.hasTty && task.fds[1]?.kind === 'stdout' && !options.has('1');
  return `${entries.map(([name]) => name).join(isOneRow ? '  ' : '\n')}\n`;
}

function formatLongEntries(
  { run, isGnu }: Context,
  entries: readonly NamedEntry[],
  options: Options,
): string {
  const { startedAt, now } = run.machine;
  const getOwner = (id = 0) => getOwnerName(run.machine, id) ?? `${id}`;
  const formatTime = (time = startedAt) => {
    if (options.has('full-time')) return formatFullTime(time);
    const isRecent = time <= now && now - time <= HALF_YEAR_MICROS;
    return formatDate(isRecent ? '%b %e %H:%M' : '%b %e  %Y', time);
  };
  const rows = entries.map(([name, entry]) => {
    const size = getSize(entry);
    run.charge(size / BYTES_PER_WORK_UNIT);
    return {
      mode: formatMode(entry),
      links: entry.kind === 'directory' ? '2' : '1',
      owner: getOwner(entry.uid),
      group: getOwner(entry.gid),
      size: options.has('h') ? formatHumanSize(size) : `${size}`,
      time: formatTime(entry.modifiedAt),
      name: entry.kind === 'link' ? `${name} -> ${entry.text}` : name,
    };
  });
  const isHidden = (name: string) =>
    (name === 'owner' && options.has('g')) || (name === 'group' && options.has('o'));
  const columns = LONG_COLUMNS.filter(({ name }) => !isHidden(name)).map(
    ({ name, busyboxWidth, align }) => ({
      name,
      align,
      width: isGnu ? Math.max(...rows.map((row) => row[name].length)) : busyboxWidth,
    }),
  );
  const lines = rows.map((row) => {
    const cells = columns.map(({ name, align, width }) =>
      align === 'left' ? row[name].padEnd(width) : row[name].padStart(width),
    );
    return `${cells.join(' ')} ${row.time} ${row.name}\n`;
  });
  return lines.join('');
}

function listEntries(
  { run, task, resolve }: Context,
  directory: string,
  { has }: Options,
): NamedEntry[] {
  const showsHidden = has('a') || has('A');
  const names = listDirectory(run, resolve(directory)).filter(
    (name) => showsHidden || !name.startsWith('.'),
  );
  return (has('a') ? ['.', '..', ...names] : names).map((name) => {
    const entry = findEntry(run, task.cwd, joinPath(directory, name), has('L'));
    return [name, entry ?? { kind: 'file' }];
  });
}

function ls(context: Context): number {
  const { run, out } = context;
  const options = parseOptions(context, 'l o g a,all A 1 d h r t S full-time R,recursive L color');
  const operands = options.operands.length === 0 ? ['.'] : options.operands.toSorted();
  const followsLinks = options.has('L') || !['l', 'o', 'g', 'd'].some(options.has);
  const wording: Wording = ['%', "cannot access '%'"];
  const files: NamedEntry[] = [];
  const directories: string[] = [];
  const operandStatus = forEachFile(context, operands, wording, (name) => {
    const entry = requireEntry(run, context.resolve(name, followsLinks));
    if (entry.kind === 'directory' && !options.has('d')) directories.push(name);
    else files.push([name, entry]);
  });
  sortEntries(context, files, options);
  out(formatEntries(context, files, options));
  let hasPrinted = files.length > 0;
  const printDirectory = (directory: string) => {
    const entries = listEntries(context, directory, options);
    sortEntries(context, entries, options);
    if (operands.length > 1 || options.has('R')) out(`${hasPrinted ? '\n' : ''}${directory}:\n`);
    hasPrinted = true;
    const totalKiB = entries.reduce((sum, [, entry]) => sum + getDiskUseKiB(entry), 0);
    const total = options.has('h') ? formatHumanSize(totalKiB * KIB) : totalKiB;
    out((isLong(options) ? `total ${total}\n` : '') + formatEntries(context, entries, options));
    if (!options.has('R')) return;
    for (const [name, { kind }] of entries)
      if (kind === 'directory' && name !== '.' && name !== '..')
        printDirectory(joinPath(directory, name));
  };
  const openWording: Wording = ["can't open '%'", "cannot open directory '%'"];
  const directoryStatus =
    directories.length > 0 ? forEachFile(context, directories, openWording, printDirectory) : 0;
  if (operandStatus === 0 && directoryStatus === 0) return 0;
  return context.isGnu ? LS_FAILURE.gnu : LS_FAILURE.busybox;
}

/** Applies `-S`, `-t` and `-r` to entries that are in order of name. */
function sortEntries({ run }: Context, entries: NamedEntry[], { has }: Options): void {
  const getTime = ({ modifiedAt = run.machine.startedAt }: FileEntry) => modifiedAt;
  const getKey = has('S') ? getSize : getTime;
  if (has('t') || has('S')) entries.sort(([, a], [, b]) => getKey(b) - getKey(a));
  if (has('r')) entries.reverse();
}

const formatFullTime = (time: number) => formatDate('%F %T.%N %z', time);

const BLOCK_KIB = 4;
/** The unit in which `stat` counts blocks. */
const SECTOR_BYTES = 512;

/** Returns a file's disk usage, which is its size rounded up to whole blocks. */
const getDiskUseKiB = (entry: FileEntry) =>
  entry.kind === 'link' ? 0 : Math.ceil(getSize(entry) / (BLOCK_KIB * KIB)) * BLOCK_KIB;

const SIZE_UNITS = [
  { suffix: 'G', bytes: KIB * KIB * KIB },
  { suffix: 'M', bytes: KIB * KIB },
  { suffix: 'K', bytes: KIB },
];

/** Formats a size for `-h`. Like coreutils, rounds up, and shows one decimal below 10. */
function formatHumanSize(bytes: number): string {
  const unit = SIZE_UNITS.find((candidate) => bytes >= candidate.bytes);
  if (unit === undefined) return `${bytes}`;
  const size = bytes / unit.bytes;
  const digits = size <= 9.9 ? (Math.ceil(size * 10) / 10).toFixed(1) : Math.ceil(size);
  return `${digits}${unit.suffix}`;
}

function getOwnerName({ user }: Machine, id = 0): string | undefined {
  if (id === 0) return 'root';
  return id === user.uid ? user.name : undefined;
}

/** A directive of `stat -c`, such as `%-10s`: a flag, a width and a letter. */
const STAT_DIRECTIVE = /%([-0]?)(\d{0,2})(.)/g;

/**
 * The default format of `stat`, without the inode and the access, change and birth times, which
 * simulated files do not have.
 */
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
      // The number of blocks, and the bytes in each.
      b: getDiskUseKiB(entry) * (KIB / SECTOR_BYTES),
      B: SECTOR_BYTES,
      u: uid,
      U: getOwnerName(run.machine, uid) ?? 'UNKNOWN',
      g: gid,
      G: getOwnerName(run.machine, gid) ?? 'UNKNOWN',
      y: formatFullTime(modifiedAt),
      Y: Math.floor(modifiedAt / SECOND),
    };
    out(
      format.replace(STAT_DIRECTIVE, (whole, flag: string, width: string, letter: string) => {
        if (fields[letter] === undefined) throw new UnsimulatedError(`stat ${whole}`);
        const value = String(fields[letter]);
        return flag === '-'
          ? value.padEnd(Number(width))
          : value.padStart(Number(width), flag || ' ');
      }),
    );
  });
}

function du(context: Context): number {
  const { run, out } = context;
  const { operands, has, get } = parseOptions(
    context,
    's,summarize h,human-readable a,all b,bytes k d,max-depth=',
  );
  const maxDepth = has('s') ? 0 : Number(get('d') ?? Infinity);
  const formatSize = (bytes: number) => {
    if (has('h')) return formatHumanSize(bytes);
    return has('b') ? bytes : bytes / KIB;
  };
  /** Prints the sizes of a tree, children first, and returns its total in bytes. */
  const measure = (name: string, depth: number): number => {
    const followsLinks = false;
    const path = context.resolve(name, followsLinks);
    const entry = requireEntry(run, path);
    const isFolder = entry.kind === 'directory';
    let bytes = has('b') ? getSize(entry) : getDiskUseKiB(entry) * KIB;
    for (const child of isFolder ? listDirectory(run, path) : [])
      bytes += measure(joinPath(name, child), depth + 1);
    if (depth === 0 || (depth <= maxDepth && (isFolder || has('a'))))
      out(`${formatSize(bytes)}\t${name}\n`);
    return bytes;
  };
  return forEachFile(
    context,
    operands.length > 0 ? operands : ['.'],
    ['%', "cannot access '%'"],
    (name) => measure(name, 0),
  );
}

export const STATUS_COMMANDS: Readonly<Record<string, Command>> = { ls, stat, du };
