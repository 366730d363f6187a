import { assert } from './assert';

/** The sort key of a heap item: by time `at`, then by sequence number `seq`. */
export interface Ordered {
  readonly at: number;
  readonly seq: number;
}

/** An item that is due this long after the last popped one is stored in the `later` tree. */
const SOON_MICROS = 50_000;

/**
 * A persistent priority queue, implemented as a leftist heap (Crane, 1972). Push and pop cost O(log
 * n) and leave older versions unchanged, so a checkpoint of the queue is just a reference.
 *
 * Most of a queue is timeouts, while most events are messages that are due within milliseconds. They
 * are kept in two trees, so that the cost of a message does not depend on the number of timeouts.
 */
export class Heap<T extends Ordered> {
  private constructor(
    private readonly soon: Tree<T> | null,
    private readonly later: Tree<T> | null,
    /** The time of the last popped item. */
    private readonly now: number,
    readonly size: number,
  ) {}

  static empty<T extends Ordered>(): Heap<T> {
    return new Heap<T>(null, null, 0, 0);
  }

  static of<T extends Ordered>(items: Iterable<T>): Heap<T> {
    let heap = Heap.empty<T>();
    for (const item of items) heap = heap.push(item);
    return heap;
  }

  private get firstTree(): Tree<T> | null {
    const { soon, later } = this;
    return soon === null || (later !== null && isBefore(later.item, soon.item)) ? later : soon;
  }

  get first(): T | null {
    return this.firstTree?.item ?? null;
  }

  push(item: T): Heap<T> {
    const { soon, later, now, size } = this;
    return item.at - now < SOON_MICROS
      ? new Heap(insert(soon, item), later, now, size + 1)
      : new Heap(soon, insert(later, item), now, size + 1);
  }

  /** Returns the heap without its first item. */
  pop(): Heap<T> {
    const { soon, later, firstTree, size } = this;
    assert(firstTree !== null, 'the queue holds an item');
    const rest = merge(firstTree.left, firstTree.right);
    return firstTree === soon
      ? new Heap(rest, later, firstTree.item.at, size - 1)
      : new Heap(soon, rest, firstTree.item.at, size - 1);
  }

  /** All items, in no particular order. */
  *items(): Generator<T> {
    const stack = [this.later, this.soon].filter((tree) => tree !== null);
    for (let tree = stack.pop(); tree !== undefined; tree = stack.pop()) {
      yield tree.item;
      if (tree.left !== null) stack.push(tree.left);
      if (tree.right !== null) stack.push(tree.right);
    }
  }

  /** All items in the order in which they would be popped. */
  toJSON(): T[] {
    return [...this.items()].sort((a, b) => a.at - b.at || a.seq - b.seq);
  }
}

interface Tree<T> {
  readonly item: T;
  /** Length of the right spine. */
  readonly rank: number;
  readonly left: Tree<T> | null;
  readonly right: Tree<T> | null;
}

function isBefore(a: Ordered, b: Ordered): boolean {
  return a.at < b.at || (a.at === b.at && a.seq < b.seq);
}

function insert<T extends Ordered>(tree: Tree<T> | null, item: T): Tree<T> {
  return tree === null || isBefore(item, tree.item)
    ? { item, rank: 1, left: tree, right: null }
    : joinTrees(tree, insert(tree.right, item));
}

function merge<T extends Ordered>(a: Tree<T> | null, b: Tree<T> | null): Tree<T> | null {
  if (a === null) return b;
  if (b === null) return a;
  return isBefore(a.item, b.item)
    ? joinTrees(a, merge(a.right, b))
    : joinTrees(b, merge(b.right, a));
}

function joinTrees<T>(top: Tree<T>, right: Tree<T> | null): Tree<T> {
  const left = top.left;
  const isLeftShorter = left === null || (right !== null && left.rank < right.rank);
  return isLeftShorter
    ? { item: top.item, rank: (left?.rank ?? 0) + 1, left: right, right: left }
    : { item: top.item, rank: (right?.rank ?? 0) + 1, left, right };
}
