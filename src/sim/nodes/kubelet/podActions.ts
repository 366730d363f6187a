import type { Micros } from '../../base/kernel/types';
import { isSidecar } from '../../kube/api/pods';
import type { Container, Pod } from '../../kube/api/types';
import { findLatestContainer, hasImageChanged, isRunning } from '../host/containerd';
import type { RuntimeContainer, RuntimePod } from '../host/kubeletTypes';
import { shouldRestartContainer } from './podStatus';

/**
 * Decides the next action that brings a pod to its desired state (kuberuntime_manager.go,
 * computePodActions).
 */
export type PodAction =
  | { readonly do: 'createSandbox' }
  | {
      readonly do: 'stop';
      readonly container: string;
      readonly why: string;
      /** The failed probe's own grace period in seconds, which overrides the pod's. */
      readonly grace?: number | undefined;
    }
  | { readonly do: 'start'; readonly container: Container };

export interface PodActionInput {
  readonly pod: Pod;
  readonly runtime: RuntimePod | null;
  /** Containers already attempted in this sync. Each is attempted once per sync. */
  readonly attempted: readonly string[];
  readonly syncStartedAt: Micros;
  readonly now: Micros;
  /** IDs of the containers that restart to get their new resources. */
  readonly resizeRestarts?: readonly string[] | undefined;
  readonly isStarted: (container: RuntimeContainer) => boolean;
  /** Returns the failed probe that requires killing a container, or null. */
  readonly getFailedProbe: (container: RuntimeContainer) => 'startup' | 'liveness' | null;
}

export function getNextPodAction(input: PodActionInput): PodAction | null {
  const { pod, runtime, attempted, now } = input;
  const { containers } = pod.spec;
  if (runtime?.sandbox?.isReady !== true) return { do: 'createSandbox' };
  if (containers.every((candidate) => isContainerFinished(input, candidate)))
    return getSidecarStopAction(input);
  const initAction = getNextInitAction(input, runtime);
  if (initAction !== null) return initAction === 'wait' ? null : initAction;
  for (const container of containers) {
    if (attempted.includes(container.name)) continue;
    const last = findLatestContainer(runtime, container.name);
    if (last === null || !isRunning(last, now)) {
      if (!isContainerFinished(input, container)) return { do: 'start', container };
      continue;
    }
    if (hasImageChanged(last, container)) return getChangeStopAction(container);
    if (input.resizeRestarts?.includes(last.id)) return getResizeStopAction(container);
    const probe = input.getFailedProbe(last);
    if (probe === null) continue;
    const suffix = restartsOnFailure(pod, container) ? ', will be restarted' : '';
    const why = `Container ${container.name} failed ${probe} probe${suffix}`;
    return getProbeStopAction(container, probe, why);
  }
  return null;
}

function restartsOnFailure({ spec }: Pod, container: Container): boolean {
  return (container.restartPolicy ?? spec.restartPolicy) !== 'Never';
}

/** Whether a container has exited and will not be restarted. */
function isContainerFinished(input: PodActionInput, container: Container): boolean {
  const { pod, runtime, now, resizeRestarts } = input;
  const last = findLatestContainer(runtime, container.name);
  if (last === null || last.end === null || isRunning(last, now)) return false;
  if (last.end.at >= input.syncStartedAt) {
    // A container that this sync has stopped for its new image starts again under any policy.
    if (hasImageChanged(last, container)) return false;
    // A failed probe is a failure, even if the container then exits with 0.
    if (input.getFailedProbe(last) !== null && restartsOnFailure(pod, container)) return false;
  }
  return (
    !resizeRestarts?.includes(last.id) && !shouldRestartContainer(pod, container, last.end.exitCode)
  );
}

function getProbeStopAction(
  container: Container,
  probe: 'startup' | 'liveness',
  why: string,
): PodAction {
  const grace = container[`${probe}Probe`]?.terminationGracePeriodSeconds;
  return { do: 'stop', container: container.name, why, grace };
}

function getChangeStopAction({ name }: Container): PodAction {
  const why = `Container ${name} definition changed, will be restarted`;
  return { do: 'stop', container: name, why };
}

function getResizeStopAction({ name }: Container): PodAction {
  return { do: 'stop', container: name, why: `Container ${name} resize requires restart` };
}

/** Once all regular containers have finished, sidecars are stopped in reverse order. */
function getSidecarStopAction({ pod, runtime, now }: PodActionInput): PodAction | null {
  const runningSidecar = (pod.spec.initContainers ?? []).findLast((candidate) => {
    const last = findLatestContainer(runtime, candidate.name);
    return isSidecar(candidate) && last !== null && isRunning(last, now);
  });
  if (runningSidecar === undefined) return null;
  return {
    do: 'stop',
    container: runningSidecar.name,
    why: `Stopping container ${runningSidecar.name}`,
  };
}

/**
 * Init containers run one at a time. A sidecar keeps running, and the next container waits until it
 * has started.
 */
function getNextInitAction(input: PodActionInput, runtime: RuntimePod): PodAction | 'wait' | null {
  const { pod, attempted, now } = input;
  // Containers of an earlier sandbox do not count: a new sandbox starts again with the first init
  // container.
  const sandboxCreatedAt = runtime.sandbox?.since ?? 0;
  const findLatestInSandbox = (name: string) => {
    const last = findLatestContainer(runtime, name);
    return last !== null && last.startedAt >= sandboxCreatedAt ? last : null;
  };
  const isInitialized = pod.spec.containers.some(({ name }) => findLatestInSandbox(name) !== null);
  for (const container of pod.spec.initContainers ?? []) {
    const { name } = container;
    const last = findLatestInSandbox(name);
    const wasAttempted = attempted.includes(name);
    if (!isSidecar(container)) {
      if (isInitialized || (last?.end?.exitCode === 0 && !isRunning(last, now))) continue;
      const isDue =
        last === null ||
        (!isRunning(last, now) && shouldRestartContainer(pod, container, last.end?.exitCode ?? 0));
      return isDue && !wasAttempted ? { do: 'start', container } : 'wait';
    }
    if (last === null || !isRunning(last, now)) {
      if (!wasAttempted) return { do: 'start', container };
      if (!isInitialized) return 'wait';
      continue;
    }
    if (hasImageChanged(last, container)) return getChangeStopAction(container);
    if (input.resizeRestarts?.includes(last.id)) return getResizeStopAction(container);
    const probe = input.getFailedProbe(last);
    if (probe !== null)
      return getProbeStopAction(container, probe, `Init container ${name} failed ${probe} probe`);
    if (!isInitialized && !input.isStarted(last)) return 'wait';
  }
  return null;
}
