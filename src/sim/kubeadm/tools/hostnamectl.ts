/** `hostnamectl` sets the host name both now and for later boots. */

import { hasCorrection } from '../../kernel/corrections';
import { KERNEL_VERSION } from '../../kube/release';
import { readHostName, STATIC_HOST_NAME_PATH } from '../../node/kernelFiles';
import { DEBIAN } from '../../node/systemFiles';
import { parseOptions } from '../../shell/commands/options';
import { HOST_NAME_PATH, isHostName } from '../../shell/hostName';
import { CommandError, UnsimulatedError } from '../../shell/limits';
import type { ToolIo } from '../../terminal/tool';
import { printLines } from './machine';

export function hostnamectl(args: readonly string[], io: ToolIo): number {
  if (!hasCorrection(io, 'kubeletSettings')) throw new UnsimulatedError('hostnamectl');
  const { operands, has } = parseOptions({ name: 'hostnamectl', args }, 'static transient');
  const [verb = 'status', name] = operands;
  const current = readHostName(io.getFileTree());
  const stored = io.read(STATIC_HOST_NAME_PATH)?.trim() ?? '';
  if (!/^(status|hostname|set-hostname)$/.test(verb))
    throw new UnsimulatedError(`hostnamectl ${verb}`, 'there are status and hostname');
  if (verb !== 'status' && name !== undefined) {
    if (!isHostName(name))
      throw new CommandError(`Could not set static hostname: Invalid hostname '${name}'`);
    // systemd prefers the static name, so a transient one counts only without it.
    if (!has('transient') || has('static')) io.write(STATIC_HOST_NAME_PATH, `${name}\n`);
    io.write(HOST_NAME_PATH, `${io.read(STATIC_HOST_NAME_PATH)?.trim() || name}\n`);
  } else if (verb === 'set-hostname') throw new CommandError('Too few arguments.');
  else if (has('static')) printLines(io, stored);
  else if (verb === 'hostname' || has('transient')) printLines(io, current);
  else {
    const rows = [
      ['Static hostname', stored || '(unset)'],
      ...(current === stored ? [] : [['Transient hostname', current]]),
      ['Operating System', DEBIAN.description],
      ['Kernel', `Linux ${KERNEL_VERSION}`],
      ['Architecture', 'x86-64'],
    ];
    const width = Math.max(...rows.map(([label = '']) => label.length));
    printLines(io, ...rows.map(([label = '', value]) => `${label.padStart(width)}: ${value}`));
  }
  return 0;
}
