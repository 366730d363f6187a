/**
 * A persistent map in insertion order, for a few dozen keys that rarely change and values that often
 * do, such as a process's informers. Versions share the keys, so replacing a value copies one array.
 */
export class OrderedMap<V> implements Iterable<readonly [string, V]> {
  private constructor(
    private readonly names: readonly string[],
    private readonly positions: ReadonlyMap<string, number>,
    private readonly items: readonly V[],
  ) {}

  /** If a key is repeated, the last value wins. */
  static of<V>(entries: Iterable<readonly [string, V]> = []): OrderedMap<V> {
    const map = new Map(entries);
    const names = [...map.keys()];
    return new OrderedMap(names, new Map(names.map((key, i) => [key, i])), [...map.values()]);
  }

  get(key: string): V | undefined {
    const position = this.positions.get(key);
    return position === undefined ? undefined : this.items[position];
  }

  has(key: string): boolean {
    return this.positions.has(key);
  }

  /** An existing key keeps its position. */
  with(key: string, value: V): OrderedMap<V> {
    const { names, positions, items } = this;
    const position = positions.get(key);
    if (position === undefined)
      return new OrderedMap([...names, key], new Map(positions).set(key, items.length), [
        ...items,
        value,
      ]);
    const changed = items.slice();
    changed[position] = value;
    return new OrderedMap(names, positions, changed);
  }

  without(key: string): OrderedMap<V> {
    return OrderedMap.of([...this].filter(([other]) => other !== key));
  }

  /** Returns the key of the first value that matches. */
  findKey(matches: (value: V) => boolean): string | undefined {
    const position = this.items.findIndex(matches);
    return position < 0 ? undefined : this.names[position];
  }

  keys(): readonly string[] {
    return this.names;
  }

  values(): readonly V[] {
    return this.items;
  }

  *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (const [key, position] of this.positions) yield [key, this.items[position] as V]; // the position is in range
  }

  toJSON(): Record<string, V> {
    return Object.fromEntries(this);
  }
}
