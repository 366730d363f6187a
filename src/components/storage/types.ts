import type { SortedMap } from '../../kernel/sortedMap';
import type { Micros } from '../../kernel/types';
import type { PersistentVolume } from '../../kube/storage';

/** Who makes a cluster's volumes: a provisioner of folders, a CSI driver of the cloud, or the controller-manager itself. */
export const PROVISIONERS = {
  local: 'orrery.example/local-path',
  csi: 'disk.csi.orrery.example',
  'in-tree': 'kubernetes.io/gce-pd',
} as const;

/** One of those, and what the default class `standard` says. */
export interface StorageSpec {
  readonly driver: keyof typeof PROVISIONERS;
  readonly volumeBindingMode: 'Immediate' | 'WaitForFirstConsumer';
  readonly reclaimPolicy: 'Delete' | 'Retain';
}

/** `storage/provisioner` or `storage/attacher`. */
export interface StorageView {
  readonly kind: 'storage';
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** As classes name it. */
  readonly driver: string;
}

/** What the attach/detach controller believes, by `diskNameOf`. It keeps the volume, which may go before its disk is detached. */
export type Places = SortedMap<{
  readonly volume: PersistentVolume;
  readonly nodes: SortedMap<Place>;
}>;

/** Of one disk on one node. */
export interface Place {
  /** After a failure nobody knows. */
  readonly is: 'absent' | 'uncertain' | 'attached';
  readonly doing: 'attach' | 'detach' | null;
  /** When it gives up what it is doing, or tries again what has failed. */
  readonly until: Micros;
  readonly failed: { readonly operation: 'attach' | 'detach'; readonly wait: Micros } | null;
  /** Since when no pod there needs it; null = one does. */
  readonly unwantedSince: Micros | null;
  readonly isMounted: boolean;
  readonly isRefusalTold: boolean;
}
