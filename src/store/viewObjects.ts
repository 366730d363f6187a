/**
 * An immutable map of the visible objects, sorted by key. It is copied for each frame: there are
 * tens of objects, rarely hundreds, so the page needs no persistent tree.
 */

import type { ViewObject } from '../sim/cluster/inspection/viewObject';

export class ViewObjects implements Iterable<readonly [string, ViewObject]> {
  private constructor(private readonly map: ReadonlyMap<string, ViewObject>) {}

  static of(entries: Iterable<readonly [string, ViewObject]> = []): ViewObjects {
    return new ViewObjects(toSortedMap([...entries]));
  }

  get size(): number {
    return this.map.size;
  }

  get(key: string): ViewObject | undefined {
    return this.map.get(key);
  }

  /** Applies several changes at once; null removes a key. */
  withAll(changes: Iterable<readonly [string, ViewObject | null]>): ViewObjects {
    const next = new Map(this.map);
    let hasNew = false;
    for (const [key, value] of changes) {
      if (value === null) next.delete(key);
      else {
        hasNew ||= !next.has(key);
        next.set(key, value);
      }
    }
    return new ViewObjects(hasNew ? toSortedMap([...next]) : next);
  }

  keys(): IterableIterator<string> {
    return this.map.keys();
  }

  values(): IterableIterator<ViewObject> {
    return this.map.values();
  }

  [Symbol.iterator](): Iterator<readonly [string, ViewObject]> {
    return this.map[Symbol.iterator]();
  }

  toJSON(): Record<string, ViewObject> {
    return Object.fromEntries(this.map);
  }
}

function toSortedMap(entries: (readonly [string, ViewObject])[]): Map<string, ViewObject> {
  return new Map(entries.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
}
