/** Whether the kubelet's server can start, and on which sockets (pkg/kubelet/server/server.go). */

import { isIPv4 } from '../apiserver/flags';
import type { ReadFile } from '../control-plane/kubeconfig';
import { readKeyPairFiles } from '../control-plane/serving';
import type { Fields } from './kubeletFields';
import { SELF_SIGNED_PATH, SERVING_RELOAD_MINOR } from './servingCertificate';
import { ANY_ADDRESS, isLoopback } from './sockets';
import type { KubeletSettings, Socket } from './types';

const SELF_SIGNED_KEY_PATH = SELF_SIGNED_PATH.replace(/crt$/, 'key');

export interface ServerInput {
  readonly fields: Fields;
  /** '' for a path that is not set. */
  readonly keyPairPaths: readonly [certificate: string, key: string];
  readonly readFile: ReadFile;
  readonly machineAddress: string;
  readonly minor: number;
}

type ServerSettings = Pick<KubeletSettings, 'sockets' | 'listenError' | 'refusesDebugging'>;

/** Returns an Error if the kubelet exits before it tries to listen. */
export function configureServer(
  input: ServerInput,
  requested: readonly Socket[],
): ServerSettings | Error {
  const { fields, machineAddress } = input;
  const keyPairError = checkKeyPair(input);
  if (keyPairError instanceof Error) return keyPairError;
  const wanted = requested
    .filter(({ isTls }) => !isTls || fields.enableServer !== false)
    .map((socket) => (socket.address === '::' ? { ...socket, address: ANY_ADDRESS } : socket));
  const server = wanted.find(({ isTls }) => isTls);
  const listenError = server && (findBindError(server, machineAddress) ?? keyPairError);
  return {
    // The kubelet goes on without its health port.
    sockets: wanted.filter((socket) => findBindError(socket, machineAddress) === null),
    ...(listenError && { listenError }),
    ...(fields.enableDebuggingHandlers === false && { refusesDebugging: true }),
  };
}

function findBindError({ address, port, isTls }: Socket, machineAddress: string): string | null {
  // The server parses its address as an IP address, and prints a failure as <nil>.
  if (isTls && !isIPv4(address) && !address.includes(':'))
    return 'listen tcp: lookup <nil>: no such host';
  const isLocalAddress =
    [ANY_ADDRESS, '::1', machineAddress].includes(address) || isLoopback(address);
  return isLocalAddress
    ? null
    : `listen tcp ${address}:${port}: bind: cannot assign requested address`;
}

/**
 * Returns null if the serving certificate is usable. Otherwise returns an Error if the kubelet finds
 * out as it starts, or the message alone if it finds out only when it listens.
 */
function checkKeyPair(input: ServerInput): Error | string | null {
  const { fields, keyPairPaths, readFile, minor } = input;
  if (fields.serverTLSBootstrap === true) return null;
  const isSelfSigned = keyPairPaths.every((path) => path === '');
  const paths = isSelfSigned ? ([SELF_SIGNED_PATH, SELF_SIGNED_KEY_PATH] as const) : keyPairPaths;
  const read: ReadFile = (path) =>
    path === '' ? new Error('open : no such file or directory') : readFile(path);
  const missing = paths.filter((path) => read(path) instanceof Error);
  // Without both files, it signs a new certificate (client-go util/cert, CanReadCertAndKey).
  if (isSelfSigned && missing.length === 2) return null;
  if (isSelfSigned && missing.length === 1)
    return new Error(
      `failed to construct kubelet dependencies: error reading ${missing[0]}, certificate and key must be supplied as a pair`,
    );
  const pair = readKeyPairFiles(read, paths[0], paths[1]);
  if (!(pair instanceof Error)) return null;
  if (minor < SERVING_RELOAD_MINOR || paths.some((path) => path === '')) return pair.message;
  return new Error(
    `failed to run Kubelet: failed to create kubelet: failed to initialize file based certificate manager: unable to set up dynamic certificate manager for kubelet server cert files: ${pair.message}`,
  );
}
