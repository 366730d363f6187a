/** The Go names of API types and the order of their fields, which only errors show. */

import table from '../goStructs.json' with { type: 'json' };

/** A struct's Go name, then its fields. A field of a named string or map type has `=type`. */
const GO_STRUCTS: Readonly<Record<string, string>> = table;

/** Takes a type of fields.json, and returns a name such as `v2.MetricSpec`. */
export function getGoStructName(type: string): string {
  return GO_STRUCTS[type]?.split(' ', 1)[0] ?? `v1.${type}`;
}

export function getGoFieldOrder(type: string): string[] {
  return GO_STRUCTS[type]?.replace(/=\S+/g, '').split(' ').slice(1) ?? [];
}

/** Returns a name such as `v1.Protocol`; undefined = the field's type has no name of its own. */
export function getNamedFieldType(type: string, field: string): string | undefined {
  return GO_STRUCTS[type]
    ?.split(' ')
    .find((entry) => entry.startsWith(`${field}=`))
    ?.slice(field.length + 1);
}
