import type { RuntimeContext } from '../../host/kubeletContext';
import type { ContainerLog } from '../../host/runtime/contract';
import { findContainerById, openPodRun } from './podRun';
import { logSteadyProbes } from './podServer';
import { catchUp } from './processes';
import { renderLog } from './storedLog';

/** Returns what a container has printed up to now, or null if the host no longer has it. */
export function readContainerLog(
  ctx: RuntimeContext,
  uid: string,
  containerId: string,
): ContainerLog | null {
  const run = openPodRun(ctx, uid);
  if (run === null) return null;
  logSteadyProbes(run);
  catchUp(run);
  const container = findContainerById(run, containerId);
  return container ? renderLog(container.instance.log) : null;
}
