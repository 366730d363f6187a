/** Prints the object of an API request as YAML lines, each with the stage that changed it last. */

import type { RequestTrace } from '../../sim/apiserver/traceBuilder';
import { isSameJson } from '../../sim/kernel/json';

export interface ObjectVersion {
  /** Who made this version, such as an admission plugin. '' for the one that the others are compared with. */
  readonly by: string;
  readonly object: unknown;
}

export interface ObjectLine {
  /** For example `spec.containers[0].image`. */
  readonly path: string;
  readonly text: string;
  /** Added, changed or removed. */
  readonly sign: '' | '+' | '~' | '−';
  readonly by: string;
  /** Whether the line is changed or asked for, or is the parent of such a line. */
  readonly isEssential: boolean;
}

export interface LineOptions {
  /** Otherwise a field with a single author takes a single line. */
  readonly isExpanded: boolean;
  /** Fields that these authors added are left out. */
  readonly hidden: readonly string[];
  /** These fields always get lines of their own. */
  readonly paths: readonly string[];
}

/** `managedFields` is as long as the object, and `resourceVersion` is known only once it is stored. */
const OMITTED_FIELDS = ['metadata.managedFields', 'metadata.resourceVersion'];

/** The versions of a request's object up to a stage. Without a stage, it is the body as sent. */
export function listVersions(
  { existing, body, mutations }: RequestTrace,
  stage: string | undefined,
): ObjectVersion[] {
  // The resource's strategy runs after the mutation stage.
  const reached = mutations.filter(({ by }) => stage !== 'mutation' || by !== 'strategy');
  const [first, last] = [reached[0], reached.at(-1)];
  if (stage === undefined || !first || !last) return [{ by: '', object: body }];
  if (existing?.kind !== last.object.kind) return [{ by: '', object: first.object }, ...reached];
  // A subresource such as Scale is copied into the stored object after mutating admission.
  const copied = { by: 'request', object: { ...last.object, metadata: existing.metadata } };
  return [
    { by: '', object: existing },
    ...(first.object.kind === existing.kind ? reached : [copied, last]),
  ];
}

export function listObjectLines(
  versions: readonly ObjectVersion[],
  options: LineOptions,
): ObjectLine[] {
  return listChildren(versions, '', '', options);
}

/** The lines of the fields or items of one value. `versions` are that value's own. */
function listChildren(
  versions: readonly ObjectVersion[],
  path: string,
  indent: string,
  options: LineOptions,
): ObjectLine[] {
  const [first, last] = [versions[0]?.object, versions.at(-1)?.object];
  if (!isObjectOrArray(last)) return [];
  const isList = Array.isArray(last);
  // `apiVersion` and `kind` come first, and a removed field keeps its place.
  const keys = Object.keys({
    ...(path === '' && { apiVersion: '', kind: '' }),
    ...(isObjectOrArray(first) && first),
    ...last,
  });
  return keys.flatMap((key) => {
    const fieldPath = path === '' ? key : `${path}.${key}`;
    const fieldVersions = versions.map(({ by, object }) => ({
      by,
      // Null counts as absent.
      object: (isObjectOrArray(object) ? object[key] : undefined) ?? undefined,
    }));
    const place = { path: isList ? `${path}[${key}]` : fieldPath, key, isItem: isList, indent };
    return listFieldLines(fieldVersions, place, options);
  });
}

interface FieldPlace {
  readonly path: string;
  readonly key: string;
  /** Whether it is an item of a list. */
  readonly isItem: boolean;
  readonly indent: string;
}

/** The lines of one field: a single line with its value inline, or a line and its children. */
function listFieldLines(
  versions: readonly ObjectVersion[],
  { path, key, isItem, indent }: FieldPlace,
  options: LineOptions,
): ObjectLine[] {
  const [before, after] = [versions[0]?.object, versions.at(-1)?.object];
  if ((before ?? after) === undefined || OMITTED_FIELDS.includes(path)) return [];
  const authors = listAuthors(versions);
  const isAsked = options.paths.some((asked) => asked.startsWith(path));
  const isNew = before === undefined;
  if (isNew && !isAsked && authors.every((author) => options.hidden.includes(author))) return [];

  // One line is enough for a field that is unchanged, or that one author has added whole.
  const isAddedWhole = isNew && authors.length === 1;
  const isOpen = options.isExpanded || isAsked || (authors.length > 0 && !isAddedWhole);
  // As in kubectl's YAML, a list is not indented under its key.
  const childIndent = Array.isArray(after) && !isItem ? indent : `${indent}  `;
  const children = isOpen ? listChildren(versions, path, childIndent, options) : [];
  const label = indent + (isItem ? '-' : `${key}:`);
  const [firstChild, ...otherChildren] = children;
  if (firstChild === undefined) {
    const by = authors.at(-1) ?? '';
    const text = `${label} ${formatInline(after ?? before).replaceAll('\n', '\\n')}`;
    const sign = by === '' ? '' : getSign(before, after);
    return [{ path, text, sign, by, isEssential: isAsked || by !== '' }];
  }
  const isEssential = children.some((line) => line.isEssential);
  // An item's dash shares a line with its first field.
  if (isItem)
    return [
      { ...firstChild, isEssential, text: `${label} ${firstChild.text.trimStart()}` },
      ...otherChildren,
    ];
  const by = isAddedWhole ? (authors[0] ?? '') : '';
  return [{ path, text: label, sign: by === '' ? '' : '+', by, isEssential }, ...children];
}

/** Who has changed a value, in order. Nobody has if it ends as it began. */
function listAuthors(versions: readonly ObjectVersion[]): string[] {
  if (isSameJson(versions[0]?.object, versions.at(-1)?.object)) return [];
  return versions
    .filter(({ object }, i) => i > 0 && !isSameJson(object, versions[i - 1]?.object))
    .map(({ by }) => by);
}

function getSign(before: unknown, after: unknown): ObjectLine['sign'] {
  if (before === undefined) return '+';
  return after === undefined ? '−' : '~';
}

function isObjectOrArray(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function formatInline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatInline).join(', ')}]`;
  if (!isObjectOrArray(value)) return value === '' ? '""' : String(value);
  const fields = Object.entries(value).filter(([, fieldValue]) => fieldValue !== undefined);
  return `{${fields.map(([key, fieldValue]) => `${key}: ${formatInline(fieldValue)}`).join(', ')}}`;
}
