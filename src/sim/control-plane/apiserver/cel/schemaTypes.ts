/** The CEL type of a schema's values, with their largest size (apiserver pkg/cel/common/schemas.go). */

import { countUtf8Bytes } from '../../../base/text/goFormat';
import type { CrdSchema } from '../kinds/schemaRules';

export interface StaticType {
  /** Such as `int`, `list` or `object`. */
  readonly kind: string;
  /** The items of a list, the values of a map, or the content of an optional. */
  readonly element?: StaticType;
  readonly key?: StaticType;
  readonly fields?: ReadonlyMap<string, StaticType>;
  /** The name of an object's type. */
  readonly name?: string;
  readonly isNullable?: boolean | undefined;
  /** Tells a type that is `dyn` for the real server from one that could not be inferred. */
  readonly isDeclaredDyn?: true;
  /** In items or bytes. */
  readonly maxSize?: number;
  /** The length of the shortest JSON. Only the types of a schema have it. */
  readonly minBytes?: number;
}

/** What has no limit in the schema is limited by the size of a request. */
export const MAX_REQUEST_BYTES = 3 * 1024 * 1024;
const MAX_CONTENT_BYTES = MAX_REQUEST_BYTES - 2;

const RESERVED_WORDS = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const ESCAPES: Readonly<Record<string, string>> = {
  __: 'underscores',
  '.': 'dot',
  '-': 'dash',
  '/': 'slash',
};

/** The names under which an expression can select a property (apiserver pkg/cel/escaping.go). */
export function getCelNames(name: string): string[] {
  if (RESERVED_WORDS.has(name)) return [`__${name}__`, name];
  return [name.replace(/__|[./-]/g, (part) => `__${ESCAPES[part]}__`)];
}

const STRING = { type: 'string' };
const RESOURCE_PROPERTIES = {
  apiVersion: STRING,
  kind: STRING,
  metadata: { type: 'object', properties: { name: STRING, generateName: STRING } },
};

export function getProperties(schema: CrdSchema): [string, CrdSchema][] {
  const { apiVersion, kind, metadata } = schema.properties ?? {};
  // The schema's own limits on these fields count only if it declares all of them.
  const isDeclared =
    apiVersion && kind && metadata?.properties?.name && metadata.properties.generateName;
  const isResource = schema['x-kubernetes-embedded-resource'] && !isDeclared;
  return Object.entries({ ...schema.properties, ...(isResource && RESOURCE_PROPERTIES) });
}

const SCALARS = new Map<string | undefined, StaticType>([
  ['integer', { kind: 'int', minBytes: 1 }],
  ['number', { kind: 'double', minBytes: 1 }],
  ['boolean', { kind: 'bool', minBytes: 4 }],
]);

function toStringType({ format, maxLength, enum: choices }: CrdSchema): StaticType {
  if (format === 'duration') return { kind: 'duration', minBytes: 3, maxSize: 32 };
  if (format === 'date') return { kind: 'timestamp', minBytes: 12, maxSize: 12 };
  if (format === 'date-time') return { kind: 'timestamp', minBytes: 21, maxSize: 32 };
  if (format === 'byte')
    return { kind: 'bytes', minBytes: 2, maxSize: maxLength ?? MAX_CONTENT_BYTES };
  const sizes =
    maxLength === undefined
      ? (choices?.map((choice) => (typeof choice === 'string' ? countUtf8Bytes(choice) : 0)) ?? [
          MAX_CONTENT_BYTES,
        ])
      : [4 * maxLength];
  return { kind: 'string', minBytes: 2, maxSize: Math.max(0, ...sizes) };
}

/** Returns undefined for a schema without a type, whose values rules cannot read. */
export function toStaticType(schema: CrdSchema, name = 'selfType'): StaticType | undefined {
  const { type, items, additionalProperties: values } = schema;
  if (schema['x-kubernetes-int-or-string'])
    return {
      kind: 'dyn',
      isDeclaredDyn: true,
      minBytes: 1,
      maxSize: schema.maxLength === undefined ? MAX_CONTENT_BYTES : 4 * schema.maxLength,
    };
  const scalar = type === 'string' ? toStringType(schema) : SCALARS.get(type);
  if (scalar) return { ...scalar, isNullable: schema.nullable };
  const collect = (
    kind: string,
    element: StaticType | undefined,
    max: number | undefined,
    overhead: number,
  ) =>
    element && {
      kind,
      element,
      minBytes: 2,
      ...(kind === 'map' && { key: { kind: 'string' } }),
      maxSize: Math.max(
        0,
        max ?? Math.floor(MAX_CONTENT_BYTES / ((element.minBytes ?? 0) + overhead)),
      ),
    };
  if (type === 'array')
    return collect('list', items && toStaticType(items, `${name}.@idx`), schema.maxItems, 1);
  if (type !== 'object') return undefined;
  if (typeof values === 'object')
    return collect('map', toStaticType(values, `${name}.@elem`), schema.maxProperties, 6);
  const fields = new Map<string, StaticType>();
  let minBytes = 2;
  for (const [property, child] of getProperties(schema)) {
    const field = toStaticType(child, `${name}.${property}`);
    if (field === undefined) continue;
    for (const celName of getCelNames(property)) fields.set(celName, field);
    if (schema.required?.includes(property) && child.default == null)
      minBytes += property.length + (field.minBytes ?? 0) + 4;
  }
  return { kind: 'object', name, fields, minBytes };
}

export function formatType({ kind, name = kind, key, element }: StaticType): string {
  if (element === undefined) return name;
  return `${kind === 'optional' ? 'optional_type' : kind}(${key ? `${formatType(key)}, ` : ''}${formatType(element)})`;
}
