/**
 * Formats the object of an API request as YAML lines. Each line is annotated with its author: the
 * admission plugin or other stage of the API server that last changed the field.
 */

import { isSameJson } from '../../sim/base/kernel/json';
import type { RequestTrace } from '../../sim/cluster/inspection/apiserver/traceBuilder';

export interface ObjectVersion {
  /** The author of this version, such as an admission plugin, or '' for the baseline version. */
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
  /**
   * Whether the line is changed, is listed in `LineOptions.paths`, or is the parent of such a line.
   */
  readonly isEssential: boolean;
}

export interface LineOptions {
  /**
   * Whether to expand every nested field. If false, a field that is unchanged, or was added whole
   * by one author, is printed inline on one line.
   */
  readonly isExpanded: boolean;
  /** Fields that these authors added are left out. */
  readonly hidden: readonly string[];
  /**
   * The paths of fields that are always printed on a separate line, with their parents expanded.
   */
  readonly paths: readonly string[];
}

/**
 * Fields that are never printed: `managedFields` would double the output, and `resourceVersion` is
 * assigned only when the object is stored.
 */
const OMITTED_FIELDS = ['metadata.managedFields', 'metadata.resourceVersion'];

/**
 * Returns the successive versions of a request's object up to `stage`, baseline first. If `stage`
 * is undefined, returns only the request body as it was sent.
 */
export function listVersions(
  { existing, body, mutations }: RequestTrace,
  stage: string | undefined,
): ObjectVersion[] {
  // Changes by the resource's REST strategy happen after mutating admission, so that stage omits
  // them.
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

/**
 * Returns the lines for the fields or list items of the value at `path`. `versions` holds the
 * versions of that value, and not of the whole object.
 */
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

/** Returns the lines of one field: one line with the value inline, or a key and its children. */
function listFieldLines(
  versions: readonly ObjectVersion[],
  { path, key, isItem, indent }: FieldPlace,
  options: LineOptions,
): ObjectLine[] {
  const [before, after] = [versions[0]?.object, versions.at(-1)?.object];
  if ((before ?? after) === undefined || OMITTED_FIELDS.includes(path)) return [];
  const authors = listAuthors(versions);
  const isInRequestedPath = options.paths.some((requested) => requested.startsWith(path));
  const isNew = before === undefined;
  if (isNew && !isInRequestedPath && authors.every((author) => options.hidden.includes(author)))
    return [];

  // One line is enough for a field that is unchanged, or that one author has added whole.
  const isAddedWhole = isNew && authors.length === 1;
  const showsChildren =
    options.isExpanded || isInRequestedPath || (authors.length > 0 && !isAddedWhole);
  // As in kubectl's YAML, a list is not indented under its key.
  const childIndent = Array.isArray(after) && !isItem ? indent : `${indent}  `;
  const children = showsChildren ? listChildren(versions, path, childIndent, options) : [];
  const label = indent + (isItem ? '-' : `${key}:`);
  const [firstChild, ...otherChildren] = children;
  if (firstChild === undefined) {
    const by = authors.at(-1) ?? '';
    const text = `${label} ${formatInline(after ?? before).replaceAll('\n', '\\n')}`;
    const sign = by === '' ? '' : getSign(before, after);
    return [{ path, text, sign, by, isEssential: isInRequestedPath || by !== '' }];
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

/**
 * Returns the authors that changed a value, in order, or [] if its first and last versions are
 * equal.
 */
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
