/** The texts of the Job's and the CronJob's reconciles. */

import type { cronJobChart } from '../../sim/control-plane/controller-manager/controllers/cronjob';
import type { jobChart } from '../../sim/control-plane/controller-manager/controllers/job/chart';
import {
  AWAITS_EXPECTATIONS,
  describeDeletion,
  HAS_FAILED,
  ONLY_STATUS,
  READ_CACHE,
  UPDATE_STATUS,
} from './commonTexts';
import type { ReconcileTexts } from './types';

export const jobTexts: ReconcileTexts<typeof jobChart> = {
  name: { en: 'Job', ko: '잡' },
  states: {
    getJob: READ_CACHE,
    forgetJob: [
      { en: 'Forget the Job', ko: '잡 기록 삭제' },
      {
        en: "Drops the controller's expectations and backoff for this Job.",
        ko: '컨트롤러가 이 잡에 대해 기억하던 기대치와 백오프를 지워요.',
      },
    ],
    claimPods: [
      { en: 'Claim pods', ko: '파드 확인' },
      {
        en: 'Adopts matching pods, and sorts them into active, succeeded and failed.',
        ko: '셀렉터에 맞는 파드를 소유하고 활성, 성공, 실패로 분류해요.',
      },
    ],
    delayFailure: [
      { en: 'Delay the failure', ko: '실패 처리 지연' },
      {
        en: 'Queues the key for the end of the backoff.',
        ko: '백오프가 끝나는 시각에 맞춰 키를 큐에 넣어요.',
      },
    ],
    finishJob: [
      { en: 'End the Job', ko: '잡 종료' },
      {
        en: 'Deletes the active pods, and records the result once all pods are counted.',
        ko: '활성 파드를 삭제하고, 모든 파드를 집계한 뒤 결과를 기록해요.',
      },
    ],
    manageJob: [
      { en: 'Compare pods', ko: '파드 수 비교' },
      {
        en: 'Compares the active pods with `parallelism` and the remaining `completions`.',
        ko: '활성 파드 수를 `parallelism` 및 남은 `completions` 값과 비교해요.',
      },
    ],
    deletePods: [
      { en: 'Delete pods', ko: '파드 삭제' },
      {
        en: 'Deletes the excess pods. They do not count as failures.',
        ko: '남는 파드를 삭제해요. 이 파드는 실패로 집계하지 않아요.',
      },
    ],
    createPods: [
      { en: 'Create pods', ko: '파드 생성' },
      {
        en: 'Creates the missing pods, each with a finalizer that keeps it until it is counted.',
        ko: '부족한 파드를 만들어요. 집계 전에 사라지지 않도록 파이널라이저를 붙여요.',
      },
    ],
    backOff: [
      { en: 'Back off', ko: '백오프' },
      {
        en: 'Queues the key for the end of the backoff, which doubles with each failure.',
        ko: '백오프가 끝나는 시각에 맞춰 키를 큐에 넣어요. 백오프는 실패할 때마다 2배가 돼요.',
      },
    ],
    countPods: [
      { en: 'Count pods', ko: '파드 집계' },
      {
        en: 'Counts the active, ready and terminating pods.',
        ko: '활성, Ready, 종료 중인 파드를 집계해요.',
      },
    ],
    completeJob: [
      { en: 'Mark complete', ko: '완료 기록' },
      {
        en: 'Counts the finished pods and adds the Complete condition.',
        ko: '끝난 파드를 집계하고 Complete 컨디션을 추가해요.',
      },
    ],
    updateStatus: [
      { en: 'Update status', ko: '상태 갱신' },
      {
        en: 'Lists finished pods in the status, removes their finalizers, and then counts them.',
        ko: '끝난 파드를 status에 적고, 파이널라이저를 제거한 뒤 집계해요.',
      },
    ],
  },
  guards: {
    isManagedExternally: {
      label: { en: 'managed elsewhere', ko: '다른 컨트롤러 담당' },
      yes: ({ manager }) => ({
        en: `managedBy names ${manager}: leave the Job to that controller.`,
        ko: `이 잡은 managedBy에 적힌 ${manager} 컨트롤러가 맡아요.`,
      }),
      no: {
        en: 'The built-in controller manages this Job.',
        ko: '내장 컨트롤러가 이 잡을 맡아요.',
      },
    },
    isFinished: {
      label: { en: 'finished', ko: '끝남' },
      yes: ({ condition }) => ({
        en: `The Job has the ${condition} condition: nothing is left to do.`,
        ko: `잡에 ${condition} 컨디션이 있어서 남은 일이 없어요.`,
      }),
      no: { en: 'The Job has not finished.', ko: '잡이 아직 끝나지 않았어요.' },
    },
    isFailureDelayed: {
      label: { en: 'failure delayed', ko: '실패 처리 대기' },
      yes: ({ seconds }) => ({
        en: `Before 1.26 the last failure has a backoff too: the Job fails in ${seconds} s.`,
        ko: `1.26 전에는 마지막 실패에도 백오프가 적용돼요. 잡은 ${seconds}초 뒤에 실패해요.`,
      }),
      no: {
        en: "No backoff is delaying the Job's failure.",
        ko: '백오프 때문에 미뤄진 실패 처리가 없어요.',
      },
    },
    mustEnd: {
      label: { en: 'must end', ko: '종료 조건 충족' },
      yes: ({ reason, failed, limit }) => ({
        en: `The Job ends with the reason ${reason} (${failed} failed, backoffLimit ${limit}).`,
        ko: `잡이 ${reason} 사유로 끝나요(실패 ${failed}개, backoffLimit ${limit}).`,
      }),
      no: ({ failed, limit }) => ({
        en: `${failed} failed, backoffLimit ${limit}, and no deadline or policy ends the Job.`,
        ko: `실패한 파드는 ${failed}개, backoffLimit은 ${limit}개이고 잡을 끝낼 기한이나 정책도 없어요.`,
      }),
    },
    awaitsExpectations: AWAITS_EXPECTATIONS,
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    hasTooManyPods: {
      label: { en: 'too many pods', ko: '파드 초과' },
      yes: ({ wanted, active, count }) => ({
        en: `${wanted} wanted, ${active} active: delete ${count}.`,
        ko: `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개예요. ${count}개를 삭제해요.`,
      }),
      no: ({ wanted, active }) => ({
        en: `${wanted} desired, ${active} active: none is extra.`,
        ko: `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개라서 남지 않아요.`,
      }),
    },
    canCreatePods: {
      label: { en: 'too few pods', ko: '파드 부족' },
      yes: ({ wanted, active, count }) => ({
        en: `${wanted} wanted, ${active} active: create ${count}.`,
        ko: `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개예요. ${count}개를 만들어요.`,
      }),
      no: ({ wanted, active }) => ({
        en: `${wanted} desired, ${active} active: no pod is due now.`,
        ko: `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개이고 지금 만들 파드는 없어요.`,
      }),
    },
    isBackingOff: {
      label: { en: 'backing off', ko: '백오프 중' },
      yes: ({ failed, seconds }) => ({
        en: `${failed} failed so far: the next pod starts in ${seconds} s.`,
        ko: `지금까지 파드 ${failed}개가 실패했어요. 다음 파드는 ${seconds}초 뒤에 만들어요.`,
      }),
      no: { en: 'No pod is waiting for a backoff.', ko: '백오프를 기다리는 파드가 없어요.' },
    },
    isComplete: {
      label: { en: 'complete', ko: '완료됨' },
      yes: ({ succeeded, completions }) => ({
        en: `${succeeded} of ${completions} succeeded, and no pod is active: the Job is complete.`,
        ko: `${completions}개 중 ${succeeded}개가 성공했고 활성 파드가 없어요. 잡이 완료됐어요.`,
      }),
      no: ({ succeeded, completions, active }) => ({
        en: `${succeeded} of ${completions} succeeded, ${active} active: the Job is not complete.`,
        ko: `${completions}개 중 ${succeeded}개가 성공했고 활성 파드는 ${active}개예요. 아직 완료되지 않았어요.`,
      }),
    },
  },
};

export const cronJobTexts: ReconcileTexts<typeof cronJobChart> = {
  name: { en: 'CronJob', ko: '크론잡' },
  states: {
    getCronJob: READ_CACHE,
    cleanupFinishedJobs: [
      { en: 'Clean up Jobs', ko: '잡 정리' },
      {
        en: 'Deletes finished Jobs beyond the history limits, and corrects the list of active Jobs.',
        ko: '보관 한도를 넘는 끝난 잡을 삭제하고, 활성 잡 목록을 바로잡아요.',
      },
    ],
    reportTimeZone: [
      { en: 'Warn: time zone', ko: '시간대 경고' },
      { en: 'Records an UnknownTimeZone Event.', ko: 'UnknownTimeZone 이벤트를 기록해요.' },
    ],
    nextScheduleTime: [
      { en: 'Read the schedule', ko: '스케줄 확인' },
      {
        en: 'Finds the latest time that is due, and queues the key for the next one.',
        ko: '가장 최근의 예정 시각을 찾고, 다음 예정 시각에 맞춰 키를 큐에 넣어요.',
      },
    ],
    reportSchedule: [
      { en: 'Warn: schedule', ko: '스케줄 경고' },
      {
        en: 'Records a warning Event about the schedule.',
        ko: '스케줄에 대한 경고 이벤트를 기록해요.',
      },
    ],
    skipRun: [
      { en: 'Do not start', ko: '실행 보류' },
      {
        en: 'Records a JobAlreadyActive Event. The run may start late, after the active Job ends.',
        ko: 'JobAlreadyActive 이벤트를 기록해요. 활성 잡이 끝나면 늦게라도 실행될 수 있어요.',
      },
    ],
    replaceJobs: [
      { en: 'Delete active Jobs', ko: '활성 잡 삭제' },
      { en: 'Deletes the Jobs that are still running.', ko: '아직 실행 중인 잡을 삭제해요.' },
    ],
    createJob: [
      { en: 'Create a Job', ko: '잡 생성' },
      {
        en: 'Creates a Job named after the scheduled time, so that the same time cannot start twice.',
        ko: '같은 시각의 잡이 두 번 실행되지 않도록 예정 시각을 이름에 넣어 잡을 만들어요.',
      },
    ],
    updateStatus: UPDATE_STATUS,
  },
  guards: {
    isActiveListUncertain: {
      label: { en: 'active list uncertain', ko: '활성 목록 불확실' },
      yes: ({ error }) =>
        error === ''
          ? {
              en: 'The API server has a newer CronJob than the cache: wait for it.',
              ko: 'API 서버의 크론잡이 캐시보다 최신이에요. 캐시가 갱신될 때까지 기다려요.',
            }
          : {
              en: `The active Jobs could not be checked: ${error}`,
              ko: `활성 잡을 확인하지 못했어요: ${error}`,
            },
      no: { en: 'The list of active Jobs is up to date.', ko: '활성 잡 목록이 최신이에요.' },
    },
    isBeingDeleted: describeDeletion({ en: 'no Job starts.', ko: '잡을 만들지 않아요.' }),
    hasUnknownTimeZone: {
      label: { en: 'time zone error', ko: '시간대 오류' },
      yes: ({ timeZone }) => ({
        en: `The time zone ${timeZone} is unknown: no Job starts.`,
        ko: `${timeZone} 시간대를 알 수 없어서 잡을 만들지 않아요.`,
      }),
      no: { en: 'The time zone is valid.', ko: '시간대가 올바른 값이에요.' },
    },
    isSuspended: {
      label: { en: 'suspended', ko: '일시 중지됨' },
      yes: {
        en: 'The CronJob is suspended: no Job starts, and running Jobs continue.',
        ko: '크론잡이 일시 중지되어 새 잡을 만들지 않아요. 실행 중인 잡은 계속돼요.',
      },
      no: { en: 'The CronJob is not suspended.', ko: '크론잡이 일시 중지 상태가 아니에요.' },
    },
    isScheduleUnusable: {
      label: { en: 'schedule error', ko: '스케줄 오류' },
      yes: ({ message }) => ({
        en: `No Job can start from this schedule: ${message}`,
        ko: `이 스케줄로는 잡을 만들 수 없어요: ${message}`,
      }),
      no: ({ schedule }) => ({
        en: `The schedule "${schedule}" is valid.`,
        ko: `"${schedule}" 스케줄은 올바른 값이에요.`,
      }),
    },
    isNothingDue: {
      label: { en: 'next run still ahead', ko: '다음 실행 대기' },
      yes: ({ job }) =>
        job === ''
          ? {
              en: 'No scheduled time is waiting to be started.',
              ko: '실행을 기다리는 예정 시각이 없어요.',
            }
          : {
              en: `${job} has already been started for this time.`,
              ko: `이 시각의 ${job} 잡은 이미 시작됐어요.`,
            },
      no: ({ due }) => ({
        en: `The run of ${due} is due.`,
        ko: `${due} 예정분을 실행할 차례예요.`,
      }),
    },
    forbidsConcurrency: {
      label: { en: 'Forbid, Job active', ko: 'Forbid, 잡 실행 중' },
      yes: ({ active }) => ({
        en: `concurrencyPolicy is Forbid, with ${active} active: do not start another Job.`,
        ko: `concurrencyPolicy가 Forbid이고 활성 잡이 ${active}개 있어서 새 잡을 만들지 않아요.`,
      }),
      no: ({ policy, active }) => ({
        en: `concurrencyPolicy is ${policy}, with ${active} active: a Job may start.`,
        ko: `concurrencyPolicy는 ${policy}, 활성 잡은 ${active}개라서 새 잡을 만들 수 있어요.`,
      }),
    },
    replacesActiveJobs: {
      label: { en: 'Replace, Job active', ko: 'Replace, 잡 실행 중' },
      yes: ({ active }) => ({
        en: `concurrencyPolicy is Replace: delete ${active} active first.`,
        ko: `concurrencyPolicy가 Replace라서 활성 잡 ${active}개를 먼저 삭제해요.`,
      }),
      no: { en: 'No active Job has to be replaced.', ko: '교체할 활성 잡이 없어요.' },
    },
    hasFailed: HAS_FAILED,
  },
};
