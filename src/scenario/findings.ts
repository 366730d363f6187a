import * as v from 'valibot';
import { nearest, suggestion } from '../components/suggest';

export type Path = readonly (string | number)[];

/** A problem at a value. */
export function finding(path: Path, message: string, remedy: string): Finding {
  return { path, message, remedy, atKey: false };
}

/** Looks into valibot's schemas: which fields and which ways of writing there are at a place. */
interface Shape {
  readonly type: string;
  readonly pipe?: readonly Shape[];
  readonly entries?: Readonly<Record<string, Shape>>;
  readonly wrapped?: Shape;
  readonly options?: readonly unknown[];
  readonly item?: Shape;
  readonly value?: Shape;
  readonly literal?: unknown;
}
/** All shapes that a value at `path` may have; `root` tells which verb an action on the way has. */
function shapesAt(schema: v.GenericSchema, path: Path, root: unknown): Shape[] {
  // Every valibot schema has a type; the other fields are there or not.
  let shapes = ways(schema as unknown as Shape);
  let value = root;
  for (const key of path) {
    shapes = fitting(shapes, value).flatMap((shape) => {
      const next = below(shape, key);
      return next === undefined ? [] : ways(next);
    });
    value = fieldOf(value, key);
  }
  return fitting(shapes, value);
}

function below(shape: Shape, key: string | number): Shape | undefined {
  if (shape.type === 'record') return shape.value;
  if (shape.entries !== undefined && Object.hasOwn(shape.entries, key)) return shape.entries[key];
  return shape.item;
}

function fieldOf(value: unknown, key: string | number): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Readonly<Record<string, unknown>>)[key]
    : undefined;
}

/** Of several verbs, plugins or kinds of question, only the one that is written, or that holds when none is. */
function fitting(shapes: readonly Shape[], value: unknown): Shape[] {
  const tells = (key: string) =>
    shapes.some(({ entries }) => entries?.[key]?.literal !== undefined);
  const key = ['name', 'do', 'kind'].find(tells) ?? 'do';
  const written = fieldOf(value, key);
  const own = shapes.filter(({ entries }) =>
    [entries?.[key]?.literal, entries?.[key]?.wrapped?.literal ?? {}].includes(written),
  );
  return own.length > 0 ? own : [...shapes];
}

/** The schemas behind optional, nullable, union and variant. */
function ways(shape: Shape): Shape[] {
  if (shape.wrapped !== undefined) return ways(shape.wrapped);
  // A short form is written out first, and then has the fields.
  const long = shape.type === 'unknown' && shape.pipe?.find(({ entries }) => entries);
  if (long) return [long];
  if ((shape.type === 'union' || shape.type === 'variant') && shape.options !== undefined) {
    return shape.options.flatMap((option) => ways(option as Shape));
  }
  return [shape];
}

/** Names of the fields of shapes. */
function fieldsOf(shapes: readonly Shape[]): string[] {
  return [...new Set(shapes.flatMap((shape) => Object.keys(shape.entries ?? {})))];
}

/** A problem without its place in the text. */
export interface Finding {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly remedy: string;
  /** True when the key itself is at fault, not its value. */
  readonly atKey: boolean;
}

type Issue = v.BaseIssue<unknown>;
type Schema = v.GenericSchema;

/** Turns a schema's issues into findings with remedies. */
export function findingsOf(schema: Schema, issues: readonly Issue[]): Finding[] {
  const all = issues.flatMap((issue) => findingsOfIssue(schema, issue));
  const named = new Map(all.map((one) => [`${one.message} at ${JSON.stringify(one.path)}`, one]));
  return [...named.values()];
}

function findingsOfIssue(schema: Schema, issue: Issue): Finding[] {
  const path = (issue.path ?? []).map((item) => item.key as string | number);
  const parent = path.slice(0, -1);
  // An entry of a list is no field of its own: what is wrong is the entry.
  const isField = issue.type === 'strict_object' && issue.path?.at(-1)?.type === 'object';
  // A list where fields are expected: one finding, not one for every field and every item.
  if (isField && Array.isArray(issue.path?.at(-1)?.input)) return [noList(schema, issue, parent)];
  if (isField && issue.expected === 'never') return unknownFields(schema, issue, parent);
  const isAbsent = issue.received === 'undefined';
  if (isAbsent && (isField || issue.type === 'variant')) return [missing(path)];
  if (issue.type === 'variant' || issue.type === 'picklist') return [noSuchChoice(issue, path)];
  if (issue.type === 'union') return noWayFits(schema, issue, path);
  const { message, remedy } = say(issue, fieldsOf(shapesAt(schema, path, rootOf(issue))));
  return [{ path, message, remedy, atKey: issue.path?.at(-1)?.origin === 'key' }];
}

function rootOf(issue: Issue): unknown {
  return issue.path?.[0]?.input ?? issue.input;
}

function missing(path: Path): Finding {
  const field = String(path.at(-1));
  const [message, remedy] = [`"${field}" is missing`, `add the field ${field}`];
  return { path: path.slice(0, -1), message, remedy, atKey: false };
}

function noList(schema: Schema, issue: Issue, path: Path): Finding {
  const fields = fieldsOf(shapesAt(schema, path, rootOf(issue)));
  const remedy = `write fields: ${fields.join(', ')}`;
  return { path, message: 'a list is not possible here', remedy, atKey: false };
}

/** valibot stops at the first unknown field of an object; the others are named with it. */
function unknownFields(schema: Schema, issue: Issue, parent: Path): Finding[] {
  const known = fieldsOf(shapesAt(schema, parent, rootOf(issue)));
  const fields: object = issue.path?.at(-1)?.input ?? {};
  const empty = Object.entries(fields).filter(
    ([key, value]) => value === null && known.includes(key),
  );
  return Object.keys(fields)
    .filter((key) => !known.includes(key))
    .map((key) => {
      const [, name = '', value] = /^(\w+):(.+)$/.exec(key) ?? [];
      const owner = empty.find(([above]) =>
        fieldsOf(shapesAt(schema, [...parent, above], rootOf(issue))).includes(key),
      );
      const remedy = known.includes(name)
        ? `write a space behind the colon: ${name}: ${value}`
        : owner !== undefined
          ? `indent it: it belongs to ${owner[0]}`
          : nearest(key, known) === null && known.includes('where')
            ? `write it as where: { ${key}: … }`
            : suggestion(key, known);
      return { path: [...parent, key], message: `unknown field "${key}"`, remedy, atKey: true };
    });
}

function noSuchChoice(issue: Issue, path: Path): Finding {
  const choices = [...(issue.expected ?? '').matchAll(/"([^"]*)"/g)].map((match) => match[1] ?? '');
  const near = typeof issue.input === 'string' ? nearest(issue.input, choices) : null;
  const { message, remedy } = say(issue, []);
  const listed = isOwnText(issue) ? remedy : `write one of ${choices.join(', ')}`;
  return {
    path,
    message,
    remedy: near === null ? listed : `did you mean "${near}"?`,
    atKey: false,
  };
}

/** Of several ways to write a value, the one that was most likely meant says best what is wrong. */
function noWayFits(schema: Schema, issue: Issue, path: Path): Finding[] {
  const { input } = issue;
  const shapes = shapesAt(schema, path, rootOf(issue));
  const meant = Array.isArray(input)
    ? shapes.find(({ type }) => type === 'array' || type === 'tuple')
    : nearestShape(shapes, input);
  if (meant !== undefined) {
    // Shapes are the schemas themselves, seen from another side.
    const way = meant as unknown as Schema;
    const inner = v.safeParse(way, input);
    if (!inner.success)
      return findingsOf(way, inner.issues).map((one) => ({ ...one, path: [...path, ...one.path] }));
  }
  const { message, remedy } = say(issue, fieldsOf(shapes));
  return [{ path, message, remedy, atKey: false }];
}

/** The shape that shares most fields with what is written, near misses included. */
function nearestShape(shapes: readonly Shape[], input: unknown): Shape | undefined {
  if (typeof input !== 'object' || input === null) return undefined;
  const rated = shapes.map((shape) => {
    const fields = Object.keys(shape.entries ?? {});
    return { shape, shared: Object.keys(input).filter((key) => nearest(key, fields)).length };
  });
  const best = Math.max(0, ...rated.map(({ shared }) => shared));
  return best > 0 ? rated.find(({ shared }) => shared === best)?.shape : undefined;
}

/** Words for a schema's complaint: what is there, and what to write instead. */

function say(
  issue: Issue,
  fields: readonly string[],
): { readonly message: string; readonly remedy: string } {
  const remedy = isOwnText(issue) ? issue.message : advice(issue, fields);
  return { message: complaint(issue), remedy };
}

/** valibot's own texts begin so; ours never do. */
function isOwnText({ message }: Issue): boolean {
  return !message.startsWith('Invalid ');
}

function complaint({ type, input }: Issue): string {
  const isLength = type === 'max_length' || type === 'min_length';
  if (isLength && Array.isArray(input))
    return input.length === 0 ? 'this list is empty' : `this list has ${input.length} entries`;
  if (isLength) return `this text has ${String(input).length} characters`;
  if (input === null) return 'there is nothing here';
  return `${show(input)} is not possible here`;
}

function show(value: unknown): string {
  // Checks see values after their durations have become numbers: nobody wrote those.
  if (Array.isArray(value)) return 'this list';
  if (typeof value === 'object' && value !== null) return 'this';
  if (typeof value === 'string') return `"${value.length > 60 ? `${value.slice(0, 57)}…` : value}"`;
  return value === undefined ? 'nothing' : String(value);
}

const KINDS: Readonly<Record<string, string>> = {
  array: 'write a list: [ … ]',
  string: 'write a text',
  number: 'write a number',
  boolean: 'write true or false',
};

function advice(issue: Issue, fields: readonly string[]): string {
  // Validations carry what they require; schemas do not.
  const requirement = String((issue as { readonly requirement?: unknown }).requirement);
  switch (issue.type) {
    case 'min_length':
      return `at least ${requirement} are needed`;
    case 'max_length':
      return `at most ${requirement} are possible`;
    case 'min_value':
      return `write at least ${requirement}`;
    case 'max_value':
      return `write at most ${requirement}`;
    case 'literal':
      return `write ${(issue.expected ?? '').replaceAll('"', '')}`;
    case 'strict_object':
    case 'record':
      return fields.length === 0 ? 'write fields: { … }' : `write fields: ${fields.join(', ')}`;
    default:
      return KINDS[issue.type] ?? 'see the reference of the format';
  }
}
