/**
 * A persistent map with string keys in byte order (strings represent bytes, so `<` is byte order).
 * Entries are stored in short sorted chunks. A new version copies one chunk and the list of chunks,
 * and a range query is a scan. With up to 64 entries per chunk, 100,000 keys make about two
 * thousand chunks.
 */
export class SortedMap<V> implements Iterable<readonly [string, V]> {
  private constructor(
    private readonly runs: readonly Chunk<V>[],
    readonly size: number,
  ) {}

  private static readonly EMPTY = new SortedMap<never>([], 0);

  static of<V>(entries: Iterable<readonly [string, V]> = []): SortedMap<V> {
    // If a key is repeated, the last value wins.
    const sorted = [...new Map(entries)].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    if (sorted.length === 0) return SortedMap.EMPTY;
    const chunks: Chunk<V>[] = [];
    for (let i = 0; i < sorted.length; i += INITIAL_CHUNK_SIZE) {
      const slice = sorted.slice(i, i + INITIAL_CHUNK_SIZE);
      chunks.push({ keys: slice.map(([key]) => key), values: slice.map(([, value]) => value) });
    }
    return new SortedMap(chunks, sorted.length);
  }

  get(key: string): V | undefined {
    const chunk = this.runs[findChunkIndex(this.runs, key)];
    if (chunk === undefined) return undefined;
    const at = lowerBound(chunk.keys, key);
    return chunk.keys[at] === key ? chunk.values[at] : undefined;
  }

  has(key: string): boolean {
    const chunk = this.runs[findChunkIndex(this.runs, key)];
    return chunk !== undefined && chunk.keys[lowerBound(chunk.keys, key)] === key;
  }

  with(key: string, value: V): SortedMap<V> {
    const index = findChunkIndex(this.runs, key);
    const chunk = this.runs[index];
    if (chunk === undefined) return new SortedMap([{ keys: [key], values: [value] }], 1);
    const at = lowerBound(chunk.keys, key);
    if (chunk.keys[at] === key) {
      const changed = { keys: chunk.keys, values: chunk.values.with(at, value) };
      return new SortedMap(this.runs.with(index, changed), this.size);
    }
    const grown = {
      keys: chunk.keys.toSpliced(at, 0, key),
      values: chunk.values.toSpliced(at, 0, value),
    };
    const chunks =
      grown.keys.length <= MAX_CHUNK_SIZE
        ? this.runs.with(index, grown)
        : this.runs.toSpliced(index, 1, ...splitChunk(grown));
    return new SortedMap(chunks, this.size + 1);
  }

  without(key: string): SortedMap<V> {
    const index = findChunkIndex(this.runs, key);
    const chunk = this.runs[index];
    if (chunk === undefined) return this;
    const at = lowerBound(chunk.keys, key);
    if (chunk.keys[at] !== key) return this;
    const rest = { keys: chunk.keys.toSpliced(at, 1), values: chunk.values.toSpliced(at, 1) };
    const chunks =
      rest.keys.length > 0 ? this.runs.with(index, rest) : this.runs.toSpliced(index, 1);
    return new SortedMap(chunks, this.size - 1);
  }

  /** Applies several changes in order; null removes a key. */
  withAll(changes: Iterable<readonly [string, V | null]>): SortedMap<V> {
    let next: SortedMap<V> = this;
    for (const [key, value] of changes)
      next = value === null ? next.without(key) : next.with(key, value);
    return next;
  }

  /**
   * Returns the values that were removed and added since `before`. Chunks that both maps share are
   * skipped.
   */
  changesSince(before: SortedMap<V>): { readonly removed: V[]; readonly added: V[] } {
    const [removed, added]: [V[], V[]] = [[], []];
    for (let i = 0, k = 0; i < before.runs.length || k < this.runs.length; ) {
      const old = before.runs[i];
      const current = this.runs[k];
      if (old !== undefined && old.keys === current?.keys) {
        if (old !== current) {
          removed.push(...old.values.filter((value, at) => value !== current.values[at]));
          added.push(...current.values.filter((value, at) => value !== old.values[at]));
        }
        i += 1;
        k += 1;
      } else if (
        current === undefined ||
        (old !== undefined && getFirstKey(old) <= getFirstKey(current))
      ) {
        removed.push(...getValuesMissingFrom(this, old));
        i += 1;
      } else {
        added.push(...getValuesMissingFrom(before, current));
        k += 1;
      }
    }
    return { removed, added };
  }

  /** Whether the maps differ only by replaced values. It does not compare the keys one by one. */
  hasSameKeys({ runs }: SortedMap<V>): boolean {
    return (
      runs.length === this.runs.length && runs.every(({ keys }, i) => keys === this.runs[i]?.keys)
    );
  }

  *keys(): IterableIterator<string> {
    for (const { keys } of this.runs) yield* keys;
  }

  *values(): IterableIterator<V> {
    for (const { values } of this.runs) yield* values;
  }

  /** Entries with from ≤ key < to, in order. */
  range(from: string, to: string): (readonly [string, V])[] {
    const entries: (readonly [string, V])[] = [];
    for (
      let index = Math.max(0, findChunkIndex(this.runs, from));
      index < this.runs.length;
      index += 1
    ) {
      const { keys, values } = this.runs[index] as Chunk<V>; // the index is in range
      if ((keys[0] ?? '') >= to) break;
      for (let at = lowerBound(keys, from); at < keys.length; at += 1) {
        const key = keys[at] as string; // the index is in range
        if (key >= to) break;
        entries.push([key, values[at] as V]);
      }
    }
    return entries;
  }

  /** Like `range`, but without keys. Chunks inside the range are copied without comparing keys. */
  valuesInRange(from: string, to: string): V[] {
    const found: V[] = [];
    const first = findChunkIndex(this.runs, from);
    const last = findChunkIndex(this.runs, to);
    for (let index = first; index <= last && index < this.runs.length; index += 1) {
      const { keys, values } = this.runs[index] as Chunk<V>; // the index is in range
      const end = index === last ? lowerBound(keys, to) : keys.length;
      for (let at = index === first ? lowerBound(keys, from) : 0; at < end; at += 1)
        found.push(values[at] as V);
    }
    return found;
  }

  *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (const { keys, values } of this.runs)
      for (let at = 0; at < keys.length; at += 1) yield [keys[at] as string, values[at] as V]; // both arrays have the same length
  }

  toJSON(): Record<string, V> {
    return Object.fromEntries(this);
  }
}

/** Keys in ascending order, with their values at the same indexes. A chunk is never empty. */
interface Chunk<V> {
  readonly keys: readonly string[];
  readonly values: readonly V[];
}

/** A larger chunk is split in two. */
const MAX_CHUNK_SIZE = 64;
/** The chunk size when a map is built at once, which leaves space for inserts. */
const INITIAL_CHUNK_SIZE = 48;

function getFirstKey<V>({ keys }: Chunk<V>): string {
  return keys[0] ?? '';
}

function getValuesMissingFrom<V>(map: SortedMap<V>, chunk: Chunk<V> | undefined): V[] {
  return chunk?.values.filter((value, at) => map.get(chunk.keys[at] ?? '') !== value) ?? [];
}

function splitChunk<V>({ keys, values }: Chunk<V>): Chunk<V>[] {
  const middle = keys.length >> 1;
  return [
    { keys: keys.slice(0, middle), values: values.slice(0, middle) },
    { keys: keys.slice(middle), values: values.slice(middle) },
  ];
}

/** Returns the last chunk that starts at or before the key, or else the first. */
function findChunkIndex<V>(chunks: readonly Chunk<V>[], key: string): number {
  let low = 1;
  let high = chunks.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((chunks[middle]?.keys[0] ?? '') <= key) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Returns the index at which a key is, or would be inserted. */
function lowerBound(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] ?? '') < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
