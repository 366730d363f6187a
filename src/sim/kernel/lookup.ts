/** Returns an object that has every key for which `answer` has a value. Each is asked once. */
export function createLookup(answer: (key: string) => unknown): object {
  const answers = new Map<string, unknown>();
  const get = (_target: object, key: string | symbol) => {
    if (typeof key !== 'string') return undefined;
    if (!answers.has(key)) answers.set(key, answer(key));
    return answers.get(key);
  };
  return new Proxy(
    {},
    {
      get,
      getOwnPropertyDescriptor(target, key) {
        const value = get(target, key);
        return value === undefined ? undefined : { value, configurable: true };
      },
    },
  );
}
