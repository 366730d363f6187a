import { canonicalJson } from '../../../../kernel/json';
import { TYPES } from '../decoding';
import { isFields, MERGING } from '../patching';
import { isEmpty } from './sets';

/** What can be owned of a value, and in which pieces (kube-openapi pkg/schemaconv). */
export interface Shape {
  /** `any`: a map is owned field by field, everything else as a whole. */
  readonly form: 'string' | 'numeric' | 'boolean' | 'scalar' | 'list' | 'map' | 'any';
  /** It is owned and replaced as a whole. */
  readonly isAtomic: boolean;
  /** Those that a struct declares. */
  readonly fields: ReadonlyMap<string, Field>;
  /** Those of them that Go writes even where nobody has said anything. */
  readonly written: readonly string[];
  /** Of a list's items, or of the values of keys that are not declared; null = there can be none. */
  readonly item: Shape | null;
  /** What tells a list's items apart, each with its default (null = it has none); without any it is a set. */
  readonly keys: readonly (readonly [string, unknown])[];
}

export interface Field {
  /** `f:NAME`. */
  readonly step: string;
  readonly shape: Shape;
  /** What Go writes where JSON has nothing; undefined = nothing either. */
  readonly zero: unknown;
  /** '', 0, false and an empty list or map are the same as nothing. */
  readonly omitsEmpty: boolean;
}

export type Fields = Readonly<Record<string, unknown>>;
export const NOTHING: Fields = {};

function shape(form: Shape['form'], more: Partial<Shape> = {}): Shape {
  return { form, isAtomic: false, fields: new Map(), written: [], item: null, keys: [], ...more };
}

export const ANY = shape('any');
Object.assign(ANY, { item: ANY });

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

function scalarOf(type: string) {
  return SCALARS[type] ?? (isFields(TYPES[type]) || /\]|^any$/.test(type) ? null : SCALARS.string);
}

const structs = new Map<string, Shape>();

/** Of a type as fields.json writes it; `keys` and `isAtomic` are said by the field that has it. */
export function shapeOf(type: string, isAtomic = false, keys?: Fields): Shape {
  if (type.startsWith('[]'))
    return shape('list', {
      item: shapeOf(type.slice(2), isAtomic),
      isAtomic: keys === undefined,
      keys: Object.entries(keys ?? NOTHING),
    });
  if (type.startsWith('map['))
    return shape('map', { item: shapeOf(type.slice('map[string]'.length)), isAtomic });
  if (type === 'any') return ANY;
  const [form] = scalarOf(type) ?? [];
  if (form !== undefined) return shape(form, { isAtomic: true });
  const struct = structs.get(type) ?? newStruct(type);
  return isAtomic ? { ...struct, isAtomic } : struct;
}

function newStruct(name: string): Shape {
  const { written = [], pointers = [], atomic = [], keys = {} } = MERGING[name] ?? {};
  const fields = new Map<string, Field>();
  const struct = shape('map', { fields, written });
  // Types may hold themselves.
  structs.set(name, struct);
  for (const [field, text] of Object.entries(TYPES[name] ?? {})) {
    const type = text.replace('!', '');
    const [isStruct, isPointer] = [isFields(TYPES[type]), pointers.includes(field)];
    const zero = isPointer ? null : isStruct ? NOTHING : (scalarOf(type)?.[1] ?? null);
    fields.set(field, {
      step: `f:${field}`,
      shape: shapeOf(type, atomic.includes(field), keys[field]),
      zero: written.includes(field) ? zero : undefined,
      omitsEmpty: !isPointer && !isStruct && type !== 'any',
    });
  }
  return struct;
}

const customs = new WeakMap<object, Shape>();

/** Of the objects that a CustomResourceDefinition describes by this `openAPIV3Schema`. */
export function customShapeOf(schema: object): Shape {
  const known = customs.get(schema) ?? described({ ...schema, [EMBEDDED]: true });
  customs.set(schema, known);
  return known;
}

const EMBEDDED = 'x-kubernetes-embedded-resource';

function described(schema: unknown): Shape {
  if (!isFields(schema)) return ANY;
  const { type, items, properties, additionalProperties: others } = schema;
  if (type === 'string' || type === 'boolean') return shapeOf(type);
  if (type === 'integer' || type === 'number') return shapeOf('int64');
  if (type === 'array') {
    const given = schema['x-kubernetes-list-map-keys'];
    const declared = fieldsIn(fieldsIn(items).properties);
    return shape('list', {
      item: described(items),
      isAtomic: (schema['x-kubernetes-list-type'] ?? 'atomic') === 'atomic',
      keys: (Array.isArray(given) ? given : [])
        .toSorted()
        .map((key) => [key, fieldsIn(declared[key]).default ?? null]),
    });
  }
  if (type !== 'object' && schema[EMBEDDED] !== true) return ANY;
  const fields = new Map<string, Field>();
  const declare = (name: string, own: Shape) =>
    fields.set(name, { step: `f:${name}`, shape: own, zero: undefined, omitsEmpty: false });
  for (const [name, own] of Object.entries(fieldsIn(properties))) declare(name, described(own));
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] === true || fields.size === 0;
  if (schema[EMBEDDED] === true) {
    for (const name of ['apiVersion', 'kind']) declare(name, shapeOf('string'));
    declare('metadata', shapeOf('ObjectMeta'));
  }
  return shape('map', {
    fields,
    item: others || isOpen ? described(others) : null,
    isAtomic: schema['x-kubernetes-map-type'] === 'atomic',
  });
}

export function fieldsIn(value: unknown): Fields {
  return isFields(value) ? value : NOTHING;
}

/** A label may be called `constructor`. */
export function valueAt(fields: Fields, name: string): unknown {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

export function shapeAt({ fields, item }: Shape, name: string): Shape {
  return fields.get(name)?.shape ?? item ?? ANY;
}

/** The step by which a list that is not atomic knows an item. */
export function stepOf({ keys }: Shape, item: unknown): string {
  if (keys.length === 0) return `v:${canonicalJson(item)}`;
  let text = '';
  for (const [name, otherwise] of keys) {
    const value = fieldsIn(item)[name] ?? otherwise;
    if (value !== null)
      text += `${text === '' ? '' : ','}${JSON.stringify(name)}:${JSON.stringify(value)}`;
  }
  return `k:{${text}}`;
}

/** A field's value once it has been in a struct of Go, which cannot tell nothing from zero. Not what lies below it. */
export function inStruct(field: Field | undefined, value: unknown): unknown {
  if (field === undefined) return value;
  if (value === undefined) return field.zero;
  const isZero = field.omitsEmpty && (!value || (typeof value === 'object' && isEmpty(value)));
  return isZero ? field.zero : value;
}

/** The same all the way down. */
export function asGoWrites(own: Shape, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((one) => asGoWrites(own.item ?? ANY, one));
  if (!isFields(value)) return value;
  return mapFields([...Object.keys(value), ...own.written], (name) =>
    asGoWrites(shapeAt(own, name), inStruct(own.fields.get(name), value[name])),
  );
}

/** undefined leaves a field out. */
export function mapFields(names: readonly string[], make: (name: string) => unknown): Fields {
  const made = [...new Set(names)].map((name) => [name, make(name)]);
  return Object.fromEntries(made.filter(([, value]) => value !== undefined));
}
