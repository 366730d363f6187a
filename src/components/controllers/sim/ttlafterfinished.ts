import type { Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { type BatchJob, endOf } from '../../../kube/jobs';
import { sinceStart } from '../../../kube/time';
import { known } from './machinery/caches';
import { getting } from './machinery/owning';
import { ask, controller, type Desk, must, type SyncContext } from './machinery/syncing';

/** Deletes a Job, pods first, `ttlSecondsAfterFinished` after its end (pkg/controller/ttlafterfinished). */
export const ttlAfterFinishedController = controller<null>({
  name: 'ttl-after-finished-controller',
  workers: 'concurrent-ttl-after-finished-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    jobs: ({ type, object }: Change<BatchJob>, desk) => {
      if (type !== 'deleted' && timeToLive(object, desk) !== null) desk.queue(keyOf(object));
    },
  },
  *sync(work) {
    if (!isDue(work, known(work.caches, 'jobs', work.key))) return;
    // Somebody may have given it more time than the cache knows.
    const request = getting('jobs', work.key);
    const answer = yield* ask(request);
    if (answer.code === 404) return;
    const fresh = yield* must<BatchJob>(answer);
    if (!isDue(work, fresh)) return;
    work.note('jobExpired', { job: work.key });
    const body = { propagationPolicy: 'Foreground', preconditions: { uid: fresh.metadata.uid } };
    yield* must(yield* ask({ ...request, method: 'DELETE', body }));
  },
});

/** null = no time is running out. */
export function timeToLive(
  job: BatchJob,
  { epoch, now }: Pick<Desk, 'epoch' | 'now'>,
): Micros | null {
  const [ended, seconds] = [endOf(job)?.lastTransitionTime, job.spec.ttlSecondsAfterFinished];
  if (!ended || seconds === undefined || job.metadata.deletionTimestamp) return null;
  return sinceStart(epoch, ended) + seconds * 1_000_000 - now;
}

/** If it will be, its key comes again then. */
function isDue(work: SyncContext<null>, job: BatchJob | null): boolean {
  const left = job && timeToLive(job, work);
  if (left !== null && left > 0) work.queue(work.key, left);
  return left !== null && left <= 0;
}
