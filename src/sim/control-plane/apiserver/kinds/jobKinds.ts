/** The Job and CronJob kinds (pkg/apis/batch, v1/defaults.go; pkg/registry/batch). */

import { getTimeZoneRule, parseCronSchedule } from '../../../kube/api/cron';
import type { CronJob, BatchJob as Job } from '../../../kube/api/jobs';
import { checkDnsLabel } from '../../../kube/api/nameRules';
import { formatHumanDuration, toRunMicros } from '../../../kube/api/time';
import type { Labels } from '../../../kube/api/types';
import {
  AGE_COLUMN,
  column,
  integerColumn,
  NAME_COLUMN,
  NONE_CELL,
  TEMPLATE_COLUMNS,
} from './columns';
import {
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
  validateNonNegative,
} from './fieldErrors';
import { toInternal } from './goValues';
import {
  generateSelector,
  validateGeneratedSelector,
  validateJobSpec,
  validateJobUpdate,
} from './jobRules';
import { defineTypedKind, hasSpecChanged, withEmptyStatus, withField } from './kind';
import { validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';
import { applyDeepDefaults, applyTemplateDefaults, replaceIfChanged } from './podDefaults';
import { getNameWarnings, getPodWarnings } from './podWarnings';
import {
  getWorkloadWarnings,
  validateSelectorMatchesTemplate,
  withTemplateLabels,
} from './workloadRules';

const JOB_TEMPLATE_DEFAULTS = {
  template: applyTemplateDefaults,
  podFailurePolicy: (policy: object) =>
    applyDeepDefaults(policy, {
      rules: [
        {
          onPodConditions: [
            (condition: Labels) =>
              replaceIfChanged(condition, { status: condition.status || 'True' }),
          ],
        },
      ],
    }),
};

export const jobKind = defineTypedKind<Job>({
  apiVersion: 'batch/v1',
  kind: 'Job',
  resource: 'jobs',
  isNamespaced: true,
  categories: ['all'],
  applyDefaults: (job) => {
    const { parallelism, backoffLimitPerIndex, podFailurePolicy } = job.spec;
    return applyDeepDefaults(withTemplateLabels(job), {
      spec: {
        parallelism: 1,
        ...(parallelism === undefined && { completions: 1 }),
        backoffLimit: backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
        completionMode: 'NonIndexed',
        suspend: false,
        manualSelector: false,
        podReplacementPolicy: podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
        ...JOB_TEMPLATE_DEFAULTS,
      },
    });
  },
  prepareForCreate: (job) => ({
    ...(job.spec.manualSelector ? job : generateSelector(job)),
    status: {},
  }),
  bumpsGeneration: hasSpecChanged,
  getWarnings: getWorkloadWarnings,
  validate: (job, before, release) => {
    const { selector, template, manualSelector, completionMode, completions = 0 } = job.spec;
    const { name } = job.metadata;
    const lastPodName = `${name}-${completions - 1}`;
    return [
      ...(manualSelector || selector === undefined || before
        ? NO_ERRORS
        : validateGeneratedSelector(job)),
      ...validateJobSpec(job.spec, 'spec'),
      ...errorsIf(selector === undefined, required('spec.selector')),
      ...validateLabelSelector(selector, 'spec.selector'),
      ...validateSelectorMatchesTemplate(selector, template),
      ...errorsIf(
        completionMode === 'Indexed' && completions > 0 && checkDnsLabel(lastPodName).length > 0,
        invalidValue(
          'metadata.name',
          name,
          `will not able to create pod with invalid DNS label: ${lastPodName}`,
        ),
      ),
      ...(before === null ? NO_ERRORS : validateJobUpdate(job.spec, before, release)),
    ];
  },
  fields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
  columns: [
    NAME_COLUMN,
    column<Job>('Status', ({ metadata, status: { conditions = [] } }) => {
      const trueConditions = conditions
        .filter(({ status }) => status === 'True')
        .map(({ type }) => type);
      if (metadata.deletionTimestamp !== undefined) trueConditions.push('Terminating');
      return STATUS_PRECEDENCE.find((candidate) => trueConditions.includes(candidate)) ?? 'Running';
    }),
    column<Job>(
      'Completions',
      ({ spec: { completions, parallelism = 0 }, status }) =>
        `${status.succeeded ?? 0}/${completions ?? (parallelism > 1 ? `1 of ${parallelism}` : 1)}`,
    ),
    column<Job>('Duration', ({ status: { startTime, completionTime } }, formatAge) => {
      if (!startTime) return '';
      return completionTime
        ? formatHumanDuration(toRunMicros(0, completionTime) - toRunMicros(0, startTime))
        : formatAge(startTime);
    }),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS,
  ],
});

const STATUS_PRECEDENCE = [
  'Complete',
  'Failed',
  'Terminating',
  'Suspended',
  'FailureTarget',
  'SuccessCriteriaMet',
];

const JOB_SPEC_PATH = 'spec.jobTemplate.spec';
/** Job names are 11 characters longer and must fit in a label. */
const MAX_CRON_JOB_NAME_CHARS = 52;

export const cronJobKind = defineTypedKind<CronJob>({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  resource: 'cronjobs',
  isNamespaced: true,
  shortNames: ['cj'],
  categories: ['all'],
  applyDefaults: (cronJob) =>
    applyDeepDefaults(cronJob, {
      spec: {
        concurrencyPolicy: 'Allow',
        suspend: false,
        successfulJobsHistoryLimit: 3,
        failedJobsHistoryLimit: 1,
        jobTemplate: { metadata: {}, spec: JOB_TEMPLATE_DEFAULTS },
      },
    }),
  prepareForCreate: withEmptyStatus,
  bumpsGeneration: hasSpecChanged,
  getWarnings: (cronJob, before) =>
    cronJob.metadata.generation === before?.metadata.generation
      ? []
      : [
          ...(before ? [] : getNameWarnings(cronJob)),
          ...getPodWarnings(cronJob.spec.jobTemplate.spec.template, `${JOB_SPEC_PATH}.template.`),
        ],
  validate: ({ metadata: { name }, spec }) => {
    const jobSpec = spec.jobTemplate.spec;
    return [
      ...validateSchedule(spec.schedule),
      ...validateNonNegative('spec.startingDeadlineSeconds', spec.startingDeadlineSeconds),
      ...(spec.timeZone === undefined
        ? NO_ERRORS
        : validateWith('spec.timeZone', spec.timeZone, checkTimeZone)),
      ...validateEnum('spec.concurrencyPolicy', spec.concurrencyPolicy, [
        'Allow',
        'Forbid',
        'Replace',
      ]),
      ...validateJobSpec(jobSpec, JOB_SPEC_PATH),
      ...errorsIf(
        jobSpec.selector !== undefined,
        invalidValue(
          `${JOB_SPEC_PATH}.selector`,
          toInternal('LabelSelector', jobSpec.selector),
          '`selector` will be auto-generated',
        ),
      ),
      ...validateEnum(`${JOB_SPEC_PATH}.manualSelector`, jobSpec.manualSelector || undefined, [
        'nil',
        'false',
      ]),
      ...validateNonNegative('spec.successfulJobsHistoryLimit', spec.successfulJobsHistoryLimit),
      ...validateNonNegative('spec.failedJobsHistoryLimit', spec.failedJobsHistoryLimit),
      ...errorsIf(
        name.length > MAX_CRON_JOB_NAME_CHARS,
        invalidValue(
          'metadata.name',
          name,
          `must be no more than ${MAX_CRON_JOB_NAME_CHARS} characters`,
        ),
      ),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<CronJob>('Schedule', ({ spec }) => spec.schedule),
    column<CronJob>('Timezone', ({ spec }) => spec.timeZone ?? NONE_CELL),
    {
      ...column<CronJob>('Suspend', ({ spec }) => (spec.suspend ? 'True' : 'False')),
      type: 'boolean',
    },
    integerColumn<CronJob>('Active', ({ status }) => status.active?.length),
    column<CronJob>('Last Schedule', ({ status }, formatAge) =>
      status.lastScheduleTime ? formatAge(status.lastScheduleTime) : NONE_CELL,
    ),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS.map((templateColumn) => ({
      ...templateColumn,
      ...column<CronJob>(templateColumn.name, (cronJob, ...context) =>
        templateColumn.cell(withField(cronJob, 'spec', cronJob.spec.jobTemplate.spec), ...context),
      ),
    })),
  ],
});

function validateSchedule(schedule: string): FieldErrors {
  const field = 'spec.schedule';
  if (schedule === '') return [required(field)];
  const parsed = parseCronSchedule(schedule.replace(/^(CRON_)?TZ=\S* +/, ''));
  return [
    ...(typeof parsed === 'string' ? [invalidValue(field, schedule, parsed)] : NO_ERRORS),
    ...errorsIf(
      schedule.includes('TZ'),
      invalidValue(
        field,
        schedule,
        'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
      ),
    ),
  ];
}

function checkTimeZone(name: string): string[] {
  if (name === '') return ['timeZone must be nil or non-empty string'];
  if (name === 'Local')
    return ['timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'];
  return getTimeZoneRule(name) !== undefined ? [] : [`unknown time zone ${name}`];
}
