import type { Entities } from '../kernel/types';
import type { KubectlState, RunningCommand } from './types';

/** Lets a component treat the requests of a saved line as that line's engine did. */
export function getLatestLine(entities: Entities | undefined): RunningCommand | undefined {
  const terminal = entities?.get('kubectl/kubectl')?.state as KubectlState | undefined;
  return terminal?.commands.at(-1);
}
