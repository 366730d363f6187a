/**
 * The API server's handling of cross-origin requests.
 *
 * Simplified: CORS patterns are JavaScript regular expressions.
 */

import type { InFlightRequest, ServerOptions, StageResult } from '../types';
import { updateRequest } from './updates';

/**
 * The CORS stage only tells browsers which origins may read the response (apiserver
 * pkg/server/filters/cors.go).
 */
export function runCorsStage(options: ServerOptions, inFlight: InFlightRequest): StageResult {
  const { method, headers: { origin = '' } = {} } = inFlight.request;
  if (
    origin === '' ||
    !options['cors-allowed-origins'].some((pattern) => new RegExp(pattern).test(origin))
  )
    return { event: 'PASSED' };
  const headers = {
    'access-control-allow-origin': origin,
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE, PATCH',
    'access-control-allow-headers':
      'Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token, Authorization, X-Requested-With, If-Modified-Since',
    'access-control-expose-headers': 'Date',
    'access-control-allow-credentials': 'true',
  };
  // A preflight request has no credentials, so it is answered before authentication.
  if (method === 'OPTIONS') return { event: 'ANSWERED', reply: { code: 204, body: '', headers } };
  return { event: 'PASSED', flight: updateRequest(inFlight, { headers }) };
}

const CORS_HELP = String.raw`help: List of allowed origins for CORS, comma separated. An allowed origin can be a regular expression to support subdomain matching. If this list is empty CORS will not be enabled. Please ensure each expression matches the entire hostname by anchoring to the start with '^' or including the '//' prefix, and by anchoring to the end with '$' or including the ':' port separator suffix. Examples of valid expressions are '//example\.com(:|$)' and '^https://example\.com(:|$)'`;

/**
 * Returns the startup error for these patterns, or '' if they are valid
 * (server/options/server_run_options.go).
 */
export function validateCorsOrigins(patterns: readonly string[]): string {
  for (const pattern of patterns) {
    if (pattern === '') return `empty value in --cors-allowed-origins, ${CORS_HELP}`;
    const problem = validateOriginPattern(pattern);
    if (problem !== '')
      return `--cors-allowed-origins has an invalid regular expression: ${problem}, ${CORS_HELP}`;
  }
  return '';
}

function validateOriginPattern(pattern: string): string {
  try {
    new RegExp(pattern);
  } catch {
    return `error parsing regexp: ${describeRegexpError(pattern)}`;
  }
  const isPinned = /\^|\/\//.test(pattern) && /[$:]/.test(pattern);
  return isPinned
    ? ''
    : 'regular expression does not pin to start/end of host in the origin header';
}

/**
 * Uses Go's wording, because browsers word their errors differently and a run must be identical in
 * all of them.
 */
function describeRegexpError(pattern: string): string {
  const count = (char: string) => pattern.replace(/\\./g, '').split(char).length;
  if (/^[*+?]/.test(pattern)) return `missing argument to repetition operator: \`${pattern[0]}\``;
  if (count('[') > count(']'))
    return `missing closing ]: \`${pattern.slice(pattern.lastIndexOf('['))}\``;
  if (count('(') === count(')')) return `invalid or unsupported Perl syntax: \`${pattern}\``;
  return `${count('(') > count(')') ? 'missing closing' : 'unexpected'} ): \`${pattern}\``;
}
