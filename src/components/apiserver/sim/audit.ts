import { sha256Hex } from '../../../kernel/sha256';
import { note } from '../../../kube/daemon';
import { microTime } from '../../../kube/time';
import type { Status } from '../../../kube/types';
import type { AuditRule } from '../commandLine';
import type { AuditEvent, InFlight, Reply, RequestInfo, Verdict } from '../types';
import type { ServerTurn } from './etcd';

/**
 * The audit log (apiserver pkg/endpoints/filters/audit.go, pkg/audit/policy). Its lines are notes of the run, so they
 * outlast the process as a file does.
 */

/** The stage refuses nobody. */
export function audit(turn: ServerTurn, from: InFlight): Verdict {
  if (turn.state.options.audit === null) return { event: 'PASSED' };
  record(turn, from, 'RequestReceived');
  const headers = { ...from.headers, 'audit-id': idOf(turn, from) };
  return { event: 'PASSED', flight: { ...from, headers } };
}

/** Whoever is not authenticated never reaches the stage, and has one line all the same (filters/authn_audit.go). */
export function recordAnswer(turn: ServerTurn, flight: InFlight, reply: Reply): void {
  if (flight.identity == null) return;
  if (flight.user === null || flight.info.verb === 'watch')
    record(turn, flight, 'ResponseStarted', reply);
  if (flight.user !== null) record(turn, flight, 'ResponseComplete', reply);
}

export function record(
  turn: ServerTurn,
  flight: InFlight,
  stage: AuditEvent['stage'],
  reply?: Reply,
): void {
  const { options, epoch } = turn.state;
  if (options.audit === null) return;
  const rule = options.audit.rules.find((one) => holds(one, flight));
  if (rule === undefined || rule.level === 'None') return;
  if ([options.audit, rule].some(({ omitStages }) => omitStages?.includes(stage))) return;
  const { request, info, user, identity } = flight;
  const annotations = annotationsOf(flight);
  const userAgent = request.headers?.['user-agent'] ?? request.agent;
  const event: AuditEvent = {
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: rule.level,
    auditID: idOf(turn, flight),
    stage,
    requestURI: request.path,
    verb: verbOf(flight),
    user: userInfo(identity?.user ?? null),
    ...(user !== identity?.user && { impersonatedUser: userInfo(user) }),
    ...(userAgent !== undefined && { userAgent }),
    ...(info.isResource && { objectRef: referenceOf(flight) }),
    ...(reply !== undefined && outcomeOf(rule, flight, reply)),
    requestReceivedTimestamp: microTime(epoch, flight.since),
    stageTimestamp: microTime(epoch, turn.now),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  };
  note(turn, 'audited', { ...event });
}

/** endpoints/filters/authorization.go; a refused impersonation has not come so far. */
function annotationsOf({ annotations, decisions, stage }: InFlight): InFlight['annotations'] {
  if (decisions === undefined || stage === 'impersonation') return annotations;
  const allowed = decisions.find(({ isAllowed }) => isAllowed);
  return {
    'authorization.k8s.io/decision': allowed ? 'allow' : 'forbid',
    'authorization.k8s.io/reason':
      allowed?.reason ?? decisions.flatMap(({ reason }) => reason || []).join('\n'),
    ...annotations,
  };
}

/** Not drawn: switching the log on shall change no name in the run. */
function idOf({ state }: ServerTurn, { request, since }: InFlight): string {
  const hash = sha256Hex(`${state.seed} ${request.id} ${since}`);
  return (
    request.headers?.['audit-id'] ??
    hash.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5')
  );
}

function verbOf({ info, request }: InFlight): string {
  if (!info.isResource) return request.method.toLowerCase();
  // An eviction has become a deletion on its way.
  return request.method === 'POST' ? 'create' : info.verb;
}

function userInfo(user: InFlight['user']): AuditEvent['user'] {
  if (user === null) return {};
  const { name, ...rest } = user;
  return { username: name, ...rest };
}

function referenceOf({ info, sent }: InFlight) {
  const { resource, namespace, group: apiGroup, version: apiVersion, subresource } = info;
  const name = info.name || (sent?.metadata.name ?? '');
  const all = { resource, namespace, name, apiGroup, apiVersion, subresource };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
}

/** A body that was never decoded is not recorded, whatever the level. */
function outcomeOf(
  { level }: AuditRule,
  { sent, kind, info, request }: InFlight,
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

/** What a rule leaves out fits everything. It judges by who has authenticated, whomever that one impersonates. */
function holds(rule: AuditRule, flight: InFlight): boolean {
  const { info, identity } = flight;
  const { namespaces = [], resources = [], nonResourceURLs = [] } = rule;
  const isMeant =
    fits(rule.users, (name) => name === identity?.user?.name) &&
    fits(rule.userGroups, (name) => identity?.user?.groups.includes(name) === true) &&
    fits(rule.verbs, (verb) => verb === verbOf(flight));
  if (!isMeant) return false;
  if (namespaces.length + resources.length > 0) return info.isResource && isAbout(rule, info);
  return fits(
    nonResourceURLs,
    (url) =>
      !info.isResource &&
      (url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path),
  );
}

function isAbout({ namespaces, resources }: AuditRule, info: RequestInfo): boolean {
  const { resource, subresource } = info;
  const own = subresource === '' ? [resource] : [`${resource}/${subresource}`, `*/${subresource}`];
  return (
    fits(namespaces, (name) => name === info.namespace) &&
    fits(
      resources,
      (one) =>
        (one.group ?? '') === info.group &&
        fits(one.resources, (name) => ['*', `${resource}/*`, ...own].includes(name)) &&
        fits(one.resourceNames, (name) => name === info.name),
    )
  );
}

function fits<T>(listed: readonly T[] | undefined, is: (one: T) => boolean): boolean {
  return listed === undefined || listed.length === 0 || listed.some(is);
}
