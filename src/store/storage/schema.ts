/**
 * Schemas for stored values. valibot is not used here, because the first page reads storage and
 * must not wait for that library, and because these schemas keep the intact parts of a value.
 */

/**
 * Returns the value, or undefined if it is invalid. Calls `onDamage` for each invalid part that it
 * leaves out of a value that it returns.
 */
export type Schema<T> = (value: unknown, onDamage: () => void) => T | undefined;

type Fields = Readonly<Record<string, Schema<unknown>>>;
type Output<S> = S extends Schema<infer T> ? T : never;
type ObjectOutput<Required extends Fields, Optional extends Fields> = {
  readonly [Name in keyof Required]: Output<Required[Name]>;
} & { readonly [Name in keyof Optional]?: Output<Optional[Name]> | undefined };

export function checked<T>(isValid: (value: unknown) => value is T): Schema<T> {
  return (value) => (isValid(value) ? value : undefined);
}

/** For a part that its reader validates, because that takes a scenario or a large schema. */
export const anything: Schema<unknown> = (value) => value;
export const text = checked((value) => typeof value === 'string');
export const flag = checked((value) => typeof value === 'boolean');
export const count = checked((value): value is number => {
  return Number.isSafeInteger(value) && Number(value) >= 0;
});

export function matching(pattern: RegExp): Schema<string> {
  return checked((value): value is string => typeof value === 'string' && pattern.test(value));
}

export function oneOf<const T>(...options: readonly T[]): Schema<T> {
  return (value) => options.find((option) => option === value);
}

export function nullable<T>(schema: Schema<T>): Schema<T | null> {
  return (value, onDamage) => (value === null ? null : schema(value, onDamage));
}

/** An invalid item is left out. Give a `placeholder` if the positions of the others matter. */
export function list<T>(item: Schema<T>, placeholder?: T): Schema<readonly T[]> {
  return (value, onDamage) => {
    if (!Array.isArray(value)) return undefined;
    return value.flatMap((given) => {
      const parsed = item(given, onDamage);
      if (parsed !== undefined) return [parsed];
      onDamage();
      return placeholder === undefined ? [] : [placeholder];
    });
  };
}

/** An entry with an invalid value is left out. */
export function record<T>(item: Schema<T>): Schema<Readonly<Record<string, T>>> {
  return (value, onDamage) => {
    if (!isObject(value)) return undefined;
    const entries = Object.entries(value).flatMap(([name, given]) => {
      const parsed = item(given, onDamage);
      if (parsed === undefined) onDamage();
      return parsed === undefined ? [] : [[name, parsed] as const];
    });
    return Object.fromEntries(entries);
  };
}

/**
 * An invalid optional field is left out. Unknown fields stay, so that a tab with an older release
 * does not remove what a newer one has stored.
 */
export function object<Required extends Fields, Optional extends Fields = Record<never, never>>(
  required: Required,
  optional?: Optional,
): Schema<ObjectOutput<Required, Optional>> {
  return (value, onDamage) => {
    if (!isObject(value)) return undefined;
    const fields = { ...value };
    for (const [name, schema] of Object.entries<Schema<unknown>>({ ...required, ...optional })) {
      const isRequired = name in required;
      if (!isRequired && value[name] === undefined) continue;
      fields[name] = schema(value[name], onDamage);
      if (fields[name] !== undefined) continue;
      if (isRequired) return undefined;
      delete fields[name];
      onDamage();
    }
    // Every field was validated above.
    return fields as ObjectOutput<Required, Optional>;
  };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
