/**
 * Authenticates and authorizes requests to the HTTPS ports of the scheduler and the controller
 * manager (apiserver pkg/server/options, DelegatingAuthenticationOptions and
 * DelegatingAuthorizationOptions). TokenReviews and SubjectAccessReviews are not sent over the
 * simulated network, but are evaluated directly on an API server's state.
 */

import {
  ANONYMOUS_USER,
  addAuthenticatedGroup,
  authenticateToken,
  UNAUTHORIZED_REPLY,
} from '../../control-plane/apiserver/auth/authentication';
import {
  buildForbiddenStatus,
  isGranted,
  runAuthorizers,
} from '../../control-plane/apiserver/auth/authorization';
import { EMPTY_ATTRIBUTES } from '../../control-plane/apiserver/auth/rbacAuthorizer';
import { toErrorReply } from '../../control-plane/apiserver/server/status';
import type { ApiServerState, Reply, UserInfo } from '../../control-plane/apiserver/types';
import { TOKEN_ISSUER } from '../../kube/api/accountTokens';
import { loadKeyPair, verifyCertificate } from '../../kube/api/pki/certificates';
import type { ApiConnection } from '../../kube/client/apiClient';
import type { Delegation, Hosting } from '../../kube/component-base/hosting';
import type { ProbeRequest, ProgramContext } from '../../kube/component-base/program';

type PortContext = ProgramContext<{
  readonly hosting?: Hosting | undefined;
  readonly connection: ApiConnection;
}>;

export const DEFAULT_DELEGATION: Delegation = {
  alwaysAllowedPaths: ['/healthz', '/readyz', '/livez'],
  reviewsTokens: false,
  reviewsAccess: false,
  clientAuthorities: [],
};

export const getPathname = ({ path }: ProbeRequest) => path.replace(/\?.*/s, '');

/** Returns the reply that refuses the request, or null if the caller may get the path. */
export function denyCaller(request: ProbeRequest, context: PortContext): Reply | null {
  const delegation = context.state.hosting?.delegation ?? DEFAULT_DELEGATION;
  const path = getPathname(request);
  const user = identifyCaller(request, delegation, context);
  if (user === null) return UNAUTHORIZED_REPLY;
  const isAlwaysAllowed =
    user.groups.includes('system:masters') ||
    delegation.alwaysAllowedPaths.some((pattern) => matchesPath(pattern, path));
  if (isAlwaysAllowed) return null;
  const attributes = { ...EMPTY_ATTRIBUTES, isResource: false, verb: 'get', path };
  if (!delegation.reviewsAccess) return toErrorReply(buildForbiddenStatus([], user, attributes));
  const state = findReviewer(context);
  if (state === undefined) return describeFailedReview(request, context);
  const decisions = runAuthorizers({ state }, user, attributes);
  return isGranted(decisions)
    ? null
    : toErrorReply(buildForbiddenStatus(decisions, user, attributes));
}

/**
 * Whether `path` matches an always-allowed pattern. The pattern's leading slash is optional, and a
 * trailing `*` matches any suffix (authorization/path).
 */
function matchesPath(pattern: string, path: string): boolean {
  const wanted = pattern.replace(/^\/?/, '/');
  return wanted.endsWith('*') ? path.startsWith(wanted.slice(0, -1)) : path === wanted;
}

/**
 * Returns the authenticated user, or null if the credentials are invalid or no API server is
 * available to review the token. Credentials that the program is not configured to verify are
 * ignored. A caller without any other credentials is anonymous.
 */
function identifyCaller(
  { client }: ProbeRequest,
  { clientAuthorities, reviewsTokens }: Delegation,
  context: PortContext,
): UserInfo | null {
  if (client === undefined) return ANONYMOUS_USER;
  const { epoch, now } = context;
  const certificate = loadKeyPair(client.certificate, client.key);
  const roots =
    clientAuthorities.length === 0 && reviewsTokens
      ? listPublishedAuthorities(context)
      : clientAuthorities;
  const checksCertificate = !(certificate instanceof Error) && roots.length > 0;
  if (
    checksCertificate &&
    verifyCertificate(certificate, roots, { now: epoch + now, usage: 'clientAuth' }) === null
  )
    return addAuthenticatedGroup({
      name: certificate.commonName,
      groups: certificate.organizations,
    });
  const checksToken = client.token !== '' && reviewsTokens;
  if (!checksToken) return checksCertificate ? null : ANONYMOUS_USER;
  const state = findReviewer(context);
  return state ? authenticateToken({ state, now }, client.token, [TOKEN_ISSUER]).user : null;
}

/**
 * The client CAs that the API servers publish. A real program reads them from its cached copy of
 * the ConfigMap extension-apiserver-authentication.
 */
function listPublishedAuthorities({ state: { connection }, entities }: PortContext) {
  return (connection.endpoint ?? connection).servers.flatMap(
    (id) =>
      (entities.get(id)?.state as ApiServerState | undefined)?.hosting?.clientAuthorities ?? [],
  );
}

/** The API server that would answer the program's TokenReviews and SubjectAccessReviews. */
function findReviewer({ state, entities }: PortContext): ApiServerState | undefined {
  return state.connection.connectedServers
    .map((id) => entities.get(id)?.state as ApiServerState)
    .find(({ status, isServing }) => status === 'running' && isServing);
}

/** The reply while no API server answers (responsewriters/errors.go, InternalError). */
function describeFailedReview({ path }: ProbeRequest, { state }: PortContext): Reply {
  const { host = '', address = host, port = 6443 } = state.connection.endpoint ?? {};
  const url = `https://${host}:${port}/apis/authorization.k8s.io/v1/subjectaccessreviews?timeout=10s`;
  const error = `Post "${url}": dial tcp ${address}:${port}: connect: connection refused`;
  return { code: 500, body: `Internal Server Error: ${JSON.stringify(path)}: ${error}\n` };
}

/**
 * Returns the response body: the error if the caller is denied, the metrics for `/metrics`, and
 * otherwise undefined.
 */
export function getPortBody(
  request: ProbeRequest,
  context: PortContext,
  scrape: () => string,
): string | undefined {
  const body = denyCaller(request, context)?.body;
  if (body !== undefined) return typeof body === 'string' ? body : JSON.stringify(body, null, 2);
  return getPathname(request) === '/metrics' ? scrape() : undefined;
}

/**
 * The paths that the scheduler and the controller manager serve besides their health checks. Only
 * `/metrics` has a simulated body.
 */
export const SERVED_PATH = /^\/(metrics(\/slis)?|configz|debug\/(pprof|flags)\b.*)$/;
