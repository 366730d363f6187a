/**
 * Serves OpenAPI v2: the v3 documents of all group versions, merged and reduced to what v2 can
 * express (apiextensions-apiserver pkg/controller/openapi/v2/conversion.go).
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { formatReleaseVersion, type Release } from '../../../kube/api/release';
import type { Kind } from '../kinds/kind';
import type { Reply } from '../types';
import { chooseMediaType, JSON_TYPE } from './mediaTypes';
import { getOpenApiDocument, NOT_ACCEPTABLE_REPLY, type OpenApiDocument } from './openapi';

export const OPENAPI_V2_PROTOBUF_TYPE =
  'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
/** client-go asks for this older spelling, which is not a valid media type. */
const DEPRECATED_PROTOBUF_TYPE = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';

/** The body is always JSON. `serve` encodes it as the reply's content type says. */
export function serveOpenApiV2(
  kinds: readonly Kind[],
  accept: string | undefined,
  release: Release,
): Reply {
  const offers = [JSON_TYPE, OPENAPI_V2_PROTOBUF_TYPE, DEPRECATED_PROTOBUF_TYPE];
  const type = chooseMediaType(accept, offers);
  if (type === undefined) return NOT_ACCEPTABLE_REPLY;
  const apiVersions = [...new Set(kinds.map(({ apiVersion }) => apiVersion))];
  const parts = apiVersions.map((apiVersion) =>
    convertDocument(getOpenApiDocument(kinds, apiVersion)),
  );
  const body = {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: formatReleaseVersion(release) },
    paths: Object.assign({}, ...parts.map(({ paths }) => paths)),
    definitions: mergeDefinitions(parts),
  };
  const contentType = type === JSON_TYPE ? type : OPENAPI_V2_PROTOBUF_TYPE;
  return { code: 200, body, headers: { 'content-type': contentType } };
}

interface Schema {
  readonly type?: string;
  readonly nullable?: boolean;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly $ref?: string;
  readonly [keyword: string]: unknown;
}

interface Operation {
  readonly parameters?: readonly { readonly schema: object }[];
}

interface DocumentPart {
  readonly paths: object;
  readonly definitions: Readonly<Record<string, Schema>>;
}

/** A type can occur in several documents, and has its group, version and kind only in its own. */
function mergeDefinitions(parts: readonly DocumentPart[]): Record<string, Schema> {
  const merged: Record<string, Schema> = {};
  for (const { definitions } of parts)
    for (const [name, schema] of Object.entries(definitions))
      if (!(name in merged) || 'x-kubernetes-group-version-kind' in schema) merged[name] = schema;
  return merged;
}

const convertDocument = memoizeByIdentity(
  (document: OpenApiDocument): DocumentPart => ({
    paths: mapValues(document.paths, (item) =>
      mapValues(item as Record<string, Operation>, convertOperation),
    ),
    definitions: mapValues(document.components.schemas as Record<string, Schema>, convertSchema),
  }),
);

/** In v2 a parameter holds its type itself. */
function convertOperation({ parameters, ...rest }: Operation): object {
  if (parameters === undefined) return rest;
  return { ...rest, parameters: parameters.map(({ schema, ...own }) => ({ ...own, ...schema })) };
}

/**
 * kubectl validates some manifests against these schemas. So a schema that v2 cannot express
 * becomes one that allows everything, never one that rejects a valid value.
 */
function convertSchema(schema: Schema): Schema {
  const { allOf, oneOf, anyOf: _anyOf, not: _not, nullable, ...withType } = schema;
  const { type, properties, items, additionalProperties, required, ...rest } = withType;
  const reference = allOf?.[0]?.$ref;
  if (reference !== undefined)
    return { $ref: reference.replace('components/schemas', 'definitions') };
  // Quantity and IntOrString are strings in v2, for which kubectl accepts any scalar.
  if (type === undefined && oneOf !== undefined) return { type: 'string', ...rest };
  const isOpen = type === 'object' && properties === undefined && !additionalProperties;
  const hasOtherFields =
    schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-embedded-resource'];
  if (nullable || isOpen || hasOtherFields) return rest;
  const stillRequired = required?.filter((name) => !properties?.[name]?.nullable) ?? [];
  return {
    ...(type !== undefined && { type }),
    ...rest,
    ...(stillRequired.length > 0 && { required: stillRequired }),
    ...(properties && { properties: mapValues(properties, convertSchema) }),
    ...(items && { items: convertSchema(items) }),
    ...(typeof additionalProperties === 'object' && {
      additionalProperties: convertSchema(additionalProperties),
    }),
  };
}

function mapValues<T, U>(record: Readonly<Record<string, T>>, convert: (value: T) => U) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, convert(value)]));
}
