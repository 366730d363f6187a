/** Decodes a configuration file into a Go struct, with the errors of apimachinery's serializer. */

import { formatYamlError, readYaml } from '../../base/text/yamlReader';
import { parseGoDurationNanos } from '../api/goDuration';

/**
 * A Go type by name, a slice, or a struct whose name is under `$`, by default in the package `v1`.
 * `duration` is metav1.Duration, and `any` is not checked.
 */
export type Shape = string | readonly [Shape] | { readonly [field: string]: Shape };

/** Joins errors as apimachinery's Aggregate does. */
export function formatAggregate(errors: readonly string[]): string {
  const distinct = [...new Set(errors)];
  return distinct.length > 1 ? `[${distinct.join(', ')}]` : distinct.join();
}

const isSlice = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

function getGoType(shape: Shape): string {
  if (typeof shape === 'string') return shape === 'duration' ? 'string' : shape;
  if (isSlice(shape)) return `[]${getGoType(shape[0])}`;
  return `${shape.$}`.includes('.') ? `${shape.$}` : `v1.${shape.$}`;
}

/** The lowest value of each integer type, and the first that is too high. */
const INTEGER_RANGES: Readonly<Record<string, readonly [number, number]>> = {
  int32: [-(2 ** 31), 2 ** 31],
  int64: [-(2 ** 63), 2 ** 63],
  'v1.VerbosityLevel': [0, 2 ** 32],
};

/** Returns how Go names a value that the type cannot hold, or ''. */
function describeMismatch(value: unknown, shape: Shape): string {
  if (getJsonType(value) !== getExpectedJsonType(shape)) return getJsonType(value);
  const range = typeof shape === 'string' ? INTEGER_RANGES[shape] : undefined;
  if (range === undefined || typeof value !== 'number') return '';
  return Number.isInteger(value) && value >= range[0] && value < range[1] ? '' : `number ${value}`;
}

function getJsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function getExpectedJsonType(shape: Shape): string {
  if (typeof shape !== 'string') return getJsonType(shape);
  if (/^(int|float)/.test(shape) || shape in INTEGER_RANGES) return 'number';
  if (shape.startsWith('map[')) return 'object';
  return shape === 'bool' ? 'bool' : 'string';
}

function decodeBytes(text: string): string {
  const data = text.replace(/[\r\n]/g, '');
  const [valid = ''] = /^(?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?/i.exec(data) ?? [];
  if (valid === data) return atob(data);
  const offset = valid.length + Math.max(0, data.slice(valid.length).search(/[^a-z\d+/]/i));
  throw new Error(`illegal base64 data at input byte ${offset}`);
}

/** Drops nulls and unknown fields, whose paths go to `unknownFields`, and decodes `[]uint8`. */
export function decodeFields<T>(
  root: unknown,
  rootShape: Shape,
  unknownFields: string[] = [],
): T | Error {
  const decode = (value: unknown, shape: Shape, owner: Shape, path: string): unknown => {
    if (shape === 'any') return value;
    const mismatch = describeMismatch(value, shape);
    if (mismatch !== '')
      throw new Error(
        `json: cannot unmarshal ${mismatch} into Go struct field ${`${owner}`.replace(/.*\./, '')}${path.replace(/\[\d+\]/g, '')} of type ${getGoType(shape)}`,
      );
    const duration = shape === 'duration' && parseGoDurationNanos(value as string);
    if (duration instanceof Error) throw duration;
    const itemType = typeof shape === 'string' && /^map\[string\](\w+)$/.exec(shape)?.[1];
    if (itemType)
      for (const item of Object.values(value as object))
        if (item !== null) decode(item, itemType, owner, path);
    if (typeof shape === 'string')
      return shape === '[]uint8' ? decodeBytes(value as string) : value;
    if (isSlice(shape))
      return (value as unknown[]).flatMap((item, i) =>
        item === null ? [] : [decode(item, shape[0], owner, `${path}[${i}]`)],
      );
    const fields = Object.entries(value as object).flatMap(([key, item]) => {
      const field = key !== '$' && Object.hasOwn(shape, key) ? shape[key] : undefined;
      if (field === undefined) unknownFields.push(`${path}.${key}`.slice(1));
      return field === undefined || item === null
        ? []
        : [[key, decode(item, field, shape.$ ?? '', `${path}.${key}`)]];
    });
    return Object.fromEntries(fields);
  };
  if (getJsonType(root) !== 'object')
    return new Error(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${getJsonType(root)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    );
  try {
    return decode(root, rootShape, '', '') as T;
  } catch (error) {
    return error as Error;
  }
}

interface DocumentType {
  readonly apiVersion: string;
  readonly kind: string;
  /** The source line that names the program's set of known types. */
  readonly scheme: string;
  readonly fields: Readonly<Record<string, Shape>>;
  /** The document must name its type, and may have no unknown fields. */
  readonly isStrict?: boolean;
}

export function decodeDocument<T>(text: string, type: DocumentType): T | Error {
  const yaml = readYaml(text);
  if ('error' in yaml) return new Error(formatYamlError(yaml.error, text));
  const header = { $: type.kind, apiVersion: 'string', kind: 'string' };
  const named = decodeFields<Partial<DocumentType>>(yaml.value ?? {}, header);
  if (named instanceof Error) return named;
  if (type.isStrict && !(named.kind && named.apiVersion))
    return new Error(`Object '${named.kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`);
  const { apiVersion = type.apiVersion, kind = type.kind } = named;
  if (apiVersion !== type.apiVersion || kind !== type.kind)
    return new Error(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${type.scheme}"`,
    );
  const unknown: string[] = [];
  const document = decodeFields<T>(yaml.value ?? {}, { ...header, ...type.fields }, unknown);
  if (document instanceof Error || !type.isStrict || unknown.length === 0) return document;
  return new Error(
    `strict decoding error: ${unknown
      .sort()
      .map((path) => `unknown field "${path}"`)
      .join(', ')}`,
  );
}
