import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createSecureServer } from 'node:http2';
import { createServer as createPort, type Server, type Socket } from 'node:net';
import { generate } from 'selfsigned';
import sirv from 'sirv';
import { carry, refuse } from './door';
import type { Follower } from './follower';
import type { LiveRun } from './liveRun';
import type { Pace } from './pace';
import { visitorOf } from './tokens';

interface Parts {
  readonly live: LiveRun;
  readonly pace: Pace;
  /** Whoever shows it is the cluster's administrator, and may follow the run. */
  readonly token: string;
  /** Where the built page lies; null = there is none. */
  readonly site: string | null;
  /** Tells the page what is done to the run; null = nobody is told. */
  readonly follower: Follower | null;
  /** Hears of each answer and each line of a watch that has left. */
  readonly onSent?: () => void;
  /** Orrery adds no remarks of its own: for comparing with what a real cluster has said. */
  readonly isVerbatim: boolean;
}

/** Only from this very machine. */
const ADDRESS = '127.0.0.1';
/** What a real API server has at its root; everything else is the page's. */
const API =
  /^\/(api|apis|openapi|version|livez|readyz|healthz|metrics|logs|debug|openid|\.well-known)(\/|\?|$)/;
const CLOSED =
  'Orrery: serve opens only to the token in its kubeconfig; the simulated API server, which may allow anonymous requests, was not asked';
/** Where the page asks for the run that it follows. */
export const RUN_PATH = '/orrery/run';

export interface Door {
  /** Listens on a port of this machine alone; null = somebody else does. 0 = any free one. Returns the port. */
  listen(port: number): Promise<number | null>;
  /** By which clients know that it is this one, as PEM. */
  readonly certificate: string;
  close(): Promise<void>;
}

/** The API server's port, and on the same one the page that shows its cluster. */
export async function createDoor(parts: Parts): Promise<Door> {
  const listener = listenerFor(parts);
  const plain = createServer(listener);
  // kubectl shows its token to nobody whose connection is not encrypted; browsers trust no certificate of our own.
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
  // HTTP/2, as the real one: over HTTP/1.1 a kubectl whose --timeout ends a watch now and then logs that it failed.
  const secure = createSecureServer({ key, cert, allowHTTP1: true });
  secure.on('request', listener);
  const sockets = new Set<Socket>();
  const port = createPort((socket) => {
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
    listen: (wanted) => listen(port, wanted),
    close: () => {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => port.close(() => resolve()));
    },
  };
}

/** The first byte of every TLS connection (RFC 8446, ContentType handshake). */
const TLS_HANDSHAKE = 22;

function listenerFor({ live, pace, token, site, follower, onSent, isVerbatim }: Parts) {
  const page = site === null ? null : sirv(site, { dev: true });

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = request.url ?? '/';
    if (!isOwnHost(request)) {
      // A page from elsewhere can make a browser ask here under a name of its own.
      response.writeHead(403, { 'content-type': 'text/plain' });
      response.end(`this server answers as ${ADDRESS} and localhost only\n`);
      return;
    }
    const isRun = path === RUN_PATH;
    if (isRun || API.test(path)) {
      const visitor = visitorOf(token, request.headers.authorization);
      // Strangers leave no trace in the run: any page can make a browser ask here.
      if (visitor === null || (isRun && visitor.token !== undefined)) {
        refuse(response, 401, 'Unauthorized', isVerbatim ? 'Unauthorized' : CLOSED);
        return;
      }
      if (isRun && follower !== null) follower.tell(response);
      else {
        pace.catchUp();
        await carry(live, visitor, request, response, onSent, isVerbatim);
        pace.stir();
      }
      return;
    }
    const missing = () => {
      response.writeHead(404, { 'content-type': 'text/plain' });
      response.end('404 page not found\n');
    };
    if (page === null) missing();
    else page(request, response, missing);
  }

  return (request: IncomingMessage, response: ServerResponse) => {
    answer(request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else refuse(response, 500, 'InternalError', error instanceof Error ? error.message : '');
    });
  };
}

function isOwnHost({ headers, socket }: IncomingMessage): boolean {
  const host = headers[':authority'] ?? headers.host;
  return [ADDRESS, 'localhost'].some((name) => host === `${name}:${socket.localPort}`);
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
