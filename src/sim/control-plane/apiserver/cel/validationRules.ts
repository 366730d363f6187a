/**
 * The `x-kubernetes-validations` of a CRD: compiles the rules, and runs them on custom objects
 * (apiextensions-apiserver  pkg/apiserver/schema/cel/validation.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import {
  COST_LIMIT_ERROR,
  evaluateWithBudget,
  Optional,
  PER_CALL_COST_LIMIT,
  walkNodes,
} from '../../../kube/api/cel/meteredCel';
import { formatRuntimeError, type Program } from '../../../kube/api/cel/programs';
import type { StatusCause } from '../../../kube/api/types';
import {
  duplicate,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  required,
} from '../kinds/fieldErrors';
import {
  type CrdSchema,
  findOldItem,
  getPropertySchema,
  type ValidationRule,
} from '../kinds/schemaRules';
import { compileSchemaExpression, toSchemaValue } from './schemaPrograms';
import { type StaticType, toStaticType } from './schemaTypes';

interface CompiledRule {
  readonly program: Program;
  readonly messageProgram: Program | null;
  readonly usesOldSelf: boolean;
  readonly self: StaticType | undefined;
  /** Estimated for one value. */
  readonly cost: number;
  readonly messageCost: number;
}

const ruleCache = new WeakMap<ValidationRule, { readonly schema: CrdSchema } & CompiledRule>();

export function compileRule(rule: ValidationRule, schema: CrdSchema): CompiledRule {
  const cached = ruleCache.get(rule);
  // A YAML alias can put one rule under several schemas.
  if (cached?.schema === schema) return cached;
  const self = toStaticType(schema);
  const compile = (source: string) =>
    compileSchemaExpression(source, self ?? { kind: 'dyn' }, rule.optionalOldSelf);
  const expectType = (program: Program, type: string, error: string) =>
    typeof program === 'string' || [type, 'dyn'].includes(program.type) ? program : error;
  const { program: untyped, cost } = compile(rule.rule ?? '');
  const program = expectType(untyped, 'bool', 'cel expression must evaluate to a bool');
  const message = rule.messageExpression?.trim() ? compile(rule.messageExpression) : null;
  const compiled = {
    schema,
    self,
    program,
    cost,
    messageProgram: message && expectType(message.program, 'string', 'must evaluate to a string'),
    messageCost: message?.cost ?? 0,
    usesOldSelf:
      typeof program !== 'string' &&
      [...walkNodes(program.run.ast)].some(({ op, args }) => op === 'id' && args === 'oldSelf'),
  };
  ruleCache.set(rule, compiled);
  return compiled;
}

/** At the root, as in an embedded resource, rules can read the kind and the name. */
export const asResource = memoizeByIdentity(
  (root: CrdSchema): CrdSchema => ({ ...root, 'x-kubernetes-embedded-resource': true }),
);

/** Returns the suffix that a rule's `fieldPath` adds to a field, or null if the schema lacks it. */
export function resolveFieldPath(schema: CrdSchema, path: string): string | null {
  let [current, suffix, length] = [schema, '', 0];
  for (const [segment, plain, quoted = ''] of path.matchAll(/\.([^.[\]]+)|\['([^']*)'\]/gy)) {
    const name = plain ?? quoted;
    const child = getPropertySchema(current, name);
    if (child === undefined) return null;
    suffix += current.properties ? `.${name}` : `[${name}]`;
    [current, length] = [child, length + segment.length];
  }
  return length === path.length ? suffix : null;
}

/** RuntimeCELCostBudget: the cost of all rules for one object. */
const OBJECT_COST_BUDGET = 10_000_000;
/** MaxEvaluatedMessageExpressionSizeBytes. */
const MAX_MESSAGE_CHARS = 5 * 1024;

interface Evaluation {
  readonly errors: StatusCause[];
  /** Failures of values that the update leaves unchanged (CRDValidationRatcheting). */
  readonly ratcheted: StatusCause[];
  readonly canRatchet: boolean;
  budget: number;
}

interface Location {
  readonly schema: CrdSchema;
  readonly field: string;
  readonly value: unknown;
  /** undefined = new, or in a list whose items cannot be matched. */
  readonly before: unknown;
  readonly isUnchanged: boolean;
}

function runProgram(evaluation: Evaluation, program: Program, variables: object) {
  if (typeof program === 'string')
    return { value: undefined, error: `rule compile error: ${program}` };
  const limit = Math.min(evaluation.budget, PER_CALL_COST_LIMIT);
  const { value, error, spent } = evaluateWithBudget(program.run, variables, limit);
  evaluation.budget -= spent;
  return { value, error: error === undefined ? '' : formatRuntimeError(error as Error) };
}

function createFailure({ reason }: ValidationRule, field: string, type: string, detail: string) {
  if (reason === 'FieldValueForbidden') return forbiddenField(field, detail);
  if (reason === 'FieldValueRequired') return required(field, detail);
  return reason === 'FieldValueDuplicate'
    ? duplicate(field, type)
    : invalidValue(field, type, detail);
}

function describeRuleError(evaluation: Evaluation, error: string, name: string): string {
  if (evaluation.budget < 0)
    return 'validation failed due to running out of cost budget, no further validation rules will be run';
  if (error === COST_LIMIT_ERROR.message)
    return `'${error}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`;
  return error.startsWith('no such overload')
    ? `'${error}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`
    : `${error} evaluating rule: ${name}`;
}

function evaluateRule(evaluation: Evaluation, rule: ValidationRule, location: Location): void {
  const { schema, field, value, before, isUnchanged } = location;
  const { program, messageProgram, usesOldSelf } = compileRule(rule, schema);
  if (
    !rule.rule?.trim() ||
    evaluation.budget < 0 ||
    (usesOldSelf && before == null && !rule.optionalOldSelf)
  )
    return;
  const old = before == null ? undefined : toSchemaValue(schema, before);
  const optionalOld = old === undefined ? Optional.none() : Optional.of(old);
  const variables = new Map([
    ['self', toSchemaValue(schema, value)],
    ['oldSelf', rule.optionalOldSelf ? optionalOld : old],
  ]);
  const result = runProgram(evaluation, program, variables);
  if (result.value === true) return;
  const { type = '' } = schema;
  const [message, source] = [rule.message?.trim(), rule.rule?.trim() ?? ''];
  if (result.error !== '') {
    const detail =
      typeof program === 'string'
        ? result.error
        : describeRuleError(evaluation, result.error, message || source);
    evaluation.errors.push(invalidValue(field || '<nil>', type, detail));
    if (result.error === COST_LIMIT_ERROR.message) evaluation.budget = -1;
    return;
  }
  const computed = messageProgram && runProgram(evaluation, messageProgram, variables).value;
  const text = typeof computed === 'string' ? computed.trim() : '';
  const isUsable = text !== '' && !text.includes('\n') && text.length <= MAX_MESSAGE_CHARS;
  const path = `${field}${resolveFieldPath(schema, rule.fieldPath ?? '') ?? ''}`.replace(/^\./, '');
  const isRatcheted = evaluation.canRatchet && isUnchanged && !usesOldSelf;
  (isRatcheted ? evaluation.ratcheted : evaluation.errors).push(
    createFailure(
      rule,
      path || '<nil>',
      type,
      isUsable ? text : message || `failed rule: ${source}`,
    ),
  );
}

function visit(evaluation: Evaluation, location: Location): void {
  const { schema, field, value, before } = location;
  if (value === null) return;
  for (const rule of schema['x-kubernetes-validations'] ?? [])
    evaluateRule(evaluation, rule, location);
  const visitChild = (child: CrdSchema | undefined, path: string, item: unknown, old: unknown) => {
    if (child === undefined) return;
    const isUnchanged = location.isUnchanged || isSameJson(item, old);
    visit(evaluation, { schema: child, field: path, value: item, before: old, isUnchanged });
  };
  if (Array.isArray(value))
    for (const [i, item] of value.entries())
      visitChild(schema.items, `${field}[${i}]`, item, findOldItem(schema, item, before));
  else if (typeof value === 'object') {
    const oldFields = new Map(Object.entries(before ?? {}));
    for (const [name, item] of Object.entries(value)) {
      const path = schema.properties ? `${field}${field && '.'}${name}` : `${field}[${name}]`;
      visitChild(getPropertySchema(schema, name), path, item, oldFields.get(name));
    }
  }
}

function evaluateRules(
  schema: CrdSchema,
  value: unknown,
  before: unknown,
  field: string,
  canRatchet: boolean,
) {
  const evaluation: Evaluation = {
    errors: [],
    ratcheted: [],
    canRatchet,
    budget: OBJECT_COST_BUDGET,
  };
  visit(evaluation, { schema, field, value, before, isUnchanged: isSameJson(value, before) });
  return evaluation;
}

/** `before` is null on create. */
export function evaluateValidationRules(
  root: CrdSchema,
  object: object,
  before: object | null,
): { readonly errors: FieldErrors; readonly ratcheted: FieldErrors } {
  return evaluateRules(asResource(root), object, before ?? undefined, '', true);
}

export function evaluateDefault(schema: CrdSchema, field: string): FieldErrors {
  const { errors } = evaluateRules(schema, schema.default, schema.default, field, false);
  return errors.length > 0
    ? errors
    : evaluateRules(schema, schema.default, undefined, field, false).errors;
}
