/**
 * The NodeRestriction admission plugin.
 *
 * Simplified: A scenario's Node with a label that NodeRestriction forbids is registered by an
 * administrator.
 */

import { isSameJson } from '../../../base/kernel/json';
import { canKubeletSetLabel } from '../../../kube/api/labelSelectors';
import { isMirrorPod, MIRROR_POD_ANNOTATION } from '../../../kube/api/pods';
import type { PersistentVolumeClaim } from '../../../kube/api/storage';
import type { KubeObject, Node, Pod, PodSpec } from '../../../kube/api/types';
import { getNodeNameFromUser } from '../auth/nodeAuthorizer';
import { notFoundStatus } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getAllContainers,
  getCachedByKey,
} from './plugin';

/** Returns why the node may not make the write, or ''. */
type RestrictionCheck = (node: string, attributes: AdmissionAttributes) => string;

const CHECKS_BY_KIND = new Map<string, RestrictionCheck>([
  ['Pod', checkPodWrite],
  ['Node', checkNodeWrite],
  ['PersistentVolumeClaim', checkClaimWrite],
  [
    'Lease',
    (node, { namespace, name }) =>
      namespace === 'kube-node-lease'
        ? checkOwnName('node lease', node, name)
        : 'can only access leases in the "kube-node-lease" system namespace',
  ],
  ['CSINode', (node, { name }) => checkOwnName('CSINode', node, name)],
]);

/**
 * A kubelet may write only its own objects, and nothing that would attract pods or their secrets
 * (plugin/pkg/admission/noderestriction).
 */
export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  isOptional: true,
  mutate: (attributes) => {
    const { user, kind } = attributes;
    const node = getNodeNameFromUser(user);
    if (node === null) return ALLOWED;
    const error =
      node === ''
        ? `could not determine node from user "${user.name}"`
        : CHECKS_BY_KIND.get(kind.kind)?.(node, attributes);
    if (error) return forbid(attributes, error);
    return kind.kind === 'Pod' && attributes.operation === 'CREATE'
      ? checkOwner(node, attributes)
      : ALLOWED;
  },
};

function checkOwnName(objectLabel: string, node: string, name: string): string {
  return name === node
    ? ''
    : `can only access ${objectLabel} with the same name as the requesting node`;
}

const OWN_PODS_PHRASE = 'pods with spec.nodeName set to itself';

function checkPodWrite(
  node: string,
  { inFlight, operation, subresource, object }: AdmissionAttributes,
): string {
  const nodeLabel = `node "${node}"`;
  const stored = inFlight.existing as Pod | null;
  if (stored === null) return checkMirrorPod(node, object as Pod);
  const isOwn = stored.spec.nodeName === node;
  if (operation === 'DELETE') return isOwn ? '' : `${nodeLabel} can only delete ${OWN_PODS_PHRASE}`;
  if (subresource === 'eviction')
    return isOwn ? '' : `node ${node} can only evict ${OWN_PODS_PHRASE}`;
  if (subresource === '')
    return `unexpected operation "${operation}", ${nodeLabel} can only create and delete mirror pods`;
  if (subresource !== 'status')
    return `unexpected pod subresource "${subresource}", only 'status' and 'eviction' are allowed`;
  if (!isOwn) return `${nodeLabel} can only update pod status for ${OWN_PODS_PHRASE}`;
  return getChangedLabels(object, stored).length === 0
    ? ''
    : `${nodeLabel} cannot update labels through pod status`;
}

function checkMirrorPod(node: string, pod: Pod): string {
  const nodeLabel = `node "${node}"`;
  if (!isMirrorPod(pod))
    return `pod does not have "${MIRROR_POD_ANNOTATION}" annotation, ${nodeLabel} can only create mirror pods`;
  if (pod.spec.nodeName !== node) return `${nodeLabel} can only create ${OWN_PODS_PHRASE}`;
  const [owner, second] = pod.metadata.ownerReferences ?? [];
  const ownerError = (qualifier: string) =>
    `${nodeLabel} can only create pods with ${qualifier} owner reference set to itself`;
  if (second !== undefined) return ownerError('a single');
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return ownerError('an');
  if (!owner.controller) return ownerError('a controller');
  if (owner.blockOwnerDeletion)
    return `${nodeLabel} must not set blockOwnerDeletion on an owner reference`;
  const [reference] = listApiObjectReferences(pod.spec);
  return reference === undefined
    ? ''
    : `${nodeLabel} can not create pods that reference ${reference}`;
}

function checkOwner(name: string, attributes: AdmissionAttributes): AdmissionDecision {
  const [owner] = attributes.object?.metadata.ownerReferences ?? [];
  const uid = getCachedByKey(attributes, `minions/${name}`)?.metadata.uid;
  if (owner === undefined || owner.uid === uid) return ALLOWED;
  return uid === undefined
    ? { refused: notFoundStatus({ apiVersion: 'v1', kind: 'Node', resource: 'node' }, name) }
    : forbid(attributes, `node ${name} UID mismatch: expected ${owner.uid} got ${uid}`);
}

/**
 * Fields of a pod, its environment variables and its volumes, with the resources that they
 * reference (pkg/api/pod, HasAPIObjectReference).
 */
const API_OBJECT_REFERENCES = [
  [/^serviceAccountName$/, 'serviceaccounts'],
  [/^(imagePullSecrets|secret(Key)?Ref|secret|azureFile)$/, 'secrets'],
  [/^configMap((Key)?Ref)?$/, 'configmaps'],
  [/^resourceClaims$/, 'resourceclaims'],
  [/^persistentVolumeClaim$/, 'persistentvolumeclaims'],
  [/^ephemeral$/, 'persistentvolumeclaims (via ephemeral volumes)'],
  [/^csi$/, 'csidrivers (via CSI volumes)'],
  [/^serviceAccountToken$/, 'serviceaccounts (via projected volumes)'],
] as const;

export function listApiObjectReferences(spec: PodSpec): string[] {
  const holders = [
    spec,
    ...getAllContainers(spec).flatMap(({ env = [], envFrom = [] }) => [
      ...envFrom,
      ...env.map(({ valueFrom = {} }) => valueFrom),
    ]),
    ...(spec.volumes ?? []).flatMap(
      (volume) => (volume.projected as { sources?: object[] } | undefined)?.sources ?? volume,
    ),
  ];
  const fields = holders.flatMap((holder) => Object.keys(holder as object));
  return API_OBJECT_REFERENCES.filter(([pattern]) =>
    fields.some((fieldName) => pattern.test(fieldName)),
  ).map(([, resource]) => resource);
}

function checkNodeWrite(node: string, { name, object, before }: AdmissionAttributes): string {
  const notAllowedPrefix = `node "${node}" is not allowed to`;
  if (name !== node) return `${notAllowedPrefix} modify node "${name}"`;
  if (object === null) return '';
  const labels = getChangedLabels(object, before)
    .filter((key) => !canKubeletSetLabel(key))
    .sort()
    .join(', ');
  if (before === null) return labels && `${notAllowedPrefix} set the following labels: ${labels}`;
  const differs = (select: (nodeObject: Node) => unknown) =>
    !isSameJson(select(object as Node) ?? [], select(before as Node) ?? []);
  if (differs(({ spec }) => spec?.taints)) return `${notAllowedPrefix} modify taints`;
  if (differs(({ metadata }) => metadata.ownerReferences))
    return `${notAllowedPrefix} modify ownerReferences`;
  return labels && `is not allowed to modify labels: ${labels}`;
}

function getChangedLabels(object: KubeObject | null, before: KubeObject | null): string[] {
  const [current, old] = [object?.metadata.labels, before?.metadata.labels];
  return current === old
    ? []
    : Object.keys({ ...current, ...old }).filter((key) => current?.[key] !== old?.[key]);
}

/** A node may only report the progress of a volume resize. */
function checkClaimWrite(
  node: string,
  { subresource, object, before }: AdmissionAttributes,
): string {
  if (subresource !== 'status') return 'may only update PVC status';
  const [current, old] = [object, before].map((claim) => {
    const { metadata, spec, status } = claim as PersistentVolumeClaim;
    return [
      { ...metadata, resourceVersion: '', managedFields: [] },
      spec,
      status?.phase,
      status?.accessModes,
    ];
  });
  return isSameJson(current, old)
    ? ''
    : `node "${node}" is not allowed to update fields other than status.quantity and status.conditions`;
}
