/** Splits the console's input into commands. The simulated shell parses each command's words. */

import type { ConsoleTool } from '../../player/types';
import { isEtcdCommandLine, withProgramName } from '../../sim/etcd/ctl/commandText';
import { removePrompt, removeRootPrompts } from '../../sim/text/commandLine';

export interface ConsoleLine {
  readonly tool: ConsoleTool;
  readonly command: string;
  /** The body of the command's here-document. */
  readonly stdin?: string;
  /** The original text, for the history. */
  readonly source: string;
  /** The line was entered together with the one before it. */
  readonly followsCommand?: boolean;
}

/** Where `get foo` means `etcdctl get foo`, these first words still start a line for the shell. */
const SHELL_LINE =
  /^(k|kubectl|curl|wget|minikube|ssh|sudo|for|while|until|if|(un)?alias|source|(ba)?sh|vim?|nano|echo|printf|seq|cat|ls|cd|pwd|cp|mv|rm|mkdir|grep|sed|head|tail|wc|diff|base64|hexdump|timeout|date|watch .*etcdctl|sleep \S+ ?[;&]+)(\s|$)/;
const HEREDOC_PATTERN = /(?<!<)<<-?\s*(['"]?)(\w+)\1/;

/**
 * Returns null if the last command is incomplete: an open quote, a trailing `\` or `|`, or an
 * unterminated loop, `if` or here-document.
 */
export function splitCommands(text: string, defaultTool: ConsoleTool): ConsoleLine[] | null {
  const rows = removeRootPrompts(text.replaceAll('\r', '')).split('\n');
  const lines: ConsoleLine[] = [];
  for (let row = rows.shift(); row !== undefined; row = rows.shift()) {
    if (/^\s*#/.test(row)) continue;
    let command = removePrompt(trimAfterBackslash(row)).trimStart();
    if (command === '' || command.startsWith('#')) continue;
    while (isIncomplete(command)) {
      const next = rows.shift();
      if (next === undefined) return null;
      command = command.endsWith('\\')
        ? command.slice(0, -1) + trimAfterBackslash(next)
        : `${command}\n${next}`;
    }
    command = command.trim();
    const tool = isEtcdCommandLine(command)
      ? 'etcdctl'
      : SHELL_LINE.test(command)
        ? 'kubectl'
        : defaultTool;
    const [heredocMarker, quote, delimiter] = HEREDOC_PATTERN.exec(command) ?? [];
    if (heredocMarker === undefined) {
      if (tool === 'etcdctl' && /(^|etcdctl +)(-\S+ +)*txn\b/.test(command)) {
        // `txn` reads all remaining lines: comparisons, success requests and failure requests, each
        // ended by an empty line.
        if (rows.length === 0 || (rows.length < 3 && rows.at(-1) !== '')) return null;
        if (rows.filter((textRow) => textRow.trim() === '').length < 2) return null;
        command = [command, ...rows.splice(0)].join('\n');
      }
      lines.push({ tool, command, source: command });
      continue;
    }
    const length = rows.findIndex((textRow) => textRow.trim() === delimiter);
    if (length < 0) return null;
    const body = rows.splice(0, length + 1);
    const stdin = body.slice(0, -1).map((textRow) => `${textRow}\n`);
    const [stripped, originalText] = [
      command.replace(` ${heredocMarker}`, '').replace(heredocMarker, '').trim(),
      [command, ...body].join('\n'),
    ];
    // Only the shell can expand the text, or tell which of several commands reads it.
    const staysInline = (quote === '' && /[$`]/.test(stdin.join(''))) || /<<-|[;&\n]/.test(command);
    if (staysInline && tool === 'kubectl') {
      lines.push({ tool, command: originalText, source: originalText });
      continue;
    }
    lines.push(
      tool === 'etcdctl'
        ? { tool, command: `${stripped}\n${stdin.join('')}`, source: originalText }
        : { tool, command: stripped, stdin: stdin.join(''), source: originalText },
    );
  }
  return lines;
}

/** Whether an etcdctl line has pipes, redirections or variables, or only sets variables. */
export function hasShellSyntax({ command }: ConsoleLine): boolean {
  const [first = ''] = command.replace(/\\.|'[^']*'|"[^"$]*"/g, '').split('\n');
  return /[|&;<>`]|\$[\w({]|^(export|unset)\s/.test(first) || /^\w+=\S*$/.test(first);
}

/** Turns an etcdctl line into one for the shell, where the rows of `txn` are standard input. */
export function toShellLine(line: ConsoleLine): ConsoleLine {
  const source = withProgramName(line.source);
  const [, command, stdin] = /^([^\n]*\btxn\b[^\n]*)\n(.*)$/s.exec(source) ?? [];
  return command === undefined || stdin === undefined || command.includes('<<')
    ? { ...line, tool: 'kubectl', command: source }
    : { ...line, tool: 'kubectl', command, stdin };
}

/** A line copied from a web page often has spaces after the backslash that continues it. */
function trimAfterBackslash(row: string): string {
  return row.replace(/ \\[ \t]+$/, ' \\');
}

function isIncomplete(command: string): boolean {
  const stripped = command.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"|\s#.*/gs, 'x');
  const count = (pattern: RegExp) => stripped.match(pattern)?.length ?? 0;
  const isBlockOpen =
    count(/(?:^|[;\n|&]|\b(?:do|then|else) ) *(?:for|while|until|if|case)\s|\(\) *\{(?=\s|$)/g) >
    count(/[;\n]\s*(?:(?:done|fi|esac)\b|\})/g);
  return isBlockOpen || /['"]|\\$|(\||&&)\s*$/.test(stripped);
}

/**
 * Tab completion: extends the word to the completions' common prefix, and adds a space after a
 * unique match.
 */
export function applyCompletion(word: string, completions: readonly string[]): string {
  const [first = word] = completions;
  if (completions.length === 1) return /[=/]$/.test(first) ? first : `${first} `;
  let length = word.length;
  while (
    length < first.length &&
    completions.every((completion) => completion[length] === first[length])
  )
    length += 1;
  return first.slice(0, length);
}
