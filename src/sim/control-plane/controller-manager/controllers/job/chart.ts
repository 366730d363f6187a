import { SECOND } from '../../../../base/kernel/time';
import { getJobFinishedCondition } from '../../../../kube/api/jobs';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import { forgetJob } from './memory';
import {
  claimAndSummarizePods,
  completeJob,
  computeStatus,
  createPods,
  deleteExcessPods,
  finishJob,
  getBackoff,
  getFailureDelay,
  isManagedExternally,
  type JobSync,
  planPods,
  updateRunningStatus,
} from './sync';

/** A Job's reconcile (job_controller.go, syncJob and manageJob). */
export const jobChart = setupReconcile<JobSync>().createMachine({
  id: 'job',
  controllers: ['job-controller'],
  initial: 'getJob',
  states: {
    getJob: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isManagedExternally', target: 'forgetJob' },
          { guard: 'isFinished', target: 'forgetJob' },
          { target: 'claimPods' },
        ],
      },
    },
    forgetJob: { tags: 'compare', on: { DONE: 'done' } },
    claimPods: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isFailureDelayed', target: 'delayFailure' },
          { guard: 'mustEnd', target: 'finishJob' },
          { guard: 'awaitsExpectations', target: 'countPods' },
          { guard: 'isBeingDeleted', target: 'countPods' },
          { target: 'manageJob' },
        ],
      },
    },
    delayFailure: { tags: 'compare', on: { DONE: 'done' } },
    finishJob: { tags: 'status', on: { DONE: 'done' } },
    manageJob: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasTooManyPods', target: 'deletePods' },
          { guard: 'canCreatePods', target: 'createPods' },
          { guard: 'isBackingOff', target: 'backOff' },
          { target: 'countPods' },
        ],
      },
    },
    deletePods: { tags: 'act', on: { DONE: 'countPods' } },
    createPods: { tags: 'act', on: { DONE: 'countPods' } },
    backOff: { tags: 'compare', on: { DONE: 'countPods' } },
    countPods: {
      tags: 'status',
      on: { DONE: [{ guard: 'isComplete', target: 'completeJob' }, { target: 'updateStatus' }] },
    },
    completeJob: { tags: 'status', on: { DONE: 'done' } },
    updateStatus: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    forgetJob({ ctx }) {
      forgetJob(ctx, ctx.key);
    },
    claimPods: claimAndSummarizePods,
    delayFailure(sync) {
      sync.ctx.enqueue(sync.ctx.key, getFailureDelay(sync));
    },
    finishJob,
    manageJob(sync) {
      sync.plan = planPods(sync);
    },
    deletePods: deleteExcessPods,
    createPods,
    backOff(sync) {
      const { ctx, summary } = sync;
      const wait = getBackoff(sync);
      ctx.note('jobBackOff', { job: ctx.key, failed: summary.failed, wait });
      ctx.enqueue(ctx.key, wait);
    },
    countPods(sync) {
      sync.status = computeStatus(sync.ctx, sync.summary, sync.result);
    },
    completeJob,
    updateStatus: updateRunningStatus,
  },
  guards: {
    isManagedExternally: ({ job }) => ({
      answer: isManagedExternally(job),
      manager: job.spec.managedBy ?? '',
    }),
    isFinished: ({ job }) => {
      const condition = getJobFinishedCondition(job)?.type ?? '';
      return { answer: condition !== '', condition };
    },
    isFailureDelayed: (sync) => {
      const delay = getFailureDelay(sync);
      return { answer: delay > 0, seconds: Math.ceil(delay / SECOND) };
    },
    mustEnd: ({ job, summary, endCondition }) => ({
      answer: endCondition !== null,
      reason: endCondition?.reason ?? endCondition?.type ?? '',
      failed: summary.failed,
      limit: Number(job.spec.backoffLimit),
    }),
    awaitsExpectations: ({ pendingExpectations }) => pendingExpectations,
    isBeingDeleted: ({ job }) => ({ answer: job.metadata.deletionTimestamp !== undefined }),
    hasTooManyPods: (sync) => comparePods(sync, sync.plan?.excess.length),
    canCreatePods: (sync) => comparePods(sync, sync.plan?.dueIndexes.length),
    isBackingOff: (sync) => {
      const wait = getBackoff(sync);
      return { answer: wait > 0, failed: sync.summary.failed, seconds: Math.ceil(wait / SECOND) };
    },
    isComplete: ({ job, summary: { succeeded }, status: { active = 0 } }) => {
      const { completions = 1 } = job.spec;
      return { answer: active === 0 && succeeded >= completions, succeeded, completions, active };
    },
  },
});

/** `count` is the number of pods that the plan creates or deletes. */
function comparePods({ plan, summary }: JobSync, count = 0) {
  return { answer: count > 0, wanted: plan?.desired ?? 0, active: summary.active.length, count };
}
