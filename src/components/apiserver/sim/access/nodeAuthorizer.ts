import { claimsOf, type PersistentVolume } from '../../../../kube/storage';
import type { Pod } from '../../../../kube/types';
import type { Attributes, Decision, User, WatchCache } from '../../types';
import { NODE_RULES } from './bootstrapRoles';
import { claimTopic, nodeTopic, relatedTo } from './relations';
import { allows } from './roleRules';

/**
 * A kubelet reads what the pods of its node need, and no more (plugin/pkg/auth/authorizer/node). What it writes is
 * narrowed down later, by the admission plugin NodeRestriction.
 */

const PREFIX = 'system:node:';

/** It takes both the name and the group; null = no node. */
export function nodeNameOf({ name, groups }: User): string | null {
  return name.startsWith(PREFIX) && groups.includes('system:nodes')
    ? name.slice(PREFIX.length)
    : null;
}

const ALLOWED: Decision = { mode: 'Node', isAllowed: true, reason: '' };
const SILENT: Decision = { ...ALLOWED, isAllowed: false };

export function askNode(cache: WatchCache, user: User, asked: Attributes): Decision {
  const node = nodeNameOf(user);
  if (node === null) return SILENT;
  const reason =
    node === '' ? `unknown node for user "${user.name}"` : objection(cache, node, asked);
  if (reason !== '') return { ...SILENT, reason };
  return NODE_RULES.some((rule) => allows(rule, asked)) ? ALLOWED : SILENT;
}

const READS = ['get', 'list', 'watch'];
const OF_ONE = ['get', 'create', 'update', 'patch', 'delete'];

/** Why this node may not do what nodes may in general; '' = nothing speaks against it. */
function objection(cache: WatchCache, node: string, asked: Attributes): string {
  const { verb, group, resource, subresource, namespace, name } = asked;
  const reads = READS.includes(verb) && subresource === '';
  const isOthers = verb !== 'create' && name !== node;
  switch (group === '' ? resource : `${resource}.${group}`) {
    case 'secrets':
    case 'configmaps':
      if (!READS.includes(verb)) return 'can only read resources of this type';
      if (subresource !== '') return 'cannot read subresource';
      return namespace === ''
        ? 'can only read namespaced object of this type'
        : unrelated(cache, node, asked);
    case 'persistentvolumeclaims':
    case 'persistentvolumes':
    case 'resourceclaims.resource.k8s.io':
    case 'volumeattachments.storage.k8s.io':
      if (resource === 'persistentvolumeclaims' && subresource === 'status')
        return verb === 'update' || verb === 'patch'
          ? unrelated(cache, node, asked)
          : 'can only get/update/patch this type';
      if (verb !== 'get') return 'can only get individual resources of this type';
      return subresource === '' ? unrelated(cache, node, asked) : 'cannot get subresource';
    case 'serviceaccounts':
      if (verb === 'get' && reads) return unrelated(cache, node, asked);
      if (verb !== 'create' || name === '')
        return 'can only create tokens for individual service accounts';
      return subresource === 'token'
        ? unrelated(cache, node, asked)
        : 'can only create token subresource of serviceaccount';
    case 'leases.coordination.k8s.io':
      if (!OF_ONE.includes(verb))
        return 'can only get, create, update, patch, or delete a node lease';
      if (namespace !== 'kube-node-lease')
        return 'can only access leases in the "kube-node-lease" system namespace';
      return isOthers ? 'can only access node lease with the same name as the requesting node' : '';
    case 'csinodes.storage.k8s.io':
      if (!OF_ONE.includes(verb)) return 'can only get, create, update, patch, or delete a CSINode';
      if (subresource !== '') return 'cannot authorize CSINode subresources';
      return isOthers ? 'can only access CSINode with the same name as the requesting node' : '';
    case 'nodes':
      if (!reads || name === node) return '';
      return `node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`;
    case 'pods':
      if (!reads || (verb !== 'get' && pinned(asked.fieldSelector, 'spec.nodeName').includes(node)))
        return '';
      return verb === 'get' || name !== ''
        ? unrelated(cache, node, asked)
        : 'can only list/watch pods with spec.nodeName field selector';
    default:
      return '';
  }
}

/** The values that a selector demands of a field. */
export function pinned(selector: string | undefined, field: string): string[] {
  return (selector?.split(/(?<!\\),/) ?? [])
    .filter((term) => term.startsWith(`${field}=`))
    .map((term) => term.slice(field.length).replace(/^==?/, ''));
}

function unrelated(
  cache: WatchCache,
  node: string,
  { resource, namespace, name }: Attributes,
): string {
  if (name === '') return 'No Object name found';
  const wanted = `${resource}/${namespace}/${name}`;
  const isRelated =
    resource === 'pods' || resource === 'volumeattachments'
      ? (cache.objects.get(`/registry/${wanted.replace('//', '/')}`) as Pod | undefined)?.spec
          .nodeName === node
      : relatedTo<Pod>(cache, nodeTopic(node)).some((pod) => needsOf(cache, pod).includes(wanted));
  return isRelated ? '' : `no relationship found between node '${node}' and this object`;
}

/** As `RESOURCE/NAMESPACE/NAME` (graph.go, AddPod and AddPV). */
function needsOf(cache: WatchCache, pod: Pod): string[] {
  const { namespace = '', annotations } = pod.metadata;
  // A node makes these itself, and could name in them whatever it wants to read.
  if (annotations?.['kubernetes.io/config.mirror'] !== undefined) return [];
  const claimed = claimsOf(pod).flatMap(({ key }) => [
    `persistentvolumeclaims/${key}`,
    ...relatedTo<PersistentVolume>(cache, claimTopic(key)).flatMap(({ metadata, spec }) => [
      `persistentvolumes//${metadata.name}`,
      ...namedIn(spec, namespace),
    ]),
  ]);
  const account = `serviceaccounts/${namespace}/${pod.spec.serviceAccountName ?? ''}`;
  return [account, ...namedIn(pod.spec, namespace), ...claimed];
}

/** Fields that refer to a ConfigMap or to a Secret that a kubelet needs, wherever in a spec they stand. */
const REFERS = /^((configMap|secret)(Ref|KeyRef)?|imagePullSecrets|azureFile|node\w+SecretRef)$/;
const named = new WeakMap<object, readonly string[]>();

function namedIn(spec: object, home: string): readonly string[] {
  const within = (field: string, value: unknown): string[] => {
    if (typeof value !== 'object' || value === null) return [];
    if (Array.isArray(value)) return value.flatMap((one) => within(field, one));
    if (!REFERS.test(field)) return Object.entries(value).flatMap(([key, one]) => within(key, one));
    const { secretName, name = secretName, namespace = '' } = value as Record<string, string>;
    return [`${field.startsWith('configMap') ? 'configmaps' : 'secrets'}/${namespace}/${name}`];
  };
  const found = named.get(spec) ?? within('', spec);
  named.set(spec, found);
  return found.map((one) => one.replace('//', `/${home}/`));
}
