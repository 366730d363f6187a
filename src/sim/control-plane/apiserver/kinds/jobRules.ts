/**
 * Generates a Job's selector, and validates its spec and updates to it
 * (pkg/apis/batch/validation).
 */

import { isSameJson } from '../../../base/kernel/json';
import type { FailureRule, BatchJob as Job, JobSpec } from '../../../kube/api/jobs';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import { checkQualifiedName } from '../../../kube/api/nameRules';
import { isFeatureEnabled, type Release } from '../../../kube/api/release';
import type { FeatureGate } from '../../../kube/api/releaseChanges';
import type { Container, Labels, PodTemplate } from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  validateEach,
  validateEnum,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { sortKeys, toInternal } from './goValues';
import { validateDomainPrefixedPath, validateWith } from './metadataRules';
import { applyDeepDefaults } from './podDefaults';
import { validatePodTemplate } from './podRules';
import { isMalformedSelector, withTemplateLabels } from './workloadRules';

const NON_NEGATIVE_FIELDS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

const CONTROLLER_UID_LABEL = 'batch.kubernetes.io/controller-uid';

function getGeneratedLabels({ metadata: { name, uid } }: Job) {
  return {
    'controller-uid': uid,
    'job-name': name,
    [CONTROLLER_UID_LABEL]: uid,
    'batch.kubernetes.io/job-name': name,
  };
}

/** Selecting by UID ensures that no two Jobs count the same pod (strategy.go). */
export function generateSelector(job: Job): Job {
  const { metadata, spec } = job;
  const generated = applyDeepDefaults(job, {
    spec: {
      selector: { matchLabels: { [CONTROLLER_UID_LABEL]: metadata.uid } },
      template: { metadata: { labels: getGeneratedLabels(job) } },
    },
  });
  // In Go, labels defaulted from the template are the same map, so they gain the generated labels
  // too.
  const { labels, ...unlabeled } = metadata;
  return labels === spec.template.metadata?.labels
    ? withTemplateLabels({ ...generated, metadata: unlabeled })
    : generated;
}

/** A Job whose template had no labels gets the generated ones only after it is validated. */
export function withoutLateLabels(job: Job): Job['metadata'] {
  const { labels, ...rest } = job.metadata;
  return isSameJson(labels, getGeneratedLabels(job)) ? rest : job.metadata;
}

export function validateGeneratedSelector(job: Job): FieldErrors {
  const { selector, template } = job.spec;
  const labels = template.metadata?.labels ?? {};
  return [
    ...Object.entries(getGeneratedLabels(job))
      .filter(([key, value]) => labels[key] !== value)
      .map(([key, value]) => {
        const [field, detail] = [`spec.template.metadata.labels[${key}]`, `must be '${value}'`];
        return key in labels
          ? invalidValue(field, sortKeys(labels), detail)
          : required(field, detail);
      }),
    ...errorsIf(
      !selectorMatches(selector, getGeneratedLabels(job)) && !isMalformedSelector(selector),
      invalidValue(
        'spec.selector',
        toInternal('LabelSelector', selector),
        '`selector` not auto-generated',
      ),
    ),
  ];
}

export function validateJobSpec(spec: JobSpec, field: string): FieldErrors {
  const { podFailurePolicy, managedBy, template } = spec;
  const { restartPolicy } = template.spec;
  const restartField = `${field}.template.spec.restartPolicy`;
  return [
    ...NON_NEGATIVE_FIELDS.flatMap((name) => validateNonNegative(`${field}.${name}`, spec[name])),
    ...errorsIf(
      spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined,
      required(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'),
    ),
    ...(managedBy === undefined
      ? NO_ERRORS
      : validateDomainPrefixedPath(`${field}.managedBy`, managedBy)),
    ...errorsIf((managedBy ?? '').length > 63, tooLongError(`${field}.managedBy`, 63)),
    ...validateEnum(`${field}.completionMode`, spec.completionMode, ['NonIndexed', 'Indexed']),
    ...validateIndexedFields(spec, field),
    ...validateEach(podFailurePolicy?.rules, `${field}.podFailurePolicy.rules`, (rule, at) =>
      validateFailureRule(rule, at, spec),
    ),
    ...validateSuccessPolicy(spec, `${field}.successPolicy`),
    ...validateEnum(
      `${field}.podReplacementPolicy`,
      spec.podReplacementPolicy,
      podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'],
    ),
    ...validatePodTemplate(template, `${field}.template`),
    // `Always` is the default, so it is reported as a missing value.
    ...(restartPolicy === 'Always'
      ? [required(restartField, 'valid values: "OnFailure", "Never"')]
      : validateEnum(restartField, restartPolicy, ['OnFailure', 'Never'])),
    ...errorsIf(
      podFailurePolicy !== undefined && restartPolicy === 'OnFailure',
      invalidValue(
        restartField,
        restartPolicy,
        'only "Never" is supported when podFailurePolicy is specified',
      ),
    ),
  ];
}

const REQUIRES_INDEXED = 'requires indexed completion mode';
/** maxParallelismForIndexedJob. */
const MAX_INDEXED_PARALLELISM = 100_000;

function validateIndexedFields(spec: JobSpec, field: string): FieldErrors {
  const { completionMode, completions, parallelism = 0, maxFailedIndexes } = spec;
  if (completionMode !== 'Indexed')
    return (['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
      .filter(
        (name) => spec[name] !== undefined && (completionMode ?? 'NonIndexed') === 'NonIndexed',
      )
      .map((name) => invalidValue(`${field}.${name}`, spec[name], REQUIRES_INDEXED));
  const condition = 'when completion mode is Indexed';
  return [
    ...errorsIf(completions === undefined, required(`${field}.completions`, condition)),
    ...errorsIf(
      parallelism > MAX_INDEXED_PARALLELISM,
      invalidValue(
        `${field}.parallelism`,
        parallelism,
        `must be less than or equal to ${MAX_INDEXED_PARALLELISM} ${condition}`,
      ),
    ),
    ...errorsIf(
      Number(maxFailedIndexes) > Number(completions),
      invalidValue(
        `${field}.maxFailedIndexes`,
        maxFailedIndexes,
        'must be less than or equal to completions',
      ),
    ),
    ...errorsIf(
      Number(maxFailedIndexes) > MAX_INDEXED_PARALLELISM,
      invalidValue(
        `${field}.maxFailedIndexes`,
        maxFailedIndexes,
        `must be less than or equal to ${MAX_INDEXED_PARALLELISM}`,
      ),
    ),
    ...(Number(completions) > MAX_INDEXED_PARALLELISM && spec.backoffLimitPerIndex !== undefined
      ? validateLargeIndexedJob(spec, field)
      : NO_ERRORS),
  ];
}

/** The lists of indexes in the status must stay small enough for etcd. */
function validateLargeIndexedJob(spec: JobSpec, field: string): FieldErrors {
  const condition = `completions are above ${MAX_INDEXED_PARALLELISM} and used with backoff limit per index`;
  return [
    ...errorsIf(
      spec.maxFailedIndexes === undefined,
      required(
        `${field}.maxFailedIndexes`,
        `must be specified when completions is above ${MAX_INDEXED_PARALLELISM}`,
      ),
    ),
    ...(['parallelism', 'maxFailedIndexes'] as const)
      .filter((name) => Number(spec[name]) > 10_000)
      .map((name) =>
        invalidValue(
          `${field}.${name}`,
          spec[name],
          `must be less than or equal to 10000 when ${condition}`,
        ),
      ),
  ];
}

function validateSuccessPolicy(
  { successPolicy, completionMode, completions = 0 }: JobSpec,
  policyField: string,
): FieldErrors {
  if (successPolicy === undefined) return NO_ERRORS;
  if (completionMode !== 'Indexed')
    return [
      invalidValue(policyField, toInternal('batch.SuccessPolicy', successPolicy), REQUIRES_INDEXED),
    ];
  const field = `${policyField}.rules`;
  if (!successPolicy.rules?.length)
    return [
      required(field, 'at least one rules must be specified when the successPolicy is specified'),
    ];
  return validateEach(
    successPolicy.rules,
    field,
    ({ succeededCount: count, succeededIndexes: text }, at) => {
      const indexCount = text ? countIndexes(text, completions) : 0;
      const validateAtMost = (max: number, limitName: string) =>
        errorsIf(
          Number(count) > max,
          invalidValue(
            `${at}.succeededCount`,
            count,
            `must be less than or equal to ${max} (the number of ${limitName})`,
          ),
        );
      return [
        ...errorsIf(
          (count ?? text) === undefined,
          required(at, 'at least one of succeededCount or succeededIndexes must be specified'),
        ),
        ...errorsIf(
          typeof indexCount === 'string',
          invalidValue(
            `${at}.succeededIndexes`,
            text,
            `error parsing succeededIndexes: ${indexCount}`,
          ),
        ),
        ...validateNonNegative(`${at}.succeededCount`, count),
        ...validateAtMost(completions, 'specified completions'),
        ...(text === undefined
          ? NO_ERRORS
          : validateAtMost(
              Number(indexCount) || 0,
              'indexes in the specified succeededIndexes field',
            )),
      ];
    },
  );
}

/** Returns the number of indexes in a list such as `0,2-5`, or an error message. */
export function countIndexes(text: string, completions: number): number | string {
  let [count, last] = [0, -1];
  for (const part of text.split(',')) {
    const ends = part.split('-');
    if (ends.length > 2)
      return `the fragment "${part}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const end of ends) {
      const index = Number(end);
      if (!/^\d+$/.test(end)) return `cannot convert string to integer for index: "${end}"`;
      if (index >= completions) return `too large index: "${end}"`;
      if (index <= last) return `non-increasing order, previous: ${last}, current: ${index}`;
      last = index;
    }
    count += last - Number(ends[0]) + 1;
  }
  return count;
}

/** Requires one of the supported values, and lists them for an empty value too. */
function validateListedEnum(
  field: string,
  value: string,
  supported: readonly string[],
): FieldErrors {
  return value === ''
    ? [required(field, `valid values: ["${supported.join('" "')}"]`)]
    : validateEnum(field, value, supported);
}

function validateFailureRule(
  { action, onExitCodes, onPodConditions }: FailureRule,
  field: string,
  spec: JobSpec,
): FieldErrors {
  const detail = onExitCodes
    ? 'specifying both OnExitCodes and OnPodConditions is not supported'
    : 'specifying one of OnExitCodes and OnPodConditions is required';
  return [
    ...validateListedEnum(`${field}.action`, action, ['Count', 'FailIndex', 'FailJob', 'Ignore']),
    ...errorsIf(
      action === 'FailIndex' && spec.backoffLimitPerIndex === undefined,
      invalidValue(`${field}.action`, action, 'requires the backoffLimitPerIndex to be set'),
    ),
    ...(onExitCodes
      ? validateOnExitCodes(onExitCodes, `${field}.onExitCodes`, spec.template)
      : NO_ERRORS),
    ...validateEach(onPodConditions, `${field}.onPodConditions`, ({ type, status }, at) => [
      ...validateWith(`${at}.type`, type, checkQualifiedName),
      ...validateListedEnum(`${at}.status`, status, ['False', 'True', 'Unknown']),
    ]),
    ...errorsIf(!onExitCodes === !onPodConditions, {
      reason: 'FieldValueInvalid',
      message: `Invalid value: ${detail}`,
      field,
    }),
  ];
}

function validateOnExitCodes(
  { containerName, operator, values: sent }: NonNullable<FailureRule['onExitCodes']>,
  field: string,
  { spec }: PodTemplate,
): FieldErrors {
  const names = [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name);
  // Decoding leaves a missing list out, because the error shows it as null.
  const [values, valuesField] = [sent ?? [], `${field}.values`];
  return [
    ...validateListedEnum(`${field}.operator`, operator, ['In', 'NotIn']),
    ...errorsIf(
      containerName !== undefined && !names.includes(containerName),
      invalidValue(
        `${field}.containerName`,
        containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    ),
    ...errorsIf(
      values.length === 0,
      invalidValue(valuesField, sent ?? null, 'at least one value is required'),
    ),
    ...validateEach(values, valuesField, (code, at, i) => [
      ...errorsIf(
        operator === 'In' && code === 0,
        invalidValue(at, code, 'must not be 0 for the In operator'),
      ),
      ...errorsIf(values.indexOf(code) < i, duplicate(at, code)),
    ]),
    ...errorsIf(
      values.some((code, i) => code < (values[i - 1] ?? code)),
      invalidValue(valuesField, values, 'must be ordered'),
    ),
  ];
}

const POLICY_TYPES: Labels = {
  podFailurePolicy: 'batch.PodFailurePolicy',
  successPolicy: 'batch.SuccessPolicy',
};
const IMMUTABLE_FIELDS = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

export function validateJobUpdate(spec: JobSpec, before: Job, release?: Release): FieldErrors {
  const old = before.spec;
  const { completions } = spec;
  return [
    ...(spec.completionMode === 'Indexed'
      ? errorsIf(
          completions !== undefined &&
            completions !== old.completions &&
            completions !== spec.parallelism,
          invalidValue(
            'spec.completions',
            completions,
            'can only be modified in tandem with spec.parallelism',
          ),
        )
      : validateImmutable('spec.completions', completions, old.completions)),
    ...validateImmutable('spec.selector', spec.selector, old.selector, 'LabelSelector'),
    ...validateTemplateUpdate(spec.template, before, release),
    ...IMMUTABLE_FIELDS.flatMap((name) =>
      validateImmutable(`spec.${name}`, spec[name], old[name], POLICY_TYPES[name]),
    ),
  ];
}

/**
 * A queue controller may change the placement and the resources of a suspended Job
 * (registry/batch/job/strategy.go, validationOptionsForJob).
 */
function validateTemplateUpdate(
  template: PodTemplate,
  { spec: old, status }: Job,
  release: Release | undefined,
): FieldErrors {
  const isGateOn = (gate: FeatureGate) => release !== undefined && isFeatureEnabled(release, gate);
  const hasSuspendedCondition = status.conditions?.some(
    (condition) => condition.type === 'Suspended' && condition.status === 'True',
  );
  const isIdle = old.suspend && (!status.startTime || hasSuspendedCondition) && !status.active;
  const canMove = isGateOn('MutableSchedulingDirectivesForSuspendedJobs')
    ? isIdle
    : old.suspend && !status.startTime;
  const canResize = isIdle && isGateOn('MutablePodResourcesForSuspendedJobs');
  const getImmutablePart = (whole: PodTemplate) => {
    const part = canMove ? omitSchedulingFields(whole) : whole;
    return canResize ? omitContainerResources(part) : part;
  };
  if (isSameJson(getImmutablePart(template), getImmutablePart(old.template))) return NO_ERRORS;
  const [field, value] = canResize
    ? ['spec.template.spec', toInternal('PodSpec', template.spec)]
    : ['spec.template', toInternal('PodTemplateSpec', template)];
  return [invalidValue(field, value, 'field is immutable')];
}

/** Also omits the metadata, which validatePodResourceUpdatesOnly does not compare. */
function omitContainerResources({ spec }: PodTemplate): PodTemplate {
  const strip = (list: readonly Container[] = []) => list.map(({ resources: _, ...rest }) => rest);
  const { containers, initContainers } = spec;
  return {
    spec: { ...spec, containers: strip(containers), initContainers: strip(initContainers) },
  };
}

function omitSchedulingFields({ spec }: PodTemplate): PodTemplate {
  const { nodeSelector, tolerations, schedulingGates, ...rest } = spec;
  const { nodeAffinity, ...affinity } = spec.affinity ?? {};
  return { spec: { ...rest, affinity } };
}
