import type { Micros } from '../../../kernel/types';
import { isSince, type Release } from '../../../kube/release';
import { timestamp } from '../../../kube/time';
import type {
  Condition,
  Container,
  ContainerState,
  ContainerStatus,
  Pod,
  PodStatus,
} from '../../../kube/types';
import type { RuntimeContainer, RuntimePod, Verdict, Why } from '../types';
import { isRunning, newestOf } from './containerd';
import { digestOf } from './registry';

/** How a pod is, in the words of its status (pkg/kubelet/kubelet_pods.go, pkg/kubelet/status/generate.go). */

/** What a status is made of. */
export interface Findings {
  readonly pod: Pod;
  readonly runtime: RuntimePod | null;
  /** What was said last. */
  readonly before: PodStatus;
  readonly reasons: Readonly<Record<string, Why>>;
  /** What probes say of a running container. */
  readonly isStarted: (container: RuntimeContainer) => boolean;
  readonly isReady: (container: RuntimeContainer) => boolean;
  /** Its containers have ended for good. */
  readonly isOver: boolean;
  readonly now: Micros;
  readonly epoch: Micros;
  readonly release: Release;
  readonly hostAddress: string;
}

export function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

/** Whether a container that has ended is started again (kubecontainer.ShouldContainerBeRestarted). */
export function isRestarted({ metadata, spec }: Pod, exitCode: number): boolean {
  if (metadata.deletionTimestamp !== undefined || spec.restartPolicy === 'Never') return false;
  return spec.restartPolicy !== 'OnFailure' || exitCode !== 0;
}

export function podStatusOf(given: Findings): PodStatus {
  const { pod, runtime, before, now, epoch, release, hostAddress } = given;
  const { initContainers = [], containers, hostNetwork = false } = pod.spec;
  const byName = (a: ContainerStatus, b: ContainerStatus) => (a.name < b.name ? -1 : 1);
  const containerStatuses = containers
    .map((one) => containerStatus(given, one, false))
    .sort(byName);
  const initContainerStatuses = initContainers.map((one) => containerStatus(given, one, true));
  const all = [...initContainerStatuses, ...containerStatuses];
  const isFinal = before.phase === 'Failed' || before.phase === 'Succeeded';
  const phase = isFinal ? before.phase : phaseOf(pod, all, given.isOver);
  const address = hostNetwork ? hostAddress : (runtime?.sandbox?.address ?? before.podIP);
  const conditions = conditionsOf(given, all, phase).map((one) => {
    const old = before.conditions?.find(({ type }) => type === one.type);
    const isSame = old?.status === one.status && old.lastTransitionTime !== undefined;
    return {
      type: one.type,
      status: one.status,
      lastTransitionTime: isSame ? old.lastTransitionTime : timestamp(epoch, now),
      ...(one.reason !== undefined && { reason: one.reason }),
      ...(one.message !== undefined && { message: one.message }),
      ...observed(pod, release),
    };
  });
  const keeps = phase === before.phase;
  return {
    ...observed(pod, release),
    phase,
    conditions,
    ...(keeps && before.reason !== undefined && { reason: before.reason }),
    ...(keeps && before.message !== undefined && { message: before.message }),
    hostIP: hostAddress,
    hostIPs: [{ ip: hostAddress }],
    ...(address !== undefined && { podIP: address, podIPs: [{ ip: address }] }),
    startTime: before.startTime ?? timestamp(epoch, now),
    ...(initContainers.length > 0 && { initContainerStatuses }),
    containerStatuses,
  } as PodStatus;
}

/**
 * Of a pod that the kubelet has ended itself. Once it is over it says whether that was a disruption, and a container
 * that was waiting waits no more (status_manager.go, mergePodStatus and TerminatePod).
 */
export function failedStatusOf(given: Findings, verdict: Verdict): PodStatus {
  const { reason, message, isDisruption } = verdict;
  const before = { ...given.before, phase: 'Failed', reason, message } as const;
  const status = podStatusOf({ ...given, before });
  if (!given.isOver) return status;
  const { conditions = [], containerStatuses = [] } = status;
  const disruption = {
    type: 'DisruptionTarget',
    status: 'True',
    lastTransitionTime: timestamp(given.epoch, given.now),
    reason: 'TerminationByKubelet',
    message,
    ...observed(given.pod, given.release),
  };
  const terminated = {
    exitCode: 137,
    reason: 'ContainerStatusUnknown',
    message: 'The container could not be located when the pod was terminated',
  };
  const hasBegun = conditions.some((one) => one.type === 'Initialized' && one.status === 'True');
  return {
    ...status,
    conditions: isDisruption ? [disruption, ...conditions] : conditions,
    containerStatuses: containerStatuses.map((one) =>
      hasBegun && one.state.waiting ? { ...one, state: { terminated } } : one,
    ),
  } as PodStatus;
}

/** Which version of the pod it speaks of (since 1.34). */
function observed({ metadata }: Pod, release: Release): { observedGeneration?: number } {
  const { generation } = metadata;
  return isSince(release, 34) && generation !== undefined ? { observedGeneration: generation } : {};
}

function containerStatus(given: Findings, container: Container, isInit: boolean): ContainerStatus {
  const { pod, runtime, before, reasons, now, epoch } = given;
  const { name, image = '', resources = {} } = container;
  const last = newestOf(runtime, name);
  const old = (isInit ? before.initContainerStatuses : before.containerStatuses)?.find(
    (one) => one.name === name,
  );
  const why = reasons[name];
  if (last === null) {
    const isWaitingForOthers = (pod.spec.initContainers ?? []).length > 0;
    const waiting = why ?? { reason: isWaitingForOthers ? 'PodInitializing' : 'ContainerCreating' };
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
  const runs = isRunning(last, now);
  const state = stateOf(last, now, epoch);
  const previous = runtime?.containers.findLast((one) => one.name === name && one !== last);
  // What could not be started again waits; what ended before is its last state.
  const isWaiting = !runs && why !== undefined && isRestarted(pod, last.end?.exitCode ?? 0);
  const isDone = isInit && !isSidecar(container) && last.end?.exitCode === 0 && !runs;
  return {
    name,
    state: isWaiting ? { waiting: why } : state,
    lastState: isWaiting ? state : previous === undefined ? {} : stateOf(previous, now, epoch),
    ready: runs ? given.isReady(last) && (!isInit || isSidecar(container)) : isDone,
    restartCount: last.restarts,
    image: last.image,
    imageID: digestOf(last.image),
    containerID: `containerd://${last.id}`,
    started: runs && given.isStarted(last),
    resources,
  } as ContainerStatus;
}

function stateOf(container: RuntimeContainer, now: Micros, epoch: Micros): ContainerState {
  const { end, startedAt, id } = container;
  const start = timestamp(epoch, startedAt);
  if (end === null || isRunning(container, now)) return { running: { startedAt: start } };
  return {
    terminated: {
      exitCode: end.exitCode,
      reason: end.reason,
      startedAt: start,
      finishedAt: timestamp(epoch, end.at),
      containerID: `containerd://${id}`,
    },
  };
}

/** kubelet_pods.go, getPhase. `isOver` = nothing is started again, whatever the policy says. */
export function phaseOf(
  { spec }: Pod,
  statuses: readonly ContainerStatus[],
  isOver: boolean,
): PodStatus['phase'] {
  const { initContainers = [], containers, restartPolicy = 'Always' } = spec;
  const find = ({ name }: Container) => statuses.find((one) => one.name === name);
  const count = { initializing: 0, failed: 0, waiting: 0, running: 0, stopped: 0, succeeded: 0 };
  const own = containers.map(find);
  const hasStarted = own.some((one) => one?.state.waiting === undefined);
  for (const container of initContainers) {
    const one = find(container);
    const isUp = one?.state.running !== undefined;
    if (isSidecar(container)) {
      if (isUp) count.running += 1;
      else if (one?.state.waiting !== undefined && !hasRun(one)) count.waiting += 1;
      if (!hasStarted && one?.started !== true && one?.state.terminated === undefined)
        count.initializing += 1;
      continue;
    }
    const exitCode = (one?.state.terminated ?? one?.lastState.terminated)?.exitCode;
    if (isUp || exitCode === undefined) count.initializing += 1;
    else if (exitCode !== 0) count.failed += 1;
  }
  for (const one of own) {
    if (one?.state.running !== undefined) count.running += 1;
    else if (one?.state.terminated !== undefined || hasRun(one)) {
      count.stopped += 1;
      if (one?.state.terminated?.exitCode === 0) count.succeeded += 1;
    } else count.waiting += 1;
  }
  if (count.failed > 0 && restartPolicy === 'Never') return 'Failed';
  if (count.initializing > 0 || count.waiting > 0) return 'Pending';
  if (count.running > 0) return 'Running';
  const isSuccess = count.stopped === count.succeeded;
  if (isOver) return isSuccess ? 'Succeeded' : 'Failed';
  if (restartPolicy === 'Always') return 'Running';
  if (isSuccess) return 'Succeeded';
  return restartPolicy === 'Never' ? 'Failed' : 'Running';
}

function hasRun(one: ContainerStatus | undefined): boolean {
  return one?.lastState.terminated !== undefined;
}

type Said = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

/** Conditions that others have written stay, before the kubelet's own. */
function conditionsOf(
  given: Findings,
  statuses: readonly ContainerStatus[],
  phase: PodStatus['phase'],
): Said[] {
  const { pod, runtime, isOver } = given;
  const { initContainers = [], containers } = pod.spec;
  const ready = readinessOf(
    [...initContainers.filter(isSidecar), ...containers].filter(
      ({ name }) => statuses.find((one) => one.name === name)?.ready !== true,
    ),
    phase,
  );
  const hasSandbox = !isOver && runtime?.sandbox?.isReady === true;
  return [
    { type: 'PodReadyToStartContainers', status: hasSandbox ? 'True' : 'False' },
    { type: 'Initialized', ...initializationOf(pod, statuses, phase) },
    { type: 'Ready', ...(ready.status === 'True' ? gatesOf(pod) : ready) },
    { type: 'ContainersReady', ...ready },
    { type: 'PodScheduled', status: 'True' },
  ];
}

function readinessOf(unready: readonly Container[], phase: PodStatus['phase']): Omit<Said, 'type'> {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  if (unready.length === 0) return { status: 'True' };
  const message = `containers with unready status: ${listed(unready)}`;
  return { status: 'False', reason: 'ContainersNotReady', message };
}

/** Somebody else has a say, too: a load balancer's controller, for one (status/generate.go, GeneratePodReadyCondition). */
export function gatesOf({ spec, status }: Pod): Omit<Said, 'type'> {
  const shut = (spec.readinessGates ?? []).flatMap(({ conditionType }) => {
    const says = status?.conditions?.find(({ type }) => type === conditionType)?.status;
    const gate = `pod readiness gate "${conditionType}"`;
    if (says === undefined) return `corresponding condition of ${gate} does not exist.`;
    return says === 'True' ? [] : `the status of ${gate} is not "True", but ${says}`;
  });
  return shut.length === 0
    ? { status: 'True' }
    : { status: 'False', reason: 'ReadinessGatesNotReady', message: shut.join(', ') };
}

function initializationOf(
  { spec }: Pod,
  statuses: readonly ContainerStatus[],
  phase: PodStatus['phase'],
): Omit<Said, 'type'> {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' };
  const find = (name: string) => statuses.find((one) => one.name === name);
  const hasStarted = spec.containers.some(({ name }) => find(name)?.state.waiting === undefined);
  const missing = (spec.initContainers ?? []).filter((one) => {
    const status = find(one.name);
    return isSidecar(one) ? status?.started !== true : status?.ready !== true;
  });
  if (hasStarted || missing.length === 0) return { status: 'True' };
  const message = `containers with incomplete status: ${listed(missing)}`;
  return { status: 'False', reason: 'ContainersNotInitialized', message };
}

/** A list as Go prints it: `[a b]`. */
function listed(containers: readonly Container[]): string {
  return `[${containers.map(({ name }) => name).join(' ')}]`;
}

/** Conditions that the kubelet writes; all others belong to somebody else (pkg/kubelet/types/pod_status.go). */
const OWN = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
]);

/**
 * What of a status differs from what the API server has, as a patch; null = nothing. A pod does not end there before
 * its containers have (status_manager.go, mergePodStatus).
 */
export function statusPatch(
  stored: PodStatus,
  own: PodStatus,
  mayRun: boolean,
): Partial<PodStatus> | null {
  const others = (stored.conditions ?? []).filter(
    ({ type }) => !OWN.has(type) && !own.conditions?.some((one) => one.type === type),
  );
  const isFinal = own.phase === 'Failed' || own.phase === 'Succeeded';
  const merged: Record<string, unknown> = {
    ...own,
    conditions: [
      ...others,
      ...(own.conditions ?? []).map((one) => {
        const before = stored.conditions?.find(({ type }) => type === one.type);
        return before === undefined ? one : { ...goneFrom(before, one), ...one };
      }),
    ],
    ...(isFinal &&
      mayRun && { phase: stored.phase, reason: stored.reason, message: stored.message }),
  };
  const changed = Object.entries(merged).filter(
    ([field, value]) =>
      JSON.stringify(value) !== JSON.stringify((stored as Record<string, unknown>)[field]),
  );
  return changed.length === 0 ? null : Object.fromEntries(changed);
}

/** Conditions are merged by their type: what one does not say any more has to be taken away. */
function goneFrom(before: Condition, now: Condition): Readonly<Record<string, null>> {
  const gone = Object.keys(before).filter((field) => !(field in now));
  return Object.fromEntries(gone.map((field) => [field, null]));
}
