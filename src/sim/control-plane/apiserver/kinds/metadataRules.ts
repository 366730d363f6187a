/**
 * Validation of names, labels and annotations (apimachinery util/validation and
 * api/validation).
 */

import {
  checkDnsSubdomain,
  checkLabelValue,
  checkMaxLength,
  checkQualifiedName,
  formatRegexError,
  type NameRule,
  SUBDOMAIN_FORMAT,
  toAnchoredRegExp,
} from '../../../kube/api/nameRules';
import type { Labels } from '../../../kube/api/types';
import { type FieldErrors, invalidValue, NO_ERRORS, required, tooLongError } from './fieldErrors';

/** Applies a rule to a value and returns its problems as field errors. */
export function validateWith(field: string, value: string, rule: NameRule): FieldErrors {
  return rule(value).map((problem) => invalidValue(field, value, problem));
}

/** Like `validateWith`, but accepts a missing value. */
export function validateOptional(
  field: string,
  value: string | undefined,
  rule: NameRule,
): FieldErrors {
  return value ? validateWith(field, value, rule) : NO_ERRORS;
}

/** For a pointer field, whose empty value is validated too. */
export function validateIfSet(
  field: string,
  value: string | undefined,
  rule: NameRule,
): FieldErrors {
  return value === undefined ? NO_ERRORS : validateWith(field, value, rule);
}

/** Like `validateWith`, but reports a missing value. */
export function validateRequired(
  field: string,
  value: string | undefined,
  rule: NameRule,
  detail = '',
): FieldErrors {
  return value ? validateWith(field, value, rule) : [required(field, detail)];
}

const CONFIG_KEY_FORMAT = '[-._a-zA-Z0-9]+';
const CONFIG_KEY_PATTERN = toAnchoredRegExp(CONFIG_KEY_FORMAT);
const CONFIG_KEY_ERROR = formatRegexError(
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
  CONFIG_KEY_FORMAT,
  'key.name',
  'KEY_NAME',
  'key-name',
);

/** ConfigMap and Secret keys become file names. */
export const checkConfigKey: NameRule = (key) => [
  ...checkMaxLength(key, 253),
  ...(CONFIG_KEY_PATTERN.test(key) ? [] : [CONFIG_KEY_ERROR]),
  ...(/^\.\.?$/.test(key) ? [`must not be '${key}'`] : []),
  ...(/^\.\../.test(key) ? ["must not start with '..'"] : []),
];

const WILDCARD_FORMAT = `\\*\\.${SUBDOMAIN_FORMAT}`;
const WILDCARD_ERROR = formatRegexError(
  "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character",
  WILDCARD_FORMAT,
  '*.example.com',
);

export const checkWildcardHost: NameRule = (host) => {
  if (!host.includes('*')) return checkDnsSubdomain(host);
  return toAnchoredRegExp(WILDCARD_FORMAT).test(host)
    ? checkMaxLength(host, 253)
    : [WILDCARD_ERROR];
};

/** Validates a controller name such as `acme.io/foo` (IsDomainPrefixedPath). */
export function validateDomainPrefixedPath(field: string, text: string): FieldErrors {
  const domain = /^([^/]+)\/./.exec(text)?.[1];
  return domain === undefined
    ? validateRequired(field, text, () => [
        'must be a domain-prefixed path (such as "acme.io/foo")',
      ])
    : validateWith(field, domain, checkDnsSubdomain);
}

export function validateLabels(field: string, labels?: Labels): FieldErrors {
  if (labels === undefined) return NO_ERRORS;
  return Object.entries(labels).flatMap(([key, value]) => [
    ...validateWith(field, key, checkQualifiedName),
    ...validateWith(field, value, checkLabelValue),
  ]);
}

/** The limit applies to all annotations of an object together. */
const MAX_ANNOTATION_BYTES = 256 * 1024;

export function validateAnnotations(field: string, annotations: Labels = {}): FieldErrors {
  const entries = Object.entries(annotations);
  const size = entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  const keyErrors = entries.flatMap(([key]) =>
    checkQualifiedName(key.toLowerCase()).map((problem) => invalidValue(field, key, problem)),
  );
  return size <= MAX_ANNOTATION_BYTES
    ? keyErrors
    : [...keyErrors, tooLongError(field, MAX_ANNOTATION_BYTES)];
}
