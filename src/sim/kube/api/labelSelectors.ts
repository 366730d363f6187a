/**
 * Label and field selectors: matching and parsing (apimachinery pkg/labels/selector.go,
 * pkg/fields).
 */

import { quoteGoString } from '../../base/text/goFormat';
import { checkLabelValue, checkQualifiedName } from './nameRules';
import type { LabelSelector, Labels, PodAffinityTerm, Requirement } from './types';

/** True if the labels meet every requirement. An empty list matches everything. */
export function matchesRequirements(
  requirements: readonly Requirement[],
  labels: Labels = {},
): boolean {
  return requirements.every((requirement) =>
    isRequirementMet(
      requirement,
      Object.hasOwn(labels, requirement.key) ? labels[requirement.key] : undefined,
    ),
  );
}

/** `value` is undefined if the label is not set. */
export function isRequirementMet(
  { operator, values = [] }: Requirement,
  value: string | undefined,
): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'Gt':
    case 'Lt': {
      const [actual, limit] = [parseBigInt(value), parseBigInt(values[0])];
      if (actual === null || limit === null) return false;
      return operator === 'Gt' ? actual > limit : actual < limit;
    }
  }
}

function parseBigInt(text: string | undefined): bigint | null {
  if (text === undefined || !/^[+-]?\d+$/.test(text)) return null;
  const value = BigInt(text);
  return BigInt.asIntN(64, value) === value ? value : null;
}

/**
 * An absent selector matches nothing, and an empty one everything (meta/v1
 * LabelSelectorAsSelector).
 */
export function selectorMatches(selector: LabelSelector | undefined, labels: Labels = {}): boolean {
  return selector !== undefined && matchesRequirements(toRequirements(selector), labels);
}

/** Like `selectorMatches`, for many objects. The pods of one template share their labels. */
export function createLabelMatcher(selector: LabelSelector | undefined) {
  const requirements = selector === undefined ? null : toRequirements(selector);
  let lastMatch: Labels | null = null;
  return (labels: Labels = {}): boolean => {
    if (labels === lastMatch) return true;
    if (requirements === null || !matchesRequirements(requirements, labels)) return false;
    lastMatch = labels;
    return true;
  };
}

export function toRequirements({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector): Requirement[] {
  const labelRequirements = Object.entries(matchLabels).map(
    ([key, value]): Requirement => ({ key, operator: 'In', values: [value] }),
  );
  return [...labelRequirements, ...matchExpressions];
}

/**
 * Extends a term's selector to require the pod's own values for `matchLabelKeys`, and different
 * values for `mismatchLabelKeys` (registry/core/pod/strategy.go). Keys that the pod lacks are
 * ignored.
 */
export function resolveMatchLabelKeys<T extends PodAffinityTerm>(term: T, labels: Labels = {}): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const toRequirement = (operator: 'In' | 'NotIn') => (key: string) => {
    const value = labels[key];
    return value === undefined ? [] : [{ key, operator, values: [value] }];
  };
  const additions = [
    ...matchLabelKeys.flatMap(toRequirement('In')),
    ...mismatchLabelKeys.flatMap(toRequirement('NotIn')),
  ];
  if (labelSelector === undefined || additions.length === 0) return term;
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...additions];
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } };
}

/** Parses a selector such as `app=web,tier in (a,b),!old`; null = invalid. */
export function tryParseSelector(text: string): Requirement[] | null {
  const result = parseSelectorOrError(text);
  return typeof result === 'string' ? null : result;
}

/** Parses a selector, or returns the API server's error message (Parser.parse). */
export function parseSelectorOrError(text: string): Requirement[] | string {
  const tokens = [...text.matchAll(TOKEN_PATTERN)].map(([, token = '']) => token);
  const requirements: Requirement[] = [];
  let [first = ''] = tokens;
  while (first !== '') {
    if (SPECIAL_TOKENS.has(first) && first !== '!')
      return requirements.length > 0
        ? `found '${first}', expected: identifier after ','`
        : `found '${first}', expected: !, identifier, or 'end of string'`;
    const requirement = parseRequirement(tokens);
    if (typeof requirement === 'string') return `unable to parse requirement: ${requirement}`;
    const error = validateValues(requirement);
    if (error !== '') return `unable to parse requirement: ${error}`;
    requirements.push(requirement);
    const next = tokens.shift() ?? '';
    if (next !== '' && next !== ',') return `found '${next}', expected: ',' or 'end of string'`;
    first = tokens[0] ?? '';
    if (next === ',' && first === '') return "found '', expected: identifier after ','";
  }
  return requirements;
}

/** A NUL ends the token before it, or else the text. */
const TOKEN_PATTERN = /[ \t\r\n]*([=!]=|[=!(),<>]|[^ \t\r\n\0=!(),<>]+)\0?/gy;
const SPECIAL_TOKENS = new Set(['=', '==', '!', '!=', '(', ')', ',', '<', '>']);
const OPERATORS: Readonly<Record<string, Requirement['operator']>> = {
  in: 'In',
  notin: 'NotIn',
  '=': 'In',
  '==': 'In',
  '!=': 'NotIn',
  '>': 'Gt',
  '<': 'Lt',
};

/** Consumes one requirement from the tokens. */
function parseRequirement(tokens: string[]): Requirement | string {
  const isAbsent = tokens[0] === '!';
  if (isAbsent) tokens.shift();
  const key = tokens.shift() ?? '';
  if (key === '' || SPECIAL_TOKENS.has(key)) return `found '${key}', expected: identifier`;
  const [keyError] = formatProblems('<nil>', key, checkQualifiedName(key));
  if (keyError !== undefined) return keyError;
  const next = tokens[0] ?? ',';
  if (isAbsent || next === ',') return { key, operator: isAbsent ? 'DoesNotExist' : 'Exists' };
  tokens.shift();
  const operator = Object.hasOwn(OPERATORS, next) ? OPERATORS[next] : undefined;
  if (operator === undefined) return `found '${next}', expected: in, notin, =, ==, !=, gt, lt`;
  if (next === 'in' || next === 'notin') return parseValues(tokens, key, operator);
  const value = (tokens[0] ?? ',') === ',' ? '' : (tokens.shift() ?? '');
  if (SPECIAL_TOKENS.has(value)) return `found '${value}', expected: identifier`;
  return { key, operator, values: [value] };
}

/** Parses `(a,b)`. Two adjacent commas enclose an empty value. */
function parseValues(
  tokens: string[],
  key: string,
  operator: Requirement['operator'],
): Requirement | string {
  const open = tokens.shift() ?? '';
  if (open !== '(') return `found '${open}' expected: '('`;
  const values = [''];
  let expected = "',', ')' or identifier";
  // The real parser takes commas in pairs, and cannot close the list after a pair.
  for (let commas = 0; ; ) {
    const token = tokens.shift() ?? '';
    if (token === ')' && (commas === 0 || commas % 2 === 1)) return { key, operator, values };
    if (token === ',') {
      values.push('');
      [commas, expected] = [commas + 1, "',', or identifier"];
    } else if (token === '' || SPECIAL_TOKENS.has(token) || values.at(-1) !== '')
      return `found '${token}', expected: ${expected}`;
    else {
      values[values.length - 1] = token;
      [commas, expected] = [0, "',' or ')'"];
    }
  }
}

function formatProblems(field: string, value: string, problems: readonly string[]): string[] {
  return problems.length === 0
    ? []
    : [`${field}: Invalid value: ${quoteGoString(value)}: ${problems.join('; ')}`];
}

/** Returns the error of NewRequirement, or ''. */
function validateValues({ key, operator, values = [] }: Requirement): string {
  const needsInteger = operator === 'Gt' || operator === 'Lt';
  const errors = [...new Set(values)]
    .sort()
    .flatMap((value, i) => [
      ...formatProblems(
        `values[${i}]`,
        value,
        needsInteger && parseBigInt(value) === null
          ? ["for 'Gt', 'Lt' operators, the value must be an integer"]
          : [],
      ),
      ...formatProblems(`values[${i}][${key}]`, value, checkLabelValue(value)),
    ]);
  return errors.length > 1 ? `[${errors.join(', ')}]` : errors.join();
}

const RESERVED_LABEL_PATTERN = /^([^/]*\.)?(kubernetes|k8s)\.io\//;
const KUBELET_LABEL_PATTERN =
  /^([^/]*\.)?(kubelet|node)\.kubernetes\.io\/|^(kubernetes\.io\/(hostname|os|arch)|beta\.kubernetes\.io\/(os|arch|instance-type)|(topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region))$/;

/**
 * True if a kubelet may set this label on its own node, which excludes roles (k8s.io/kubelet,
 * IsKubeletLabel).
 */
export function canKubeletSetLabel(key: string): boolean {
  return !RESERVED_LABEL_PATTERN.test(key) || KUBELET_LABEL_PATTERN.test(key);
}
