/** The builtin `getopts` (POSIX). */

import { CommandError } from '../limits';
import type { Context } from '../state';
import { setVariable, write } from '../tasks';

const EXIT_USAGE = 2;
const STDERR_FD = 2;

/**
 * The name of the shell variable that holds the position within a word of several options, such as
 * `-ab`. Its value is `OPTIND:OFFSET`. OPTIND is included so that the offset is discarded when a
 * script changes OPTIND.
 */
const POSITION_VARIABLE = '_GETOPTS';
/** The offset of the first letter after the dash. */
const FIRST_LETTER = 1;

interface Position {
  /** The number of a word, from 1: the value of OPTIND. */
  readonly index: number;
  readonly offset: number;
}

const startOfWord = (index: number): Position => ({ index, offset: FIRST_LETTER });

function readPosition({ task }: Context): Position {
  const index = Number(task.variables.OPTIND) || 1;
  const saved = task.variables[POSITION_VARIABLE] ?? '';
  const [savedIndex, offset = FIRST_LETTER] = saved.split(':').map(Number);
  return savedIndex === index ? { index, offset } : startOfWord(index);
}

/** Reads the next option into the variable `name`. Returns 1 when the options have ended. */
export function getopts(context: Context): number {
  const { run, task } = context;
  const [spec, name, ...givenWords] = context.args;
  if (spec === undefined || name === undefined)
    throw new CommandError('usage: getopts optstring name [arg ...]', EXIT_USAGE);
  const setResult = (option: string, argument: string | null, next: Position) => {
    const variables = { [name]: option, OPTARG: argument, OPTIND: `${next.index}` };
    for (const [key, text] of Object.entries(variables)) setVariable(run, task, key, text);
    const position = next.offset === FIRST_LETTER ? null : `${next.index}:${next.offset}`;
    setVariable(run, task, POSITION_VARIABLE, position);
  };

  const words = givenWords.length > 0 ? givenWords : task.args;
  const { index, offset } = readPosition(context);
  const word = words[index - 1] ?? '';
  if (!/^-./.test(word) || word === '--') {
    setResult('?', null, startOfWord(word === '--' ? index + 1 : index));
    return 1;
  }

  const letter = word.charAt(offset);
  const restOfWord = word.slice(offset + 1);
  const nextWord = words[index];
  const afterLetter = restOfWord === '' ? startOfWord(index + 1) : { index, offset: offset + 1 };
  const reject = (problem: string, silentResult: string) => {
    // A spec that begins with a colon selects silent mode, in which the script reports errors.
    if (spec.startsWith(':')) return setResult(silentResult, letter, afterLetter);
    write(run, task, STDERR_FD, `${task.name}: ${problem} -- ${letter}\n`);
    setResult('?', null, afterLetter);
  };
  // In the spec, a colon after a letter means that the option takes an argument.
  if (letter === ':' || !spec.includes(letter)) reject('illegal option', '?');
  else if (!spec.includes(`${letter}:`)) setResult(letter, null, afterLetter);
  else if (restOfWord !== '') setResult(letter, restOfWord, startOfWord(index + 1));
  else if (nextWord !== undefined) setResult(letter, nextWord, startOfWord(index + 2));
  else reject('option requires an argument', ':');
  return 0;
}
