/** Prints an object as YAML lines, each with whoever changed it last. */

import type { RequestTrace } from '../../sim/apiserver/traceBuilder';
import { isSameJson } from '../../sim/kernel/json';

export interface ObjectVersion {
  /** '' for the version that the others are compared with. */
  readonly by: string;
  readonly object: unknown;
}

export interface ObjectLine {
  /** For example `spec.containers[0].image`. */
  readonly path: string;
  readonly text: string;
  readonly sign: '' | '+' | '~' | '−';
  readonly by: string;
  /** The line leads to others, or is one that was asked for. */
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

/** The first is as long as the object, and the second is known only once etcd has stored it. */
const OMITTED_FIELDS = ['metadata.managedFields', 'metadata.resourceVersion'];

/** The versions of a request's object up to a stage. Without a stage, it is the body as sent. */
export function listVersions(
  { existing, body, mutations }: RequestTrace,
  stage: string | undefined,
): ObjectVersion[] {
  const made = mutations.filter(({ by }) => stage !== 'mutation' || by !== 'strategy');
  const [first, last] = [made[0], made.at(-1)];
  if (stage === undefined || !first || !last) return [{ by: '', object: body }];
  if (existing?.kind !== last.object.kind) return [{ by: '', object: first.object }, ...made];
  // A subresource such as Scale is copied into the stored object after mutating admission.
  const copied = { by: 'request', object: { ...last.object, metadata: existing.metadata } };
  return [
    { by: '', object: existing },
    ...(first.object.kind === existing.kind ? made : [copied, last]),
  ];
}

export function listObjectLines(
  versions: readonly ObjectVersion[],
  options: LineOptions,
): ObjectLine[] {
  return listChildren(versions, '', '', options);
}

function listChildren(
  versions: readonly ObjectVersion[],
  path: string,
  indent: string,
  options: LineOptions,
): ObjectLine[] {
  const [first, last] = [versions[0]?.object, versions.at(-1)?.object];
  if (!isObjectOrArray(last)) return [];
  const isList = Array.isArray(last);
  const keys = Object.keys({
    ...(path === '' && { apiVersion: '', kind: '' }),
    ...(isObjectOrArray(first) && first),
    ...last,
  });
  return keys.flatMap((key): ObjectLine[] => {
    const field = isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`;
    const values = versions.map(({ by, object }) => ({
      by,
      object: (isObjectOrArray(object) ? object[key] : undefined) ?? undefined,
    }));
    const [before, after] = [values[0]?.object, values.at(-1)?.object];
    if ((before ?? after) === undefined || OMITTED_FIELDS.includes(field)) return [];
    const authors = isSameJson(before, after)
      ? []
      : values.filter(({ object }, i) => i > 0 && !isSameJson(object, values[i - 1]?.object));
    const shown = authors.filter(({ by }) => !options.hidden.includes(by));
    const isAsked = options.paths.some((asked) => asked.startsWith(field));
    const isNew = before === undefined;
    if (isNew && shown.length === 0 && !isAsked) return [];
    const name = `${indent}${isList ? '-' : `${key}:`}`;
    const isOpen = options.isExpanded || isAsked || authors.length > (isNew ? 1 : 0);
    const children = isOpen
      ? listChildren(
          values,
          field,
          isList || !Array.isArray(after) ? `${indent}  ` : indent,
          options,
        )
      : [];
    const [child, ...rest] = children;
    if (child === undefined) {
      const by = authors.at(-1)?.by ?? '';
      const sign = by === '' ? '' : isNew ? '+' : after === undefined ? '−' : '~';
      const text = `${name} ${formatInline(after ?? before).replaceAll('\n', '\\n')}`;
      return [{ path: field, text, sign, by, isEssential: isAsked || by !== '' }];
    }
    const isEssential = children.some((line) => line.isEssential);
    if (isList)
      return [{ ...child, isEssential, text: `${name} ${child.text.trimStart()}` }, ...rest];
    const by = isNew && authors.length === 1 ? (authors[0]?.by ?? '') : '';
    return [{ path: field, text: name, sign: by === '' ? '' : '+', by, isEssential }, ...children];
  });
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
