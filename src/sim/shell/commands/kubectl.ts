/** kubectl in a container whose image has it. Its code is fetched only for a run that may need it. */

import { UnsimulatedError } from '../limits';
import type { Command } from './context';

let loaded: Command | undefined;

export function provideKubectl(command: Command): void {
  loaded = command;
}

export const kubectl: Command = (context) => {
  if (loaded === undefined || !context.run.machine.tools.includes('kubectl'))
    throw new UnsimulatedError('kubectl');
  return loaded(context);
};
