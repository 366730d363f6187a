/** An immutable list with cheap updates of single items. */

/** Log2 of the chunk size. Replacing an item copies its chunk and the list of chunks. */
const CHUNK_BITS = 3;
const CHUNK_SIZE = 1 << CHUNK_BITS;

/**
 * An immutable list optimized for replacing single items: a version costs two short arrays instead
 * of a full copy. Intended for up to a few hundred items.
 */
export class Vector<T> implements Iterable<T> {
  private constructor(
    private readonly chunks: readonly (readonly T[])[],
    readonly length: number,
  ) {}

  static of<T>(items: Iterable<T> = []): Vector<T> {
    const all = [...items];
    const chunks: T[][] = [];
    for (let i = 0; i < all.length; i += CHUNK_SIZE) chunks.push(all.slice(i, i + CHUNK_SIZE));
    return new Vector(chunks, all.length);
  }

  /** Returns undefined if `position` is out of range. */
  at(position: number): T | undefined {
    return this.chunks[position >> CHUNK_BITS]?.[position & (CHUNK_SIZE - 1)];
  }

  /** Replaces the item at an existing position. */
  with(position: number, item: T): Vector<T> {
    const chunks = this.chunks.slice();
    const chunk = chunks[position >> CHUNK_BITS]?.slice() ?? [];
    chunk[position & (CHUNK_SIZE - 1)] = item;
    chunks[position >> CHUNK_BITS] = chunk;
    return new Vector(chunks, this.length);
  }

  append(item: T): Vector<T> {
    return new Vector(this.with(this.length, item).chunks, this.length + 1);
  }

  *[Symbol.iterator](): Iterator<T> {
    for (const chunk of this.chunks) yield* chunk;
  }

  toJSON(): T[] {
    return [...this];
  }
}
