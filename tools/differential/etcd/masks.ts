/**
 * What is left out when etcdctl's output is compared. Orrery simulates the release of the real etcd,
 * so no mask stands for a difference between releases. IDs are replaced in session.ts.
 */

import type { CtlOutcome, CtlStep } from './session';

interface Mask {
  readonly reason: string;
  /** The commands that it applies to; all if absent. */
  readonly commands?: RegExp;
  readonly pattern: RegExp;
  readonly replace: (match: string, ...groups: string[]) => string;
}

const ASCII_LINES: Readonly<Record<string, string>> = { '─': '-', '│': '|' };

const remove = () => '';
const keepPrefix = (_: string, prefix = '') => `${prefix}N`;
const sortBy = (separator: string) => (text: string) =>
  text.split(separator).sort().join(separator);

// biome-ignore format: a table
const MASKS: readonly Mask[] = [
  { reason: "Debian's build draws tables with a newer library than etcd's own releases.", pattern: /[┌┬┐├┼┤└┴┘─│]/g, replace: (line) => ASCII_LINES[line] ?? '+' },
  { reason: 'Standard error is read after standard output, so a warning that came first is last.', commands: /\b(del|txn)\b/, pattern: /^((?:.*\n)*?)((?:(?:In etcd v3\.6,|Warning: Keys between) .*\n)+)/g, replace: (_, output = '', warning = '') => warning + output },
  { reason: 'Orrery does not print the log of the gRPC client.', pattern: /^\{"level":.*\n/gm, replace: remove },
  { reason: 'Orrery prints a remedy in place of the help that follows a usage error.', pattern: /^(?:NAME:|Usage:|Run 'etcdctl --help')[\s\S]*?(?=^Error: |(?![\s\S]))|^Did you mean.*\n(\t.*\n)*/gm, replace: remove },
  { reason: 'The real command prints a usage error twice.', pattern: /^(Error: .*\n)\s*\1/m, replace: (_, line = '') => line },
  { reason: 'Orrery prints no stack trace.', pattern: /^(\[signal|goroutine) [\s\S]*/m, replace: remove },
  { reason: "Orrery's own remarks have no counterpart.", pattern: /^Orrery: .*\n/gm, replace: remove },
  { reason: 'The console marks an error by its color, without the prefix.', pattern: /^Error: /gm, replace: remove },
  { reason: 'The console takes the whole input before it prints any prompt of `txn -i`.', commands: /txn -i/, pattern: /^(compares|\w+ requests \(get, put, del\)):\n/gm, replace: remove },
  { reason: 'The client and the server race to notice the deadline.', commands: /--command-timeout/, pattern: /rpc error: code = Unknown desc = (?=context deadline)/g, replace: remove },
  { reason: 'The ID of a cluster is a digest of its addresses.', pattern: /(cluster_id":|ClusterID" : |(?:to|from|in) cluster) *[\da-f]+/g, replace: keepPrefix },
  { reason: 'The real first term is 2, and elections are random.', pattern: /(raft_term":|[rR]aftTerm" ?: ?)[1-9]\d*/g, replace: keepPrefix },
  { reason: "The real log starts with the members' own entries, and Orrery estimates the size of the file.", commands: /endpoint status/, pattern: /([iI]ndex" ?: ?|[sS]ize(?:InUse)?" ?: ?)\d+|[\d.]+ kB|(?<=[,|]) +\d+(?=,| \|)/g, replace: keepPrefix },
  { reason: 'Go quotes an invalid duration since 1.15, and some builds of etcd are older.', pattern: /(?<=time: [a-z ]+.*)"/g, replace: remove },
  { reason: 'Latency varies.', commands: /endpoint health/, pattern: /[\d.]+[mµ]?s\b/g, replace: () => 'TIME' },
  { reason: 'The remaining time of a lease follows the wall clock.', commands: /timetolive/, pattern: /(remaining\(|"ttl":|"TTL" : )\d+/g, replace: keepPrefix },
  { reason: "A lease's keys are in the order of a hash map.", commands: /timetolive/, pattern: /(?<=keys\(\[).*(?=\]\))/g, replace: sortBy(' ') },
  { reason: 'The widths of columns and of a padded ID follow from masked values.', pattern: / +(?=\|)|(?<=\|) +|(?<=\+-)-+|(?<=Member ) +/g, replace: remove },
];

/** Members and leases are listed by their random IDs, endpoints by who answers first. */
const UNORDERED_COMMANDS =
  /member (list|add|remove|promote)|lease (list|timetolive)|endpoint|defrag/;

/** Orrery has no exit status, so only success and failure are compared. */
export function maskOutcome(
  { status, output }: CtlOutcome,
  step: CtlStep,
): { status: string; output: string[] } {
  const line = step.do === 'run' ? step.args.join(' ') : '';
  let text = output;
  for (const { commands, pattern, replace } of MASKS)
    if (commands?.test(line) ?? true) text = text.replace(pattern, replace);
  if (UNORDERED_COMMANDS.test(line))
    return {
      status,
      output: text
        .split(/\n|[{}[\]]|(?<=\S),(?=\S)|(?<=CLUSTER=)"|(?<=2380)"/)
        .filter(Boolean)
        .sort(),
    };
  // Standard output and standard error are read separately, so their order is lost.
  const lines = text.trimEnd().split('\n');
  return { status, output: status === 'failed' ? lines.filter(Boolean).sort() : lines };
}
