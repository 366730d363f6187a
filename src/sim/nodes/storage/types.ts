/** Types of the storage component. */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import type { PersistentVolume } from '../../kube/api/storage';
import type { StorageSpec } from '../../kube/config/storageSpec';
import { PROVISIONERS } from '../../kube/config/storageSpec';

/** Whether a driver's volumes are directories on a node, rather than disks of the cloud. */
export function isLocalDriver(driver: StorageSpec['driver']): driver is 'local' | 'local-path' {
  return driver === 'local' || driver === 'local-path';
}

export function isLocalProvisioner(name: string | undefined): boolean {
  return name === PROVISIONERS.local || name === PROVISIONERS['local-path'];
}

/** View model of `storage/provisioner` or `storage/attacher`. */
export interface StorageView {
  readonly kind: 'storage';
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** The provisioner name that storage classes use. */
  readonly driver: string;
}

/**
 * The attach/detach controller's actual state, by `getUniqueVolumeName`. It keeps the volume, which
 * may be deleted before its disk is detached.
 */
export type AttachmentStates = SortedMap<{
  readonly volume: PersistentVolume;
  readonly nodes: SortedMap<AttachmentState>;
}>;

/** ReconcilerMaxWaitForUnmountDuration. */
export const MAX_UNMOUNT_WAIT_MICROS: Micros = 360_000_000;

/** The state of one disk on one node. */
export interface AttachmentState {
  /** The attachment status; `uncertain` after a failed operation. */
  readonly attachStatus: 'absent' | 'uncertain' | 'attached';
  readonly attachOperationInProgress: 'attach' | 'detach' | null;
  /**
   * When the current operation times out, or when the failed one is retried. `failed` holds that
   * operation and its backoff.
   */
  readonly until: Micros;
  readonly failed: { readonly operation: 'attach' | 'detach'; readonly wait: Micros } | null;
  /** Since when no pod on the node has needed the disk; null = one does. */
  readonly detachRequestedAt: Micros | null;
  readonly isMounted: boolean;
  readonly isMultiAttachReported: boolean;
}

/** The last Kubernetes minor release whose in-tree cloud disks are simulated. */
export const LAST_IN_TREE_MINOR = 22;
