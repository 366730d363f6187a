/**
 * Returns an object whose fields are computed when they are first read, for keys that cannot be
 * listed in advance. It lacks the keys for which `compute` returns undefined.
 */
export function createLookup(compute: (key: string) => unknown): object {
  const values = new Map<string, unknown>();
  const get = (_target: object, key: string | symbol) => {
    if (typeof key !== 'string') return undefined;
    if (!values.has(key)) values.set(key, compute(key));
    return values.get(key);
  };
  return new Proxy(
    {},
    {
      get,
      // `Object.hasOwn` calls this.
      getOwnPropertyDescriptor(target, key) {
        const value = get(target, key);
        return value === undefined ? undefined : { value, configurable: true };
      },
    },
  );
}
