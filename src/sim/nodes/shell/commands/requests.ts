/** What the network tools share: waiting for replies, names and URLs. */

import { HOSTS_PATH, resolveLocally } from '../../../base/network/hostsFile';
import type { NetworkReply, NetworkRequest } from '../../../kube/component-base/networkRequests';
import { checkLength, UnsimulatedError } from '../limits';
import type { Command, Context } from '../state';
import { readInput, reportUnsimulated, sendRequest } from '../tasks';

export type Exchange<Result> = Generator<NetworkRequest, Result, NetworkReply>;

interface ToolHooks {
  /** Runs if a request is not simulated and the command is assumed to succeed. */
  onAssumed?(context: Context, reason: string): void;
  /** Whether all of standard input is needed first. The tool finds it in `memory.input`. */
  readsInput?(args: readonly string[]): boolean;
}

/**
 * Makes a command of a generator. A generator is not plain data, so each turn runs it from the
 * start with the replies so far, and drops the text that earlier turns have printed.
 */
export function defineNetworkTool(
  tool: (context: Context) => Exchange<number>,
  { onAssumed, readsInput }: ToolHooks = {},
): Command {
  return (context) => {
    const { run, frame, memory } = context;
    if (memory.startedAt === undefined && readsInput?.(context.args)) {
      const text = readInput(run, context.task, 'lines');
      memory.input = `${memory.input ?? ''}${text ?? ''}`;
      checkLength(memory.input.length);
      if (text !== '') return { kind: 'input' };
    }
    memory.startedAt ??= run.machine.now;
    let isLive = frame.replies.length === 0;
    const exchange = tool({
      ...context,
      out: (text) => isLive && context.out(text),
      err: (text) => isLive && context.err(text),
    });
    let step = exchange.next();
    for (const [i, reply] of frame.replies.entries()) {
      if (reply.kind === 'unsimulated') {
        const status = reportUnsimulated(run, reply.reason, reply.reason);
        if (status === 0) onAssumed?.(context, reply.reason);
        return status;
      }
      isLive = i === frame.replies.length - 1;
      if (reply.kind !== 'exited') step = exchange.next(reply);
    }
    return step.done ? step.value : sendRequest(run, step.value);
  };
}

/** Linux gives up a connection after six retries of the SYN (`tcp_syn_retries`). */
export const CONNECT_TIMEOUT = 127_000_000;

export const readConfig = ({ run }: Context, path: string): string[][] =>
  (run.files[path]?.text ?? '')
    .slice(0, 8_192)
    .split('\n')
    .map((line) => line.trim().split(/\s+/));

/** Like `getaddrinfo`: `/etc/hosts`, and then DNS. */
export function* getAddressInfo({ run }: Context, name: string): Exchange<NetworkReply> {
  const address = resolveLocally(run.files[HOSTS_PATH]?.text ?? '', name);
  if (address !== undefined) return { kind: 'addresses', name, addresses: [address] };
  return name === '' ? { kind: 'nxdomain' } : yield { kind: 'resolve', name };
}

/** glibc's words for a lookup without an address (gai_strerror). */
export const formatResolverError = ({ kind }: Pick<NetworkReply, 'kind'>) =>
  kind === 'timeout' ? 'Temporary failure in name resolution' : 'Name or service not known';

export const getAddress = (reply: NetworkReply) =>
  reply.kind === 'addresses' ? reply.addresses[0] : undefined;

export interface Url {
  readonly host: string;
  readonly port: number;
  /** The host, and the port if the URL has one. */
  readonly authority: string;
  readonly path: string;
  readonly isTls: boolean;
}

/** Returns null for a malformed URL. */
export function parseUrl(text: string): Url | null {
  const [, scheme = 'http', authority = '', host, port, path = ''] =
    /^(?:(\w{1,10}):\/\/)?(?:[^@/]*@)?(([\w.-]+)(?::(\d{0,5}))?)([/?][^#\s]*)?(?:#.*)?$/.exec(
      text,
    ) ?? [];
  if (!/^https?$/i.test(scheme)) throw new UnsimulatedError(`${scheme}://`);
  if (host === undefined || Number(port) > 65_535) return null;
  const isTls = scheme.length === 5;
  return {
    host,
    authority,
    port: Number(port || (isTls ? 443 : 80)),
    path: path.startsWith('/') ? path : `/${path}`,
    isTls,
  };
}

export function createHttpRequest(
  url: Url,
  host: string,
  method: string,
  timeout: number,
  userAgent: string,
): NetworkRequest & { readonly kind: 'http' } {
  const { port, path, isTls, authority } = url;
  return {
    kind: 'http',
    host,
    port,
    path,
    isTls,
    hostHeader: authority,
    method,
    timeout,
    userAgent,
  };
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

export const formatStatus = (status: number) => `${status} ${REASONS[status] ?? ''}`.trim();

/** The status line and the headers. */
export function listHeaders(
  { status, headers = {} }: NetworkReply & { kind: 'response' },
  length: number,
): string[] {
  const fields = Object.entries({ ...headers, 'Content-Length': `${length}` });
  return [
    `HTTP/1.1 ${formatStatus(status)}`,
    ...fields.map(([name, value]) => `${name}: ${value}`),
  ];
}
