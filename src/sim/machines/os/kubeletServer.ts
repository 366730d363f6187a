/**
 * Determines whether the kubelet's HTTP servers can start, and which sockets they listen on
 * (pkg/kubelet/server/server.go).
 */

import type { ReadFile } from '../../kube/component-base/kubeconfig';
import type { Socket } from '../../kube/component-base/sockets';
import { ANY_ADDRESS, isLoopback } from '../../kube/component-base/sockets';
import { isIPv4 } from '../../kube/config/flags';
import type { KubeletSettings } from '../../nodes/host/machineTypes';
import { readKeyPairFiles } from '../programs/serving';
import type { Fields } from './kubeletFields';
import { SELF_SIGNED_PATH, SERVING_RELOAD_MINOR } from './servingCertificate';

const SELF_SIGNED_KEY_PATH = SELF_SIGNED_PATH.replace(/crt$/, 'key');

export interface ServerInput {
  readonly fields: Fields;
  /** The configured paths of the serving certificate and key. A path that is not set is ''. */
  readonly keyPairPaths: readonly [certificate: string, key: string];
  readonly readFile: ReadFile;
  readonly machineAddress: string;
  readonly minor: number;
}

type ServerSettings = Pick<KubeletSettings, 'sockets' | 'listenError' | 'refusesDebugging'>;

/**
 * Returns the settings of the kubelet's servers, or an Error if the kubelet exits before it tries
 * to listen.
 */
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
    // Drop the sockets that cannot be bound. Failing to bind the health port is not fatal.
    sockets: wanted.filter((socket) => findBindError(socket, machineAddress) === null),
    ...(listenError && { listenError }),
    ...(fields.enableDebuggingHandlers === false && { refusesDebugging: true }),
  };
}

function findBindError({ address, port, isTls }: Socket, machineAddress: string): string | null {
  // The real kubelet parses the address as an IP address. If that fails, it tries to listen on the
  // host "<nil>".
  if (isTls && !isIPv4(address) && !address.includes(':'))
    return 'listen tcp: lookup <nil>: no such host';
  const isLocalAddress =
    [ANY_ADDRESS, '::1', machineAddress].includes(address) || isLoopback(address);
  return isLocalAddress
    ? null
    : `listen tcp ${address}:${port}: bind: cannot assign requested address`;
}

/**
 * Returns null if the serving certificate is usable. Otherwise returns an Error if the kubelet
 * detects the problem during startup, or a plain message if it does so only when it starts to
 * listen.
 */
function checkKeyPair(input: ServerInput): Error | string | null {
  const { fields, keyPairPaths, readFile, minor } = input;
  if (fields.serverTLSBootstrap === true) return null;
  const isSelfSigned = keyPairPaths.every((path) => path === '');
  const paths = isSelfSigned ? ([SELF_SIGNED_PATH, SELF_SIGNED_KEY_PATH] as const) : keyPairPaths;
  const read: ReadFile = (path) =>
    path === '' ? new Error('open : no such file or directory') : readFile(path);
  const missing = paths.filter((path) => read(path) instanceof Error);
  // If no paths are configured and neither default file exists, the kubelet generates a self-signed
  // certificate (client-go util/cert, CanReadCertAndKey).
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
