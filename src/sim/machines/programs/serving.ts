/** A component's own HTTPS port and its certificate files (apiserver pkg/server/options/serving.go). */

import {
  type Certificate,
  loadKeyPair,
  parseCertificates,
  parseKey,
} from '../../kube/api/pki/certificates';
import type { Hosting } from '../../kube/component-base/hosting';
import type { ReadFile } from '../../kube/component-base/kubeconfig';
import type { Socket } from '../../kube/component-base/sockets';
import { ANY_ADDRESS, isLoopback, isTaken } from '../../kube/component-base/sockets';
import { parseList } from '../../kube/config/flags';
import { fail, failOn, orFail, type Startup } from './startup';

export function validatePort({ flags }: Startup): string {
  const port = Number(flags['secure-port'] ?? 1);
  return port >= 1 && port <= 65_535
    ? ''
    : `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`;
}

export function listen(startup: Startup, defaultPort: number): Hosting {
  const { getFlag, flags, machine, takenSockets, hostname } = startup;
  const verbosity = Number(getFlag('v'));
  // Only the API server needs its port.
  if (getFlag('secure-port') === '0')
    return { hostname, listener: { address: ANY_ADDRESS, port: 0 }, verbosity };
  failOn(validatePort(startup));
  const port = Number(getFlag('secure-port') || defaultPort);
  const address = getFlag('bind-address').replace(/^::$/, '') || ANY_ADDRESS;
  const prefix = `failed to create listener: failed to listen on ${address}:${port}: listen tcp ${address}:${port}: bind: `;
  if (![ANY_ADDRESS, '::1', machine.address].includes(address) && !isLoopback(address))
    fail(`${prefix}cannot assign requested address`);
  if (isTaken({ address, port }, takenSockets)) fail(`${prefix}address already in use`);
  const suites = parseList(flags['tls-cipher-suites'] ?? '');
  const tlsError = findTlsError(suites, flags['tls-min-version'] ?? '');
  if (tlsError !== null) fail(tlsError);
  const listener = { address, port, isTls: true };
  startup.bind(listener);
  return { hostname, listener, verbosity };
}

const CIPHER_SUITE =
  /^TLS_((ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_)?(AES_(128|256)_(CBC|GCM)|CHACHA20_POLY1305|3DES_EDE_CBC|RC4_128)(_SHA(256|384)?)?$/;

export function findTlsError(suites: readonly string[], minVersion: string): string | null {
  const unknown = suites.find((suite) => !CIPHER_SUITE.test(suite));
  if (unknown !== undefined) return `Cipher suite ${unknown} not supported or doesn't exist`;
  return /^(VersionTLS1[0-3])?$/.test(minVersion) ? null : `unknown tls version "${minVersion}"`;
}

export const listServingLines = ({ address, port }: Socket): string[] =>
  port === 0
    ? []
    : [
        `I secure_serving.go:211] Serving securely on ${address === ANY_ADDRESS ? '[::]' : address}:${port}`,
      ];

/** Null unless both flags are set. */
export function readKeyPair(
  { getFlag, readFile }: Startup,
  certificateFlag: string,
  keyFlag: string,
): Certificate | Error | null {
  const [certificatePath, keyPath] = [getFlag(certificateFlag), getFlag(keyFlag)];
  if (certificatePath === '' || keyPath === '') return null;
  return readKeyPairFiles(readFile, certificatePath, keyPath);
}

export function readKeyPairFiles(
  readFile: ReadFile,
  certificatePath: string,
  keyPath: string,
): Certificate | Error {
  const [certificate, key] = [readFile(certificatePath), readFile(keyPath)];
  if (certificate instanceof Error) return certificate;
  return key instanceof Error ? key : loadKeyPair(certificate, key);
}

export function readServingCertificate(startup: Startup): Certificate | null {
  const names = ['tls-cert-file', 'tls-private-key-file'] as const;
  const paths = names.map(startup.getFlag).filter(Boolean);
  if (paths.length === 1) fail('missing filename for serving cert');
  if (paths.some((path) => startup.readFile(path) === ''))
    fail(`missing content for serving cert "serving-cert::${paths.join('::')}"`);
  return orFail(readKeyPair(startup, ...names));
}

export const NO_CERTIFICATES = 'data does not contain any valid RSA or ECDSA certificates';

const BUNDLE_NAMES = {
  'client-ca-file': 'client-ca-bundle',
  'requestheader-client-ca-file': 'request-header',
};

export function readAuthorities(
  { getFlag, readFile }: Startup,
  flag: keyof typeof BUNDLE_NAMES,
): Certificate[] | Error {
  const path = getFlag(flag);
  if (path === '') return [];
  const text = readFile(path);
  if (text instanceof Error) return text;
  const bundle = `"${BUNDLE_NAMES[flag]}::${path}"`;
  if (text === '') return new Error(`missing content for CA bundle ${bundle}`);
  const authorities = parseCertificates(text);
  return authorities.length > 0
    ? authorities
    : new Error(`error loading CA bundle for ${bundle}: ${NO_CERTIFICATES}`);
}

/** Returns the key's identifier. */
export function readPrivateKey({ readFile }: Startup, path: string): string | Error {
  const text = readFile(path);
  if (text instanceof Error) return text;
  return (
    parseKey(text) ??
    new Error(
      `error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`,
    )
  );
}
