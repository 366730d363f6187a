/** Generates shell lines by expanding the rules of grammar.txt. */

import { readFileSync } from 'node:fs';
import type { Random } from '../random';

/** The choices of each rule: the words after `== NAME`, and the lines below it. */
const RULES = new Map(
  readFileSync('tools/differential/shell/grammar.txt', 'utf8')
    .split(/^== /m)
    // The text before the first rule explains the file.
    .slice(1)
    .map((section) => {
      const [heading = '', ...lines] = section.trim().split('\n');
      const [name, ...words] = heading.split(' ');
      return [name, [...words, ...lines]];
    }),
);

export function generateLine(random: Random, rule = 'LINE'): string {
  const choices = RULES.get(rule);
  if (choices === undefined) throw new Error(`grammar.txt has no rule ${rule}`);
  return random
    .pick(choices)
    .replace(/@([A-Z]+)@/g, (_, name: string) =>
      name === 'NL' ? '\n' : generateLine(random, name),
    );
}
