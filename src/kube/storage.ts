import { keyOf } from './api';
import { matches, selects } from './labelSelectors';
import { unitsOf } from './quantity';
import type {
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

/** Volumes and the claims on them: the objects, and what server, scheduler and controllers must agree on. */

interface Offer {
  readonly accessModes?: readonly string[];
  /** Of a claim: absent = the default class, '' = none. */
  readonly storageClassName?: string;
  readonly volumeAttributesClassName?: string;
  readonly volumeMode?: string;
}
export interface PersistentVolume extends KubeObject {
  readonly kind: 'PersistentVolume';
  readonly spec: Offer & {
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
  readonly spec: Offer & {
    readonly selector?: LabelSelector;
    readonly resources?: Resources;
    readonly volumeName?: string;
  };
  readonly status?: {
    readonly phase?: 'Pending' | 'Bound' | 'Lost';
    readonly accessModes?: readonly string[];
    readonly capacity?: ResourceList;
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
/** Named as its node: the drivers there, and how many volumes each can attach. */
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
/** What a driver asks of Kubernetes; without one its volumes are attached. */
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
/** The controller-manager's wish that a volume be on a node, and in its status the driver's answer. */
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

/** The annotation of old manifests still wins over the field; undefined = neither is there. */
export function namedClassOf({
  metadata,
  spec,
}: PersistentVolume | PersistentVolumeClaim): string | undefined {
  return metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName;
}

export function classOf(object: PersistentVolume | PersistentVolumeClaim): string {
  return namedClassOf(object) ?? '';
}

export function isDefaultClass({ metadata: { annotations = {} } }: KubeObject): boolean {
  return ['', 'beta.'].some(
    (stage) => annotations[`storageclass.${stage}kubernetes.io/is-default-class`] === 'true',
  );
}

/** Of several the newest, then the first by name, in which order they come (pkg/volume/util, GetDefaultClass). */
export function defaultClassIn(classes: readonly KubeObject[]): string | undefined {
  let newest: KubeObject['metadata'] | undefined;
  for (const { metadata } of classes.filter(isDefaultClass))
    if (newest === undefined || metadata.creationTimestamp > newest.creationTimestamp)
      newest = metadata;
  return newest?.name;
}

export function sizeAskedBy({ spec }: PersistentVolumeClaim): number {
  return unitsOf(spec.resources?.requests?.storage);
}

export function sizeOf({ spec }: PersistentVolume): number {
  return unitsOf(spec.capacity?.storage);
}

/** Disks that Kubernetes once drove itself: their field in a volume, its id, their old name, who drives them now (csi-translation-lib). */
export const MIGRATED = [
  ['awsElasticBlockStore', 'volumeID', 'aws-ebs', 'ebs.csi.aws.com'],
  ['gcePersistentDisk', 'pdName', 'gce-pd', 'pd.csi.storage.gke.io'],
  ['azureDisk', 'diskURI', 'azure-disk', 'disk.csi.azure.com'],
  ['azureFile', 'shareName', 'azure-file', 'file.csi.azure.com'],
  ['cinder', 'volumeID', 'cinder', 'cinder.csi.openstack.org'],
  ['portworxVolume', 'volumeID', 'portworx-volume', 'pxd.portworx.com'],
  ['vsphereVolume', 'volumePath', 'vsphere-volume', 'csi.vsphere.vmware.com'],
] as const;

export function driverOf({ provisioner }: StorageClass): string {
  return MIGRATED.find(([, , name]) => provisioner === `kubernetes.io/${name}`)?.[3] ?? provisioner;
}

/** As a node's status names a volume (GetUniqueVolumeName); '' = it is no disk. */
export function diskNameOf({ spec: { csi, gcePersistentDisk: disk } }: PersistentVolume): string {
  if (csi) return `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`;
  return disk ? `kubernetes.io/gce-pd/${disk.pdName}` : '';
}

/** By these annotations scheduler, binder and provisioner talk to each other (component-helpers storage/volume). */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
export const ORDERED_FROM = 'volume.kubernetes.io/storage-provisioner';
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

export function annotated<O extends KubeObject>(object: O, more: Labels): O {
  const { metadata } = object;
  return {
    ...object,
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...more } },
  };
}

export const PROTECTIONS = {
  PersistentVolume: 'kubernetes.io/pv-protection',
  PersistentVolumeClaim: 'kubernetes.io/pvc-protection',
};

export function withProtection(
  object: PersistentVolume | PersistentVolumeClaim,
  isProtected: boolean,
): KubeObject {
  const { kind, metadata } = object;
  const others = (metadata.finalizers ?? []).filter((one) => one !== PROTECTIONS[kind]);
  const finalizers = isProtected ? [...others, PROTECTIONS[kind]] : others;
  return { ...object, metadata: { ...metadata, finalizers } };
}

/** A volume of a pod that stands for a claim. */
export interface ClaimUse {
  /** Its name in the pod. */
  readonly volume: string;
  readonly name: string;
  /** `NAMESPACE/NAME`. */
  readonly key: string;
  /** Of an ephemeral volume: what its claim is made of. */
  readonly template?: { readonly metadata?: object; readonly spec?: PersistentVolumeClaim['spec'] };
}
export interface PodVolume {
  readonly name?: string;
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly ephemeral?: { readonly volumeClaimTemplate?: ClaimUse['template'] };
}

export function claimsOf({ metadata, spec }: Pod): ClaimUse[] {
  const uses: ClaimUse[] = [];
  for (const one of spec.volumes ?? []) {
    const { name: volume = '', persistentVolumeClaim, ephemeral } = one as PodVolume;
    if (!persistentVolumeClaim && !ephemeral) continue;
    const name = persistentVolumeClaim?.claimName ?? `${metadata.name}-${volume}`;
    const own = ephemeral && { template: ephemeral.volumeClaimTemplate ?? {} };
    uses.push({ volume, name, key: `${metadata.namespace ?? 'default'}/${name}`, ...own });
  }
  return uses;
}

/** The name of an ephemeral claim may be taken by somebody else's (component-helpers storage/ephemeral). */
export function isMadeFor({ metadata }: PersistentVolumeClaim, pod: Pod): boolean {
  return (metadata.ownerReferences ?? []).some(
    ({ controller, uid }) => controller && uid === pod.metadata.uid,
  );
}

export function notMadeFor(claim: PersistentVolumeClaim, pod: Pod): string {
  return `PVC ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`;
}

/** It is bound to the claim, or reserved for one of that name (IsVolumeBoundToClaim). */
export function isMeantFor(
  { spec }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  const { name, namespace, uid } = spec.claimRef ?? {};
  return (
    name === metadata.name && namespace === metadata.namespace && (!uid || uid === metadata.uid)
  );
}

/** The volume as it names its claim; the same object where it does already (GetBindVolumeToClaim). */
export function withClaim(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): PersistentVolume {
  const { namespace = '', name, uid, resourceVersion } = claim.metadata;
  const wasMeant = isMeantFor(volume, claim);
  if (wasMeant && volume.spec.claimRef?.uid === uid) return volume;
  const claimRef = { kind: claim.kind, namespace, name, uid, apiVersion: 'v1', resourceVersion };
  const named = { ...volume, spec: { ...volume.spec, claimRef } };
  return wasMeant ? named : annotated(named, { [BOUND_BY_CONTROLLER]: 'yes' });
}

/** Only labels are compared: a term that names the node in `matchFields` holds everywhere (CheckNodeAffinity). */
export function reaches({ metadata }: Node, { spec }: PersistentVolume): boolean {
  const holds = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
    matchExpressions.length + matchFields.length > 0 && matches(matchExpressions, metadata.labels);
  return spec.nodeAffinity?.required?.nodeSelectorTerms.some(holds) ?? true;
}

export function hasModes(volume: PersistentVolume, { spec }: PersistentVolumeClaim): boolean {
  return (spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode));
}

export type Mismatch = 'deleting' | 'size' | 'class' | 'attributes' | 'volumeMode' | 'accessModes';

/** The first thing in which a volume is not what a claim asks for. One that is meant for it is forgiven class and modes. */
export function mismatchOf(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Mismatch | null {
  const [has, wants] = [volume.spec, claim.spec];
  const isMeant = isMeantFor(volume, claim);
  if (volume.metadata.deletionTimestamp !== undefined) return 'deleting';
  if (sizeOf(volume) < sizeAskedBy(claim)) return 'size';
  if (!isMeant && classOf(volume) !== classOf(claim)) return 'class';
  if ((has.volumeAttributesClassName ?? '') !== (wants.volumeAttributesClassName ?? ''))
    return 'attributes';
  if ((has.volumeMode ?? 'Filesystem') !== (wants.volumeMode ?? 'Filesystem')) return 'volumeMode';
  return isMeant || hasModes(volume, claim) ? null : 'accessModes';
}

export type Unfit = Mismatch | 'taken' | 'phase' | 'selector';

/** Why a search for a claim passes a volume by. */
export function unfitOf(volume: PersistentVolume, claim: PersistentVolumeClaim): Unfit | null {
  if (!isMeantFor(volume, claim)) {
    if (volume.spec.claimRef !== undefined) return 'taken';
    if (volume.status?.phase !== 'Available') return 'phase';
    if (!selects(claim.spec.selector ?? {}, volume.metadata.labels)) return 'selector';
  }
  return mismatchOf(volume, claim);
}

/** The volume that is meant for a claim, and then no other; else the smallest that will do (FindMatchingVolume). */
export function matchFor(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  isInReach: (volume: PersistentVolume) => boolean = () => true,
): PersistentVolume | null {
  let smallest: PersistentVolume | null = null;
  for (const volume of volumes) {
    if (isMeantFor(volume, claim) && unfitOf(volume, claim) === null)
      return isInReach(volume) ? volume : null;
    if (!isInReach(volume) || unfitOf(volume, claim) !== null) continue;
    if (smallest === null || sizeOf(volume) < sizeOf(smallest)) smallest = volume;
  }
  return smallest;
}
