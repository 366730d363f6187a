import type { Micros } from '../../../kernel/types';
import type { WatchedChange } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import { type Fault, ownWords, refusedWith } from '../sim/complaints';
import type { Terminal, Wish } from '../sim/errands';
import type { Heard } from '../types';

/**
 * What a command of the console is made of. It is a generator that wishes for something and goes on with what it hears.
 * It may be played again from its start with the same answers, so it keeps nothing outside of itself and its `Shell`.
 */

export type Program<T = void> = Generator<Wish | StreamWish, T, Heard>;

/** A command has one stream at a time: opening another one closes it. */
export type StreamWish =
  | { readonly kind: 'open'; readonly ask: Ask }
  | { readonly kind: 'changes'; readonly within: Micros | null };

/**
 * `'selector,l': 'text'` is `--selector` and `-l`. A `switch` takes no value but `=false`; a `list` may be given several
 * times; `optional` has a value only behind `=`, and else is ''.
 */
export type Flags = Readonly<Record<string, 'switch' | 'text' | 'list' | 'optional'>>;

export interface KubectlCommand {
  /** `rollout status`. */
  readonly name: string;
  readonly aliases?: readonly string[];
  /** One line for `kubectl help`, in our own words. */
  readonly about: string;
  /** What stands behind its name: `TYPE NAME --replicas=N`. */
  readonly usage: string;
  /** Besides those of every command. Only flags that do what they say. */
  readonly flags: Flags;
  /** Flags that the real one has and this one has not: they are refused as that, not as unknown. */
  readonly lacks?: readonly string[];
  /** For Tab completion: the kind that the arguments name when no type is written, as `node` in `drain NAME`. */
  readonly impliedKind?: string;
  run(shell: Shell): Program;
}

/** What a command was given, and where it prints. */
export interface Shell {
  /** Words that are no flags, and those behind `--`. */
  readonly args: readonly string[];
  readonly rest: readonly string[];
  has(flag: string): boolean;
  isOn(flag: string, otherwise?: boolean): boolean;
  /** The last value of a flag. */
  text(flag: string, otherwise?: string): string;
  /** All its values, as they were written. */
  list(flag: string): readonly string[];
  /** `-n`, else the context's. */
  readonly namespace: string;
  /** Milliseconds since 1970 on the run's calendar, when it last heard something. */
  now(): number;
  /** Texts as they are, with their newlines. */
  out(text: string): void;
  err(text: string): void;
  /** Told at the end, together, in kubectl's words; the exit code is then 1. */
  fail(fault: Fault | string): void;
  /** Where it is not 0 or 1, or 1 without a complaint. */
  exit(code: number): void;
  /** A file's text; `-` is standard input. undefined = there is none. */
  read(file: string): string | undefined;
  write(file: string, text: string): void;
  /** Names of all files, sorted. */
  files(): readonly string[];
}

/** The file in which `kubectl config set-context` keeps the namespace. */
export const CONTEXT_NAMESPACE = '.kube/namespace';

/** Half of a surrogate pair cannot be put into a URL; Go reads it as U+FFFD, too. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\uFFFD');
}

/** Ends a command; caught by the shell. */
export class Fatal {
  constructor(readonly fault: Fault) {}
}

/** Ends the command at once: a text is kubectl's own, and gets `error: ` before it. */
export function fatal(fault: Fault | string): never {
  throw new Fatal(typeof fault === 'string' ? ownWords(fault) : fault);
}

/** What the real one can do and the model cannot. Never a success. */
export function notModelled(what: string, instead = ''): never {
  return fatal(`Orrery does not model ${what}${instead === '' ? '' : `; ${instead}`}`);
}

/** One request. Its warnings are printed; its error is the caller's to judge. */
export function* attempt(shell: Shell, ask: Ask): Program<Heard> {
  const heard = yield { kind: 'answer', ask };
  for (const warning of heard.warnings) shell.err(`Warning: ${warning}\n`);
  return heard;
}

/** One request whose refusal ends the command; `context` stands before the server's message. */
export function* must<T>(shell: Shell, ask: Ask, context = ''): Program<T> {
  const heard = yield* attempt(shell, ask);
  // The caller knows what it has asked for.
  return heard.error === '' ? (heard.body as T) : fatal(refusedWith(heard, context));
}

export function* sleep(after: Micros): Program {
  yield { kind: 'pause', after };
}

/** Opens a watch; the path has `watch=true`. */
export function* openWatch(ask: Ask): Program {
  const heard = yield { kind: 'open', ask };
  if (heard.error !== '') fatal(refusedWith(heard));
}

/** What the watch says next: `silence` = nothing for so long, `closed` = the server has ended it. */
export function* changes(
  within: Micros | null = null,
): Program<readonly WatchedChange[] | 'silence' | 'closed'> {
  // The process answers this wish with nothing else.
  return (yield { kind: 'changes', within }).body as
    | readonly WatchedChange[]
    | 'silence'
    | 'closed';
}

/** For the errands that the scenario's verbs share with the console. */
export function terminalOf(shell: Shell, more: Partial<Terminal> = {}): Terminal {
  const printed: string[] = [];
  return {
    input: undefined,
    left: undefined,
    write: () => {},
    leave: () => {},
    printed,
    print(line) {
      printed.push(line);
      if (line.startsWith('Warning: ')) shell.err(`${line}\n`);
      else shell.out(`${line}\n`);
    },
    fail: shell.fail,
    ...more,
  };
}
