/** Helpers for lists. The first ones spare allocations in the short lists that every event builds. */

/** The shared empty list. */
export const NONE: readonly never[] = [];

/**
 * Adds an item to a list that started as `NONE` and that no other code has seen. Most such lists end
 * with one item or none, while a `push` onto `[]` allocates space for 17.
 */
export function collect<T>(list: readonly T[], item: T): readonly T[] {
  if (list.length === 0) return [item];
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list;
}

/** Returns a longer copy without spare capacity, which `[...list, item]` would have. */
export function withItem<T>(list: readonly T[], item: T): readonly T[] {
  return list.length === 0 ? [item] : list.toSpliced(list.length, 0, item);
}

/** Joins two lists. If one is empty, the other is returned as is. */
export function concatLists<T>(first: readonly T[], second: readonly T[]): readonly T[] {
  if (second.length === 0) return first;
  return first.length === 0 ? second : first.concat(second);
}

/** Like `filter`, but returns the list itself if every item passes, and `NONE` if none does. */
export function keepIf<T>(list: readonly T[], predicate: (item: T) => boolean): readonly T[] {
  let passed: readonly T[] = NONE;
  for (const item of list) if (predicate(item)) passed = collect(passed, item);
  return passed.length === list.length ? list : passed;
}

/** Binary search: returns the first index for which `isBefore` is false, or `end`. */
export function bisect(end: number, isBefore: (index: number) => boolean, start = 0): number {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function sumBy<T>(items: readonly T[], getAmount: (item: T) => number): number {
  return items.reduce((sum, item) => sum + getAmount(item), 0);
}

export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export function groupByKey<T>(items: readonly T[], getKey: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = getKey(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(item);
  }
  return groups;
}
