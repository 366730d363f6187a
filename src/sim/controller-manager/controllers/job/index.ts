/** The Job controller. */

import { isSameJson } from '../../../kernel/json';
import { SortedMap } from '../../../kernel/sortedMap';
import { getObjectKey } from '../../../kube/api';
import type { InformerChange } from '../../../kube/client/informer';
import {
  type BatchJob,
  findJobCondition,
  getJobFinishedCondition,
  type JobStatus,
} from '../../../kube/jobs';
import { selectorMatches } from '../../../kube/labelSelectors';
import { isAtLeastRelease } from '../../../kube/release';
import { formatTimestamp } from '../../../kube/time';
import type { Condition, Pod } from '../../../kube/types';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  listControlledBy,
  listOrphans,
  resolveControllerRef,
} from '../../runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  runConcurrently,
  type SyncContext,
  type SyncTask,
} from '../../runtime/controller';
import { buildPatchRequest, buildUpdateRequest, claimObjects } from '../../runtime/controllerRef';
import {
  areExpectationsSatisfied,
  createPod,
  deletePod,
  type Expectations,
  expectCreations,
  expectDeletions,
  isReady,
  lowerExpectations,
  slowStartBatch,
} from '../../runtime/pods';
import {
  addUncountedPods,
  countUntrackedPods,
  getActivePodsForRemoval,
  getDesiredActiveCount,
  getEndCondition,
  getPodsToUntrack,
  getTimeUntilActiveDeadline,
  type JobMemory,
  type JobPodSummary,
  newEndCondition,
  SUCCESS_CRITERIA_MET,
  summarizeJobPods,
} from './podSummary';
import {
  buildIndexedPodTemplate,
  collectIndexes,
  EMPTY_STREAK,
  findFirstFreeIndexes,
  getIndexedPodNamePrefix,
  getIndexFailures,
  getRemainingBackoffForRelease,
  hasTrackingFinalizer,
  isIndexed,
  JOB_TRACKING_FINALIZER,
  replacesOnlyFailedPods,
  SECOND,
} from './rules';

interface JobControllerMemory {
  readonly podExpectations: Expectations;
  readonly notes: SortedMap<JobMemory>;
}
type JobSyncContext = SyncContext<JobControllerMemory>;

/**
 * Runs pods until enough have succeeded or too many have failed, and counts each pod once
 * (pkg/controller/job).
 */
export const jobController = defineController<JobControllerMemory>({
  name: 'job-controller',
  workers: 'concurrent-job-syncs',
  retries: Number.POSITIVE_INFINITY,
  // DefaultJobApiBackOff, MaxJobApiBackOff.
  limiter: { type: 'itemExponential', base: SECOND, max: 60 * SECOND },
  memory: { podExpectations: SortedMap.of(), notes: SortedMap.of() },
  eventHandlers: { jobs: onJobChange, pods: onPodChange },
  sync: (ctx) => (ctx.key.startsWith(ORPHAN_KEY_PREFIX) ? syncOrphanPod(ctx) : syncJob(ctx)),
});

/** Pod and status changes are batched for this long (SyncJobBatchPeriod). */
const SYNC_BATCH_PERIOD_MICROS = SECOND;
/** Batching was introduced with JobReadyPods. */
const getBatchPeriod = ({ release }: ControllerContext<JobControllerMemory>) =>
  isAtLeastRelease(release, 24) ? SYNC_BATCH_PERIOD_MICROS : 0;
/** Maximum number of pods handled in one sync (MaxPodCreateDeletePerSync, MaxUncountedPods). */
const MAX_PODS_PER_SYNC = 500;
/** Prefix of the queue key of a pod that has the tracking finalizer but no Job to remove it. */
const ORPHAN_KEY_PREFIX = 'orphan:';
const EMPTY_JOB_MEMORY: JobMemory = { streak: EMPTY_STREAK, finalizerRemovedUids: [] };

function updateExpectations(
  ctx: ControllerContext<JobControllerMemory>,
  update: (expectations: Expectations) => Expectations,
): void {
  ctx.updateMemory((memory) => ({ ...memory, podExpectations: update(memory.podExpectations) }));
}

function updateJobMemory(
  ctx: ControllerContext<JobControllerMemory>,
  key: string,
  update: (notes: JobMemory) => Partial<JobMemory>,
): void {
  ctx.updateMemory(({ podExpectations, notes }) => {
    const before = notes.get(key) ?? EMPTY_JOB_MEMORY;
    return { podExpectations, notes: notes.with(key, { ...before, ...update(before) }) };
  });
}

function clearFinalizerExpectation(
  ctx: ControllerContext<JobControllerMemory>,
  key: string,
  { metadata }: Pod,
): void {
  updateJobMemory(ctx, key, ({ finalizerRemovedUids }) => ({
    finalizerRemovedUids: finalizerRemovedUids.filter((uid) => uid !== metadata.uid),
  }));
}

function forgetJob(ctx: ControllerContext<JobControllerMemory>, key: string): void {
  ctx.updateMemory(({ podExpectations, notes }) => ({
    podExpectations: podExpectations.without(key),
    notes: notes.without(key),
  }));
}

function isManagedExternally({ spec: { managedBy } }: BatchJob): boolean {
  return managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller';
}

function onJobChange(
  { type, object, before }: InformerChange<BatchJob>,
  ctx: ControllerContext<JobControllerMemory>,
): void {
  const key = getObjectKey(object);
  const { uid } = (before ?? object).metadata;
  const isGone = type === 'deleted' || uid !== object.metadata.uid;
  ctx.enqueue(
    key,
    !isGone && before?.metadata.generation === object.metadata.generation ? getBatchPeriod(ctx) : 0,
  );
  if (isGone) forgetJob(ctx, key);
  if (isGone || getJobFinishedCondition(object) !== null)
    for (const pod of listControlledBy(ctx.caches, 'pods', uid).filter(hasTrackingFinalizer))
      ctx.enqueue(ORPHAN_KEY_PREFIX + getObjectKey(pod));
}

function onPodChange(
  change: InformerChange<Pod>,
  ctx: ControllerContext<JobControllerMemory>,
): void {
  const { type, object: pod, before } = change;
  const isDeleted = type === 'deleted' || pod.metadata.deletionTimestamp !== undefined;
  const job = resolveControllerRef(ctx.caches, 'jobs', 'Job', pod);
  const previousJob = before && resolveControllerRef(ctx.caches, 'jobs', 'Job', before);
  const hasNoController = getControllerRef(pod) === null;
  // A Job missing from the cache may just be late, so its pods are left alone until they are
  // deleted.
  if ((hasNoController || isDeleted) && hasOrphanedFinalizer(ctx, pod))
    ctx.enqueue(ORPHAN_KEY_PREFIX + getObjectKey(pod));
  if (hasNoController && !isDeleted) enqueueAdoptingJobs(change, ctx);
  if (previousJob !== null && previousJob !== job)
    ctx.enqueue(getObjectKey(previousJob), getBatchPeriod(ctx));
  if (job === null || getJobFinishedCondition(job) !== null) return;
  const key = getObjectKey(job);
  if (isDeleted || before === null)
    updateExpectations(ctx, (expectations) =>
      lowerExpectations(expectations, key, { [isDeleted ? 'del' : 'add']: 1 }),
    );
  if (type === 'deleted' || !hasTrackingFinalizer(pod)) clearFinalizerExpectation(ctx, key, pod);
  ctx.enqueue(key, getBatchPeriod(ctx));
}

/** Enqueues every Job that could adopt an orphaned pod. */
function enqueueAdoptingJobs(
  { object: { metadata }, before }: InformerChange<Pod>,
  ctx: ControllerContext<JobControllerMemory>,
): void {
  if (before && !getControllerRef(before) && isSameJson(before.metadata.labels, metadata.labels))
    return;
  for (const candidate of listCachedInNamespace(ctx.caches, 'jobs', metadata.namespace))
    if (selectorMatches(candidate.spec.selector, metadata.labels))
      ctx.enqueue(getObjectKey(candidate), getBatchPeriod(ctx));
}

function hasOrphanedFinalizer(
  { caches }: ControllerContext<JobControllerMemory>,
  pod: Pod,
): boolean {
  if (!hasTrackingFinalizer(pod)) return false;
  const { apiVersion = 'batch/v1', kind = 'Job' } = getControllerRef(pod) ?? {};
  if (apiVersion !== 'batch/v1' || kind !== 'Job') return false;
  const job = resolveControllerRef(caches, 'jobs', kind, pod);
  return job === null || (!isManagedExternally(job) && getJobFinishedCondition(job) !== null);
}

function* syncOrphanPod(ctx: JobSyncContext): SyncTask {
  const pod = getCached(ctx.caches, 'pods', ctx.key.slice(ORPHAN_KEY_PREFIX.length));
  const error =
    pod !== null && hasOrphanedFinalizer(ctx, pod) ? yield* removeTrackingFinalizer(pod) : '';
  if (error !== '') yield* failSync(error);
}

function* removeTrackingFinalizer(pod: Pod): SyncTask<string> {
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

function* syncJob(ctx: JobSyncContext): SyncTask {
  const { caches, key, memory } = ctx;
  const job = getCached(caches, 'jobs', key);
  if (job === null || isManagedExternally(job) || getJobFinishedCondition(job) !== null)
    return forgetJob(ctx, key);
  const expectationsMet = areExpectationsSatisfied(memory.podExpectations, key, ctx.now);
  const summary = summarizeJobPods(
    job,
    yield* claimJobPods(ctx, job),
    memory.notes.get(key) ?? EMPTY_JOB_MEMORY,
  );
  const timeLeft = getTimeUntilActiveDeadline(job, ctx.epoch + ctx.now);
  const endCondition = getEndCondition(summary, timeLeft);
  const failureDelay =
    endCondition?.reason === 'BackoffLimitExceeded' ? getLegacyFailureDelay(ctx, summary) : 0;
  if (failureDelay > 0 && (timeLeft ?? Infinity) > 0)
    return ctx.enqueue(key, Math.min(failureDelay, timeLeft ?? Infinity));
  if (endCondition === null && timeLeft !== null) ctx.enqueue(key, timeLeft);
  const { error } = yield* endCondition === null
    ? continueJob(ctx, summary, expectationsMet)
    : finishJob(ctx, summary, expectationsMet ? endCondition : null);
  if (error) yield* failSync(error);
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
  if (isAtLeastRelease(release, 26) || streak.failures <= failures) return 0;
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
function* finishJob(
  ctx: JobSyncContext,
  summary: JobPodSummary,
  endCondition: Condition | null,
): SyncTask<PodActionResult> {
  const result = yield* deletePods(summary.active, function* (pod) {
    const { code, error } = yield* deletePod(ctx, summary.owner, pod);
    return code === 404 ? '' : error;
  });
  yield* trackJobStatusAndRemoveFinalizers(
    ctx,
    summary,
    computeStatus(ctx, summary, result),
    result.error ? null : endCondition,
  );
  return result;
}

function* deletePods(
  pods: readonly Pod[],
  deleteOne: (pod: Pod) => SyncTask<string>,
): SyncTask<PodActionResult> {
  const errors = yield* runConcurrently(pods.map(deleteOne));
  return { deleted: pods.filter((_, i) => errors[i] === ''), error: errors.find(Boolean) };
}

function* continueJob(
  ctx: JobSyncContext,
  summary: JobPodSummary,
  expectationsMet: boolean,
): SyncTask<PodActionResult> {
  const { owner: job } = summary;
  const needsSync = expectationsMet && job.metadata.deletionTimestamp === undefined;
  const result = needsSync ? yield* manageJob(ctx, summary) : {};
  const status = computeStatus(ctx, summary, result);
  if (status.active === 0 && summary.succeeded >= (job.spec.completions ?? 1)) {
    const endCondition = newEndCondition(
      'CompletionsReached',
      'Reached expected number of succeeded pods',
      SUCCESS_CRITERIA_MET,
    );
    yield* trackJobStatusAndRemoveFinalizers(
      ctx,
      summary,
      status,
      isAtLeastRelease(ctx.release, 31)
        ? endCondition
        : { type: SUCCESS_CRITERIA_MET, status: 'True' },
    );
  } else
    yield* trackJobStatusAndRemoveFinalizers(
      ctx,
      summary,
      needsSync ? withSuspension(ctx, job, status) : status,
      null,
    );
  return result;
}

/** Either deletes or creates pods, never both in one sync. */
function* manageJob(ctx: JobSyncContext, summary: JobPodSummary): SyncTask<PodActionResult> {
  const [{ key }, { owner: job, active, terminating }] = [ctx, summary];
  const desired = getDesiredActiveCount(summary);
  const excess = getActivePodsForRemoval(summary, desired).slice(
    0,
    job.spec.suspend ? undefined : MAX_PODS_PER_SYNC,
  );
  if (excess.length === 0) {
    const missing =
      desired - active.length - (replacesOnlyFailedPods(job.spec) ? terminating.length : 0);
    return missing > 0 ? yield* createPods(ctx, summary, Math.min(missing, MAX_PODS_PER_SYNC)) : {};
  }
  updateExpectations(ctx, (expectations) => expectDeletions(expectations, key, excess, ctx.now));
  ctx.note('jobPodsDismissed', { job: key, count: excess.length, pods: excess.map(getObjectKey) });
  return yield* deletePods(excess, function* (pod) {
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

function* createPods(
  ctx: JobSyncContext,
  summary: JobPodSummary,
  missing: number,
): SyncTask<PodActionResult> {
  const [{ key }, { owner: job, active, terminating, retainedFailures }] = [ctx, summary];
  const { spec } = job;
  const { completions = 0, template } = spec;
  const busyIndexes = collectIndexes(
    '',
    replacesOnlyFailedPods(spec) ? [...active, ...terminating] : active,
    completions,
  );
  const indexes = isIndexed(spec)
    ? findFirstFreeIndexes(
        missing,
        completions,
        busyIndexes,
        summary.succeededIndexes,
        summary.failedIndexes,
      )
    : findFirstFreeIndexes(missing, missing);
  if (indexes.length === 0) return {};
  const waits = indexes.map((index) =>
    getRemainingBackoffForRelease(
      ctx.release,
      spec.backoffLimitPerIndex === undefined
        ? summary.streak
        : getIndexFailures(spec, retainedFailures.get(index)),
      ctx.epoch + ctx.now,
    ),
  );
  const dueIndexes = indexes.filter((_, i) => waits[i] === 0);
  const count = dueIndexes.length;
  if (count === 0) {
    const wait = Math.max(SYNC_BATCH_PERIOD_MICROS, Math.min(...waits));
    ctx.note('jobBackOff', { job: key, failed: summary.failed, wait });
    ctx.enqueue(key, wait);
    return {};
  }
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
  return { created: successes, error };
}

function computeStatus(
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
  return withCondition(ctx, status, {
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
  const waitsForPods = isAtLeastRelease(ctx.release, 31);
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
