/** Parses a typed or pasted line, and refuses a malformed one before any of it runs. */

import { removeComments, removePrompt } from '../../base/text/commandLine';
import { toWellFormed } from '../../clients/kubectl/cli/program';
import { getPlainName } from '../../nodes/shell/aliases';
import { BUILTINS } from '../../nodes/shell/commands/builtins';
import { SIMULATED_TOOLS } from '../../nodes/shell/execute';
import { ShellError } from '../../nodes/shell/limits';
import { parseScript } from '../../nodes/shell/parse';
import type { Node } from '../../nodes/shell/syntax';
import { TOOLS } from './tools';

const SHELL_WORD =
  /^(?:if|then|elif|else|fi|for|while|until|do|done|case|esac|[}()]|\w+=.*|\.\/.*\.sh)$/;
const QUOTED_OR_NEWLINE = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|\n(?=[^\S\n]*([^\s;]*))/gs;

export function listCommandNames(): string[] {
  return [...Object.keys(BUILTINS), ...SIMULATED_TOOLS, ...TOOLS.map(({ name }) => name)];
}

/** kubectl's arguments may go on in the next line without a backslash, as in a block of YAML. */
function joinLines(text: string, ownNames: readonly string[]): string {
  if (text.includes('<<') || !text.includes('\n')) return text;
  const source = removeComments(text);
  const names = new Set([...listCommandNames(), ...ownNames]);
  for (const [, alias, name] of source.matchAll(/\balias (\w+)=|\b(\w+) ?\(\)/g))
    names.add(alias ?? name ?? '');
  let start = 0;
  return source.replace(QUOTED_OR_NEWLINE, (match, word: string | undefined, at: number) => {
    if (word === undefined) return match;
    const before = source.slice(start, at);
    const isArgument =
      word.startsWith('-') ||
      / --\s*$/.test(before) ||
      (/\b(k|kubectl|curl|wget|minikube)\b/.test(before) &&
        !SHELL_WORD.test(word) &&
        !names.has(word));
    if (!isArgument) start = at;
    return isArgument ? ' ' : match;
  });
}

/** `ownNames` are the user's aliases and functions. Throws a `ShellError` or a `LimitError`. */
export function parseLine(line: string, ownNames: readonly string[] = []): Node {
  if (line.includes('\0')) throw new ShellError('a line cannot hold the character NUL');
  const text = joinLines(removePrompt(toWellFormed(line)).replace(/(?<!\\)\\$/, ''), ownNames);
  const { node, problem, openDocuments } = parseScript(text, 'bash');
  if (openDocuments.length > 0)
    throw new ShellError('the here-document after << has no end; close it with its delimiter');
  if (problem === null) return startTunnelsFirst(node);
  const [, redirection] = /(>>?|<)\s*$/.exec(text) ?? [];
  if (redirection) throw new ShellError(`a file's name must follow ${redirection}`);
  if (problem.token) throw new ShellError(`syntax error near unexpected token '${problem.token}'`);
  if (problem.expected === '}' && text.includes('${'))
    throw new ShellError('bad substitution; put a text with ${ in single quotes');
  throw new ShellError(
    `syntax error: the line ends ${problem.expected ? `without its closing ${problem.expected}` : 'too early'}`,
  );
}

/** `kubectl proxy` and `port-forward` return once they listen, so they need no `&`. */
function startTunnelsFirst(node: Node): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map(startTunnelsFirst) };
  if (node.kind !== 'background' || node.body.kind !== 'simple') return node;
  const { body } = node;
  const words = body.words.map((word) => getPlainName({ ...body, words: [word] }));
  return words.includes('proxy') || words.includes('port-forward') ? body : node;
}
