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
  name: ['Job', '잡'],
  states: {
    getJob: READ_CACHE,
    forgetJob: [
      ['Forget the Job', '잡 기록 삭제'],
      [
        "Drops the controller's expectations and backoff for this Job.",
        '컨트롤러가 이 잡에 대해 기억하던 기대치와 백오프를 지워요.',
      ],
    ],
    claimPods: [
      ['Claim pods', '파드 확인'],
      [
        'Adopts matching pods, and sorts them into active, succeeded and failed.',
        '셀렉터에 맞는 파드를 소유하고 활성, 성공, 실패로 분류해요.',
      ],
    ],
    delayFailure: [
      ['Delay the failure', '실패 처리 지연'],
      [
        'Queues the key for the end of the backoff.',
        '백오프가 끝나는 시각에 맞춰 키를 큐에 넣어요.',
      ],
    ],
    finishJob: [
      ['End the Job', '잡 종료'],
      [
        'Deletes the active pods, and records the result once all pods are counted.',
        '활성 파드를 삭제하고, 모든 파드를 집계한 뒤 결과를 기록해요.',
      ],
    ],
    manageJob: [
      ['Compare pods', '파드 수 비교'],
      [
        'Compares the active pods with `parallelism` and the remaining `completions`.',
        '활성 파드 수를 `parallelism` 및 남은 `completions` 값과 비교해요.',
      ],
    ],
    deletePods: [
      ['Delete pods', '파드 삭제'],
      [
        'Deletes the excess pods. They do not count as failures.',
        '남는 파드를 삭제해요. 이 파드는 실패로 집계하지 않아요.',
      ],
    ],
    createPods: [
      ['Create pods', '파드 생성'],
      [
        'Creates the missing pods, each with a finalizer that keeps it until it is counted.',
        '부족한 파드를 만들어요. 집계 전에 사라지지 않도록 파이널라이저를 붙여요.',
      ],
    ],
    backOff: [
      ['Back off', '백오프'],
      [
        'Queues the key for the end of the backoff, which doubles with each failure.',
        '백오프가 끝나는 시각에 맞춰 키를 큐에 넣어요. 백오프는 실패할 때마다 2배가 돼요.',
      ],
    ],
    countPods: [
      ['Count pods', '파드 집계'],
      ['Counts the active, ready and terminating pods.', '활성, Ready, 종료 중인 파드를 집계해요.'],
    ],
    completeJob: [
      ['Mark complete', '완료 기록'],
      [
        'Counts the finished pods and adds the Complete condition.',
        '끝난 파드를 집계하고 Complete 컨디션을 추가해요.',
      ],
    ],
    updateStatus: [
      ['Update status', '상태 갱신'],
      [
        'Lists finished pods in the status, removes their finalizers, and then counts them.',
        '끝난 파드를 status에 적고, 파이널라이저를 제거한 뒤 집계해요.',
      ],
    ],
  },
  guards: {
    isManagedExternally: {
      label: ['managed elsewhere', '다른 컨트롤러 담당'],
      yes: ({ manager }) => [
        `managedBy names ${manager}: leave the Job to that controller.`,
        `이 잡은 managedBy에 적힌 ${manager} 컨트롤러가 맡아요.`,
      ],
      no: ['The built-in controller manages this Job.', '내장 컨트롤러가 이 잡을 맡아요.'],
    },
    isFinished: {
      label: ['finished', '끝남'],
      yes: ({ condition }) => [
        `The Job has the ${condition} condition: nothing is left to do.`,
        `잡에 ${condition} 컨디션이 있어서 남은 일이 없어요.`,
      ],
      no: ['The Job has not finished.', '잡이 아직 끝나지 않았어요.'],
    },
    isFailureDelayed: {
      label: ['failure delayed', '실패 처리 대기'],
      yes: ({ seconds }) => [
        `Before 1.26 the last failure has a backoff too: the Job fails in ${seconds} s.`,
        `1.26 전에는 마지막 실패에도 백오프가 적용돼요. 잡은 ${seconds}초 뒤에 실패해요.`,
      ],
      no: ["No backoff is delaying the Job's failure.", '백오프 때문에 미뤄진 실패 처리가 없어요.'],
    },
    mustEnd: {
      label: ['must end', '종료 조건 충족'],
      yes: ({ reason, failed, limit }) => [
        `The Job ends with the reason ${reason} (${failed} failed, backoffLimit ${limit}).`,
        `잡이 ${reason} 사유로 끝나요(실패 ${failed}개, backoffLimit ${limit}).`,
      ],
      no: ({ failed, limit }) => [
        `${failed} failed, backoffLimit ${limit}, and no deadline or policy ends the Job.`,
        `실패한 파드는 ${failed}개, backoffLimit은 ${limit}개이고 잡을 끝낼 기한이나 정책도 없어요.`,
      ],
    },
    awaitsExpectations: AWAITS_EXPECTATIONS,
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    hasTooManyPods: {
      label: ['too many pods', '파드 초과'],
      yes: ({ wanted, active, count }) => [
        `${wanted} wanted, ${active} active: delete ${count}.`,
        `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개예요. ${count}개를 삭제해요.`,
      ],
      no: ({ wanted, active }) => [
        `${wanted} desired, ${active} active: none is extra.`,
        `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개라서 남지 않아요.`,
      ],
    },
    canCreatePods: {
      label: ['too few pods', '파드 부족'],
      yes: ({ wanted, active, count }) => [
        `${wanted} wanted, ${active} active: create ${count}.`,
        `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개예요. ${count}개를 만들어요.`,
      ],
      no: ({ wanted, active }) => [
        `${wanted} desired, ${active} active: no pod is due now.`,
        `의도한 파드는 ${wanted}개, 활성 파드는 ${active}개이고 지금 만들 파드는 없어요.`,
      ],
    },
    isBackingOff: {
      label: ['backing off', '백오프 중'],
      yes: ({ failed, seconds }) => [
        `${failed} failed so far: the next pod starts in ${seconds} s.`,
        `지금까지 파드 ${failed}개가 실패했어요. 다음 파드는 ${seconds}초 뒤에 만들어요.`,
      ],
      no: ['No pod is waiting for a backoff.', '백오프를 기다리는 파드가 없어요.'],
    },
    isComplete: {
      label: ['complete', '완료됨'],
      yes: ({ succeeded, completions }) => [
        `${succeeded} of ${completions} succeeded, and no pod is active: the Job is complete.`,
        `${completions}개 중 ${succeeded}개가 성공했고 활성 파드가 없어요. 잡이 완료됐어요.`,
      ],
      no: ({ succeeded, completions, active }) => [
        `${succeeded} of ${completions} succeeded, ${active} active: the Job is not complete.`,
        `${completions}개 중 ${succeeded}개가 성공했고 활성 파드는 ${active}개예요. 아직 완료되지 않았어요.`,
      ],
    },
  },
};

export const cronJobTexts: ReconcileTexts<typeof cronJobChart> = {
  name: ['CronJob', '크론잡'],
  states: {
    getCronJob: READ_CACHE,
    cleanupFinishedJobs: [
      ['Clean up Jobs', '잡 정리'],
      [
        'Deletes finished Jobs beyond the history limits, and corrects the list of active Jobs.',
        '보관 한도를 넘는 끝난 잡을 삭제하고, 활성 잡 목록을 바로잡아요.',
      ],
    ],
    reportTimeZone: [
      ['Warn: time zone', '시간대 경고'],
      ['Records an UnknownTimeZone Event.', 'UnknownTimeZone 이벤트를 기록해요.'],
    ],
    nextScheduleTime: [
      ['Read the schedule', '스케줄 확인'],
      [
        'Finds the latest time that is due, and queues the key for the next one.',
        '가장 최근의 예정 시각을 찾고, 다음 예정 시각에 맞춰 키를 큐에 넣어요.',
      ],
    ],
    reportSchedule: [
      ['Warn: schedule', '스케줄 경고'],
      ['Records a warning Event about the schedule.', '스케줄에 대한 경고 이벤트를 기록해요.'],
    ],
    skipRun: [
      ['Do not start', '실행 보류'],
      [
        'Records a JobAlreadyActive Event. The run may start late, after the active Job ends.',
        'JobAlreadyActive 이벤트를 기록해요. 활성 잡이 끝나면 늦게라도 실행될 수 있어요.',
      ],
    ],
    replaceJobs: [
      ['Delete active Jobs', '활성 잡 삭제'],
      ['Deletes the Jobs that are still running.', '아직 실행 중인 잡을 삭제해요.'],
    ],
    createJob: [
      ['Create a Job', '잡 생성'],
      [
        'Creates a Job named after the scheduled time, so that the same time cannot start twice.',
        '같은 시각의 잡이 두 번 실행되지 않도록 예정 시각을 이름에 넣어 잡을 만들어요.',
      ],
    ],
    updateStatus: UPDATE_STATUS,
  },
  guards: {
    isActiveListUncertain: {
      label: ['active list uncertain', '활성 목록 불확실'],
      yes: ({ error }) =>
        error === ''
          ? [
              'The API server has a newer CronJob than the cache: wait for it.',
              'API 서버의 크론잡이 캐시보다 최신이에요. 캐시가 갱신될 때까지 기다려요.',
            ]
          : [
              `The active Jobs could not be checked: ${error}`,
              `활성 잡을 확인하지 못했어요: ${error}`,
            ],
      no: ['The list of active Jobs is up to date.', '활성 잡 목록이 최신이에요.'],
    },
    isBeingDeleted: describeDeletion(['no Job starts.', '잡을 만들지 않아요.']),
    hasUnknownTimeZone: {
      label: ['time zone error', '시간대 오류'],
      yes: ({ timeZone }) => [
        `The time zone ${timeZone} is unknown: no Job starts.`,
        `${timeZone} 시간대를 알 수 없어서 잡을 만들지 않아요.`,
      ],
      no: ['The time zone is valid.', '시간대가 올바른 값이에요.'],
    },
    isSuspended: {
      label: ['suspended', '일시 중지됨'],
      yes: [
        'The CronJob is suspended: no Job starts, and running Jobs continue.',
        '크론잡이 일시 중지되어 새 잡을 만들지 않아요. 실행 중인 잡은 계속돼요.',
      ],
      no: ['The CronJob is not suspended.', '크론잡이 일시 중지 상태가 아니에요.'],
    },
    isScheduleUnusable: {
      label: ['schedule error', '스케줄 오류'],
      yes: ({ message }) => [
        `No Job can start from this schedule: ${message}`,
        `이 스케줄로는 잡을 만들 수 없어요: ${message}`,
      ],
      no: ({ schedule }) => [
        `The schedule "${schedule}" is valid.`,
        `"${schedule}" 스케줄은 올바른 값이에요.`,
      ],
    },
    isNothingDue: {
      label: ['next run still ahead', '다음 실행 대기'],
      yes: ({ job }) =>
        job === ''
          ? ['No scheduled time is waiting to be started.', '실행을 기다리는 예정 시각이 없어요.']
          : [
              `${job} has already been started for this time.`,
              `이 시각의 ${job} 잡은 이미 시작됐어요.`,
            ],
      no: ({ due }) => [`The run of ${due} is due.`, `${due} 예정분을 실행할 차례예요.`],
    },
    forbidsConcurrency: {
      label: ['Forbid, Job active', 'Forbid, 잡 실행 중'],
      yes: ({ active }) => [
        `concurrencyPolicy is Forbid, with ${active} active: do not start another Job.`,
        `concurrencyPolicy가 Forbid이고 활성 잡이 ${active}개 있어서 새 잡을 만들지 않아요.`,
      ],
      no: ({ policy, active }) => [
        `concurrencyPolicy is ${policy}, with ${active} active: a Job may start.`,
        `concurrencyPolicy는 ${policy}, 활성 잡은 ${active}개라서 새 잡을 만들 수 있어요.`,
      ],
    },
    replacesActiveJobs: {
      label: ['Replace, Job active', 'Replace, 잡 실행 중'],
      yes: ({ active }) => [
        `concurrencyPolicy is Replace: delete ${active} active first.`,
        `concurrencyPolicy가 Replace라서 활성 잡 ${active}개를 먼저 삭제해요.`,
      ],
      no: ['No active Job has to be replaced.', '교체할 활성 잡이 없어요.'],
    },
    hasFailed: HAS_FAILED,
  },
};
