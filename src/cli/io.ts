import { readFileSync } from 'node:fs';

/** What a command reads and where it speaks, so that a test can call it without a process. */
export interface Io {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** All of standard input. */
  readonly input: () => string;
  /** The same, for what may be no UTF-8. */
  readonly bytes?: () => Uint8Array;
  /** Somebody watches `err` as it is written. */
  readonly isTerminal?: boolean;
}

/** Takes the words after its name, returns the exit code. */
export type Command = (args: readonly string[], io: Io) => number | Promise<number>;

export const processIo: Io = {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  input: () => readFileSync(0, 'utf8'),
  bytes: () => readFileSync(0),
  isTerminal: process.stderr.isTTY,
};
