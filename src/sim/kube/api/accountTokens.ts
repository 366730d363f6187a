/** ServiceAccount tokens: JWTs whose signature is a hash of the key and the payload. */

import { canonicalJson } from '../../base/kernel/json';
import { sha256Hex } from '../../base/kernel/sha256';
import { encodeBase64Url } from '../../base/text/bytes';

/** The value of --service-account-issuer. Without --api-audiences it is also the server's audience. */
export const TOKEN_ISSUER = 'https://kubernetes.default.svc';

export const TOKEN_SECRET_TYPE = 'kubernetes.io/service-account-token';
export const ACCOUNT_NAME_ANNOTATION = 'kubernetes.io/service-account.name';
export const ACCOUNT_UID_ANNOTATION = 'kubernetes.io/service-account.uid';

/** The claims of a bound token (pkg/serviceaccount/claims.go). Times are seconds since 1970. */
export interface TokenClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly nbf: number;
  readonly sub: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly serviceaccount: BoundObjectRef;
    readonly pod?: BoundObjectRef;
    readonly secret?: BoundObjectRef;
    readonly node?: BoundObjectRef;
  };
}
interface BoundObjectRef {
  readonly name: string;
  readonly uid?: string | undefined;
}

export const LEGACY_ISSUER = 'kubernetes/serviceaccount';

/** The claims of a token in a Secret, which never expires (pkg/serviceaccount/legacy.go). */
export interface LegacyClaims {
  readonly iss: typeof LEGACY_ISSUER;
  readonly sub: string;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
}

export const isLegacyToken = (claims: TokenClaims | LegacyClaims): claims is LegacyClaims =>
  claims.iss === LEGACY_ISSUER;

export const getAccountUserName = (namespace: string, name: string) =>
  `system:serviceaccount:${namespace}:${name}`;

const encodeSegment = (value: object) => encodeBase64Url(canonicalJson(value));

const HEADER = encodeSegment({ alg: 'RS256' });

/** Returns a signed token. Tokens are not stored, since any server with the key can verify them. */
export function signToken(key: string | number, claims: TokenClaims | LegacyClaims): string {
  const payload = encodeSegment(claims);
  return `${HEADER}.${payload}.${sha256Hex(`${key}.${payload}`)}`;
}

export const isAccountToken = (token: string) => token.startsWith(`${HEADER}.`);

/** Returns the claims if one of the keys has signed the token, and otherwise null. */
export function verifyToken(
  token: string,
  keys: readonly (string | number)[],
): TokenClaims | LegacyClaims | null {
  const [, payload = '', signature] = token.split('.');
  if (!keys.some((key) => signature === sha256Hex(`${key}.${payload}`))) return null;
  try {
    const json = atob(payload.replaceAll('-', '+').replaceAll('_', '/'));
    const claims = JSON.parse(json) as TokenClaims | LegacyClaims;
    if (isLegacyToken(claims)) return claims;
    // The signature is a plain hash that a user can compute for any payload, so the shape of the
    // claims has to be validated.
    const isWellFormed = Array.isArray(claims.aud) && claims['kubernetes.io'].serviceaccount.name;
    return isWellFormed ? claims : null;
  } catch {
    return null;
  }
}
