/** Which connections a listening socket accepts, and which sockets exclude each other. */

import type { Socket } from './types';

export const ANY_ADDRESS = '0.0.0.0';
export const LOOPBACK = '127.0.0.1';

export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host.startsWith('127.');

/** `host` is one that leads to the socket's machine. */
export function accepts({ address, port: bound }: Socket, host: string, port: number): boolean {
  return port === bound && (address === ANY_ADDRESS || isLoopback(address) === isLoopback(host));
}

export function isTaken({ address, port }: Socket, others: readonly Socket[]): boolean {
  return others.some((other) =>
    accepts(other, address === ANY_ADDRESS ? other.address : address, port),
  );
}
