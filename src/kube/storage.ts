import { unitsOf } from './quantity';
import type {
  KubeObject,
  LabelSelector,
  NodeSelectorTerm,
  ObjectReference,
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
          readonly allocatable?: { readonly count?: number };
        }[]
      | null;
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
