/** Tells the exported objects that belong to their cluster from those of the app that ran on it. */

import { asFields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { PROVISIONERS } from '../../sim/kube/config/storageSpec';
import { getOwner } from './absentOwners';
import { getDefinedKind, getGroupKind } from './operatorObjects';
import {
  BUILT_IN_NAMESPACES,
  getField,
  getName,
  getNamespace,
  getObjectId,
  toList,
} from './workloads';

/** These describe the cluster's machines and its API, or record what has happened in it. */
const CLUSTER_KINDS =
  `APIService CertificateSigningRequest ComponentStatus ControllerRevision CSIDriver
  CSINode CSIStorageCapacity Event FlowSchema IPAddress Lease Node NodeMetrics PodMetrics
  PriorityLevelConfiguration ServiceCIDR VolumeAttachment`.split(/\s+/);
/** The namespaces of Kubernetes, of its distributions, and of the add-ons that a cluster needs. */
const SYSTEM_NAMESPACE =
  /^(?:(?:kube|gke|gmp|openshift|cattle|calico|tigera)-.*|local-path-storage|ingress-nginx|cert-manager|kubernetes-dashboard|amazon-(?:cloudwatch|guardduty)|(?:metallb|longhorn|istio|gatekeeper|cilium|app-routing)-system)$/;
const ROOT_CERTIFICATES = ['kube-root-ca.crt', 'openshift-service-ca.crt'];
const RECORD_SECRET_TYPES = ['kubernetes.io/service-account-token', 'helm.sh/release.v1'];

/** Returns the `exported` objects that are the app's. `written` are those of its other files. */
export function keepAppObjects(
  exported: readonly Manifest[],
  written: readonly Manifest[],
): Manifest[] {
  const isInSystem = (manifest: Manifest) => SYSTEM_NAMESPACE.test(getHome(manifest) ?? '');
  // System namespaces are kept if the export has nothing else.
  const hasOthers = exported.some((it) => getHome(it) !== undefined && !isInSystem(it));
  const candidates = exported.filter(
    (manifest) => !isMadeByCluster(manifest) && !(hasOthers && isInSystem(manifest)),
  );
  const isUsed = createUseCheck([...written, ...candidates]);
  return candidates.filter(isUsed);
}

/** Returns the namespace that an exported object is, or is in. */
function getHome(manifest: Manifest): string | undefined {
  if (manifest.kind === 'Namespace') return getName(manifest);
  return getField(manifest, 'metadata', 'namespace') ? getNamespace(manifest) : undefined;
}

function isMadeByCluster(manifest: Manifest): boolean {
  const name = getName(manifest);
  const { labels, annotations, deletionTimestamp } = asFields(manifest.metadata);
  if (deletionTimestamp || getField(labels, 'kubernetes.io/bootstrapping')) return true;
  switch (manifest.kind) {
    case 'Namespace':
      return BUILT_IN_NAMESPACES.includes(name);
    case 'Service':
    case 'Endpoints':
      return name === 'kubernetes' && getNamespace(manifest) === 'default';
    case 'EndpointSlice':
      return (
        getField(labels, 'kubernetes.io/service-name') === 'kubernetes' ||
        /\.k8s\.io$/.test(String(getField(labels, 'endpointslice.kubernetes.io/managed-by')))
      );
    case 'ConfigMap':
      return ROOT_CERTIFICATES.includes(name);
    case 'Secret':
      return RECORD_SECRET_TYPES.includes(String(manifest.type));
    case 'ServiceAccount':
      return name === 'default' && manifest.imagePullSecrets === undefined;
    case 'PersistentVolume':
      return getField(annotations, 'pv.kubernetes.io/provisioned-by') !== undefined;
    case 'StorageClass':
      return name === 'standard' && manifest.provisioner === PROVISIONERS.csi;
    case 'PriorityClass':
      return name.startsWith('system-');
    // A Node owns the mirrors of its static pods.
    case 'Pod':
      return getOwner(manifest)?.kind === 'Node';
    // An operator that rolls out pods keeps its earlier revisions, as a Deployment does.
    case 'ReplicaSet':
      return getOwner(manifest)?.kind === 'Rollout' && getField(manifest, 'spec', 'replicas') === 0;
    default:
      return CLUSTER_KINDS.includes(String(manifest.kind));
  }
}

/** Some objects are the app's only if they concern one of its other objects. */
function createUseCheck(manifests: readonly Manifest[]): (manifest: Manifest) => boolean {
  const byId = new Map(manifests.map((manifest) => [getObjectId(manifest), manifest]));
  const namespaces = new Set<unknown>(manifests.flatMap((manifest) => getHome(manifest) ?? []));
  const kinds = new Set(manifests.map(getGroupKind));
  const bindsApp = (binding: Manifest) =>
    binding.kind === 'RoleBinding' ||
    toList(binding.subjects).some((subject) => namespaces.has(getField(subject, 'namespace')));
  const roles = new Set(
    manifests.filter(bindsApp).map((binding) => getField(binding, 'roleRef', 'name')),
  );
  const setClaims = new Set(manifests.flatMap(listClaimPrefixes));
  const findService = (namespace: unknown, name: unknown) =>
    byId.get(`Service/${namespace}/${name}`);
  return (manifest) => {
    switch (manifest.kind) {
      case 'ClusterRoleBinding':
        return bindsApp(manifest);
      case 'ClusterRole':
        return roles.has(getName(manifest));
      case 'CustomResourceDefinition':
        return kinds.has(getDefinedKind(manifest));
      // A webhook without its Service would reject the app's objects.
      case 'MutatingWebhookConfiguration':
      case 'ValidatingWebhookConfiguration':
        return toList(manifest.webhooks)
          .map((webhook) => asFields(getField(webhook, 'clientConfig', 'service')))
          .every(({ namespace, name }) => findService(namespace, name));
      // Only the Endpoints of a Service without a selector are written by hand.
      case 'Endpoints': {
        const service = findService(getNamespace(manifest), getName(manifest));
        return service !== undefined && getField(service, 'spec', 'selector') === undefined;
      }
      case 'PersistentVolumeClaim':
        return !setClaims.has(getObjectId(manifest).replace(/(?<=-)\d+$/, ''));
      default:
        return true;
    }
  };
}

/** Lists how the IDs of a StatefulSet's claims begin. Each ends with the ordinal of a pod. */
export function listClaimPrefixes(manifest: Manifest): string[] {
  return toList(getField(manifest, 'spec', 'volumeClaimTemplates')).map(
    (claim) =>
      `PersistentVolumeClaim/${getNamespace(manifest)}/${getName(claim)}-${getName(manifest)}-`,
  );
}
