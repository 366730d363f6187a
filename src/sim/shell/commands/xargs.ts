import { hasCorrection } from '../../kernel/corrections';
import { CommandError, checkLength } from '../limits';
import { reap } from '../tasks';
import type { Context, Outcome } from './context';
import { addCount, getCount, parseCount } from './filter';
import { decodeEscapes } from './format';
import { type Options, parseOptions } from './options';
import { readWholeInput } from './read';

export function xargs(context: Context): Outcome {
  const { run, memory } = context;
  const options = parseOptions(
    context,
    'n,max-args= L= I= r,no-run-if-empty 0,null d,delimiter=',
    true,
  );
  if (memory.pid !== undefined && reap(run, Number(memory.pid)) !== 0) memory.status = 123;
  if (memory.pid === undefined && readWholeInput(context) === null) return { kind: 'input' };
  const marker = options.get('I');
  const input = `${memory.input}`;
  checkLength(input.length);
  run.charge(input.length / 4);
  const lines = splitInput(input, options, hasCorrection(run.machine, 'xargsQuotes'));
  const items = options.has('L') ? lines : lines.flat();
  const size =
    marker === undefined
      ? parseCount(options.get('L') ?? options.get('n') ?? '0') || items.length
      : 1;
  const start = addCount(memory, 'used', size) - size;
  const runsOnce = memory.pid === undefined && !options.has('r') && marker === undefined;
  if (start >= items.length && !runsOnce) return getCount(memory, 'status');
  const command = options.operands.length === 0 ? ['echo'] : options.operands;
  const batch = items.slice(start, start + size).flat();
  if (marker !== undefined)
    checkLength(command.join('').split(marker).length * (batch[0]?.length ?? 0));
  memory.pid = context.spawn(
    marker === undefined
      ? [...command, ...batch]
      : command.map((word) => word.split(marker).join(batch[0])),
  );
  return { kind: 'children', pids: [memory.pid] };
}

/** Returns the arguments on each line. */
function splitInput(input: string, { has, get }: Options, readsQuotes: boolean): string[][] {
  if (has('0') || has('d')) {
    const items = input.split(decodeEscapes(get('d') ?? '\0'));
    return (items.at(-1) === '' ? items.slice(0, -1) : items).map((item) => [item]);
  }
  // A blank at its end continues a line.
  const lines = (has('L') ? input.replace(/[ \t]\n+/g, ' ') : input).match(/\S.*/g) ?? [];
  return lines.map((line) => {
    const words = has('I')
      ? [line]
      : (line.match(readsQuotes ? /(?:\\.|"[^"]*"|'[^']*'|\S)+/g : /\S+/g) ?? []);
    return readsQuotes ? words.map(unquote) : words;
  });
}

function unquote(word: string): string {
  return word.replace(/\\.|"[^"]*"|'[^']*'|["']/g, (piece) => {
    if (piece.length === 1)
      throw new CommandError(
        `unmatched ${piece === '"' ? 'double' : 'single'} quote; by default quotes are special to xargs unless you use the -0 option`,
      );
    return piece.startsWith('\\') ? piece.slice(1) : piece.slice(1, -1);
  });
}
