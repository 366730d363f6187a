/**
 * Distinguishes Orrery's own messages, such as "… is not simulated", from the errors of simulated
 * commands. They are recognized by their wording, because some arrive as plain text from the API
 * server or from a container.
 */

const NOTICE = /^(Warning: )?Orrery: /;
/** An error, not a warning, in which Orrery says what it does not simulate, model or allow. */
const REFUSAL =
  /^(?!Warning: ).*\bOrrery(:.* not (simulated|modeled|allow)| does not (model|simulate)| models )/;

/** Keeps the patterns fast on a long line. */
const MAX_CHECKED_CHARS = 500;

const getFirstLine = (text: string): string =>
  text.slice(0, MAX_CHECKED_CHARS).split('\n', 1).join('');

/** Returns the first line of `text` if it reports that something is not simulated. */
export function findRefusal(text: string): string | undefined {
  const line = getFirstLine(text);
  return REFUSAL.test(line) ? line : undefined;
}

export function isNotice(text: string): boolean {
  return NOTICE.test(text) || findRefusal(text) !== undefined;
}
