/**
 * Helpers shared by the simulated openssl subcommands: option parsing, and file input and output.
 */

import type { Program } from '../../../clients/kubectl/cli/program';
import { type Certificate, parseCertificates, parseKey } from '../../../kube/api/pki/certificates';
import { parseRequest, type SigningRequest } from '../../../kube/api/pki/requests';
import { getParent } from '../../../nodes/shell/files';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import type { ToolIo } from '../../tool/tool';

/**
 * Makes a subcommand fail and print this message unchanged. Unlike the real openssl, no error stack
 * of the library follows.
 */
export class OpensslError extends Error {}

export function fail(message: string): never {
  throw new OpensslError(message);
}

/** One parsed command line, such as `openssl x509 -in ca.crt -noout`. */
export interface Call {
  readonly name: string;
  readonly io: ToolIo;
  /** The value of each option, in command line order. An option without a value maps to ''. */
  readonly options: ReadonlyMap<string, string>;
  /** Every value of `-addext`, the one option that may be repeated. */
  readonly addedExtensions: readonly string[];
  readonly operands: readonly string[];
}

export interface OpensslCommand {
  /** The accepted option names, separated by spaces. A name ends in `=` if it takes a value. */
  readonly options: string;
  readonly hasOperands?: boolean;
  run(call: Call): number | Program<number>;
}

/**
 * Parses a subcommand's arguments. An option starts with one or two dashes, and its value follows
 * `=` or is the next argument.
 */
export function parseCall(
  name: string,
  command: OpensslCommand,
  args: readonly string[],
  io: ToolIo,
): Call {
  const known = command.options.split(' ');
  const options = new Map<string, string>();
  const addedExtensions: string[] = [];
  const operands: string[] = [];
  const words = [...args];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [option, attachedValue] = splitOnce(word.replace(/^--?/, ''), '=');
    if (!word.startsWith('-')) {
      if (!command.hasOperands) fail(`${name}: Extra option: "${word}"; write -in FILE`);
      operands.push(word);
    } else if (known.includes(`${option}=`)) {
      const value =
        attachedValue ?? words.shift() ?? fail(`${name}: Option -${option} needs a value`);
      options.set(option, value);
      if (option === 'addext') addedExtensions.push(value);
    } else if (known.includes(option)) options.set(option, '');
    else throw new UnsimulatedError(`openssl ${name} ${word}`);
  }
  return { name, io, options, addedExtensions, operands };
}

/** Splits `text` at the first `separator`. The second item is undefined if there is none. */
export function splitOnce(text: string, separator: string): [string, string | undefined] {
  const index = text.indexOf(separator);
  return index < 0 ? [text, undefined] : [text.slice(0, index), text.slice(index + 1)];
}

export function toNumber({ name }: Call, text: string): number {
  return /^-?\d{1,10}$/.test(text)
    ? Number(text)
    : fail(`${name}: Can't parse "${text}" as a number`);
}

export const formatOpenError = (path: string) =>
  `Can't open "${path}" for reading, No such file or directory`;

/** Returns the text of the file, or of standard input if `path` is undefined. */
function readInput(io: ToolIo, path: string | undefined): string | undefined {
  const text = path === undefined ? (io.read('-') ?? '') : io.read(path);
  // Detect a real PEM block: it holds DER, whose first byte 0x30 is encoded as `M` in base64. The
  // simulation's PEM blocks hold JSON instead.
  if (/-----BEGIN [A-Z ]+-----\s+M[A-I]/.test(text ?? ''))
    throw new UnsimulatedError('reading a key or certificate that was made outside Orrery');
  return text;
}

function formatLoadError(text: string | undefined, what: string, path = '<stdin>'): string {
  return text === undefined
    ? `Could not open file or uri for loading ${what} from ${path}: No such file or directory`
    : `Could not find ${what} from ${path}`;
}

/**
 * Reads a key file and returns the key's identifier, which is all that a simulated key contains.
 */
export function loadKey(io: ToolIo, path: string | undefined, what = 'private key'): string {
  const text = readInput(io, path);
  return (
    parseKey(text ?? '', what === 'public key' ? 'public' : 'private') ??
    fail(formatLoadError(text, what, path))
  );
}

export function loadCertificate(
  io: ToolIo,
  path: string | undefined,
  what = 'certificate',
): Certificate {
  const text = readInput(io, path);
  return parseCertificates(text ?? '')[0] ?? fail(formatLoadError(text, what, path));
}

export function loadRequest({ io, options }: Call, what: string): SigningRequest {
  const path = options.get('in');
  const text = readInput(io, path);
  const cause = text === undefined ? `${formatOpenError(path ?? '')}\n` : '';
  const source = path === undefined ? '' : ` from file '${path}'`;
  return parseRequest(text ?? '') ?? fail(`${cause}error: unable to load ${what}${source}`);
}

/** Writes `text` to the file, or to standard output if `path` is undefined. */
export function writeOutput({ name, io }: Call, path: string | undefined, text: string): void {
  if (path === undefined || path === '-' || path === '/dev/stdout') {
    io.out(text);
    return;
  }
  if (path === '/dev/null') return;
  if (io.findEntry(getParent(io.resolve(path)))?.kind !== 'directory')
    fail(`${name}: Can't open "${path}" for writing, No such file or directory`);
  const isNewKey = io.findEntry(path) === undefined && text.includes('PRIVATE KEY');
  // openssl makes a new key readable only by its owner.
  if (isNewKey) io.putEntry(path, { kind: 'file', mode: 0o600 });
  io.write(path, text);
}
