/**
 * Decodes JSON into API types as Go does: unknown fields are dropped and wrong types are rejected
 * (apimachinery runtime/serializer/json, sigs.k8s.io/json).
 */

import { isJsonObject } from '../../../base/kernel/json';
import { API_TYPES, getGoJsonTypeName } from '../../../kube/api/fieldTypes';
import marks from '../../../kube/api/merging.json' with { type: 'json' };
import { canonicalizeQuantity, getQuantityError, toMilliValue } from '../../../kube/api/quantity';
import { findTimeError } from '../../../kube/api/time';
import { invalidValue } from '../kinds/fieldErrors';
import { isGatedField } from '../kinds/gatedFields';
import type { Kind } from '../kinds/kind';
import { type CrdSchema, pruneUnknownFields, walkValues } from '../kinds/schemaRules';
import { getGoStructName, getNamedFieldType } from './goStructs';

/**
 * A decoded value. Quantities are in canonical form, and fields that Go cannot omit are present
 * with their zero values, so later rules need not check for them. A value that needs no change is
 * returned as is.
 */
export interface DecodeResult {
  readonly value: unknown;
  /** Paths of the fields that the type does not have, such as `spec.containers[0].imagee`. */
  readonly unknown: readonly string[];
  /** Go's verbatim error; '' = none. */
  readonly error: string;
  /** The path of the value with a wrong type or an invalid quantity, if that is the error. */
  readonly errorPath?: string;
  /** The same error from a value that was merged as maps, and is converted rather than decoded. */
  readonly converterError?: string;
  /** The value has a field behind a feature gate, for `dropGatedFields`. */
  readonly hasGatedFields?: true;
}

export function decodeAs(type: string, input: unknown): DecodeResult {
  const state: DecodeState = {
    root: type,
    steps: [],
    unknown: [],
    error: '',
    errorPath: null,
    converterError: '',
    isAborted: false,
    hasGatedFields: false,
  };
  const value = getDecoder(type)(input, state);
  const { unknown, error, errorPath, converterError } = state;
  if (state.hasGatedFields && error === '') return { value, unknown, error, hasGatedFields: true };
  if (error === '') return { value, unknown, error };
  return { value, unknown, error, converterError, ...(errorPath !== null && { errorPath }) };
}

/** Decodes an object of any kind. A custom resource is pruned by its schema. */
export function decodeKind(
  { kind, type = kind, custom }: Pick<Kind, 'kind'> & Partial<Kind>,
  body: unknown,
): DecodeResult {
  if (!custom || !isJsonObject(body)) return decodeAs(type, body);
  const { apiVersion, kind: kindName, metadata, ...rest } = body;
  const head = decodeAs(type, { apiVersion, kind: kindName, metadata });
  // The metadata is decoded on its own (apiextensions-apiserver, schema/objectmeta).
  const error = head.error
    .replace('.metadata.', '.')
    .replace('struct field CustomResource.metadata', 'value');
  const unknown = [...head.unknown];
  const value = Object.assign({}, head.value, pruneUnknownFields(custom.schema, rest, unknown));
  const embeddedError = decodeEmbeddedResources(custom.schema, value, unknown);
  return { value, unknown: unknown.sort(), error: error || embeddedError };
}

/** Replaces their metadata in `pruned`, which must be a fresh copy. Returns the first error, or ''. */
function decodeEmbeddedResources(root: CrdSchema, pruned: unknown, unknown: string[]): string {
  for (const { schema, value, field } of walkValues(root, pruned, '')) {
    if (!schema['x-kubernetes-embedded-resource'] || !isJsonObject(value) || field === '') continue;
    const fail = (name: string, detail: string) =>
      `${field}.${name}: ${invalidValue(name, value[name], detail).message}`;
    for (const name of ['apiVersion', 'kind'])
      if (name in value && typeof value[name] !== 'string') return fail(name, 'must be a string');
    if (value.metadata == null) continue;
    const decoded = decodeAs('ObjectMeta', value.metadata);
    if (decoded.error !== '') return fail('metadata', decoded.error);
    unknown.push(...decoded.unknown.map((path) => `${field}.metadata.${path}`));
    Object.assign(value, { metadata: decoded.value });
  }
  return '';
}

interface DecodeState {
  /** The type of the whole value. */
  readonly root: string;
  /** The way to the current value: struct fields, list indexes and map keys. */
  readonly steps: (StructField | number | string)[];
  readonly unknown: string[];
  error: string;
  errorPath: string | null;
  converterError: string;
  /** The error came from a type that parses its own JSON. */
  isAborted: boolean;
  hasGatedFields: boolean;
}
type Decoder = (value: unknown, state: DecodeState) => unknown;

interface StructField {
  readonly struct: string;
  readonly name: string;
  readonly type: string;
  /** Resolved on first use, because types can be recursive. */
  decoder: Decoder | null;
  /** A missing time is written as null, except in metadata. */
  readonly keepsNull: boolean;
  readonly isGated: boolean;
  /** The field takes any string. */
  readonly isText: boolean;
  /** True for the decoded values that Go would not write again (omitempty). */
  readonly isOmitted: (value: unknown) => boolean;
}

/** Formats the path of the current value, or of its field `name`, with indexes and keys. */
function formatPath({ steps }: DecodeState, name?: string): string {
  let path = '';
  for (const step of name === undefined ? steps : [...steps, { name }]) {
    if (typeof step === 'object') path += path === '' ? step.name : `.${step.name}`;
    else path += typeof step === 'number' ? `[${step}]` : `.${step}`;
  }
  return path;
}

function decodeChild(
  decoder: Decoder,
  value: unknown,
  step: DecodeState['steps'][number],
  state: DecodeState,
): unknown {
  state.steps.push(step);
  const decoded = decoder(value, state);
  state.steps.pop();
  return decoded;
}

const decoderCache = new Map<string, Decoder>();

/** Takes a type as written in `fields.json`. */
function getDecoder(typeName: string): Decoder {
  const type = typeName.replace(/!$/, '');
  let decoder = decoderCache.get(type);
  if (decoder === undefined) {
    decoder = createDecoder(type);
    decoderCache.set(type, decoder);
  }
  return decoder;
}

const SCALAR_DECODERS: Readonly<Record<string, Decoder>> = {
  any: (value) => value,
  string: createScalarDecoder('string', (value) => typeof value === 'string'),
  boolean: createScalarDecoder('bool', (value) => typeof value === 'boolean'),
  int32: createScalarDecoder(
    'int32',
    (value) => typeof value === 'number' && (value | 0) === value,
  ),
  int64: createScalarDecoder('int64', (value) => Number.isInteger(value)),
  float64: createScalarDecoder('float64', (value) => typeof value === 'number'),
  IntOrString: createScalarDecoder(
    'int32',
    (value) => typeof value === 'string' || Number.isInteger(value),
    true,
  ),
  bytes: decodeBytes,
  Quantity: decodeQuantity,
  Time: decodeTime,
  MicroTime: decodeMicroTime,
};

/** Union-typed fields, which the generated client does not describe. */
const UNION_DECODERS: Readonly<Record<string, Decoder>> = {
  // Go ignores a scalar here.
  'JSONSchemaProps.items': (value, state) =>
    typeof value === 'object'
      ? getDecoder(`${Array.isArray(value) ? '[]' : ''}JSONSchemaProps`)(value, state)
      : undefined,
  'JSONSchemaProps.additionalItems': decodeSchemaOrBoolean,
  'JSONSchemaProps.additionalProperties': decodeSchemaOrBoolean,
  'CustomResourceSubresources.status': (value, state) =>
    isJsonObject(value)
      ? value
      : recordMismatch(value, 'v1.CustomResourceSubresourceStatus', state),
};

function decodeSchemaOrBoolean(value: unknown, state: DecodeState): unknown {
  if (isJsonObject(value)) return getDecoder('JSONSchemaProps')(value, state);
  return typeof value === 'boolean'
    ? value
    : abortDecoding('boolean or JSON schema expected', state, formatPath(state));
}

function createDecoder(type: string): Decoder {
  const scalarDecoder = SCALAR_DECODERS[type];
  if (scalarDecoder !== undefined) return scalarDecoder;
  if (type.startsWith('[]')) return createListDecoder(type);
  if (type.startsWith('map[string]')) return createMapDecoder(type);
  const fields = API_TYPES[type];
  if (fields === undefined) throw new Error(`fields.json has no ${type}`);
  return Array.isArray(fields)
    ? createScalarDecoder('string', (value) => typeof value === 'string')
    : createObjectDecoder(type, fields as Readonly<Record<string, string>>);
}

function createScalarDecoder(
  goTypeName: string,
  isValid: (value: unknown) => boolean,
  hasCodec = false,
): Decoder {
  return (value, state) =>
    isValid(value) ? value : recordMismatch(value, goTypeName, state, hasCodec);
}

/** Only the first mismatch is reported. `hasCodec` is true for a type that parses its own JSON. */
function recordMismatch(
  value: unknown,
  type: string,
  state: DecodeState,
  hasCodec = false,
): undefined {
  if (state.isAborted || (state.error !== '' && !hasCodec)) return undefined;
  state.isAborted = hasCodec;
  const isNumber = typeof value === 'number' && type.startsWith('int');
  const actual = isNumber ? `number ${value}` : getGoJsonTypeName(value);
  const fields = state.steps.filter((step) => typeof step === 'object');
  const { struct = state.root, name = '' } = fields.at(-1) ?? {};
  const declared = formatGoType(type, getNamedFieldType(struct, name));
  // The two versions of an autoscaler share a type here, but not in Go.
  const goType = struct.startsWith('V1') ? declared.replace('v2.', 'v1.') : declared;
  const path = `${getGoStructName(struct).replace(/^\w+\./, '')}.${fields.map((field) => field.name).join('.')}`;
  state.errorPath = formatPath(state);
  state.error = `json: cannot unmarshal ${actual} into Go struct field ${path} of type ${goType}`;
  state.converterError ||= hasCodec
    ? `json: cannot unmarshal ${actual} into Go value of type ${goType}`
    : formatConverterError(value, type, goType);
  return undefined;
}

/** Go reads on after a mismatch, but stops at the error of a type that parses its own JSON. */
function abortDecoding(error: string, state: DecodeState, errorPath: string | null): undefined {
  state.converterError ||= error;
  if (!state.isAborted) Object.assign(state, { error, errorPath, isAborted: true });
  return undefined;
}

/** apimachinery runtime/converter.go, fromUnstructured. */
function formatConverterError(value: unknown, type: string, goType: string): string {
  const number = Number.isInteger(value) ? 'int64' : 'float64';
  const actual =
    { array: 'slice', object: 'map', number }[getGoJsonTypeName(value)] ?? getGoJsonTypeName(value);
  if (type.startsWith('[]')) return `cannot restore slice from ${actual}`;
  if (type.startsWith('map[')) return `cannot restore map from ${actual}`;
  if (Object.hasOwn(API_TYPES, type) || type.startsWith('v1.'))
    return `cannot restore struct from: ${actual}`;
  const isConvertible =
    type === 'string' ? actual === 'int64' : type !== 'bool' && typeof value === 'number';
  return isConvertible ? `cannot convert ${actual} to ${goType}` : `unrecognized type: ${type}`;
}

/** Formats an API type as Go does, such as `[]v1.Container`. `named` is the field's own type. */
function formatGoType(type: string, named: string | undefined): string {
  const [, prefix = '', name = ''] = /^((?:\[\]|map\[string\])*)(.*)$/.exec(type) ?? [];
  if (named && /^(Quantity|any|JSONSchemaProps)$/.test(name)) return named;
  if (name === 'any') return `${prefix}v1.JSON`;
  if (isJsonObject(API_TYPES[name])) return prefix + getGoStructName(name);
  return prefix + (named ?? (name === 'boolean' ? 'bool' : name === 'bytes' ? '[]uint8' : name));
}

function createListDecoder(type: string): Decoder {
  const itemType = type.slice(2);
  const decodeItem = getDecoder(itemType);
  return (value, state) => {
    if (!Array.isArray(value)) return recordMismatch(value, type, state);
    let decoded: unknown[] = value;
    for (let i = 0; i < value.length; i += 1) {
      const item = decodeChild(decodeItem, value[i] ?? getZeroValue(itemType), i, state);
      if (item === value[i]) continue;
      if (decoded === value) decoded = [...value];
      decoded[i] = item;
    }
    return decoded;
  };
}

function createMapDecoder(type: string): Decoder {
  const itemType = type.slice('map[string]'.length);
  const decodeItem = itemType === 'Quantity' ? decodeResourceAmount : getDecoder(itemType);
  const decodeEntry: EntryDecoder = (element, key, state) =>
    decodeChild(decodeItem, element === null ? getZeroValue(itemType) : element, key, state);
  return (value, state) =>
    isJsonObject(value)
      ? decodeEntries(value, decodeEntry, state)
      : recordMismatch(value, type, state);
}

/** Returns Go's value for a null or missing field; undefined = nil. */
function getZeroValue(type: string): unknown {
  if (/^(int|Int|Quantity)/.test(type)) return 0;
  if (type.startsWith('[]')) return [];
  if (type === 'any') return null;
  if (type === 'string' || type === 'bytes' || Array.isArray(API_TYPES[type])) return '';
  return type in API_TYPES && type !== 'LabelSelector' ? {} : undefined;
}

/**
 * Matches required fields, and structs that are optional for clients but are not pointers in Go.
 */
const ALWAYS_PRESENT_PATTERN =
  /!$|^(Pod|PodTemplate|Deployment|(Replica|Stateful|Daemon)Set|ReplicationController|(Cron)?Job|HorizontalPodAutoscaler|Ingress(Class)?|NetworkPolicy|LimitRange|ResourceQuota|APIService|ValidatingAdmissionPolicy(Binding)?|FlowSchema|PriorityLevelConfiguration|IPAddress|ServiceCIDR)Spec$/;

/** Required fields that are nil in Go when they are missing. */
const NIL_FIELD_PATTERN =
  /^(ReplicationControllerSpec\.template|IPAddressSpec\.parentRef|PodFailurePolicyOnExitCodesRequirement\.values)$/;

/** Lists that get their default only if they are nil. */
const KEPT_WHEN_EMPTY = ['HPAScalingRules.policies'];

function createObjectDecoder(type: string, fieldTypes: Readonly<Record<string, string>>): Decoder {
  const fields = new Map<string, StructField>();
  const zeros: { readonly name: string; readonly zero: unknown }[] = [];
  const zeroOmitted = getZeroOmittedFields(type, fieldTypes);
  const { pointers = [] }: Record<string, string[]> = Object(marks)[type] ?? {};
  for (const [name, fieldType] of Object.entries(fieldTypes)) {
    const isPointer = pointers.includes(name) || NIL_FIELD_PATTERN.test(`${type}.${name}`);
    if (
      (ALWAYS_PRESENT_PATTERN.test(fieldType) && !isPointer) ||
      (name === 'state' && type === 'ContainerStatus')
    )
      zeros.push({ name, zero: getZeroValue(fieldType.replace('!', '')) });
    fields.set(name, {
      struct: type,
      name,
      type: fieldType,
      decoder: UNION_DECODERS[`${type}.${name}`] ?? null,
      keepsNull: /^(Micro)?Time/.test(fieldType) && type !== 'ObjectMeta',
      isText: /^string!?$/.test(fieldType),
      isGated: isGatedField(type, name),
      isOmitted: zeroOmitted.has(name)
        ? isZero
        : pointers.includes(name) || KEPT_WHEN_EMPTY.includes(`${type}.${name}`)
          ? isNeverOmitted
          : getOmissionTest(fieldType),
    });
  }
  const decodeField: EntryDecoder = (element, name, state) => {
    if (element === undefined) return undefined;
    const field = fields.get(name);
    if (field === undefined) {
      state.unknown.push(formatPath(state, name));
      return undefined;
    }
    if (element === null) return field.keepsNull ? null : undefined;
    if (field.isGated) state.hasGatedFields = true;
    if (field.isText && typeof element === 'string' && element !== '') return element;
    field.decoder ??= getDecoder(field.type);
    const decoded = decodeChild(field.decoder, element, field, state);
    return field.isOmitted(decoded) ? undefined : decoded;
  };
  // Writers send back most of what they received, so a spec, the largest part, is decoded once.
  const decodedValues = type.endsWith('Spec') ? new WeakSet<object>() : null;
  return (value, state) => {
    if (!isJsonObject(value)) return recordMismatch(value, type, state);
    if (decodedValues?.has(value)) return value;
    let withZeros = value;
    for (const { name, zero } of zeros)
      if (withZeros[name] == null) withZeros = { ...withZeros, [name]: zero };
    const decoded = decodeEntries(withZeros, decodeField, state);
    if (state.error === '' && !state.hasGatedFields) decodedValues?.add(decoded);
    return decoded;
  };
}

/**
 * Returns the fields whose zero value Go cannot tell from unset, so that they get their defaults.
 * Status types are left as their writers compare them.
 */
function getZeroOmittedFields(type: string, fields: Readonly<Record<string, string>>): Set<string> {
  const { written = [], pointers = [] }: Record<string, string[]> = Object(marks)[type] ?? {};
  const names = /Status|State$|ContainerState|Condition$/.test(type) ? [] : Object.keys(fields);
  return new Set(
    names.filter(
      (name) =>
        /^(string|boolean|int\d+)$/.test(fields[name] ?? '') &&
        !written.includes(name) &&
        !pointers.includes(name),
    ),
  );
}

/** Go omits empty lists, maps and enums unless they are required (omitempty). */
function getOmissionTest(type: string): StructField['isOmitted'] {
  if (Array.isArray(API_TYPES[type])) return isZero;
  return /^(\[\]|map).*[^!]$/.test(type) ? isEmptyCollection : isNeverOmitted;
}

const isZero = (value: unknown) => !value;
const isNeverOmitted = () => false;

function isEmptyCollection(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  for (const _ in value as object | undefined) return false;
  return true;
}

type EntryDecoder = (value: unknown, key: string, state: DecodeState) => unknown;

/**
 * Decodes an object's values, removing those that become undefined. Returns the original object if
 * nothing changed.
 */
function decodeEntries(
  value: Readonly<Record<string, unknown>>,
  decodeEntry: EntryDecoder,
  state: DecodeState,
): Readonly<Record<string, unknown>> {
  let next: Record<string, unknown> | null = null;
  let hasRemoved = false;
  for (const key in value) {
    const element = value[key];
    const decoded = decodeEntry(element, key, state);
    if (decoded === element && decoded !== undefined) continue;
    next ??= { ...value };
    next[key] = decoded;
    hasRemoved ||= decoded === undefined;
  }
  if (next === null || !hasRemoved) return next ?? value;
  // `delete` would turn the object into a slow hash table.
  return Object.fromEntries(Object.entries(next).filter(([, element]) => element !== undefined));
}

function decodeQuantity(value: unknown, state: DecodeState): unknown {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  const error = getQuantityError(text);
  return error === '' ? canonicalizeQuantity(text) : abortDecoding(error, state, formatPath(state));
}

/** The amounts of a resource list are rounded up to a thousandth (SetDefaults_ResourceList). */
function decodeResourceAmount(value: unknown, state: DecodeState): unknown {
  const amount = decodeQuantity(value, state) as string | undefined;
  return amount?.endsWith('u') || amount?.endsWith('n')
    ? canonicalizeQuantity(`${toMilliValue(amount)}m`)
    : amount;
}

const decodeByte = createScalarDecoder(
  'uint8',
  (value) => typeof value === 'number' && (value & 255) === value,
);

/** Takes a list of bytes, or padded base64. Line breaks are ignored. */
function decodeBytes(value: unknown, state: DecodeState): unknown {
  if (Array.isArray(value))
    return btoa(
      value.map((byte) => String.fromCharCode(Number(decodeByte(byte, state) ?? 0))).join(''),
    );
  if (typeof value !== 'string') return recordMismatch(value, '[]uint8', state);
  const text = value.replace(/[\r\n]/g, '');
  const digits = text.search(/[^A-Za-z0-9+/]|$/);
  const remainder = digits % 4;
  const padding = remainder < 2 ? '' : '='.repeat(4 - remainder);
  const rest = text.slice(digits);
  if (remainder !== 1 && rest === padding) return text;
  const padded = rest.startsWith(padding) ? padding.length : Number(rest === '=');
  state.error ||= `illegal base64 data at input byte ${digits + (rest === '' ? -remainder : padded)}`;
  state.converterError ||= `error decoding from json: ${state.error}`;
  return undefined;
}

function decodeTime(value: unknown, state: DecodeState, fraction = ''): unknown {
  if (typeof value !== 'string') return recordMismatch(value, 'string', state, true);
  const error = findTimeError(value, fraction);
  return error === null ? value : abortDecoding(error, state, null);
}

function decodeMicroTime(value: unknown, state: DecodeState): unknown {
  const time = decodeTime(value, state, '.000000');
  if (typeof time !== 'string') return time;
  // Go's layout requires exactly six digits after the seconds.
  const tail = time.slice('2006-01-02T15:04:05'.length);
  const digits = tail.search(/[Zz+-]/) - 1;
  if (digits === 6) return time;
  const [text, part] = digits < 6 ? [tail, '.000000'] : [tail.slice(7), 'Z07:00'];
  const error = `parsing time "${time}" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "${text}" as "${part}"`;
  return abortDecoding(error, state, null);
}

export function formatUnmarshalError(value: unknown, target: string): string {
  return `json: cannot unmarshal ${getGoJsonTypeName(value)} into Go ${target}`;
}
