/**
 * Resizes pods in place (pkg/kubelet/allocation; kuberuntime_manager.go, doPodResizeAction). A
 * worker's pod has the allocated resources, which follow the spec only once they fit the node.
 */

import { isSameJson } from '../../base/kernel/json';
import { sumBy } from '../../base/kernel/lists';
import type { Micros } from '../../base/kernel/types';
import { getPodPriority } from '../../control-plane/scheduler/framework/nodeCache';
import { getNodeAllocatable, getPodRequests } from '../../kube/api/helpers/podRequests';
import { listContainers } from '../../kube/api/pods';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import { hasChange } from '../../kube/api/release';
import { formatTimestamp } from '../../kube/api/time';
import type { Condition, Container, Pod } from '../../kube/api/types';
import { computeNaturalEnd, isRunning } from '../host/containerd';
import {
  getNextRelistTime,
  getPodWorker,
  getRuntimePod,
  type KubeletContext,
  recordKubeletEvent,
  setRuntimePod,
  updatePodWorker,
} from '../host/kubeletContext';
import type {
  ContainerResources,
  PodResize,
  PodWorker,
  RuntimeContainer,
} from '../host/kubeletTypes';
import { checkPodAdmission, getNodeForAdmission } from './nodeAdmission';
import { buildCgroup, getContainerBytes } from './usage';

/** A failed sync is retried after at least this long (pod_workers.go, backOffPeriod). */
const ACTUATION_RETRY_MICROS: Micros = 10_000_000;

function getResources(pod: Pod): ContainerResources {
  return Object.fromEntries(
    listContainers(pod).map(({ name, resources = {} }) => [name, resources]),
  );
}

function withResources(pod: Pod, resources: ContainerResources): Pod {
  const { containers, initContainers } = pod.spec;
  const apply = (container: Container) => ({
    ...container,
    resources: resources[container.name] ?? container.resources ?? {},
  });
  const lists = {
    containers: containers.map(apply),
    ...(initContainers && { initContainers: initContainers.map(apply) }),
  };
  return { ...pod, spec: { ...pod.spec, ...lists } };
}

/** Returns a worker's fields for an updated pod. A change of resources becomes a pending resize. */
export function receivePod(worker: PodWorker, pod: Pod): Pick<PodWorker, 'pod' | 'resize'> {
  const { resize } = worker;
  if (resize === undefined && pod.metadata.generation === worker.pod.metadata.generation)
    return { pod };
  return withAllocation(pod, getResources(worker.pod), resize);
}

/** A restarted kubelet has no checkpoint here, so it takes the allocation from the status. */
export function recoverAllocation(pod: Pod): Pick<PodWorker, 'pod' | 'resize'> {
  if ((pod.metadata.generation ?? 1) === 1) return { pod };
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const reported = [...containerStatuses, ...initContainerStatuses].flatMap(
    ({ name, resources }) => (resources ? [[name, resources] as const] : []),
  );
  const hasCondition = pod.status?.conditions?.some(({ type }) => type.startsWith('PodResize'));
  const allocated = { ...getResources(pod), ...Object.fromEntries(reported) };
  return withAllocation(pod, allocated, hasCondition ? { desired: allocated } : undefined);
}

function withAllocation(pod: Pod, allocated: ContainerResources, resize: PodResize | undefined) {
  const desired = getResources(pod);
  if (!isSameJson(desired, allocated))
    return { pod: withResources(pod, allocated), resize: { ...resize, desired } };
  // A pending resize may have been reverted.
  const { pending: _, ...rest } = resize ?? {};
  return { pod, ...(resize && { resize: { ...rest, desired } }) };
}

/** Runs at the start of a sync: completes an applied resize, and allocates a pending one. */
export function advanceResize(ctx: KubeletContext, uid: string): void {
  completeResize(ctx, uid);
  const worker = getPodWorker(ctx, uid);
  if (worker?.resize === undefined) return;
  const { pod, resize } = worker;
  const allocated = getResources(pod);
  if (isSameJson(resize.desired, allocated)) return;
  const desired = withResources(pod, resize.desired);
  const obstacle = findObstacle(ctx, desired);
  if (obstacle === null) {
    const inProgress = {
      condition: createCondition(ctx, pod, 'PodResizeInProgress'),
      actual: resize.inProgress?.actual ?? allocated,
    };
    updatePodWorker(ctx, uid, { pod: desired, resize: { desired: resize.desired, inProgress } });
    recordResizeEvent(ctx, desired, 'Started');
    retryDeferredResizes(ctx);
    return;
  }
  const { reason, message } = obstacle;
  const pending = { ...createCondition(ctx, pod, 'PodResizePending', resize.pending), ...obstacle };
  if (isSameJson(pending, resize.pending)) return;
  updatePodWorker(ctx, uid, { resize: { ...resize, pending } });
  recordResizeEvent(ctx, desired, reason, message);
}

function findObstacle(ctx: KubeletContext, resized: Pod) {
  const pod = { ...resized, status: {} };
  const node = getNodeForAdmission(ctx);
  const { requests } = getPodRequests(pod);
  const allocatable = getNodeAllocatable(node);
  const tooLarge = ['memory', 'cpu'].find(
    (name) => (requests[name] ?? 0) > (allocatable[name] ?? 0),
  );
  if (tooLarge !== undefined) {
    const message = `Node didn't have enough capacity: ${tooLarge}, requested: ${requests[tooLarge]}, capacity: ${allocatable[tooLarge]}`;
    return { reason: 'Infeasible', message } as const;
  }
  const others = [...ctx.state.workers.values()]
    .filter((other) => other.chart.value !== 'terminated')
    .filter((other) => other.pod.metadata.uid !== pod.metadata.uid)
    .map((other) => ({ ...other.pod, status: {} }));
  const rejection = checkPodAdmission(pod, others, node, ctx.state.release);
  return rejection && ({ reason: 'Deferred', message: rejection.message } as const);
}

/** Called when resources have been freed. Pods with a higher priority go first. */
export function retryDeferredResizes(ctx: KubeletContext): void {
  const deferred = [...ctx.state.workers.values()]
    .filter(({ resize }) => resize?.pending?.reason === 'Deferred')
    .sort((a, b) => getPodPriority(b.pod) - getPodPriority(a.pod));
  for (const { pod } of deferred) scheduleResizeSync(ctx, pod.metadata.uid, ctx.now);
}

function scheduleResizeSync(ctx: KubeletContext, uid: string, at: Micros): void {
  const body = { type: 'POD_RESIZE', uid };
  setProcessTimer(ctx, `resize/${uid}`, at - ctx.now, body);
}

/**
 * Writes the allocated resources to the cgroups of the running containers, or marks those that must
 * restart for them. Returns whether any container was changed.
 */
export function actuateResize(ctx: KubeletContext, uid: string): boolean {
  const worker = getPodWorker(ctx, uid);
  const inProgress = worker?.resize?.inProgress;
  if (!worker?.resize || inProgress === undefined || inProgress.restarts) return false;
  const { pod, resize } = worker;
  const runtime = getRuntimePod(ctx, uid);
  const targets = (runtime?.containers ?? []).flatMap((running) => {
    const container = listContainers(pod).find(({ name }) => name === running.name);
    if (container === undefined || !isRunning(running, ctx.now)) return [];
    return { running, container, needsRestart: needsRestart(container, inProgress.actual) };
  });
  const inPlace = targets.filter((target) => !target.needsRestart);
  const errors = validateMemoryResize(ctx, pod, inProgress.actual, inPlace);
  if (errors.length > 0) {
    const message = `cannot decrease memory limits: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`;
    const condition = { ...inProgress.condition, reason: 'Error', message };
    if (inProgress.condition.reason === undefined) recordResizeEvent(ctx, pod, 'Error', message);
    updatePodWorker(ctx, uid, { resize: { ...resize, inProgress: { ...inProgress, condition } } });
    scheduleResizeSync(ctx, uid, getNextRelistTime(ctx, ctx.now + ACTUATION_RETRY_MICROS));
    return false;
  }
  if (runtime !== null) {
    const containers = runtime.containers.map((running) => {
      const target = inPlace.find((candidate) => candidate.running === running);
      return target ? withCgroup(running, target.container, ctx.now) : running;
    });
    setRuntimePod(ctx, { ...runtime, containers });
  }
  const restarts = targets.filter((target) => target.needsRestart).map(({ running }) => running.id);
  updatePodWorker(ctx, uid, { resize: { ...resize, inProgress: { ...inProgress, restarts } } });
  scheduleResizeSync(ctx, uid, getNextRelistTime(ctx, ctx.now));
  return inPlace.length > 0;
}

/**
 * Finds lowered memory limits that the usage has reached (validateMemoryResizeAction). Containers
 * that restart for the resize are stopped first, so they do not count.
 */
function validateMemoryResize(
  { state, now }: KubeletContext,
  pod: Pod,
  actual: ContainerResources,
  targets: readonly { running: RuntimeContainer; container: Container }[],
): string[] {
  const podUsage = sumBy(targets, ({ running }) => getContainerBytes(running, 'memory', now));
  // Runs up to 1.34 leave out the pod's limit and usage, so that their links replay.
  const checksPod = state.release.minor > 34;
  const errors = targets.flatMap(({ running, container }) => {
    const { bytes } = buildCgroup(container);
    const used = getContainerBytes(running, 'memory', now);
    // The kubelet compares the container's usage, but prints the pod's.
    return bytes > 0 && bytes !== running.cgroup.bytes && used >= bytes
      ? `attempting to set container "${running.name}" memory limit (${bytes}) below current usage (${checksPod ? podUsage : used})`
      : [];
  });
  const limit = getPodMemoryLimit(pod);
  if (checksPod && limit < getPodMemoryLimit(withResources(pod, actual)) && podUsage >= limit)
    errors.unshift(
      `attempting to set pod memory limit (${limit}) below current usage (${podUsage})`,
    );
  return errors;
}

/** The limit of the pod's cgroup, which has none if a container has none (ResourceConfigForPod). */
function getPodMemoryLimit(pod: Pod): number {
  const containers = listContainers(pod);
  const podLimits = pod.spec.resources?.limits ?? {};
  if (!podLimits.memory && containers.some((container) => buildCgroup(container).bytes === 0))
    return Number.POSITIVE_INFINITY;
  // Limits add up by the same rule as requests.
  const asRequests = Object.fromEntries(
    containers.map(({ name, resources }) => [name, { requests: resources?.limits ?? {} }]),
  );
  const spec = { ...withResources(pod, asRequests).spec, resources: { requests: podLimits } };
  return getPodRequests({ ...pod, spec, status: {} }).requests.memory ?? 0;
}

function needsRestart(
  { name, resources, resizePolicy = [] }: Container,
  actual: ContainerResources,
) {
  return resizePolicy.some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      (['requests', 'limits'] as const).some(
        (type) => resources?.[type]?.[resourceName] !== actual[name]?.[type]?.[resourceName],
      ),
  );
}

/** A new memory limit moves the time at which a growing container is OOM-killed. */
function withCgroup(
  running: RuntimeContainer,
  container: Container,
  now: Micros,
): RuntimeContainer {
  const { program, startedAt } = running;
  const cgroup = buildCgroup(container);
  const isBeingStopped =
    running.end?.at !== computeNaturalEnd(program, running.cgroup, startedAt)?.at;
  if (isBeingStopped) return { ...running, cgroup };
  const end = computeNaturalEnd(program, cgroup, startedAt);
  return { ...running, cgroup, end: end && { ...end, at: Math.max(end.at, now) } };
}

function completeResize(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker?.resize === undefined) return;
  const { inProgress, ...rest } = worker.resize;
  const restarts = inProgress?.restarts;
  const containers = getRuntimePod(ctx, uid)?.containers ?? [];
  if (
    !restarts ||
    containers.some((item) => restarts.includes(item.id) && isRunning(item, ctx.now))
  )
    return;
  updatePodWorker(ctx, uid, { resize: rest });
  recordResizeEvent(ctx, worker.pod, 'Completed');
}

function createCondition(
  { state, now }: KubeletContext,
  { metadata }: Pod,
  type: string,
  before?: Condition,
): Condition {
  return {
    type,
    status: 'True',
    lastTransitionTime: before?.lastTransitionTime ?? formatTimestamp(state.epoch, now),
    ...(hasChange(state.release, 'podObservedGeneration') && {
      observedGeneration: metadata.generation,
    }),
  };
}

/** pkg/kubelet/events/resize.go. */
function recordResizeEvent(
  ctx: KubeletContext,
  pod: Pod,
  step: 'Started' | 'Completed' | 'Error' | 'Deferred' | 'Infeasible',
  error?: string,
): void {
  const isDetailed = hasChange(ctx.state.release, 'resizeProgressEvents');
  if (!isDetailed && step !== 'Completed') return;
  const sortKeys = (amounts: object | undefined) =>
    amounts && Object.fromEntries(Object.entries(amounts).sort());
  const summarize = (containers: readonly Container[] | undefined) =>
    containers?.map(({ name, resources }) => ({
      name,
      resources: { limits: sortKeys(resources?.limits), requests: sortKeys(resources?.requests) },
    }));
  const summary = JSON.stringify({
    initContainers: summarize(pod.spec.initContainers),
    containers: summarize(pod.spec.containers),
    ...(isDetailed && { generation: pod.metadata.generation, error }),
  });
  const word = step === 'Deferred' || step === 'Infeasible' ? step : step.toLowerCase();
  const type = error === undefined ? 'Normal' : 'Warning';
  recordKubeletEvent(ctx, pod, type, `Resize${step}`, `Pod resize ${word}: ${summary}`);
}
