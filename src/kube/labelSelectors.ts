import type { LabelSelector, Labels, PodAffinityTerm, Requirement } from './types';

/** Which objects a selector chooses (apimachinery pkg/labels/selector.go, pkg/fields). */

/** Whether labels meet every requirement; none is met by all. */
export function matches(requirements: readonly Requirement[], labels: Labels = {}): boolean {
  return requirements.every((one) => isMet(one, labels[one.key]));
}

/** `value` undefined = there is no such label. */
export function isMet({ operator, values = [] }: Requirement, value: string | undefined): boolean {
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
      const [own, limit] = [integer(value), integer(values[0])];
      if (own === null || limit === null) return false;
      return operator === 'Gt' ? own > limit : own < limit;
    }
  }
}

function integer(text: string | undefined): bigint | null {
  return text !== undefined && /^[+-]?\d+$/.test(text) ? BigInt(text) : null;
}

/** An absent selector chooses nothing, an empty one everything (meta/v1 LabelSelectorAsSelector). */
export function selects(selector: LabelSelector | undefined, labels: Labels = {}): boolean {
  return selector !== undefined && matches(requirementsOf(selector), labels);
}

export function requirementsOf({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector): Requirement[] {
  const equal = Object.entries(matchLabels).map(
    ([key, value]): Requirement => ({ key, operator: 'In', values: [value] }),
  );
  return [...equal, ...matchExpressions];
}

/**
 * A term whose selector also asks for its pod's own values of `matchLabelKeys`, and for others than those of
 * `mismatchLabelKeys` (registry/core/pod/strategy.go). Keys that the pod lacks ask for nothing.
 */
export function withLabelKeys<T extends PodAffinityTerm>(term: T, labels: Labels = {}): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const asking = (operator: 'In' | 'NotIn') => (key: string) => {
    const value = labels[key];
    return value === undefined ? [] : [{ key, operator, values: [value] }];
  };
  const more = [
    ...matchLabelKeys.flatMap(asking('In')),
    ...mismatchLabelKeys.flatMap(asking('NotIn')),
  ];
  if (labelSelector === undefined || more.length === 0) return term;
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...more];
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } };
}

/** `app=web,tier in (a,b),!old` as requirements; null = it cannot be read. */
export function parseSelector(text: string): Requirement[] | null {
  const read = readSelector(text);
  return typeof read === 'string' ? null : read;
}

/** The same, or what the server says to what it cannot read (Parser.parse). */
export function readSelector(text: string): Requirement[] | string {
  const tokens = [...text.matchAll(TOKEN)].map(([token]) => token);
  const found: Requirement[] = [];
  let [first = ''] = tokens;
  while (first !== '') {
    if (SPECIAL.has(first) && first !== '!')
      return found.length > 0
        ? `found '${first}', expected: identifier after ','`
        : `found '${first}', expected: !, identifier, or 'end of string'`;
    const requirement = readRequirement(tokens);
    if (typeof requirement === 'string') return `unable to parse requirement: ${requirement}`;
    found.push(requirement);
    const next = tokens.shift() ?? '';
    if (next !== '' && next !== ',') return `found '${next}', expected: ',' or 'end of string'`;
    first = tokens[0] ?? '';
    if (next === ',' && first === '') return "found '', expected: identifier after ','";
  }
  return found;
}

const TOKEN = /[=!]=|[=!(),<>]|[^\s=!(),<>]+/g;
const SPECIAL = new Set(['=', '==', '!', '!=', '(', ')', ',', '<', '>']);
const OPERATORS: Readonly<Record<string, Requirement['operator']>> = {
  in: 'In',
  notin: 'NotIn',
  '=': 'In',
  '==': 'In',
  '!=': 'NotIn',
  '>': 'Gt',
  '<': 'Lt',
};

/** Takes one requirement off the tokens. */
function readRequirement(tokens: string[]): Requirement | string {
  const isAbsent = tokens[0] === '!';
  if (isAbsent) tokens.shift();
  const key = tokens.shift() ?? '';
  if (key === '' || SPECIAL.has(key)) return `found '${key}', expected: identifier`;
  const next = tokens[0] ?? ',';
  if (isAbsent || next === ',') return { key, operator: isAbsent ? 'DoesNotExist' : 'Exists' };
  tokens.shift();
  const operator = Object.hasOwn(OPERATORS, next) ? OPERATORS[next] : undefined;
  if (operator === undefined) return `found '${next}', expected: in, notin, =, ==, !=, gt, lt`;
  if (next === 'in' || next === 'notin') return readValues(tokens, key, operator);
  const value = SPECIAL.has(tokens[0] ?? ',') ? '' : (tokens.shift() ?? '');
  return { key, operator, values: [value] };
}

/** `(a,b)`; between two commas stands an empty value. */
function readValues(
  tokens: string[],
  key: string,
  operator: Requirement['operator'],
): Requirement | string {
  const open = tokens.shift() ?? '';
  if (open !== '(') return `found '${open}' expected: '('`;
  const values = [''];
  for (;;) {
    const token = tokens.shift() ?? '';
    if (token === ')') return { key, operator, values };
    if (token === ',') values.push('');
    else if (token === '' || SPECIAL.has(token))
      return `found '${token}', expected: ',', ')' or identifier`;
    else values[values.length - 1] = token;
  }
}

const RESERVED = /^([^/]*\.)?(kubernetes|k8s)\.io\//;
const OF_KUBELETS =
  /^([^/]*\.)?(kubelet|node)\.kubernetes\.io\/|^(kubernetes\.io\/(hostname|os|arch)|beta\.kubernetes\.io\/(os|arch|instance-type)|(topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region))$/;

/** Whether a kubelet may give its own node this label; a role it may not (k8s.io/kubelet, IsKubeletLabel). */
export function isOpenToKubelets(key: string): boolean {
  return !RESERVED.test(key) || OF_KUBELETS.test(key);
}
