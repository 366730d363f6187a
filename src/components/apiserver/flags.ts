import { parseDuration } from '../values';
import type { FlagName, Flags } from './commandLine';

/** The flags of kube-apiserver 1.34, one record each. Defaults and errors are those of the real program. */

interface Flag<T> {
  /** What holds when it is not on the command line. */
  readonly usual: string;
  /** An Error = the words with which Go refuses the text. */
  read(text: string): T | Error;
}

type Readers = Readonly<Record<string, Pick<Flag<unknown>, 'read' | 'usual'>>>;
export type ValuesOf<R extends Readers> = {
  readonly [N in keyof R]: Exclude<ReturnType<R[N]['read']>, Error>;
};
export type FlagValues = ValuesOf<typeof FLAGS>;

/** A text = how pflag refuses the line. */
export function valuesOf<R extends Readers>(readers: R, line: Flags<string>): ValuesOf<R> | string {
  const values: [string, unknown][] = [];
  for (const [name, { read, usual }] of Object.entries(readers)) {
    const text = line[name] ?? usual;
    const value = read(text);
    if (value instanceof Error)
      return `invalid argument ${quoted(text)} for "--${name}" flag: ${value.message}`;
    values.push([name, value]);
  }
  return Object.fromEntries(values) as ValuesOf<R>; // each by its own reader
}

const quoted = JSON.stringify;
const word = (text: string) => text;
export const list = (text: string): readonly string[] => (text === '' ? [] : fieldsOf(text));

/** A line of CSV: commas between quotation marks part nothing. */
export function fieldsOf(line: string): string[] {
  return [...`${line},`.matchAll(/"((?:[^"]|"")*)",|([^,]*),/g)].map(
    ([, inner, plain = '']) => inner?.replaceAll('""', '"') ?? plain,
  );
}

export function truth(text: string): boolean | Error {
  if (/^(1|t|T|true|True|TRUE)$/.test(text)) return true;
  if (/^(0|f|F|false|False|FALSE)$/.test(text)) return false;
  return new Error(`strconv.ParseBool: parsing ${quoted(text)}: invalid syntax`);
}

export function whole(text: string): number | Error {
  const why = /^[+-]?\d+$/.test(text) ? 'value out of range' : 'invalid syntax';
  if (/^[+-]?\d{1,18}$/.test(text)) return Number(text);
  return new Error(`strconv.ParseInt: parsing ${quoted(text)}: ${why}`);
}

/** In microseconds. */
export function goDuration(text: string): number | Error {
  const bare = text.replace(/^[+-]/, '');
  const parts = bare === '0' ? [] : bare.split(/(?<=[a-z])(?=\d)/);
  const micros = parts.reduce((sum, part) => sum + parseDuration(part), 0);
  if (micros >= 0) return text.startsWith('-') ? -micros : micros;
  const unit = /^[\d.]+([^\d.]*)$/.exec(bare)?.[1];
  if (unit === undefined) return new Error(`time: invalid duration ${quoted(text)}`);
  const why = unit === '' ? 'missing unit' : `unknown unit ${quoted(unit)}`;
  return new Error(`time: ${why} in duration ${quoted(text)}`);
}

export function isIPv4(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((one) => /^(0|[1-9]\d*)$/.test(one) && +one < 256);
}

/** The machines have IPv4 alone, so of IPv6 only "everywhere" and "here" mean something. */
function address(text: string): string | Error {
  if (text === '::') return '0.0.0.0';
  if (text === '::1') return '127.0.0.1';
  return text === '' || isIPv4(text) ? text : new Error(`failed to parse IP: ${quoted(text)}`);
}

export function allowsAll({ 'authorization-mode': modes }: Flags): boolean {
  return list(modes || 'AlwaysAllow').includes('AlwaysAllow');
}

export const FLAGS = {
  'enable-admission-plugins': {
    read: list,
    usual: '',
  },
  'disable-admission-plugins': {
    read: list,
    usual: '',
  },
  'allow-privileged': {
    read: truth,
    usual: 'false',
  },
  'authorization-mode': {
    read: (text: string) => list(text || 'AlwaysAllow'),
    usual: 'AlwaysAllow',
  },
  'anonymous-auth': {
    read: truth,
    usual: 'true',
  },
  'token-auth-file': {
    read: word,
    usual: '',
  },
  'cors-allowed-origins': {
    read: list,
    usual: '',
  },
  'advertise-address': {
    read: address,
    usual: '',
  },
  'bind-address': {
    read: address,
    usual: '0.0.0.0',
  },
  'endpoint-reconciler-type': {
    read: (text: string) => text || 'lease',
    usual: 'lease',
  },
  'apiserver-count': {
    read: whole,
    usual: '1',
  },
  'service-cluster-ip-range': {
    read: (text: string) => text || '10.0.0.0/24',
    usual: '10.0.0.0/24',
  },
  'tls-cert-file': {
    read: word,
    usual: '',
  },
  'tls-private-key-file': {
    read: word,
    usual: '',
  },
  'cert-dir': {
    read: word,
    usual: '/var/run/kubernetes',
  },
  'enable-priority-and-fairness': {
    read: truth,
    usual: 'true',
  },
  'max-requests-inflight': {
    read: whole,
    usual: '400',
  },
  'max-mutating-requests-inflight': {
    read: whole,
    usual: '200',
  },
  'request-timeout': {
    read: goDuration,
    usual: '1m0s',
  },
  'audit-policy-file': {
    read: word,
    usual: '',
  },
  'audit-log-path': {
    read: word,
    usual: '',
  },
} satisfies Record<FlagName, Flag<unknown>>;
