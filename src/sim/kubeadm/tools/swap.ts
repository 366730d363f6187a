/** `swapon` and `swapoff`. Swap is only on or off: no page is ever swapped out. */

import { hasCorrection } from '../../kernel/corrections';
import { listFstabSwaps, listSwaps, SWAP_BYTES, withSwaps } from '../../node/kernelFiles';
import { parseOptions } from '../../shell/commands/options';
import { CommandError } from '../../shell/limits';
import type { ToolIo } from '../../terminal/tool';
import { printLines, writeFiles } from './machine';

export function swapon(args: readonly string[], io: ToolIo): number {
  const { operands, has } = parseOptions(
    { name: 'swapon', args },
    'a,all v,verbose s,summary show',
  );
  const files = io.getFileTree();
  const active = listSwaps(files);
  const configured = listFstabSwaps(files);
  if (operands.length === 0 && !has('a')) {
    const width = Math.max('NAME'.length, ...active.map(({ length }) => length));
    const rows = active.map(
      (name) => `${name.padEnd(width)} file   ${SWAP_BYTES / 2 ** 30}G   0B   -2`,
    );
    if (rows.length > 0) printLines(io, `${'NAME'.padEnd(width)} TYPE SIZE USED PRIO`, ...rows);
    return 0;
  }
  // For older commands, turning swap on had no effect.
  if (!hasCorrection(io, 'kubeletSettings')) return 0;
  const named = operands.map((path) => io.resolve(path));
  for (const path of named) {
    if (active.includes(path))
      throw new CommandError(`${path}: swapon failed: Device or resource busy`, 255);
    if (!configured.includes(path) && io.findEntry(path)?.kind !== 'file')
      throw new CommandError(`cannot open ${path}: No such file or directory`, 255);
  }
  writeFiles(io, withSwaps([...active, ...named, ...(has('a') ? configured : [])]));
  return 0;
}

export function swapoff(args: readonly string[], io: ToolIo): number {
  const { operands, has } = parseOptions({ name: 'swapoff', args }, 'a,all v,verbose');
  if (operands.length === 0 && !has('a')) throw new CommandError('bad usage', 16);
  const active = listSwaps(io.getFileTree());
  const named = operands.map((path) => io.resolve(path));
  const unknown = named.find((path) => !active.includes(path));
  if (unknown !== undefined)
    throw new CommandError(`${unknown}: swapoff failed: Invalid argument`, 4);
  if (active.length > 0)
    writeFiles(io, withSwaps(has('a') ? [] : active.filter((path) => !named.includes(path))));
  return 0;
}
