/**
 * Generates what `kubectl explain` prints beyond fields.json and the descriptions: the values of
 * each enumerated field, the Go names that fields.json lacks, and where descriptions have line
 * breaks, which the generated client has replaced with spaces.
 *
 * npx tsx tools/codegen/explainFacts.ts
 *
 * kubectl must reach a real API server of the release of fields.json. It is only read.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { KIND_VERSIONS } from '../../src/sim/control-plane/apiserver/kinds/index.ts';
import fields from '../../src/sim/kube/api/fields.json' with { type: 'json' };

const OUTPUT_FILE = 'src/sim/clients/kubectl/cli/explainFacts.json';

interface Schema {
  readonly $ref?: string;
  readonly description?: string;
  readonly allOf?: readonly Schema[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly enum?: readonly string[];
  readonly 'x-kubernetes-group-version-kind'?: readonly { readonly kind: string }[];
}
type Schemas = Readonly<Record<string, Schema>>;

const TYPES: Readonly<Record<string, object | undefined>> = fields;
const enums: Record<string, readonly string[]> = {};
const goNames: Record<string, string> = {};
const lineBreaks: Record<string, number[]> = {};
const visited = new Set<string>();

for (const version of new Set(KIND_VERSIONS.map(({ apiVersion }) => apiVersion))) {
  const path = `/openapi/v3/${version.includes('/') ? 'apis' : 'api'}/${version}`;
  const text = execFileSync('kubectl', ['get', '--raw', path], { maxBuffer: 2 ** 26 });
  const schemas: Schemas = JSON.parse(String(text)).components.schemas;
  for (const { kind, type } of KIND_VERSIONS.filter(({ apiVersion }) => apiVersion === version))
    for (const [name, schema] of Object.entries(schemas))
      if (schema['x-kubernetes-group-version-kind']?.[0]?.kind === kind) visit(schemas, name, type);
}
const formatTable = (table: object) =>
  Object.entries(table)
    .map(([key, value]) => `    "${key}": ${JSON.stringify(value)}`)
    .sort()
    .join(',\n');
writeFileSync(
  OUTPUT_FILE,
  `{\n  "goNames": {\n${formatTable(goNames)}\n  },\n  "enums": {\n${formatTable(enums)}\n  },\n  "lineBreaks": {\n${formatTable(lineBreaks)}\n  }\n}\n`,
);

/** Walks a schema of the server and the type of fields.json that stands for it. */
function visit(schemas: Schemas, schemaName: string, type: string): void {
  if (visited.has(type) || TYPES[type] === undefined) return;
  visited.add(type);
  const goName = schemaName.replace(/.*\./, '');
  if (goName !== type) goNames[type] = goName;
  addLineBreaks(`${type}.`, schemas[schemaName]);
  for (const [field, fieldType] of Object.entries(TYPES[type])) {
    let schema = schemas[schemaName]?.properties?.[field];
    if (schema?.enum) enums[`${type}.${field}`] = schema.enum;
    // The client has no description for a field that holds one object.
    if (!schema?.allOf) addLineBreaks(`${type}.${field}`, schema);
    // Finds the reference inside any wrapper, list or map.
    while (schema !== undefined && schema.$ref === undefined)
      schema = schema.allOf?.[0] ?? schema.items ?? schema.additionalProperties;
    if (schema?.$ref && /\bany\b/.test(fieldType))
      goNames[`${type}.${field}`] = schema.$ref.replace(/.*\./, '');
    if (schema?.$ref)
      visit(schemas, schema.$ref.replace(/.*\//, ''), /(\w+)!?$/.exec(fieldType)?.[1] ?? '');
  }
}

/** Records the offsets of a description's line breaks, without the enum values that follow it. */
function addLineBreaks(key: string, { description = '' }: Schema = {}): void {
  const [text = ''] = description.split('\n\nPossible enum values:');
  const offsets = [...text.trim().matchAll(/\n/g)].map(({ index }) => index);
  if (offsets.length > 0) lineBreaks[key] = offsets;
}
