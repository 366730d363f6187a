/**
 * Models containerd and the pod network of one host. Each container stores when it will exit, so
 * whether it is running depends only on the time, even while the kubelet is down.
 */

import { randomUint32 } from '../../base/kernel/random';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import { formatIpv4, type Ipv4Range } from '../../base/network/addresses';
import type { Container, Pod } from '../../kube/api/types';
import type { KubeletSpec } from '../../kube/config/kubeletSpec';
import { withFault } from './containerPrograms';
import { DEFAULT_IMAGE_BYTES, findImageSpec, normalizeImageReference } from './imageRegistry';
import type {
  Cgroup,
  ContainerEnd,
  ContainerProgram,
  HostState,
  PodFault,
  RuntimeContainer,
  RuntimePod,
} from './kubeletTypes';
import { copyHost, copyRuntimePod } from './updates';

export function createHostState({
  images,
  pulled,
  joinsLater,
  needsNetworkAgent,
}: KubeletSpec): HostState {
  const references = [...new Set(pulled.map(normalizeImageReference))];
  return {
    ...(needsNetworkAgent && { needsNetworkAgent }),
    boots: joinsLater ? 0 : 1,
    offSince: joinsLater ? 0 : null,
    images: SortedMap.of(
      references.map(
        (reference) =>
          [reference, findImageSpec(images, reference)?.bytes ?? DEFAULT_IMAGE_BYTES] as const,
      ),
    ),
    pods: SortedMap.of(),
    lastAddress: 1,
    createdContainerCount: 0,
  };
}

export function isRunning({ end }: RuntimeContainer, now: Micros): boolean {
  return end === null || end.at > now;
}

/** The image is all that can change in a container's definition (kuberuntime_manager.go, containerChanged). */
export function hasImageChanged(instance: RuntimeContainer, { image = '' }: Container): boolean {
  return instance.image !== normalizeImageReference(image);
}

/** Returns the latest container with this name, or null if there has been none. */
export function findLatestContainer(pod: RuntimePod | null, name: string): RuntimeContainer | null {
  return pod?.containers.findLast((candidate) => candidate.name === name) ?? null;
}

/**
 * Creates a pod's sandbox with an address from the host's range. Returns null if no address is
 * free.
 */
export function withSandbox(
  host: HostState,
  pod: Pod,
  rangeOrHostAddress: Ipv4Range | string,
  now: Micros,
): HostState | null {
  const { uid, name, namespace = '' } = pod.metadata;
  const withAddress = (address: string, lastAddress = host.lastAddress): HostState => {
    const sandbox = { address, since: now, isReady: true };
    const before = host.pods.get(uid) ?? { uid, name, namespace, sandbox, containers: [] };
    return copyHost(host, {
      pods: host.pods.with(uid, copyRuntimePod(before, { sandbox })),
      lastAddress,
    });
  };
  if (typeof rangeOrHostAddress === 'string') return withAddress(rangeOrHostAddress);
  const { first, size } = rangeOrHostAddress;
  const pods = [...host.pods.values()];
  let last = host.lastAddress;
  // Search after the last assigned address, as the host-local plugin does. The address .1 belongs
  // to the host.
  for (let tries = 0; tries < size - 3; tries += 1) {
    last = last >= size - 2 ? 2 : last + 1;
    const address = formatIpv4(first + last);
    if (!pods.some(({ sandbox }) => sandbox?.isReady && sandbox.address === address))
      return withAddress(address, last);
  }
  return null;
}

/** Tears down a pod's sandbox. Its exited containers stay until the pod is removed. */
export function withoutSandbox(host: HostState, uid: string): HostState {
  const pod = host.pods.get(uid);
  if (pod === undefined || pod.sandbox === null) return host;
  const sandbox = { ...pod.sandbox, isReady: false };
  return copyHost(host, { pods: host.pods.with(uid, copyRuntimePod(pod, { sandbox })) });
}

interface ContainerStart {
  readonly name: string;
  readonly image: string;
  readonly program: ContainerProgram;
  readonly instance: RuntimeContainer['instance'];
  readonly cgroup: Cgroup;
  readonly restarts: number;
  readonly now: Micros;
  /** Name of the random stream for container IDs. */
  readonly stream: string;
}

export function withContainer(host: HostState, uid: string, start: ContainerStart): HostState {
  const pod = host.pods.get(uid);
  if (pod === undefined) return host;
  const { name, image, program, instance, cgroup, restarts, now, stream } = start;
  const container: RuntimeContainer = {
    id: generateContainerId(stream, host.createdContainerCount),
    name,
    image,
    restarts,
    startedAt: now,
    program,
    instance,
    cgroup,
    end: computeNaturalEnd(program, cgroup, now),
  };
  // Only the latest exited container is kept (--maximum-dead-containers-per-container).
  const last = findLatestContainer(pod, name);
  const retained = pod.containers.filter(
    (candidate) => candidate.name !== name || candidate === last,
  );
  const next = copyRuntimePod(pod, { containers: [...retained, container] });
  return copyHost(host, {
    pods: host.pods.with(uid, next),
    createdContainerCount: host.createdContainerCount + 1,
  });
}

/**
 * Returns when a program exits on its own, or is OOM-killed for exceeding its memory limit if that
 * comes first.
 */
export function computeNaturalEnd(
  { ends, uses }: ContainerProgram,
  cgroup: Cgroup,
  now: Micros,
): ContainerEnd | null {
  const exit = ends === null ? null : createContainerEnd(now + ends.after, ends.exitCode);
  const freeBytes = cgroup.bytes - uses.bytes;
  if (cgroup.bytes === 0 || (freeBytes >= 0 && uses.grows === 0)) return exit;
  const at = now + (freeBytes < 0 ? 0 : Math.ceil((freeBytes / uses.grows) * 1_000_000));
  return exit !== null && exit.at < at
    ? exit
    : { at, exitCode: SIGKILL_EXIT_CODE, reason: 'OOMKilled' };
}

/** A new fault replaces the previous one. A restart clears a hang but no other fault. */
export function withPodFault(pod: RuntimePod, fault: PodFault, now: Micros): RuntimePod {
  // A slow start needs a restart, so the containers are killed.
  const { fault: _before, ...rest } =
    fault === 'startSlowly' ? killContainers(pod, now, null) : pod;
  const containers = rest.containers.map((candidate) =>
    isRunning(candidate, now) ? withContainerFault(candidate, fault, now) : candidate,
  );
  return { ...rest, containers, ...(fault !== 'hang' && fault !== 'recover' && { fault }) };
}

export function withContainerFault(
  container: RuntimeContainer,
  fault: PodFault,
  now: Micros,
): RuntimeContainer {
  const { programWithoutFault = container.program, ...rest } = container;
  const { cgroup, startedAt } = container;
  // A container that is already being stopped exits as planned.
  if (container.end?.at !== computeNaturalEnd(container.program, cgroup, startedAt)?.at)
    return container;
  const program = withFault(programWithoutFault, fault, now - startedAt);
  const end = computeNaturalEnd(program, cgroup, startedAt);
  return {
    ...rest,
    program,
    end: end && { ...end, at: Math.max(end.at, now) },
    ...(program !== programWithoutFault && { programWithoutFault }),
  };
}

function generateContainerId(stream: string, n: number): string {
  return Array.from({ length: 8 }, (_, i) =>
    randomUint32(0, `${stream}/${i}`, n).toString(16).padStart(8, '0'),
  ).join('');
}

export function createContainerEnd(at: Micros, exitCode: number): ContainerEnd {
  return { at, exitCode, reason: exitCode === 0 ? 'Completed' : 'Error' };
}

/** 128 plus the number of SIGKILL. */
export const SIGKILL_EXIT_CODE = 137;
/** minimumGracePeriodInSeconds in kuberuntime_manager.go. */
export const MIN_GRACE_MICROS = 2_000_000;

/** Sends SIGKILL immediately. */
export function killContainers(
  pod: RuntimePod,
  now: Micros,
  containerName: string | null,
  reason = 'Error',
): RuntimePod {
  const end = { at: now, exitCode: SIGKILL_EXIT_CODE, reason };
  const containers = pod.containers.map((candidate) =>
    isRunning(candidate, now) && (containerName === null || candidate.name === containerName)
      ? { ...candidate, end }
      : candidate,
  );
  return { ...pod, containers };
}

/**
 * Boots a host after a power loss. containerd knows only that the containers that were running are
 * gone.
 */
export function bootHost(host: HostState, now: Micros): HostState {
  const poweredOffAt = host.offSince ?? now;
  const end: ContainerEnd = { at: now, exitCode: 255, reason: 'Unknown' };
  const markLost = (pod: RuntimePod): RuntimePod => ({
    ...pod,
    sandbox: pod.sandbox === null ? null : { ...pod.sandbox, isReady: false },
    containers: pod.containers.map((candidate) =>
      isRunning(candidate, poweredOffAt) ? { ...candidate, end } : candidate,
    ),
  });
  const pods = SortedMap.of([...host.pods].map(([uid, pod]) => [uid, markLost(pod)] as const));
  return { ...host, boots: host.boots + 1, offSince: null, pods };
}

export function getContainerSpec({ name, instance }: RuntimeContainer): Container {
  const { containers, initContainers = [] } = instance.snapshot.pod.spec;
  const hasName = (container: Container) => container.name === name;
  return containers.find(hasName) ?? initContainers.find(hasName) ?? { name };
}
