import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * Adds the Kubernetes API's field descriptions to OpenAPI documents. The simulation does not need
 * them and they are not ours, so they are read from the generated Kubernetes client if it is
 * installed.
 */
const CLIENT_PACKAGE = '@kubernetes/client-node';

interface Schema {
  readonly properties?: Readonly<Record<string, object>>;
}
interface OpenApiDocument {
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

const cache = new WeakMap<object, object>();

export function withDescriptions(document: object): object {
  const cached = cache.get(document);
  if (cached !== undefined) return cached;
  const { components, ...rest } = document as OpenApiDocument; // the simulated server always writes this shape
  const schemas = Object.entries(components.schemas).map(([name, schema]) => {
    const text = readDeclaration(name.slice(name.lastIndexOf('.') + 1));
    return [name, text === null ? schema : describeSchema(schema, text)];
  });
  const result = { ...rest, components: { schemas: Object.fromEntries(schemas) } };
  cache.set(document, result);
  return result;
}

function describeSchema(schema: Schema, text: string): object {
  const properties = Object.entries(schema.properties ?? {}).map(([name, property]) => {
    const description = findCommentBefore(text, `    '${name.replace('$', '_')}'`);
    return [name, { description, ...property }];
  });
  const description = findCommentBefore(text, 'export declare class');
  return { description, ...schema, properties: Object.fromEntries(properties) };
}

/**
 * Returns the doc comment directly before the line that starts with `line`, or '' if there is none.
 */
function findCommentBefore(text: string, line: string): string {
  const at = text.indexOf(`*/\n${line}`);
  if (at < 0) return '';
  const comment = text.slice(text.lastIndexOf('/**', at) + 3, at);
  return comment
    .replace(/^\s*\* ?/gm, '')
    .replaceAll(/\\(["'])/g, '$1')
    .trim();
}

/** Returns the type's declaration file, or null if it has none or the client is not installed. */
function readDeclaration(type: string): string | null {
  for (const model of [`V1${type}`, `CoreV1${type}`]) {
    const file = resolveModelFile(model);
    if (file !== null && existsSync(file)) return readFileSync(file, 'utf8');
  }
  return null;
}

function resolveModelFile(model: string): string | null {
  try {
    return fileURLToPath(new URL(`gen/models/${model}.d.ts`, import.meta.resolve(CLIENT_PACKAGE)));
  } catch {
    return null;
  }
}
