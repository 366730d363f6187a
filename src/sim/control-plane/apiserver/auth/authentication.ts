/**
 * Authenticates a request by certificate or token, or as anonymous
 * (pkg/kubeapiserver/authenticator/config.go).
 *
 * Simplified: Bound tokens have the issuer `https://kubernetes.default.svc` and are checked against
 * the cache. Kubelets and a managed server sign them with the run's seed, and a server on a machine
 * with its key.
 */

import { memoizeByText } from '../../../base/kernel/memoize';
import {
  getAccountUserName,
  isAccountToken,
  isLegacyToken,
  type LegacyClaims,
  TOKEN_ISSUER,
  type TokenClaims,
  verifyToken,
} from '../../../kube/api/accountTokens';
import type { ApiRequest } from '../../../kube/api/api';
import { MANAGED_KEYS } from '../../../kube/api/managedKeys';
import { getFingerprint } from '../../../kube/api/pki/certificates';
import { addNote } from '../../../kube/api/processLifecycle';
import { hasChange } from '../../../kube/api/release';
import { parseTime } from '../../../kube/api/time';
import type { ApiServerContext } from '../server/etcdClient';
import { createFailureStatus, toErrorReply } from '../server/status';
import { updateRequest } from '../server/updates';
import type { AuthenticationResult, InFlightRequest, StageResult, UserInfo } from '../types';
import { findBootstrapUser } from './bootstrapTokens';
import { verifyClientCertificate } from './clientCertificates';
import { authenticateProxy } from './frontProxy';

export const AUTHENTICATED_GROUP = 'system:authenticated';
export const UNAUTHENTICATED_GROUP = 'system:unauthenticated';
export const ANONYMOUS_USER: UserInfo = {
  name: 'system:anonymous',
  groups: [UNAUTHENTICATED_GROUP],
};

/** The client gets this response whatever the cause. */
export const UNAUTHORIZED_REPLY = toErrorReply(
  createFailureStatus(401, 'Unauthorized', 'Unauthorized'),
);

export function authenticate(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const identity = identify(ctx, inFlight.request);
  if (identity.error !== '' && ctx.state.hosting)
    addNote(ctx, 'unauthenticated', { error: identity.error });
  const authenticated = updateRequest(inFlight, { identity, user: identity.user });
  return identity.user === null
    ? { event: 'ANSWERED', reply: UNAUTHORIZED_REPLY, flight: authenticated }
    : { event: 'PASSED', flight: authenticated };
}

// A user keeps its object identity, by which later stages cache its rules.
const identifyAccount = memoizeByText((account) =>
  authenticatedAs('service account', createServiceAccountUser('kube-system', account)),
);
const certificateCache = new WeakMap<object, AuthenticationResult>();

export function identify(
  ctx: ApiServerContext,
  { credentials, headers, client }: ApiRequest,
): AuthenticationResult {
  // The real loopback client has a token of its own.
  const hosting = client === ctx.self ? undefined : ctx.state.hosting;
  if (credentials !== null && 'account' in credentials)
    return hosting?.verifiesOwnTokens === false
      ? rejectAccount(SIGNATURE_ERROR)
      : identifyAccount(credentials.account);
  if (hosting && headers && credentials !== null && 'certificate' in credentials) {
    const { certificate } = credentials;
    const time = ctx.state.epoch + ctx.now;
    const user =
      'serial' in certificate &&
      authenticateProxy(hosting.authenticationInfo, certificate, headers, time);
    if (user) return authenticatedAs('certificate', user);
  }
  if (
    credentials !== null &&
    'certificate' in credentials &&
    credentials.certificate.commonName !== '' &&
    hosting?.clientAuthorities.length !== 0
  ) {
    const isChecked = hosting || 'serial' in credentials.certificate;
    const error = isChecked && verifyClientCertificate(ctx, credentials.certificate);
    if (error) {
      const { token } = credentials;
      const byToken = token ? authenticateToken(ctx, token, [TOKEN_ISSUER]) : null;
      return byToken?.user ? byToken : { by: 'certificate', user: null, error };
    }
    const { commonName: name, organizations: groups } = credentials.certificate;
    const hasId = hasChange(ctx.state.release, 'certificateCredentialId');
    const cached = certificateCache.get(credentials);
    if (cached !== undefined && (cached.user?.extra !== undefined) === hasId) return cached;
    const id = `X509SHA256=${getFingerprint(credentials.certificate)}`;
    const extra = { 'authentication.kubernetes.io/credential-id': [id] };
    const identity = authenticatedAs('certificate', { name, groups, ...(hasId && { extra }) });
    certificateCache.set(credentials, identity);
    return identity;
  }
  // Any other scheme, or an empty token, counts as no token (authentication/request/bearertoken).
  const token =
    credentials !== null && 'token' in credentials
      ? (credentials.token ?? '')
      : (/^\s*bearer (\S+)/i.exec(headers?.authorization ?? '')?.[1] ?? '');
  if (token !== '') return authenticateToken(ctx, token, [TOKEN_ISSUER]);
  return {
    by: 'nothing',
    user: ctx.state.options['anonymous-auth'] ? ANONYMOUS_USER : null,
    error: '',
  };
}

function authenticatedAs(by: AuthenticationResult['by'], user: UserInfo): AuthenticationResult {
  return { by, user: addAuthenticatedGroup(user), error: '' };
}

/** authentication/group/authenticated_group_adder.go. */
export function addAuthenticatedGroup(user: UserInfo): UserInfo {
  const { name, groups } = user;
  return name === ANONYMOUS_USER.name ||
    groups.includes(AUTHENTICATED_GROUP) ||
    groups.includes(UNAUTHENTICATED_GROUP)
    ? user
    : { ...user, groups: [...groups, AUTHENTICATED_GROUP] };
}

export function createServiceAccountUser(namespace: string, name: string): UserInfo {
  return {
    name: getAccountUserName(namespace, name),
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
}

const INVALID_TOKEN_ERROR = 'invalid bearer token';
const SIGNATURE_ERROR = 'go-jose/go-jose: error in cryptographic primitive';

function rejectAccount(reason: string): AuthenticationResult {
  return { by: 'service account', user: null, error: `[${INVALID_TOKEN_ERROR}, ${reason}]` };
}

/** What checking a token needs of a server. */
type TokenContext = Pick<ApiServerContext, 'state' | 'now'>;

/** Authenticates a bearer token for one of the target audiences. */
export function authenticateToken(
  ctx: TokenContext,
  token: string,
  targetAudiences: readonly string[],
): AuthenticationResult {
  const tokenUser = ctx.state.options.tokens.find((candidate) => candidate.token === token);
  if (tokenUser !== undefined && targetAudiences.includes(TOKEN_ISSUER)) {
    const { token: _, ...user } = tokenUser;
    return { ...authenticatedAs('token file', user), audiences: [TOKEN_ISSUER] };
  }
  const bootstrapUser = findBootstrapUser(ctx, token);
  if (bootstrapUser !== null) return authenticatedAs('token file', bootstrapUser);
  if (!isAccountToken(token)) return { by: 'token file', user: null, error: INVALID_TOKEN_ERROR };
  const claims = verifySignature(ctx, token);
  if (claims === null) return rejectAccount(SIGNATURE_ERROR);
  return { ...checkClaims(ctx, token, claims, targetAudiences), claims };
}

/**
 * Kubelets and a managed cluster sign with the run's seed. It stands for the key that the server
 * signed with when the token was issued.
 */
function verifySignature({ state: { hosting, seed } }: TokenContext, token: string) {
  const claims = verifyToken(token, [seed]);
  if (claims === null) return verifyToken(token, hosting?.tokenKeys ?? [MANAGED_KEYS.tokenKey]);
  if (hosting === undefined || isLegacyToken(claims)) return claims;
  const { signingKeys, tokenKeys } = hosting;
  const used = signingKeys.findLast(({ since }) => since <= claims.iat) ?? signingKeys[0];
  return tokenKeys.includes(used?.key ?? '') ? claims : null;
}

function checkClaims(
  ctx: TokenContext,
  token: string,
  claims: TokenClaims | LegacyClaims,
  targetAudiences: readonly string[],
): AuthenticationResult {
  if (isLegacyToken(claims))
    return targetAudiences.includes(TOKEN_ISSUER)
      ? checkLegacyClaims(ctx, token, claims)
      : rejectAccount(formatAudienceError([TOKEN_ISSUER], targetAudiences));
  const audiences = claims.aud.filter((candidate) => targetAudiences.includes(candidate));
  if (audiences.length === 0)
    return rejectAccount(formatAudienceError(claims.aud, targetAudiences));
  const claimsError = validateClaims(ctx, claims);
  return claimsError === ''
    ? { ...authenticatedAs('service account', getUserFromClaims(claims)), audiences }
    : rejectAccount(claimsError);
}

const formatAudienceError = (own: readonly string[], targets: readonly string[]) =>
  `token audiences ${formatGoStringList(own)} is invalid for the target audiences ${formatGoStringList(targets)}`;

/** A token from a Secret is valid for as long as the Secret holds it (pkg/serviceaccount/legacy.go). */
function checkLegacyClaims(
  { state }: TokenContext,
  token: string,
  claims: LegacyClaims,
): AuthenticationResult {
  const namespace = claims['kubernetes.io/serviceaccount/namespace'];
  const name = claims['kubernetes.io/serviceaccount/service-account.name'];
  const uid = claims['kubernetes.io/serviceaccount/service-account.uid'];
  const { objects } = state.cache;
  const secret = objects.get(
    `/registry/secrets/${namespace}/${claims['kubernetes.io/serviceaccount/secret.name']}`,
  );
  if (secret === undefined || secret.metadata.deletionTimestamp !== undefined)
    return rejectAccount('Token has been invalidated');
  if (Object(secret).data?.token !== btoa(token))
    return rejectAccount("Token does not match server's copy");
  const account = objects.get(`/registry/serviceaccounts/${namespace}/${name}`)?.metadata;
  if (account === undefined) return rejectAccount(`serviceaccounts "${name}" not found`);
  if (account.uid !== uid)
    return rejectAccount(`ServiceAccount UID (${account.uid}) does not match claim (${uid})`);
  const user = { ...createServiceAccountUser(namespace, name), uid };
  return { ...authenticatedAs('service account', user), audiences: [TOKEN_ISSUER] };
}

/** Formats a list as Go's %q does: `["a" "b"]`. */
export function formatGoStringList(texts: readonly string[]): string {
  return `[${texts.map((text) => JSON.stringify(text)).join(' ')}]`;
}

/** Tolerance for clock skew, as in go-jose's JWT validation. */
const CLOCK_SKEW_MICROS = 60_000_000;

/**
 * A token is valid until it expires or an object that it is bound to is gone. Returns the error, or
 * ''.
 */
function validateClaims({ state, now }: TokenContext, claims: TokenClaims): string {
  const cutoff = state.epoch + now - CLOCK_SKEW_MICROS;
  if (claims.exp * 1_000_000 < cutoff) return 'service account token has expired';
  const { namespace, serviceaccount, secret, pod, node } = claims['kubernetes.io'];
  const boundObjects = [
    ['service account', `serviceaccounts/${namespace}`, serviceaccount],
    ['secret', `secrets/${namespace}`, secret],
    ['pod', `pods/${namespace}`, pod],
    // In a pod-bound token, the node claim is only informational.
    ['node', 'minions', pod === undefined ? node : undefined],
  ] as const;
  for (const [label, keyPrefix, bound] of boundObjects) {
    if (bound === undefined) continue;
    const isAccount = bound === serviceaccount;
    const stored = state.cache.objects.get(`/registry/${keyPrefix}/${bound.name}`)?.metadata;
    const invalidatedError = 'service account token has been invalidated';
    if (stored === undefined)
      return isAccount ? `serviceaccounts "${bound.name}" not found` : invalidatedError;
    if (stored.uid !== bound.uid) {
      const claim = isAccount ? 'claim' : `service account ${label} ref claim`;
      return `${label} UID (${stored.uid}) does not match ${claim} (${bound.uid})`;
    }
    if (stored.deletionTimestamp !== undefined && parseTime(stored.deletionTimestamp) < cutoff)
      return isAccount
        ? `service account ${namespace}/${bound.name} has been deleted`
        : invalidatedError;
  }
  return '';
}

function getUserFromClaims(claims: TokenClaims): UserInfo {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  const extra = Object.entries({
    'credential-id': `JTI=${claims.jti}`,
    'node-name': node?.name,
    'node-uid': node?.uid,
    'pod-name': pod?.name,
    'pod-uid': pod?.uid,
  }).flatMap(([key, value]) => (value ? [[`authentication.kubernetes.io/${key}`, [value]]] : []));
  return {
    ...createServiceAccountUser(namespace, serviceaccount.name),
    uid: serviceaccount.uid ?? '',
    extra: Object.fromEntries(extra),
  };
}
