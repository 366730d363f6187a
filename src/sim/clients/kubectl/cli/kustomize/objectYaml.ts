/** Kustomize reads objects with go-yaml v3, where kubectl and `yamlReader` follow v2. */

import { isJsonObject } from '../../../../base/kernel/json';
import { findRepeatedKeys, type YamlPosition } from '../../../../base/text/yamlPositions';
import type { Entry } from './entries';
import { refuse } from './errors';

const OLD_BOOLEAN = /^(?:y|yes|n|no|on|off)$/i;
const DATE = /^\d{4}-\d\d-\d\d$/;
const PLAIN_WORD = /[\w.+-]+/y;
const EMPTY_FIELD = /[^:\n]*:[ \t]*(?:#|\n|$)/y;

/**
 * `yes` and `off` stay strings, a date gets a time, and annotations keep their text. A field without
 * any value becomes undefined, because a patch removes such fields but keeps a written `null`.
 */
export function readAsObject(entry: Entry): Entry {
  function matchAt(pattern: RegExp, offset: number): string | undefined {
    pattern.lastIndex = offset;
    return pattern.exec(entry.text)?.[0];
  }
  function convertScalar(value: unknown, { valueOffset }: YamlPosition, path: string): unknown {
    const word = matchAt(PLAIN_WORD, valueOffset);
    if (word === undefined || value === null) return value;
    if (path.startsWith('.metadata.annotations.')) return typeof value === 'string' ? value : word;
    if (typeof value === 'boolean' && OLD_BOOLEAN.test(word)) return word;
    return value === word && DATE.test(word) ? `${word}T00:00:00Z` : value;
  }
  function convert(value: unknown, position: YamlPosition | undefined, path: string): unknown {
    if (position === undefined) return value;
    if (Array.isArray(value))
      return value.map((item, i) => convert(item, position.children[i]?.[1], `${path}.${i}`));
    if (!isJsonObject(value)) return convertScalar(value, position, path);
    const children = new Map(position.children);
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => {
        const child = children.get(key);
        if (child === undefined) return [key, field];
        const isEmpty = field === null && matchAt(EMPTY_FIELD, child.offset) !== undefined;
        return [key, isEmpty ? undefined : convert(field, child, `${path}.${key}`)];
      }),
    );
  }
  return { ...entry, value: convert(entry.value, entry.position, '') };
}

/** kubectl alone would take the last of two equal keys. */
export function refuseRepeatedKeys(entry: Entry): void {
  const [repeated] = entry.position ? findRepeatedKeys(entry.position) : [];
  if (repeated === undefined) return;
  const place = { ...entry, line: entry.getLineAt(repeated.offset) };
  refuse(place, `yaml: mapping key "${repeated.key}" already defined`, 'syntax');
}
