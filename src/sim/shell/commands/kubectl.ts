/** kubectl in a container whose image has it. Its code is fetched only for a run that may need it. */

import { UnsimulatedError } from '../limits';
import type { Command } from './context';

let loadedKubectl: Command | undefined;

/** Called by the lazily loaded module that implements kubectl for pods. */
export function provideKubectl(command: Command): void {
  loadedKubectl = command;
}

export const kubectl: Command = (context) => {
  if (loadedKubectl === undefined || !context.run.machine.tools.includes('kubectl'))
    throw new UnsimulatedError('kubectl');
  return loadedKubectl(context);
};
