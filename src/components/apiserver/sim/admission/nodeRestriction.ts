import { isSameJson } from '../../../../kernel/json';
import { isOpenToKubelets } from '../../../../kube/labelSelectors';
import type { PersistentVolumeClaim } from '../../../../kube/storage';
import type { KubeObject, Node, Pod, PodSpec } from '../../../../kube/types';
import { nodeNameOf } from '../access/nodeAuthorizer';
import { notFound } from '../status';
import {
  ALLOWED,
  type Attributes,
  cached,
  containersOf,
  type Decision,
  forbid,
  type Plugin,
} from './plugin';

/** Why a node may not; '' = it may. */
type Rule = (node: string, attributes: Attributes) => string;

const RULES = new Map<string, Rule>([
  ['Pod', podError],
  ['Node', nodeError],
  ['PersistentVolumeClaim', claimError],
  [
    'Lease',
    (node, { namespace, name }) =>
      namespace === 'kube-node-lease'
        ? ownError('node lease', node, name)
        : 'can only access leases in the "kube-node-lease" system namespace',
  ],
  ['CSINode', (node, { name }) => ownError('CSINode', node, name)],
]);

/** A kubelet writes only what is its own, and nothing that would draw pods or their secrets to it (plugin/pkg/admission/noderestriction). */
export const nodeRestriction: Plugin = {
  name: 'NodeRestriction',
  isOptional: true,
  mutate: (attributes) => {
    const { user, kind } = attributes;
    const node = nodeNameOf(user);
    if (node === null) return ALLOWED;
    const why =
      node === ''
        ? `could not determine node from user "${user.name}"`
        : RULES.get(kind.kind)?.(node, attributes);
    if (why) return forbid(attributes, why);
    return kind.kind === 'Pod' && attributes.operation === 'CREATE'
      ? checkOwner(node, attributes)
      : ALLOWED;
  },
};

function ownError(what: string, node: string, name: string): string {
  return name === node ? '' : `can only access ${what} with the same name as the requesting node`;
}

const ITS_OWN = 'pods with spec.nodeName set to itself';

function podError(node: string, { flight, operation, subresource, object }: Attributes): string {
  const who = `node "${node}"`;
  const stored = flight.existing as Pod | null;
  if (stored === null) return mirrorError(node, object as Pod);
  const isOwn = stored.spec.nodeName === node;
  if (operation === 'DELETE') return isOwn ? '' : `${who} can only delete ${ITS_OWN}`;
  if (subresource === 'eviction') return isOwn ? '' : `node ${node} can only evict ${ITS_OWN}`;
  if (subresource === '')
    return `unexpected operation "${operation}", ${who} can only create and delete mirror pods`;
  if (subresource !== 'status')
    return `unexpected pod subresource "${subresource}", only 'status' and 'eviction' are allowed`;
  if (!isOwn) return `${who} can only update pod status for ${ITS_OWN}`;
  return changedLabels(object, stored).length === 0
    ? ''
    : `${who} cannot update labels through pod status`;
}

const MIRROR = 'kubernetes.io/config.mirror';

/** It stands in the API for a pod that a kubelet runs from a file. */
export function isMirror({ metadata }: Pod): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}

function mirrorError(node: string, pod: Pod): string {
  const who = `node "${node}"`;
  if (!isMirror(pod))
    return `pod does not have "${MIRROR}" annotation, ${who} can only create mirror pods`;
  if (pod.spec.nodeName !== node) return `${who} can only create ${ITS_OWN}`;
  const [owner, second] = pod.metadata.ownerReferences ?? [];
  const needs = (what: string) =>
    `${who} can only create pods with ${what} owner reference set to itself`;
  if (second !== undefined) return needs('a single');
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return needs('an');
  if (!owner.controller) return needs('a controller');
  if (owner.blockOwnerDeletion)
    return `${who} must not set blockOwnerDeletion on an owner reference`;
  const [reference] = referencesOf(pod.spec);
  return reference === undefined ? '' : `${who} can not create pods that reference ${reference}`;
}

function checkOwner(name: string, attributes: Attributes): Decision {
  const [owner] = attributes.object?.metadata.ownerReferences ?? [];
  const uid = cached(attributes, `minions/${name}`)?.metadata.uid;
  if (owner === undefined || owner.uid === uid) return ALLOWED;
  return uid === undefined
    ? { refused: notFound({ apiVersion: 'v1', kind: 'Node', resource: 'node' }, name) }
    : forbid(attributes, `node ${name} UID mismatch: expected ${owner.uid} got ${uid}`);
}

/** Fields of a pod, its variables and its volumes, and what they refer to (pkg/api/pod, HasAPIObjectReference). */
const REFERENCES = [
  [/^serviceAccountName$/, 'serviceaccounts'],
  [/^(imagePullSecrets|secret(Key)?Ref|secret|azureFile)$/, 'secrets'],
  [/^configMap((Key)?Ref)?$/, 'configmaps'],
  [/^resourceClaims$/, 'resourceclaims'],
  [/^persistentVolumeClaim$/, 'persistentvolumeclaims'],
  [/^ephemeral$/, 'persistentvolumeclaims (via ephemeral volumes)'],
  [/^csi$/, 'csidrivers (via CSI volumes)'],
  [/^serviceAccountToken$/, 'serviceaccounts (via projected volumes)'],
] as const;

export function referencesOf(spec: PodSpec): string[] {
  const holders = [
    spec,
    ...containersOf(spec).flatMap(({ env = [], envFrom = [] }) => [
      ...envFrom,
      ...env.map(({ valueFrom = {} }) => valueFrom),
    ]),
    ...(spec.volumes ?? []).flatMap(
      (volume) => (volume.projected as { sources?: object[] } | undefined)?.sources ?? volume,
    ),
  ];
  const fields = holders.flatMap((holder) => Object.keys(holder as object));
  return REFERENCES.filter(([field]) => fields.some((one) => field.test(one))).map(
    ([, what]) => what,
  );
}

function nodeError(node: string, { name, object, before }: Attributes): string {
  const never = `node "${node}" is not allowed to`;
  if (name !== node) return `${never} modify node "${name}"`;
  if (object === null) return '';
  const labels = changedLabels(object, before)
    .filter((key) => !isOpenToKubelets(key))
    .sort()
    .join(', ');
  if (before === null) return labels && `${never} set the following labels: ${labels}`;
  const differs = (part: (one: Node) => unknown) =>
    !isSameJson(part(object as Node) ?? [], part(before as Node) ?? []);
  if (differs(({ spec }) => spec?.taints)) return `${never} modify taints`;
  if (differs(({ metadata }) => metadata.ownerReferences)) return `${never} modify ownerReferences`;
  return labels && `is not allowed to modify labels: ${labels}`;
}

function changedLabels(object: KubeObject | null, before: KubeObject | null): string[] {
  const [now, old] = [object?.metadata.labels, before?.metadata.labels];
  return now === old
    ? []
    : Object.keys({ ...now, ...old }).filter((key) => now?.[key] !== old?.[key]);
}

/** It tells how far a volume has grown, and nothing else. */
function claimError(node: string, { subresource, object, before }: Attributes): string {
  if (subresource !== 'status') return 'may only update PVC status';
  const [now, old] = [object, before].map((one) => {
    const { metadata, spec, status } = one as PersistentVolumeClaim;
    return [
      { ...metadata, resourceVersion: '', managedFields: [] },
      spec,
      status?.phase,
      status?.accessModes,
    ];
  });
  return isSameJson(now, old)
    ? ''
    : `node "${node}" is not allowed to update fields other than status.quantity and status.conditions`;
}
