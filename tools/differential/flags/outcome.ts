/** How a program's start with one more setting ended. */

export interface Outcome {
  /** Null if the program keeps running. */
  readonly exitCode: number | null;
  /** The line that says why it has exited. */
  readonly line: string;
}

export const RUNNING: Outcome = { exitCode: null, line: '' };

/** A Go panic, cobra's error, a fatal klog line, or the error that a component's `main` logs. */
const EXIT_REASON = /^(panic: |Error: |F\d{4} )|"command failed"/;

export function toOutcome(exitCode: number, log: string): Outcome {
  const lines = log.trimEnd().split('\n');
  const line = lines.find((text) => EXIT_REASON.test(text));
  return { exitCode, line: line ?? lines.at(-1) ?? '' };
}
