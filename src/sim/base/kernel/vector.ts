/** An immutable list with cheap updates of single items. */

/** Log2 of the number of children of a node. */
const BITS = 3;
const MASK = (1 << BITS) - 1;

/** Items on the lowest level, and nodes on the others. */
type TrieNode = readonly unknown[];

/**
 * An immutable list optimized for replacing single items. It is a tree of short arrays, so a version
 * costs one short array for each level instead of a full copy.
 */
export class Vector<T> implements Iterable<T> {
  private constructor(
    private readonly root: TrieNode,
    /** A position shifted right by this many bits selects the root's child. */
    private readonly shift: number,
    readonly length: number,
  ) {}

  static of<T>(items: Iterable<T> = []): Vector<T> {
    let vector = new Vector<T>([], 0, 0);
    for (const item of items) vector = vector.append(item);
    return vector;
  }

  /** Returns undefined if `position` is out of range. */
  at(position: number): T | undefined {
    if (position < 0 || position >= this.length) return undefined;
    let node = this.root;
    for (let shift = this.shift; shift > 0; shift -= BITS)
      node = node[(position >> shift) & MASK] as TrieNode;
    return node[position & MASK] as T;
  }

  /** Replaces the item at an existing position. */
  with(position: number, item: T): Vector<T> {
    return new Vector(copyPath(this.root, this.shift, position, item), this.shift, this.length);
  }

  append(item: T): Vector<T> {
    const isFull = this.length === 1 << (this.shift + BITS);
    const shift = isFull ? this.shift + BITS : this.shift;
    const root = copyPath(isFull ? [this.root] : this.root, shift, this.length, item);
    return new Vector(root, shift, this.length + 1);
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let i = 0; i < this.length; i += 1) yield this.at(i) as T; // the index is in range
  }

  toJSON(): T[] {
    return [...this];
  }
}

function copyPath(node: TrieNode, shift: number, position: number, item: unknown): TrieNode {
  const index = (position >> shift) & MASK;
  // A literal is allocated in place, which takes half as long as a call of `slice`.
  const copy = [node[0], node[1], node[2], node[3], node[4], node[5], node[6], node[7]];
  copy[index] =
    shift === 0 ? item : copyPath((node[index] ?? []) as TrieNode, shift - BITS, position, item);
  return copy;
}
