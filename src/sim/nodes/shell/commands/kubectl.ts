/**
 * The `kubectl` command for containers whose image includes it. This is a stub: the implementation
 * is loaded lazily, only for a simulation run that may need it.
 */

import { UnsimulatedError } from '../limits';
import type { Command } from './context';

let loadedKubectl: Command | undefined;

/** Registers the implementation, once its module has been loaded. */
export function provideKubectl(command: Command): void {
  loadedKubectl = command;
}

export const kubectl: Command = (context) => {
  if (loadedKubectl === undefined || !context.run.machine.tools.includes('kubectl'))
    throw new UnsimulatedError('kubectl');
  return loadedKubectl(context);
};
