/** The builtin `getopts` (POSIX). */

import { CommandError } from '../limits';
import { setVariable, write } from '../tasks';
import type { Context } from './context';

/** Holds `OPTIND:OFFSET` within a word such as `-ab`. A script that sets OPTIND thus starts again. */
const POSITION = '_GETOPTS';

export function getopts({ run, task, args: [spec, name, ...given] }: Context): number {
  if (spec === undefined || name === undefined)
    throw new CommandError('usage: getopts optstring name [arg ...]', 2);
  const words = given.length > 0 ? given : task.args;
  let index = Number(task.variables.OPTIND) || 1;
  const [savedIndex, savedOffset = 1] = (task.variables[POSITION] ?? '').split(':').map(Number);
  const offset = savedIndex === index ? savedOffset : 1;
  const finish = (value: string, argument: string | null, nextOffset = 1) => {
    const variables = { [name]: value, OPTARG: argument, OPTIND: `${index}` };
    for (const [key, text] of Object.entries(variables)) setVariable(run, task, key, text);
    setVariable(run, task, POSITION, nextOffset === 1 ? null : `${index}:${nextOffset}`);
  };
  const word = words[index - 1] ?? '';
  if (!/^-./.test(word) || word === '--') {
    index += Number(word === '--');
    finish('?', null);
    return 1;
  }
  const [letter, rest] = [word.charAt(offset), word.slice(offset + 1)];
  const isKnown = letter !== ':' && spec.includes(letter);
  const takesValue = isKnown && spec.includes(`${letter}:`);
  const value = takesValue ? rest || words[index] : null;
  const isWordUsed = takesValue || rest === '';
  index += Number(isWordUsed) + Number(rest === '' && typeof value === 'string');
  const nextOffset = isWordUsed ? 1 : offset + 1;
  if (isKnown && value !== undefined) finish(letter, value, nextOffset);
  else if (spec.startsWith(':')) finish(isKnown ? ':' : '?', letter, nextOffset);
  else {
    const problem = isKnown ? 'option requires an argument' : 'illegal option';
    write(run, task, 2, `${task.name}: ${problem} -- ${letter}\n`);
    finish('?', null, nextOffset);
  }
  return 0;
}
