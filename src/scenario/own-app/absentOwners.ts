/** Rebuilds the workload of pods or ReplicaSets that were exported without it. */

import { asFields, type Fields, omitKeys } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { cleanPodSpec, getTemplateMetadata, withList } from './exportedFields';
import { getField, getName, getNamespace, toList } from './workloads';

export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
}

const REBUILT_OWNERS = [
  'apps/v1 Deployment',
  'apps/v1 ReplicaSet',
  'apps/v1 StatefulSet',
  'apps/v1 DaemonSet',
  'batch/v1 Job',
  'v1 ReplicationController',
];
const SELECTOR_HASH = 'pod-template-hash';
/** A pod does not say how large its claims are. */
export const ASSUMED_CLAIM_SPEC = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
};

/** Returns the object's controller. */
export function getOwner(manifest: Manifest): Owner | null {
  const reference = toList(getField(manifest, 'metadata', 'ownerReferences'))
    .map(asFields)
    .find(({ controller }) => controller === true);
  if (reference === undefined) return null;
  const { apiVersion, kind, name } = reference;
  return { apiVersion: String(apiVersion), kind: String(kind), name: String(name) };
}

/** Returns the workload that a pod or a ReplicaSet is part of, if it can be rebuilt from them. */
export function getWorkload(manifest: Manifest): Owner | null {
  const owner = getOwner(manifest);
  const isPart = manifest.kind === 'Pod' || manifest.kind === 'ReplicaSet';
  if (!owner || !isPart || !REBUILT_OWNERS.includes(`${owner.apiVersion} ${owner.kind}`))
    return null;
  // A Deployment names each ReplicaSet after itself and the hash in the pods' labels.
  const suffix = `-${getField(manifest, 'metadata', 'labels', SELECTOR_HASH)}`;
  return owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix)
    ? { ...owner, kind: 'Deployment', name: owner.name.slice(0, -suffix.length) }
    : owner;
}

/**
 * Returns the part that has the workload's current template. A rollback reuses an old ReplicaSet,
 * so its revision counts for more than its age.
 */
export function findNewestPart(parts: readonly Manifest[]): Manifest | undefined {
  const getRevision = (part: Manifest) =>
    Number(getField(part, 'metadata', 'annotations', 'deployment.kubernetes.io/revision')) || 0;
  const getTime = (part: Manifest) => String(getField(part, 'metadata', 'creationTimestamp'));
  const compareTimes = (a: Manifest, b: Manifest) =>
    Number(getTime(a) > getTime(b)) - Number(getTime(a) < getTime(b));
  return parts.toSorted((a, b) => getRevision(a) - getRevision(b) || compareTimes(a, b)).at(-1);
}

/** `parts` are the workload's pods or its ReplicaSets, of which `newest` is one. */
export function rebuildWorkload(
  { apiVersion, kind, name }: Owner,
  newest: Manifest,
  parts: readonly Manifest[],
): Manifest {
  const pod = newest.kind === 'Pod' ? newest : getField(newest, 'spec', 'template');
  const metadata = getTemplateMetadata(getField(pod, 'metadata'));
  const spec = cleanPodSpec(asFields(getField(pod, 'spec')));
  const selector =
    newest.kind === 'Pod'
      ? { matchLabels: metadata.labels }
      : withoutHash(getField(newest, 'spec', 'selector'));
  const replicas = countReplicas(newest, parts);
  function createSpec(): Fields {
    switch (kind) {
      case 'Job':
        return { template: { metadata, spec } };
      case 'DaemonSet':
        return { selector, template: { metadata, spec: withoutNodePin(spec) } };
      case 'StatefulSet':
        return { replicas, selector, ...splitStatefulPod(getName(newest), metadata, spec) };
      case 'ReplicationController':
        return { replicas, selector: metadata.labels, template: { metadata, spec } };
      default:
        return { replicas, selector, template: { metadata, spec } };
    }
  }
  return {
    apiVersion,
    kind,
    metadata: { name, namespace: getNamespace(newest) },
    spec: createSpec(),
  };
}

function withoutHash(selector: unknown): Fields {
  const matchLabels = omitKeys(getField(selector, 'matchLabels'), [SELECTOR_HASH]);
  return { ...asFields(selector), matchLabels };
}

function countReplicas(newest: Manifest, parts: readonly Manifest[]): unknown {
  if (newest.kind === 'ReplicaSet') {
    const desired = 'deployment.kubernetes.io/desired-replicas';
    const count = Number(getField(newest, 'metadata', 'annotations', desired));
    return Number.isInteger(count) ? count : (getField(newest, 'spec', 'replicas') ?? 1);
  }
  // An evicted pod stays listed after its replacement has been made.
  return Math.max(1, parts.filter((pod) => getField(pod, 'status', 'phase') !== 'Failed').length);
}

/** The DaemonSet controller replaces the required node affinity with the name of one node. */
function withoutNodePin(spec: Fields): Fields {
  const { nodeAffinity: _, ...affinity } = asFields(spec.affinity);
  return Object.keys(affinity).length > 0 ? { ...spec, affinity } : omitKeys(spec, ['affinity']);
}

/** The StatefulSet controller gives each pod its host name, and a claim for each template. */
function splitStatefulPod(podName: string, metadata: Fields, spec: Fields): Fields {
  const isFromTemplate = (volume: unknown) =>
    getField(volume, 'persistentVolumeClaim', 'claimName') ===
    `${getField(volume, 'name')}-${podName}`;
  const claims = toList(spec.volumes)
    .filter(isFromTemplate)
    .map((volume) => ({ metadata: { name: getField(volume, 'name') }, spec: ASSUMED_CLAIM_SPEC }));
  const shared = withList(omitKeys(spec, ['hostname', 'subdomain']), 'volumes', (volumes) =>
    volumes.filter((volume) => !isFromTemplate(volume)),
  );
  return {
    ...(spec.subdomain !== undefined && { serviceName: spec.subdomain }),
    template: { metadata, spec: shared },
    ...(claims.length > 0 && { volumeClaimTemplates: claims }),
  };
}
