/**
 * Reads the shell syntax that guides put around an etcdctl command: a prompt, comments, `export`
 * lines, `NAME=value`, `sudo`, a path to the program, `$NAME` and lines continued with a backslash.
 */

import { removePrompt } from '../../../base/text/commandLine';
import { LimitError } from '../../../nodes/shell/limits';
import { parseScript } from '../../../nodes/shell/parse';
import { createText, type Node, type Word } from '../../../nodes/shell/syntax';
import { type CtlProblem, type CtlVariables, isCtlProblem, problem } from './types';

export interface ShellLine {
  /** The words after the program's name; null if the text only sets variables. */
  readonly words: readonly string[] | null;
  readonly isEtcdutl: boolean;
  /** The lines after the command, which `txn` reads. */
  readonly inputLines: readonly string[];
  /** The shell's variables after the text. */
  readonly exported: CtlVariables;
  /** The variables that the text itself sets, also those for this command only. */
  readonly assigned: CtlVariables;
}

/** `export A=$A$A` doubles a value, so repeating it needs a bound. */
const MAX_VARIABLE_CHARS = 1_024;
const ASSIGNMENT_PATTERN = /^([A-Za-z_]\w*)=(.*)$/s;
const PROGRAM_PATTERN = /(?:^|\/)etcd[cu]tl$/;

/** Parses a text with any number of statements that set variables, and at most one command. */
export function parseShellLine(text: string, before: CtlVariables): ShellLine | CtlProblem {
  const exported = new Map(Object.entries(before));
  const assigned = new Map<string, string>();
  const toLine = (words: ShellLine['words'], inputLines: readonly string[], program = '') => ({
    words,
    isEtcdutl: program.endsWith('etcdutl'),
    inputLines,
    exported: Object.fromEntries(exported),
    assigned: Object.fromEntries(assigned),
  });
  const source = removePrompt(text).trim();
  if (source === '') return toLine([], []);
  const lines = source.replace(CONTINUATION_PATTERN, '$1').split('\n');
  for (const [i, line] of lines.entries()) {
    const commands = parseCommands(line);
    if (isCtlProblem(commands)) return commands;
    for (const command of commands) {
      const words = command.map((word) => expandWord(word, exported, line));
      const [keyword] = words;
      const isBuiltin = keyword === 'export' || keyword === 'unset';
      const commandStart = isBuiltin ? words.length : findCommandStart(words);
      const setsVariablesOnly = isBuiltin || words.every((word) => ASSIGNMENT_PATTERN.test(word));
      for (const word of words.slice(0, commandStart)) {
        if (keyword === 'unset') for (const scope of [exported, assigned]) scope.delete(word);
        const [, name, value = ''] = ASSIGNMENT_PATTERN.exec(word) ?? [];
        if (name === undefined) continue;
        if (value.length > MAX_VARIABLE_CHARS)
          return problem(
            `the value of ${name} is too long`,
            `write at most ${MAX_VARIABLE_CHARS} characters`,
          );
        assigned.set(name, value);
        if (setsVariablesOnly) exported.set(name, value);
      }
      if (setsVariablesOnly) continue;
      if (command !== commands.at(-1)) return rejectShellSyntax(line);
      const argumentStart = commandStart + Number(PROGRAM_PATTERN.test(words[commandStart] ?? ''));
      return toLine(words.slice(argumentStart), lines.slice(i + 1), words[commandStart]);
    }
  }
  return toLine(null, []);
}

/** Skips `sudo` and `env` with their options, and assignments. */
function findCommandStart(words: readonly string[]): number {
  let isWrapped = false;
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? '';
    if (word === 'sudo' || word === 'env') isWrapped = true;
    else if (isWrapped && word === '-u') i += 1;
    else if (
      !ASSIGNMENT_PATTERN.test(word) &&
      !(isWrapped && /^(-[EHi]+|--preserve-env)$/.test(word))
    )
      return i;
  }
  return words.length;
}

/**
 * A backslash at the end of a line. A folded YAML scalar or a web page turns the line break after
 * it into a space, which is recognized by what a continued line usually begins with.
 */
const CONTINUATION_PATTERN =
  /('[^'\n]*'|"(?:\\.|[^"\\\n])*"|\\\S)|\\[ \t]*\r?\n|(?<=\s)\\ +(?=--|\/|snapshot\s|etcd[cu]tl\s)/g;
const QUOTED_PATTERN = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;
/** Unlike in a shell, parentheses, a lone `$` and `#fff` as a key or value need no quotes. */
const LITERAL_PATTERN = new RegExp(
  String.raw`${QUOTED_PATTERN.source}|\$\(|\s|([()]|\$(?!\w|\{\w+\})|#(?=\S)(?<=\b(?:put(?:\s+\S+)?|get|del|watch)\s+#))`,
  'g',
);

function escapeLiteral(text: string, literal: string | undefined): string {
  if (literal !== undefined) return `\\${literal}`;
  if (!text.startsWith('"')) return text.replace(/^\s/, ' ');
  return text.replace(/(\\.)|`|\$(?!\w|\{\w+\})/g, (char, escaped) => escaped ?? `\\${char}`);
}

/** Returns the words of each command on a line, with its assignments first. */
function parseCommands(line: string): Word[][] | CtlProblem {
  try {
    const script = parseScript(line.replace(LITERAL_PATTERN, escapeLiteral), 'bash');
    const quote = script.problem?.expected ?? '';
    if (/["']/.test(quote)) return problem('a quote is not closed', `add a closing ${quote}`);
    const commands = listCommands(script.node);
    return commands.every((words) => words !== null) ? commands : rejectShellSyntax(line);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    return problem(`Orrery does not allow ${error.message}`, 'write a shorter line');
  }
}

/** Null stands for anything but a plain command. */
function listCommands(node: Node): (Word[] | null)[] {
  if (node.kind === 'list' || (node.kind === 'andOr' && !node.operators.includes('||')))
    return node.items.flatMap(listCommands);
  if (node.kind !== 'simple' || node.redirects.length > 0) return [null];
  const assignments = node.assignments.map(({ name, value }) => [createText(`${name}=`), ...value]);
  const words = [...assignments, ...node.words];
  return [words.flat().every(({ kind }) => kind === 'text' || kind === 'parameter') ? words : null];
}

/** A variable that is not set stays as `line` has it, so that a value may contain `$`. */
function expandWord(word: Word, variables: ReadonlyMap<string, string>, line: string): string {
  const texts = word.map((part) => {
    if (part.kind !== 'parameter') return 'text' in part ? part.text : '';
    const braced = `\${${part.name}}`;
    return variables.get(part.name) ?? (line.includes(braced) ? braced : `$${part.name}`);
  });
  return texts.join('');
}

/** Taken as an argument, `>/dev/null` would be the end of a range to delete. */
function rejectShellSyntax(line: string): CtlProblem {
  const [char = line] = /[<>|&;`]|\$(?=\()/.exec(line.replace(QUOTED_PATTERN, '')) ?? [];
  return problem(
    `${char} is shell syntax, and the etcdctl action has no shell`,
    'write the line with do: kubectl, which runs any shell line, or quote a value that contains this character',
  );
}
