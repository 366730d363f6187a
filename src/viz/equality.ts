/** Deep equality and memoization, used to skip redrawing shapes that are the same as last frame. */

/** Compares plain data by value. It runs for every mark in every frame, so it allocates nothing. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < a.length; i += 1) if (!isEqual(a[i], b[i])) return false;
    return a.length === b.length;
  }
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  for (const key in left) if (!isEqual(left[key], right[key])) return false;
  for (const key in right) if (!(key in left)) return false;
  return true;
}

/** The cache size: enough for nine etcd members in each of two runs shown side by side. */
const REMEMBERED_CALLS = 18;

/**
 * Makes a pure layout return the same marks for equal arguments, so that they are neither laid out
 * nor drawn again. The arguments must be plain data that is not changed afterward.
 */
export function memoizeByValue<Args extends readonly unknown[], Result>(
  layout: (...args: Args) => Result,
): (...args: Args) => Result {
  let calls: readonly { readonly args: Args; readonly result: Result }[] = [];
  return (...args) => {
    const call = calls.find((known) => isEqual(known.args, args)) ?? {
      args,
      result: layout(...args),
    };
    // The latest call comes first, where the next frame finds it soonest.
    if (call !== calls[0])
      calls = [call, ...calls.filter((other) => other !== call)].slice(0, REMEMBERED_CALLS);
    return call.result;
  };
}
