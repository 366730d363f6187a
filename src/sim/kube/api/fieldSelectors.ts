/**
 * Field selectors (apimachinery pkg/fields/selector.go). Unlike label selectors they have only `=`,
 * `==` and `!=`, spaces are significant, and a backslash escapes a comma or an equals sign.
 */

import type { Requirement } from './types';

/** Parses a selector such as `spec.nodeName=a,status.phase!=Failed`, or returns the error message. */
export function parseFieldSelector(text: string): Requirement[] | string {
  const requirements: Requirement[] = [];
  for (const term of (text.match(/(?:\\.?|[^\\,])+/gs) ?? []).sort()) {
    const [, key = '', operator, value = ''] = /^(.*?)(!=|==|=)(.*)$/s.exec(term) ?? [];
    if (operator === undefined) return `invalid selector: '${text}'; can't understand '${term}'`;
    const invalid = value.match(/\\.?|=/gs)?.find((token) => !/^\\[\\,=]$/.test(token));
    if (invalid === '=') return 'invalid field selector: unescaped character in value: 61';
    if (invalid !== undefined) return `invalid field selector: invalid escape sequence: ${invalid}`;
    if (key === '' && value === '') continue;
    const values = [value.replace(/\\(.)/g, '$1')];
    requirements.push({ key, operator: operator === '!=' ? 'NotIn' : 'In', values });
  }
  return requirements;
}

/** Returns the values that a selector requires a field to equal; none if the selector is invalid. */
export function getRequiredFieldValues(selector: string | undefined, field: string): string[] {
  const requirements = parseFieldSelector(selector ?? '');
  if (typeof requirements === 'string') return [];
  return requirements.flatMap(({ key, operator, values = [] }) =>
    key === field && operator === 'In' ? values : [],
  );
}
