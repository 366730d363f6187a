/** Assertions for the simulation's invariants. */

/** A violated invariant. It stops the run, and the kernel adds the event that violated it. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/** The message states the invariant positively. Assertions stay enabled in production. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** Like `assert`, for hot paths: the caller builds the message only on failure. */
export function failInvariant(message: string): never {
  throw new AssertionError(message);
}

/** Marks a branch that the types say cannot be reached. */
export function unreachable(value: never): never {
  throw new AssertionError(`unexpected value ${JSON.stringify(value)}`);
}
