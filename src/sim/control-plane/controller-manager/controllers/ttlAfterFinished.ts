import type { Micros } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { type BatchJob, getJobFinishedCondition } from '../../../kube/api/jobs';
import { toRunMicros } from '../../../kube/api/time';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  type SyncContext,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { buildGetRequest } from '../../../kube/controller-runtime/controllerRef';

/**
 * Deletes a Job, pods first, `ttlSecondsAfterFinished` after it finishes
 * (pkg/controller/ttlafterfinished).
 */
export const ttlAfterFinishedController = defineController<null>({
  name: 'ttl-after-finished-controller',
  workers: 'concurrent-ttl-after-finished-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    jobs: ({ type, object }: InformerChange<BatchJob>, ctx) => {
      if (type !== 'deleted' && getRemainingTtl(object, ctx) !== null)
        ctx.enqueue(getObjectKey(object));
    },
  },
  *sync(ctx) {
    if (!checkTtlExpired(ctx, getCached(ctx.caches, 'jobs', ctx.key))) return;
    // Reread the Job, because its TTL may have been extended since it was cached.
    const request = buildGetRequest('jobs', ctx.key);
    const response = yield* callApi(request);
    if (response.code === 404) return;
    const fresh = yield* unwrapResponse<BatchJob>(response);
    if (!checkTtlExpired(ctx, fresh)) return;
    ctx.note('jobExpired', { job: ctx.key });
    const body = { propagationPolicy: 'Foreground', preconditions: { uid: fresh.metadata.uid } };
    yield* unwrapResponse(yield* callApi({ ...request, method: 'DELETE', body }));
  },
});

/** Returns the time until the Job's TTL expires, or null if no TTL is running. */
export function getRemainingTtl(
  job: BatchJob,
  { epoch, now }: Pick<ControllerContext, 'epoch' | 'now'>,
): Micros | null {
  const [finishedAt, seconds] = [
    getJobFinishedCondition(job)?.lastTransitionTime,
    job.spec.ttlSecondsAfterFinished,
  ];
  if (!finishedAt || seconds === undefined || job.metadata.deletionTimestamp) return null;
  return toRunMicros(epoch, finishedAt) + seconds * 1_000_000 - now;
}

/** Returns whether the TTL has expired. If it expires later, requeues the key for that time. */
function checkTtlExpired(ctx: SyncContext<null>, job: BatchJob | null): boolean {
  const remaining = job && getRemainingTtl(job, ctx);
  if (remaining !== null && remaining > 0) ctx.enqueue(ctx.key, remaining);
  return remaining !== null && remaining <= 0;
}
