/**
 * The Job controller.
 *
 * Simplified: Orphaned pods share the Job queue, and `status.active` stays accurate during backoff.
 * All fields work regardless of feature gates. In real releases before 1.26, another change ended
 * the backoff early; here it does not.
 */

import { isSameJson } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { SECOND } from '../../../../base/kernel/time';
import { getObjectKey } from '../../../../kube/api/api';
import { type BatchJob, getJobFinishedCondition } from '../../../../kube/api/jobs';
import { selectorMatches } from '../../../../kube/api/labelSelectors';
import { hasChange } from '../../../../kube/api/release';
import type { Pod } from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  listControlledBy,
  resolveControllerRef,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  defineController,
  failSync,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import { lowerExpectations, updateExpectations } from '../../../../kube/controller-runtime/pods';
import { jobChart } from './chart';
import {
  clearFinalizerExpectation,
  forgetJob,
  type JobControllerMemory,
  type JobSyncContext,
} from './memory';
import { hasTrackingFinalizer } from './rules';
import {
  isManagedExternally,
  removeTrackingFinalizer,
  SYNC_BATCH_PERIOD_MICROS,
  startSync,
} from './sync';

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
  sync: (ctx) =>
    ctx.key.startsWith(ORPHAN_KEY_PREFIX) ? syncOrphanPod(ctx) : jobChart.run(ctx, startSync(ctx)),
});

/** Batching was introduced with JobReadyPods. */
const getBatchPeriod = ({ release }: ControllerContext<JobControllerMemory>) =>
  hasChange(release, 'jobSyncBatching') ? SYNC_BATCH_PERIOD_MICROS : 0;
/** Prefix of the queue key of a pod that has the tracking finalizer but no Job to remove it. */
const ORPHAN_KEY_PREFIX = 'orphan:';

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
