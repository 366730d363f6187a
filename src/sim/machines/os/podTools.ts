/**
 * Forwards a host's events to the code that runs etcdctl and etcdutl in a pod
 * (terminal/podEtcdTools.ts). That code is loaded lazily, and registers its handler here.
 */

import type { MachineContext } from './context';

/**
 * The event types that are forwarded to the handler. They start or resume a tool, or belong to the
 * tool's etcd client.
 */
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

/** Passes the current event to the handler. Returns false if the handler has not been loaded. */
export function handlePodToolEvent(ctx: MachineContext): boolean {
  handler?.(ctx);
  return handler !== undefined;
}
