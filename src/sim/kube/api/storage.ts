/** Volume and claim types, and the rules that the API server, scheduler and controllers share. */

import { buildApiPath, getObjectKey } from './api';
import { matchesRequirements, selectorMatches } from './labelSelectors';
import { toWholeUnits } from './quantity';
import type {
  Condition,
  KubeObject,
  LabelSelector,
  Labels,
  Node,
  NodeSelectorTerm,
  ObjectReference,
  Pod,
  ResourceList,
  Resources,
} from './types';

interface CommonVolumeSpec {
  readonly accessModes?: readonly string[];
  /** For a claim: absent = the default class, '' = no class. */
  readonly storageClassName?: string;
  readonly volumeAttributesClassName?: string;
  readonly volumeMode?: string;
}
export interface PersistentVolume extends KubeObject {
  readonly kind: 'PersistentVolume';
  readonly spec: CommonVolumeSpec & {
    readonly capacity?: ResourceList;
    readonly claimRef?: ObjectReference;
    readonly persistentVolumeReclaimPolicy?: string;
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] };
    };
    readonly csi?: { readonly driver: string; readonly volumeHandle: string };
    readonly gcePersistentDisk?: { readonly pdName: string };
    readonly hostPath?: { readonly path: string; readonly type?: string };
    readonly local?: { readonly path: string };
    readonly nfs?: { readonly server: string; readonly path: string };
  };
  readonly status?: {
    readonly phase?: 'Pending' | 'Available' | 'Bound' | 'Released' | 'Failed';
    readonly reason?: string;
    readonly message?: string;
    readonly lastPhaseTransitionTime?: string;
  };
}
export interface PersistentVolumeClaim extends KubeObject {
  readonly kind: 'PersistentVolumeClaim';
  readonly spec: CommonVolumeSpec & {
    readonly selector?: LabelSelector;
    readonly resources?: Resources;
    readonly volumeName?: string;
  };
  readonly status?: {
    readonly phase?: 'Pending' | 'Bound' | 'Lost';
    readonly accessModes?: readonly string[];
    readonly capacity?: ResourceList;
    readonly conditions?: readonly Condition[];
  };
}
export interface StorageClass extends KubeObject {
  readonly kind: 'StorageClass';
  readonly provisioner: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly reclaimPolicy?: string;
  readonly volumeBindingMode?: 'Immediate' | 'WaitForFirstConsumer';
  readonly allowVolumeExpansion?: boolean;
  readonly allowedTopologies?: readonly {
    readonly matchLabelExpressions?: readonly {
      readonly key: string;
      readonly values: readonly string[];
    }[];
  }[];
}
/** Named after its node. Lists the node's drivers and how many volumes each can attach. */
export interface CSINode extends KubeObject {
  readonly kind: 'CSINode';
  readonly spec: {
    readonly drivers?:
      | readonly {
          readonly name: string;
          readonly nodeID: string;
          readonly topologyKeys?: readonly string[] | null;
          readonly allocatable?: { readonly count?: number };
        }[]
      | null;
  };
}
/** A driver's requirements. Without this object, the driver's volumes need attaching. */
export interface CSIDriver extends KubeObject {
  readonly kind: 'CSIDriver';
  readonly spec: {
    readonly attachRequired?: boolean;
    readonly podInfoOnMount?: boolean;
    readonly storageCapacity?: boolean;
    readonly requiresRepublish?: boolean;
    readonly fsGroupPolicy?: string;
    readonly volumeLifecycleModes?: readonly string[];
    readonly tokenRequests?: readonly {
      readonly audience: string;
      readonly expirationSeconds?: number;
    }[];
  };
}
/**
 * The controller manager's request to attach a volume to a node, with the driver's response in its
 * status.
 */
export interface VolumeAttachment extends KubeObject {
  readonly kind: 'VolumeAttachment';
  readonly spec: {
    readonly attacher: string;
    readonly nodeName: string;
    readonly source: { readonly persistentVolumeName?: string; readonly inlineVolumeSpec?: object };
  };
  readonly status?: {
    readonly attached: boolean;
    readonly attachError?: { readonly time?: string; readonly message?: string };
    readonly detachError?: { readonly time?: string; readonly message?: string };
  };
}

/** The legacy annotation takes precedence over the field; undefined = neither is set. */
export function getExplicitStorageClass({
  metadata,
  spec,
}: PersistentVolume | PersistentVolumeClaim): string | undefined {
  return metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName;
}

export function getStorageClassName(object: PersistentVolume | PersistentVolumeClaim): string {
  return getExplicitStorageClass(object) ?? '';
}

export function isDefaultClass({ metadata: { annotations = {} } }: KubeObject): boolean {
  return ['', 'beta.'].some(
    (stage) => annotations[`storageclass.${stage}kubernetes.io/is-default-class`] === 'true',
  );
}

/**
 * Picks the newest default class, and among equals the first, since classes come in name order
 * (pkg/volume/util, GetDefaultClass).
 */
export function findDefaultClassName(classes: readonly KubeObject[]): string | undefined {
  let newest: KubeObject['metadata'] | undefined;
  for (const { metadata } of classes.filter(isDefaultClass))
    if (newest === undefined || metadata.creationTimestamp > newest.creationTimestamp)
      newest = metadata;
  return newest?.name;
}

export function getRequestedBytes({ spec }: PersistentVolumeClaim): number {
  return toWholeUnits(spec.resources?.requests?.storage);
}

export function getCapacityBytes({ spec }: PersistentVolume): number {
  return toWholeUnits(spec.capacity?.storage);
}

/**
 * Former in-tree plugins: the volume field, its ID field, the old plugin name and the CSI driver
 * that replaces it (csi-translation-lib).
 */
export const MIGRATED_PLUGINS = [
  ['awsElasticBlockStore', 'volumeID', 'aws-ebs', 'ebs.csi.aws.com'],
  ['gcePersistentDisk', 'pdName', 'gce-pd', 'pd.csi.storage.gke.io'],
  ['azureDisk', 'diskURI', 'azure-disk', 'disk.csi.azure.com'],
  ['azureFile', 'shareName', 'azure-file', 'file.csi.azure.com'],
  ['cinder', 'volumeID', 'cinder', 'cinder.csi.openstack.org'],
  ['portworxVolume', 'volumeID', 'portworx-volume', 'pxd.portworx.com'],
  ['vsphereVolume', 'volumePath', 'vsphere-volume', 'csi.vsphere.vmware.com'],
] as const;

export function getCsiDriverName({ provisioner }: Pick<StorageClass, 'provisioner'>): string {
  return (
    MIGRATED_PLUGINS.find(([, , name]) => provisioner === `kubernetes.io/${name}`)?.[3] ??
    provisioner
  );
}

/** Returns the name that a node's status uses for a volume; '' = the volume is not a disk. */
export function getUniqueVolumeName({
  spec: { csi, gcePersistentDisk: disk },
}: PersistentVolume): string {
  if (csi) return `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`;
  return disk ? `kubernetes.io/gce-pd/${disk.pdName}` : '';
}

/**
 * The scheduler, binder and provisioner communicate through these annotations (component-helpers
 * storage/volume).
 */
export const BIND_COMPLETED_ANNOTATION = 'pv.kubernetes.io/bind-completed';
export const BOUND_BY_CONTROLLER_ANNOTATION = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY_ANNOTATION = 'pv.kubernetes.io/provisioned-by';
export const STORAGE_PROVISIONER_ANNOTATION = 'volume.kubernetes.io/storage-provisioner';
export const SELECTED_NODE_ANNOTATION = 'volume.kubernetes.io/selected-node';

export function withAnnotations<O extends KubeObject>(object: O, additions: Labels): O {
  const { metadata } = object;
  return {
    ...object,
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...additions } },
  };
}

export const PROTECTION_FINALIZERS = {
  PersistentVolume: 'kubernetes.io/pv-protection',
  PersistentVolumeClaim: 'kubernetes.io/pvc-protection',
  VolumeAttributesClass: 'kubernetes.io/vac-protection',
};

export interface ProtectedObject extends KubeObject {
  readonly kind: keyof typeof PROTECTION_FINALIZERS;
}

export function withProtectionFinalizer(object: ProtectedObject, isProtected: boolean): KubeObject {
  const { kind, metadata } = object;
  const others = (metadata.finalizers ?? []).filter(
    (finalizer) => finalizer !== PROTECTION_FINALIZERS[kind],
  );
  const finalizers = isProtected ? [...others, PROTECTION_FINALIZERS[kind]] : others;
  return { ...object, metadata: { ...metadata, finalizers } };
}

/** A pod volume that refers to a claim. */
export interface PodClaimReference {
  /** The volume's name in the pod. */
  readonly volume: string;
  readonly name: string;
  /** The claim's `NAMESPACE/NAME`. */
  readonly key: string;
  /** For an ephemeral volume, the template of its claim. */
  readonly template?: { readonly metadata?: object; readonly spec?: PersistentVolumeClaim['spec'] };
}
export interface PodVolume {
  readonly name?: string;
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly ephemeral?: { readonly volumeClaimTemplate?: PodClaimReference['template'] };
}

export function getPodClaims({ metadata, spec }: Pod): PodClaimReference[] {
  const references: PodClaimReference[] = [];
  for (const podVolume of spec.volumes ?? []) {
    const { name: volume = '', persistentVolumeClaim, ephemeral } = podVolume as PodVolume;
    if (!persistentVolumeClaim && !ephemeral) continue;
    const name = persistentVolumeClaim?.claimName ?? `${metadata.name}-${volume}`;
    const ephemeralFields = ephemeral && { template: ephemeral.volumeClaimTemplate ?? {} };
    references.push({
      volume,
      name,
      key: `${metadata.namespace ?? 'default'}/${name}`,
      ...ephemeralFields,
    });
  }
  return references;
}

/**
 * An unrelated claim may have the name of a pod's ephemeral claim (component-helpers
 * storage/ephemeral).
 */
export function isClaimOwnedByPod({ metadata }: PersistentVolumeClaim, pod: Pod): boolean {
  return (metadata.ownerReferences ?? []).some(
    ({ controller, uid }) => controller && uid === pod.metadata.uid,
  );
}

export function formatNotOwnerError(claim: PersistentVolumeClaim, pod: Pod): string {
  return `PVC ${getObjectKey(claim)} was not created for pod ${getObjectKey(pod)} (pod is not owner)`;
}

/** True if the volume is bound to the claim, or reserved for a claim of that name. */
export function isVolumeBoundToClaim(
  { spec }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  const { name, namespace, uid } = spec.claimRef ?? {};
  return (
    name === metadata.name && namespace === metadata.namespace && (!uid || uid === metadata.uid)
  );
}

/**
 * Returns the volume with a reference to the claim, or the same object if it has one already
 * (GetBindVolumeToClaim).
 */
export function bindVolumeToClaim(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): PersistentVolume {
  const { namespace = '', name, uid, resourceVersion } = claim.metadata;
  const wasBound = isVolumeBoundToClaim(volume, claim);
  if (wasBound && volume.spec.claimRef?.uid === uid) return volume;
  const claimRef = { kind: claim.kind, namespace, name, uid, apiVersion: 'v1', resourceVersion };
  const bound = { ...volume, spec: { ...volume.spec, claimRef } };
  return wasBound ? bound : withAnnotations(bound, { [BOUND_BY_CONTROLLER_ANNOTATION]: 'yes' });
}

/**
 * Only labels are compared, so a term that names the node in `matchFields` matches every node
 * (CheckNodeAffinity).
 */
export function canNodeAccessVolume({ metadata }: Node, { spec }: PersistentVolume): boolean {
  const matchesTerm = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
    matchExpressions.length + matchFields.length > 0 &&
    matchesRequirements(matchExpressions, metadata.labels);
  return spec.nodeAffinity?.required?.nodeSelectorTerms.some(matchesTerm) ?? true;
}

export function hasAccessModes(volume: PersistentVolume, { spec }: PersistentVolumeClaim): boolean {
  return (spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode));
}

export type VolumeMismatch =
  | 'deleting'
  | 'size'
  | 'class'
  | 'attributes'
  | 'volumeMode'
  | 'accessModes';

/**
 * Returns the first way in which a volume does not satisfy a claim. Class and access modes are not
 * checked for a pre-bound volume.
 */
export function findVolumeMismatch(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): VolumeMismatch | null {
  const [volumeSpec, claimSpec] = [volume.spec, claim.spec];
  const isPreBound = isVolumeBoundToClaim(volume, claim);
  if (volume.metadata.deletionTimestamp !== undefined) return 'deleting';
  if (getCapacityBytes(volume) < getRequestedBytes(claim)) return 'size';
  if (!isPreBound && getStorageClassName(volume) !== getStorageClassName(claim)) return 'class';
  if ((volumeSpec.volumeAttributesClassName ?? '') !== (claimSpec.volumeAttributesClassName ?? ''))
    return 'attributes';
  if ((volumeSpec.volumeMode ?? 'Filesystem') !== (claimSpec.volumeMode ?? 'Filesystem'))
    return 'volumeMode';
  return isPreBound || hasAccessModes(volume, claim) ? null : 'accessModes';
}

export type VolumeRejection = VolumeMismatch | 'taken' | 'phase' | 'selector';

/** Returns why a search for a claim's volume skips this one, or null. */
export function getVolumeRejection(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): VolumeRejection | null {
  if (!isVolumeBoundToClaim(volume, claim)) {
    if (volume.spec.claimRef !== undefined) return 'taken';
    if (volume.status?.phase !== 'Available') return 'phase';
    if (!selectorMatches(claim.spec.selector ?? {}, volume.metadata.labels)) return 'selector';
  }
  return findVolumeMismatch(volume, claim);
}

/**
 * Returns the pre-bound volume if there is one, and never another in its place. Otherwise returns
 * the smallest that fits.
 */
export function findMatchingVolume(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  isAccessible: (volume: PersistentVolume) => boolean = () => true,
): PersistentVolume | null {
  let smallest: PersistentVolume | null = null;
  for (const volume of volumes) {
    if (isVolumeBoundToClaim(volume, claim) && getVolumeRejection(volume, claim) === null)
      return isAccessible(volume) ? volume : null;
    if (!isAccessible(volume) || getVolumeRejection(volume, claim) !== null) continue;
    if (smallest === null || getCapacityBytes(volume) < getCapacityBytes(smallest))
      smallest = volume;
  }
  return smallest;
}

/** Whether a bound claim asks for more than it has. */
export function needsExpansion(claim: PersistentVolumeClaim): boolean {
  const { phase, capacity } = claim.status ?? {};
  return (
    phase === 'Bound' &&
    capacity !== undefined &&
    getRequestedBytes(claim) > toWholeUnits(capacity.storage)
  );
}

export function isFileSystemResizePending({ status }: PersistentVolumeClaim): boolean {
  return status?.conditions?.some(({ type }) => type === 'FileSystemResizePending') ?? false;
}

/** Sets fields of a claim's status, and removes the resize's progress unless `status` has it. */
export function buildResizeStatusPatch({ metadata }: PersistentVolumeClaim, status: object) {
  const resource = { apiVersion: 'v1', resource: 'persistentvolumeclaims' };
  return {
    method: 'PATCH',
    path: buildApiPath(resource, { ...metadata, sub: 'status' }),
    headers: { 'content-type': 'application/merge-patch+json' },
    body: {
      metadata: { uid: metadata.uid },
      status: { conditions: null, allocatedResourceStatuses: null, ...status },
    },
  } as const;
}
