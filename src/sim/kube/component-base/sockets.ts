/** Well-known addresses and ports, which connections a socket accepts, and which sockets conflict. */

export const ANY_ADDRESS = '0.0.0.0';
export const LOOPBACK = '127.0.0.1';
export const MAX_PORT = 65_535;

// The default HTTPS ports.
export const KUBELET_PORT = 10_250;
export const CONTROLLER_MANAGER_PORT = 10_257;
export const SCHEDULER_PORT = 10_259;

export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host.startsWith('127.');

/**
 * Whether the socket accepts a connection to `host` and `port`. The caller must already have
 * checked that `host` refers to the socket's machine.
 */
export function accepts({ address, port: bound }: Socket, host: string, port: number): boolean {
  return port === bound && (address === ANY_ADDRESS || isLoopback(address) === isLoopback(host));
}

/**
 * Whether binding this socket conflicts with one of `others`. A socket on 0.0.0.0 conflicts with
 * every other socket on the same port.
 */
export function isTaken({ address, port }: Socket, others: readonly Socket[]): boolean {
  return others.some((other) =>
    accepts(other, address === ANY_ADDRESS ? other.address : address, port),
  );
}

/** A TCP port that a process listens on. */
export interface Socket {
  /** `0.0.0.0` for all addresses. */
  readonly address: string;
  readonly port: number;
  readonly isTls?: boolean;
}
