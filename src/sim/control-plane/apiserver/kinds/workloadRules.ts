import { selectorMatches, toRequirements } from '../../../kube/api/labelSelectors';
import type {
  KubeObject,
  LabelSelector,
  PodTemplate,
  ReplicaSet,
  StatusCause,
} from '../../../kube/api/types';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
  validateNonNegative,
} from './fieldErrors';
import { getCollection, toInternal } from './goValues';
import { validateLabelSelector } from './placementRules';
import { validatePodTemplate } from './podRules';
import { getNameWarnings, getPodWarnings } from './podWarnings';

/** Validation and defaults shared by workload kinds (pkg/apis/apps/validation/validation.go). */
interface WorkloadSpec {
  readonly replicas: number;
  readonly minReadySeconds?: number;
  readonly selector: LabelSelector;
  readonly template: PodTemplate;
}

export function validateWorkloadSpec(
  { replicas, minReadySeconds, selector, template }: WorkloadSpec,
  kind: 'Deployment' | 'ReplicaSet',
): FieldErrors {
  const readyErrors = validateNonNegative('spec.minReadySeconds', minReadySeconds);
  return [
    ...validateNonNegative('spec.replicas', replicas),
    ...(kind === 'ReplicaSet' ? readyErrors : NO_ERRORS),
    ...validateWorkloadSelector(selector, 'deployment'),
    ...(isMalformedSelector(selector)
      ? [
          invalidValue(
            'spec.selector',
            toInternal('LabelSelector', selector),
            'invalid label selector',
          ),
        ]
      : [
          ...validateSelectorMatchesTemplate(selector, template),
          ...validatePodTemplate(template, 'spec.template'),
          ...validateLongRunningTemplate(template, 'ReplicaSet'),
        ]),
    ...(kind === 'Deployment' ? readyErrors : NO_ERRORS),
  ];
}

/**
 * Warnings are repeated for each new generation (apps/deployment/strategy.go, WarningsOnUpdate).
 */
export function getWorkloadWarnings(
  object: KubeObject,
  before: KubeObject | null,
): readonly string[] {
  return object.metadata.generation === before?.metadata.generation
    ? []
    : [
        ...(before || object.kind === 'DaemonSet' ? [] : getNameWarnings(object)),
        ...getPodWarnings((object as ReplicaSet).spec.template, 'spec.template.'),
      ];
}

export function isMalformedSelector(selector: LabelSelector | undefined): boolean {
  return validateLabelSelector(selector, '').length > 0;
}

export function isEmptySelector(selector: LabelSelector | undefined): boolean {
  return selector !== undefined && toRequirements(selector).length === 0;
}

export function validateWorkloadSelector(
  selector: LabelSelector | undefined,
  workloadName: string,
): FieldErrors {
  const field = 'spec.selector';
  if (selector === undefined) return [required(field)];
  return isEmptySelector(selector)
    ? [invalidValue(field, selector, `empty selector is invalid for ${workloadName}`)]
    : validateLabelSelector(selector, field);
}

export function validateSelectorMatchesTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplate,
): FieldErrors {
  return selectorMatches(selector, template.metadata?.labels) || isMalformedSelector(selector)
    ? NO_ERRORS
    : [templateMismatchError(template)];
}

export function templateMismatchError({ metadata }: PodTemplate): StatusCause {
  return invalidValue(
    'spec.template.metadata.labels',
    getCollection(metadata, 'labels'),
    '`selector` does not match template `labels`',
  );
}

/** Pods that a controller keeps running must always restart and have no deadline. */
export function validateLongRunningTemplate({ spec }: PodTemplate, kind: string): FieldErrors {
  const field = 'spec.template.spec';
  return [
    ...validateEnum(`${field}.restartPolicy`, spec.restartPolicy, ['Always']),
    ...errorsIf(
      spec.activeDeadlineSeconds !== undefined,
      forbiddenField(
        `${field}.activeDeadlineSeconds`,
        `activeDeadlineSeconds in ${kind} is not Supported`,
      ),
    ),
  ];
}

/** Jobs and ReplicationControllers without labels take those of their pod template. */
export function withTemplateLabels<
  O extends KubeObject & { readonly spec: Pick<WorkloadSpec, 'template'> },
>(object: O): O {
  const { metadata, spec } = object;
  const labels = spec.template?.metadata?.labels;
  return metadata.labels || !labels ? object : { ...object, metadata: { ...metadata, labels } };
}
