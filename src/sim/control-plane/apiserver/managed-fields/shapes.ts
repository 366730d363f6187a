/** The merge schemas ("shapes") that server-side apply uses for built-in and custom types. */

import {
  asFields,
  canonicalJson,
  EMPTY_FIELDS,
  type Fields,
  isJsonObject,
} from '../../../base/kernel/json';
import { memoizeByIdentity, memoizeByText } from '../../../base/kernel/memoize';
import { API_TYPES } from '../../../kube/api/fieldTypes';
import { TYPE_MARKERS } from '../../../kube/api/strategicMerge';
import { isEmpty } from './fieldSets';

/** Describes which parts of a value can be owned separately (kube-openapi pkg/schemaconv). */
export interface Shape {
  /** With `any`, a map is owned field by field and everything else as a whole. */
  readonly form: 'string' | 'numeric' | 'boolean' | 'scalar' | 'list' | 'map' | 'any';
  /** True if the value is owned and replaced as a whole. */
  readonly isAtomic: boolean;
  /** The fields that a struct declares. */
  readonly fields: ReadonlyMap<string, ShapeField>;
  /** The declared fields that Go writes even when they are unset. */
  readonly written: readonly string[];
  /** The shape of list items, or of values under undeclared keys; null = none are allowed. */
  readonly item: Shape | null;
  /**
   * The keys that identify a list's items, each with its default (null = none). A list without keys
   * is a set.
   */
  readonly keys: readonly (readonly [string, unknown])[];
}

export interface ShapeField {
  /** The path step, `f:NAME`. */
  readonly step: string;
  readonly shape: Shape;
  /** What Go writes when JSON omits the field; undefined = nothing. */
  readonly zero: unknown;
  /** True if '', 0, false and an empty list or map are the same as unset. */
  readonly omitsEmpty: boolean;
}

function createShape(form: Shape['form'], overrides: Partial<Shape> = {}): Shape {
  return {
    form,
    isAtomic: false,
    fields: new Map(),
    written: [],
    item: null,
    keys: [],
    ...overrides,
  };
}

export const ANY_SHAPE = createShape('any');
Object.assign(ANY_SHAPE, { item: ANY_SHAPE });
const RAW_EXTENSION_SHAPE = { ...ANY_SHAPE, isAtomic: true };

const SCALARS: Readonly<Record<string, readonly [Shape['form'], zero: unknown]>> = {
  string: ['string', ''],
  boolean: ['boolean', false],
  int32: ['numeric', 0],
  int64: ['numeric', 0],
  float64: ['numeric', 0],
  IntOrString: ['scalar', 0],
  Quantity: ['scalar', '0'],
  Time: ['scalar', null],
  MicroTime: ['scalar', null],
};

function getScalarInfo(type: string) {
  return (
    SCALARS[type] ??
    (isJsonObject(API_TYPES[type]) || /\]|^any$/.test(type) ? null : SCALARS.string)
  );
}

const structCache = new Map<string, Shape>();

/**
 * Takes a type as written in fields.json. `keys` and `isAtomic` come from the field that has this
 * type.
 */
export function getShape(type: string, isAtomic = false, keys?: Fields): Shape {
  const cached = structCache.get(type);
  if (cached !== undefined) return isAtomic ? { ...cached, isAtomic } : cached;
  if (type.startsWith('[]'))
    return createShape('list', {
      item: getShape(type.slice(2), isAtomic),
      isAtomic: keys === undefined,
      keys: Object.entries(keys ?? EMPTY_FIELDS),
    });
  if (type.startsWith('map['))
    return createShape('map', { item: getShape(type.slice('map[string]'.length)), isAtomic });
  if (type === 'any') return ANY_SHAPE;
  const [form] = getScalarInfo(type) ?? [];
  if (form !== undefined) return createShape(form, { isAtomic: true });
  const struct = createStructShape(type);
  return isAtomic ? { ...struct, isAtomic } : struct;
}

function createStructShape(name: string): Shape {
  const { written = [], pointers = [], atomic = [], keys = {} } = TYPE_MARKERS[name] ?? {};
  const fields = new Map<string, ShapeField>();
  const struct = createShape('map', { fields, written });
  // Cached before its fields are added, because types can be recursive.
  structCache.set(name, struct);
  for (const [field, text] of Object.entries(API_TYPES[name] ?? {})) {
    const type = text.replace('!', '');
    const [isStruct, isPointer] = [isJsonObject(API_TYPES[type]), pointers.includes(field)];
    const zero = isPointer ? null : isStruct ? EMPTY_FIELDS : (getScalarInfo(type)?.[1] ?? null);
    fields.set(field, {
      step: `f:${field}`,
      shape:
        name === 'ControllerRevision' && field === 'data'
          ? RAW_EXTENSION_SHAPE
          : getShape(type, atomic.includes(field), keys[field]),
      zero: written.includes(field) ? zero : undefined,
      omitsEmpty: !isPointer && !isStruct && type !== 'any',
    });
  }
  return struct;
}

/** Returns the shape of the objects that a CRD's `openAPIV3Schema` describes. */
export const getCustomShape = memoizeByIdentity(
  (schema: object): Shape => schemaToShape({ ...schema, [EMBEDDED_RESOURCE_KEY]: true }),
);

const EMBEDDED_RESOURCE_KEY = 'x-kubernetes-embedded-resource';

function schemaToShape(schema: unknown): Shape {
  if (!isJsonObject(schema)) return ANY_SHAPE;
  const { type, items, properties, additionalProperties: additional } = schema;
  if (type === 'string' || type === 'boolean') return getShape(type);
  if (type === 'integer' || type === 'number') return getShape('int64');
  if (type === 'array') {
    const mapKeys = schema['x-kubernetes-list-map-keys'];
    const declared = asFields(asFields(items).properties);
    return createShape('list', {
      item: schemaToShape(items),
      isAtomic: (schema['x-kubernetes-list-type'] ?? 'atomic') === 'atomic',
      keys: (Array.isArray(mapKeys) ? mapKeys : [])
        .toSorted()
        .map((key) => [key, asFields(declared[key]).default ?? null]),
    });
  }
  if (type !== 'object' && schema[EMBEDDED_RESOURCE_KEY] !== true) return ANY_SHAPE;
  const fields = new Map<string, ShapeField>();
  const declare = (name: string, fieldShape: Shape) =>
    fields.set(name, { step: `f:${name}`, shape: fieldShape, zero: undefined, omitsEmpty: false });
  for (const [name, fieldShape] of Object.entries(asFields(properties)))
    declare(name, schemaToShape(fieldShape));
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] === true || fields.size === 0;
  if (schema[EMBEDDED_RESOURCE_KEY] === true) {
    for (const name of ['apiVersion', 'kind']) declare(name, getShape('string'));
    declare('metadata', getShape('ObjectMeta'));
  }
  return createShape('map', {
    fields,
    item: additional || isOpen ? schemaToShape(additional) : null,
    isAtomic: schema['x-kubernetes-map-type'] === 'atomic',
  });
}

export function getFieldShape({ fields, item }: Shape, name: string): Shape {
  return fields.get(name)?.shape ?? item ?? ANY_SHAPE;
}

/** Most lists have one key, with a few recurring values. */
const getKeyStep = memoizeByText((name) =>
  memoizeByText((value) => `k:${JSON.stringify({ [name]: value })}`),
);

/** Returns the path step that identifies an item of a non-atomic list. */
export function getItemStep({ keys }: Shape, item: unknown): string {
  if (keys.length === 0) return `v:${canonicalJson(item)}`;
  const onlyKey = keys.length === 1 ? keys[0]?.[0] : undefined;
  const onlyValue = onlyKey === undefined ? undefined : asFields(item)[onlyKey];
  if (onlyKey !== undefined && typeof onlyValue === 'string') return getKeyStep(onlyKey)(onlyValue);
  let text = '';
  for (const [name, defaultValue] of keys) {
    const value = asFields(item)[name] ?? defaultValue;
    if (value !== null)
      text += `${text === '' ? '' : ','}${JSON.stringify(name)}:${JSON.stringify(value)}`;
  }
  return `k:{${text}}`;
}

/**
 * Returns a field's value after a round trip through a Go struct, which cannot tell unset from
 * zero. Not recursive.
 */
export function applyGoZeroValue(field: ShapeField | undefined, value: unknown): unknown {
  if (field === undefined) return value;
  if (value === undefined) return field.zero;
  const isZero = field.omitsEmpty && (!value || (typeof value === 'object' && isEmpty(value)));
  return isZero ? field.zero : value;
}

/** Applies `applyGoZeroValue` recursively. */
export function normalizeAsGo(shape: Shape, value: unknown): unknown {
  if (Array.isArray(value))
    return value.map((item) => normalizeAsGo(shape.item ?? ANY_SHAPE, item));
  if (!isJsonObject(value)) return value;
  return mapFields([...Object.keys(value), ...shape.written], (name) =>
    normalizeAsGo(
      getFieldShape(shape, name),
      applyGoZeroValue(shape.fields.get(name), value[name]),
    ),
  );
}

/** Builds an object from field names, omitting undefined values. */
export function mapFields(names: readonly string[], getValue: (name: string) => unknown): Fields {
  const entries = [...new Set(names)].map((name) => [name, getValue(name)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
