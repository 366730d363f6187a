/**
 * Validation of selectors, affinity and topology spread constraints
 * (pkg/apis/core/validation/validation.go).
 */

import type {
  Affinity,
  LabelSelector,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
  TopologySpreadConstraint,
} from '../../kube/types';
import {
  duplicate,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
} from './fieldErrors';
import {
  checkDnsLabel,
  checkLabelValue,
  checkQualifiedName,
  validateLabels,
  validateWith,
} from './metadataRules';

export function validateAffinity(
  { nodeAffinity, podAffinity, podAntiAffinity }: Affinity = {},
  field: string,
): FieldErrors {
  const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
  const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
  const validatePodAffinity = (affinity: PodAffinity | undefined, name: string): FieldErrors => {
    const { [REQUIRED]: requiredTerms = [], [PREFERRED]: preferredTerms = [] } = affinity ?? {};
    const at = `${field}.${name}`;
    return [
      ...requiredTerms.flatMap((term, i) =>
        validatePodAffinityTerm(term, `${at}.${REQUIRED}[${i}]`),
      ),
      ...preferredTerms.flatMap(({ weight, podAffinityTerm }, i) => [
        ...validateWeight(weight, `${at}.${PREFERRED}[${i}].weight`),
        ...validatePodAffinityTerm(podAffinityTerm, `${at}.${PREFERRED}[${i}].podAffinityTerm`),
      ]),
    ];
  };
  return [
    ...validateNodeSelector(nodeAffinity?.[REQUIRED], `${field}.nodeAffinity.${REQUIRED}`),
    ...(nodeAffinity?.[PREFERRED] ?? []).flatMap(({ weight, preference }, i) => {
      const at = `${field}.nodeAffinity.${PREFERRED}[${i}]`;
      return [
        ...validateWeight(weight, `${at}.weight`),
        ...validateNodeSelectorTerm(preference, `${at}.preference`),
      ];
    }),
    ...validatePodAffinity(podAffinity, 'podAffinity'),
    ...validatePodAffinity(podAntiAffinity, 'podAntiAffinity'),
  ];
}

export function validateNodeSelector(
  selector: { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] } | undefined,
  field: string,
): FieldErrors {
  const [terms, at] = [selector?.nodeSelectorTerms, `${field}.nodeSelectorTerms`];
  if (terms?.length === 0) return [required(at, 'must have at least one node selector term')];
  return (terms ?? []).flatMap((term, i) => validateNodeSelectorTerm(term, `${at}[${i}]`));
}

function validateWeight(weight: number, field: string): FieldErrors {
  return weight >= 1 && weight <= 100
    ? NO_ERRORS
    : [invalidValue(field, weight, 'must be in the range 1-100')];
}

function validatePodAffinityTerm(term: PodAffinityTerm, field: string): FieldErrors {
  const { topologyKey, namespaces = [] } = term;
  const at = `${field}.topologyKey`;
  return [
    ...validateLabelSelector(term.labelSelector, `${field}.labelSelector`),
    ...validateLabelSelector(term.namespaceSelector, `${field}.namespaceSelector`),
    ...namespaces.flatMap((name) => validateWith(`${field}.namespace`, name, checkDnsLabel)),
    ...validateMatchLabelKeys(term, field),
    ...(topologyKey === '' ? [required(at, 'can not be empty')] : NO_ERRORS),
    ...validateWith(at, topologyKey, checkQualifiedName),
  ];
}

function validateMatchLabelKeys(term: PodAffinityTerm, field: string): FieldErrors {
  return (['matchLabelKeys', 'mismatchLabelKeys'] as const).flatMap((name) =>
    term[name] !== undefined && term.labelSelector === undefined
      ? [forbiddenField(`${field}.${name}`, 'must not be specified when labelSelector is not set')]
      : (term[name] ?? []).flatMap((key, i) =>
          validateWith(`${field}.${name}[${i}]`, key, checkQualifiedName),
        ),
  );
}

/** apimachinery apis/meta/v1/validation, ValidateLabelSelector. */
export function validateLabelSelector(
  { matchLabels, matchExpressions = [] }: LabelSelector = {},
  field: string,
): FieldErrors {
  return [
    ...validateLabels(`${field}.matchLabels`, matchLabels),
    ...matchExpressions.flatMap((requirement, i) => {
      const at = `${field}.matchExpressions[${i}]`;
      const { operator, values = [] } = requirement;
      return [
        // Only node selectors support numeric operators.
        ...(operator === 'Gt' || operator === 'Lt'
          ? invalidOperator(operator, at)
          : validateRequirement(requirement, at)),
        ...values.flatMap((value, j) => validateWith(`${at}.values[${j}]`, value, checkLabelValue)),
      ];
    }),
  ];
}

function validateNodeSelectorTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  field: string,
): FieldErrors {
  return [
    ...matchExpressions.flatMap((requirement, i) =>
      validateRequirement(requirement, `${field}.matchExpressions[${i}]`),
    ),
    ...matchFields.flatMap((requirement, i) =>
      validateNodeFieldRequirement(requirement, `${field}.matchFields[${i}]`),
    ),
  ];
}

function validateNodeFieldRequirement(
  { key, operator, values = [] }: Requirement,
  field: string,
): FieldErrors {
  const detail =
    "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
  const countErrors = values.length === 1 ? NO_ERRORS : [required(`${field}.values`, detail)];
  return [
    ...(operator === 'In' || operator === 'NotIn' ? countErrors : invalidOperator(operator, field)),
    ...(key === 'metadata.name'
      ? NO_ERRORS
      : [invalidValue(`${field}.key`, key, 'not a valid field selector key')]),
  ];
}

function invalidOperator(operator: string, field: string): FieldErrors {
  return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
}

function validateRequirement(
  { key, operator, values = [] }: Requirement,
  field: string,
): FieldErrors {
  return [
    ...validateValueCount(operator, values.length, field),
    ...validateWith(`${field}.key`, key, checkQualifiedName),
  ];
}

function validateValueCount(operator: string, count: number, field: string): FieldErrors {
  switch (operator) {
    case 'In':
    case 'NotIn':
      return count > 0
        ? NO_ERRORS
        : [required(`${field}.values`, "must be specified when `operator` is 'In' or 'NotIn'")];
    case 'Exists':
    case 'DoesNotExist': {
      const detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
      return count === 0 ? NO_ERRORS : [forbiddenField(`${field}.values`, detail)];
    }
    case 'Gt':
    case 'Lt': {
      const detail = "must be specified single value when `operator` is 'Lt' or 'Gt'";
      return count === 1 ? NO_ERRORS : [required(`${field}.values`, detail)];
    }
    default:
      return invalidOperator(operator, field);
  }
}

/** Of two duplicate constraints, the first one is reported. */
export function validateSpreadConstraint(
  spread: TopologySpreadConstraint,
  laterConstraints: readonly TopologySpreadConstraint[],
  field: string,
): FieldErrors {
  const { topologyKey, whenUnsatisfiable, minDomains } = spread;
  const validatePositive = (name: 'maxSkew' | 'minDomains') =>
    (spread[name] ?? 1) > 0
      ? NO_ERRORS
      : [invalidValue(`${field}.${name}`, spread[name], 'must be greater than zero')];
  const minDomainsMessage = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`;
  return [
    ...validatePositive('maxSkew'),
    ...(topologyKey === '' ? [required(`${field}.topologyKey`, 'can not be empty')] : NO_ERRORS),
    ...validateEnum(`${field}.whenUnsatisfiable`, whenUnsatisfiable, [
      'DoNotSchedule',
      'ScheduleAnyway',
    ]),
    ...(laterConstraints.some(
      (other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable,
    )
      ? [
          duplicate(
            `${field}.{topologyKey, whenUnsatisfiable}`,
            `{${topologyKey}, ${whenUnsatisfiable}}`,
          ),
        ]
      : NO_ERRORS),
    ...validatePositive('minDomains'),
    ...(minDomains === undefined || whenUnsatisfiable === 'DoNotSchedule'
      ? NO_ERRORS
      : [invalidValue(`${field}.minDomains`, minDomains, minDomainsMessage)]),
    ...validateEnum(`${field}.nodeAffinityPolicy`, spread.nodeAffinityPolicy, ['Honor', 'Ignore']),
    ...validateEnum(`${field}.nodeTaintsPolicy`, spread.nodeTaintsPolicy, ['Honor', 'Ignore']),
    ...validateMatchLabelKeys(spread, field),
    ...validateLabelSelector(spread.labelSelector, `${field}.labelSelector`),
  ];
}
