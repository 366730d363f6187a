import type { KvRequest, LocalRequest } from '../kv/types';
import { prefixInterval } from '../mvcc/keys';
import type { Interval } from '../mvcc/types';

/** etcdctl: what one types, and what is sent for it. */

/** Who carries a command out (`--user`); passwords go no further than their digest. */
export interface CtlUser {
  readonly name: string;
  readonly digest: string;
}

/** What a command does; `dialogues.ts` says how. */
export type CtlDeed =
  | {
      readonly does: 'request';
      readonly kv: KvRequest | LocalRequest;
      readonly valueOnly?: true /** A put whose value would come from standard input. */;
      readonly lacksValue?: true;
    }
  /** Renews a lease again and again, each third of its time (clientv3 lease.go). */
  | { readonly does: 'keepAlive'; readonly id: number }
  /** At every endpoint; `isCluster` = at every member. */
  | { readonly does: 'status' | 'health' | 'defrag'; readonly isCluster: boolean }
  /** `ttl` in seconds; a lock has no value. */
  | {
      readonly does: 'lock' | 'elect';
      readonly name: string;
      readonly value: string;
      readonly ttl: number;
    }
  | { readonly does: 'observe'; readonly name: string }
  | { readonly does: 'save' | 'inspect'; readonly file: string }
  | {
      readonly does: 'restore';
      readonly file: string;
      /** With neither: the member at which it is run, alone, in the place of etcd's `default`. */
      readonly name: string;
      readonly members: readonly string[];
      readonly token: string;
      /** '' = the one in use. */
      readonly directory: string;
      readonly bump: number;
    };

export const FORMATS = ['simple', 'json', 'fields', 'table'] as const;
export type Format = (typeof FORMATS)[number];

/** A whole command line. */
export type CtlCall = CtlDeed & {
  readonly user: CtlUser | null;
  /** As they were written; none = the member at which it is run. */
  readonly endpoints: readonly string[];
  readonly format: Format;
  /** --command-timeout in microseconds; null = not given. */
  readonly timeout: number | null;
  /** --dial-timeout in microseconds. */
  readonly dialTimeout: number;
};

/** The member behind an address: `e1`, `e1:2379`, `https://e1:2379`. */
export function hostOf(address: string): string {
  return address.replace(/^https?:\/\//, '').replace(/:\d+\/?$/, '');
}

/** A line that cannot be carried out: why, and what to write instead. */
export interface CtlProblem {
  readonly problem: string;
  readonly remedy: string;
}

export interface CtlArgs {
  readonly args: readonly string[];
  /** `--name` without a value is `true`. */
  readonly flags: Readonly<Record<string, string | true>>;
}

/** One verb: its words, how it is written, the flags it knows, and what it asks for. */
export interface CtlVerb {
  /** `lease grant` */
  readonly name: string;
  readonly usage: string;
  /** Flags with a value end in `=`. */
  readonly flags: readonly string[];
  /** How many arguments, least and most. */
  readonly takes: readonly [number, number];
  readonly parse: (given: CtlArgs) => CtlDeed | CtlProblem;
}

export function problem(problem: string, remedy: string): CtlProblem {
  return { problem, remedy };
}

/** Keys by `key`, `key end`, `--prefix` or `--from-key`, as etcdctl's get, del and watch take them. */
export function keysOf({ args, flags }: CtlArgs): Interval | CtlProblem {
  const [key = '', end] = args;
  if (flags.prefix === true && flags['from-key'] === true)
    return problem('`--prefix` and `--from-key` cannot be set at the same time', 'leave one out');
  if (end !== undefined && (flags.prefix === true || flags['from-key'] === true))
    return problem(
      'too many arguments, only accept one argument when `--prefix` or `--from-key` is set',
      'leave the range end out',
    );
  if (flags.prefix === true) return prefixInterval(key);
  if (flags['from-key'] === true) return { key: key === '' ? '\0' : key, end: '\0' };
  return { key, end: end ?? '' };
}

/** A whole number, or why it is none. */
export function integerOf(
  text: string | true | undefined,
  what: string,
  fallback = 0,
): number | CtlProblem {
  if (text === undefined) return fallback;
  if (typeof text === 'string' && /^\d{1,15}$/.test(text)) return Number(text);
  return problem(`bad ${what}: ${String(text)}`, 'write a whole number');
}

/** Lease ids are written in hexadecimal. */
export function leaseIdOf(text: string | true | undefined): number | CtlProblem {
  if (text === undefined) return 0;
  const id =
    typeof text === 'string' && /^[0-9a-fA-F]{1,16}$/.test(text) ? Number.parseInt(text, 16) : null;
  // The model's ids have 53 bits.
  if (id !== null && Number.isSafeInteger(id)) return id;
  return problem(
    `bad lease ID (strconv.ParseInt: parsing "${String(text)}": invalid syntax)`,
    'write it in hexadecimal, as `lease grant` printed it',
  );
}

export function isProblem(value: unknown): value is CtlProblem {
  return typeof value === 'object' && value !== null && 'problem' in value;
}
