/**
 * Explanations as data: a decision and its reasons, each with the event that shows it. Components
 * identify sentences and reasons by code, and the UI supplies the text for each code.
 */

export type ExplanationValues = Readonly<Record<string, string | number>>;

/** One supporting line under the explanation's sentence. */
export interface ExplanationReason<R extends string = string> {
  readonly code: R;
  readonly values: ExplanationValues;
  /** Whether the reason speaks for (true) or against (false) the thing being explained. */
  readonly holds: boolean;
  /** The event that shows the reason; null if the current state shows it. */
  readonly event: number | null;
  readonly at: number | null;
  /** Set when the reason is that a scheduler plugin rejected a node. */
  readonly refusal?: FilterRefusal;
}

/** A scheduler plugin's rejection of a node: its own messages, and the values that it compared. */
export interface FilterRefusal {
  readonly plugin: string;
  readonly reasons: readonly string[];
  readonly operands: readonly ExplanationValues[];
}

export interface Explanation<S extends string = string, R extends string = string> {
  readonly code: S;
  readonly values: ExplanationValues;
  /** The reason that the rule gave, verbatim; '' if none. */
  readonly because: string;
  readonly reasons: readonly ExplanationReason<R>[];
}

export function createExplanation<S extends string, R extends string = never>(
  code: S,
  values: ExplanationValues,
  because = '',
  reasons: readonly ExplanationReason<R>[] = [],
): Explanation<S, R> {
  return { code, values, because, reasons };
}

/** Strips the kind from an entity id: `etcd/e1` gives `e1`. */
export function getShortName(entity: string): string {
  return entity.slice(entity.indexOf('/') + 1);
}

export function getLastSegment(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1);
}
