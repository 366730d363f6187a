/**
 * Loads jq on demand. Its code is large, so it is fetched only for a simulation run in which a
 * command mentions `jq`.
 */

import { assert } from '../../../base/kernel/assert';
import type { FilterFactory } from '../commands/filter';
import { UnsimulatedError } from '../limits';

let loadedJq: FilterFactory | undefined;

export async function loadJq(): Promise<void> {
  loadedJq ??= (await import('./jq')).createJq;
}

/**
 * Creates the jq command. Availability is decided by `io.hasJq`, which belongs to the current run.
 * Checking `loadedJq` instead would make the result depend on whether an earlier run had loaded jq.
 */
export const createLoadedJq: FilterFactory = (io) => {
  if (!io.hasJq)
    throw new UnsimulatedError(
      'jq',
      'it runs in the terminal, once a line has spelled out its name',
    );
  assert(loadedJq !== undefined, 'jq is fetched before a run that uses it');
  return loadedJq(io);
};
