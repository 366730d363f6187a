/** Finds the objects of the scenario's schema by the paths of a `FieldGroup`. */

import { type SchemaNode, unwrapAlternatives } from '../format/findings';
import { documentSchema } from '../format/schema';

/** The schemas of an object's fields. A pipe copies its schema, but keeps this record. */
export type Entries = NonNullable<SchemaNode['entries']>;

/** Lists the objects that a value may be, or may have in a list or a map. */
export function listObjects(schema: SchemaNode): Entries[] {
  return unwrapAlternatives(schema).flatMap(({ entries, item, value }) => {
    const inner = item ?? value;
    return entries ? [entries] : inner ? listObjects(inner) : [];
  });
}

export function findObjects(path: string): Entries[] {
  const [fields = '', action] = path.split(/[[\]]/);
  // Every valibot schema has a `type`; the other fields are optional.
  const root = listObjects(documentSchema as unknown as SchemaNode);
  const objects = followFields(root, fields === '' ? [] : fields.split('.'));
  return objects.filter((entries) => action === undefined || entries.do?.literal === action);
}

export function followFields(objects: readonly Entries[], names: readonly string[]): Entries[] {
  return names.reduce(
    (outer, name) => outer.flatMap((entries) => (entries[name] ? listObjects(entries[name]) : [])),
    [...objects],
  );
}
