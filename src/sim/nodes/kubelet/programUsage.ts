/**
 * Lets a control plane component report its CPU and memory demand to the kubelet of its node, and
 * read back the usage and the available CPU of its container.
 */

import { SECOND } from '../../base/kernel/time';
import type { Effect, Entities, EntityId, Micros } from '../../base/kernel/types';
import { parseProgramId } from '../../kube/config/topology';
import { isRunning } from '../host/containerd';
import type { KubeletState } from '../host/kubeletTypes';
import type { WatchedContainer } from '../host/machineTypes';
import { advanceWork, getWorkDemand } from '../host/serving/demand';
import type { Demand } from '../host/serving/types';
import { changeWork, type WorkContext } from './serving/changeWork';
import { getAvailableMilliCpu, getContainerBytes } from './usage';

export interface ProgramUsageBody {
  readonly type: 'PROGRAM_USAGE';
  readonly entity: EntityId;
  readonly demand: Demand;
}

/** `milliCpu` and `bytes` are what `kubectl top` shows. */
export interface ProgramUsage extends Demand {
  /** The CPU that the container can get, given its limit and the node's other containers. */
  readonly availableMilliCpu: number;
  /** CPU time used since the container started. */
  readonly cpuSeconds: number;
}

/**
 * Returns the effect that reports `demand` to the component's kubelet. The demand is added to the
 * image's idle usage until the next report. Returns [] for a component that runs on no node, as in
 * a managed cluster.
 */
export function reportUsage(self: EntityId, demand: Demand): Effect[] {
  const node = parseProgramId(self)?.node;
  const body: ProgramUsageBody = { type: 'PROGRAM_USAGE', entity: self, demand };
  return node === undefined ? [] : [{ kind: 'call', to: `kubelet/${node}`, body }];
}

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
