/**
 * Converts an object graph to JSON and back. Unlike plain JSON, the result keeps classes, and an
 * object that is referenced twice is still one object. The simulation relies on that: its
 * successive snapshots share most of their objects, and it detects changes by identity.
 */

/** The values that JSON cannot represent. Encoding and decoding must use the same vocabulary. */
export interface GraphVocabulary {
  /** Prototypes by name. An instance must keep all its state in ordinary fields. */
  readonly classes: Readonly<Record<string, object>>;
  /** Values that are stored by name, such as those that hold functions. */
  readonly constants: Readonly<Record<string, unknown>>;
}

export interface EncodedGraph {
  readonly shapes: readonly Shape[];
  readonly root: EncodedValue;
}

/**
 * A type and a list of field names. Objects refer to a shape, so the names are written only once.
 */
interface Shape {
  /** One of `BUILT_IN_TYPES`, or the name of a class. */
  readonly type: string;
  readonly keys: readonly string[];
}

/**
 * An array is the index of a shape, followed by that object's contents. A negative number refers to
 * an earlier string or object: -1 to the first that was completely encoded, -2 to the second. All
 * other values are literals.
 */
type EncodedValue = null | boolean | number | string | readonly [number, ...EncodedValue[]];

const BUILT_IN_TYPES = new Map<unknown, string>([
  [Object.prototype, 'Object'],
  [Array.prototype, 'Array'],
  [Map.prototype, 'Map'],
  [Set.prototype, 'Set'],
]);

/** Encodes `root`. Throws at any value that could not be restored exactly, and names its path. */
export function encodeGraph(root: unknown, { classes, constants }: GraphVocabulary): EncodedGraph {
  const typeNames = new Map(BUILT_IN_TYPES);
  for (const [name, prototype] of Object.entries(classes)) typeNames.set(prototype, name);
  const constantNames = new Map(Object.entries(constants).map(([name, value]) => [value, name]));
  const shapes: Shape[] = [];
  const shapeIndexes = new Map<string, number>();
  const references = new Map<unknown, number>();
  const ancestors = new Set<object>();
  const path: (string | number)[] = [];

  function fail(problem: string): never {
    throw new Error(`cannot store ${problem} at ${path.join('.')}`);
  }

  function getShapeIndex(type: string, keys: readonly string[] = []): number {
    const signature = JSON.stringify([type, keys]);
    const index = shapeIndexes.get(signature) ?? shapes.push({ type, keys }) - 1;
    shapeIndexes.set(signature, index);
    return index;
  }

  function encode(value: unknown): EncodedValue {
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value === 'number' && isLiteralNumber(value)) return value;
    const reference = references.get(value);
    if (reference !== undefined) return reference;
    const encoded = encodeFirstOccurrence(value);
    references.set(value, -(references.size + 1));
    return encoded;
  }

  function encodeFirstOccurrence(value: unknown): EncodedValue {
    const constantName = constantNames.get(value);
    if (constantName !== undefined) return [getShapeIndex('constant'), constantName];
    if (typeof value === 'string') return value;
    if (value === undefined) return [getShapeIndex('undefined')];
    if (typeof value === 'number')
      return [getShapeIndex('number'), Object.is(value, -0) ? '-0' : String(value)];
    if (typeof value !== 'object' || value === null) return fail(`a ${typeof value}`);
    if (ancestors.has(value)) return fail('a cycle');
    ancestors.add(value);
    const encoded = encodeObject(value);
    ancestors.delete(value);
    return encoded;
  }

  function encodeObject(object: object): EncodedValue {
    const type = typeNames.get(Object.getPrototypeOf(object));
    if (type === undefined) return fail(`an instance of ${object.constructor?.name}`);
    if (!hasOnlyOrdinaryFields(object)) return fail('a getter, a hidden field or a gap');
    const items = listItems(object);
    const keys = items === null ? Object.keys(object) : [];
    const contents = (items ?? Object.values(object)).map((item, i) => {
      path.push(keys[i] ?? i);
      const encoded = encode(item);
      path.pop();
      return encoded;
    });
    return [getShapeIndex(type, keys), ...contents];
  }

  return { root: encode(root), shapes };
}

/**
 * Whether a number can be written as a JSON literal. JSON has no infinity or NaN, and negative
 * numbers are reserved for references.
 */
function isLiteralNumber(value: number): boolean {
  return Number.isFinite(value) && (value > 0 || Object.is(value, 0));
}

/** Returns the contents of a collection, or null for other objects. A map's keys and values alternate. */
function listItems(object: object): unknown[] | null {
  if (object instanceof Map) return [...object].flat();
  return Array.isArray(object) || object instanceof Set ? [...object] : null;
}

function hasOnlyOrdinaryFields(object: object): boolean {
  const keys = Reflect.ownKeys(object);
  // An array's own keys are its indexes and `length`.
  if (Array.isArray(object)) return keys.length === object.length + 1;
  if (object instanceof Map || object instanceof Set) return keys.length === 0;
  return keys.every((key) => {
    const field = Object.getOwnPropertyDescriptor(object, key);
    return typeof key === 'string' && field?.enumerable === true && 'value' in field;
  });
}

type EncodedObject = Extract<EncodedValue, readonly unknown[]>;

/**
 * Restores an encoded graph. Throws if it names a class or a constant that the vocabulary lacks.
 */
export function decodeGraph(graph: EncodedGraph, { classes, constants }: GraphVocabulary): unknown {
  const completed: unknown[] = [];
  const builders = graph.shapes.map(createBuilder);

  function decode(encoded: EncodedValue): unknown {
    if (typeof encoded === 'number') return encoded < 0 ? completed[-encoded - 1] : encoded;
    if (encoded === null || typeof encoded === 'boolean') return encoded;
    const value = typeof encoded === 'string' ? encoded : build(encoded);
    completed.push(value);
    return value;
  }

  function build(encoded: EncodedObject): unknown {
    const builder = builders[encoded[0]];
    if (builder === undefined) throw new Error(`there is no shape ${encoded[0]}`);
    return builder(encoded);
  }

  function createBuilder({ type, keys }: Shape): (encoded: EncodedObject) => unknown {
    switch (type) {
      case 'undefined':
        return () => undefined;
      case 'number':
        return ([, text]) => Number(text);
      case 'constant':
        return ([, name]) => lookUp(constants, String(name));
      case 'Array':
        return decodeItems;
      case 'Set':
        return (encoded) => new Set(decodeItems(encoded));
      case 'Map':
        return (encoded) => toMap(decodeItems(encoded));
      case 'Object': {
        // Each object is copied from a template that has all its fields, because V8 switches an
        // object to slow dictionary mode if many fields are added one by one.
        const template = Object.fromEntries(keys.map((key) => [key, null]));
        return (encoded) => decodeFields({ ...template }, keys, encoded);
      }
      default: {
        const prototype = lookUp(classes, type);
        return (encoded) => decodeFields(Object.create(prototype), keys, encoded);
      }
    }
  }

  function decodeItems(encoded: EncodedObject): unknown[] {
    return encoded.slice(1).map(decode);
  }

  function decodeFields(
    object: Record<string, unknown>,
    keys: readonly string[],
    encoded: EncodedObject,
  ): object {
    // The casts are safe: the shape's index is followed by one value for each key.
    for (let i = 0; i < keys.length; i += 1)
      object[keys[i] as string] = decode(encoded[i + 1] as EncodedValue);
    return object;
  }

  return decode(graph.root);
}

function toMap(keysAndValues: readonly unknown[]): Map<unknown, unknown> {
  const map = new Map<unknown, unknown>();
  for (let i = 0; i < keysAndValues.length; i += 2) map.set(keysAndValues[i], keysAndValues[i + 1]);
  return map;
}

function lookUp<T>(table: Readonly<Record<string, T>>, name: string): T {
  const value = table[name];
  if (value === undefined) throw new Error(`the vocabulary has no ${name}`);
  return value;
}
