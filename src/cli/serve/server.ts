/**
 * The server of `orrery serve`: the Kubernetes API over TLS and the page over HTTP, on one port.
 */

import { createServer, type IncomingMessage, ServerResponse } from 'node:http';
import { createSecureServer } from 'node:http2';
import { createServer as createTcpServer, type Server, type Socket } from 'node:net';
import { generate } from 'selfsigned';
import sirv from 'sirv';
import type { LiveRun } from './liveRun';
import type { Pacer } from './pacer';
import { handleRemoteCommand, isRemoteCommand } from './remoteCommand';
import { handleApiRequest, sendErrorStatus } from './requestHandler';
import type { RunBroadcaster } from './runBroadcaster';
import { authenticate } from './tokens';

interface ServerDeps {
  readonly live: LiveRun;
  readonly pacer: Pacer;
  /** The bearer token that grants cluster admin access and access to the run's stream. */
  readonly token: string;
  /** The folder of the built page, or null. */
  readonly siteDir: string | null;
  /** Streams the run to pages; null if there is no page. */
  readonly broadcaster: RunBroadcaster | null;
  /** Called after each response and each batch of watch events is sent. */
  readonly onSent?: () => void;
  /** Omits Orrery's own warnings, for comparison with a real cluster's output. */
  readonly isVerbatim: boolean;
}

/** Listens on loopback only. */
const ADDRESS = '127.0.0.1';
/** The root paths of a real API server. All other paths belong to the page. */
const API_PATH_PATTERN =
  /^\/(api|apis|openapi|version|livez|readyz|healthz|metrics|logs|debug|openid|\.well-known)(\/|\?|$)/;
const UNAUTHORIZED_MESSAGE =
  'Orrery: serve accepts only the token in its kubeconfig; the request did not reach the simulated API server, which may allow anonymous requests';
/** The path of the run's event stream. */
export const RUN_PATH = '/orrery/run';

export interface ApiPort {
  /**
   * Listens on a loopback port (0 for any free one). Resolves to the port, or null if it is in use.
   */
  listen(port: number): Promise<number | null>;
  /** The server's certificate, as PEM. */
  readonly certificate: string;
  close(): Promise<void>;
}

/** Serves the API and the page on the same port. */
export async function createApiPort(deps: ServerDeps): Promise<ApiPort> {
  const listener = createRequestListener(deps);
  const plain = createServer(listener);
  // kubectl sends its token only over TLS, and browsers do not trust a self-signed certificate, so
  // both protocols are served.
  const { private: key, cert } = await generate([{ name: 'commonName', value: 'kube-apiserver' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      {
        name: 'subjectAltName',
        altNames: [
          { type: 7, ip: ADDRESS },
          { type: 2, value: 'localhost' },
        ],
      },
    ],
  });
  // HTTP/2, like the real server. Over HTTP/1.1, kubectl sometimes logs a failure when --timeout
  // ends a watch.
  const secure = createSecureServer({ key, cert, allowHTTP1: true });
  secure.on('request', listener);
  for (const server of [plain, secure]) {
    // Newer Nodes decline other upgrades themselves. Node 26 must, as it keeps the body out of `head`.
    Object.assign(server, { shouldUpgradeCallback: isRemoteCommand });
    server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
      socket.on('error', () => socket.destroy());
      if (isRemoteCommand(request)) listener(request, createLastResponse(request), head);
      else {
        socket.unshift(Buffer.concat([formatWithoutUpgrade(request), head]));
        plain.emit('connection', socket);
      }
    });
  }
  const sockets = new Set<Socket>();
  const tcpServer = createTcpServer((socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => socket.destroy());
    socket.once('data', (first: Buffer) => {
      socket.pause();
      socket.unshift(first);
      (first[0] === TLS_HANDSHAKE ? secure : plain).emit('connection', socket);
      process.nextTick(() => socket.resume());
    });
  });
  return {
    certificate: cert,
    listen: (requestedPort) => listen(tcpServer, requestedPort),
    close: () => {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => tcpServer.close(() => resolve()));
    },
  };
}

/** Node gives an upgrade request no response object. The connection closes after this one. */
function createLastResponse(request: IncomingMessage): ServerResponse {
  const response = new ServerResponse(request);
  response.shouldKeepAlive = false;
  response.assignSocket(request.socket);
  response.on('finish', () => request.socket.destroySoon());
  return response;
}

/** Any other upgrade, such as to h2c, is declined: the request is read again as an ordinary one. */
function formatWithoutUpgrade({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const headers = rawHeaders.flatMap((name, i) =>
    i % 2 === 0 && name.toLowerCase() !== 'upgrade' ? `${name}: ${rawHeaders[i + 1]}\r\n` : [],
  );
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${headers.join('')}\r\n`, 'latin1');
}

/** The first byte of every TLS connection (RFC 8446, ContentType handshake). */
const TLS_HANDSHAKE = 22;

function createRequestListener(deps: ServerDeps) {
  const { live, pacer, token, siteDir, broadcaster, onSent, isVerbatim } = deps;
  const page = siteDir === null ? null : sirv(siteDir, { dev: true });

  /** `head` is set for an upgrade, and holds the bytes that followed its headers. */
  async function handleRequest(
    request: IncomingMessage,
    response: ServerResponse,
    head?: Buffer,
  ): Promise<void> {
    const path = request.url ?? '/';
    if (!isOwnHost(request)) {
      // Blocks DNS rebinding, in which another site makes a browser connect here under its own
      // name.
      response.writeHead(403, { 'content-type': 'text/plain' });
      response.end(`this server accepts only the host names ${ADDRESS} and localhost\n`);
      return;
    }
    // Browsers let any page open a WebSocket, and name that page in this header.
    if (head !== undefined && !isOwnOrigin(request)) {
      sendErrorStatus(response, 403, 'Forbidden', 'Orrery: serve accepts no other origin');
      return;
    }
    const isRun = path === RUN_PATH;
    if (isRun || API_PATH_PATTERN.test(path)) {
      const identity = authenticate(token, request.headers.authorization);
      // Unauthenticated requests never reach the run, because any web page can make a browser send
      // them.
      if (identity === null || (isRun && identity.token !== undefined)) {
        sendErrorStatus(
          response,
          401,
          'Unauthorized',
          isVerbatim ? 'Unauthorized' : UNAUTHORIZED_MESSAGE,
        );
        return;
      }
      if (isRun && broadcaster !== null) broadcaster.addListener(response);
      else {
        pacer.catchUp();
        if (head === undefined)
          await handleApiRequest(live, identity, request, response, onSent, isVerbatim);
        else handleRemoteCommand(deps, { identity, request, response, head });
        pacer.reschedule();
      }
      return;
    }
    const sendNotFound = () => {
      response.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' });
      response.end('404 page not found\n');
    };
    if (page === null) sendNotFound();
    else page(request, response, sendNotFound);
  }

  return (request: IncomingMessage, response: ServerResponse, head?: Buffer) => {
    handleRequest(request, response, head).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else
        sendErrorStatus(
          response,
          500,
          'InternalError',
          error instanceof Error ? error.message : '',
        );
    });
  };
}

function isOwnHost({ headers, socket }: IncomingMessage): boolean {
  const host = headers[':authority'] ?? headers.host;
  return [ADDRESS, 'localhost'].some((name) => host === `${name}:${socket.localPort}`);
}

function isOwnOrigin({ headers: { origin, host } }: IncomingMessage): boolean {
  return origin === undefined || origin === `http://${host}` || origin === `https://${host}`;
}

function listen(server: Server, port: number): Promise<number | null> {
  return new Promise((resolve, reject) => {
    const fail = (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(null) : reject(error);
    server.once('error', fail);
    server.listen(port, ADDRESS, () => {
      server.off('error', fail);
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}
