/**
 * The Node authorizer lets a kubelet read only what its node's pods need
 * (plugin/pkg/auth/authorizer/node). Its writes are restricted later, by the NodeRestriction
 * admission plugin.
 */

import { getRequiredFieldValues } from '../../../kube/api/fieldSelectors';
import { getPodClaims, type PersistentVolume } from '../../../kube/api/storage';
import type { Pod } from '../../../kube/api/types';
import type { AuthorizerAttributes, AuthorizerDecision, UserInfo, WatchCache } from '../types';
import { NODE_RULES } from './bootstrapRoles';
import { anyRuleAllows } from './rbacAuthorizer';
import { getClaimIndexKey, getNodeIndexKey, listRelatedObjects } from './relations';

const NODE_USER_PREFIX = 'system:node:';

/** A node needs both the user name prefix and the group; null = the user is not a node. */
export function getNodeNameFromUser({ name, groups }: UserInfo): string | null {
  return name.startsWith(NODE_USER_PREFIX) && groups.includes('system:nodes')
    ? name.slice(NODE_USER_PREFIX.length)
    : null;
}

const ALLOWED: AuthorizerDecision = { mode: 'Node', isAllowed: true, reason: '' };
const NO_OPINION: AuthorizerDecision = { ...ALLOWED, isAllowed: false };

export function authorizeNode(
  cache: WatchCache,
  user: UserInfo,
  attributes: AuthorizerAttributes,
): AuthorizerDecision {
  const node = getNodeNameFromUser(user);
  if (node === null) return NO_OPINION;
  const reason =
    node === '' ? `unknown node for user "${user.name}"` : checkNodeScope(cache, node, attributes);
  if (reason !== '') return { ...NO_OPINION, reason };
  return anyRuleAllows(NODE_RULES, attributes) ? ALLOWED : NO_OPINION;
}

const READ_VERBS = ['get', 'list', 'watch'];
const SINGLE_OBJECT_VERBS = ['get', 'create', 'update', 'patch', 'delete'];

/** Returns why this node may not make a request that nodes in general may make, or ''. */
function checkNodeScope(cache: WatchCache, node: string, attributes: AuthorizerAttributes): string {
  const { verb, group, resource, subresource, namespace, name } = attributes;
  const isRead = READ_VERBS.includes(verb) && subresource === '';
  const isOtherNode = verb !== 'create' && name !== node;
  switch (group === '' ? resource : `${resource}.${group}`) {
    case 'secrets':
    case 'configmaps':
      if (!READ_VERBS.includes(verb)) return 'can only read resources of this type';
      if (subresource !== '') return 'cannot read subresource';
      return namespace === ''
        ? 'can only read namespaced object of this type'
        : checkRelationship(cache, node, attributes);
    case 'persistentvolumeclaims':
    case 'persistentvolumes':
    case 'resourceclaims.resource.k8s.io':
    case 'volumeattachments.storage.k8s.io':
      if (resource === 'persistentvolumeclaims' && subresource === 'status')
        return verb === 'update' || verb === 'patch'
          ? checkRelationship(cache, node, attributes)
          : 'can only get/update/patch this type';
      if (verb !== 'get') return 'can only get individual resources of this type';
      return subresource === ''
        ? checkRelationship(cache, node, attributes)
        : 'cannot get subresource';
    case 'serviceaccounts':
      if (verb === 'get' && isRead) return checkRelationship(cache, node, attributes);
      if (verb !== 'create' || name === '')
        return 'can only create tokens for individual service accounts';
      return subresource === 'token'
        ? checkRelationship(cache, node, attributes)
        : 'can only create token subresource of serviceaccount';
    case 'leases.coordination.k8s.io':
      if (!SINGLE_OBJECT_VERBS.includes(verb))
        return 'can only get, create, update, patch, or delete a node lease';
      if (namespace !== 'kube-node-lease')
        return 'can only access leases in the "kube-node-lease" system namespace';
      return isOtherNode
        ? 'can only access node lease with the same name as the requesting node'
        : '';
    case 'csinodes.storage.k8s.io':
      if (!SINGLE_OBJECT_VERBS.includes(verb))
        return 'can only get, create, update, patch, or delete a CSINode';
      if (subresource !== '') return 'cannot authorize CSINode subresources';
      return isOtherNode ? 'can only access CSINode with the same name as the requesting node' : '';
    case 'nodes':
      if (!isRead || name === node) return '';
      return `node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`;
    case 'pods':
      if (
        !isRead ||
        (verb !== 'get' &&
          getRequiredFieldValues(attributes.fieldSelector, 'spec.nodeName').includes(node))
      )
        return '';
      return verb === 'get' || name !== ''
        ? checkRelationship(cache, node, attributes)
        : 'can only list/watch pods with spec.nodeName field selector';
    default:
      return '';
  }
}

function checkRelationship(
  cache: WatchCache,
  node: string,
  { resource, namespace, name }: AuthorizerAttributes,
): string {
  if (name === '') return 'No Object name found';
  const objectKey = `${resource}/${namespace}/${name}`;
  const isRelated =
    resource === 'pods' || resource === 'volumeattachments'
      ? (cache.objects.get(`/registry/${objectKey.replace('//', '/')}`) as Pod | undefined)?.spec
          .nodeName === node
      : listRelatedObjects<Pod>(cache, getNodeIndexKey(node)).some((pod) =>
          listPodDependencies(cache, pod).includes(objectKey),
        );
  return isRelated ? '' : `no relationship found between node '${node}' and this object`;
}

/** Each is formatted as `RESOURCE/NAMESPACE/NAME` (graph.go, AddPod and AddPV). */
function listPodDependencies(cache: WatchCache, pod: Pod): string[] {
  const { namespace = '', annotations } = pod.metadata;
  // A node creates mirror pods itself, and could reference anything that it wants to read.
  if (annotations?.['kubernetes.io/config.mirror'] !== undefined) return [];
  const claimDependencies = getPodClaims(pod).flatMap(({ key }) => [
    `persistentvolumeclaims/${key}`,
    ...listRelatedObjects<PersistentVolume>(cache, getClaimIndexKey(key)).flatMap(
      ({ metadata, spec }) => [
        `persistentvolumes//${metadata.name}`,
        ...listConfigReferences(spec, namespace),
      ],
    ),
  ]);
  const account = `serviceaccounts/${namespace}/${pod.spec.serviceAccountName ?? ''}`;
  return [account, ...listConfigReferences(pod.spec, namespace), ...claimDependencies];
}

/** Fields at any depth of a spec that refer to a ConfigMap or Secret that a kubelet needs. */
const REFERENCE_FIELD_PATTERN =
  /^((configMap|secret)(Ref|KeyRef)?|imagePullSecrets|azureFile|node\w+SecretRef)$/;
const referenceCache = new WeakMap<object, readonly string[]>();

function listConfigReferences(spec: object, defaultNamespace: string): readonly string[] {
  const collect = (field: string, value: unknown): string[] => {
    if (typeof value !== 'object' || value === null) return [];
    if (Array.isArray(value)) return value.flatMap((item) => collect(field, item));
    if (!REFERENCE_FIELD_PATTERN.test(field))
      return Object.entries(value).flatMap(([key, item]) => collect(key, item));
    const { secretName, name = secretName, namespace = '' } = value as Record<string, string>;
    return [`${field.startsWith('configMap') ? 'configmaps' : 'secrets'}/${namespace}/${name}`];
  };
  const references = referenceCache.get(spec) ?? collect('', spec);
  referenceCache.set(spec, references);
  return references.map((item) => item.replace('//', `/${defaultNamespace}/`));
}
