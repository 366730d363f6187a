/** Finds the file and line that gave a field of a built object its value. */

import { asFields, getOwn } from '../../../../base/kernel/json';
import { type Entry, getChild } from './entries';
import type { Resource, Revision } from './resources';

type Key = string | number;

/** A missing field leads to its nearest ancestor. */
export function locateField({ manifest, revisions }: Resource, field: readonly Key[]): Entry {
  const [path, values] = followPath(manifest, field);
  const value = values.at(-1);
  /** A map or list belongs to the revision that created it. */
  function hasField(revision: Revision): boolean {
    const found = translatePath(revision.manifest, path, values);
    if (found.length < path.length) return false;
    return value instanceof Object || followPath(revision.manifest, found)[1].at(-1) === value;
  }
  const since = revisions.findLastIndex((revision) => !hasField(revision)) + 1;
  const { cause } = revisions[since] ?? revisions[0];
  return translatePath(cause.value, path, values).reduce(getChild, cause);
}

/** Returns the part of a path that exists, and the value at each of its steps. */
function followPath(root: unknown, field: readonly Key[]): [Key[], unknown[]] {
  const [path, values]: [Key[], unknown[]] = [[], []];
  let holder = root;
  for (const key of field) {
    const isItem = Array.isArray(holder);
    holder = Array.isArray(holder) ? holder[Number(key)] : getOwn(asFields(holder), String(key));
    if (holder === undefined) break;
    path.push(isItem ? Number(key) : String(key));
    values.push(holder);
  }
  return [path, values];
}

/** Follows the same path in another version of the object, whose items may be in another order. */
function translatePath(root: unknown, path: readonly Key[], values: readonly unknown[]): Key[] {
  const translated: Key[] = [];
  let holder = root;
  for (const [i, key] of path.entries()) {
    const found = Array.isArray(holder) ? findItem(holder, values[i], Number(key)) : key;
    [holder] = followPath(holder, [found])[1];
    if (holder === undefined) break;
    translated.push(found);
  }
  return translated;
}

function findItem(list: readonly unknown[], item: unknown, index: number): number {
  const fields = asFields(item);
  const key = ['mountPath', 'containerPort', 'port', 'name'].find((name) => name in fields);
  return key === undefined
    ? index
    : list.findIndex((other) => asFields(other)[key] === fields[key]);
}
