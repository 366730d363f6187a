import type { InFlight, Options, Verdict } from '../types';

/** The server only says whom a browser may show the answer (apiserver pkg/server/filters/cors.go). */
export function cors(options: Options, flight: InFlight): Verdict {
  const { method, headers: { origin = '' } = {} } = flight.request;
  if (origin === '' || !options['cors-allowed-origins'].some((one) => new RegExp(one).test(origin)))
    return { event: 'PASSED' };
  const headers = {
    'access-control-allow-origin': origin,
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE, PATCH',
    'access-control-allow-headers':
      'Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token, Authorization, X-Requested-With, If-Modified-Since',
    'access-control-expose-headers': 'Date',
    'access-control-allow-credentials': 'true',
  };
  // A browser's preflight has no credentials, so it ends before authentication.
  if (method === 'OPTIONS') return { event: 'ANSWERED', reply: { code: 204, body: '', headers } };
  return { event: 'PASSED', flight: { ...flight, headers } };
}

const HELP = String.raw`help: List of allowed origins for CORS, comma separated. An allowed origin can be a regular expression to support subdomain matching. If this list is empty CORS will not be enabled. Please ensure each expression matches the entire hostname by anchoring to the start with '^' or including the '//' prefix, and by anchoring to the end with '$' or including the ':' port separator suffix. Examples of valid expressions are '//example\.com(:|$)' and '^https://example\.com(:|$)'`;

/** Why a server does not start with these patterns; '' = it does (server/options/server_run_options.go). */
export function faultOfOrigins(patterns: readonly string[]): string {
  for (const pattern of patterns) {
    if (pattern === '') return `empty value in --cors-allowed-origins, ${HELP}`;
    const why = faultOfPattern(pattern);
    if (why !== '')
      return `--cors-allowed-origins has an invalid regular expression: ${why}, ${HELP}`;
  }
  return '';
}

function faultOfPattern(pattern: string): string {
  try {
    new RegExp(pattern);
  } catch {
    return `error parsing regexp: ${inWordsOfGo(pattern)}`;
  }
  const isPinned = /\^|\/\//.test(pattern) && /[$:]/.test(pattern);
  return isPinned
    ? ''
    : 'regular expression does not pin to start/end of host in the origin header';
}

/** Each browser has words of its own, and a run must be the same in all. */
function inWordsOfGo(pattern: string): string {
  const count = (sign: string) => pattern.replace(/\\./g, '').split(sign).length;
  if (/^[*+?]/.test(pattern)) return `missing argument to repetition operator: \`${pattern[0]}\``;
  if (count('[') > count(']'))
    return `missing closing ]: \`${pattern.slice(pattern.lastIndexOf('['))}\``;
  if (count('(') === count(')')) return `invalid or unsupported Perl syntax: \`${pattern}\``;
  return `${count('(') > count(')') ? 'missing closing' : 'unexpected'} ): \`${pattern}\``;
}
