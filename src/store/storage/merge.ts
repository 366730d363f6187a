/**
 * Three-way merges of stored values. `base` is what this tab has started from, `mine` is what it
 * has made of that, and `theirs` is what another tab has stored in the meantime.
 */

/**
 * Combines a value that both tabs have changed in different ways. Calls `onConflict` if the result
 * lacks some of the other tab's work.
 */
export type MergeRule<T> = (base: T | undefined, mine: T, theirs: T, onConflict: () => void) => T;

/** Undefined stands for a value that is absent. A change wins over a removal. */
export function merge<T>(
  rule: MergeRule<T>,
  base: T | undefined,
  mine: T | undefined,
  theirs: T | undefined,
  onConflict: () => void,
): T | undefined {
  if (isSame(base, theirs) || isSame(mine, theirs)) return mine;
  if (isSame(base, mine)) return theirs;
  if (mine === undefined || theirs === undefined) return mine ?? theirs;
  return rule(base, mine, theirs, onConflict);
}

export function isSame(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

export function startsWith(items: readonly unknown[], first: readonly unknown[]): boolean {
  return isSame(items.slice(0, first.length), first);
}

/** For what the user has made. This tab's value wins, and the other is kept as a copy. */
export function conflict<T>(_base: unknown, mine: T, _theirs: T, onConflict: () => void): T {
  onConflict();
  return mine;
}

/** For a position or a setting, of which only the latest matters. */
export function keepMine<T>(_base: unknown, mine: T): T {
  return mine;
}

/** Merges two lists item by item. This tab's items come first. */
export function byItem<T>(
  identify: (item: T, index: number) => string | number,
  rule: MergeRule<T> = conflict,
): MergeRule<readonly T[]> {
  return (base = [], mine, theirs, onConflict) => {
    const index = (items: readonly T[]) =>
      new Map(items.map((item, i) => [identify(item, i), item]));
    const [before, own, other] = [index(base), index(mine), index(theirs)];
    return [...new Set([...own.keys(), ...other.keys()])]
      .map((id) => merge(rule, before.get(id), own.get(id), other.get(id), onConflict))
      .filter((item) => item !== undefined);
  };
}

/** Merges two objects field by field. `otherwise` is the rule for a field that `rules` lacks. */
export function byField<T extends object>(
  rules: { readonly [Name in keyof T]?: MergeRule<Exclude<T[Name], undefined>> },
  otherwise: MergeRule<T[keyof T]> = conflict,
): MergeRule<T> {
  return (base, mine, theirs, onConflict) => {
    type Field = T[keyof T];
    const index = <Value>(fields: object = {}) => new Map<string, Value>(Object.entries(fields));
    const [before, own, other] = [index<Field>(base), index<Field>(mine), index<Field>(theirs)];
    const ruleByName = index<MergeRule<Field>>(rules);
    const entries = [...new Set([...own.keys(), ...other.keys()])].map((name) => {
      const rule = ruleByName.get(name) ?? otherwise;
      return [name, merge(rule, before.get(name), own.get(name), other.get(name), onConflict)];
    });
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  };
}
