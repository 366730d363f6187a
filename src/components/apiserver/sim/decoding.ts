import { canonicalQuantity, quantityError } from '../../../kube/quantity';
import { parseTime } from '../../../kube/time';
import table from '../fields.json' with { type: 'json' };
import type { Kind } from '../kinds/kind';
import { pruned } from '../kinds/schemaRules';
import marks from '../merging.json' with { type: 'json' };

/**
 * Reads JSON as an object of its type, as Go does: fields that the type does not have go, wrong types are refused
 * (apimachinery runtime/serializer/json, sigs.k8s.io/json). Quantities come out in their canonical form, and what Go
 * cannot leave out is there with its zero value: no rule behind this has to ask whether it is. What needs no
 * change comes back as the same object.
 */
export interface Decoded {
  readonly value: unknown;
  /** Paths of fields that its type does not have: `spec.containers[0].imagee`. */
  readonly unknown: readonly string[];
  /** Verbatim; '' = it can be read. */
  readonly error: string;
}

/** Types by their names in Go: the fields of an object with their types, or the values of an enumeration. */
export const TYPES = table as unknown as Readonly<
  Record<string, Readonly<Record<string, string>> | readonly string[]>
>;

export function decodeAs(type: string, value: unknown): Decoded {
  const reading: Reading = { unknown: [], error: '' };
  const read = readerOf(type)(value, { struct: type, path: '', place: '' }, reading);
  return { value: read, ...reading };
}

/** The same for an object of any kind: a custom one is read by its schema. */
export function decodeKind(
  { kind, type = kind, custom }: Pick<Kind, 'kind'> & Partial<Kind>,
  body: unknown,
): Decoded {
  if (!custom || !isObject(body)) return decodeAs(type, body);
  const { apiVersion, kind: said, metadata, ...rest } = body;
  const head = decodeAs(type, { apiVersion, kind: said, metadata });
  const unknown = [...head.unknown];
  const value = Object.assign({}, head.value, pruned(custom.schema, rest, unknown));
  return { value, unknown: unknown.sort(), error: head.error };
}

interface Reading {
  readonly unknown: string[];
  error: string;
}
/** Where a value stands: in which struct, with and without the positions in lists. */
interface Place {
  readonly struct: string;
  readonly path: string;
  readonly place: string;
}
type Reader = (value: unknown, at: Place, reading: Reading) => unknown;

const readers = new Map<string, Reader>();

/** By a type as `fields.json` writes it. */
function readerOf(written: string): Reader {
  const type = written.replace(/!$/, '');
  let reader = readers.get(type);
  if (reader === undefined) {
    reader = newReader(type);
    readers.set(type, reader);
  }
  return reader;
}

const SCALARS: Readonly<Record<string, Reader>> = {
  any: (value) => value,
  string: scalar('string', (value) => typeof value === 'string'),
  boolean: scalar('bool', (value) => typeof value === 'boolean'),
  int32: scalar('int32', (value) => Number.isInteger(value)),
  int64: scalar('int64', (value) => Number.isInteger(value)),
  float64: scalar('float64', (value) => typeof value === 'number'),
  IntOrString: scalar('int32', (value) => typeof value === 'string' || Number.isInteger(value)),
  bytes: readBytes,
  Quantity: readQuantity,
  Time: readTime,
  MicroTime: readTime,
};

/** Fields of which the generated client knows nothing, because they hold one type or another. */
const UNIONS: Readonly<Record<string, Reader>> = {
  'JSONSchemaProps.items': (...given) => readerOf('JSONSchemaProps')(...given),
  'JSONSchemaProps.additionalProperties': (value, ...rest) =>
    typeof value === 'boolean' ? value : readerOf('JSONSchemaProps')(value, ...rest),
};

function newReader(type: string): Reader {
  const known = SCALARS[type];
  if (known !== undefined) return known;
  if (type.startsWith('[]')) return listReader(type);
  if (type.startsWith('map[string]')) return mapReader(type);
  const fields = TYPES[type];
  if (fields === undefined) throw new Error(`fields.json has no ${type}`);
  return Array.isArray(fields)
    ? scalar('string', (value) => typeof value === 'string')
    : objectReader(type, fields as Readonly<Record<string, string>>);
}

function scalar(go: string, isOne: (value: unknown) => boolean): Reader {
  return (value, at, reading) => (isOne(value) ? value : mismatch(value, go, at, reading));
}

/** The first mismatch is the one that is told. */
function mismatch(value: unknown, go: string, at: Place, reading: Reading): undefined {
  if (reading.error !== '') return undefined;
  const isNumber = typeof value === 'number' && go.startsWith('int');
  const found = isNumber ? `number ${value}` : jsonTypeOf(value);
  reading.error = `json: cannot unmarshal ${found} into Go struct field ${at.struct}.${at.path} of type ${go}`;
  return undefined;
}

/** As Go's decoder calls what it has found. */
export function jsonTypeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/** As Go writes a type of the API: `[]v1.Container`. */
function goType(type: string): string {
  const [, prefix = '', name = ''] = /^((?:\[\]|map\[string\])*)(.*)$/.exec(type) ?? [];
  return `${prefix}${Object.hasOwn(TYPES, name) ? `v1.${name}` : name === 'boolean' ? 'bool' : name}`;
}

function listReader(type: string): Reader {
  const item = readerOf(type.slice(2));
  return (value, at, reading) => {
    if (!Array.isArray(value)) return mismatch(value, goType(type), at, reading);
    let isSame = true;
    const read = value.map((one, i) => {
      const next = item(
        one ?? zeroOf(type.slice(2)),
        { ...at, place: `${at.place}[${i}]` },
        reading,
      );
      if (next !== one) isSame = false;
      return next;
    });
    return isSame ? value : read;
  };
}

function mapReader(type: string): Reader {
  const inner = type.slice('map[string]'.length);
  const item = readerOf(inner);
  return (value, at, reading) => {
    if (!isObject(value)) return mismatch(value, goType(type), at, reading);
    return changed(value, (one, key) =>
      item(one === null ? zeroOf(inner) : one, { ...at, place: `${at.place}.${key}` }, reading),
    );
  };
}

/** What Go has where JSON says null, or nothing; undefined = nil. */
function zeroOf(type: string): unknown {
  if (/^(int|Int|Quantity)/.test(type)) return 0;
  if (type.startsWith('[]')) return [];
  if (type === 'any') return null;
  if (type === 'string' || type === 'bytes' || Array.isArray(TYPES[type])) return '';
  return type in TYPES && type !== 'LabelSelector' ? {} : undefined;
}

/** Required fields, and those structs that are optional to a client and no pointers in Go. */
const ALWAYS_THERE =
  /!$|^(Pod|PodTemplate|Deployment|(Replica|Stateful|Daemon)Set|ReplicationController|(Cron)?Job|HorizontalPodAutoscaler|Ingress(Class)?|NetworkPolicy|LimitRange|ResourceQuota|APIService|ValidatingAdmissionPolicy(Binding)?|FlowSchema|PriorityLevelConfiguration)Spec$/;

/** Objects that have been read as a type before: writers send back most of what they were given. */
const fine = new WeakMap<object, string>();

function objectReader(type: string, fields: Readonly<Record<string, string>>): Reader {
  const inside = new Map<string, Reader>();
  const zeros: [string, unknown][] = [];
  const plain = plainFields(type, fields);
  for (const [name, own] of Object.entries(fields)) {
    if (ALWAYS_THERE.test(own) || (name === 'state' && type === 'ContainerStatus'))
      zeros.push([name, zeroOf(own.replace('!', ''))]);
    let reader: Reader | null = null;
    // Types may hold themselves.
    inside.set(name, (...given) => {
      reader ??= UNIONS[`${type}.${name}`] ?? readerOf(own);
      return reader(...given);
    });
  }
  return (value, at, reading) => {
    if (!isObject(value)) return mismatch(value, goType(type), at, reading);
    if (fine.get(value) === type) return value;
    const seen = reading.unknown.length;
    let whole = value;
    for (const [name, zero] of zeros) if (whole[name] == null) whole = { ...whole, [name]: zero };
    const read = changed(whole, (one, name) => {
      const place = at.place === '' ? name : `${at.place}.${name}`;
      const reader = inside.get(name);
      if (reader === undefined) {
        if (one !== undefined) reading.unknown.push(place);
        return undefined;
      }
      // An absent time is written as null, but for those of the metadata.
      if (one === null && /^(Micro)?Time/.test(fields[name] ?? '') && type !== 'ObjectMeta')
        return one;
      if (one == null) return undefined;
      const path = at.path === '' ? name : `${at.path}.${name}`;
      const read = reader(one, { struct: type, path, place }, reading);
      return (!read && plain.has(name)) || isOmitted(fields[name] ?? '', read) ? undefined : read;
    });
    if (reading.unknown.length === seen && reading.error === '') fine.set(read, type);
    return read;
  };
}

/** Those whose zero Go cannot tell from nothing, so that it gets their default. Statuses stay as their writers compare them. */
function plainFields(type: string, fields: Readonly<Record<string, string>>): Set<string> {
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

/** Go writes no empty lists, maps and choices, but for those that are required (omitempty). */
function isOmitted(type: string, value: unknown): boolean {
  if (value === '') return Array.isArray(TYPES[type]);
  if (!/^(\[\]|map).*[^!]$/.test(type) || typeof value !== 'object' || value === null) return false;
  for (const _ in value) return false;
  return true;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** An object whose values went through `read`; undefined removes one. */
function changed(
  value: Readonly<Record<string, unknown>>,
  read: (value: unknown, key: string) => unknown,
): Readonly<Record<string, unknown>> {
  let next: Record<string, unknown> | null = null;
  for (const key of Object.keys(value)) {
    const one = read(value[key], key);
    if (one === value[key] && one !== undefined) continue;
    next ??= { ...value };
    if (one === undefined) delete next[key];
    else next[key] = one;
  }
  return next ?? value;
}

function readQuantity(value: unknown, _at: Place, reading: Reading): unknown {
  const text = String(value);
  const error = quantityError(text);
  if (error === '') return canonicalQuantity(text);
  if (reading.error === '') reading.error = error;
  return undefined;
}

/** Base64 with its padding; breaks of lines mean nothing. */
function readBytes(value: unknown, at: Place, reading: Reading): unknown {
  if (typeof value !== 'string') return mismatch(value, '[]uint8', at, reading);
  const text = value.replace(/[\r\n]/g, '');
  const digits = text.search(/[^A-Za-z0-9+/]|$/);
  const odd = digits % 4;
  const padding = odd < 2 ? '' : '='.repeat(4 - odd);
  const rest = text.slice(digits);
  if (odd !== 1 && rest === padding) return text;
  const padded = rest.startsWith(padding) ? padding.length : Number(rest === '=');
  reading.error ||= `illegal base64 data at input byte ${digits + (rest === '' ? -odd : padded)}`;
  return undefined;
}

function readTime(value: unknown, at: Place, reading: Reading): unknown {
  if (typeof value !== 'string') return mismatch(value, 'string', at, reading);
  if (!Number.isNaN(parseTime(value))) return value;
  const [layout, first] = ['2006-01-02T15:04:05Z07:00', '2006'];
  if (reading.error === '')
    reading.error = `parsing time "${value}" as "${layout}": cannot parse "${value}" as "${first}"`;
  return undefined;
}
