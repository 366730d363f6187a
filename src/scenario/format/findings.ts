/** Converts valibot issues into findings with plain messages and fixes. */

import * as v from 'valibot';
import { findClosestMatch, formatSuggestion } from '../../sim/base/text/suggest';

export type DocumentPath = readonly (string | number)[];

/** Creates a finding about a value. */
export function createFinding(path: DocumentPath, message: string, fix: string): Finding {
  return { path, message, fix, atKey: false };
}

/** The internals of a valibot schema, used to list the fields and alternatives at a path. */
export interface SchemaNode {
  readonly type: string;
  readonly pipe?: readonly SchemaNode[];
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly wrapped?: SchemaNode;
  readonly options?: readonly unknown[];
  readonly item?: SchemaNode;
  readonly value?: SchemaNode;
  readonly literal?: unknown;
  readonly default?: unknown;
  readonly requirement?: unknown;
}
/**
 * Returns all schemas that a value at `path` may match. `root` resolves variants along the path,
 * such as an action's `do`.
 */
export function getSchemasAt(
  schema: v.GenericSchema,
  path: DocumentPath,
  root: unknown,
): SchemaNode[] {
  // Every valibot schema has a `type`; the other fields are optional.
  let shapes = unwrapAlternatives(schema as unknown as SchemaNode);
  let value = root;
  for (const key of path) {
    shapes = selectVariant(shapes, value).flatMap((shape) => {
      const next = getChildSchema(shape, key);
      return next === undefined ? [] : unwrapAlternatives(next);
    });
    value = getOwnField(value, key);
  }
  return selectVariant(shapes, value);
}

function getChildSchema(shape: SchemaNode, key: string | number): SchemaNode | undefined {
  if (shape.type === 'record') return shape.value;
  if (shape.entries !== undefined && Object.hasOwn(shape.entries, key)) return shape.entries[key];
  return shape.item;
}

function getOwnField(value: unknown, key: string | number): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Readonly<Record<string, unknown>>)[key]
    : undefined;
}

/**
 * Among variants (actions, plugins or question kinds), keeps the one that the value names, or the
 * default one.
 */
function selectVariant(shapes: readonly SchemaNode[], value: unknown): SchemaNode[] {
  const isDiscriminator = (key: string) =>
    shapes.some(({ entries }) => entries?.[key]?.literal !== undefined);
  const key = ['name', 'do', 'kind'].find(isDiscriminator) ?? 'do';
  const discriminant = getOwnField(value, key);
  const matching = shapes.filter(({ entries }) =>
    [entries?.[key]?.literal, entries?.[key]?.wrapped?.literal ?? {}].includes(discriminant),
  );
  return matching.length > 0 ? matching : [...shapes];
}

/** Returns the schemas inside optional, nullable, union and variant. */
export function unwrapAlternatives(shape: SchemaNode): SchemaNode[] {
  if (shape.wrapped !== undefined) return unwrapAlternatives(shape.wrapped);
  // A shorthand is expanded first, so use the fields of its long form.
  const longForm = shape.type === 'unknown' && shape.pipe?.find(({ entries }) => entries);
  if (longForm) return [longForm];
  if ((shape.type === 'union' || shape.type === 'variant') && shape.options !== undefined) {
    return shape.options.flatMap((option) => unwrapAlternatives(option as SchemaNode));
  }
  return [shape];
}

function getFieldNames(shapes: readonly SchemaNode[]): string[] {
  return [...new Set(shapes.flatMap((shape) => Object.keys(shape.entries ?? {})))];
}

/** A problem with its path, but without a line and column. */
export interface Finding {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly fix: string;
  /** True if the key itself is invalid rather than its value. */
  readonly atKey: boolean;
}

type Issue = v.BaseIssue<unknown>;
type Schema = v.GenericSchema;

/** Turns a schema's issues into findings with fixes. */
export function toFindings(schema: Schema, issues: readonly Issue[]): Finding[] {
  const findings = issues.flatMap((issue) => convertIssue(schema, issue));
  const unique = new Map(
    findings.map((finding) => [`${finding.message} at ${JSON.stringify(finding.path)}`, finding]),
  );
  return [...unique.values()];
}

function convertIssue(schema: Schema, issue: Issue): Finding[] {
  const path = (issue.path ?? []).map((item) => item.key as string | number);
  const parent = path.slice(0, -1);
  // A list element is not a field, so the element itself is reported.
  const isField = issue.type === 'strict_object' && issue.path?.at(-1)?.type === 'object';
  // A list where an object is expected gives one finding, not one per field and item.
  if (isField && Array.isArray(issue.path?.at(-1)?.input))
    return [reportUnexpectedList(schema, issue, parent)];
  if (isField && issue.expected === 'never') return reportUnknownFields(schema, issue, parent);
  const isAbsent = issue.received === 'undefined';
  if (isAbsent && (isField || issue.type === 'variant')) return [reportMissingField(path)];
  if (issue.type === 'variant' || issue.type === 'picklist')
    return [reportInvalidChoice(issue, path)];
  if (issue.type === 'union') return reportUnionMismatch(schema, issue, path);
  const { message, fix } = describeIssue(
    issue,
    getFieldNames(getSchemasAt(schema, path, getRootInput(issue))),
  );
  return [{ path, message, fix, atKey: issue.path?.at(-1)?.origin === 'key' }];
}

function getRootInput(issue: Issue): unknown {
  return issue.path?.[0]?.input ?? issue.input;
}

function reportMissingField(path: DocumentPath): Finding {
  const field = String(path.at(-1));
  const [message, fix] = [`"${field}" is missing`, `add the field ${field}`];
  return { path: path.slice(0, -1), message, fix, atKey: false };
}

function reportUnexpectedList(schema: Schema, issue: Issue, path: DocumentPath): Finding {
  const fields = getFieldNames(getSchemasAt(schema, path, getRootInput(issue)));
  const fix = `write a map with these fields: ${fields.join(', ')}`;
  return { path, message: 'a list is not valid here', fix, atKey: false };
}

/** valibot stops at an object's first unknown field, so the others are collected here. */
function reportUnknownFields(schema: Schema, issue: Issue, parent: DocumentPath): Finding[] {
  const known = getFieldNames(getSchemasAt(schema, parent, getRootInput(issue)));
  const fields: object = issue.path?.at(-1)?.input ?? {};
  const empty = Object.entries(fields).filter(
    ([key, value]) => value === null && known.includes(key),
  );
  return Object.keys(fields)
    .filter((key) => !known.includes(key))
    .map((key) => {
      const [, name = '', value] = /^(\w+):(.+)$/.exec(key) ?? [];
      const owner = empty.find(([siblingKey]) =>
        getFieldNames(getSchemasAt(schema, [...parent, siblingKey], getRootInput(issue))).includes(
          key,
        ),
      );
      // In braces, YAML reads the words after an unquoted comma as a key without a value.
      const isRestOfText = Object(fields)[key] === null && /\s|[.!?]$/.test(key);
      if (isRestOfText && !known.includes(name)) {
        const message = `the comma before "${key}" ends the text`;
        return {
          path: [...parent, key],
          message,
          fix: 'put the whole text in quotation marks',
          atKey: true,
        };
      }
      const fix = known.includes(name)
        ? `add a space after the colon: ${name}: ${value}`
        : owner !== undefined
          ? `indent it: it belongs to ${owner[0]}`
          : findClosestMatch(key, known) === null && known.includes('where')
            ? `write it as where: { ${key}: … }`
            : formatSuggestion(key, known);
      return { path: [...parent, key], message: `unknown field "${key}"`, fix, atKey: true };
    });
}

function reportInvalidChoice(issue: Issue, path: DocumentPath): Finding {
  const choices = [...(issue.expected ?? '').matchAll(/"([^"]*)"/g)].map((match) => match[1] ?? '');
  const closest = typeof issue.input === 'string' ? findClosestMatch(issue.input, choices) : null;
  const { message, fix } = describeIssue(issue, []);
  const fallbackFix = hasCustomMessage(issue) ? fix : `write one of ${choices.join(', ')}`;
  return {
    path,
    message,
    fix: closest === null ? fallbackFix : `did you mean "${closest}"?`,
    atKey: false,
  };
}

/** Reports the issues of the union alternative that was most likely intended. */
function reportUnionMismatch(schema: Schema, issue: Issue, path: DocumentPath): Finding[] {
  const { input } = issue;
  const shapes = getSchemasAt(schema, path, getRootInput(issue));
  const likelyShape = Array.isArray(input)
    ? shapes.find(({ type }) => type === 'array' || type === 'tuple')
    : findClosestSchema(shapes, input);
  if (likelyShape !== undefined) {
    // The cast is safe: a `SchemaNode` is the schema itself.
    const alternative = likelyShape as unknown as Schema;
    const inner = v.safeParse(alternative, input);
    if (!inner.success)
      return toFindings(alternative, inner.issues).map((finding) => ({
        ...finding,
        path: [...path, ...finding.path],
      }));
  }
  const { message, fix } = describeIssue(issue, getFieldNames(shapes));
  return [{ path, message, fix, atKey: false }];
}

/** Returns the schema that shares the most fields with the input, counting near misses. */
function findClosestSchema(shapes: readonly SchemaNode[], input: unknown): SchemaNode | undefined {
  if (typeof input !== 'object' || input === null) return undefined;
  const rated = shapes.map((shape) => {
    const fields = Object.keys(shape.entries ?? {});
    return {
      shape,
      shared: Object.keys(input).filter((key) => findClosestMatch(key, fields)).length,
    };
  });
  const best = Math.max(0, ...rated.map(({ shared }) => shared));
  return best > 0 ? rated.find(({ shared }) => shared === best)?.shape : undefined;
}

/** Returns the message and fix for an issue. */

function describeIssue(
  issue: Issue,
  fields: readonly string[],
): { readonly message: string; readonly fix: string } {
  const fix = hasCustomMessage(issue) ? issue.message : getDefaultFix(issue, fields);
  return { message: formatIssueMessage(issue), fix };
}

/** valibot's default messages start with "Invalid "; custom ones never do. */
function hasCustomMessage({ message }: Issue): boolean {
  return !message.startsWith('Invalid ');
}

function formatIssueMessage({ type, input, path }: Issue): string {
  const isLength = type === 'max_length' || type === 'min_length';
  if (isLength && Array.isArray(input))
    return input.length === 0 ? 'this list is empty' : `this list has ${input.length} entries`;
  if (isLength) return `this string has ${String(input).length} characters`;
  if (input === null) return 'the value is missing';
  // A duration or a size has already been converted to a number.
  const typed = path?.at(-1)?.value;
  return `${formatValue(typeof input === 'number' && typeof typed === 'string' ? typed : input)} is not valid here`;
}

function formatValue(value: unknown): string {
  // Checks see values after durations became numbers, so printing them would not match the input.
  if (Array.isArray(value)) return 'this list';
  if (typeof value === 'object' && value !== null) return 'this';
  if (typeof value === 'string') return `"${value.length > 60 ? `${value.slice(0, 57)}…` : value}"`;
  return value === undefined ? 'nothing' : String(value);
}

const FIXES_BY_TYPE: Readonly<Record<string, string>> = {
  array: 'write a list: [ … ]',
  string: 'write a string',
  number: 'write a number',
  boolean: 'write true or false',
};

function getDefaultFix(issue: Issue, fields: readonly string[]): string {
  // Validation issues have a `requirement`; schema issues do not.
  const requirement = String((issue as { readonly requirement?: unknown }).requirement);
  switch (issue.type) {
    case 'min_length':
      return `use at least ${requirement}`;
    case 'max_length':
      return `use at most ${requirement}`;
    case 'min_value':
      return `write at least ${requirement}`;
    case 'max_value':
      return `write at most ${requirement}`;
    case 'literal':
      return `write ${(issue.expected ?? '').replaceAll('"', '')}`;
    case 'strict_object':
    case 'record':
      return fields.length === 0
        ? 'write a map: { … }'
        : `write a map with these fields: ${fields.join(', ')}`;
    default:
      return FIXES_BY_TYPE[issue.type] ?? 'see docs/scenario-format.md';
  }
}
