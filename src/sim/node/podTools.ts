/** etcdctl and etcdutl in a pod. They are the terminal's tools, whose code is fetched only if needed. */

import type { MachineContext } from './context';

/** The start of a tool, the end of its pause, and what its client of etcd gets and says. */
export const POD_TOOL_EVENTS = [
  'TOOL_CALL',
  'TOOL_WAKE',
  'Response',
  'GIVE_UP',
  'AGAIN',
  'REFUSED',
  'CallOutput',
];

let handler: ((ctx: MachineContext) => void) | undefined;

export function providePodTools(loaded: (ctx: MachineContext) => void): void {
  handler = loaded;
}

/** Returns false if the code has not been fetched. */
export function handlePodToolEvent(ctx: MachineContext): boolean {
  handler?.(ctx);
  return handler !== undefined;
}
