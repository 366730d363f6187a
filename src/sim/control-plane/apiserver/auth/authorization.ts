/**
 * Authorization and impersonation. The modes of --authorization-mode are consulted in order until
 * one allows the request.
 */

import { isSameJson } from '../../../base/kernel/json';
import { extend } from '../../../base/kernel/update';
import { getRequiredFieldValues } from '../../../kube/api/fieldSelectors';
import { checkDnsLabel, checkDnsSubdomain, checkPathSegment } from '../../../kube/api/nameRules';
import { RBAC_GROUP, type Role, type RoleBinding } from '../../../kube/api/rbac';
import type { KubeObject, Status } from '../../../kube/api/types';
import type { Kind } from '../kinds/kind';
import type { ApiServerContext } from '../server/etcdClient';
import { getListOptions } from '../server/requestOptions';
import {
  createFailureStatus,
  forbiddenStatus,
  internalErrorStatus,
  notFoundStatus,
  toErrorReply,
} from '../server/status';
import { updateRequest } from '../server/updates';
import type {
  AuthorizerAttributes,
  AuthorizerDecision,
  InFlightRequest,
  StageResult,
  UserInfo,
} from '../types';
import {
  ANONYMOUS_USER,
  addAuthenticatedGroup,
  createServiceAccountUser,
  UNAUTHENTICATED_GROUP,
} from './authentication';
import { authorizeNode } from './nodeAuthorizer';
import { authorizeRbac, checkEscalation, EMPTY_ATTRIBUTES, getBoundRole } from './rbacAuthorizer';

const MASTERS_GROUP = 'system:masters';
/**
 * The system:masters group is checked before all modes, so nothing can revoke its rights
 * (kubeapiserver/authorizer/reload.go).
 */
const PRIVILEGED_DECISIONS: readonly AuthorizerDecision[] = [
  { mode: MASTERS_GROUP, isAllowed: true, reason: '' },
];

/** Returns the decision of each mode that was consulted. */
export function runAuthorizers(
  { state }: Pick<ApiServerContext, 'state'>,
  user: UserInfo,
  attributes: AuthorizerAttributes,
): readonly AuthorizerDecision[] {
  if (user.groups.includes(MASTERS_GROUP)) return PRIVILEGED_DECISIONS;
  const decisions: AuthorizerDecision[] = [];
  for (const mode of state.options['authorization-mode']) {
    if (mode === 'Node') decisions.push(authorizeNode(state.cache, user, attributes));
    else if (mode === 'RBAC') decisions.push(authorizeRbac(state.cache, user, attributes));
    else if (mode === 'AlwaysAllow') decisions.push({ mode, isAllowed: true, reason: '' });
    // Despite its name, AlwaysDeny only has no opinion, so a later mode can still allow the
    // request.
    else decisions.push({ mode, isAllowed: false, reason: 'Everything is forbidden.' });
    if (isGranted(decisions)) break;
  }
  return decisions;
}

export function isGranted(decisions: readonly AuthorizerDecision[]): boolean {
  return decisions.at(-1)?.isAllowed === true;
}

/**
 * Returns the reason of the mode that allowed the request, or else the reasons of all modes
 * (authorization/union).
 */
export function getDecisionReason(decisions: readonly AuthorizerDecision[]): string {
  if (isGranted(decisions)) return decisions.at(-1)?.reason ?? '';
  return decisions.flatMap(({ reason }) => reason || []).join('\n');
}

export function authorize(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const user = inFlight.user as UserInfo; // authentication has set the user
  const attributes = getAuthorizerAttributes(inFlight);
  const decisions = runAuthorizers(ctx, user, attributes);
  const decided = updateRequest(inFlight, { decisions });
  return isGranted(decisions)
    ? { event: 'PASSED', flight: decided }
    : denyRequest(decided, user, attributes);
}

/**
 * A WebSocket opens with a GET, which is authorized as `get`. This also requires `create`
 * (registry/core/pod/rest, ensureAuthorizedForVerb). The message has only the authorizers' reason.
 */
export function checkCreatePermission(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  kind: Kind,
): Status | null {
  if (inFlight.info.verb === 'create') return null;
  const attributes = { ...getAuthorizerAttributes(inFlight), verb: 'create' };
  const decisions = runAuthorizers(ctx, inFlight.user as UserInfo, attributes); // authentication has set the user
  return isGranted(decisions)
    ? null
    : forbiddenStatus(kind, inFlight.info.name, getDecisionReason(decisions));
}

/** The body is ignored, so a rule with `resourceNames` never allows a create. */
export function getAuthorizerAttributes({ info, request }: InFlightRequest): AuthorizerAttributes {
  const { isResource, verb, path } = info;
  if (!isResource)
    return { ...EMPTY_ATTRIBUTES, isResource, path, verb: request.method.toLowerCase() };
  if (request.method === 'OPTIONS') return { ...info, verb: '' };
  // The path after a subresource is ignored, as in `proxy/healthz`.
  if (info.subresource.includes('/'))
    return { ...info, subresource: info.subresource.split('/')[0] ?? '' };
  if (info.name !== '' || (verb !== 'list' && verb !== 'watch')) return info;
  const { fieldSelector } = getListOptions(info);
  if (fieldSelector === '') return info;
  const [name = ''] = getRequiredFieldValues(fieldSelector, 'metadata.name');
  return extend(info, { fieldSelector, name: checkPathSegment(name).length === 0 ? name : '' });
}

export function denyRequest(
  inFlight: InFlightRequest,
  user: UserInfo,
  attributes: AuthorizerAttributes,
): StageResult {
  return {
    event: 'ANSWERED',
    flight: inFlight,
    reply: toErrorReply(buildForbiddenStatus(inFlight.decisions ?? [], user, attributes)),
  };
}

/** endpoints/handlers/responsewriters/errors.go, Forbidden. */
export function buildForbiddenStatus(
  decisions: readonly AuthorizerDecision[],
  user: UserInfo,
  attributes: AuthorizerAttributes,
): Status {
  const { verb, group, resource, subresource, namespace, name } = attributes;
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace ${quote(namespace)}`;
  const target = attributes.isResource
    ? `resource ${quote(resource + (subresource && `/${subresource}`))} in API group ${quote(group)} ${scope}`
    : `path ${quote(attributes.path)}`;
  const reason = getDecisionReason(decisions);
  const subject = resource && `${resource}${group && `.${group}`}${name && ` ${quote(name)}`} is `;
  const message = `${subject}forbidden: ${escapeHtml(`User ${quote(user.name)} cannot ${verb} ${target}`)}${reason && `: ${reason}`}`;
  const details = {
    ...(name && { name }),
    ...(group && { group }),
    ...(resource && { kind: resource }),
  };
  return createFailureStatus(403, 'Forbidden', message, details);
}

const quote = (text: string) => JSON.stringify(text);

/** A browser may render the message. */
function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

const IMPERSONATE_EXTRA_PREFIX = 'impersonate-extra-';
const AUTHENTICATION_GROUP = 'authentication.k8s.io';

/**
 * Handles `kubectl --as`. Each part of the impersonated identity needs its own permission
 * (endpoints/filters/impersonation.go).
 */
export function impersonate(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { headers, path } = inFlight.request;
  if (headers === undefined) return { event: 'PASSED' };
  const impersonationHeaders = Object.keys(headers).filter((text) =>
    text.startsWith('impersonate-'),
  );
  if (impersonationHeaders.length === 0) return { event: 'PASSED' };
  const { 'impersonate-user': name = '', 'impersonate-uid': uid = '' } = headers;
  const getHeaderValues = (header: string) => headers[header]?.split(', ') ?? [];
  const groups = getHeaderValues('impersonate-group');
  const extra = impersonationHeaders
    .filter((text) => text.startsWith(IMPERSONATE_EXTRA_PREFIX))
    .map(
      (text) =>
        [
          text.slice(IMPERSONATE_EXTRA_PREFIX.length).replaceAll('%2f', '/'),
          getHeaderValues(text),
        ] as const,
    );
  // `shown` is the reference as Go prints it.
  const parts = [
    ...groups.map((text) => ({ resource: 'groups', name: text, shown: `{Group  ${text}    }` })),
    ...extra.flatMap(([subresource, values]) =>
      values.map((text) => ({
        group: AUTHENTICATION_GROUP,
        resource: 'userextras',
        subresource,
        name: text,
        shown: `{UserExtra  ${text}  ${AUTHENTICATION_GROUP}/v1  ${subresource}}`,
      })),
    ),
    ...(uid === ''
      ? []
      : [
          {
            group: AUTHENTICATION_GROUP,
            resource: 'uids',
            name: uid,
            shown: `{UID  ${uid}  ${AUTHENTICATION_GROUP}/v1  }`,
          },
        ]),
  ];
  if (name === '') {
    if (parts.length === 0) return { event: 'PASSED' };
    const detail = `requested [${parts.map(({ shown }) => shown).join(' ')}] without impersonating a user`;
    return {
      event: 'ANSWERED',
      reply: { code: 500, body: escapeHtml(`Internal Server Error: ${quote(path)}: ${detail}\n`) },
    };
  }
  const [, namespace = '', account = ''] = /^system:serviceaccount:([^:]*):(.*)$/.exec(name) ?? [];
  const isAccount = checkDnsLabel(namespace).length + checkDnsSubdomain(account).length === 0;
  const subjectRef = isAccount
    ? { resource: 'serviceaccounts', namespace, name: account }
    : { resource: 'users', name };
  const realUser = inFlight.user as UserInfo; // authentication has set the user
  for (const part of [subjectRef, ...parts]) {
    const attributes = { ...EMPTY_ATTRIBUTES, verb: 'impersonate', ...part };
    const decisions = runAuthorizers(ctx, realUser, attributes);
    if (!isGranted(decisions))
      return denyRequest(updateRequest(inFlight, { decisions }), realUser, attributes);
  }
  if (isAccount && groups.length === 0)
    groups.push(...createServiceAccountUser(namespace, account).groups);
  if (name === ANONYMOUS_USER.name && !groups.includes(UNAUTHENTICATED_GROUP))
    groups.push(UNAUTHENTICATED_GROUP);
  const user = addAuthenticatedGroup({
    name,
    groups,
    ...(uid && { uid }),
    ...(extra.length > 0 && { extra: Object.fromEntries(extra) }),
  });
  return { event: 'PASSED', flight: updateRequest(inFlight, { user }) };
}

/**
 * Checks the permissions that depend on the written object: create-on-update and RBAC escalation.
 * Returns null if the user has them.
 */
export function checkWritePrivileges(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): Status | null {
  const { info, kind, user, object, existing } = inFlight;
  if (kind === null || user === null || object === null || info.verb === 'delete') return null;
  const { name } = object.metadata;
  // An update of a missing object also needs the create permission (endpoints/handlers/update.go,
  // withAuthorization).
  if (existing === null && info.verb !== 'create') {
    const attributes = { ...info, verb: 'create' };
    const decisions = runAuthorizers(ctx, user, attributes);
    if (!isGranted(decisions)) return buildForbiddenStatus(decisions, user, attributes);
  }
  // The rest is pkg/registry/rbac/*/policybased.
  if (info.group !== RBAC_GROUP || user.groups.includes(MASTERS_GROUP)) return null;
  if (existing !== null && isSameJson(omitGcFields(object), omitGcFields(existing))) return null;
  const { cache } = ctx.state;
  const { roleRef } = object as Partial<RoleBinding>;
  if (roleRef !== undefined && !['Role', 'ClusterRole'].includes(roleRef.kind))
    return internalErrorStatus(`unsupported role reference kind: ${quote(roleRef.kind)}`);
  const exemption =
    roleRef === undefined
      ? { verb: 'escalate' }
      : { verb: 'bind', resource: `${roleRef.kind.toLowerCase()}s`, name: roleRef.name };
  if (isGranted(runAuthorizers(ctx, user, { ...info, ...exemption }))) return null;
  const role: Role | null =
    roleRef === undefined ? object : getBoundRole(cache, object as RoleBinding);
  // The real server also names the missing role by the binding's resource.
  if (role === null) return notFoundStatus(kind, roleRef?.name ?? '');
  const escalationError = checkEscalation(cache, user, info, role.rules ?? []);
  if (escalationError !== '') return forbiddenStatus(kind, name, escalationError);
  // An aggregation rule could collect any permission.
  const hasAggregationRule = [object, existing].some(
    (version: Role | null) => version?.aggregationRule?.clusterRoleSelectors?.length,
  );
  return hasAggregationRule && checkEscalation(cache, user, info, CLUSTER_ADMIN_RULES) !== ''
    ? forbiddenStatus(kind, name, 'must have cluster-admin privileges to use the aggregationRule')
    : null;
}

const CLUSTER_ADMIN_RULES = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'], nonResourceURLs: ['*'] },
];

/** The garbage collector changes these fields without holding the role's permissions. */
function omitGcFields(object: KubeObject): object {
  return {
    ...object,
    metadata: { ...object.metadata, ownerReferences: null, finalizers: null, managedFields: null },
  };
}
