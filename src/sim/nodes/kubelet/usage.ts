/**
 * Computes the real resource usage of programs from the time and the load. The scheduler never sees
 * it.
 */

import { sumBy } from '../../base/kernel/lists';
import type { Micros } from '../../base/kernel/types';
import { toMilliValue, toWholeUnits } from '../../kube/api/quantity';
import type { Container, Pod } from '../../kube/api/types';
import type { EvictionResource } from '../../kube/config/kubeletSpec';
import type { KubeletContext } from '../host/kubeletContext';
import type {
  Cgroup,
  CpuUsage,
  HostState,
  KubeletState,
  Load,
  RuntimeContainer,
  RuntimePod,
} from '../host/kubeletTypes';
import { getWorkDemand } from '../host/serving/demand';
import { getReadyPeers, watchPeers } from './peers';

/** pkg/kubelet/cm/helpers_linux.go, MilliCPUToShares. */
const CPU_SHARES = { perCpu: 1_024, min: 2 };

export function buildCgroup({ resources }: Container): Cgroup {
  const shares = Math.floor((toMilliValue(resources?.requests?.cpu) * CPU_SHARES.perCpu) / 1_000);
  return {
    shares: Math.max(CPU_SHARES.min, shares),
    milliCpu: toMilliValue(resources?.limits?.cpu),
    bytes: toWholeUnits(resources?.limits?.memory),
  };
}

export function getRunningContainers(
  { offSince }: HostState,
  pod: RuntimePod,
  now: Micros,
): RuntimeContainer[] {
  return offSince === null ? pod.containers.filter(({ end }) => end === null || end.at > now) : [];
}

/**
 * No container exceeds its limit. Under contention, CPU is shared in proportion to requests. The
 * container `greedy` takes all that it can get.
 */
export function computeContainerCpu(
  state: KubeletState,
  now: Micros,
  greedy?: RuntimeContainer,
): (container: RuntimeContainer) => CpuUsage {
  const { machine, spec } = state;
  const loadShares = distributeLoads(state, now);
  const getDemand = (container: RuntimeContainer) =>
    container === greedy
      ? Number.MAX_SAFE_INTEGER
      : container.program.uses.milliCpu +
        getWorkDemand(container, now).milliCpu +
        (loadShares.get(container) ?? 0);
  const getCappedDemand = (container: RuntimeContainer) =>
    Math.min(getDemand(container), container.cgroup.milliCpu || getDemand(container));
  // Serve the smallest demands first, so that their unused share goes to the others.
  const running = [...machine.pods.values()]
    .flatMap((pod) => getRunningContainers(machine, pod, now))
    .sort((a, b) => getCappedDemand(a) / a.cgroup.shares - getCappedDemand(b) / b.cgroup.shares);
  let remaining = toMilliValue(spec.capacity.cpu);
  let shares = sumBy(running, ({ cgroup }) => cgroup.shares);
  const allocations = new Map<RuntimeContainer, number>();
  for (const container of running) {
    const used = Math.min(
      getCappedDemand(container),
      Math.floor((remaining * container.cgroup.shares) / shares),
    );
    allocations.set(container, used);
    remaining -= used;
    shares -= container.cgroup.shares;
  }
  return (container) => ({ used: allocations.get(container) ?? 0, wanted: getDemand(container) });
}

export function getAvailableMilliCpu(
  state: KubeletState,
  container: RuntimeContainer,
  now: Micros,
): number {
  return computeContainerCpu(state, now, container)(container).used;
}

/** A pod's share of a load goes to its first container. */
function distributeLoads(state: KubeletState, now: Micros): Map<RuntimeContainer, number> {
  const { machine, loads = [] } = state;
  const shares = new Map<RuntimeContainer, number>();
  const addShare = ({ metadata, spec }: Pod, milliCpu: number) => {
    const pod = machine.pods.get(metadata.uid);
    const first =
      pod &&
      getRunningContainers(machine, pod, now).find(({ name }) => name === spec.containers[0]?.name);
    if (first) shares.set(first, (shares.get(first) ?? 0) + Math.floor(milliCpu));
  };
  for (const { namespace, label, milliCpu } of loads) {
    const peers = getReadyPeers(state, namespace, label);
    for (const peer of peers) addShare(peer, milliCpu / peers.length);
  }
  for (const { pod } of state.workers.values()) {
    if (getAnnotatedLoad(pod) <= 0) continue;
    const { namespace = '', uid } = pod.metadata;
    const label = getWorkloadSelector(pod);
    const peers = getReadyPeers(state, namespace, label).filter(
      (other) => getAnnotatedLoad(other) > 0 && getWorkloadSelector(other) === label,
    );
    if (peers.some(({ metadata }) => metadata.uid === uid))
      addShare(pod, getAnnotatedLoad(pod) / peers.length);
  }
  return shares;
}

/** Returns the load from the `orrery/load` annotation, which kubectl can set. */
function getAnnotatedLoad({ metadata }: Pod): number {
  return toMilliValue(metadata.annotations?.['orrery/load']);
}

/** Labels that controllers use to distinguish the pods and revisions of one workload. */
const PER_POD_LABELS =
  /^(pod-template-(hash|generation)|controller-revision-hash)$|kubernetes\.io\/(pod-name|pod-index|job-completion-index)$/;

function getWorkloadSelector({ metadata }: Pod): string {
  return Object.entries(metadata.labels ?? {})
    .flatMap(([key, value]) => (PER_POD_LABELS.test(key) ? [] : `${key}=${value}`))
    .sort()
    .join();
}

export function watchAnnotatedLoad(ctx: KubeletContext, pod: Pod): void {
  if (getAnnotatedLoad(pod) > 0)
    watchPeers(ctx, pod.metadata.namespace ?? '', getWorkloadSelector(pod));
}

/** Replaces the previous load on the same pods, whether or not the kubelet is running. */
export function withLoad(state: KubeletState, load: Load): KubeletState {
  const others = state.loads?.filter(
    (existing) => existing.label !== load.label || existing.namespace !== load.namespace,
  );
  return { ...state, loads: [...(others ?? []), load] };
}

export function watchLoads(ctx: KubeletContext): void {
  for (const { namespace, label } of ctx.state.loads ?? []) watchPeers(ctx, namespace, label);
}

export function computePodCpu(state: KubeletState, now: Micros): (pod: RuntimePod) => CpuUsage {
  const getCpuUsage = computeContainerCpu(state, now);
  return (pod) => {
    const running = getRunningContainers(state.machine, pod, now);
    return {
      used: sumBy(running, (container) => getCpuUsage(container).used),
      wanted: sumBy(running, (container) => getCpuUsage(container).wanted),
    };
  };
}

export function getPodMemoryBytes(machine: HostState, pod: RuntimePod, now: Micros): number {
  return sumBy(getRunningContainers(machine, pod, now), (container) =>
    getContainerBytes(container, 'memory', now),
  );
}

export function getContainerBytes(
  container: RuntimeContainer,
  resource: EvictionResource,
  now: Micros,
): number {
  const { uses } = container.program;
  const { bytes = 0, grows = 0 } = (resource === 'memory' ? uses : uses.disk) ?? {};
  const forWork = resource === 'memory' ? getWorkDemand(container, now).bytes : 0;
  return Math.floor(bytes + forWork + (grows * (now - container.startedAt)) / 1_000_000);
}
