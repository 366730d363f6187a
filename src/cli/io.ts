import { readFileSync } from 'node:fs';

/** A command's input and output streams, so that tests can call it without a process. */
export interface Io {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Reads all of standard input. */
  readonly input: () => string;
  /** Reads standard input as bytes, for input that may not be UTF-8. */
  readonly bytes?: () => Uint8Array;
  /** Whether standard error is a terminal. */
  readonly isTerminal?: boolean;
}

/** Takes the arguments after the command's name and returns the exit code. */
export type CliCommand = (args: readonly string[], io: Io) => number | Promise<number>;

export const processIo: Io = {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  input: () => readFileSync(0, 'utf8'),
  bytes: () => readFileSync(0),
  isTerminal: process.stderr.isTTY,
};
