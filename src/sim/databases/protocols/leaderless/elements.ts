/**
 * A set's content as the history of its additions: each version points to the versions that its
 * writer knew. An addition costs one object however large the set is, and replicas share their
 * history.
 */
export class Elements {
  // Private, so that cloning or printing a message does not include the whole history.
  readonly #before: readonly Elements[];

  private constructor(
    readonly added: string,
    before: readonly Elements[],
  ) {
    this.#before = before;
  }

  /** The union of `before` with one more element. */
  static with(added: string, before: readonly Elements[]): Elements {
    return new Elements(added, before);
  }

  /** Returns the distinct elements of several sets. */
  static union(sets: readonly Elements[]): Set<string> {
    const seen = new Set(sets);
    // Iterating a Set also visits the items added during the iteration.
    for (const set of seen) for (const earlier of set.#before) seen.add(earlier);
    const all = new Set<string>();
    for (const { added } of seen) all.add(added);
    return all;
  }
}
