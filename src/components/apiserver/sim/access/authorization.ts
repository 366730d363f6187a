import { isSameJson } from '../../../../kernel/json';
import { RBAC, type Role, type RoleBinding } from '../../../../kube/rbac';
import type { KubeObject, Status } from '../../../../kube/types';
import { dnsLabel, pathSegment, subdomain } from '../../kinds/metadataRules';
import type { Attributes, Decision, InFlight, User, Verdict } from '../../types';
import type { ServerTurn } from '../etcd';
import { failure, forbidden, notFound, refusal, unknownError } from '../status';
import { ANONYMOUS, accountUser, UNAUTHENTICATED, withCommonGroup } from './authentication';
import { askNode, pinned } from './nodeAuthorizer';
import { askRbac, BLANK, escalationBy, roleOf } from './roleRules';

/** Whether somebody may: the modes of --authorization-mode are asked in their order, until one says yes. */

const MASTERS = 'system:masters';
/** It comes before all modes, so nothing can take its rights away (kubeapiserver/authorizer/reload.go). */
const PRIVILEGED: readonly Decision[] = [{ mode: MASTERS, isAllowed: true, reason: '' }];

/** What each mode has said that was asked. */
export function decide({ state }: ServerTurn, user: User, asked: Attributes): readonly Decision[] {
  if (user.groups.includes(MASTERS)) return PRIVILEGED;
  const decisions: Decision[] = [];
  for (const mode of state.options['authorization-mode']) {
    if (mode === 'Node') decisions.push(askNode(state.cache, user, asked));
    else if (mode === 'RBAC') decisions.push(askRbac(state.cache, user, asked));
    else if (mode === 'AlwaysAllow') decisions.push({ mode, isAllowed: true, reason: '' });
    // For all its name it only has no opinion: a mode behind it can still allow.
    else decisions.push({ mode, isAllowed: false, reason: 'Everything is forbidden.' });
    if (isGranted(decisions)) break;
  }
  return decisions;
}

export function isGranted(decisions: readonly Decision[]): boolean {
  return decisions.at(-1)?.isAllowed === true;
}

/** Of the one that has allowed it, or of all that have not (authorization/union). */
export function reasonOf(decisions: readonly Decision[]): string {
  if (isGranted(decisions)) return decisions.at(-1)?.reason ?? '';
  return decisions.flatMap(({ reason }) => reason || []).join('\n');
}

export function authorize(turn: ServerTurn, flight: InFlight): Verdict {
  const user = flight.user as User; // authenticated before
  const asked = attributesOf(flight);
  const decisions = decide(turn, user, asked);
  const decided = { ...flight, decisions };
  return isGranted(decisions) ? { event: 'PASSED', flight: decided } : denied(decided, user, asked);
}

/** The body plays no part: so a rule with `resourceNames` allows no create. */
function attributesOf({ info, request }: InFlight): Attributes {
  const { isResource, verb, path, query } = info;
  if (!isResource) return { ...BLANK, isResource, path, verb: request.method.toLowerCase() };
  if (request.method === 'OPTIONS') return { ...info, verb: '' };
  // What follows a subresource is its own affair: `proxy/healthz`.
  if (info.subresource.includes('/'))
    return { ...info, subresource: info.subresource.split('/')[0] ?? '' };
  const { fieldSelector } = query;
  if (fieldSelector === undefined || info.name !== '' || (verb !== 'list' && verb !== 'watch'))
    return info;
  const [name = ''] = pinned(fieldSelector, 'metadata.name');
  return { ...info, fieldSelector, name: pathSegment(name).length === 0 ? name : '' };
}

function denied(flight: InFlight, user: User, asked: Attributes): Verdict {
  return { event: 'ANSWERED', flight, reply: refusal(denial(flight.decisions ?? [], user, asked)) };
}

/** endpoints/handlers/responsewriters/errors.go, Forbidden. */
function denial(decisions: readonly Decision[], user: User, asked: Attributes): Status {
  const { verb, group, resource, subresource, namespace, name } = asked;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace ${quoted(namespace)}`;
  const what = asked.isResource
    ? `resource ${quoted(resource + (subresource && `/${subresource}`))} in API group ${quoted(group)} ${where}`
    : `path ${quoted(asked.path)}`;
  const reason = reasonOf(decisions);
  const subject = resource && `${resource}${group && `.${group}`}${name && ` ${quoted(name)}`} is `;
  const message = `${subject}forbidden: ${harmless(`User ${quoted(user.name)} cannot ${verb} ${what}`)}${reason && `: ${reason}`}`;
  const details = {
    ...(name && { name }),
    ...(group && { group }),
    ...(resource && { kind: resource }),
  };
  return failure(403, 'Forbidden', message, details);
}

const quoted = (text: string) => JSON.stringify(text);

/** A browser may show it. */
function harmless(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

const EXTRA = 'impersonate-extra-';
const AUTHENTICATION = 'authentication.k8s.io';

/** `kubectl --as`: each part of the other identity needs a right of its own (endpoints/filters/impersonation.go). */
export function impersonate(turn: ServerTurn, flight: InFlight): Verdict {
  const { headers = {}, path } = flight.request;
  const sent = Object.keys(headers).filter((one) => one.startsWith('impersonate-'));
  if (sent.length === 0) return { event: 'PASSED' };
  const { 'impersonate-user': name = '', 'impersonate-uid': uid = '' } = headers;
  const valuesOf = (header: string) => headers[header]?.split(', ') ?? [];
  const groups = valuesOf('impersonate-group');
  const extra = sent
    .filter((one) => one.startsWith(EXTRA))
    .map((one) => [one.slice(EXTRA.length).replaceAll('%2f', '/'), valuesOf(one)] as const);
  // `shown` = as Go prints a reference to it.
  const parts = [
    ...groups.map((one) => ({ resource: 'groups', name: one, shown: `{Group  ${one}    }` })),
    ...extra.flatMap(([subresource, values]) =>
      values.map((one) => ({
        group: AUTHENTICATION,
        resource: 'userextras',
        subresource,
        name: one,
        shown: `{UserExtra  ${one}  ${AUTHENTICATION}/v1  ${subresource}}`,
      })),
    ),
    ...(uid === ''
      ? []
      : [
          {
            group: AUTHENTICATION,
            resource: 'uids',
            name: uid,
            shown: `{UID  ${uid}  ${AUTHENTICATION}/v1  }`,
          },
        ]),
  ];
  if (name === '') {
    if (parts.length === 0) return { event: 'PASSED' };
    const why = `requested [${parts.map(({ shown }) => shown).join(' ')}] without impersonating a user`;
    return {
      event: 'ANSWERED',
      reply: { code: 500, body: harmless(`Internal Server Error: ${quoted(path)}: ${why}\n`) },
    };
  }
  const [, namespace = '', account = ''] = /^system:serviceaccount:([^:]*):(.*)$/.exec(name) ?? [];
  const isAccount = dnsLabel(namespace).length + subdomain(account).length === 0;
  const whom = isAccount
    ? { resource: 'serviceaccounts', namespace, name: account }
    : { resource: 'users', name };
  const real = flight.user as User; // authenticated before
  for (const part of [whom, ...parts]) {
    const asked = { ...BLANK, verb: 'impersonate', ...part };
    const decisions = decide(turn, real, asked);
    if (!isGranted(decisions)) return denied({ ...flight, decisions }, real, asked);
  }
  if (isAccount && groups.length === 0) groups.push(...accountUser(namespace, account).groups);
  if (name === ANONYMOUS.name && !groups.includes(UNAUTHENTICATED)) groups.push(UNAUTHENTICATED);
  const user = withCommonGroup({
    name,
    groups,
    ...(uid && { uid }),
    ...(extra.length > 0 && { extra: Object.fromEntries(extra) }),
  });
  return { event: 'PASSED', flight: { ...flight, user } };
}

/** Rights that depend on what is written, and so can be asked for only now; null = he has them. */
export function overreach(turn: ServerTurn, flight: InFlight): Status | null {
  const { info, kind, user, object, existing } = flight;
  if (kind === null || user === null || object === null || info.verb === 'delete') return null;
  const { name } = object.metadata;
  // An update that finds nothing creates (endpoints/handlers/update.go, withAuthorization).
  if (existing === null && info.verb !== 'create') {
    const asked = { ...info, verb: 'create' };
    const decisions = decide(turn, user, asked);
    if (!isGranted(decisions)) return denial(decisions, user, asked);
  }
  // The rest is pkg/registry/rbac/*/policybased.
  if (info.group !== RBAC || user.groups.includes(MASTERS)) return null;
  if (existing !== null && isSameJson(withoutOwners(object), withoutOwners(existing))) return null;
  const { cache } = turn.state;
  const { roleRef } = object as Partial<RoleBinding>;
  if (roleRef !== undefined && !['Role', 'ClusterRole'].includes(roleRef.kind))
    return unknownError(`unsupported role reference kind: ${quoted(roleRef.kind)}`);
  const exemption =
    roleRef === undefined
      ? { verb: 'escalate' }
      : { verb: 'bind', resource: `${roleRef.kind.toLowerCase()}s`, name: roleRef.name };
  if (isGranted(decide(turn, user, { ...info, ...exemption }))) return null;
  const role: Role | null = roleRef === undefined ? object : roleOf(cache, object as RoleBinding);
  // The real server, too, calls the missing role by the binding's resource.
  if (role === null) return notFound(kind, roleRef?.name ?? '');
  const lacking = escalationBy(cache, user, info, role.rules ?? []);
  if (lacking !== '') return forbidden(kind, name, lacking);
  // It could gather any rule that there is.
  const gathers = [object, existing].some(
    (one: Role | null) => one?.aggregationRule?.clusterRoleSelectors?.length,
  );
  return gathers && escalationBy(cache, user, info, EVERYTHING) !== ''
    ? forbidden(kind, name, 'must have cluster-admin privileges to use the aggregationRule')
    : null;
}

const EVERYTHING = [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], nonResourceURLs: ['*'] }];

/** The garbage collector changes these without holding what a role grants. */
function withoutOwners(object: KubeObject): object {
  return {
    ...object,
    metadata: { ...object.metadata, ownerReferences: null, finalizers: null, managedFields: null },
  };
}
