/** The flags that every etcdctl command accepts, and their environment variables (global.go). */

import { hashPassword } from '../../../control-plane/etcd/kv/passwordDigest';
import { parseGoDurationNanos } from '../../../kube/api/goDuration';
import {
  type CtlGlobals,
  type CtlProblem,
  type CtlUser,
  type CtlVariables,
  isCtlProblem,
  OUTPUT_FORMATS,
  parseEndpointHost,
  problem,
} from './types';

/** These have an effect only on a node. */
const TLS_FILE_FLAGS = ['--cacert', '--cert', '--key'];
const TLS_SWITCHES = ['--insecure-skip-tls-verify', '--insecure-transport'];
const TLS_FLAGS = [...TLS_FILE_FLAGS, ...TLS_SWITCHES];
export const GLOBAL_FLAGS = [
  '--user',
  '--password',
  '--endpoints',
  '--write-out',
  '--command-timeout',
  '--dial-timeout',
  '--hex',
  ...TLS_FLAGS,
];
const UNSUPPORTED_FORMAT = problem(
  'unsupported output format',
  `write one of ${OUTPUT_FORMATS.join(', ')}`,
);
const DIAL_TIMEOUT_MICROS = 2_000_000;
const MAX_TIMEOUT_NANOS = 6e16;

/** `--write-out` is ETCDCTL_WRITE_OUT (pkg/flags, FlagToEnv). */
const toVariableName = (flag: string) =>
  `ETCDCTL_${flag.slice(2).toUpperCase().replaceAll('-', '_')}`;

/** Parses the global flags, which may be in any position, and returns the other words. */
export function extractGlobalFlags(
  line: readonly string[],
  variables: CtlVariables,
): { readonly words: readonly string[]; readonly globals: CtlGlobals | CtlProblem } | CtlProblem {
  const words: string[] = [];
  const values = new Map<string, string>();
  for (let i = 0; i < line.length; i += 1) {
    const word = line[i] ?? '';
    if (word === '--') {
      words.push(...line.slice(i));
      break;
    }
    const long = word
      .replace(/^-w(?=$|=)/, '--write-out')
      .replace(/^-w(?=(simple|json|fields|table)$)/, '--write-out=');
    const flag = GLOBAL_FLAGS.find((name) => long === name || long.startsWith(`${name}=`));
    if (flag === undefined) {
      words.push(word);
      continue;
    }
    const value =
      long !== flag || flag === '--hex' || TLS_SWITCHES.includes(flag)
        ? long.slice(flag.length + 1)
        : line[++i];
    if (value === undefined)
      return problem(
        `flag needs an argument: ${word === '-w' ? "'w' in -w" : word}`,
        `write ${word}=…`,
      );
    const earlier = flag === '--endpoints' ? values.get(flag) : undefined;
    values.set(flag, earlier === undefined ? value : `${earlier},${value}`);
  }
  const globals = addVariables(values, variables) ?? parseValues(values);
  // A command checks its arguments before its output format.
  return isCtlProblem(globals) && globals !== UNSUPPORTED_FORMAT ? globals : { words, globals };
}

/** Adds the flags that the environment sets to `values`. */
function addVariables(values: Map<string, string>, variables: CtlVariables): CtlProblem | null {
  for (const [name, value] of Object.entries(variables)) {
    if (!name.startsWith('ETCDCTL_') || value === '') continue;
    if (name === 'ETCDCTL_API') {
      if (value === '3') continue;
      return problem(`ETCDCTL_API=${value}: only the v3 API is simulated`, 'write ETCDCTL_API=3');
    }
    const flag = GLOBAL_FLAGS.find((candidate) => toVariableName(candidate) === name);
    if (flag === undefined)
      return problem(
        `unrecognized environment variable ${name}`,
        `write one of ${GLOBAL_FLAGS.map(toVariableName).join(', ')}`,
      );
    // pkg/flags, verifyEnv.
    if (values.has(flag))
      return problem(
        `conflicting environment variable is shadowed by corresponding command-line flag: ${name}`,
        `leave out ${flag}, or run unset ${name}`,
      );
    values.set(flag, value);
  }
  return null;
}

/** Members that are not programs of a machine listen only on the usual port. */
export function checkClientPorts({ endpoints }: CtlGlobals): CtlProblem | null {
  const wrong = endpoints.find((endpoint) => /:(?!2379\b)\d+\/?$/.test(endpoint));
  if (wrong === undefined) return null;
  return problem(
    `no member listens at ${wrong}`,
    `write ${wrong.startsWith('https') ? 'https' : 'http'}://${parseEndpointHost(wrong)}:2379`,
  );
}

function parseValues(values: ReadonlyMap<string, string>): CtlGlobals | CtlProblem {
  const endpoints = values.get('--endpoints')?.split(',') ?? [];
  const user = parseUser(values.get('--user') ?? '', values.get('--password') ?? '');
  if (isCtlProblem(user)) return user;
  const format = OUTPUT_FORMATS.find((name) => name === (values.get('--write-out') ?? 'simple'));
  if (format === undefined) return UNSUPPORTED_FORMAT;
  const timeout = parseTimeout(values, '--command-timeout');
  if (isCtlProblem(timeout)) return timeout;
  const dialTimeout = parseTimeout(values, '--dial-timeout') ?? DIAL_TIMEOUT_MICROS;
  if (isCtlProblem(dialTimeout)) return dialTimeout;
  const tls = [...values].filter(([flag]) => TLS_FLAGS.includes(flag));
  const usesTls = tls.length > 0 || endpoints.some((endpoint) => endpoint.startsWith('https:'));
  const isHex = /^(|true|1)$/.test(values.get('--hex') ?? 'false');
  return {
    user,
    endpoints,
    format,
    timeout,
    dialTimeout,
    ...(usesTls && { usesTls }),
    ...(tls.length > 0 && { tls: Object.fromEntries(tls) }),
    ...(isHex && { isHex }),
  };
}

function parseTimeout(
  values: ReadonlyMap<string, string>,
  flag: string,
): number | null | CtlProblem {
  const text = values.get(flag);
  if (text === undefined) return null;
  const nanos = parseGoDurationNanos(text);
  if (typeof nanos === 'number' && nanos >= 1_000 && nanos <= MAX_TIMEOUT_NANOS)
    return Math.round(nanos / 1_000);
  const reason = nanos instanceof Error ? nanos.message : 'this timeout is not simulated';
  return problem(
    `invalid argument "${text}" for "${flag}" flag: ${reason}`,
    'write for instance 500ms, 30s or 2m',
  );
}

function parseUser(user: string, password: string): CtlUser | null | CtlProblem {
  if (user === '') return null;
  if (password !== '') return { name: user, digest: hashPassword(password) };
  const colon = user.indexOf(':');
  if (colon < 0)
    return problem('there is nobody to type a password', `write --user ${user}:password`);
  return { name: user.slice(0, colon), digest: hashPassword(user.slice(colon + 1)) };
}
