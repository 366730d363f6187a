/** Bootstrap tokens, and their signatures in the ConfigMap cluster-info (k8s.io/cluster-bootstrap). */

import { sha256Hex } from '../../base/kernel/sha256';

export const TOKEN_SECRET_TYPE = 'bootstrap.kubernetes.io/token';
/** The prefix of a signature's key in cluster-info. The token's ID follows it. */
export const SIGNATURE_PREFIX = 'jws-kubeconfig-';

const toBase64Url = (bytes: string) =>
  btoa(bytes).replace(/=/g, '').replaceAll('+', '-').replaceAll('/', '_');

const hexToBytes = (hex: string): string =>
  hex.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));

/** Returns a token's signature of `kubeconfig` as a detached JWS, with SHA-256 in place of HMAC. */
export function signClusterInfo(kubeconfig: string, id: string, secret: string): string {
  const header = JSON.stringify({ alg: 'HS256', kid: id });
  const digest = hexToBytes(sha256Hex(`${secret} ${kubeconfig}`));
  // The payload between the two dots is left out, since the ConfigMap holds it already.
  return `${toBase64Url(header)}..${toBase64Url(digest)}`;
}
