/**
 * Validation of selectors, affinity and topology spread constraints
 * (pkg/apis/core/validation/validation.go).
 */

import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
} from '../../../kube/api/nameRules';
import type {
  Affinity,
  LabelSelector,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
  TopologySpreadConstraint,
} from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { validateLabels, validateWith } from './metadataRules';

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
        ...validateNodeSelectorTerm(preference, `${at}.preference`, true),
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

/** Matches ValidateMatchLabelKeysAndMismatchLabelKeys. The keys have been merged into the selector. */
function validateMatchLabelKeys(term: PodAffinityTerm, field: string): FieldErrors {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const keys = Object.keys(labelSelector?.matchLabels ?? {});
  const repeated = (labelSelector?.matchExpressions ?? []).flatMap(({ key }) => {
    const isRepeated = matchLabelKeys.includes(key) && keys.includes(key);
    keys.push(key);
    return isRepeated ? key : [];
  });
  return [
    ...(['matchLabelKeys', 'mismatchLabelKeys'] as const).flatMap((name) =>
      term[name] !== undefined && labelSelector === undefined
        ? [
            forbiddenField(
              `${field}.${name}`,
              'must not be specified when labelSelector is not set',
            ),
          ]
        : validateEach(term[name], `${field}.${name}`, (key, at) =>
            validateWith(at, key, checkQualifiedName),
          ),
    ),
    ...repeated.map((key) =>
      invalidValue(
        `${field}[${matchLabelKeys.lastIndexOf(key)}]`,
        key,
        'exists in both matchLabelKeys and labelSelector',
      ),
    ),
    ...validateEach(matchLabelKeys, `${field}.matchLabelKeys`, (key, at) =>
      errorsIf(
        mismatchLabelKeys.includes(key),
        invalidValue(at, key, 'exists in both matchLabelKeys and mismatchLabelKeys'),
      ),
    ),
  ];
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
          ? [
              ...invalidOperator(operator, at),
              ...validateWith(`${at}.key`, requirement.key, checkQualifiedName),
            ]
          : validateRequirement(requirement, at)),
        ...values.flatMap((value, j) => validateWith(`${at}.values[${j}]`, value, checkLabelValue)),
      ];
    }),
  ];
}

function validateNodeSelectorTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  field: string,
  allowsAnyValue = false,
): FieldErrors {
  return [
    ...validateEach(matchExpressions, `${field}.matchExpressions`, (requirement, at) => [
      ...validateRequirement(requirement, at),
      ...validateEach(allowsAnyValue ? [] : requirement.values, `${at}.values`, (value, at) =>
        validateWith(at, value, checkLabelValue),
      ),
    ]),
    ...matchFields.flatMap((requirement, i) =>
      validateNodeFieldRequirement(requirement, `${field}.matchFields[${i}]`),
    ),
  ];
}

function validateNodeFieldRequirement(
  { key, operator = '' as Requirement['operator'], values = [] }: Requirement,
  field: string,
): FieldErrors {
  const detail =
    "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
  const countErrors = values.length === 1 ? NO_ERRORS : [required(`${field}.values`, detail)];
  return [
    ...(operator === 'In' || operator === 'NotIn' ? countErrors : invalidOperator(operator, field)),
    ...(key === 'metadata.name'
      ? validateEach(values, `${field}.values`, (name, at) =>
          validateWith(at, name, checkDnsSubdomain),
        )
      : [invalidValue(`${field}.key`, key, 'not a valid field selector key')]),
  ];
}

function invalidOperator(operator: string, field: string): FieldErrors {
  return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
}

function validateRequirement(
  { key, operator = '' as Requirement['operator'], values = [] }: Requirement,
  field: string,
): FieldErrors {
  return [
    ...validateValueCount(operator, values.length, field),
    ...validateWith(`${field}.key`, key, checkQualifiedName),
  ];
}

export function validateValueCount(operator: string, count: number, field: string): FieldErrors {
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
