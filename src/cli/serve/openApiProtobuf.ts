/**
 * Encodes the OpenAPI v2 document as protobuf, the only form that client-go reads. The field
 * numbers are those of gnostic's OpenAPIv2.proto. Keywords that only restrict values, such as
 * `pattern`, are left out.
 */

import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

type Json = Readonly<Record<string, unknown>>;
type Field = readonly [number: number, value: string | Message | undefined];
type Message = readonly Field[];

export function encodeOpenApiV2(document: object): Uint8Array {
  const { swagger, info, paths, definitions } = document as Json;
  const { title, version } = info as Json;
  return writeMessage(new BinaryWriter(), [
    toText(1, swagger),
    [2, [toText(1, title), toText(2, version)]],
    [8, toNamed(2, paths, toPathItem)],
    [9, toNamed(1, definitions, toSchema)],
  ]).finish();
}

function writeMessage(writer: BinaryWriter, fields: Message): BinaryWriter {
  for (const [number, value] of fields) {
    if (value === undefined) continue;
    writer.tag(number, WireType.LengthDelimited);
    if (typeof value === 'string') writer.string(value);
    else writeMessage(writer.fork(), value).join();
  }
  return writer;
}

function toText(number: number, value: unknown): Field {
  return [number, typeof value === 'string' ? value : undefined];
}

/** gnostic writes a map as repeated pairs of a name and a value. */
function toNamed(number: number, map: unknown, convert: (value: Json) => Message): Message {
  return Object.entries(map as Record<string, Json>).map(([name, value]) => [
    number,
    [toText(1, name), [2, convert(value)]],
  ]);
}

/** An arbitrary value is stored as YAML text, of which JSON is a subset. */
function toAny(value: unknown): Message {
  return [[2, JSON.stringify(value)]];
}

function toExtensions(number: number, object: Json): Message {
  const extensions = Object.entries(object).filter(([name]) => name.startsWith('x-'));
  return toNamed(number, Object.fromEntries(extensions), toAny);
}

const OPERATION_NUMBERS = { get: 2, put: 3, post: 4, delete: 5, patch: 8 };

function toPathItem(item: Json): Message {
  return Object.entries(OPERATION_NUMBERS).map(([method, number]) => [
    number,
    item[method] === undefined ? undefined : toOperation(item[method] as Json),
  ]);
}

function toOperation(operation: Json): Message {
  const parameters = ((operation.parameters ?? []) as readonly Json[]).map((parameter): Field => {
    const query = [toText(2, parameter.in), toText(4, parameter.name), toText(6, parameter.type)];
    // ParametersItem, Parameter, NonBodyParameter, QueryParameterSubSchema.
    return [8, [[1, [[2, [[3, query]]]]]]];
  });
  return [...parameters, ...toExtensions(13, operation)];
}

function toSchema(schema: Json): Message {
  const { type, items, properties, additionalProperties, required = [] } = schema;
  const wrap = (inner: unknown): Message | undefined =>
    inner === undefined ? undefined : [[1, toSchema(inner as Json)]];
  return [
    toText(1, schema.$ref),
    toText(2, schema.format),
    toText(4, schema.description),
    ...(required as readonly string[]).map((name) => toText(19, name)),
    ...((schema.enum ?? []) as readonly unknown[]).map((value): Field => [20, toAny(value)]),
    [21, wrap(additionalProperties)],
    [22, type === undefined ? undefined : [toText(1, type)]],
    [23, wrap(items)],
    [25, properties === undefined ? undefined : toNamed(1, properties, toSchema)],
    ...toExtensions(31, schema),
  ];
}
