/**
 * `tar` and `gzip`. They are available in the terminal, but not in containers. A container would
 * mostly run them on downloads or on its image's files, whose content is not simulated.
 */

import { gunzipSync, gzipSync } from 'fflate';
import { fromBytes, toBytes } from '../../../base/text/bytes';
import type { FileEntry } from '../../../kube/component-base/files';
import {
  createEntry,
  createFolders,
  findEntry,
  getEntry,
  getParent,
  getSize,
  joinPath,
  putEntry,
  readFile,
  removeEntry,
  requireEntry,
  walkTree,
  writeFile,
} from '../files';
import { CommandError, checkLength, getLimits, UnsimulatedError } from '../limits';
import { matchesGlob } from '../patterns';
import type { Command, Context, Outcome } from '../state';
import { forEachFile, tryFile, type Wording } from './context';
import { formatMode } from './fileStatus';
import { parseCount } from './filter';
import { formatDate } from './format';
import { type Options, parseOptions } from './options';
import { readWholeInput } from './read';
import { formatArchive, type Member, parseArchive } from './tarFormat';

/** The bytes 1f 8b. In a text, a byte that is not UTF-8 is a lone surrogate (see text/bytes.ts). */
const GZIP_MAGIC = '\x1f\udc8b';
/**
 * The size of gzip's header plus its trailer. The trailer's last four bytes hold the uncompressed
 * size (RFC 1952).
 */
const MIN_GZIP_BYTES = 18;
const SIZE_FIELD_BYTES = 4;
const IS_LITTLE_ENDIAN = true;

const EXIT_GZIP_WARNING = 2;
const EXIT_TAR_FATAL = 2;

/**
 * The cost of a compressed byte and of an archive member, in units of the shell's limit on work
 * (see `run.charge`). Each uncompressed byte costs one more unit.
 */
const WORK_UNITS = { compressedByte: 16, member: 256 };

/** How BusyBox and the GNU tool name a file in an error; `%` is the file. */
const PLAIN_NAME: Wording = ['%', '%'];
const CANNOT_OPEN: Wording = ['%', '%: Cannot open'];
const CANNOT_STAT: Wording = ['%', '%: Cannot stat'];

export const compress = (text: string): string => fromBytes(gzipSync(toBytes(text), { mtime: 0 }));

function compressAndCharge({ run }: Context, text: string): string {
  run.charge(text.length);
  return compress(text);
}

/** Returns null for a text that is not in gzip's format. */
function decompress({ run }: Context, text: string): string | null {
  const bytes = toBytes(text);
  if (!text.startsWith(GZIP_MAGIC) || bytes.length < MIN_GZIP_BYTES) return null;
  const size = new DataView(bytes.buffer).getUint32(
    bytes.length - SIZE_FIELD_BYTES,
    IS_LITTLE_ENDIAN,
  );
  checkLength(size, getLimits(run.machine).input);
  // The size in the trailer may be wrong, so the compressed bytes count toward the limit too.
  run.charge(size + bytes.length * WORK_UNITS.compressedByte);
  try {
    return fromBytes(gunzipSync(bytes));
  } catch {
    return null;
  }
}

function gzip(context: Context): Outcome {
  const { run, task, out } = context;
  const { has, operands } = parseOptions(
    context,
    'd,decompress c,stdout k,keep f,force t,test n 1,9,fast,best',
  );
  const decompresses = has('d') || has('t');
  const convert = (text: string, label: string) => {
    const result = decompresses ? decompress(context, text) : compressAndCharge(context, text);
    if (result === null) throw new CommandError(`${label}: not in gzip format`);
    return has('t') ? '' : result;
  };
  if (operands.every((operand) => operand === '-')) {
    const input = readWholeInput(context);
    if (input === null) return { kind: 'input' };
    out(convert(input, 'stdin'));
    return 0;
  }
  return forEachFile(context, operands, PLAIN_NAME, (file) => {
    const path = context.resolve(file);
    const text = convert(readFile(run, path), file);
    if (has('c') || has('t')) return out(text);
    const target = decompresses
      ? file.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar')
      : `${file}.gz`;
    if (target === file)
      throw new CommandError(`${file}: unknown suffix -- ignored`, EXIT_GZIP_WARNING);
    if (findEntry(run, task.cwd, target) !== undefined && !has('f'))
      throw new CommandError(`${target} already exists;\tnot overwritten`, EXIT_GZIP_WARNING);
    putEntry(run, context.resolve(target), { ...requireEntry(run, path), text });
    if (!has('k')) removeEntry(run, path);
  });
}

const TAR_OPTIONS =
  'c,create x,extract t,list f,file= C,directory= z,gzip v,verbose p,preserve-permissions O,to-stdout exclude= strip-components=';

/**
 * Rewrites tar's old-style arguments as ordinary options: `czf FILE` becomes `-c -z -f FILE`. The
 * values follow the first word in the order of their letters.
 */
function expandOldStyle([first = '', ...rest]: readonly string[]): string[] {
  if (first.startsWith('-')) return [first, ...rest];
  const options = [...first].flatMap((letter) => {
    const takesValue = letter === 'f' || letter === 'C';
    return takesValue ? [`-${letter}`, ...rest.splice(0, 1)] : [`-${letter}`];
  });
  return [...options, ...rest];
}

function tar(context: Context): Outcome {
  const options = parseOptions({ name: 'tar', args: expandOldStyle(context.args) }, TAR_OPTIONS);
  const { has, get, getAll } = options;
  if (['c', 'x', 't'].filter(has).length !== 1)
    throw new CommandError(
      "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options",
      EXIT_TAR_FATAL,
    );
  if (getAll('C').length > 1) throw new UnsimulatedError('tar with several -C');
  const file = get('f') ?? '-';
  if (file === '-' && !has('c') && readWholeInput(context) === null) return { kind: 'input' };
  const folder = get('C') ?? '.';
  openOrExit(context, folder, () => requireEntry(context.run, context.resolve(folder)));
  const runMode = has('c') ? createArchive : readArchive;
  const isComplete = runMode(context, options, file, context.resolve(folder));
  if (isComplete) return 0;
  throw new CommandError('Exiting with failure status due to previous errors', EXIT_TAR_FATAL);
}

function openOrExit(context: Context, file: string, open: () => void): void {
  if (!tryFile(context, file, CANNOT_OPEN, open))
    throw new CommandError('Error is not recoverable: exiting now', EXIT_TAR_FATAL);
}

/** Whether `--exclude` covers a name. A pattern may match any consecutive parts of its path. */
function isExcluded({ run }: Context, { getAll }: Options, name: string): boolean {
  return getAll('exclude').some((pattern) =>
    [pattern, `*/${pattern}`, `${pattern}/*`, `*/${pattern}/*`].some((glob) =>
      matchesGlob(glob, name, run.charge),
    ),
  );
}

/** Implements `tar -c`. Returns false if a file to be archived was missing. */
function createArchive(context: Context, options: Options, file: string, cwd: string): boolean {
  const { run, out, err } = context;
  const { operands, has } = options;
  if (operands.length === 0)
    throw new CommandError(
      "Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information.",
      EXIT_TAR_FATAL,
    );
  if (operands.some((name) => name.split('/').includes('..')))
    throw new UnsimulatedError("'..' in a name for tar", 'use -C');
  if (operands.some((name) => name.startsWith('/')))
    err("tar: Removing leading `/' from member names\n");
  // With the archive on standard output, the names go to standard error.
  const printName = file === '-' ? err : out;
  const members: Member[] = [];
  const status = forEachFile(context, operands, CANNOT_STAT, (root) => {
    for (const found of walkTree(run, cwd, root)) {
      const followsLinks = false;
      const entry = findEntry(run, cwd, found.name, followsLinks);
      if (entry === undefined || isExcluded(context, options, found.name)) continue;
      const name = entry.kind === 'directory' ? joinPath(found.name, '') : found.name;
      run.charge(WORK_UNITS.member + (entry.text?.length ?? 0));
      if (has('v')) printName(`${name}\n`);
      members.push({
        name: name.replace(/^\/+/, '') || './',
        entry: { modifiedAt: run.machine.startedAt, ...entry },
      });
    }
  });
  const text = has('z')
    ? compressAndCharge(context, formatArchive(members))
    : formatArchive(members);
  const isAppended = false;
  if (file === '-') out(text);
  else openOrExit(context, file, () => writeFile(run, context.resolve(file), text, isAppended));
  return status === 0;
}

/** The uncompressed bytes of the archive in `file`, or on standard input for `-`. */
function loadArchive(context: Context, { has }: Options, file: string): string {
  const { run, err } = context;
  let text = `${context.memory.input}`;
  if (file !== '-')
    openOrExit(context, file, () => {
      text = readFile(run, context.resolve(file));
    });
  const unpacked = has('z') || text.startsWith(GZIP_MAGIC) ? decompress(context, text) : text;
  if (unpacked === null) {
    err('\ngzip: stdin: not in gzip format\ntar: Child returned status 1\n');
    throw new CommandError('Error is not recoverable: exiting now', EXIT_TAR_FATAL);
  }
  run.charge(unpacked.length);
  return unpacked;
}

/** Lists or extracts. Returns false if a member was missing or could not be written. */
function readArchive(context: Context, options: Options, file: string, cwd: string): boolean {
  const { out, err } = context;
  const { operands, has, get } = options;
  const members = parseArchive(loadArchive(context, options, file));
  if (members === null) {
    err('tar: This does not look like a tar archive\n');
    return false;
  }
  const isUnder = ({ name }: Member, root: string) => `${name}/`.startsWith(joinPath(root, ''));
  const strippedParts = parseCount(get('strip-components') ?? '0');
  let isComplete = true;
  for (const member of members) {
    if (operands.length > 0 && !operands.some((root) => isUnder(member, root))) continue;
    if (isExcluded(context, options, member.name)) continue;
    const { name, entry } = member;
    const parts = name.split('/').filter(Boolean).slice(strippedParts);
    if (has('t')) out(`${has('v') ? formatDetails(member) : name}\n`);
    else if (has('O')) out(entry.kind === 'file' ? (entry.text ?? '') : '');
    else if (parts.length > 0) {
      if (has('v')) out(`${name}\n`);
      const path = context.resolve(joinPath(cwd, parts.join('/')), entry.kind === 'directory');
      if (!tryFile(context, name, CANNOT_OPEN, () => extract(context, path, entry)))
        isComplete = false;
    }
  }
  const missing = operands.filter((root) => !members.some((member) => isUnder(member, root)));
  for (const name of missing) err(`tar: ${name}: Not found in archive\n`);
  return isComplete && missing.length === 0;
}

function extract({ run }: Context, path: string, entry: FileEntry): void {
  createFolders(run, getParent(path));
  const old = getEntry(run, path);
  // A directory that exists keeps its content. Anything else is replaced.
  if (old?.kind !== 'directory' || entry.kind !== 'directory') {
    if (old !== undefined) removeEntry(run, path);
    createEntry(run, path, entry);
  }
  putEntry(run, path, entry);
}

/** In `tar -tv`, the owner and the size share a column of this width. */
const OWNER_AND_SIZE_WIDTH = 18;

function formatDetails({ name, entry }: Member): string {
  const owner = [entry.uid, entry.gid].map((id) => id || 'root').join('/');
  const bytes = entry.kind === 'file' ? getSize(entry) : 0;
  const size = `${bytes}`.padStart(OWNER_AND_SIZE_WIDTH - owner.length);
  const time = formatDate('%F %R', entry.modifiedAt ?? 0);
  const linkTarget = entry.kind === 'link' ? ` -> ${entry.text}` : '';
  return `${formatMode(entry)} ${owner} ${size} ${time} ${name}${linkTarget}`;
}

const inTerminal =
  (command: Command): Command =>
  (context) => {
    const isContainer = context.run.machine.role === undefined;
    if (isContainer) throw new UnsimulatedError(context.name);
    return command(context);
  };

export const ARCHIVE_COMMANDS: Readonly<Record<string, Command>> = {
  tar: inTerminal(tar),
  gzip: inTerminal(gzip),
  gunzip: inTerminal((context) => context.replace(['gzip', '-d', ...context.args])),
  zcat: inTerminal((context) => context.replace(['gzip', '-dc', ...context.args])),
};
