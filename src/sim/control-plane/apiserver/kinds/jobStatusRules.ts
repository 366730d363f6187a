/** Validation of a Job's status (pkg/apis/batch/validation, ValidateJobStatusUpdate). */

import { isSameJson } from '../../../base/kernel/json';
import { isConditionTrue } from '../../../kube/api/conditions';
import type { BatchJob } from '../../../kube/api/jobs';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { toInternal } from './goValues';
import { countIndexes } from './jobRules';

export function validateJobStatus(job: BatchJob, before: BatchJob): FieldErrors {
  const { status } = job;
  const uncounted = status.uncountedTerminatedPods;
  const seen = new Set<string>();
  return [
    ...(['active', 'succeeded', 'failed', 'ready', 'terminating'] as const).flatMap((name) =>
      validateNonNegative(`status.${name}`, status[name]),
    ),
    ...(['succeeded', 'failed'] as const).flatMap((name) =>
      validateEach(uncounted?.[name], `status.uncountedTerminatedPods.${name}`, (uid, at) => {
        const isSeen = seen.has(uid);
        seen.add(uid);
        return uid === ''
          ? [invalidValue(at, uid, 'must not be empty')]
          : errorsIf(isSeen, duplicate(at, uid));
      }),
    ),
    ...validateOutcome(job, before),
    ...validateProgress(job, before),
  ];
}

function validateOutcome(job: BatchJob, before: BatchJob): FieldErrors {
  const { status, spec } = job;
  const {
    startTime,
    completionTime,
    active = 0,
    ready = 0,
    terminating = 0,
    uncountedTerminatedPods: uncounted,
  } = status;
  const [isComplete, isFailed, isFailing, isSucceeding] = [
    'Complete',
    'Failed',
    'FailureTarget',
    'SuccessCriteriaMet',
  ].map((type) => isConditionTrue(job.status.conditions, type));
  const isFinished = isComplete || isFailed;
  const rejectConditions = (condition: unknown, detail: string) =>
    errorsIf(condition, invalidField('status.conditions', `cannot set ${detail}`));
  const reject = (condition: unknown, name: keyof typeof status, detail: string) =>
    errorsIf(condition, invalidValue(`status.${name}`, status[name], detail));
  // A mistake that is already stored does not block other updates.
  const hasChanged = (name: keyof typeof status) => !isSameJson(status[name], before.status[name]);
  return [
    ...rejectConditions(isComplete && isFailed, 'Complete=True and Failed=true conditions'),
    ...rejectConditions(isComplete && isFailing, 'Complete=True and FailureTarget=true conditions'),
    ...reject(
      completionTime && !isComplete,
      'completionTime',
      'cannot set completionTime when there is no Complete=True condition',
    ),
    ...errorsIf(
      !completionTime && isComplete,
      required('status.completionTime', 'completionTime is required for Complete jobs'),
    ),
    ...reject(
      startTime && completionTime && completionTime < startTime,
      'completionTime',
      'must be equal to or after `startTime`',
    ),
    ...rejectConditions(
      isFailed && !isFailing && hasChanged('conditions'),
      'Failed=True condition without the FailureTarget=true condition',
    ),
    ...rejectConditions(
      isComplete && !isSucceeding && hasChanged('conditions'),
      'Complete=True condition without the SuccessCriteriaMet=true condition',
    ),
    ...reject(isFinished && active > 0, 'active', 'active>0 is invalid for finished job'),
    ...errorsIf(
      isFinished && !startTime && !(spec.suspend && spec.completions === 0),
      required('status.startTime', 'startTime is required for finished job'),
    ),
    ...errorsIf(
      isFinished && (uncounted?.failed || uncounted?.succeeded),
      invalidValue(
        'status.uncountedTerminatedPods',
        toInternal('batch.UncountedTerminatedPods', uncounted),
        'must be empty for finished job',
      ),
    ),
    ...(['completedIndexes', 'failedIndexes'] as const).flatMap((name) => {
      const isTracked = name === 'completedIndexes' || spec.backoffLimitPerIndex !== undefined;
      const count =
        status[name] && hasChanged(name) && isTracked
          ? countIndexes(status[name], spec.completions ?? 0)
          : 0;
      return reject(typeof count === 'string', name, `error parsing ${name}: ${count}`);
    }),
    ...reject(
      status.completedIndexes && spec.completionMode !== 'Indexed',
      'completedIndexes',
      'cannot set non-empty completedIndexes when non-indexed completion mode',
    ),
    ...reject(
      status.failedIndexes !== undefined && spec.backoffLimitPerIndex === undefined,
      'failedIndexes',
      'cannot set non-null failedIndexes when backoffLimitPerIndex is null',
    ),
    ...reject(
      isFinished && terminating > 0,
      'terminating',
      'terminating>0 is invalid for finished job',
    ),
    ...reject(
      ready > active && (hasChanged('ready') || hasChanged('active')) && status.ready !== undefined,
      'ready',
      'cannot set more ready pods than active',
    ),
    ...rejectConditions(
      isSucceeding && isFailed,
      'SuccessCriteriaMet=True and Failed=true conditions',
    ),
    ...rejectConditions(
      isSucceeding && isFailing,
      'SuccessCriteriaMet=True and FailureTarget=true conditions',
    ),
  ];
}

function validateProgress(job: BatchJob, before: BatchJob): FieldErrors {
  const [{ status, spec }, { status: old }] = [job, before];
  const validateKept = (type: string, adjective: string) =>
    errorsIf(
      isConditionTrue(before.status.conditions, type) &&
        !isConditionTrue(job.status.conditions, type),
      invalidField('status.conditions', `cannot disable the ${adjective}${type}=True condition`),
    );
  // Scaling down an elastic Indexed Job forgets the successes of the removed indexes.
  const isElastic = spec.completionMode === 'Indexed' && spec.completions === spec.parallelism;
  return [
    ...['Failed', 'Complete', 'FailureTarget'].flatMap((type) => validateKept(type, 'terminal ')),
    ...(isElastic ? (['failed'] as const) : (['failed', 'succeeded'] as const)).flatMap((name) =>
      errorsIf(
        (status[name] ?? 0) < (old[name] ?? 0),
        invalidValue(`status.${name}`, status[name] ?? 0, `cannot decrease the ${name} counter`),
      ),
    ),
    ...(status.completionTime && old.completionTime
      ? validateImmutable('status.completionTime', status.completionTime, old.completionTime)
      : NO_ERRORS),
    ...errorsIf(
      old.startTime && old.startTime !== status.startTime && !spec.suspend,
      required('status.startTime', 'startTime cannot be removed for unsuspended job'),
    ),
    ...validateKept('SuccessCriteriaMet', ''),
  ];
}
