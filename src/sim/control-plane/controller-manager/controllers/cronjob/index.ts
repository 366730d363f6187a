/**
 * The CronJob controller.
 *
 * Simplified: A time zone follows its permanent rule from tzdata 2025b in all years. Before 1.21 it
 * reads caches instead of listing. A sync that finds its CronJob outdated starts nothing.
 */

import type { Micros } from '../../../../base/kernel/types';
import { buildApiPath, getObjectKey } from '../../../../kube/api/api';
import { type BatchJob, type CronJob, getJobFinishedCondition } from '../../../../kube/api/jobs';
import { hasChange } from '../../../../kube/api/release';
import type { ObjectReference } from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  RESOURCES,
  resolveControllerRef,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  isNamespaceTerminatingError,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
  newControllerRef,
} from '../../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  formatZonedTime,
  getMostRecentScheduleTime,
  loadTimeZone,
  type NextScheduleTime,
  parseCronJobSchedule,
} from './schedule';

/**
 * Starts a Job for the most recent due time of a schedule and skips earlier ones
 * (pkg/controller/cronjob).
 */
export const cronJobController = defineController<null>({
  name: 'cronjob-controller',
  workers: 'concurrent-cron-job-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    cronjobs: ({ object, before }: InformerChange<CronJob>, ctx) => {
      const { schedule, timeZone } = (before ?? object).spec;
      const isSame = schedule === object.spec.schedule && timeZone === object.spec.timeZone;
      const next = isSame ? '' : parseCronJobSchedule(object.spec);
      enqueueCronJob(
        ctx,
        getObjectKey(object),
        typeof next === 'string' ? 0 : getDelayUntilNextRun(ctx, object, next),
      );
    },
    jobs: ({ object, before }: InformerChange, ctx) => {
      for (const version of [before, object]) {
        const cronJob = version && resolveControllerRef(ctx.caches, 'cronjobs', 'CronJob', version);
        if (cronJob !== null) enqueueCronJob(ctx, getObjectKey(cronJob), 0);
      }
    },
  },
  sync: (ctx) => cronJobChart.run(ctx, startSync(ctx)),
});

/** Working state of one sync. The status is written once at the end, even after an error. */
interface CronJobSync {
  readonly ctx: SyncContext<null>;
  readonly cronJob: CronJob;
  status: CronJob['status'];
  /** The server has a newer CronJob than the cache. Its arrival will trigger another sync. */
  isStale?: boolean;
  /** The first failed request's error, or ''. */
  error: string;
  /** The warning about a schedule from which no Job can be started. */
  problem: { readonly reason: string; readonly message: string } | null;
  /** The most recent scheduled time that has passed, in seconds since 1970. */
  due: number | null;
  missed: number;
}

/** A CronJob's reconcile (cronjob_controllerv2.go, syncCronJob). */
export const cronJobChart = setupReconcile<CronJobSync>().createMachine({
  id: 'cronJob',
  controllers: ['cronjob-controller'],
  initial: 'getCronJob',
  states: {
    getCronJob: {
      tags: 'compare',
      on: { DONE: [{ guard: 'isNotFound', target: 'done' }, { target: 'cleanupFinishedJobs' }] },
    },
    cleanupFinishedJobs: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isActiveListUncertain', target: 'updateStatus' },
          { guard: 'isBeingDeleted', target: 'updateStatus' },
          { guard: 'hasUnknownTimeZone', target: 'reportTimeZone' },
          { guard: 'isSuspended', target: 'updateStatus' },
          { target: 'nextScheduleTime' },
        ],
      },
    },
    reportTimeZone: { tags: 'compare', on: { DONE: 'updateStatus' } },
    nextScheduleTime: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isScheduleUnusable', target: 'reportSchedule' },
          { guard: 'isNothingDue', target: 'updateStatus' },
          { guard: 'forbidsConcurrency', target: 'skipRun' },
          { guard: 'replacesActiveJobs', target: 'replaceJobs' },
          { target: 'createJob' },
        ],
      },
    },
    reportSchedule: { tags: 'compare', on: { DONE: 'updateStatus' } },
    skipRun: { tags: 'compare', on: { DONE: 'updateStatus' } },
    replaceJobs: {
      tags: 'act',
      on: { DONE: [{ guard: 'hasFailed', target: 'updateStatus' }, { target: 'createJob' }] },
    },
    createJob: { tags: 'act', on: { DONE: 'updateStatus' } },
    updateStatus: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    cleanupFinishedJobs,
    reportTimeZone({ ctx, cronJob }) {
      const { timeZone } = cronJob.spec;
      const message = `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`;
      ctx.recordEvent(cronJob, 'Warning', 'UnknownTimeZone', message);
    },
    nextScheduleTime(state) {
      state.problem = findDueTime(state);
    },
    reportSchedule({ ctx, cronJob, problem }) {
      if (problem !== null) ctx.recordEvent(cronJob, 'Warning', problem.reason, problem.message);
    },
    skipRun({ ctx, cronJob }) {
      const message =
        'Not starting job because prior execution is running and concurrency policy is Forbid';
      ctx.recordEvent(cronJob, 'Normal', 'JobAlreadyActive', message);
    },
    *replaceJobs(state) {
      state.error = yield* deleteActiveJobs(state);
    },
    *createJob(state) {
      if (state.due !== null) state.error = yield* createJob(state, state.due);
    },
    updateStatus,
  },
  guards: {
    isActiveListUncertain: ({ error, isStale = false }) => ({
      answer: error !== '' || isStale,
      error,
    }),
    isBeingDeleted: ({ cronJob }) => ({ answer: cronJob.metadata.deletionTimestamp !== undefined }),
    hasUnknownTimeZone: ({ cronJob: { spec } }) => ({
      answer: loadTimeZone(spec.timeZone) === null,
      timeZone: spec.timeZone ?? '',
    }),
    isSuspended: ({ cronJob }) => ({ answer: cronJob.spec.suspend === true }),
    isScheduleUnusable: ({ cronJob, problem }) => ({
      answer: problem !== null,
      schedule: cronJob.spec.schedule,
      message: problem?.message ?? '',
    }),
    isNothingDue: (state) => {
      const { due, status } = state;
      const job = due === null ? '' : getJobName(state, due);
      return {
        answer: due === null || (status.active ?? []).some(({ name }) => name === job),
        job,
        due: due === null ? '' : formatZonedTime(due),
      };
    },
    forbidsConcurrency: (state) => checkConcurrency(state, 'Forbid'),
    replacesActiveJobs: (state) => checkConcurrency(state, 'Replace'),
    hasFailed: ({ error }) => ({ answer: error !== '', error }),
  },
});

/** Whether the CronJob has this policy and a Job that is still running. */
function checkConcurrency({ cronJob, status }: CronJobSync, wanted: 'Forbid' | 'Replace') {
  const [policy, active] = [cronJob.spec.concurrencyPolicy ?? 'Allow', status.active?.length ?? 0];
  return { answer: policy === wanted && active > 0, policy, active };
}

/** Padding against small clock skew (nextScheduleDelta). */
const NEXT_SCHEDULE_DELTA_MICROS = 100_000;
export const MAX_MISSED_SCHEDULES = 100;
const LEGACY_POLL_MICROS = 10_000_000;

/**
 * Before 1.21 the controller had no watches and polled every 10 s (syncAll), so each change waits
 * for the next poll.
 */
function enqueueCronJob(ctx: ControllerContext<null>, key: string, delay: Micros): void {
  const { release, now } = ctx;
  ctx.enqueue(
    key,
    hasChange(release, 'cronJobControllerV2')
      ? delay
      : Math.ceil((now + delay) / LEGACY_POLL_MICROS) * LEGACY_POLL_MICROS - now,
  );
}

function startSync(ctx: SyncContext<null>): CronJobSync | null {
  const cronJob = getCached(ctx.caches, 'cronjobs', ctx.key);
  if (cronJob === null) return null;
  return { ctx, cronJob, status: cronJob.status, error: '', problem: null, due: null, missed: 0 };
}

function* cleanupFinishedJobs(state: CronJobSync): SyncTask {
  const { ctx, cronJob } = state;
  const { metadata } = cronJob;
  const children = listCachedInNamespace(ctx.caches, 'jobs', metadata.namespace).filter(
    (child) => getControllerRef(child)?.name === metadata.name,
  );
  for (const old of getJobsBeyondHistoryLimit(cronJob.spec, children)) yield* deleteJob(state, old);
  state.error = yield* reconcileActiveList(state, children);
}

function* updateStatus({ cronJob, status, error }: CronJobSync): SyncTask {
  if (status !== cronJob.status) {
    const changed: CronJob = { ...cronJob, status };
    yield* unwrapResponse(yield* callApi(buildUpdateRequest('cronjobs', changed, 'status')));
  }
  if (error !== '') yield* failSync(error);
}

/** Returns the finished Jobs to delete, earliest start first. Jobs that never started come last. */
export function getJobsBeyondHistoryLimit(
  spec: CronJob['spec'],
  jobsByName: readonly BatchJob[],
): BatchJob[] {
  const getStartTime = ({ status }: BatchJob) => status.startTime ?? 'never';
  const getExcess = (finishedType: string, limit?: number) =>
    jobsByName
      .filter((child) => getJobFinishedCondition(child)?.type === finishedType)
      .sort(
        (a, b) =>
          Number(getStartTime(a) > getStartTime(b)) - Number(getStartTime(a) < getStartTime(b)),
      )
      .filter((_, i, all) => i < all.length - (limit ?? Infinity));
  return [
    ...getExcess('Complete', spec.successfulJobsHistoryLimit),
    ...getExcess('Failed', spec.failedJobsHistoryLimit),
  ];
}

function isInActiveList({ status }: Pick<CronJob, 'status'>, { metadata }: BatchJob): boolean {
  return status.active?.some(({ uid }) => uid === metadata.uid) === true;
}

function deleteFromActiveList(state: CronJobSync, { uid }: Pick<ObjectReference, 'uid'>): void {
  const { active: before = [], ...rest } = state.status;
  const active = before.filter((reference) => reference.uid !== uid);
  state.status = { ...rest, ...(active.length > 0 && { active }) };
}

function fetchJob({ cronJob }: CronJobSync, name = '') {
  return callApi(buildGetRequest('jobs', `${cronJob.metadata.namespace}/${name}`));
}

/** Returns whether the Job was deleted. */
function* deleteJob(state: CronJobSync, child: BatchJob): SyncTask<boolean> {
  const { ctx, cronJob } = state;
  const body = { propagationPolicy: 'Background' };
  const { error } = yield* callApi({
    ...buildGetRequest('jobs', getObjectKey(child)),
    method: 'DELETE',
    body,
  });
  if (error === '') {
    deleteFromActiveList(state, child.metadata);
    ctx.recordEvent(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${child.metadata.name}`);
  } else ctx.recordEvent(cronJob, 'Warning', 'FailedDelete', `Deleted job: ${error}`);
  return error === '';
}

/**
 * Compares `status.active` with the cached Jobs and checks differences with the server. Returns an
 * error message, or ''.
 */
function* reconcileActiveList(state: CronJobSync, children: readonly BatchJob[]): SyncTask<string> {
  const { ctx, cronJob } = state;
  for (const child of children) {
    const { name } = child.metadata;
    const finishedType = getJobFinishedCondition(child)?.type ?? '';
    if (finishedType === '' && !isInActiveList(state, child)) {
      const { error, body } = yield* callApi(buildGetRequest('cronjobs', ctx.key));
      state.isStale = error === '' && isInActiveList(body as CronJob, child);
      if (error !== '' || state.isStale) return error;
      ctx.recordEvent(
        cronJob,
        'Warning',
        'UnexpectedJob',
        `Saw a job that the controller did not create or forgot: ${name}`,
      );
    } else if (finishedType !== '' && isInActiveList(state, child)) {
      deleteFromActiveList(state, child.metadata);
      const fieldName = hasChange(ctx.release, 'cronJobConditionEvent') ? 'condition' : 'status';
      ctx.recordEvent(
        cronJob,
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${name}, ${fieldName}: ${finishedType}`,
      );
    }
    const lastSuccessfulTime = child.status.completionTime ?? '';
    if (finishedType === 'Complete' && lastSuccessfulTime > (state.status.lastSuccessfulTime ?? ''))
      state.status = { ...state.status, lastSuccessfulTime };
  }
  for (const activeRef of state.status.active ?? []) {
    if (children.some(({ metadata }) => metadata.uid === activeRef.uid)) continue;
    const { code, error } = yield* fetchJob(state, activeRef.name);
    if (code === 404) {
      ctx.recordEvent(
        cronJob,
        'Normal',
        'MissingJob',
        `Active job went missing: ${activeRef.name}`,
      );
      deleteFromActiveList(state, activeRef);
    } else if (error !== '') return error;
  }
  return '';
}

/**
 * Sets the time that is due and requeues for the next one. Returns the problem if no Job can be
 * started from the schedule.
 */
function findDueTime(state: CronJobSync): CronJobSync['problem'] {
  const { ctx, cronJob } = state;
  const { schedule, startingDeadlineSeconds } = cronJob.spec;
  if (schedule.includes('TZ'))
    ctx.recordEvent(
      cronJob,
      'Warning',
      'UnsupportedSchedule',
      `CRON_TZ or TZ used in schedule "${schedule}" is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details`,
    );
  const next = parseCronJobSchedule(cronJob.spec);
  if (typeof next === 'string')
    return {
      reason: 'UnparseableSchedule',
      message: `unparseable schedule: "${schedule}" : ${next}`,
    };
  const now = (ctx.epoch + ctx.now) / 1e6;
  if (next(now) === Infinity)
    return {
      reason: 'InvalidSchedule',
      message: `invalid schedule: ${schedule} : time difference between two schedules is less than 1 second`,
    };
  // Times past the deadline are not counted, so upstream's MissSchedule warning never fires.
  const { latest, missed } = getMostRecentScheduleTime(cronJob, next, now, startingDeadlineSeconds);
  enqueueCronJob(ctx, ctx.key, getDelayUntilNextRun(ctx, cronJob, next));
  state.due = latest;
  state.missed = missed;
  if (latest === null || missed <= MAX_MISSED_SCHEDULES) return null;
  const advice = 'Set or decrease .spec.startingDeadlineSeconds or check clock skew';
  if (!hasChange(ctx.release, 'cronJobControllerV2'))
    return {
      reason: 'FailedNeedsStart',
      message: `Cannot determine if job needs to be started: too many missed start time (> 100). ${advice}`,
    };
  ctx.recordEvent(
    cronJob,
    'Warning',
    'TooManyMissedTimes',
    `too many missed start times. ${advice}`,
  );
  return null;
}

function getDelayUntilNextRun(
  { epoch, now }: ControllerContext<null>,
  cronJob: CronJob,
  next: NextScheduleTime,
): Micros {
  const seconds = (epoch + now) / 1e6;
  const { earliest, latest, missed } = getMostRecentScheduleTime(cronJob, next, seconds);
  const due = next(latest ?? (missed === 0 ? earliest : seconds));
  return due === Infinity ? 0 : due * 1e6 - epoch - now + NEXT_SCHEDULE_DELTA_MICROS;
}

/**
 * The name acts as a lock: the same minute cannot be started twice. Before 1.21 the suffix counted
 * seconds.
 */
export function getScheduledJobName(cronJobName: string, due: number, unit = 60): string {
  return `${cronJobName}-${Math.floor(due / unit)}`;
}

function getJobName({ ctx, cronJob }: CronJobSync, due: number): string {
  return getScheduledJobName(
    cronJob.metadata.name,
    due,
    hasChange(ctx.release, 'cronJobControllerV2') ? 60 : 1,
  );
}

/** Returns an error message, or ''. */
function* deleteActiveJobs(state: CronJobSync): SyncTask<string> {
  const { ctx, cronJob } = state;
  const { namespace = '' } = cronJob.metadata;
  for (const activeRef of state.status.active ?? []) {
    const { error, body } = yield* fetchJob(state, activeRef.name);
    if (error !== '') ctx.recordEvent(cronJob, 'Warning', 'FailedGet', `Get job: ${error}`);
    if (error !== '' || !(yield* deleteJob(state, body as BatchJob)))
      return error || `could not replace job ${namespace}/${activeRef.name}`;
  }
  return '';
}

/** Returns an error message, or ''. */
function* createJob(state: CronJobSync, due: number): SyncTask<string> {
  const { ctx, cronJob, missed } = state;
  const { namespace = '' } = cronJob.metadata;
  const name = getJobName(state, due);
  const path = buildApiPath(RESOURCES.jobs, { namespace });
  const createResponse = yield* callApi({
    method: 'POST',
    path,
    body: buildJobFromTemplate(state, name, due),
  });
  const exists = createResponse.code === 409 && createResponse.error.endsWith('already exists');
  if (createResponse.error === '') {
    ctx.note('cronStarted', { cronjob: ctx.key, job: name, due, missed });
    ctx.recordEvent(cronJob, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
  } else if (!exists && !isNamespaceTerminatingError(createResponse.body))
    ctx.recordEvent(
      cronJob,
      'Warning',
      'FailedCreate',
      `Error creating job: ${createResponse.error}`,
    );
  // An earlier sync may have created the Job and then failed to update the status.
  const { error, body } = exists ? yield* fetchJob(state, name) : createResponse;
  const child = body as BatchJob; // valid only if there is no error
  if (error !== '' || getControllerRef(child)?.uid !== cronJob.metadata.uid) return error;
  const { uid, resourceVersion } = child.metadata;
  const activeRef = { kind: 'Job', namespace, name, uid, apiVersion: 'batch/v1', resourceVersion };
  state.status = {
    ...state.status,
    active: [...(state.status.active ?? []), activeRef],
    lastScheduleTime: formatZonedTime(due),
  };
  return '';
}

function buildJobFromTemplate({ ctx, cronJob }: CronJobSync, name: string, due: number): object {
  const { jobTemplate, timeZone } = cronJob.spec;
  const { labels = {}, annotations } = jobTemplate.metadata ?? {};
  const scheduledAnnotation = hasChange(ctx.release, 'cronJobScheduledAnnotation') && {
    'batch.kubernetes.io/cronjob-scheduled-timestamp': formatZonedTime(due, timeZone),
  };
  const metadata = {
    name,
    labels,
    annotations: { ...annotations, ...scheduledAnnotation },
    ownerReferences: [newControllerRef(cronJob)],
  };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: jobTemplate.spec };
}
