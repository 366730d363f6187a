/** Validates a value by the OpenAPI keywords of a CRD's schema (kube-openapi pkg/validation/validate). */

import { type Fields, isJsonObject, isSameJson } from '../../../base/kernel/json';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { formatGoFloat, quoteGoString } from '../../../base/text/goFormat';
import { compileRegexp, hasMatch } from '../../../base/text/re2';
import { checkDnsLabel, checkDnsSubdomain } from '../../../kube/api/nameRules';
import { findFormatCheck } from '../../../kube/api/schemaFormats';
import type { StatusCause } from '../../../kube/api/types';
import {
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  unsupported,
  validateEach,
  validateMaxItems,
} from './fieldErrors';
import {
  type CrdSchema,
  findOldItem,
  getPropertySchema,
  joinPath,
  walkValues,
} from './schemaRules';

/** Values that are unchanged since `before` may stay invalid (CRDValidationRatcheting). */
export function validateAgainstSchema(
  schema: CrdSchema,
  value: unknown,
  root = '',
  before?: unknown,
): FieldErrors {
  const causes = validateValue(schema, value, '', before).map((cause) => {
    const field = [root, cause.field?.replace(/^\./, '')].filter(Boolean).join('.') || '<nil>';
    return [field + cause.message, { ...cause, field }] as const;
  });
  return [...new Map(causes).values()];
}

function validateValue(
  schema: CrdSchema | undefined,
  value: unknown,
  field: string,
  before?: unknown,
): FieldErrors {
  if (schema === undefined || isSameJson(value, before)) return NO_ERRORS;
  return [
    ...validateType(schema, value, field),
    ...(value === null ? NO_ERRORS : validateJunctors(schema, value, field)),
    ...(typeof value === 'string'
      ? [...validateString(schema, value, field), ...validateFormat(schema, value, field)]
      : NO_ERRORS),
    ...(typeof value === 'number' ? validateNumber(schema, value, field) : NO_ERRORS),
    ...(Array.isArray(value) ? validateArray(schema, value, field, before) : NO_ERRORS),
    ...validateChoice(schema, value, field),
    ...(isJsonObject(value)
      ? validateObject(schema, value, field, isJsonObject(before) ? before : {})
      : NO_ERRORS),
  ];
}

function invalidInBody(field: string, value: unknown, detail: string): StatusCause {
  return invalidValue(field, value, `${field} in body ${detail}`);
}

function invalidType(field: string, actual: string, expected: string): FieldErrors {
  const cause = invalidInBody(
    field,
    actual,
    `must be of type ${expected}: ${quoteGoString(actual)}`,
  );
  return [{ ...cause, reason: 'FieldValueTypeInvalid' }];
}

const isInt64 = (value: unknown) => Number.isInteger(value) && Math.abs(Number(value)) <= 2 ** 63;

function validateType(schema: CrdSchema, value: unknown, field: string): FieldErrors {
  const expected = schema['x-kubernetes-int-or-string'] ? 'integer,string' : (schema.type ?? '');
  if (value === null)
    return expected && !schema.nullable ? invalidType(field, 'null', expected) : NO_ERRORS;
  const actual = Array.isArray(value) ? 'array' : isInt64(value) ? 'integer' : typeof value;
  if (expected.includes(actual) || (expected === 'number' && actual === 'integer'))
    return NO_ERRORS;
  if (schema.format && findFormatCheck(schema.format)) {
    if (actual !== 'string' && actual !== 'array')
      return invalidType(
        field,
        actual === 'integer' ? 'int64' : actual === 'number' ? 'float64' : '',
        schema.format,
      );
    // The real server, too, takes a list for a string that has a format.
    if (!/integer|number/.test(expected)) return NO_ERRORS;
  }
  return expected ? invalidType(field, actual, expected) : NO_ERRORS;
}

/** The value is converted to each choice's Go type, which drops a fraction. Null never matches. */
function validateChoice(
  { enum: choices = [] }: CrdSchema,
  value: unknown,
  field: string,
): FieldErrors {
  const matches = (choice: unknown) =>
    choice !== null &&
    isSameJson(choice, isInt64(choice) && typeof value === 'number' ? Math.trunc(value) : value);
  if (choices.length === 0 || choices.some(matches)) return NO_ERRORS;
  return [
    unsupported(
      field,
      value,
      choices.map((item) => (typeof item === 'string' ? item : JSON.stringify(item))),
    ),
  ];
}

/** How many parts of a value a schema describes. */
function countDescribed(schema: CrdSchema | undefined, value: unknown): number {
  if (schema === undefined) return 0;
  return Object.entries(value instanceof Object ? value : {}).reduce(
    (sum, [name, item]) =>
      sum + countDescribed(schema.items ?? getPropertySchema(schema, name), item),
    1,
  );
}

function validateJunctors(
  { anyOf = [], oneOf = [], allOf = [], not }: CrdSchema,
  value: unknown,
  field: string,
): FieldErrors {
  const errors: StatusCause[] = [];
  const fail = (detail: string) => invalidValue('', '', `${quoteGoString(field)} must ${detail}`);
  const validate = (schema: CrdSchema) => validateValue(schema, value, field);
  const countValid = (results: readonly FieldErrors[]) =>
    results.filter(({ length }) => length === 0).length;
  // Only the errors of the closest alternative are shown.
  const [any = [], one = []] = [anyOf, oneOf].map((schemas) =>
    schemas.toSorted((a, b) => countDescribed(b, value) - countDescribed(a, value)).map(validate),
  );
  const all = allOf.map(validate);
  if (any[0] && countValid(any) === 0)
    errors.push(fail('validate at least one schema (anyOf)'), ...any[0]);
  const onlyOne = 'validate one and only one schema (oneOf). Found';
  if (one[0] && countValid(one) === 0) errors.push(fail(`${onlyOne} none valid`), ...one[0]);
  if (countValid(one) > 1) errors.push(fail(`${onlyOne} ${countValid(one)} valid alternatives`));
  if (countValid(all) < all.length)
    errors.push(
      ...all.flat(),
      fail(`validate all the schemas (allOf)${countValid(all) === 0 ? '. None validated' : ''}`),
    );
  if (not && validate(not).length === 0) errors.push(fail('not validate the schema (not)'));
  return errors;
}

/** Returns a test for a schema's pattern, or the syntax error. */
export const compilePattern = memoizeByIdentity(({ pattern = '' }: CrdSchema) => {
  try {
    const steps = compileRegexp(pattern);
    return (text: string) => hasMatch(steps, text, () => {});
  } catch (error) {
    return (error as Error).message;
  }
});

function validateString(schema: CrdSchema, text: string, field: string): FieldErrors {
  const { minLength = 0, maxLength = Infinity, pattern } = schema;
  const { length } = [...text];
  if (length > maxLength) return [tooLongError(field, maxLength)];
  if (length < minLength)
    return [invalidInBody(field, text, `should be at least ${minLength} chars long`)];
  const matches = compilePattern(schema);
  return typeof matches !== 'string' && matches(text)
    ? NO_ERRORS
    : [invalidInBody(field, text, `should match '${pattern}'`)];
}

function validateFormat({ format = '' }: CrdSchema, text: string, field: string): FieldErrors {
  return findFormatCheck(format)?.(text) === false ? invalidType(field, text, format) : NO_ERRORS;
}

const NAME_FORMATS = new Map([
  ['k8s-short-name', checkDnsLabel],
  ['k8s-long-name', checkDnsSubdomain],
]);

/** 1.34 holds a default to these formats, but not an object. */
export function validateDefaultNames(root: CrdSchema, at: string): FieldErrors {
  return [...walkValues(root, root.default, '')]
    .flatMap(({ schema: { format = '' }, value, field }) =>
      typeof value === 'string' && NAME_FORMATS.get(format)?.(value).length
        ? invalidType(field.replace(/\[(\D.*?)\]/g, '.$1'), value, format)
        : NO_ERRORS,
    )
    .map((cause) => ({ ...cause, field: at + cause.field?.replace(/^(?=[^.])/, '.') }));
}

function isMultiple(value: number, factor: number): boolean {
  if (isInt64(value)) return value % factor === 0;
  const ratio = factor < 1 ? (1 / factor) * value : value / factor;
  return Number.isInteger(ratio) || (ratio >= 1 && (ratio % 1) / (2 * ratio) < 1e-9);
}

/** For an integer value, the real server drops the fractions of the limits. */
function validateNumber(schema: CrdSchema, value: number, field: string): FieldErrors {
  const [factor, minimum = -Infinity, maximum = Infinity] = [
    schema.multipleOf,
    schema.minimum,
    schema.maximum,
  ].map((limit) => (limit && isInt64(value) ? Math.trunc(limit) : limit));
  const show = isInt64(value) ? String : formatGoFloat;
  const errors: StatusCause[] = [];
  const fail = (detail: string, limit: number) =>
    errors.push(invalidInBody(field, value, `should be ${detail} ${show(limit)}`));
  if (factor !== undefined && factor <= 0)
    errors.push(
      invalidValue(
        field,
        factor,
        `factor MultipleOf declared for ${field} must be positive: ${factor}`,
      ),
    );
  else if (factor && !isMultiple(value, factor)) fail('a multiple of', factor);
  if (schema.exclusiveMinimum && value <= minimum) fail('greater than', minimum);
  else if (value < minimum) fail('greater than or equal to', minimum);
  if (schema.exclusiveMaximum && value >= maximum) fail('less than', maximum);
  else if (value > maximum) fail('less than or equal to', maximum);
  return errors;
}

function validateArray(
  schema: CrdSchema,
  list: readonly unknown[],
  field: string,
  before: unknown,
): FieldErrors {
  const { items, minItems = 0, maxItems = Infinity } = schema;
  return [
    ...validateEach(list, field, (item, at) =>
      validateValue(items, item, at, findOldItem(schema, item, before)),
    ),
    ...errorsIf(
      list.length < minItems,
      invalidInBody(field, list.length, `should have at least ${minItems} items`),
    ),
    ...validateMaxItems(field, list, maxItems),
  ];
}

function validateObject(
  schema: CrdSchema,
  map: Fields,
  field: string,
  before: Fields,
): FieldErrors {
  const { minProperties = 0, maxProperties = Infinity } = schema;
  const names = Object.keys(map);
  return [
    ...errorsIf(
      names.length < minProperties,
      invalidInBody(field, names.length, `should have at least ${minProperties} properties`),
    ),
    ...validateMaxItems(field, names, maxProperties),
    ...names.flatMap((name) =>
      schema.additionalProperties === false
        ? invalidValue(field, name, `${field}.${name} in body is a forbidden property`)
        : validateValue(
            getPropertySchema(schema, name),
            map[name],
            schema.properties ? joinPath(field, name) : `${field}.${name}`,
            before[name],
          ),
    ),
    ...(schema.required ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => required(joinPath(field, name))),
  ];
}
