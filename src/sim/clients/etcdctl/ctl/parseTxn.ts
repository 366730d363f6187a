/** Parses the lines that `etcdctl txn` reads (txn_command.go). */

import { type EtcdRelease, hasEtcdChange, isNamedRelease } from '../../../kube/etcd-api/release';
import type { Compare, TxnOp } from '../../../kube/etcd-api/types';
import { parseInt64 } from './parseArgs';
import { type CtlAction, type CtlProblem, isCtlProblem, problem } from './types';

const COMPARE_TARGETS = new Map<string, Compare['target']>([
  ['ver', 'VERSION'],
  ['version', 'VERSION'],
  ['c', 'CREATE'],
  ['create', 'CREATE'],
  ['m', 'MOD'],
  ['mod', 'MOD'],
  ['val', 'VALUE'],
  ['value', 'VALUE'],
  ['lease', 'LEASE'],
]);
const COMPARE_RESULTS = new Map<string, Compare['result']>([
  ['=', 'EQUAL'],
  ['!=', 'NOT_EQUAL'],
  ['>', 'GREATER'],
  ['<', 'LESS'],
]);

/** The lines are comparisons, an empty line, success operations, an empty line, failure operations. */
export function parseTxn(
  lines: readonly string[],
  parseOp: (line: string) => TxnOp | CtlProblem,
  release: EtcdRelease,
): CtlAction | CtlProblem {
  const compare: Compare[] = [];
  const [success, failure]: [TxnOp[], TxnOp[]] = [[], []];
  let part = 0;
  for (const line of lines.map((text) => text.trim())) {
    if (line === '') part += 1;
    // The real command reads nothing after the third empty line.
    if (line === '' || (part > 2 && isNamedRelease(release))) continue;
    const parsed = part === 0 ? parseCompare(line, release) : parseOp(line);
    if (isCtlProblem(parsed)) return parsed;
    if ('op' in parsed) (part === 1 ? success : failure).push(parsed);
    else compare.push(parsed);
  }
  return { does: 'request', kv: { op: 'txn', compare, success, failure } };
}

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;
/** What `Sscanf("%q) %s %q")` reads before it fails. */
const COMPARE_PATTERN = new RegExp(
  String.raw`^([^(]*)\((?:\s*(${QUOTED})(?:\)\s+(\S+)(?:\s+(${QUOTED}))?)?)?`,
);
/** Without a named release, spaces are optional. */
const LOOSE_COMPARE_PATTERN = new RegExp(
  String.raw`^(\w+)\(\s*(${QUOTED})\s*\)\s*(=|!=|>|<)\s*(${QUOTED})$`,
);

function parseCompare(line: string, release: EtcdRelease): Compare | CtlProblem {
  const isExact = isNamedRelease(release);
  const reject = (message: string) =>
    problem(message, 'write for instance mod("key") > "0" or value("key") = "text"');
  const match = (isExact ? null : LOOSE_COMPARE_PATTERN.exec(line)) ?? COMPARE_PATTERN.exec(line);
  if (match === null) return reject(`malformed comparison: ${line}`);
  const [, name = '', quotedKey = '""', operator = '', quotedValue] = match;
  if (quotedValue === undefined)
    return reject(`malformed comparison: ${line}; got ${name}(${quotedKey}) ${operator} ""`);
  const target = COMPARE_TARGETS.get(isExact ? name : name.toLowerCase());
  if (target === undefined) return reject(`malformed comparison: ${line} (unknown target ${name})`);
  const text = unquote(quotedValue);
  const number = target === 'VALUE' ? null : parseCompareNumber(text, target, isExact);
  const panicsOnLease =
    target === 'LEASE' && isExact && !hasEtcdChange(release, 'etcdLeaseCompare');
  if (isCtlProblem(number) && !panicsOnLease) return reject(`invalid txn compare request: ${line}`);
  const result = COMPARE_RESULTS.get(operator);
  if (result === undefined) return problem('panic: Unknown result op', 'write =, !=, > or <');
  if (panicsOnLease)
    return problem('panic: bad value', 'etcdctl can compare a lease only since 3.6.16');
  const value = number === null ? text : Number(number);
  return { key: unquote(quotedKey), end: '', target, result, value };
}

function parseCompareNumber(text: string, target: Compare['target'], isExact: boolean) {
  const base = target === 'LEASE' ? 16 : 10;
  const leading = Number.parseInt(text, base);
  return !isExact && Number.isSafeInteger(leading) ? leading : parseInt64(text, base);
}

/** Splits an operation's line into words. Unlike a shell, it knows only quotes (util.go, Argify). */
export function splitTxnLine(line: string): string[] {
  return (line.match(new RegExp(String.raw`${QUOTED}|'[^']*'|[^'"\s]\S*`, 'g')) ?? []).map(
    (word) =>
      word.startsWith('"') ? unquote(word) : word.startsWith("'") ? word.slice(1, -1) : word,
  );
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function unquote(quoted: string): string {
  return quoted
    .slice(1, -1)
    .replace(/\\(?:x([\da-fA-F]{2})|(.))/g, (_, hex: string | undefined, char: string) =>
      hex === undefined ? (ESCAPES[char] ?? char) : String.fromCharCode(Number.parseInt(hex, 16)),
    );
}
