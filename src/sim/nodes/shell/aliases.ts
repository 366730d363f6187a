/** Replaces the first word of a command by the text of its alias. */

import { getOwn } from '../../base/kernel/json';
import { UnsimulatedError } from './limits';
import { parseScript } from './parse';
import type { Run, Task } from './state';
import { createText, type Node, type SimpleCommand } from './syntax';

/** Returns the command's name if it is written out without quotes, and otherwise ''. */
export function getPlainName({ words }: SimpleCommand): string {
  const [part, more] = words[0] ?? [];
  return part?.kind === 'text' && !part.isQuoted && more === undefined ? part.text : '';
}

/** Returns null if the command starts with no alias. */
export function expandAlias(run: Run, task: Task, command: SimpleCommand): Node | null {
  const name = getPlainName(command);
  const text = getOwn(task.aliases, name);
  if (text === undefined) return null;
  run.charge(1_000 + text.length * 2);
  const extend = (node: Node, isLast: boolean): Node => {
    if (node.kind === 'list' || node.kind === 'pipeline' || node.kind === 'andOr') {
      const last = node.items.length - 1;
      return { ...node, items: node.items.map((item, i) => extend(item, isLast && i === last)) };
    }
    if (node.kind !== 'simple') {
      if (!isLast || command.words.length + command.redirects.length === 1) return node;
      throw new UnsimulatedError('an argument after the alias of a compound command');
    }
    // Quoted, the alias's own name is not replaced again.
    const words = getPlainName(node) === name ? node.words.with(0, [createText(name)]) : node.words;
    return {
      ...node,
      assignments: [...command.assignments, ...node.assignments],
      words: isLast ? [...words, ...command.words.slice(1)] : words,
      redirects: isLast ? [...node.redirects, ...command.redirects] : node.redirects,
    };
  };
  return extend(parseScript(text, task.dialect).node, true);
}
