/** `kubectl explain` (kubectl pkg/explain/v2). */

import { compareStrings } from '../../../base/kernel/lists';
import { getApiGroup } from '../../../kube/api/api';
import { fetchServedVersions } from './clusterCommands';
import { getGoName, withDescriptions } from './descriptions';
import {
  failNotModeled,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequestOrFail,
} from './program';
import { warnOfAmbiguousName } from './resources';
import { checkNumericFlags, getNumberFlag } from './writeHelpers';

export const EXPLAIN_COMMAND: KubectlCommand = {
  name: 'explain',
  description: 'List the fields of a kind, and their types',
  usage: 'TYPE[.FIELD…] [--recursive]',
  flags: { recursive: 'switch', 'api-version': 'text', 'output,o': 'text' },
  run: runExplain,
};

interface OpenApiSchema {
  readonly type?: string;
  /** The Go type of a field that holds any JSON. */
  readonly title?: string;
  readonly description?: string;
  readonly $ref?: string;
  readonly allOf?: readonly OpenApiSchema[];
  readonly items?: OpenApiSchema;
  readonly additionalProperties?: OpenApiSchema | boolean;
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly 'x-kubernetes-group-version-kind'?: readonly { readonly kind: string }[];
}
type OpenApiSchemas = Readonly<Record<string, OpenApiSchema>>;

function* runExplain(shell: Shell): Program {
  const [resourceArg, extraArg] = shell.args;
  checkNumericFlags(shell, EXPLAIN_COMMAND, ['max-depth']);
  if (resourceArg === undefined)
    return fatal(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  if (extraArg !== undefined) fatal('We accept only this format: explain RESOURCE');
  const maxDepth = getNumberFlag(shell, 'max-depth');
  if (maxDepth > 0 && !shell.getBool('recursive')) fatal('--max-depth requires --recursive');
  if (maxDepth < 0) fatal('--max-depth must be non-negative');
  const format = shell.getString('output', 'plaintext');
  if (format === 'plaintext-openapiv2') failNotModeled(`-o ${format} of explain`, 'leave it out');
  const [type = '', ...segments] = resourceArg.replace(/\.$/, '').split('.');
  warnOfAmbiguousName(shell, type);
  const matches = (yield* fetchServedVersions(shell)).flatMap(
    ({ resources = [], apiVersion, group }) =>
      resources
        .filter(
          ({ resource, singularResource, shortNames = [] }) =>
            [resource, singularResource].includes(type.toLowerCase()) || shortNames.includes(type),
        )
        .map((item) => ({ ...item, apiVersion, group })),
  );
  // A group may come between the kind and its fields: `deployments.apps.spec`.
  const inGroup = matches.filter(
    ({ group }) => `${segments.join('.')}.`.startsWith(`${group}.`) && group !== '',
  );
  const served = inGroup.length > 0 ? inGroup : matches;
  const path = segments.slice(inGroup[0]?.group.split('.').length ?? 0);
  if (served[0] === undefined) {
    shell.err(`the server doesn't have a resource type "${type}"\n`);
    return shell.exit(1);
  }
  const apiVersion = shell.getString('api-version', served[0].apiVersion);
  const group = getApiGroup(apiVersion);
  const { kind } =
    served.find((item) => item.apiVersion === apiVersion)?.responseKind ??
    fatal(
      `couldn't find resource for "${group === '' ? '/' : ''}${apiVersion}, Resource=${served[0].resource}"`,
    );
  const { schemas } = withDescriptions(
    yield* sendRequestOrFail<{ components: { schemas: OpenApiSchemas } }>(shell, {
      method: 'GET',
      path: `/openapi/v3/${group === '' ? 'api' : 'apis'}/${apiVersion}`,
    }),
  ).components;
  if (format !== 'plaintext') fatal(`unrecognized format: ${format}`);
  let schema =
    Object.values(schemas).find(
      (item) => item['x-kubernetes-group-version-kind']?.[0]?.kind === kind,
    ) ?? fatal(`GVK ${apiVersion}, Kind=${kind} not found in OpenAPI schema`);
  shell.out(
    `${group && `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${apiVersion.replace(/.*\//, '')}\n\n`,
  );
  for (const name of path)
    schema =
      new Map(Object.entries(resolveSchema(schemas, schema).properties ?? {})).get(name) ??
      // kubectl names the last field, whichever one is missing.
      fatal(`field "${path.at(-1)}" does not exist`);
  const values = schema.enum?.map((item) => `\n    ${item === '' ? '""' : item}`).join('');
  if (path.length > 0)
    shell.out(
      `FIELD: ${path.at(-1)} <${formatTypeName(schema, schema.title)}>\n${values ? `ENUM:${values}` : ''}\n\n`,
    );
  const text = listDescriptions(schemas, schema).join('\n');
  const fields = formatFields(
    schemas,
    schema,
    shell.getBool('recursive') ? [] : null,
    maxDepth || Number.POSITIVE_INFINITY,
  );
  shell.out(
    `DESCRIPTION:\n${wrapText(text || '<empty>')}\n    \n${fields && `FIELDS:\n${fields}`}\n`,
  );
}

/** The description of a field, followed by those of its items and its type. */
function listDescriptions(schemas: OpenApiSchemas, schema: OpenApiSchema): string[] {
  const inner = getInnerSchema(schemas, schema);
  const own = schema.description ? [schema.description] : [];
  return inner === undefined ? own : [...own, ...listDescriptions(schemas, inner)];
}

function getInnerSchema(
  schemas: OpenApiSchemas,
  { $ref, allOf, items, additionalProperties: values }: OpenApiSchema,
): OpenApiSchema | undefined {
  const valueSchema = typeof values === 'object' ? values : undefined;
  return schemas[$ref?.replace(/.*\//, '') ?? ''] ?? allOf?.[0] ?? items ?? valueSchema;
}

/** Follows references, lists and maps to the schema that has properties. */
function resolveSchema(schemas: OpenApiSchemas, schema: OpenApiSchema): OpenApiSchema {
  const inner = getInnerSchema(schemas, schema);
  return schema.properties !== undefined || inner === undefined
    ? schema
    : resolveSchema(schemas, inner);
}

function formatTypeName(
  { $ref, allOf, items, additionalProperties: values, type }: OpenApiSchema,
  title = '',
): string {
  if (items !== undefined) return `[]${formatTypeName(items, title)}`;
  if (typeof values === 'object') return `map[string]${formatTypeName(values, title)}`;
  if (allOf?.[0] !== undefined) return formatTypeName(allOf[0]);
  // Time types print as `string`. Only types without a primitive form print by name.
  if ($ref !== undefined)
    return getGoName($ref.replace(/.*\./, '')).replace(/^(Micro)?Time$/, 'string');
  return type === undefined || type === 'object' ? title || 'Object' : type;
}

/**
 * If `ancestors` is null, prints one level with descriptions. Otherwise prints `maxDepth` levels,
 * stopping at recursive types.
 */
function formatFields(
  schemas: OpenApiSchemas,
  schema: OpenApiSchema,
  ancestors: readonly OpenApiSchema[] | null,
  maxDepth: number,
): string {
  const resolved = resolveSchema(schemas, schema);
  if (ancestors?.includes(resolved) || ancestors?.length === maxDepth) return '';
  const indent = '  '.repeat(1 + (ancestors?.length ?? 0));
  return Object.entries(resolved.properties ?? {})
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([name, field]) => {
      const values = field.enum?.map((value) => (value === '' ? '""' : value)) ?? [];
      const enumPreview = `${values.slice(0, 4).join(', ')}${values.length > 4 ? ', ....' : ''}`;
      return [
        `${indent}${name}\t<${formatTypeName(field, field.title)}>${resolved.required?.includes(name) ? ' -required-' : ''}\n`,
        enumPreview && `${indent}enum: ${enumPreview}\n`,
        ancestors === null
          ? `${wrapText(field.description || '<no description>')}\n\n`
          : formatFields(schemas, field, [...ancestors, resolved], maxDepth),
      ].join('');
    })
    .join('');
}

const TEXT_WIDTH = 76;

/** Wraps like go-wordwrap: spaces stay, except at a break, and a word is never split. */
function wrapText(text: string): string {
  const lines = text.split('\n').flatMap((paragraph) => {
    const wrapped = [''];
    for (const [, space = '', word = ''] of paragraph.matchAll(/([ \t]*)([^ \t]*)/g)) {
      const line = `${wrapped.at(-1)}${space}`;
      if ([...line].length + Math.min([...word].length, TEXT_WIDTH - 1) <= TEXT_WIDTH)
        wrapped[wrapped.length - 1] = line + word;
      else if (word !== '') wrapped.push(word);
    }
    return wrapped;
  });
  return lines.map((line) => `    ${line}`).join('\n');
}
