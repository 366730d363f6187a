import { broken } from './assert';
import { Vector } from './vector';

/**
 * A persistent map whose keys are known from the start, such as the entities of a run: versions share the keys, and
 * a version costs two short arrays. In byte order of the keys (names are ASCII).
 */
export class Roster<V> implements Iterable<readonly [string, V]> {
  private constructor(
    private readonly positions: ReadonlyMap<string, number>,
    private readonly items: Vector<V>,
    /** Many of a kind, kept as one: a change of anybody else does not copy them. Their positions are negative. */
    private readonly fleet: Vector<V>,
    /** Keys by what they begin with, as far as somebody has asked; all versions share it. */
    private readonly groups = new Map<string, readonly string[]>(),
  ) {}

  /** Of several values of one key the last one counts. */
  static of<V>(entries: Iterable<readonly [string, V]>, fleet?: ReadonlySet<string>): Roster<V> {
    const sorted = [...new Map(entries)].sort(([a], [b]) => (a < b ? -1 : 1));
    const single: V[] = [];
    const many: V[] = [];
    const positions = new Map<string, number>();
    for (const [key, value] of sorted)
      positions.set(key, fleet?.has(key) ? -many.push(value) : single.push(value) - 1);
    return new Roster(positions, Vector.of(single), Vector.of(many));
  }

  private at(position: number): V | undefined {
    return position < 0 ? this.fleet.at(~position) : this.items.at(position);
  }

  get(key: string): V | undefined {
    const position = this.positions.get(key);
    return position === undefined ? undefined : this.at(position);
  }

  /** With another value of a known key. */
  with(key: string, value: V): Roster<V> {
    const position = this.positions.get(key);
    if (position === undefined) broken(`${key} was there from the start`);
    const { positions, items, fleet, groups } = this;
    return position < 0
      ? new Roster(positions, items, fleet.with(~position, value), groups)
      : new Roster(positions, items.with(position, value), fleet, groups);
  }

  keys(): IterableIterator<string> {
    return this.positions.keys();
  }

  /** Values of the keys that begin so, in the order of the keys. */
  under(prefix: string): V[] {
    let keys = this.groups.get(prefix);
    if (keys === undefined) {
      keys = [...this.positions.keys()].filter((key) => key.startsWith(prefix));
      this.groups.set(prefix, keys);
    }
    return keys.map((key) => this.get(key) as V); // they are keys of this very map
  }

  *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (const [key, position] of this.positions) yield [key, this.at(position) as V]; // within the list
  }

  toJSON(): Record<string, V> {
    return Object.fromEntries(this);
  }
}
