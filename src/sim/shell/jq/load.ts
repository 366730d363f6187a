/** Loads jq on demand. Its code is large, and is fetched only for a run whose commands name it. */

import { assert } from '../../kernel/assert';
import type { FilterFactory } from '../commands/filter';
import { UnsimulatedError } from '../limits';

let loadedJq: FilterFactory | undefined;

export async function loadJq(): Promise<void> {
  loadedJq ??= (await import('./jq')).createJq;
}

/** Asks the run's own `hasJq`, and not `loadedJq`, so that an earlier run cannot change the result. */
export const createLoadedJq: FilterFactory = (io) => {
  if (!io.hasJq)
    throw new UnsimulatedError(
      'jq',
      'it runs in the terminal, once a line has spelled out its name',
    );
  assert(loadedJq !== undefined, 'jq is fetched before a run that uses it');
  return loadedJq(io);
};
