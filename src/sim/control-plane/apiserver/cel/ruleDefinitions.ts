/**
 * Checks the `x-kubernetes-validations` of a CRD when it is written: their fields, their types and
 * their estimated cost (apiextensions-apiserver pkg/apis/apiextensions/validation).
 */

import type { StatusCause } from '../../../kube/api/types';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from '../kinds/fieldErrors';
import type { CrdSchema, ValidationRule } from '../kinds/schemaRules';
import { listSchemas } from '../kinds/structuralRules';
import { MAX_REQUEST_BYTES } from './schemaTypes';
import { asResource, compileRule, resolveFieldPath } from './validationRules';

const RULES = 'x-kubernetes-validations';
const REASONS = [
  'FieldValueDuplicate',
  'FieldValueForbidden',
  'FieldValueInvalid',
  'FieldValueRequired',
];

function validateRuleFields(
  validation: ValidationRule,
  schema: CrdSchema,
  at: string,
): FieldErrors {
  const { rule = '', message = '', messageExpression = '', reason, fieldPath = '' } = validation;
  const hasLineBreak = (text: string) => /[\n\r]/.test(text.trim());
  const isBlank = (text: string) => text !== '' && text.trim() === '';
  const textErrors = [
    ...errorsIf(rule.trim() === '', required(`${at}.rule`, 'rule is not specified')),
    ...errorsIf(
      isBlank(message),
      invalidValue(`${at}.message`, message, 'must be non-empty if specified'),
    ),
    ...errorsIf(
      hasLineBreak(message),
      invalidValue(`${at}.message`, message, 'must not contain line breaks'),
    ),
    ...errorsIf(
      hasLineBreak(rule) && message === '',
      required(`${at}.message`, 'message must be specified if rule contains line breaks'),
    ),
  ];
  return [
    ...textErrors.slice(0, 1),
    ...errorsIf(
      isBlank(messageExpression),
      required(`${at}.messageExpression`, 'messageExpression must be non-empty if specified'),
    ),
    ...validateEnum(`${at}.reason`, reason, REASONS),
    ...errorsIf(
      resolveFieldPath(schema, fieldPath) === null,
      invalidValue(`${at}.fieldPath`, fieldPath, 'must be a valid path'),
    ),
  ];
}

/** The server prints the rule as its Go struct, in Go's JSON. */
function invalidRule(field: string, rule: ValidationRule, detail: string): StatusCause {
  const struct = JSON.stringify({
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  }).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);
  return { reason: 'FieldValueInvalid', field, message: `Invalid value: ${struct}: ${detail}` };
}

/** StaticEstimatedCostLimit and StaticEstimatedCRDCostLimit. */
const COST_LIMITS = { expression: 10_000_000, schema: 100_000_000 };

function validateCost(field: string, subject: string, cost: number, limit: number): FieldErrors {
  const factor = cost / limit;
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  return errorsIf(
    cost > limit,
    forbiddenField(
      field,
      `${subject} exceeds budget by factor of ${shown}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`,
    ),
  );
}

interface RuleContext {
  /** The path of the outermost list whose items have no key, or ''. */
  readonly uncorrelatable: string;
  /** How many values of this schema one object can hold; null = no declared limit. */
  readonly cardinality: number | null;
  readonly schemaErrors: FieldErrors;
  /** Collects the cost of each expression, by its field. */
  readonly costs: Map<string, number>;
}

function validateCompilation(
  rule: ValidationRule,
  schema: CrdSchema,
  at: string,
  { uncorrelatable, cardinality, costs }: RuleContext,
): FieldErrors {
  const { self, program, messageProgram, usesOldSelf, cost, messageCost } = compileRule(
    rule,
    schema,
  );
  if (self === undefined)
    return [
      {
        reason: 'InternalError',
        field: at.replace(/\[\d+\]$/, ''),
        message:
          'Internal error: internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations',
      },
    ];
  const charge = (name: string, amount: number) => {
    costs.set(`${at}.${name}`, amount);
    return validateCost(`${at}.${name}`, `estimated ${name} cost`, amount, COST_LIMITS.expression);
  };
  if (typeof program === 'string') return [invalidRule(`${at}.rule`, rule, program)];
  return [
    ...charge(
      'rule',
      cost * (cardinality ?? Math.floor(MAX_REQUEST_BYTES / ((self.minBytes ?? 0) + 1))),
    ),
    ...(typeof messageProgram === 'string'
      ? [invalidRule(`${at}.messageExpression`, rule, `messageExpression ${messageProgram}`)]
      : charge('messageExpression', messageCost)),
    ...errorsIf(
      usesOldSelf && uncorrelatable,
      invalidValue(
        `${at}.rule`,
        rule.rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`,
      ),
    ),
    ...errorsIf(
      !usesOldSelf && rule.optionalOldSelf !== undefined,
      invalidValue(
        `${at}.optionalOldSelf`,
        rule.optionalOldSelf,
        'may not be set if oldSelf is not used in rule',
      ),
    ),
  ];
}

function validateSubschema(schema: CrdSchema, field: string, ctx: RuleContext): FieldErrors {
  const { items, properties = {}, additionalProperties: additional } = schema;
  const count =
    schema.type === 'array' ? schema.maxItems : additional === undefined ? 1 : schema.maxProperties;
  const inner = {
    ...ctx,
    cardinality:
      count === undefined || ctx.cardinality === null ? null : Math.max(0, count) * ctx.cardinality,
  };
  const uncorrelatable =
    ctx.uncorrelatable || (schema['x-kubernetes-list-type'] === 'map' ? '' : field);
  // What a list requires of its items is an error of the list.
  const isValid = !ctx.schemaErrors.some(({ field: at = '', message = '' }) =>
    (/parent array's|as item of|nullable when|this property is in/.test(message)
      ? at.slice(0, at.lastIndexOf('.items') + 1)
      : at
    ).startsWith(`${field}.`),
  );
  return [
    ...(typeof additional === 'object'
      ? validateSubschema(additional, `${field}.additionalProperties`, inner)
      : NO_ERRORS),
    ...Object.entries(properties).flatMap(([name, property]) =>
      validateSubschema(property, `${field}.properties[${name}]`, inner),
    ),
    ...(items
      ? validateSubschema(items, `${field}.items`, { ...inner, uncorrelatable })
      : NO_ERRORS),
    ...validateEach(isValid ? schema[RULES] : [], `${field}.${RULES}`, (rule, at) =>
      validateCompilation(rule, schema, at, ctx),
    ),
  ];
}

/** Names the four costliest expressions, of those that take at least 1 % of the budget. */
function validateTotalCost(field: string, costs: RuleContext['costs']): FieldErrors {
  const total = [...costs.values()].reduce((sum, cost) => sum + cost, 0);
  if (total <= COST_LIMITS.schema) return NO_ERRORS;
  return [
    ...[...costs]
      .filter(([, cost]) => cost >= COST_LIMITS.schema / 100)
      .sort(([, a], [, b]) => b - a)
      .slice(0, 4)
      .map(([at]) =>
        forbiddenField(
          at,
          'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
        ),
      ),
    ...validateCost(
      field,
      `${RULES} estimated rule cost total for entire OpenAPIv3 schema`,
      total,
      COST_LIMITS.schema,
    ),
  ];
}

/** A rule is not compiled if its part of the schema has an error. */
export function validateRuleDefinitions(
  root: CrdSchema,
  field: string,
  keywordErrors: FieldErrors,
  canCompile: boolean,
): FieldErrors {
  const errors = listSchemas([root, field]).flatMap(([schema, path]) =>
    validateEach(schema[RULES], `${path}.${RULES}`, (rule, at) =>
      validateRuleFields(rule, schema, at),
    ),
  );
  if (!canCompile) return errors;
  const ctx: RuleContext = {
    uncorrelatable: '',
    cardinality: 1,
    schemaErrors: [...keywordErrors, ...errors],
    costs: new Map(),
  };
  return [
    ...errors,
    ...validateSubschema(asResource(root), field, ctx),
    ...validateTotalCost(field, ctx.costs),
  ];
}
