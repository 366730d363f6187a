/** `curl`, and the `wget` of BusyBox and of GNU. */

import { getOwn } from '../../../base/kernel/json';
import type { HttpClient } from '../../../kube/component-base/networkRequests';
import { createFolders, FileError, findEntry, getBaseName, readFile, writeFile } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import type { Context } from '../state';
import { countBytes } from './filters';
import { decodeEscapes, formatDate } from './format';
import { CURL_BODY_OPTIONS, readCurlClient, readWgetClient, verifiesServers } from './httpOptions';
import { type Options, parseDuration, parseOptions } from './options';
import {
  CONNECT_TIMEOUT,
  createHttpRequest,
  type Exchange,
  formatResolverError,
  formatStatus,
  getAddress,
  getAddressInfo,
  listHeaders,
  parseUrl,
  type Url,
} from './requests';

function readTimeout(options: Options, ...names: string[]): number {
  return Math.min(
    CONNECT_TIMEOUT,
    ...names.map((name) => parseDuration(options.get(name) ?? '0', false) || Infinity),
  );
}

function getOnlyUrl({ name }: Context, urls: readonly string[]): string | undefined {
  if (urls.length > 1) throw new UnsimulatedError(`${name} with several URLs`);
  return urls[0];
}

/** Returns the reason if the file cannot be written. */
function save(context: Context, file: string, text: string): string | null {
  try {
    if (file === '-' || file === '/dev/stdout') context.out(text);
    else writeFile(context.run, context.resolve(file), text, false);
    return null;
  } catch (error) {
    if (error instanceof FileError) return error.message;
    throw error;
  }
}

const getFileName = ({ path }: Url) => path.slice(path.lastIndexOf('/') + 1) || 'index.html';

const getCurlFile = (options: Options, url: Url) =>
  options.get('o') ?? (options.has('O') ? getFileName(url) : '-');

const getWgetFile = (options: Options, url: Url) =>
  options.get('O') ?? (options.has('P') ? `${options.get('P')}/` : '') + getFileName(url);

const CURL_OPTIONS =
  's,silent S,show-error f,fail L,location k,insecure I,head i,include v,verbose O o,output= m,max-time= connect-timeout= X,request= H,header= d,data= data-raw= data-binary= json= oauth2-bearer= w,write-out= A,user-agent= u,user= cacert= E,cert= key= url= 4 g N no-progress-meter';

/** A plain GET carries no options. */
const withClient = (url: Url, client: HttpClient) =>
  (url.isTls || Object.keys(client.headers).length > 0) && { client };

const CERTIFICATE_ADVICE = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`;

/** The messages and exit codes are those of curl 8. The progress meter is left out. */
export function* curl(context: Context): Exchange<number> {
  const options = parseOptions(context, CURL_OPTIONS);
  const text = getOnlyUrl(context, [...options.operands, ...options.getAll('url')]);
  if (text === undefined)
    throw new CommandError("try 'curl --help' or 'curl --manual' for more information", 2);
  const elapsed = context.run.machine.now - Number(context.memory.startedAt);
  const values: Record<string, string> = {
    http_code: '000',
    time_total: (elapsed / 1e6).toFixed(6),
    remote_ip: '',
    size_download: '0',
  };
  const end = (code: number, message = '') => {
    if (code !== 0 && (!options.has('s') || options.has('S')))
      context.err(`curl: (${code}) ${message}\n`);
    context.out(
      decodeEscapes(options.get('w') ?? '').replace(/%\{(\w+)\}/g, (whole, name: string) => {
        const value = getOwn(values, name === 'response_code' ? 'http_code' : name);
        if (value === undefined) throw new UnsimulatedError(`curl -w ${whole}`);
        return value;
      }),
    );
    return code;
  };
  const trace = (mark: string, lines: readonly string[]) => {
    if (options.has('v')) context.err(lines.map((line) => `${mark} ${line}\n`).join(''));
  };
  const url = parseUrl(text);
  if (url === null) return end(3, 'URL rejected: Malformed input to a URL function');
  const address = getAddress(yield* getAddressInfo(context, url.host));
  if (address === undefined) return end(6, `Could not resolve host: ${url.host}`);
  trace('*', [`  Trying ${address}:${url.port}...`]);
  const method =
    options.get('X') ??
    (options.has('I')
      ? 'HEAD'
      : CURL_BODY_OPTIONS.some((name) => options.has(name))
        ? 'POST'
        : 'GET');
  const timeout = readTimeout(options, 'm', 'connect-timeout');
  const agent = options.get('A') ?? 'curl/8.14.1';
  const authority =
    options
      .getAll('H')
      .map((header) => /^host: *(\S+)/i.exec(header)?.[1])
      .find(Boolean) ?? url.authority;
  const client = readCurlClient(context, options);
  if (!('headers' in client)) return end(...client);
  const reply = yield {
    ...createHttpRequest({ ...url, authority }, address, method, timeout, agent),
    ...withClient(url, client),
  };
  if (reply.kind === 'refused' && reply.certificateProblem) {
    const kind = reply.certificateProblem.startsWith('no alternative')
      ? ''
      : ' certificate problem';
    return end(60, `SSL${kind}: ${reply.certificateProblem}\n${CERTIFICATE_ADVICE}`);
  }
  if (reply.kind === 'refused' && reply.failure)
    return end(reply.failure.code, reply.failure.message);
  const millis = Math.round(elapsed / 1_000);
  const failure = `Failed to connect to ${url.host} port ${url.port} after ${millis} ms: Could not connect to server`;
  if (reply.kind === 'timeout')
    return end(
      28,
      timeout < CONNECT_TIMEOUT ? `Connection timed out after ${millis} milliseconds` : failure,
    );
  if (reply.kind !== 'response') return end(7, failure);
  const headers = listHeaders(reply, countBytes(reply.body));
  Object.assign(values, {
    http_code: `${reply.status}`,
    remote_ip: address,
    size_download: `${countBytes(reply.body)}`,
  });
  trace('*', [`Connected to ${url.host} (${address}) port ${url.port}`]);
  trace('>', [
    `${method} ${url.path} HTTP/1.1`,
    `Host: ${authority}`,
    `User-Agent: ${agent}`,
    'Accept: */*',
    '',
  ]);
  trace('<', [...headers, '']);
  if (options.has('f') && reply.status >= 400)
    return end(22, `The requested URL returned error: ${reply.status}`);
  const head = options.has('I') || options.has('i') ? `${headers.join('\n')}\n\n` : '';
  const file = getCurlFile(options, url);
  const problem = save(context, file, head + (options.has('I') ? '' : reply.body));
  return problem === null ? end(0) : end(23, 'Failure writing output to destination');
}

const WGET_OPTIONS =
  'q,quiet O,output-document= T,timeout= t,tries= S,server-response spider,s P,directory-prefix= U,user-agent= header= post-data= no-check-certificate ca-certificate= certificate= private-key= no-verbose c 4 i,input-file= N,timestamping https-only show-progress';

/** BusyBox lacks these. */
const GNU_WGET_OPTIONS = [
  'ca-certificate',
  'certificate',
  'private-key',
  'i',
  'N',
  'https-only',
  'show-progress',
];

function parseWgetOptions(context: Context): Options {
  const args = context.args.map((arg) => (arg === '-nv' ? '--no-verbose' : arg));
  const options = parseOptions({ name: 'wget', args }, WGET_OPTIONS);
  const foreign = GNU_WGET_OPTIONS.find((name) => options.has(name));
  if (foreign && !context.isGnu) throw new CommandError(`unrecognized option: ${foreign}`);
  return options;
}

/**
 * A download that is assumed to succeed leaves its file, with the reason in place of the content.
 * As a comment, that is also a valid script or configuration.
 */
export function saveAssumedDownload(context: Context, reason: string): void {
  const isCurl = context.name === 'curl';
  const options = isCurl ? parseOptions(context, CURL_OPTIONS) : parseWgetOptions(context);
  const url = parseUrl(options.get('url') ?? options.operands[0] ?? '');
  if (url === null || options.has('spider')) return;
  const file = (isCurl ? getCurlFile : getWgetFile)(options, url);
  if (file !== '-' && !file.startsWith('/dev/')) save(context, file, `# Orrery: ${reason}\n`);
}

/** The URLs in the file of `-i`, one on each line. */
function readUrlList(context: Context, file: string): string[] {
  if (file === '-') throw new UnsimulatedError('wget -i -', 'write the URLs to a file');
  if (findEntry(context.run, context.task.cwd, file) === undefined) {
    context.err(`${file}: No such file or directory\nNo URLs found in ${file}.\n`);
    return [];
  }
  return readFile(context.run, context.resolve(file)).match(/\S+/g) ?? [];
}

/** It goes on after a download that fails. Of several errors, the lowest exit code wins. */
export function* wget(context: Context): Exchange<number> {
  const options = parseWgetOptions(context);
  const list = options.get('i');
  if (options.operands.length === 0 && list === undefined) throw new CommandError('missing URL');
  const urls = [...options.operands, ...(list === undefined ? [] : readUrlList(context, list))];
  if (urls.length > 1 && options.has('O')) throw new UnsimulatedError('wget -O with several URLs');
  const errorCodes: number[] = urls.length === 0 ? [1] : [];
  for (const url of urls) {
    const code = yield* downloadWithWget(context, options, url);
    if (code !== 0) errorCodes.push(code);
  }
  return errorCodes.length === 0 ? 0 : Math.min(...errorCodes);
}

function* downloadWithWget(context: Context, options: Options, text: string): Exchange<number> {
  const url = parseUrl(text);
  if (url === null)
    throw new CommandError(
      context.isGnu
        ? `${text}: Invalid host name.`
        : `bad address '${text.replace(/^\w+:\/\//, '')}'`,
    );
  const file = getWgetFile(options, url);
  const note = (line: string) => {
    if (!options.has('q') && !options.has('no-verbose')) context.err(line);
  };
  const send = (address: string, agent: string) => {
    const method = options.has('post-data')
      ? 'POST'
      : options.has('spider') && context.isGnu
        ? 'HEAD'
        : 'GET';
    const timeout = readTimeout(options, 'T');
    return {
      ...createHttpRequest(url, address, method, timeout, options.get('U') ?? agent),
      ...withClient(url, readWgetClient(context, options)),
    };
  };
  return yield* (context.isGnu ? gnuWget : busyboxWget)(context, {
    options,
    url,
    file,
    note,
    send,
  });
}

interface Download {
  readonly options: Options;
  readonly url: Url;
  readonly file: string;
  /** Prints unless `-q` is given. */
  note(text: string): void;
  send(address: string, agent: string): ReturnType<typeof createHttpRequest>;
}

/** BusyBox, networking/wget.c. */
function* busyboxWget(
  context: Context,
  { options, url, file, note, send }: Download,
): Exchange<number> {
  const address = getAddress(yield* getAddressInfo(context, url.host));
  if (address === undefined) throw new CommandError(`bad address '${url.authority}'`);
  note(`Connecting to ${url.authority} (${address}:${url.port})\n`);
  const reply = yield send(address, 'Wget');
  if (
    url.isTls &&
    reply.kind === 'response' &&
    !verifiesServers(context) &&
    !options.has('no-check-certificate')
  )
    context.err('wget: note: TLS certificate validation not implemented\n');
  if (reply.kind === 'refused' && reply.certificateProblem) {
    context.err('ssl_client: SSL_connect\n');
    throw new CommandError('error getting response: Connection reset by peer');
  }
  if (reply.kind === 'timeout' && readTimeout(options, 'T') < CONNECT_TIMEOUT)
    throw new CommandError('download timed out');
  if (reply.kind !== 'response')
    throw new CommandError(
      `can't connect to remote host (${address}): Connection ${reply.kind === 'timeout' ? 'timed out' : 'refused'}`,
    );
  const size = countBytes(reply.body);
  if (options.has('S'))
    context.err(
      `${listHeaders(reply, size)
        .map((line) => `  ${line}\n`)
        .join('')}  \n`,
    );
  if (reply.status >= 400)
    throw new CommandError(`server returned error: HTTP/1.1 ${formatStatus(reply.status)}`);
  if (options.has('spider')) {
    note('remote file exists\n');
    return 0;
  }
  if (!options.has('O') && findEntry(context.run, context.task.cwd, file) !== undefined)
    throw new CommandError(`can't open '${file}': File exists`);
  if (file === '-') note('writing to stdout\n');
  const problem = save(context, file, reply.body);
  if (problem !== null) throw new CommandError(`can't open '${file}': ${problem}`);
  if (file !== '-') note(`saving to '${file}'\n`);
  note(
    `${file
      .slice(file.lastIndexOf('/') + 1)
      .slice(0, 20)
      .padEnd(20)} 100% |${'*'.repeat(32)}| ${`${size}`.padStart(5)}  0:00:00 ETA\n`,
  );
  note(file === '-' ? 'written to stdout\n' : `'${file}' saved\n`);
  return 0;
}

/** The bar of a download that has ended. */
function formatProgressBar(file: string, size: number): string {
  const name = getBaseName(file).slice(0, 19).padEnd(19);
  return `${name} 100%[${'='.repeat(19)}>] ${`${size}`.padStart(7)}  --.-KB/s    in 0s\n`;
}

/**
 * It tries once, as with `--tries=1`, and prints a progress bar only with `--show-progress`. It
 * replaces a file that exists, which is all that `--timestamping` changes here. `--https-only`
 * matters only to a recursive download.
 */
function* gnuWget(
  context: Context,
  { options, url, file, note, send }: Download,
): Exchange<number> {
  const time = formatDate('%F %T', context.run.machine.now);
  note(`--${time}--  http${url.isTls ? 's' : ''}://${url.authority}${url.path}\n`);
  const found = yield* getAddressInfo(context, url.host);
  const address = getAddress(found);
  const reason = formatResolverError(found);
  if (address !== url.host)
    note(`Resolving ${url.host} (${url.host})... ${address ?? `failed: ${reason}.`}\n`);
  if (address === undefined) {
    note(`wget: unable to resolve host address '${url.host}'\n`);
    return 4;
  }
  note(
    `Connecting to ${address === url.host ? address : `${url.host} (${url.host})|${address}|`}:${url.port}... `,
  );
  const reply = yield send(address, 'Wget/1.21.3');
  if (reply.kind === 'refused' && reply.certificateProblem) {
    note(`connected.\nERROR: The certificate of '${url.host}' is not trusted.\n`);
    return 5;
  }
  if (reply.kind !== 'response') {
    note(`failed: Connection ${reply.kind === 'timeout' ? 'timed out' : 'refused'}.\n`);
    return 4;
  }
  const size = countBytes(reply.body);
  note(`connected.\nHTTP request sent, awaiting response... ${formatStatus(reply.status)}\n`);
  if (options.has('S'))
    context.err(
      listHeaders(reply, size)
        .map((line) => `  ${line}\n`)
        .join(''),
    );
  if (reply.status === 401) {
    note('\nUsername/Password Authentication Failed.\n');
    return 6;
  }
  if (reply.status >= 400) {
    note(`${time} ERROR ${formatStatus(reply.status).replace(' ', ': ')}.\n\n`);
    return 8;
  }
  note(
    `Length: ${size}\n${options.has('spider') ? 'Remote file exists.' : `Saving to: '${file === '-' ? 'STDOUT' : file}'`}\n\n`,
  );
  if (options.has('spider')) return 0;
  const folder = options.get('P');
  if (folder && !options.has('O')) createFolders(context.run, context.resolve(folder));
  const problem = save(context, file, reply.body);
  if (problem !== null) context.err(`${file}: ${problem}\n`);
  else if (options.has('show-progress')) context.err(formatProgressBar(file, size));
  return problem === null ? 0 : 3;
}
