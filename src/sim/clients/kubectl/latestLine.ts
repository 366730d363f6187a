import type { Entities } from '../../base/kernel/types';
import type { KubectlState, RunningCommand } from './types';

/**
 * Returns the latest command line of the simulated terminal. A command replayed from saved work
 * records its simulator version (engine), so components can answer it as that version did.
 */
export function getLatestLine(entities: Entities | undefined): RunningCommand | undefined {
  const terminal = entities?.get('kubectl/kubectl')?.state as KubectlState | undefined;
  return terminal?.commands.at(-1);
}
