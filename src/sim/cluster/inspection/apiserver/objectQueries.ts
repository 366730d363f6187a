/**
 * Outcome paths whose key is a question about the stored objects, such as `select` and `can`.
 * See docs/scenario/fields.md#paths.
 */

import { createLookup } from '../../../base/kernel/lookup';
import {
  addAuthenticatedGroup,
  createServiceAccountUser,
} from '../../../control-plane/apiserver/auth/authentication';
import { EMPTY_ATTRIBUTES, ruleAllows } from '../../../control-plane/apiserver/auth/rbacAuthorizer';
import { KINDS } from '../../../control-plane/apiserver/kinds';
import { getUnusualValue } from '../../../control-plane/apiserver/server/etcdClient';
import type { UserInfo } from '../../../control-plane/apiserver/types';
import type { EndpointSlice } from '../../../kube/api/endpoints';
import { matchesRequirements, tryParseSelector } from '../../../kube/api/labelSelectors';
import type { PolicyRule, Role, RoleBinding, Subject } from '../../../kube/api/rbac';
import type { KubeObject, Pod } from '../../../kube/api/types';

/** Returns a resource's objects by `NAMESPACE/NAME`; undefined for an unknown resource. */
type GetObjects = (resource: string) => Readonly<Record<string, KubeObject>> | undefined;

export function createObjectQueries(
  getObjects: GetObjects,
  countPods: (pods: readonly Pod[]) => object,
): PropertyDescriptorMap {
  return {
    select: { value: createLookup((query) => selectObjects(query, getObjects, countPods)) },
    endpoints: { value: createLookup((service) => countEndpoints(service, getObjects)) },
    encrypted: { value: createLookup((key) => isEncrypted(key, getObjects)) },
    rights: { value: createLookup((subject) => listRights(subject, getObjects)) },
    can: { value: createLookup((query) => isAllowed(query, getObjects)) },
  };
}

/** `RESOURCE/NAMESPACE/NAME`; undefined if there is no such object. */
function isEncrypted(key: string, getObjects: GetObjects): boolean | undefined {
  const [resource = '', ...name] = key.split('/');
  const object = getObjects(resource)?.[name.join('/')];
  return object && Boolean(getUnusualValue(object)?.encryptedWith);
}

/** A caller has to know the type of the resource that it names. */
function listObjects<O extends KubeObject>(getObjects: GetObjects, resource: string): O[] {
  return Object.values(getObjects(resource) ?? {}) as O[];
}

/** `RESOURCE [in NAMESPACE] [on NODE] [with SELECTOR]`. */
function selectObjects(
  query: string,
  getObjects: GetObjects,
  countPods: (pods: readonly Pod[]) => object,
): object | undefined {
  const [, resource = '', namespace, node, selector = ''] =
    /^([a-z]+)(?: in ([a-z0-9-]+))?(?: on (\S+))?(?: with (.+))?$/.exec(query) ?? [];
  const requirements = tryParseSelector(selector);
  if (getObjects(resource) === undefined || requirements === null) return undefined;
  if (node !== undefined && resource !== 'pods') return undefined;
  const items = listObjects(getObjects, resource).filter(
    (object) =>
      (namespace === undefined || object.metadata.namespace === namespace) &&
      (node === undefined || (object as Pod).spec.nodeName === node) &&
      matchesRequirements(requirements, object.metadata.labels),
  );
  if (resource !== 'pods') return { total: items.length, items };
  const pods = items as Pod[];
  const active = pods.filter(
    ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined && !/^(Succeeded|Failed)$/.test(status?.phase ?? ''),
  );
  const nodeNames = active.flatMap(({ spec }) => spec.nodeName || []);
  const zoneNames = nodeNames.flatMap(
    (name) => getObjects('nodes')?.[name]?.metadata.labels?.['topology.kubernetes.io/zone'] ?? [],
  );
  const getMaxRepeats = (names: readonly string[]) =>
    Math.max(
      0,
      ...[...new Set(names)].map((name) => names.filter((other) => other === name).length),
    );
  return {
    ...countPods(pods),
    items: active,
    nodes: new Set(nodeNames).size,
    zones: new Set(zoneNames).size,
    maxPerNode: getMaxRepeats(nodeNames),
    maxPerZone: getMaxRepeats(zoneNames),
  };
}

/** `NAMESPACE/SERVICE`. A Service that does not exist has no endpoints. */
function countEndpoints(service: string, getObjects: GetObjects): object | undefined {
  const [, namespace, name] = /^([a-z0-9-]+)\/([a-z0-9-]+)$/.exec(service) ?? [];
  if (name === undefined) return undefined;
  const slices = listObjects<EndpointSlice>(getObjects, 'endpointslices').filter(
    ({ metadata }) =>
      metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
  );
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  return {
    total: endpoints.length,
    ready: ready.length,
    pods: ready.flatMap(({ targetRef }) => targetRef?.name ?? []),
    ports: [...new Set(slices.flatMap(({ ports }) => (ports ?? []).map(({ port }) => port)))],
  };
}

/**
 * `USER[+GROUP…] VERB RESOURCE[/SUBRESOURCE] [named NAME] [in NAMESPACE]`, decided by the stored RBAC
 * objects. The authorizer's own index is not used, because an API server may be down or behind.
 */
function isAllowed(query: string, getObjects: GetObjects): boolean | undefined {
  const [, subject = '', verb = '', resource, subresource = '', name = '', namespace = ''] =
    /^(\S+) ([a-z]+|\*) ([a-z]+)(?:\/([a-z]+))?(?: named (\S+))?(?: in ([a-z0-9-]+))?$/.exec(
      query,
    ) ?? [];
  const kind = KINDS.find((candidate) => candidate.resource === resource);
  if (kind === undefined) return undefined;
  const group = getGroup(kind.apiVersion);
  const attributes = {
    ...EMPTY_ATTRIBUTES,
    verb,
    group,
    resource: kind.resource,
    subresource,
    name,
  };
  return listGrants(subject, getObjects).some(
    ({ rule, scope }) => (scope === '' || scope === namespace) && ruleAllows(rule, attributes),
  );
}

/** The rules bound to a subject, each with its binding's namespace, or '' for the whole cluster. */
function listGrants(
  subject: string,
  getObjects: GetObjects,
): { rule: PolicyRule; scope: string }[] {
  const user = parseUser(subject);
  return ['clusterrolebindings', 'rolebindings']
    .flatMap((resource) => listObjects<RoleBinding>(getObjects, resource))
    .flatMap(({ metadata: { namespace: scope = '' }, subjects = [], roleRef }) => {
      if (!subjects.some((candidate) => isSubject(user, candidate, scope))) return [];
      const role: Role | undefined =
        roleRef.kind === 'Role'
          ? getObjects('roles')?.[`${scope}/${roleRef.name}`]
          : getObjects('clusterroles')?.[roleRef.name];
      return (role?.rules ?? []).map((rule) => ({ rule, scope }));
    });
}

/** Everything that a subject may do, worded like the requests of `can`. */
function listRights(subject: string, getObjects: GetObjects): string[] {
  const rights = listGrants(subject, getObjects).flatMap(({ rule, scope }) => {
    const names = rule.resourceNames?.length ? rule.resourceNames : [''];
    const targets = (rule.resources ?? [])
      .filter((resource) => isInGroups(resource, rule.apiGroups ?? []))
      .flatMap((resource) =>
        names.map((name) => resource + (name && ` named ${name}`) + (scope && ` in ${scope}`)),
      );
    const urls = scope === '' ? (rule.nonResourceURLs ?? []) : [];
    return [...targets, ...urls].flatMap((target) =>
      (rule.verbs ?? []).map((verb) => `${verb} ${target}`),
    );
  });
  return [...new Set(rights)];
}

/** A rule that names a built-in resource under another API group grants nothing. */
function isInGroups(resource: string, groups: readonly string[]): boolean {
  const kind = KINDS.find((candidate) => candidate.resource === resource.split('/')[0]);
  return !kind || groups.includes('*') || groups.includes(getGroup(kind.apiVersion));
}

function getGroup(apiVersion: string): string {
  return apiVersion.split('/').slice(0, -1).join();
}

function parseUser(subject: string): UserInfo {
  const [name = '', ...groups] = subject.split('+');
  const [, namespace, account = ''] = /^system:serviceaccount:(.+):(.+)$/.exec(name) ?? [];
  const own = namespace === undefined ? [] : createServiceAccountUser(namespace, account).groups;
  return addAuthenticatedGroup({ name, groups: [...own, ...groups] });
}

/** appliesToUser in pkg/registry/rbac/validation/rule.go. */
function isSubject(user: UserInfo, { kind, name, namespace }: Subject, scope = ''): boolean {
  if (kind === 'Group') return user.groups.includes(name);
  if (kind === 'User') return user.name === name;
  return user.name === createServiceAccountUser(namespace || scope, name).name;
}
