import type { Micros } from '../../../../kernel/types';
import { keyOf, pathOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import { type BatchJob, type CronJob, endOf } from '../../../../kube/jobs';
import { isSince } from '../../../../kube/release';
import type { ObjectReference } from '../../../../kube/types';
import { controllerOf, known, knownIn, RESOURCES, resolved } from '../machinery/caches';
import { getting, referenceOf, updating } from '../machinery/owning';
import {
  ask,
  controller,
  type Desk,
  fail,
  isTerminating,
  must,
  type Sync,
  type SyncContext,
} from '../machinery/syncing';
import { calendarOf, type Next, unmet, zoned, zoneOf } from './calendar';

/** Starts a Job for the latest time of a schedule that has come, and for no earlier one (pkg/controller/cronjob). */
export const cronJobController = controller<null>({
  name: 'cronjob-controller',
  workers: 'concurrent-cron-job-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    cronjobs: ({ object, before }: Change<CronJob>, desk) => {
      const { schedule, timeZone } = (before ?? object).spec;
      const isSame = schedule === object.spec.schedule && timeZone === object.spec.timeZone;
      const next = isSame ? '' : calendarOf(object.spec);
      lookAt(desk, keyOf(object), typeof next === 'string' ? 0 : untilNext(desk, object, next));
    },
    jobs: ({ object, before }: Change, desk) => {
      for (const one of [before, object]) {
        const cron = one && resolved(desk.caches, 'cronjobs', 'CronJob', one);
        if (cron !== null) lookAt(desk, keyOf(cron), 0);
      }
    },
  },
  sync,
});

/** The status that a sync works on: it is written once, at the end, also after an error. */
interface Books {
  readonly job: SyncContext<null>;
  readonly cron: CronJob;
  status: CronJob['status'];
  /** The server has shown a newer CronJob than the cache, whose arrival brings another sync. */
  isStale?: boolean;
}

/** nextScheduleDelta, against clocks that differ a little. */
const MARGIN = 100_000;
const MISSED_MOST = 100;
const POLL = 10_000_000;

/** Before 1.21 it watched nothing and looked at everything every 10 s (syncAll): whatever happens waits for that. */
function lookAt(desk: Desk<null>, key: string, after: Micros): void {
  const { release, now } = desk;
  desk.queue(key, isSince(release, 21) ? after : Math.ceil((now + after) / POLL) * POLL - now);
}

function* sync(job: SyncContext<null>): Sync {
  const cron = known(job.caches, 'cronjobs', job.key);
  if (cron === null) return;
  const { metadata, status } = cron;
  const children = knownIn(job.caches, 'jobs', metadata.namespace).filter(
    (one) => controllerOf(one)?.name === metadata.name,
  );
  const books: Books = { job, cron, status };
  for (const old of beyondHistory(cron.spec, children)) yield* remove(books, old);
  const error =
    (yield* takeStock(books, children)) || (books.isStale ? '' : yield* keepSchedule(books));
  if (books.status !== status) {
    const changed: CronJob = { ...cron, status: books.status };
    yield* must(yield* ask(updating('cronjobs', changed, 'status')));
  }
  if (error !== '') yield* fail(error);
}

/** The earliest starters go first, and last those that never started. */
export function beyondHistory(spec: CronJob['spec'], byName: readonly BatchJob[]): BatchJob[] {
  const start = ({ status }: BatchJob) => status.startTime ?? 'never';
  const beyond = (end: string, kept?: number) =>
    byName
      .filter((one) => endOf(one)?.type === end)
      .sort((a, b) => Number(start(a) > start(b)) - Number(start(a) < start(b)))
      .filter((_, i, all) => i < all.length - (kept ?? Infinity));
  return [
    ...beyond('Complete', spec.successfulJobsHistoryLimit),
    ...beyond('Failed', spec.failedJobsHistoryLimit),
  ];
}

function isListed({ status }: Pick<CronJob, 'status'>, { metadata }: BatchJob): boolean {
  return status.active?.some(({ uid }) => uid === metadata.uid) === true;
}

function strike(books: Books, { uid }: Pick<ObjectReference, 'uid'>): void {
  const { active: before = [], ...rest } = books.status;
  const active = before.filter((one) => one.uid !== uid);
  books.status = { ...rest, ...(active.length > 0 && { active }) };
}

function fetching({ cron }: Books, name = '') {
  return ask(getting('jobs', `${cron.metadata.namespace}/${name}`));
}

/** Whether it has gone. */
function* remove(books: Books, child: BatchJob): Sync<boolean> {
  const { job, cron } = books;
  const body = { propagationPolicy: 'Background' };
  const { error } = yield* ask({ ...getting('jobs', keyOf(child)), method: 'DELETE', body });
  if (error === '') {
    strike(books, child.metadata);
    job.report(cron, 'Normal', 'SuccessfulDelete', `Deleted job ${child.metadata.name}`);
  } else job.report(cron, 'Warning', 'FailedDelete', `Deleted job: ${error}`);
  return error === '';
}

/** Compares the list of active Jobs with those that there are; where they differ, the server is asked. Gives the error. */
function* takeStock(books: Books, children: readonly BatchJob[]): Sync<string> {
  const { job, cron } = books;
  for (const child of children) {
    const { name } = child.metadata;
    const end = endOf(child)?.type ?? '';
    if (end === '' && !isListed(books, child)) {
      const { error, body } = yield* ask(getting('cronjobs', job.key));
      books.isStale = error === '' && isListed(body as CronJob, child);
      if (error !== '' || books.isStale) return error;
      job.report(
        cron,
        'Warning',
        'UnexpectedJob',
        `Saw a job that the controller did not create or forgot: ${name}`,
      );
    } else if (end !== '' && isListed(books, child)) {
      strike(books, child.metadata);
      const word = isSince(job.release, 31) ? 'condition' : 'status';
      job.report(cron, 'Normal', 'SawCompletedJob', `Saw completed job: ${name}, ${word}: ${end}`);
    }
    const lastSuccessfulTime = child.status.completionTime ?? '';
    if (end === 'Complete' && lastSuccessfulTime > (books.status.lastSuccessfulTime ?? ''))
      books.status = { ...books.status, lastSuccessfulTime };
  }
  for (const listed of books.status.active ?? []) {
    if (children.some(({ metadata }) => metadata.uid === listed.uid)) continue;
    const { code, error } = yield* fetching(books, listed.name);
    if (code === 404) {
      job.report(cron, 'Normal', 'MissingJob', `Active job went missing: ${listed.name}`);
      strike(books, listed);
    } else if (error !== '') return error;
  }
  return '';
}

/** Starts what is due, and comes back when the next time is. Gives the error. */
function* keepSchedule(books: Books): Sync<string> {
  const { job, cron } = books;
  const { schedule, timeZone, suspend, startingDeadlineSeconds } = cron.spec;
  const warned = (reason: string, message: string) => {
    job.report(cron, 'Warning', reason, message);
    return '';
  };
  if (cron.metadata.deletionTimestamp !== undefined) return '';
  if (zoneOf(timeZone) === null)
    return warned(
      'UnknownTimeZone',
      `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`,
    );
  if (suspend === true) return '';
  if (schedule.includes('TZ'))
    warned(
      'UnsupportedSchedule',
      `CRON_TZ or TZ used in schedule "${schedule}" is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details`,
    );
  const next = calendarOf(cron.spec);
  if (typeof next === 'string')
    return warned('UnparseableSchedule', `unparseable schedule: "${schedule}" : ${next}`);
  const now = (job.epoch + job.now) / 1e6;
  if (next(now) === Infinity)
    return warned(
      'InvalidSchedule',
      `invalid schedule: ${schedule} : time difference between two schedules is less than 1 second`,
    );
  // What is past its deadline is not even counted, so upstream's warning MissSchedule never comes.
  const { latest, missed } = unmet(cron, next, now, startingDeadlineSeconds);
  lookAt(job, job.key, untilNext(job, cron, next));
  if (latest === null) return '';
  if (missed > MISSED_MOST) {
    const advice = 'Set or decrease .spec.startingDeadlineSeconds or check clock skew';
    if (!isSince(job.release, 21))
      return warned(
        'FailedNeedsStart',
        `Cannot determine if job needs to be started: too many missed start time (> 100). ${advice}`,
      );
    warned('TooManyMissedTimes', `too many missed start times. ${advice}`);
  }
  return yield* start(books, latest, missed);
}

function untilNext({ epoch, now }: Desk<null>, cron: CronJob, next: Next): Micros {
  const seconds = (epoch + now) / 1e6;
  const { earliest, latest, missed } = unmet(cron, next, seconds);
  const due = next(latest ?? (missed === 0 ? earliest : seconds));
  return due === Infinity ? 0 : due * 1e6 - epoch - now + MARGIN;
}

/** The name is the lock: nobody can start the same minute twice. Before 1.21 it counted seconds. */
export function jobNameOf(cron: string, due: number, unit = 60): string {
  return `${cron}-${Math.floor(due / unit)}`;
}

function* start(books: Books, due: number, missed: number): Sync<string> {
  const { job, cron } = books;
  const { active = [] } = books.status;
  const { concurrencyPolicy } = cron.spec;
  const { namespace = '' } = cron.metadata;
  const name = jobNameOf(cron.metadata.name, due, isSince(job.release, 21) ? 60 : 1);
  if (active.some((one) => one.name === name)) return '';
  if (concurrencyPolicy === 'Forbid' && active.length > 0) {
    job.report(
      cron,
      'Normal',
      'JobAlreadyActive',
      'Not starting job because prior execution is running and concurrency policy is Forbid',
    );
    return '';
  }
  for (const listed of concurrencyPolicy === 'Replace' ? active : []) {
    const { error, body } = yield* fetching(books, listed.name);
    if (error !== '') job.report(cron, 'Warning', 'FailedGet', `Get job: ${error}`);
    if (error !== '' || !(yield* remove(books, body as BatchJob)))
      return error || `could not replace job ${namespace}/${listed.name}`;
  }
  const path = pathOf(RESOURCES.jobs, { namespace });
  const made = yield* ask({ method: 'POST', path, body: manifestOf(books, name, due) });
  const exists = made.code === 409 && made.error.endsWith('already exists');
  if (made.error === '') {
    job.note('cronStarted', { cronjob: job.key, job: name, due, missed });
    job.report(cron, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
  } else if (!exists && !isTerminating(made.body))
    job.report(cron, 'Warning', 'FailedCreate', `Error creating job: ${made.error}`);
  // An earlier sync may have made it, and failed to write that down.
  const { error, body } = exists ? yield* fetching(books, name) : made;
  const child = body as BatchJob; // unless there is an error
  if (error !== '' || controllerOf(child)?.uid !== cron.metadata.uid) return error;
  const { uid, resourceVersion } = child.metadata;
  const listed = { kind: 'Job', namespace, name, uid, apiVersion: 'batch/v1', resourceVersion };
  books.status = {
    ...books.status,
    active: [...(books.status.active ?? []), listed],
    lastScheduleTime: zoned(due),
  };
  return '';
}

function manifestOf({ job, cron }: Books, name: string, due: number): object {
  const { jobTemplate, timeZone } = cron.spec;
  const { labels = {}, annotations } = jobTemplate.metadata ?? {};
  const stamp = isSince(job.release, 28) && {
    'batch.kubernetes.io/cronjob-scheduled-timestamp': zoned(due, timeZone),
  };
  const metadata = {
    name,
    labels,
    annotations: { ...annotations, ...stamp },
    ownerReferences: [referenceOf(cron)],
  };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: jobTemplate.spec };
}
