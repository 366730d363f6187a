/** Applies the CPU and memory demand that a component reports, and reads its container's usage. */

import { SECOND } from '../../base/kernel/time';
import type { Entities, EntityId, Micros } from '../../base/kernel/types';
import type { ProgramUsage, ProgramUsageBody } from '../../kube/component-base/containerUsage';
import type { ScrapeTarget } from '../../kube/component-base/metrics/processUsage';
import type { ProgramContext } from '../../kube/component-base/program';
import { parseProgramId } from '../../kube/config/topology';
import { isRunning } from '../host/containerd';
import type { KubeletState } from '../host/kubeletTypes';
import type { WatchedContainer } from '../host/machineTypes';
import { advanceWork, getWorkDemand } from '../host/serving/demand';
import { changeWork, type WorkContext } from './serving/changeWork';
import { getAvailableMilliCpu, getContainerBytes } from './usage';

function findWatched(
  { os }: KubeletState,
  entity: EntityId,
  instance?: string,
): WatchedContainer | undefined {
  return os?.containers.findLast((watched) =>
    instance ? watched.id === instance : watched.entity === entity && !watched.hasEnded,
  );
}

export function applyUsage(ctx: WorkContext, { entity, demand }: ProgramUsageBody): void {
  const watched = findWatched(ctx.state, entity);
  if (watched) changeWork(ctx, watched.uid, watched.id, (work) => ({ ...work, reported: demand }));
}

/**
 * Returns the usage of the component's container, or null if it has no running container.
 * `instance` selects a specific container by its ID.
 */
export function readUsage(
  entities: Entities,
  self: EntityId,
  now: Micros,
  instance?: string,
): ProgramUsage | null {
  const machine = entities.get(`kubelet/${parseProgramId(self)?.node}`);
  const state = machine?.state as KubeletState | undefined;
  const watched = state && findWatched(state, self, instance);
  if (!state || !watched || state.machine.offSince !== null) return null;
  const container = state.machine.pods
    .get(watched.uid)
    ?.containers.find(({ id }) => id === watched.id);
  if (!container || !isRunning(container, now)) return null;
  const availableMilliCpu = getAvailableMilliCpu(state, container, now);
  const wanted = container.program.uses.milliCpu + getWorkDemand(container, now).milliCpu;
  return {
    milliCpu: Math.min(wanted, availableMilliCpu),
    availableMilliCpu,
    bytes: getContainerBytes(container, 'memory', now),
    cpuSeconds: advanceWork(container, availableMilliCpu, now).spentCpu / SECOND,
  };
}

/** Adds the usage of a process's container, which its metrics report. */
export function toScrapeTarget<State>({
  self,
  state,
  entities,
  now,
}: Pick<ProgramContext<State>, 'self' | 'state' | 'entities' | 'now'>): ScrapeTarget<State> {
  return { self, state, now, container: readUsage(entities, self, now) };
}
