/** An immutable map for a small, changing set of keys. */

import { SortedMap } from './sortedMap';

/** Above this size, a binary search is faster than walking the list. */
const MAX_LINKED_SIZE = 64;

/**
 * An immutable linked list of entries, newest first, for keys that come and go, such as an entity's
 * live timers. Adding or removing an entry costs a cell or two, where an object would be copied
 * whole, and slowly.
 */
export class LinkedMap<V> implements Iterable<readonly [string, V]> {
  protected constructor(
    private readonly key: string,
    private readonly value: V | null,
    /** null marks the end cell, which holds nothing. Written only while a copy is being built. */
    private rest: LinkedMap<V> | null,
    readonly size: number,
  ) {}

  private static readonly END = new LinkedMap<never>('', null, null, 0);

  static empty<V>(): LinkedMap<V> {
    return LinkedMap.END;
  }

  get(key: string): V | undefined {
    for (let cell: LinkedMap<V> = this; cell.rest !== null; cell = cell.rest)
      if (cell.key === key) return cell.value as V; // only the end cell has no value
    return undefined;
  }

  /** Replaces any entry with the same key. */
  with(key: string, value: V): LinkedMap<V> {
    const rest = this.without(key);
    const cells = new LinkedMap(key, value, rest, rest.size + 1);
    if (cells.size <= MAX_LINKED_SIZE) return cells;
    return new LargeLinkedMap(
      SortedMap.of([...cells].map(([key, value], i) => [key, { value, order: -i }])),
      0,
    );
  }

  without(key: string): LinkedMap<V> {
    let found: LinkedMap<V> = this;
    while (found.rest !== null && found.key !== key) found = found.rest;
    if (found.rest === null) return this;
    if (found === this) return found.rest;
    const first = new LinkedMap(this.key, this.value, this.rest, this.size - 1);
    let last = first;
    for (let cell = this.rest; cell !== null && cell !== found; cell = cell.rest) {
      last.rest = new LinkedMap(cell.key, cell.value, cell.rest, cell.size - 1);
      last = last.rest;
    }
    last.rest = found.rest;
    return first;
  }

  /** Iterates newest first. */
  *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (let cell: LinkedMap<V> = this; cell.rest !== null; cell = cell.rest)
      yield [cell.key, cell.value as V]; // only the end cell has no value
  }

  toJSON(): Record<string, V> {
    return Object.fromEntries(this);
  }
}

/**
 * The implementation for many entries. The API server of a thousand nodes has thousands of timers.
 */
export class LargeLinkedMap<V> extends LinkedMap<V> {
  constructor(
    private readonly entries: SortedMap<{ readonly value: V; readonly order: number }>,
    private readonly order: number,
  ) {
    super('', null, null, entries.size);
  }

  override get(key: string): V | undefined {
    return this.entries.get(key)?.value;
  }

  override with(key: string, value: V): LinkedMap<V> {
    const order = this.order + 1;
    return new LargeLinkedMap(this.entries.with(key, { value, order }), order);
  }

  override without(key: string): LinkedMap<V> {
    const remaining = this.entries.without(key);
    if (remaining === this.entries) return this;
    return remaining.size === 0 ? LinkedMap.empty() : new LargeLinkedMap(remaining, this.order);
  }

  override *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (const [key, { value }] of [...this.entries].sort(([, a], [, b]) => b.order - a.order))
      yield [key, value];
  }
}
