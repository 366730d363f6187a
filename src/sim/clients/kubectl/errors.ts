/**
 * Formats errors as kubectl does (kubectl pkg/cmd/util/helpers.go, checkErr and
 * StandardErrorMessage).
 */

import type { Status } from '../../kube/api/types';
import type { CommandError, RequestResult } from './types';

export type KubectlError = Omit<CommandError, 'task'>;

/** Creates an error with kubectl's own message, without the `error: ` prefix. */
export function createClientError(text: string): KubectlError {
  return { context: '', status: null, text };
}

/**
 * Creates the error for a failed request. `context` is a prefix such as `error when creating
 * "web.yaml"`.
 */
export function createRequestError(
  { code, body, error }: RequestResult,
  context = '',
): KubectlError {
  if (code === 500 && typeof body === 'string') {
    const message = `an error on the server (${JSON.stringify(body.trim())}) has prevented the request from succeeding`;
    return { context, status: { reason: 'InternalError', message } as Status, text: '' };
  }
  // Every other error response carries a Status.
  if (code > 0) return { context, status: body as Status, text: '' };
  return { context, status: null, text: formatConnectionError(error) };
}

/** The load balancer in front of the API servers, as named in the kubeconfig. */
const SERVER_HOST = 'apiserver:6443';

function formatConnectionError(error: string): string {
  const cause = error.slice(error.indexOf('": ') + 3);
  const host = /^\w+ "https?:\/\/([^/]+)/.exec(error)?.[1] ?? SERVER_HOST;
  return cause.includes('connection refused')
    ? `The connection to the server ${host} was refused - did you specify the right host or port?`
    : `Unable to connect to the server: ${cause}`;
}

/** Formats all errors of a command. A single error is printed in more detail than several. */
export function formatErrors(errors: readonly KubectlError[]): readonly string[] {
  const [first, ...rest] = errors;
  if (first === undefined) return [];
  return (rest.length === 0 ? [formatSingleError(first)] : errors.map(formatErrorLine)).flatMap(
    (text) => text.split('\n'),
  );
}

function formatSingleError(error: KubectlError): string {
  const { status, text } = error;
  if (status?.reason === 'Invalid') return formatInvalidError(status);
  const needsPrefix = status === null && !isConnectionError(text) && !text.startsWith('error: ');
  // kubectl adds a line break only if the message has none.
  return (needsPrefix ? `error: ${text}` : formatErrorLine(error)).replace(/\n$/, '');
}

function formatErrorLine({ status, text, context }: KubectlError): string {
  if (status === null) return text;
  const { reason = '', message = '' } = status;
  const fullMessage = context === '' ? message : `${context}: ${message}`;
  if (reason === 'Unauthorized')
    return `error: You must be logged in to the server (${fullMessage})`;
  return reason === ''
    ? `Error from server: ${fullMessage}`
    : `Error from server (${reason}): ${fullMessage}`;
}

/** Whether the message means that the server did not respond. */
export function isConnectionError(text: string): boolean {
  return /^(The connection to the server|Unable to connect)/.test(text);
}

function formatInvalidError({ details = {}, message }: Status): string {
  const { kind = '', name = '', causes = [] } = details;
  const heading =
    kind === '' && name === ''
      ? 'The request is invalid'
      : `The ${kind} ${JSON.stringify(name)} is invalid`;
  const causeLines = [
    ...new Set(causes.map(({ field = '', message = '' }) => `${field}: ${message}`)),
  ];
  if (causeLines.length === 0)
    return message && !kind && !name ? `${heading}: ${message}` : heading;
  return causeLines.length === 1
    ? `${heading}: ${causeLines[0]}`
    : [`${heading}: `, ...causeLines.map((line) => `* ${line}`)].join('\n');
}
