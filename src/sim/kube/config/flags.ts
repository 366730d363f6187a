/**
 * Definitions of the kube-apiserver 1.34 flags. Defaults and error messages match the real program.
 */

import { parseGoDurationNanos } from '../api/goDuration';
import type { FlagName, Flags } from './commandLine';

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

interface FlagDefinition<T> {
  /** The value used when the flag is not on the command line. */
  readonly defaultValue: string;
  /** Parses the value. An Error carries Go's message for invalid input. */
  parse(text: string): T | Error;
}

type FlagParsers = Readonly<
  Record<string, Pick<FlagDefinition<unknown>, 'parse' | 'defaultValue'>>
>;
export type ParsedFlags<R extends FlagParsers> = {
  readonly [N in keyof R]: Exclude<ReturnType<R[N]['parse']>, Error>;
};
export type FlagValues = ParsedFlags<typeof FLAGS>;

/** Parses a command line. A string result is pflag's error message. */
export function parseFlags<R extends FlagParsers>(
  parsers: R,
  line: Flags<string>,
): ParsedFlags<R> | string {
  const values: [string, unknown][] = [];
  for (const [name, { parse, defaultValue }] of Object.entries(parsers)) {
    const text = line[name] ?? defaultValue;
    const value = parse(text);
    if (value instanceof Error)
      return `invalid argument ${quote(text)} for "--${name}" flag: ${value.message}`;
    values.push([name, value]);
  }
  return Object.fromEntries(values) as ParsedFlags<R>; // each value comes from its own flag's parser
}

const quote = JSON.stringify;
const parseString = (text: string) => text;
export const parseList = (text: string): readonly string[] =>
  text === '' ? [] : parseCsvLine(text);

/** Splits a CSV line. Commas inside quotes do not separate fields. */
export function parseCsvLine(line: string): string[] {
  return [...`${line},`.matchAll(/"((?:[^"]|"")*)",|([^,]*),/g)].map(
    ([, inner, plain = '']) => inner?.replaceAll('""', '"') ?? plain,
  );
}

export function parseBool(text: string): boolean | Error {
  if (/^(1|t|T|true|True|TRUE)$/.test(text)) return true;
  if (/^(0|f|F|false|False|FALSE)$/.test(text)) return false;
  return new Error(`strconv.ParseBool: parsing ${quote(text)}: invalid syntax`);
}

export function parseInteger(text: string): number | Error {
  const reason = /^[+-]?\d+$/.test(text) ? 'value out of range' : 'invalid syntax';
  if (/^[+-]?\d{1,18}$/.test(text)) return Number(text);
  return new Error(`strconv.ParseInt: parsing ${quote(text)}: ${reason}`);
}

export function parseInt32(text: string): number | Error {
  const value = parseInteger(text);
  if (value instanceof Error || value === (value | 0)) return value;
  return new Error(`strconv.ParseInt: parsing "${text}": value out of range`);
}

export function parseFloat64(text: string): number | Error {
  if (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d\d?)?$/i.test(text)) return Number(text);
  return new Error(`strconv.ParseFloat: parsing ${JSON.stringify(text)}: invalid syntax`);
}

/** Parses a Go duration into microseconds. */
export function parseGoDuration(text: string): number | Error {
  const nanos = parseGoDurationNanos(text);
  return nanos instanceof Error ? nanos : Math.round(nanos / 1_000);
}

const MAX_PORT = 65_535;

/** Parses `30000-32767`, `30000+100` or one port. */
export function parsePortRange(text: string): PortRange | Error {
  const [start = '', sign, end = start] = text.trim().split(/([-+])(.*)/);
  const invalid = [start, end].find((part) => !/^\d+$/.test(part));
  if (invalid !== undefined)
    return new Error(`strconv.Atoi: parsing ${quote(invalid)}: invalid syntax`);
  const first = Number(start);
  const last = sign === '+' ? first + Number(end) : Number(end);
  if (Math.max(first, last) > MAX_PORT)
    return new Error(`the port range cannot be greater than ${MAX_PORT}: ${text}`);
  if (last < first) return new Error(`end port cannot be less than start port: ${text}`);
  return { first, last };
}

export function isIPv4(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((octet) => /^(0|[1-9]\d*)$/.test(octet) && +octet < 256);
}

/** Hosts are IPv4-only, so the only IPv6 addresses accepted are the wildcard and loopback. */
function parseIpAddress(text: string): string | Error {
  if (text === '::') return '0.0.0.0';
  if (text === '::1') return '127.0.0.1';
  return text === '' || isIPv4(text) ? text : new Error(`failed to parse IP: ${quote(text)}`);
}

export function hasAlwaysAllow({ 'authorization-mode': modes }: Flags): boolean {
  return parseList(modes || 'AlwaysAllow').includes('AlwaysAllow');
}

export const FLAGS = {
  'enable-admission-plugins': {
    parse: parseList,
    defaultValue: '',
  },
  'disable-admission-plugins': {
    parse: parseList,
    defaultValue: '',
  },
  'allow-privileged': {
    parse: parseBool,
    defaultValue: 'false',
  },
  'default-not-ready-toleration-seconds': {
    parse: parseInteger,
    defaultValue: '300',
  },
  'default-unreachable-toleration-seconds': {
    parse: parseInteger,
    defaultValue: '300',
  },
  'authorization-mode': {
    parse: (text: string) => parseList(text || 'AlwaysAllow'),
    defaultValue: 'AlwaysAllow',
  },
  'anonymous-auth': {
    parse: parseBool,
    defaultValue: 'true',
  },
  'token-auth-file': {
    parse: parseString,
    defaultValue: '',
  },
  'enable-bootstrap-token-auth': {
    parse: parseBool,
    defaultValue: 'false',
  },
  'cors-allowed-origins': {
    parse: parseList,
    defaultValue: '',
  },
  'advertise-address': {
    parse: parseIpAddress,
    defaultValue: '',
  },
  'bind-address': {
    parse: parseIpAddress,
    defaultValue: '0.0.0.0',
  },
  'endpoint-reconciler-type': {
    parse: (text: string) => text || 'lease',
    defaultValue: 'lease',
  },
  'apiserver-count': {
    parse: parseInteger,
    defaultValue: '1',
  },
  'service-cluster-ip-range': {
    parse: (text: string) => text || '10.0.0.0/24',
    defaultValue: '10.0.0.0/24',
  },
  'service-node-port-range': {
    parse: (text: string) => parsePortRange(text || '30000-32767'),
    defaultValue: '30000-32767',
  },
  'tls-cert-file': {
    parse: parseString,
    defaultValue: '',
  },
  'tls-private-key-file': {
    parse: parseString,
    defaultValue: '',
  },
  'cert-dir': {
    parse: parseString,
    defaultValue: '/var/run/kubernetes',
  },
  'enable-priority-and-fairness': {
    parse: parseBool,
    defaultValue: 'true',
  },
  'max-requests-inflight': {
    parse: parseInteger,
    defaultValue: '400',
  },
  'max-mutating-requests-inflight': {
    parse: parseInteger,
    defaultValue: '200',
  },
  'request-timeout': {
    parse: parseGoDuration,
    defaultValue: '1m0s',
  },
  'event-ttl': {
    parse: parseGoDuration,
    defaultValue: '1h0m0s',
  },
  'runtime-config': {
    parse: parseList,
    defaultValue: '',
  },
  'audit-policy-file': {
    parse: parseString,
    defaultValue: '',
  },
  'audit-log-path': {
    parse: parseString,
    defaultValue: '',
  },
} satisfies Record<FlagName, FlagDefinition<unknown>>;
