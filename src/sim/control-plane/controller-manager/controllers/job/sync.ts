/** The steps of a Job's reconcile. `jobChart` decides which of them run. */

import { isSameJson } from '../../../../base/kernel/json';
import { SECOND } from '../../../../base/kernel/time';
import type { Micros } from '../../../../base/kernel/types';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import {
  type BatchJob,
  findJobCondition,
  getJobFinishedCondition,
  type JobStatus,
} from '../../../../kube/api/jobs';
import { hasChange, isFeatureEnabled } from '../../../../kube/api/release';
import { formatTimestamp } from '../../../../kube/api/time';
import type { Condition, Pod } from '../../../../kube/api/types';
import {
  getCached,
  getControllerRef,
  listControlledBy,
  listOrphans,
} from '../../../../kube/controller-runtime/caches';
import {
  callApi,
  failSync,
  runConcurrently,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import {
  buildPatchRequest,
  buildUpdateRequest,
  claimObjects,
} from '../../../../kube/controller-runtime/controllerRef';
import {
  checkPendingExpectations,
  createPod,
  deletePod,
  expectCreations,
  expectDeletions,
  lowerExpectations,
  slowStartBatch,
  updateExpectations,
} from '../../../../kube/controller-runtime/pods';
import {
  clearFinalizerExpectation,
  EMPTY_JOB_MEMORY,
  forgetJob,
  type JobSyncContext,
  updateJobMemory,
} from './memory';
import {
  addUncountedPods,
  countUntrackedPods,
  getActivePodsForRemoval,
  getDesiredActiveCount,
  getEndCondition,
  getPodsToUntrack,
  getTimeUntilActiveDeadline,
  type JobPodSummary,
  newEndCondition,
  SUCCESS_CRITERIA_MET,
  summarizeJobPods,
} from './podSummary';
import {
  buildIndexedPodTemplate,
  collectIndexes,
  findFirstFreeIndexes,
  getIndexedPodNamePrefix,
  getIndexFailures,
  getRemainingBackoffForRelease,
  hasTrackingFinalizer,
  isIndexed,
  JOB_TRACKING_FINALIZER,
  replacesOnlyFailedPods,
} from './rules';

/** Pod and status changes are batched for this long (SyncJobBatchPeriod). */
export const SYNC_BATCH_PERIOD_MICROS = SECOND;
/** Maximum number of pods handled in one sync (MaxPodCreateDeletePerSync, MaxUncountedPods). */
const MAX_PODS_PER_SYNC = 500;

export function isManagedExternally({ spec: { managedBy } }: BatchJob): boolean {
  return managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller';
}

export function* removeTrackingFinalizer(pod: Pod): SyncTask<string> {
  const metadata = { '$deleteFromPrimitiveList/finalizers': [JOB_TRACKING_FINALIZER] };
  const { code, error } = yield* callApi(buildPatchRequest('pods', pod, { metadata }));
  return code === 404 ? '' : error;
}

/** The pods that a sync created or deleted, and its first error. */
interface PodActionResult {
  readonly created?: number;
  readonly deleted?: readonly Pod[];
  readonly error?: string | undefined;
}

export interface JobSync {
  readonly ctx: JobSyncContext;
  readonly job: BatchJob;
  /** As of the start of the sync. */
  readonly pendingExpectations: ReturnType<typeof checkPendingExpectations>;
  summary: JobPodSummary;
  /** Time until the active deadline, or null if there is none. */
  timeLeft: Micros | null;
  /** The condition with which the Job ends early or fails. */
  endCondition: Condition | null;
  /** Set by `planPods`. Without a plan the sync leaves the pods and the suspension alone. */
  plan?: JobPodPlan;
  result: PodActionResult;
  status: JobStatus;
}

/** A sync either deletes or creates pods, never both. */
interface JobPodPlan {
  readonly desired: number;
  readonly excess: readonly Pod[];
  /** The indexes of the missing pods whose backoff has ended. */
  readonly dueIndexes: readonly number[];
  /** The remaining backoff of each missing pod. */
  readonly waits: readonly Micros[];
}

export function startSync(ctx: JobSyncContext): JobSync | null {
  const { caches, key, memory, now } = ctx;
  const job = getCached(caches, 'jobs', key);
  if (job === null) {
    forgetJob(ctx, key);
    return null;
  }
  const pendingExpectations = checkPendingExpectations(memory.podExpectations, key, now);
  // Each other field is set by a step before a later one reads it.
  return { ctx, job, pendingExpectations, result: {} } as JobSync;
}

export function* claimAndSummarizePods(sync: JobSync): SyncTask {
  const { ctx, job } = sync;
  const { key, memory } = ctx;
  sync.summary = summarizeJobPods(
    job,
    yield* claimJobPods(ctx, job),
    memory.notes.get(key) ?? EMPTY_JOB_MEMORY,
  );
  sync.timeLeft = getTimeUntilActiveDeadline(job, ctx.epoch + ctx.now);
  sync.endCondition = getEndCondition(sync.summary, sync.timeLeft);
  if (sync.endCondition === null && sync.timeLeft !== null) ctx.enqueue(key, sync.timeLeft);
}

/** How long the Job's failure is still delayed. The active deadline cuts the delay short. */
export function getFailureDelay({ ctx, summary, endCondition, timeLeft }: JobSync): Micros {
  if (endCondition?.reason !== 'BackoffLimitExceeded') return 0;
  return Math.min(getLegacyFailureDelay(ctx, summary), timeLeft ?? Infinity);
}

/**
 * Before 1.26 the backoff delayed the handling of every pod failure (updatePod), including the last
 * one.
 */
function getLegacyFailureDelay(
  { release, memory, key, epoch, now }: JobSyncContext,
  { streak }: JobPodSummary,
): number {
  const { failures } = (memory.notes.get(key) ?? EMPTY_JOB_MEMORY).streak;
  if (hasChange(release, 'jobBackoffFromFirstFailure') || streak.failures <= failures) return 0;
  return getRemainingBackoffForRelease(release, { ...streak, failures: failures + 1 }, epoch + now);
}

function* claimJobPods(ctx: JobSyncContext, job: BatchJob): SyncTask<Pod[]> {
  const { uid, namespace } = job.metadata;
  const candidates = [
    ...listControlledBy(ctx.caches, 'pods', uid),
    ...listOrphans(ctx.caches, 'pods', namespace),
  ];
  const finalizers = [JOB_TRACKING_FINALIZER];
  const pods = yield* claimObjects(ctx, 'pods', job, 'jobs', candidates, finalizers);
  // The cache does not show the finalizer added by adoption yet.
  return pods.map((pod) =>
    getControllerRef(pod) ? pod : { ...pod, metadata: { ...pod.metadata, finalizers } },
  );
}

/**
 * Deletes the active pods with their finalizers still on, so that they are counted. The Job cannot
 * finish while a pod may be left.
 */
export function* finishJob({ ctx, summary, endCondition, pendingExpectations }: JobSync): SyncTask {
  const result = yield* deletePods(summary.active, function* (pod) {
    const { code, error } = yield* deletePod(ctx, summary.owner, pod);
    return code === 404 ? '' : error;
  });
  yield* trackJobStatusAndRemoveFinalizers(
    ctx,
    summary,
    computeStatus(ctx, summary, result),
    result.error || pendingExpectations.answer ? null : endCondition,
  );
  if (result.error) yield* failSync(result.error);
}

function* deletePods(
  pods: readonly Pod[],
  deleteOne: (pod: Pod) => SyncTask<string>,
): SyncTask<PodActionResult> {
  const errors = yield* runConcurrently(pods.map(deleteOne));
  return { deleted: pods.filter((_, i) => errors[i] === ''), error: errors.find(Boolean) };
}

export function* completeJob({ ctx, summary, status, result }: JobSync): SyncTask {
  const endCondition: Condition = hasChange(ctx.release, 'jobWaitsForPods')
    ? newEndCondition(
        'CompletionsReached',
        'Reached expected number of succeeded pods',
        SUCCESS_CRITERIA_MET,
      )
    : { type: SUCCESS_CRITERIA_MET, status: 'True' };
  yield* trackJobStatusAndRemoveFinalizers(ctx, summary, status, endCondition);
  if (result.error) yield* failSync(result.error);
}

export function* updateRunningStatus({
  ctx,
  job,
  summary,
  status,
  plan,
  result,
}: JobSync): SyncTask {
  const next = plan === undefined ? status : withSuspension(ctx, job, status);
  yield* trackJobStatusAndRemoveFinalizers(ctx, summary, next, null);
  if (result.error) yield* failSync(result.error);
}

export function planPods({ ctx, summary }: JobSync): JobPodPlan {
  const {
    owner: { spec },
    active,
    terminating,
    retainedFailures,
  } = summary;
  const desired = getDesiredActiveCount(summary);
  const excess = getActivePodsForRemoval(summary, desired).slice(
    0,
    spec.suspend ? undefined : MAX_PODS_PER_SYNC,
  );
  const missing = desired - active.length - (replacesOnlyFailedPods(spec) ? terminating.length : 0);
  const indexes =
    missing > 0 ? findMissingIndexes(summary, Math.min(missing, MAX_PODS_PER_SYNC)) : [];
  const waits = indexes.map((index) =>
    getRemainingBackoffForRelease(
      ctx.release,
      spec.backoffLimitPerIndex === undefined
        ? summary.streak
        : getIndexFailures(spec, retainedFailures.get(index)),
      ctx.epoch + ctx.now,
    ),
  );
  return { desired, excess, dueIndexes: indexes.filter((_, i) => waits[i] === 0), waits };
}

function findMissingIndexes(summary: JobPodSummary, missing: number): number[] {
  const {
    owner: { spec },
    active,
    terminating,
    succeededIndexes,
    failedIndexes,
  } = summary;
  if (!isIndexed(spec)) return findFirstFreeIndexes(missing, missing);
  const { completions = 0 } = spec;
  const busyIndexes = collectIndexes(
    '',
    replacesOnlyFailedPods(spec) ? [...active, ...terminating] : active,
    completions,
  );
  return findFirstFreeIndexes(missing, completions, busyIndexes, succeededIndexes, failedIndexes);
}

export function getBackoff({ plan }: JobSync): Micros {
  return plan?.waits.length ? Math.max(SYNC_BATCH_PERIOD_MICROS, Math.min(...plan.waits)) : 0;
}

export function* deleteExcessPods(sync: JobSync): SyncTask {
  const { ctx, job, plan } = sync;
  const { key } = ctx;
  const excess = plan?.excess ?? [];
  updateExpectations(ctx, (expectations) => expectDeletions(expectations, key, excess, ctx.now));
  ctx.note('jobPodsDismissed', { job: key, count: excess.length, pods: excess.map(getObjectKey) });
  sync.result = yield* deletePods(excess, function* (pod) {
    // Remove the finalizer first, so that an excess pod does not count as failed.
    const finalizerError = hasTrackingFinalizer(pod) ? yield* removeTrackingFinalizer(pod) : '';
    const { code, error } = finalizerError
      ? { code: 0, error: finalizerError }
      : yield* deletePod(ctx, job, pod);
    if (error !== '')
      updateExpectations(ctx, (expectations) => lowerExpectations(expectations, key, { del: 1 }));
    return code === 404 ? '' : error;
  });
}

export function* createPods(sync: JobSync): SyncTask {
  const {
    ctx,
    job,
    summary: { retainedFailures },
    plan,
  } = sync;
  const [{ key }, { spec }] = [ctx, job];
  const { template } = spec;
  const dueIndexes = [...(plan?.dueIndexes ?? [])];
  const count = dueIndexes.length;
  updateExpectations(ctx, (expectations) => expectCreations(expectations, key, count, ctx.now));
  ctx.note('jobPodsMissing', { job: key, count });
  const finalizers = [...new Set(template.metadata?.finalizers).add(JOB_TRACKING_FINALIZER)];
  const { successes, error } = yield* slowStartBatch(count, () => {
    if (!isIndexed(spec)) return createPod(ctx, job, template, { finalizers });
    const index = dueIndexes.shift() as number; // there is one index per attempt
    const generateName = getIndexedPodNamePrefix(job.metadata.name, index);
    return createPod(ctx, job, buildIndexedPodTemplate(job, index, retainedFailures.get(index)), {
      finalizers,
      generateName,
    });
  });
  updateExpectations(ctx, (expectations) =>
    lowerExpectations(expectations, key, { add: count - successes }),
  );
  sync.result = { created: successes, error };
}

export function computeStatus(
  { epoch, now }: JobSyncContext,
  { owner: job, active, terminating }: JobPodSummary,
  { created = 0, deleted = [] }: PodActionResult,
): JobStatus {
  return {
    ...(!job.spec.suspend && { startTime: formatTimestamp(epoch, now) }),
    ...job.status,
    active: active.length + created - deleted.length,
    ready: active.filter(isReady).length - deleted.filter(isReady).length,
    terminating: terminating.length + deleted.length,
  };
}

function withCondition(
  { epoch, now }: JobSyncContext,
  status: JobStatus,
  condition: Condition,
): JobStatus {
  const time = formatTimestamp(epoch, now);
  const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
  return {
    ...status,
    conditions: [...others, { ...condition, lastProbeTime: time, lastTransitionTime: time }],
    ...(condition.type === 'Complete' && { completionTime: time }),
    // Resuming restarts the active deadline.
    ...(condition.reason === 'JobResumed' && { startTime: time }),
  };
}

function withSuspension(ctx: JobSyncContext, job: BatchJob, status: JobStatus): JobStatus {
  const [type, { suspend = false }] = ['Suspended', job.spec];
  if (suspend === (findJobCondition(job, type) !== null)) return status;
  const [eventReason, message] = suspend ? [type, 'Job suspended'] : ['Resumed', 'Job resumed'];
  ctx.recordEvent(job, 'Normal', eventReason, message);
  const { startTime: _, ...unstarted } = status;
  const clearsStartTime =
    suspend && isFeatureEnabled(ctx.release, 'MutableSchedulingDirectivesForSuspendedJobs');
  return withCondition(ctx, clearsStartTime ? unstarted : status, {
    type,
    status: suspend ? 'True' : 'False',
    reason: `Job${eventReason}`,
    message,
  });
}

/**
 * A pod and its Job cannot be updated atomically. So a pod is first listed in the status, then
 * loses its finalizer, then is counted. The next sync can resume after any of these steps.
 */
function* trackJobStatusAndRemoveFinalizers(
  ctx: JobSyncContext,
  summary: JobPodSummary,
  status: JobStatus,
  endCondition: Condition | null,
): SyncTask {
  const [{ key }, { owner: job, tracked, streak }] = [ctx, summary];
  const finishedPods = getPodsToUntrack(summary, endCondition).slice(0, MAX_PODS_PER_SYNC);
  const waitsForPods = hasChange(ctx.release, 'jobWaitsForPods');
  // A policy's reason may disappear with the pod that triggered it, so in every release that
  // condition is written first.
  const addsCondition =
    endCondition !== null &&
    !findJobCondition(job, endCondition.type) &&
    (waitsForPods || endCondition.reason?.endsWith('Policy'));
  const interimStatus = addUncountedPods(
    addsCondition ? withCondition(ctx, status, endCondition) : status,
    summary,
    finishedPods,
    endCondition,
  );
  const written = yield* updateJobStatus(
    job,
    countUntrackedPods(interimStatus, tracked),
    'adding uncounted pods to',
  );
  if (written !== job) updateJobMemory(ctx, key, () => ({ streak }));

  updateJobMemory(ctx, key, ({ finalizerRemovedUids }) => ({
    finalizerRemovedUids: [
      ...finalizerRemovedUids,
      ...finishedPods.map(({ metadata }) => metadata.uid),
    ],
  }));
  const errors = yield* runConcurrently(finishedPods.map(removeTrackingFinalizer));
  for (const pod of finishedPods.filter((_, i) => errors[i] !== ''))
    clearFinalizerExpectation(ctx, key, pod);
  const stillTracked = tracked.filter((pod) => errors[finishedPods.indexOf(pod)] !== '');

  const countedStatus = countUntrackedPods(written.status, stillTracked);
  const isFinished =
    endCondition !== null && stillTracked.length === 0 && !(waitsForPods && status.terminating);
  const type = endCondition?.type === SUCCESS_CRITERIA_MET ? 'Complete' : 'Failed';
  const finalStatus = isFinished
    ? withCondition(ctx, countedStatus, { ...endCondition, type })
    : countedStatus;
  recordJobFinished(
    ctx,
    yield* updateJobStatus(written, finalStatus, 'removing uncounted pods from'),
  );
  const error = errors.find(Boolean);
  if (error) yield* failSync(`tracking status: ${error}`);
}

function* updateJobStatus(job: BatchJob, status: JobStatus, action: string): SyncTask<BatchJob> {
  if (isSameJson(job.status, status)) return job;
  const { error, body } = yield* callApi(
    buildUpdateRequest('jobs', { ...job, status } as BatchJob, 'status'),
  );
  if (error !== '') yield* failSync(`tracking status: ${action} status: ${error}`);
  return body as BatchJob;
}

function recordJobFinished(ctx: JobSyncContext, job: BatchJob): void {
  const { type, reason = '', message = '' } = getJobFinishedCondition(job) ?? {};
  if (type === undefined) return;
  ctx.note('jobEnded', { job: ctx.key, as: type, why: reason });
  if (type === 'Failed') ctx.recordEvent(job, 'Warning', reason, message);
  else {
    if (Number(job.status.succeeded) > Number(job.spec.completions))
      ctx.recordEvent(
        job,
        'Warning',
        'TooManySucceededPods',
        'Too many succeeded pods running after completion count reached',
      );
    ctx.recordEvent(job, 'Normal', 'Completed', 'Job completed');
  }
}
