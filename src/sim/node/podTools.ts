/**
 * Connects a machine to the code that runs etcdctl and etcdutl in a pod (terminal/podEtcdTools.ts).
 * That code is loaded only when needed, so it registers its handler here.
 */

import type { MachineContext } from './context';

/** The events that the handler takes: a tool starts or wakes, and then those of its etcd client. */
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
