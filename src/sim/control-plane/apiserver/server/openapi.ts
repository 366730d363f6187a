/**
 * Serves OpenAPI v3: an index and one document per group version (kube-openapi pkg/handler3).
 * kubectl fetches it before applying and uses it to explain fields. It is built from the field
 * table that decodes requests, and has no descriptions.
 */

import { sha256Hex } from '../../../base/kernel/sha256';
import { getApiGroup } from '../../../kube/api/api';
import fields from '../../../kube/api/fields.json' with { type: 'json' };
import type { Kind } from '../kinds/kind';
import type { Reply } from '../types';
import { chooseMediaType, JSON_TYPE } from './mediaTypes';

export interface OpenApiDocument {
  readonly openapi: '3.0.0';
  readonly info: { readonly title: string; readonly version: string };
  readonly paths: Readonly<Record<string, object>>;
  readonly components: { readonly schemas: Readonly<Record<string, object>> };
}

/** Responds to a path under `/openapi/v3`; null = nothing is served there. */
export function serveOpenApi(
  kinds: readonly Kind[],
  path: string,
  accept: string | undefined,
): Reply | null {
  const served = [...new Set(kinds.map(({ apiVersion }) => apiVersion))];
  if (path === '/openapi/v3') {
    const paths = served.map((apiVersion) => {
      const root = getApiRoot(apiVersion);
      const { hash } = getDocument(kinds, apiVersion);
      return [root, { serverRelativeURL: `/openapi/v3/${root}?hash=${hash}` }] as const;
    });
    return { code: 200, body: { paths: Object.fromEntries(paths) } };
  }
  const requestedVersion = served.find(
    (apiVersion) => path === `/openapi/v3/${getApiRoot(apiVersion)}`,
  );
  if (requestedVersion === undefined) return null;
  if (chooseMediaType(accept, [JSON_TYPE]) === undefined) return NOT_ACCEPTABLE_REPLY;
  return { code: 200, body: getOpenApiDocument(kinds, requestedVersion) };
}

/** The OpenAPI handlers send no Status. */
export const NOT_ACCEPTABLE_REPLY: Reply = { code: 406, body: '' };

export function getOpenApiDocument(kinds: readonly Kind[], apiVersion: string): OpenApiDocument {
  return getDocument(kinds, apiVersion).document;
}

/** For example `api/v1` or `apis/apps/v1`. */
function getApiRoot(apiVersion: string): string {
  return getApiGroup(apiVersion) === '' ? `api/${apiVersion}` : `apis/${apiVersion}`;
}

/** Keyed by the version's first kind. A changed CRD produces new kind objects. */
const documentCache = new WeakMap<
  Kind,
  { kinds: readonly Kind[]; document: OpenApiDocument; hash: string }
>();

function getDocument(allKinds: readonly Kind[], apiVersion: string) {
  const kinds = allKinds.filter((kind) => kind.apiVersion === apiVersion);
  const first = kinds[0] as Kind; // a served version has at least one kind
  const cached = documentCache.get(first);
  if (cached?.kinds.length === kinds.length && cached.kinds.every((kind, i) => kind === kinds[i]))
    return cached;
  const document = buildDocument(kinds);
  const entry = { kinds, document, hash: sha256Hex(JSON.stringify(document)).toUpperCase() };
  documentCache.set(first, entry);
  return entry;
}

function buildDocument(kinds: readonly Kind[]): OpenApiDocument {
  const schemas: Record<
    string,
    { readonly properties?: object; readonly [GVK_EXTENSION]?: object }
  > = {};
  for (const kind of kinds) {
    const { type, custom } = kind;
    const gvk = getGroupVersionKind(kind);
    addSchema(schemas, type);
    const baseSchema = schemas[getSchemaName(type)];
    const name = custom
      ? [...gvk.group.split('.').reverse(), gvk.version, gvk.kind].join('.')
      : getSchemaName(type);
    const properties = { ...custom?.schema.properties, ...baseSchema?.properties };
    schemas[name] = { ...baseSchema, ...custom?.schema, properties, [GVK_EXTENSION]: [gvk] };
  }
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'unversioned' },
    paths: Object.fromEntries(kinds.flatMap(buildPaths)),
    components: { schemas },
  };
}

const GVK_EXTENSION = 'x-kubernetes-group-version-kind';

function getGroupVersionKind({ apiVersion, kind }: Kind) {
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
  return { group: getApiGroup(apiVersion), kind, version };
}

/** The PATCH operation tells clients that the server validates fields, so they need not. */
function buildPaths(kind: Kind): [string, object][] {
  const namespacePath = kind.isNamespaced ? '/namespaces/{namespace}' : '';
  const path = `/${getApiRoot(kind.apiVersion)}${namespacePath}/${kind.resource}`;
  const gvk = { [GVK_EXTENSION]: getGroupVersionKind(kind) };
  const validatedOperation = { ...gvk, parameters: [FIELD_VALIDATION] };
  if (kind.isQuestion) return [[path, { post: validatedOperation }]];
  return [
    [path, { get: gvk, post: validatedOperation }],
    [
      `${path}/{name}`,
      { get: gvk, put: validatedOperation, patch: validatedOperation, delete: gvk },
    ],
  ];
}

const FIELD_VALIDATION = {
  name: 'fieldValidation',
  in: 'query',
  schema: { type: 'string', uniqueItems: true },
};

/** From `fields.json`: a struct's fields with their types, or an enum's values. */
const TYPES: Readonly<Record<string, Readonly<Record<string, string>> | readonly string[]>> =
  fields;

/** Adds the schema of a type and of all types that it references. */
function addSchema(schemas: Record<string, object>, type: string): void {
  const name = getSchemaName(type);
  if (name in schemas) return;
  const scalar = SCALAR_SCHEMAS[type];
  if (scalar !== undefined) {
    schemas[name] = scalar;
    return;
  }
  const typeFields = TYPES[type] as Readonly<Record<string, string>>; // enums are inlined where they are used
  const schema: Record<string, unknown> = { type: 'object' };
  schemas[name] = schema;
  const properties = Object.entries(typeFields).map(([field, text]) => [
    field,
    toFieldSchema(schemas, text),
  ]);
  const required = Object.keys(typeFields).filter((field) => typeFields[field]?.endsWith('!'));
  schema.properties = Object.fromEntries(properties);
  if (required.length > 0) schema.required = required;
}

/** Converts a type such as `[]Container!`, `map[string]Quantity` or `int32` to a schema. */
function toFieldSchema(schemas: Record<string, object>, text: string): object {
  const type = text.replace(/!$/, '');
  if (type.startsWith('[]')) return { type: 'array', items: toFieldSchema(schemas, type.slice(2)) };
  if (type.startsWith(MAP_PREFIX))
    return {
      type: 'object',
      additionalProperties: toFieldSchema(schemas, type.slice(MAP_PREFIX.length)),
    };
  const simple = PRIMITIVE_SCHEMAS[type];
  if (simple !== undefined) return simple;
  const definition = TYPES[type];
  if (Array.isArray(definition)) return { type: 'string', enum: definition };
  addSchema(schemas, type);
  return { allOf: [{ $ref: `#/components/schemas/${getSchemaName(type)}` }] };
}

const MAP_PREFIX = 'map[string]';

const PRIMITIVE_SCHEMAS: Readonly<Record<string, object>> = {
  any: { type: 'object' },
  boolean: { type: 'boolean' },
  bytes: { type: 'string', format: 'byte' },
  float64: { type: 'number', format: 'double' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  string: { type: 'string' },
};

/** Types with a custom JSON form. */
const SCALAR_SCHEMAS: Readonly<Record<string, object>> = {
  IntOrString: { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] },
  MicroTime: { type: 'string', format: 'date-time' },
  Quantity: { oneOf: [{ type: 'string' }, { type: 'number' }] },
  Time: { type: 'string', format: 'date-time' },
};

const META_PACKAGE = 'io.k8s.apimachinery.pkg.apis.meta.v1';
/** Go packages by type name pattern. All other types are in the core group. */
const GO_PACKAGES: readonly (readonly [RegExp, string])[] = [
  [
    /^(Deployment|(Replica|Stateful|Daemon)Set|RollingUpdate|ControllerRevision)/,
    'io.k8s.api.apps.v1',
  ],
  [/^((Cron)?Job|PodFailurePolicy|SuccessPolicy)/, 'io.k8s.api.batch.v1'],
  [/^((HTTP)?Ingress|NetworkPolicy|IPBlock)/, 'io.k8s.api.networking.v1'],
  [/^EventsEvent/, 'io.k8s.api.events.v1'],
  [/^Lease/, 'io.k8s.api.coordination.v1'],
  [/^(Time|MicroTime|Condition|DeleteOptions|Preconditions|OwnerReference)$/, META_PACKAGE],
  [/^(ObjectMeta|ManagedFieldsEntry|LabelSelector|LabelSelectorRequirement)$/, META_PACKAGE],
  [/^Quantity$/, 'io.k8s.apimachinery.pkg.api.resource'],
  [/^IntOrString$/, 'io.k8s.apimachinery.pkg.util.intstr'],
];

/** For example `io.k8s.api.core.v1.PodSpec`. */
function getSchemaName(type: string): string {
  const [, goPackage = 'io.k8s.api.core.v1'] =
    GO_PACKAGES.find(([pattern]) => pattern.test(type)) ?? [];
  return `${goPackage}.${type}`;
}
