/**
 * The audit log (apiserver pkg/endpoints/filters/audit.go, pkg/audit/policy). Its entries are notes
 * of the run, so they outlive the process like a file.
 *
 * Simplified: Audit events lack `sourceIPs`, `omitManagedFields` and the defaults in
 * `requestObject`.
 */

import { generateUid } from '../../../kube/api/generatedNames';
import { addNote } from '../../../kube/api/processLifecycle';
import { formatMicroTime } from '../../../kube/api/time';
import type { Status } from '../../../kube/api/types';
import type { AuditRule } from '../../../kube/config/commandLine';
import type { AuditEvent, InFlightRequest, Reply, RequestInfo, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { updateRequest } from './updates';

/** This stage never rejects a request. */
export function runAuditStage(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  if (ctx.state.options.audit === null) return { event: 'PASSED' };
  recordAuditEvent(ctx, inFlight, 'RequestReceived');
  const headers = { ...inFlight.headers, 'audit-id': getAuditId(ctx, inFlight) };
  return { event: 'PASSED', flight: updateRequest(inFlight, { headers }) };
}

/**
 * An unauthenticated request never reaches the audit stage, but still gets one entry
 * (filters/authn_audit.go).
 */
export function auditResponse(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  reply: Reply,
): void {
  if (inFlight.identity == null) return;
  if (inFlight.user === null || inFlight.info.verb === 'watch')
    recordAuditEvent(ctx, inFlight, 'ResponseStarted', reply);
  if (inFlight.user !== null) recordAuditEvent(ctx, inFlight, 'ResponseComplete', reply);
}

export function recordAuditEvent(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  stage: AuditEvent['stage'],
  reply?: Reply,
): void {
  const { options, epoch } = ctx.state;
  if (options.audit === null) return;
  const rule = options.audit.rules.find((candidate) => ruleMatches(candidate, inFlight));
  if (rule === undefined || rule.level === 'None') return;
  if ([options.audit, rule].some(({ omitStages }) => omitStages?.includes(stage))) return;
  const { request, info, user, identity } = inFlight;
  const annotations = getAuditAnnotations(inFlight);
  const userAgent = request.headers?.['user-agent'] ?? request.agent;
  const event: AuditEvent = {
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: rule.level,
    auditID: getAuditId(ctx, inFlight),
    stage,
    requestURI: request.path,
    verb: getAuditVerb(inFlight),
    user: toAuditUser(identity?.user ?? null),
    ...(user !== identity?.user && { impersonatedUser: toAuditUser(user) }),
    ...(userAgent !== undefined && { userAgent }),
    ...(info.isResource && { objectRef: buildObjectRef(inFlight) }),
    ...(reply !== undefined && buildResponseFields(rule, inFlight, reply)),
    requestReceivedTimestamp: formatMicroTime(epoch, inFlight.since),
    stageTimestamp: formatMicroTime(epoch, ctx.now),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  };
  addNote(ctx, 'audited', { ...event });
}

/** See endpoints/filters/authorization.go. A denied impersonation never reaches that filter. */
function getAuditAnnotations({
  annotations,
  decisions,
  stage,
}: InFlightRequest): InFlightRequest['annotations'] {
  if (decisions === undefined || stage === 'impersonation') return annotations;
  const allowDecision = decisions.find(({ isAllowed }) => isAllowed);
  return {
    'authorization.k8s.io/decision': allowDecision ? 'allow' : 'forbid',
    'authorization.k8s.io/reason':
      allowDecision?.reason ?? decisions.flatMap(({ reason }) => reason || []).join('\n'),
    ...annotations,
  };
}

function getAuditId({ state }: ApiServerContext, { request, since }: InFlightRequest): string {
  return request.headers?.['audit-id'] ?? generateUid(state.seed, `audit/${request.id}`, since);
}

function getAuditVerb({ info, request }: InFlightRequest): string {
  if (!info.isResource) return request.method.toLowerCase();
  // An eviction has been turned into a delete by this point.
  return request.method === 'POST' ? 'create' : info.verb;
}

function toAuditUser(user: InFlightRequest['user']): AuditEvent['user'] {
  if (user === null) return {};
  const { name, ...rest } = user;
  return { username: name, ...rest };
}

function buildObjectRef({ info, sent }: InFlightRequest) {
  const { resource, namespace, group: apiGroup, version: apiVersion, subresource } = info;
  const name = info.name || (sent?.metadata.name ?? '');
  const fields = { resource, namespace, name, apiGroup, apiVersion, subresource };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''));
}

/** A body that was never decoded is not recorded at any level. */
function buildResponseFields(
  { level }: AuditRule,
  { sent, kind, info, request }: InFlightRequest,
  { code, body }: Reply,
) {
  const {
    kind: _,
    apiVersion,
    ...status
  } = (body as Status).kind === 'Status' ? (body as Status) : ({} as Partial<Status>);
  const isRaw = kind !== null && (request.method === 'PATCH' || request.method === 'DELETE');
  const requestObject = isRaw ? request.body : sent;
  const isObject = info.isResource && typeof body === 'object';
  return {
    responseStatus: { metadata: {}, ...status, code },
    ...(level !== 'Metadata' && requestObject != null && { requestObject }),
    ...(level === 'RequestResponse' && isObject && { responseObject: body }),
  };
}

/**
 * An omitted field matches everything. Rules match the authenticated user, not the impersonated
 * one.
 */
function ruleMatches(rule: AuditRule, inFlight: InFlightRequest): boolean {
  const { info, identity } = inFlight;
  const { namespaces = [], resources = [], nonResourceURLs = [] } = rule;
  const matchesUserAndVerb =
    matchesAnyOrEmpty(rule.users, (name) => name === identity?.user?.name) &&
    matchesAnyOrEmpty(rule.userGroups, (name) => identity?.user?.groups.includes(name) === true) &&
    matchesAnyOrEmpty(rule.verbs, (verb) => verb === getAuditVerb(inFlight));
  if (!matchesUserAndVerb) return false;
  if (namespaces.length + resources.length > 0)
    return info.isResource && ruleMatchesResource(rule, info);
  return matchesAnyOrEmpty(
    nonResourceURLs,
    (url) =>
      !info.isResource &&
      (url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path),
  );
}

function ruleMatchesResource({ namespaces, resources }: AuditRule, info: RequestInfo): boolean {
  const { resource, subresource } = info;
  const resourceForms =
    subresource === '' ? [resource] : [`${resource}/${subresource}`, `*/${subresource}`];
  return (
    matchesAnyOrEmpty(namespaces, (name) => name === info.namespace) &&
    matchesAnyOrEmpty(
      resources,
      (candidate) =>
        (candidate.group ?? '') === info.group &&
        matchesAnyOrEmpty(candidate.resources, (name) =>
          ['*', `${resource}/*`, ...resourceForms].includes(name),
        ) &&
        matchesAnyOrEmpty(candidate.resourceNames, (name) => name === info.name),
    )
  );
}

function matchesAnyOrEmpty<T>(
  list: readonly T[] | undefined,
  predicate: (candidate: T) => boolean,
): boolean {
  return list === undefined || list.length === 0 || list.some(predicate);
}
