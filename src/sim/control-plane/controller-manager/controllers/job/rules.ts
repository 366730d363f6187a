/**
 * Rules for how a Job interprets its pods. Times are Unix microseconds, taken from object
 * timestamps.
 */

import { SECOND } from '../../../../base/kernel/time';
import type { Micros } from '../../../../base/kernel/types';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import type { BatchJob, FailureRule, JobSpec } from '../../../../kube/api/jobs';
import { hasChange, type Release } from '../../../../kube/api/release';
import { parseTime } from '../../../../kube/api/time';
import type { Container, Pod, PodTemplate } from '../../../../kube/api/types';
import {
  getMaxRestartCount,
  getReadyTime,
  getSidecarStatuses,
} from '../../../../kube/controller-runtime/pods';

/** Finalizer that keeps a pod until its Job has recorded its termination. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';
export const COMPLETION_INDEX_KEY = 'batch.kubernetes.io/job-completion-index';
const FAILURE_COUNT_ANNOTATION = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED_FAILURE_COUNT_ANNOTATION = 'batch.kubernetes.io/job-index-ignored-failure-count';

export function hasTrackingFinalizer({ metadata }: Pod): boolean {
  return metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) === true;
}

export function hasSucceeded({ status }: Pod): boolean {
  return status.phase === 'Succeeded';
}

/**
 * Whether a deleted pod is replaced only after it has terminated. A podFailurePolicy requires this.
 */
export function replacesOnlyFailedPods(spec: JobSpec): boolean {
  return spec.podReplacementPolicy === 'Failed';
}

export function hasFailed(spec: JobSpec, pod: Pod): boolean {
  const countsAsFailed =
    pod.metadata.deletionTimestamp !== undefined && !replacesOnlyFailedPods(spec);
  return pod.status.phase === 'Failed' || (countsAsFailed && !hasSucceeded(pod));
}

export function getAllContainerStatuses({ status }: Pod) {
  return [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
}

/** Returns the action of the first rule that matches a failed pod (pod_failure_policy.go). */
export function matchPodFailurePolicy({ podFailurePolicy }: JobSpec, pod: Pod) {
  for (const [i, rule] of (podFailurePolicy?.rules ?? []).entries()) {
    const [match, { action }] = [describeRuleMatch(rule, pod), rule];
    if (match) return { action, message: `${match} matching ${action} rule at index ${i}` };
  }
  return { action: 'Count', message: '' };
}

function describeRuleMatch({ onExitCodes, onPodConditions = [] }: FailureRule, pod: Pod): string {
  if (onExitCodes === undefined) {
    const found = pod.status.conditions?.find(({ type, status }) =>
      onPodConditions.some((pattern) => pattern.type === type && pattern.status === status),
    );
    return found ? `Pod ${getObjectKey(pod)} has condition ${found.type}` : '';
  }
  for (const { name, state } of getAllContainerStatuses(pod)) {
    const { containerName = name, operator, values } = onExitCodes;
    const code = state?.terminated?.exitCode;
    if (code && containerName === name && values.includes(code) === (operator === 'In'))
      return `Container ${name} for pod ${getObjectKey(pod)} failed with exit code ${code}`;
  }
  return '';
}

export function isFailureIgnored(spec: JobSpec, pod: Pod): boolean {
  return matchPodFailurePolicy(spec, pod).action === 'Ignore';
}

/** Returns the index of the first successPolicy rule that is met, or -1 (success_policy.go). */
export function findMetSuccessRule(
  { successPolicy, completions = 0 }: JobSpec,
  doneIndexes: CompletionIndexes,
): number {
  return (successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount = 0 }) => {
    if (succeededIndexes === undefined) return doneIndexes.size >= Math.max(1, succeededCount);
    const required = [...collectIndexes(succeededIndexes, [], completions)];
    const { length } = required.filter((index) => doneIndexes.has(index));
    return length > 0 && length >= (succeededCount || required.length);
  });
}

/** Number of failures since the last success, and the time of the last one (backoff_utils.go). */
export interface FailureStreak {
  readonly failures: number;
  readonly last: Micros;
}
export const EMPTY_STREAK: FailureStreak = { failures: 0, last: 0 };

export function updateFailureStreak(
  before: FailureStreak,
  successes: readonly Micros[],
  failures: readonly Micros[],
): FailureStreak {
  const base = successes.length > 0 ? EMPTY_STREAK : before;
  const lastSuccess = Math.max(...successes);
  const failuresSinceSuccess = failures.filter((at) => at > lastSuccess);
  if (failuresSinceSuccess.length === 0) return base;
  return {
    failures: base.failures + failuresSinceSuccess.length,
    last: Math.max(...failuresSinceSuccess),
  };
}

/**
 * Returns the time until the next pod may be created (DefaultJobPodFailureBackOff,
 * MaxJobPodFailureBackOff).
 */
export function getRemainingBackoff(
  { failures, last }: FailureStreak,
  now: Micros,
  base = 10 * SECOND,
  max = 600 * SECOND,
): Micros {
  return failures === 0 ? 0 : Math.max(0, last + Math.min(base * 2 ** (failures - 1), max) - now);
}

/**
 * Before 1.26 the first replacement was immediate. Before 1.27 the backoff was capped at 6 minutes.
 */
export function getRemainingBackoffForRelease(
  release: Release,
  streak: FailureStreak,
  now: Micros,
): Micros {
  if (hasChange(release, 'jobBackoffRecords')) return getRemainingBackoff(streak, now);
  const failures = hasChange(release, 'jobBackoffFromFirstFailure')
    ? streak.failures
    : Math.max(0, streak.failures - 1);
  return getRemainingBackoff({ ...streak, failures }, now, 10 * SECOND, 360 * SECOND);
}

/** Returns the best available estimate of when a pod terminated. */
export function getFinishedTime(pod: Pod): Micros {
  const { metadata, status } = pod;
  const { containerStatuses = [], conditions = [] } = status;
  const sidecars = getSidecarStatuses(pod) ?? [];
  const ends = [...containerStatuses, ...sidecars].map(
    ({ state }) => state?.terminated?.finishedAt,
  );
  const unready = conditions.find(
    (condition) => condition.type === 'Ready' && condition.status === 'False',
  );
  const { deletionTimestamp = '', deletionGracePeriodSeconds = 0 } = metadata;
  const candidates = [
    Math.max(...ends.map((finishedAt) => parseTime(finishedAt ?? ''))),
    parseTime(unready?.lastTransitionTime ?? ''),
    parseTime(deletionTimestamp) - deletionGracePeriodSeconds * SECOND,
  ];
  return candidates.find((at) => at > 0) ?? parseTime(metadata.creationTimestamp);
}

/** Sorts the pods with the least progress first (controller_utils.go, ActivePods). */
export function compareActivePods(a: Pod, b: Pod): number {
  const other = getProgressSortKey(b);
  return getProgressSortKey(a).reduce((order, value, i) => order || value - (other[i] ?? 0), 0);
}

function getProgressSortKey(pod: Pod): number[] {
  const { phase = 'Pending', containerStatuses = [] } = pod.status;
  const { creationTimestamp = '' } = pod.metadata;
  return [
    pod.spec.nodeName ? 1 : 0,
    ['Pending', 'Unknown', 'Running'].indexOf(phase),
    Number(isReady(pod)),
    -(getReadyTime(pod, 0) ?? Number.MAX_SAFE_INTEGER),
    -getMaxRestartCount(containerStatuses),
    -getMaxRestartCount(getSidecarStatuses(pod)),
    // A missing time counts as the latest (afterOrZero).
    -(creationTimestamp === '' ? Number.MAX_SAFE_INTEGER : parseTime(creationTimestamp)),
  ];
}

/** Completion indexes of an Indexed Job (indexed_job_utils.go). */
export type CompletionIndexes = ReadonlySet<number>;

export function isIndexed(spec: JobSpec): boolean {
  return spec.completionMode === 'Indexed';
}

/** Returns NaN for an invalid index, which fails every range check. */
function parseIndex(text = ''): number {
  return /^\d+$/.test(text) ? Number(text) : Number.NaN;
}

export function getCompletionIndex({ metadata }: Pod): number {
  return parseIndex(metadata.annotations?.[COMPLETION_INDEX_KEY]);
}

/** Returns the indexes named by a string such as `0,2-5`, plus those of the given pods. */
export function collectIndexes(
  text: string,
  pods: readonly Pod[],
  completions: number,
): CompletionIndexes {
  const indexes = new Set(pods.map(getCompletionIndex).filter((index) => index < completions));
  for (const part of text.split(',')) {
    const [first = 0, last = first] = part.split('-').map(parseIndex);
    for (let index = first; index <= last && index < completions; index += 1) indexes.add(index);
  }
  return indexes;
}

export function formatIndexes(indexes: CompletionIndexes): string {
  const rangeStarts = [...indexes].filter((index) => !indexes.has(index - 1)).sort((a, b) => a - b);
  const ranges = rangeStarts.map((first) => {
    let last = first;
    while (indexes.has(last + 1)) last += 1;
    return last === first ? first : `${first}${last === first + 1 ? ',' : '-'}${last}`;
  });
  return ranges.join();
}

export function findFirstFreeIndexes(
  count: number,
  completions: number,
  ...taken: CompletionIndexes[]
): number[] {
  const free: number[] = [];
  for (let index = 0; index < completions && free.length < count; index += 1)
    if (!taken.some((indexes) => indexes.has(index))) free.push(index);
  return free;
}

/**
 * Returns an index's failures up to and including this pod. Only the pod's annotations store that
 * count.
 */
export function getIndexFailures(spec: JobSpec, pod: Pod | undefined) {
  if (pod === undefined) return { ...EMPTY_STREAK, counted: 0, ignored: 0 };
  const readCount = (name: string) => parseIndex(pod.metadata.annotations?.[name]) || 0;
  const failures =
    readCount(FAILURE_COUNT_ANNOTATION) + readCount(IGNORED_FAILURE_COUNT_ANNOTATION) + 1;
  const ignored = readCount(IGNORED_FAILURE_COUNT_ANNOTATION) + Number(isFailureIgnored(spec, pod));
  return { failures, last: getFinishedTime(pod), counted: failures - ignored, ignored };
}

/** Truncates the Job name, never the index. Five random characters follow, and the limit is 63. */
export function getIndexedPodNamePrefix(jobName: string, index: number): string {
  const suffix = `-${index}-`;
  return jobName.slice(0, 58 - suffix.length) + suffix;
}

/** `replacedPod` is the failed pod that the new one replaces. */
export function buildIndexedPodTemplate(
  job: BatchJob,
  index: number,
  replacedPod?: Pod,
): PodTemplate {
  const { metadata, spec } = job.spec.template;
  const { counted, ignored } = getIndexFailures(job.spec, replacedPod);
  return {
    metadata: {
      labels: { ...metadata?.labels, [COMPLETION_INDEX_KEY]: String(index) },
      annotations: {
        ...metadata?.annotations,
        [COMPLETION_INDEX_KEY]: String(index),
        ...(job.spec.backoffLimitPerIndex !== undefined && {
          [FAILURE_COUNT_ANNOTATION]: String(counted),
        }),
        ...(ignored > 0 && { [IGNORED_FAILURE_COUNT_ANNOTATION]: String(ignored) }),
      },
    },
    spec: {
      ...spec,
      hostname: `${job.metadata.name}-${index}`,
      containers: spec.containers.map(withCompletionIndexEnv),
      ...(spec.initContainers && {
        initContainers: spec.initContainers.map(withCompletionIndexEnv),
      }),
    },
  };
}

function withCompletionIndexEnv(container: Container): Container {
  const [name, { env = [] }] = ['JOB_COMPLETION_INDEX', container];
  if (env.some((variable) => variable.name === name)) return container;
  const valueFrom = { fieldRef: { fieldPath: `metadata.labels['${COMPLETION_INDEX_KEY}']` } };
  return { ...container, env: [...env, { name, valueFrom }] };
}
