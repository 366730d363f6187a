import type {
  Affinity,
  LabelSelector,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
  TopologySpreadConstraint,
} from '../../../kube/types';
import {
  type Causes,
  duplicate,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
} from './causes';
import { dnsLabel, judged, labelCauses, labelValue, qualifiedName } from './metadataRules';

/** What is wrong with selectors, and with where a pod wants to be (pkg/apis/core/validation/validation.go). */

export function affinityCauses(
  { nodeAffinity, podAffinity, podAntiAffinity }: Affinity = {},
  field: string,
): Causes {
  const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
  const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
  const among = (given: PodAffinity | undefined, name: string): Causes => {
    const { [REQUIRED]: musts = [], [PREFERRED]: wishes = [] } = given ?? {};
    const at = `${field}.${name}`;
    return [
      ...musts.flatMap((term, i) => podTermCauses(term, `${at}.${REQUIRED}[${i}]`)),
      ...wishes.flatMap(({ weight, podAffinityTerm }, i) => [
        ...weightCauses(weight, `${at}.${PREFERRED}[${i}].weight`),
        ...podTermCauses(podAffinityTerm, `${at}.${PREFERRED}[${i}].podAffinityTerm`),
      ]),
    ];
  };
  return [
    ...nodeSelectorCauses(nodeAffinity?.[REQUIRED], `${field}.nodeAffinity.${REQUIRED}`),
    ...(nodeAffinity?.[PREFERRED] ?? []).flatMap(({ weight, preference }, i) => {
      const at = `${field}.nodeAffinity.${PREFERRED}[${i}]`;
      return [
        ...weightCauses(weight, `${at}.weight`),
        ...termCauses(preference, `${at}.preference`),
      ];
    }),
    ...among(podAffinity, 'podAffinity'),
    ...among(podAntiAffinity, 'podAntiAffinity'),
  ];
}

export function nodeSelectorCauses(
  selector: { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] } | undefined,
  field: string,
): Causes {
  const [terms, at] = [selector?.nodeSelectorTerms, `${field}.nodeSelectorTerms`];
  if (terms?.length === 0) return [required(at, 'must have at least one node selector term')];
  return (terms ?? []).flatMap((term, i) => termCauses(term, `${at}[${i}]`));
}

function weightCauses(weight: number, field: string): Causes {
  return weight >= 1 && weight <= 100
    ? FINE
    : [invalidValue(field, weight, 'must be in the range 1-100')];
}

function podTermCauses(term: PodAffinityTerm, field: string): Causes {
  const { topologyKey, namespaces = [] } = term;
  const at = `${field}.topologyKey`;
  return [
    ...labelSelectorCauses(term.labelSelector, `${field}.labelSelector`),
    ...labelSelectorCauses(term.namespaceSelector, `${field}.namespaceSelector`),
    ...namespaces.flatMap((name) => judged(`${field}.namespace`, name, dnsLabel)),
    ...labelKeyCauses(term, field),
    ...(topologyKey === '' ? [required(at, 'can not be empty')] : FINE),
    ...judged(at, topologyKey, qualifiedName),
  ];
}

function labelKeyCauses(term: PodAffinityTerm, field: string): Causes {
  return (['matchLabelKeys', 'mismatchLabelKeys'] as const).flatMap((name) =>
    term[name] !== undefined && term.labelSelector === undefined
      ? [forbiddenField(`${field}.${name}`, 'must not be specified when labelSelector is not set')]
      : (term[name] ?? []).flatMap((key, i) =>
          judged(`${field}.${name}[${i}]`, key, qualifiedName),
        ),
  );
}

/** apimachinery apis/meta/v1/validation, ValidateLabelSelector. */
export function labelSelectorCauses(
  { matchLabels, matchExpressions = [] }: LabelSelector = {},
  field: string,
): Causes {
  return [
    ...labelCauses(`${field}.matchLabels`, matchLabels),
    ...matchExpressions.flatMap((one, i) => {
      const at = `${field}.matchExpressions[${i}]`;
      const { operator, values = [] } = one;
      return [
        // Only nodes are chosen by numbers.
        ...(operator === 'Gt' || operator === 'Lt'
          ? noOperator(operator, at)
          : requirementCauses(one, at)),
        ...values.flatMap((value, j) => judged(`${at}.values[${j}]`, value, labelValue)),
      ];
    }),
  ];
}

function termCauses(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  field: string,
): Causes {
  return [
    ...matchExpressions.flatMap((one, i) =>
      requirementCauses(one, `${field}.matchExpressions[${i}]`),
    ),
    ...matchFields.flatMap((one, i) => nodeFieldCauses(one, `${field}.matchFields[${i}]`)),
  ];
}

function nodeFieldCauses({ key, operator, values = [] }: Requirement, field: string): Causes {
  const why = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
  const counted = values.length === 1 ? FINE : [required(`${field}.values`, why)];
  return [
    ...(operator === 'In' || operator === 'NotIn' ? counted : noOperator(operator, field)),
    ...(key === 'metadata.name'
      ? FINE
      : [invalidValue(`${field}.key`, key, 'not a valid field selector key')]),
  ];
}

function noOperator(operator: string, field: string): Causes {
  return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
}

function requirementCauses({ key, operator, values = [] }: Requirement, field: string): Causes {
  return [
    ...operandCauses(operator, values.length, field),
    ...judged(`${field}.key`, key, qualifiedName),
  ];
}

function operandCauses(operator: string, count: number, field: string): Causes {
  switch (operator) {
    case 'In':
    case 'NotIn':
      return count > 0
        ? FINE
        : [required(`${field}.values`, "must be specified when `operator` is 'In' or 'NotIn'")];
    case 'Exists':
    case 'DoesNotExist': {
      const why = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
      return count === 0 ? FINE : [forbiddenField(`${field}.values`, why)];
    }
    case 'Gt':
    case 'Lt': {
      const why = "must be specified single value when `operator` is 'Lt' or 'Gt'";
      return count === 1 ? FINE : [required(`${field}.values`, why)];
    }
    default:
      return noOperator(operator, field);
  }
}

/** Of two that say the same, the first is blamed. */
export function spreadCauses(
  spread: TopologySpreadConstraint,
  later: readonly TopologySpreadConstraint[],
  field: string,
): Causes {
  const { topologyKey, whenUnsatisfiable, minDomains } = spread;
  const positive = (name: 'maxSkew' | 'minDomains') =>
    (spread[name] ?? 1) > 0
      ? FINE
      : [invalidValue(`${field}.${name}`, spread[name], 'must be greater than zero')];
  const onlyHard = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`;
  return [
    ...positive('maxSkew'),
    ...(topologyKey === '' ? [required(`${field}.topologyKey`, 'can not be empty')] : FINE),
    ...oneOf(`${field}.whenUnsatisfiable`, whenUnsatisfiable, ['DoNotSchedule', 'ScheduleAnyway']),
    ...(later.some(
      (one) => one.topologyKey === topologyKey && one.whenUnsatisfiable === whenUnsatisfiable,
    )
      ? [
          duplicate(
            `${field}.{topologyKey, whenUnsatisfiable}`,
            `{${topologyKey}, ${whenUnsatisfiable}}`,
          ),
        ]
      : FINE),
    ...positive('minDomains'),
    ...(minDomains === undefined || whenUnsatisfiable === 'DoNotSchedule'
      ? FINE
      : [invalidValue(`${field}.minDomains`, minDomains, onlyHard)]),
    ...oneOf(`${field}.nodeAffinityPolicy`, spread.nodeAffinityPolicy, ['Honor', 'Ignore']),
    ...oneOf(`${field}.nodeTaintsPolicy`, spread.nodeTaintsPolicy, ['Honor', 'Ignore']),
    ...labelKeyCauses(spread, field),
    ...labelSelectorCauses(spread.labelSelector, `${field}.labelSelector`),
  ];
}
