import type { Micros } from '../../../base/kernel/types';
import type { KubeletState } from '../../host/kubeletTypes';
import type { ContainerLog } from '../../host/runtime/contract';
import { findContainerById, openPodRun } from './podRun';
import { logSteadyProbes } from './podServer';
import { catchUp } from './processes';
import { renderLog } from './storedLog';

/** Returns what a container has printed up to now, or null if the host no longer has it. */
export function readContainerLog(
  state: KubeletState,
  uid: string,
  containerId: string,
  now: Micros,
): ContainerLog | null {
  const run = openPodRun(state, uid, now);
  if (run === null) return null;
  logSteadyProbes(run);
  catchUp(run);
  const container = findContainerById(run, containerId);
  return container ? renderLog(container.instance.log) : null;
}
