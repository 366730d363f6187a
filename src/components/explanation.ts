/**
 * Explanations as data: what was decided, and every reason with its own event. Who explains names its sentences and
 * reasons by codes of its own; `ui/whyTexts.ts` has the words for each.
 */

export type Values = Readonly<Record<string, string | number>>;

/** One line under the sentence. */
export interface Reason<R extends string = string> {
  readonly code: R;
  readonly values: Values;
  /** Speaks for (true) or against (false) what is asked about. */
  readonly holds: boolean;
  /** Event that shows it; null = the state itself does. */
  readonly event: number | null;
  readonly at: number | null;
  /** Set when the reason is that a scheduler plugin rejected a node. */
  readonly refusal?: FilterRefusal;
}

/** A scheduler plugin's rejection of a node: its own messages, and the values that it compared. */
export interface FilterRefusal {
  readonly plugin: string;
  readonly reasons: readonly string[];
  readonly operands: readonly Values[];
}

export interface Explanation<S extends string = string, R extends string = string> {
  readonly code: S;
  readonly values: Values;
  /** The rule's own reason, verbatim; '' = none. */
  readonly because: string;
  readonly reasons: readonly Reason<R>[];
}

export function explanation<S extends string, R extends string = never>(
  code: S,
  values: Values,
  because = '',
  reasons: readonly Reason<R>[] = [],
): Explanation<S, R> {
  return { code, values, because, reasons };
}

/** `e1` of `etcd/e1`. */
export function short(entity: string): string {
  return entity.slice(entity.indexOf('/') + 1);
}
