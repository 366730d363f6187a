/** Finds the hosts that a shell command reaches with ssh, scp or their relatives, without running it. */

import { parseScript } from '../../sim/nodes/shell/parse';
import type { Node, SimpleCommand, Word, WordPart } from '../../sim/nodes/shell/syntax';

/** Every value that each shell variable is known to take. A loop or an array gives several. */
export type KnownVariables = Map<string, readonly string[]>;

/** A placeholder for text known only at run time, such as a command's output. */
const UNKNOWN = '?';
const MAX_VALUES = 50;
const MAX_WORD_CHARS = 500;
/** The options of ssh(1) whose value is the next argument. */
const OPTION_WITH_VALUE = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;
const LOGIN_PROGRAMS = ['ssh', 'ssh-copy-id', 'sftp'];
const COPY_PROGRAMS = ['scp', 'rsync'];

/** Adds the command's assignments to `variables`, for the commands that follow. */
export function listSshHosts(command: string, variables: KnownVariables): string[] {
  try {
    return visit(parseScript(command, 'bash').node, variables);
  } catch {
    // The parser refuses a command beyond the shell's limits, which reaches no host either.
    return [];
  }
}

function visit(node: Node, variables: KnownVariables): string[] {
  const visitAll = (children: readonly Node[]) =>
    children.flatMap((child) => visit(child, variables));
  switch (node.kind) {
    case 'simple':
      return visitCommand(node, variables);
    case 'array':
      variables.set(
        node.name,
        node.elements.flatMap(({ value }) => expand(value, variables)),
      );
      return [];
    case 'for': {
      const values = node.words.flatMap((word) => expand(word, variables));
      variables.set(
        node.name,
        values.flatMap((value) => value.split(/\s+/)),
      );
      return visit(node.body, variables);
    }
    case 'if':
      return visitAll([node.condition, node.body, node.otherwise]);
    case 'while':
      return visitAll([node.condition, node.body]);
    case 'list':
    case 'pipeline':
    case 'andOr':
      return visitAll(node.items);
    default:
      return 'body' in node ? visit(node.body, variables) : [];
  }
}

function visitCommand({ assignments, words }: SimpleCommand, variables: KnownVariables): string[] {
  const parts = [...words, ...assignments.map(({ value }) => value)].flat();
  const hosts = parts.flatMap((part) =>
    part.kind === 'command' ? visit(part.body, variables) : [],
  );
  for (const { name, value } of assignments) variables.set(name, expand(value, variables));

  // Each argument is the list of its possible values.
  const args = words.map((word) => expand(word, variables));
  if (args[0]?.[0] === 'sudo') args.shift();
  const program = args.shift()?.[0] ?? '';
  if (program === 'read' || program === 'export')
    for (const argument of args.flat()) {
      const [name = '', value] = argument.split('=');
      if (value !== undefined) variables.set(name, [value]);
      else if (program === 'read') variables.delete(name);
    }
  if (LOGIN_PROGRAMS.includes(program)) hosts.push(...findDestination(args));
  if (COPY_PROGRAMS.includes(program))
    hosts.push(...args.flat().flatMap((path) => /^([^/:]+):(?!\/\/)/.exec(path)?.[1] ?? []));
  return hosts.map((host) => host.replace(/^.*@/, ''));
}

/** The destination is the first argument that is neither an option nor an option's value. */
function findDestination(args: readonly string[][]): string[] {
  const isOperand = ([text = '']: readonly string[], i: number) =>
    !text.startsWith('-') && !OPTION_WITH_VALUE.test(args[i - 1]?.[0] ?? '');
  return args.find(isOperand) ?? [];
}

/** Returns each text that a word can expand to. */
function expand(word: Word, variables: KnownVariables): string[] {
  let texts = [''];
  for (const part of word) {
    const endings = expandPart(part, variables);
    texts = texts.flatMap((start) => endings.map((ending) => start + ending)).slice(0, MAX_VALUES);
  }
  return texts.flatMap((text) => (text.length > MAX_WORD_CHARS ? UNKNOWN : expandBraces(text)));
}

function expandPart(part: WordPart, variables: KnownVariables): readonly string[] {
  if (part.kind === 'text') return [part.text];
  if (part.kind === 'parameter' && !part.operator && !part.isIndirect)
    return variables.get(part.name) ?? [UNKNOWN];
  return part.kind === 'command' ? predictOutput(part.body, variables) : [UNKNOWN];
}

/** Only the output of `seq LAST` and `seq FIRST LAST` is known. */
function predictOutput(node: Node, variables: KnownVariables): string[] {
  const command = node.kind === 'list' && node.items.length === 1 ? node.items[0] : node;
  if (command?.kind !== 'simple') return [UNKNOWN];
  const line = command.words.flatMap((word) => expand(word, variables)).join(' ');
  const [, first = '1', last] = /^seq (?:([1-9]?\d) )?(\d+)$/.exec(line) ?? [];
  return last === undefined ? [UNKNOWN] : listNumbers(first, last);
}

/** Expands the first `{a,b}` or `{1..3}` of a text. */
function expandBraces(text: string): string[] {
  const [braces, first, last = '', list = ''] =
    /\{(?:(\d+)\.\.(\d+)|([\w-]*,[\w,-]*))\}/.exec(text) ?? [];
  if (braces === undefined) return [text];
  const choices = first === undefined ? list.split(',') : listNumbers(first, last);
  return choices.map((choice) => text.replace(braces, choice));
}

/** Keeps leading zeros, as in `{01..03}`. */
function listNumbers(first: string, last: string): string[] {
  const length = Math.min(MAX_VALUES, Number(last) - Number(first) + 1);
  return Array.from({ length }, (_, i) => String(Number(first) + i).padStart(first.length, '0'));
}
