/** Summarizes a Job's pods and derives its counts and end conditions. */

import { SECOND } from '../../../../base/kernel/time';
import type { Micros } from '../../../../base/kernel/types';
import {
  type BatchJob,
  findJobCondition,
  type JobSpec,
  type JobStatus,
} from '../../../../kube/api/jobs';
import { isPodTerminal } from '../../../../kube/api/pods';
import { parseTime } from '../../../../kube/api/time';
import type { Condition, Pod } from '../../../../kube/api/types';
import { isPodActive } from '../../../../kube/controller-runtime/pods';
import {
  type CompletionIndexes,
  collectIndexes,
  compareActivePods,
  type FailureStreak,
  findMetSuccessRule,
  formatIndexes,
  getAllContainerStatuses,
  getCompletionIndex,
  getFinishedTime,
  getIndexFailures,
  hasFailed,
  hasSucceeded,
  hasTrackingFinalizer,
  isFailureIgnored,
  isIndexed,
  matchPodFailurePolicy,
  updateFailureStreak,
} from './rules';

/** A Job's state, computed from its status and the pods not yet recorded there. */
export interface JobPodSummary {
  readonly owner: BatchJob;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  /** Pods that still have the tracking finalizer. */
  readonly tracked: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  readonly streak: FailureStreak;
  /** Indexes that succeeded, and indexes that failed permanently. */
  readonly succeededIndexes: CompletionIndexes;
  readonly failedIndexes: CompletionIndexes;
  /**
   * For each index, the failed pod that is kept until a new pod has inherited its failure count.
   */
  readonly retainedFailures: ReadonlyMap<number, Pod>;
}

/** What the controller remembers about one Job between syncs. */
export interface JobMemory {
  readonly streak: FailureStreak;
  /**
   * UIDs of pods whose finalizer was removed although the cache still shows it. Without this they
   * would be counted twice.
   */
  readonly finalizerRemovedUids: readonly string[];
}

export function summarizeJobPods(
  job: BatchJob,
  pods: readonly Pod[],
  memory: JobMemory,
): JobPodSummary {
  const { spec, status } = job;
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
  const tracked = pods.filter(
    (pod) => hasTrackingFinalizer(pod) && !memory.finalizerRemovedUids.includes(pod.metadata.uid),
  );
  const inRangePods = tracked.filter((pod) => isInRange(spec, pod));
  const failedPods = inRangePods.filter((pod) => hasFailed(spec, pod));
  const successes = inRangePods.filter(
    (pod) => hasSucceeded(pod) && !succeeded.includes(pod.metadata.uid),
  );
  const failures = failedPods.filter((pod) => !failed.includes(pod.metadata.uid));
  const active = pods.filter(isPodActive);
  const { completions = 0, backoffLimitPerIndex } = spec;
  const succeededIndexes = collectIndexes(status.completedIndexes ?? '', successes, completions);
  const perIndexFailedPods = backoffLimitPerIndex === undefined ? [] : failedPods;
  const exhaustsIndex = (pod: Pod) =>
    matchPodFailurePolicy(spec, pod).action === 'FailIndex' ||
    getIndexFailures(spec, pod).counted > Number(backoffLimitPerIndex);
  const failedIndexes = collectIndexes(
    status.failedIndexes ?? '',
    perIndexFailedPods.filter(exhaustsIndex),
    completions,
  );
  const settledIndexSets = [
    succeededIndexes,
    failedIndexes,
    collectIndexes('', active, completions),
  ];
  const retainedPods = perIndexFailedPods
    .filter((pod) => !settledIndexSets.some((indexes) => indexes.has(getCompletionIndex(pod))))
    .sort(
      (a, b) =>
        getIndexFailures(spec, a).failures - getIndexFailures(spec, b).failures ||
        getFinishedTime(a) - getFinishedTime(b),
    );
  return {
    owner: job,
    pods,
    active,
    terminating: pods.filter((pod) => !isPodActive(pod) && !isPodTerminal(pod)),
    tracked,
    succeeded: isIndexed(spec)
      ? succeededIndexes.size
      : (status.succeeded ?? 0) + succeeded.length + successes.length,
    failed:
      (status.failed ?? 0) +
      failed.length +
      failures.filter((pod) => !isFailureIgnored(spec, pod)).length,
    streak: updateFailureStreak(
      memory.streak,
      successes.map(getFinishedTime),
      failures.map(getFinishedTime),
    ),
    succeededIndexes,
    failedIndexes,
    retainedFailures: new Map(retainedPods.map((pod) => [getCompletionIndex(pod), pod])),
  };
}

function isInRange(spec: JobSpec, pod: Pod): boolean {
  return !isIndexed(spec) || getCompletionIndex(pod) < Number(spec.completions);
}

/** Interim conditions that fix a Job's outcome while its pods are still terminating. */
export const SUCCESS_CRITERIA_MET = 'SuccessCriteriaMet';
const FAILURE_TARGET = 'FailureTarget';

export function newEndCondition(reason: string, message: string, type = FAILURE_TARGET): Condition {
  return { type, status: 'True', reason, message };
}

/**
 * Returns the condition that ends the Job without waiting for its pods, or null. The first
 * applicable reason wins.
 */
export function getEndCondition(summary: JobPodSummary, timeLeft: Micros | null): Condition | null {
  const { owner: job, pods, succeededIndexes, failedIndexes } = summary;
  const { spec } = job;
  const existing =
    findJobCondition(job, SUCCESS_CRITERIA_MET) ?? findJobCondition(job, FAILURE_TARGET);
  if (existing !== null) return existing;
  const fatalPod = pods.find(
    (pod) => hasFailed(spec, pod) && matchPodFailurePolicy(spec, pod).action === 'FailJob',
  );
  if (fatalPod)
    return newEndCondition('PodFailurePolicy', matchPodFailurePolicy(spec, fatalPod).message);
  const limit = Number(spec.backoffLimit);
  // Failed pods must exceed the limit, whereas restarts only need to reach it.
  if (summary.failed > limit || countContainerRestarts(summary) >= Math.max(1, limit))
    return newEndCondition('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  if (timeLeft !== null && timeLeft <= 0)
    return newEndCondition('DeadlineExceeded', 'Job was active longer than specified deadline');
  if (failedIndexes.size > Number(spec.maxFailedIndexes))
    return newEndCondition(
      'MaxFailedIndexesExceeded',
      'Job has exceeded the specified maximal number of failed indexes',
    );
  if (
    failedIndexes.size > 0 &&
    failedIndexes.size + succeededIndexes.size >= Number(spec.completions)
  )
    return newEndCondition('FailedIndexes', 'Job has failed indexes');
  const rule = findMetSuccessRule(spec, succeededIndexes);
  return rule < 0
    ? null
    : newEndCondition('SuccessPolicy', `Matched rules at index ${rule}`, SUCCESS_CRITERIA_MET);
}

function countContainerRestarts({ owner: job, pods }: JobPodSummary): number {
  if (job.spec.template.spec.restartPolicy !== 'OnFailure') return 0;
  const statuses = pods.filter((pod) => !isPodTerminal(pod)).flatMap(getAllContainerStatuses);
  return statuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
}

/** Returns null if no deadline is running. */
export function getTimeUntilActiveDeadline({ spec, status }: BatchJob, now: Micros): Micros | null {
  if (spec.activeDeadlineSeconds === undefined || spec.suspend) return null;
  const start = status.startTime === undefined ? now : parseTime(status.startTime);
  return start + spec.activeDeadlineSeconds * SECOND - now;
}

/**
 * Without `completions`, one success means that the work is done: other pods may finish, but none
 * is added.
 */
export function getDesiredActiveCount({ owner: job, active, succeeded }: JobPodSummary): number {
  const { suspend, completions, parallelism = 1 } = job.spec;
  if (suspend) return 0;
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/** Returns all pods with an invalid or duplicate index, plus any beyond the desired count. */
export function getActivePodsForRemoval(
  { owner: { spec }, active }: JobPodSummary,
  desired: number,
): Pod[] {
  const sorted = active.toSorted(compareActivePods);
  const bestByIndex = new Map(sorted.map((pod) => [getCompletionIndex(pod), pod]));
  const ownsIndex = (pod: Pod) =>
    !isIndexed(spec) || (isInRange(spec, pod) && bestByIndex.get(getCompletionIndex(pod)) === pod);
  const validPods = sorted.filter(ownsIndex);
  return [
    ...sorted.filter((pod) => !ownsIndex(pod)),
    ...validPods.slice(0, Math.max(0, validPods.length - desired)),
  ];
}

/** Returns the pods whose finalizer can be removed once they are listed in the status. */
export function getPodsToUntrack(
  { owner: job, tracked, retainedFailures }: JobPodSummary,
  endCondition: Condition | null,
): readonly Pod[] {
  if (endCondition !== null || job.metadata.deletionTimestamp !== undefined) return tracked;
  return tracked.filter(
    (pod) =>
      hasSucceeded(pod) ||
      (hasFailed(job.spec, pod) && retainedFailures.get(getCompletionIndex(pod)) !== pod),
  );
}

/** Lists pods by UID, or successes by index. Unlike incrementing a counter, this is idempotent. */
export function addUncountedPods(
  status: JobStatus,
  { owner: { spec }, succeededIndexes, failedIndexes }: JobPodSummary,
  pods: readonly Pod[],
  endCondition: Condition | null,
): JobStatus {
  const succeeded = new Set(status.uncountedTerminatedPods?.succeeded);
  const failed = new Set(status.uncountedTerminatedPods?.failed);
  for (const pod of pods.filter(
    (candidate) => isInRange(spec, candidate) && !failed.has(candidate.metadata.uid),
  )) {
    const { uid } = pod.metadata;
    if (hasSucceeded(pod)) succeeded.add(uid);
    // When a Job fails, all of its running pods count as failed.
    else if (
      (hasFailed(spec, pod) || endCondition?.type === FAILURE_TARGET) &&
      !isFailureIgnored(spec, pod)
    )
      failed.add(uid);
  }
  return {
    ...status,
    uncountedTerminatedPods: {
      succeeded: isIndexed(spec) ? [] : [...succeeded],
      failed: [...failed],
    },
    ...(isIndexed(spec) && {
      succeeded: succeededIndexes.size,
      completedIndexes: formatIndexes(succeededIndexes),
    }),
    ...(spec.backoffLimitPerIndex !== undefined && { failedIndexes: formatIndexes(failedIndexes) }),
  };
}

/**
 * Moves listed pods that have lost their finalizer into the counters. They cannot be listed again.
 */
export function countUntrackedPods(status: JobStatus, tracked: readonly Pod[]): JobStatus {
  const uids = new Set(tracked.map(({ metadata }) => metadata.uid));
  const next = { ...status, uncountedTerminatedPods: {} as Record<string, string[]> };
  for (const outcome of ['succeeded', 'failed'] as const) {
    const uncounted = status.uncountedTerminatedPods?.[outcome] ?? [];
    const stillTracked = uncounted.filter((uid) => uids.has(uid));
    next[outcome] = (status[outcome] ?? 0) + uncounted.length - stillTracked.length;
    if (stillTracked.length > 0) next.uncountedTerminatedPods[outcome] = stillTracked;
  }
  // Go omits these fields when they are empty.
  for (const name of ['active', 'succeeded', 'failed', 'completedIndexes'] as const)
    if (!next[name]) delete next[name];
  return next;
}
