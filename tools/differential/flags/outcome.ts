export interface Outcome {
  /** Null if the program keeps running. */
  readonly exitCode: number | null;
  /** The line that says why it has exited. */
  readonly line: string;
}

export const RUNNING: Outcome = { exitCode: null, line: '' };

export function toOutcome(exitCode: number, log: string): Outcome {
  const lines = log.trimEnd().split('\n');
  const line = lines.find((text) => /^(panic: |Error: |F\d{4} )|"command failed"/.test(text));
  return { exitCode, line: line ?? lines.at(-1) ?? '' };
}
