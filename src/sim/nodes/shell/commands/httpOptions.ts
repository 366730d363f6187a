/** Reads the options of curl and wget that set a request's headers, body and TLS certificates. */

import { loadKeyPair, parseCertificates } from '../../../kube/api/pki/certificates';
import type { HttpClient } from '../../../kube/component-base/networkRequests';
import { findEntry, readFile } from '../files';
import { CommandError } from '../limits';
import type { Context } from '../state';
import { getEnv } from '../tasks';
import type { Options } from './options';

/** curl's exit codes (libcurl-errors). */
const CURLE_READ_ERROR = 26;
const CURLE_SSL_CERTPROBLEM = 58;
const CURLE_SSL_CACERT_BADFILE = 77;

/** `Name: value`, on each line. */
const HEADER_LINE = /^([\w-]+): *(.*)/gm;

/** Reads the file that an option names. Returns '' without a path, and undefined if it is missing. */
export function readOptionFile(
  { run, task, resolve }: Context,
  path: string | undefined,
): string | undefined {
  if (path === undefined) return '';
  return findEntry(run, task.cwd, path)?.kind === 'file' ? readFile(run, resolve(path)) : undefined;
}

/**
 * Returns a request's headers, bearer token and body. If there is a body, the content type defaults
 * to a URL-encoded form.
 */
function readHeaders(lines: readonly string[], body: string | undefined) {
  const fields = [...lines.join('\n').matchAll(HEADER_LINE)];
  const { authorization = '', ...headers }: Record<string, string> = {
    ...(body !== undefined && { 'content-type': 'application/x-www-form-urlencoded' }),
    ...Object.fromEntries(fields.map(([, name = '', value = '']) => [name.toLowerCase(), value])),
  };
  const token = /^bearer +(\S+)/i.exec(authorization)?.[1] ?? '';
  return { headers, token, ...(body !== undefined && { body }) };
}

export const CURL_BODY_OPTIONS = ['d', 'data-binary', 'data-raw', 'json'];

/**
 * Returns the request body from curl's data options, or undefined if there are none. `@FILE` reads
 * a file and `@-` reads standard input. `-d` removes the line breaks from what it reads.
 */
function readCurlBody(context: Context, options: Options): string | undefined {
  const parts = CURL_BODY_OPTIONS.flatMap((option) =>
    options.getAll(option).map((value) => {
      if (option === 'data-raw' || !value.startsWith('@')) return value;
      const text =
        value === '@-'
          ? String(context.memory.input ?? '')
          : readOptionFile(context, value.slice(1));
      if (text === undefined)
        throw new CommandError(`Failed to open ${value.slice(1)}`, CURLE_READ_ERROR);
      return option === 'd' ? text.replace(/[\r\n]/g, '') : text;
    }),
  );
  return parts.length === 0 ? undefined : parts.join('&');
}

/**
 * Returns the headers, body and TLS settings of a curl command, or curl's exit code and error
 * message if a certificate or key file is unusable.
 */
export function readCurlClient(
  context: Context,
  options: Options,
): HttpClient | readonly [exitCode: number, message: string] {
  const caPath = options.get('cacert') ?? getEnv(context.task, context.frame).CURL_CA_BUNDLE;
  const certificatePath = options.get('E');
  // Without `--key`, the certificate's file must hold the key too.
  const keyPath = certificatePath && (options.get('key') ?? certificatePath);
  const authority = readOptionFile(context, caPath);
  const certificate = readOptionFile(context, certificatePath) ?? '';
  const key = readOptionFile(context, keyPath) ?? '';
  if (authority === undefined)
    return [CURLE_SSL_CACERT_BADFILE, `error setting certificate file: ${caPath}`];
  if (certificatePath !== undefined && parseCertificates(certificate).length === 0)
    return [
      CURLE_SSL_CERTPROBLEM,
      `could not load PEM client certificate from ${certificatePath}, (no key found, wrong passphrase, or wrong file format?)`,
    ];
  if (certificatePath !== undefined && loadKeyPair(certificate, key) instanceof Error)
    return [CURLE_SSL_CERTPROBLEM, `unable to set private key file: '${keyPath}' type PEM`];
  const headers = [
    ...(options.has('json') ? ['Content-Type: application/json'] : []),
    ...options.getAll('oauth2-bearer').map((token) => `Authorization: Bearer ${token}`),
    ...options.getAll('H'),
  ];
  return {
    ...readHeaders(headers, readCurlBody(context, options)),
    isInsecure: options.has('k'),
    authority,
    certificate,
    key,
  };
}

/**
 * Whether wget verifies the server's certificate unless `--no-check-certificate` is given. GNU wget
 * does. BusyBox's wget does only on Alpine, which is detected by the presence of `/etc/os-release`.
 */
export const verifiesServers = ({ isGnu, run }: Context) => isGnu || '/etc/os-release' in run.files;

export function readWgetClient(context: Context, options: Options): HttpClient {
  const read = (option: string) => readOptionFile(context, options.get(option)) ?? '';
  return {
    ...readHeaders(options.getAll('header'), options.get('post-data')),
    isInsecure: options.has('no-check-certificate') || !verifiesServers(context),
    authority:
      read('ca-certificate') ||
      (readOptionFile(context, getEnv(context.task, context.frame).SSL_CERT_FILE) ?? ''),
    certificate: read('certificate'),
    key: read('private-key') || read('certificate'),
  };
}
