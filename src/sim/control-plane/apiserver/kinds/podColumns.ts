import { isConditionTrue } from '../../../kube/api/conditions';
import { isSidecar } from '../../../kube/api/pods';
import type { Container, ContainerStatus, Pod } from '../../../kube/api/types';
import {
  AGE_COLUMN,
  type AgeFormatter,
  type Column,
  column,
  NAME_COLUMN,
  NONE_CELL,
  wideColumn,
} from './columns';

/**
 * Table columns of a pod. STATUS is not a field: it is derived from the container statuses
 * (printPod).
 */
export const podColumns: readonly Column[] = [
  NAME_COLUMN,
  column<Pod>('Ready', ({ spec, status }) => {
    const countedStatuses = [
      ...(status.containerStatuses ?? []),
      ...getSidecarStatuses(spec.initContainers, status),
    ];
    const ready = countedStatuses.filter(isRunningAndReady).length;
    return `${ready}/${spec.containers.length + (spec.initContainers ?? []).filter(isSidecar).length}`;
  }),
  column<Pod>('Status', formatPodStatus),
  column<Pod>('Restarts', formatRestarts),
  AGE_COLUMN,
  wideColumn<Pod>('IP', ({ status }) => status.podIPs?.[0]?.ip || status.podIP || NONE_CELL),
  wideColumn<Pod>('Node', ({ spec }) => spec.nodeName || NONE_CELL),
  wideColumn<Pod>('Nominated Node', ({ status }) => status.nominatedNodeName || NONE_CELL),
  wideColumn<Pod>('Readiness Gates', ({ spec, status }) => {
    const gates = spec.readinessGates ?? [];
    const metGates = gates.filter(({ conditionType }) =>
      isConditionTrue(status.conditions, conditionType),
    );
    return gates.length === 0 ? NONE_CELL : `${metGates.length}/${gates.length}`;
  }),
];

/**
 * Returns the status that `kubectl get pods` prints, such as `Running`, `Init:0/2`,
 * `CrashLoopBackOff` or `Terminating`.
 */
export function formatPodStatus({ metadata, spec, status }: Pod): string {
  const isFinished = status.phase === 'Succeeded' || status.phase === 'Failed';
  if (metadata.deletionTimestamp !== undefined && !isFinished)
    return status.reason === 'NodeLost' ? 'Unknown' : 'Terminating';
  const isGated = status.conditions?.some(
    ({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated',
  );
  const phase = isGated === true ? 'SchedulingGated' : status.reason || (status.phase ?? '');
  const initStatus = formatInitStatus(
    spec.initContainers ?? [],
    status.initContainerStatuses ?? [],
  );
  if (initStatus !== null && !isConditionTrue(status.conditions, 'Initialized')) return initStatus;
  const statuses = status.containerStatuses ?? [];
  const printed =
    statuses.map(getContainerReason).find((text) => text !== null) ?? initStatus ?? phase;
  // One container has completed while others are still running.
  if (printed !== 'Completed' || !statuses.some(isRunningAndReady)) return printed;
  return isConditionTrue(status.conditions, 'Ready') ? 'Running' : 'NotReady';
}

/**
 * Describes the first init container that is neither complete nor a started sidecar; null = there
 * is none.
 */
function formatInitStatus(
  containers: readonly Container[],
  statuses: readonly ContainerStatus[],
): string | null {
  for (const [position, { name, state, started }] of statuses.entries()) {
    const { terminated, waiting } = state;
    const container = containers.find((candidate) => candidate.name === name);
    if (
      terminated?.exitCode === 0 ||
      (container !== undefined && isSidecar(container) && started === true)
    )
      continue;
    if (terminated !== undefined) return `Init:${formatTermination(terminated)}`;
    const reason = waiting?.reason ?? '';
    if (reason !== '' && reason !== 'PodInitializing') return `Init:${reason}`;
    return `Init:${position}/${containers.length}`;
  }
  return null;
}

/** Returns a container's waiting or termination reason, or null. */
function getContainerReason({ state }: ContainerStatus): string | null {
  if ((state.waiting?.reason ?? '') !== '') return state.waiting?.reason ?? null;
  return state.terminated === undefined ? null : formatTermination(state.terminated);
}

function formatTermination({
  reason = '',
  signal = 0,
  exitCode,
}: NonNullable<ContainerStatus['state']['terminated']>): string {
  if (reason !== '') return reason;
  return signal !== 0 ? `Signal:${signal}` : `ExitCode:${exitCode}`;
}

/** While the pod is initializing, the restarts of its init containers are shown. */
function formatRestarts({ spec, status }: Pod, formatAge: AgeFormatter): string {
  const inits = status.initContainerStatuses ?? [];
  const isStarting =
    formatInitStatus(spec.initContainers ?? [], inits) !== null &&
    !isConditionTrue(status.conditions, 'Initialized');
  const countedStatuses = isStarting
    ? inits
    : [...(status.containerStatuses ?? []), ...getSidecarStatuses(spec.initContainers, status)];
  const restarts = countedStatuses.reduce((sum, { restartCount }) => sum + restartCount, 0);
  const finishTimes = countedStatuses
    .flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? [])
    .sort();
  const last = finishTimes.at(-1);
  return restarts === 0 || last === undefined
    ? String(restarts)
    : `${restarts} (${formatAge(last)} ago)`;
}

function isRunningAndReady({ ready, state }: ContainerStatus): boolean {
  return ready && state.running !== undefined;
}

function getSidecarStatuses(
  containers: readonly Container[] = [],
  { initContainerStatuses = [] }: Pod['status'],
): readonly ContainerStatus[] {
  const names = new Set(containers.filter(isSidecar).map(({ name }) => name));
  return initContainerStatuses.filter(({ name }) => names.has(name));
}
