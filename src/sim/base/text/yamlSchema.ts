/** Makes js-yaml produce the values that sigs.k8s.io/yaml does. */

import { FAILSAFE_SCHEMA, Type } from 'js-yaml';
import { setField } from '../kernel/update';
import { resolveScalar, type ScalarValue, toJsonKey, toJsonValue } from './yamlScalars';

/**
 * A scalar whose JSON form depends on whether it is a key or a value. js-yaml converts keys with
 * `String`, and `toJson` converts values.
 */
class TypedScalar {
  readonly value: ScalarValue;
  constructor(value: ScalarValue) {
    this.value = value;
  }
  /** js-yaml does not call `toString` of what looks like a plain object. */
  get [Symbol.toStringTag](): string {
    return 'TypedScalar';
  }
  toString(): string {
    return this.value === '<<' ? `${MERGE_KEY}${mergeCount++}` : toJsonKey(this.value);
  }
}

/**
 * An unquoted `<<` becomes this prefix and a serial number, since a map may have several. js-yaml's
 * own merge differs from go-yaml's in which value wins.
 */
export const MERGE_KEY = '\0<<';
let mergeCount = 0;
const TAG_PREFIX = 'tag:yaml.org,2002:';

function getTagName(value: ScalarValue): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return 'str';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'bigint' ? 'int' : 'float';
}

function constructTagged(text: string | null, tag = ''): unknown {
  const name = tag.startsWith(TAG_PREFIX) ? tag.slice(TAG_PREFIX.length) : '';
  if (name === 'binary') return decodeBinary(text ?? '');
  if (!['null', 'bool', 'int', 'float'].includes(name)) return text ?? '';
  const value = resolveScalar(text ?? '');
  if (name === 'float' && typeof value === 'bigint') return new TypedScalar(Number(value));
  if (getTagName(value) === name) return new TypedScalar(value);
  throw new Error(`yaml: cannot decode !!${getTagName(value)} \`${text ?? ''}\` as a !!${name}`);
}

function decodeBinary(base64: string): string {
  const text = base64.replaceAll('\n', '');
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(text))
    throw new Error('yaml: !!binary value contains invalid base64 data');
  return new TextDecoder().decode(Uint8Array.from(atob(text), (char) => char.charCodeAt(0)));
}

export const KUBERNETES_SCHEMA = FAILSAFE_SCHEMA.extend({
  implicit: [
    new Type('!plain', {
      kind: 'scalar',
      resolve: (text: string) => text === '<<' || typeof resolveScalar(text) !== 'string',
      construct: (text: string) => new TypedScalar(resolveScalar(text)),
    }),
  ],
  // An empty prefix matches every tag. go-yaml ignores the tags that it does not know.
  explicit: [
    new Type('', { kind: 'scalar', multi: true, construct: constructTagged }),
    new Type('', { kind: 'sequence', multi: true }),
    new Type('', { kind: 'mapping', multi: true }),
  ],
});

/**
 * Converts what js-yaml loaded with `KUBERNETES_SCHEMA` to a JSON value that shares no parts.
 * `maxNodes` bounds the expansion of aliases, which can be exponential.
 */
export function toJson(loaded: unknown, maxNodes: number): unknown {
  let remainingNodes = maxNodes;
  function convert(node: unknown, depth: number): unknown {
    remainingNodes -= 1;
    if (typeof node !== 'object' || node === null) return node ?? null;
    if (remainingNodes < 0 || depth > MAX_ALIAS_DEPTH)
      throw new Error('yaml: document contains excessive aliasing');
    if (node instanceof TypedScalar) return toJsonValue(node.value);
    if (Array.isArray(node)) return node.map((item) => convert(item, depth + 1));
    const result: Record<string, unknown> = {};
    for (const key of Object.keys(node)) {
      const value = convert((node as typeof result)[key], depth + 1);
      if (key.startsWith(MERGE_KEY)) mergeInto(result, value);
      else setField(result, key, value);
    }
    return result;
  }
  return convert(loaded, 0);
}

/** The parser bounds the nesting of the text, so only aliases can nest deeper. */
const MAX_ALIAS_DEPTH = 1_000;

/** As in go-yaml v2, a merge overwrites the keys above it, and the first map of a list wins. */
function mergeInto(target: Record<string, unknown>, merged: unknown): void {
  for (const source of [merged].flat().reverse()) {
    if (typeof source !== 'object' || source === null || Array.isArray(source))
      throw new Error('yaml: map merge requires map or sequence of maps as the value');
    for (const [key, value] of Object.entries(source)) setField(target, key, value);
  }
}
