/** The `npm start` command, and the MQTT broker for classes. */

import type { IncomingMessage, Server } from 'node:http';
import { networkInterfaces } from 'node:os';
import { parseArgs } from 'node:util';
import { Aedes } from 'aedes';
import { renderUnicodeCompact } from 'uqr';
import { createWebSocketStream, WebSocketServer } from 'ws';
import { generateSecret, getRoomId } from '../protocols/classroom/classProtocol';
import type { Io } from './io';

const USAGE =
  'usage: npm start -- [--class] [--host [ADDRESS]] [--port N] [--strictPort] [--open]\n';
export const BROKER_PATH = '/mqtt';

/**
 * Serves the build. With `--class` it serves the whole network and runs a broker on the same port.
 */
export async function runStartCommand(args: readonly string[], io: Io): Promise<number> {
  const values = parseOptions(args);
  if (values === null) {
    io.err(USAGE);
    return 2;
  }
  const {
    class: isClass = false,
    host = isClass ? '' : undefined,
    port,
    strictPort,
    open,
  } = values;
  const classConfig = { broker: BROKER_PATH, page: '', secret: generateSecret() };
  // Imported lazily, so that code that needs only the broker does not load Vite.
  const { preview } = await import('vite');
  const server = await preview({
    configLoader: 'runner',
    preview: {
      ...(host !== undefined && { host: host || true }),
      ...(port !== undefined && { port: Number(port) }),
      strictPort: strictPort === true,
      open: open === true,
    },
    plugins: [
      isClass && {
        name: 'class',
        configurePreviewServer({ middlewares }) {
          middlewares.use('/class.json', (request, response) => {
            response.setHeader('Content-Type', 'application/json');
            // The secret controls the room shown in the terminal, so only local requests get it.
            const { secret: _secret, ...publicConfig } = classConfig;
            response.end(JSON.stringify(isLocalRequest(request) ? classConfig : publicConfig));
          });
        },
      },
    ],
  });
  server.printUrls();
  if (!isClass) return 0;
  await addBroker(server.httpServer as Server);
  const { local: [localUrl] = [], network = [] } = server.resolvedUrls ?? {};
  classConfig.page = network.find(isLanUrl) ?? network[0] ?? localUrl ?? '';
  const joinUrl = `${classConfig.page}?follow=${BROKER_PATH}&room=${getRoomId(classConfig.secret)}`;
  io.out(
    `\n${renderUnicodeCompact(joinUrl, { border: 2 })}\n\n  Present:  ${localUrl ?? classConfig.page}?class\n  Join:     ${joinUrl}\n`,
  );
  if (network.length === 0)
    io.out('\n  No network is served: phones cannot reach this computer.\n');
  else if (network.length > 1)
    io.out('\n  Phones are in another of these networks? Add --host ADDRESS.\n');
  return 0;
}

function parseOptions(args: readonly string[]) {
  const flag = { type: 'boolean' } as const;
  const text = { type: 'string' } as const;
  try {
    return parseArgs({
      // As with Vite, `--host` alone means every address.
      args: args.map((arg, i) =>
        arg === '--host' && !/^[^-]/.test(args[i + 1] ?? '') ? '--host=' : arg,
      ),
      options: { class: flag, host: text, port: text, strictPort: flag, open: flag },
    }).values;
  } catch {
    return null;
  }
}

/** Excludes container bridges and tunnels. */
function isLanUrl(url: string): boolean {
  return Object.entries(networkInterfaces()).some(
    ([name, addresses]) =>
      !/^(?:docker|br-|veth|virbr|vmnet|utun|tun|tailscale|vEthernet)/.test(name) &&
      addresses?.some(({ address }) => address === new URL(url).hostname),
  );
}

/**
 * Whether the request comes from this computer and uses its own host name. The name check prevents
 * DNS rebinding.
 */
function isLocalRequest({ socket, headers }: IncomingMessage): boolean {
  const local = socket.localAddress?.replace('::ffff:', '');
  const name = headers.host?.replace(/:\d+$/, '').replace(/[[\]]/g, '');
  return socket.remoteAddress === socket.localAddress && (name === 'localhost' || name === local);
}

/** No link is longer than this. */
const MAX_MESSAGE_BYTES = 2 ** 20;

/**
 * Adds an in-memory MQTT broker at `/mqtt` that accepts only class topics. Returns a function that
 * stops it.
 */
export async function addBroker(server: Server): Promise<() => Promise<void>> {
  const broker = await Aedes.createBroker({
    authorizePublish: (_client, { topic }, done) =>
      done(/^orrery\/1\/[\da-f]{20}\/\w+$/.test(topic) ? null : new Error('not of a class')),
  });
  const sockets = new WebSocketServer({ server, path: BROKER_PATH, maxPayload: MAX_MESSAGE_BYTES });
  sockets.on('connection', (socket, request) =>
    broker.handle(createWebSocketStream(socket), request),
  );
  return async () => {
    sockets.close();
    await new Promise<void>((done) => broker.close(done));
  };
}
