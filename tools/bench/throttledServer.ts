import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, relative, sep } from 'node:path';
import { gzipSync } from 'node:zlib';

/**
 * A static web server like a typical host: it compresses responses, and has limited bandwidth and
 * some latency.
 */
export interface ThrottledServer {
  readonly address: string;
  /** Files with this extension are reported missing. */
  hiddenExtension: string | null;
  /** The bytes of all responses' bodies so far. */
  getSentBytes(): number;
  close(): Promise<void>;
}

export interface NetworkProfile {
  /** Shared by all concurrent responses. */
  readonly bytesPerSecond: number;
  /** Milliseconds from a request to the first byte of its response. */
  readonly latency: number;
}

export const UNTHROTTLED: NetworkProfile = { bytesPerSecond: Number.POSITIVE_INFINITY, latency: 0 };
export const TEN_MEGABITS: NetworkProfile = { bytesPerSecond: 1_250_000, latency: 40 };

const MIME_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.json': 'application/json',
  '.yaml': 'text/yaml; charset=utf-8',
  '.woff2': 'font/woff2',
};
/** Concurrent responses are interleaved in packets of this size. */
const PACKET_BYTES = 1_400;

/**
 * Throttles on the server, because the browser's emulation applies separately to each page and
 * worker, or not at all.
 */
export async function startThrottledServer(
  folder: string,
  profile: NetworkProfile,
): Promise<ThrottledServer> {
  const files = new Map<string, { readonly body: Buffer; readonly isGzipped: boolean }>();
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    const isGzipped = !['.woff2', '.bin'].includes(extname(path));
    const body = readFileSync(path);
    const name = relative(folder, path).split(sep).join('/');
    // Compress in advance, as real hosts do.
    files.set(`/${name}`, { body: isGzipped ? gzipSync(body) : body, isGzipped });
  }
  let sentBytes = 0;
  const send = createThrottledSender(profile, (bytes) => {
    sentBytes += bytes;
  });
  const server = createServer(({ url = '/' }, response) => {
    const { pathname } = new URL(url, 'http://host');
    const name = pathname === '/' ? '/index.html' : pathname;
    const file = files.get(name);
    if (file === undefined || extname(name) === throttledServer.hiddenExtension) {
      response.writeHead(404).end();
      return;
    }
    const { body, isGzipped } = file;
    setTimeout(() => {
      response.writeHead(200, {
        'Content-Type': MIME_TYPES[extname(name)] ?? 'application/octet-stream',
        'Content-Length': body.length,
        ...(isGzipped && { 'Content-Encoding': 'gzip' }),
      });
      send(response, body);
    }, profile.latency);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const throttledServer: ThrottledServer = {
    address: `http://127.0.0.1:${port}/`,
    hiddenExtension: null,
    getSentBytes: () => sentBytes,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
  return throttledServer;
}

/** Sends all pending responses round-robin, one packet at a time, at the profile's bandwidth. */
function createThrottledSender(
  { bytesPerSecond }: NetworkProfile,
  onSent: (bytes: number) => void,
): (response: ServerResponse, body: Buffer) => void {
  const transfers: { readonly response: ServerResponse; readonly body: Buffer; sent: number }[] =
    [];
  let availableAt = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function sendPackets(): void {
    timer = undefined;
    const now = performance.now();
    while (availableAt <= now) {
      const next = transfers.shift();
      if (next === undefined) return;
      const { response, body, sent } = next;
      const packet = body.subarray(sent, sent + PACKET_BYTES);
      response.write(packet);
      onSent(packet.length);
      availableAt += (packet.length / bytesPerSecond) * 1_000;
      next.sent += packet.length;
      if (next.sent < body.length) transfers.push(next);
      else response.end();
    }
    timer = setTimeout(sendPackets, 1);
  }
  return (response, body) => {
    transfers.push({ response, body, sent: 0 });
    if (timer !== undefined) return;
    // Idle time earns no extra bandwidth.
    availableAt = Math.max(availableAt, performance.now());
    sendPackets();
  };
}
