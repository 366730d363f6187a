/** Validation of changes to a pod's spec (pkg/apis/core/validation, ValidatePodUpdate). */

import { isSameJson } from '../../../base/kernel/json';
import type { NodeSelectorTerm, PodSpec, StatusCause, Toleration } from '../../../kube/api/types';
import { validateImageWhitespace } from './containerRules';
import {
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  requireFields,
  validateEach,
} from './fieldErrors';
import { formatInternalDiff, sortKeys, toInternal } from './goValues';
import { validateToleration } from './podRules';

/** The pod spec fields that an update may change (ValidatePodUpdate). */
const UPDATABLE_FIELDS = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

export function validatePodUpdate(spec: PodSpec, old: PodSpec): FieldErrors {
  const errors: StatusCause[] = [];
  for (const list of ['containers', 'initContainers'] as const) {
    if ((spec[list] ?? []).length !== (old[list] ?? []).length)
      return [
        ...errors,
        forbiddenField(`spec.${list}`, 'pod updates may not add or remove containers'),
      ];
    errors.push(
      ...validateEach(spec[list], `spec.${list}`, (container, at) => [
        ...requireFields(container, at, 'image'),
        ...validateImageWhitespace(container, at),
      ]),
    );
  }
  const deadlineErrors = validateDeadlineUpdate(
    spec.activeDeadlineSeconds,
    old.activeDeadlineSeconds,
  );
  errors.push(...deadlineErrors);
  if (deadlineErrors.length > 0 && spec.activeDeadlineSeconds !== undefined) return errors;
  // The scheduler has not seen a gated pod, so its choice of nodes may still be narrowed.
  const isGated = old.schedulingGates !== undefined;
  errors.push(
    ...validateTolerationUpdate(spec.tolerations, old.tolerations),
    ...validateNoNewGates(spec, old),
    ...(isGated
      ? [...validateNodeSelectorUpdate(spec, old), ...validateNodeAffinityUpdate(spec, old)]
      : NO_ERRORS),
  );
  const withOldImages = (list: 'containers' | 'initContainers') =>
    spec[list]?.map((container, i) => ({ ...container, image: old[list]?.[i]?.image }));
  const affinity = { ...spec.affinity, nodeAffinity: old.affinity?.nodeAffinity };
  const reverted = {
    ...spec,
    containers: withOldImages('containers'),
    initContainers: withOldImages('initContainers'),
    activeDeadlineSeconds: old.activeDeadlineSeconds,
    tolerations: old.tolerations,
    schedulingGates: old.schedulingGates,
    ...(isGated && { nodeSelector: old.nodeSelector }),
    ...(isGated &&
      !isSameJson(spec.affinity?.nodeAffinity, affinity.nodeAffinity) && {
        affinity: old.affinity || !isSameJson(affinity, {}) ? affinity : undefined,
      }),
  };
  if (isSameJson(reverted, old)) return errors;
  const diff = formatInternalDiff('PodSpec', old, reverted);
  return [
    ...errors,
    forbiddenField(
      'spec',
      `pod updates may not change fields other than ${UPDATABLE_FIELDS}\n${diff}`,
    ),
  ];
}

function validateDeadlineUpdate(
  current: number | undefined,
  previous: number | undefined,
): FieldErrors {
  const deadlineError = (detail: string) => [
    invalidValue('spec.activeDeadlineSeconds', current, detail),
  ];
  if (current === undefined)
    return previous === undefined
      ? NO_ERRORS
      : deadlineError('must not update from a positive integer to nil value');
  if (current < 0 || current >= 2 ** 31)
    return deadlineError('must be between 0 and 2147483647, inclusive');
  return current > (previous ?? current)
    ? deadlineError('must be less than or equal to previous value')
    : NO_ERRORS;
}

function validateNoNewGates({ schedulingGates = [] }: PodSpec, old: PodSpec): FieldErrors {
  return schedulingGates.flatMap(({ name }, i) =>
    old.schedulingGates?.some((gate) => gate.name === name)
      ? NO_ERRORS
      : forbiddenField(
          `spec.schedulingGates[${i}].name`,
          `only deletion is allowed, but found new scheduling gate '${name}'`,
        ),
  );
}

function validateNodeSelectorUpdate(
  { nodeSelector: current }: PodSpec,
  { nodeSelector = {} }: PodSpec,
): FieldErrors {
  if (Object.entries(nodeSelector).every(([key, value]) => current?.[key] === value))
    return NO_ERRORS;

  const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  return [invalidValue('spec.nodeSelector', sortKeys(current), detail)];
}

/**
 * Terms are alternatives: adding a term would widen the choice, while adding a requirement to a
 * term narrows it.
 */
function validateNodeAffinityUpdate(spec: PodSpec, old: PodSpec): FieldErrors {
  const requiredField = 'requiredDuringSchedulingIgnoredDuringExecution';
  const field = `spec.affinity.nodeAffinity.${requiredField}.nodeSelectorTerms`;
  const [current, previous = []] = [spec, old].map(
    ({ affinity }) => affinity?.nodeAffinity?.[requiredField]?.nodeSelectorTerms,
  );
  if (previous.length === 0) return NO_ERRORS;
  if (current?.length !== previous.length) {
    const detail = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    return [invalidValue(field, toInternal('NodeSelectorTerm', current), detail)];
  }
  const detail = 'only additions are allowed (no mutations or deletions)';
  return current.flatMap((term, i) =>
    isNarrowing(term, previous[i])
      ? NO_ERRORS
      : invalidValue(`${field}[${i}]`, toInternal('NodeSelectorTerm', term), detail),
  );
}

function isNarrowing(current: NodeSelectorTerm, previous: NodeSelectorTerm = {}): boolean {
  const lists = ['matchExpressions', 'matchFields'] as const;
  const isEmpty = (term: NodeSelectorTerm) => lists.every((list) => !term[list]?.length);
  // An empty term matches no node.
  if (isEmpty(previous)) return isEmpty(current);
  return lists.every((list) =>
    (previous[list] ?? []).every((requirement, i) => isSameJson(requirement, current[list]?.[i])),
  );
}

function validateTolerationUpdate(
  current: readonly Toleration[] = [],
  previous: readonly Toleration[] = [],
): FieldErrors {
  const omitSeconds = ({ tolerationSeconds: _, ...rest }: Toleration) => rest;
  const isKept = (old: Toleration) =>
    current.some((toleration) => isSameJson(omitSeconds(toleration), omitSeconds(old)));
  const detail = 'existing toleration can not be modified except its tolerationSeconds';
  return previous.every(isKept)
    ? validateEach(current, 'spec.tolerations', validateToleration)
    : [forbiddenField('spec.tolerations', detail)];
}
