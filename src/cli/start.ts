import type { IncomingMessage, Server } from 'node:http';
import { networkInterfaces } from 'node:os';
import { parseArgs } from 'node:util';
import { Aedes } from 'aedes';
import { renderUnicodeCompact } from 'uqr';
import { createWebSocketStream, WebSocketServer } from 'ws';
import { newSecret, roomOf } from '../following/following';
import type { Io } from './io';

const USAGE =
  'usage: npm start -- [--class] [--host [ADDRESS]] [--port N] [--strictPort] [--open]\n';
export const BROKER_PATH = '/mqtt';

/** `npm start`: serves what was built. With `--class` to the whole network, and with a broker on the same port. */
export async function start(args: readonly string[], io: Io): Promise<number> {
  const values = optionsOf(args);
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
  const offer = { broker: BROKER_PATH, page: '', secret: newSecret() };
  // Whoever wants the broker alone does not wait for it.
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
            // The secret leads the room whose code stands in the terminal.
            const { secret: _secret, ...forAll } = offer;
            response.end(JSON.stringify(isOwn(request) ? offer : forAll));
          });
        },
      },
    ],
  });
  server.printUrls();
  if (!isClass) return 0;
  await addBroker(server.httpServer as Server);
  const { local: [own] = [], network = [] } = server.resolvedUrls ?? {};
  offer.page = network.find(isOfHall) ?? network[0] ?? own ?? '';
  const join = `${offer.page}?follow=${BROKER_PATH}&room=${roomOf(offer.secret)}`;
  io.out(
    `\n${renderUnicodeCompact(join, { border: 2 })}\n\n  Present:  ${own ?? offer.page}?class\n  Join:     ${join}\n`,
  );
  if (network.length === 0)
    io.out('\n  No network is served: phones cannot reach this computer.\n');
  else if (network.length > 1)
    io.out('\n  Phones are in another of these networks? Add --host ADDRESS.\n');
  return 0;
}

function optionsOf(args: readonly string[]) {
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

/** Not the bridge of a container or the end of a tunnel. */
function isOfHall(url: string): boolean {
  return Object.entries(networkInterfaces()).some(
    ([name, all]) =>
      !/^(?:docker|br-|veth|virbr|vmnet|utun|tun|tailscale|vEthernet)/.test(name) &&
      all?.some(({ address }) => address === new URL(url).hostname),
  );
}

/** From this computer, and asked by its own name: a stranger's page may have had its name point here. */
function isOwn({ socket, headers }: IncomingMessage): boolean {
  const local = socket.localAddress?.replace('::ffff:', '');
  const name = headers.host?.replace(/:\d+$/, '').replace(/[[\]]/g, '');
  return socket.remoteAddress === socket.localAddress && (name === 'localhost' || name === local);
}

/** Bytes; a link holds no more. */
const LONGEST_MESSAGE = 2 ** 20;

/**
 * An MQTT broker at `/mqtt` of a server, in memory and for classes only. Returns how to end it.
 */
export async function addBroker(server: Server): Promise<() => Promise<void>> {
  const broker = await Aedes.createBroker({
    authorizePublish: (_client, { topic }, done) =>
      done(/^orrery\/1\/[\da-f]{20}\/\w+$/.test(topic) ? null : new Error('not of a class')),
  });
  const sockets = new WebSocketServer({ server, path: BROKER_PATH, maxPayload: LONGEST_MESSAGE });
  sockets.on('connection', (socket, request) =>
    broker.handle(createWebSocketStream(socket), request),
  );
  return async () => {
    sockets.close();
    await new Promise<void>((done) => broker.close(done));
  };
}
