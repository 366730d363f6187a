/**
 * Tells Orrery's own sentences apart from a tool's errors. They are recognized by their wording,
 * because some arrive as text from the API server or from a container.
 */

const NOTICE = /^(Warning: )?Orrery: /;
/** An error, not a warning, in which Orrery says what it does not simulate, model or allow. */
const REFUSAL =
  /^(?!Warning: ).*\bOrrery(:.* not (simulated|modeled|allow)| does not (model|simulate)| models )/;

/** Keeps the patterns fast on a long line. */
const MAX_CHECKED_CHARS = 500;

const getFirstLine = (text: string): string =>
  text.slice(0, MAX_CHECKED_CHARS).split('\n', 1).join('');

/** Returns the sentence with which the text refuses something that is not simulated, if it does. */
export function findRefusal(text: string): string | undefined {
  const line = getFirstLine(text);
  return REFUSAL.test(line) ? line : undefined;
}

export function isNotice(text: string): boolean {
  return NOTICE.test(text) || findRefusal(text) !== undefined;
}
