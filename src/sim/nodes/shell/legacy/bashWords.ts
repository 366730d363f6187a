/** Before engine 16, the workstation's shell forgave unquoted braces and an overwritten input. */

import { getPlainName } from '../aliases';
import { expandFields, expandText, type Scope } from '../expand';
import { findEntry } from '../files';
import type { Run, Task } from '../state';
import type { SimpleCommand } from '../syntax';

export function expandLegacyCommand(
  node: SimpleCommand,
  scope: Scope,
  run: Run,
  task: Task,
): { argv: readonly string[]; targets: string[] } {
  const fields = expandTypedWords(node, scope);
  const targets = node.redirects.map(({ target }) => expandText(target, scope));
  const overwritten = targets.find((_, i) => node.redirects[i]?.operator === '>');
  return { argv: keepOverwrittenInput(run, task, fields, overwritten), targets };
}

/** Unquoted JSON and JSONPath keep their braces, and kubectl gets a lone `*` as it is. */
function expandTypedWords(command: SimpleCommand, scope: Scope): string[] {
  const name = getPlainName(command);
  const isKubectl = name === 'kubectl' || name === 'k';
  const glob = (pattern: string) => (isKubectl && pattern === '*' ? [] : scope.glob(pattern));
  const keepsBraces = isKubectl || /^(xargs|curl|echo|printf)$/.test(name);
  return expandFields(command.words, { ...scope, glob }, keepsBraces);
}

const OLD_TEXT_PATH = '/dev/fd/10';

/** In `sed s/a/b/ FILE > FILE`, the command still reads the old text. */
function keepOverwrittenInput(
  run: Run,
  { cwd }: Task,
  argv: readonly string[],
  file: string | undefined,
): readonly string[] {
  const isFilter = /^(awk|cat|cut|e?grep|head|sed|sort|tail|uniq)$/.test(argv[0] ?? '');
  const isInput = (arg: string, i: number) =>
    i > 0 && arg === file && (isFilter || argv[i - 1] === '-f');
  const text = file && argv.some(isInput) && findEntry(run, cwd, file)?.text;
  if (!text) return argv;
  run.state.substituted = { ...run.state.substituted, [OLD_TEXT_PATH]: text };
  return argv.map((arg, i) => (isInput(arg, i) ? OLD_TEXT_PATH : arg));
}
