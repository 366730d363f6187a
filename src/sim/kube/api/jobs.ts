/** Types and condition helpers for Jobs and CronJobs. */

import type { Condition, KubeObject, LabelSelector, ObjectReference, PodTemplate } from './types';

/** A batch/v1 Job. */
export interface BatchJob extends KubeObject {
  readonly spec: JobSpec;
  readonly status: JobStatus;
}
export interface JobSpec {
  readonly template: PodTemplate;
  readonly selector: LabelSelector;
  readonly manualSelector?: boolean;
  readonly parallelism?: number;
  readonly completions?: number;
  readonly completionMode?: string;
  readonly activeDeadlineSeconds?: number;
  readonly ttlSecondsAfterFinished?: number;
  readonly backoffLimit?: number;
  readonly backoffLimitPerIndex?: number;
  readonly maxFailedIndexes?: number;
  readonly suspend?: boolean;
  readonly managedBy?: string;
  readonly podReplacementPolicy?: string;
  readonly podFailurePolicy?: { readonly rules: readonly FailureRule[] };
  readonly successPolicy?: {
    readonly rules?: readonly {
      readonly succeededIndexes?: string;
      readonly succeededCount?: number;
    }[];
  };
}
export interface FailureRule {
  readonly action: string;
  readonly onExitCodes?: {
    readonly containerName?: string;
    readonly operator: string;
    readonly values: readonly number[];
  };
  readonly onPodConditions?: readonly { readonly type: string; readonly status: string }[];
}
export interface JobStatus {
  readonly active?: number;
  readonly ready?: number;
  readonly terminating?: number;
  readonly succeeded?: number;
  readonly failed?: number;
  /** UIDs of finished pods that are not yet counted in `succeeded` or `failed`. */
  readonly uncountedTerminatedPods?: {
    readonly succeeded?: readonly string[];
    readonly failed?: readonly string[];
  };
  /** For example `0,2-5`. */
  readonly completedIndexes?: string;
  readonly failedIndexes?: string;
  readonly startTime?: string;
  readonly completionTime?: string;
  readonly conditions?: readonly (Condition & { readonly lastProbeTime?: string })[];
}

/** Returns the first true condition of one of the given types. */
export function findJobCondition(
  { status }: BatchJob,
  ...types: readonly string[]
): Condition | null {
  return (
    status.conditions?.find(
      (condition) => condition.status === 'True' && types.includes(condition.type),
    ) ?? null
  );
}

/** Returns null if the Job has not finished. */
export function getJobFinishedCondition(job: BatchJob): Condition | null {
  return findJobCondition(job, 'Complete', 'Failed');
}

export interface CronJob extends KubeObject {
  readonly spec: {
    readonly schedule: string;
    readonly timeZone?: string;
    readonly suspend?: boolean;
    readonly concurrencyPolicy: string;
    readonly startingDeadlineSeconds?: number;
    readonly successfulJobsHistoryLimit?: number;
    readonly failedJobsHistoryLimit?: number;
    readonly jobTemplate: {
      readonly metadata?: Pick<KubeObject['metadata'], 'labels' | 'annotations'>;
      readonly spec: JobSpec;
    };
  };
  readonly status: {
    readonly active?: readonly ObjectReference[];
    readonly lastScheduleTime?: string;
    readonly lastSuccessfulTime?: string;
  };
}
