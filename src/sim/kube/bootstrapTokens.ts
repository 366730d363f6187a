/** Bootstrap tokens, and their signatures in the ConfigMap cluster-info (k8s.io/cluster-bootstrap). */

import { sha256Hex } from '../kernel/sha256';

export const TOKEN_SECRET_TYPE = 'bootstrap.kubernetes.io/token';
/** Followed by a token's ID. */
export const SIGNATURE_PREFIX = 'jws-kubeconfig-';

const toBase64Url = (bytes: string) =>
  btoa(bytes).replace(/=/g, '').replaceAll('+', '-').replaceAll('/', '_');

/** A detached JWS, in which a plain digest takes the place of the HMAC. */
export function signClusterInfo(kubeconfig: string, id: string, secret: string): string {
  const digest = sha256Hex(`${secret} ${kubeconfig}`).replace(/../g, (pair) =>
    String.fromCharCode(Number.parseInt(pair, 16)),
  );
  return `${toBase64Url(JSON.stringify({ alg: 'HS256', kid: id }))}..${toBase64Url(digest)}`;
}
