/**
 * Caches for pure functions that are called with the same arguments again and again. Add one only
 * if it saves at least 0.2 % of the CPU time of some workload, and say so in its comment.
 */

/** The result is kept as long as the argument, which must be immutable. */
export function memoizeByIdentity<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const results = new WeakMap<K, V>();
  return (key) => {
    let result = results.get(key);
    if (result === undefined) {
      result = compute(key);
      results.set(key, result);
    }
    return result;
  };
}

const MAX_MEMOIZED_TEXTS = 2048;

/** A full cache starts over, so that its size does not depend on the length of a run. */
export function memoizeByText<V>(compute: (text: string) => V): (text: string) => V {
  const results = new Map<string, V>();
  return (text) => {
    let result = results.get(text);
    if (result === undefined) {
      result = compute(text);
      if (results.size >= MAX_MEMOIZED_TEXTS) results.clear();
      results.set(text, result);
    }
    return result;
  };
}
