/** Generates a pod's status (pkg/kubelet/kubelet_pods.go, pkg/kubelet/status/generate.go). */

import { isSameJsonText } from '../../base/kernel/json';
import type { Micros } from '../../base/kernel/types';
import type { Draft } from '../../base/kernel/update';
import { isSidecar } from '../../kube/api/pods';
import { hasChange, type Release } from '../../kube/api/release';
import { formatTimestamp } from '../../kube/api/time';
import type {
  Condition,
  Container,
  ContainerState,
  ContainerStatus,
  Pod,
  PodStatus,
} from '../../kube/api/types';
import { findLatestContainer, isRunning } from '../host/containerd';
import { getImageDigest } from '../host/imageRegistry';
import type {
  PodFailureReason,
  PodResize,
  ReasonAndMessage,
  RuntimeContainer,
  RuntimePod,
} from '../host/kubeletTypes';

export interface PodStatusInput {
  readonly pod: Pod;
  readonly runtime: RuntimePod | null;
  readonly previousStatus: PodStatus;
  readonly reasons: Readonly<Record<string, ReasonAndMessage>>;
  /** Probe results for a running container. */
  readonly isStarted: (container: RuntimeContainer) => boolean;
  readonly isReady: (container: RuntimeContainer) => boolean;
  /** The pod's containers have terminated permanently. */
  readonly isTerminated: boolean;
  readonly now: Micros;
  readonly epoch: Micros;
  readonly release: Release;
  readonly hostAddress: string;
  readonly resize?: PodResize | undefined;
}

/** Mirrors kubecontainer.ShouldContainerBeRestarted. */
export function shouldRestartContainer(pod: Pod, container: Container, exitCode: number): boolean {
  return pod.metadata.deletionTimestamp === undefined && restartsAfter(pod, container, exitCode);
}

/** A matching rule comes first, then the container's policy, then the pod's (ContainerShouldRestart). */
function restartsAfter({ spec }: Pod, container: Container, exitCode: number): boolean {
  const hasMatchingRule = container.restartPolicyRules?.some(
    ({ exitCodes }) =>
      (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
  );
  const policy = container.restartPolicy ?? spec.restartPolicy;
  return (
    hasMatchingRule === true || (policy !== 'Never' && (policy !== 'OnFailure' || exitCode !== 0))
  );
}

export function generatePodStatus(input: PodStatusInput): PodStatus {
  const { pod, runtime, previousStatus, now, epoch, release, hostAddress } = input;
  const { initContainers = [], containers, hostNetwork = false } = pod.spec;
  const byName = (a: ContainerStatus, b: ContainerStatus) => (a.name < b.name ? -1 : 1);
  const containerStatuses = containers
    .map((item) => generateContainerStatus(input, item, false))
    .sort(byName);
  const initContainerStatuses = initContainers.map((item) =>
    generateContainerStatus(input, item, true),
  );
  const allStatuses = [...initContainerStatuses, ...containerStatuses];
  const isFinal = previousStatus.phase === 'Failed' || previousStatus.phase === 'Succeeded';
  const phase = isFinal ? previousStatus.phase : getPodPhase(pod, allStatuses, input.isTerminated);
  const address = hostNetwork ? hostAddress : (runtime?.sandbox?.address ?? previousStatus.podIP);
  const { observedGeneration } = getObservedGeneration(pod, release);
  const conditions = generateConditions(input, allStatuses, phase).map((item) => {
    const { type, status, reason, message } = item;
    const old = previousStatus.conditions?.find((candidate) => candidate.type === type);
    const since = old?.status === status ? old.lastTransitionTime : undefined;
    const condition: Draft<Condition> = {
      type,
      status,
      lastTransitionTime: since ?? formatTimestamp(epoch, now),
    };
    if (reason !== undefined) condition.reason = reason;
    if (message !== undefined) condition.message = message;
    if (observedGeneration !== undefined) condition.observedGeneration = observedGeneration;
    return condition;
  });
  // The fields are added in the order in which the kubelet sends them.
  const status: Record<string, unknown> = {};
  if (observedGeneration !== undefined) status.observedGeneration = observedGeneration;
  status.phase = phase;
  status.conditions = input.resize
    ? [...getResizeConditions(input.resize), ...conditions]
    : conditions;
  const isSamePhase = phase === previousStatus.phase;
  if (isSamePhase && previousStatus.reason !== undefined) status.reason = previousStatus.reason;
  if (isSamePhase && previousStatus.message !== undefined) status.message = previousStatus.message;
  status.hostIP = hostAddress;
  status.hostIPs = [{ ip: hostAddress }];
  if (address !== undefined) {
    status.podIP = address;
    status.podIPs = [{ ip: address }];
  }
  status.startTime = previousStatus.startTime ?? formatTimestamp(epoch, now);
  if (initContainers.length > 0) status.initContainerStatuses = initContainerStatuses;
  status.containerStatuses = containerStatuses;
  return status as PodStatus;
}

function getResizeConditions({ pending, inProgress }: PodResize): Condition[] {
  return [pending ?? [], inProgress?.condition ?? []].flat();
}

/**
 * Generates the status of a pod that the kubelet itself failed. Once terminated, it gets a
 * DisruptionTarget condition if applicable, and waiting containers become terminated
 * (status_manager.go, mergePodStatus and TerminatePod).
 */
export function generateFailedPodStatus(
  input: PodStatusInput,
  failure: PodFailureReason,
): PodStatus {
  const { reason, message, isDisruption } = failure;
  const before = { ...input.previousStatus, phase: 'Failed', reason, message } as const;
  const status = generatePodStatus({ ...input, previousStatus: before });
  if (!input.isTerminated) return status;
  const { conditions = [], containerStatuses = [] } = status;
  const disruption = {
    type: 'DisruptionTarget',
    status: 'True',
    lastTransitionTime: formatTimestamp(input.epoch, input.now),
    reason: 'TerminationByKubelet',
    message,
    ...getObservedGeneration(input.pod, input.release),
  };
  const terminated = {
    exitCode: 137,
    reason: 'ContainerStatusUnknown',
    message: 'The container could not be located when the pod was terminated',
  };
  const isInitialized = conditions.some(
    (item) => item.type === 'Initialized' && item.status === 'True',
  );
  return {
    ...status,
    conditions: isDisruption ? [disruption, ...conditions] : conditions,
    containerStatuses: containerStatuses.map((item) =>
      isInitialized && item.state.waiting ? { ...item, state: { terminated } } : item,
    ),
  } as PodStatus;
}

/** Returns the observedGeneration field, which exists since 1.34. */
function getObservedGeneration(
  { metadata }: Pod,
  release: Release,
): { observedGeneration?: number } {
  const { generation } = metadata;
  return hasChange(release, 'podObservedGeneration') && generation !== undefined
    ? { observedGeneration: generation }
    : {};
}

function generateContainerStatus(
  input: PodStatusInput,
  container: Container,
  isInit: boolean,
): ContainerStatus {
  const { pod, runtime, previousStatus, reasons, now, epoch } = input;
  const { name, image = '', resources = {} } = container;
  const last = findLatestContainer(runtime, name);
  const old = (
    isInit ? previousStatus.initContainerStatuses : previousStatus.containerStatuses
  )?.find((candidate) => candidate.name === name);
  const waitingReason = reasons[name];
  if (last === null) {
    const isWaitingForOthers = (pod.spec.initContainers ?? []).length > 0;
    const waiting = waitingReason ?? {
      reason: isWaitingForOthers ? 'PodInitializing' : 'ContainerCreating',
    };
    return {
      name,
      state: old?.state.terminated === undefined ? { waiting } : old.state,
      lastState: old?.lastState ?? {},
      ready: false,
      restartCount: old?.restartCount ?? 0,
      image,
      imageID: '',
      started: false,
    };
  }
  const running = isRunning(last, now);
  const state = toContainerState(last, now, epoch);
  const previous = runtime?.containers.findLast(
    (candidate) => candidate.name === name && candidate !== last,
  );
  // A container that could not be restarted is waiting, and its previous exit becomes lastState.
  const isWaiting =
    !running &&
    waitingReason !== undefined &&
    shouldRestartContainer(pod, container, last.end?.exitCode ?? 0);
  const isDone = isInit && !isSidecar(container) && last.end?.exitCode === 0 && !running;
  return {
    name,
    state: isWaiting ? { waiting: waitingReason } : state,
    lastState: isWaiting
      ? state
      : previous === undefined
        ? {}
        : toContainerState(previous, now, epoch),
    ready: running ? input.isReady(last) && (!isInit || isSidecar(container)) : isDone,
    restartCount: last.restarts,
    image: last.image,
    imageID: getImageDigest(last.image),
    containerID: `containerd://${last.id}`,
    started: running && input.isStarted(last),
    resources: (running && input.resize?.inProgress?.actual[name]) || resources,
    // A real kubelet reports this for every pod.
    ...(input.resize && resources.requests && { allocatedResources: resources.requests }),
  } as ContainerStatus;
}

function toContainerState(container: RuntimeContainer, now: Micros, epoch: Micros): ContainerState {
  const { end, startedAt, id } = container;
  const start = formatTimestamp(epoch, startedAt);
  if (end === null || isRunning(container, now)) return { running: { startedAt: start } };
  return {
    terminated: {
      exitCode: end.exitCode,
      reason: end.reason,
      ...(end.message !== undefined && { message: end.message }),
      startedAt: start,
      finishedAt: formatTimestamp(epoch, end.at),
      containerID: `containerd://${id}`,
    },
  };
}

/**
 * Mirrors getPhase in kubelet_pods.go. If `isOver` is set, nothing restarts, whatever the policy.
 */
export function getPodPhase(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  isOver: boolean,
): PodStatus['phase'] {
  const { initContainers = [], containers } = pod.spec;
  const findStatus = ({ name }: Container) =>
    statuses.find((containerStatus) => containerStatus.name === name);
  const counts = { initializing: 0, failed: 0, waiting: 0, running: 0, stopped: 0, succeeded: 0 };
  const regularStatuses = containers.map(findStatus);
  const hasStarted = regularStatuses.some(
    (containerStatus) => containerStatus?.state.waiting === undefined,
  );
  for (const container of initContainers) {
    const containerStatus = findStatus(container);
    const isUp = containerStatus?.state.running !== undefined;
    if (isSidecar(container)) {
      if (isUp) counts.running += 1;
      else if (containerStatus?.state.waiting !== undefined && !hasRun(containerStatus))
        counts.waiting += 1;
      if (
        !hasStarted &&
        containerStatus?.started !== true &&
        containerStatus?.state.terminated === undefined
      )
        counts.initializing += 1;
      continue;
    }
    const exitCode = (containerStatus?.state.terminated ?? containerStatus?.lastState.terminated)
      ?.exitCode;
    if (isUp || exitCode === undefined) counts.initializing += 1;
    else if (exitCode !== 0 && !restartsAfter(pod, container, exitCode)) counts.failed += 1;
  }
  for (const containerStatus of regularStatuses) {
    if (containerStatus?.state.running !== undefined) counts.running += 1;
    else if (containerStatus?.state.terminated !== undefined || hasRun(containerStatus)) {
      counts.stopped += 1;
      if (containerStatus?.state.terminated?.exitCode === 0) counts.succeeded += 1;
    } else counts.waiting += 1;
  }
  if (counts.failed > 0) return 'Failed';
  if (counts.initializing > 0 || counts.waiting > 0) return 'Pending';
  if (counts.running > 0) return 'Running';
  const isSuccess = counts.stopped === counts.succeeded;
  if (isOver) return isSuccess ? 'Succeeded' : 'Failed';
  const willRestart = containers.some((container, i) => {
    const { state, lastState } = regularStatuses[i] ?? {};
    // A container that waits to be restarted has failed, unless its rules restart it for another code.
    const waitingCode = container.restartPolicyRules ? lastState?.terminated?.exitCode : undefined;
    return restartsAfter(pod, container, state?.terminated?.exitCode ?? waitingCode ?? 1);
  });
  if (willRestart) return 'Running';
  return isSuccess ? 'Succeeded' : 'Failed';
}

function hasRun(status: ContainerStatus | undefined): boolean {
  return status?.lastState.terminated !== undefined;
}

interface ConditionValue extends Pick<Condition, 'type' | 'status'> {
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
}

/**
 * Generates the kubelet's own conditions. `buildStatusPatch` keeps those of other writers before
 * them.
 */
function generateConditions(
  input: PodStatusInput,
  statuses: readonly ContainerStatus[],
  phase: PodStatus['phase'],
): ConditionValue[] {
  const { pod, runtime, isTerminated } = input;
  const { initContainers = [], containers } = pod.spec;
  const ready = generateReadiness(
    [...initContainers.filter(isSidecar), ...containers].filter(
      ({ name }) =>
        statuses.find((containerStatus) => containerStatus.name === name)?.ready !== true,
    ),
    phase,
  );
  const hasSandbox = !isTerminated && runtime?.sandbox?.isReady === true;
  return [
    { type: 'PodReadyToStartContainers', status: hasSandbox ? 'True' : 'False' },
    withType('Initialized', generateInitialized(pod, statuses, phase)),
    withType('Ready', ready.status === 'True' ? evaluateReadinessGates(pod) : ready),
    withType('ContainersReady', ready),
    { type: 'PodScheduled', status: 'True' },
  ];
}

function withType(
  type: string,
  { status, reason, message }: Omit<ConditionValue, 'type'>,
): ConditionValue {
  return { type, status, reason, message };
}

function generateReadiness(
  unready: readonly Container[],
  phase: PodStatus['phase'],
): Omit<ConditionValue, 'type'> {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  if (unready.length === 0) return { status: 'True' };
  const message = `containers with unready status: ${formatContainerNames(unready)}`;
  return { status: 'False', reason: 'ContainersNotReady', message };
}

/**
 * Readiness gates let other controllers, such as a load balancer's, hold back readiness
 * (status/generate.go, GeneratePodReadyCondition).
 */
export function evaluateReadinessGates({ spec, status }: Pod): Omit<ConditionValue, 'type'> {
  const failures = (spec.readinessGates ?? []).flatMap(({ conditionType }) => {
    const gateStatus = status?.conditions?.find(({ type }) => type === conditionType)?.status;
    const gate = `pod readiness gate "${conditionType}"`;
    if (gateStatus === undefined) return `corresponding condition of ${gate} does not exist.`;
    return gateStatus === 'True' ? [] : `the status of ${gate} is not "True", but ${gateStatus}`;
  });
  return failures.length === 0
    ? { status: 'True' }
    : { status: 'False', reason: 'ReadinessGatesNotReady', message: failures.join(', ') };
}

function generateInitialized(
  { spec }: Pod,
  statuses: readonly ContainerStatus[],
  phase: PodStatus['phase'],
): Omit<ConditionValue, 'type'> {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' };
  const findStatus = (name: string) => statuses.find((item) => item.name === name);
  const hasStarted = spec.containers.some(
    ({ name }) => findStatus(name)?.state.waiting === undefined,
  );
  const missing = (spec.initContainers ?? []).filter((item) => {
    const status = findStatus(item.name);
    return isSidecar(item) ? status?.started !== true : status?.ready !== true;
  });
  if (hasStarted || missing.length === 0) return { status: 'True' };
  const message = `containers with incomplete status: ${formatContainerNames(missing)}`;
  return { status: 'False', reason: 'ContainersNotInitialized', message };
}

/** Formats names as Go prints a list: `[a b]`. */
function formatContainerNames(containers: readonly Container[]): string {
  return `[${containers.map(({ name }) => name).join(' ')}]`;
}

/** Conditions that the kubelet owns (pkg/kubelet/types/pod_status.go). */
const KUBELET_CONDITIONS = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
  'PodResizeInProgress',
]);

/**
 * Returns the difference from the stored status as a patch, or null if there is none. A terminal
 * phase is withheld until the containers have stopped (status_manager.go, mergePodStatus).
 */
export function buildStatusPatch(
  stored: PodStatus,
  desired: PodStatus,
  couldHaveRunningContainers: boolean,
): Partial<PodStatus> | null {
  const others = (stored.conditions ?? []).filter(
    ({ type }) =>
      !KUBELET_CONDITIONS.has(type) &&
      !desired.conditions?.some((condition) => condition.type === type),
  );
  const isFinal = desired.phase === 'Failed' || desired.phase === 'Succeeded';
  const conditions = (desired.conditions ?? []).map((condition) =>
    nullRemovedFields(
      stored.conditions?.find(({ type }) => type === condition.type),
      condition,
    ),
  );
  const merged: PodStatus = Object.assign({}, desired, {
    conditions: [...others, ...conditions, ...getFinishedResizeConditions(stored, desired)],
  });
  if (isFinal && couldHaveRunningContainers)
    Object.assign(merged, { phase: stored.phase, reason: stored.reason, message: stored.message });
  let patch: Record<string, unknown> | null = null;
  for (const field of Object.keys(merged) as (keyof PodStatus)[]) {
    if (isSameJsonText(merged[field], stored[field])) continue;
    patch ??= {};
    patch[field] = merged[field];
  }
  return patch;
}

/** The only conditions that the kubelet removes. A merge by type needs a directive for that. */
function getFinishedResizeConditions(stored: PodStatus, desired: PodStatus): object[] {
  return (stored.conditions ?? [])
    .filter(
      ({ type }) =>
        type.startsWith('PodResize') && !desired.conditions?.some((item) => item.type === type),
    )
    .map(({ type }) => ({ type, $patch: 'delete' }));
}

/** Conditions are merged by type, so a field that is no longer set must be nulled explicitly. */
function nullRemovedFields(before: Condition | undefined, current: Condition): Condition {
  let nulls: Record<string, null> | null = null;
  for (const field in before) {
    if (field in current) continue;
    nulls ??= {};
    nulls[field] = null;
  }
  return nulls === null ? current : Object.assign(nulls, current);
}
