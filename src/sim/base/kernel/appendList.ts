/**
 * An immutable list optimized for appending. Versions share one backing array. Appending to the
 * newest version writes past the end of all others, so it costs O(1) and leaves older versions
 * unchanged. Appending to an older version copies first. Copying the log on every append would be
 * the largest cost of a checkpoint.
 */
export class AppendList<T> implements Iterable<T> {
  private constructor(
    private readonly shared: T[],
    readonly length: number,
  ) {}

  static of<T>(items: Iterable<T> = []): AppendList<T> {
    const copy = [...items];
    return new AppendList(copy, copy.length);
  }

  /** Returns undefined if `position` is out of range. */
  at(position: number): T | undefined {
    return position >= 0 && position < this.length ? this.shared[position] : undefined;
  }

  /**
   * The backing array, which is the same object for all versions that share items, so it can key a
   * cache of per-item results. An item never changes once it is in a list.
   */
  get storage(): object {
    return this.shared;
  }

  get last(): T | undefined {
    return this.at(this.length - 1);
  }

  append(...items: readonly T[]): AppendList<T> {
    return this.appendAll(items);
  }

  appendAll(items: readonly T[]): AppendList<T> {
    if (items.length === 0) return this;
    // An empty list may be a constant, which must not keep the items of a run alive.
    const isNewest = this.length > 0 && this.shared.length === this.length;
    const target = isNewest ? this.shared : this.slice();
    for (const item of items) target.push(item);
    return new AppendList(target, target.length);
  }

  /** Returns the first `length` items. */
  truncate(length: number): AppendList<T> {
    return length >= this.length ? this : new AppendList(this.shared, Math.max(0, length));
  }

  /** Returns a copy without the first `start` items. */
  drop(start: number): AppendList<T> {
    return start <= 0 ? this : AppendList.of(this.slice(start));
  }

  slice(start = 0, end = this.length): T[] {
    return this.shared.slice(start, Math.min(end, this.length));
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let i = 0; i < this.length; i += 1) yield this.shared[i] as T; // the index is in range
  }

  toJSON(): T[] {
    return this.slice();
  }
}
