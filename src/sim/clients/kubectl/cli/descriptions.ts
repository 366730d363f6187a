/**
 * Adds descriptions and the values of enumerated fields to OpenAPI documents, for `kubectl explain` in the console and against `serve`.
 * They are large, so they load on demand and never travel in the simulation's messages.
 */

import facts from './explainFacts.json' with { type: 'json' };

const ENUMS: Readonly<Record<string, readonly string[] | undefined>> = facts.enums;
const GO_NAMES = new Map(Object.entries(facts.goNames));

/** The model prefixes the names that several API groups use. */
export const getGoName = (type: string) => GO_NAMES.get(type) ?? type;

/** By type and then by field. The type's own description is under ''. */
export type ApiDescriptions = Readonly<Record<string, Readonly<Record<string, string>>>>;

let descriptions: ApiDescriptions | undefined;

/** Must be awaited before a run that explains a kind, because a command cannot wait for it. */
export async function loadApiDescriptions(): Promise<void> {
  descriptions ??= (await import('#api-descriptions')).API_DESCRIPTIONS;
}

/** Returns '' for an unknown field, and until the descriptions have loaded. */
export function getDescription(type: string, field: string): string {
  return descriptions?.[type]?.[field] ?? '';
}

interface Schema {
  readonly properties?: Readonly<Record<string, object>>;
}
interface OpenApiDocument {
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

export function withDescriptions<Document extends object>(document: Document): Document {
  const { schemas } = (document as OpenApiDocument).components; // the simulated server always writes this shape
  const described = Object.entries(schemas).map(([name, schema]) => {
    // A custom kind has its own descriptions, even if it is named like a built-in type.
    const type = /^io\.k8s\.api(?:machinery)?\..*\.(\w+)$/.exec(name)?.[1] ?? '';
    const texts = descriptions?.[type];
    if (texts === undefined) return [name, schema];
    const properties = Object.entries(schema.properties ?? {}).map(([field, property]) => {
      const key = `${type}.${field}`;
      return [
        field,
        { description: texts[field], enum: ENUMS[key], title: GO_NAMES.get(key), ...property },
      ];
    });
    return [
      name,
      { description: texts[''], ...schema, properties: Object.fromEntries(properties) },
    ];
  });
  return { ...document, components: { schemas: Object.fromEntries(described) } };
}
