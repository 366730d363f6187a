/**
 * A cache that keeps at least the last `capacity` entries and at most twice as many. Unlike a WeakMap,
 * it does not grow with a run's history, which keeps most keys alive.
 */
export class RecentMap<K, V> {
  private newer = new Map<K, V>();
  private older = new Map<K, V>();

  constructor(private readonly capacity: number) {}

  get(key: K): V | undefined {
    return this.newer.get(key) ?? this.older.get(key);
  }

  /** Returns `value`. */
  set(key: K, value: V): V {
    if (this.newer.size >= this.capacity) {
      this.older = this.newer;
      this.newer = new Map();
    }
    this.newer.set(key, value);
    return value;
  }
}
