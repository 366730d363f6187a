import { SortedMap } from './sortedMap';

/** Beyond so many, a search is quicker than a walk. */
const FEW = 64;

/**
 * A few values by names that come and go, such as the live timers of an entity. An immutable list of cells, latest
 * first: adding and removing cost a cell or two, where a record of such names would be copied whole, slowly.
 */
export class Cells<V> implements Iterable<readonly [string, V]> {
  protected constructor(
    private readonly key: string,
    private readonly value: V | null,
    /** null = this is the end, which holds nothing. Written only while a copy is made. */
    private rest: Cells<V> | null,
    readonly size: number,
  ) {}

  private static readonly END = new Cells<never>('', null, null, 0);

  static none<V>(): Cells<V> {
    return Cells.END;
  }

  get(key: string): V | undefined {
    for (let cell: Cells<V> = this; cell.rest !== null; cell = cell.rest)
      if (cell.key === key) return cell.value as V; // only the end holds none
    return undefined;
  }

  /** Replaces what stands under the same name. */
  with(key: string, value: V): Cells<V> {
    const rest = this.without(key);
    const cells = new Cells(key, value, rest, rest.size + 1);
    if (cells.size <= FEW) return cells;
    return new Crowd(
      SortedMap.of([...cells].map(([key, value], i) => [key, { value, turn: -i }])),
      0,
    );
  }

  without(key: string): Cells<V> {
    let found: Cells<V> = this;
    while (found.rest !== null && found.key !== key) found = found.rest;
    if (found.rest === null) return this;
    if (found === this) return found.rest;
    const first = new Cells(this.key, this.value, this.rest, this.size - 1);
    let last = first;
    for (let cell = this.rest; cell !== null && cell !== found; cell = cell.rest) {
      last.rest = new Cells(cell.key, cell.value, cell.rest, cell.size - 1);
      last = last.rest;
    }
    last.rest = found.rest;
    return first;
  }

  /** Latest first. */
  *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (let cell: Cells<V> = this; cell.rest !== null; cell = cell.rest)
      yield [cell.key, cell.value as V]; // only the end holds none
  }

  toJSON(): Record<string, V> {
    return Object.fromEntries(this);
  }
}

/** The same for many: the API server of a thousand nodes has thousands of timers. */
class Crowd<V> extends Cells<V> {
  constructor(
    private readonly all: SortedMap<{ readonly value: V; readonly turn: number }>,
    private readonly turn: number,
  ) {
    super('', null, null, all.size);
  }

  override get(key: string): V | undefined {
    return this.all.get(key)?.value;
  }

  override with(key: string, value: V): Cells<V> {
    const turn = this.turn + 1;
    return new Crowd(this.all.with(key, { value, turn }), turn);
  }

  override without(key: string): Cells<V> {
    const left = this.all.without(key);
    if (left === this.all) return this;
    return left.size === 0 ? Cells.none() : new Crowd(left, this.turn);
  }

  override *[Symbol.iterator](): Iterator<readonly [string, V]> {
    for (const [key, { value }] of [...this.all].sort(([, a], [, b]) => b.turn - a.turn))
      yield [key, value];
  }
}
