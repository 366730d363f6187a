import { sha256Hex } from '../../../kernel/sha256';
import fields from '../fields.json' with { type: 'json' };
import type { Kind } from '../kinds/kind';
import type { Reply } from '../types';
import { groupOf } from './status';

/**
 * What objects look like, as OpenAPI v3: an index, and one document for each group version (kube-openapi pkg/handler3).
 * kubectl asks for it before it applies something, and explains fields by it. Made of the same field table that
 * requests are read by; descriptions are prose, which no rule here reads.
 */

interface Document {
  readonly openapi: '3.0.0';
  readonly info: { readonly title: string; readonly version: string };
  readonly paths: Readonly<Record<string, object>>;
  readonly components: { readonly schemas: Readonly<Record<string, object>> };
}

/** The answer to a path under `/openapi/v3`; null = nothing is served there. */
export function describeObjects(kinds: readonly Kind[], path: string): Reply | null {
  // Of a kind that it does not find, kubectl asks the older document. If that fails, it blames validation and advises
  // to turn that off; if it is empty, it names the kind.
  if (path === '/openapi/v2') return { code: 200, body: '' };
  const served = [...new Set(kinds.map(({ apiVersion }) => apiVersion))];
  if (path === '/openapi/v3') {
    const paths = served.map((apiVersion) => {
      const root = rootOf(apiVersion);
      const { hash } = documentOf(kinds, apiVersion);
      return [root, { serverRelativeURL: `/openapi/v3/${root}?hash=${hash}` }] as const;
    });
    return { code: 200, body: { paths: Object.fromEntries(paths) } };
  }
  const found = served.find((apiVersion) => path === `/openapi/v3/${rootOf(apiVersion)}`);
  return found === undefined ? null : { code: 200, body: documentOf(kinds, found).document };
}

/** `api/v1`, `apis/apps/v1`. */
function rootOf(apiVersion: string): string {
  return groupOf(apiVersion) === '' ? `api/${apiVersion}` : `apis/${apiVersion}`;
}

/** By its first kind: a definition that has changed gives other kinds. */
const documents = new WeakMap<Kind, { kinds: readonly Kind[]; document: Document; hash: string }>();

function documentOf(all: readonly Kind[], apiVersion: string) {
  const kinds = all.filter((one) => one.apiVersion === apiVersion);
  const first = kinds[0] as Kind; // the version is served
  const known = documents.get(first);
  if (known?.kinds.length === kinds.length && known.kinds.every((one, i) => one === kinds[i]))
    return known;
  const document = newDocument(kinds);
  const made = { kinds, document, hash: sha256Hex(JSON.stringify(document)).toUpperCase() };
  documents.set(first, made);
  return made;
}

function newDocument(kinds: readonly Kind[]): Document {
  const schemas: Record<string, { readonly properties?: object; readonly [GVK]?: object }> = {};
  for (const kind of kinds) {
    const { type, custom } = kind;
    const gvk = gvkOf(kind);
    addSchema(schemas, type);
    const own = schemas[qualifiedName(type)];
    const name = custom
      ? [...gvk.group.split('.').reverse(), gvk.version, gvk.kind].join('.')
      : qualifiedName(type);
    const properties = { ...custom?.schema.properties, ...own?.properties };
    schemas[name] = { ...own, ...custom?.schema, properties, [GVK]: [gvk] };
  }
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'unversioned' },
    paths: Object.fromEntries(kinds.flatMap(pathsOf)),
    components: { schemas },
  };
}

const GVK = 'x-kubernetes-group-version-kind';

function gvkOf({ apiVersion, kind }: Kind) {
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
  return { group: groupOf(apiVersion), kind, version };
}

/** By its PATCH a client sees that the server checks fields itself, so that it need not. */
function pathsOf(kind: Kind): [string, object][] {
  const within = kind.isNamespaced ? '/namespaces/{namespace}' : '';
  const path = `/${rootOf(kind.apiVersion)}${within}/${kind.resource}`;
  const gvk = { [GVK]: gvkOf(kind) };
  const checked = { ...gvk, parameters: [FIELD_VALIDATION] };
  if (kind.isQuestion) return [[path, { post: checked }]];
  return [
    [path, { get: gvk, post: checked }],
    [`${path}/{name}`, { get: gvk, put: checked, patch: checked, delete: gvk }],
  ];
}

const FIELD_VALIDATION = {
  name: 'fieldValidation',
  in: 'query',
  schema: { type: 'string', uniqueItems: true },
};

/** `fields.json`: fields and their types, or the values of an enumeration. */
const TYPES: Readonly<Record<string, Readonly<Record<string, string>> | readonly string[]>> =
  fields;

/** The type and all that it is made of. */
function addSchema(schemas: Record<string, object>, type: string): void {
  const name = qualifiedName(type);
  if (name in schemas) return;
  const scalar = SCALARS[type];
  if (scalar !== undefined) {
    schemas[name] = scalar;
    return;
  }
  const own = TYPES[type] as Readonly<Record<string, string>>; // lists are written where they are used
  const schema: Record<string, unknown> = { type: 'object' };
  schemas[name] = schema;
  const written = Object.entries(own).map(([field, text]) => [field, typeOf(schemas, text)]);
  const required = Object.keys(own).filter((field) => own[field]?.endsWith('!'));
  schema.properties = Object.fromEntries(written);
  if (required.length > 0) schema.required = required;
}

/** `[]Container!`, `map[string]Quantity`, `int32` as a schema. */
function typeOf(schemas: Record<string, object>, text: string): object {
  const type = text.replace(/!$/, '');
  if (type.startsWith('[]')) return { type: 'array', items: typeOf(schemas, type.slice(2)) };
  if (type.startsWith(MAP))
    return { type: 'object', additionalProperties: typeOf(schemas, type.slice(MAP.length)) };
  const simple = SIMPLE[type];
  if (simple !== undefined) return simple;
  const known = TYPES[type];
  if (Array.isArray(known)) return { type: 'string', enum: known };
  addSchema(schemas, type);
  return { allOf: [{ $ref: `#/components/schemas/${qualifiedName(type)}` }] };
}

const MAP = 'map[string]';

const SIMPLE: Readonly<Record<string, object>> = {
  any: { type: 'object' },
  boolean: { type: 'boolean' },
  bytes: { type: 'string', format: 'byte' },
  float64: { type: 'number', format: 'double' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  string: { type: 'string' },
};

/** Types with a form of their own in JSON. */
const SCALARS: Readonly<Record<string, object>> = {
  IntOrString: { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] },
  MicroTime: { type: 'string', format: 'date-time' },
  Quantity: { oneOf: [{ type: 'string' }, { type: 'number' }] },
  Time: { type: 'string', format: 'date-time' },
};

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
/** Packages of Go by what their types are called; the core group has the rest. */
const PACKAGES: readonly (readonly [RegExp, string])[] = [
  [
    /^(Deployment|(Replica|Stateful|Daemon)Set|RollingUpdate|ControllerRevision)/,
    'io.k8s.api.apps.v1',
  ],
  [/^((Cron)?Job|PodFailurePolicy|SuccessPolicy)/, 'io.k8s.api.batch.v1'],
  [/^((HTTP)?Ingress|NetworkPolicy|IPBlock)/, 'io.k8s.api.networking.v1'],
  [/^Lease/, 'io.k8s.api.coordination.v1'],
  [/^(Time|MicroTime|Condition|DeleteOptions|Preconditions|OwnerReference)$/, META],
  [/^(ObjectMeta|ManagedFieldsEntry|LabelSelector|LabelSelectorRequirement)$/, META],
  [/^Quantity$/, 'io.k8s.apimachinery.pkg.api.resource'],
  [/^IntOrString$/, 'io.k8s.apimachinery.pkg.util.intstr'],
];

/** `io.k8s.api.core.v1.PodSpec`. */
function qualifiedName(type: string): string {
  const [, place = 'io.k8s.api.core.v1'] = PACKAGES.find(([form]) => form.test(type)) ?? [];
  return `${place}.${type}`;
}
