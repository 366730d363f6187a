type DeepPartial<T> = T extends (...args: never[]) => unknown
  ? T
  : T extends readonly (infer Item)[]
    ? readonly DeepPartial<Item>[]
    : T extends object
      ? { readonly [K in keyof T]?: DeepPartial<T[K]> }
      : T;

/** Stands for a `T` in a test whose code reads only the given fields. */
export function partial<T>(fields: NoInfer<DeepPartial<T>>): T {
  return fields as T;
}
